//! The causes and cures for Regions that cannot be read or written, and for unsafe recoveries that
//! do not end. Each `explain_` function handles one kind of *observation* of the health rules.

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

/// The first cure starts the failed stores again. The second, an unsafe recovery, is only for the
/// case that their data is lost.
pub(super) fn no_majority(context: Context<'_>, observation: &Observation) -> Explanation {
    let Context { snapshot, plan, lang, .. } = context;
    let can_return = |store: &&StoreId| {
        let is_destroyed = snapshot.stores.get(store).is_some_and(|store| store.is_destroyed);
        // TiUP's rows have no IDs, so any store that PD does not list may be one of its Tombstones.
        let may_return = plan.may_return.contains(store) && snapshot.tombstone_nodes.is_empty();
        plan.failed.contains(store) && !is_destroyed || may_return
    };
    let returning: Vec<StoreId> = observation.stores.iter().filter(can_return).copied().collect();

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

    // First cure: bring the stores back.
    let mistaken = tombstones_by_mistake(context.facts, &observation.stores);
    if !mistaken.is_empty() {
        let steps = readmit(context, &mistaken);
        let cause = text!(lang, "cause-tombstone-by-mistake", stores = list(lang, &mistaken));
        explanation = explanation.because([cause]).cured_by(steps).with_bug(&bugs::LIVE_TOMBSTONE);
    } else if !returning.is_empty() {
        // With tikv#19980, the running stores have blacklisted those that PD had no record of.
        let is_blacklisted =
            bugs::BLACKLIST.if_in(snapshot).is_some() && !plan.may_return.is_empty();
        let mut steps = PlannedCommand::start(snapshot, &returning);
        if is_blacklisted {
            steps.extend(context.on_living(Engine::TiKv, Task::Restart));
        }
        explanation = explanation.cured_by(steps);
    }
    explanation.bug =
        explanation.bug.or(bugs::of_recovery(snapshot, context.facts.recovery.as_ref()));

    // Second cure: the unsafe recovery or, on releases without it, an offline repair.
    if plan.recovery.is_needed() {
        explanation
            .causes
            .extend(plan.recovery.obstacles.iter().map(|reason| obstacle(reason, lang)));
    }
    if !context.recovery.iter().any(PlannedCommand::gives_up) {
        return explanation.if_lost(plan.given_up(), offline_repair(context));
    }

    let unnamed = plan.unnamed(snapshot);
    if !unnamed.is_empty() {
        explanation.causes.push(Warning::Unnamed(unnamed).text(lang));
    }
    explanation.cures.push(Cure {
        gives_up: plan.given_up(),
        is_repeat: is_repeat(snapshot, plan),
        steps: context.recovery.to_vec(),
    });
    explanation
}

/// Those of the `stores` that are Tombstone although the finished recovery did not name them. PD
/// took them for empty, and they still have their data. See
/// `docs/findings/live-store-tombstone.md`.
fn tombstones_by_mistake(facts: &Facts<'_>, stores: &[StoreId]) -> Vec<StoreId> {
    let Some(recovery) = &facts.recovery else { return Vec::new() };
    if recovery.stage != RecoveryStage::Finished || recovery.named.is_empty() {
        return Vec::new();
    }
    let is_mistake = |id: &StoreId| {
        !recovery.named.contains(id) && facts.record(*id) == Record::Status(StoreStatus::Tombstone)
    };
    stores.iter().copied().filter(is_mistake).collect()
}

/// The steps of a recovery with tikv-ctl, for releases before 6.1; none if there is any other
/// obstacle. It needs a surviving voter in each Region, and access to the data directories.
fn offline_repair(context: Context<'_>) -> Vec<PlannedCommand> {
    let Context { snapshot, facts, plan, .. } = context;
    if plan.recovery.obstacles != [Obstacle::NoRecovery]
        || !plan.all_voters_lost.is_empty()
        || !facts.knows_regions
        || is_kubernetes(snapshot)
    {
        return Vec::new();
    }

    let living = context.living(Engine::TiKv);
    let has_data_dir = snapshot.is_before((5, 1)) != Some(true);
    let repair = |store: &StoreId| PlannedCommand::RepairOffline {
        store: *store,
        failed: plan.given_up(),
        has_data_dir,
    };
    let mut steps = vec![Task::Stop(living.clone()).on(snapshot)];
    steps.extend(living.iter().map(repair));
    steps.extend(PlannedCommand::start(snapshot, &living));
    steps
}

