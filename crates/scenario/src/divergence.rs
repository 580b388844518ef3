//! Finds the *divergence* of two simulated clusters: the first difference in their events.
//!
//! Only events that an operator could notice are *relevant*: membership, a store's state in PD, a
//! recovery stage or plan, the result of an address lookup, an operator, a table's replicas. Log
//! texts, step numbers and connections are ignored. So is the number of times that a store gets
//! the same lookup result, since each of several connections asks separately; but whether the
//! store retries at all is relevant.
//!
//! Until a release behavior makes a difference, both clusters produce the same events in the same
//! order, so the first mismatch is exact.

use sim::sorted::SortedSet;

use sim::event::{EventKind, ResolveVerdict};
use sim::{Event, EventId, Millis, StoreId};

/// The first difference between two clusters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Divergence {
    pub at: Millis,
    pub topic: DivergenceTopic,
    /// The first cluster's event, if it had a relevant one at that moment.
    pub left: Option<EventId>,
    /// The second cluster's event, if it had a relevant one at that moment.
    pub right: Option<EventId>,
}

/// The area in which two clusters differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DivergenceTopic {
    /// A Region's members, or the peers on a store.
    Membership,
    StoreState,
    /// A stage of unsafe recovery, a plan, or how it is carried out.
    Recovery,
    /// A store asked PD for an address.
    Resolve,
    /// An operator that PD schedules.
    Operator,
    TableReplica,
}

impl DivergenceTopic {
    /// The topic's name in machine-readable output.
    pub fn name(self) -> &'static str {
        match self {
            DivergenceTopic::Membership => "membership",
            DivergenceTopic::StoreState => "store-state",
            DivergenceTopic::Recovery => "recovery",
            DivergenceTopic::Resolve => "resolve",
            DivergenceTopic::Operator => "operator",
            DivergenceTopic::TableReplica => "table-replica",
        }
    }
}

/// The first difference between the events of two clusters that have run to the same moment.
pub fn first_divergence(left: &[Event], right: &[Event]) -> Option<Divergence> {
    let mut finder = DivergenceFinder::default();
    finder.compare(left, right);
    finder.divergence
}

/// An incremental search for the first difference, which continues as the clusters advance.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DivergenceFinder {
    /// The number of the first cluster's events that are known to match.
    left_matched: usize,
    /// The number of the second cluster's events that are known to match.
    right_matched: usize,
    /// The lookup results that have occurred in both clusters. Repetitions are skipped.
    seen_lookups: SortedSet<LookupResult>,
    divergence: Option<Divergence>,
}

impl DivergenceFinder {
    /// Continues the search. `left` and `right` are all events of the two clusters, which must have
    /// run to the same moment. Does nothing once a difference has been found.
    pub fn compare(&mut self, left: &[Event], right: &[Event]) {
        while self.divergence.is_none() {
            let next_left = next_relevant_event(left, self.left_matched, &self.seen_lookups);
            let next_right = next_relevant_event(right, self.right_matched, &self.seen_lookups);
            match (next_left, next_right) {
                // Neither cluster has a further relevant event, so all events so far match.
                (None, None) => {
                    self.left_matched = left.len();
                    self.right_matched = right.len();
                    return;
                }
                (Some(next_left), Some(next_right)) if next_left.matches(&next_right) => {
                    self.left_matched = next_left.index + 1;
                    self.right_matched = next_right.index + 1;
                    // If the event is a lookup's result, skip its repetitions from now on.
                    self.seen_lookups.extend(lookup_result(&next_left.event.kind));
                }
                (next_left, next_right) => {
                    self.divergence = earlier_difference(next_left, next_right)
                }
            }
        }
    }

    /// The difference, if one was found.
    pub fn divergence(&self) -> Option<&Divergence> {
        self.divergence.as_ref()
    }
}

/// An event that is compared, with its index among the cluster's events.
struct RelevantEvent<'a> {
    index: usize,
    event: &'a Event,
    topic: DivergenceTopic,
}

