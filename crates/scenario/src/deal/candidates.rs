//! Finds the tables and nodes of a cluster that fit a drill's roles.

use commands::{Bound, Request, has_rows};
use sim::location::{group_name, host_and_port};
use sim::setup::RegionSetup;
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreMeta, StoreState};
use sim::{Command, PdCommand, RegionId, Setup, StoreId, TableId};

use super::MAX_STORES;
use super::misfit::Misfit;
use super::mixing::mix_voters;
use super::roles::{Counted, Need, Roles, TableTiflash, TikvRole};
use crate::file::Scenario;
use crate::file::deal::{Victims, has_all_voters, voters};
use crate::file::layout::generate_regions;

/// The most Regions that a cluster may list. A drill writes to all of them.
const MAX_REGIONS: u64 = 500;

/// Checks what a drill assumes of the cluster as a whole.
pub(super) fn check_needs(cluster: &Scenario, roles: &Roles) -> Result<(), Misfit> {
    let setup = &cluster.setup;
    if setup.stores.len() as u64 > MAX_STORES || setup.regions.len() as u64 > MAX_REGIONS {
        return Err(Misfit::TooLarge { stores: MAX_STORES, regions: MAX_REGIONS });
    }
    if !is_healthy(setup) {
        return Err(Misfit::NotHealthy);
    }

    for need in &roles.needs {
        match *need {
            Need::Count(counted, wanted) => {
                let found = match counted {
                    Counted::Voters => configured_voters(cluster)?,
                    Counted::TikvStores => setup.usable_stores(Engine::TiKv).len() as u64,
                    Counted::TiflashStores => setup.usable_stores(Engine::TiFlash).len() as u64,
                    Counted::PdMembers => setup.pd_member_count(),
                };
                if !wanted.contains(found) {
                    return Err(Misfit::Count { counted, wanted, found });
                }
            }
            Need::ReleaseBefore(release) if cluster.releases[0] >= release => {
                return Err(Misfit::ReleaseBefore(release));
            }
            Need::ReleaseAmong(ref releases) if !releases.contains(&cluster.releases[0]) => {
                return Err(Misfit::ReleaseAmong(releases.clone()));
            }
            Need::ReleaseBefore(_) | Need::ReleaseAmong(_) => {}
        }
    }
    Ok(())
}

/// The commands that configure the cluster's PD before a drill begins.
fn settings(cluster: &Scenario) -> impl Iterator<Item = &PdCommand> {
    let lines = cluster.steps.iter().flat_map(|step| &step.lines);
    lines.filter_map(|line| match &line.request {
        Request::Command(Command::Pd(command)) => Some(command),
        Request::Command(_) | Request::Query(_) | Request::Wait(_) => None,
    })
}

/// The voters that PD keeps of each Region, once it is configured.
fn configured_voters(cluster: &Scenario) -> Result<u64, Misfit> {
    let mut count = cluster.setup.max_replicas;
    for command in settings(cluster) {
        if let PdCommand::SetMaxReplicas(configured) = command {
            count = *configured;
        } else if let PdCommand::Rules(_) = command {
            return Err(Misfit::PlacementRules);
        }
    }
    Ok(count)
}

/// Whether the drill's fault would be the cluster's only one.
fn is_healthy(setup: &Setup) -> bool {
    let do_stores_work = setup.stores.iter().all(|store| match store.state {
        StoreState::Up => store.running,
        StoreState::Offline => false,
        StoreState::Tombstone => true,
    });
    let are_peers_present = setup.regions.iter().all(|region| region.missing.is_empty());
    do_stores_work && are_peers_present && has_all_voters(setup)
}

/// The names of the tables that a drill can be about. The list is not empty.
pub(super) fn tables(setup: &Setup, roles: &Roles) -> Result<Vec<String>, Misfit> {
    let with_tiflash = |wanted: Bound| {
        let tables = setup.tables.iter().filter(|table| wanted.contains(table.tiflash_replicas));
        non_empty(
            tables.map(|table| table.name.clone()).collect(),
            Misfit::NoTableWithTiflash(wanted),
        )
    };
    let all = setup.tables.iter().map(|table| table.name.clone());
    let all = non_empty(all.collect(), Misfit::NoTable)?;
    match roles.table.tiflash {
        TableTiflash::Any => Ok(all),
        TableTiflash::Replicas(wanted) => with_tiflash(wanted),
        // With a sample, any table can go back to the time before it had TiFlash replicas.
        TableTiflash::NotYetSet if setup.is_sample => {
            Ok(with_tiflash(Bound::Exactly(0)).unwrap_or(all))
        }
        TableTiflash::NotYetSet => with_tiflash(Bound::Exactly(0)),
    }
}

