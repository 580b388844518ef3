//! Asks the model of PD's rule checker why Regions cannot be repaired, and which new stores would
//! let it. A *shortfall* is a placement rule for which PD finds too few stores.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::{Placeholder, Snapshot};
use sim::health::placement::{Hindrance, RepairForecast, Shortfall};
use sim::health::quorum::has_majority;
use sim::health::{Code, Facts, RegionFacts, StoreRecordState};
use sim::limits::MAX_REPLICAS;
use sim::placement::{LabelConstraint, LabelOp, Rule};
use sim::region::{Peer, PeerRole, Region};
use sim::release::{RuleSwap, SingleReplica};
use sim::sorted::{SortedMap, SortedSet, StableSort};
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, Release, StoreId, TableId};

use crate::cure::command_text::CommandText;
use crate::cure::commands::{NewStore, PlannedCommand};
use crate::cure::note::{NoteValue, note};
use crate::facts::regions_on;
use crate::findings::Cause;
use crate::findings::stores::disks;

/// How many different causes are listed.
const MAX_CAUSES: usize = 5;

/// Everything that keeps PD's rule checker from repairing some Regions.
#[derive(Default)]
pub(crate) struct PlacementBlockers {
    /// For each rule that is not met, and each set of stores that leave it, the worst case.
    pub(crate) shortfalls: Vec<Shortfall>,
    /// The dead or leaving peers that PD keeps although every rule is met.
    pub(crate) kept_peers: Vec<(RegionId, StoreId)>,
    /// The dead or leaving peers that remain in the Regions with a shortfall.
    pub(crate) unreplaced_peers: BTreeSet<(RegionId, StoreId)>,
}

