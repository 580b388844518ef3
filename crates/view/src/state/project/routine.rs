//! Tells routine work from faults. While PD moves a replica, and while a Region splits, new
//! replicas are empty and PD's records lag behind. That is no fault as long as the Region has all
//! its replicas, and they work.

use sim::event::OperatorName;
use sim::health::quorum::has_majority;
use sim::health::{Facts, LeaderState, PdMismatch};
use sim::ids::SECOND;
use sim::pd::steps::OpStep;
use sim::raftstore::{PeerFsm, RaftRole};
use sim::region::{Peer, Region};
use sim::sorted::{SortedMap, StableSort};
use sim::store::Engine;
use sim::{Cluster, Event, EventKind, Millis, RegionId};

use crate::state::cluster_view::{RegionRow, ReplicaMatrix};
use crate::state::findings::RoutineWork;
use crate::state::links::FaultyLink;
use crate::state::participation::Replica;

/// PD's records may lag for this long after a change, because a leader reports once a minute.
const REPORT_LAG_MS: u64 = 70 * SECOND;

/// A Region that has no leader this long after its split has missed its first election.
const FIRST_ELECTION_MS: u64 = SECOND;

/// The routine work that has last been done on each Region, and when.
#[derive(Clone, Debug, Default)]
pub(super) struct RoutineHistory {
    finished: SortedMap<RegionId, (RoutineWork, Millis)>,
}

impl RoutineHistory {
    pub(super) fn read_event(&mut self, event: &Event) {
        if let EventKind::RegionSplit { region, new, .. } = &event.kind {
            for part in new.iter().chain([region]) {
                self.finished.insert(part.id, (RoutineWork::Splitting, event.at));
            }
        } else if let EventKind::OperatorEnded { region, name, .. } = event.kind
            && let Some(work) = work_of_operator(name)
        {
            self.finished.insert(region, (work, event.at));
        }
    }

    /// The work that has ended on a Region within the last `ms`.
    fn recent(&self, cluster: &Cluster, region: RegionId, ms: u64) -> Option<RoutineWork> {
        let (work, at) = *self.finished.get(&region)?;
        (cluster.now().since(at) < ms).then_some(work)
    }

    /// The peer that is about to lead a Region after a split or a transfer of its leader. With a
    /// majority on faultless links, it wins within a second, and clients only retry meanwhile.
    pub(super) fn incoming_leader<'a>(
        &self,
        cluster: &'a Cluster,
        region: &Region,
        links: &[FaultyLink],
    ) -> Option<&'a PeerFsm> {
        let is_new =
            self.recent(cluster, region.id, FIRST_ELECTION_MS) == Some(RoutineWork::Splitting);
        let operator = cluster.pd().operator(region.id);
        let is_transfer = operator.is_some_and(|operator| {
            let step = operator.steps.get(operator.current_step);
            work_of_operator(operator.name).is_some()
                && matches!(step, Some(OpStep::TransferLeader { .. }))
        });
        if !is_new && !is_transfer {
            return None;
        }

        let mut peers =
            region.peers.iter().filter_map(|member| cluster.store(member.store)?.peer(region.id));
        // The target of a transfer skips the pre-vote.
        let candidate = peers.find(|peer| {
            peer.raft_role() == RaftRole::Candidate
                || (is_new && peer.raft_role() == RaftRole::PreCandidate)
        })?;
        let votes_at_once = |voter: Peer| {
            cluster.store(voter.store).is_some_and(|store| store.is_running())
                && !cluster.is_paused(voter.store)
                && FaultyLink::find(links, candidate.store().into(), voter.store.into()).is_none()
        };
        has_majority(region, votes_at_once).then_some(candidate)
    }

    /// Takes the passing effects of routine work out of the health rules' input. Returns that
    /// work, if any is under way or still shows in PD's records.
    pub(super) fn correct_facts(
        &self,
        cluster: &Cluster,
        matrix: &ReplicaMatrix,
        facts: &mut Facts<'_>,
    ) -> Option<RoutineWork> {
        let mut worked_on = Vec::new();
        for row in matrix.rows.iter() {
            let running = cluster
                .pd()
                .operator(row.region)
                .and_then(|operator| work_of_operator(operator.name));
            let work = running.or_else(|| self.recent(cluster, row.region, REPORT_LAG_MS));
            if let Some(work) = work {
                worked_on.push((row.region, (&**row, work)));
            }
        }
        worked_on.stable_sort_by_key(|(region, _)| *region);
        let worked_on: WorkedOn<'_> = worked_on.into_iter().collect();

        let in_regions = correct_regions(cluster, &worked_on, facts);
        let in_tables = correct_tables(cluster, matrix, &worked_on, facts);
        in_regions.or(in_tables)
    }
}

