//! Checks all files against each other.

use std::collections::{BTreeMap, BTreeSet};

use sim::StoreId;
use sim::health::log::Message;
use sim::ids::{MINUTE, SECOND};
use sim::region::{Peer, PeerRole};
use sim::store::StoreStatus;

use super::regions;
use crate::{Problem, Snapshot};

/// By so many Regions the number of a store may differ, however few it has.
const FEW_REGIONS: u64 = 5;

/// Stores with log positions for only some of their peers. A down or pending peer may have no log.
fn short_dumps(snapshot: &Snapshot) -> impl Iterator<Item = Problem> {
    let mut counts: BTreeMap<StoreId, (usize, usize)> = BTreeMap::new();
    for (_, store) in snapshot.logs.keys() {
        counts.entry(*store).or_default().0 += 1;
    }
    for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
        if let Some((_, count)) = counts.get_mut(&peer.store)
            && !snapshot.down_peers.contains(&peer.id)
            && !snapshot.pending_peers.contains(&peer.id)
        {
            *count += 1;
        }
    }
    let short = counts.into_iter().filter(|(_, (read, count))| read < count);
    short.map(|(store, (read, count))| Problem::ShortDump { store, read, count })
}

/// The problems that no single file shows.
pub(super) fn missing(snapshot: &Snapshot) -> Vec<Problem> {
    let mut problems = Vec::new();
    if snapshot.stores.is_empty() {
        problems.push(Problem::NoStores);
    }
    if snapshot.regions.is_empty() {
        problems.push(Problem::NoRegions);
    }
    let with_ranges = snapshot.with_ranges();
    let gaps = regions::gaps(with_ranges);
    if 0 < gaps {
        problems.push(Problem::Gaps { count: gaps });
    }
    let without_state =
        snapshot.stores.values().filter(|store| store.status.is_none() && !store.is_unreported);
    let stores: Vec<StoreId> = without_state.map(|store| store.meta.id).collect();
    if !stores.is_empty() {
        problems.push(Problem::UnknownStates { stores });
    }
    let members = snapshot.regions.iter().flat_map(|region| &region.peers);
    let unknown = members.filter(|peer| !snapshot.stores.contains_key(&peer.store));
    let unknown: BTreeSet<StoreId> = unknown.map(|peer| peer.store).collect();
    if !snapshot.stores.is_empty() && !unknown.is_empty() {
        let stores = unknown.into_iter().collect();
        problems.push(match snapshot.has_tombstones {
            true => Problem::ErasedStores { stores },
            false => Problem::UnknownStores { stores },
        });
    }
    problems.extend(short_dumps(snapshot));
    problems.extend(reported_down(snapshot));
    if gaps == 0 && !snapshot.regions.is_empty() && snapshot.without_range == 0 {
        problems.extend(other_counts(snapshot));
    }
    problems
}

fn is_up(snapshot: &Snapshot, store: StoreId) -> bool {
    snapshot.stores.get(&store).is_some_and(|store| store.status == Some(StoreStatus::Up))
}

/// Stores that are Up although nearly all their voters are down: the list of stores is older than
/// their failure. A few down peers, or dead learners, are facts about the cluster.
fn reported_down(snapshot: &Snapshot) -> Option<Problem> {
    let votes = |peer: &&Peer| peer.role != PeerRole::Learner;
    let is_down = |peer: &&Peer| snapshot.down_peers.contains(&peer.id);
    let mut down: BTreeMap<StoreId, u64> = BTreeMap::new();
    let peers = snapshot.regions.iter().flat_map(|region| &region.peers);
    for peer in peers.filter(votes).filter(|peer| is_up(snapshot, peer.store)).filter(is_down) {
        *down.entry(peer.store).or_default() += 1;
    }
    down.retain(|store, count| 1 < *count && !is_cut_off(snapshot, *store));
    if down.is_empty() {
        return None;
    }
    // A Region that has lost its majority has no leader to report anything, so its silence says
    // nothing. Each store's voters: all of them, and those that a leader can vouch for.
    let is_suspect = |peer: &&Peer| down.contains_key(&peer.store) || !is_up(snapshot, peer.store);
    let mut counts: BTreeMap<StoreId, (u64, u64)> = BTreeMap::new();
    for region in &snapshot.regions {
        let voters = || region.peers.iter().filter(votes);
        let reports = voters().any(|peer| is_down(&peer))
            || 2 * voters().filter(is_suspect).count() < voters().count();
        for peer in voters().filter(is_suspect) {
            let (all, working) = counts.entry(peer.store).or_default();
            *all += 1;
            *working += u64::from(reports && !is_down(&peer));
        }
    }
    down.retain(|store, down| 4 * counts[store].1 <= *down && counts[store].0 <= 5 * *down);
    (!down.is_empty()).then(|| Problem::ReportedDown { stores: down.into_keys().collect() })
}

/// Whether a store had failed when the list of stores was saved: that list shows no leader on it,
/// or a log shows failing connections. Then the store reaches PD, and the others do not reach it.
fn is_cut_off(snapshot: &Snapshot, store: StoreId) -> bool {
    if snapshot.stores[&store].leader_count == Some(0) {
        return true;
    }
    let Some(now) = snapshot.now_ms else { return false };
    // A connection is tried every 5 s, and a heartbeat is at most 10 s old.
    let then = now.saturating_sub(MINUTE)..=now.saturating_add(10 * SECOND);
    snapshot.sightings.iter().any(|it| {
        let failed_before = it.count > 20 && it.last_ms.is_some_and(|last| then.contains(&last));
        it.message == Message::ConnectFailed(store) && failed_before
    })
}

fn peers_by_store(snapshot: &Snapshot) -> BTreeMap<StoreId, u64> {
    let mut counts = BTreeMap::new();
    for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
        *counts.entry(peer.store).or_default() += 1;
    }
    counts
}

/// Stores that have far more Regions than are listed. Regions split, merge and move while two files
/// are saved. Far fewer prove nothing: PD 8.5 shows too few for a while after a recovery.
fn other_counts(snapshot: &Snapshot) -> Option<Problem> {
    let listed = peers_by_store(snapshot);
    let lacks_many = |id: &StoreId| {
        let said = snapshot.stores[id].region_count.unwrap_or(0);
        let lacking = said.saturating_sub(listed.get(id).copied().unwrap_or(0));
        is_up(snapshot, *id) && FEW_REGIONS < lacking && said < lacking.saturating_mul(5)
    };
    let stores: Vec<StoreId> = snapshot.stores.keys().copied().filter(lacks_many).collect();
    (!stores.is_empty()).then_some(Problem::OtherCounts { stores })
}

/// A result of `tikv_region_peers` does not show that a row is missing, and one peer can decide
/// about a majority. Only the stores' counts show it; their sum stays the same when peers move.
pub(super) fn missing_rows(snapshot: &Snapshot) -> Option<Problem> {
    let listed = peers_by_store(snapshot);
    let (mut said, mut read) = (0_u64, 0);
    for (id, store) in snapshot.stores.iter().filter(|(_, store)| store.status.is_some()) {
        let Some(count) = store.region_count else { return Some(Problem::UncheckedRows) };
        said = said.saturating_add(count);
        read += listed.get(id).copied().unwrap_or(0);
    }
    (read < said).then(|| Problem::MissingRows { count: said - read })
}
