//! Safety invariants over the whole cluster, looked at when something happened that could break
//! them.

use std::sync::Arc;

use super::{Broken, Invariant};
use crate::base::ids::{RegionId, StoreId};
use crate::base::region::{Key, PeerRole, Region};
use crate::base::release::TiflashReports;
use crate::base::sorted::{Order, SortedSet};
use crate::base::store::StoreState;
use crate::cluster::Cluster;
use crate::proto::event::{Event, EventKind, RecoveryStage};
use crate::tikv::raftstore::Store;

/// All of them, as far as `news` could have broken them.
pub(crate) fn check(cluster: &Cluster, news: &[Event]) -> Vec<Broken> {
    let moved = SortedSet::from_iter(news.iter().filter_map(|e| moves_members(&e.kind)));
    let serves = |event: &Event| changes_service(&event.kind);
    let ends = |event: &Event| ends_recovery(&event.kind);
    let mut broken = Vec::new();
    for region in moved {
        broken.extend(one_voter_per_store(cluster, region));
        broken.extend(joint_by_conf_change(cluster, region));
        broken.extend(pd_not_ahead(cluster, region));
    }
    if news.iter().any(serves) {
        broken.extend(one_region_per_key(cluster));
    }
    if news.iter().any(ends) {
        broken.extend(every_key_has_region(cluster));
    }
    broken
}

