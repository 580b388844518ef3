//! One peer: raft-rs's `RawNode` and what TiKV builds around it. TiKV: `peer.rs`, `fsm/peer.rs`.
//!
//! A peer receives messages, ticks and proposals. It answers through an [`Outbox`]: messages to
//! other peers, heartbeats to PD, and requests to its store. Applying the log is in `apply`,
//! compacting it in `log_gc`, hibernation in `hibernate`, unsafe recovery in `force_leader` and
//! `recovery`.
//!
//! A `cause` is the earlier event that a new event names as its reason. The applier is the store's
//! apply thread, which an injected fault can hold (pause).

use std::collections::VecDeque;
use std::sync::Arc;

use raft::eraftpb::{Entry, Message, MessageType};
use raft::{Config, RawNode};
use slog::{Discard, Logger};

use super::force_leader::ForceLeader;
use super::hibernate::Hibernation;
use super::inbox::is_initial_message;
use super::log_gc::SnapshotGeneration;
use super::merge::{MergedSource, Merging};
use super::recovery::RecoveryTask;
use super::replication::PeerReplication;
use super::serve::PendingRequests;
use super::split::SplitOff;
use super::storage::PeerStorage;
use crate::base::ids::{EventId, MINUTE, Millis, PeerId, RegionId, SECOND, StoreId};
use crate::base::region::{Peer, PeerRole, Region};
use crate::proto::event::{DestroyReason, EventKind, EventSubject};
use crate::proto::message::{AskSplit, RegionHeartbeat};
use crate::proto::request::RequestOutcome;
use crate::runtime::context::Context;
use crate::runtime::event_queue::{PeerTimer, Scheduled};
use crate::runtime::meters::DurationMetric;
use crate::runtime::network::{Envelope, Envelopes, MessageBody};

/// One Raft tick. TiKV: `raft-base-tick-interval`.
pub const TICK_MS: u64 = SECOND;
/// Ticks without a message from the leader after which a follower campaigns, at least; at most
/// twice as many. TiKV: `raft-election-timeout-ticks`.
pub const ELECTION_TICKS: usize = 10;
/// Ticks between a leader's heartbeats. TiKV: `raft-heartbeat-ticks`.
pub const HEARTBEAT_TICKS: usize = 2;
/// Interval of a leader's heartbeat to PD. TiKV: `pd-heartbeat-tick-interval`.
pub const PD_HEARTBEAT_MS: u64 = MINUTE;
/// Interval of the check for a missing leader. TiKV: `peer-stale-state-check-interval`.
pub const STALE_CHECK_MS: u64 = 5 * MINUTE;
/// Silence after which a leader reports a member as down. TiKV: `max-peer-down-duration`.
pub const PEER_DOWN_MS: u64 = 10 * MINUTE;
/// The most bytes of entries in one append message. TiKV: `raft-max-size-per-msg`.
const MAX_MESSAGE_BYTES: u64 = 1 << 20;

pub struct PeerFsm {
    pub(super) node: RawNode<PeerStorage>,
    pub(super) id: PeerId,
    pub(super) store: StoreId,
    /// Identifies this instance, so that the timers of an earlier peer of the region are ignored.
    pub(super) serial: u64,
    /// Peers that sent a message before this peer knew them as members. TiKV: `peer_cache`.
    senders: Vec<Peer>,
    /// When this leader last heard from each member. TiKV: `peer_heartbeats`.
    pub(super) last_heard: Vec<(PeerId, Millis)>,
    /// Members not heard from for ten minutes, as last reported. TiKV: `down_peer_ids`.
    pub(super) down_peers: Vec<PeerId>,
    /// Members that need a snapshot. TiKV: `peers_start_pending_time`.
    pub(super) pending_peers: Vec<PeerId>,
    pub(super) hibernation: Hibernation,
    tick_armed: bool,
    pub(super) pd_tick_armed: bool,
    pub(super) ticks: u64,
    /// Since which stale check no message has come from a leader. TiKV: `leader_missing_time`.
    pub(super) leader_missed_since: Option<Millis>,
    pub(super) force_leader: Option<ForceLeader>,
    /// The peer's part in an unsafe recovery plan.
    pub(super) recovery_task: Option<RecoveryTask>,
    pub(super) merging: Merging,
    /// Committed entries that wait for a slow disk, a held applier or a merge's source, each with
    /// the earliest time at which it may be applied.
    pub(super) unapplied: VecDeque<(Millis, Entry)>,
    /// Whether applying an entry has ended the process.
    pub(super) apply_panicked: bool,
    pub(super) pending_requests: PendingRequests,
    /// The latest snapshot that this leader has begun for each member.
    pub(super) snapshot_generations: Vec<SnapshotGeneration>,
    /// The region metadata that came with the latest snapshot, until raft-rs asks to restore it.
    snapshot_region: Option<Arc<Region>>,
    /// Set while a snapshot is on disk but not installed, because the store's applier is held: the
    /// applied index before that snapshot.
    pub(super) applied_before_snapshot: Option<u64>,
    pub(super) size_mib: u64,
    /// Whether it has limited replication to followers with full disks.
    pub(super) is_throttling: bool,
    pub(super) replication: PeerReplication,
    /// The event that made the peer lead, or else created it. Its events name this as their cause.
    pub(super) cause: Option<EventId>,
    /// The cause of the pending change of members, split or merge.
    pub(super) change_cause: Option<EventId>,
}

