//! PD's members, usually three. They keep PD's metadata in an embedded etcd, which is a Raft group
//! of its own, so PD has a leader only while most of them run. PD: `pkg/member`.
//!
//! That Raft group is not simulated: a member runs or it does not, and all have the same disk.

use super::leader::{FAILOVER_MS, LEASE_MS, PdState, PdStorage};
use crate::base::ids::{EventId, Millis, PdMemberId};
use crate::base::sorted::{SortedMap, StableSort};
use crate::pd::Pd;
use crate::proto::command::MemberKey;
use crate::proto::event::EventLog;
use crate::proto::host::HostError;
use crate::proto::refusal::{PdError, Refusal};
use crate::proto::setup::Setup;
use crate::proto::tiup::TiupError;

/// How many members a simulated PD can have beyond its initial number.
const MAX_ADDED_MEMBERS: u64 = 3;

/// How many further names there are, for members that take the places of lost machines.
const SPARE_NAMES: u64 = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PdMembers {
    /// How many there were at the start.
    initial_count: u64,
    /// The hosts that the user has named, for errors.
    hosts: SortedMap<PdMemberId, String>,
    /// Those that count for the majority, ascending.
    all: Vec<PdMemberId>,
    /// Those that TiUP operates, ascending. PD and TiUP can each lose a member without the other.
    deployed: Vec<PdMemberId>,
    /// The nodes that `--force-new-cluster` has left behind, ascending. They never run again, but
    /// TiUP lists them until they are scaled in.
    lost: Vec<PdMemberId>,
    stopped: Vec<PdMemberId>,
    /// Those whose machines are gone, ascending. They stay here after TiUP has forgotten them.
    unreachable: Vec<PdMemberId>,
    /// The member that leads, or will after the next election. While none runs, the last such one.
    candidate: PdMemberId,
}

impl PdMembers {
    pub(in crate::pd) fn from_setup(setup: &Setup) -> PdMembers {
        let places = setup.pd_places.iter();
        let hosts = places.filter_map(|(member, place)| Some((*member, place.host()?.to_owned())));
        PdMembers::new(setup.pd_member_count(), hosts.collect())
    }

    fn new(initial_count: u64, hosts: SortedMap<PdMemberId, String>) -> PdMembers {
        let all: Vec<PdMemberId> = (1..=initial_count).map(PdMemberId).collect();
        PdMembers {
            initial_count,
            hosts,
            deployed: all.clone(),
            all,
            lost: Vec::new(),
            stopped: Vec::new(),
            unreachable: Vec::new(),
            candidate: PdMemberId(1),
        }
    }

    /// Every member, by ascending ID.
    pub fn all(&self) -> impl Iterator<Item = PdMemberId> {
        self.all.iter().copied()
    }

    /// The nodes of PD in TiUP's topology, without the lost ones, by ascending ID.
    pub fn deployed(&self) -> impl Iterator<Item = PdMemberId> {
        self.deployed.iter().copied()
    }

    /// The nodes that `--force-new-cluster` has left behind in TiUP's topology, by ascending ID.
    pub fn lost(&self) -> impl Iterator<Item = PdMemberId> {
        self.lost.iter().copied()
    }

    /// All nodes of PD that `tiup cluster display` lists, by ascending ID.
    pub fn listed_by_tiup(&self) -> impl Iterator<Item = PdMemberId> {
        let mut nodes: Vec<_> = self.deployed().chain(self.lost()).collect();
        nodes.stable_sort();
        nodes.into_iter()
    }

    /// Whether a member's process runs. It may still be without a leader.
    pub fn is_running(&self, member: PdMemberId) -> bool {
        self.all.contains(&member) && !self.stopped.contains(&member)
    }

    /// The members whose processes run, by ascending ID.
    pub fn running(&self) -> impl Iterator<Item = PdMemberId> {
        self.all().filter(|member| self.is_running(*member))
    }

    /// The members whose processes do not run, by ascending ID.
    pub fn stopped(&self) -> impl Iterator<Item = PdMemberId> {
        self.all().filter(|member| !self.is_running(*member))
    }

    /// Whether a member's machine answers.
    pub fn is_reachable(&self, member: PdMemberId) -> bool {
        !self.unreachable.contains(&member)
    }

    /// The names that members can have now, in the order in which new members get them. After three
    /// initial members, that is 4, 5, 6, then 1, 2, 3. A lost machine's name is never used again.
    pub(crate) fn usable_names(&self) -> impl Iterator<Item = PdMemberId> {
        let initial = self.initial_count;
        let most = initial + MAX_ADDED_MEMBERS;
        let numbers = (initial + 1..=most).chain(1..=initial).chain(most + 1..=most + SPARE_NAMES);
        numbers.map(PdMemberId).filter(|member| self.is_reachable(*member)).take(most as usize)
    }

