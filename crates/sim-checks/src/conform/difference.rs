//! Compares a replayed recovery with the expected one, and describes the differences.

use sim::sorted::{SortedMap, SortedSet};
use std::fmt;

use sim::event::RecoveryStage;
use sim::message::{PeerReport, RecoveryPlan};
use sim::{RegionId, StoreId};

use super::format;

pub(super) type Plans = SortedMap<StoreId, RecoveryPlan>;

/// One mismatch, such as in a stage's plan for a store, or in a store's report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// Where, e.g. `DemoteFailedVoter, plan for store 5`.
    pub place: String,
    pub expected: Vec<String>,
    pub got: Vec<String>,
}

/// The place on a line of its own, then each `expected …` and `got …`.
impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.place)?;
        for (side, lines) in [("expected", &self.expected), ("got", &self.got)] {
            if lines.is_empty() {
                write!(f, "\n  {side:<9} nothing")?;
            }
            for line in lines {
                write!(f, "\n  {side:<9} {line}")?;
            }
        }
        Ok(())
    }
}

/// The lines of each side that the other lacks; all of them if only their order differs.
pub(super) fn lines(
    place: impl Into<String>,
    expected: Vec<String>,
    got: Vec<String>,
) -> Option<Difference> {
    if expected == got {
        return None;
    }
    let without = |lines: &[String], others: &[String]| -> Vec<String> {
        lines.iter().filter(|line| !others.contains(line)).cloned().collect()
    };
    let missing = without(&expected, &got);
    let extra = without(&got, &expected);
    if missing.is_empty() && extra.is_empty() {
        return Some(Difference { place: place.into(), expected, got });
    }
    Some(Difference { place: place.into(), expected: missing, got: extra })
}

/// Where two sequences of stages differ.
pub(super) fn stages(
    place: &str,
    expected: &[RecoveryStage],
    got: &[RecoveryStage],
) -> Option<Difference> {
    lines(place, vec![format::stages(expected)], vec![format::stages(got)])
}

/// Where the plans of two runs differ, round by round and store by store. A store or stage that is
/// not listed counts as having an empty plan.
pub(super) fn plans(
    expected: &[(RecoveryStage, Plans)],
    got: &[(RecoveryStage, Plans)],
) -> Vec<Difference> {
    let (expected, got) = (plans_by_round(expected), plans_by_round(got));
    let unexpected = got.iter().filter(|(round, _)| plans_of_round(&expected, *round).is_none());
    let rounds = expected.iter().chain(unexpected).map(|(round, _)| *round);

    let no_plans = Plans::new();
    let mut differences = Vec::new();
    for round in rounds {
        let expected = plans_of_round(&expected, round).unwrap_or(&no_plans);
        let got = plans_of_round(&got, round).unwrap_or(&no_plans);
        let stores: SortedSet<StoreId> = expected.keys().chain(got.keys()).copied().collect();
        for store in stores {
            let text = |plans: &Plans| plans.get(&store).map(format::plan).unwrap_or_default();
            let place = format!("{round}, plan for store {store}");
            differences.extend(lines(place, text(expected), text(got)));
        }
    }
    differences
}

/// Identifies a round of a recovery, so that two runs can be matched.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Round {
    stage: RecoveryStage,
    /// How often the stage was entered before.
    repeats: usize,
}

impl fmt::Display for Round {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.stage.name())?;
        if self.repeats > 0 {
            write!(f, " (time {})", self.repeats + 1)?;
        }
        Ok(())
    }
}

type RoundPlans = Vec<(Round, Plans)>;

/// Normalizes a run's plans for comparison: numbers repeated stages, drops empty plans, and sorts
/// the failed stores, which PD lists in the order of a Go map.
fn plans_by_round(entered: &[(RecoveryStage, Plans)]) -> RoundPlans {
    let mut rounds: RoundPlans = Vec::new();
    for (stage, plans) in entered {
        let repeats = rounds.iter().filter(|(earlier, _)| earlier.stage == *stage).count();
        let non_empty = plans.iter().filter(|(_, plan)| !format::plan(plan).is_empty());
        let plans = non_empty.map(|(store, plan)| (*store, with_sorted_stores(plan))).collect();
        rounds.push((Round { stage: *stage, repeats }, plans));
    }
    rounds
}

fn with_sorted_stores(plan: &RecoveryPlan) -> RecoveryPlan {
    let mut plan = plan.clone();
    if let Some(force_leader) = &mut plan.force_leader {
        force_leader.failed_stores.sort();
    }
    plan
}

fn plans_of_round(rounds: &RoundPlans, wanted: Round) -> Option<&Plans> {
    rounds.iter().find(|(round, _)| *round == wanted).map(|(_, plans)| plans)
}

/// Where a store's last report differs, region by region.
pub(super) fn reports(
    store: StoreId,
    expected: &[PeerReport],
    got: &[PeerReport],
) -> Vec<Difference> {
    let describe = |reports: &[PeerReport], region: RegionId| -> Vec<String> {
        reports.iter().filter(|report| report.region.id == region).map(format::report).collect()
    };
    let regions: SortedSet<RegionId> =
        expected.iter().chain(got).map(|report| report.region.id).collect();
    let compare = |region| {
        let place = format!("last report of store {store}, region {region}");
        lines(place, describe(expected, region), describe(got, region))
    };
    regions.into_iter().filter_map(compare).collect()
}
