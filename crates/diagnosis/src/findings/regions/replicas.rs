//! The causes and cures for replicas that are missing, dead or behind. Each `explain_` function
//! handles one kind of *observation* of the health rules. A *shortfall* is a placement rule for
//! which PD finds too few stores. A *reset* sets a table's TiFlash replica count to 0 and back.

use std::collections::BTreeSet;

use sim::health::placement::Shortfall;
use sim::health::{Code, HealthFinding, RegionFacts, StoreFacts, StoreRecordState};
use sim::ids::{HOUR, SECOND};
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId, TableId};

use crate::cure::commands::{NamedTable, PlannedCommand, ResetReason};
use crate::cure::deploy::DeployTask;
use crate::cure::waits::StepWait;
use crate::facts::balancing::stores_with_working_peers;
use crate::facts::bugs;
use crate::facts::placement::PlacementBlockers;
use crate::findings::outlook::Course;
use crate::findings::repair_obstacles::{has_outage, repair_prognosis, waiting_for_others};
use crate::findings::stores::network;
use crate::findings::stores::shortfalls::tiflash_store_count;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// Advises replacing dead TiFlash learners: by a reset where the table has no working replica to
/// lose, and otherwise by removing them one by one.
pub(crate) fn explain_dead_learner(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let mut explanation = Explanation::new(Prognosis::Stays).with_bug(&bugs::DEAD_LEARNERS);
    // No cure is given during an outage, which has to be cured first.
    if has_outage(context) {
        return explanation;
    }

    // A learner that seems dead may only be cut off. Unless PD's account of a recovery proves that
    // learners were destroyed, or logs were read, each cure begins by checking the network.
    let is_proven = facts
        .recovery
        .as_ref()
        .is_some_and(|recovery| !recovery.destroyed_learner_regions.is_empty());
    let mut network_check = Vec::new();
    if !is_proven && !facts.knows_logs {
        explanation.causes.push(Cause::MaybeNetwork);
        network_check.extend(network::check_steps(context, observation, &observation.stores));
    }

    let is_dead =
        |peer: &&Peer| observation.stores.contains(&peer.store) && !facts.serves_tiflash(**peer);
    let dead_learners = |facts: &RegionFacts<'_>| {
        let dead = facts.region.peers.iter().filter(is_dead);
        dead.map(|peer| (facts.region.id, peer.store)).collect::<Vec<_>>()
    };

    // First cure: reset some tables, and remove the learners that no reset covers.
    let tables = tables_to_reset(context, observation);
    let reset_ids: BTreeSet<TableId> =
        tables.iter().flat_map(|table| &table.ids).copied().collect();
    let is_reset = |region: &&RegionFacts<'_>| {
        let mut region_tables = facts.tiflash_tables_of(region).peekable();
        region_tables.peek().is_some() && region_tables.all(|table| reset_ids.contains(&table.id))
    };
    let not_reset = context.regions_of(observation).filter(|region| !is_reset(region));
    let mut steps = network_check.clone();
    steps.extend(PlannedCommand::remove_peers(snapshot, not_reset.flat_map(dead_learners)));
    steps.extend(reset_steps(context, &tables));
    explanation = explanation.cured_by(steps);
    if tables.is_empty() {
        return explanation;
    }

    // Second cure: remove every dead learner, without a reset.
    let removals = PlannedCommand::remove_peers(
        snapshot,
        context.regions_of(observation).flat_map(dead_learners),
    );
    explanation.cured_by(network_check.into_iter().chain(removals))
}

