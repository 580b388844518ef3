//! Cures for Regions that cannot be read or written, and for recoveries that do not end.

use std::collections::BTreeSet;

use text::{list, text};

use crate::words::obstacle;
use sim::StoreId;
use sim::event::RecoveryStage;
use sim::health::recovery::Obstacle;
use sim::health::{Code, Facts, InPd, Observation, Record};
use sim::release::PdCommands;
use sim::store::{Engine, StoreStatus};

use super::{Context, Cure, Explanation, Prognosis, bugs, lost};
use crate::cure::commands::{NamedTable, PlannedCommand, offers};
use crate::cure::deploy::{Task, is_kubernetes};
use crate::cure::shell;
use crate::cure::waits::Wait;
use crate::recovery::plan::TABLE_NAMES;
use crate::recovery::steps::{after_failure, is_repeat};
use crate::recovery::warning::Warning;

/// Stores come back first. A recovery is only for the case that their data is lost.
pub(super) fn no_majority(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, plan, lang, .. } = context;
    let can_return = |store: &&StoreId| {
        let is_destroyed = input.stores.get(store).is_some_and(|store| store.is_destroyed);
        // TiUP's rows have no IDs, so any store that PD does not list may be one of its Tombstones.
        let may_return = plan.may_return.contains(store) && input.tombstone_nodes.is_empty();
        plan.failed.contains(store) && !is_destroyed || may_return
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
    let mistaken = tombstones_by_mistake(context.facts, &found.stores);
    if !mistaken.is_empty() {
        let steps = readmit(context, &mistaken);
        let cause = text!(lang, "cause-tombstone-by-mistake", stores = list(lang, &mistaken));
        explanation = explanation.because([cause]).cured_by(steps).with_bug(&bugs::LIVE_TOMBSTONE);
    } else if !returning.is_empty() {
        let is_blacklisted = bugs::BLACKLIST.if_in(input).is_some() && !plan.may_return.is_empty();
        let mut steps = PlannedCommand::start(input, &returning);
        if is_blacklisted {
            steps.extend(context.on_living(Engine::TiKv, Task::Restart));
        }
        explanation = explanation.cured_by(steps);
    }
    explanation.bug = explanation.bug.or(bugs::of_recovery(input, context.facts.recovery.as_ref()));
    if plan.recovery.is_needed() {
        explanation.causes.extend(plan.recovery.obstacles.iter().map(|it| obstacle(it, lang)));
    }
    if !context.recovery.iter().any(PlannedCommand::gives_up) {
        return explanation.if_lost(plan.given_up(), offline_repair(context));
    }
    let unnamed = plan.unnamed(input);
    if !unnamed.is_empty() {
        explanation.causes.push(Warning::Unnamed(unnamed).text(lang));
    }
    let (gives_up, steps) = (plan.given_up(), context.recovery.to_vec());
    explanation.cures.push(Cure { gives_up, is_repeat: is_repeat(input, plan), steps });
    explanation
}

/// Tombstones with voters that the finished recovery did not name. PD took them for empty, and they
/// still have their data. See `docs/findings/live-store-tombstone.md`.
fn tombstones_by_mistake(facts: &Facts<'_>, stores: &[StoreId]) -> Vec<StoreId> {
    let finished = facts.recovery.as_ref().filter(|it| it.stage == RecoveryStage::Finished);
    let named = finished.map_or(&[][..], |recovery| &recovery.named);
    let is_mistake = |id: &StoreId| {
        !named.is_empty()
            && !named.contains(id)
            && facts.record(*id) == Record::Status(StoreStatus::Tombstone)
    };
    stores.iter().copied().filter(is_mistake).collect()
}

/// The recovery of releases before 6.1, if nothing else speaks against it. It needs a surviving
/// voter in each Region, and access to the data directories.
fn offline_repair(context: Context<'_>) -> Vec<PlannedCommand> {
    let Context { input, facts, plan, .. } = context;
    if plan.recovery.obstacles != [Obstacle::NoRecovery]
        || !plan.all_voters_lost.is_empty()
        || !facts.knows_regions
        || is_kubernetes(input)
    {
        return Vec::new();
    }
    let living = context.living(Engine::TiKv);
    let has_data_dir = input.is_before((5, 1)) != Some(true);
    let repair = |store: &StoreId| PlannedCommand::RepairOffline {
        store: *store,
        failed: plan.given_up(),
        has_data_dir,
    };
    let mut steps = vec![Task::Stop(living.clone()).on(input)];
    steps.extend(living.iter().map(repair));
    steps.extend(PlannedCommand::start(input, &living));
    steps
}

pub(super) fn recovery_damage(context: Context<'_>, found: &Observation) -> Explanation {
    let tables = NamedTable::all(context.input, found.tables.iter().copied());
    let checks = tables.into_iter().map(|table| PlannedCommand::CheckTable(table.name));
    let mut explanation = Explanation::new(Prognosis::Stays).cured_by(checks);
    if explanation.cures.is_empty() {
        explanation.causes.push(text!(context.lang, "cause-names-missing", query = TABLE_NAMES));
    }
    explanation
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
    steps.extend(context.on_living(Engine::TiKv, Task::Restart));
    steps
}

