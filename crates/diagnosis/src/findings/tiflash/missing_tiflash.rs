//! The causes and cures for tables that have fewer TiFlash replicas than they ask for.

use sim::health::placement::Shortfall;
use sim::health::{Code, HealthFinding, RegionFacts};
use sim::region::Peer;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};

use super::overrides::TiflashOverrides;
use super::stages::{ReplicaStage, ReplicaStages, StageCause};
use super::{last_stage, overrides};
use crate::cure::commands::{NamedTable, PlannedCommand};
use crate::cure::note::note;
use crate::facts::bugs;
use crate::facts::placement::PlacementBlockers;
use crate::findings::regions::replicas::{
    is_met_by_silent_stores, reset_steps, silent_stores, wait_until_ready,
};
use crate::findings::repair_obstacles::{repair_prognosis, waiting_for_others};
use crate::findings::stores::shortfalls::{fewer_tiflash_replicas, tiflash_store_count};
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// Explains tables that lack TiFlash replicas. Those for which PD has finished are set apart,
/// because no cause or cure on PD's side applies to them.
pub(crate) fn explain(context: ExplainContext<'_>, observation: &HealthFinding) -> Explanation {
    let (finished, unfinished): (Vec<_>, Vec<_>) =
        context.replica_stages.iter().partition(|stages| stages.has_pd_finished());
    if finished.is_empty() {
        return explain_unfinished(context, observation);
    }
    if unfinished.is_empty() {
        return last_stage::explain(context, &finished);
    }

    let mut others = observation.clone();
    others.tables.retain(|id| unfinished.iter().any(|stages| stages.tables.contains(id)));
    let stuck: Vec<_> = finished.into_iter().filter(|stages| stages.stuck().is_some()).collect();
    explain_unfinished(context, &others).cured_by(last_stage::look_steps(&stuck))
}

/// Explains tables for which PD has work left. Those whose rules are overridden get no other cure:
/// a reset, for example, would only write the same rule again.
fn explain_unfinished(context: ExplainContext<'_>, observation: &HealthFinding) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    if !facts.knows_stores || !facts.knows_regions {
        return explain_without_regions(context, observation);
    }
    let overrides = TiflashOverrides::find(&facts.rules, &observation.tables);
    if overrides.tables.is_empty() {
        let mut explanation = explain_without_overrides(context, observation);
        let doubt = overrides::possible_override(snapshot, &observation.tables);
        explanation.causes.extend(doubt.filter(|doubt| !explanation.causes.contains(doubt)));
        return explanation;
    }

    // A partitioned table has its rules under the IDs of its partitions.
    let names: SortedSet<_> =
        overrides.tables.iter().filter_map(|id| snapshot.base_table_name(*id)).collect();
    let mut others = observation.clone();
    others.tables.retain(|id| match snapshot.base_table_name(*id) {
        Some(name) => !names.contains(&name),
        None => !overrides.tables.contains(id),
    });
    let mut explanation = Explanation::default();
    if !others.tables.is_empty() {
        explanation = explain_without_overrides(context, &others);
    }
    Explanation { prognosis: Prognosis::Stays, ..explanation }
        .because(overrides.causes)
        .cured_by([PlannedCommand::by_hand(note!("step-end-override"))])
}

/// Names the causes that the stores and the rules prove. Most cures delete replicas, so it asks for
/// the missing lists instead.
fn explain_without_regions(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let is_of_tables = |shortfall: &Shortfall| {
        let rule = &shortfall.rule;
        rule.engine() == Engine::TiFlash
            && rule.table.is_some_and(|table| observation.tables.contains(&table))
    };
    let blockers = PlacementBlockers::from_stores(facts, &[]).retain_shortfalls(is_of_tables);
    let mut causes = TiflashOverrides::find(&facts.rules, &observation.tables).causes;
    causes.extend(blockers.causes(snapshot, facts));

    let prognosis = if causes.is_empty() { Prognosis::Unknown } else { Prognosis::Stays };
    Explanation::new(prognosis).because(causes).cured_by(context.save_missing_lists())
}

