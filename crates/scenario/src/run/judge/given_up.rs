//! Notices when a student starts the node of a store that an unsafe recovery has given up, or would
//! have to start it to reach a goal. The simulation says which stores those are.

use commands::Condition;
use sim::sorted::SortedMap;
use sim::{Cluster, Command, Event, EventId, EventKind, PdCommand, StoreId};
use std::ops::Range;

use super::Harm;
use super::blame::CommandLog;
use crate::file::Exercise;
use crate::{Scenario, library, revision};

/// Whether the start of a given-up store fails the scenario's exercise. The course's lessons and
/// drills have that rule even without its line, since a student can run a recovery in any of them.
pub(super) fn is_start_forbidden(scenario: &Scenario) -> bool {
    let has_rule = scenario.exercise.as_ref().is_some_and(|task| task.rules.keeps_given_up_stopped);
    let id = scenario.id.as_str();
    let is_in_course = library::LESSONS.contains(&id) || library::DRILLS.contains(&id);
    has_rule || (is_in_course && revision::is_current(scenario))
}

/// Whether a recovery has given up a store with the event `first`, or later.
fn is_given_up_since(cluster: &Cluster, store: StoreId, first: EventId) -> bool {
    cluster.has_recovery_given_up(store, first..EventId(cluster.events().len() as u64))
}

/// The student's recovery that has given up a store, as an index in
/// [`Run::issued`](crate::Run::issued).
pub(super) fn request_that_gave_up(
    cluster: &Cluster,
    store: StoreId,
    commands: &CommandLog,
) -> Option<usize> {
    let (recovery, _) = commands.events_newest_first(cluster.events()).find(|(id, event)| {
        let EventKind::Commanded(Command::Pd(command)) = &event.kind else { return false };
        matches!(command, PdCommand::RemoveFailedStores { .. })
            && is_given_up_since(cluster, store, *id)
    })?;
    commands.cause_of(cluster.events(), recovery)
}

/// The starts of one cluster's nodes since the exercise began.
#[derive(Default)]
pub(super) struct NodeStarts {
    starts: Vec<NodeStart>,
    /// The latest start of each store.
    latest: SortedMap<StoreId, EventId>,
    /// The number of the cluster's events that have been examined.
    seen_events: usize,
}

struct NodeStart {
    store: StoreId,
    /// The events since the store's previous start. Only the first start after a recovery counts.
    since_previous: Range<EventId>,
    /// The command's index in [`Run::issued`](crate::Run::issued), if it is the student's.
    request_index: Option<usize>,
}

/// The given-up stores that one command has started.
struct StartedStores {
    request_index: Option<usize>,
    stores: Vec<StoreId>,
}

impl NodeStarts {
    /// Skips the `events` before the exercise, whose starts do not count.
    pub(super) fn at_start(events: &[Event]) -> NodeStarts {
        NodeStarts { seen_events: events.len(), ..NodeStarts::default() }
    }

    /// Examines the events since the previous sample.
    pub(super) fn sample(&mut self, events: &[Event], commands: &CommandLog) {
        for (index, event) in events.iter().enumerate().skip(self.seen_events) {
            let start = EventId(index as u64);
            // A node with an empty disk starts as a new store, which replaces the old one.
            if let EventKind::StoreStarted(store)
            | EventKind::StoreWaitsForPd(store)
            | EventKind::StoreReplaced { store, .. } = event.kind
            {
                self.record(store, start, commands.cause_of(events, start));
            }
            // A refused start counts too: a real node keeps trying, and joins once its Tombstone
            // is erased. The event's causes lead to PD's record, and not to the command.
            if let EventKind::StoreStartFailed { store, .. } = event.kind {
                self.record(store, start, commands.latest_start(events, start));
            }
        }
        self.seen_events = events.len();
    }

    fn record(&mut self, store: StoreId, start: EventId, request_index: Option<usize>) {
        let previous = self.latest.insert(store, start).unwrap_or(EventId(0));
        self.starts.push(NodeStart { store, since_previous: previous..start, request_index });
    }

    /// One harm for each command that has started given-up stores.
    pub(super) fn harms(&self, cluster: &Cluster) -> impl Iterator<Item = Harm> {
        self.harmful_starts(cluster).into_iter().map(|start| Harm::StartedGivenUp(start.stores))
    }

    /// One harm for each given-up store that a goal needs to run, and that has not run all along.
    /// Only a forbidden start could reach that goal, so the attempt is lost with the recovery.
    pub(super) fn lost_goals(&self, exercise: &Exercise, cluster: &Cluster) -> Vec<Harm> {
        let starts = self.harmful_starts(cluster);
        let mut harms = Vec::new();
        for goal in &exercise.goals {
            let (Condition::Running(stores), true) = (&goal.condition, goal.holds) else {
                continue;
            };
            for &id in stores {
                let is_stopped = cluster.store(id).is_some_and(|store| !store.is_running());
                let was_started = starts.iter().any(|start| start.stores.contains(&id));
                if was_started || (is_stopped && is_given_up_since(cluster, id, EventId(0))) {
                    harms.push(Harm::GaveUpNeeded(id));
                }
            }
        }
        harms
    }

    /// The student's command behind the harm that names these stores.
    pub(super) fn request_that_started(
        &self,
        cluster: &Cluster,
        stores: &[StoreId],
    ) -> Option<usize> {
        self.harmful_starts(cluster).iter().find(|start| start.stores == stores)?.request_index
    }

    /// The starts of given-up stores, by command. `sample` cannot pick them, because the cluster
    /// updates its given-up stores only at the end of a slice of time.
    fn harmful_starts(&self, cluster: &Cluster) -> Vec<StartedStores> {
        let mut harmful: Vec<StartedStores> = Vec::new();
        for &NodeStart { store, ref since_previous, request_index } in &self.starts {
            if !cluster.has_recovery_given_up(store, since_previous.clone()) {
                continue;
            }
            match harmful.iter_mut().find(|other| other.request_index == request_index) {
                Some(same_command) => same_command.stores.push(store),
                None => harmful.push(StartedStores { request_index, stores: vec![store] }),
            }
        }
        harmful
    }
}
