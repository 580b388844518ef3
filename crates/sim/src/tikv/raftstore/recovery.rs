//! TiKV's side of unsafe recovery: a store carries out PD's plan, waits until everything is
//! applied, and reports. TiKV: `unsafe_recovery.rs`, `worker/pd.rs`.
//!
//! TiKV counts references to a "syncer" to know when all peers are done. Here the store keeps the
//! set of regions whose peers are still busy.
//!
//! A *force leader* is a peer that PD's unsafe recovery has made leader without a quorum. To
//! *demote* a failed voter is to make it a learner. A `cause` is the earlier event that a new event
//! names as its reason.

use crate::base::sorted::SortedSet;

use super::Store;
use super::peer::{Outbox, PeerFsm};
use crate::base::ids::{EventId, Millis, RegionId};
use crate::base::region::{Peer, PeerRole, Region};
use crate::base::release::{LearnersOnDemotion, ResidualJoint};
use crate::proto::decision::{Choice, DecisionSubject};
use crate::proto::event::{EventKind, EventSubject};
use crate::proto::message::{
    PeerChange, PeerReport, RecoveryPlan, StoreHeartbeat, StoreHeartbeatResponse, StoreReport,
};
use crate::proto::recorded::DropReason;
use crate::runtime::context::Context;
use crate::runtime::event_queue::Scheduled;

/// A plan that a store is carrying out.
#[derive(Debug)]
pub(super) struct PlanExecution {
    step: u64,
    phase: PlanPhase,
    /// Regions whose peers may not be done with the phase.
    pending: SortedSet<RegionId>,
    /// When the plan came, or when waiting for apply began.
    since: Millis,
    /// A peer has taken too long: no report will be sent, and a new plan may come.
    aborted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PlanPhase {
    /// Force leaders are being entered.
    EnterForceLeader,
    /// Peers are being created, destroyed and demoted.
    Execute,
    /// Peers apply their outstanding entries; afterwards force leaders may have to exit.
    WaitApply { exit_force_leader: bool },
}

/// A peer's task for a plan. TiKV: `UnsafeRecoveryState`.
#[derive(Clone, Debug)]
pub(super) enum RecoveryTask {
    /// A conf change is in flight, and done when index `target` is applied. With `after_exit` it
    /// leaves an older joint state, and `failed` are demoted next; otherwise it is the demotion.
    Demote { failed: Vec<Peer>, target: u64, after_exit: bool },
    /// The peer has to apply its log up to index `target`.
    WaitApply { target: u64 },
    /// The demotion could not be proposed: the force leader is kept for the next try.
    Failed,
    /// Leaving an older joint state was all there was to do, and nothing clears the state.
    Stuck,
}

impl Store {
    /// Starts executing PD's plan, which arrived with the response to a store heartbeat.
    pub(crate) fn on_plan(
        &mut self,
        plan: RecoveryPlan,
        cause: Option<EventId>,
        ctx: &mut Context,
    ) {
        // Ignore the new plan while an earlier one is still being executed. An earlier plan that
        // was aborted, or is still entering force leaders, is replaced instead.
        let blocks =
            |old: &PlanExecution| !old.aborted && !matches!(old.phase, PlanPhase::EnterForceLeader);
        if self.plan.as_ref().is_some_and(blocks) {
            return ctx.record_discard(DropReason::BusyWithPlan);
        }
        // Drop the tasks that the replaced plan has left unfinished.
        for peer in self.peers.values_mut().filter(|peer| peer.is_busy_with_plan()) {
            peer.recovery_task = None;
        }

        let phase = match plan.force_leader {
            Some(_) => PlanPhase::EnterForceLeader,
            None => PlanPhase::Execute,
        };
        self.plan = Some(PlanExecution {
            step: plan.step,
            phase,
            pending: SortedSet::new(),
            since: ctx.now,
            aborted: false,
        });

        let mut out = Outbox::default();
        // PD sends two kinds of plan: one only appoints force leaders, and the other creates,
        // destroys and demotes peers, and ends all force leaders when it is done. Start either, and
        // note the regions to wait for. TiKV: `worker/pd.rs:handle_store_heartbeat`.
        let pending = match plan.force_leader {
            Some(order) => {
                for region in &order.enter_force_leaders {
                    if let Some(peer) = self.peers.get_mut(region) {
                        peer.enter_force_leader(&order.failed_stores, cause, ctx, &mut out);
                    }
                }
                order.enter_force_leaders.into_iter().collect::<SortedSet<_>>()
            }
            None => self.execute_plan(&plan, cause, ctx, &mut out),
        };
        if let Some(execution) = &mut self.plan {
            execution.pending = pending;
        }
        self.flush_outbox(out, ctx);
        self.advance_plan(ctx);
    }