/// A peer's output, which its store carries out afterwards.
#[derive(Debug, Default)]
pub(crate) struct Outbox {
    pub(crate) messages: Envelopes,
    pub(crate) heartbeats: Vec<RegionHeartbeat>,
    pub(crate) destroyed: Vec<(RegionId, DestroyReason, Option<EventId>)>,
    pub(crate) split_requests: Vec<AskSplit>,
    pub(crate) splits: Vec<SplitOff>,
    /// Merge sources that have to check their targets.
    pub(crate) merge_checks: Vec<RegionId>,
    /// Merge targets that wait for their sources to catch up.
    pub(crate) catch_ups: Vec<RegionId>,
    pub(crate) merged: Vec<MergedSource>,
}

impl PeerFsm {
    /// Starts a peer on what is on disk, and its ticks. TiKV: `peer.rs:new`, `fsm/peer.rs:start`.
    pub(super) fn new(
        store: StoreId,
        id: PeerId,
        storage: PeerStorage,
        size_mib: u64,
        cause: Option<EventId>,
        ctx: &mut Context,
    ) -> PeerFsm {
        let config = Config {
            id: id.0,
            election_tick: ELECTION_TICKS,
            heartbeat_tick: HEARTBEAT_TICKS,
            min_election_tick: ELECTION_TICKS,
            max_election_tick: 2 * ELECTION_TICKS,
            applied: storage.applied,
            max_size_per_msg: MAX_MESSAGE_BYTES,
            max_inflight_msgs: super::disk_full::MAX_INFLIGHT,
            // A leader that does not hear from a majority steps down, and a peer that was cut off
            // asks before it campaigns, so that it does not depose a healthy leader when it
            // returns.
            check_quorum: true,
            pre_vote: true,
            // Followers learn of a commit with the next message instead of one of its own.
            skip_bcast_commit: true,
            ..Default::default()
        };
        let node = RawNode::new(&config, storage, &Logger::root(Discard, slog::o!()))
            .expect("the configuration is valid");

        let mut peer = PeerFsm {
            node,
            id,
            store,
            serial: ctx.queue.next_serial(),
            senders: Vec::new(),
            last_heard: Vec::new(),
            down_peers: Vec::new(),
            pending_peers: Vec::new(),
            hibernation: Hibernation::default(),
            tick_armed: false,
            pd_tick_armed: false,
            ticks: 0,
            leader_missed_since: Some(ctx.now),
            force_leader: None,
            recovery_task: None,
            merging: Merging::default(),
            unapplied: VecDeque::new(),
            pending_requests: PendingRequests::default(),
            snapshot_generations: Vec::new(),
            snapshot_region: None,
            apply_panicked: false,
            applied_before_snapshot: None,
            size_mib,
            is_throttling: false,
            replication: PeerReplication::default(),
            cause,
            change_cause: None,
        };
        peer.draw_election_timeout(ctx);

        // A sole member need not wait for an election timeout. TiKV: `peer.rs:new`.
        if let [only] = peer.region().peers[..]
            && only.id == id
        {
            peer.with_raft(ctx, |node| node.campaign().expect("MsgHup is never refused"));
        }
        // A merge that the last process had prepared goes on. TiKV: `fsm/peer.rs:on_check_merge`.
        if peer.merge_state().is_some() {
            peer.arm_merge_check(ctx);
        }

        // Random offsets keep the peers of a store from ticking at the same instant.
        let tick_offset_ms = ctx.prng.between(1, TICK_MS);
        peer.tick_armed = true;
        ctx.schedule(tick_offset_ms, Scheduled::PeerTick(peer.timer()));
        let stale_check_offset_ms = ctx.prng.between(1, STALE_CHECK_MS);
        ctx.schedule(stale_check_offset_ms, Scheduled::StaleTick(peer.timer()));
        peer
    }

