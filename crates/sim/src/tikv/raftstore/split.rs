//! Splitting a region. TiKV: `fsm/peer.rs:{on_prepare_split_region, on_ready_split_region}`,
//! `fsm/apply.rs:exec_batch_split`.
//!
//! The leader asks PD for ids, and proposes. Every peer that applies the split creates the new
//! regions' peers on its own store. On the old leader's store these campaign at once, so that
//! leaders stay where they were.
//!
//! A `cause` is the earlier event that a new event names as its reason.

use std::sync::Arc;

use super::Store;
use super::peer::{Outbox, PeerFsm};
use super::proposal::{Proposal, Split};
use super::ranges::{can_split_at, split};
use super::rows::Rows;
use super::storage::PeerStorage;
use crate::base::ids::{EventId, PeerId, RegionId};
use crate::base::region::{Key, PeerRole, Region};
use crate::proto::event::EventKind;
use crate::proto::message::{AskSplit, SplitId};
use crate::runtime::context::Context;
use crate::runtime::event_queue::Incarnation;

/// The regions that a peer has split off by applying a split.
#[derive(Debug)]
pub(crate) struct SplitOff {
    new: Vec<Arc<Region>>,
    /// Whether the splitting peer leads: then the new peers on its store campaign.
    leads: bool,
    size_mib: u64,
    /// The rows of each new region.
    rows: Vec<Rows>,
    cause: Option<EventId>,
}

impl PeerFsm {
    /// Whether the log holds an unapplied entry that will change the region's epoch: a change of
    /// members, a split or a step of a merge.
    pub(super) fn awaits_new_epoch(&self) -> bool {
        let log = self.node.store();
        let unapplied = log.entries_from(log.applied + 1);
        unapplied.into_iter().any(|entry| {
            let is_change = entry.get_entry_type() != raft::eraftpb::EntryType::EntryNormal;
            is_change || Proposal::changes_epoch(&entry.data)
        })
    }

    /// Asks PD for the ids of a split at `keys`, or in the middle if there are none. Returns
    /// false if the peer does not lead, or the keys are invalid.
    pub(crate) fn ask_split(
        &mut self,
        mut keys: Vec<Key>,
        cause: Option<EventId>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) -> bool {
        let region = self.region().clone();
        if keys.is_empty() {
            keys.extend(Key::middle(&region.start, &region.end));
        }
        if !self.is_leader() || !can_split_at(&region, &keys) {
            return false;
        }
        self.wake(ctx);
        out.split_requests.push(AskSplit { region, keys, cause });
        true
    }

    /// Proposes the split with the ids from PD; `None` means that PD has refused.
    /// TiKV: `worker/pd.rs:handle_ask_batch_split`.
    fn on_split_answer(
        &mut self,
        request: AskSplit,
        ids: Option<Vec<SplitId>>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        let (region, store) = (self.region_id(), self.store());
        // While scheduling is halted, also by unsafe recovery, PD gives no ids. PD:
        // `cluster_worker.go:HandleAskBatchSplit`.
        let Some(ids) = ids else {
            let cause = ctx.events.latest(crate::proto::event::EventSubject::Recovery);
            ctx.emit(EventKind::SplitRefused { region, store }, cause);
            return;
        };

        let may_propose =
            self.is_leader() && self.force_leader.is_none() && self.merge_state().is_none();
        // The region may have changed while PD was asked, or be about to.
        let is_outdated = request.region.epoch != self.region().epoch;
        if !may_propose || is_outdated || self.awaits_new_epoch() {
            return;
        }

        self.wake(ctx);
        let parts = request.keys.into_iter().zip(ids).collect();
        let bytes = Proposal::Split(Split { epoch: request.region.epoch, parts }).encode();
        if self.with_raft(ctx, |node| node.propose(Vec::new(), bytes)).is_ok() {
            self.change_cause = request.cause;
        }
        self.handle_ready(ctx, out);
    }

