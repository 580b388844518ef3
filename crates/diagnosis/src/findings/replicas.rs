//! Cures for replicas that are missing, dead or behind.

use std::collections::BTreeSet;

use sim::health::placement::Shortfall;
use sim::health::{Code, Observation, RegionFacts, Severity, StoreFacts};
use sim::region::Peer;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId, TableId};
use text::{list, text};

use super::placement::Blockage;
use super::{Context, Explanation, Prognosis, bugs, settings};
use crate::cure::commands::{NamedTable, PlannedCommand};
use crate::cure::waits::Wait;

/// Replaces the learners: by a reset where the table has no working TiFlash replica to lose, and
/// else one by one.
pub(super) fn dead_learner(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, facts, lang, .. } = context;
    let is_dead =
        |peer: &&Peer| found.stores.contains(&peer.store) && !facts.serves_tiflash(**peer);
    let dead = |facts: &RegionFacts<'_>| {
        let dead = facts.region.peers.iter().filter(is_dead);
        Vec::from_iter(dead.map(|peer| (facts.region.id, peer.store)))
    };

    // A reset costs nothing only where a Region of the table has no working learner anyway.
    let is_unserved =
        |it: &&RegionFacts<'_>| !it.region.peers.iter().any(|peer| facts.serves_tiflash(*peer));
    let unserved = context.regions(found).filter(is_unserved);
    let unserved =
        unserved.flat_map(|region| facts.tiflash_tables_of(region)).map(|table| table.id);
    let mut tables = NamedTable::all(input, unserved.collect::<BTreeSet<TableId>>().into_iter());
    // PD removes the learners that a table no longer wants only while the voters are healthy.
    let voters = [Code::FewReplicas, Code::DownPeer, Code::RuleUnmet, Code::StoreDown];
    let can_reset = !voters.iter().any(|code| context.has(*code));
    tables.retain(|table| can_reset && table.tiflash_replicas(input).is_some());
    let reset: BTreeSet<TableId> = tables.iter().flat_map(|table| &table.ids).copied().collect();
    let is_reset = |region: &&RegionFacts<'_>| {
        let mut of_region = facts.tiflash_tables_of(region).peekable();
        of_region.peek().is_some() && of_region.all(|table| reset.contains(&table.id))
    };
    let others = context.regions(found).filter(|region| !is_reset(region));
    let mut steps = PlannedCommand::remove_peers(input, others.flat_map(dead));
    steps.extend(PlannedCommand::reset_tiflash(input, &tables, tiflash_stores(context)));
    steps.extend(tables.iter().filter_map(|table| until_ready(context, table)));
    let mut explanation = Explanation::new(Prognosis::Stays).with_bug(&bugs::DEAD_LEARNERS);
    if is_out(context) {
        return explanation;
    }

    // Without PD's account or a log, only the members on removed stores point to a recovery.
    let is_proven = facts.recovery.as_ref().is_some_and(|shown| !shown.destroyed.is_empty());
    let mut check = Vec::new();
    if !is_proven && !facts.knows_logs {
        explanation.causes.push(text!(lang, "cause-maybe-network"));
        check.push(PlannedCommand::CheckNetwork(found.stores.clone()));
    }
    explanation = explanation.cured_by(check.iter().cloned().chain(steps));
    if tables.is_empty() {
        return explanation;
    }
    let removals = PlannedCommand::remove_peers(input, context.regions(found).flat_map(dead));
    explanation.cured_by(check.into_iter().chain(removals))
}

