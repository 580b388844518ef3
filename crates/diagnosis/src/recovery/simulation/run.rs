//! Runs one unsafe recovery in the simulation, then the repairs that an operator would try, and
//! records the outcome for each *representative*: a simulated Region that stands for many real
//! ones.

use std::collections::{BTreeMap, BTreeSet};

use sim::event::RecoveryStage;
use sim::ids::{MINUTE, SECOND};
use sim::region::{Peer, PeerRole};
use sim::setup::TableSetup;
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreMeta};
use sim::{
    Cluster, Command, EventKind, PdCommand, RecoveryOptions, RegionId, Release, Scheduler, StoreId,
};

use super::class::KnownStores;
use super::cluster::{self, Representative};
use cluster_snapshot::Snapshot;

/// Any seed will do: no forecast reports anything that is random.
const SEED: u64 = 16;
/// After this time, stores that do not answer are Disconnected, and PD knows the leaders.
const SETTLED_MS: u64 = 30 * SECOND;
/// After this time, PD makes no more repairs: leaders report a peer as down after ten minutes.
/// TiKV: `max-peer-down-duration`.
const REPAIRED_MS: u64 = 12 * MINUTE;
/// A recovery times out after ten minutes, but a release with pd#6107 waits for ever.
const RECOVERY_LIMIT_MS: u64 = 11 * MINUTE;
/// Enough time for the changes that PD begins at once, such as removing unwanted learners.
const LEARNER_REMOVAL_MS: u64 = 2 * MINUTE;
/// For a reset that asks for the TiFlash replicas again at once.
const NO_PAUSE_MS: u64 = 0;

/// The first ID for added stores: far above any that a real peer can name.
const FIRST_NEW_STORE: u64 = 1 << 40;

/// The result of one simulated recovery.
#[derive(Clone, Debug)]
pub(super) struct RecoveryRun {
    pub(super) finished: bool,
    pub(super) took_ms: u64,
    /// The outcome for each representative, in their order.
    pub(super) outcomes: Vec<RegionOutcome>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RegionOutcome {
    pub(super) data: DataOutcome,
    /// The index of the peer that was the force leader.
    pub(super) force_leader: Option<usize>,
    /// Whether PD leaves it a peer on a dead store, even after the TiFlash replica count is set to
    /// 0 and at once back.
    pub(super) keeps_dead_peer: bool,
    pub(super) tiflash_repair: TiflashRepair,
}

/// The state of a Region's data after the recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DataOutcome {
    Kept,
    LastWritesLost,
    /// An empty Region took its place.
    Lost,
    Unavailable,
}

/// The least repair that brings the TiFlash replicas back after a recovery, as many as there are
/// live stores for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TiflashRepair {
    /// Nothing has to be done: none is missing, or PD adds it.
    Nothing,
    /// `SET TIFLASH REPLICA 0`, and at once the number again.
    Reset,
    /// `SET TIFLASH REPLICA 0`, and the number again once no Region of the table has a learner.
    ResetAndWait,
    /// None of these helps.
    Unknown,
    /// The table has placement rules of its own, which are not simulated.
    NotSimulated,
}

impl RecoveryRun {
    /// Simulates the recovery of the stores `failed`. `None` if the cluster cannot be set up, no
    /// store is alive, or PD refuses the command.
    pub(super) fn simulate(
        snapshot: &Snapshot,
        stores: &KnownStores,
        failed: &BTreeSet<StoreId>,
        representatives: &[Representative<'_>],
        release: Release,
    ) -> Option<RecoveryRun> {
        let (setup, regions) = cluster::build_setup(snapshot, stores, representatives)?;
        let cluster = Cluster::new(&setup, release.behaviors(), SEED).ok()?;
        let mut driver = RecoveryDriver {
            cluster,
            stores,
            tables: setup.tables,
            max_replicas: setup.max_replicas,
        };

        driver.configure_scheduling().ok()?;
        driver.wait(SETTLED_MS);
        if !driver.cluster.stores().any(|store| store.is_running()) {
            // PD would wait for reports that no store is left to send.
            return None;
        }

        let took_ms = driver.run_recovery(failed).ok()?;
        let finished = driver.cluster.pd().recovery().stage() == RecoveryStage::Finished;
        let regions: Vec<_> = representatives.iter().copied().zip(regions).collect();
        Some(RecoveryRun { finished, took_ms, outcomes: driver.repair_and_observe(&regions) })
    }
}

/// Acts on the simulated cluster as its operator would.
struct RecoveryDriver<'a> {
    cluster: Cluster,
    stores: &'a KnownStores,
    tables: Vec<TableSetup>,
    max_replicas: u64,
}

