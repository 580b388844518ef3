//! Hibernation: the leader of a quiet region asks every member to agree, then all stop ticking.
//! TiKV: `hibernate_state.rs`, `peer.rs:check_{before,after}_tick`.
//!
//! A member on a dead store never agrees. Up to 8.5.4 it keeps its region awake for ever, later
//! only until it counts as down.
//!
//! The states have TiKV's names. Ordered: awake as usual. Chaos: kept awake, because the leader may
//! be gone. Idle: asleep. PreChaos: asleep, without a message from the leader since the last check.

use raft::eraftpb::{Message, MessageType};

use super::peer::{ELECTION_TICKS, HEARTBEAT_TICKS, Outbox, PeerFsm};
use crate::base::ids::PeerId;
use crate::base::region::Peer;
use crate::base::release::DownMembers;
use crate::runtime::context::Context;
use crate::runtime::network::MessageBody;

/// How awake a peer is. TiKV: `GroupState`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum GroupState {
    /// Awake, in the usual way.
    #[default]
    Ordered,
    /// Awake since something is wrong: it may campaign, and does not sleep.
    Chaos,
    /// Asleep, and has not heard from its leader at one stale check; at the next it wakes.
    PreChaos,
    /// Asleep.
    Idle,
}

/// A peer's hibernation state. TiKV: `HibernateState`.
#[derive(Clone, Debug, Default)]
pub(super) struct Hibernation {
    state: GroupState,
    /// The first ticks that a follower has slept through, which it replays on waking.
    missing_ticks: u64,
    /// Members that agreed to sleep.
    agreed: Vec<PeerId>,
    /// Whether the peer led at the last `Ready`; used to detect a change of role.
    pub(super) was_leader: bool,
}

impl Hibernation {
    pub(super) fn is_idle(&self) -> bool {
        self.state == GroupState::Idle
    }

    pub(super) fn is_asleep(&self) -> bool {
        matches!(self.state, GroupState::Idle | GroupState::PreChaos)
    }

    /// Whether the peer is awake, so that the leader it knows may still hold a lease.
    pub(super) fn may_hear_from_leader(&self) -> bool {
        matches!(self.state, GroupState::Ordered | GroupState::Chaos)
    }

    pub(super) fn is_ordered(&self) -> bool {
        self.state == GroupState::Ordered
    }

    pub(super) fn agree(&mut self, peer: PeerId) {
        if !self.agreed.contains(&peer) {
            self.agreed.push(peer);
        }
    }

    pub(super) fn take_missing_ticks(&mut self) -> u64 {
        std::mem::take(&mut self.missing_ticks)
    }
}

impl PeerFsm {
    /// Whether the peer is asleep, and skips this tick. TiKV: `fsm/peer.rs:on_raft_base_tick`.
    pub(super) fn sleeps_through_tick(&mut self, ctx: &mut Context) -> bool {
        if !self.hibernation.is_idle() {
            return false;
        }

        // A follower counts the ticks that it skips, and replays them on waking, so that it soon
        // campaigns if its leader is gone. It stops counting one heartbeat interval before the
        // election timeout, so that a living leader still has time to reach it.
        let elapsed_on_waking =
            self.node.raft.election_elapsed + self.hibernation.missing_ticks as usize + 1;
        if !self.is_leader() && elapsed_on_waking + HEARTBEAT_TICKS < ELECTION_TICKS {
            self.hibernation.missing_ticks += 1;
            self.arm_tick(ctx);
        }
        true
    }

    /// Hibernates if the peer may, and otherwise schedules the next tick.
    pub(super) fn after_tick(&mut self, ctx: &mut Context, out: &mut Outbox) {
        // Followers stop ticking by themselves, since the leader keeps them up to date. The leader
        // has to ask all first: once it sleeps, nobody would notice that a member lacks something.
        let may_sleep = if self.is_leader() {
            self.leader_may_sleep(ctx) && self.members_agree(ctx, out)
        } else {
            self.follower_may_sleep()
        };
        if may_sleep {
            self.hibernation.state = GroupState::Idle;
            self.hibernation.agreed.clear();
        }

        // A sleeping follower still counts a few ticks, see `sleeps_through_tick`.
        if !may_sleep || !self.is_leader() {
            self.arm_tick(ctx);
        }
        if self.is_leader() {
            self.arm_pd_tick(ctx);
        }
    }

    /// Whether a leader may hibernate: enough members have the whole log, and no recovery, DR
    /// Auto-Sync catch-up, applying or leader transfer is pending.
    /// TiKV: `peer.rs:check_before_tick`.
    fn leader_may_sleep(&self, ctx: &Context) -> bool {
        let last = self.last_index();
        let progress = |peer: PeerId| self.node.raft.prs().get(peer.0);
        let is_complete = |peer| progress(peer).is_some_and(|progress| progress.matched == last);
        self.force_leader.is_none()
            && !self.awaits_integrity()
            && self.applied_index() == last
            && self.node.raft.lead_transferee.is_none()
            && self.are_enough_ready(ctx, is_complete)
    }

