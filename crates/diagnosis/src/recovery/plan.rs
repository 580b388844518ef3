//! The *plan* for some failed stores: which Regions lose their majority, which stores to bring
//! back, and what an unsafe recovery would do to the Regions and tables otherwise. It follows from
//! the Regions' peers alone, without a simulation.

use std::collections::BTreeSet;

use cluster_snapshot::{Problem, Snapshot};
use sim::health::quorum::QuorumState;
use sim::health::recovery::{RecoveryAction, RecoveryAssessment, RecoveryObstacle};
use sim::health::{Facts, quorum};
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use crate::cure::deploy::is_kubernetes;
use crate::facts::given_up::{GivenUp, GivenUpStores};
use crate::facts::start_obstacles::can_come_back;
use crate::recovery::bring_back::{BringBack, NoSetReason, ShortagePatterns};
use crate::recovery::tables::{OutsideLoss, TableLoss};
use crate::recovery::tolerance::FailureLevel;
use crate::recovery::{tables, tolerance};

/// The consequences of some failed stores, and of an unsafe recovery that gives them up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailurePlan {
    /// The recovery that gives up the failed stores.
    pub recovery: RecoveryAssessment,
    /// Whether the release has no such recovery, and tikv-ctl can repair the surviving stores
    /// instead. That takes a voter in each Region, and access to the stopped stores' directories.
    pub can_repair_offline: bool,
    /// How many TiKV stores are in service after it.
    tikv_left: u64,
    /// The same for TiFlash.
    tiflash_left: u64,
    /// The failed stores, ascending.
    pub failed: Vec<StoreId>,
    /// Whether the operator has named the failed stores.
    pub is_explicit: bool,
    /// Stores that PD does not hear from and that are not among the failed ones: the plan holds if
    /// they come back. Ascending.
    pub assumed_to_return: Vec<StoreId>,
    /// Tombstones and unlisted stores on which Regions have members. Ascending.
    pub gone_stores: Vec<StoreId>,
    /// Unlisted stores that [`FailurePlan::bring_back`] counts on, because the listed ones are not
    /// enough. PD lets a store without a record register again. Ascending. PD: `checkStore`.
    pub may_return: Vec<StoreId>,
    /// The failed stores that PD would take back, but that cannot or must not be started.
    pub unstartable: Vec<StoreId>,
    /// The stores that the plan counts as alive, although they may have just died.
    pub(crate) possibly_dead: Vec<StoreId>,
    /// Whether a Region has no majority without those.
    pub(crate) needs_possibly_dead_stores: bool,
    /// How many Regions are in each state.
    pub regions: RegionCounts,
    /// The Regions in [`QuorumState::MajorityLost`], ascending.
    pub majority_lost: Vec<RegionId>,
    /// The Regions in [`QuorumState::AllVotersLost`], ascending.
    pub all_voters_lost: Vec<RegionId>,
    /// The Regions of both lists that a recovery replaces by empty ones, ascending.
    pub emptied: Vec<RegionId>,
    /// Whether TiDB's table definitions are lost with them: the keys that begin with `m`. TiDB:
    /// `pkg/meta/meta.go`, `mMetaPrefix`.
    pub loses_metadata: bool,
    /// The Regions of which only witnesses are alive, ascending: no living store has their data.
    pub only_witnesses: Vec<RegionId>,
    /// The Regions without a majority of which a witness is alive beside other TiKV replicas,
    /// ascending. PD may choose it as the leader, since it compares only the logs. TiKV accepts no
    /// change of the members from a witness, so the recovery cannot finish.
    /// PD: `selectLeader`. TiKV: `pre_propose_raft_command`.
    pub with_witness: Vec<RegionId>,
    /// The Regions that have their majority only if a peer answers that PD shows as down, although
    /// its store lives. A recovery does not help them: PD counts failed stores, and no single
    /// peers. Ascending. PD: `canElectLeader`.
    pub majority_in_doubt: Vec<RegionId>,
    /// The Regions without a majority whose living TiKV replicas are all down or pending: they may
    /// lack more than the last writes, or have no data yet. Ascending.
    pub data_in_doubt: Vec<RegionId>,
    /// The Regions that have their majority, but no leader in the files. Ascending.
    pub without_leader: Vec<RegionId>,
    /// The Regions with a voter that is down although its store is alive. Ascending.
    pub with_down_voter: Vec<RegionId>,
    /// The Regions with a pending voter that is not down, on a living store. Ascending.
    pub with_pending_voter: Vec<RegionId>,
    /// Which stores to bring back instead.
    pub bring_back: BringBack,
    /// Every table that has a Region, by its id.
    pub tables: Vec<TableLoss>,
    /// The losses outside tables.
    pub outside_tables: OutsideLoss,
}

