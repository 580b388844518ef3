//! Finds the stores that no placement rule can use, so that PD gives them no replica.

use cluster_snapshot::Snapshot;
use sim::health::Facts;
use sim::placement::Rule;
use sim::store::Engine;
use sim::{StoreId, TableId};

/// The stores that are Up, and whose labels match no rule. There are none unless the files have
/// all rules, and PD follows them.
pub(crate) fn stores_without_rule(snapshot: &Snapshot, facts: &Facts<'_>) -> Vec<StoreId> {
    if !snapshot.has_all_rules || snapshot.config.has_placement_rules == Some(false) {
        return Vec::new();
    }

    let rules = candidate_rules(facts);
    let mut stores = Vec::new();
    for engine in [Engine::TiKv, Engine::TiFlash] {
        for store in facts.up_stores(engine).map(|store| store.meta) {
            let has_labels = snapshot.stores[&store.id].has_labels;
            if has_labels && !rules.iter().any(|rule| rule.admits(store)) {
                stores.push(store.id);
            }
        }
    }
    stores
}

/// One rule in force for each set of label constraints. Until a table has a TiFlash replica, the
/// rule that TiDB would write for one counts too: it is normal for a TiFlash store to wait for it.
pub(crate) fn candidate_rules(facts: &Facts<'_>) -> Vec<Rule> {
    let mut rules: Vec<Rule> = Vec::new();
    for rule in facts.rules.in_force() {
        if rules.iter().all(|other| other.constraints != rule.constraints) {
            rules.push(rule.clone());
        }
    }
    if rules.iter().all(|rule| rule.engine() != Engine::TiFlash) {
        rules.push(Rule::tiflash(TableId(0), 1, None));
    }
    rules
}
