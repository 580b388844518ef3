//! One recovery in the simulation, and what the operator does after it.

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

use super::cast::{self, Representative};
use super::class::KnownStores;
use cluster_files::Snapshot;

/// Any will do: what chance decides is said of no Region.
const SEED: u64 = 16;
/// After so long stores that do not answer are Disconnected, and PD knows who leads.
const SETTLED_MS: u64 = 30 * SECOND;
/// After so long PD does nothing more about a member: leaders report one as down after ten minutes.
/// TiKV: `max-peer-down-duration`.
const REPAIRED_MS: u64 = 12 * MINUTE;
/// A recovery times out after ten minutes, but a release with pd#6107 waits for ever.
const GIVEN_UP_MS: u64 = 11 * MINUTE;
/// What PD wants at once is done by then.
const CHANGED_MS: u64 = 2 * MINUTE;

/// Far from any that a member can name, also of a store that PD has no record of.
const FIRST_NEW_STORE: u64 = 1 << 40;

/// How a recovery went.
#[derive(Clone, Debug)]
pub(super) struct Playthrough {
    pub(super) finished: bool,
    pub(super) took_ms: u64,
    /// What became of the representatives, in their order.
    pub(super) outcomes: Vec<RegionOutcome>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RegionOutcome {
    pub(super) data: Data,
    /// The place of the replica that led by force.
    pub(super) forced: Option<usize>,
    /// Whether PD leaves it a member on a dead store, also when the number of TiFlash replicas was
    /// set to 0 and at once again.
    pub(super) left: bool,
    pub(super) tiflash: TiflashRepair,
}

/// What became of a Region's data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Data {
    Kept,
    LastWritesLost,
    /// An empty Region took its place.
    Lost,
    Unavailable,
}

/// What brings the TiFlash replicas back after a recovery, as many as there are living stores for:
/// the least that helps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TiflashRepair {
    /// Nothing has to be done: none is missing, or PD adds it.
    Nothing,
    /// `SET TIFLASH REPLICA 0`, and at once the number again.
    Reset,
    /// `SET TIFLASH REPLICA 0`, and the number again once no Region of the table has a learner.
    ResetAndWait,
    /// None of these.
    Unknown,
    /// Nobody knows: the table has placement rules of its own, which are not simulated.
    NotSimulated,
}

impl Playthrough {
    /// Lets the recovery happen; `None` if there can be no such cluster, or PD refuses the command.
    pub(super) fn run(
        snapshot: &Snapshot,
        stores: &KnownStores,
        failed: &BTreeSet<StoreId>,
        representatives: &[Representative<'_>],
        release: Release,
    ) -> Option<Playthrough> {
        let (setup, regions) = cast::setup(snapshot, stores, representatives)?;
        let cluster = Cluster::new(&setup, release.knobs(), SEED).ok()?;
        let (tables, max_replicas) = (setup.tables, setup.max_replicas);
        let mut stage = Stage { cluster, stores, tables, max_replicas };
        // How many members PD replaces a minute changes nothing about which. Where it balances
        // Regions, a replica that is in the way may be moved, by luck.
        let (store, per_minute, load) = (None, u64::from(u32::MAX), None);
        stage
            .carry_out(PdCommand::SetStoreLimit { store, labels: Vec::new(), per_minute, load })
            .ok()?;
        stage.carry_out(PdCommand::RemoveScheduler(Scheduler::BalanceRegion)).ok()?;
        stage.wait(SETTLED_MS);
        if !stage.cluster.stores().any(|store| store.is_running()) {
            // PD waits for reports, and nobody is left to send one: there is nothing to foretell.
            return None;
        }
        let begun = stage.cluster.now();
        stage
            .carry_out(PdCommand::RemoveFailedStores {
                stores: failed.iter().copied().collect(),
                auto_detect: false,
                timeout_s: None,
                options: RecoveryOptions::default(),
            })
            .ok()?;
        while stage.cluster.pd().recovery().stage().is_running()
            && stage.cluster.now().since(begun) < GIVEN_UP_MS
        {
            stage.wait(SECOND);
        }
        let took_ms = stage.cluster.now().since(begun);
        let finished = stage.cluster.pd().recovery().stage() == RecoveryStage::Finished;
        let regions: Vec<_> = representatives.iter().copied().zip(regions).collect();
        Some(Playthrough { finished, took_ms, outcomes: stage.outcomes(&regions) })
    }
}

/// The cluster while the operator looks after it.
struct Stage<'a> {
    cluster: Cluster,
    stores: &'a KnownStores,
    tables: Vec<TableSetup>,
    max_replicas: u64,
}