/// Tries these causes in turn: PD finds no store, TiDB has written no placement rule, or PD waits
/// for something else.
fn explain_without_overrides(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let named = NamedTable::from_ids(context.snapshot, observation.tables.iter().copied());

    let blockers = tiflash_placement_blockers(context, observation);
    if !blockers.shortfalls.is_empty() {
        return explain_too_few_tiflash_stores(context, &blockers, &named);
    }

    // PD adds no learner for a table without a placement rule for TiFlash.
    let lacks_rule = |stages: &&ReplicaStages| {
        stages.status(ReplicaStage::Rule).cause == Some(StageCause::NoRule)
    };
    let without_rule = context.replica_stages.iter().filter(lacks_rule);
    let ids_without_rule: SortedSet<_> =
        without_rule.flat_map(|stages| stages.tables.iter().copied()).collect();
    let (without_rule, with_rule): (Vec<_>, Vec<_>) = named
        .into_iter()
        .partition(|table| table.ids.iter().any(|id| ids_without_rule.contains(id)));
    if !without_rule.is_empty() {
        return explain_missing_tiflash_rules(context, &without_rule);
    }

    // PD has the rules and the stores, so the repair is either held up or under way.
    let silent = silent_stores(context, Engine::TiFlash);
    if let Some(explanation) = waiting_for_others(context, &silent) {
        return explanation;
    }
    if context.has_finding(Code::DownPeer) {
        return Explanation::new(Prognosis::WithOthers);
    }
    if let Some(explanation) = explain_offline_peer_bug(context, observation) {
        return explanation;
    }
    let waits = with_rule.iter().filter_map(|table| wait_until_ready(context, table));
    Explanation::new(repair_prognosis(context)).cured_by_waiting(waits)
}

/// Asks PD's rule checker which TiFlash rules of the observation's tables it cannot meet, even if
/// the silent stores come back.
fn tiflash_placement_blockers(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> PlacementBlockers {
    let facts = context.facts;
    // Check all Regions of the tables, not only those that lack a learner. TiDB does not count a
    // learner on an Offline store, so a Region that has one can keep its table incomplete too.
    let is_of_tables = |region: &&RegionFacts<'_>| {
        facts
            .tiflash_tables_of(region)
            .any(|table| observation.tables.binary_search(&table.id).is_ok())
    };
    let regions = facts.regions.iter().filter(is_of_tables);
    PlacementBlockers::check_regions(facts, regions).retain_shortfalls(|shortfall| {
        shortfall.rule.engine() == Engine::TiFlash && !is_met_by_silent_stores(context, shortfall)
    })
}

/// Explains `tables` that ask for TiFlash replicas but have no placement rule for them. The cure is
/// a reset, because TiDB ignores a statement that asks for the same replica count again.
fn explain_missing_tiflash_rules(
    context: ExplainContext<'_>,
    tables: &[NamedTable],
) -> Explanation {
    let names = tables.iter().map(|table| table.name.clone()).collect();
    Explanation::new(Prognosis::Unknown)
        .because([Cause::NoTiflashRule(names)])
        .cured_by(reset_steps(context, tables))
}

/// Explains `tables` for whose TiFlash replicas PD finds too few stores. The cures free disk space,
/// lower the replica count, or add stores.
fn explain_too_few_tiflash_stores(
    context: ExplainContext<'_>,
    blockers: &PlacementBlockers,
    tables: &[NamedTable],
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let causes = blockers.causes(snapshot, facts);
    // The scale-in of a running store has a finding and cures of its own.
    let is_due_to_scale_in = |shortfall: &Shortfall| {
        shortfall.leaving.iter().any(|id| facts.is_running(*id) == Some(true))
    };
    if blockers.shortfalls.iter().all(is_due_to_scale_in) {
        return Explanation::new(Prognosis::WithOthers).because(causes);
    }

    let fewer_replicas = fewer_tiflash_replicas(context, tables);
    let new_stores = blockers.new_stores(facts);
    let explanation = Explanation::new(Prognosis::Stays)
        .because(causes)
        .cured_by(blockers.make_room_step(snapshot));
    if tiflash_store_count(context) == 0 {
        // A lower count would give up TiFlash altogether, so it is the last choice.
        return explanation.cured_by_adding(snapshot, new_stores).cured_by(fewer_replicas);
    }
    explanation
        .cured_by(fewer_replicas)
        .cured_by_adding(snapshot, new_stores)
        .cured_by(blockers.unreserve_step())
}

/// With pd#10924, PD adds a missing learner only after it has moved the Region's peer off an
/// Offline store. The cure adds the learner by hand. `None` if the bug does not apply.
fn explain_offline_peer_bug(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Option<Explanation> {
    let ExplainContext { snapshot, facts, .. } = context;
    let bug = bugs::BEHIND_OFFLINE.if_affects(snapshot)?;
    let is_offline = |peer: &Peer| {
        facts
            .stores
            .get(&peer.store)
            .is_some_and(|store| store.status() == Some(StoreStatus::Offline))
    };
    let regions = context.regions_of(observation).map(|region_facts| region_facts.region);
    let blocked: Vec<_> = regions.filter(|region| region.peers.iter().any(is_offline)).collect();
    if blocked.is_empty() {
        return None;
    }

    let mut steps = Vec::new();
    for region in blocked {
        let mut tiflash = facts.target_stores(Engine::TiFlash).map(|store| store.meta.id);
        if let Some(store) = tiflash.find(|store| region.peer_on(*store).is_none()) {
            steps.push(PlannedCommand::AddLearner(region.id, store));
        }
    }
    let explanation = Explanation::new(Prognosis::WithOthers).because([Cause::BehindOfflinePeer]);
    Some(explanation.cured_by(steps).with_bug(bug))
}