/// The Regions with running or recent routine work.
type WorkedOn<'a> = SortedMap<RegionId, (&'a RegionRow, RoutineWork)>;

/// Corrects the leaders and members of the Regions. Returns the work that is noticeable in them.
fn correct_regions(
    cluster: &Cluster,
    worked_on: &WorkedOn<'_>,
    facts: &mut Facts<'_>,
) -> Option<RoutineWork> {
    let mut noted = None;
    for listed in &mut facts.regions {
        let Some(&(row, work)) = worked_on.get(&listed.region.id) else { continue };
        // The row already counts an incoming leader as elected.
        if let (LeaderState::None, Some(leader)) = (listed.leader, row.leader) {
            listed.leader = LeaderState::Elected(leader);
        }
        if !row.replicas().all(Replica::is_working) {
            continue;
        }

        let mut is_noticeable = listed.has_operator;
        if work == RoutineWork::Splitting
            && matches!(listed.pd_mismatch, Some(PdMismatch::Unreported))
        {
            listed.pd_mismatch = None;
            is_noticeable = true;
        }
        for member in members_with_expected_lag(cluster, row, work) {
            if let Some(peer) = facts.peers.get_mut(&member.id)
                && (peer.is_pending || peer.is_empty)
            {
                peer.is_pending = false;
                peer.is_empty = false;
                peer.is_absent = false;
                is_noticeable = true;
            }
        }
        if is_noticeable {
            noted = Some(work);
        }
    }
    noted
}

/// TiDB's progress dips if it polls while a learner moves or splits. Marks the tables as ready in
/// which that explains every missing Region, and returns the work that has caused such a dip.
fn correct_tables(
    cluster: &Cluster,
    matrix: &ReplicaMatrix,
    worked_on: &WorkedOn<'_>,
    facts: &mut Facts<'_>,
) -> Option<RoutineWork> {
    let mut noted = None;
    for table in cluster
        .tidb()
        .tables()
        .filter(|table| table.available && table.held_replica_count.is_none())
    {
        let explaining_work = |region: &RegionId| {
            let &(row, work) = worked_on.get(region)?;
            let learners = matrix.members(row).filter(|(cell, store)| {
                store.engine == Engine::TiFlash && cell.is_working() && !store.is_being_emptied()
            });
            (learners.count() as u64 >= table.replica_count).then_some(work)
        };
        let explanations: Option<Vec<RoutineWork>> =
            table.missing_regions.iter().map(explaining_work).collect();
        if let Some(work) = explanations.and_then(|mut all| all.pop())
            && let Some(listed) = facts.tables.iter_mut().find(|listed| listed.id == table.id)
        {
            listed.is_tiflash_ready = Some(true);
            noted = Some(work);
        }
    }
    noted
}

/// The members of a Region that are no further behind than its routine `work` explains: they are
/// new, or need no snapshot. A new leader reports even those as pending until they have answered.
fn members_with_expected_lag(cluster: &Cluster, row: &RegionRow, work: RoutineWork) -> Vec<Peer> {
    let operator = cluster
        .pd()
        .operator(row.region)
        .filter(|operator| work_of_operator(operator.name).is_some());
    let is_new = |member: Peer| {
        let mut steps = operator.iter().flat_map(|operator| operator.steps.iter());
        work == RoutineWork::Splitting
            || steps.any(|step| matches!(step, OpStep::AddLearner(added) if added.id == member.id))
    };
    let peer_on = |store| cluster.store(store)?.peer(row.region);
    let needs_no_snapshot = |member: Peer| {
        let peers = peer_on(member.store).zip(row.leader.and_then(peer_on));
        peers.is_some_and(|(peer, leader)| peer.last_index() + 1 >= leader.first_index())
    };
    let members = row.configuration.peers.iter().copied();
    members.filter(|member| is_new(*member) || needs_no_snapshot(*member)).collect()
}

/// `None` for an operator that repairs a Region, or changes its number of replicas.
#[expect(clippy::wildcard_enum_match_arm, reason = "only the listed operators are routine")]
fn work_of_operator(name: OperatorName) -> Option<RoutineWork> {
    match name {
        OperatorName::BalanceLeader
        | OperatorName::BalanceRegion
        | OperatorName::MoveToBetterLocation
        | OperatorName::AdminMovePeer
        | OperatorName::AdminTransferLeader => Some(RoutineWork::Balancing),
        OperatorName::AdminSplitRegion | OperatorName::RuleSplitRegion => {
            Some(RoutineWork::Splitting)
        }
        OperatorName::AdminMergeRegion | OperatorName::MergeRegion => Some(RoutineWork::Merging),
        _ => None,
    }
}
