//! The parts of a report that an operator reads first: the advice in one sentence, the next step,
//! and the warnings.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use sim::StoreId;
use sim::health::{Code, Health};
use sim::store::StoreStatus;
use text::{Lang, text};

use crate::cure::commands::PlannedCommand;
use crate::findings::Cure;
use crate::recovery::bring_back::BringBack;
use crate::recovery::rehearsal::Chance;
use crate::recovery::steps::{after_failure, is_repeat};
use crate::recovery::warning::Warning;
use crate::{Majorities, Progress, Report};

/// How many sets of stores the advice names.
const MOST_SETS: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NextStep {
    pub text: String,
    /// The finding whose cure begins with it.
    pub finding: Option<Code>,
}

/// The advice on a recovery in one sentence. `None` unless a majority is lost, a recovery has
/// begun, or the operator has named other stores than those that are dead.
pub fn headline(report: &Report<'_>) -> Option<String> {
    let Report { input, plan, lang, .. } = report;
    if let Some(shown) = begun(report) {
        return Some(shown.lines(*lang).swap_remove(0));
    }
    if is_repeat(input, plan)
        && let Some(way_on) = after_failure(input, &report.recovery)
    {
        return Some(way_on.note(*lang));
    }
    let living = living(report);
    if plan.regions.lost() == 0 && plan.assumed_to_return.is_empty() && living.is_empty() {
        return None;
    }
    let advice = match input.is_complete() || plan.regions.lost() == 0 {
        true => advice(report, &living),
        false => text!(*lang, "plan-page-partly", advice = advice(report, &living)),
    };
    Some(match &plan.assumed_to_return[..] {
        [] => advice,
        returning => text!(*lang, "plan-page-with", stores = named(returning, *lang), advice),
    })
}

/// The first step of the most important cure that gives up no store; or else the output that a
/// verdict needs.
pub fn next_step(report: &Report<'_>) -> Option<NextStep> {
    let lang = report.lang;
    let cured = report.findings.iter().find_map(|finding| {
        let cure = finding.cures.first().filter(|cure| cure.gives_up.is_empty())?;
        Some(NextStep { text: cure.steps.first()?.note(lang), finding: Some(finding.code) })
    });
    let needed = report.unchecked.iter().find(|unchecked| unchecked.is_essential);
    let needed = needed.map(|unchecked| NextStep {
        text: text!(lang, "plan-page-add-output", command = unchecked.command()),
        finding: None,
    });
    match report.health {
        Health::Healthy => None,
        Health::Unknown => needed.or(cured),
        Health::Degraded | Health::Unavailable => cured.or(needed),
    }
}

/// The warnings about a recovery. Without a lost majority, only those that may hide one.
pub fn warnings(report: &Report<'_>) -> Vec<String> {
    let is_lost = 0 < report.plan.regions.lost() && !is_only_what_if(report);
    // The headline names the stores that are assumed to return.
    let matters = |warning: &&Warning| {
        warning.hides_harm() || is_lost && !matches!(warning, Warning::NotNamed(_))
    };
    let warnings = Warning::all(report.input, &report.plan);
    warnings.iter().filter(matters).map(|warning| warning.text(report.lang)).collect()
}

/// The recovery that PD shows, if it runs or the files are from before it.
pub fn begun(report: &Report<'_>) -> Option<Progress> {
    Progress::of(report.input).filter(|shown| shown.stage.is_running() || shown.has_given_up)
}

/// Whether the recovery fails in every simulated case on the cluster's release.
pub fn fails(report: &Report<'_>) -> bool {
    report.forecasts.first().is_some_and(|forecast| forecast.fails == Chance::Always)
}

/// Whether every Region is known to have its majority, once the stores are back that the plan
/// assumes to return.
pub fn has_majorities(report: &Report<'_>) -> bool {
    report.plan_verdict() == Majorities::NoMajorityLost
        || report.plan.has_majorities_after_return(report.input)
}

/// The ways around a recovery: each starts one of the smallest sets of stores.
pub fn starts(report: &Report<'_>) -> Vec<Cure> {
    if is_only_what_if(report) {
        return Vec::new();
    }
    let starts = crate::start_again(report.input, &report.plan).into_iter();
    starts
        .map(|start| Cure { gives_up: Vec::new(), is_repeat: false, steps: vec![start] })
        .collect()
}

