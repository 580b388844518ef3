//! Measures the *history*, the part of a cluster's memory that grows with time: events, Raft logs
//! and undelivered messages. An *item* is an entry of the event queue.

use super::Cluster;
use crate::base::limits::{ENTRY_BYTES, MAX_HISTORY_BYTES, MESSAGE_BYTES};
use crate::runtime::event_queue::Scheduled;
use crate::runtime::network::{Envelope, MessageBody};
use crate::tikv::raftstore::Store;

/// The least number of dispatched items between two measurements.
const MIN_ITEMS_BETWEEN_MEASUREMENTS: usize = 16_384;

/// Decides when the history is measured. It counts dispatched items, so that the result does not
/// depend on the steps in which the caller advances time.
#[derive(Debug, Default)]
pub(super) struct HistoryMeter {
    /// The number of items until the next measurement.
    due_in: usize,
    is_full: bool,
}

impl Cluster {
    /// The estimated size of the history, equal on all platforms. It visits every peer.
    pub fn history_bytes(&self) -> u64 {
        let entries: u64 = self.stores.values().map(Store::log_entries).sum();
        let waiting = self.ctx.queue.items().chain(self.ctx.machines.held_items());
        self.ctx.events.bytes() + entries * ENTRY_BYTES + waiting.map(message_bytes).sum::<u64>()
    }

    /// Whether the history has been found above [`MAX_HISTORY_BYTES`].
    pub fn is_history_full(&self) -> bool {
        self.history.is_full
    }

    /// Counts a dispatched item, and measures the history if that is due.
    pub(super) fn meter_history(&mut self) {
        if self.history.due_in == 0 {
            self.history.is_full |= self.history_bytes() > MAX_HISTORY_BYTES;
            // A measurement costs time in proportion to the number of peers. Each peer has timers
            // in the queue, so the queue's length estimates that cost. Waiting for that many items
            // keeps the average cost per item the same in small and large clusters.
            self.history.due_in =
                MIN_ITEMS_BETWEEN_MEASUREMENTS.max(self.ctx.queue.items().count());
        }
        self.history.due_in -= 1;
    }
}

/// The estimated size of the messages in a queued item.
#[expect(clippy::wildcard_enum_match_arm, reason = "the others are timers, or are few")]
fn message_bytes(item: &Scheduled) -> u64 {
    match item {
        Scheduled::Raft(envelope) => envelope_bytes(envelope),
        Scheduled::Recorded(_, item) => message_bytes(item),
        Scheduled::Written(_, envelopes) => {
            envelopes.iter().map(|envelope| envelope_bytes(envelope)).sum()
        }
        Scheduled::RegionHeartbeat(_)
        | Scheduled::StoreHeartbeat(..)
        | Scheduled::StoreResponse(..)
        | Scheduled::OperatorStep(_) => MESSAGE_BYTES,
        _ => 0,
    }
}

fn envelope_bytes(envelope: &Envelope) -> u64 {
    let entries =
        if let MessageBody::Raft(message) = &envelope.body { message.entries.len() } else { 0 };
    MESSAGE_BYTES + entries as u64 * ENTRY_BYTES
}
