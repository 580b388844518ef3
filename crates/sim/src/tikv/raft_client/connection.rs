//! One connection task and its queue. TiKV: `raft_client.rs:{start, maybe_backoff, Queue}`.
//!
//! Each *pass* of the task's loop resolves the target store's address, and connects to it.

use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{EventId, Millis, RegionId, SECOND, StoreId};
use crate::base::release::{Connections, Reconnect};
use crate::proto::message::GetStoreError;
use crate::runtime::event_queue::ConnectionTimer;
use crate::runtime::network::{Envelope, Envelopes};

/// Sleep between two tries of a connection task. TiKV: `raft-client-max-backoff` (since 6.4).
pub const BACKOFF_MS: u64 = 5 * SECOND;
/// Before 6.4 the sleep grows by this much at each try. TiKV: `raft-client-backoff-step`.
pub const BACKOFF_STEP_MS: u64 = SECOND;
/// The sleep grows this often. TiKV: `raft_client.rs:maybe_backoff`.
const MAX_STEPS: u64 = 5;

/// Identifies one of a store's connection tasks. TiKV: the key of `ConnectionPool::connections`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConnectionId {
    /// The store it talks to.
    pub target: StoreId,
    /// Its number among the connections to that store, from 0. TiKV: `conn_id`.
    pub conn: u8,
}

impl ConnectionTimer {
    pub(super) fn id(self) -> ConnectionId {
        ConnectionId { target: self.target, conn: self.conn }
    }
}

impl ConnectionId {
    /// How many connections a store with `cores` CPU cores keeps to another. TiKV:
    /// `DEFAULT_GRPC_RAFT_CONN_NUM`, an eighth of the cores, from 1 to 4 (tikv#18806).
    pub(super) fn count_per_store(connections: Connections, cores: u64) -> u64 {
        match connections {
            Connections::One => 1,
            Connections::ByCores => (cores / 8).clamp(1, 4),
        }
    }

    /// The connection, out of `connections`, that carries all of a region's messages to `target`.
    pub(super) fn for_region(region: RegionId, target: StoreId, connections: u64) -> ConnectionId {
        let conn = if connections == 1 { 0 } else { (sea_hash(region.0) % connections) as u8 };
        ConnectionId { target, conn }
    }
}

/// SeaHash of one number's eight little-endian bytes, by which TiKV spreads regions over
/// connections (tikv#10226).
fn sea_hash(number: u64) -> u64 {
    let diffuse = |x: u64| {
        let x = x.wrapping_mul(0x6EED_0E9D_A4D9_4A4F);
        (x ^ ((x >> 32) >> (x >> 60))).wrapping_mul(0x6EED_0E9D_A4D9_4A4F)
    };
    // SeaHash has four lanes with fixed seeds. Eight bytes go into the first; the rest stay as is.
    let first_lane = diffuse(0x16F1_1FE8_9B0D_677C ^ number);
    let other_lanes = 0xB480_A793_D8E6_C86C ^ 0x6FE2_E5AA_F078_EBC9 ^ 0x14F9_94A4_C525_9381;
    let length = 8;
    diffuse(first_lane ^ other_lanes ^ length)
}

/// One connection task and its queue.
#[derive(Debug)]
pub struct Connection {
    /// Where the task is in its loop.
    pub phase: Phase,
    /// Failed resolves in a row.
    pub failures: u64,
    /// PD's last answer, if it gave no address.
    pub last_error: Option<GetStoreError>,
    pub(super) queue: Envelopes,
    last_wake: Option<Millis>,
    /// Passes through the loop since the last one that took longer than its backoff.
    passes: u64,
    /// Identifies the timer that the task waits for; earlier timers are ignored.
    pub(super) serial: u64,
    /// The cause of the message that started the task.
    pub(super) cause: Option<EventId>,
}

/// Where a connection task is in its loop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Waiting for the resolver, which may wait for PD.
    Resolving,
    /// Asleep until the next try.
    BackingOff { until: Millis },
    /// Waiting for an answer at the address.
    Connecting {
        address: String,
        /// When it gives up.
        until: Millis,
    },
    /// Messages flow.
    Established { address: String },
}

impl Connection {
    /// A new task, with the message that starts it in its queue.
    pub(super) fn new(first: Box<Envelope>) -> Connection {
        Connection {
            phase: Phase::Resolving,
            failures: 0,
            last_error: None,
            cause: first.cause,
            queue: vec![first],
            last_wake: None,
            passes: 0,
            serial: 0,
        }
    }

    pub fn queued(&self) -> usize {
        self.queue.len()
    }

    /// Whether PD's last answer gave no address, and the task goes on asking.
    pub fn is_resolve_loop(&self) -> bool {
        self.last_error.is_some()
    }

    /// Ends a pass, and returns how many milliseconds the task sleeps before the next. Returns
    /// `None`, and resets a growing backoff, if the pass itself has taken longer than that.
    /// TiKV: `raft_client.rs:maybe_backoff`.
    pub(super) fn end_pass(&mut self, now: Millis, behaviors: &BehaviorReader) -> Option<u64> {
        // There is no sleep before the first pass.
        let last_wake = self.last_wake?;
        let pause = behaviors.decide(|reconnect| match reconnect {
            Reconnect::Growing => BACKOFF_STEP_MS * self.passes.min(MAX_STEPS),
            Reconnect::FiveSeconds => BACKOFF_MS,
        });
        if now.since(last_wake) > pause {
            self.passes = 0;
            return None;
        }
        Some(pause)
    }

    /// A pass begins: the task wakes and asks the resolver.
    pub(super) fn begin_pass(&mut self, now: Millis, serial: u64) {
        self.phase = Phase::Resolving;
        self.last_wake = Some(now);
        self.passes += 1;
        self.serial = serial;
    }

    /// The task's state, for the run's fingerprint.
    pub(super) fn digest(&self) -> [u64; 3] {
        let wake = self.last_wake.map_or(u64::MAX, |time| time.0);
        [wake, self.passes << 32 ^ self.failures, self.queue.len() as u64]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn regions_are_spread_over_connections_as_tikv_does() {
        let conns = |connections| {
            let of = |id| ConnectionId::for_region(RegionId(id), StoreId(1), connections).conn;
            [10, 20, 30, 40, 52973, 52974].map(of)
        };
        // Computed with an independent implementation of SeaHash.
        assert_eq!(conns(2), [1, 0, 0, 0, 1, 1]);
        assert_eq!(conns(4), [3, 0, 2, 2, 3, 1]);
        assert_eq!(conns(1), [0; 6]);
    }
}
