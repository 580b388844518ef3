//! The state that every handler of the simulation shares: the time, the release behaviors, the
//! random generator, the event queue, the network and the event log.

use crate::base::sorted::SortedMap;
use std::sync::Arc;

use crate::base::behavior_reader::BehaviorReader;
use crate::base::fingerprint::Fingerprint;
use crate::base::ids::{EventId, Millis, RegionId, StoreId};
use crate::base::prng::Prng;
use crate::base::region::Region;
use crate::base::release::BehaviorValue;
use crate::proto::decision::{Choice, DecisionSubject};
use crate::proto::event::{EventKind, EventLog};
use crate::proto::recorded::{DropReason, Fate, MessageId};
use crate::proto::setup::Setup;
use crate::runtime::checker::InvariantChecker;
use crate::runtime::client_stats::ClientStats;
use crate::runtime::disks::Disks;
use crate::runtime::event_queue::{EventQueue, Scheduled};
use crate::runtime::machines::Machines;
use crate::runtime::meters::Meters;
use crate::runtime::network::Network;
use crate::runtime::recorder::Recorder;
use crate::runtime::traffic::TrafficLog;

/// The default of `raft-log-gc-count-limit`, for regions of 256 MiB.
const LOG_GC_LIMIT: u64 = 196_608;

#[derive(Debug)]
pub(crate) struct Context {
    pub(crate) now: Millis,
    pub(crate) behaviors: BehaviorReader,
    /// Cores of each TiKV's machine.
    pub(crate) cores: u64,
    /// The number of entries at which a Raft log is compacted even if a member lacks them.
    pub(crate) raft_log_gc_count_limit: u64,
    pub(crate) prng: Prng,
    pub(crate) queue: EventQueue,
    pub(crate) network: Network,
    pub(crate) traffic: TrafficLog,
    pub(crate) recorder: Recorder,
    /// The labels of all present and former stores. A real TiKV learns them with a store's address;
    /// here they are known at once.
    pub(crate) labels: SortedMap<StoreId, SortedMap<String, String>>,
    pub(crate) machines: Machines,
    pub(crate) disks: Disks,
    pub(crate) events: EventLog,
    pub(crate) checker: InvariantChecker,
    pub(crate) client_stats: ClientStats,
    pub(crate) meters: Meters,
    /// A hash of the delivered messages, which is part of the run's fingerprint.
    pub(crate) trace: Fingerprint,
    /// Stores whose process has just panicked, as TiKV does on a conflict with committed entries.
    pub(crate) panicked: Vec<StoreId>,
    /// Regions that a leader has just split off: clients write to them too.
    pub(crate) split_off: Vec<Arc<Region>>,
    /// Regions that have just been merged into others: clients stop writing to them.
    pub(crate) merged_away: Vec<RegionId>,
}

impl Context {
    /// A context at the start of a run.
    pub(crate) fn new(behaviors: BehaviorReader, setup: &Setup, seed: u64) -> Context {
        Context {
            now: Millis::ZERO,
            behaviors,
            cores: setup.cores,
            raft_log_gc_count_limit: setup.raft_log_gc_count_limit.unwrap_or(LOG_GC_LIMIT),
            prng: Prng::new(seed),
            queue: EventQueue::default(),
            network: Network::default(),
            traffic: TrafficLog::default(),
            recorder: Recorder::default(),
            labels: SortedMap::new(),
            machines: Machines::default(),
            disks: Disks::from_setup(setup),
            events: EventLog::default(),
            checker: InvariantChecker::default(),
            client_stats: ClientStats::default(),
            meters: Meters::default(),
            trace: Fingerprint::EMPTY,
            panicked: Vec::new(),
            split_off: Vec::new(),
            merged_away: Vec::new(),
        }
    }

    /// Appends an event with the current time to the log, and returns its ID.
    pub(crate) fn emit(
        &mut self,
        kind: EventKind,
        causes: impl IntoIterator<Item = EventId>,
    ) -> EventId {
        self.events.emit(self.now, kind, causes)
    }

    /// Records what a store does now, if releases differ in it. `choose` gives each value's choice.
    pub(crate) fn record_decision<B: BehaviorValue>(
        &mut self,
        store: StoreId,
        subject: DecisionSubject,
        choose: impl Fn(B) -> Choice,
    ) {
        self.events.decisions.record(self.now, &self.behaviors, store.into(), subject, choose);
    }

    /// Queues `item` to be handled in `ms` milliseconds.
    pub(crate) fn schedule(&mut self, ms: u64, item: Scheduled) {
        let at = self.now.after(ms);
        self.traffic.record_pd_message(self.now, at, &item);
        self.queue.push(at, item);
    }

    /// Sends a store's message to PD, unless the link is cut.
    pub(crate) fn send_to_pd(&mut self, store: StoreId, item: Scheduled) {
        self.send(self.network.latency_to_pd(store), item);
    }

    /// Sends PD's message to a store, unless the link is cut.
    pub(crate) fn send_from_pd(&mut self, store: StoreId, item: Scheduled) {
        self.send(self.network.latency_from_pd(store), item);
    }

    /// Sends a message to or from PD that takes `latency` milliseconds; `None` is a cut link.
    pub(crate) fn send(&mut self, latency: Option<u64>, item: Scheduled) {
        match latency {
            Some(ms) => {
                let item = self.recorder.track(self.now, item, &self.events);
                self.schedule(ms, item);
            }
            None => self.recorder.track_lost(self.now, item, &self.events),
        }
    }

    /// Records that a message will never arrive, if it is a recorded one.
    pub(crate) fn record_loss(&mut self, id: Option<MessageId>, reason: DropReason) {
        self.recorder.set_fate(id, Fate::Lost(self.now, reason));
    }

    /// Records that the message whose handler is running has no effect, if it is a recorded one.
    pub(crate) fn record_discard(&mut self, reason: DropReason) {
        self.recorder.set_fate(self.recorder.handling(), Fate::Discarded(self.now, reason));
    }

    /// Whether store `from` can connect to this address: a process listens there, is not stalled,
    /// and the link is open in both directions.
    pub(crate) fn can_connect(&self, from: StoreId, address: &str) -> bool {
        let listener = self.network.listener(address);
        listener.is_some_and(|to| {
            self.network.is_open_both_ways(from, to) && !self.machines.is_stalled(to)
        })
    }

    /// Whether the store `other` can answer the store `asking`: it runs, is not stalled, and no
    /// link between them is cut.
    pub(crate) fn can_answer(&self, other: StoreId, asking: StoreId) -> bool {
        let is_connected = other == asking || self.network.is_open_both_ways(asking, other);
        self.network.is_running(other) && is_connected && !self.machines.is_stalled(other)
    }

    /// Emits an event for the committed entries that a Region's new leader lacks, and counts their
    /// writes as lost.
    pub(crate) fn report_losses(&mut self, region: RegionId, cause: EventId) {
        for (lost_region, from, to) in self.checker.take_losses() {
            assert_eq!(lost_region, region, "a loss is recorded as soon as it is found");
            self.client_stats.count_lost_from(region, from);
            self.emit(EventKind::EntriesLost { region, from, to }, [cause]);
        }
    }
}