    /// This peer, with its role in the applied region; a learner if the region does not list it.
    pub(crate) fn as_member(&self) -> Peer {
        let learner = Peer { id: self.id, store: self.store, role: PeerRole::Learner };
        self.region().peer(self.id).unwrap_or(learner)
    }

    pub(super) fn timer(&self) -> PeerTimer {
        PeerTimer { store: self.store, region: self.region_id(), serial: self.serial }
    }

    /// The peer's hard state, log position, merge, epoch and role, for the run's fingerprint. The
    /// shifts only mix two values into one word.
    pub(super) fn digest(&self) -> [u64; 10] {
        [
            self.id.0,
            self.term(),
            self.node.raft.vote,
            self.node.raft.leader_id,
            self.last_index(),
            self.commit_index(),
            self.applied_index(),
            self.region().epoch.version,
            self.merge_state().map_or(0, |state| state.commit << 20 ^ state.target.id.0),
            self.region().epoch.conf_ver << 8 | self.raft_role() as u64,
        ]
    }

    /// Runs `f` on the peer, continues any waiting demotion, and returns the outbox.
    pub(super) fn run_step(
        &mut self,
        ctx: &mut Context,
        f: impl FnOnce(&mut PeerFsm, &mut Context, &mut Outbox),
    ) -> Outbox {
        let mut out = Outbox::default();
        f(self, ctx, &mut out);
        self.advance_demotion(ctx, &mut out);
        out
    }

    /// Runs `f` on the raft-rs node, and keeps the election timeout deterministic. raft-rs draws a
    /// new one from the machine's entropy when term, role or leader change; this replaces it with
    /// one drawn from the run's seed.
    pub(super) fn with_raft<R>(
        &mut self,
        ctx: &mut Context,
        f: impl FnOnce(&mut RawNode<PeerStorage>) -> R,
    ) -> R {
        let state =
            |node: &RawNode<PeerStorage>| (node.raft.term, node.raft.state, node.raft.leader_id);
        let before = state(&self.node);
        let timeout = self.node.raft.randomized_election_timeout();
        let result = f(&mut self.node);
        if state(&self.node) == before {
            // raft-rs may have drawn a new timeout even so, when a follower becomes a follower of
            // the same leader again. Restore the old one.
            self.node.raft.set_randomized_election_timeout(timeout);
        } else {
            self.draw_election_timeout(ctx);
        }
        result
    }

    fn draw_election_timeout(&mut self, ctx: &mut Context) {
        let ticks = ctx.prng.between(ELECTION_TICKS as u64, 2 * ELECTION_TICKS as u64 - 1);
        self.node.raft.set_randomized_election_timeout(ticks as usize);
    }

    /// Stands for election at once, as a new region's first peer does.
    pub(crate) fn campaign(&mut self, ctx: &mut Context, out: &mut Outbox) {
        self.start_election(ctx);
        self.handle_ready(ctx, out);
    }

    /// Makes raft-rs stand for election, unless the peer is still applying a snapshot.
    pub(super) fn start_election(&mut self, ctx: &mut Context) {
        if !self.is_applying_snapshot() {
            self.with_raft(ctx, |node| node.campaign().expect("MsgHup is never refused"));
        }
    }

    /// Schedules the next Raft tick, unless one is pending.
    pub(super) fn arm_tick(&mut self, ctx: &mut Context) {
        if !self.tick_armed {
            self.tick_armed = true;
            ctx.schedule(TICK_MS, Scheduled::PeerTick(self.timer()));
        }
    }

    pub(super) fn arm_pd_tick(&mut self, ctx: &mut Context) {
        if !self.pd_tick_armed {
            self.pd_tick_armed = true;
            ctx.schedule(PD_HEARTBEAT_MS, Scheduled::PdHeartbeatTick(self.timer()));
        }
    }

