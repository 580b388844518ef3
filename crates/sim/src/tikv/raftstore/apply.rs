//! Applying a region's log, and proposing changes of membership. TiKV: `fsm/apply.rs`.
//!
//! Two injected faults delay applying: a slow disk, and a held applier, which pauses a store's
//! apply thread. Committed entries wait in `unapplied` meanwhile.
//!
//! A *force leader* is a peer that PD's unsafe recovery has made leader without a quorum. A `cause`
//! is the earlier event that a new event names as its reason.

use std::sync::Arc;

use protobuf::Message as _;
use raft::Changer;
use raft::eraftpb::{ConfChangeV2, Entry, EntryType};

use super::membership::{is_proposable, loses_responsive_majority, region_after_changes};
use super::peer::{Outbox, PeerFsm};
use super::proposal::{Proposal, conf_change, decode_changes, encode_changes};
use crate::base::ids::{EventId, SECOND};
use crate::base::region::{PeerRole, Region};
use crate::base::release::VoterChangeCheck;
use crate::base::sorted::StableSort;
use crate::proto::event::{DestroyReason, EventKind};
use crate::proto::message::{PeerChange, ScheduleRequest, ScheduleStep};
use crate::proto::recorded::DropReason;
use crate::runtime::context::Context;
use crate::runtime::event_queue::Scheduled;
use crate::runtime::meters::DurationMetric;

/// A voter that its leader has not heard from for longer counts as silent in a change of members:
/// twice the longest election timeout. TiKV: `slow_voter_threshold`.
const SILENT_VOTER_MS: u64 = 40 * SECOND;

impl PeerFsm {
    /// Applies committed entries in order: at once, unless the disk is slow or the applier is held.
    pub(super) fn apply(&mut self, entries: Vec<Entry>, ctx: &mut Context, out: &mut Outbox) {
        let disk_ms = ctx.machines.disk_delay_ms(self.store());
        let is_delayed = disk_ms > 0 || ctx.machines.is_apply_paused(self.store());
        let has_entries = !entries.is_empty();
        if has_entries && disk_ms > 0 {
            ctx.meters.record_duration(DurationMetric::Apply(self.store()), disk_ms);
        }

        // Entries always go through the queue, so that they cannot overtake delayed ones.
        let due = ctx.now.after(disk_ms);
        self.unapplied.extend(entries.into_iter().map(|entry| (due, entry)));
        if !is_delayed {
            self.apply_due(ctx, out);
        } else if has_entries {
            ctx.schedule(disk_ms, Scheduled::ApplyDue(self.timer()));
        }
    }

    /// Applies the delayed entries that are due, unless the applier is held.
    pub(crate) fn apply_delayed(&mut self, ctx: &mut Context, out: &mut Outbox) {
        if ctx.machines.is_apply_paused(self.store()) {
            return;
        }
        self.apply_due(ctx, out);
        self.answer_reads(ctx);
        self.handle_ready(ctx, out);
    }

    /// Applies the queued entries whose delay has passed. It stops at a CommitMerge whose source
    /// region is not ready yet on this store. TiKV: `fsm/apply.rs:handle_raft_committed_entries`.
    fn apply_due(&mut self, ctx: &mut Context, out: &mut Outbox) {
        // A snapshot that arrived while applying was paused precedes all queued entries, so it is
        // installed first.
        if self.applied_before_snapshot.take().is_some() {
            self.on_snapshot_installed(self.node.store().applied, ctx);
        }

        let now = ctx.now;
        // Nothing more is applied after a panic, or while a CommitMerge waits for its source.
        while !self.apply_panicked
            && self.merging.pending_commit.is_none()
            && let Some((_, entry)) = self.unapplied.pop_front_if(|(due, _)| *due <= now)
        {
            // A snapshot installed in the meantime already covers this entry.
            if entry.index <= self.applied_index() {
                continue;
            }
            // A CommitMerge whose source is not ready goes back to the head of the queue.
            if !self.is_applicable(&entry, out) {
                return self.unapplied.push_front((now, entry));
            }

            ctx.checker.check_applied(self.region_id(), entry.index, entry.term);
            self.node.mut_store().applied = entry.index;
            self.node.advance_apply_to(entry.index);
            // The client is answered when the leader has applied its write, not when it is
            // committed.
            self.acknowledge(entry.index, entry.term, ctx);
            match entry.get_entry_type() {
                EntryType::EntryNormal => self.apply_normal(&entry, ctx, out),
                EntryType::EntryConfChange | EntryType::EntryConfChangeV2 => {
                    self.apply_conf_change(&entry, ctx, out);
                }
            }
        }
    }

