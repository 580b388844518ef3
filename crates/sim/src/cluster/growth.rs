//! Keeps a cluster within the limits of its size.
//!
//! A command such as `config set max-replicas` adds nothing at once: PD adds the peers later. Files
//! and commands are therefore judged by the size at which all splits are done and all rules met.
//! [`ReplicaDemand`] predicts that size. The *size* of a Region here is its number of peers.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Cluster;
use crate::base::ids::TableId;
use crate::base::limits::{ENTRY_BYTES, Limit, RegionTotals};
use crate::base::region::{Key, Region};
use crate::base::sorted::{SortedMap, SortedSet};
use crate::base::store::Engine;
use crate::proto::command::{AddOperator, Command, PdCommand, TableCommand};
use crate::proto::event::EventKind;
use crate::proto::placement::Rule;
use crate::proto::policy::PlacementPolicy;
use crate::proto::setup::Setup;

/// Numbers of peers by start key, for all Regions and for all splits that were asked for. PD's
/// Region cache cannot serve here: it lags behind, and a recovery empties it.
#[derive(Debug, Default)]
pub(super) struct RegionSizes {
    peers_by_start: BTreeMap<Key, u64>,
}

impl RegionSizes {
    pub(super) fn from_setup(setup: &Setup) -> RegionSizes {
        let mut sizes = RegionSizes::default();
        setup.regions.iter().for_each(|setup| sizes.set(&setup.region));
        sizes
    }

    fn set(&mut self, region: &Region) {
        self.peers_by_start.insert(region.start.clone(), region.peers.len() as u64);
    }

    /// The number of peers of the Region that contains `key`.
    fn peers_at(&self, key: &Key) -> u64 {
        self.peers_by_start.range(..=key).next_back().map_or(0, |(_, peers)| *peers)
    }

    fn has_region_starting_at(&self, key: &Key) -> bool {
        self.peers_by_start.contains_key(key)
    }

    /// The start key and the number of peers of each Region.
    fn iter(&self) -> impl Iterator<Item = (&Key, u64)> {
        self.peers_by_start.iter().map(|(start, peers)| (start, *peers))
    }

    pub(super) fn extend(&mut self, planned: RegionSizes) {
        self.peers_by_start.extend(planned.peers_by_start);
    }

    /// Updates the sizes after a change of members, a split or a merge.
    pub(super) fn record_event(&mut self, kind: &EventKind) {
        if let EventKind::MembershipChanged { region, .. } = kind {
            self.set(region);
        } else if let EventKind::RegionSplit { region, new, .. } = kind {
            new.iter().chain([region]).for_each(|part| self.set(part));
        } else if let EventKind::RegionsMerged { region, .. } = kind {
            // The merged Region replaces all entries within its range.
            let later = self.peers_by_start.range(&region.start..).map(|(key, _)| key);
            let inside: Vec<Key> = later.take_while(|key| region.contains(key)).cloned().collect();
            for key in inside {
                self.peers_by_start.remove(&key);
            }
            self.set(region);
        }
    }
}

/// The replicas that the placement rules ask for, and the stores that can hold them.
#[derive(Default)]
struct ReplicaDemand {
    tikv_stores: u64,
    tiflash_stores: u64,
    max_replicas: u64,
    /// Replicas by placement policy, in place of `max_replicas`.
    policies: SortedMap<TableId, u64>,
    /// TiFlash replicas by table.
    tiflash: SortedMap<TableId, u64>,
    /// Custom rules, counted as if they overrode no other.
    custom: Vec<Arc<Rule>>,
    /// Regions that a command creates or widens.
    planned: RegionSizes,
}

impl ReplicaDemand {
    fn add_store(&mut self, engine: Engine) {
        match engine {
            Engine::TiKv => self.tikv_stores += 1,
            Engine::TiFlash => self.tiflash_stores += 1,
        }
    }

    fn stores(&self) -> u64 {
        self.tikv_stores + self.tiflash_stores
    }

    /// The number of replicas that PD will give a Region of `table` that begins at `start`.
    fn replicas(&self, table: Option<TableId>, start: &Key) -> u64 {
        let count_for_table = |counts: &SortedMap<TableId, u64>| counts.get(&table?).copied();
        // A placement policy replaces `max-replicas`. A store holds at most one replica of a
        // Region.
        let tikv_wanted = count_for_table(&self.policies).unwrap_or(self.max_replicas);
        let tikv = tikv_wanted.min(self.tikv_stores);
        let tiflash = count_for_table(&self.tiflash).unwrap_or(0).min(self.tiflash_stores);

        let covers =
            |rule: &&Arc<Rule>| rule.start <= *start && (rule.end.is_empty() || *start < rule.end);
        let custom: u64 = self.custom.iter().filter(covers).map(|rule| rule.count).sum();
        (tikv + tiflash + custom).min(self.stores())
    }

