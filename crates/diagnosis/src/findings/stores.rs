//! Cures for stores that are down or leaving, and for the connections between them.

use std::collections::BTreeSet;

use sim::health::log::Message;
use sim::health::placement::Hindrance;
use sim::health::{Code, Leader, Observation, Record, RegionFacts};
use sim::region::Peer;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId, TableId};
use text::{list, text};

use super::placement::Blockage;
use super::{Context, Explanation, Prognosis, bugs, replicas, settings};
use crate::before;
use crate::cure::commands::{NewStore, PlannedCommand};
use crate::cure::deploy::{Task, is_kubernetes};
use crate::cure::waits::Wait;

pub(super) fn network(found: &Observation) -> Explanation {
    Explanation::new(Prognosis::Stays)
        .cured_by([PlannedCommand::CheckNetwork(found.stores.clone())])
}

/// Starts the stores. If they are lost, PD replaces their replicas.
pub(super) fn down(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, facts, plan, .. } = context;
    let store = |id: &StoreId| facts.stores.get(id);
    let startable =
        found.stores.iter().copied().filter(|id| store(id).is_some_and(|it| !it.is_destroyed));
    let startable: Vec<StoreId> = startable.collect();
    let mut explanation = Explanation::new(if startable.is_empty() {
        Prognosis::WithOthers
    } else {
        Prognosis::Stays
    });
    explanation.causes.extend(without_tiflash(context, found));
    if !startable.is_empty() {
        explanation = explanation.cured_by(PlannedCommand::start(input, &startable));
    }
    // `store delete` helps no Region without a majority, and a guess must not remove a store.
    if plan.recovery.is_needed()
        || context.has(Code::NoMajority)
        || !facts.knows_stores
        || !facts.knows_regions
    {
        return explanation;
    }
    explanation.if_lost(found.stores.clone(), super::lost::cure(context, &found.stores))
}

/// Adds the stores without which PD could not replace the replicas of lost ones: those that the
/// placement rules ask for, and more if the remaining disks are too small.
pub(super) fn replacement(context: Context<'_>, lost: &[StoreId]) -> Vec<PlannedCommand> {
    let Context { input, facts, .. } = context;
    let is_there =
        |it: &&RegionFacts<'_>| it.region.peers.iter().any(|it| lost.contains(&it.store));
    let mut stores = Blockage::of(facts, facts.regions.iter().filter(is_there)).new_stores(facts);
    for room in before::rooms(input, facts, lost) {
        let is_like = |store: &&NewStore| store.engine == room.example.engine;
        let planned = stores.iter().filter(is_like).count();
        let labels =
            room.example.labels.iter().filter(|(key, _)| Some(*key) == room.label.as_ref());
        let labels = labels.map(|(key, value)| (key.clone(), value.clone())).collect();
        let new = NewStore { engine: room.example.engine, labels };
        stores.extend(std::iter::repeat_n(new, room.stores_lacking().saturating_sub(planned)));
    }
    PlannedCommand::scale_out(input, stores)
}

/// Names the tables whose only TiFlash replicas are on the silent stores. AVAILABLE stays 1.
fn without_tiflash(context: Context<'_>, found: &Observation) -> Option<String> {
    let Context { input, facts, lang, .. } = context;
    let is_lost = |peer: &Peer| {
        found.stores.contains(&peer.store) && facts.engine(peer.store) == Some(Engine::TiFlash)
    };
    let is_unserved = |it: &&RegionFacts<'_>| {
        let mut peers = it.region.peers.iter();
        peers.clone().any(is_lost) && !peers.any(|peer| facts.serves_tiflash(*peer))
    };
    let tables =
        facts.regions.iter().filter(is_unserved).flat_map(|it| facts.tiflash_tables_of(it));
    let tables = Vec::from_iter(BTreeSet::from_iter(tables.map(|table| table.id)));
    let names = input.names_of(&tables, lang);
    (!names.is_empty()).then(|| text!(lang, "cause-no-tiflash", tables = list(lang, &names)))
}

/// Before a recovery, its own steps keep the store.
pub(super) fn offline_at_risk(context: Context<'_>, found: &Observation) -> Explanation {
    let stores = if context.facts.is_recovering() { &found.stores[..] } else { &[] };
    Explanation::new(Prognosis::WithOthers)
        .cured_by(stores.iter().map(|store| PlannedCommand::cancel_delete(context.input, *store)))
        .with_bug(&bugs::LIVE_TOMBSTONE)
}