    /// The names that neither PD nor TiUP lists, in the order in which new members get them.
    pub fn unused_names(&self) -> impl Iterator<Item = PdMemberId> {
        let lists = [&self.all, &self.deployed, &self.lost];
        self.usable_names().filter(move |name| lists.iter().all(|list| !list.contains(name)))
    }

    /// Checks that TiUP reaches the machines of `nodes`.
    ///
    /// # Errors
    /// TiUP's error for the first machine that is gone.
    pub fn check_tiup_reaches(
        &self,
        nodes: impl IntoIterator<Item = PdMemberId>,
    ) -> Result<(), Refusal> {
        match nodes.into_iter().find(|node| !self.is_reachable(*node)) {
            Some(node) => Err(TiupError::Unreachable(self.host(node)).into()),
            None => Ok(()),
        }
    }

    fn host(&self, member: PdMemberId) -> String {
        self.hosts.get(&member).cloned().unwrap_or_else(|| member.name())
    }

    /// The stopped members that still have their machines, and that TiUP has not destroyed.
    pub fn startable(&self) -> impl Iterator<Item = PdMemberId> {
        self.stopped().filter(|member| self.deployed.contains(member) && self.is_reachable(*member))
    }

    /// Whether enough members run to elect a leader.
    pub fn has_majority(&self) -> bool {
        2 * self.running().count() > self.all.len()
    }

    /// Checks that a member exists, and that its machine answers.
    pub(in crate::pd) fn check_machine(&self, member: PdMemberId) -> Result<(), Refusal> {
        if !self.is_reachable(member) {
            return Err(HostError::Unreachable(self.host(member)).into());
        }
        if !self.all.contains(&member) || !self.deployed.contains(&member) {
            return Err(Refusal::Pd(PdError::NoSuchMember(member)));
        }
        Ok(())
    }

    /// Checks that the members have machines, and are all running (`must_run`) or all stopped.
    pub(in crate::pd) fn check(
        &self,
        members: &[PdMemberId],
        must_run: bool,
    ) -> Result<(), Refusal> {
        for &member in members {
            self.check_machine(member)?;
            match (must_run, self.is_running(member)) {
                (true, false) => return Err(Refusal::Pd(PdError::MemberStopped(member))),
                (false, true) => return Err(Refusal::Pd(PdError::MemberRunning(member))),
                (true, true) | (false, false) => {}
            }
        }
        Ok(())
    }

    /// The member that `member delete` would remove. etcd refuses if the others would have no
    /// running majority. etcd: `server.go:mayRemoveMember`.
    pub(in crate::pd) fn to_delete(&self, key: MemberKey) -> Result<PdMemberId, PdError> {
        let matches_key = |member: &PdMemberId| match key {
            MemberKey::Name(named) => *member == named,
            MemberKey::Id(id) => member.etcd_id() == id,
        };
        let member = self.all().find(matches_key).ok_or(PdError::NoMemberToDelete(key))?;
        let others_running = self.running().filter(|other| *other != member).count();
        // The others need a majority among themselves: with 3 members, both others must run.
        if 2 * others_running < self.all.len() {
            return Err(PdError::MemberNeeded(key));
        }
        Ok(member)
    }

    /// Lets the next running member stand for election. In etcd, chance decides which one does.
    pub(in crate::pd) fn choose_next_candidate(&mut self) {
        let later = self.running().find(|member| *member > self.candidate);
        let first = self.running().next();
        self.candidate = later.or(first).unwrap_or(self.candidate);
    }

    /// The member that `--force-new-cluster` starts if the command names no host: the one that ran
    /// last, or another if its machine is gone.
    pub(in crate::pd) fn survivor(&self) -> PdMemberId {
        if self.is_reachable(self.candidate) {
            return self.candidate;
        }
        self.startable().next().unwrap_or(self.candidate)
    }

    /// Resets to a newly deployed PD: it has all members and machines again, and none runs yet.
    pub(in crate::pd) fn deploy(&mut self) {
        *self = PdMembers::new(self.initial_count, self.hosts.clone());
        self.stopped = self.all.clone();
    }

    /// Feeds the members into the run's fingerprint, as far as PD's state does not imply them:
    /// unusual member lists, the stopped members while others run, and the lost machines.
    pub(in crate::pd) fn digest(&self, fold: &mut impl FnMut(u64)) {
        // The usual lists are the initial members, and one after `force-new-cluster`.
        let is_initial = self.all().eq((1..=self.initial_count).map(PdMemberId));
        let is_usual = is_initial || self.all.len() == 1;
        if !is_usual || self.deployed != self.all {
            self.all().for_each(|member| fold(member.0 << 8));
            self.deployed().for_each(|member| fold(member.0 << 16));
        }
        if self.running().next().is_some() {
            self.stopped().for_each(|member| fold(member.0));
        }
        self.unreachable.iter().for_each(|member| fold(member.0 << 24));
    }
}

