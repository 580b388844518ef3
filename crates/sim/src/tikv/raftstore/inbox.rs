//! The checks that a store makes on a message before a peer sees it. Members come and go, and
//! messages are late: one may be for a peer that was destroyed or does not exist yet, or come from
//! a peer that was removed and does not know. A `Gc` message tells such a peer to destroy itself.
//! TiKV: `fsm/store.rs:{check_msg, maybe_create_peer}`, `fsm/peer.rs:check_msg`.
//!
//! A *tombstone* is the record that a destroyed peer leaves on its store: its id, and the region as
//! it last knew it.

use raft::eraftpb::MessageType;

use super::peer::{Outbox, PeerFsm};
use super::storage::PeerStorage;
use super::{MAX_EARLY_VOTES, Store};
use crate::base::ids::{MINUTE, RegionId, StoreId};
use crate::base::region::{Region, RegionEpoch};
use crate::proto::event::{DestroyReason, EventKind, EventSubject};
use crate::proto::recorded::{DropReason, Fate};
use crate::runtime::context::Context;
use crate::runtime::network::{Envelope, MessageBody};

/// Time without a word from a leader after which a peer asks the others whether it is still a
/// member. TiKV: `abnormal-leader-missing-duration`.
const LEADER_MISSING_MS: u64 = 10 * MINUTE;

impl Store {
    /// Routes a message from another store to its peer, which may first have to be created.
    pub(crate) fn on_envelope(&mut self, envelope: Box<Envelope>, ctx: &mut Context) {
        self.last_received.insert(envelope.from.store, ctx.now);
        // If the region was merged into another while the sender was away, tell the sender so.
        // Answers of that kind are not answered again. TiKV: `fsm/store.rs:check_msg`.
        let is_answer = matches!(envelope.body, MessageBody::Gc | MessageBody::MergedInto(_));
        if !is_answer && self.answer_for_merged(&envelope, ctx) {
            return record_discard(&envelope, DropReason::PeerDestroyed, ctx);
        }

        // Messages about membership are handled by the store, and never reach a peer.
        match &envelope.body {
            MessageBody::MergedInto(target) => return self.on_merged_into(&envelope, target, ctx),
            MessageBody::Gc => return self.on_gc(&envelope, ctx),
            MessageBody::CheckStalePeer => return self.on_check_stale(&envelope, ctx),
            MessageBody::Raft(_)
            | MessageBody::Snapshot(..)
            | MessageBody::HibernateRequest
            | MessageBody::HibernateResponse
            | MessageBody::WantRollback(_) => {}
        }

        let region = envelope.region;
        if let Some(peer) = self.peer(region) {
            // The sender has missed its own removal, and no leader sends it the log that says so.
            // Tell it to destroy itself when it campaigns. TiKV: `fsm/store.rs:handle_stale_msg`.
            if peer.region().has_removed(envelope.from.store, envelope.epoch) {
                record_discard(&envelope, DropReason::SenderRemoved, ctx);
                return self.send_gc_if_vote(&envelope, ctx);
            }
            // Peer ids only grow, so a lower id means an earlier peer of the region on this store.
            if envelope.to.id < peer.id() {
                return record_discard(&envelope, DropReason::PeerDestroyed, ctx);
            }
            if envelope.to.id == peer.id() {
                return self.deliver_to_peer(envelope, ctx);
            }
            // The region was given a new peer here, so the one that is here has been removed.
            self.destroy_peer(region, DestroyReason::NotAMember, envelope.cause, ctx);
        }

        // Nobody tells a store to create a peer. The new member's leader sends it a heartbeat, and
        // the store creates the peer for it: without data, until a snapshot comes. TiKV:
        // `fsm/store.rs:maybe_create_peer`.
        if !self.may_create(&envelope, ctx) {
            let is_destroyed = self.tombstone_of(region).is_some_and(|id| envelope.to.id <= id);
            let reason = if is_destroyed { DropReason::PeerDestroyed } else { DropReason::NoPeer };
            return record_discard(&envelope, reason, ctx);
        }
        // Another peer here still has these keys: it has not applied the split that makes the
        // region. The split will create the peer, with its data.
        if envelope.range.as_ref().is_some_and(|range| self.overlaps_other_region(range)) {
            return self.keep_early_vote(envelope, ctx);
        }
        self.create_peer(&envelope, ctx);
        self.deliver_to_peer(envelope, ctx);
    }

    /// Hands a checked message to its peer. A snapshot also affects the store's other peers: it may
    /// have to wait for them, or replace those that were merged into its region.
    fn deliver_to_peer(&mut self, envelope: Box<Envelope>, ctx: &mut Context) {
        let region = envelope.region;
        // Two peers of a store never share keys, so the snapshot waits until the other has applied
        // its split or merge. The leader sends it again. TiKV: `fsm/peer.rs:check_snapshot`.
        if let MessageBody::Snapshot(_, range, _) = &envelope.body
            && self.overlaps_other_region(range)
        {
            return record_discard(&envelope, DropReason::RangeOverlaps, ctx);
        }

        let snapshot = match &envelope.body {
            MessageBody::Snapshot(_, range, _) => Some((range.clone(), envelope.cause)),
            MessageBody::Raft(_)
            | MessageBody::HibernateRequest
            | MessageBody::HibernateResponse
            | MessageBody::WantRollback(_)
            | MessageBody::MergedInto(_)
            | MessageBody::CheckStalePeer
            | MessageBody::Gc => None,
        };
        self.with_peer(region, ctx, |peer, ctx, out| peer.on_message(envelope, ctx, out));
        if let Some((range, cause)) = snapshot {
            // The snapshot changes the replica's size.
            self.cached_used_mib = None;
            self.destroy_merged_by_snapshot(&range, cause, ctx);
        }
    }