    /// The raft-base-tick. TiKV: `fsm/peer.rs:on_raft_base_tick`.
    pub(super) fn on_tick(&mut self, ctx: &mut Context, out: &mut Outbox) {
        self.tick_armed = false;
        // A hibernated region costs nothing: TiKV does not tick it.
        if self.sleeps_through_tick(ctx) {
            return;
        }
        if self.is_applying_snapshot() {
            // The missed ticks are discarded: the peer must not campaign yet.
            self.hibernation.take_missing_ticks();
            return self.arm_tick(ctx);
        }

        // Force leader goes first: it has to count its votes before the tick of raft-rs ends the
        // election and discards them.
        self.check_force_leader(ctx, out);
        // A follower that has just woken also makes up for the ticks that it slept through.
        let missed = self.hibernation.take_missing_ticks();
        self.tick_raft(missed + 1, ctx);
        self.ticks += 1;
        self.maybe_compact_log(ctx);
        self.expire_requests(ctx);
        self.handle_ready(ctx, out);
        self.after_tick(ctx, out);
    }

    /// Whether a snapshot is on disk, but the applier has not come to it. Until then the peer does
    /// not stand for election: raft-rs would look for entries before the snapshot.
    /// TiKV: `fsm/peer.rs:on_raft_base_tick`.
    fn is_applying_snapshot(&self) -> bool {
        self.applied_before_snapshot.is_some()
    }

    fn tick_raft(&mut self, ticks: u64, ctx: &mut Context) {
        for _ in 0..ticks {
            self.with_raft(ctx, |node| node.tick());
        }
    }

    /// Handles a message from another peer of the region. TiKV: `fsm/peer.rs:on_raft_message`.
    pub(super) fn on_message(
        &mut self,
        envelope: Box<Envelope>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        let from = envelope.from;
        // A peer without a cause of its own adopts the sender's, so that its events have one.
        if self.cause.is_none() {
            self.cause = envelope.cause;
        }
        // Any message shows that the sender is alive, and where to answer it.
        self.remember_sender(from, ctx.now);

        match envelope.body {
            MessageBody::Raft(message) => self.on_raft_message(message, ctx),
            MessageBody::Snapshot(message, region, size_mib) => {
                // raft-rs's snapshot has no key range: keep the region until it is restored.
                self.snapshot_region = Some(region);
                self.size_mib = size_mib;
                self.on_raft_message(message, ctx);
            }
            MessageBody::HibernateRequest => self.on_hibernate_request(from, out),
            MessageBody::HibernateResponse => self.hibernation.agree(from.id),
            MessageBody::WantRollback(commit) => self.on_want_rollback(from.id, commit),
            MessageBody::CheckStalePeer | MessageBody::Gc | MessageBody::MergedInto(_) => {
                unreachable!("the store answers membership questions")
            }
        }
        self.handle_ready(ctx, out);
        self.note_catch_up(from.id, ctx, out);
    }

    /// Passes a Raft message to raft-rs, or crashes the store where raft-rs would panic.
    fn on_raft_message(&mut self, message: Message, ctx: &mut Context) {
        if let Some(contradiction) = self.log_conflict_error(&message) {
            return self.panic(&contradiction, ctx);
        }
        // `MsgTimeoutNow` asks the peer to stand for election at once, which it cannot before its
        // snapshot is installed.
        let is_timeout_now = message.get_msg_type() == MessageType::MsgTimeoutNow;
        if is_timeout_now && self.is_applying_snapshot() {
            return;
        }

        self.wake_for_message(&message, ctx);
        // The region evidently has a leader, so the stale check starts counting anew.
        if self.is_leader() || self.leader_id() == Some(PeerId(message.from)) {
            self.leader_missed_since = None;
        }
        let accepted = self.with_raft(ctx, |node| node.step(message));
        // raft-rs refuses only answers from peers it does not know; TiKV drops them as well.
        drop(accepted);
    }

    /// Crashes the store's process with a raft-rs panic, which names the peer and the region.
    pub(crate) fn panic(&self, error: &str, ctx: &mut Context) {
        let (id, region) = (self.id, self.region_id());
        self.end_process(format!("{error}, raft_id: {id}, region_id: {region}"), ctx);
    }

