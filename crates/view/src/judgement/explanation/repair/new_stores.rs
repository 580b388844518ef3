//! Decides where new stores go: where a placement rule lacks a store, and otherwise beside a
//! running one. A zone in which no store runs may be gone, so a rule that needs another zone gets a
//! new one.

use sim::StoreId;
use sim::limits::MAX_REPLICAS;
use sim::location::{Labels, is_host_label, label_value};
use sim::placement::{LabelOp, Rule};
use sim::sorted::StableSort;
use sim::store::{Engine, StoreMeta};

use super::Repair;
use crate::ClusterView;
use crate::judgement::explanation::stores::staying_stores;
use crate::judgement::rules::{UnmetRule, adds_place};
use crate::state::cluster_view::StoreView;

impl Repair {
    /// Adds one store, as the menus do.
    pub(crate) fn add_store(engine: Engine, view: &ClusterView) -> Repair {
        let planner = Planner::new(engine, view);
        Repair::AddStores(
            engine,
            vec![planner.labels_for_rule().unwrap_or_else(|| planner.usual_labels())],
        )
    }

    /// Adds the `count` stores that PD lacks. `None` if new stores would get no replica, because no
    /// labels can meet a rule, or no Region can have so many.
    pub(super) fn add_missing_stores(
        engine: Engine,
        count: u64,
        view: &ClusterView,
    ) -> Option<Repair> {
        if count > MAX_REPLICAS {
            return None;
        }
        let mut planner = Planner::new(engine, view);
        for _ in 0..count {
            let labels = match planner.unmet_rules().as_slice() {
                [] => planner.usual_labels(),
                _ => planner.labels_for_rule()?,
            };
            planner.add(labels);
        }
        Some(Repair::AddStores(engine, planner.planned))
    }
}

/// Chooses the labels of one new store after the other.
struct Planner<'a> {
    view: &'a ClusterView,
    engine: Engine,
    /// The labels of the new stores so far.
    planned: Vec<Labels>,
    /// The stores of this engine that stay, with the planned ones.
    stores: Vec<StoreMeta>,
}

impl<'a> Planner<'a> {
    fn new(engine: Engine, view: &'a ClusterView) -> Planner<'a> {
        Planner { view, engine, planned: Vec::new(), stores: staying_stores(engine, view) }
    }

    fn add(&mut self, labels: Labels) {
        self.stores.push(self.unnamed_store(labels.clone()));
        self.planned.push(labels);
    }

    /// A new store, of which only the labels matter.
    fn unnamed_store(&self, labels: Labels) -> StoreMeta {
        StoreMeta { id: StoreId(0), engine: self.engine, address: String::new(), labels }
    }

    /// The rules that the stores cannot meet yet. TiDB's rules for TiFlash accept any store.
    fn unmet_rules(&self) -> Vec<UnmetRule> {
        match self.engine {
            Engine::TiKv => UnmetRule::all(self.view, &self.stores),
            Engine::TiFlash => Vec::new(),
        }
    }

    /// The labels of a store on a machine of its own, beside the first of the neighbors.
    fn usual_labels(&self) -> Labels {
        let keys = self.location_keys();
        let Some(neighbor) = self.neighbors().first().copied() else { return Labels::new() };
        self.labels_beside(neighbor, &keys, shareable_count(&keys))
    }

    /// The labels with which a store gives an unmet rule one more place, as close to a running
    /// store as the rule allows.
    fn labels_for_rule(&self) -> Option<Labels> {
        self.unmet_rules().iter().find_map(|unmet| {
            let rule = &unmet.rule;
            let mut locations = vec![self.usual_labels()];
            let keys = &rule.location_labels;
            for shared in (1..=shareable_count(keys)).rev() {
                let neighbors = self.neighbors().into_iter();
                locations.extend(neighbors.map(|store| self.labels_beside(store, keys, shared)));
            }
            locations.push(keys.iter().map(|key| (key.clone(), self.unused_value(key))).collect());

            // A constraint may list several values, of which only some are still free.
            let choices =
                rule.constraints.iter().map(|wanted| wanted.values.len()).max().unwrap_or(0);
            let mut candidates = (0..=choices).flat_map(|choice| {
                locations.iter().map(move |labels| self.constrained(labels.clone(), rule, choice))
            });
            candidates
                .find(|labels| adds_place(rule, &self.unnamed_store(labels.clone()), &self.stores))
        })
    }

    /// The keys that say where a store is, the widest first.
    fn location_keys(&self) -> Vec<String> {
        let mut keys = self.view.pd.tikv_rules.iter().map(|rule| &rule.location_labels);
        let of_rule = keys.find(|keys| !keys.is_empty()).cloned();
        of_rule.unwrap_or_else(|| vec![self.view.matrix.zone_label.clone()])
    }

    /// The stores that have a zone, run and reach PD, the last first. If PD spreads replicas over
    /// the zones, those of the zones with the fewest stores of this engine come before the others.
    fn neighbors(&self) -> Vec<&'a StoreView> {
        let matrix = &self.view.matrix;
        let mut neighbors: Vec<&StoreView> = matrix.stores.iter().rev().collect();
        neighbors.retain(|store| {
            !store.zone.is_empty() && !store.is_stopped() && !matrix.is_cut_from_pd(store.id)
        });
        if !self.view.pd.ignores_zones {
            neighbors.stable_sort_by_key(|neighbor| {
                let zones = self.stores.iter().map(|store| store.label(&matrix.zone_label));
                zones.filter(|zone| *zone == neighbor.zone).count()
            });
        }
        neighbors
    }

    /// Labels that agree with a neighbor's in the first `shared` of the `keys`, and with no other
    /// store's in the rest.
    fn labels_beside(&self, neighbor: &StoreView, keys: &[String], shared: usize) -> Labels {
        let mut labels = Labels::new();
        for (index, key) in keys.iter().enumerate() {
            let value = label_value(&neighbor.labels, key);
            if index >= shared {
                labels.insert(key.clone(), self.unused_value(key));
            } else if !value.is_empty() {
                labels.insert(key.clone(), value.to_owned());
            }
        }
        labels
    }

    /// Changes the `labels` that violate a rule's constraints. `choice` selects among the values
    /// that a constraint allows.
    fn constrained(&self, mut labels: Labels, rule: &Rule, choice: usize) -> Labels {
        for wanted in &rule.constraints {
            let key = &wanted.key;
            if wanted.admits(label_value(&labels, key)) {
                continue;
            }
            let value = match wanted.op {
                LabelOp::In => wanted.values.get(choice).or(wanted.values.first()).cloned(),
                LabelOp::NotIn | LabelOp::Exists => Some(self.unused_value(key)),
                LabelOp::NotExists => None,
            };
            labels.remove(key);
            labels.extend(value.map(|value| (key.clone(), value)));
        }
        labels
    }

    /// The first of `new-1`, `new-2` and so on that no store has for this label.
    fn unused_value(&self, key: &str) -> String {
        let all = || self.view.matrix.stores.iter().map(|store| &store.labels).chain(&self.planned);
        let mut values = (1..=all().count() + 1).map(|number| format!("new-{number}"));
        let unused = values.find(|value| all().all(|labels| label_value(labels, key) != value));
        unused.expect("there are more values than stores")
    }
}

/// How many of the location `keys` a new store can share with another: those wider than a machine.
fn shareable_count(keys: &[String]) -> usize {
    keys.iter().take_while(|key| !is_host_label(key)).count()
}