impl PlacementBlockers {
    /// Runs the rule checker on the `regions`, as the cluster's release does, or else the latest.
    pub(crate) fn check_regions<'a>(
        facts: &'a Facts<'a>,
        regions: impl Iterator<Item = &'a RegionFacts<'a>>,
    ) -> PlacementBlockers {
        let mut placement =
            RepairForecast::new(facts, facts.behaviors.unwrap_or(Release::latest().behaviors()));
        // The worst shortfall for each rule group, rule ID and set of leaving stores.
        let mut worst: BTreeMap<(String, String, Vec<StoreId>), Shortfall> = BTreeMap::new();
        let mut kept_peers = Vec::new();
        let mut unreplaced_peers = BTreeSet::new();
        for region in regions {
            let can_be_changed = has_majority(region.region, |peer| facts.may_answer(peer));
            // PD splits a Region at the boundaries of rules, and repairs each part by itself.
            // Several parts may keep the same peer, which can be removed only once.
            let mut kept_stores = SortedSet::new();
            let before_move = without_incoming_learners(facts, region);
            let settled =
                RegionFacts { region: before_move.as_ref().unwrap_or(region.region), ..*region };
            for ending in placement.outcomes(&settled) {
                // With every rule met, a dead or leaving peer that remains is one that PD keeps.
                if ending.shortfalls.is_empty() {
                    kept_stores.extend(ending.stuck_stores.iter().copied());
                } else {
                    let stores = ending.stuck_stores.iter();
                    unreplaced_peers.extend(stores.map(|store| (region.region.id, *store)));
                }
                for shortfall in &ending.shortfalls {
                    // No release repairs a Region without a majority, so that is no bug.
                    if shortfall.hindrance == Hindrance::Checker && !can_be_changed {
                        continue;
                    }
                    let rule = &shortfall.rule;
                    let key = (rule.group.id.clone(), rule.id.clone(), shortfall.leaving.clone());
                    let worst_so_far = worst.entry(key).or_insert_with(|| shortfall.clone());
                    if worst_so_far.missing < shortfall.missing {
                        worst_so_far.clone_from(shortfall);
                    }
                }
            }
            kept_peers.extend(kept_stores.into_iter().map(|store| (region.region.id, store)));
        }
        PlacementBlockers {
            shortfalls: worst.into_values().collect(),
            kept_peers,
            unreplaced_peers,
        }
    }

    /// Only the shortfalls that `keep` accepts.
    pub(crate) fn retain_shortfalls(
        mut self,
        keep: impl FnMut(&Shortfall) -> bool,
    ) -> PlacementBlockers {
        self.shortfalls.retain(keep);
        self
    }

    /// The first few distinct causes of the shortfalls, and a remark if the rules were assumed.
    pub(crate) fn causes(&self, snapshot: &Snapshot, facts: &Facts<'_>) -> Vec<Cause> {
        let mut causes = Vec::new();
        for cause in self.shortfalls.iter().map(|shortfall| cause_of(shortfall, facts)) {
            if causes.len() < MAX_CAUSES && !causes.contains(&cause) {
                causes.push(cause);
            }
        }
        if !causes.is_empty() && !facts.knows_rules {
            causes.push(Cause::AssumedRules);
        }
        if !causes.is_empty() && !snapshot.assumed_rule_groups.is_empty() {
            causes
                .push(Cause::AssumedGroups(snapshot.assumed_rule_groups.iter().cloned().collect()));
        }
        causes
    }

    /// Whether down learners are the only reason for all shortfalls. Those have a finding and a
    /// cure of their own.
    pub(crate) fn wait_for_down_learners(&self) -> bool {
        let is_learner =
            |shortfall: &Shortfall| matches!(shortfall.hindrance, Hindrance::DownLearner(_));
        !self.shortfalls.is_empty() && self.shortfalls.iter().all(is_learner)
    }

    /// The step that frees disk space, if low space is the only reason for all shortfalls.
    pub(crate) fn make_room_step(&self, snapshot: &Snapshot) -> Option<PlannedCommand> {
        let mut stores = SortedSet::new();
        for shortfall in &self.shortfalls {
            let Hindrance::LowSpace(low) = &shortfall.hindrance else { return None };
            stores.extend(low.iter().copied());
        }
        if stores.is_empty() {
            return None;
        }
        Some(disks::make_room_step(snapshot, Code::LowSpace, stores.into_iter().collect()))
    }

    /// The step that needs no new machine, if labels are the only reason for all shortfalls.
    pub(crate) fn relabel_step(&self) -> Option<PlannedCommand> {
        let lacks_labels = |shortfall: &Shortfall| shortfall.hindrance == Hindrance::Constraints;
        if self.shortfalls.is_empty() || !self.shortfalls.iter().all(lacks_labels) {
            return self.unreserve_step();
        }
        Some(PlannedCommand::by_hand(note!("step-label-or-change-rule")))
    }

    /// The step that removes the labels which reserve stores, if that would end all shortfalls.
    pub(crate) fn unreserve_step(&self) -> Option<PlannedCommand> {
        let mut stores = SortedSet::new();
        for shortfall in &self.shortfalls {
            let Hindrance::Reserved(reserved) = &shortfall.hindrance else { return None };
            if (reserved.len() as u64) < shortfall.missing {
                return None;
            }
            stores.extend(reserved.iter().copied());
        }
        if stores.is_empty() {
            return None;
        }
        let stores = NoteValue::short_list(&stores.into_iter().collect::<Vec<_>>());
        Some(PlannedCommand::by_hand(note!("step-unreserve", stores)))
    }

    /// The stores to add, with the labels that the rules need.
    pub(crate) fn new_stores(&self, facts: &Facts<'_>) -> Vec<NewStore> {
        let mut shortfalls: Vec<&Shortfall> = self.shortfalls.iter().collect();
        // No scale-out helps if the checker itself is at fault, or a rule asks for more replicas
        // than a Region can have.
        shortfalls.retain(|shortfall| {
            shortfall.hindrance != Hindrance::Checker && shortfall.missing <= MAX_REPLICAS
        });
        // Plan for the rules with the most constraints first. A store with the labels that they
        // need may also satisfy a rule that asks for fewer, which saves a store.
        shortfalls.stable_sort_by_key(|shortfall| {
            std::cmp::Reverse((shortfall.rule.constraints.len(), shortfall.missing))
        });

        let mut stores: Vec<NewStore> = Vec::new();
        for shortfall in shortfalls {
            // Each store planned so far can take one of this rule's missing replicas, if it has the
            // engine and the labels. For any other replica, plan a new store.
            let mut unused = stores.clone();
            for nth in 0..shortfall.missing as usize {
                let (required, inherited) = labels_for_new_store(facts, shortfall, nth);
                let engine = shortfall.rule.engine();
                let suits = |store: &NewStore| {
                    store.engine == engine
                        && required.iter().all(|(key, value)| store.labels.get(key) == Some(value))
                };
                match unused.iter().position(suits) {
                    Some(index) => drop(unused.remove(index)),
                    None => stores.push(NewStore {
                        engine,
                        labels: inherited.into_iter().chain(required).collect(),
                    }),
                }
            }
        }
        stores
    }
}

