//! Health rules for log messages. A log shows the past, so each rule checks whether the fault
//! behind a message still exists. A [`LogMatch`] stands for all lines of a file with one message.

use std::collections::BTreeSet;

use super::{Case, Sink};
use crate::base::ids::{RegionId, StoreId};
use crate::base::store::{Engine, StoreStatus};
use crate::health::facts::{Facts, HIBERNATED_REPORT_MS, SpaceState, StoreFacts, StoreRecordState};
use crate::health::finding::Code;
use crate::health::log::{LogMatch, LogMessage, QUIET_MS};
use crate::health::quorum::has_pd_majority;

/// A Tombstone is logged once for each connection to it, of which there are up to four.
const MAX_CONNECTIONS: u64 = 4;

/// The messages that explain why a member is down or pending.
#[derive(Default)]
pub(super) struct LogEvidence {
    unreachable_stores: BTreeSet<StoreId>,
    destroyed_peer_regions: BTreeSet<RegionId>,
    canceled_snapshot_regions: BTreeSet<RegionId>,
}

impl LogEvidence {
    /// Collects the unreachable stores, destroyed peers and canceled snapshots that the logs show
    /// to be current.
    pub(super) fn from_facts(cluster: &Facts<'_>) -> LogEvidence {
        let mut evidence = LogEvidence::default();
        for log_match in cluster.log_matches.unwrap_or_default() {
            if let Some(Code::NetworkFault | Code::StoreBlacklisted) =
                finding_code(cluster, log_match)
            {
                evidence.unreachable_stores.extend(log_match.message.store());
            }

            // A single message about a peer or snapshot is normal; only a repeating one is a fault.
            if !log_match.keeps_repeating() {
                continue;
            }
            if let LogMessage::DestroyedPeer(region) = log_match.message {
                evidence.destroyed_peer_regions.insert(region);
            } else if let LogMessage::SnapshotCanceled(region) = log_match.message {
                evidence.canceled_snapshot_regions.insert(region);
            }
        }
        evidence
    }

    pub(super) fn is_unreachable(&self, store: StoreId) -> bool {
        self.unreachable_stores.contains(&store)
    }

    pub(super) fn has_destroyed_peer(&self, region: RegionId) -> bool {
        self.destroyed_peer_regions.contains(&region)
    }

    pub(super) fn cancels_snapshots(&self, region: RegionId) -> bool {
        self.canceled_snapshot_regions.contains(&region)
    }
}

/// Reports each message of the logs as a case of the finding that it is evidence of.
pub(super) fn check_logs<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    for (index, log_match) in cluster.log_matches.unwrap_or_default().iter().enumerate() {
        let Some(code) = finding_code(cluster, log_match) else { continue };
        let table =
            if let LogMessage::TiflashNotReady(id) = log_match.message { Some(id) } else { None };
        let store = log_match.message.store();
        sink(Case { store, table, log_match: Some((index, log_match)), ..Case::new(code) });
    }
}

/// Whether the files show that PD worked at about the time at which a store failed to reach it.
fn has_pd_answered(cluster: &Facts<'_>, failure: &LogMatch) -> bool {
    let mut matches = cluster.log_matches.unwrap_or_default().iter();
    let has_answer = cluster.is_pd_serving == Some(true)
        || cluster.pd_members.is_some_and(|(up, all)| has_pd_majority(up, all))
        || matches.any(|log_match| log_match.message == LogMessage::NotBootstrapped);
    let times = failure.since_ms.zip(cluster.now_ms);
    has_answer && times.is_none_or(|(failed, answered)| failed.saturating_sub(answered) <= QUIET_MS)
}

/// Whether errors keep naming a removed store although nothing should use it any more. Healthy
/// stores name it while Regions have peers there, and until hibernated Regions have woken up.
fn outlasts_removal(cluster: &Facts<'_>, errors: &LogMatch) -> bool {
    let Some(store) = errors.message.store() else { return false };
    let signs = [LogMessage::StoreTombstone(store), LogMessage::VoterDemoted(store)];
    let matches = cluster.log_matches.unwrap_or_default().iter();
    let removals = matches.filter(|log_match| signs.contains(&log_match.message));
    let removed_ms = removals.filter_map(|log_match| log_match.since_ms).min();
    let is_just_removed = removed_ms
        .zip(errors.last_ms)
        .is_some_and(|(removed, last)| last.saturating_sub(removed) <= HIBERNATED_REPORT_MS);
    let silent_ms = cluster.stores.get(&store).and_then(|store| store.silent_ms);
    let has_just_reported = silent_ms.is_some_and(|silent| silent <= HIBERNATED_REPORT_MS);

    let has_peers = || cluster.regions.iter().any(|facts| facts.region.peer_on(store).is_some());
    errors.keeps_repeating() && !is_just_removed && !has_just_reported && !has_peers()
}

