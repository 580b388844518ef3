//! How many more failures a cluster tolerates, and which of its location labels are wrong.
//!
//! A *level* divides the stores into *groups* that can fail together: by zone, by host, or each
//! store alone. For each level, this finds the Regions that would lose their majority with one
//! group, or with two.

use std::collections::{BTreeMap, BTreeSet};

use sim::health::quorum;
use sim::health::recovery::RecoveryAssessment;
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::StableSort;
use sim::store::{Engine, StoreStatus};
use sim::{StoreId, TableId};

use cluster_snapshot::{Snapshot, Store};

/// The labels that tell where a store is, where no placement rule names them: those of TiDB's
/// documentation, the widest first.
const LOCATION_LABELS: [&str; 6] = ["region", "zone", "dc", "idc", "rack", "host"];

/// The [`FailureLevel::label`] of stores that are grouped by the host in their address.
pub const MACHINE: &str = "machine";

/// One way to group stores that can fail together, and the cost of losing one or two groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureLevel {
    /// The label whose values make the groups, such as `zone`; `None` where each store is one.
    pub label: Option<String>,
    /// How many groups there are.
    pub groups: usize,
    /// The groups whose loss costs a majority, the worst first.
    pub single_losses: Vec<GroupLoss>,
    /// The pairs of other groups whose loss costs a majority, the worst first.
    pub pair_losses: Vec<GroupLoss>,
}

/// The cost of losing some groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupLoss {
    /// The groups' names: label values from the widest on, such as `z1/r1`, or store IDs.
    pub groups: Vec<String>,
    /// How many Regions would lose their majority.
    pub regions: usize,
    /// The tables that these Regions begin in.
    pub tables: Vec<TableId>,
}

/// A mistake in the stores' location labels.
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

/// All Regions that have the same voters: on the same stores, in the same roles, and down alike.
struct VoterPattern<'a> {
    /// One of those Regions.
    region: &'a Region,
    /// The stores whose voter is down.
    down: Vec<StoreId>,
    /// How many Regions there are.
    regions: usize,
    tables: BTreeSet<TableId>,
}

impl VoterPattern<'_> {
    /// Whether these Regions have no majority if the groups `lost` fail. `groups` has the group of
    /// each store.
    fn loses_majority(
        &self,
        lost: &[&String],
        groups: &BTreeMap<StoreId, String>,
        recovery: &RecoveryAssessment,
    ) -> bool {
        let has_failed = |store: StoreId| match groups.get(&store) {
            Some(group) => lost.contains(&group),
            // A store outside all groups is dead only if it has failed already.
            None => !recovery.is_alive(store),
        };
        let is_dead = |store| self.down.contains(&store) || has_failed(store);
        let (_, shortages) = quorum::quorum_state(self.region, is_dead);
        !shortages.is_empty()
    }
}

/// The cost of further failures, on top of the stores that the `recovery` counts as failed. The
/// widest level comes first, and single stores last.
pub fn failure_levels(snapshot: &Snapshot, recovery: &RecoveryAssessment) -> Vec<FailureLevel> {
    let patterns = voter_patterns(snapshot);

    // Each grouping is a label's name and the group of each store. First, one for each location
    // label, with the wider labels as its path: `zone`, then `zone/rack`, and so on.
    let labels = location_labels(snapshot);
    let paths = (1..=labels.len()).map(|count| &labels[..count]);
    let mut groupings: Vec<(Option<String>, BTreeMap<StoreId, String>)> =
        paths.map(|path| (path.last().cloned(), group_stores(snapshot, recovery, path))).collect();

    // Then one by machine, unless a label gives the same groups. The last has no label, and makes
    // each store its own group.
    let singles = group_stores(snapshot, recovery, &[]);
    let machine = |id: &StoreId| Some((*id, host_of(&snapshot.stores[id])?.to_owned()));
    let machines: BTreeMap<StoreId, String> = singles.keys().filter_map(machine).collect();
    if groupings.iter().all(|(_, groups)| partition(groups) != partition(&machines)) {
        groupings.push((Some(MACHINE.to_owned()), machines));
    }
    groupings.push((None, singles));

    let mut levels = Vec::new();
    for (label, group_by_store) in groupings {
        let group_count = partition(&group_by_store).len();
        // A label that differs on every store would only repeat the level of single stores.
        if label.is_none() || group_count < group_by_store.len() {
            levels.push(evaluate_level(label, group_count, &group_by_store, recovery, &patterns));
        }
    }
    levels
}

