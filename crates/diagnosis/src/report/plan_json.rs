//! The plan as `regionscope plan --json` prints it. Fields may be added; these keep their meaning.

use std::collections::BTreeSet;

use serde::Serialize;
use sim::health::Code;
use sim::{RegionId, StoreId};

use crate::findings::Finding;
use crate::recovery::forecast::{Forecast, Frequency, LossCounts};
use crate::recovery::rehearsal::TiflashRepair;
use crate::recovery::tolerance::{Level, Loss};
use crate::recovery::warning::Warning;
use crate::report::json;
use crate::{Majorities, Progress, Report};

/// The whole output.
#[derive(Serialize)]
pub struct PlanJson<'a> {
    format: u32,
    /// The exit status in a word.
    verdict: &'static str,
    /// The verdict and the findings of `regionscope diagnose`.
    health: &'static str,
    findings: serde_json::Value,
    read: Read,
    failed: Vec<u64>,
    regions: Regions,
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
    bring_back: Vec<Group>,
    /// How much each failed store would help if it alone came back.
    alone: Vec<Alone>,
    tables: Vec<Table<'a>>,
    outside_tables: Outside,
    /// The forecast of the recovery on each release, simulated with every order of the logs.
    forecasts: Vec<Release>,
    /// Sentences about the recovery that PD shows.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    recovery: Vec<String>,
    commands: Vec<Command>,
    /// The problems that keep the recovery out of `commands`.
    withheld: Vec<String>,
    /// The cost of further failures; only where every Region has its majority.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    tolerance: Vec<Tolerance>,
}

#[derive(Serialize)]
struct Read {
    stores: usize,
    regions: usize,
    problems: Vec<String>,
}

#[derive(Serialize)]
struct Regions {
    untouched: usize,
    degraded: usize,
    majority_lost: usize,
    all_voters_lost: usize,
}

#[derive(Serialize)]
struct Group {
    stores: Vec<u64>,
    regions_regained: usize,
}

#[derive(Serialize)]
struct Alone {
    store: u64,
    regions_regained: usize,
}

#[derive(Serialize)]
struct Table<'a> {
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
struct Outside {
    regions: usize,
    hit: usize,
    emptied: usize,
}

#[derive(Serialize)]
struct Release {
    release: &'static str,
    fails: &'static str,
    takes_seconds: u64,
    /// How many Regions lose acknowledged writes.
    writes_lost: Losses,
    tables: Vec<Outlook>,
    /// The TiFlash stores whose logs decide between the possible repairs of TiFlash replicas.
    tiflash_decides: Vec<u64>,
}

#[derive(Serialize)]
struct Losses {
    never: usize,
    sometimes: usize,
    always: usize,
    unknown: usize,
}

#[derive(Serialize)]
struct Outlook {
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
struct Command {
    command: String,
    note: String,
}

#[derive(Serialize)]
struct Tolerance {
    /// The label whose values make the groups; `null` where each store is one.
    label: Option<String>,
    groups: usize,
    one: Vec<Cost>,
    two: Vec<Cost>,
}

#[derive(Serialize)]
struct Cost {
    groups: Vec<String>,
    majority_lost: usize,
    tables: Vec<u64>,
}

impl PlanJson<'_> {
    pub fn of<'a>(report: &Report<'a>) -> PlanJson<'a> {
        let Report { input: snapshot, plan, forecasts, .. } = report;
        let lang = report.lang;
        let warnings = Warning::all(snapshot, plan);
        let problems = report.problems.iter().cloned();
        let problems = problems.chain(warnings.iter().map(|warning| warning.text(lang)));

        let regions = |ids: &[RegionId]| ids.iter().map(|id| id.0).collect();
        let groups = crate::sets(snapshot, plan)
            .iter()
            .map(|set| Group { stores: stores(set), regions_regained: plan.regions.lost() });
        let alone = plan.bring_back.alone.iter();
        let tables = plan.tables.iter().map(|table| Table {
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
        let steps = report.recovery.iter();
        let withheld = Warning::against_recovery(plan);

        PlanJson {
            format: 1,
            verdict: match report.plan_verdict() {
                Majorities::NoMajorityLost => "no-majority-lost",
                Majorities::MajorityLost => "majority-lost",
                Majorities::NotEnoughData => "not-enough-data",
            },
            health: report.health.name(),
            findings: json::findings(report),
            read: Read {
                stores: snapshot.stores.len(),
                regions: snapshot.regions.len(),
                problems: problems.collect(),
            },
            failed: stores(&plan.failed),
            regions: Regions {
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
            may_return: stores(&plan.may_return),
            bring_back: groups.collect(),
            alone: alone
                .map(|(store, regained)| Alone { store: store.0, regions_regained: *regained })
                .collect(),
            tables: tables.collect(),
            outside_tables: Outside {
                regions: outside.regions,
                hit: outside.hit,
                emptied: outside.emptied,
            },
            forecasts: forecasts.iter().map(Release::of).collect(),
            recovery: Progress::of(snapshot).map_or_else(Vec::new, |progress| progress.lines(lang)),
            commands: steps
                .map(|step| Command { command: step.command(), note: step.note(lang) })
                .collect(),
            withheld: withheld.iter().map(|warning| warning.text(lang)).collect(),
            tolerance: plan.tolerance(snapshot).into_iter().map(Tolerance::of).collect(),
        }
    }
}

fn stores(ids: &[StoreId]) -> Vec<u64> {
    ids.iter().map(|id| id.0).collect()
}

impl Release {
    fn of(forecast: &Forecast) -> Release {
        let Forecast { release, fails, takes_s, regions, tables, tiflash_decides, .. } = forecast;
        let LossCounts { never, sometimes, always, unknown } = *regions;
        let tables = tables.iter().map(|(id, table)| Outlook {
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
        Release {
            release: release.name(),
            fails: Frequency::of(fails).name(),
            takes_seconds: *takes_s,
            writes_lost: Losses { never, sometimes, always, unknown },
            tables: tables.collect(),
            tiflash_decides: tiflash_decides.iter().map(|store| store.0).collect(),
        }
    }
}

impl Tolerance {
    fn of(level: Level) -> Tolerance {
        let cost = |Loss { groups, regions, tables }| Cost {
            groups,
            majority_lost: regions,
            tables: tables.iter().map(|table| table.0).collect(),
        };
        Tolerance {
            label: level.label,
            groups: level.groups,
            one: level.one.into_iter().map(cost).collect(),
            two: level.two.into_iter().map(cost).collect(),
        }
    }
}
