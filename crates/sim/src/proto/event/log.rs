//! The events of a run in order. The log also remembers the latest event about each subject (a
//! store's process, a region's leader, …), so that later events can name it as their cause.

use crate::base::sorted::SortedMap;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::routine::RoutineHistory;
use crate::base::ids::{EventId, Millis, PeerId, RegionId, StoreId, TableId};
use crate::base::limits::{EVENT_BYTES, REPEATED_EVENT_BYTES};
use crate::proto::decision::DecisionLog;
use crate::proto::event::{Event, EventKind};

/// The topic of an event that later events may name as their cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventSubject {
    /// A store's process and disk.
    Process(StoreId),
    /// PD's record of a store.
    Record(StoreId),
    /// One member of a region.
    Peer(RegionId, PeerId),
    Leader(RegionId),
    /// A region's members and range.
    Members(RegionId),
    /// Whether PD's repair of a region is blocked.
    Repair(RegionId),
    Table(TableId),
    PdLeader,
    Recovery,
}

impl EventKind {
    /// The event's subject; `None` if no later event looks it up as a cause.
    fn subject(&self) -> Option<EventSubject> {
        use EventKind as E;
        match self {
            E::StoreReplaced { store, .. } => Some(EventSubject::Process(*store)),
            E::StoreStarted(store)
            | E::StoreStopped(store, _)
            | E::StorePaused(store)
            | E::StoreWaitsForPd(store)
            | E::StoreResumed(store)
            | E::DiskLost(store) => Some(EventSubject::Process(*store)),
            E::StorePanicked { store, .. } => Some(EventSubject::Process(*store)),
            E::StoreStatusChanged { store, .. }
            | E::StoreRegistered(store)
            | E::StoreForgotten(store)
            | E::StoreErased(store) => Some(EventSubject::Record(*store)),
            E::PeerDestroyed { region, peer, .. } | E::PeerCreated { region, peer, .. } => {
                Some(EventSubject::Peer(*region, *peer))
            }
            E::PeerDown { region, peer }
            | E::LearnerSkipped { region, peer }
            | E::OrphanIgnored { region, peer } => Some(EventSubject::Peer(*region, peer.id)),
            E::BecameLeader { region, .. }
            | E::SteppedDown { region, .. }
            | E::ForceLeaderEntered { region, .. }
            | E::ForceLeaderExited { region, .. } => Some(EventSubject::Leader(*region)),
            E::MembershipChanged { region, .. }
            | E::RegionSplit { region, .. }
            | E::MergePrepared { region, .. }
            | E::RegionsMerged { region, .. }
            | E::MergeRolledBack { region, .. } => Some(EventSubject::Members(region.id)),
            E::RepairBlocked { region, .. } | E::RepairUnblocked(region) => {
                Some(EventSubject::Repair(*region))
            }
            E::ReplicaChangeHeld { table, .. }
            | E::TableCreated { table, .. }
            | E::TableDropped { table, .. }
            | E::TableDestroyed { table, .. }
            | E::ReplicaRuleSet { table, .. }
            | E::TableAvailable(table)
            | E::TableNotReady { table, .. } => Some(EventSubject::Table(*table)),
            E::PdLeaderLost | E::PdLeaderElected => Some(EventSubject::PdLeader),
            E::RecoveryStage { .. } => Some(EventSubject::Recovery),
            E::Commanded(_)
            | E::TiupEnded { .. }
            | E::StoreStartFailed { .. }
            | E::StoreHeartbeatRefused { .. }
            | E::SplitBrain { .. }
            | E::SplitRefused { .. }
            | E::TableSplit { .. }
            | E::SnapshotCanceled { .. }
            | E::SnapshotApplied { .. }
            | E::TombstoneRefused { .. }
            | E::EntriesLost { .. }
            | E::Resolved { .. }
            | E::PdRequestFailed { .. }
            | E::ResolveFailed { .. }
            | E::Connected { .. }
            | E::ConnectTimedOut { .. }
            | E::ConnectionAborted { .. }
            | E::UnreachableBroadcast { .. }
            | E::MaxReplicasSet(_)
            | E::DrStateSwitched { .. }
            | E::ReplicationUpdated { .. }
            | E::StoreServing(_)
            | E::DiskUsageChanged { .. }
            | E::OperatorNotSent { .. }
            | E::TombstoneKept(_)
            | E::RegionCacheReset
            | E::HeartbeatRefused { .. }
            | E::LeaderKnown { .. }
            | E::OperatorCreated { .. }
            | E::OperatorEnded { .. }
            | E::PlanSent { .. }
            | E::StoreReported { .. }
            | E::ForceLeaderRefused { .. }
            | E::DemotionProposed { .. }
            | E::EmptyRegionCreated(_)
            | E::InvariantBroken(_) => None,
        }
    }
}