/// How many Regions are in each state. The counts add up to all Regions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RegionCounts {
    pub untouched: usize,
    pub degraded: usize,
    pub majority_lost: usize,
    pub all_voters_lost: usize,
}

/// Whether any Region has lost its majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MajorityVerdict {
    NoMajorityLost,
    MajorityLost,
    /// The files leave a doubt, or dead stores were not named, so a loss cannot be ruled out.
    NotEnoughData,
}

/// Prints the names of all tables.
pub const TABLE_NAMES_QUERY: &str = "SELECT TABLE_SCHEMA, TABLE_NAME, TIDB_TABLE_ID \
    FROM information_schema.tables WHERE TABLE_TYPE = 'BASE TABLE'";

/// Prints the names of all partitions, whose IDs are in the keys of partitioned tables.
pub const PARTITION_NAMES_QUERY: &str = "SELECT TABLE_SCHEMA, TABLE_NAME, PARTITION_NAME, \
    TIDB_PARTITION_ID FROM information_schema.partitions";

impl FailurePlan {
    /// The command whose output would improve the plan most, if any would: first one that repairs a
    /// problem in the files, then the query for table names, then the one for the stores' logs.
    pub fn next_command(&self, snapshot: &Snapshot) -> Option<String> {
        if let Some(command) = snapshot.problems.iter().find_map(Problem::suggested_command) {
            return Some(command.to_owned());
        }
        if self.lacks_table_names(snapshot) {
            return Some(TABLE_NAMES_QUERY.to_owned());
        }
        self.log_command(snapshot)
    }

    /// The command that collects the stores' logs. A plan in which no Region is lost needs none.
    pub fn log_command(&self, snapshot: &Snapshot) -> Option<String> {
        if self.regions.lost() == 0 {
            return None;
        }
        crate::cure::shell::log_command(snapshot)
    }

    /// Whether table names are missing and would help. If Regions are lost, only the names of
    /// affected tables would.
    pub fn lacks_table_names(&self, snapshot: &Snapshot) -> bool {
        let needs_name = |table: &TableLoss| table.hit > 0 || self.regions.lost() == 0;
        snapshot.table_names.is_empty() && self.tables.iter().any(needs_name)
    }

    /// The plan for a cluster in which exactly the stores `failed` have failed. By default, those
    /// are the stores that PD does not hear from.
    pub fn new(snapshot: &Snapshot, failed: Option<&BTreeSet<StoreId>>) -> FailurePlan {
        let facts = crate::facts::from_snapshot(snapshot);
        let is_explicit = failed.is_some();
        let unheard = snapshot.silent_stores();
        let failed = failed.unwrap_or(&unheard);
        let recovery = RecoveryAssessment::new(&facts, failed);
        let (tables, outside_tables) = tables::count_losses(snapshot, &recovery.actions);

        let mut plan = FailurePlan {
            tikv_left: recovery.remaining_stores(&facts, Engine::TiKv).count() as u64,
            tiflash_left: recovery.remaining_stores(&facts, Engine::TiFlash).count() as u64,
            failed: failed.iter().copied().collect(),
            is_explicit,
            assumed_to_return: unheard.difference(failed).copied().collect(),
            gone_stores: recovery.gone.clone(),
            loses_metadata: recovery.obstacles.contains(&RecoveryObstacle::MetadataLost),
            tables,
            outside_tables,
            recovery,
            // The rest is filled in below.
            can_repair_offline: false,
            may_return: Vec::new(),
            unstartable: Vec::new(),
            possibly_dead: Vec::new(),
            needs_possibly_dead_stores: false,
            regions: RegionCounts::default(),
            majority_lost: Vec::new(),
            all_voters_lost: Vec::new(),
            emptied: Vec::new(),
            only_witnesses: Vec::new(),
            with_witness: Vec::new(),
            majority_in_doubt: Vec::new(),
            data_in_doubt: Vec::new(),
            without_leader: Vec::new(),
            with_down_voter: Vec::new(),
            with_pending_voter: Vec::new(),
            bring_back: BringBack::default(),
        };
        let shortages = plan.count_majorities(snapshot);
        for (index, region) in snapshot.regions.iter().enumerate() {
            plan.list_region(snapshot, &facts, region, index);
        }
        plan.sort_region_lists();
        plan.find_possibly_dead_stores(&facts);
        plan.find_stores_to_bring_back(snapshot, &facts, &shortages);
        plan.can_repair_offline = plan.recovery.obstacles == [RecoveryObstacle::NoRecovery]
            && facts.knows_regions
            && plan.all_voters_lost.is_empty()
            && !is_kubernetes(snapshot);
        plan
    }