/// Groups the Regions by their voters, so that each combination is examined only once.
fn voter_patterns(snapshot: &Snapshot) -> Vec<VoterPattern<'_>> {
    // A peer on a silent store does not count as down here: either the store is among the failed
    // ones anyway, or it is assumed to return and to bring the peer back.
    let unheard = snapshot.silent_stores();
    let is_down =
        |peer: &Peer| snapshot.down_peers.contains(&peer.id) && !unheard.contains(&peer.store);

    let mut patterns: BTreeMap<Vec<(StoreId, PeerRole, bool)>, VoterPattern<'_>> = BTreeMap::new();
    for region in &snapshot.regions {
        let mut voters: Vec<(StoreId, PeerRole, bool)> = region
            .peers
            .iter()
            .filter(|peer| peer.role != PeerRole::Learner)
            .map(|peer| (peer.store, peer.role, is_down(peer)))
            .collect();
        voters.stable_sort();

        let down = voters.iter().filter(|(.., down)| *down).map(|(store, ..)| *store).collect();
        let new = || VoterPattern { region, down, regions: 0, tables: BTreeSet::new() };
        let pattern = patterns.entry(voters).or_insert_with(new);
        pattern.regions += 1;
        pattern.tables.extend(snapshot.table_of(&region.start));
    }
    patterns.into_values().collect()
}

/// The host in a store's address.
fn host_of(store: &Store) -> Option<&str> {
    store.meta.address.rsplit_once(':').map(|(host, _)| host)
}

/// The stores of each group without the groups' names, so that groupings can be compared.
fn partition(groups: &BTreeMap<StoreId, String>) -> BTreeSet<Vec<StoreId>> {
    let mut members: BTreeMap<&str, Vec<StoreId>> = BTreeMap::new();
    for (store, group) in groups {
        members.entry(group).or_default().push(*store);
    }
    members.into_values().collect()
}

/// Names the group of each live TiKV store; only they have voters. Stores share a group if they
/// agree in all labels of `path`: rack `r1` of another zone is another rack. With an empty `path`,
/// each store is its own group. PD: `CompareLocation`.
fn group_stores(
    snapshot: &Snapshot,
    recovery: &RecoveryAssessment,
    path: &[String],
) -> BTreeMap<StoreId, String> {
    let mut groups = BTreeMap::new();
    for (&id, store) in &snapshot.stores {
        let is_tombstone = store.status == Some(StoreStatus::Tombstone);
        if store.meta.engine != Engine::TiKv || is_tombstone || !recovery.is_alive(id) {
            continue;
        }
        let Some(narrowest) = path.last() else {
            groups.insert(id, id.to_string());
            continue;
        };
        // A store without the narrowest label belongs to no group of this level.
        if !store.meta.label(narrowest).is_empty() {
            let values = path.iter().map(|label| store.meta.label(label));
            let values: Vec<&str> = values.filter(|value| !value.is_empty()).collect();
            groups.insert(id, values.join("/"));
        }
    }
    groups
}