pub(super) fn tiflash_missing(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, facts, lang, .. } = context;
    if !facts.knows_stores || !facts.knows_regions {
        return Explanation::new(Prognosis::Unknown).cured_by(context.missing_answers());
    }
    let named = NamedTable::all(input, found.tables.iter().copied());
    let stores = tiflash_stores(context);
    // TiDB does not count a learner on an Offline store, so a Region may lack none and yet be late.
    let is_of_table = |it: &&RegionFacts<'_>| {
        facts.tiflash_tables_of(it).any(|table| found.tables.binary_search(&table.id).is_ok())
    };
    let blockage = Blockage::of(facts, facts.regions.iter().filter(is_of_table))
        .only(|it| it.rule.engine() == Engine::TiFlash && !is_only_silent(context, it));
    let is_leaving = |it: &Shortfall| it.leaving.iter().any(|id| facts.runs(*id) == Some(true));
    if !blockage.shortfalls.is_empty() && blockage.shortfalls.iter().all(is_leaving) {
        return Explanation::new(Prognosis::WithOthers).because(blockage.causes(facts, lang));
    }
    if !blockage.shortfalls.is_empty() {
        let too_many = named.iter().filter(|table| table.tiflash_replicas(input) > Some(stores));
        let fewer: Vec<_> = too_many.map(|table| table.set_tiflash(input, stores)).collect();
        let more = PlannedCommand::scale_out(input, blockage.new_stores(facts));
        // Without any store, a smaller number would give up TiFlash altogether.
        let [first, second] = if stores > 0 { [fewer, more] } else { [more, fewer] };
        let explanation = Explanation::new(Prognosis::Stays).because(blockage.causes(facts, lang));
        return explanation.cured_by(blockage.free_disks()).cured_by(first).cured_by(second);
    }
    let has_rule = |id: &TableId| {
        let rules = facts.rules.at(&input.record_prefix(*id));
        rules.iter().any(|rule| rule.engine() == Engine::TiFlash)
    };
    let (ruled, unruled): (Vec<_>, Vec<_>) =
        named.into_iter().partition(|table| table.ids.iter().any(has_rule));
    if !unruled.is_empty() {
        let names: Vec<&str> = unruled.iter().map(|table| table.name.as_str()).collect();
        // TiDB ignores a statement that asks for the same number again, so it takes a reset.
        let reset = PlannedCommand::reset_tiflash(input, &unruled, stores);
        let waits = unruled.iter().filter_map(|table| until_ready(context, table));
        return Explanation::new(Prognosis::Unknown)
            .because([text!(lang, "cause-no-rule", tables = list(lang, &names))])
            .cured_by(reset.into_iter().chain(waits));
    }
    let silent = silent_stores(context, Engine::TiFlash);
    if let Some(explanation) = waiting_for_others(context, &silent) {
        return explanation;
    }
    if context.has(Code::DownPeer) {
        return Explanation::new(Prognosis::WithOthers);
    }
    let waits = ruled.iter().filter_map(|table| until_ready(context, table));
    let explanation = Explanation::new(prognosis(context)).cured_by(waits);
    let is_offline = |peer: &Peer| {
        facts.stores.get(&peer.store).is_some_and(|it| it.status() == Some(StoreStatus::Offline))
    };
    let behind: Vec<_> =
        context.regions(found).filter(|it| it.region.peers.iter().any(is_offline)).collect();
    match bugs::BEHIND_OFFLINE.if_in(input) {
        Some(bug) if !behind.is_empty() => {
            let add = |facts: &RegionFacts<'_>| {
                let mut stores = context.facts.in_service(Engine::TiFlash).map(|it| it.meta.id);
                let store = stores.find(|store| facts.region.peer_on(*store).is_none())?;
                Some(PlannedCommand::AddLearner(facts.region.id, store))
            };
            Explanation::new(Prognosis::WithOthers)
                .because([text!(lang, "cause-behind-offline")])
                .cured_by(behind.into_iter().filter_map(add))
                .with_bug(bug)
        }
        Some(_) | None => explanation,
    }
}

pub(super) fn voters_missing(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, facts, lang, .. } = context;
    if !facts.knows_stores {
        return Explanation::new(Prognosis::Unknown);
    }
    let blockage = Blockage::of(facts, context.regions(found))
        .only(|it| it.rule.engine() == Engine::TiKv && !is_only_silent(context, it));
    if !blockage.shortfalls.is_empty() && !is_out(context) {
        return Explanation::new(Prognosis::Stays)
            .because(blockage.causes(facts, lang))
            .cured_by(blockage.free_disks())
            .cured_by(PlannedCommand::scale_out(input, blockage.new_stores(facts)));
    }
    waiting_for_others(context, &silent_stores(context, Engine::TiKv)).unwrap_or_else(|| {
        Explanation::new(if context.has(Code::DownPeer) {
            Prognosis::WithOthers
        } else {
            prognosis(context)
        })
    })
}

pub(super) fn dead_peer(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { facts, lang, .. } = context;
    if !facts.knows_stores || !facts.knows_regions {
        return Explanation::new(Prognosis::Unknown).cured_by(context.missing_answers());
    }
    if let Some(explanation) = waiting_for_others(context, &[]) {
        return explanation;
    }
    let Blockage { shortfalls, mut kept } = Blockage::of(facts, context.regions(found));
    let blocked: BTreeSet<RegionId> = context
        .diagnosis
        .get(Code::DeadLearner)
        .into_iter()
        .flat_map(|it| &it.regions)
        .copied()
        .collect();
    let is_blocked =
        !shortfalls.is_empty() || kept.iter().any(|(region, _)| blocked.contains(region));
    // A store without a record may run, and its peers with it.
    let is_surely_dead =
        |store: &StoreId| facts.stores.contains_key(store) || !context.has(Code::NoLeader);
    kept.retain(|(region, store)| {
        found.stores.contains(store) && !blocked.contains(region) && is_surely_dead(store)
    });
    match (kept.is_empty(), is_blocked) {
        (false, _) => Explanation::new(Prognosis::Stays)
            .because([text!(lang, "cause-kept")])
            .cured_by(PlannedCommand::remove_peers(context.input, kept)),
        (true, true) => Explanation::new(Prognosis::WithOthers),
        (true, false) => Explanation::new(prognosis(context)),
    }
}