/// The steps that reset the broken TiFlash replicas of `tables`, and wait for the new ones.
pub(crate) fn reset_steps(
    context: ExplainContext<'_>,
    tables: &[NamedTable],
) -> Vec<PlannedCommand> {
    let ExplainContext { snapshot, facts, .. } = context;
    let mut steps = Vec::new();
    // PD lacks hibernated Regions for minutes after a recovery, and their learners would seem gone.
    if !tables.is_empty() && facts.has_region_gaps && !facts.has_lasting_gaps {
        steps.push(StepWait::AllRegions.into());
    }
    let store_count = tiflash_store_count(context);
    steps.extend(PlannedCommand::reset_tiflash(snapshot, tables, store_count, ResetReason::Broken));
    let waits = tables.iter().filter_map(|table| wait_until_ready(context, table));
    steps.extend(waits.map(PlannedCommand::Await));
    steps
}

/// The tables with dead learners for which a reset costs nothing, because one of their Regions has
/// no working learner anyway.
fn tables_to_reset(context: ExplainContext<'_>, observation: &HealthFinding) -> Vec<NamedTable> {
    let ExplainContext { snapshot, facts, .. } = context;
    // PD removes the learners that a table no longer wants only while the voters are healthy.
    let voter_faults = [Code::FewReplicas, Code::DownPeer, Code::RuleUnmet, Code::StoreDown];
    if voter_faults.iter().any(|code| context.has_finding(*code)) {
        return Vec::new();
    }

    let mut ids = BTreeSet::new();
    for region in context.regions_of(observation) {
        if !region.region.peers.iter().any(|peer| facts.serves_tiflash(*peer)) {
            ids.extend(facts.tiflash_tables_of(region).map(|table| table.id));
        }
    }
    let mut tables = NamedTable::from_ids(snapshot, ids.into_iter());
    // The replica count has to be known in order to set it back.
    tables.retain(|table| table.tiflash_replicas(snapshot).is_some());
    tables
}

/// Explains Regions with too few voters. If PD finds no store for them, the cures free disk space
/// or add stores. Otherwise PD repairs them, perhaps after other findings are cured.
pub(crate) fn explain_missing_voters(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    if !facts.knows_stores {
        return Explanation::new(Prognosis::Unknown);
    }
    let blockers = if observation.regions.is_empty() {
        PlacementBlockers::from_stores(facts, &[])
    } else {
        PlacementBlockers::check_regions(facts, context.regions_of(observation))
            .retain_shortfalls(|shortfall| !is_met_by_silent_stores(context, shortfall))
    };
    let blockers = blockers.retain_shortfalls(|shortfall| shortfall.rule.engine() == Engine::TiKv);
    if blockers.wait_for_down_learners() {
        return Explanation::new(Prognosis::WithOthers)
            .because(blockers.causes(context.snapshot, facts));
    }
    // Advice on stores would be premature during an outage, whose cure changes what is needed.
    if !blockers.shortfalls.is_empty() && !has_outage(context) {
        let mut causes = blockers.causes(context.snapshot, facts);
        let relabel = blockers.relabel_step();
        if relabel.is_some() {
            // PD: `NewRegionReplicatedFilter`.
            causes.push(Cause::RuleStopsBalancing);
        }
        return Explanation::new(Prognosis::Stays)
            .because(causes)
            .cured_by(blockers.make_room_step(snapshot))
            .cured_by_adding(snapshot, blockers.new_stores(facts))
            .cured_by(relabel)
            .best_cured_by(blockers.remove_learner_steps(snapshot));
    }

    if let Some(explanation) = waiting_for_others(context, &silent_stores(context, Engine::TiKv)) {
        return explanation;
    }
    // Members that PD skips and down peers can both hold the repair up. Each has its own cure.
    if !skipped_peers(context, observation).is_empty() {
        let prognosis =
            if facts.knows_tombstones { Prognosis::WithOthers } else { Prognosis::Unknown };
        return Explanation::new(prognosis).because([Cause::PlacementRulesOff]);
    }
    if context.has_finding(Code::DownPeer) {
        return Explanation::new(Prognosis::WithOthers);
    }
    Explanation::new(repair_prognosis(context))
}

