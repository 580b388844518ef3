//! What would happen if something else failed: which store, host or zone, or which two of them,
//! would cost which tables their majority; and which labels do not fit.

use std::collections::{BTreeMap, BTreeSet};

use sim::health::quorum;
use sim::health::recovery::Recovery;
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::Order;
use sim::store::{Engine, StoreStatus};
use sim::{StoreId, TableId};

use cluster_files::{Snapshot, Store};

/// The labels that tell where a store is, where no placement rule names them: those of TiDB's
/// documentation, the widest first.
const LOCATION_LABELS: [&str; 6] = ["region", "zone", "dc", "idc", "rack", "host"];

/// The [`Level::label`] of stores that are grouped by the host in their address.
pub const MACHINE: &str = "machine";

/// Stores that can fail together, and what two groups of them would cost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Level {
    /// The label whose values make the groups, such as `zone`; `None` where each store is one.
    pub label: Option<String>,
    pub groups: usize,
    /// What the loss of one group would cost, the worst first.
    pub one: Vec<Loss>,
    /// What the loss of two groups would cost beyond that, the worst first.
    pub two: Vec<Loss>,
}

/// What the loss of some groups would cost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    /// The groups: values of the label behind those of wider ones, such as `z1/r1`, or ids of
    /// stores.
    pub groups: Vec<String>,
    /// How many Regions would lose their majority.
    pub regions: usize,
    /// The tables that these Regions begin in.
    pub tables: Vec<TableId>,
}

/// A label that does not fit.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mislabeled {
    /// These stores lack a location label that others have.
    Missing {
        /// The label's key.
        label: String,
        stores: Vec<StoreId>,
    },
    /// These stores run on the same machine, and a label says otherwise: PD may put two replicas
    /// of a Region on it.
    OneMachine {
        /// The label's key.
        label: String,
        /// The machine's address, without a port.
        machine: String,
        stores: Vec<StoreId>,
    },
}

/// The members of Regions that lie on the same stores in the same roles.
struct Pattern<'a> {
    region: &'a Region,
    /// The stores whose voter is down.
    down: Vec<StoreId>,
    regions: usize,
    tables: BTreeSet<TableId>,
}

/// What would fail at each level beside the stores that have failed, the widest first and single
/// stores last.
pub fn levels(snapshot: &Snapshot, stores: &Recovery) -> Vec<Level> {
    // A dead store that is assumed to return brings its peers back.
    let unheard = snapshot.unheard();
    let is_down =
        |peer: &Peer| snapshot.down_peers.contains(&peer.id) && !unheard.contains(&peer.store);
    let mut patterns: BTreeMap<Vec<(StoreId, PeerRole, bool)>, Pattern<'_>> = BTreeMap::new();
    for region in &snapshot.regions {
        let mut voters: Vec<(StoreId, PeerRole, bool)> = region
            .peers
            .iter()
            .filter(|peer| peer.role != PeerRole::Learner)
            .map(|peer| (peer.store, peer.role, is_down(peer)))
            .collect();
        voters.order();
        let down = voters.iter().filter(|(.., down)| *down).map(|(store, ..)| *store).collect();
        let new = || Pattern { region, down, regions: 0, tables: BTreeSet::new() };
        let pattern = patterns.entry(voters).or_insert_with(new);
        pattern.regions += 1;
        pattern.tables.extend(snapshot.table_of(&region.start));
    }
    let patterns: Vec<Pattern<'_>> = patterns.into_values().collect();
    let labels = location_labels(snapshot);
    let paths = (1..=labels.len()).map(|count| &labels[..count]);
    let mut groupings: Vec<(Option<String>, BTreeMap<StoreId, String>)> =
        paths.map(|path| (path.last().cloned(), groups(snapshot, stores, path))).collect();
    let singles = groups(snapshot, stores, &[]);
    let machine = |id: &StoreId| Some((*id, machine(&snapshot.stores[id])?.to_owned()));
    let machines: BTreeMap<StoreId, String> = singles.keys().filter_map(machine).collect();
    if groupings.iter().all(|(_, groups)| members(groups) != members(&machines)) {
        groupings.push((Some(MACHINE.to_owned()), machines));
    }
    groupings.push((None, singles));
    let levels = groupings.into_iter().filter_map(|(label, groups)| {
        let count = members(&groups).len();
        // A label that is another on each store says what the stores say themselves.
        let is_told = label.is_none() || count < groups.len();
        is_told.then(|| level(label, count, &groups, stores, &patterns))
    });
    levels.collect()
}

/// The host in a store's address.
fn machine(store: &Store) -> Option<&str> {
    store.meta.address.rsplit_once(':').map(|(host, _)| host)
}

/// The stores of each group, whatever it is called.
fn members(groups: &BTreeMap<StoreId, String>) -> BTreeSet<Vec<StoreId>> {
    let mut members: BTreeMap<&str, Vec<StoreId>> = BTreeMap::new();
    for (store, group) in groups {
        members.entry(group).or_default().push(*store);
    }
    members.into_values().collect()
}

