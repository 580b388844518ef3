//! A store's cache of the other stores' addresses, and its requests to PD for them.
//! TiKV: `src/server/resolve.rs`.
//!
//! An entry may be out of date: the store may have moved, or become a Tombstone. That window, of up
//! to [`REFRESH_MS`], is one of the three causes of tikv#18440.

use crate::base::sorted::SortedMap;
use std::collections::VecDeque;

use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{Millis, SECOND, StoreId};
use crate::base::release::UnknownStoreReply;
use crate::proto::message::GetStoreError;
use crate::runtime::event_queue::ConnectionTimer;

/// How long a cached address is served without asking PD again.
/// TiKV: `STORE_ADDRESS_REFRESH_SECONDS`.
pub const REFRESH_MS: u64 = 60 * SECOND;

/// TiKV's `StoreAddrResolver` of one store. Nothing is ever removed from it: an entry is replaced
/// by the next answer, and while a refresh fails the stale entry stays but is not served.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResolverCache {
    entries: SortedMap<StoreId, Entry>,
}

/// The resolver's only worker: it handles one request at a time, and while PD has not answered,
/// every other connection of the process waits. TiKV: the background worker `addr-resolver`, and
/// `pd_client/src/util.rs:sync_request`.
#[derive(Debug, Default)]
pub(super) struct ResolverWorker {
    waiting: VecDeque<ConnectionTimer>,
    pending: Option<PendingResolve>,
    /// When the PD client last began to reconnect. TiKV: `last_try_reconnect`.
    reconnected_at: Option<Millis>,
}

/// A request that PD has not answered yet.
#[derive(Clone, Copy, Debug)]
struct PendingResolve {
    asker: ConnectionTimer,
    /// How often PD was asked.
    tries: u64,
}

/// A try of a request that has failed in gRPC, and is repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Retry {
    /// The number of the try that has failed, from 1.
    pub(super) failed_try: u64,
    pub(super) pause_ms: u64,
}

/// How often a request to PD that fails in gRPC is repeated. TiKV: `LEADER_CHANGE_RETRY`.
const REQUEST_RETRIES: u64 = 10;
/// The PD client refuses to reconnect twice within this time. TiKV: `GLOBAL_RECONNECT_INTERVAL`.
const RECONNECT_INTERVAL_MS: u64 = 100;
/// The pause after a refused reconnect. TiKV: `REQUEST_RECONNECT_INTERVAL`.
const REFUSED_RECONNECT_PAUSE_MS: u64 = SECOND;

/// One cached address. TiKV: `StoreAddr`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub address: String,
    /// When PD answered. TiKV: `last_update`.
    pub resolved_at: Millis,
}

/// The result of a cache lookup for a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resolution<'a> {
    /// Never resolved: PD must be asked.
    Missing,
    /// Served without asking.
    Fresh(&'a str),
    /// Too old to be served: PD must be asked.
    Stale(&'a str),
}

impl ResolverCache {
    /// Looks up `store`, as of `now`. Never changes the cache.
    pub fn resolve(&self, store: StoreId, now: Millis) -> Resolution<'_> {
        match self.entries.get(&store) {
            None => Resolution::Missing,
            Some(entry) if now.since(entry.resolved_at) < REFRESH_MS => {
                Resolution::Fresh(&entry.address)
            }
            Some(entry) => Resolution::Stale(&entry.address),
        }
    }

    /// Every entry, by ascending store id.
    pub fn entries(&self) -> impl Iterator<Item = (StoreId, &Entry)> {
        self.entries.iter().map(|(store, entry)| (*store, entry))
    }

    /// Keeps PD's answer.
    pub(super) fn insert(&mut self, store: StoreId, address: String, now: Millis) {
        self.entries.insert(store, Entry { address, resolved_at: now });
    }
}

impl ResolverWorker {
    /// A connection task wants an address.
    pub(super) fn enqueue(&mut self, asker: ConnectionTimer) {
        self.waiting.push_back(asker);
    }

    /// The next connection task to serve; `None` while a request to PD is pending.
    pub(super) fn next(&mut self) -> Option<ConnectionTimer> {
        if self.pending.is_some() { None } else { self.waiting.pop_front() }
    }

    /// Marks a request to PD as pending for `asker`.
    pub(super) fn ask(&mut self, asker: ConnectionTimer) {
        self.pending = Some(PendingResolve { asker, tries: 1 });
    }

