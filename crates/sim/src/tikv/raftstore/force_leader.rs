//! Force leader: a peer leads although its region has lost its quorum, by order of PD.
//! TiKV: `fsm/peer.rs:on_enter_pre_force_leader` and what follows there.
//!
//! WaitTicks (until an old leader's lease is certainly over), PreForceLeader (a real campaign,
//! without pre-vote: votes bind), ForceLeader (the votes of failed stores are made up).
//! TiKV's WaitForceCompact cannot happen here: raft 0.7.0 applies only what is persisted.

use raft::StateRole;
use raft::eraftpb::{Message, MessageType};

use super::membership::has_quorum_without;
use super::peer::{ELECTION_TICKS, Outbox, PeerFsm};
use crate::base::ids::{EventId, MINUTE, Millis, PeerId, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::release::ForcedCommit;
use crate::base::sorted::StableSort;
use crate::proto::decision::{Choice, DecisionSubject};
use crate::proto::event::{EventKind, EventSubject, ForceLeaderRefusal, VoteError};
use crate::runtime::context::Context;

/// How long a force leader stays if nobody ends it. TiKV: `UNSAFE_RECOVERY_STATE_TIMEOUT`.
pub(super) const RECOVERY_TIMEOUT_MS: u64 = MINUTE;

/// The state of a peer that is, or is becoming, force leader. TiKV: `ForceLeaderState`.
#[derive(Clone, Debug)]
pub(super) struct ForceLeader {
    phase: Phase,
    failed: Vec<StoreId>,
    since: Millis,
    /// The event of PD's sending the plan.
    cause: Option<EventId>,
}

/// How far a peer is on its way to force leader: the public form of `Phase`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ForceLeaderPhase {
    /// Waiting until an old leader's lease is over.
    WaitTicks,
    /// Collecting the votes of the voters that are alive.
    PreForceLeader,
    /// Leading without a quorum.
    ForceLeader,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    WaitTicks(usize),
    PreForceLeader,
    ForceLeader,
}

impl PeerFsm {
    /// How far it is on its way to force leader, if it is on it.
    pub fn force_leader(&self) -> Option<ForceLeaderPhase> {
        self.force_leader.as_ref().map(|state| match state.phase {
            Phase::WaitTicks(_) => ForceLeaderPhase::WaitTicks,
            Phase::PreForceLeader => ForceLeaderPhase::PreForceLeader,
            Phase::ForceLeader => ForceLeaderPhase::ForceLeader,
        })
    }

    /// Whether it leads without a quorum now.
    pub(super) fn is_force_leader(&self) -> bool {
        self.force_leader() == Some(ForceLeaderPhase::ForceLeader)
    }

    /// Whether the peer is still waiting or collecting votes. The plan waits for such a peer.
    pub(super) fn is_entering_force_leader(&self) -> bool {
        self.force_leader.is_some() && !self.is_force_leader()
    }

    /// Starts becoming force leader, by PD's order. A refusal is only logged: the store reports no
    /// force leader here, and PD asks again. TiKV: `fsm/peer.rs:on_enter_pre_force_leader`.
    pub(super) fn enter_force_leader(
        &mut self,
        failed: &[StoreId],
        cause: Option<EventId>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        // PD repeats a plan that is not reported in time. An attempt under way begins anew, a force
        // leader stays.
        match self.force_leader() {
            Some(ForceLeaderPhase::ForceLeader) => return,
            Some(ForceLeaderPhase::PreForceLeader) => self.abandon_force_leader(),
            Some(ForceLeaderPhase::WaitTicks) | None => self.force_leader = None,
        }
        if !self.is_initialized() {
            return self.refuse_force_leader(ForceLeaderRefusal::NotInitialized, cause, ctx);
        }

        let wait_ticks = match self.ticks_until_lease_ends() {
            Ok(wait_ticks) => wait_ticks,
            Err(refusal) => return self.refuse_force_leader(refusal, cause, ctx),
        };
        let failed = failed.to_vec();
        let Some(ticks) = wait_ticks else {
            // No old leader's lease has to be waited out.
            return self.enter_pre_force_leader(failed, cause, ctx, out);
        };

        let phase = Phase::WaitTicks(ticks);
        self.force_leader = Some(ForceLeader { phase, failed, since: ctx.now, cause });
        // The wait counts from now, without the ticks that the peer has hibernated through.
        self.hibernation.take_missing_ticks();
        // The peer has to tick while it waits. TiKV's state Chaos keeps a follower awake.
        if self.is_leader() {
            self.wake(ctx);
        } else {
            self.wake_to_chaos(ctx);
        }
    }