/// Explains peers on stores that were removed. Those that PD would keep for good have to be removed
/// by hand.
pub(crate) fn explain_dead_peer(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let facts = context.facts;
    // Samples are compared only if they have all Regions that PD knows, even with gaps between.
    let is_stuck = context.course(Code::DeadPeer) == Some(Course::Stuck);
    if !facts.knows_stores || !(facts.knows_regions || is_stuck) {
        return Explanation::new(Prognosis::Unknown).cured_by(context.save_missing_lists());
    }
    let no_silent_stores = [];
    if let Some(explanation) = waiting_for_others(context, &no_silent_stores) {
        return explanation;
    }

    // Without the list of Tombstones, these stores may be among them, and then PD does repair.
    let skipped = skipped_peers(context, observation);
    if !skipped.is_empty() {
        let prognosis = if facts.knows_tombstones { Prognosis::Stays } else { Prognosis::Unknown };
        return Explanation::new(prognosis)
            .because([Cause::PlacementRulesOff])
            .cured_by(PlannedCommand::remove_peers(context.snapshot, skipped));
    }

    // PD's repair is blocked if it finds no store for a replica, or the Region has a dead TiFlash
    // learner too. Other findings have the cures for both.
    let blockers = PlacementBlockers::check_regions(facts, context.regions_of(observation));
    // No other finding has the cure if TiDB still counts the TiFlash replica as complete.
    let others = [Code::FewReplicas, Code::RuleUnmet, Code::TiflashMissing, Code::StoreDown];
    let new_stores = blockers.new_stores(facts);
    if new_stores.iter().any(|store| store.engine == Engine::TiFlash)
        && !others.iter().any(|code| context.has_finding(*code))
    {
        return Explanation::new(Prognosis::Stays)
            .because(blockers.causes(context.snapshot, facts))
            .cured_by_adding(context.snapshot, new_stores);
    }
    let PlacementBlockers { shortfalls, mut kept_peers, .. } = blockers;
    let dead_learners = context.diagnosis.finding(Code::DeadLearner);
    let with_dead_learner: BTreeSet<RegionId> =
        dead_learners.into_iter().flat_map(|other| &other.regions).copied().collect();
    let is_blocked = !shortfalls.is_empty()
        || kept_peers.iter().any(|(region, _)| with_dead_learner.contains(region));

    // Advise removing only peers that are surely dead. If Regions lack a leader, a store that PD
    // has no record of may in fact be running.
    let is_surely_dead =
        |store: &StoreId| facts.stores.contains_key(store) || !context.has_finding(Code::NoLeader);
    let may_remove = |(region, store): &(RegionId, StoreId)| {
        observation.stores.contains(store)
            && !with_dead_learner.contains(region)
            && is_surely_dead(store)
    };
    kept_peers.retain(may_remove);
    if !kept_peers.is_empty() {
        return Explanation::new(Prognosis::Stays)
            .because([Cause::PeersKept])
            .cured_by(PlannedCommand::remove_peers(context.snapshot, kept_peers));
    }
    if is_blocked {
        return Explanation::new(Prognosis::WithOthers);
    }

    // The model of PD would remove the peers, but two samples may show that the real one does not.
    let mut left_behind = Vec::new();
    if is_stuck {
        // PD refuses a second operator for a Region.
        for listed in context.regions_of(observation).filter(|listed| !listed.has_operator) {
            for Peer { store, .. } in &listed.region.peers {
                let is_removed = facts.stores.get(store).is_none_or(StoreFacts::is_removed);
                if is_removed && may_remove(&(listed.region.id, *store)) {
                    left_behind.push((listed.region.id, *store));
                }
            }
        }
    }
    Explanation::new(repair_prognosis(context))
        .cured_by(PlannedCommand::remove_peers(context.snapshot, left_behind))
}

