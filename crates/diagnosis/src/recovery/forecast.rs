//! The *forecast* of an unsafe recovery on one release: the simulated outcomes of its Regions,
//! summed up for the whole cluster and for each table. The Raft logs are mostly unknown, so a harm
//! happens never, sometimes or always over all orders that the logs can be in.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Snapshot;
use sim::health::recovery::RecoveryObstacle;
use sim::placement::Rule;
use sim::region::Region;
use sim::store::Engine;
use sim::{RegionId, Release, StoreId, TableId};

use crate::cure::cost::FailureRisk;
use crate::facts::bugs;
use crate::facts::table_ids::TableIds;
use crate::recovery::plan::FailurePlan;
use crate::recovery::simulation;
use crate::recovery::simulation::{
    Chance, LogCondition, RecoverySimulation, RegionForecast, TiflashRepair,
};

/// The predicted result of a plan's recovery on one release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forecast {
    pub release: Release,
    /// Whether the whole recovery fails.
    pub fails: Chance,
    /// How many seconds it takes where the logs do not make it fail.
    pub duration_s: u64,
    /// How many Regions lose acknowledged writes.
    pub regions: LossCounts,
    /// The Regions whose combination of peers could not be simulated, in key order.
    pub unsimulated_regions: Vec<RegionId>,
    pub tables: BTreeMap<TableId, TableForecast>,
    /// The TiFlash stores whose logs decide which repair the TiFlash replicas need: it takes more
    /// if one of them is ahead of all running TiKV stores.
    pub deciding_tiflash_stores: BTreeSet<StoreId>,
}

/// How often something happens over all orders of the logs. For several Regions, the highest
/// counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Frequency {
    #[default]
    Never,
    /// It depends on the logs.
    Sometimes,
    Always,
}

/// Regions by how often they lose acknowledged writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LossCounts {
    pub never: usize,
    pub sometimes: usize,
    pub always: usize,
    /// The Regions that were not simulated.
    pub unknown: usize,
}

/// The worst outcomes among the Regions of one table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TableForecast {
    pub writes_lost: Frequency,
    /// Whether some of its keys have no leader afterwards.
    pub unavailable: Frequency,
    /// The repair that its TiFlash replicas need, if it has any.
    pub tiflash: Option<TiflashRepair>,
    /// Whether some of its Regions were not simulated.
    pub is_partial: bool,
}

impl Forecast {
    /// Simulates the plan's recovery. `None` if none is needed, PD refuses it, the live stores are
    /// not known, or a witness may become leader, which the simulation does not model.
    pub fn simulate(snapshot: &Snapshot, plan: &FailurePlan, release: Release) -> Option<Forecast> {
        let has_witness = !plan.only_witnesses.is_empty() || !plan.with_witness.is_empty();
        let are_stores_in_doubt = || plan.recovery.obstacles.iter().any(RecoveryObstacle::is_doubt);
        if plan.regions.lost() == 0 || has_witness || are_stores_in_doubt() {
            return None;
        }

        // Simulate the recovery command with those of its stores that PD lists.
        let is_listed = |store: &StoreId| snapshot.stores.contains_key(store);
        let named_stores = plan.recovery.named_stores.iter().copied().filter(is_listed).collect();
        let simulation = simulation::simulate_recovery(snapshot, &named_stores, release)?;
        Some(Forecast::from_simulation(snapshot, plan, release, simulation))
    }

    /// Looks up the simulated outcome of each Region, and sums the outcomes up for the whole
    /// cluster and for each table.
    fn from_simulation(
        snapshot: &Snapshot,
        plan: &FailurePlan,
        release: Release,
        simulation: RecoverySimulation,
    ) -> Forecast {
        let mut regions = LossCounts::default();
        let mut unsimulated_regions = Vec::new();
        let mut deciding_tiflash_stores = BTreeSet::new();
        let mut tables: BTreeMap<TableId, TableForecast> = BTreeMap::new();
        let table_ids = TableIds::from_snapshot(snapshot);
        let with_ranges = snapshot.regions_with_ranges().len();
        for (index, region) in snapshot.regions.iter().enumerate() {
            // The simulation assumes that peers on live stores work. A Region is in doubt if such
            // peers are down or pending, and then gets no forecast.
            let is_in_doubt = plan.majority_in_doubt.binary_search(&region.id).is_ok()
                || plan.data_in_doubt.binary_search(&region.id).is_ok();
            let forecast =
                if is_in_doubt { None } else { simulation.forecast_region(snapshot, region) };
            // If the whole recovery always fails, that explains why forecasts are missing.
            if forecast.is_none() && !is_in_doubt && simulation.fails != Chance::Always {
                unsimulated_regions.push(region.id);
            }
            regions.add(forecast.as_ref());
            if let Some(forecast) = &forecast
                && let Chance::Sometimes(LogCondition::TiflashAhead(stores)) =
                    &forecast.tiflash_stuck
            {
                deciding_tiflash_stores.extend(stores);
            }

            // Only Regions with a known key range, which come first, belong to tables.
            if index >= with_ranges {
                continue;
            }
            let has_tiflash = has_tiflash_peer(snapshot, region);
            for table in table_ids.of_region(region) {
                tables.entry(*table).or_default().add(forecast.as_ref(), has_tiflash);
            }
        }

        // The simulation has only PD's default rule and TiFlash's rules. Its TiFlash repair may be
        // wrong for a table with other placement rules.
        for (id, table) in &mut tables {
            if table.tiflash.is_some() && has_own_rules(snapshot, *id) {
                table.tiflash = Some(TiflashRepair::NotSimulated);
            }
        }
        let RecoverySimulation { fails, duration_s, .. } = simulation;
        Forecast {
            release,
            fails,
            duration_s,
            regions,
            unsimulated_regions,
            tables,
            deciding_tiflash_stores,
        }
    }
}