    /// How many ticks to wait until an old leader's lease is certainly over; `None` if there is no
    /// lease to wait for. Within its lease, the old leader could serve reads beside the new one.
    ///
    /// Fails if the region still seems to have a working leader. PD then sends its plan again.
    fn ticks_until_lease_ends(&self) -> Result<Option<usize>, ForceLeaderRefusal> {
        let raft = &self.node.raft;
        if self.is_leader() {
            // An awake leader hears from a quorum, or soon steps down by check-quorum.
            let is_awake = self.hibernation.is_ordered();
            if is_awake {
                return Err(ForceLeaderRefusal::AlreadyLeader);
            }
            // Two rounds of check-quorum depose a leader that nobody answers.
            return Ok(Some((2 * ELECTION_TICKS).saturating_sub(raft.election_elapsed)));
        }

        let is_voter_with_leader = raft.promotable() && self.leader_id().is_some();
        if !is_voter_with_leader {
            return Ok(None);
        }
        // An awake follower that still knows its leader has heard from it lately.
        if self.hibernation.may_hear_from_leader() {
            return Err(ForceLeaderRefusal::LeaderLease);
        }
        Ok(Some(raft.randomized_election_timeout().saturating_sub(raft.election_elapsed)))
    }

    /// Asks all voters for their votes, since only the answers show which of them are alive.
    /// TiKV: `fsm/peer.rs:on_enter_pre_force_leader`.
    fn enter_pre_force_leader(
        &mut self,
        failed: Vec<StoreId>,
        cause: Option<EventId>,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        // With a quorum alive the region elects a leader by itself, and forcing one could lose
        // committed writes.
        if has_quorum_without(self.region(), &failed) {
            return self.refuse_force_leader(ForceLeaderRefusal::HasQuorum, cause, ctx);
        }

        // A pre-vote promises nothing. These votes are written down, so that two peers of the
        // region cannot become force leader in the same term.
        self.node.raft.pre_vote = false;
        self.start_election(ctx);
        if self.node.raft.state != StateRole::Candidate {
            self.node.raft.pre_vote = true;
            return self.refuse_force_leader(ForceLeaderRefusal::CannotCampaign, cause, ctx);
        }

        let phase = Phase::PreForceLeader;
        self.force_leader = Some(ForceLeader { phase, failed, since: ctx.now, cause });
        // The votes are counted on a tick, so the peer must not hibernate.
        self.wake_to_chaos(ctx);
        self.handle_ready(ctx, out);
    }

    /// Advances force leader by one tick, before raft-rs ticks. TiKV: `check_force_leader`.
    pub(super) fn check_force_leader(&mut self, ctx: &mut Context, out: &mut Outbox) {
        let Some(state) = &mut self.force_leader else { return };
        match &mut state.phase {
            Phase::WaitTicks(0) => {
                // Repeat all checks: a leader that still leads has heard from a quorum.
                let (failed, cause) = (std::mem::take(&mut state.failed), state.cause);
                self.enter_force_leader(&failed, cause, ctx, out);
            }
            Phase::WaitTicks(ticks) => *ticks -= 1,
            Phase::PreForceLeader => self.count_votes(ctx),
            Phase::ForceLeader => self.force_commit(ctx),
        }
    }

    /// Checks the votes just before the election would time out: every voter that is alive must
    /// have granted its vote, and no other may have voted. TiKV: `fsm/peer.rs:check_force_leader`.
    fn count_votes(&mut self, ctx: &mut Context) {
        let raft = &self.node.raft;
        if raft.election_elapsed + 1 < ELECTION_TICKS {
            return;
        }
        let Some(state) = &self.force_leader else { return };

        let live_voters: Vec<PeerId> = self
            .region()
            .peers
            .iter()
            .filter(|peer| peer.role != PeerRole::Learner && !state.failed.contains(&peer.store))
            .map(|peer| peer.id)
            .collect();
        let mut votes: Vec<(PeerId, bool)> =
            raft.prs().votes().iter().map(|(id, granted)| (PeerId(*id), *granted)).collect();
        votes.stable_sort();

        let cause = state.cause;
        if let Some(why) = self.find_vote_error(&votes, &live_voters) {
            self.abandon_force_leader();
            let refusal = ForceLeaderRefusal::VoteFailed { alive: live_voters, why };
            return self.refuse_force_leader(refusal, cause, ctx);
        }
        let all_granted = live_voters.iter().all(|id| votes.contains(&(*id, true)));
        if all_granted {
            self.become_force_leader(ctx);
        }
    }

