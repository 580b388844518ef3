//! Health rules for log messages. A log shows the past, so each rule checks whether the fault
//! behind a message still exists. A [`LogMatch`] stands for all lines of a file with one message.

use std::collections::BTreeSet;

use super::{Case, Sink};
use crate::base::ids::{MINUTE, RegionId, StoreId};
use crate::base::store::Engine;
use crate::health::facts::{Facts, Record, Space, StoreFacts};
use crate::health::finding::Code;
use crate::health::log::{Message, Sighting};

/// A retry is logged every 5 s, or once a minute from 8.5.8. After twice that, it has ended.
const QUIET_MS: u64 = 2 * MINUTE;
/// A Tombstone is logged once for each connection to it, of which there are up to four.
const MOST_CONNECTIONS: u64 = 4;

/// The messages that explain why a member is down or pending.
#[derive(Default)]
pub(super) struct Evidence {
    unreachable: BTreeSet<StoreId>,
    destroyed: BTreeSet<RegionId>,
    canceled: BTreeSet<RegionId>,
}

impl Evidence {
    /// Collects the unreachable stores, destroyed peers and canceled snapshots that the logs show
    /// to be current.
    pub(super) fn of(cluster: &Facts<'_>) -> Evidence {
        let mut evidence = Evidence::default();
        for log_match in cluster.sightings.unwrap_or_default() {
            if let Some(Code::NetworkFault | Code::StoreBlacklisted) = code(cluster, log_match) {
                evidence.unreachable.extend(log_match.message.store());
            }
            if !repeats(log_match) {
                continue;
            }
            if let Message::DestroyedPeer(region) = log_match.message {
                evidence.destroyed.insert(region);
            } else if let Message::SnapshotCanceled(region) = log_match.message {
                evidence.canceled.insert(region);
            }
        }
        evidence
    }

    pub(super) fn is_unreachable(&self, store: StoreId) -> bool {
        self.unreachable.contains(&store)
    }

    pub(super) fn destroys(&self, region: RegionId) -> bool {
        self.destroyed.contains(&region)
    }

    pub(super) fn cancels_snapshots(&self, region: RegionId) -> bool {
        self.canceled.contains(&region)
    }
}

/// Reports each message of the logs as a case of the finding that it is evidence of.
pub(super) fn check<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    for (index, log_match) in cluster.sightings.unwrap_or_default().iter().enumerate() {
        let Some(code) = code(cluster, log_match) else { continue };
        let table =
            if let Message::TiflashNotReady(id) = log_match.message { Some(id) } else { None };
        let store = log_match.message.store();
        sink(Case { store, table, sighting: Some((index, log_match)), ..Case::new(code) });
    }
}

/// Whether the message continues until the end of its log. Without timestamps, it is assumed to.
fn lasts(log_match: &Sighting) -> bool {
    let (Some(last), Some(end)) = (log_match.last_ms, log_match.log_end_ms) else { return true };
    end.saturating_sub(last) <= QUIET_MS
}

fn repeats(log_match: &Sighting) -> bool {
    log_match.count > 1 && lasts(log_match)
}

