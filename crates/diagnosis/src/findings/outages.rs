//! Cures for Regions that cannot be read or written, and for recoveries that do not end.

use crate::words::{list, obstacle};
use sim::StoreId;
use sim::diagnosis::{Code, Observation};
use sim::release::PdCommands;
use sim::store::Engine;
use text::text;

use super::{Context, Explanation, Prognosis, bugs};
use crate::cure::commands::PlannedCommand;
use crate::cure::waits::Wait;
use crate::recovery::steps::tombstones_by_mistake;
use crate::recovery::warning::Warning;

/// Stores come back first. A recovery is only for the case that their data is lost.
pub(super) fn no_majority(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, plan, lang, .. } = context;
    let can_return = |store: &&StoreId| {
        let is_destroyed = input.stores.get(store).is_some_and(|store| store.is_destroyed);
        plan.failed.contains(store) && !is_destroyed || plan.may_return.contains(store)
    };
    let returning: Vec<StoreId> = found.stores.iter().filter(can_return).copied().collect();
    let mut explanation = Explanation::new(Prognosis::Stays);
    if !plan.may_return.is_empty() {
        let stores = list(lang, &plan.may_return);
        explanation.causes.push(text!(lang, "warn-may-return", stores));
    }
    if !plan.majority_in_doubt.is_empty() {
        let regions = list(lang, &plan.majority_in_doubt);
        explanation.causes.push(text!(lang, "warn-majority-in-doubt", regions));
    }
    if !returning.is_empty() {
        explanation.causes.push(text!(lang, "cause-may-serve"));
    }
    let mistaken = tombstones_by_mistake(input, &found.stores);
    if !mistaken.is_empty() {
        let steps = readmit(context, &mistaken);
        let cause = text!(lang, "cause-tombstone-by-mistake", stores = list(lang, &mistaken));
        explanation = explanation.because([cause]).cured_by(steps).with_bug(&bugs::LIVE_TOMBSTONE);
    } else if !returning.is_empty() {
        let is_blacklisted = bugs::BLACKLIST.if_in(input).is_some() && !plan.may_return.is_empty();
        let restart = context
            .living(Engine::TiKv)
            .filter(|_| is_blacklisted)
            .map(PlannedCommand::RestartTikv);
        explanation = explanation
            .cured_by(PlannedCommand::start(input, &returning).into_iter().chain(restart));
    }
    explanation.bug = explanation.bug.or(bugs::of_recovery(input));
    let obstacles = plan.recovery.obstacles.iter().filter(|_| plan.recovery.is_needed());
    let recovers = context.recovery.iter().any(PlannedCommand::gives_up);
    let steps = context.recovery.iter().filter(|_| recovers).cloned();
    let unnamed = Some(plan.unnamed(input)).filter(|ids| recovers && !ids.is_empty());
    explanation
        .because(obstacles.map(|it| obstacle(it, lang)))
        .because(unnamed.map(|ids| Warning::Unnamed(ids).text(lang)))
        .if_lost(plan.given_up(), steps)
}

/// Leaders report within a minute, unless a store became a Tombstone with their last voters.
pub(super) fn unreported(context: Context<'_>, found: &Observation) -> Explanation {
    if found.stores.is_empty() {
        return Explanation::new(Prognosis::Unknown).cured_by([Wait::AllRegions.into()]);
    }
    let stores = list(context.lang, &found.stores);
    let cause = text!(context.lang, "cause-maybe-tombstone-by-mistake", stores);
    // Without a refused start, these may be the Tombstones of an earlier scale-in.
    let is_confirmed = context.has(Code::StartRefused) && found.stores.len() == 1;
    Explanation::new(if is_confirmed { Prognosis::Stays } else { Prognosis::Unknown })
        .because([cause])
        .cured_by(if is_confirmed { readmit(context, &found.stores) } else { Vec::new() })
        .with_bug(&bugs::LIVE_TOMBSTONE)
}

/// Lets Tombstones register again. Running stores that have seen a Tombstone do not connect to it
/// until they restart.
fn readmit(context: Context<'_>, stores: &[StoreId]) -> Vec<PlannedCommand> {
    let mut steps = vec![PlannedCommand::RemoveTombstones];
    steps.extend(PlannedCommand::start(context.input, stores));
    steps.extend(context.living(Engine::TiKv).map(PlannedCommand::RestartTikv));
    steps
}

pub(super) fn no_leader(context: Context<'_>) -> Explanation {
    if [Code::StoreBlacklisted, Code::NetworkFault, Code::StoreDown]
        .iter()
        .any(|it| context.has(*it))
    {
        return Explanation::new(Prognosis::WithOthers);
    }
    let lacks_logs = context.facts.sightings.is_none();
    let search = "grep -E 'resolve store|connect' tikv.log > connections.log".to_owned();
    Explanation::new(Prognosis::Unknown)
        .cured_by(lacks_logs.then_some(PlannedCommand::Save(search)))
        .with_bug(bugs::BLACKLIST.if_in(context.input))
}

pub(super) fn region_refused(context: Context<'_>, found: &Observation) -> Explanation {
    let knobs = context.facts.knobs;
    let from_storage = knobs.is_none_or(|it| it.pd_commands >= PdCommands::DeleteStoredRegion);
    let forget = |region: &_| PlannedCommand::Forget { region: *region, from_storage };
    Explanation::new(Prognosis::Stays)
        .because([text!(context.lang, "cause-confirm-refused")])
        .cured_by(found.regions.iter().map(forget).chain([Wait::AllRegions.into()]))
        .with_bug(&bugs::STORED_REGION)
}

pub(super) fn recovery_hangs(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, plan, lang, .. } = context;
    let end = [PlannedCommand::ResignLeader, Wait::NoRecovery.into()];
    let dead: Vec<StoreId> =
        found.stores.iter().copied().filter(|it| plan.failed.contains(it)).collect();
    if !dead.is_empty() {
        let again = [
            PlannedCommand::RemoveFailedStores(plan.recovery.named.clone()),
            PlannedCommand::show(input),
        ];
        let again = end.into_iter().chain(again).filter(|_| plan.recovery.obstacles.is_empty());
        let mut start = PlannedCommand::start(input, &dead);
        start.push(PlannedCommand::show(input));
        return Explanation::new(Prognosis::Stays)
            .because([text!(lang, "cause-silent", stores = list(lang, &dead))])
            .because(plan.recovery.obstacles.iter().map(|it| obstacle(it, lang)))
            .cured_by(start)
            .if_lost(dead, again)
            .with_bug(&bugs::NO_TIMEOUT);
    }
    // What follows depends on the state after the recovery has ended.
    let save = PlannedCommand::Save("pd-ctl region > region.json".to_owned());
    match bugs::of_recovery(input) {
        Some(bug) => Explanation::new(Prognosis::Stays)
            .because([text!(lang, "cause-tiflash-ahead")])
            .cured_by(bug.upgrade(input).into_iter().chain([save]))
            .with_bug(bug),
        None => Explanation::new(Prognosis::Unknown).with_bug(bugs::NEVER_REPORTS.if_in(input)),
    }
}

pub(super) fn recovery_failed(context: Context<'_>) -> Explanation {
    let bug = bugs::of_recovery(context.input);
    Explanation::new(Prognosis::WithOthers)
        .because(bug.map(|_| text!(context.lang, "cause-tiflash-ahead")))
        .with_bug(bug.or(bugs::NEVER_REPORTS.if_in(context.input)))
}