impl Pd {
    pub fn members(&self) -> &PdMembers {
        &self.members
    }

    pub fn leader(&self) -> Option<PdMemberId> {
        self.has_leader().then_some(self.members.candidate)
    }

    /// Adds a running member, with a copy of the others' data. PD: `server/join/join.go`.
    pub(crate) fn add_member(&mut self, member: PdMemberId, host: String) {
        self.members.hosts.insert(member, host);
        let PdMembers { all, deployed, lost, stopped, .. } = &mut self.members;
        for list in [all, deployed] {
            list.push(member);
            list.stable_sort();
            list.dedup();
        }
        stopped.retain(|other| *other != member);
        // In saved runs, a new member takes the name of a lost node, and so replaces that node.
        lost.retain(|other| *other != member);
    }

    /// Takes a member out of etcd, which ends its process.
    pub(in crate::pd) fn delete_member(
        &mut self,
        now: Millis,
        key: MemberKey,
        cause: EventId,
        events: &mut EventLog,
    ) {
        let member = self.members.to_delete(key).expect("the command was checked");
        self.members.all.retain(|other| *other != member);
        self.stop_members(now, &[member], cause, events);
    }

    /// Starts a member of a stopped PD as a cluster of its own. etcd: `force-new-cluster`.
    pub(in crate::pd) fn force_new_cluster(
        &mut self,
        now: Millis,
        member: PdMemberId,
        cause: EventId,
        events: &mut EventLog,
    ) {
        let members = &mut self.members;
        members.lost = members.listed_by_tiup().filter(|node| *node != member).collect();
        members.all = vec![member];
        members.deployed = vec![member];
        members.candidate = member;
        self.start_members(now, &[member], cause, events);
    }

    /// Starts as many new members as a stopped PD has, with empty disks. They take the places of
    /// all its nodes in TiUP's topology.
    pub(in crate::pd) fn deploy_anew(
        &mut self,
        now: Millis,
        cause: EventId,
        events: &mut EventLog,
    ) {
        let members = &mut self.members;
        let mut new: Vec<_> = members.unused_names().take(members.all.len()).collect();
        new.stable_sort();
        members.lost.clear();
        for list in [&mut members.all, &mut members.deployed, &mut members.stopped] {
            list.clone_from(&new);
        }
        self.storage = PdStorage::lost_by(cause);
        self.start_members(now, &new, cause, events);
    }

    /// Takes the machines of members away, with the processes that run on them. The members count
    /// for the majority until PD deletes them.
    pub(in crate::pd) fn lose_machines(
        &mut self,
        now: Millis,
        members: &[PdMemberId],
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.members.unreachable.extend(members);
        self.members.unreachable.stable_sort();
        let running: Vec<_> =
            self.members.running().filter(|member| members.contains(member)).collect();
        if !running.is_empty() {
            self.stop_members(now, &running, cause, events);
        }
    }

    /// TiUP has destroyed a stopped member. It counts for the majority until PD deletes it.
    pub(crate) fn undeploy_member(&mut self, member: PdMemberId) {
        self.members.deployed.retain(|other| *other != member);
        self.members.lost.retain(|other| *other != member);
    }

    /// Kills the processes of members. PD keeps serving if its leader and a majority survive.
    pub(in crate::pd) fn stop_members(
        &mut self,
        now: Millis,
        members: &[PdMemberId],
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.members.stopped.extend(members);
        // The candidate is the member that leads, or is about to.
        let is_leader_gone = members.contains(&self.members.candidate);
        if is_leader_gone {
            self.members.choose_next_candidate();
        }

        let next = if self.members.running().next().is_none() {
            PdState::Stopped
        } else if !self.members.has_majority() {
            PdState::NoMajority
        } else if is_leader_gone {
            PdState::Electing(now.after(FAILOVER_MS))
        } else {
            // Only followers have stopped, and enough members remain.
            return;
        };
        self.lose_leader(now, next, cause, events);
    }

    /// Starts members. If they complete a majority, an election follows.
    pub(in crate::pd) fn start_members(
        &mut self,
        now: Millis,
        members: &[PdMemberId],
        cause: EventId,
        events: &mut EventLog,
    ) {
        let had_majority = self.members.has_majority();
        self.members.stopped.retain(|member| !members.contains(member));
        // With a majority, PD already has a leader or is electing one: nothing else changes.
        if had_majority {
            return;
        }

        if !self.members.is_running(self.members.candidate) {
            self.members.choose_next_candidate();
        }
        // The next leader can only begin when the lease of the last one is over. PD:
        // `server/server.go:campaignLeader`.
        let next = if self.members.has_majority() {
            PdState::Electing(now.after(LEASE_MS))
        } else {
            PdState::NoMajority
        };
        self.lose_leader(now, next, cause, events);
    }
}