    /// Whether the pending request to PD is `asker`'s.
    pub(super) fn is_asking(&self, asker: ConnectionTimer) -> bool {
        self.pending.is_some_and(|question| question.asker == asker)
    }

    /// Ends one try of the pending request. A gRPC error is retried; `None` means that the request
    /// is finished.
    pub(super) fn finish_try(
        &mut self,
        now: Millis,
        error: Option<GetStoreError>,
        behaviors: &BehaviorReader,
    ) -> Option<Retry> {
        let fails_in_grpc = match error {
            Some(GetStoreError::NotFound) => behaviors.is(UnknownStoreReply::GrpcError),
            // An unreachable PD has already been tried for the whole timeout.
            Some(GetStoreError::Unreachable | GetStoreError::Tombstone) | None => false,
        };
        let request = self.pending.as_mut()?;
        if !fails_in_grpc || request.tries > REQUEST_RETRIES {
            self.pending = None;
            return None;
        }
        let failed_try = request.tries;
        request.tries += 1;

        // The client reconnects before each retry, and pauses only if that fails. With a PD that
        // answers quickly, every second reconnect comes too soon after the last one.
        if self.reconnected_at.is_some_and(|at| now.since(at) < RECONNECT_INTERVAL_MS) {
            return Some(Retry { failed_try, pause_ms: REFUSED_RECONNECT_PAUSE_MS });
        }
        self.reconnected_at = Some(now);
        Some(Retry { failed_try, pause_ms: 0 })
    }

    /// The worker's state, for the run's fingerprint.
    pub(super) fn digest(&self) -> u64 {
        self.pending.map_or(0, |question| question.tries) << 32 ^ self.waiting.len() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::release::Release;

    #[test]
    fn address_turns_stale_after_the_refresh_interval_but_stays() {
        let mut cache = ResolverCache::default();
        assert_eq!(cache.resolve(StoreId(5), Millis(0)), Resolution::Missing);
        cache.insert(StoreId(5), "10.0.2.5:20160".into(), Millis(1));
        assert_eq!(
            cache.resolve(StoreId(5), Millis(REFRESH_MS)),
            Resolution::Fresh("10.0.2.5:20160")
        );
        assert_eq!(
            cache.resolve(StoreId(5), Millis(REFRESH_MS + 1)),
            Resolution::Stale("10.0.2.5:20160")
        );
    }

    fn asker(target: u64) -> ConnectionTimer {
        ConnectionTimer { store: StoreId(1), target: StoreId(target), conn: 0, serial: target }
    }

    #[test]
    fn the_worker_asks_one_question_after_the_other() {
        let mut worker = ResolverWorker::default();
        worker.enqueue(asker(2));
        worker.enqueue(asker(3));
        assert_eq!(worker.next(), Some(asker(2)));
        worker.ask(asker(2));
        assert_eq!(worker.next(), None);
        assert_eq!(
            worker.finish_try(
                Millis::ZERO,
                None,
                &BehaviorReader::new(Release::V6_1_7.behaviors())
            ),
            None
        );
        assert_eq!(worker.next(), Some(asker(3)));
    }

    /// The pauses between the tries of a request for an unknown store, if each takes `try_ms`.
    fn pauses_for_unknown_store(release: Release, try_ms: u64) -> Vec<u64> {
        let behaviors = BehaviorReader::new(release.behaviors());
        let mut worker = ResolverWorker::default();
        worker.ask(asker(4));

        let mut now = Millis(try_ms);
        let mut pauses = Vec::new();
        while let Some(retry) = worker.finish_try(now, Some(GetStoreError::NotFound), &behaviors) {
            pauses.push(retry.pause_ms);
            now = now.after(retry.pause_ms + try_ms);
        }
        assert!(!worker.is_asking(asker(4)));
        pauses
    }

    #[test]
    fn a_grpc_error_is_retried_ten_times_with_a_pause_after_each_refused_reconnect() {
        assert_eq!(pauses_for_unknown_store(Release::V6_1_6, 2), [0, SECOND].repeat(5));
        assert_eq!(pauses_for_unknown_store(Release::V6_1_6, 150), [0; 10]);
        assert_eq!(pauses_for_unknown_store(Release::V6_1_7, 2), [0; 0]);
    }
}
