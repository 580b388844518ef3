//! The parts of a report that an operator reads first: the advice on a recovery in one sentence,
//! and the warnings. A *what-if* is a plan for stores that the operator named as failed although
//! they are alive. A *cure* is a list of steps that ends a finding.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use sim::StoreId;
use sim::health::Code;
use sim::health::recovery::RecoveryObstacle;
use sim::store::StoreStatus;
use text::{Lang, text};

use crate::cure::commands::PlannedCommand;
use crate::cure::safeguards::Cure;
use crate::recovery::bring_back::BringBack;
use crate::recovery::progress::RecoveryProgress;
use crate::recovery::simulation::Chance;
use crate::recovery::steps::{is_retry, retry_step, start_cures};
use crate::recovery::warning::PlanWarning;
use crate::report::Report;
use crate::report::all_clear::{Doubt, GoodNews};

/// How many sets of stores the advice names.
const MAX_NAMED_SETS: usize = 3;

/// The advice on a recovery in one sentence. `None` unless a majority is lost, a recovery has
/// begun, or the operator has named other stores than those that are dead.
pub fn headline(report: &Report<'_>) -> Option<String> {
    let Report { snapshot, plan, lang, .. } = report;
    if let Some(progress) = ongoing_recovery(report) {
        // The first line describes the recovery's current stage.
        return Some(progress.lines(*lang).swap_remove(0));
    }
    // After a failed recovery, the advice is how to run it again.
    if is_retry(snapshot, plan)
        && let Some(retry) = retry_step(snapshot, report.recovery_steps())
    {
        return Some(retry.note(*lang));
    }

    let living = live_failed_stores(report);
    if plan.regions.lost() == 0 && plan.assumed_to_return.is_empty() && living.is_empty() {
        return None;
    }

    // Qualify the advice if the files are incomplete, or it counts on silent stores to return.
    let mut advice = advice_sentence(report, &living);
    if counts_on_missing_data(report) {
        advice = text!(*lang, "diagnosis-only-with-data", advice);
    }
    if !snapshot.is_complete() && plan.regions.lost() > 0 {
        advice = text!(*lang, "plan-page-partly", advice);
    }
    if !plan.assumed_to_return.is_empty() {
        let stores = describe_stores(&plan.assumed_to_return, *lang);
        advice = text!(*lang, "plan-page-with", stores, advice);
    }
    Some(advice)
}

/// The first line of a plan: the advice on a recovery, or else whether a majority is lost.
pub(crate) fn answer(report: &Report<'_>) -> String {
    let lang = report.lang;
    if let Some(advice) = headline(report) {
        advice
    } else if report.has_majorities() {
        text!(lang, "plan-page-healthy")
    } else if report.running_given_up_stores.is_empty() {
        text!(lang, "plan-page-not-enough")
    } else {
        text!(lang, "plan-split-brain")
    }
}

/// The [`headline`], if the operator has chosen other failed stores than the silent ones. It then
/// answers a question that the diagnosis does not.
pub fn answer_for_chosen_stores(report: &Report<'_>) -> Option<String> {
    let is_actual_state = report.snapshot.silent_stores().iter().eq(&report.plan.failed);
    if is_actual_state || ongoing_recovery(report).is_some() { None } else { headline(report) }
}

/// The warning for a plan's first lines, if given-up stores run. They have to stop before anything
/// else is done.
pub(crate) fn running_stores_warning(report: &Report<'_>) -> Option<String> {
    let mut doubts = report.doubts_against(GoodNews::Majorities).into_iter();
    let doubt = doubts.find(|doubt| matches!(doubt, Doubt::GivenUpStoresRun(_)))?;
    Some(doubt.text(report.snapshot, report.lang))
}

/// Why the files do not show that the Regions have their majorities, and what to do about it. It
/// leaves out the doubts that the plan's first lines and its problems explain in full.
pub(super) fn doubts_about_files(report: &Report<'_>) -> Vec<String> {
    let mut doubts = report.doubts_against(GoodNews::Majorities);
    doubts.retain(|doubt| {
        !matches!(doubt, Doubt::Incomplete | Doubt::OverlookedFailure | Doubt::GivenUpStoresRun(_))
    });
    doubts.iter().map(|doubt| doubt.text(report.snapshot, report.lang)).collect()
}