/// Advises comparing the rows and indexes of the tables that a recovery has affected, or asks for
/// their names.
pub(super) fn recovery_damage(context: Context<'_>, observation: &Observation) -> Explanation {
    let tables = NamedTable::all(context.snapshot, observation.tables.iter().copied());
    let checks = tables.into_iter().map(|table| PlannedCommand::CheckTable(table.name));
    let mut explanation = Explanation::new(Prognosis::Stays).cured_by(checks);
    if explanation.cures.is_empty() {
        explanation.causes.push(text!(context.lang, "cause-names-missing", query = TABLE_NAMES));
    }
    explanation
}

/// Explains Regions that have not reported to PD. Their leaders do so within a minute, unless the
/// store with their last voters has become a Tombstone.
pub(super) fn unreported(context: Context<'_>, observation: &Observation) -> Explanation {
    if observation.stores.is_empty() {
        return Explanation::new(Prognosis::Unknown).cured_by([Wait::AllRegions.into()]);
    }

    let stores = list(context.lang, &observation.stores);
    let cause = text!(context.lang, "cause-maybe-tombstone-by-mistake", stores);
    // Without a refused start, these may be the Tombstones of an earlier scale-in.
    let is_confirmed = context.has(Code::StartRefused) && observation.stores.len() == 1;
    Explanation::new(if is_confirmed { Prognosis::Stays } else { Prognosis::Unknown })
        .because([cause])
        .cured_by(if is_confirmed { readmit(context, &observation.stores) } else { Vec::new() })
        .with_bug(&bugs::LIVE_TOMBSTONE)
}

/// The steps that let Tombstones register again: erase their records, start them, and restart the
/// running stores, which do not connect to a store that they have seen as Tombstone.
fn readmit(context: Context<'_>, stores: &[StoreId]) -> Vec<PlannedCommand> {
    let mut steps = vec![PlannedCommand::RemoveTombstones];
    steps.extend(PlannedCommand::start(context.snapshot, stores));
    steps.extend(context.on_living(Engine::TiKv, Task::Restart));
    steps
}

/// Explains Regions that have a majority but no leader. Unless another finding accounts for them,
/// it asks for logs, and suggests that PD may hold stale Regions.
pub(super) fn no_leader(context: Context<'_>, observation: &Observation) -> Explanation {
    if [Code::StoreBlacklisted, Code::NetworkFault, Code::StoreDown]
        .iter()
        .any(|code| context.has(*code))
    {
        return Explanation::new(Prognosis::WithOthers);
    }

    let Context { snapshot, facts, lang, .. } = context;
    let mut explanation =
        Explanation::new(Prognosis::Unknown).with_bug(bugs::BLACKLIST.if_in(snapshot));
    if facts.sightings.is_none() {
        let search = "grep -E 'resolve store|connect' tikv.log > connections.log".to_owned();
        explanation = explanation.cured_by([PlannedCommand::Save(search)]);
    }

    // A few Regions that stay without a leader may exist only in PD. Their stores can tell.
    if observation.regions.len() > MOST_STALE {
        return explanation;
    }
    let mut steps = Vec::new();
    for region in context.regions(observation).map(|facts| facts.region) {
        let stores = region.peers.iter().filter_map(|peer| facts.stores.get(&peer.store));
        let running = stores.filter(|store| store.runs() == Some(true));
        let find = running.map(|store| shell::find_region(snapshot, store.meta, region.id));
        steps.extend(find.map(PlannedCommand::FindRegion));
    }
    steps.extend(forget(context, observation));
    explanation.because([text!(lang, "cause-maybe-stale")]).cured_by(steps)
}

/// If more Regions than this lack a leader, they have a common cause, and are not merely stale.
const MOST_STALE: usize = 10;

/// The steps that delete stale Regions from PD.
fn forget(context: Context<'_>, observation: &Observation) -> Vec<PlannedCommand> {
    let from_storage = offers(context.snapshot, PdCommands::DeleteStoredRegion);
    // A real log names the stale Region itself. The simulation names the Region that PD refuses
    // because of it.
    let mut stale = BTreeSet::new();
    for refused in context.regions(observation) {
        if let Some(InPd::RefusedFor(region)) = refused.in_pd {
            stale.insert(region);
        }
    }
    if stale.is_empty() {
        stale.extend(&observation.regions);
    }
    stale.into_iter().map(|region| PlannedCommand::Forget { region, from_storage }).collect()
}