/// A user's cluster with the Regions on which a drill is played.
pub(super) struct PreparedCluster {
    pub(super) cluster: Scenario,
    table: TableId,
    table_name: String,
}

impl PreparedCluster {
    /// The Regions of a sample only stand for the many of a real cluster, so the drill's table gets
    /// as many as its fault needs, and each other table one. Any other cluster keeps its own.
    pub(super) fn new(
        mut cluster: Scenario,
        roles: &Roles,
        name: &str,
    ) -> Result<PreparedCluster, Misfit> {
        let setup = &mut cluster.setup;
        let position = setup.tables.iter().position(|table| table.name == name);
        let position = position.ok_or(Misfit::NoTable)?;
        let table = setup.tables[position].id;

        if setup.is_sample {
            if roles.table.tiflash == TableTiflash::NotYetSet {
                setup.tables[position].tiflash_replicas = 0;
                setup.tables[position].available = false;
            }
            let mut count = roles.table.region_count;
            if roles.table.is_count_per_store {
                count *= setup.usable_stores(Engine::TiKv).len() as u64;
            }
            let counts: SortedMap<TableId, u64> = [(table, count)].into_iter().collect();
            setup.regions.clear();
            generate_regions(setup, &counts, &SortedMap::new())
                .map_err(|_| Misfit::TooLarge { stores: MAX_STORES, regions: MAX_REGIONS })?;
            mix_voters(setup);
        }
        Ok(PreparedCluster { cluster, table, table_name: name.to_owned() })
    }

    /// All victims that fit the roles. The list is not empty.
    pub(super) fn candidates(&self, roles: &Roles) -> Result<Vec<Victims>, Misfit> {
        let setup = &self.cluster.setup;
        let tiflash: Vec<StoreId> =
            setup.usable_stores(Engine::TiFlash).iter().map(|store| store.id).collect();

        let mut candidates = Vec::new();
        for tikv in self.tikv_candidates(&roles.tikv)? {
            // The solution has one command for each of the Regions' names.
            let region_count = self.regions_led_by(&tikv).len();
            if !roles.regions.is_empty() && !(1..=roles.regions.len()).contains(&region_count) {
                continue;
            }
            for tiflash in arrangements(&tiflash, roles.tiflash.len()) {
                for pd in arrangements(&setup.pd_member_ids(), roles.pd.len()) {
                    let table = self.table_name.clone();
                    let (tikv, tiflash) = (tikv.clone(), tiflash.clone());
                    candidates.push(Victims { table, tikv, tiflash, pd });
                }
            }
        }
        non_empty(candidates, Misfit::NoStores)
    }

    fn tikv_candidates(&self, role: &TikvRole) -> Result<Vec<Vec<StoreId>>, Misfit> {
        let mut sharing = SortedSet::new();
        for region in self.table_regions() {
            let mut stores = voters(region);
            stores.retain(|id| self.cluster.setup.stores.iter().any(|store| store.meta.id == *id));
            for stores in arrangements(&stores, role.names.len()) {
                let hosts: SortedSet<&str> = stores.iter().map(|id| self.host(*id)).collect();
                if hosts.len() == stores.len() && (!role.is_leading || leads(&stores, region)) {
                    sharing.insert(stores);
                }
            }
        }
        let mut candidates = non_empty(sharing.into_iter().collect(), Misfit::NoStores)?;

        if role.is_alone {
            candidates.retain(|stores| stores.iter().all(|id| self.is_alone(*id)));
            candidates = non_empty(candidates, Misfit::SharedMachines)?;
        }
        if role.is_replaceable {
            candidates.retain(|stores| self.can_replace(stores));
            candidates = non_empty(candidates, Misfit::NoReplacement)?;
        }
        Ok(candidates)
    }