/// The group of each living TiKV store: only they have voters. Stores are in one group if they have
/// the same values of all these labels: rack `r1` of another zone is another rack.
/// PD: `CompareLocation`.
fn groups(snapshot: &Snapshot, stores: &Recovery, path: &[String]) -> BTreeMap<StoreId, String> {
    let living = snapshot.stores.iter().filter(|(id, store)| {
        let is_tombstone = store.status == Some(StoreStatus::Tombstone);
        store.meta.engine == Engine::TiKv && !is_tombstone && stores.is_alive(**id)
    });
    let groups = living.filter_map(|(id, store)| {
        let Some(label) = path.last() else { return Some((*id, id.to_string())) };
        let values = path.iter().map(|label| store.meta.label(label));
        let values: Vec<&str> = values.filter(|value| !value.is_empty()).collect();
        (!store.meta.label(label).is_empty()).then(|| (*id, values.join("/")))
    });
    groups.collect()
}

fn level(
    label: Option<String>,
    count: usize,
    groups: &BTreeMap<StoreId, String>,
    stores: &Recovery,
    patterns: &[Pattern<'_>],
) -> Level {
    let (mut one, mut two) = (BTreeMap::new(), BTreeMap::new());
    for pattern in patterns {
        let loses = |lost: &[&String]| {
            let is_dead = |store| match groups.get(&store) {
                _ if pattern.down.contains(&store) => true,
                Some(group) => lost.contains(&group),
                None => !stores.is_alive(store),
            };
            let (_, shortages) = quorum::standing(pattern.region, is_dead);
            !shortages.is_empty()
        };
        if loses(&[]) {
            continue;
        }
        let members = pattern.region.peers.iter();
        let mut of_members: Vec<&String> =
            members.filter_map(|peer| groups.get(&peer.store)).collect();
        // Shorter ones first, so that ids stand in their order.
        of_members.order_by_key(|group| (group.len(), *group));
        of_members.dedup();
        let (fatal, others): (Vec<&String>, Vec<&String>) =
            of_members.into_iter().partition(|group| loses(&[group]));
        for group in fatal {
            add(&mut one, vec![group], pattern);
        }
        for (at, first) in others.iter().enumerate() {
            for second in &others[at + 1..] {
                if loses(&[first, second]) {
                    add(&mut two, vec![first, second], pattern);
                }
            }
        }
    }
    Level { label, groups: count, one: worst_first(one), two: worst_first(two) }
}

fn add<'a>(losses: &mut BTreeMap<Vec<&'a String>, Loss>, lost: Vec<&'a String>, of: &Pattern<'_>) {
    let groups = lost.iter().map(|group| (*group).clone()).collect();
    let new = Loss { groups, regions: 0, tables: Vec::new() };
    let loss = losses.entry(lost).or_insert(new);
    loss.regions += of.regions;
    loss.tables.extend(&of.tables);
}

fn worst_first(losses: BTreeMap<Vec<&String>, Loss>) -> Vec<Loss> {
    let mut losses: Vec<Loss> = losses.into_values().collect();
    for loss in &mut losses {
        loss.tables.order();
        loss.tables.dedup();
    }
    losses.order_by_key(|loss| std::cmp::Reverse(loss.regions));
    losses
}

/// The labels that tell where a store is, the widest first, as far as any store has them.
fn location_labels(snapshot: &Snapshot) -> Vec<String> {
    let mut labels: Vec<String> = Vec::new();
    for label in snapshot.rules.iter().flat_map(|rule| &rule.location_labels) {
        if !labels.contains(label) {
            labels.push(label.clone());
        }
    }
    if labels.is_empty() {
        labels = LOCATION_LABELS.map(str::to_owned).into();
    }
    let is_used =
        |label: &String| snapshot.stores.values().any(|s| !s.meta.label(label).is_empty());
    labels.retain(is_used);
    labels
}

pub fn mislabeled(snapshot: &Snapshot) -> Vec<Mislabeled> {
    let is_tikv = |store: &&Store| {
        store.meta.engine == Engine::TiKv
            && store.status.is_some_and(|it| it != StoreStatus::Tombstone)
    };
    let stores = || snapshot.stores.values().filter(is_tikv);
    let mut machines: BTreeMap<&str, Vec<&Store>> = BTreeMap::new();
    for store in stores() {
        if let Some(machine) = machine(store) {
            machines.entry(machine).or_default().push(store);
        }
    }
    let mut found = Vec::new();
    for label in location_labels(snapshot) {
        let without = stores().filter(|store| store.meta.label(&label).is_empty());
        let without: Vec<StoreId> = without.map(|store| store.meta.id).collect();
        if !without.is_empty() {
            found.push(Mislabeled::Missing { label: label.clone(), stores: without });
        }
        for (machine, stores) in &machines {
            let values: BTreeSet<&str> = stores
                .iter()
                .map(|store| store.meta.label(&label))
                .filter(|v| !v.is_empty())
                .collect();
            if 1 < values.len() {
                let stores = stores.iter().map(|store| store.meta.id).collect();
                let machine = (*machine).to_owned();
                found.push(Mislabeled::OneMachine { label: label.clone(), machine, stores });
            }
        }
    }
    found
}
