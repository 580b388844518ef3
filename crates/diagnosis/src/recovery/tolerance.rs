//! How many more failures a cluster tolerates.
//!
//! A *level* divides the stores into *groups* that can fail together: by zone, by host, or each
//! store alone. For each level, this finds the Regions that would lose their majority with one
//! group, or with two.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Snapshot;
use sim::health::quorum;
use sim::label_levels::label_levels;
use sim::location::machine_of;
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::StableSort;
use sim::store::{Engine, StoreMeta};
use sim::{StoreId, TableId};

use super::locations::{Locations, pd_location_labels};

/// The [`FailureLevel::label`] of stores that are grouped by the host in their address.
pub const MACHINE: &str = "machine";

/// Tells whether a store has not failed already.
pub(crate) type IsAlive<'a> = &'a dyn Fn(StoreId) -> bool;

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

/// All Regions that have the same voters: on the same stores, in the same roles, and down alike.
pub(crate) struct VoterPattern<'a> {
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
        is_alive: IsAlive<'_>,
    ) -> bool {
        let has_failed = |store: StoreId| match groups.get(&store) {
            Some(group) => lost.contains(&group),
            // A store outside all groups is dead only if it has failed already.
            None => !is_alive(store),
        };
        let is_dead = |store| self.down.contains(&store) || has_failed(store);
        let (_, shortages) = quorum::quorum_state(self.region, is_dead);
        !shortages.is_empty()
    }
}

/// The cost of further failures, on top of the stores that have failed already. The widest level
/// comes first, and single stores last.
pub(crate) fn failure_levels(snapshot: &Snapshot, is_alive: IsAlive<'_>) -> Vec<FailureLevel> {
    let patterns = voter_patterns(snapshot);
    let locations = Locations::from_snapshot(snapshot);
    let stores = locations.stores();
    // Only TiKV stores have voters.
    let group_by = |name_group: &dyn Fn(&StoreMeta) -> Option<String>| {
        let live = stores.iter().filter(|store| store.engine == Engine::TiKv && is_alive(store.id));
        live.filter_map(|store| Some((store.id, name_group(store)?))).collect::<BTreeMap<_, _>>()
    };

    // Each grouping is a label's name and the group of each store. First, one for each label.
    let mut groupings = Vec::new();
    for level in label_levels(&pd_location_labels(snapshot).unwrap_or_default(), &stores) {
        let groups = group_by(&|store| level.group_of(&store.labels));
        groupings.push((Some(level.label().to_owned()), groups));
    }

    // Then one by machine, unless a label gives the same groups. The last has no label, and makes
    // each store its own group.
    let singles = group_by(&|store| Some(store.id.to_string()));
    let machines = group_by(&|store| machine_of(&store.address, &store.labels).map(str::to_owned));
    if groupings.iter().all(|(_, groups)| partition(groups) != partition(&machines)) {
        groupings.push((Some(MACHINE.to_owned()), machines));
    }
    groupings.push((None, singles));

    let mut levels = Vec::new();
    for (label, group_by_store) in groupings {
        let group_count = partition(&group_by_store).len();
        // A label that differs on every store would only repeat the level of single stores.
        if label.is_none() || group_count < group_by_store.len() {
            levels.push(evaluate_level(label, group_count, &group_by_store, is_alive, &patterns));
        }
    }
    levels
}

/// Groups the Regions by their voters, so that each combination is examined only once.
pub(crate) fn voter_patterns(snapshot: &Snapshot) -> Vec<VoterPattern<'_>> {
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

/// The stores of each group without the groups' names, so that groupings can be compared.
fn partition(groups: &BTreeMap<StoreId, String>) -> BTreeSet<Vec<StoreId>> {
    let mut members: BTreeMap<&str, Vec<StoreId>> = BTreeMap::new();
    for (store, group) in groups {
        members.entry(group).or_default().push(*store);
    }
    members.into_values().collect()
}

/// Finds the Regions that lose their majority with each group, and with each pair of groups.
/// `groups` has the group of each store.
pub(crate) fn evaluate_level(
    label: Option<String>,
    group_count: usize,
    groups: &BTreeMap<StoreId, String>,
    is_alive: IsAlive<'_>,
    patterns: &[VoterPattern<'_>],
) -> FailureLevel {
    let mut tally = LossTally::default();
    for pattern in patterns {
        // Only the groups in which these Regions have a peer can matter to them.
        let peers = pattern.region.peers.iter();
        let region_groups = peers.filter_map(|peer| groups.get(&peer.store)).collect();
        tally.add(region_groups, pattern.regions, &pattern.tables, &|lost| {
            pattern.loses_majority(lost, groups, is_alive)
        });
    }
    tally.into_level(label, group_count)
}

/// How many Regions have no majority if the groups `lost` fail together.
pub(crate) fn count_lost_regions(
    lost: &[&String],
    groups: &BTreeMap<StoreId, String>,
    is_alive: IsAlive<'_>,
    patterns: &[VoterPattern<'_>],
) -> usize {
    let hit = patterns.iter().filter(|pattern| pattern.loses_majority(lost, groups, is_alive));
    hit.map(|pattern| pattern.regions).sum()
}

/// Adds up what the loss of each group, and of each pair of groups, would cost.
#[derive(Default)]
pub(crate) struct LossTally<'a> {
    single_losses: BTreeMap<Vec<&'a String>, GroupLoss>,
    pair_losses: BTreeMap<Vec<&'a String>, GroupLoss>,
}

impl<'a> LossTally<'a> {
    /// Counts `regions` Regions that have their members in `groups`. `is_fatal` tells whether the
    /// loss of some of these groups is too much for them.
    pub(crate) fn add(
        &mut self,
        mut groups: Vec<&'a String>,
        regions: usize,
        tables: &BTreeSet<TableId>,
        is_fatal: &dyn Fn(&[&String]) -> bool,
    ) {
        // Regions that have failed already have nothing more to lose.
        if is_fatal(&[]) {
            return;
        }
        // Shorter names first, so that store IDs are in numeric order.
        groups.stable_sort_by_key(|group| (group.len(), *group));
        groups.dedup();

        let add_loss = |losses: &mut BTreeMap<Vec<&'a String>, GroupLoss>, lost| {
            let loss = losses.entry(lost).or_insert_with_key(|lost| GroupLoss {
                groups: lost.iter().map(|group| (*group).clone()).collect(),
                regions: 0,
                tables: Vec::new(),
            });
            loss.regions += regions;
            loss.tables.extend(tables);
        };
        // A pair is only of interest if neither of its groups is fatal alone.
        let (fatal, others): (Vec<&String>, Vec<&String>) =
            groups.into_iter().partition(|group| is_fatal(&[group]));
        for group in fatal {
            add_loss(&mut self.single_losses, vec![group]);
        }
        for (index, first) in others.iter().enumerate() {
            for second in &others[index + 1..] {
                if is_fatal(&[first, second]) {
                    add_loss(&mut self.pair_losses, vec![first, second]);
                }
            }
        }
    }

    pub(crate) fn into_level(self, label: Option<String>, groups: usize) -> FailureLevel {
        FailureLevel {
            label,
            groups,
            single_losses: worst_first(self.single_losses),
            pair_losses: worst_first(self.pair_losses),
        }
    }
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