/// The finding that a message is evidence of, or [`Code::PastErrors`] if its fault has ended.
/// `None` if the message adds nothing to PD's data.
fn code(cluster: &Facts<'_>, log_match: &Sighting) -> Option<Code> {
    let is_after_last_line = |time_ms: Option<u64>| {
        time_ms.zip(log_match.last_ms).is_some_and(|(time, last_line)| time > last_line)
    };
    // A log does not name its store, so only a restart of every store surely ends a retry loop.
    let mut tikv = cluster.in_service(Engine::TiKv).peekable();
    let is_restarted =
        tikv.peek().is_some() && tikv.all(|store| is_after_last_line(store.started_ms));
    let fresh_since_ms = cluster.now_ms.map(|now| now.saturating_sub(QUIET_MS));
    let is_fresh = lasts(log_match) && !is_after_last_line(fresh_since_ms);

    // The store that the message names, as PD shows it now.
    let target = log_match.message.store().and_then(|store| cluster.stores.get(&store));
    let is_up = target.is_some_and(StoreFacts::is_up);
    let is_unknown = |store| cluster.record(store) == Record::Unknown;
    // PD keeps showing the last reported space of a silent store, so the store has to be Up.
    let has_room = |store: &StoreFacts<'_>| store.is_up() && store.space == Some(Space::Enough);
    let may_be_silent =
        || cluster.stores.is_empty() || cluster.stores.values().any(StoreFacts::is_silent);

    let (code, is_current) = match log_match.message {
        Message::StoreNotFound(store) => {
            let has_record = matches!(cluster.record(store), Record::Status(_));
            (Code::AddressLookup, lasts(log_match) && !is_restarted && !has_record)
        }
        Message::StoreTombstone(_) if is_up => (Code::StoreBlacklisted, !is_restarted),
        Message::StoreTombstone(store) => {
            let loops = log_match.count > MOST_CONNECTIONS && lasts(log_match) && !is_restarted;
            (Code::AddressLookup, loops || is_unknown(store))
        }
        Message::ResolveFailed(_) => (Code::AddressLookup, is_fresh),
        Message::ConnectFailed(_) if target.is_some_and(StoreFacts::is_silent) => {
            (Code::StoreDown, is_fresh)
        }
        Message::ConnectFailed(store) => {
            let is_back = target.is_some_and(|store| is_after_last_line(store.started_ms));
            let is_alive = cluster.runs(store) == Some(true) || is_unknown(store);
            (Code::NetworkFault, is_fresh && repeats(log_match) && is_alive && !is_back)
        }
        Message::DestroyedPeer(_) | Message::SnapshotCanceled(_) if cluster.knows_regions => {
            return None;
        }
        Message::DestroyedPeer(_) => (Code::DeadPeer, repeats(log_match)),
        Message::SnapshotCanceled(_) => (Code::SnapshotCanceled, repeats(log_match)),
        Message::DiskFull => {
            let mut stores = cluster.stores.values().filter(|store| !store.is_removed());
            (Code::DiskFull, !cluster.knows_stores || !stores.all(has_room))
        }
        Message::WriteRefused(_) => (Code::DiskFull, is_fresh && !target.is_some_and(has_room)),
        Message::HeartbeatRefused(_) => (Code::StoreUnregistered, is_fresh && !is_up),
        Message::AddressHeld(holder) => {
            let is_free = cluster.knows_stores && target.is_none_or(StoreFacts::is_removed);
            (Code::StartRefused, !is_free || is_unknown(holder))
        }
        Message::RefusedAsTombstone
        | Message::DuplicateAddress
        | Message::RefusedForLabels
        | Message::RefusedForRelease
        | Message::RefusedWithoutRules
        | Message::ClusterIdMismatch => (Code::StartRefused, true),
        Message::PdUnreachable => (Code::PdUnavailable, true),
        Message::PdConnectFailed => (Code::StoreDown, is_fresh && may_be_silent()),
        Message::Starting if may_be_silent() => (Code::StoreDown, true),
        Message::Starting => return None,
        Message::DamagedFile | Message::Panic => (Code::StorePanic, true),
        Message::TiflashBehind => (Code::TiflashBehind, is_fresh),
        Message::NotBootstrapped if cluster.stores.is_empty() => (Code::PdNotBootstrapped, true),
        Message::NotBootstrapped | Message::CommonError(_) => (Code::ToolError, is_fresh),
        Message::OutOfScope(_) => (Code::OutOfScope, true),
        Message::OperatorTimeout(_) => (Code::OperatorTimeout, true),
        Message::TombstoneKept(_) => (Code::TombstoneKept, true),
        Message::TiflashNotReady(_) if cluster.knows_tiflash => return None,
        Message::TiflashNotReady(_) => (Code::TiflashMissing, true),
    };
    Some(if is_current { code } else { Code::PastErrors })
}