impl RelevantEvent<'_> {
    fn id(&self) -> EventId {
        EventId(self.index as u64)
    }

    /// Whether the same thing happened at the same time, apart from the details that are ignored.
    fn matches(&self, other: &RelevantEvent<'_>) -> bool {
        self.event.at == other.event.at
            && normalize(&self.event.kind) == normalize(&other.event.kind)
    }
}

/// The first relevant event at or after the index `start` that does not repeat a lookup result.
fn next_relevant_event<'a>(
    events: &'a [Event],
    start: usize,
    seen_lookups: &SortedSet<LookupResult>,
) -> Option<RelevantEvent<'a>> {
    for (index, event) in events.iter().enumerate().skip(start) {
        let Some(topic) = topic_of(&event.kind) else { continue };
        let is_repeated =
            lookup_result(&event.kind).is_some_and(|lookup| seen_lookups.contains(&lookup));
        if !is_repeated {
            return Some(RelevantEvent { index, event, topic });
        }
    }
    None
}

/// The result of asking PD for a store's address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct LookupResult {
    store: StoreId,
    target: StoreId,
    /// The store's verdict after a failed lookup; `None` if it got an address.
    failure: Option<ResolveVerdict>,
    /// Whether a retry failed. This tells a store that asks again from one that gives up silently.
    is_failed_retry: bool,
}

/// The lookup result that the event reports, if it is about a lookup.
fn lookup_result(kind: &EventKind) -> Option<LookupResult> {
    if let EventKind::Resolved { store, target, .. } = *kind {
        return Some(LookupResult { store, target, failure: None, is_failed_retry: false });
    }
    if let EventKind::ResolveFailed { store, target, verdict, attempt, .. } = *kind {
        let failure = Some(without_log_level(verdict));
        return Some(LookupResult { store, target, failure, is_failed_retry: attempt > 1 });
    }
    None
}

/// Merges the verdicts that differ only in their log level, which does not affect the cluster.
fn without_log_level(verdict: ResolveVerdict) -> ResolveVerdict {
    match verdict {
        ResolveVerdict::RetryLoud | ResolveVerdict::RetryWarned | ResolveVerdict::RetryQuiet => {
            ResolveVerdict::RetryQuiet
        }
        ResolveVerdict::Blacklisted => ResolveVerdict::Blacklisted,
    }
}

/// The divergence for the clusters' next relevant events, which do not match. It names the earlier
/// event, or both if they are simultaneous.
fn earlier_difference(
    left: Option<RelevantEvent<'_>>,
    right: Option<RelevantEvent<'_>>,
) -> Option<Divergence> {
    let at = left.iter().chain(&right).map(|relevant| relevant.event.at).min()?;
    let left = left.filter(|relevant| relevant.event.at == at);
    let right = right.filter(|relevant| relevant.event.at == at);
    let topic = left.as_ref().or(right.as_ref())?.topic;
    Some(Divergence {
        at,
        topic,
        left: left.as_ref().map(RelevantEvent::id),
        right: right.as_ref().map(RelevantEvent::id),
    })
}

/// A copy of the event with the fields cleared that the comparison ignores.
fn normalize(kind: &EventKind) -> EventKind {
    let mut kind = kind.clone();
    // A recovery's step number is only a counter, which an operator would not notice.
    if let EventKind::RecoveryStage { step, .. }
    | EventKind::PlanSent { step, .. }
    | EventKind::StoreReported { step, .. } = &mut kind
    {
        *step = 0;
    }
    // PD's wording differs by release.
    if let EventKind::RecoveryStage { output, .. } = &mut kind {
        *output = None;
    }
    // Each connection asks separately, and `LookupResult` already tracks whether a store retries.
    if let EventKind::ResolveFailed { conn, attempt, verdict, .. } = &mut kind {
        *conn = 0;
        *attempt = 0;
        *verdict = without_log_level(*verdict);
    }
    kind
}