    /// Starts the plan's creations, destructions and demotions. Returns the regions to wait for.
    fn execute_plan(
        &mut self,
        plan: &RecoveryPlan,
        cause: Option<EventId>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) -> SortedSet<RegionId> {
        for region in &plan.creates {
            self.create_region(region, cause, ctx, out);
        }
        for region in &plan.tombstones {
            out.destroyed.push((*region, crate::proto::event::DestroyReason::Recovery, cause));
        }
        for demote in &plan.demotes {
            if let Some(peer) = self.peers.get_mut(&demote.region) {
                peer.demote(demote.failed_voters.clone(), cause, ctx, out);
            }
        }
        plan.demotes.iter().map(|demote| demote.region).collect()
    }

    /// Creates an empty region for a key range that has lost all its replicas.
    fn create_region(
        &mut self,
        region: &Region,
        cause: Option<EventId>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        // PD has planned the empty region because no store reported these keys. If a peer here has
        // got them since, by a snapshot or a split, their data exists, and the creation is skipped.
        // TiKV: `fsm/store.rs:on_unsafe_recovery_create_peer`.
        let overlapping = self.peers().any(|peer| {
            peer.is_initialized()
                && (peer.region_id() == region.id || peer.region().overlaps(region))
        });
        if overlapping {
            return;
        }
        let Some(local_peer) = region.peer_on(self.id()) else { return };

        let region = std::sync::Arc::new(region.clone());
        let cause = ctx.emit(EventKind::EmptyRegionCreated(region.clone()), cause);
        ctx.client_stats.count_lost_in_range(&region);
        let empty_size_mib = 1;
        self.bootstrap_peer(region.clone(), local_peer.id, empty_size_mib, Some(cause), ctx);
        if let Some(peer) = self.peers.get_mut(&region.id) {
            peer.campaign(ctx, out);
        }
    }

    /// Advances the plan through every phase for which no peer is busy any more.
    /// TiKV: `unsafe_recovery.rs:start_unsafe_recovery_report`.
    pub(super) fn advance_plan(&mut self, ctx: &mut Context) {
        while let Some(execution) = &mut self.plan {
            // Stop waiting for the peers that have finished the phase, or were destroyed. No peer
            // becomes busy again within a phase, so the search can end at the first busy one.
            let phase = execution.phase;
            while let Some(&region) = execution.pending.last() {
                let is_busy = self.peers.get(&region).is_some_and(|peer| match phase {
                    PlanPhase::EnterForceLeader => peer.is_entering_force_leader(),
                    PlanPhase::Execute | PlanPhase::WaitApply { .. } => peer.is_busy_with_plan(),
                });
                if is_busy {
                    return;
                }
                execution.pending.remove(&region);
            }
            // A plan that has timed out ends without a report.
            if execution.aborted {
                self.plan = None;
                return;
            }

            // Before the store reports, its peers apply all committed entries, so that PD compares
            // their final state.
            match phase {
                PlanPhase::EnterForceLeader | PlanPhase::Execute => {
                    // Force leaders that were just entered stay for the plan that follows.
                    let exit_force_leader = phase == PlanPhase::Execute;
                    self.wait_apply(exit_force_leader, ctx.now);
                }
                PlanPhase::WaitApply { exit_force_leader } => {
                    self.finish_plan(exit_force_leader, ctx);
                }
            }
        }
    }

    /// Enters the last phase, in which every peer applies its outstanding entries.
    /// `exit_force_leader` says whether the force leaders step down afterwards.
    fn wait_apply(&mut self, exit_force_leader: bool, now: Millis) {
        for peer in self.peers.values_mut() {
            peer.start_wait_apply();
        }
        let waiting = self.peers().filter(|peer| peer.is_busy_with_plan());
        let pending: SortedSet<_> = waiting.map(PeerFsm::region_id).collect();
        if let Some(execution) = &mut self.plan {
            execution.phase = PlanPhase::WaitApply { exit_force_leader };
            execution.pending = pending;
            execution.since = now;
        }
    }

    /// Ends the plan, exits the force leaders if asked to, and sends PD the store's report.
    fn finish_plan(&mut self, exit_force_leader: bool, ctx: &mut Context) {
        let Some(execution) = self.plan.take() else { return };
        let mut out = Outbox::default();
        for peer in self.peers.values_mut() {
            // A peer whose demotion has failed keeps that state, and stays force leader, so that
            // PD's next plan can try again.
            let failed = matches!(peer.recovery_task, Some(RecoveryTask::Failed));
            if !failed {
                peer.recovery_task = None;
            }
            if exit_force_leader && !failed {
                peer.exit_force_leader(ctx, &mut out);
            }
        }
        self.flush_outbox(out, ctx);

        // The report goes with a store heartbeat of its own, at once.
        let peer_reports = self.peers().map(|peer| peer.report()).collect();
        let report = StoreReport { step: execution.step, peer_reports };
        self.heartbeat_pd(Some(report), ctx);
    }