/// The finding that a message is evidence of, or [`Code::PastErrors`] if its fault has ended.
/// `None` if the message adds nothing to PD's data.
fn finding_code(cluster: &Facts<'_>, log_match: &LogMatch) -> Option<Code> {
    // Whether a time is known to be later than the message's last line.
    let is_after_last_line = |time_ms: Option<u64>| {
        time_ms.zip(log_match.last_ms).is_some_and(|(time, last_line)| time > last_line)
    };
    // Restarting a store ends its retry loop. A log does not say which store wrote it, so the loop
    // has surely ended only if every TiKV store has restarted since.
    let mut tikv = cluster.up_stores(Engine::TiKv).peekable();
    let is_restarted =
        tikv.peek().is_some() && tikv.all(|store| is_after_last_line(store.started_ms));
    let is_fresh = log_match.is_fresh(cluster.now_ms);

    // The store that the message names, as PD shows it now.
    let target = log_match.message.store().and_then(|store| cluster.stores.get(&store));
    let is_up = target.is_some_and(StoreFacts::is_up);
    let is_unknown = |store| cluster.store_record(store) == StoreRecordState::Unknown;
    // PD keeps showing the last reported space of a silent store, so the store has to be Up.
    let has_room =
        |store: &StoreFacts<'_>| store.is_up() && store.space == Some(SpaceState::Enough);
    let may_be_silent =
        || cluster.stores.is_empty() || cluster.stores.values().any(StoreFacts::is_silent);
    let is_removed = cluster.knows_stores && target.is_none_or(StoreFacts::is_removed);
    let runs_given_up = |store| cluster.running_given_up_stores.contains(&store);

    // Each arm gives the finding, and whether its fault still exists.
    let (code, is_current) = match log_match.message {
        LogMessage::StoreNotFound(store) => {
            let has_record = matches!(cluster.store_record(store), StoreRecordState::Status(_));
            (Code::AddressLookup, log_match.lasts_until_log_end() && !is_restarted && !has_record)
        }
        LogMessage::ErrorNamesStore(_) | LogMessage::TidbStoreNotFound(_)
            if is_removed && is_fresh && outlasts_removal(cluster, log_match) =>
        {
            (Code::RemovedStoreErrors, true)
        }
        LogMessage::UnexplainedError => (Code::UnexplainedErrors, true),
        // These lines are counted under another message too.
        LogMessage::ErrorNamesStore(_) | LogMessage::EpochBehind(_) => return None,
        // Only the cures and `--before` act on a mere suspicion.
        LogMessage::OfflineRemovalTried(_) => return None,
        // A stop is no fault. It only shows that the Tombstone no longer runs.
        LogMessage::TombstoneStopped(_) => return None,
        LogMessage::VoterDemoted(store)
        | LogMessage::ReachableVoterDemoted(store)
        | LogMessage::RemovedOffline(store)
        | LogMessage::HeartbeatFailed(store) => {
            return runs_given_up(store).then_some(Code::GivenUpStoreRuns);
        }
        // A restart would register this store, which has to stop instead.
        LogMessage::HeartbeatRefused(store) if runs_given_up(store) => return None,
        // The rule for the Region uses this message.
        LogMessage::HidesRecoveredRegion(_) => return None,
        // The other stores are right to refuse a store that was given up.
        LogMessage::StoreTombstone(store) if runs_given_up(store) => return None,
        // TiDB only fails the request, so there is no loop that a restart would have to end.
        LogMessage::TidbStoreNotFound(store) => {
            let has_record = matches!(cluster.store_record(store), StoreRecordState::Status(_));
            (Code::ToolError, is_fresh && !has_record)
        }
        // The asking store has taken a live store for a Tombstone, until its own restart.
        LogMessage::StoreTombstone(_) if is_up => (Code::StoreBlacklisted, !is_restarted),
        LogMessage::StoreTombstone(store) => {
            let is_retry_loop = log_match.count > MAX_CONNECTIONS
                && log_match.lasts_until_log_end()
                && !is_restarted;
            (Code::AddressLookup, is_retry_loop || is_unknown(store))
        }
        LogMessage::ResolveFailed(_) => (Code::AddressLookup, is_fresh),
        LogMessage::ConnectFailed(_) if target.is_some_and(StoreFacts::is_silent) => {
            (Code::StoreDown, is_fresh)
        }
        LogMessage::ConnectFailed(_) if cluster.fails_since_last_heartbeat(log_match) => {
            (Code::NetworkFault, true)
        }
        // The store has sent the new leader no heartbeat, so nothing points at the network.
        LogMessage::ConnectFailed(store) if cluster.is_pd_new && is_unknown(store) => {
            (Code::PdLeaderNew, is_fresh)
        }
        LogMessage::ConnectFailed(store) => {
            let is_back = target.is_some_and(|store| is_after_last_line(store.started_ms));
            let is_alive = cluster.is_running(store) == Some(true) || is_unknown(store);
            (Code::NetworkFault, is_fresh && log_match.keeps_repeating() && is_alive && !is_back)
        }
        // With the full Region list, the rules for members use these messages instead.
        LogMessage::DestroyedPeer(_) | LogMessage::SnapshotCanceled(_) if cluster.knows_regions => {
            return None;
        }
        LogMessage::DestroyedPeer(_) => (Code::DeadPeer, log_match.keeps_repeating()),
        LogMessage::SnapshotCanceled(_) => (Code::SnapshotCanceled, log_match.keeps_repeating()),
        LogMessage::DiskFull => {
            let mut stores = cluster.stores.values().filter(|store| !store.is_removed());
            let has_died_full =
                |store: &StoreFacts<'_>| store.is_silent() && store.space == Some(SpaceState::Full);
            if cluster.knows_stores && stores.clone().all(has_room) {
                // PD's figures may be older than the line, and do not cover a disk just for Raft.
                (Code::NoSpaceLeft, is_fresh)
            } else if cluster.knows_stores
                && !is_fresh
                && stores.all(|store| has_room(store) || has_died_full(store))
            {
                // Every running store has reported room since, so a silent one wrote the line.
                (Code::StoreDown, true)
            } else {
                (Code::DiskFull, true)
            }
        }
        LogMessage::WriteRefused(_) if !target.is_some_and(has_room) => (Code::DiskFull, is_fresh),
        LogMessage::WriteRefused(_) | LogMessage::NoSpaceLeft => (Code::NoSpaceLeft, is_fresh),
        LogMessage::HeartbeatRefused(_) => (Code::StoreUnregistered, is_fresh && !is_up),
        LogMessage::AddressHeld(holder) => {
            // With a free address, PD would accept the store now. Still, its last start has failed.
            let is_refused = !is_removed || is_unknown(holder);
            (if is_refused { Code::StartRefused } else { Code::FatalError }, true)
        }
        LogMessage::RefusedAsTombstone
        | LogMessage::DuplicateAddress
        | LogMessage::RefusedForLabels
        | LogMessage::RefusedForRelease
        | LogMessage::RefusedWithoutRules
        | LogMessage::ClusterIdMismatch => (Code::StartRefused, true),
        LogMessage::PdUnreachable if has_pd_answered(cluster, log_match) => {
            (Code::StartRefused, true)
        }
        LogMessage::PdUnreachable => (Code::PdUnavailable, true),
        LogMessage::PdConnectFailed => (Code::StoreDown, is_fresh && may_be_silent()),
        LogMessage::Starting if may_be_silent() => (Code::StoreDown, true),
        LogMessage::Starting => return None,
        LogMessage::DamagedFile | LogMessage::Panic => (Code::StorePanic, true),
        LogMessage::Fatal => (Code::FatalError, true),
        LogMessage::TiflashBehind => (Code::TiflashBehind, is_fresh),
        LogMessage::NotBootstrapped if cluster.stores.is_empty() => (Code::PdNotBootstrapped, true),
        LogMessage::NotBootstrapped | LogMessage::CommonError(_) => (Code::ToolError, is_fresh),
        LogMessage::OutOfScope(_) => (Code::OutOfScope, true),
        LogMessage::OperatorTimeout(_) => (Code::OperatorTimeout, true),
        LogMessage::TombstoneKept(_) => (Code::TombstoneKept, true),
        LogMessage::EvictedAsSlow(store) | LogMessage::SlowNetwork(store) => {
            (Code::SlowStoreEvicted, cluster.scheduling.slow_evicted_stores.contains(&store))
        }
        LogMessage::StaysOffline(store) => {
            let is_offline = target.and_then(StoreFacts::status) == Some(StoreStatus::Offline);
            (Code::StoreOffline, is_fresh && (is_offline || is_unknown(store)))
        }
        // TiDB's own status of the replicas is known, and says more.
        LogMessage::TiflashNotReady(_) if cluster.knows_tiflash => return None,
        LogMessage::TiflashNotReady(_) => (Code::TiflashMissing, true),
    };
    Some(if is_current { code } else { Code::PastErrors })
}