/// A Region without the TiKV learners that its running operator is about to promote; `None` if it
/// has none, or if the move may fail. The rule checker of older releases would leave such a learner
/// as it is, and then find no store for the voter.
fn without_incoming_learners(facts: &Facts<'_>, listed: &RegionFacts<'_>) -> Option<Region> {
    let is_incoming = |peer: &Peer| {
        let store = facts.stores.get(&peer.store);
        peer.role == PeerRole::Learner
            && facts.peer_facts(peer.id).down_s.is_none()
            && store.is_some_and(|store| store.meta.engine == Engine::TiKv && store.is_up())
    };
    if !listed.has_operator || !listed.region.peers.iter().any(is_incoming) {
        return None;
    }

    // A move that began before a store died may still need it, for example as the next leader. It
    // then times out, and its learner stays. PD's moves away from a store do not need that store.
    let may_hold_up_move = |peer: &Peer| {
        let status = facts.stores.get(&peer.store).and_then(|store| store.status());
        let is_being_replaced = matches!(status, Some(StoreStatus::Offline | StoreStatus::Down));
        !facts.may_answer(*peer) && !is_being_replaced
    };
    if listed.region.peers.iter().any(may_hold_up_move) {
        return None;
    }

    let mut region = listed.region.clone();
    region.peers.retain(|peer| !is_incoming(peer));
    Some(region)
}

type Labels = SortedMap<String, CommandText>;

/// Returns the labels that the `nth` new store for a rule must have, and its other location labels.
/// Values are taken from the store that it replaces, or else are placeholders.
fn labels_for_new_store(facts: &Facts<'_>, shortfall: &Shortfall, nth: usize) -> (Labels, Labels) {
    let rule = &shortfall.rule;
    let replaced = shortfall.leaving.get(nth).and_then(|store| facts.stores.get(store));
    let location = |key: &String| {
        let value = replaced.map(|store| store.meta.label(key)).filter(|value| !value.is_empty());
        let placeholder = || Placeholder::NewLabel { key: key.clone(), number: nth + 1 }.into();
        (key.clone(), value.map_or_else(placeholder, CommandText::from))
    };

    // The location labels from the widest down to the rule's isolation level are required. With
    // `[zone, rack, host]` and the level `rack`, those are `zone` and `rack`.
    let isolation_index = rule.location_labels.iter().position(|key| *key == rule.isolation_level);
    let (isolating, others) =
        rule.location_labels.split_at(isolation_index.map_or(0, |index| index + 1));
    let mut required: Labels = isolating.iter().map(location).collect();

    // So are the labels that the rule's constraints ask for. `engine` follows from the kind of
    // store, and a negative constraint is met by having no such label.
    for LabelConstraint { key, op, values } in
        rule.constraints.iter().filter(|constraint| constraint.key != "engine")
    {
        let (key, default_value) = location(key);
        let value = match op {
            // The rule does not allow that value, so spread the new stores over those that it does.
            LabelOp::In if values.iter().all(|value| value != default_value.as_str()) => {
                values.get(nth).or(values.first()).cloned().map(CommandText::from)
            }
            LabelOp::In | LabelOp::Exists => Some(default_value),
            LabelOp::NotIn | LabelOp::NotExists => None,
        };
        required.extend(value.map(|value| (key, value)));
    }
    (required, others.iter().map(location).collect())
}