/// The region whose members an event may have changed, on a store or at PD.
fn moves_members(kind: &EventKind) -> Option<RegionId> {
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
fn changes_service(kind: &EventKind) -> bool {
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

/// [`Invariant::OneVoterPerStore`]. PD places one peer a store; TiKV refuses a second.
fn one_voter_per_store(cluster: &Cluster, region: RegionId) -> Vec<Broken> {
    let mut broken = Vec::new();
    for peer in cluster.stores().filter_map(|store| store.peer(region)) {
        let members = peer.region().peers.iter();
        let mut stores: Vec<StoreId> =
            members.filter(|m| m.role != PeerRole::Learner).map(|m| m.store).collect();
        stores.order();
        if let Some(pair) = stores.windows(2).find(|pair| pair[0] == pair[1]) {
            let what = format!("region {region} has two voters on a store");
            broken.push(Broken::region(Invariant::OneVoterPerStore, region, what).on(pair[0]));
        }
    }
    broken
}

/// [`Invariant::JointByConfChange`]: what raft-rs counts votes by is what the region's members say.
fn joint_by_conf_change(cluster: &Cluster, region: RegionId) -> Vec<Broken> {
    let peers = cluster.stores().filter_map(|store| store.peer(region));
    let strays = peers.filter(|peer| peer.is_initialized() && !peer.counts_votes_by_its_region());
    strays
        .map(|peer| {
            let store = peer.store();
            let what = format!("raft of region {region} has other members on store {store}");
            Broken::region(Invariant::JointByConfChange, region, what).on(store)
        })
        .collect()
}

/// [`Invariant::PdNotAhead`].
pub(super) fn pd_not_ahead(cluster: &Cluster, region: RegionId) -> Option<Broken> {
    let known = cluster.pd().region(region)?;
    let reached = cluster.ctx.checker.newest_epoch(region);
    let is_ahead =
        reached.version < known.epoch().version || reached.conf_ver < known.epoch().conf_ver;
    is_ahead.then(|| {
        let what = format!("PD knows an epoch of region {region} that no peer has reached");
        Broken::region(Invariant::PdNotAhead, region, what)
    })
}

/// [`Invariant::EveryKeyHasRegion`]: every key lies in a region on one of the stores that reported
/// to the recovery. Such a store may become a Tombstone right after, when it was being drained:
/// PD's region cache is empty then. A disk that a person threw away or edited excuses a hole; so
/// does a PD that takes a cluster without any region for one with nothing to recover (pd#5044).
fn every_key_has_region(cluster: &Cluster) -> Option<Broken> {
    if cluster.stores().any(|store| store.has_lost_disk()) || cluster.ctx.checker.has_edits() {
        return None;
    }
    let takes_nothing_for_well = match cluster.knobs().tiflash_reports {
        TiflashReports::Skipped => true,
        TiflashReports::Collected => false,
    };
    let counted_on = cluster.pd().recovery().progress().map(|(store, _)| store);
    let stores = counted_on.filter_map(|store| cluster.store(store));
    let regions = stores.flat_map(|store| store.regions_here());
    let regions: Vec<_> = regions.filter(|region| !region.peers.is_empty()).collect();
    if regions.is_empty() && takes_nothing_for_well {
        return None;
    }
    let ranges = regions.iter().map(|region| (region.start.clone(), region.end.clone()));
    let holes = holes(ranges);
    let hole = in_words(holes.first()?);
    Some(Broken::keys(Invariant::EveryKeyHasRegion, format!("no region has the keys {hole}")))
}

/// The stretches of keys that no range covers, in order. An empty end is unbounded.
pub(crate) fn holes(ranges: impl Iterator<Item = (Key, Key)>) -> Vec<(Key, Key)> {
    let mut ranges: Vec<(Key, Key)> = ranges.collect();
    ranges.order();
    let mut holes = Vec::new();
    let mut reached = Key::default();
    for (start, end) in ranges {
        if reached < start {
            holes.push((reached.clone(), start));
        }
        if end.is_empty() {
            return holes;
        }
        reached = reached.max(end);
    }
    holes.push((reached, Key::default()));
    holes
}

pub(super) fn in_words((start, end): &(Key, Key)) -> String {
    match end.is_empty() {
        true => format!("from {start} on"),
        false => format!("from {start} to {end}"),
    }
}

/// [`Invariant::OneRegionPerKey`], apart from the regions that [`replaced_while_moved`] tells of.
fn one_region_per_key(cluster: &Cluster) -> Vec<Broken> {
    let overlaps = overlaps(cluster);
    let is_defect = |[a, b]: &[Arc<Region>; 2]| !was_made_empty(cluster, &[a.id, b.id]);
    let broken = |[a, b]: &[Arc<Region>; 2]| {
        let what = format!("regions {} and {} share keys", a.id, b.id);
        Broken::region(Invariant::OneRegionPerKey, b.id, what)
    };
    overlaps.iter().filter(|pair| is_defect(pair)).map(broken).collect()
}

/// Regions with the same keys, one of which a recovery has made empty: the other moved to a store
/// that had reported already, and no report had it.
/// PD: `unsafe_recovery_controller.go:generateCreateEmptyRegionPlan`.
pub fn replaced_while_moved(cluster: &Cluster) -> Vec<[RegionId; 2]> {
    let pairs = overlaps(cluster).into_iter().map(|pair| pair.map(|region| region.id));
    pairs.filter(|pair| was_made_empty(cluster, pair)).collect()
}

fn was_made_empty(cluster: &Cluster, either: &[RegionId; 2]) -> bool {
    let is_either = |event: &Event| {
        let EventKind::EmptyRegionCreated(made) = &event.kind else { return false };
        either.contains(&made.id)
    };
    cluster.events().iter().any(is_either)
}

/// Regions with leaders that share keys. A store that was given up may run on and lead what a
/// recovery has replaced, and one that is let in again may lead it again: they are left out.
fn overlaps(cluster: &Cluster) -> Vec<[Arc<Region>; 2]> {
    let checker = &cluster.ctx.checker;
    let mut leaders: Vec<Arc<Region>> = cluster
        .stores()
        .filter(|store| is_in_service(cluster, store) && !checker.given_up().contains(&store.id()))
        .flat_map(|store| store.peers())
        .filter(|peer| peer.serves() && !checker.expects_two_leaders(peer.region_id()))
        // One that was followed by another serves no more, but may not know yet.
        .filter(|peer| checker.newest_term(peer.region_id()) <= Some(peer.term()))
        .map(|peer| peer.region().clone())
        .collect();
    leaders.order_by(|a, b| a.start.cmp(&b.start).then(a.id.cmp(&b.id)));
    let pairs = leaders.windows(2).filter(|pair| pair[0].id != pair[1].id);
    pairs
        .filter(|pair| pair[0].overlaps(&pair[1]))
        .map(|pair| [pair[0].clone(), pair[1].clone()])
        .collect()
}

/// Whether PD counts on the store: it has a record of it, and it is not a Tombstone.
pub(super) fn is_in_service(cluster: &Cluster, store: &Store) -> bool {
    let record = cluster.pd().stores().get(&store.id());
    record.is_some_and(|record| record.state != StoreState::Tombstone)
}
