//! PD's three members. They keep PD's metadata in an embedded etcd, which is a Raft group of its
//! own, so PD has a leader only while most of them run. PD: `pkg/member`.
//!
//! That Raft group is not simulated: a member runs or it does not, and all have the same disk.

use super::Pd;
use super::leader::{FAILOVER_MS, LEASE_MS, PdState};
use crate::base::ids::{EventId, Millis, PdMemberId};
use crate::proto::event::EventLog;
use crate::proto::refusal::PdFault;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Members {
    /// All three, unless `--force-new-cluster` has left one alone.
    all: Vec<PdMemberId>,
    stopped: Vec<PdMemberId>,
    /// The member that leads, or will after the next election. While none runs, the last such one.
    candidate: PdMemberId,
}

impl Default for Members {
    fn default() -> Members {
        Members { all: PdMemberId::ALL.into(), stopped: Vec::new(), candidate: PdMemberId(1) }
    }
}

impl Members {
    /// Every member, by ascending ID.
    pub fn all(&self) -> impl Iterator<Item = PdMemberId> {
        self.all.iter().copied()
    }

    /// Whether a member's process runs. It may still be without a leader.
    pub fn is_running(&self, member: PdMemberId) -> bool {
        self.all.contains(&member) && !self.stopped.contains(&member)
    }

    /// The members whose processes run, by ascending ID.
    pub fn running(&self) -> impl Iterator<Item = PdMemberId> {
        self.all().filter(|member| self.is_running(*member))
    }

    /// The members that can be started, by ascending ID.
    pub fn stopped(&self) -> impl Iterator<Item = PdMemberId> {
        self.all().filter(|member| !self.is_running(*member))
    }

    /// Whether enough members run to elect a leader.
    pub fn has_majority(&self) -> bool {
        self.all.len() < 2 * self.running().count()
    }

    /// Refuses to stop members that do not run, or to start some that do.
    pub(super) fn check(&self, members: &[PdMemberId], must_run: bool) -> Result<(), PdFault> {
        for &member in members {
            if !self.all.contains(&member) {
                return Err(PdFault::NoSuchMember(member));
            }
            match (must_run, self.is_running(member)) {
                (true, false) => return Err(PdFault::MemberStopped(member)),
                (false, true) => return Err(PdFault::MemberRunning(member)),
                (true, true) | (false, false) => {}
            }
        }
        Ok(())
    }

    /// Lets the next running member stand for election. In etcd, chance decides which one does.
    pub(super) fn pass_on(&mut self) {
        let later = self.running().find(|member| self.candidate < *member);
        let first = self.running().next();
        self.candidate = later.or(first).unwrap_or(self.candidate);
    }

    /// The member that ran last becomes a cluster of its own. etcd: `force-new-cluster`.
    pub(super) fn leave_one(&mut self) {
        self.all = vec![self.candidate];
    }

    /// A PD that is deployed anew has all members again, and none runs yet.
    pub(super) fn deploy(&mut self) {
        *self = Members { stopped: PdMemberId::ALL.into(), ..Members::default() };
    }

    /// Folds which members are stopped, where PD's state does not tell.
    pub(super) fn digest(&self, fold: &mut impl FnMut(u64)) {
        if self.running().next().is_some() {
            self.stopped().for_each(|member| fold(member.0));
        }
    }
}

impl Pd {
    pub fn members(&self) -> &Members {
        &self.members
    }

    pub fn leader(&self) -> Option<PdMemberId> {
        self.has_leader().then_some(self.members.candidate)
    }

    /// Ends the processes of members without warning. PD goes on if its leader and a majority stay.
    pub(super) fn stop_members(
        &mut self,
        now: Millis,
        members: &[PdMemberId],
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.members.stopped.extend(members);
        let is_leader_gone = members.contains(&self.members.candidate);
        if is_leader_gone {
            self.members.pass_on();
        }
        let next = if self.members.running().next().is_none() {
            PdState::Stopped
        } else if !self.members.has_majority() {
            PdState::NoMajority
        } else if is_leader_gone {
            PdState::Electing(now.after(FAILOVER_MS))
        } else {
            return;
        };
        self.lose_leader(now, next, cause, events);
    }

    /// Starts members. If they complete a majority, an election follows.
    pub(super) fn start_members(
        &mut self,
        now: Millis,
        members: &[PdMemberId],
        cause: EventId,
        events: &mut EventLog,
    ) {
        let had_majority = self.members.has_majority();
        self.members.stopped.retain(|member| !members.contains(member));
        if had_majority {
            return;
        }
        if !self.members.is_running(self.members.candidate) {
            self.members.pass_on();
        }
        // The next leader can only begin when the lease of the last one is over. PD:
        // `server/server.go:campaignLeader`.
        let next = match self.members.has_majority() {
            true => PdState::Electing(now.after(LEASE_MS)),
            false => PdState::NoMajority,
        };
        self.lose_leader(now, next, cause, events);
    }
}