/// Whether the cluster's faults are printed after its plan. They are not if the plan already names
/// the next step: a recovery, or more input files.
pub fn is_followed_by_findings(report: &Report<'_>) -> bool {
    report.plan.regions.lost() == 0
        && report.snapshot.is_complete()
        && report.faults().next().is_some()
        && report.faults().all(|finding| finding.code != Code::NoMajority)
}

/// The warnings about a recovery. Without a lost majority, only those that may hide one.
pub fn warnings(report: &Report<'_>) -> Vec<String> {
    let has_lost_majority = report.plan.regions.lost() > 0 && !is_only_what_if(report);
    // `NotNamed` is left out, because the headline already names the stores that it is about.
    let matters = |warning: &&PlanWarning| {
        warning.may_hide_failures()
            || (has_lost_majority && !matches!(warning, PlanWarning::NotNamed(_)))
    };
    let warnings = PlanWarning::all(report.snapshot, &report.plan);
    let warnings = warnings.iter().filter(matters).map(|warning| warning.text(report.lang));
    warnings.chain(report.withheld_cures()).collect()
}

/// The recovery that PD shows, if it still runs, or began after the other files were saved.
pub fn ongoing_recovery(report: &Report<'_>) -> Option<RecoveryProgress> {
    RecoveryProgress::from_snapshot(report.snapshot)
        .filter(|progress| progress.stage.is_running() || progress.has_given_up)
}

/// Whether the recovery fails in every simulated case on the cluster's release.
pub fn recovery_always_fails(report: &Report<'_>) -> bool {
    report.forecasts.first().is_some_and(|forecast| forecast.fails == Chance::Always)
}

/// The alternatives to a recovery: each starts one of the smallest sets of stores that suffice.
pub fn bring_back_cures(report: &Report<'_>) -> Vec<Cure> {
    if is_only_what_if(report) {
        return Vec::new();
    }
    start_cures(report.snapshot, &report.plan).into_iter().flatten().collect()
}

/// The recovery as a cure, or the checks that remain after it.
pub fn recovery_cure(report: &Report<'_>) -> Option<Cure> {
    report.recovery_cure.clone().ok()
}

/// The stores that were named as failed although PD shows them as Up.
pub fn live_failed_stores(report: &Report<'_>) -> Vec<StoreId> {
    let is_up = |id: &StoreId| {
        report.snapshot.stores.get(id).is_some_and(|store| store.status == Some(StoreStatus::Up))
    };
    report.plan.failed.iter().copied().filter(is_up).collect()
}

/// Whether the plan is about living stores of a cluster in which no majority is lost now.
pub fn is_only_what_if(report: &Report<'_>) -> bool {
    !live_failed_stores(report).is_empty()
        && report.findings.iter().all(|finding| finding.code != Code::NoMajority)
}

/// Whether the advice is to start stores, one of which has found its data directory empty.
fn counts_on_missing_data(report: &Report<'_>) -> bool {
    let outage = report.findings.iter().find(|finding| finding.code == Code::NoMajority);
    let mut steps = outage.iter().flat_map(|finding| &finding.cures).flat_map(|cure| &cure.steps);
    steps.any(|step| *step == PlannedCommand::CheckMount) && !report.plan.bring_back.sets.is_empty()
}

/// `store 1`, or `stores 1, 2`.
fn describe_stores(stores: &[StoreId], lang: Lang) -> String {
    let ids: Vec<String> = stores.iter().map(StoreId::to_string).collect();
    text!(lang, "plan-page-stores", count = stores.len(), ids = lang.list(&ids))
}

