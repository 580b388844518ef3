//! Notices when a learner starts the node of a store that an unsafe recovery has given up.

use sim::{Command, Event, EventId, EventKind, PdCommand, StoreId};

use super::Harm;
use super::blame::CommandLog;

/// The given-up stores of one cluster, and the starts of their nodes since the exercise began.
#[derive(Default)]
pub(super) struct GivenUpStores {
    /// The given-up stores that have not been started since.
    stores: Vec<StoreId>,
    /// The number of the cluster's events that have been examined.
    seen_events: usize,
    starts: Vec<StartedStores>,
}

/// The given-up stores that one command has started.
struct StartedStores {
    /// The command's index in [`Run::issued`](crate::Run::issued), if it is the learner's.
    request_index: Option<usize>,
    stores: Vec<StoreId>,
}

impl GivenUpStores {
    /// Finds the stores that were given up before the exercise. Earlier starts do not count.
    pub(super) fn at_start(events: &[Event]) -> GivenUpStores {
        let mut given_up = GivenUpStores::default();
        given_up.sample(events, &CommandLog::default());
        given_up.starts.clear();
        given_up
    }

    /// Examines the events since the previous sample.
    pub(super) fn sample(&mut self, events: &[Event], commands: &CommandLog) {
        for (index, event) in events.iter().enumerate().skip(self.seen_events) {
            if let EventKind::Commanded(Command::Pd(PdCommand::RemoveFailedStores {
                stores, ..
            })) = &event.kind
            {
                self.stores.extend(stores);
            }
            // A node with an empty disk starts as a new store, which replaces the old one.
            if let EventKind::StoreStarted(store) | EventKind::StoreReplaced { store, .. } =
                &event.kind
                && self.stores.contains(store)
            {
                self.record_start(*store, commands.cause_of(events, EventId(index as u64)));
            }
        }
        self.seen_events = events.len();
    }

    fn record_start(&mut self, store: StoreId, request_index: Option<usize>) {
        // Only a store's first start is reported.
        self.stores.retain(|other| *other != store);
        match self.starts.iter_mut().find(|start| start.request_index == request_index) {
            Some(start) => start.stores.push(store),
            None => self.starts.push(StartedStores { request_index, stores: vec![store] }),
        }
    }

    /// One harm for each command that has started given-up stores.
    pub(super) fn harms(&self) -> impl Iterator<Item = Harm> {
        self.starts.iter().map(|start| Harm::StartedGivenUp(start.stores.clone()))
    }

    /// The learner's command behind the harm that names these stores.
    pub(super) fn request_that_started(&self, stores: &[StoreId]) -> Option<usize> {
        self.starts.iter().find(|start| start.stores == stores)?.request_index
    }
}