    /// Handles PD's response to a store heartbeat: the DR Auto-Sync status, and any recovery plan.
    pub(crate) fn on_heartbeat_response(
        &mut self,
        response: StoreHeartbeatResponse,
        ctx: &mut Context,
    ) {
        self.on_replication(response.replication, ctx);
        if let Some(plan) = response.plan {
            self.on_plan(plan, response.cause, ctx);
        }
    }

    /// Aborts the plan if this region's peer has kept it waiting for a minute. The stale check
    /// calls this. TiKV: `unsafe_recovery.rs:check_timeout`.
    pub(super) fn expire_plan(&mut self, region: RegionId, now: Millis) {
        let Some(execution) = &mut self.plan else { return };
        // A `Stuck` task models a TiKV bug in which the store never reports, and never times out.
        let busy = self.peers.get(&region).is_some_and(|peer| {
            peer.is_busy_with_plan() && !matches!(peer.recovery_task, Some(RecoveryTask::Stuck))
        });
        let is_waited_for = busy && execution.pending.contains(&region);
        if is_waited_for && now.since(execution.since) >= super::force_leader::RECOVERY_TIMEOUT_MS {
            execution.aborted = true;
        }
    }

    /// Sends PD a store heartbeat; with a report it is an extra one, for unsafe recovery only.
    pub(crate) fn heartbeat_pd(&mut self, report: Option<StoreReport>, ctx: &mut Context) {
        let region_count = self.peers.len() as u64;
        let store = self.id();
        let replication = self.replication_state();
        let space = self.check_disk(None, ctx);
        let heartbeat = StoreHeartbeat { store, region_count, space, report, replication };
        let incarnation = self.incarnation();
        ctx.send_to_pd(store, Scheduled::StoreHeartbeat(Box::new(heartbeat), incarnation));
    }
}

impl PeerFsm {
    /// Whether a recovery plan still waits for this peer.
    fn is_busy_with_plan(&self) -> bool {
        match &self.recovery_task {
            Some(RecoveryTask::Demote { .. } | RecoveryTask::Stuck) => true,
            Some(RecoveryTask::WaitApply { target }) => self.applied_index() < *target,
            Some(RecoveryTask::Failed) | None => false,
        }
    }

    /// Makes the plan wait until this peer has applied every entry that is or will be committed.
    fn start_wait_apply(&mut self) {
        // A force leader will commit its whole log. Any other peer can only count on the entries
        // that are committed already.
        let target = match self.force_leader {
            Some(_) => self.last_index(),
            None => self.commit_index(),
        };
        if self.applied_index() < target {
            self.recovery_task = Some(RecoveryTask::WaitApply { target });
        }
    }

    /// Turns failed voters into learners, so that the voters that are left are a quorum. They stay
    /// members until PD removes them. TiKV:
    /// `fsm/peer.rs:on_unsafe_recovery_pre_demote_failed_voters`.
    fn demote(
        &mut self,
        failed: Vec<Peer>,
        cause: Option<EventId>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        if !self.is_force_leader() {
            return;
        }
        // A joint state that was left over has to end first: raft-rs makes one change at a time.
        // An empty list of changes leaves it, and `advance_demotion` demotes afterwards.
        if self.region().in_joint_state() {
            let proposed = self.propose_change(&[], cause, ctx);
            let target = self.last_index();
            self.recovery_task = if proposed {
                Some(RecoveryTask::Demote { failed, target, after_exit: true })
            } else {
                Some(RecoveryTask::Failed)
            };
        } else {
            self.propose_demotion(&failed, cause, ctx);
        }
        self.handle_ready(ctx, out);
    }

    /// Proposes the demotion of the `failed` members as a single change of members, because raft-rs
    /// allows only one pending change. TiKV: `unsafe_recovery.rs:demote_failed_voters_request`.
    fn propose_demotion(&mut self, failed: &[Peer], cause: Option<EventId>, ctx: &mut Context) {
        let (region, store) = (self.region_id(), self.store());
        let plan_event = cause.or(ctx.events.latest(EventSubject::Recovery));
        let changes = self.demotion_changes(failed, plan_event, ctx);
        if changes.is_empty() {
            return;
        }

        let kind = EventKind::DemotionProposed { region, store, changes: changes.clone() };
        // The change's cause is set afterwards: its event is emitted only if the proposal succeeds.
        if self.propose_change(&changes, None, ctx) {
            self.change_cause = Some(ctx.emit(kind, plan_event));
            let target = self.last_index();
            self.recovery_task =
                Some(RecoveryTask::Demote { failed: Vec::new(), target, after_exit: false });
        } else {
            self.recovery_task = Some(RecoveryTask::Failed);
        }
    }

