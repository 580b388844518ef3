//! Safety invariants over the whole cluster: conditions that must hold at all times. Each is
//! checked only after an event that could violate it.
//!
//! A *hole* is a key range that no Region covers. A store is *given up* once it was a Tombstone, or
//! was left out of an unsafe recovery.

use std::sync::Arc;

use super::{Invariant, Violation};
use crate::base::ids::{RegionId, StoreId};
use crate::base::region::{Key, PeerRole, Region};
use crate::base::sorted::{SortedSet, StableSort};
use crate::base::store::StoreState;
use crate::cluster::Cluster;
use crate::proto::event::{Event, EventKind, RecoveryStage};
use crate::tikv::raftstore::Store;

/// Checks those safety invariants that `new_events` could have violated.
pub(crate) fn safety_violations(cluster: &Cluster, new_events: &[Event]) -> Vec<Violation> {
    let changed_regions: SortedSet<RegionId> =
        new_events.iter().filter_map(|event| region_with_changed_members(&event.kind)).collect();
    let mut violations = Vec::new();
    for region in changed_regions {
        violations.extend(check_one_voter_per_store(cluster, region));
        violations.extend(check_joint_by_conf_change(cluster, region));
        violations.extend(check_pd_not_ahead(cluster, region));
    }
    if new_events.iter().any(|event| may_cause_overlap(&event.kind)) {
        violations.extend(check_one_region_per_key(cluster));
    }
    if new_events.iter().any(|event| ends_recovery(&event.kind)) {
        violations.extend(check_every_key_has_region(cluster));
    }
    violations
}

/// The region whose members an event may have changed, on a store or at PD.
fn region_with_changed_members(kind: &EventKind) -> Option<RegionId> {
    #[expect(clippy::wildcard_enum_match_arm, reason = "few events of many move members")]
    match kind {
        EventKind::BecameLeader { region, .. }
        | EventKind::PeerCreated { region, .. }
        | EventKind::LeaderKnown { region, .. }
        | EventKind::SnapshotApplied { region, .. } => Some(*region),
        EventKind::MembershipChanged { region, .. }
        | EventKind::RegionSplit { region, .. }
        | EventKind::RegionsMerged { region, .. } => Some(region.id),
        _ => None,
    }
}

/// Whether an event may have made two leaders serve a key.
fn may_cause_overlap(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::BecameLeader { .. }
            | EventKind::MembershipChanged { .. }
            | EventKind::RegionSplit { .. }
            | EventKind::RegionsMerged { .. }
            | EventKind::PeerCreated { .. }
            | EventKind::SnapshotApplied { .. }
            | EventKind::StoreStarted(_)
    )
}

fn ends_recovery(kind: &EventKind) -> bool {
    matches!(kind, EventKind::RecoveryStage { stage: RecoveryStage::Finished, .. })
}

/// [`Invariant::OneVoterPerStore`]: no peer's copy of the Region has two voters on one store. PD
/// places one peer per store, and TiKV refuses a second.
fn check_one_voter_per_store(cluster: &Cluster, region: RegionId) -> Vec<Violation> {
    let mut violations = Vec::new();
    for peer in cluster.stores().filter_map(|store| store.peer(region)) {
        let members = peer.region().peers.iter();
        let mut stores: Vec<StoreId> = members
            .filter(|member| member.role != PeerRole::Learner)
            .map(|member| member.store)
            .collect();
        stores.stable_sort();
        if let Some(pair) = stores.windows(2).find(|pair| pair[0] == pair[1]) {
            let message = format!("region {region} has two voters on a store");
            violations.push(
                Violation::in_region(Invariant::OneVoterPerStore, region, message)
                    .on_store(pair[0]),
            );
        }
    }
    violations
}

/// [`Invariant::JointByConfChange`]: on each peer, the configuration of raft-rs matches the members
/// of the Region.
fn check_joint_by_conf_change(cluster: &Cluster, region: RegionId) -> Vec<Violation> {
    let peers = cluster.stores().filter_map(|store| store.peer(region));
    let mismatched =
        peers.filter(|peer| peer.is_initialized() && !peer.raft_config_matches_region());
    mismatched
        .map(|peer| {
            let store = peer.store();
            let message = format!("raft of region {region} has other members on store {store}");
            Violation::in_region(Invariant::JointByConfChange, region, message).on_store(store)
        })
        .collect()
}

/// [`Invariant::PdNotAhead`]: PD's epoch of the Region is no newer than one that a peer has
/// reached.
pub(super) fn check_pd_not_ahead(cluster: &Cluster, region: RegionId) -> Option<Violation> {
    let in_pd = cluster.pd().region(region)?.epoch();
    let reached = cluster.ctx.checker.newest_epoch(region);
    if in_pd.version <= reached.version && in_pd.conf_ver <= reached.conf_ver {
        return None;
    }
    let message = format!("PD knows an epoch of region {region} that no peer has reached");
    Some(Violation::in_region(Invariant::PdNotAhead, region, message))
}

