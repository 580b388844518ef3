//! Plans the next round of an unsafe recovery: finds the first stage that has anything to do, and
//! drafts each store's plan for it. A force leader leads its region without a quorum. An orphan is
//! a member whose store is alive, but has reported no peer of the region.

use crate::base::sorted::{SortedMap, SortedSet};

use super::error::RecoveryError;
use super::lost::{Detection, Quorum, RecoveryStores};
use super::select::select_leader;
use super::survey::{ReportedPeer, Survey};
use crate::base::behavior_reader::BehaviorReader;
use crate::base::ids::{RegionId, StoreId, TableId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::base::release::{DetectedStores, FailedStoresFrom, OrphanedPeers};
use crate::base::store::Engine;
use crate::pd::records::stores::{IdAllocator, StoreTable};
use crate::proto::event::RecoveryStage;
use crate::proto::message::{DemotePlan, ForceLeaderPlan, RecoveryPlan, StoreReport};

/// The stages that change peers, in the order they are tried. When none has anything to do they
/// are all tried once more before the recovery goes on: a demotion may reveal work.
const REPAIR_STAGES: [RecoveryStage; 4] = [
    RecoveryStage::TombstoneTiFlashLearner,
    RecoveryStage::ForceLeaderForCommitMerge,
    RecoveryStage::ForceLeader,
    RecoveryStage::DemoteFailedVoter,
];

/// The stages after them.
const CLOSING_STAGES: [RecoveryStage; 2] =
    [RecoveryStage::CreateEmptyRegion, RecoveryStage::ExitForceLeader];

/// Works out plans from one round's reports. It changes nothing but its draft.
pub(super) struct Planner<'a> {
    pub(super) reports: &'a SortedMap<StoreId, StoreReport>,
    pub(super) survey: &'a Survey<'a>,
    pub(super) recovery_stores: &'a RecoveryStores,
    pub(super) stores: &'a StoreTable,
    pub(super) behaviors: &'a BehaviorReader,
    /// Whether an empty region may only be created where no peer has keys.
    pub(super) paranoid: bool,
    pub(super) draft: Draft,
}

/// The output of a [`Planner`].
#[derive(Debug, Default)]
pub(super) struct Draft {
    /// Plans by store. A store without one gets an empty plan.
    pub(super) plans: SortedMap<StoreId, RecoveryPlan>,
    pub(super) affected: Affected,
    pub(super) created: Vec<RegionId>,
    /// The orphaned learners of the regions that get a demotion. Only a release with
    /// [`OrphanedPeers::List`] lists them in its plan.
    pub(super) orphaned_learners: Vec<(RegionId, Peer)>,
}

/// Tables and meta regions a recovery has touched.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Affected {
    /// Tables, by the start keys of regions.
    pub(super) tables: SortedSet<TableId>,
    /// Regions of TiDB's own metadata.
    pub(super) meta_regions: SortedSet<RegionId>,
}

impl Affected {
    /// Records the table or meta region that a changed region belongs to, judging by its start key.
    /// As in PD, table id 0 stands for no table. PD: `recordAffectedRegion`.
    pub(super) fn record(&mut self, region: &Region) {
        if is_meta(&region.start) {
            self.meta_regions.insert(region.id);
        } else if let Some(table) = region.start.table().filter(|table| table.0 != 0) {
            self.tables.insert(table);
        }
    }

    pub(super) fn extend(&mut self, other: Affected) {
        self.tables.extend(other.tables);
        self.meta_regions.extend(other.meta_regions);
    }
}

/// Whether an encoded key (at least one group of eight bytes and its marker) starts with `m`.
fn is_meta(key: &Key) -> bool {
    key.bytes().len() >= 9 && key.bytes().starts_with(b"m")
}