    fn find_possibly_dead_stores(&mut self, facts: &Facts<'_>) {
        let stores = facts.possibly_dead_stores().into_iter();
        self.possibly_dead = stores.filter(|store| self.recovery.is_alive(*store)).collect();
        let is_surely_alive = |peer: Peer| {
            facts.may_answer(peer)
                && self.recovery.is_alive(peer.store)
                && !self.possibly_dead.contains(&peer.store)
        };
        self.needs_possibly_dead_stores = !self.possibly_dead.is_empty()
            && facts
                .regions
                .iter()
                .any(|region| !quorum::has_majority(region.region, is_surely_alive));
    }

    /// Counts and lists the Regions by the state of their majority. Returns the voters that they
    /// are short of.
    fn count_majorities(&mut self, snapshot: &Snapshot) -> ShortagePatterns {
        let mut patterns = ShortagePatterns::new();
        for region in &snapshot.regions {
            let (state, shortages) =
                quorum::quorum_state(region, |store| !self.recovery.is_alive(store));
            match state {
                QuorumState::Untouched => self.regions.untouched += 1,
                QuorumState::Degraded => self.regions.degraded += 1,
                QuorumState::MajorityLost => self.majority_lost.push(region.id),
                QuorumState::AllVotersLost => self.all_voters_lost.push(region.id),
            }
            if !shortages.is_empty() {
                *patterns.entry(shortages).or_default() += 1;
            }
        }
        self.regions.majority_lost = self.majority_lost.len();
        self.regions.all_voters_lost = self.all_voters_lost.len();
        patterns
    }

    /// Adds the Region to each of the plan's lists of Regions that applies to it. `index` is its
    /// position in the snapshot.
    fn list_region(
        &mut self,
        snapshot: &Snapshot,
        facts: &Facts<'_>,
        region: &Region,
        index: usize,
    ) {
        let is_running = |store| self.is_running(store);
        let is_down = |peer: &Peer| snapshot.down_peers.contains(&peer.id);
        let is_behind = |peer: &Peer| is_down(peer) || snapshot.pending_peers.contains(&peer.id);

        // Regions with a known key range come first. Only they are checked for a missing leader.
        let has_range = index < snapshot.regions_with_ranges().len();
        let lacks_only_leader = has_range
            && !snapshot.stores.is_empty()
            && !snapshot.leaders.contains_key(&region.id)
            && quorum::has_majority(region, |peer| is_running(peer.store));

        // Look for voters that are down or pending although their stores run.
        let is_running_voter =
            |peer: &&Peer| peer.role != PeerRole::Learner && is_running(peer.store);
        let voters_behind =
            || region.peers.iter().filter(|peer| is_behind(peer)).filter(is_running_voter);
        let has_down_voter = voters_behind().any(is_down);
        let has_pending_voter = voters_behind().any(|voter| !is_down(voter));

        if lacks_only_leader {
            self.without_leader.push(region.id);
        }
        if has_down_voter {
            self.with_down_voter.push(region.id);
        }
        if has_pending_voter {
            self.with_pending_voter.push(region.id);
        }
        self.list_region_by_action(snapshot, facts, region, self.recovery.actions[index]);
    }

    /// Whether a store runs now. One that is assumed to return counts as alive for the recovery,
    /// but does not run yet.
    fn is_running(&self, store: StoreId) -> bool {
        self.recovery.is_alive(store) && !self.assumed_to_return.contains(&store)
    }