/// [`Invariant::EveryKeyHasRegion`]: after an unsafe recovery, every key is in a Region on one of
/// the stores that reported to the recovery.
fn check_every_key_has_region(cluster: &Cluster) -> Option<Violation> {
    // A hole is no violation if an operator has wiped a disk, or edited one with `tikv-ctl`.
    if cluster.stores().any(|store| store.has_lost_disk()) || cluster.ctx.checker.has_edits() {
        return None;
    }

    // Use all reporting stores, whatever their state is now. The recovery empties PD's Region
    // cache, so an Offline store may look drained, and become a Tombstone right afterwards.
    let reporting = cluster.pd().recovery().progress().map(|(store, _)| store);
    let stores = reporting.filter_map(|store| cluster.store(store));
    let regions = stores.flat_map(|store| store.local_regions());
    // A peer without members is uninitialized, and has no key range yet.
    let regions = regions.filter(|region| !region.peers.is_empty());

    let ranges = regions.map(|region| (region.start.clone(), region.end.clone()));
    let holes = holes(ranges);
    let hole = describe_range(holes.first()?);
    Some(Violation::new(Invariant::EveryKeyHasRegion, format!("no region has the keys {hole}")))
}

/// The key ranges that none of `ranges` covers, in order. An empty end is unbounded.
pub fn holes(ranges: impl Iterator<Item = (Key, Key)>) -> Vec<(Key, Key)> {
    let mut ranges: Vec<(Key, Key)> = ranges.collect();
    ranges.stable_sort();
    let mut holes = Vec::new();
    let mut covered_until = Key::default();
    for (start, end) in ranges {
        if start > covered_until {
            holes.push((covered_until.clone(), start));
        }
        if end.is_empty() {
            return holes;
        }
        covered_until = covered_until.max(end);
    }
    holes.push((covered_until, Key::default()));
    holes
}

pub(super) fn describe_range((start, end): &(Key, Key)) -> String {
    if end.is_empty() { format!("from {start} on") } else { format!("from {start} to {end}") }
}

/// [`Invariant::OneRegionPerKey`]: no two Regions with leaders overlap. The pairs in
/// [`replaced_while_moved`] are excused, because the real PD causes them too.
fn check_one_region_per_key(cluster: &Cluster) -> Vec<Violation> {
    let mut violations = Vec::new();
    for [a, b] in overlapping_regions(cluster) {
        if !was_either_created_empty(cluster, &[a.id, b.id]) {
            let message = format!("regions {} and {} share keys", a.id, b.id);
            violations.push(Violation::in_region(Invariant::OneRegionPerKey, b.id, message));
        }
    }
    violations
}

/// Pairs of overlapping Regions, of which an unsafe recovery has created one as an empty Region.
/// That happens if a Region moves to a store that has already sent its report: the Region is then
/// in no report, so PD takes its keys for a hole and fills it.
/// PD: `unsafe_recovery_controller.go:generateCreateEmptyRegionPlan`.
pub fn replaced_while_moved(cluster: &Cluster) -> Vec<[RegionId; 2]> {
    let pairs = overlapping_regions(cluster).into_iter().map(|pair| pair.map(|region| region.id));
    pairs.filter(|pair| was_either_created_empty(cluster, pair)).collect()
}

/// Whether either of two Regions was created as an empty replacement for lost data.
fn was_either_created_empty(cluster: &Cluster, regions: &[RegionId; 2]) -> bool {
    let creates_either = |event: &Event| {
        let EventKind::EmptyRegionCreated(created) = &event.kind else { return false };
        regions.contains(&created.id)
    };
    cluster.events().iter().any(creates_either)
}

/// Pairs of Regions that have leaders, and overlap. Stores that were given up do not count: they
/// may still lead Regions that a recovery has replaced.
fn overlapping_regions(cluster: &Cluster) -> Vec<[Arc<Region>; 2]> {
    let checker = &cluster.ctx.checker;
    let mut leaders: Vec<Arc<Region>> = cluster
        .stores()
        .filter(|store| is_in_service(cluster, store) && !cluster.given_up.contains(store.id()))
        .flat_map(|store| store.peers())
        // After a forced change of members, a second leader is expected and reported elsewhere.
        .filter(|peer| peer.serves() && !checker.expects_two_leaders(peer.region_id()))
        // A leader of an old term no longer serves, but may not know that yet.
        .filter(|peer| checker.newest_term(peer.region_id()) <= Some(peer.term()))
        .map(|peer| peer.region().clone())
        .collect();

    // Once they are sorted by start key, any overlap shows between two neighbors.
    leaders.stable_sort_by(|a, b| a.start.cmp(&b.start).then(a.id.cmp(&b.id)));
    let pairs = leaders.windows(2).filter(|pair| pair[0].id != pair[1].id);
    pairs
        .filter(|pair| pair[0].overlaps(&pair[1]))
        .map(|pair| [pair[0].clone(), pair[1].clone()])
        .collect()
}

/// Whether PD has a record of the store, and it is not a Tombstone.
pub(super) fn is_in_service(cluster: &Cluster, store: &Store) -> bool {
    let record = cluster.pd().stores().get(&store.id());
    record.is_some_and(|record| record.state != StoreState::Tombstone)
}
