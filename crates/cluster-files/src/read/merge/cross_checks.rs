//! Checks the merged snapshot for missing or stale input that no single file shows.
//!
//! A peer is *down* or *pending* if its Region's leader has reported it so to PD.

use std::collections::{BTreeMap, BTreeSet};

use sim::StoreId;
use sim::health::log::LogMessage;
use sim::health::quorum::has_majority;
use sim::ids::{MINUTE, SECOND};
use sim::region::{Peer, PeerRole};
use sim::store::StoreStatus;

use super::regions;
use crate::{Problem, Snapshot};

/// So many Regions of a store may always be missing from the list, however few it has.
const TOLERATED_MISSING_REGIONS: u64 = 5;

/// A log shows that a store is unreachable if it has more failed connections to it than this.
const MANY_FAILED_CONNECTIONS: u64 = 20;

/// Finds the stores for which tikv-ctl's output has log positions of only some of their peers. A
/// down or pending peer may have no log, and is not expected there.
fn check_dumps(snapshot: &Snapshot) -> impl Iterator<Item = Problem> {
    // For each store with any position: how many were read, and how many are expected.
    let mut counts: BTreeMap<StoreId, (usize, usize)> = BTreeMap::new();
    for (_, store) in snapshot.log_positions.keys() {
        let (read, _) = counts.entry(*store).or_default();
        *read += 1;
    }
    for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
        if let Some((_, expected)) = counts.get_mut(&peer.store)
            && !snapshot.down_peers.contains(&peer.id)
            && !snapshot.pending_peers.contains(&peer.id)
        {
            *expected += 1;
        }
    }
    let short = counts.into_iter().filter(|(_, (read, expected))| read < expected);
    short.map(|(store, (read, expected))| Problem::ShortDump { store, read, count: expected })
}

/// Finds what is missing from the snapshot, or contradicts another part of it.
pub(crate) fn find_problems(snapshot: &Snapshot) -> Vec<Problem> {
    let mut problems = Vec::new();
    if snapshot.stores.is_empty() {
        problems.push(Problem::NoStores);
    }
    if snapshot.regions.is_empty() {
        problems.push(Problem::NoRegions);
    }
    let gaps = regions::count_gaps(snapshot.regions_with_ranges());
    if gaps > 0 {
        problems.push(Problem::Gaps { count: gaps });
    }

    // Stores whose state no file gives. Those that have yet to report to a new PD leader are left
    // to the problem `NewLeader`.
    let without_state = snapshot.stores.values().filter(|store| {
        store.status.is_none() && !store.is_unreported && !snapshot.is_awaited_by_new_leader(store)
    });
    let stores: Vec<StoreId> = without_state.map(|store| store.meta.id).collect();
    if !stores.is_empty() {
        problems.push(Problem::UnknownStates { stores });
    }

    // Stores that hold peers, but are missing from the list of stores.
    let peers = snapshot.regions.iter().flat_map(|region| &region.peers);
    let unlisted = peers.filter(|peer| !snapshot.stores.contains_key(&peer.store));
    let unlisted: BTreeSet<StoreId> = unlisted.map(|peer| peer.store).collect();
    if !snapshot.stores.is_empty() && !unlisted.is_empty() {
        let stores = unlisted.into_iter().collect();
        // If even the list of Tombstones lacks these stores, PD has erased their records.
        problems.push(if snapshot.has_tombstones {
            Problem::ErasedStores { stores }
        } else {
            Problem::UnknownStores { stores }
        });
    }

    problems.extend(check_dumps(snapshot));
    problems.extend(check_reported_down(snapshot));
    // The stores' Region counts can be compared only with a list that seems to be complete.
    if gaps == 0 && !snapshot.regions.is_empty() && snapshot.rangeless_region_count == 0 {
        problems.extend(check_region_counts(snapshot));
    }
    problems
}

fn is_up(snapshot: &Snapshot, store: StoreId) -> bool {
    snapshot.stores.get(&store).is_some_and(|store| store.status == Some(StoreStatus::Up))
}

fn is_voter(peer: &&Peer) -> bool {
    peer.role != PeerRole::Learner
}

/// Finds the stores that are Up although nearly all their voters are reported down, which means
/// that the list of stores is older than their failure. A few down peers, or dead learners, are
/// facts about the cluster instead.
fn check_reported_down(snapshot: &Snapshot) -> Option<Problem> {
    let mut down_voters: BTreeMap<StoreId, u64> = BTreeMap::new();
    for peer in snapshot.regions.iter().flat_map(|region| &region.peers).filter(is_voter) {
        if is_up(snapshot, peer.store) && snapshot.down_peers.contains(&peer.id) {
            *down_voters.entry(peer.store).or_default() += 1;
        }
    }
    // One down voter proves nothing, and a store that only its peers cannot reach is really Up.
    down_voters.retain(|store, down| *down > 1 && !is_cut_off_from_stores(snapshot, *store));
    if down_voters.is_empty() {
        return None;
    }

    // A store has failed if its down voters outnumber its working ones four to one. They must also
    // be a fifth of all its voters, since those in Regions that cannot report count as neither.
    let counts = count_suspect_voters(snapshot, &down_voters);
    down_voters.retain(|store, down| {
        let VoterCounts { total, working } = counts[store];
        *down >= 4 * working && 5 * *down >= total
    });
    (!down_voters.is_empty())
        .then(|| Problem::ReportedDown { stores: down_voters.into_keys().collect() })
}