impl EventKind {
    /// For a failed address lookup or connect, the connection: (store, target, connection index).
    fn failed_connection(&self) -> Option<(StoreId, StoreId, u8)> {
        if let EventKind::ResolveFailed { store, target, conn, .. } = self {
            return Some((*store, *target, *conn));
        }
        if let EventKind::ConnectTimedOut { store, target, .. } = self {
            // This event names no connection, so it counts as the first.
            return Some((*store, *target, 0));
        }
        None
    }
}

/// The events of a run in order of time, each with its causes.
#[derive(Clone, Debug, Default)]
pub struct EventLog {
    events: Vec<Event>,
    latest: BTreeMap<EventSubject, EventId>,
    /// The index in `events` of each connection's last failure. The next one is likely to be equal.
    failures: SortedMap<(StoreId, StoreId, u8), usize>,
    pub(crate) routine: RoutineHistory,
    /// It is kept here because both PD and the stores reach the event log.
    pub(crate) decisions: DecisionLog,
    bytes: u64,
}

impl EventLog {
    /// Appends an event with its time and causes, and returns its ID.
    pub(crate) fn emit(
        &mut self,
        at: Millis,
        kind: EventKind,
        causes: impl IntoIterator<Item = EventId>,
    ) -> EventId {
        let id = EventId(self.events.len() as u64);
        let causes: Vec<EventId> = causes.into_iter().collect();
        assert!(causes.iter().all(|cause| *cause < id), "event {id} is caused by a later one");
        if let Some(subject) = kind.subject() {
            self.latest.insert(subject, id);
        }
        self.routine.record_event(at, &kind);

        // A failing connection repeats its event for as long as the run lasts. To save memory, the
        // event shares its content with the connection's previous failure if the two are equal.
        let connection = kind.failed_connection();
        let mut event = Event::new(at, kind, causes);
        if let Some(connection) = connection
            && let Some(earlier) = self.failures.insert(connection, self.events.len())
        {
            event.share_content(&self.events[earlier]);
        }

        // Update the estimate of the log's memory, in which shared content counts only once.
        let is_repeat = Arc::strong_count(&event.content) > 1;
        self.bytes += if is_repeat { REPEATED_EVENT_BYTES } else { EVENT_BYTES };
        self.events.push(event);
        id
    }

    /// The estimated size of all events.
    pub(crate) fn bytes(&self) -> u64 {
        self.bytes
    }

    /// All events so far; an event's id is its index.
    pub fn all(&self) -> &[Event] {
        &self.events
    }

    /// The latest event about `subject`, which explains its current state.
    pub(crate) fn latest(&self, subject: EventSubject) -> Option<EventId> {
        self.latest.get(&subject).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_that_repeats_is_kept_once() {
        let timed_out = |store| EventKind::ConnectTimedOut {
            store: StoreId(store),
            target: StoreId(9),
            address: "10.0.0.9:20160".to_owned(),
        };
        let mut log = EventLog::default();
        for (at, store) in [(5, 1), (5, 2), (10, 1), (10, 2)] {
            log.emit(Millis(at), timed_out(store), []);
        }
        let [first, other, again, _] = log.all() else { panic!("four events were emitted") };
        assert!(Arc::ptr_eq(&first.content, &again.content));
        assert!(!Arc::ptr_eq(&first.content, &other.content));
        assert_eq!((again.at, &again.kind), (Millis(10), &timed_out(1)));
        assert_eq!(log.bytes(), 2 * EVENT_BYTES + 2 * REPEATED_EVENT_BYTES);
    }
}