/// The peers in an observation's Regions that PD never replaces: with placement rules off, it skips
/// a Region with a peer on a store that it has no record of.
/// PD: `replica_checker.go:checkDownPeer`, `checkOfflinePeer`.
fn skipped_peers(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Vec<(RegionId, StoreId)> {
    if context.snapshot.config.has_placement_rules != Some(false) {
        return Vec::new();
    }
    let mut skipped = Vec::new();
    for RegionFacts { region, .. } in context.regions_of(observation) {
        for peer in &region.peers {
            if context.facts.store_record(peer.store) == StoreRecordState::Missing {
                skipped.push((region.id, peer.store));
            }
        }
    }
    skipped
}

/// Explains peers that their leaders report as down although their stores run.
pub(crate) fn explain_down_peer(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    if !context.facts.knows_stores {
        return Explanation::new(Prognosis::Unknown).cured_by(context.save_missing_lists());
    }
    let other_causes =
        [Code::GivenUpStoreRuns, Code::AddressShared, Code::NetworkFault, Code::StoreBlacklisted];
    if other_causes.iter().any(|code| context.has_finding(*code)) {
        return Explanation::new(Prognosis::WithOthers);
    }

    // The files cannot tell a recent start, a network fault and a destroyed TiFlash learner apart.
    // So name the causes that are possible, and advise only harmless steps that narrow them down.
    let facts = context.facts;
    let stores = || observation.stores.iter().filter_map(|store| facts.stores.get(store));
    let mut explanation = Explanation::new(Prognosis::Unknown);
    if stores().any(|store| store.has_just_started(facts.now_ms))
        && context.has_finding(Code::StoreRestarted)
    {
        explanation.causes.push(Cause::JustStarted);
        if stores().all(|store| store.has_just_started(facts.now_ms)) {
            explanation.prognosis = Prognosis::Usually;
        }
    }
    let mut steps = network::check_steps(context, observation, &observation.stores);
    if stores().any(|store| store.meta.engine == Engine::TiFlash) {
        explanation.causes.push(Cause::DownTiflashLearner);
        let search = "grep 'tombstone peer' tiflash_tikv.log > destroyed.log";
        steps.push(PlannedCommand::SaveOutput(search.to_owned()));
    }

    // Removing a learner costs no vote. It comes first if leaders reach its store, and no table
    // would lose its only TiFlash replica.
    let learners = long_down_learners(context, observation);
    let reachable_stores = stores_with_working_peers(facts);
    let is_safe_to_remove = |(region, store): &(&RegionFacts<'_>, StoreId)| {
        let has_spare = facts.engine(*store) == Some(Engine::TiKv)
            || region.region.peers.iter().any(|peer| facts.serves_tiflash(*peer));
        has_spare && reachable_stores.contains(store)
    };
    let peers = learners.iter().map(|(region, store)| (region.region.id, *store));
    let removals = PlannedCommand::remove_peers(context.snapshot, peers);
    if learners.is_empty() || !learners.iter().all(is_safe_to_remove) {
        return explanation.cured_by(steps).cured_by(removals);
    }
    explanation.prognosis = Prognosis::Stays;
    explanation.causes.insert(0, Cause::LongDownLearners);
    explanation.cured_by(removals).cured_by(steps)
}

/// The learners of an observation that have been down for over an hour on a store that has not just
/// started. None during an outage, when PD may be unable to remove them.
fn long_down_learners<'a>(
    context: ExplainContext<'a>,
    observation: &'a HealthFinding,
) -> Vec<(&'a RegionFacts<'a>, StoreId)> {
    let facts = context.facts;
    if has_outage(context) || !facts.knows_regions {
        return Vec::new();
    }
    let is_long_down = |peer: &&Peer| {
        let store = facts.stores.get(&peer.store);
        peer.role == PeerRole::Learner
            && observation.stores.contains(&peer.store)
            && facts.peer_facts(peer.id).down_s >= Some(HOUR / SECOND)
            && store.is_some_and(|store| !store.has_just_started(facts.now_ms))
    };
    let mut learners = Vec::new();
    for region in context.regions_of(observation) {
        for peer in region.region.peers.iter().filter(is_long_down) {
            learners.push((region, peer.store));
        }
    }
    learners
}