pub(super) fn down_peer(context: Context<'_>, found: &Observation) -> Explanation {
    if !context.facts.knows_stores {
        return Explanation::new(Prognosis::Unknown).cured_by(context.missing_answers());
    }
    if context.has(Code::NetworkFault) || context.has(Code::StoreBlacklisted) {
        return Explanation::new(Prognosis::WithOthers);
    }

    // Several causes look alike here, so they are named, and each step is harmless.
    let Context { facts, lang, .. } = context;
    let stores = || found.stores.iter().filter_map(|store| facts.stores.get(store));
    let mut explanation = Explanation::new(Prognosis::Unknown);
    if stores().any(|store| store.has_just_started(facts.now_ms))
        && context.has(Code::StoreRestarted)
    {
        explanation.causes.push(text!(lang, "cause-just-started"));
    }
    let mut steps = vec![PlannedCommand::CheckNetwork(found.stores.clone())];
    if stores().any(|store| store.meta.engine == Engine::TiFlash) {
        explanation.causes.push(text!(lang, "cause-down-learner"));
        let search = "grep 'tombstone peer' tiflash_tikv.log > destroyed.log";
        steps.push(PlannedCommand::Save(search.to_owned()));
    }
    explanation.cured_by(steps)
}

pub(super) fn pending_peer(context: Context<'_>, found: &Observation) -> Explanation {
    if found.code == Code::PendingPeer {
        return Explanation::new(Prognosis::Unknown);
    }
    let upgrade = bugs::SNAPSHOTS.if_in(context.input).and_then(|bug| bug.upgrade(context.input));
    Explanation::new(Prognosis::Stays)
        .cured_by([PlannedCommand::PauseWrites])
        .cured_by(upgrade)
        .with_bug(&bugs::SNAPSHOTS)
}

/// The course of a repair that PD's rule checker finds: certain only if all its inputs are known,
/// and no store is unfit. An operator waits for a store that is silent, cut off or full.
pub(super) fn prognosis(context: Context<'_>) -> Prognosis {
    let facts = context.facts;
    let is_awaited =
        |it: &StoreFacts<'_>| it.is_silent() && it.status() != Some(StoreStatus::Offline);
    let faults = [
        Code::DiskFull,
        Code::DownPeer,
        Code::NetworkFault,
        Code::StoreBlacklisted,
        Code::StoreSlow,
    ];
    let is_unfit =
        facts.stores.values().any(is_awaited) || faults.iter().any(|it| context.has(*it));
    match facts.knows_rules && facts.scheduling.replica_limit.is_some() && !is_unfit {
        true => Prognosis::ByItself,
        false => Prognosis::Unknown,
    }
}

/// The explanation of a repair that waits for a setting, for leaders, or for `silent` stores.
fn waiting_for_others(context: Context<'_>, silent: &[StoreId]) -> Option<Explanation> {
    let lang = context.lang;
    let setting = settings::holding_back(context.facts, lang);
    let silent =
        (!silent.is_empty()).then(|| text!(lang, "cause-silent", stores = list(lang, silent)));
    let causes: Vec<String> = setting.into_iter().chain(silent).collect();
    (!causes.is_empty() || is_out(context))
        .then(|| Explanation::new(Prognosis::WithOthers).because(causes))
}

/// Whether Regions lack a leader. That is cured first, and changes what else is needed.
fn is_out(context: Context<'_>) -> bool {
    let mut codes = context.diagnosis.findings.iter().map(|finding| finding.code);
    codes.any(|code| code.severity() == Severity::Unavailable && code != Code::WritesRefused)
}

fn silent_stores(context: Context<'_>, engine: Engine) -> Vec<StoreId> {
    let stores =
        context.facts.stores.values().filter(|it| it.meta.engine == engine && it.is_silent());
    stores.map(|store| store.meta.id).collect()
}

/// Whether the rule would be met again if the silent stores came back. Starting them comes first.
fn is_only_silent(context: Context<'_>, shortfall: &Shortfall) -> bool {
    let may_serve = |store: &&StoreFacts<'_>| {
        store.is_silent()
            && store.status() != Some(StoreStatus::Offline)
            && shortfall.rule.admits(store.meta)
    };
    context.facts.stores.values().filter(may_serve).count() as u64 >= shortfall.missing
}

/// How many TiFlash stores stay in the cluster, alive or not.
fn tiflash_stores(context: Context<'_>) -> u64 {
    let stores = context
        .facts
        .stores
        .values()
        .filter(|it| it.meta.engine == Engine::TiFlash && !it.is_compute);
    stores.filter(|it| !it.is_removed() && it.status() != Some(StoreStatus::Offline)).count() as u64
}

fn until_ready(context: Context<'_>, table: &NamedTable) -> Option<PlannedCommand> {
    let id = table.ids.iter().find(|id| !context.input.partitions.contains_key(id))?;
    Some(Wait::TiflashReady(context.input.keyspace_of(*id).1).into())
}