/// Advises deleting the stale Region for which PD refuses the heartbeats of another.
pub(super) fn region_refused(context: Context<'_>, observation: &Observation) -> Explanation {
    Explanation::new(Prognosis::Stays)
        .because([text!(context.lang, "cause-confirm-refused")])
        .cured_by(forget(context, observation).into_iter().chain([Wait::AllRegions.into()]))
        .with_bug(&bugs::STORED_REGION)
}

/// Explains a recovery that does not end. It waits for a dead store, or has met a known bug.
pub(super) fn recovery_hangs(context: Context<'_>, observation: &Observation) -> Explanation {
    let Context { snapshot, plan, lang, .. } = context;
    let dead: Vec<StoreId> =
        observation.stores.iter().copied().filter(|store| plan.failed.contains(store)).collect();
    if !dead.is_empty() {
        return explain_wait_for_dead_stores(context, dead);
    }

    let Some(bug) = bugs::of_recovery(snapshot, context.facts.recovery.as_ref()) else {
        return Explanation::new(Prognosis::Unknown).with_bug(bugs::NEVER_REPORTS.if_in(snapshot));
    };

    // The upgrade ends the recovery. It needs the named stores removed, which deletes data, so
    // these steps are not the first cure.
    let named =
        context.facts.recovery.as_ref().map_or(Vec::new(), |recovery| recovery.named.clone());
    let mut steps = lost::before_upgrade(snapshot, &named);
    steps.extend(bug.upgrade(snapshot));
    // Further steps depend on the Regions' state afterwards.
    steps.push(PlannedCommand::Save("pd-ctl region > region.json".to_owned()));

    let mut explanation = Explanation::new(Prognosis::Stays)
        .because([text!(lang, "cause-tiflash-ahead")])
        .cured_by(
            bug.upgrade_to(snapshot).map(|release| PlannedCommand::RecoverAgain(Some(release))),
        )
        .with_bug(bug);
    explanation.cures.push(Cure { gives_up: named, is_repeat: true, steps });
    explanation
}

/// Explains a recovery that waits for `dead` stores that its command did not name. Either they are
/// started, or the recovery is ended and run again with them.
fn explain_wait_for_dead_stores(context: Context<'_>, dead: Vec<StoreId>) -> Explanation {
    let Context { snapshot, plan, lang, .. } = context;
    let mut start = PlannedCommand::start(snapshot, &dead);
    start.push(PlannedCommand::show(snapshot));

    let mut recover_again = Vec::new();
    if plan.recovery.obstacles.is_empty() {
        recover_again = vec![
            // A new leader of PD knows nothing of the running recovery.
            PlannedCommand::ResignLeader,
            Wait::NoRecovery.into(),
            PlannedCommand::RemoveFailedStores(plan.recovery.named.clone()),
            PlannedCommand::show(snapshot),
            Wait::AllRegions.into(),
        ];
        recover_again.extend(lost::remove(snapshot, &plan.recovery.named, Vec::new()));
    }

    Explanation::new(Prognosis::Stays)
        .because([text!(lang, "cause-silent", stores = list(lang, &dead))])
        .because(plan.recovery.obstacles.iter().map(|reason| obstacle(reason, lang)))
        .cured_by(start)
        .if_lost(dead, recover_again)
        .with_bug(&bugs::NO_TIMEOUT)
}

/// Explains a recovery that has failed. The steps of the next one belong to the finding of the lost
/// majority, so this cure only points there.
pub(super) fn recovery_failed(context: Context<'_>) -> Explanation {
    let mut explanation = Explanation::new(Prognosis::WithOthers)
        .cured_by(after_failure(context.snapshot, context.recovery));
    if bugs::auto_detect_fails(context.snapshot) {
        return explanation.because([text!(context.lang, "cause-auto-detect")]);
    }
    let bug = bugs::of_recovery(context.snapshot, context.facts.recovery.as_ref());
    if bug.is_some() {
        explanation.causes.push(text!(context.lang, "cause-tiflash-ahead"));
    }
    explanation.with_bug(bug.or(bugs::NEVER_REPORTS.if_in(context.snapshot)))
}