    /// Whether a message may create a peer, on a store that has none of its region. A stale sender
    /// may be answered with `Gc`. TiKV: `fsm/store.rs:check_msg`.
    fn may_create(&mut self, envelope: &Envelope, ctx: &mut Context) -> bool {
        let region = envelope.region;
        let Some(tombstone) = self.tombstones.get(&region) else {
            return is_initial_message(&envelope.body);
        };

        // The sender's epoch is older than that of the peer that was destroyed here.
        if envelope.epoch < tombstone.region.epoch {
            // If the sender was no longer a member by then, it has to destroy itself too.
            if tombstone.region.peer_on(envelope.from.store).is_none() {
                self.send_gc_if_vote(envelope, ctx);
            }
            return false;
        }

        // A peer that was destroyed while it was a member may not be recreated under its old id,
        // even though the leader still sends to it. It has lost its log and its vote, so it could
        // break what it has promised. Only a peer with a new id can take its place. This is why a
        // TiFlash learner that unsafe recovery has destroyed stays down.
        let was_member = tombstone.region.peer_on(self.id()).is_some();
        if was_member && envelope.to.id <= tombstone.id {
            self.record_refusal(envelope, ctx);
            return false;
        }
        is_initial_message(&envelope.body)
    }

    /// Whether a peer of another region here still has keys of `range`, because it has yet to apply
    /// a split. TiKV: `fsm/peer.rs:check_snapshot`, `fsm/store.rs:maybe_create_peer`.
    fn overlaps_other_region(&self, range: &Region) -> bool {
        let others = self.peers().filter(|peer| peer.region_id() != range.id);
        // A peer known to be merged into `range` is no obstacle: the snapshot replaces it.
        let overlaps = |peer: &PeerFsm| {
            peer.region().overlaps(range) && !self.is_merged_into(peer.region_id(), range)
        };
        others.filter(|peer| peer.is_initialized()).any(overlaps)
    }

    /// Keeps a vote request for a peer that a split has yet to create here, and drops any other
    /// message. TiKV: `StoreMeta::pending_msgs`.
    fn keep_early_vote(&mut self, envelope: Box<Envelope>, ctx: &mut Context) {
        if asks_for_vote(&envelope.body) {
            if self.early_votes.len() == MAX_EARLY_VOTES {
                self.early_votes.pop_front();
            }
            self.early_votes.push_back(envelope);
        } else {
            record_discard(&envelope, DropReason::RangeOverlaps, ctx);
        }
    }

    /// Emits an event that a leader keeps sending to a peer that was destroyed here. To avoid an
    /// event for every heartbeat, there is only one for each term.
    fn record_refusal(&mut self, envelope: &Envelope, ctx: &mut Context) {
        let MessageBody::Raft(message) = &envelope.body else { return };
        let (region, peer, store) = (envelope.region, envelope.to.id, self.id());
        let is_from_leader = message.get_msg_type() == MessageType::MsgHeartbeat;
        if !is_from_leader {
            return;
        }
        let last_recorded_term = self.refused_terms.insert(region, message.term);
        if last_recorded_term != Some(message.term) {
            let tombstone = ctx.events.latest(EventSubject::Peer(region, peer));
            let causes: Vec<_> = tombstone.into_iter().chain(envelope.cause).collect();
            ctx.emit(EventKind::TombstoneRefused { region, peer, store }, causes);
        }
    }

    /// Creates an uninitialized peer for a message's receiver. Its data comes with a snapshot.
    fn create_peer(&mut self, envelope: &Envelope, ctx: &mut Context) {
        let (region, store, id) = (envelope.region, self.id(), envelope.to.id);
        let mut storage = PeerStorage::uninitialized(region);
        // An earlier process may have left a term and a vote, which the new peer has to honor.
        storage.hard_state = self.hard_states.remove(&region).unwrap_or_default();
        // Only term and vote carry over, since the new peer's log is empty. The old commit index
        // is above 0 if the earlier peer had a log, and tikv-ctl has removed all its members.
        storage.hard_state.commit = 0;

        let empty_size_mib = 1;
        let mut fsm = PeerFsm::new(store, id, storage, empty_size_mib, envelope.cause, ctx);
        fsm.adopt_replication(self.replication.clone(), ctx);
        self.peers.insert(region, Box::new(fsm));
        ctx.checker.check_created_peer(region, store, id);
        ctx.emit(EventKind::PeerCreated { region, peer: id, store }, envelope.cause);
    }