/// Names the rule, label, disk or limit that keeps a store Offline.
pub(super) fn offline(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, facts, lang, .. } = context;
    if !facts.knows_stores || !facts.knows_regions {
        return Explanation::new(Prognosis::Unknown).cured_by(context.missing_answers());
    }
    let is_there = |it: &&RegionFacts<'_>| {
        it.region.peers.iter().any(|peer| found.stores.contains(&peer.store))
    };
    let regions = || facts.regions.iter().filter(is_there);
    let unled = context.unled(regions());
    let mut causes = Vec::from_iter(settings::holding_back(facts, lang));
    causes.extend(
        (!unled.is_empty()).then(|| text!(lang, "cause-unavailable", regions = list(lang, &unled))),
    );
    let is_theirs = |stores: &[StoreId]| stores.iter().any(|store| found.stores.contains(store));
    let mut blockage = Blockage::of(facts, regions()).only(|it| is_theirs(&it.leaving));
    blockage.kept.retain(|(_, store)| found.stores.contains(store));
    if blockage.shortfalls.is_empty() {
        causes.extend((!blockage.kept.is_empty()).then(|| text!(lang, "cause-kept")));
        if !causes.is_empty() {
            return Explanation::new(Prognosis::WithOthers).because(causes);
        }
        if context.has(Code::OperatorTimeout) {
            return Explanation::new(Prognosis::Unknown)
                .because([text!(lang, "cause-moves-time-out")]);
        }
        let waits = found.stores.iter().map(|store| Wait::Tombstone(*store).into());
        let pace = text!(lang, "cause-store-limit");
        return Explanation::new(replicas::prognosis(context)).because([pace]).cured_by(waits);
    }
    if let leftover @ [_, ..] = &leftover_rules(context, &blockage)[..] {
        return Explanation::new(Prognosis::Stays)
            .because([text!(lang, "cause-leftover-rule", tables = list(lang, leftover))])
            .cured_by(leftover.iter().copied().map(PlannedCommand::DeleteTiflashRule));
    }
    let stuck = blockage.shortfalls.iter().flat_map(|shortfall| &shortfall.leaving);
    let can_stay =
        |id: &&StoreId| stuck.clone().any(|it| it == *id) && facts.runs(**id) == Some(true);
    let keep =
        found.stores.iter().filter(can_stay).map(|id| PlannedCommand::cancel_delete(input, *id));
    // PD counts TiFlash stores when it decides whether enough TiKV stores are left.
    let is_miscounted = facts.in_service(Engine::TiFlash).next().is_some()
        && blockage
            .shortfalls
            .iter()
            .any(|it| it.hindrance == Hindrance::TooFewStores && it.rule.is_default());
    Explanation::new(Prognosis::Stays)
        .because(blockage.causes(facts, lang))
        .because(causes)
        .cured_by(keep)
        .cured_by(PlannedCommand::scale_out(input, blockage.new_stores(facts)))
        .with_bug(if is_miscounted { bugs::DELETE_CHECK.if_in(input) } else { None })
}

/// The tables whose TiFlash rules keep the store Offline, although `tiflash_replica` lists none.
/// With any row in it, these might be the partitions of that table.
fn leftover_rules(context: Context<'_>, blockage: &Blockage) -> Vec<TableId> {
    if !context.input.has_tiflash_replicas || !context.input.tiflash_progress.is_empty() {
        return Vec::new();
    }
    let rules = blockage.shortfalls.iter().map(|shortfall| &shortfall.rule);
    let tables = rules.filter(|rule| rule.group.id == "tiflash").filter_map(|rule| rule.table);
    Vec::from_iter(BTreeSet::from_iter(tables))
}

/// Only a restart clears the blacklist. TiKV: `raft_client.rs`, `tombstone_stores`.
pub(super) fn blacklisted(context: Context<'_>) -> Explanation {
    // A rolling restart would wait for leaders that cannot move.
    let steps = if before::is_rolling_restart_safe(context.facts) {
        context.reload(&[Engine::TiKv])
    } else {
        Vec::from_iter(context.on_living(Engine::TiKv, Task::Restart))
    };
    Explanation::new(Prognosis::Stays).cured_by(steps).with_bug(&bugs::BLACKLIST)
}