pub(super) fn no_leader(context: Context<'_>, found: &Observation) -> Explanation {
    if [Code::StoreBlacklisted, Code::NetworkFault, Code::StoreDown]
        .iter()
        .any(|it| context.has(*it))
    {
        return Explanation::new(Prognosis::WithOthers);
    }
    let Context { input, facts, lang, .. } = context;
    let mut explanation =
        Explanation::new(Prognosis::Unknown).with_bug(bugs::BLACKLIST.if_in(input));
    if facts.sightings.is_none() {
        let search = "grep -E 'resolve store|connect' tikv.log > connections.log".to_owned();
        explanation = explanation.cured_by([PlannedCommand::Save(search)]);
    }

    // A few Regions that stay without a leader may exist only in PD. Their stores can tell.
    if found.regions.len() > MOST_STALE {
        return explanation;
    }
    let mut steps = Vec::new();
    for region in context.regions(found).map(|facts| facts.region) {
        let stores = region.peers.iter().filter_map(|peer| facts.stores.get(&peer.store));
        let running = stores.filter(|store| store.runs() == Some(true));
        let find = running.map(|store| shell::find_region(input, store.meta, region.id));
        steps.extend(find.map(PlannedCommand::FindRegion));
    }
    steps.extend(forget(context, found));
    explanation.because([text!(lang, "cause-maybe-stale")]).cured_by(steps)
}

/// More Regions than these without a leader have a common cause.
const MOST_STALE: usize = 10;

fn forget(context: Context<'_>, found: &Observation) -> Vec<PlannedCommand> {
    let from_storage = offers(context.input, PdCommands::DeleteStoredRegion);
    // A log names the Region that is in the way. The simulation names the one that is refused.
    let mut stale = BTreeSet::new();
    for refused in context.regions(found) {
        if let Some(InPd::RefusedFor(region)) = refused.in_pd {
            stale.insert(region);
        }
    }
    if stale.is_empty() {
        stale.extend(&found.regions);
    }
    stale.into_iter().map(|region| PlannedCommand::Forget { region, from_storage }).collect()
}

pub(super) fn region_refused(context: Context<'_>, found: &Observation) -> Explanation {
    Explanation::new(Prognosis::Stays)
        .because([text!(context.lang, "cause-confirm-refused")])
        .cured_by(forget(context, found).into_iter().chain([Wait::AllRegions.into()]))
        .with_bug(&bugs::STORED_REGION)
}

pub(super) fn recovery_hangs(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, plan, lang, .. } = context;
    let end = [PlannedCommand::ResignLeader, Wait::NoRecovery.into()];
    let dead: Vec<StoreId> =
        found.stores.iter().copied().filter(|it| plan.failed.contains(it)).collect();
    if !dead.is_empty() {
        let mut again = Vec::new();
        if plan.recovery.obstacles.is_empty() {
            again.extend(end);
            again.push(PlannedCommand::RemoveFailedStores(plan.recovery.named.clone()));
            again.push(PlannedCommand::show(input));
            again.push(Wait::AllRegions.into());
            again.extend(lost::remove(input, &plan.recovery.named, Vec::new()));
        }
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
    let Some(bug) = bugs::of_recovery(input, context.facts.recovery.as_ref()) else {
        return Explanation::new(Prognosis::Unknown).with_bug(bugs::NEVER_REPORTS.if_in(input));
    };
    // The upgrade ends the recovery. Removing its stores deletes data, so it is no first cure.
    let named = context.facts.recovery.as_ref().map_or(Vec::new(), |it| it.named.clone());
    let mut steps = lost::before_upgrade(input, &named);
    steps.extend(bug.upgrade(input));
    steps.push(save);
    let mut explanation = Explanation::new(Prognosis::Stays)
        .because([text!(lang, "cause-tiflash-ahead")])
        .cured_by(bug.upgrade_to(input).map(|to| PlannedCommand::RecoverAgain(Some(to))))
        .with_bug(bug);
    explanation.cures.push(Cure { gives_up: named, is_repeat: true, steps });
    explanation
}

/// The steps of the next recovery are with the lost majority. This names the way there.
pub(super) fn recovery_failed(context: Context<'_>) -> Explanation {
    let explanation = Explanation::new(Prognosis::WithOthers)
        .cured_by(after_failure(context.input, context.recovery));
    if bugs::auto_detect_fails(context.input) {
        return explanation.because([text!(context.lang, "cause-auto-detect")]);
    }
    let bug = bugs::of_recovery(context.input, context.facts.recovery.as_ref());
    explanation
        .because(bug.map(|_| text!(context.lang, "cause-tiflash-ahead")))
        .with_bug(bug.or(bugs::NEVER_REPORTS.if_in(context.input)))
}