/// The voters on one store.
#[derive(Clone, Copy, Default)]
struct VoterCounts {
    total: u64,
    /// Those that are not reported down, although their Region is able to report.
    working: u64,
}

/// Counts all voters, and the working ones, on each store that may have failed: one that is not Up,
/// or is among `down_voters`. Many working voters show that a store has not failed after all.
fn count_suspect_voters(
    snapshot: &Snapshot,
    down_voters: &BTreeMap<StoreId, u64>,
) -> BTreeMap<StoreId, VoterCounts> {
    let is_down = |peer: &Peer| snapshot.down_peers.contains(&peer.id);
    let is_suspect =
        |peer: &Peer| down_voters.contains_key(&peer.store) || !is_up(snapshot, peer.store);

    let mut counts: BTreeMap<StoreId, VoterCounts> = BTreeMap::new();
    for region in &snapshot.regions {
        // A voter that is not reported down is known to work only if its Region has a leader, which
        // would report it. A leader is assumed if a majority of voters is on unsuspected stores, or
        // if any voter is reported down, since only a leader makes such a report.
        let voters = || region.peers.iter().filter(is_voter);
        let can_report = has_majority(region, |peer| !is_suspect(&peer)) || voters().any(is_down);
        for peer in voters().filter(|peer| is_suspect(peer)) {
            let count = counts.entry(peer.store).or_default();
            count.total += 1;
            count.working += u64::from(can_report && !is_down(peer));
        }
    }
    counts
}

/// Whether an Up store reaches PD, while other stores do not reach it. That is so if its peers had
/// already lost contact when PD listed it as Up: the list shows no leader on it, or a log shows
/// failing connections to it at that time.
fn is_cut_off_from_stores(snapshot: &Snapshot, store: StoreId) -> bool {
    if snapshot.stores[&store].leader_count == Some(0) {
        return true;
    }
    let Some(now) = snapshot.now_ms else { return false };
    // `now` is the time of the latest store heartbeat, so the list was saved up to 10 s later. A
    // connection is retried every 5 s, so a lasting failure is logged within this window.
    let around_now = now.saturating_sub(MINUTE)..=now.saturating_add(10 * SECOND);
    snapshot.log_matches.iter().any(|log_match| {
        log_match.message == LogMessage::ConnectFailed(store)
            && log_match.count > MANY_FAILED_CONNECTIONS
            && log_match.last_ms.is_some_and(|last| around_now.contains(&last))
    })
}

fn peers_by_store(snapshot: &Snapshot) -> BTreeMap<StoreId, u64> {
    let mut counts = BTreeMap::new();
    for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
        *counts.entry(peer.store).or_default() += 1;
    }
    counts
}

/// Finds the Up stores that report far more Regions than the list of Regions shows on them: over a
/// fifth are missing. A small difference is normal, as Regions split, merge and move while two
/// files are saved. A store that reports fewer Regions than are listed is not a problem, because
/// PD 8.5 shows too low a count for a while after a recovery.
fn check_region_counts(snapshot: &Snapshot) -> Option<Problem> {
    let listed = peers_by_store(snapshot);
    let lacks_many = |id: &StoreId| {
        let reported = snapshot.stores[id].region_count.unwrap_or(0);
        let missing = reported.saturating_sub(listed.get(id).copied().unwrap_or(0));
        is_up(snapshot, *id)
            && missing > TOLERATED_MISSING_REGIONS
            && missing.saturating_mul(5) > reported
    };
    let stores: Vec<StoreId> = snapshot.stores.keys().copied().filter(lacks_many).collect();
    (!stores.is_empty()).then_some(Problem::OtherCounts { stores })
}

/// Checks that no row of `tikv_region_peers` is missing, since one peer can decide about a
/// majority. It compares the number of rows with the sum of the Region counts that the stores
/// report, because that sum stays the same while peers move between stores.
pub(crate) fn check_peer_rows(snapshot: &Snapshot) -> Option<Problem> {
    let listed = peers_by_store(snapshot);
    let mut reported_peers = 0_u64;
    let mut listed_peers = 0;
    // A store without a known state has no reliable count either.
    for (id, store) in snapshot.stores.iter().filter(|(_, store)| store.status.is_some()) {
        let Some(count) = store.region_count else { return Some(Problem::UncheckedRows) };
        reported_peers = reported_peers.saturating_add(count);
        listed_peers += listed.get(id).copied().unwrap_or(0);
    }
    (listed_peers < reported_peers)
        .then(|| Problem::MissingRows { count: reported_peers - listed_peers })
}
