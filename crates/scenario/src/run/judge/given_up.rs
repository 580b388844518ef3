//! Notices when a student starts the node of a store that an unsafe recovery has given up. The
//! simulation says which stores those are.

use sim::sorted::SortedMap;
use sim::{Cluster, Event, EventId, EventKind, StoreId};
use std::ops::Range;

use super::Harm;
use super::blame::CommandLog;

/// The starts of one cluster's nodes since the exercise began.
#[derive(Default)]
pub(super) struct NodeStarts {
    starts: Vec<NodeStart>,
    /// The latest start of each store, even if it was before the exercise.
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
        let mut node_starts = NodeStarts::default();
        node_starts.sample(events, &CommandLog::default());
        node_starts.starts.clear();
        node_starts
    }

    /// Examines the events since the previous sample.
    pub(super) fn sample(&mut self, events: &[Event], commands: &CommandLog) {
        for (index, event) in events.iter().enumerate().skip(self.seen_events) {
            // A node with an empty disk starts as a new store, which replaces the old one.
            if let EventKind::StoreStarted(store) | EventKind::StoreReplaced { store, .. } =
                event.kind
            {
                let start = EventId(index as u64);
                let previous = self.latest.insert(store, start).unwrap_or(EventId(0));
                let request_index = commands.cause_of(events, start);
                self.starts.push(NodeStart {
                    store,
                    since_previous: previous..start,
                    request_index,
                });
            }
        }
        self.seen_events = events.len();
    }

    /// One harm for each command that has started given-up stores.
    pub(super) fn harms(&self, cluster: &Cluster) -> impl Iterator<Item = Harm> {
        self.harmful_starts(cluster).into_iter().map(|start| Harm::StartedGivenUp(start.stores))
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