impl Stage<'_> {
    fn wait(&mut self, ms: u64) {
        self.cluster.advance(self.cluster.now().after(ms));
    }

    fn carry_out(&mut self, command: impl Into<Command>) -> Result<(), sim::Refusal> {
        self.cluster.apply(&command.into()).map(drop)
    }

    /// What the recovery has made of the Regions, and what the operator and PD still make of them.
    fn outcomes(&mut self, regions: &[(Representative<'_>, RegionId)]) -> Vec<RegionOutcome> {
        let forced = self.forced();
        let data = self.data(regions);
        let outcomes = data.into_iter().zip(regions).map(|(data, (one, region))| RegionOutcome {
            data,
            forced: forced.get(region).and_then(|store| one.place(*store)),
            left: false,
            tiflash: TiflashRepair::Unknown,
        });
        let mut outcomes: Vec<RegionOutcome> = outcomes.collect();
        self.add_missing_stores();
        self.wait(REPAIRED_MS);
        self.look_at(regions, &mut outcomes, TiflashRepair::Nothing);
        for ((_, region), outcome) in regions.iter().zip(&mut outcomes) {
            if outcome.data != Data::Lost && self.cluster.leader_of(*region).is_none() {
                outcome.data = Data::Unavailable;
            }
        }
        let finished = self.cluster.pd().recovery().stage() == RecoveryStage::Finished;
        let is_done =
            |outcome: &RegionOutcome| outcome.tiflash != TiflashRepair::Unknown && !outcome.left;
        if finished && !outcomes.iter().all(is_done) {
            self.reset_tiflash(0);
            self.look_at(regions, &mut outcomes, TiflashRepair::Reset);
        }
        let is_stuck = |outcome: &RegionOutcome| outcome.tiflash == TiflashRepair::Unknown;
        if finished && outcomes.iter().any(is_stuck) {
            let left: Vec<bool> = outcomes.iter().map(|outcome| outcome.left).collect();
            self.reset_tiflash(CHANGED_MS);
            self.look_at(regions, &mut outcomes, TiflashRepair::ResetAndWait);
            outcomes.iter_mut().zip(left).for_each(|(outcome, left)| outcome.left = left);
        }
        outcomes
    }

    /// Notes which members are left on dead stores, and whose TiFlash replicas are there by now.
    fn look_at(
        &self,
        regions: &[(Representative<'_>, RegionId)],
        outcomes: &mut [RegionOutcome],
        repair: TiflashRepair,
    ) {
        for ((one, region), outcome) in regions.iter().zip(outcomes) {
            // What is empty now has replicas like any new Region.
            let is_whole = outcome.data == Data::Lost || self.has_tiflash(one, *region);
            if outcome.tiflash == TiflashRepair::Unknown && is_whole {
                outcome.tiflash = repair;
            }
            let region = self.cluster.newest_region(*region);
            // PD may have put others on stores that were added.
            let is_left =
                |peer: &Peer| !self.stores.lives(peer.store) && one.place(peer.store).is_some();
            outcome.left = region.is_some_and(|region| region.peers.iter().any(is_left));
        }
    }

    /// What is left of the data right after the recovery.
    fn data(&self, regions: &[(Representative<'_>, RegionId)]) -> Vec<Data> {
        let mut lost = BTreeSet::new();
        for event in self.cluster.events() {
            if let EventKind::EntriesLost { region, .. } = event.kind {
                lost.insert(region);
            }
        }
        let data = |(_, region): &(Representative<'_>, RegionId)| {
            let mut peers = self.cluster.stores().filter_map(|store| store.peer(*region));
            match peers.any(|peer| peer.is_initialized()) {
                false => Data::Lost,
                true if lost.contains(region) => Data::LastWritesLost,
                true => Data::Kept,
            }
        };
        regions.iter().map(data).collect()
    }

    /// The store of each Region's last leader by force.
    fn forced(&self) -> BTreeMap<RegionId, StoreId> {
        let mut forced = BTreeMap::new();
        for event in self.cluster.events() {
            if let EventKind::ForceLeaderEntered { region, store, .. } = event.kind {
                forced.insert(region, store);
            }
        }
        forced
    }

    /// Without as many TiKV stores as a Region shall have voters, PD cannot replace those that are
    /// lost. The operator will add some.
    fn add_missing_stores(&mut self) {
        let missing = self.max_replicas.saturating_sub(self.stores.alive(Engine::TiKv));
        let is_free = |id: &StoreId| self.cluster.store(*id).is_none();
        let store = |id| {
            let (engine, labels) = (Engine::TiKv, SortedMap::new());
            StoreMeta { id, engine, address: StoreMeta::usual_address(id, engine), labels }
        };
        let free = (FIRST_NEW_STORE..).map(StoreId).filter(is_free);
        let new = free.take(missing as usize).map(store).collect();
        self.carry_out(Command::AddStores(new)).expect("no store has these ids and addresses");
    }

    /// `SET TIFLASH REPLICA 0`, and then as many as there can be.
    fn reset_tiflash(&mut self, after_ms: u64) {
        self.set_tiflash(0);
        self.wait(after_ms);
        self.set_tiflash(self.stores.alive(Engine::TiFlash));
        self.wait(REPAIRED_MS);
    }

    fn set_tiflash(&mut self, most: u64) {
        for table in self.tables.clone() {
            let count = table.tiflash_replicas.min(most);
            let command = Command::SetTiflashReplica { table: table.name, count };
            self.carry_out(command).expect("there are as many TiFlash stores");
        }
    }

    /// Whether the Region has as many TiFlash replicas as it shall and can have.
    fn has_tiflash(&self, one: &Representative<'_>, region: RegionId) -> bool {
        let is_there = |peer: &&Peer| {
            let store = self.cluster.store(peer.store).filter(|store| {
                store.meta().engine == Engine::TiFlash && peer.role == PeerRole::Learner
            });
            let here = store.and_then(|store| store.peer(region));
            here.is_some_and(|here| here.id() == peer.id && here.is_initialized())
        };
        let members = self.cluster.newest_region(region).into_iter().flat_map(|r| &r.peers);
        let wanted = one.class.tiflash_replicas.min(self.stores.alive(Engine::TiFlash));
        wanted <= members.filter(is_there).count() as u64
    }
}
