//! Tells routine work from faults. While PD moves a replica, and while a Region splits, new
//! replicas are empty and PD's records lag behind. That is no fault as long as the Region has all
//! its replicas, and they work.

use crate::base::ids::{RegionId, SECOND};
use crate::base::region::{Peer, Region};
use crate::base::store::{Engine, StoreStatus};
use crate::cluster::Cluster;
use crate::health::quorum::has_majority;
use crate::health::{Facts, LeaderState, PdMismatch, RegionFacts};
use crate::pd::operators::operator::Operator;
use crate::pd::operators::steps::OpStep;
use crate::proto::event::RoutineWork;
use crate::tidb::Table;
use crate::tikv::raftstore::{PeerFsm, RaftRole};

/// PD's records may lag for this long after a change, because a leader reports once a minute.
const REPORT_LAG_MS: u64 = 70 * SECOND;

/// A Region that has no leader this long after its split has missed its first election.
const FIRST_ELECTION_MS: u64 = SECOND;

impl Cluster {
    /// The peer that is about to lead a Region at the start of a run, after a split, or after a
    /// transfer of its leader. With a majority on faultless links it wins, and clients only retry
    /// meanwhile. After a split, that can take a Raft heartbeat's interval and a second more,
    /// because a voter may learn of the split only from the next heartbeat.
    pub fn incoming_leader(&self, region: &Region) -> Option<&PeerFsm> {
        if let Some(first) = self.first_leader(region) {
            return Some(first);
        }
        let recent_work = self.ctx.events.routine.recent(region.id, self.now(), FIRST_ELECTION_MS);
        let is_new = recent_work == Some(RoutineWork::Splitting);
        let is_transfer = self.routine_operator(region.id).is_some_and(|operator| {
            matches!(operator.steps.get(operator.current_step), Some(OpStep::TransferLeader { .. }))
        });
        if !is_new && !is_transfer {
            return None;
        }

        let mut peers =
            region.peers.iter().filter_map(|member| self.store(member.store)?.peer(region.id));
        // The target of a transfer skips the pre-vote.
        let candidate = peers.find(|peer| {
            peer.raft_role() == RaftRole::Candidate
                || (is_new && peer.raft_role() == RaftRole::PreCandidate)
        })?;
        let votes_at_once = |voter: Peer| {
            self.ctx.can_answer(voter.store, candidate.store())
                && self.ctx.network.is_faultless(candidate.store(), voter.store)
        };
        has_majority(region, votes_at_once).then_some(candidate)
    }

    /// Adds the transient effects of routine work to [`Facts::routine`].
    pub(super) fn add_routine_work(&self, facts: &mut Facts<'_>) {
        for index in 0..facts.regions.len() {
            let listed = facts.regions[index];
            if let Some(work) = self.routine_work_on(listed.region.id) {
                self.add_work_on_region(listed, work, facts);
            }
        }

        for table in self.tidb.tables() {
            if let Some(work) = self.work_behind_progress_dip(table, facts)
                && let Some(listed) = facts.tables.iter_mut().find(|listed| listed.id == table.id)
            {
                listed.is_tiflash_ready = Some(true);
                facts.routine.work.get_or_insert(work);
            }
        }
    }

    fn add_work_on_region(
        &self,
        listed: RegionFacts<'_>,
        work: RoutineWork,
        facts: &mut Facts<'_>,
    ) {
        let region = listed.region;
        let leader = self.leader_of(region.id).or_else(|| self.incoming_leader(region));
        if let (LeaderState::None, Some(incoming)) = (listed.leader, leader) {
            facts.routine.incoming_leaders.insert(region.id, incoming.store());
        }
        if !region.peers.iter().all(|member| self.takes_part(*member, leader, facts)) {
            return;
        }

        let mut is_noticeable = listed.has_operator;
        if work == RoutineWork::Splitting && listed.pd_mismatch == Some(PdMismatch::Unreported) {
            facts.routine.new_regions.insert(region.id);
            is_noticeable = true;
        }
        for &member in &region.peers {
            let peer = facts.peer_facts(member.id);
            if !peer.is_pending && !peer.is_empty {
                continue;
            }
            let is_new =
                work == RoutineWork::Splitting || self.is_being_moved_in(region.id, member);
            // A new leader reports its followers as pending until they have answered.
            if is_new || leader.is_some_and(|leader| self.needs_no_snapshot(member, leader)) {
                facts.routine.lagging_peers.insert(member.id);
                is_noticeable = true;
            }
        }
        if is_noticeable {
            facts.routine.work = Some(work);
        }
    }

    /// TiDB's progress dips if it polls while a learner moves or splits. Returns that work, if it
    /// explains every Region of the table that TiDB has found missing on TiFlash.
    fn work_behind_progress_dip(&self, table: &Table, facts: &Facts<'_>) -> Option<RoutineWork> {
        if !table.available || table.held_replica_count.is_some() {
            return None;
        }
        let stays_on_tiflash = |member: &&Peer| {
            facts.stores.get(&member.store).is_some_and(|store| {
                store.meta.engine == Engine::TiFlash
                    && matches!(store.status(), Some(StoreStatus::Up | StoreStatus::Disconnected))
            })
        };

        let mut work = None;
        for &region in &table.missing_regions {
            work = Some(self.routine_work_on(region)?);
            let leader = self.leader_of(region);
            let learners = self.newest_region(region)?.peers.iter().filter(stays_on_tiflash);
            let working = learners.filter(|learner| self.takes_part(**learner, leader, facts));
            if (working.count() as u64) < table.replica_count {
                return None;
            }
        }
        work
    }

    /// The work that is under way on a Region, or may still show in PD's records.
    fn routine_work_on(&self, region: RegionId) -> Option<RoutineWork> {
        let operator = self.pd.operator(region);
        let running = operator.and_then(|operator| RoutineWork::from_operator(operator.name));
        running.or_else(|| self.ctx.events.routine.recent(region, self.now(), REPORT_LAG_MS))
    }

    fn routine_operator(&self, region: RegionId) -> Option<&Operator> {
        let operator = self.pd.operator(region);
        operator.filter(|operator| RoutineWork::from_operator(operator.name).is_some())
    }

    /// Whether a member runs or is being created, and gets the messages of its `leader`.
    fn takes_part(&self, member: Peer, leader: Option<&PeerFsm>, facts: &Facts<'_>) -> bool {
        let peer = facts.peer_facts(member.id);
        let is_cut_from =
            |leader: &PeerFsm| facts.is_cut(leader.region_id(), leader.store(), member.store);
        facts.is_running(member.store) == Some(true)
            && !self.is_paused(member.store)
            && (!peer.is_absent || peer.is_empty)
            && !leader.is_some_and(is_cut_from)
    }

    fn is_being_moved_in(&self, region: RegionId, member: Peer) -> bool {
        let adds = |step: &OpStep| matches!(step, OpStep::AddLearner(new) if new.id == member.id);
        self.routine_operator(region).is_some_and(|operator| operator.steps.iter().any(adds))
    }

    fn needs_no_snapshot(&self, member: Peer, leader: &PeerFsm) -> bool {
        let peer = self.store(member.store).and_then(|store| store.peer(leader.region_id()));
        peer.is_some_and(|peer| peer.last_index() + 1 >= leader.first_index())
    }
}