    /// Whether the cluster has these victims, and they are as many as the roles have names.
    pub(super) fn has_victims(&self, roles: &Roles, victims: &Victims) -> bool {
        let setup = &self.cluster.setup;
        let has_stores = |ids: &[StoreId], engine| {
            let stores = setup.usable_stores(engine);
            ids.iter().all(|id| stores.iter().any(|store| store.id == *id))
        };
        victims.tikv.len() == roles.tikv.names.len()
            && victims.tiflash.len() == roles.tiflash.len()
            && victims.pd.len() == roles.pd.len()
            && has_stores(&victims.tikv, Engine::TiKv)
            && has_stores(&victims.tiflash, Engine::TiFlash)
            && victims.pd.iter().all(|member| setup.pd_member_ids().contains(member))
    }

    /// The table's Regions that have a voter on each of the stores, and their leader on one.
    pub(super) fn regions_led_by(&self, stores: &[StoreId]) -> Vec<RegionId> {
        let is_shared = |region: &RegionSetup| {
            stores.iter().all(|store| region.region.peer_on(*store).is_some())
        };
        let regions =
            self.table_regions().filter(|region| is_shared(region) && leads(stores, region));
        regions.map(|region| region.region.id).collect()
    }

    /// Whether PD can put each voter of the `leaving` stores on another store, without breaking its
    /// `isolation-level`.
    pub(super) fn can_replace(&self, leaving: &[StoreId]) -> bool {
        let setup = &self.cluster.setup;
        let path = self.isolated_labels();
        // Without an isolation level, each store is a group of its own.
        let group = |store: &StoreMeta| {
            group_name(&store.labels, path).unwrap_or_else(|| store.address.clone())
        };
        let staying = setup.usable_stores(Engine::TiKv).into_iter();
        let groups: SortedSet<String> =
            staying.filter(|store| !leaving.contains(&store.id)).map(group).collect();
        configured_voters(&self.cluster).is_ok_and(|voters| groups.len() as u64 >= voters)
    }

    /// PD's `location-labels` down to its `isolation-level`; empty if it has none.
    fn isolated_labels(&self) -> &[String] {
        let labels = &self.cluster.setup.location_labels;
        let mut count = 0;
        for command in settings(&self.cluster) {
            if let PdCommand::SetIsolationLevel(level) = command {
                count = labels.iter().position(|label| label == level).map_or(0, |index| index + 1);
            }
        }
        &labels[..count]
    }

    pub(super) fn store(&self, id: StoreId) -> &StoreMeta {
        let store = self.cluster.setup.stores.iter().find(|store| store.meta.id == id);
        &store.expect("victims are stores of the cluster").meta
    }

    pub(super) fn host(&self, id: StoreId) -> &str {
        let (host, _port) = host_and_port(&self.store(id).address);
        host
    }

    /// Whether no other store, and no member of PD, is on the store's machine.
    fn is_alone(&self, id: StoreId) -> bool {
        let setup = &self.cluster.setup;
        let host = self.host(id);
        let mut others =
            setup.stores.iter().map(|store| store.meta.id).filter(|other| *other != id);
        others.all(|other| self.host(other) != host)
            && setup.pd_places.values().all(|place| place.host() != Some(host))
    }

    fn table_regions(&self) -> impl Iterator<Item = &RegionSetup> {
        self.cluster.setup.regions.iter().filter(|region| has_rows(&region.region, self.table))
    }
}

fn leads(stores: &[StoreId], region: &RegionSetup) -> bool {
    region.leader.is_some_and(|leader| stores.contains(&leader))
}

/// Every way to put `count` different ones of the `items` in a row.
fn arrangements<T: Copy + PartialEq>(items: &[T], count: usize) -> Vec<Vec<T>> {
    let mut rows = vec![Vec::new()];
    for _ in 0..count {
        let mut longer = Vec::new();
        for row in &rows {
            for item in items.iter().filter(|item| !row.contains(*item)) {
                longer.push([row.as_slice(), &[*item]].concat());
            }
        }
        rows = longer;
    }
    rows
}

fn non_empty<T>(items: Vec<T>, otherwise: Misfit) -> Result<Vec<T>, Misfit> {
    if items.is_empty() { Err(otherwise) } else { Ok(items) }
}