    /// The changes of members after which the region no longer depends on the `failed` ones. Emits
    /// an event, caused by `plan_event`, for each failed learner that this release leaves in place.
    fn demotion_changes(
        &self,
        failed: &[Peer],
        plan_event: Option<EventId>,
        ctx: &mut Context,
    ) -> Vec<PeerChange> {
        let region = self.region_id();
        let mut changes = Vec::new();
        // Use each member's role on this peer, which may be newer than what PD has seen.
        let is_failed = |member: &Peer| failed.iter().any(|peer| peer.id == member.id);
        for member in self.region().peers.iter().copied().filter(is_failed) {
            if member.role == PeerRole::Learner {
                let subject = DecisionSubject::Region(region);
                ctx.record_decision(self.store(), subject, |learners| match learners {
                    LearnersOnDemotion::Keep => Choice::KeptFailedLearner,
                    LearnersOnDemotion::Remove => Choice::RemovedFailedLearner,
                });
            }
            match member.role {
                PeerRole::Voter => {
                    let learner = Peer { role: PeerRole::Learner, ..member };
                    changes.push(PeerChange::AddLearner(learner));
                }
                PeerRole::Learner if ctx.behaviors.is(LearnersOnDemotion::Remove) => {
                    changes.push(PeerChange::Remove(member));
                }
                // Up to 8.5.4 TiKV passes over a learner on a failed store. It stays a member for
                // ever, and its TiFlash replica is never replaced: tikv#18440.
                PeerRole::Learner => {
                    let lost = ctx.events.latest(EventSubject::Process(member.store));
                    let causes = plan_event.into_iter().chain(lost);
                    ctx.emit(EventKind::LearnerSkipped { region, peer: member }, causes);
                }
                // These roles exist only in a joint state, which `demote` has ended before.
                PeerRole::IncomingVoter | PeerRole::DemotingVoter => {}
            }
        }

        // If no voter has survived, the force leader is a learner. It promotes itself, because the
        // region needs a voter.
        let this_peer = self.as_member();
        if this_peer.role == PeerRole::Learner {
            changes.push(PeerChange::AddVoter(Peer { role: PeerRole::Voter, ..this_peer }));
        }
        changes
    }

    /// Takes the next step of a demotion, once the conf change in flight is applied.
    /// TiKV: `fsm/peer.rs:check_unsafe_recovery_state`.
    pub(super) fn advance_demotion(&mut self, ctx: &mut Context, out: &mut Outbox) {
        let Some(RecoveryTask::Demote { failed, target, after_exit }) = &self.recovery_task else {
            return;
        };
        if self.applied_index() < *target {
            return;
        }

        if *after_exit {
            // The applied change has left an older joint state, so the demotion itself comes next.
            let failed = failed.clone();
            self.recovery_task = match ctx.behaviors.read() {
                // Some releases never clear the task: unless a demotion follows, the plan hangs.
                ResidualJoint::NeverReports => Some(RecoveryTask::Stuck),
                ResidualJoint::Reports => None,
            };
            if self.is_force_leader() {
                self.propose_demotion(&failed, None, ctx);
                self.record_residual_joint(ctx);
            }
        } else {
            // The applied change was the demotion. If it has entered a joint state, leave that with
            // an empty change.
            self.recovery_task = None;
            // A peer that is no longer force leader leaves the joint state to PD.
            if self.region().in_joint_state() && self.is_force_leader() {
                let cause = ctx.events.latest(EventSubject::Members(self.region_id()));
                self.propose_change(&[], cause, ctx);
            }
        }
        self.handle_ready(ctx, out);
    }

    /// Records whether the store will report, unless a demotion has replaced the finished task.
    fn record_residual_joint(&self, ctx: &mut Context) {
        if !matches!(self.recovery_task, Some(RecoveryTask::Stuck) | None) {
            return;
        }
        let subject = DecisionSubject::Region(self.region_id());
        ctx.record_decision(self.store(), subject, |residual| match residual {
            ResidualJoint::NeverReports => Choice::WithheldReport,
            ResidualJoint::Reports => Choice::Reported,
        });
    }

    /// The peer's entry in the store's recovery report. TiKV: `on_unsafe_recovery_fill_out_report`.
    pub fn report(&self) -> PeerReport {
        let log = self.node.store();
        let applied = self.applied_index();
        let last_index = log.last_entry_index();
        // The simulation applies only entries that are on disk, although TiKV since 8.1 may apply
        // them earlier.
        assert!(applied <= last_index, "{applied} is applied, the log ends at {last_index}");
        PeerReport {
            region: self.region().clone(),
            term: log.hard_state.term,
            last_index,
            commit: log.hard_state.commit,
            applied,
            is_force_leader: self.force_leader.is_some(),
            has_commit_merge: self.has_commit_merge(),
        }
    }
}