impl RecoveryDriver<'_> {
    fn wait(&mut self, ms: u64) {
        self.cluster.advance(self.cluster.now().after(ms));
    }

    fn apply(&mut self, command: impl Into<Command>) -> Result<(), sim::Refusal> {
        self.cluster.apply(&command.into()).map(drop)
    }

    /// Sets PD up so that its repairs are fast, and their results do not depend on luck.
    fn configure_scheduling(&mut self) -> Result<(), sim::Refusal> {
        // Lift the store limit, which only slows PD's repairs down.
        self.apply(PdCommand::SetStoreLimit {
            store: None,
            labels: Vec::new(),
            per_minute: u64::from(u32::MAX),
            load: None,
        })?;
        // Balancing could happen to move a replica that blocks a repair, and so hide the problem.
        self.apply(PdCommand::RemoveScheduler(Scheduler::BalanceRegion))
    }

    /// Runs `unsafe remove-failed-stores`, and waits until the recovery has ended or the time limit
    /// has passed. Returns how many milliseconds that took.
    fn run_recovery(&mut self, failed: &BTreeSet<StoreId>) -> Result<u64, sim::Refusal> {
        let started_at = self.cluster.now();
        self.apply(PdCommand::RemoveFailedStores {
            stores: failed.iter().copied().collect(),
            auto_detect: false,
            timeout_s: None,
            options: RecoveryOptions::default(),
        })?;
        while self.cluster.pd().recovery().stage().is_running()
            && self.cluster.now().since(started_at) < RECOVERY_LIMIT_MS
        {
            self.wait(SECOND);
        }
        Ok(self.cluster.now().since(started_at))
    }

    /// The outcome of each Region right after the recovery, before any repair is tried.
    fn outcomes_before_repairs(
        &self,
        regions: &[(Representative<'_>, RegionId)],
    ) -> Vec<RegionOutcome> {
        let force_leaders = self.force_leader_stores();
        let mut outcomes = Vec::new();
        for (data, (representative, region)) in self.data_outcomes(regions).into_iter().zip(regions)
        {
            let leader_store = force_leaders.get(region);
            outcomes.push(RegionOutcome {
                data,
                force_leader: leader_store.and_then(|store| representative.peer_index(*store)),
                // `update_outcomes` fills these two in after each repair.
                keeps_dead_peer: false,
                tiflash_repair: TiflashRepair::Unknown,
            });
        }
        outcomes
    }

    /// Records the recovery's effect on each Region, then tries ever stronger repairs, and records
    /// the first that brings its TiFlash replicas back. Until one has, the Region's repair is
    /// `TiflashRepair::Unknown`.
    fn repair_and_observe(
        &mut self,
        regions: &[(Representative<'_>, RegionId)],
    ) -> Vec<RegionOutcome> {
        let mut outcomes = self.outcomes_before_repairs(regions);

        // First, let PD repair what it can by itself.
        self.add_missing_stores();
        self.wait(REPAIRED_MS);
        self.update_outcomes(regions, &mut outcomes, TiflashRepair::Nothing);
        // A Region that still has no leader after that is unavailable.
        for ((_, region), outcome) in regions.iter().zip(&mut outcomes) {
            if outcome.data != DataOutcome::Lost && self.cluster.leader_of(*region).is_none() {
                outcome.data = DataOutcome::Unavailable;
            }
        }

        // Second, set the TiFlash replica count to 0 and at once back.
        let finished = self.cluster.pd().recovery().stage() == RecoveryStage::Finished;
        let is_done = |outcome: &RegionOutcome| {
            outcome.tiflash_repair != TiflashRepair::Unknown && !outcome.keeps_dead_peer
        };
        if finished && !outcomes.iter().all(is_done) {
            self.reset_tiflash(NO_PAUSE_MS);
            self.update_outcomes(regions, &mut outcomes, TiflashRepair::Reset);
        }

        // Third, do the same with a pause. `keeps_dead_peer` describes the state after the reset
        // without a pause, so save it and put it back.
        let is_stuck = |outcome: &RegionOutcome| outcome.tiflash_repair == TiflashRepair::Unknown;
        if finished && outcomes.iter().any(is_stuck) {
            let kept_dead_peers: Vec<bool> =
                outcomes.iter().map(|outcome| outcome.keeps_dead_peer).collect();
            self.reset_tiflash(LEARNER_REMOVAL_MS);
            self.update_outcomes(regions, &mut outcomes, TiflashRepair::ResetAndWait);
            for (outcome, kept_dead_peer) in outcomes.iter_mut().zip(kept_dead_peers) {
                outcome.keeps_dead_peer = kept_dead_peer;
            }
        }
        outcomes
    }

    /// Updates the outcomes after a `repair` was tried. If a Region has all its TiFlash replicas
    /// for the first time, that is the repair it needs. Also records which Regions still have a
    /// peer on a dead store.
    fn update_outcomes(
        &self,
        regions: &[(Representative<'_>, RegionId)],
        outcomes: &mut [RegionOutcome],
        repair: TiflashRepair,
    ) {
        for ((representative, region), outcome) in regions.iter().zip(outcomes) {
            // An emptied Region gets its replicas like any new one.
            let is_complete = outcome.data == DataOutcome::Lost
                || self.has_all_tiflash_replicas(representative, *region);
            if outcome.tiflash_repair == TiflashRepair::Unknown && is_complete {
                outcome.tiflash_repair = repair;
            }

            let region = self.cluster.newest_region(*region);
            // Look only at the Region's original stores. A store that the simulation has added is
            // not among the known ones, and would pass for dead.
            let is_dead = |peer: &Peer| {
                !self.stores.is_alive(peer.store) && representative.peer_index(peer.store).is_some()
            };
            outcome.keeps_dead_peer = region.is_some_and(|region| region.peers.iter().any(is_dead));
        }
    }

    /// The state of each Region's data right after the recovery.
    fn data_outcomes(&self, regions: &[(Representative<'_>, RegionId)]) -> Vec<DataOutcome> {
        let mut lost_entries = BTreeSet::new();
        for event in self.cluster.events() {
            if let EventKind::EntriesLost { region, .. } = event.kind {
                lost_entries.insert(region);
            }
        }
        let outcome = |(_, region): &(Representative<'_>, RegionId)| {
            let mut peers = self.cluster.stores().filter_map(|store| store.peer(*region));
            // Without any initialized replica, no store has the Region's data.
            if !peers.any(|peer| peer.is_initialized()) {
                DataOutcome::Lost
            } else if lost_entries.contains(region) {
                DataOutcome::LastWritesLost
            } else {
                DataOutcome::Kept
            }
        };
        regions.iter().map(outcome).collect()
    }

    /// The store of each Region's last force leader.
    fn force_leader_stores(&self) -> BTreeMap<RegionId, StoreId> {
        let mut stores = BTreeMap::new();
        for event in self.cluster.events() {
            if let EventKind::ForceLeaderEntered { region, store, .. } = event.kind {
                stores.insert(region, store);
            }
        }
        stores
    }

    /// Adds TiKV stores until there are `max_replicas`, as an operator would: with fewer, PD cannot
    /// replace the lost voters.
    fn add_missing_stores(&mut self) {
        let missing = self.max_replicas.saturating_sub(self.stores.count_alive(Engine::TiKv));
        let is_free = |id: &StoreId| self.cluster.store(*id).is_none();
        let new_store = |id| StoreMeta {
            id,
            engine: Engine::TiKv,
            address: StoreMeta::default_address(id, Engine::TiKv),
            labels: SortedMap::new(),
        };
        let free_ids = (FIRST_NEW_STORE..).map(StoreId).filter(is_free);
        let new_stores = free_ids.take(missing as usize).map(new_store).collect();
        self.apply(Command::AddStores(new_stores)).expect("no store has these ids and addresses");
    }

    /// Runs `SET TIFLASH REPLICA 0`, pauses, asks for the replicas again, and waits for PD's
    /// repairs.
    fn reset_tiflash(&mut self, pause_ms: u64) {
        self.set_tiflash_replicas(0);
        self.wait(pause_ms);
        self.set_tiflash_replicas(self.stores.count_alive(Engine::TiFlash));
        self.wait(REPAIRED_MS);
    }

    /// Sets each table's TiFlash replica count to its original one, but to at most `limit`.
    fn set_tiflash_replicas(&mut self, limit: u64) {
        for table in self.tables.clone() {
            let count = table.tiflash_replicas.min(limit);
            let command = Command::SetTiflashReplica { table: table.name, count };
            self.apply(command).expect("there are as many TiFlash stores");
        }
    }

    /// Whether the Region has as many working TiFlash replicas as its table asks for, or as there
    /// are live TiFlash stores.
    fn has_all_tiflash_replicas(
        &self,
        representative: &Representative<'_>,
        region: RegionId,
    ) -> bool {
        let is_working_learner = |peer: &&Peer| {
            let Some(store) = self.cluster.store(peer.store) else { return false };
            store.meta().engine == Engine::TiFlash
                && peer.role == PeerRole::Learner
                && store
                    .peer(region)
                    .is_some_and(|replica| replica.id() == peer.id && replica.is_initialized())
        };
        let peers = self.cluster.newest_region(region).into_iter().flat_map(|region| &region.peers);
        let wanted =
            representative.class.tiflash_replicas.min(self.stores.count_alive(Engine::TiFlash));
        peers.filter(is_working_learner).count() as u64 >= wanted
    }
}
