//! The plan as `regionscope plan --json` prints it. Fields may be added; these keep their meaning.

use std::collections::BTreeSet;

use serde::Serialize;
use sim::health::Code;
use sim::{RegionId, StoreId};

use crate::cure::gate::with_gates;
use crate::findings::Finding;
use crate::recovery::forecast::{Forecast, Frequency, LossCounts};
use crate::recovery::plan::MajorityVerdict;
use crate::recovery::progress::RecoveryProgress;
use crate::recovery::simulation::TiflashRepair;
use crate::recovery::tolerance::{FailureLevel, GroupLoss};
use crate::recovery::warning::PlanWarning;
use crate::report::{Report, json};

/// The version of the JSON format.
pub(super) const FORMAT: u32 = 1;

/// The whole output.
#[derive(Serialize)]
pub struct PlanJson<'a> {
    format: u32,
    /// The exit status in a word.
    verdict: &'static str,
    /// The verdict and the findings of `regionscope diagnose`.
    health: &'static str,
    findings: serde_json::Value,
    read: ReadJson,
    failed: Vec<u64>,
    regions: RegionCountsJson,
    majority_lost: Vec<u64>,
    all_voters_lost: Vec<u64>,
    /// Those of both lists that a recovery replaces by empty Regions.
    emptied: Vec<u64>,
    /// Those of which only witnesses are alive: no living store has their data.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    only_witnesses: Vec<u64>,
    /// Regions that have their majority, but no leader in the files.
    without_leader: Vec<u64>,
    /// Regions with a voter that is down, or pending, on a living store.
    with_down_voter: Vec<u64>,
    with_pending_voter: Vec<u64>,
    /// Tables whose rows lack a working TiFlash replica.
    tiflash_missing: Vec<u64>,
    /// Unlisted stores that may be started only if no earlier recovery has removed them.
    may_return: Vec<u64>,
    bring_back: Vec<BringBackSetJson>,
    /// How much each failed store would help if it alone came back.
    alone: Vec<SingleStoreJson>,
    tables: Vec<TableLossJson<'a>>,
    outside_tables: OutsideLossJson,
    /// The forecast of the recovery on each release, simulated with every order of the logs.
    forecasts: Vec<ForecastJson>,
    /// Sentences about the recovery that PD shows.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    recovery: Vec<String>,
    commands: Vec<CommandJson>,
    /// The problems that keep the recovery out of `commands`.
    withheld: Vec<String>,
    /// The cost of further failures; only where every Region has its majority.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    tolerance: Vec<ToleranceJson>,
}

#[derive(Serialize)]
struct ReadJson {
    stores: usize,
    regions: usize,
    problems: Vec<String>,
}

#[derive(Serialize)]
struct RegionCountsJson {
    untouched: usize,
    degraded: usize,
    majority_lost: usize,
    all_voters_lost: usize,
}

#[derive(Serialize)]
struct BringBackSetJson {
    stores: Vec<u64>,
    regions_regained: usize,
}

#[derive(Serialize)]
struct SingleStoreJson {
    store: u64,
    regions_regained: usize,
}

#[derive(Serialize)]
struct TableLossJson<'a> {
    id: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'a str>,
    regions: usize,
    hit: usize,
    emptied: usize,
    /// How many of its Regions begin in another table: PD merges small ones.
    shared: usize,
    /// How many of those are hit.
    shared_hit: usize,
}

/// Regions of which no table has a part.
#[derive(Serialize)]
struct OutsideLossJson {
    regions: usize,
    hit: usize,
    emptied: usize,
}

#[derive(Serialize)]
struct ForecastJson {
    release: &'static str,
    fails: &'static str,
    takes_seconds: u64,
    /// How many Regions lose acknowledged writes.
    writes_lost: LossCountsJson,
    tables: Vec<TableForecastJson>,
    /// The TiFlash stores whose logs decide between the possible repairs of TiFlash replicas.
    tiflash_decides: Vec<u64>,
}

#[derive(Serialize)]
struct LossCountsJson {
    never: usize,
    sometimes: usize,
    always: usize,
    unknown: usize,
}

#[derive(Serialize)]
struct TableForecastJson {
    id: u64,
    writes_lost: &'static str,
    unavailable: &'static str,
    /// The repair that its TiFlash replicas need: `nothing`, `reset`, `reset-and-wait`, `unknown`
    /// if possibly none of these helps, or `not-simulated`.
    #[serde(skip_serializing_if = "Option::is_none")]
    tiflash_repair: Option<&'static str>,
    /// Whether some of its Regions were not simulated.
    is_partial: bool,
}

#[derive(Serialize)]
struct CommandJson {
    command: String,
    note: String,
}

#[derive(Serialize)]
pub(super) struct ToleranceJson {
    /// The label whose values make the groups; `null` where each store is one.
    label: Option<String>,
    groups: usize,
    one: Vec<GroupLossJson>,
    two: Vec<GroupLossJson>,
}

#[derive(Serialize)]
struct GroupLossJson {
    groups: Vec<String>,
    majority_lost: usize,
    tables: Vec<u64>,
}