    /// The first reason why the election cannot make this peer force leader, if there is one.
    /// `votes` has each peer that has answered, and whether it granted its vote.
    fn find_vote_error(
        &self,
        votes: &[(PeerId, bool)],
        live_voters: &[PeerId],
    ) -> Option<VoteError> {
        if self.node.raft.state != StateRole::Candidate {
            return Some(VoteError::NotCandidate);
        }
        votes.iter().find_map(|&(id, granted)| match (live_voters.contains(&id), granted) {
            (true, true) => None,
            (true, false) => Some(VoteError::Rejected(id)),
            // This peer votes for itself even if it is only a learner.
            (false, _) if id == self.id() => None,
            // A store that was declared failed has answered, so it is in fact alive.
            (false, _) => Some(VoteError::Unexpected { from: id, granted }),
        })
    }

    /// Makes the candidate the leader, without the votes of the failed stores.
    fn become_force_leader(&mut self, ctx: &mut Context) {
        let Some(state) = &mut self.force_leader else { return };
        state.phase = Phase::ForceLeader;
        state.since = ctx.now;
        let (failed, cause) = (state.failed.clone(), state.cause);

        self.announce_force_leader(&failed, cause, ctx);

        // raft-rs elects only by votes, so TiKV makes up those of the voters on failed stores.
        // TiKV: `fsm/peer.rs:on_enter_force_leader`.
        let region = self.region().clone();
        let peer = self.id();
        let term = self.term();
        let is_lost_voter =
            |member: &&Peer| member.role != PeerRole::Learner && failed.contains(&member.store);
        for dead in region.peers.iter().filter(is_lost_voter) {
            let mut vote = Message { term, from: dead.id.0, to: peer.0, ..Default::default() };
            vote.set_msg_type(MessageType::MsgRequestVoteResponse);
            // Once enough votes are in, raft-rs refuses further ones: no matter.
            let _ = self.with_raft(ctx, |node| node.step(vote));
        }
        assert!(self.is_leader(), "{self:?} has every vote and does not lead");
        // Check-quorum would depose a leader that does not hear from a majority.
        self.node.raft.set_check_quorum(false);
        self.wake(ctx);
    }

    /// Emits the event that this peer has become force leader. If a store that was declared failed
    /// still runs, the region may get a second leader there, so the invariant checker is warned.
    fn announce_force_leader(
        &mut self,
        failed: &[StoreId],
        cause: Option<EventId>,
        ctx: &mut Context,
    ) {
        let region = self.region().clone();
        let failed_but_running: Vec<StoreId> =
            failed.iter().copied().filter(|store| ctx.network.is_running(*store)).collect();
        // The event names such a store only if it has a voter. Since pd#9554, `failed` also has the
        // stores of TiFlash learners that PD has destroyed, and learners cannot lead.
        let has_voter = |store: &StoreId| {
            region.peers.iter().any(|peer| peer.store == *store && peer.role != PeerRole::Learner)
        };
        let kind = EventKind::ForceLeaderEntered {
            region: region.id,
            peer: self.id(),
            store: self.store(),
            term: self.term(),
            failed_store_runs: failed_but_running.iter().copied().find(has_voter),
        };
        let cause = cause.or(ctx.events.latest(EventSubject::Recovery));
        self.cause = Some(ctx.emit(kind, cause));

        let on_failed_stores = region.peers.iter().filter(|peer| failed.contains(&peer.store));
        ctx.client_stats.record_abandoned(on_failed_stores.map(|peer| peer.id));
        if !failed_but_running.is_empty() {
            ctx.checker.expect_two_leaders(region.id);
        }
    }