    /// Tells a removed peer to destroy itself, if its message is a vote request.
    fn send_gc_if_vote(&mut self, envelope: &Envelope, ctx: &mut Context) {
        if asks_for_vote(&envelope.body) {
            self.send_gc(envelope, ctx);
        }
    }

    /// Tells the sender to destroy itself. This store's epoch of the region serves as the proof.
    fn send_gc(&mut self, envelope: &Envelope, ctx: &mut Context) {
        let peer_epoch = self.peer(envelope.region).map(|peer| peer.region().epoch);
        let tombstone_epoch =
            self.tombstones.get(&envelope.region).map(|tombstone| tombstone.region.epoch);
        let Some(epoch) = peer_epoch.or(tombstone_epoch) else { return };

        let mut out = Outbox::default();
        out.messages.push(Box::new(Envelope {
            region: envelope.region,
            from: envelope.to,
            to: envelope.from,
            epoch,
            range: None,
            body: MessageBody::Gc,
            cause: ctx.events.latest(EventSubject::Members(envelope.region)),
            sender_incarnation: None,
            recorded_as: None,
        }));
        self.flush_outbox(out, ctx);
    }

    /// Destroys a peer here that another store, with a newer epoch, reports as removed. TiKV:
    /// `fsm/peer.rs:handle_gc_peer_msg`.
    fn on_gc(&mut self, envelope: &Envelope, ctx: &mut Context) {
        let region = envelope.region;
        let Some(peer) = self.peer(region) else { return };
        if peer.id() == envelope.to.id && peer.region().epoch < envelope.epoch {
            self.destroy_peer(region, DestroyReason::NotAMember, envelope.cause, ctx);
            // An unsafe recovery plan may have been waiting for this peer.
            self.advance_plan(ctx);
        }
    }

    /// Answers a peer that asks whether it is still a member. A tombstone answers too, from its
    /// last state of the region. TiKV: `fsm/peer.rs:check_msg`, `fsm/store.rs:check_msg`.
    fn on_check_stale(&mut self, envelope: &Envelope, ctx: &mut Context) {
        if self.knows_removed(envelope.region, envelope.from.store, envelope.epoch) {
            self.send_gc(envelope, ctx);
        }
    }

    /// Whether this store knows, from its own peer or from one destroyed here, that the region has
    /// no member on the asking store any more. The asker's epoch has to be older.
    pub(crate) fn knows_removed(
        &self,
        region: RegionId,
        asker: StoreId,
        epoch: RegionEpoch,
    ) -> bool {
        let from_peer = self.peer(region).map(|peer| &**peer.region());
        let known =
            from_peer.or_else(|| self.tombstones.get(&region).map(|tombstone| &*tombstone.region));
        known.is_some_and(|known| known.has_removed(asker, epoch))
    }
}

impl PeerFsm {
    /// Asks the other members whether this peer is still one, after ten minutes without a leader.
    /// A peer that missed its removal, such as a learner that still knows its old leader, would
    /// otherwise never find out. TiKV: `fsm/peer.rs:on_check_peer_stale_state_tick`,
    /// `peer.rs:check_stale_state`.
    pub(super) fn ask_whether_stale(&mut self, ctx: &mut Context, out: &mut Outbox) {
        if self.is_leader() {
            self.leader_missed_since = None;
            return;
        }
        let since = *self.leader_missed_since.get_or_insert(ctx.now);
        if ctx.now.since(since) < LEADER_MISSING_MS {
            return;
        }
        let region = self.region().clone();
        for other in region.peers.iter().filter(|peer| peer.id != self.id()) {
            self.send(*other, MessageBody::CheckStalePeer, out);
        }
    }
}

/// Records that the store drops a message. An early vote is handled during another message, so this
/// takes the ID from the envelope.
fn record_discard(envelope: &Envelope, reason: DropReason, ctx: &mut Context) {
    ctx.recorder.set_fate(envelope.recorded_as, Fate::Discarded(ctx.now, reason));
}

fn asks_for_vote(body: &MessageBody) -> bool {
    matches!(body, MessageBody::Raft(message) if matches!(
        message.get_msg_type(),
        MessageType::MsgRequestVote | MessageType::MsgRequestPreVote
    ))
}

/// Whether a message may create its receiver: a vote request, or a leader's first heartbeat.
/// TiKV: `util.rs:is_initial_msg`.
pub(super) fn is_initial_message(body: &MessageBody) -> bool {
    use raft::eraftpb::MessageType as M;
    match body {
        #[expect(
            clippy::wildcard_enum_match_arm,
            reason = "raft-rs's enum, of which few concern this"
        )]
        MessageBody::Raft(message) => match message.get_msg_type() {
            M::MsgRequestVote | M::MsgRequestPreVote => true,
            // A leader that does not know yet how far the peer is sends no commit index.
            M::MsgHeartbeat => message.commit == 0,
            _ => false,
        },
        MessageBody::Snapshot(..)
        | MessageBody::HibernateRequest
        | MessageBody::HibernateResponse
        | MessageBody::WantRollback(_)
        | MessageBody::MergedInto(_)
        | MessageBody::CheckStalePeer
        | MessageBody::Gc => false,
    }
}