    /// Whether enough members are ready to hibernate: all of them or, in later releases, a quorum
    /// if the rest are down. TiKV: `hibernate_state.rs:maybe_hibernate`.
    fn are_enough_ready(&self, ctx: &Context, is_ready: impl Fn(PeerId) -> bool) -> bool {
        let members = || self.region().peers.iter().map(|peer| peer.id);
        ctx.behaviors.decide(|down_members| match down_members {
            DownMembers::KeepAwake => members().all(&is_ready),
            DownMembers::LeftOut => {
                let ready = members().filter(|peer| is_ready(*peer)).map(|peer| peer.0).collect();
                members().all(|peer| is_ready(peer) || self.down_peers.contains(&peer))
                    && self.node.raft.prs().has_quorum(&ready)
            }
        })
    }

    /// Whether enough members have agreed to hibernate. If not, asks those that have not.
    /// TiKV: `quorum_agree_to_hibernate`.
    fn members_agree(&mut self, ctx: &Context, out: &mut Outbox) -> bool {
        let region = self.region().clone();
        let agreed = |peer: PeerId| peer == self.id() || self.hibernation.agreed.contains(&peer);
        if self.are_enough_ready(ctx, agreed) {
            return true;
        }
        for peer in region.peers.iter().filter(|peer| !agreed(peer.id)) {
            self.send(*peer, MessageBody::HibernateRequest, out);
        }
        false
    }

    /// Whether a follower may stop ticking: it has a leader, and an entry of that leader's term.
    /// TiKV: `peer.rs:check_after_tick`.
    fn follower_may_sleep(&self) -> bool {
        self.hibernation.state != GroupState::Chaos
            && self.leader_id().is_some()
            && self.node.raft.raft_log.last_term() == self.term()
            && self.force_leader.is_none()
            && self.recovery_task.is_none()
    }

    /// The leader wants to hibernate. A peer agrees only if it has applied all that it knows of.
    pub(super) fn on_hibernate_request(&mut self, from: Peer, out: &mut Outbox) {
        let settled = self.applied_index() == self.last_index();
        if settled && self.leader_id() == Some(from.id) && self.force_leader.is_none() {
            self.send(from, MessageBody::HibernateResponse, out);
        }
    }

    /// Wakes the peer for an election message, which means that something is wrong, and for any
    /// message from its leader.
    /// TiKV: `fsm/peer.rs:on_raft_message`.
    pub(super) fn wake_for_message(&mut self, message: &Message, ctx: &mut Context) {
        #[expect(
            clippy::wildcard_enum_match_arm,
            reason = "raft-rs's enum, of which few concern this"
        )]
        match message.get_msg_type() {
            MessageType::MsgRequestVote
            | MessageType::MsgRequestVoteResponse
            | MessageType::MsgRequestPreVote
            | MessageType::MsgRequestPreVoteResponse
            | MessageType::MsgTimeoutNow => self.wake_to_chaos(ctx),
            _ if Some(PeerId(message.from)) == self.leader_id() => self.wake(ctx),
            _ => {}
        }
    }

    /// Wakes the peer: resumes its Raft ticks and, for a leader, its heartbeats to PD.
    /// TiKV: `reset_raft_tick(GroupState::Ordered)`.
    pub(super) fn wake(&mut self, ctx: &mut Context) {
        self.hibernation.state = GroupState::Ordered;
        self.hibernation.agreed.clear();
        self.hibernation.missing_ticks = 0;
        self.arm_tick(ctx);
        if self.is_leader() {
            self.arm_pd_tick(ctx);
        }
    }

    /// Wakes the peer and keeps it awake: its leader may be gone, or unsafe recovery needs it.
    pub(super) fn wake_to_chaos(&mut self, ctx: &mut Context) {
        self.hibernation.state = GroupState::Chaos;
        self.hibernation.agreed.clear();
        self.arm_tick(ctx);
    }

    /// The part of the stale check, run every five minutes, that concerns hibernation. TiKV:
    /// `fsm/peer.rs:on_check_peer_stale_state_tick`.
    pub(super) fn on_hibernated_stale_check(&mut self, ctx: &mut Context, out: &mut Outbox) {
        match self.hibernation.state {
            // A leader pings its followers and PD, so that they can tell a quiet region from a dead
            // leader.
            GroupState::Idle if self.is_leader() => {
                self.with_raft(ctx, |node| node.ping());
                self.arm_pd_tick(ctx);
                self.handle_ready(ctx, out);
            }
            // Without a message from the leader a follower goes one step further at each check, and
            // at the third it ticks, and can campaign. A connection that breaks wakes it sooner,
            // see `Store::on_store_unreachable`.
            GroupState::Idle => self.hibernation.state = GroupState::PreChaos,
            GroupState::PreChaos => self.hibernation.state = GroupState::Chaos,
            GroupState::Chaos => self.arm_tick(ctx),
            GroupState::Ordered => {}
        }
    }
}