/// Explains peers that are pending. That is routine for a new learner, and after a restart.
/// A voter on a store that has kept running has missed its leader's messages.
fn explain_lagging_peers(context: ExplainContext<'_>, observation: &HealthFinding) -> Explanation {
    let facts = context.facts;
    let explanation = Explanation::new(Prognosis::Unknown);
    let other_causes = [
        Code::GivenUpStoreRuns,
        Code::AddressShared,
        Code::NetworkFault,
        Code::StoreBlacklisted,
        Code::StoreSlow,
        Code::DiskFull,
    ];
    if other_causes.iter().any(|code| context.has_finding(*code)) {
        return explanation;
    }

    let has_kept_running = |id: &StoreId| {
        facts.stores.get(id).is_some_and(|store| {
            store.is_running() == Some(true)
                && store.started_ms.is_some()
                && !store.has_just_started(facts.now_ms)
        })
    };
    let peers = context.regions_of(observation).flat_map(|region_facts| &region_facts.region.peers);
    let voters =
        peers.filter(|peer| peer.role == PeerRole::Voter && facts.peer_facts(peer.id).is_pending);
    let stores: BTreeSet<StoreId> = voters.map(|peer| peer.store).collect();
    let is_suspect = |id: &StoreId| observation.stores.contains(id) && has_kept_running(id);
    let stores: Vec<StoreId> = stores.into_iter().filter(is_suspect).collect();
    if stores.is_empty() {
        return explanation;
    }
    explanation.because([Cause::VotersBehind(stores.clone())]).cured_by(network::check_steps(
        context,
        observation,
        &stores,
    ))
}

/// Explains peers that are behind, or whose snapshots keep being canceled.
pub(crate) fn explain_pending_peer(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    if observation.code == Code::PendingPeer {
        return explain_lagging_peers(context, observation);
    }
    let upgrade = bugs::SNAPSHOT_CANCELED
        .if_affects(context.snapshot)
        .and_then(|bug| bug.upgrade_step(context.snapshot));
    // An upgrade restarts the stores with the only current replicas, so the others catch up first.
    let upgrade = upgrade.map(|upgrade| {
        let mut steps = vec![PlannedCommand::PauseWrites];
        if !upgrade.is_for_tidb_operator() {
            steps.push(DeployTask::CheckTopology.into_step(context.snapshot));
        }
        steps.push(upgrade);
        steps
    });
    Explanation::new(Prognosis::Stays)
        .cured_by([PlannedCommand::PauseWrites])
        .cured_by(upgrade.into_iter().flatten())
        .with_bug(&bugs::SNAPSHOT_CANCELED)
}

pub(crate) fn silent_stores(context: ExplainContext<'_>, engine: Engine) -> Vec<StoreId> {
    let stores = context
        .facts
        .stores
        .values()
        .filter(|store| store.meta.engine == engine && store.is_silent());
    stores.map(|store| store.meta.id).collect()
}

/// Whether the rule would be met again if the silent stores came back. Starting them comes first.
pub(crate) fn is_met_by_silent_stores(context: ExplainContext<'_>, shortfall: &Shortfall) -> bool {
    let may_serve = |store: &&StoreFacts<'_>| {
        store.is_silent()
            && store.status() != Some(StoreStatus::Offline)
            && shortfall.rule.admits(store.meta)
    };
    context.facts.stores.values().filter(may_serve).count() as u64 >= shortfall.missing
}

/// The wait until TiDB shows the table's TiFlash replicas as complete.
pub(crate) fn wait_until_ready(
    context: ExplainContext<'_>,
    table: &NamedTable,
) -> Option<StepWait> {
    // TiDB reports the progress under the ID of the table, not of a partition.
    let id = table.ids.iter().find(|id| !context.snapshot.partitions.contains_key(id))?;
    let (_keyspace, id_in_tidb) = context.snapshot.keyspace_of(*id);
    Some(StepWait::TiflashReady(id_in_tidb))
}