    /// Applies an entry of the region's data, or an admin command. TiKV:
    /// `fsm/apply.rs:{exec_write_cmd, exec_admin_cmd}`.
    fn apply_normal(&mut self, entry: &Entry, ctx: &mut Context, out: &mut Outbox) {
        match Proposal::decode(&entry.data) {
            Proposal::Write(table) => {
                self.node.mut_store().rows.insert(table);
                // The leader has just answered the client, so this write must never be lost.
                if self.is_leader() {
                    ctx.checker.record_acknowledged(self.region_id(), entry.index, entry.term);
                }
            }
            Proposal::Empty => {}
            // Between PrepareMerge and CommitMerge the log is kept: the target still has to read
            // from it what the source has committed. TiKV: `fsm/apply.rs:exec_compact_log`.
            Proposal::CompactLog(_) if self.merge_state().is_some() => {}
            Proposal::CompactLog(index) => self.node.mut_store().compact(index),
            Proposal::Split(split) => self.apply_split(&split, ctx, out),
            Proposal::PrepareMerge(merge) => self.apply_prepare_merge(merge, ctx, out),
            Proposal::CommitMerge(merge) => self.apply_commit_merge(&merge, ctx, out),
            Proposal::RollbackMerge(merge) => self.apply_rollback_merge(merge, ctx, out),
        }
    }

    /// Applies a change of members both to raft-rs, which counts the quorum, and to the region,
    /// whose epoch other nodes compare. TiKV: `fsm/apply.rs:{exec_change_peer,
    /// exec_change_peer_v2}`, `fsm/peer.rs:on_ready_change_peer`.
    fn apply_conf_change(&mut self, entry: &Entry, ctx: &mut Context, out: &mut Outbox) {
        let mut conf_change = ConfChangeV2::default();
        conf_change.merge_from_bytes(&entry.data).expect("the log holds what was proposed");
        let (conf_ver, changes) = decode_changes(&entry.context);
        // The members have changed since this was proposed. TiKV checks the epoch when it applies,
        // too, and tells raft-rs that the change was aborted.
        if conf_ver != self.region().epoch.conf_ver {
            return;
        }

        let before = self.region().clone();
        // The leader has checked the change against its own member list, but `tikv-ctl
        // remove-fail-stores` may have left a different list on this peer. TiKV then panics, in one
        // of two places. First, `apply_leave_joint` panics if there is no joint state to leave, and
        // the entry does not count as applied.
        let leaves_joint_state = changes.is_empty();
        if leaves_joint_state && !before.in_joint_state() {
            self.node.mut_store().applied = entry.index - 1;
            return self.panic_in_apply("can't leave a non-joint config", ctx);
        }

        let region = Arc::new(region_after_changes(&before, &changes));
        ctx.checker.check_conf_change(self.store(), &before, &region, &changes);
        self.node.mut_store().region = region.clone();
        // Second, `on_ready_change_peer` panics if raft-rs rejects the change. By then the new
        // Region has been written.
        if self.with_raft(ctx, |node| node.apply_conf_change(&conf_change)).is_err() {
            return self.panic_in_apply("internal error: entered unreachable code", ctx);
        }
        ctx.checker.check_epoch(region.id, self.store(), self.id(), region.epoch);

        // A removed peer that applies its own removal destroys itself. One that the entry does not
        // reach finds out by its stale check.
        if region.peer(self.id()).is_none() {
            let cause = ctx.events.latest(crate::proto::event::EventSubject::Members(region.id));
            out.destroyed.push((region.id, DestroyReason::Removed, cause));
            return;
        }

        self.assign_commit_groups(ctx);
        // Only the leader reports a change, and at once: PD's operator waits for it to send the
        // next step.
        if self.is_leader() {
            let cause = self.change_cause.take().or(self.cause);
            ctx.emit(EventKind::MembershipChanged { region, before, changes }, cause);
            self.wake(ctx);
            self.heartbeat_pd(ctx, out);
        }
    }

    /// Crashes the store's process, and keeps later entries from being applied before it stops.
    fn panic_in_apply(&mut self, message: &str, ctx: &mut Context) {
        self.apply_panicked = true;
        self.end_process(message.to_owned(), ctx);
    }

    /// Proposes a change of membership, if TiKV would. Returns whether it did.
    ///
    /// Outside force leader a change is refused that would leave too few voters with the log.
    /// TiKV: `peer.rs:propose_conf_change`, `util.rs:check_conf_change`.
    pub(super) fn propose_change(
        &mut self,
        changes: &[PeerChange],
        cause: Option<EventId>,
        ctx: &mut Context,
    ) -> bool {
        // Only one change of members or range may be under way at a time.
        let is_busy = || {
            self.node.raft.has_pending_conf()
                || self.awaits_new_epoch()
                || self.merge_state().is_some()
        };
        if !self.is_leader() || is_busy() {
            return false;
        }
        let deposes_leader = |change: &PeerChange| self.deposes_leader(change, changes);
        if !is_proposable(self.region(), changes) || changes.iter().any(deposes_leader) {
            return false;
        }
        if self.refuses_for_silent_voters(changes, ctx) {
            return false;
        }
        if self.force_leader.is_none() && !self.keeps_quorum(changes) {
            return false;
        }

        let context = encode_changes(self.region().epoch.conf_ver, changes);
        let conf_change = conf_change(changes);
        if !self.raft_accepts(&conf_change) {
            return false;
        }
        self.wake(ctx);
        let proposed = self.with_raft(ctx, |node| node.propose_conf_change(context, conf_change));
        if proposed.is_ok() {
            self.change_cause = cause;
        }
        proposed.is_ok()
    }