    /// Commits the entries that all surviving peers have, although they are no quorum. raft-rs
    /// would wait for the failed voters for ever.
    /// TiKV: `peer.rs:maybe_force_forward_commit_index`.
    fn force_commit(&mut self, ctx: &mut Context) {
        let Some(state) = &self.force_leader else { return };
        let raft = &self.node.raft;
        let survivors =
            || self.region().peers.iter().filter(|peer| !state.failed.contains(&peer.store));
        let matched = |peer: &Peer| Some(raft.prs().get(peer.id.0)?.matched);
        let commit_index = |forced_commit| {
            // Find the last index that every surviving peer has. Up to 8.5.1 that includes
            // learners, so a lagging learner holds the commit back (tikv#18197).
            let counts = |peer: &&Peer| match forced_commit {
                ForcedCommit::AllPeers => true,
                ForcedCommit::VotersOnly => peer.role != PeerRole::Learner,
            };
            let indexes = survivors().filter(counts).filter_map(matched);
            let replicated = indexes.fold(raft.raft_log.persisted, u64::min);

            // As in Raft, a leader commits only entries of its own term, and all before them (Raft
            // §5.4.2).
            let in_this_term = raft.raft_log.term(replicated).is_ok_and(|term| raft.term <= term);
            let committed = raft.raft_log.committed;
            if in_this_term { committed.max(replicated) } else { committed }
        };

        // The releases differ only while a learner lacks what the voters could commit.
        let by_voters = commit_index(ForcedCommit::VotersOnly);
        if by_voters > raft.raft_log.committed
            && let Some(learner) =
                survivors().find(|peer| matched(peer).is_some_and(|index| index < by_voters))
        {
            let subject = DecisionSubject::Region(self.region_id());
            ctx.record_decision(self.store(), subject, |forced_commit| match forced_commit {
                ForcedCommit::AllPeers => Choice::WaitedForLearner(learner.store),
                ForcedCommit::VotersOnly => Choice::CommittedWithoutLearner,
            });
        }
        self.node.raft.raft_log.committed = ctx.behaviors.decide(commit_index);
    }

    /// Ends force leader, by PD's order or because it has expired.
    pub(super) fn exit_force_leader(&mut self, ctx: &mut Context, out: &mut Outbox) {
        let was_entered = self.is_force_leader();
        if self.force_leader.is_none() {
            return;
        }
        self.abandon_force_leader();
        if was_entered {
            let (region, store) = (self.region_id(), self.store());
            let kind = EventKind::ForceLeaderExited { region, store };
            self.cause = Some(ctx.emit(kind, self.cause));
        }

        // It led without a quorum, which is only for the recovery: it steps down and campaigns.
        // Normally the failed voters are learners by now, and the others can elect a leader. TiKV:
        // `fsm/peer.rs:on_exit_force_leader`.
        let term = self.term();
        self.with_raft(ctx, |node| node.raft.become_follower(term, raft::INVALID_ID));
        self.handle_ready(ctx, out);
        if self.node.raft.promotable() {
            self.campaign(ctx, out);
        }
        // Stay awake until the region has a leader again.
        self.wake_to_chaos(ctx);
    }

    /// Ends a force leader that has lasted more than a minute. The stale check calls this.
    pub(super) fn expire_force_leader(&mut self, ctx: &mut Context, out: &mut Outbox) {
        let since = self.force_leader.as_ref().map(|state| state.since);
        if self.is_force_leader()
            && since.is_some_and(|since| ctx.now.since(since) > RECOVERY_TIMEOUT_MS)
        {
            self.exit_force_leader(ctx, out);
        }
    }

    /// Ends force leader when the peer loses its leadership: "step down in force leader state".
    pub(super) fn on_force_leader_deposed(&mut self) {
        if self.is_force_leader() {
            self.abandon_force_leader();
        }
    }

    fn abandon_force_leader(&mut self) {
        self.force_leader = None;
        self.node.raft.pre_vote = true;
        self.node.raft.set_check_quorum(true);
    }

    fn refuse_force_leader(
        &mut self,
        why: ForceLeaderRefusal,
        cause: Option<EventId>,
        ctx: &mut Context,
    ) {
        let (region, peer, store) = (self.region_id(), self.id(), self.store());
        let cause = cause.or(ctx.events.latest(EventSubject::Recovery));
        ctx.emit(EventKind::ForceLeaderRefused { region, peer, store, why }, cause);
    }
}
