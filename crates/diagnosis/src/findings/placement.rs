//! Placement shortfalls across many Regions, and the new stores that would end them.

use std::collections::{BTreeMap, BTreeSet};

use sim::health::placement::{Hindrance, Placement, Shortfall};
use sim::health::{Facts, Record, RegionFacts};
use sim::limits::MAX_REPLICAS;
use sim::placement::{LabelConstraint, LabelOp, Rule};
use sim::sorted::Order;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};
use text::{Lang, list, text};

use crate::Plan;
use crate::cure::commands::{NewStore, PlannedCommand};
use crate::releases::LATEST;
use cluster_files::Snapshot;

/// How many different causes are told.
const MOST_CAUSES: usize = 5;

/// The outcome of PD's rule checker for some Regions.
#[derive(Default)]
pub(crate) struct Blockage {
    /// For each rule that is not met, and each set of stores that leave it, the worst case.
    pub(crate) shortfalls: Vec<Shortfall>,
    /// Dead or leaving members that PD keeps although every rule is met.
    pub(crate) kept: Vec<(RegionId, StoreId)>,
}

impl Blockage {
    /// Runs the rule checker of the cluster's release, or else of the latest one.
    pub(crate) fn of<'a>(
        facts: &'a Facts<'a>,
        regions: impl Iterator<Item = &'a RegionFacts<'a>>,
    ) -> Blockage {
        let mut placement = Placement::new(facts, facts.knobs.unwrap_or(LATEST.knobs()));
        let mut worst: BTreeMap<(String, String, Vec<StoreId>), Shortfall> = BTreeMap::new();
        let mut kept = Vec::new();
        for region in regions {
            for ending in placement.endings(region) {
                if ending.shortfalls.is_empty() {
                    kept.extend(ending.kept.iter().map(|store| (region.region.id, *store)));
                }
                for shortfall in &ending.shortfalls {
                    let (rule, leaving) = (&shortfall.rule, shortfall.leaving.clone());
                    let key = (rule.group.id.clone(), rule.id.clone(), leaving);
                    let known = worst.entry(key).or_insert_with(|| shortfall.clone());
                    if known.missing < shortfall.missing {
                        known.clone_from(shortfall);
                    }
                }
            }
        }
        kept.dedup();
        Blockage { shortfalls: worst.into_values().collect(), kept }
    }

    /// Only the shortfalls that `keep` accepts.
    pub(crate) fn only(mut self, keep: impl FnMut(&Shortfall) -> bool) -> Blockage {
        self.shortfalls.retain(keep);
        self
    }

    /// The causes in words.
    pub(crate) fn causes(&self, facts: &Facts<'_>, lang: Lang) -> Vec<String> {
        let mut causes: Vec<String> = Vec::new();
        for cause in self.shortfalls.iter().map(|shortfall| cause(shortfall, lang)) {
            if causes.len() < MOST_CAUSES && !causes.contains(&cause) {
                causes.push(cause);
            }
        }
        if !causes.is_empty() && !facts.knows_rules {
            causes.push(text!(lang, "cause-assumed-rules"));
        }
        causes
    }

    /// Frees the disks that alone keep the replicas out, if any do.
    pub(crate) fn free_disks(&self) -> Option<PlannedCommand> {
        let mut stores = BTreeSet::new();
        for shortfall in &self.shortfalls {
            let Hindrance::LowSpace(low) = &shortfall.hindrance else { return None };
            stores.extend(low.iter().copied());
        }
        (!stores.is_empty()).then(|| PlannedCommand::FreeDisk(stores.into_iter().collect()))
    }

    /// The stores to add, with the labels that the rules need.
    pub(crate) fn new_stores(&self, facts: &Facts<'_>) -> Vec<NewStore> {
        let mut shortfalls: Vec<&Shortfall> = self.shortfalls.iter().collect();
        // A store with certain labels may also do for a rule that asks for none.
        shortfalls.order_by_key(|it| std::cmp::Reverse((it.rule.constraints.len(), it.missing)));
        let mut stores: Vec<NewStore> = Vec::new();
        // No scale-out meets a rule that asks for more replicas than a Region can have.
        shortfalls.retain(|it| it.hindrance != Hindrance::Checker && it.missing <= MAX_REPLICAS);
        for shortfall in shortfalls {
            let mut unused = stores.clone();
            for nth in 0..shortfall.missing as usize {
                let (needed, usual) = labels(facts, shortfall, nth);
                let engine = shortfall.rule.engine();
                let suits = |store: &NewStore| {
                    store.engine == engine
                        && needed.iter().all(|(key, it)| store.labels.get(key) == Some(it))
                };
                match unused.iter().position(suits) {
                    Some(at) => drop(unused.remove(at)),
                    None => stores.push(NewStore {
                        engine,
                        labels: usual.into_iter().chain(needed).collect(),
                    }),
                }
            }
        }
        stores
    }
}