    /// Adds the Region to the lists of Regions for which the recovery's `action` loses data, or
    /// may not be enough.
    fn list_region_by_action(
        &mut self,
        snapshot: &Snapshot,
        facts: &Facts<'_>,
        region: &Region,
        action: RecoveryAction,
    ) {
        let recovery = &self.recovery;
        let is_down = |peer: &Peer| snapshot.down_peers.contains(&peer.id);
        let is_behind = |peer: &Peer| is_down(peer) || snapshot.pending_peers.contains(&peer.id);

        // The candidates are the peers that the recovery could make the leader.
        let candidates = || region.peers.iter().filter(|peer| recovery.can_lead(facts, **peer));
        match action {
            RecoveryAction::None if candidates().any(is_down) => {
                // The recovery skips this Region because enough of its stores live. Check whether
                // it still has a majority without the peers that are down on running stores.
                let stays_down = |peer: Peer| is_down(&peer) && self.is_running(peer.store);
                let is_silent = |store| {
                    !recovery.is_alive(store) || region.peer_on(store).is_some_and(stays_down)
                };
                let (_, shortages) = quorum::quorum_state(region, is_silent);
                if !shortages.is_empty() {
                    self.majority_in_doubt.push(region.id);
                }
            }
            RecoveryAction::None => {}
            RecoveryAction::ForceLeader => {
                // A witness that is made the leader would keep the recovery from finishing.
                if candidates().any(|peer| snapshot.witnesses.contains(&peer.id)) {
                    self.with_witness.push(region.id);
                }
                // If every candidate lags, more than the last writes may be lost.
                if candidates().all(is_behind) {
                    self.data_in_doubt.push(region.id);
                }
            }
            RecoveryAction::CreateEmpty => self.emptied.push(region.id),
            RecoveryAction::Fail => self.only_witnesses.push(region.id),
        }
    }

    /// Sorts the lists of Regions by ID. They are collected in key order.
    fn sort_region_lists(&mut self) {
        for list in [
            &mut self.without_leader,
            &mut self.with_down_voter,
            &mut self.with_pending_voter,
            &mut self.majority_lost,
            &mut self.all_voters_lost,
            &mut self.emptied,
            &mut self.only_witnesses,
            &mut self.with_witness,
            &mut self.majority_in_doubt,
            &mut self.data_in_doubt,
        ] {
            list.stable_sort();
        }
    }

    /// Finds the failed stores whose return would end the Regions' `shortages` of voters.
    fn find_stores_to_bring_back(
        &mut self,
        snapshot: &Snapshot,
        facts: &Facts<'_>,
        shortages: &ShortagePatterns,
    ) {
        // Without any list of stores, assume that every failed store can return.
        let can_return = |id: &StoreId| {
            facts.stores.get(id).map_or(facts.stores.is_empty(), |store| !store.is_removed())
        };
        let accepted = self.failed.iter().copied().filter(can_return);
        let (mut returnable, unstartable): (Vec<StoreId>, _) =
            accepted.partition(|id| can_come_back(snapshot, facts, *id));
        self.unstartable = unstartable;
        self.bring_back = BringBack::new(shortages, &returnable);
        if !matches!(self.bring_back.no_set_reason, Some(NoSetReason::StoresGoneForGood { .. })) {
            return;
        }

        // Too many voters are on stores that are gone. Try again with the stores that PD has no
        // record of: those may register again, unless a recovery has removed them.
        let given_up = GivenUpStores::new(snapshot, facts.recovery.as_ref());
        let unlisted =
            self.gone_stores.iter().copied().filter(|id| !snapshot.stores.contains_key(id));
        self.may_return = unlisted.filter(|id| given_up.judge(*id) == GivenUp::No).collect();
        if !self.may_return.is_empty() {
            returnable.extend(&self.may_return);
            returnable.stable_sort();
            self.bring_back = BringBack::new(shortages, &returnable);
        }
    }
}

impl FailurePlan {
    /// How many stores of an engine are in service after the recovery.
    pub fn stores_left(&self, engine: Engine) -> u64 {
        match engine {
            Engine::TiKv => self.tikv_left,
            Engine::TiFlash => self.tiflash_left,
        }
    }

    /// The stores that the recovery gives up, ascending.
    pub fn given_up(&self) -> Vec<StoreId> {
        let all: BTreeSet<StoreId> = self.failed.iter().chain(&self.gone_stores).copied().collect();
        all.into_iter().collect()
    }

    /// The cost of further failures, if the files are right. A report asks
    /// [`Report::tolerance`](crate::Report::tolerance), which checks that.
    pub fn tolerance(&self, snapshot: &Snapshot) -> Vec<FailureLevel> {
        tolerance::failure_levels(snapshot, &|store| self.recovery.is_alive(store))
    }

    /// The IDs of the affected tables or partitions without a known name, for which no SQL can be
    /// given.
    pub(crate) fn unnamed_tables(&self, snapshot: &Snapshot) -> Vec<TableId> {
        let hit = self.tables.iter().filter(|table| table.hit > 0).map(|table| table.id);
        hit.filter(|id| !snapshot.table_names.contains_key(id)).collect()
    }
}

impl RegionCounts {
    /// How many Regions cannot elect a leader.
    pub fn lost(self) -> usize {
        self.majority_lost + self.all_voters_lost
    }
}
