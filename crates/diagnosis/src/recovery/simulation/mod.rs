//! Predicts the effect of an unsafe recovery by simulating it. The Raft logs of a real cluster are
//! mostly unknown, so every relevant *log order* (which replica is ahead of which) is tried.
//!
//! Regions whose peers have the same roles, engines and availability form a *class*, and a recovery
//! treats them alike. One simulated cluster with the real stores holds one *representative* Region
//! for each class and log order, so one recovery answers for all real Regions. Start at
//! [`simulate_recovery`]; [`RecoverySimulation::forecast_region`] then says for a real Region
//! whether something happens in all log orders, in some, or in none.
//!
//! The simulation assumes that PD's view of the peers is current, and that PD's default rule is the
//! only placement rule besides TiFlash's. [`Forecast`](crate::Forecast) does not use the answer
//! where that is not so.

mod cluster;
mod class;
mod run;
mod order;

use std::collections::{BTreeMap, BTreeSet};

use sim::region::{Peer, Region};
use sim::sorted::StableSort as _;
use sim::store::Engine;
use sim::{Release, StoreId};

use class::{KnownStores, RegionClass};
use cluster::Representative;
use cluster_snapshot::Snapshot;
use order::LogOrder;
use run::{DataOutcome, RecoveryRun, RegionOutcome};
use sim::health::quorum::{self, QuorumState};

pub use run::TiflashRepair;

/// The size limit of the simulated cluster. The classes with the most real Regions get in first.
const MAX_SIMULATED_REGIONS: usize = 1_000;

/// The result of simulating an unsafe recovery on one release.
#[derive(Clone, Debug)]
pub struct RecoverySimulation {
    pub release: Release,
    /// Whether the whole recovery fails. Then Regions stay without a leader.
    pub fails: Chance,
    /// The seconds until the recovery has finished or failed.
    pub duration_s: u64,
    stores: KnownStores,
    /// For each class, the outcome of its representative in each log order.
    outcomes_by_class: BTreeMap<RegionClass, Vec<(LogOrder, RegionOutcome)>>,
}

/// Whether something happens, over all orders of the logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Chance {
    Never,
    /// It depends on the logs.
    Sometimes(LogCondition),
    Always,
}

/// The condition under which a [`Chance::Sometimes`] comes true.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogCondition {
    /// The failed stores had writes that no living TiKV store had received.
    FailedStoresAhead,
    /// The log on one of these TiFlash stores was ahead of all living TiKV stores.
    TiflashAhead(Vec<StoreId>),
    /// PD's balancing does not happen to move the blocking replica beforehand.
    NotMoved,
    /// Some other property of the Raft logs.
    Other,
}

/// The predicted effect of the recovery on one Region. If the whole recovery
/// [fails](RecoverySimulation::fails) only sometimes, this describes the case in which it finishes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionForecast {
    /// The last acknowledged writes are lost.
    pub writes_lost: Chance,
    /// All data is lost: an empty Region takes its place.
    pub emptied: Chance,
    /// It has no leader afterwards.
    pub unavailable: Chance,
    /// The stores on which it may get its force leader, ascending.
    pub force_leader_stores: Vec<StoreId>,
    /// It keeps a peer on a dead store for good, although stores are available to replace it, and
    /// even after the TiFlash replica count is set to 0 and at once back.
    pub keeps_dead_peer: Chance,
    /// Its TiFlash replicas do not come back when their count is set to 0 and at once back.
    pub tiflash_stuck: Chance,
    /// The repair that brings its TiFlash replicas back in every log order.
    pub tiflash_repair: TiflashRepair,
}

/// Simulates `unsafe remove-failed-stores` for the stores `failed`. `None` if the stores are not
/// known, or PD refuses the command.
pub fn simulate_recovery(
    snapshot: &Snapshot,
    failed: &BTreeSet<StoreId>,
    release: Release,
) -> Option<RecoverySimulation> {
    let stores = KnownStores::from_snapshot(snapshot, failed);
    let region_classes = RegionClasses::from_snapshot(snapshot, &stores);
    let simulate = |representatives: &[Representative<'_>]| {
        RecoveryRun::simulate(snapshot, &stores, failed, representatives, release)
    };

    // The first run has every log order of every class.
    let mut representatives = region_classes.representatives(|_| true);
    let mut run = simulate(&representatives)?;
    let mut fails = if run.finished { Chance::Never } else { Chance::Always };

    // A TiFlash replica that is ahead can make the whole recovery fail (tikv#18197). To see whether
    // that was the cause, run again without those log orders.
    let none_ahead = region_classes.representatives(|order| order.tiflash_ahead.is_empty());
    if !run.finished && none_ahead.len() < representatives.len() {
        run = simulate(&none_ahead)?;
        if run.finished {
            fails = Chance::Sometimes(LogCondition::TiflashAhead(tiflash_stores_ahead(
                &representatives,
            )));
        }
        representatives = none_ahead;
    }

    let mut outcomes_by_class: BTreeMap<RegionClass, Vec<_>> = BTreeMap::new();
    for (representative, outcome) in representatives.into_iter().zip(run.outcomes) {
        let Representative { class, order, .. } = representative;
        outcomes_by_class.entry(class.clone()).or_default().push((order.clone(), outcome));
    }
    let duration_s = run.took_ms.div_ceil(sim::ids::SECOND);
    Some(RecoverySimulation { release, fails, duration_s, stores, outcomes_by_class })
}

