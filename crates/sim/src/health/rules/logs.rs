//! Health rules for log messages. A log shows the past, so each rule checks whether the fault
//! behind a message still exists. A [`LogMatch`] stands for all lines of a file with one message.

use std::collections::BTreeSet;

use super::{Case, Sink};
use crate::base::ids::{MINUTE, RegionId, StoreId};
use crate::base::store::Engine;
use crate::health::facts::{Facts, SpaceState, StoreFacts, StoreRecordState};
use crate::health::finding::Code;
use crate::health::log::{LogMatch, LogMessage};

/// A retry is logged every 5 s, or once a minute from 8.5.8. After twice that, it has ended.
const QUIET_MS: u64 = 2 * MINUTE;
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
            if !keeps_repeating(log_match) {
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

/// Whether the message continues until the end of its log. Without timestamps, it is assumed to.
fn lasts_until_log_end(log_match: &LogMatch) -> bool {
    let (Some(last), Some(end)) = (log_match.last_ms, log_match.log_end_ms) else { return true };
    end.saturating_sub(last) <= QUIET_MS
}

/// Whether the message occurs more than once, and continues until the end of its log.
fn keeps_repeating(log_match: &LogMatch) -> bool {
    log_match.count > 1 && lasts_until_log_end(log_match)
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
    // A message is fresh if it lasts until the end of its log, and that was only a moment ago.
    let fresh_since_ms = cluster.now_ms.map(|now| now.saturating_sub(QUIET_MS));
    let is_fresh = lasts_until_log_end(log_match) && !is_after_last_line(fresh_since_ms);

    // The store that the message names, as PD shows it now.
    let target = log_match.message.store().and_then(|store| cluster.stores.get(&store));
    let is_up = target.is_some_and(StoreFacts::is_up);
    let is_unknown = |store| cluster.store_record(store) == StoreRecordState::Unknown;
    // PD keeps showing the last reported space of a silent store, so the store has to be Up.
    let has_room =
        |store: &StoreFacts<'_>| store.is_up() && store.space == Some(SpaceState::Enough);
    let may_be_silent =
        || cluster.stores.is_empty() || cluster.stores.values().any(StoreFacts::is_silent);

    // Each arm gives the finding, and whether its fault still exists.
    let (code, is_current) = match log_match.message {
        LogMessage::StoreNotFound(store) => {
            let has_record = matches!(cluster.store_record(store), StoreRecordState::Status(_));
            (Code::AddressLookup, lasts_until_log_end(log_match) && !is_restarted && !has_record)
        }
        // TiDB only fails the request, so there is no loop that a restart would have to end.
        LogMessage::TidbStoreNotFound(store) => {
            let has_record = matches!(cluster.store_record(store), StoreRecordState::Status(_));
            (Code::ToolError, is_fresh && !has_record)
        }
        // The asking store has taken a live store for a Tombstone, until its own restart.
        LogMessage::StoreTombstone(_) if is_up => (Code::StoreBlacklisted, !is_restarted),
        LogMessage::StoreTombstone(store) => {
            let is_retry_loop = log_match.count > MAX_CONNECTIONS
                && lasts_until_log_end(log_match)
                && !is_restarted;
            (Code::AddressLookup, is_retry_loop || is_unknown(store))
        }
        LogMessage::ResolveFailed(_) => (Code::AddressLookup, is_fresh),
        LogMessage::ConnectFailed(_) if target.is_some_and(StoreFacts::is_silent) => {
            (Code::StoreDown, is_fresh)
        }
        LogMessage::ConnectFailed(store) => {
            let is_back = target.is_some_and(|store| is_after_last_line(store.started_ms));
            let is_alive = cluster.is_running(store) == Some(true) || is_unknown(store);
            (Code::NetworkFault, is_fresh && keeps_repeating(log_match) && is_alive && !is_back)
        }
        // With the full Region list, the rules for members use these messages instead.
        LogMessage::DestroyedPeer(_) | LogMessage::SnapshotCanceled(_) if cluster.knows_regions => {
            return None;
        }
        LogMessage::DestroyedPeer(_) => (Code::DeadPeer, keeps_repeating(log_match)),
        LogMessage::SnapshotCanceled(_) => (Code::SnapshotCanceled, keeps_repeating(log_match)),
        LogMessage::DiskFull => {
            let mut stores = cluster.stores.values().filter(|store| !store.is_removed());
            // PD's figures may be older than the line, and do not cover a separate disk for Raft.
            if cluster.knows_stores && stores.all(has_room) {
                (Code::NoSpaceLeft, is_fresh)
            } else {
                (Code::DiskFull, true)
            }
        }
        LogMessage::WriteRefused(_) if !target.is_some_and(has_room) => (Code::DiskFull, is_fresh),
        LogMessage::WriteRefused(_) | LogMessage::NoSpaceLeft => (Code::NoSpaceLeft, is_fresh),
        LogMessage::HeartbeatRefused(_) => (Code::StoreUnregistered, is_fresh && !is_up),
        LogMessage::AddressHeld(holder) => {
            let is_free = cluster.knows_stores && target.is_none_or(StoreFacts::is_removed);
            // With a free address, PD would accept the store now. Still, its last start has failed.
            let is_refused = !is_free || is_unknown(holder);
            (if is_refused { Code::StartRefused } else { Code::FatalError }, true)
        }
        LogMessage::RefusedAsTombstone
        | LogMessage::DuplicateAddress
        | LogMessage::RefusedForLabels
        | LogMessage::RefusedForRelease
        | LogMessage::RefusedWithoutRules
        | LogMessage::ClusterIdMismatch => (Code::StartRefused, true),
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
        // TiDB's own status of the replicas is known, and says more.
        LogMessage::TiflashNotReady(_) if cluster.knows_tiflash => return None,
        LogMessage::TiflashNotReady(_) => (Code::TiflashMissing, true),
    };
    Some(if is_current { code } else { Code::PastErrors })
}