/// The recovery, or the checks that remain after it.
pub fn recovery(report: &Report<'_>) -> Option<Cure> {
    let steps = report.recovery.clone();
    let recovers = steps.iter().any(PlannedCommand::gives_up);
    let gives_up = if recovers { report.plan.given_up() } else { Vec::new() };
    let is_repeat = recovers && is_repeat(report.input, &report.plan);
    (!steps.is_empty()).then_some(Cure { gives_up, is_repeat, steps })
}

/// The stores that were named as failed although PD shows them as Up.
pub fn living(report: &Report<'_>) -> Vec<StoreId> {
    let is_up = |id: &StoreId| {
        report.input.stores.get(id).is_some_and(|store| store.status == Some(StoreStatus::Up))
    };
    report.plan.failed.iter().copied().filter(is_up).collect()
}

/// Whether the plan is about living stores of a cluster in which no majority is lost now.
pub fn is_only_what_if(report: &Report<'_>) -> bool {
    !living(report).is_empty() && report.findings.iter().all(|it| it.code != Code::NoMajority)
}

/// `store 1`, or `stores 1, 2`.
fn named(stores: &[StoreId], lang: Lang) -> String {
    let ids: Vec<String> = stores.iter().map(StoreId::to_string).collect();
    text!(lang, "plan-page-stores", count = stores.len(), ids = lang.list(&ids))
}

fn advice(report: &Report<'_>, living: &[StoreId]) -> String {
    let (plan, lang) = (&report.plan, report.lang);
    let count = plan.regions.lost();
    if count == 0 && !has_majorities(report) {
        return match plan.without_leader.len() {
            count @ 1.. if report.input.is_complete() => text!(lang, "plan-page-no-leader", count),
            _ => text!(lang, "plan-page-not-enough"),
        };
    }
    if !living.is_empty() {
        return text!(lang, "plan-page-what-if", stores = named(&plan.failed, lang), count);
    }
    if count == 0 {
        return text!(lang, "plan-page-healthy");
    }
    if !plan.may_return.is_empty() {
        return text!(lang, "plan-page-may-return", stores = named(&plan.may_return, lang));
    }
    start(&plan.bring_back, lang).unwrap_or_else(|| text!(lang, "plan-page-lost", count))
}

/// The stores to start so that nothing is lost; `None` if no set is enough.
fn start(bring_back: &BringBack, lang: Lang) -> Option<String> {
    let sets = &bring_back.sets;
    let or = |first, second| text!(lang, "plan-page-or", first, second);
    let and = |first, second| text!(lang, "plan-page-and", first, second);
    let count = sets.first()?.len();
    if count == 1 {
        let stores = sets.iter().map(|set| text!(lang, "plan-page-store", id = set[0]));
        return Some(text!(lang, "plan-page-start", stores = stores.reduce(or)?));
    }
    let Some((stores, first)) = any_of(bring_back, count) else {
        let together = |set: &Vec<StoreId>| set.iter().map(StoreId::to_string).reduce(and);
        let stores = sets.iter().take(MOST_SETS).filter_map(together).reduce(or)?;
        return Some(text!(lang, "plan-page-start-all", stores));
    };
    let stores = lang.list(&stores.iter().map(StoreId::to_string).collect::<Vec<_>>());
    Some(match first {
        Some(first) => text!(lang, "plan-page-start-any-first", count, stores, first),
        None => text!(lang, "plan-page-start-any", count, stores),
    })
}

/// The stores of which any `count` are enough, and the one that gives most Regions their majority
/// back by itself, if one does; `None` if only some of these sets are enough.
fn any_of(bring_back: &BringBack, count: usize) -> Option<(BTreeSet<StoreId>, Option<StoreId>)> {
    let BringBack { sets, alone, .. } = bring_back;
    let stores: BTreeSet<StoreId> = sets.iter().flatten().copied().collect();
    let helps = alone.iter().filter(|(store, regained)| 0 < *regained && stores.contains(store));
    let first = helps.min_by_key(|(_, regained)| Reverse(*regained)).map(|(store, _)| *store);
    let all = (0..count).fold(1, |sets, at| sets * (stores.len() - at) / (at + 1));
    let is_any = all == sets.len() && count < stores.len();
    is_any.then_some((stores, first))
}
