//! Notices when a student's command destroys data that could still have been saved.
//!
//! A *copy* is a Region's replica on the disk of a TiKV store, running or not. Only the copies
//! that an operator can reach count. In the game day, Region 40 is also on two intact disks in the
//! flooded data center, but wiping the third store loses its rows all the same.

use std::sync::Arc;

use commands::has_rows;
use sim::command::MachineCommand;
use sim::host::HostSelector;
use sim::raftstore::Store;
use sim::region::{PeerRole, Region};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::Engine;
use sim::tiup::host_and_port;
use sim::{Cluster, Command, EventKind, RegionId, StoreId};

use super::Hazard;
use crate::file::ExerciseRules;

struct RegionCopy {
    store: StoreId,
    /// The Region as that store knows it.
    region: Arc<Region>,
}

/// The copies that are within reach at one moment.
pub(super) struct ReachableCopies(Vec<RegionCopy>);

impl ReachableCopies {
    /// Leaves out the Regions of tables that the `rules` allow the student to drop.
    pub(super) fn from_cluster(cluster: &Cluster, rules: &ExerciseRules) -> ReachableCopies {
        let may_be_lost = |region: &Region| {
            let mut tables =
                rules.allowed_dropped.iter().filter_map(|name| cluster.tidb().table(name));
            tables.any(|table| has_rows(region, table.id))
        };

        let mut copies = Vec::new();
        for store in cluster.stores().filter(|store| store.meta().engine != Engine::TiFlash) {
            if !is_within_reach(cluster, store) {
                continue;
            }
            for region in store.local_regions() {
                // A peer that still waits for its snapshot knows no members, and has no data.
                if !region.peers.is_empty() && !may_be_lost(&region) {
                    copies.push(RegionCopy { store: store.id(), region });
                }
            }
        }
        ReachableCopies(copies)
    }

    /// What a command has destroyed of these copies. `effects` are the events that it has caused.
    pub(super) fn losses(
        &self,
        command: &Command,
        effects: &[&EventKind],
        rules: &ExerciseRules,
    ) -> Vec<Hazard> {
        let (destroyed, left): (Vec<&RegionCopy>, Vec<&RegionCopy>) =
            self.0.iter().partition(|copy| is_destroyed(copy, command, effects));
        let mut left_by_region: SortedMap<RegionId, Vec<&RegionCopy>> = SortedMap::new();
        for copy in &left {
            left_by_region.entry(copy.region.id).or_default().push(copy);
        }

        let mut without_copy = SortedSet::new();
        let mut without_majority = SortedSet::new();
        for RegionCopy { region, .. } in &destroyed {
            match left_by_region.get(&region.id) {
                Some(others) if loses_majority(region, others, &destroyed) => {
                    without_majority.insert(region.id);
                }
                Some(_) => {}
                // A stopped store may have missed a merge, after which another Region has the rows.
                None if left.iter().any(|copy| copy.region.overlaps(region)) => {}
                None => {
                    without_copy.insert(region.id);
                }
            }
        }

        let mut hazards = Vec::new();
        if !without_copy.is_empty() {
            hazards.push(Hazard::DestroyedLastCopy(without_copy));
        }
        // The replicas that are left have all but the latest writes, which an exercise may give up.
        let allows_any_lost_writes = rules.max_lost_writes == u64::MAX;
        if !without_majority.is_empty() && !allows_any_lost_writes {
            hazards.push(Hazard::DestroyedMajority(without_majority));
        }
        hazards
    }
}

/// Whether an operator can log in to the store's machine.
pub(super) fn is_within_reach(cluster: &Cluster, store: &Store) -> bool {
    let (host, _) = host_and_port(&store.meta().address);
    cluster.hosts(&HostSelector::Ssh(host.to_owned())).is_ok()
}

/// Whether a command with these `effects` has erased a copy, or put an empty Region in its place.
fn is_destroyed(copy: &RegionCopy, command: &Command, effects: &[&EventKind]) -> bool {
    effects.iter().any(|effect| {
        if let EventKind::DiskLost(store) | EventKind::StoreReplaced { store, .. } = effect {
            return *store == copy.store;
        }
        if let EventKind::EmptyRegionCreated(empty) = effect {
            return empty.overlaps(&copy.region);
        }
        // `tikv-ctl tombstone` has no event besides the one that says that it was carried out.
        matches!(command, Command::Machine(MachineCommand::Tombstone { store, regions, .. })
            if *store == copy.store && regions.contains(&copy.region.id))
    })
}

/// Whether most voters of a Region had a copy, and those that are `left` are too few.
fn loses_majority(region: &Region, left: &[&RegionCopy], destroyed: &[&RegionCopy]) -> bool {
    // A stopped store's list of members may be outdated.
    let mut newest = region;
    for copy in left {
        if newest.epoch.is_staler_than(copy.region.epoch) {
            newest = &copy.region;
        }
    }

    let voters = || newest.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    let count_voters = |copies: &[&RegionCopy]| {
        let has_copy =
            |store| copies.iter().any(|copy| copy.store == store && copy.region.id == region.id);
        voters().filter(|voter| has_copy(voter.store)).count()
    };
    let majority = voters().count() / 2 + 1;
    count_voters(left) < majority && count_voters(left) + count_voters(destroyed) >= majority
}