    /// Whether `change`, one of `all_changes`, would take this leader's vote away in a way that is
    /// not allowed. A leader may not remove itself, and may demote itself only through a joint
    /// configuration, that is, together with other changes.
    fn deposes_leader(&self, change: &PeerChange, all_changes: &[PeerChange]) -> bool {
        if change.peer().id != self.id() {
            return false;
        }
        match change {
            PeerChange::AddVoter(_) => false,
            PeerChange::AddLearner(_) => all_changes.len() == 1,
            PeerChange::Remove(_) => true,
        }
    }

    /// Whether this release refuses `changes` because too few of the voters would be responsive.
    fn refuses_for_silent_voters(&self, changes: &[PeerChange], ctx: &Context) -> bool {
        let is_silent = |peer| {
            let heard = self.last_heard.iter().find(|(id, _)| *id == peer);
            peer != self.id() && heard.is_some_and(|(_, at)| ctx.now.since(*at) > SILENT_VOTER_MS)
        };
        loses_responsive_majority(self.region(), changes, is_silent)
            && ctx.behaviors.is(VoterChangeCheck::HeartbeatsToo)
    }

    /// Whether raft-rs can apply the change to its configuration. It refuses to remove all voters.
    fn raft_accepts(&self, conf_change: &ConfChangeV2) -> bool {
        let mut changer = Changer::new(self.node.raft.prs());
        let changes = conf_change.get_changes();
        match conf_change.enter_joint() {
            // The three kinds: entering a joint configuration, leaving it, and a single change.
            Some(auto_leave) => changer.enter_joint(auto_leave, changes).is_ok(),
            None if conf_change.leave_joint() => changer.leave_joint().is_ok(),
            None => changer.simple(changes).is_ok(),
        }
    }

    /// Whether a majority of the voters after `changes` can follow the log without a snapshot.
    fn keeps_quorum(&self, changes: &[PeerChange]) -> bool {
        let members = &self.region().peers;
        if members.iter().filter(|peer| peer.role != PeerRole::Learner).count() == 1 {
            // It is always safe to change a region of one voter.
            return true;
        }

        // Collect how far each future voter's log reaches. A new member has no log yet.
        let after: Region = region_after_changes(self.region(), changes);
        let mut matched: Vec<u64> = after
            .peers
            .iter()
            .filter(|peer| matches!(peer.role, PeerRole::Voter | PeerRole::IncomingVoter))
            .map(|peer| self.node.raft.prs().get(peer.id.0).map_or(0, |progress| progress.matched))
            .collect();
        matched.stable_sort();

        // A member can follow the log if the entries that it lacks are not yet compacted. It is
        // enough to check the slowest of the fastest majority: of five voters, the third fastest.
        let majority = matched.len() / 2 + 1;
        let Some(slowest_of_majority) = matched.len().checked_sub(majority) else {
            return false;
        };
        matched[slowest_of_majority] >= self.node.store().truncated_index
    }

    /// Carries out a step of a PD operator, which arrives with the response to a region heartbeat.
    /// TiKV: `worker/pd.rs:schedule_heartbeat_receiver`.
    pub(super) fn on_schedule(
        &mut self,
        schedule: &ScheduleRequest,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        // PD decided by the epoch of the last heartbeat. If the region has changed since, TiKV
        // refuses the request with EpochNotMatch, and PD decides again.
        if !self.is_leader() || schedule.epoch != self.region().epoch {
            return ctx.record_discard(DropReason::OutdatedOrder);
        }

        let cause = Some(schedule.cause);
        match &schedule.step {
            ScheduleStep::ChangePeer(change) => {
                self.propose_change(&[*change], cause, ctx);
            }
            ScheduleStep::ChangePeerV2(changes) => {
                self.propose_change(changes, cause, ctx);
            }
            ScheduleStep::TransferLeader(to) if self.force_leader.is_none() => {
                self.transfer_leader(*to, ctx);
            }
            // A force leader takes few commands, so that little can disturb the recovery. TiKV:
            // `fsm/peer.rs:pre_propose_raft_command`.
            ScheduleStep::TransferLeader(_) => {}
            ScheduleStep::Merge(target) => self.propose_prepare_merge(target, cause, ctx),
            ScheduleStep::Split(keys) => {
                self.ask_split(keys.clone(), cause, ctx, out);
            }
        }
        self.handle_ready(ctx, out);
    }
}