/// Only a restart ends a lookup loop, and only if no Region has a member on its target any more.
pub(super) fn lookups(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, facts, lang, .. } = context;
    let messages = || found.sightings.iter().map(|at| input.sightings[*at].message);
    if !facts.knows_stores || !facts.knows_regions {
        let explanation = Explanation::new(Prognosis::Unknown).cured_by(context.missing_answers());
        return explanation.with_bug(&bugs::DEAD_LEARNERS);
    }
    // A log names the error. The simulation knows the lookups themselves.
    let is_looked_up = |record| {
        facts.lookups.iter().any(|it| !it.is_blacklisted && facts.record(it.target) == record)
    };
    let is_erased = is_looked_up(Record::Missing)
        || messages().any(|message| matches!(message, Message::StoreNotFound(_)));
    let is_tombstone = is_looked_up(Record::Status(StoreStatus::Tombstone))
        || messages().any(|message| !matches!(message, Message::ResolveFailed(_)));
    if !is_erased && !is_tombstone {
        return Explanation::new(Prognosis::Unknown).cured_by([Task::Display.on(input)]);
    }
    let bug = if is_erased { &bugs::LOOKUP_LOOP } else { &bugs::TOMBSTONE_LOOP };
    let is_there = |it: &&RegionFacts<'_>| {
        it.region.peers.iter().any(|peer| found.stores.contains(&peer.store))
    };
    let members: Vec<RegionId> =
        facts.regions.iter().filter(is_there).map(|it| it.region.id).collect();
    let mut explanation = Explanation::new(Prognosis::Stays).with_bug(bug);
    if !members.is_empty() {
        explanation.causes.push(text!(lang, "cause-members-left", regions = list(lang, &members)));
        // The cure of dead learners comes first, and frees PD to remove these members.
        if !context.has(Code::DeadLearner) {
            return explanation;
        }
    }
    if !before::is_rolling_restart_safe(facts) || context.has(Code::StoreSlow) {
        return explanation.because([text!(lang, "cause-restart-unsafe")]);
    }
    // A log does not say whose it is, and TiFlash's proxy has the same resolver.
    explanation.cured_by(context.reload(&[Engine::TiKv, Engine::TiFlash]))
}

impl<'a> Context<'a> {
    /// The stores that run. TiUP's topology may still have removed ones: with `-R tikv`, `restart`
    /// would start them with their old data.
    pub(super) fn living(self, engine: Engine) -> Vec<StoreId> {
        let stores = self.facts.stores.values().filter(|it| it.meta.engine == engine);
        stores.filter(|it| it.runs() == Some(true)).map(|it| it.meta.id).collect()
    }

    /// A task for the stores that run, if any does.
    pub(super) fn on_living(
        self,
        engine: Engine,
        task: impl FnOnce(Vec<StoreId>) -> Task,
    ) -> Option<PlannedCommand> {
        let stores = self.living(engine);
        if stores.is_empty() { None } else { Some(task(stores).on(self.input)) }
    }

    /// Restarts the running stores one by one. `reload` first refreshes the configuration on every
    /// machine of the topology, whatever `-N` says. TiUP: `manager/reload.go`.
    fn reload(self, engines: &[Engine]) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        if !is_kubernetes(self.input) {
            steps.push(Task::CheckTopology.on(self.input));
        }
        for &engine in engines {
            steps.extend(self.on_living(engine, |stores| Task::Reload(engine, stores)));
        }
        steps
    }

    /// Those of these Regions that have no working leader.
    fn unled(self, regions: impl Iterator<Item = &'a RegionFacts<'a>>) -> Vec<RegionId> {
        let is_led = |region: &RegionFacts<'_>| {
            matches!(region.leader, Leader::Reported(_))
                && before::has_healthy_majority(self.facts, region, &[])
        };
        regions.filter(|region| !is_led(region)).map(|facts| facts.region.id).collect()
    }

    /// Saves the lists without which nothing can be said of the cluster.
    pub(super) fn missing_answers(self) -> Vec<PlannedCommand> {
        // Such a PD has neither list.
        if self.has(Code::PdNotBootstrapped) {
            return Vec::new();
        }
        let stores = (!self.facts.knows_stores).then_some("pd-ctl store > store.json");
        let regions = (!self.facts.knows_regions).then_some("pd-ctl region > region.json");
        stores
            .into_iter()
            .chain(regions)
            .map(|line| PlannedCommand::Save(line.to_owned()))
            .collect()
    }
}