/// The TiFlash stores whose log is ahead of TiKV's in any of the representatives, ascending.
fn tiflash_stores_ahead(representatives: &[Representative<'_>]) -> Vec<StoreId> {
    let mut stores = BTreeSet::new();
    for representative in representatives {
        for &index in &representative.order.tiflash_ahead {
            stores.insert(representative.peers[index].store);
        }
    }
    stores.into_iter().collect()
}

/// The classes to simulate, each with the peers of one of its Regions and the log orders to try.
struct RegionClasses {
    classes: Vec<ClassToSimulate>,
}

struct ClassToSimulate {
    class: RegionClass,
    peers: Vec<Peer>,
    orders: Vec<LogOrder>,
}

/// The first Region of a class, and how many Regions the class has.
struct ClassExample<'a> {
    region: &'a Region,
    /// The Region's peers, in the order of its class.
    peers: Vec<Peer>,
    class_size: usize,
}

impl RegionClasses {
    /// Groups the Regions that have a peer on a dead store, and keeps as many of the classes as fit
    /// into the simulated cluster.
    fn from_snapshot(snapshot: &Snapshot, stores: &KnownStores) -> RegionClasses {
        // Count the Regions of each class, and keep the first as its example.
        let mut examples: BTreeMap<RegionClass, ClassExample<'_>> = BTreeMap::new();
        for region in &snapshot.regions {
            if region.peers.iter().all(|peer| stores.is_alive(peer.store)) {
                continue;
            }
            let (class, peers) = RegionClass::classify(region, snapshot, stores);
            let example = ClassExample { region, peers, class_size: 0 };
            examples.entry(class).or_insert(example).class_size += 1;
        }
        let mut largest_first: Vec<_> = examples.into_iter().collect();
        largest_first.stable_sort_by_key(|(_, example)| std::cmp::Reverse(example.class_size));

        // Each log order takes one simulated Region. A Region that keeps its majority gets no force
        // leader, so its logs do not matter and one order is enough.
        let mut classes = Vec::new();
        let mut regions_left = MAX_SIMULATED_REGIONS;
        for (class, ClassExample { region, peers, .. }) in largest_first {
            let (quorum_state, _) = quorum::quorum_state(region, |store| !stores.is_alive(store));
            let orders = match quorum_state {
                QuorumState::Untouched | QuorumState::Degraded => Some(vec![LogOrder::default()]),
                QuorumState::MajorityLost | QuorumState::AllVotersLost => LogOrder::all(&class),
            };
            // A class gets no forecast if it has too many log orders to try (`None`), cannot exist
            // in a real cluster, or no longer fits.
            let Some(orders) = orders else { continue };
            if class.is_valid() && orders.len() <= regions_left {
                regions_left -= orders.len();
                classes.push(ClassToSimulate { class, peers, orders });
            }
        }
        RegionClasses { classes }
    }

    /// One representative for each class and each of its log orders that `is_wanted` accepts.
    fn representatives(&self, is_wanted: impl Fn(&LogOrder) -> bool) -> Vec<Representative<'_>> {
        let mut representatives = Vec::new();
        for ClassToSimulate { class, peers, orders } in &self.classes {
            for order in orders.iter().filter(|order| is_wanted(order)) {
                representatives.push(Representative { class, order, peers });
            }
        }
        representatives
    }
}

impl RecoverySimulation {
    /// The forecast for a Region of the snapshot. `None` if its class was not simulated, or the
    /// recovery always fails.
    pub fn forecast_region(&self, snapshot: &Snapshot, region: &Region) -> Option<RegionForecast> {
        if self.fails == Chance::Always {
            return None;
        }
        if region.peers.iter().all(|peer| self.stores.is_alive(peer.store)) {
            return Some(RegionForecast::untouched());
        }
        let (class, peers) = RegionClass::classify(region, snapshot, &self.stores);
        let all_runs = self.outcomes_by_class.get(&class)?;

        // Log positions in the snapshot rule out some log orders.
        let known_log = |peer: &Peer| snapshot.log_positions.get(&(region.id, peer.store)).copied();
        let known_logs: Vec<_> = peers.iter().map(known_log).collect();
        let leader_choice = self.release.behaviors().leader_choice;
        let possible_runs: Vec<_> = all_runs
            .iter()
            .filter(|(order, _)| order.is_possible(&class, &known_logs, leader_choice))
            .collect();
        // If the positions rule out every order, they contradict each other and are ignored.
        let runs = if possible_runs.is_empty() { all_runs.iter().collect() } else { possible_runs };

        let tiflash_stores = self.stores.count_alive(Engine::TiFlash) as usize;
        Some(RegionForecast::from_runs(&RegionRuns {
            class: &class,
            peers: &peers,
            live_tiflash_stores: tiflash_stores,
            runs,
        }))
    }
}