/// Finds the Regions that lose their majority with each group, and with each pair of groups.
/// `groups` has the group of each store.
fn evaluate_level(
    label: Option<String>,
    group_count: usize,
    groups: &BTreeMap<StoreId, String>,
    recovery: &RecoveryAssessment,
    patterns: &[VoterPattern<'_>],
) -> FailureLevel {
    let mut single_losses = BTreeMap::new();
    let mut pair_losses = BTreeMap::new();
    for pattern in patterns {
        let loses_majority = |lost: &[&String]| pattern.loses_majority(lost, groups, recovery);
        // Regions without a majority have nothing more to lose.
        if loses_majority(&[]) {
            continue;
        }

        // Only the groups in which these Regions have a peer can matter to them.
        let peers = pattern.region.peers.iter();
        let mut region_groups: Vec<&String> =
            peers.filter_map(|peer| groups.get(&peer.store)).collect();
        // Shorter names first, so that store IDs are in numeric order.
        region_groups.stable_sort_by_key(|group| (group.len(), *group));
        region_groups.dedup();

        // A pair is only of interest if neither of its groups is fatal alone.
        let (fatal, others): (Vec<&String>, Vec<&String>) =
            region_groups.into_iter().partition(|group| loses_majority(&[group]));
        for group in fatal {
            add_loss(&mut single_losses, vec![group], pattern);
        }
        for (index, first) in others.iter().enumerate() {
            for second in &others[index + 1..] {
                if loses_majority(&[first, second]) {
                    add_loss(&mut pair_losses, vec![first, second], pattern);
                }
            }
        }
    }
    FailureLevel {
        label,
        groups: group_count,
        single_losses: worst_first(single_losses),
        pair_losses: worst_first(pair_losses),
    }
}

/// Adds the Regions of a `pattern` to the cost of losing the groups `lost`.
fn add_loss<'a>(
    losses: &mut BTreeMap<Vec<&'a String>, GroupLoss>,
    lost: Vec<&'a String>,
    pattern: &VoterPattern<'_>,
) {
    let groups = lost.iter().map(|group| (*group).clone()).collect();
    let new = GroupLoss { groups, regions: 0, tables: Vec::new() };
    let loss = losses.entry(lost).or_insert(new);
    loss.regions += pattern.regions;
    loss.tables.extend(&pattern.tables);
}

/// Sorts the losses by their number of Regions, descending, and lists each of their tables once.
fn worst_first(losses: BTreeMap<Vec<&String>, GroupLoss>) -> Vec<GroupLoss> {
    let mut losses: Vec<GroupLoss> = losses.into_values().collect();
    for loss in &mut losses {
        loss.tables.stable_sort();
        loss.tables.dedup();
    }
    losses.stable_sort_by_key(|loss| std::cmp::Reverse(loss.regions));
    losses
}

/// The location labels that some store has, the widest first. They are taken from the placement
/// rules, or else from the usual names.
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
        |label: &String| snapshot.stores.values().any(|store| !store.meta.label(label).is_empty());
    labels.retain(is_used);
    labels
}

/// Finds the TiKV stores that lack a location label, or share a machine but differ in one.
pub fn find_mislabeled_stores(snapshot: &Snapshot) -> Vec<Mislabeled> {
    let is_tikv = |store: &&Store| {
        store.meta.engine == Engine::TiKv
            && store.status.is_some_and(|status| status != StoreStatus::Tombstone)
    };
    let stores = || snapshot.stores.values().filter(is_tikv);
    let mut machines: BTreeMap<&str, Vec<&Store>> = BTreeMap::new();
    for store in stores() {
        if let Some(machine) = host_of(store) {
            machines.entry(machine).or_default().push(store);
        }
    }

    let mut mistakes = Vec::new();
    for label in location_labels(snapshot) {
        let unlabeled = stores().filter(|store| store.meta.label(&label).is_empty());
        let unlabeled: Vec<StoreId> = unlabeled.map(|store| store.meta.id).collect();
        if !unlabeled.is_empty() {
            mistakes.push(Mislabeled::Missing { label: label.clone(), stores: unlabeled });
        }
        for (machine, stores) in &machines {
            let values: BTreeSet<&str> = stores
                .iter()
                .map(|store| store.meta.label(&label))
                .filter(|value| !value.is_empty())
                .collect();
            if values.len() > 1 {
                let stores = stores.iter().map(|store| store.meta.id).collect();
                let machine = (*machine).to_owned();
                mistakes.push(Mislabeled::OneMachine { label: label.clone(), machine, stores });
            }
        }
    }
    mistakes
}