impl Planner<'_> {
    /// The first stage from `from` on that has anything to do; its plans are in the draft. `None`
    /// when the recovery is complete. PD: `generatePlan`.
    ///
    /// # Errors
    /// The error with which the recovery fails.
    pub(super) fn next_stage(
        &mut self,
        from: RecoveryStage,
        ids: &mut IdAllocator,
    ) -> Result<Option<RecoveryStage>, RecoveryError> {
        let is_not_past = |stage: &&RecoveryStage| **stage >= from;
        let first_pass = REPAIR_STAGES.iter().filter(is_not_past);
        // A demotion may reveal more work, so these stages are all tried once more.
        let second_pass =
            if from <= RecoveryStage::DemoteFailedVoter { &REPAIR_STAGES[..] } else { &[] };
        let closing = CLOSING_STAGES.iter().filter(is_not_past);
        for stage in first_pass.chain(second_pass).chain(closing) {
            if self.draft_stage(*stage, ids)? {
                return Ok(Some(*stage));
            }
        }
        Ok(None)
    }

    /// Drafts the plans of one stage; false if it has nothing to do.
    fn draft_stage(
        &mut self,
        stage: RecoveryStage,
        ids: &mut IdAllocator,
    ) -> Result<bool, RecoveryError> {
        match stage {
            RecoveryStage::TombstoneTiFlashLearner => Ok(self.tombstone_tiflash_learners()),
            RecoveryStage::ForceLeaderForCommitMerge => self.choose_force_leaders(MergesOnly::Yes),
            RecoveryStage::ForceLeader => self.choose_force_leaders(MergesOnly::No),
            RecoveryStage::DemoteFailedVoter => {
                // Demotions and the removal of stale peers share one round, so draft both.
                let has_demotions = self.demote_failed_voters();
                let has_stale_peers = self.tombstone_stale_peers();
                Ok(has_demotions || has_stale_peers)
            }
            RecoveryStage::CreateEmptyRegion => self.create_empty_regions(ids),
            RecoveryStage::ExitForceLeader => Ok(self.exit_force_leaders()),
            RecoveryStage::Idle
            | RecoveryStage::CollectReport
            | RecoveryStage::Finished
            | RecoveryStage::Failed => unreachable!("{} has no plans", stage.name()),
        }
    }

    /// The newest regions that cannot elect a leader by themselves.
    fn regions_without_quorum(&self) -> Vec<ReportedPeer<'_>> {
        let lacks_quorum = |newest: &ReportedPeer<'_>| {
            !self.recovery_stores.can_elect_leader(newest.region(), Quorum::Joint)
        };
        self.survey.newest().filter(lacks_quorum).collect()
    }

    /// Plans to destroy each TiFlash learner that has the newest log of a region without a quorum.
    /// TiFlash cannot lead, and any other leader would lack the learner's newest entries. Returns
    /// whether there is such a learner.
    /// PD: `generateTombstoneTiFlashLearnerPlan`.
    fn tombstone_tiflash_learners(&mut self) -> bool {
        let mut tombstones = Vec::new();
        for newest in self.regions_without_quorum() {
            let leader = self.leader_for(newest.region());
            if self.engine(leader.store) == Some(Engine::TiFlash) {
                tombstones.push((leader.store, newest.report.region.clone()));
            }
        }
        for (store, region) in &tombstones {
            self.plan_of(*store).tombstones.push(region.id);
            self.draft.affected.record(region);
        }
        !tombstones.is_empty()
    }

    /// Chooses a force leader for each region without a quorum, and returns whether there was one.
    /// Regions with an uncommitted merge come first, in a stage of their own: a new leader's empty
    /// entry would keep the merge's target from catching up with its source.
    /// PD: `generateForceLeaderPlan`.
    fn choose_force_leaders(&mut self, merges_only: MergesOnly) -> Result<bool, RecoveryError> {
        let mut leaders = Vec::new();
        for newest in self.regions_without_quorum() {
            // Skip a region that got its force leader in an earlier round.
            if self.force_leader_of(newest.region().id).is_some() {
                continue;
            }
            match (merges_only, newest.report.has_commit_merge) {
                // A region without a merge waits for the next stage.
                (MergesOnly::Yes, false) => {}
                // The stage for merges should have dealt with this region.
                (MergesOnly::No, true) => {
                    return Err(RecoveryError::UnexpectedCommitMerge(newest.report.clone()));
                }
                (MergesOnly::Yes, true) | (MergesOnly::No, false) => {
                    // The best log may belong to a peer with an older epoch than `newest`'s.
                    let leader = self.leader_for(newest.region());
                    leaders.push((leader.store, leader.report.region.clone()));
                }
            }
        }

        for (store, region) in &leaders {
            self.order_force_leader(*store, region);
        }
        if leaders.is_empty() {
            return Ok(false);
        }
        // A store ends its force leaders when it gets a plan without a force-leader part. Give
        // every store that part, even if empty, so that the leaders of earlier rounds remain.
        for store in &self.recovery_stores.alive {
            self.draft.plans.entry(*store).or_default().force_leader.get_or_insert_default();
        }
        Ok(true)
    }

    /// Adds the order to become force leader of `region` to a store's plan. The plan also lists the
    /// failed stores: those named in the command, and those detected for this region.
    fn order_force_leader(&mut self, store: StoreId, region: &Region) {
        let detected = self.detected_stores(region);
        let named = &self.recovery_stores.named_failed;
        let new_plan = || ForceLeaderPlan {
            failed_stores: named.iter().copied().collect(),
            enter_force_leaders: Vec::new(),
        };
        let plan =
            self.draft.plans.entry(store).or_default().force_leader.get_or_insert_with(new_plan);
        plan.enter_force_leaders.push(region.id);
        for failed in detected {
            if !plan.failed_stores.contains(&failed) {
                plan.failed_stores.push(failed);
            }
        }
        self.draft.affected.record(region);
    }

    /// The stores of the region's failed peers, which `--auto-detect` adds to the plan, as its
    /// command names none. Empty without that flag, and in releases that fail to send them.
    fn detected_stores(&self, region: &Region) -> Vec<StoreId> {
        if self.recovery_stores.detection == Detection::Named
            || self.behaviors.is(DetectedStores::Withheld)
        {
            return Vec::new();
        }
        self.failed_peers(region).iter().map(|peer| peer.store).collect()
    }

    /// Orders each force leader to demote the failed voters of its region, and returns whether
    /// there was one. A region without a force leader, such as one that has just been split off, is
    /// left for the next round. PD: `generateDemoteFailedVoterPlan`.
    fn demote_failed_voters(&mut self) -> bool {
        let mut demotes = Vec::new();
        for newest in self.regions_without_quorum() {
            if let Some(leader) = self.force_leader_of(newest.region().id) {
                demotes.push((leader.store, leader.report.region.clone()));
            }
        }
        for (store, region) in &demotes {
            let failed_voters = self.failed_peers(region);
            let orphans = self.orphaned_learners(region).into_iter().map(|peer| (region.id, peer));
            self.draft.orphaned_learners.extend(orphans);
            self.plan_of(*store).demotes.push(DemotePlan { region: region.id, failed_voters });
            self.draft.affected.record(region);
        }
        !demotes.is_empty()
    }

    /// Plans to destroy the stale peers: those that cannot elect a leader, and whose region is not
    /// among the newest, because newer regions cover its keys or it has no known members. Returns
    /// whether there is such a peer.
    fn tombstone_stale_peers(&mut self) -> bool {
        let mut has_stale = false;
        let reports = self.reports;
        for (store, report) in reports {
            for peer in &report.peer_reports {
                let region = &peer.region;
                if !self.survey.is_newest(region.id)
                    && !self.recovery_stores.can_elect_leader(region, Quorum::Joint)
                {
                    self.plan_of(*store).tombstones.push(region.id);
                    self.draft.affected.record(region);
                    has_stale = true;
                }
            }
        }
        has_stale
    }

    /// Gives each store with a force leader an empty plan, which makes them step down. Returns
    /// whether there was one.
    /// PD: `generateExitForceLeaderPlan`.
    fn exit_force_leaders(&mut self) -> bool {
        let reports = self.reports;
        let mut has_force_leader = false;
        for (store, report) in reports {
            if report.peer_reports.iter().any(|peer| peer.is_force_leader) {
                self.draft.plans.entry(*store).or_default();
                has_force_leader = true;
            }
        }
        has_force_leader
    }

    /// The peers that a force leader shall demote or remove. Empty if leaving the joint state is
    /// enough to regain a quorum: then TiKV does just that. PD: `getFailedPeers`.
    fn failed_peers(&self, region: &Region) -> Vec<Peer> {
        if self.recovery_stores.can_elect_leader(region, Quorum::Incoming) {
            return Vec::new();
        }
        // Only some releases count orphans as lost.
        let is_orphaned = |peer: &Peer| {
            self.survey.is_orphan(region.id, peer) && self.behaviors.is(OrphanedPeers::List)
        };
        let is_lost = |peer: &&Peer| self.recovery_stores.has_failed(peer) || is_orphaned(peer);
        // Older releases list only the voters.
        let has_listed_role = |peer: &&Peer| match peer.role {
            PeerRole::Voter | PeerRole::IncomingVoter => true,
            PeerRole::Learner | PeerRole::DemotingVoter => {
                self.behaviors.is(FailedStoresFrom::AllPeers)
            }
        };
        region.peers.iter().filter(is_lost).filter(has_listed_role).copied().collect()
    }

    /// The region's orphaned learners. They stay members for good, unless the plan names them.
    fn orphaned_learners(&self, region: &Region) -> Vec<Peer> {
        // If leaving the joint state restores the quorum, the plan removes no peer in any release,
        // so ignoring orphans makes no difference.
        if self.recovery_stores.can_elect_leader(region, Quorum::Incoming) {
            return Vec::new();
        }
        let is_orphaned_learner = |peer: &&Peer| {
            peer.role == PeerRole::Learner
                && !self.recovery_stores.has_failed(peer)
                && self.survey.is_orphan(region.id, peer)
        };
        region.peers.iter().filter(is_orphaned_learner).copied().collect()
    }

    fn force_leader_of(&self, region: RegionId) -> Option<ReportedPeer<'_>> {
        self.survey.peers(region).iter().copied().find(|peer| peer.report.is_force_leader)
    }

    /// The best of the region's reported peers, by this release's comparison of logs.
    fn leader_for(&self, region: &Region) -> ReportedPeer<'_> {
        let chosen = |choice| select_leader(self.survey.peers(region.id), self.stores, choice);
        self.behaviors
            .decide(chosen)
            .expect("a region is among the newest because some peer reported it")
    }

    pub(super) fn engine(&self, store: StoreId) -> Option<Engine> {
        self.stores.get(&store).map(|record| record.meta.engine)
    }

    pub(super) fn plan_of(&mut self, store: StoreId) -> &mut RecoveryPlan {
        self.draft.plans.entry(store).or_default()
    }
}

/// Whether only regions with an uncommitted merge get a leader in this stage.
#[derive(Clone, Copy)]
enum MergesOnly {
    Yes,
    No,
}