/// The simulated outcomes that apply to one real Region, one for each possible log order.
struct RegionRuns<'a> {
    class: &'a RegionClass,
    /// The real Region's peers, in the order of its class.
    peers: &'a [Peer],
    /// How many TiFlash stores are alive.
    live_tiflash_stores: usize,
    runs: Vec<&'a (LogOrder, RegionOutcome)>,
}

impl RegionRuns<'_> {
    /// Whether `happens` is true of the Region's outcome in no log order, in some, or in all.
    fn chance(&self, happens: impl Fn(&RegionOutcome) -> bool) -> Chance {
        let times = self.runs.iter().filter(|(_, outcome)| happens(outcome)).count();
        match times {
            0 => Chance::Never,
            _ if times == self.runs.len() => Chance::Always,
            _ => Chance::Sometimes(self.necessary_condition(happens)),
        }
    }

    /// The chance of a harm that a destroyed TiFlash replica causes by remaining a member of its
    /// Region.
    ///
    /// The simulation runs without PD's balancing. In a real cluster, balancing may happen to move
    /// that replica to another TiFlash store first, so with a spare store the harm is not certain.
    fn chance_unless_moved(&self, happens: impl Fn(&RegionOutcome) -> bool) -> Chance {
        let stores_with_replica = self.class.live_peer_indexes(Engine::TiFlash).len();
        let has_spare_store = self.live_tiflash_stores > stores_with_replica;
        match self.chance(happens) {
            Chance::Always if has_spare_store => Chance::Sometimes(LogCondition::NotMoved),
            chance @ (Chance::Never | Chance::Sometimes(_) | Chance::Always) => chance,
        }
    }

    /// Finds the cause of an outcome that `happens` in only some log orders: the smallest set of
    /// TiFlash stores such that the outcome never occurs unless one of them has the newer log.
    fn necessary_condition(&self, happens: impl Fn(&RegionOutcome) -> bool) -> LogCondition {
        // Every non-empty subset of the live TiFlash peers as a bit mask, the smallest first.
        let tiflash_peers = self.class.live_peer_indexes(Engine::TiFlash);
        let mut masks: Vec<usize> = (1..1 << tiflash_peers.len()).collect();
        masks.stable_sort_by_key(|mask| mask.count_ones());

        for mask in masks {
            let suspects = order::subset(&tiflash_peers, mask);
            let is_suspect_ahead =
                |order: &LogOrder| suspects.iter().any(|index| order.tiflash_ahead.contains(index));
            let mut harmful_runs = self.runs.iter().filter(|(_, outcome)| happens(outcome));
            if harmful_runs.all(|(order, _)| is_suspect_ahead(order)) {
                let stores = suspects.iter().map(|index| self.peers[*index].store);
                return LogCondition::TiflashAhead(stores.collect());
            }
        }
        LogCondition::Other
    }
}

impl RegionForecast {
    /// The forecast for a Region without a peer on a dead store.
    fn untouched() -> RegionForecast {
        RegionForecast {
            writes_lost: Chance::Never,
            emptied: Chance::Never,
            unavailable: Chance::Never,
            force_leader_stores: Vec::new(),
            keeps_dead_peer: Chance::Never,
            tiflash_stuck: Chance::Never,
            tiflash_repair: TiflashRepair::Nothing,
        }
    }

    /// Summarizes the outcomes of all possible log orders.
    fn from_runs(runs: &RegionRuns<'_>) -> RegionForecast {
        let outcomes = || runs.runs.iter().map(|(_, outcome)| outcome);
        let force_leaders = outcomes().filter_map(|outcome| outcome.force_leader);
        let leaders: BTreeSet<StoreId> =
            force_leaders.map(|index| runs.peers[index].store).collect();

        // Every run assumes that the failed stores were ahead. In reality they may not have been,
        // so a loss is never certain.
        let writes_lost = match runs.chance(|outcome| outcome.data == DataOutcome::LastWritesLost) {
            Chance::Never => Chance::Never,
            Chance::Sometimes(_) | Chance::Always => {
                Chance::Sometimes(LogCondition::FailedStoresAhead)
            }
        };

        // Repairs are ordered by strength, so the greatest one is enough for every log order.
        let strongest_repair = outcomes().map(|outcome| outcome.tiflash_repair).max();
        let needs_more_than_reset =
            |outcome: &RegionOutcome| outcome.tiflash_repair > TiflashRepair::Reset;

        RegionForecast {
            writes_lost,
            emptied: runs.chance(|outcome| outcome.data == DataOutcome::Lost),
            unavailable: runs.chance(|outcome| outcome.data == DataOutcome::Unavailable),
            force_leader_stores: leaders.into_iter().collect(),
            keeps_dead_peer: runs.chance_unless_moved(|outcome| outcome.keeps_dead_peer),
            tiflash_stuck: runs.chance_unless_moved(needs_more_than_reset),
            tiflash_repair: strongest_repair.unwrap_or(TiflashRepair::Nothing),
        }
    }
}
