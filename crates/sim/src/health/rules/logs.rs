//! Rules on log messages. A log is history, so each rule asks whether its message still holds.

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
    pub(super) fn of(cluster: &Facts<'_>) -> Evidence {
        let mut evidence = Evidence::default();
        for sighting in cluster.sightings.unwrap_or_default() {
            if let Some(Code::NetworkFault | Code::StoreBlacklisted) = code(cluster, sighting) {
                evidence.unreachable.extend(sighting.message.store());
            }
            let region = sighting.message.region().filter(|_| repeats(sighting));
            if let Message::DestroyedPeer(_) = sighting.message {
                evidence.destroyed.extend(region);
            } else if let Message::SnapshotCanceled(_) = sighting.message {
                evidence.canceled.extend(region);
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

pub(super) fn check<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    for (at, sighting) in cluster.sightings.unwrap_or_default().iter().enumerate() {
        let Some(code) = code(cluster, sighting) else { continue };
        let table =
            if let Message::TiflashNotReady(id) = sighting.message { Some(id) } else { None };
        let store = sighting.message.store();
        sink(Case { store, table, sighting: Some((at, sighting)), ..Case::new(code) });
    }
}

/// Whether the message goes on until the end of its log.
fn lasts(sighting: &Sighting) -> bool {
    let times = sighting.last_ms.zip(sighting.log_end_ms);
    times.is_none_or(|(last, end)| end.saturating_sub(last) <= QUIET_MS)
}

fn repeats(sighting: &Sighting) -> bool {
    sighting.count > 1 && lasts(sighting)
}

/// The finding that a message is evidence of; `None` where PD's answers say the same better.
fn code(cluster: &Facts<'_>, sighting: &Sighting) -> Option<Code> {
    let is_after = |moment: Option<u64>| moment.zip(sighting.last_ms).is_some_and(|(a, b)| a > b);
    // The log does not say whose it is, so only a restart of every store surely ends a loop.
    let mut tikv = cluster.in_service(Engine::TiKv).peekable();
    let is_restarted = tikv.peek().is_some() && tikv.all(|store| is_after(store.started_ms));
    let is_fresh =
        lasts(sighting) && !is_after(cluster.now_ms.map(|now| now.saturating_sub(QUIET_MS)));
    let target = sighting.message.store().and_then(|store| cluster.stores.get(&store));
    let is_up = target.is_some_and(StoreFacts::is_up);
    let is_unknown = |store| cluster.record(store) == Record::Unknown;
    // A silent store shows the space that it had last.
    let has_room = |store: &StoreFacts<'_>| store.is_up() && store.space == Some(Space::Enough);
    let may_be_silent =
        || cluster.stores.is_empty() || cluster.stores.values().any(StoreFacts::is_silent);
    let (code, holds) = match sighting.message {
        Message::StoreNotFound(store) => {
            let has_record = matches!(cluster.record(store), Record::Status(_));
            (Code::AddressLookup, lasts(sighting) && !is_restarted && !has_record)
        }
        Message::StoreTombstone(_) if is_up => (Code::StoreBlacklisted, !is_restarted),
        Message::StoreTombstone(store) => {
            let loops = sighting.count > MOST_CONNECTIONS && lasts(sighting) && !is_restarted;
            (Code::AddressLookup, loops || is_unknown(store))
        }
        Message::ResolveFailed(_) => (Code::AddressLookup, is_fresh),
        Message::ConnectFailed(_) if target.is_some_and(StoreFacts::is_silent) => {
            (Code::StoreDown, is_fresh)
        }
        Message::ConnectFailed(store) => {
            let is_back = target.is_some_and(|store| is_after(store.started_ms));
            let is_alive = cluster.runs(store) == Some(true) || is_unknown(store);
            (Code::NetworkFault, is_fresh && repeats(sighting) && is_alive && !is_back)
        }
        Message::DestroyedPeer(_) | Message::SnapshotCanceled(_) if cluster.knows_regions => {
            return None;
        }
        Message::DestroyedPeer(_) => (Code::DeadPeer, repeats(sighting)),
        Message::SnapshotCanceled(_) => (Code::SnapshotCanceled, repeats(sighting)),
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
    Some(if holds { code } else { Code::PastErrors })
}