    /// The keys at which a placement rule begins or ends. PD splits Regions there.
    fn rule_boundaries(&self) -> SortedSet<Key> {
        let table_end = |table: &TableId| Key::table_prefix(TableId(table.0 + 1));
        // A policy covers a whole table, but a TiFlash rule only its records, without the indexes.
        let policies = self.policies.keys().flat_map(|id| [Key::table_prefix(*id), table_end(id)]);
        let tiflash_tables = self.tiflash.iter().filter(|(_, count)| **count > 0);
        let tiflash = tiflash_tables.flat_map(|(id, _)| [Key::record_prefix(*id), table_end(id)]);
        let custom = self.custom.iter().flat_map(|rule| [rule.start.clone(), rule.end.clone()]);
        policies.chain(tiflash).chain(custom).collect()
    }

    /// The cluster's totals once PD has split the Regions in `sizes` and added all replicas.
    fn totals(&self, sizes: &RegionSizes) -> RegionTotals {
        // Each rule boundary inside a Region splits off a new one, with as many peers.
        let boundaries = self.rule_boundaries();
        let new_starts = boundaries.iter().filter(|key| !sizes.has_region_starting_at(key));
        let split_off = new_starts.map(|start| (start, sizes.peers_at(start)));

        // The Regions that the checked command creates or enlarges replace those with the same
        // start.
        let regions = sizes.iter().chain(split_off);
        let unchanged = regions.filter(|(start, _)| !self.planned.has_region_starting_at(start));
        let final_regions = unchanged.chain(self.planned.iter());

        RegionTotals::from_replica_counts(final_regions.map(|(start, peers)| {
            // Without boundaries no table has rules of its own, so the key need not be decoded.
            let table = if boundaries.is_empty() { None } else { start.table() };
            // A Region that has more peers than the rules ask for counts with all of them.
            peers.max(self.replicas(table, start))
        }))
    }
}

impl Setup {
    /// Checks the size that this cluster has, and grows to by its placement rules.
    ///
    /// # Errors
    /// The first limit that it exceeds.
    pub fn check_limits(&self) -> Result<(), Limit> {
        Limit::Stores.check(self.stores.len() as u64)?;
        Limit::Tables.check(self.tables.len() as u64)?;

        // The writes that some replicas start with ahead of the others take up Raft log memory.
        let writes: u64 = self.regions.iter().flat_map(|region| region.ahead.values()).sum();
        let history_mib = (writes * ENTRY_BYTES).div_ceil(1 << 20);
        Limit::History.check(history_mib)?;

        let tiflash = self.tables.iter().map(|table| (table.id, table.tiflash_replicas)).collect();
        let mut demand =
            ReplicaDemand { max_replicas: self.max_replicas, tiflash, ..ReplicaDemand::default() };
        self.stores.iter().for_each(|store| demand.add_store(store.meta.engine));
        demand.totals(&RegionSizes::from_setup(self)).check()
    }
}

impl Cluster {
    /// Checks that an otherwise valid command does not grow the cluster beyond its limits. Returns
    /// the sizes of the Regions that the command creates or adds a peer to.
    pub(super) fn check_growth(&self, command: &Command) -> Result<RegionSizes, Limit> {
        let Some(demand) = self.demand_after(command)? else { return Ok(RegionSizes::default()) };
        let adds_stores = demand.stores() > self.stores.len() as u64;
        if adds_stores {
            Limit::Stores.check(demand.stores())?;
        }
        let totals = demand.totals(&self.sizes);
        if totals.check().is_err() {
            // The cluster may already be above a limit, for example while PD moves peers. In that
            // case, refuse the command only if it raises the exceeded total further.
            totals.check_growth(self.current_demand().totals(&self.sizes))?;
        }
        Ok(demand.planned)
    }

    fn current_demand(&self) -> ReplicaDemand {
        self.demand_of_rules(self.pd.rules())
    }

    /// The replicas that `rules` ask for, with the cluster's current stores.
    fn demand_of_rules(&self, rules: &[Arc<Rule>]) -> ReplicaDemand {
        let mut demand = ReplicaDemand::default();
        self.stores.values().for_each(|store| demand.add_store(store.meta().engine));

        for rule in rules {
            if rule.is_default() {
                demand.max_replicas = rule.count;
            } else if rule.is_custom() {
                demand.custom.push(rule.clone());
            }
            // A table's rule comes from its placement policy, or from its TiFlash replicas.
            let Some(table) = rule.table else { continue };
            let counts = match rule.engine() {
                Engine::TiKv => &mut demand.policies,
                Engine::TiFlash => &mut demand.tiflash,
            };
            *counts.entry(table).or_default() += rule.count;
        }

        // A change of TiFlash replicas that is held back will be executed later.
        for (table, held) in self.tidb.held_replica_changes() {
            let count = demand.tiflash.entry(table).or_default();
            *count = held.max(*count);
        }
        demand
    }