    /// Applies a committed split, unless the region has changed since it was proposed.
    /// TiKV: `fsm/apply.rs:exec_batch_split`, `fsm/peer.rs:on_ready_split_region`.
    pub(super) fn apply_split(&mut self, entry: &Split, ctx: &mut Context, out: &mut Outbox) {
        if entry.epoch != self.region().epoch {
            return;
        }

        // The old region keeps its id and the last part of its range; TiKV calls it the derived
        // region. The new ones take the parts before. No data moves: each store splits its own
        // peer.
        let Some((derived, new)) = split(self.region(), entry) else {
            // The entry has the wrong number of peer ids. That happens after `remove-fail-stores`,
            // which changes a peer's members but not its epoch. TiKV: `validate_batch_split`.
            return;
        };
        let new: Vec<Arc<Region>> = new.into_iter().map(Arc::new).collect();
        let rows = self.share_data(&new, &derived);

        let derived = self.change_range(derived, ctx);
        for part in &new {
            ctx.checker.record_keys_moved(derived.id, part.id);
        }

        // Only the leader announces the split, and reports it to PD.
        let leads = self.is_leader();
        let size_mib = self.size_mib;
        let mut cause = ctx.events.latest(crate::proto::event::EventSubject::Members(derived.id));
        if leads {
            let split_cause = self.change_cause.take().or(self.cause);
            let store = self.store();
            let kind = EventKind::RegionSplit { region: derived, new: new.clone(), store };
            cause = Some(ctx.emit(kind, split_cause));
            ctx.split_off.extend(new.iter().cloned());
            self.wake(ctx);
            self.heartbeat_pd(ctx, out);
        }
        out.splits.push(SplitOff { new, leads, size_mib, rows, cause });
    }

    /// Shares this peer's size and rows evenly among the parts of a split. The peer keeps the share
    /// of `derived`. Returns the rows of each `new` region.
    fn share_data(&mut self, new: &[Arc<Region>], derived: &Region) -> Vec<Rows> {
        let parts: Vec<&Region> = new.iter().map(|part| &**part).chain([derived]).collect();
        self.size_mib = (self.size_mib / parts.len() as u64).max(1);
        let rows = std::mem::take(&mut self.node.mut_store().rows);
        let mut shares = rows.split_among(&parts);
        self.node.mut_store().rows = shares.pop().expect("what is left of the region is a part");
        shares
    }
}

impl Store {
    /// Passes PD's answer to the leader that asked to split, unless the store has restarted since.
    pub(crate) fn on_split_answer(
        &mut self,
        request: AskSplit,
        ids: Option<Vec<SplitId>>,
        incarnation: Incarnation,
        ctx: &mut Context,
    ) {
        if incarnation == self.incarnation() {
            self.with_peer(request.region.id, ctx, |peer, ctx, out| {
                peer.on_split_answer(request, ids, ctx, out);
            });
        }
    }

    /// Creates this store's peers of the regions that were split off.
    /// TiKV: `fsm/peer.rs:on_ready_split_region`.
    pub(super) fn create_split_off(&mut self, split: SplitOff, ctx: &mut Context) {
        for (region, rows) in split.new.into_iter().zip(split.rows) {
            let Some(local_peer) = region.peer_on(self.id()) else { continue };
            if self.is_split_superseded(region.id, local_peer.id) {
                continue;
            }

            let mut storage = PeerStorage::bootstrapped(region.clone());
            storage.rows = rows;
            self.inherit_earlier_vote(&mut storage);
            self.start_peer(storage, local_peer.id, split.size_mib, split.cause, ctx);

            // The new peer on the old leader's store campaigns at once, which keeps the leadership
            // on that store. On the other stores, its vote request may already be waiting.
            let is_alone = region.peers.len() == 1;
            if (split.leads || is_alone) && local_peer.role != PeerRole::Learner {
                self.with_peer(region.id, ctx, PeerFsm::campaign);
            } else {
                self.deliver_early_votes(&region, ctx);
            }
        }
    }

    /// Whether it is too late for a split to create `peer` of the new `region` here. A store that
    /// applies the split late may already have got that peer by a snapshot, or have replaced or
    /// destroyed it.
    fn is_split_superseded(&self, region: RegionId, peer: PeerId) -> bool {
        let has_newer_peer = self
            .peer(region)
            .is_some_and(|existing| existing.is_initialized() || existing.id() != peer);
        has_newer_peer || self.tombstones.contains_key(&region)
    }

    /// Removes the empty peer that a message may have created for a region before its split was
    /// applied here. That peer may have voted, so its term and vote are copied into `storage`.
    /// Otherwise the new peer could vote a second time in the same term.
    fn inherit_earlier_vote(&mut self, storage: &mut PeerStorage) {
        let region = storage.region.id;
        let earlier = match self.peers.remove(&region) {
            Some(empty_peer) => Some(empty_peer.into_storage().hard_state),
            // After a restart, only the hard state of such a peer is left.
            None => self.hard_states.remove(&region),
        };
        if let Some(earlier) = earlier
            && earlier.term > storage.hard_state.term
        {
            storage.hard_state.term = earlier.term;
            storage.hard_state.vote = earlier.vote;
        }
    }

    /// Delivers the vote requests that arrived before the region's peer existed.
    fn deliver_early_votes(&mut self, region: &Region, ctx: &mut Context) {
        let (votes, others) = std::mem::take(&mut self.early_votes)
            .into_iter()
            .partition(|envelope| envelope.region == region.id);
        self.early_votes = others;
        for envelope in votes {
            self.on_envelope(envelope, ctx);
        }
    }
}
