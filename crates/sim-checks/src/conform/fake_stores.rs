//! Fake stores: they carry out a recovery plan at once by editing their reports, as the mock in
//! PD's tests does. Real stores go through Raft, and so end up with other epochs.

use std::sync::Arc;

use sim::message::{DemotePlan, PeerReport, RecoveryPlan, StoreReport};
use sim::region::{PeerRole, Region};
use sim::release::LearnersOnDemotion;
use sim::sorted::SortedMap;
use sim::{RegionId, StoreId};

/// The report that each alive store would send.
#[derive(Clone, Debug)]
pub struct FakeStores {
    reports: SortedMap<StoreId, StoreReport>,
    learners_on_demotion: LearnersOnDemotion,
}

impl FakeStores {
    /// Stores that report these peers in the first round, `step`.
    pub fn new(
        reports: SortedMap<StoreId, Vec<PeerReport>>,
        step: u64,
        learners_on_demotion: LearnersOnDemotion,
    ) -> FakeStores {
        let report = |(store, peer_reports)| (store, StoreReport { step, peer_reports });
        FakeStores { reports: reports.into_iter().map(report).collect(), learners_on_demotion }
    }

    /// Their ids, ascending.
    pub fn stores(&self) -> Vec<StoreId> {
        self.reports.keys().copied().collect()
    }

    pub fn report(&self, store: StoreId) -> Option<&StoreReport> {
        self.reports.get(&store)
    }

    /// Applies a plan to a store's report, so that its next heartbeat answers the plan.
    pub fn carry_out(&mut self, store: StoreId, plan: &RecoveryPlan) {
        let report = self
            .reports
            .entry(store)
            .or_insert_with(|| StoreReport { step: 0, peer_reports: Vec::new() });
        report.step = plan.step;
        if let Some(force_leader) = &plan.force_leader {
            for peer in &mut report.peer_reports {
                if force_leader.enter_force_leaders.contains(&peer.region.id) {
                    peer.is_force_leader = true;
                }
            }
            return;
        }

        // Any other plan also ends the store's force leaders.
        report.peer_reports.extend(plan.creates.iter().map(newly_created));
        report.peer_reports.retain(|peer| !plan.tombstones.contains(&peer.region.id));
        for demote in &plan.demotes {
            self.demote(store, demote);
        }
        self.exit_force_leader(store);
    }

    /// A store's force leaders become ordinary peers.
    pub fn exit_force_leader(&mut self, store: StoreId) {
        let Some(report) = self.reports.get_mut(&store) else { return };
        for peer in &mut report.peer_reports {
            peer.is_force_leader = false;
        }
    }

    /// Applies a demotion to every store's copy of the region at once.
    fn demote(&mut self, executing: StoreId, demote: &DemotePlan) {
        let learners = self.learners_on_demotion;
        let peers = self.reports.values_mut().flat_map(|report| &mut report.peer_reports);
        for peer in peers.filter(|peer| peer.region.id == demote.region) {
            let region = Arc::make_mut(&mut peer.region);
            leave_joint_and_promote(region, executing);
            demote_failed(region, demote, learners);
            region.epoch.conf_ver += 1;
        }
    }
}

/// Leaves a joint state, and promotes the executing store's peer if it is a learner.
fn leave_joint_and_promote(region: &mut Region, executing: StoreId) {
    for peer in &mut region.peers {
        peer.role = match peer.role {
            PeerRole::Learner if peer.store == executing => PeerRole::Voter,
            PeerRole::Learner | PeerRole::DemotingVoter => PeerRole::Learner,
            PeerRole::IncomingVoter | PeerRole::Voter => PeerRole::Voter,
        };
    }
}

/// Demotes the listed voters to learners. Listed learners are removed, except by older TiKVs.
fn demote_failed(region: &mut Region, demote: &DemotePlan, learners: LearnersOnDemotion) {
    let listed = |id| demote.failed_voters.iter().any(|peer| peer.id == id);
    region.peers.retain(|peer| match (peer.role, learners) {
        (PeerRole::Learner, LearnersOnDemotion::Remove) => !listed(peer.id),
        (PeerRole::Learner, LearnersOnDemotion::Keep)
        | (PeerRole::Voter | PeerRole::IncomingVoter | PeerRole::DemotingVoter, _) => true,
    });
    for peer in region.peers.iter_mut().filter(|peer| listed(peer.id)) {
        peer.role = PeerRole::Learner;
    }
}

/// The report of a peer that a plan has just created.
fn newly_created(region: &Region) -> PeerReport {
    PeerReport {
        region: Arc::new(region.clone()),
        term: 1,
        last_index: 10,
        commit: 10,
        applied: 0,
        is_force_leader: false,
        has_commit_merge: false,
    }
}

/// The members of a region, as the first store that has it reports them.
pub fn members(fake_stores: &FakeStores, region: RegionId) -> Option<Vec<sim::region::Peer>> {
    let mut peers = fake_stores.reports.values().flat_map(|report| &report.peer_reports);
    let report = peers.find(|report| report.region.id == region)?;
    Some(report.region.peers.clone())
}