impl PlanJson<'_> {
    pub fn from_report<'a>(report: &Report<'a>) -> PlanJson<'a> {
        let Report { snapshot, plan, forecasts, .. } = report;
        let lang = report.lang;
        let warnings = PlanWarning::all(snapshot, plan);
        let problems = report.problem_texts().into_iter();
        let problems = problems.chain(warnings.iter().map(|warning| warning.text(lang)));

        let regions = |ids: &[RegionId]| ids.iter().map(|id| id.0).collect();
        let groups = crate::recovery::steps::bring_back_sets(snapshot, plan).iter().map(|set| {
            BringBackSetJson { stores: store_ids(set), regions_regained: plan.regions.lost() }
        });
        let alone = plan.bring_back.regained_by_store.iter();
        let tables = plan.tables.iter().map(|table| TableLossJson {
            id: table.id.0,
            name: snapshot.table_names.get(&table.id).map(String::as_str),
            regions: table.regions,
            hit: table.hit,
            emptied: table.emptied,
            shared: table.shared,
            shared_hit: table.shared_hit,
        });
        let outside = plan.outside_tables;

        let is_of_tiflash =
            |finding: &&Finding| matches!(finding.code, Code::DeadLearner | Code::TiflashMissing);
        let lacking =
            report.findings.iter().filter(is_of_tiflash).flat_map(|finding| &finding.table_ids);
        let lacking: BTreeSet<u64> = lacking.map(|id| id.0).collect();
        let steps = with_gates(report.recovery_steps()).into_iter();
        let withheld = PlanWarning::blocking_recovery(plan);
        let withheld = withheld.iter().map(|warning| warning.text(lang));

        PlanJson {
            format: FORMAT,
            verdict: match report.plan_verdict() {
                MajorityVerdict::NoMajorityLost => "no-majority-lost",
                MajorityVerdict::MajorityLost => "majority-lost",
                MajorityVerdict::NotEnoughData => "not-enough-data",
            },
            health: report.health.name(),
            findings: json::findings(report),
            read: ReadJson {
                stores: snapshot.stores.len(),
                regions: snapshot.regions.len(),
                problems: problems.collect(),
            },
            failed: store_ids(&plan.failed),
            regions: RegionCountsJson {
                untouched: plan.regions.untouched,
                degraded: plan.regions.degraded,
                majority_lost: plan.regions.majority_lost,
                all_voters_lost: plan.regions.all_voters_lost,
            },
            majority_lost: regions(&plan.majority_lost),
            all_voters_lost: regions(&plan.all_voters_lost),
            emptied: regions(&plan.emptied),
            only_witnesses: regions(&plan.only_witnesses),
            without_leader: regions(&plan.without_leader),
            with_down_voter: regions(&plan.with_down_voter),
            with_pending_voter: regions(&plan.with_pending_voter),
            tiflash_missing: lacking.into_iter().collect(),
            may_return: store_ids(&plan.may_return),
            bring_back: groups.collect(),
            alone: alone
                .map(|(store, regained)| SingleStoreJson {
                    store: store.0,
                    regions_regained: *regained,
                })
                .collect(),
            tables: tables.collect(),
            outside_tables: OutsideLossJson {
                regions: outside.regions,
                hit: outside.hit,
                emptied: outside.emptied,
            },
            forecasts: forecasts.iter().map(ForecastJson::from_forecast).collect(),
            recovery: RecoveryProgress::from_snapshot(snapshot)
                .map_or_else(Vec::new, |progress| progress.lines(lang)),
            commands: steps
                .map(|step| CommandJson { command: step.command(), note: step.note(lang) })
                .collect(),
            withheld: withheld.chain(report.withheld_cures()).collect(),
            tolerance: report.tolerance().into_iter().map(ToleranceJson::from_level).collect(),
        }
    }
}

fn store_ids(ids: &[StoreId]) -> Vec<u64> {
    ids.iter().map(|id| id.0).collect()
}

impl ForecastJson {
    fn from_forecast(forecast: &Forecast) -> ForecastJson {
        let Forecast {
            release, fails, duration_s, regions, tables, deciding_tiflash_stores, ..
        } = forecast;
        let LossCounts { never, sometimes, always, unknown } = *regions;
        let tables = tables.iter().map(|(id, table)| TableForecastJson {
            id: id.0,
            writes_lost: table.writes_lost.name(),
            unavailable: table.unavailable.name(),
            tiflash_repair: table.tiflash.map(|repair| match repair {
                TiflashRepair::Nothing => "nothing",
                TiflashRepair::Reset => "reset",
                TiflashRepair::ResetAndWait => "reset-and-wait",
                TiflashRepair::Unknown => "unknown",
                TiflashRepair::NotSimulated => "not-simulated",
            }),
            is_partial: table.is_partial,
        });
        ForecastJson {
            release: release.name(),
            fails: Frequency::from_chance(fails).name(),
            takes_seconds: *duration_s,
            writes_lost: LossCountsJson { never, sometimes, always, unknown },
            tables: tables.collect(),
            tiflash_decides: deciding_tiflash_stores.iter().map(|store| store.0).collect(),
        }
    }
}

impl ToleranceJson {
    pub(super) fn from_level(level: FailureLevel) -> ToleranceJson {
        let cost = |GroupLoss { groups, regions, tables }| GroupLossJson {
            groups,
            majority_lost: regions,
            tables: tables.iter().map(|table| table.0).collect(),
        };
        ToleranceJson {
            label: level.label,
            groups: level.groups,
            one: level.single_losses.into_iter().map(cost).collect(),
            two: level.pair_losses.into_iter().map(cost).collect(),
        }
    }
}