    /// The demand for replicas after `command`; `None` if the command cannot grow the cluster.
    #[expect(clippy::wildcard_enum_match_arm, reason = "few commands of many add anything")]
    fn demand_after(&self, command: &Command) -> Result<Option<ReplicaDemand>, Limit> {
        let mut demand = self.current_demand();
        match command {
            Command::AddStores(stores) => {
                stores.iter().for_each(|meta| demand.add_store(meta.engine));
            }
            // A store that starts on an empty disk is a new store.
            Command::StartStores(stores) => {
                let stores = stores.iter().filter_map(|id| self.stores.get(id));
                let empty = stores.filter(|store| store.finds_no_data());
                empty.for_each(|store| demand.add_store(store.meta().engine));
            }
            Command::SetTiflashReplica { .. } | Command::ChangeTiflashReplicas(_) => {
                let change = command.tiflash_change().expect("it sets TiFlash replicas");
                for table in self.tables_in(&change.scope) {
                    demand.tiflash.insert(table, change.count);
                }
            }
            Command::Table(command) => self.add_statement_demand(command, &mut demand)?,
            Command::Pd(PdCommand::SetMaxReplicas(count)) => demand.max_replicas = *count,
            Command::Pd(PdCommand::Rules(change)) => {
                demand = self.demand_of_rules(&self.pd.rules_after(change))
            }
            Command::Pd(PdCommand::SplitRegion { region, keys, .. }) => {
                // Without keys, the Region is split in the middle.
                let middle = match self.pd.region(*region) {
                    Some(info) if keys.is_empty() => {
                        Key::middle(&info.region.start, &info.region.end)
                    }
                    Some(_) | None => None,
                };
                demand.planned = self.sizes_after_split(keys.iter().cloned().chain(middle));
            }
            Command::Pd(PdCommand::AddOperator(
                AddOperator::AddPeer { region, .. } | AddOperator::AddLearner { region, .. },
            )) => {
                if let Some(info) = self.pd.region(*region) {
                    let peers = info.region.peers.len() as u64 + 1;
                    demand.planned.peers_by_start.insert(info.region.start.clone(), peers);
                }
            }
            _ => return Ok(None),
        }
        Ok(Some(demand))
    }

    /// Adds the Regions and replicas to `demand` that an SQL statement leads to.
    fn add_statement_demand(
        &self,
        command: &TableCommand,
        demand: &mut ReplicaDemand,
    ) -> Result<(), Limit> {
        match command {
            TableCommand::Create { table, .. } if self.tidb.table(table).is_none() => {
                Limit::Tables.check(self.tidb.tables().count() as u64 + 1)?;
                // TiDB splits off a Region for each new table.
                demand.planned =
                    self.sizes_after_split([Key::table_prefix(self.tidb.next_table_id())]);
            }
            TableCommand::Split { table, at } => {
                demand.planned = self.sizes_after_split(
                    self.require_table(table).iter().flat_map(|id| at.keys(*id)),
                );
            }
            TableCommand::AlterPolicy { policy, .. } => {
                for table in self.tidb.tables() {
                    if table.policy.as_ref() == Some(&policy.name) {
                        demand.policies.insert(table.id, policy_replicas(policy)?);
                    }
                }
            }
            TableCommand::Place { table, policy } => {
                let Ok(table) = self.require_table(table) else { return Ok(()) };
                match policy.as_ref().and_then(|name| self.tidb.policy(name)) {
                    Some(policy) => demand.policies.insert(table, policy_replicas(policy)?),
                    None => demand.policies.remove(&table),
                };
            }
            TableCommand::Create { .. }
            | TableCommand::Drop { .. }
            | TableCommand::Use(_)
            | TableCommand::CreateDatabase { .. }
            | TableCommand::CreatePolicy { .. }
            | TableCommand::DropPolicy { .. } => {}
        }
        Ok(())
    }

    /// The Regions that splits at `keys` create. Each has as many peers as its parent.
    fn sizes_after_split(&self, keys: impl IntoIterator<Item = Key>) -> RegionSizes {
        let sizes = keys.into_iter().map(|key| (key.clone(), self.sizes.peers_at(&key)));
        RegionSizes { peers_by_start: sizes.collect() }
    }
}

/// The number of replicas that a placement policy asks for.
fn policy_replicas(policy: &PlacementPolicy) -> Result<u64, Limit> {
    let counts = policy.rule_counts().unwrap_or_default();
    counts.into_iter().map(|count| Limit::RuleCount.check(count).map(|()| count)).sum()
}