impl Forecast {
    /// The risk of failure; `None` if the recovery ends the same way whatever the logs are.
    pub(crate) fn failure_risk(&self, snapshot: &Snapshot) -> Option<FailureRisk> {
        let Chance::Sometimes(condition) = &self.fails else { return None };
        let stores = if let LogCondition::TiflashAhead(stores) = condition {
            stores.clone()
        } else {
            Vec::new()
        };
        // Recommend the fix for the cluster's own release. If another release was simulated, or no
        // fix is known for this one, recommend the latest.
        let fixed_in = match bugs::FORCED_COMMIT.upgrade_target(snapshot) {
            Some(fixed) if snapshot.release() == Some(self.release) => fixed,
            Some(_) | None => Release::latest(),
        };
        let release = snapshot.release_name(self.release).to_owned();
        Some(FailureRisk { release, stores, fixed_in })
    }

    /// Whether the forecast covers any table with TiFlash replicas.
    pub fn has_tiflash(&self) -> bool {
        self.tables.values().any(|table| table.tiflash.is_some())
    }
}

impl LossCounts {
    /// Counts one Region; without a forecast, as unknown.
    fn add(&mut self, forecast: Option<&RegionForecast>) {
        match forecast.map(Frequency::of_write_loss) {
            Some(Frequency::Never) => self.never += 1,
            Some(Frequency::Sometimes) => self.sometimes += 1,
            Some(Frequency::Always) => self.always += 1,
            None => self.unknown += 1,
        }
    }
}

impl TableForecast {
    /// Takes in one of the table's Regions, whose `forecast` is `None` if it was not simulated.
    fn add(&mut self, forecast: Option<&RegionForecast>, has_tiflash: bool) {
        let Some(forecast) = forecast else {
            self.is_partial = true;
            return;
        };
        self.writes_lost = self.writes_lost.max(Frequency::of_write_loss(forecast));
        self.unavailable = self.unavailable.max(Frequency::from_chance(&forecast.unavailable));
        if has_tiflash {
            self.tiflash = self.tiflash.max(Some(forecast.tiflash_repair));
        }
    }
}

impl Frequency {
    /// Its name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Frequency::Never => "never",
            Frequency::Sometimes => "sometimes",
            Frequency::Always => "always",
        }
    }

    /// How often, without the condition.
    pub fn from_chance(chance: &Chance) -> Frequency {
        match chance {
            Chance::Never => Frequency::Never,
            Chance::Sometimes(_) => Frequency::Sometimes,
            Chance::Always => Frequency::Always,
        }
    }

    /// How often a Region loses acknowledged writes, whether only the last ones or all.
    fn of_write_loss(forecast: &RegionForecast) -> Frequency {
        Frequency::from_chance(&forecast.writes_lost).max(Frequency::from_chance(&forecast.emptied))
    }
}

/// Whether the Region has a peer on a store that PD lists as TiFlash.
fn has_tiflash_peer(snapshot: &Snapshot, region: &Region) -> bool {
    region.peers.iter().any(|peer| {
        let store = snapshot.stores.get(&peer.store);
        store.is_some_and(|store| store.meta.engine == Engine::TiFlash)
    })
}

/// Whether a table has placement rules besides PD's default and those of TiFlash, such as those of
/// a placement policy. PD removes a surplus peer only when all rules are satisfied, so they decide
/// whether TiFlash replicas come back. PD: `fixOrphanPeers`.
fn has_own_rules(snapshot: &Snapshot, table: TableId) -> bool {
    let start = snapshot.table_prefix(table);
    let end = snapshot.table_prefix(TableId(table.0 + 1));
    let is_usual = |rule: &Rule| {
        let is_default = rule.name() == ("pd", "default")
            && rule.constraints.is_empty()
            && rule.isolation_level.is_empty();
        is_default || rule.group.id == "tiflash"
    };
    let overlaps_table =
        |rule: &Rule| rule.start < end && (rule.end.is_empty() || start < rule.end);
    snapshot.rules.iter().any(|rule| !is_usual(rule) && overlaps_table(rule))
}