type Labels = BTreeMap<String, String>;

/// The labels that the `nth` new store for a rule needs, and the other location labels of the store
/// that it replaces.
fn labels(facts: &Facts<'_>, shortfall: &Shortfall, nth: usize) -> (Labels, Labels) {
    let rule = &shortfall.rule;
    let old = shortfall.leaving.get(nth).and_then(|store| facts.stores.get(store));
    let location = |key: &String| {
        let value = old.map(|store| store.meta.label(key)).filter(|value| !value.is_empty());
        let new = || format!("NEW_{}_{}", key.to_ascii_uppercase(), nth + 1);
        (key.clone(), value.map_or_else(new, str::to_owned))
    };
    let isolated = rule.location_labels.iter().position(|key| *key == rule.isolation_level);
    let (isolating, others) = rule.location_labels.split_at(isolated.map_or(0, |at| at + 1));
    let mut needed: Labels = isolating.iter().map(location).collect();
    for LabelConstraint { key, op, values } in
        rule.constraints.iter().filter(|it| it.key != "engine")
    {
        let (key, usual) = location(key);
        let value = match op {
            LabelOp::In if !values.contains(&usual) => values.get(nth).or(values.first()).cloned(),
            LabelOp::In | LabelOp::Exists => Some(usual),
            LabelOp::NotIn | LabelOp::NotExists => None,
        };
        needed.extend(value.map(|value| (key, value)));
    }
    (needed, others.iter().map(location).collect())
}

fn cause(shortfall: &Shortfall, lang: Lang) -> String {
    let Rule { count, constraints, isolation_level: level, .. } = &shortfall.rule;
    let (group, id) = shortfall.rule.name();
    let rule = format!("{group}/{id}");
    match &shortfall.hindrance {
        Hindrance::TooFewStores => {
            text!(lang, "cause-few-stores", engine = shortfall.rule.engine().name(), rule, count)
        }
        Hindrance::Constraints => {
            let words = |it: &LabelConstraint| {
                format!("{} {} {}", it.key, it.op.name(), it.values.join("|")).trim_end().to_owned()
            };
            // TiDB keeps every policy off TiFlash, which explains nothing.
            let asked =
                constraints.iter().filter(|it| it.key != "engine" || constraints.len() == 1);
            let constraints = list(lang, &asked.map(words).collect::<Vec<_>>());
            text!(lang, "cause-constraints", rule, count, constraints)
        }
        Hindrance::Isolation => text!(lang, "cause-isolation", rule, level, count),
        Hindrance::LowSpace(stores) => text!(lang, "cause-low-space", stores = list(lang, stores)),
        Hindrance::Checker => text!(lang, "cause-checker", rule),
    }
}

/// The snapshot with other states for some stores.
pub(crate) fn with_status<'a>(
    facts: &Facts<'a>,
    stores: &[StoreId],
    status: StoreStatus,
) -> Facts<'a> {
    let mut changed = facts.clone();
    for store in changed.stores.values_mut().filter(|store| stores.contains(&store.meta.id)) {
        store.record = Record::Status(status);
    }
    changed
}

/// The TiKV stores that the rules lack once the plan's stores are given up.
pub(crate) fn after_recovery(snapshot: &Snapshot, plan: &Plan) -> Vec<NewStore> {
    let mut facts = with_status(&crate::facts::of(snapshot), &plan.failed, StoreStatus::Tombstone);
    // The recovery keeps the Offline stores, and needs all others alive.
    let left = facts.stores.values_mut().filter(|store| !store.is_removed());
    left.for_each(|store| {
        (store.record, store.is_heard) = (Record::Status(StoreStatus::Up), Some(true))
    });
    let lost: BTreeSet<StoreId> = plan.failed.iter().chain(&plan.gone).copied().collect();
    let is_hit =
        |it: &&RegionFacts<'_>| it.region.peers.iter().any(|peer| lost.contains(&peer.store));
    let blockage = Blockage::of(&facts, facts.regions.iter().filter(is_hit));
    blockage.only(|shortfall| shortfall.rule.engine() == Engine::TiKv).new_stores(&facts)
}