/// Why PD cannot meet a rule.
fn cause_of(shortfall: &Shortfall, facts: &Facts<'_>) -> Cause {
    if let Some(table) = leftover_table(shortfall, facts) {
        return Cause::LeftoverRules(vec![table]);
    }

    let Rule { count, ref constraints, ref isolation_level, .. } = shortfall.rule;
    let (group, id) = shortfall.rule.name();
    let rule = format!("{group}/{id}");
    match &shortfall.hindrance {
        Hindrance::TooFewStores => {
            Cause::FewStores { engine: shortfall.rule.engine(), rule, count }
        }
        Hindrance::DownLearner(store) => Cause::LearnerInTheWay(*store),
        Hindrance::Constraints => {
            // TiDB may add a constraint on `engine` to every placement policy, so that one explains
            // nothing, unless it is the only one.
            let relevant = constraints
                .iter()
                .filter(|constraint| constraint.key != "engine" || constraints.len() == 1);
            Cause::Constraints { rule, count, constraints: relevant.cloned().collect() }
        }
        Hindrance::Isolation => Cause::Isolation { rule, level: isolation_level.clone(), count },
        Hindrance::Reserved(stores) => {
            let mut labels = SortedSet::new();
            for store in stores.iter().map(|id| facts.stores[id].meta) {
                let key = shortfall.rule.reserving_label(store);
                labels.extend(key.map(|key| format!("`{key}={}`", store.label(key))));
            }
            Cause::ReservedStores {
                rule,
                stores: stores.clone(),
                labels: labels.into_iter().collect(),
            }
        }
        Hindrance::LowSpace(stores) => Cause::LowSpace(stores.clone()),
        Hindrance::Checker => {
            let behaviors = facts.behaviors.unwrap_or(Release::latest().behaviors());
            let mut issues = Vec::new();
            if behaviors.rule_swap == RuleSwap::Stuck {
                issues.push("pd#7185");
            }
            if behaviors.single_replica == SingleReplica::Stuck {
                issues.push("pd#7808");
            }
            if issues.is_empty() {
                return Cause::StoreNotChosen { rule };
            }
            Cause::CheckerBug { rule, issues }
        }
    }
}

/// The table ID of a shortfall's rule, if that is a TiFlash rule which no table asks for.
pub(crate) fn leftover_table(shortfall: &Shortfall, facts: &Facts<'_>) -> Option<TableId> {
    let rule = &shortfall.rule;
    rule.table.filter(|id| rule.group.id == "tiflash" && facts.leftover_tiflash_rules.contains(id))
}

/// The stores that PD may choose for a replica, although they must not lead.
pub(crate) struct EvictedTargets {
    pub(crate) stores: Vec<StoreId>,
    /// Whether one of them is the emptiest candidate, which PD chooses again and again.
    pub(crate) is_chosen: bool,
}

/// The evicted stores that can hold up the scale-in of the `leaving` stores. If no voter that stays
/// may lead a Region, its new replica has to. PD chooses the store without regard to an eviction,
/// and then cannot build the operator (pd#5129). PD: `operator/builder.go:allowLeader`.
pub(crate) fn evicted_targets(facts: &Facts<'_>, leaving: &[StoreId]) -> EvictedTargets {
    let is_evicted = |id: StoreId| facts.scheduling.evicted_stores.contains(&id);
    let may_lead = |peer: &Peer| {
        peer.role != PeerRole::Learner && !leaving.contains(&peer.store) && !is_evicted(peer.store)
    };

    let mut stores = SortedSet::new();
    let mut is_chosen = false;
    for RegionFacts { region, .. } in regions_on(facts, leaving) {
        let moves = |peer: &&Peer| peer.role != PeerRole::Learner && leaving.contains(&peer.store);
        let moving_voters = region.peers.iter().filter(moves).count();
        if moving_voters == 0 || region.peers.iter().any(may_lead) {
            continue;
        }
        let is_free = |id: StoreId| region.peer_on(id).is_none() && !leaving.contains(&id);
        let candidates =
            || facts.target_stores(Engine::TiKv).filter(|store| is_free(store.meta.id));
        stores.extend(candidates().map(|store| store.meta.id).filter(|id| is_evicted(*id)));
        // Among equally empty stores, one that may lead is taken to be chosen.
        let emptiest =
            candidates().min_by_key(|store| (store.region_count, is_evicted(store.meta.id)));
        // Of several moving voters, an earlier one may reach a store that can take the leader.
        is_chosen |= moving_voters == 1 && emptiest.is_some_and(|store| is_evicted(store.meta.id));
    }
    EvictedTargets { stores: stores.into_iter().collect(), is_chosen }
}

/// A copy of the facts in which the `stores` have another status.
pub(crate) fn with_status<'a>(
    facts: &Facts<'a>,
    stores: &[StoreId],
    status: StoreStatus,
) -> Facts<'a> {
    let mut changed = facts.clone();
    for store in changed.stores.values_mut().filter(|store| stores.contains(&store.meta.id)) {
        store.record = StoreRecordState::Status(status);
    }
    changed
}
