//! Chooses the stores to add, with their labels, so that PD can meet its placement rules.

use cluster_snapshot::{Placeholder, Snapshot};
use sim::health::Facts;
use sim::health::placement::{Hindrance, Shortfall};
use sim::limits::MAX_REPLICAS;
use sim::placement::{LabelConstraint, LabelOp};
use sim::sorted::{SortedMap, StableSort};

use super::command_text::CommandText;
use super::commands::NewStore;
use crate::facts::placement::PlacementBlockers;

impl PlacementBlockers {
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

/// Replaces each `host` label, which a new store has from the store that it stands in for, by its
/// own host. Otherwise PD would take one machine for two, or two for one. A value that a placement
/// rule asks for stays.
pub(super) fn label_new_hosts(snapshot: &Snapshot, stores: &mut [NewStore]) {
    let is_asked_for = |host: &str| {
        let mut constraints = snapshot.rules.iter().flat_map(|rule| &rule.constraints);
        constraints.any(|LabelConstraint { key, op, values }| {
            key == "host" && *op == LabelOp::In && values.iter().any(|value| value == host)
        })
    };
    for (store, number) in stores.iter_mut().zip(1..) {
        if let Some(host) = store.labels.get_mut("host")
            && !is_asked_for(host.as_str())
        {
            *host = Placeholder::NewHost(number).into();
        }
    }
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