    /// Ends the store's process with a panic message.
    pub(super) fn end_process(&self, message: String, ctx: &mut Context) {
        let (store, region) = (self.store, self.region_id());
        ctx.emit(EventKind::StorePanicked { store, region, message }, self.cause);
        ctx.panicked.push(store);
    }

    /// The error with which raft-rs panics if a leader contradicts what is committed here. This
    /// happens to stores that come back after a recovery has replaced them. raft-rs: `raft_log.rs`,
    /// `commit_to` and `maybe_append`.
    fn log_conflict_error(&self, message: &Message) -> Option<String> {
        // raft-rs ignores the contents of a message from an earlier term.
        if message.term < self.term() {
            return None;
        }
        #[expect(
            clippy::wildcard_enum_match_arm,
            reason = "raft-rs's enum, of which few concern this"
        )]
        match message.get_msg_type() {
            // A heartbeat must not commit an entry that this peer does not have.
            MessageType::MsgHeartbeat => {
                let commit = message.commit;
                let last = self.last_index();
                (commit > last)
                    .then(|| format!("to_commit {commit} is out of range [last_index {last}]"))
            }
            // An append must not overwrite a committed entry with one of another term.
            MessageType::MsgAppend => {
                let log = &self.node.raft.raft_log;
                let committed = log.committed;
                let log_matches = |index, term| log.term(index).is_ok_and(|known| known == term);
                let conflict = message.get_entries().iter().find(|entry| {
                    (self.first_index()..=committed).contains(&entry.index)
                        && !log_matches(entry.index, entry.term)
                })?;
                // If the entry before the new ones does not match, raft-rs rejects the message
                // without looking at them, and does not panic.
                log_matches(message.index, message.log_term).then(|| {
                    format!("entry {} conflict with committed entry {committed}", conflict.index)
                })
            }
            _ => None,
        }
    }

    /// Notes when a leader last heard from `from`, and the store of a sender that is no member yet.
    fn remember_sender(&mut self, from: Peer, now: Millis) {
        if self.is_leader() {
            match self.last_heard.iter_mut().find(|(id, _)| *id == from.id) {
                Some((_, heard_at)) => *heard_at = now,
                None => self.last_heard.push((from.id, now)),
            }
        }
        let is_member = self.region().peer(from.id).is_some();
        if !is_member && !self.senders.iter().any(|sender| sender.id == from.id) {
            self.senders.push(from);
        }
    }

    /// Processes raft-rs's output. raft-rs has no IO of its own: it hands out a `Ready` with
    /// messages to send, entries to write and entries to apply, and has to be told when each is
    /// done. TiKV: `peer.rs:handle_raft_ready_append`, `on_persist_ready`.
    pub(super) fn handle_ready(&mut self, ctx: &mut Context, out: &mut Outbox) {
        self.throttle_full_followers(&ctx.disks);
        while self.node.has_ready() {
            let was_leader = self.hibernation.was_leader;
            let mut ready = self.node.ready();
            // Only a leader has messages here. New entries go to the followers while the leader
            // still writes them: its own disk is one vote of the quorum like any other.
            self.send_messages(ready.take_messages(), ctx.now, out);

            if !ready.snapshot().is_empty() {
                self.restore_snapshot(ready.snapshot(), ctx);
            }
            // 0 if there is no snapshot.
            let snapshot_index = ready.snapshot().get_metadata().index;

            // The entries and the hard state (term, vote, commit index) are written before any
            // answer leaves. A peer that forgot its vote in a restart could vote twice in one term.
            self.persist(&ready, ctx);

            // Committed entries are those that a quorum has written. They are taken here and
            // applied last.
            let mut committed = ready.take_committed_entries();
            self.on_read_states(ready.take_read_states());
            // Votes and `MsgAppendResponse` promise that something is on disk, so they wait for the
            // write. `advance_append` then says that it is done: a leader counts its own copy only
            // now, and may commit more.
            let persisted = ready.take_persisted_messages();
            let mut light = self.node.advance_append(ready);
            self.send_after_persist(persisted, ctx, out);
            self.send_after_persist(light.take_messages(), ctx, out);
            if let Some(commit) = light.commit_index() {
                self.node.mut_store().hard_state.commit = commit;
            }
            committed.extend(light.take_committed_entries());

            // Handle a change of role before applying: only a leader announces what it applies, and
            // a deposed one has to fail its waiting clients. TiKV: `peer.rs:on_role_changed`.
            if was_leader != self.is_leader() {
                self.on_role_changed(ctx, out);
            }
            if snapshot_index > 0 && !self.is_applying_snapshot() {
                self.on_snapshot_installed(snapshot_index, ctx);
            }
            self.apply(committed, ctx, out);
            self.answer_reads(ctx);
        }
    }

    /// Writes the new log entries and the hard state of a `Ready` to the peer's storage.
    fn persist(&mut self, ready: &raft::Ready, ctx: &mut Context) {
        if let Some(first) = ready.entries().first() {
            let replaced = self.node.store().entries_from(first.index);
            let writes = replaced.filter(|entry| super::proposal::is_write(entry)).count();
            if writes > 0 {
                ctx.client_stats.record_discarded((self.region_id(), self.store), ctx.now, writes);
            }
        }

        self.node.mut_store().append(ready.entries());
        let disk_ms = ctx.machines.disk_delay_ms(self.store);
        if disk_ms > 0 && !ready.entries().is_empty() {
            ctx.meters.record_duration(DurationMetric::Append(self.store), disk_ms);
        }
        if let Some(hard_state) = ready.hs() {
            let before = self.node.store().hard_state.commit;
            ctx.checker.check_commit(self.region_id(), self.store, before, hard_state.commit);
            self.node.mut_store().hard_state = hard_state.clone();
        }
    }

    /// Replaces the peer's data, log and members by a snapshot's. A merge in progress and the
    /// committed entries that were still to be applied are dropped with the old log.
    fn restore_snapshot(&mut self, snapshot: &raft::eraftpb::Snapshot, ctx: &mut Context) {
        let region = self.snapshot_region.take().expect("a snapshot comes with its region");
        // While the applier is held, the peer goes on reporting its old applied index.
        if ctx.machines.is_apply_paused(self.store) {
            self.applied_before_snapshot.get_or_insert(self.node.store().applied);
        }

        self.node.mut_store().restore(snapshot, region);
        self.merging = Merging::default();
        self.unapplied.clear();
        // raft-rs forgets DR Auto-Sync's commit groups when it restores a snapshot.
        self.assign_commit_groups(ctx);
    }

    /// Sends messages that must wait for the log write: at once, or after a slow disk's delay.
    fn send_after_persist(&mut self, messages: Vec<Message>, ctx: &mut Context, out: &mut Outbox) {
        let disk_ms = ctx.machines.disk_delay_ms(self.store);
        if disk_ms == 0 || messages.is_empty() {
            return self.send_messages(messages, ctx.now, out);
        }
        let mut delayed = Outbox::default();
        self.send_messages(messages, ctx.now, &mut delayed);
        ctx.schedule(disk_ms, Scheduled::Written(self.timer(), delayed.messages));
    }

    /// The applier has installed the snapshot: the peer has its data and members. TiKV:
    /// `peer.rs:on_persist_snapshot`.
    pub(super) fn on_snapshot_installed(&mut self, index: u64, ctx: &mut Context) {
        self.node.advance_apply_to(index);
        let (region, store) = (self.region_id(), self.store);
        ctx.checker.check_epoch(region, store, self.id, self.region().epoch);
        ctx.emit(EventKind::SnapshotApplied { region, store, index }, self.cause);
    }

    /// Handles the peer's gaining or losing the leadership. TiKV: `peer.rs:on_role_changed`.
    fn on_role_changed(&mut self, ctx: &mut Context, out: &mut Outbox) {
        self.hibernation.was_leader = self.is_leader();
        if self.is_leader() {
            self.handle_elected(ctx, out);
        } else {
            self.handle_stepped_down(ctx);
        }
    }

    /// Takes up the leadership: announces it, and reports the region to PD.
    fn handle_elected(&mut self, ctx: &mut Context, out: &mut Outbox) {
        // A new leader knows nothing of silent and lagging members, so a dead member counts as down
        // only ten minutes after this election.
        self.last_heard.clear();
        self.down_peers.clear();
        self.pending_peers.clear();

        // The election's cause is the region's last change of leader. For its first leader, it is
        // the event that created the peer.
        let region = self.region_id();
        let term = self.term();
        let last_leader_event = ctx.events.latest(EventSubject::Leader(region));
        let kind = EventKind::BecameLeader { region, peer: self.as_member(), term };
        let cause = ctx.emit(kind, last_leader_event.or(self.cause));
        self.cause = Some(cause);

        // Check that the new leader has every acknowledged write. A force leader may lack some,
        // which are then reported as lost.
        let forced = self.force_leader.is_some();
        let log = self.node.store();
        let term_at = |index| log.term_at(index);
        ctx.checker.check_new_leader(region, term, self.id, self.last_index(), term_at, forced);
        ctx.report_losses(region, cause);

        self.wake(ctx);
        // PD learns of a new leader only from the leader itself, so report at once.
        self.heartbeat_pd(ctx, out);
    }

    /// Gives up the leadership: announces that, and fails the requests of waiting clients.
    fn handle_stepped_down(&mut self, ctx: &mut Context) {
        let region = self.region_id();
        let last_leader_event = ctx.events.latest(EventSubject::Leader(region));
        let kind =
            EventKind::SteppedDown { region, peer: self.id, store: self.store, term: self.term() };
        self.cause = Some(ctx.emit(kind, last_leader_event));
        self.on_force_leader_deposed();
        // Another leader decides now whether the writes that are under way are ever committed.
        self.fail_requests(RequestOutcome::StaleCommand, ctx);
        self.wake(ctx);
    }

    /// Puts raft-rs's messages into the outbox, stably sorted by receiver: raft-rs broadcasts in
    /// the order of a hash map, which differs between 32-bit and 64-bit targets.
    fn send_messages(&mut self, messages: Vec<Message>, now: Millis, out: &mut Outbox) {
        let first_new = out.messages.len();
        for message in messages {
            let to = PeerId(message.to);
            // Without a known store the message cannot be addressed. Raft tolerates the loss.
            let Some(to) = self.find_peer(to) else { continue };
            let body = if message.get_msg_type() == MessageType::MsgSnapshot {
                self.note_snapshot_generation(to, now);
                MessageBody::Snapshot(message, self.region().clone(), self.size_mib)
            } else {
                MessageBody::Raft(message)
            };
            self.send(to, body, out);
        }
        // Sort the boxed envelopes, which are cheaper to move than the messages.
        out.messages[first_new..].sort_by_key(|envelope| envelope.to.id);
    }

    /// Puts a message into the outbox. One that may create its receiver carries the region's range,
    /// so that the receiving store can check for overlaps.
    pub(super) fn send(&self, to: Peer, body: MessageBody, out: &mut Outbox) {
        let may_create = self.is_initialized() && is_initial_message(&body);
        out.messages.push(Box::new(Envelope {
            region: self.region_id(),
            from: self.as_member(),
            to,
            epoch: self.region().epoch,
            range: may_create.then(|| self.region().clone()),
            body,
            cause: self.cause,
            sender_incarnation: None,
            recorded_as: None,
        }));
    }

    /// Looks up a peer among the members, or else among the senders of earlier messages.
    pub(super) fn find_peer(&self, id: PeerId) -> Option<Peer> {
        let sender = || self.senders.iter().copied().find(|sender| sender.id == id);
        self.region().peer(id).or_else(sender)
    }

    /// Tells raft-rs that a message to `to` was dropped; `snapshot` says whether it was a snapshot.
    pub(super) fn on_undelivered(
        &mut self,
        to: PeerId,
        snapshot: bool,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        self.with_raft(ctx, |node| node.report_unreachable(to.0));
        if snapshot {
            self.with_raft(ctx, |node| node.report_snapshot(to.0, raft::SnapshotStatus::Failure));
        }
        self.handle_ready(ctx, out);
    }

    /// Tells raft-rs whether its snapshot reached `to`.
    pub(super) fn on_snapshot_sent(
        &mut self,
        to: PeerId,
        delivered: bool,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        let status =
            if delivered { raft::SnapshotStatus::Finish } else { raft::SnapshotStatus::Failure };
        self.with_raft(ctx, |node| node.report_snapshot(to.0, status));
        self.handle_ready(ctx, out);
    }

    /// The peer's persistent state, which outlives the process.
    pub(super) fn into_storage(mut self) -> PeerStorage {
        let region = self.region_id();
        std::mem::replace(self.node.mut_store(), PeerStorage::uninitialized(region))
    }
}

impl std::fmt::Debug for PeerFsm {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "peer {} of region {} on store {}", self.id, self.region_id(), self.store)
    }
}