/// Sums up the plan in one sentence. `living` are the stores that were named as failed but are Up.
fn advice_sentence(report: &Report<'_>, living: &[StoreId]) -> String {
    let Report { plan, lang, .. } = report;
    let lang = *lang;
    let lost_regions = plan.regions.lost();

    // No Region is known to be lost, but the files cannot rule that out.
    if lost_regions == 0 && !report.has_majorities() {
        if !plan.without_leader.is_empty() && report.snapshot.is_complete() {
            return text!(lang, "plan-page-no-leader", count = plan.without_leader.len());
        }
        return text!(lang, "plan-page-not-enough");
    }
    if !living.is_empty() {
        let stores = describe_stores(&plan.failed, lang);
        return text!(lang, "plan-page-what-if", stores, count = lost_regions);
    }
    if lost_regions == 0 {
        return text!(lang, "plan-page-healthy");
    }

    if plan.recovery.obstacles.contains(&RecoveryObstacle::AlreadyRecovered) {
        return text!(lang, "plan-page-already-recovered");
    }

    // Regions are lost. Advise bringing stores back wherever that may avoid a recovery.
    if !plan.may_return.is_empty() {
        let stores = describe_stores(&plan.may_return, lang);
        return text!(lang, "plan-page-may-return", stores);
    }
    bring_back_sentence(&plan.bring_back, lang)
        .unwrap_or_else(|| text!(lang, "plan-page-lost", count = lost_regions))
}

/// Says which stores to start so that nothing is lost; `None` if no set of stores is enough.
fn bring_back_sentence(bring_back: &BringBack, lang: Lang) -> Option<String> {
    let sets = &bring_back.sets;
    // These join two phrases with the translated word.
    let or = |first, second| text!(lang, "plan-page-or", first, second);
    let and = |first, second| text!(lang, "plan-page-and", first, second);
    // How many stores have to start. All smallest sets have that size.
    let count = sets.first()?.len();

    // "Start store 1 or store 2."
    if count == 1 {
        let stores = sets.iter().map(|set| text!(lang, "plan-page-store", id = set[0]));
        let stores = stores.reduce(or)?;
        return Some(if sets.len() == 1 {
            text!(lang, "plan-page-start", stores)
        } else {
            text!(lang, "plan-page-start-either", stores)
        });
    }

    let Some((stores, first)) = interchangeable_stores(bring_back, count) else {
        // "Start stores 1 and 2, or 3 and 4."
        let together = |set: &Vec<StoreId>| set.iter().map(StoreId::to_string).reduce(and);
        let stores = sets.iter().take(MAX_NAMED_SETS).filter_map(together).reduce(or)?;
        return Some(text!(lang, "plan-page-start-all", stores));
    };

    // "Start any 2 of stores 1, 2, 3", with the `first` to try if one helps most by itself.
    let stores = lang.list(&stores.iter().map(StoreId::to_string).collect::<Vec<_>>());
    Some(match first {
        Some(first) => text!(lang, "plan-page-start-any-first", count, stores, first),
        None => text!(lang, "plan-page-start-any", count, stores),
    })
}

/// If the smallest sets are exactly all ways to choose `count` of some stores, returns those
/// stores, and the one among them that helps most Regions by itself, if any does.
fn interchangeable_stores(
    bring_back: &BringBack,
    count: usize,
) -> Option<(BTreeSet<StoreId>, Option<StoreId>)> {
    let BringBack { sets, regained_by_store, .. } = bring_back;
    let stores: BTreeSet<StoreId> = sets.iter().flatten().copied().collect();
    let helpful = regained_by_store
        .iter()
        .filter(|(store, regained)| *regained > 0 && stores.contains(store));
    // Unlike `max_by_key`, this takes the first of equally helpful stores.
    let most_helpful =
        helpful.min_by_key(|(_, regained)| Reverse(*regained)).map(|(store, _)| *store);

    // The binomial coefficient: how many ways there are to choose `count` of the stores.
    let combinations =
        (0..count).fold(1, |product, index| product * (stores.len() - index) / (index + 1));
    // If all of the stores are needed, there is no choice to offer.
    let is_any_choice_enough = combinations == sets.len() && count < stores.len();
    is_any_choice_enough.then_some((stores, most_helpful))
}