/// The event's topic; `None` if the event is not relevant.
fn topic_of(kind: &EventKind) -> Option<DivergenceTopic> {
    match kind {
        EventKind::MembershipChanged { .. }
        | EventKind::RegionSplit { .. }
        | EventKind::MergePrepared { .. }
        | EventKind::RegionsMerged { .. }
        | EventKind::MergeRolledBack { .. }
        | EventKind::PeerCreated { .. }
        | EventKind::SnapshotCanceled { .. }
        | EventKind::HeartbeatRefused { .. }
        | EventKind::PeerDestroyed { .. } => Some(DivergenceTopic::Membership),
        EventKind::StoreStatusChanged { .. }
        | EventKind::StoreRegistered(_)
        | EventKind::StoreForgotten(_)
        | EventKind::StoreReplaced { .. }
        | EventKind::StoreErased(_) => Some(DivergenceTopic::StoreState),
        EventKind::RecoveryStage { .. }
        | EventKind::SplitRefused { .. }
        | EventKind::PlanSent { .. }
        | EventKind::StoreReported { .. }
        | EventKind::ForceLeaderRefused { .. }
        | EventKind::ForceLeaderEntered { .. }
        | EventKind::ForceLeaderExited { .. }
        | EventKind::DemotionProposed { .. }
        | EventKind::LearnerSkipped { .. }
        | EventKind::OrphanIgnored { .. }
        | EventKind::EmptyRegionCreated(_) => Some(DivergenceTopic::Recovery),
        EventKind::Resolved { cached: false, .. } | EventKind::ResolveFailed { .. } => {
            Some(DivergenceTopic::Resolve)
        }
        EventKind::OperatorCreated { .. } | EventKind::OperatorEnded { .. } => {
            Some(DivergenceTopic::Operator)
        }
        EventKind::ReplicaChangeHeld { .. }
        | EventKind::ReplicaRuleSet { .. }
        | EventKind::TableDestroyed { .. }
        | EventKind::TableAvailable(_)
        | EventKind::TableNotReady { .. } => Some(DivergenceTopic::TableReplica),
        EventKind::Commanded(_)
        | EventKind::TiupEnded { .. }
        | EventKind::StoreStarted(_)
        | EventKind::StoreStopped(..)
        | EventKind::StorePaused(_)
        | EventKind::StoreWaitsForPd(_)
        | EventKind::StoreStartFailed { .. }
        | EventKind::StoreHeartbeatRefused { .. }
        | EventKind::SplitBrain { .. }
        | EventKind::StoreResumed(_)
        | EventKind::StorePanicked { .. }
        | EventKind::DiskLost(_)
        | EventKind::BecameLeader { .. }
        | EventKind::SteppedDown { .. }
        | EventKind::SnapshotApplied { .. }
        | EventKind::TombstoneRefused { .. }
        | EventKind::EntriesLost { .. }
        | EventKind::Resolved { cached: true, .. }
        | EventKind::PdRequestFailed { .. }
        | EventKind::Connected { .. }
        | EventKind::ConnectTimedOut { .. }
        | EventKind::ConnectionAborted { .. }
        | EventKind::UnreachableBroadcast { .. }
        | EventKind::StoreServing(_)
        | EventKind::DiskUsageChanged { .. }
        | EventKind::OperatorNotSent { .. }
        | EventKind::TombstoneKept(_)
        | EventKind::PdLeaderLost
        | EventKind::PdLeaderElected
        | EventKind::MaxReplicasSet(_)
        | EventKind::TableCreated { .. }
        | EventKind::TableDropped { .. }
        | EventKind::TableSplit { .. }
        | EventKind::DrStateSwitched { .. }
        | EventKind::ReplicationUpdated { .. }
        | EventKind::RegionCacheReset
        | EventKind::LeaderKnown { .. }
        | EventKind::PeerDown { .. }
        | EventKind::RepairBlocked { .. }
        | EventKind::RepairUnblocked(_)
        | EventKind::InvariantBroken(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use sim::event::ResolveVerdict;
    use sim::message::GetStoreError;
    use sim::{RegionId, StoreId, TableId};

    use super::*;

    fn at(ms: u64, kind: EventKind) -> Event {
        Event::new(Millis(ms), kind, Vec::new())
    }

    fn resolve(attempt: u64, verdict: ResolveVerdict) -> EventKind {
        let (store, target) = (StoreId(5), StoreId(502));
        let (conn, error) = (0, GetStoreError::NotFound);
        EventKind::ResolveFailed { store, target, conn, error, verdict, attempt }
    }

    #[test]
    fn equal_facts_do_not_diverge_whatever_lies_between() {
        let left = [at(1, EventKind::StoreErased(StoreId(502)))];
        let right = [
            at(1, EventKind::RegionCacheReset),
            at(1, EventKind::StoreErased(StoreId(502))),
            at(2, EventKind::RepairUnblocked(RegionId(7))),
        ];
        assert_eq!(first_divergence(&left, &right), None);
    }

    #[test]
    fn which_try_it_was_does_not_count_but_what_was_made_of_it_does() {
        let left = [at(9, resolve(1, ResolveVerdict::RetryLoud))];
        let again = [at(9, resolve(4, ResolveVerdict::RetryLoud))];
        assert_eq!(first_divergence(&left, &again), None);
        let other = [at(9, resolve(1, ResolveVerdict::Blacklisted))];
        let found = first_divergence(&left, &other).expect("the verdicts differ");
        assert_eq!((found.at, found.topic), (Millis(9), DivergenceTopic::Resolve));
        assert_eq!((found.left, found.right), (Some(EventId(0)), Some(EventId(0))));
    }

    #[test]
    fn how_often_a_store_gets_the_same_answer_does_not_count() {
        let failed = |ms, attempt| at(ms, resolve(attempt, ResolveVerdict::RetryLoud));
        let once = [failed(1, 1)];
        let again = [failed(1, 1), failed(6, 2)];
        let often = [failed(1, 1), failed(1, 1), failed(6, 2), failed(6, 2), failed(11, 2)];
        assert_eq!(first_divergence(&again, &often), None);
        let found = first_divergence(&once, &again).expect("only one asks again");
        assert_eq!((found.at, found.left), (Millis(6), None));
        let gives_up = [failed(1, 1), at(6, resolve(2, ResolveVerdict::Blacklisted))];
        let found = first_divergence(&once, &gives_up).expect("one gives up");
        assert_eq!((found.at, found.left), (Millis(6), None));
    }

    #[test]
    fn a_fact_that_one_cluster_lacks_or_has_later_is_the_difference() {
        let available = EventKind::TableAvailable(TableId(106));
        let early = [at(5, available.clone())];
        let late = [at(6, EventKind::RegionCacheReset), at(8, available)];
        let found = first_divergence(&late, &early).expect("one is earlier");
        assert_eq!((found.at, found.left, found.right), (Millis(5), None, Some(EventId(0))));
        let found = first_divergence(&early, &[]).expect("one is not there");
        assert_eq!((found.left, found.right), (Some(EventId(0)), None));
    }

    #[test]
    fn a_search_goes_on_where_it_stopped() {
        let erased = |ms, store| at(ms, EventKind::StoreErased(StoreId(store)));
        let left = [erased(1, 1), erased(2, 2), erased(3, 9)];
        let right = [erased(1, 1), erased(2, 2), erased(3, 502)];
        let mut comparison = DivergenceFinder::default();
        comparison.compare(&left[..1], &right[..1]);
        comparison.compare(&left[..2], &right[..2]);
        assert_eq!(comparison.divergence(), None);
        comparison.compare(&left, &right);
        assert_eq!(comparison.divergence().map(|d| d.at), Some(Millis(3)));
    }
}
