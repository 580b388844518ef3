//! Whether the placement rules that TiDB writes for TiFlash replicas are in force. PD keeps and
//! lists a rule even where another one overrides it. PD: `prepareRulesForApply`.

use cluster_snapshot::Snapshot;
use sim::TableId;
use sim::pd::RuleSet;
use sim::placement::Rule;
use sim::region::Key;
use sim::sorted::SortedSet;
use sim::store::Engine;

use crate::facts::tiflash_rules::{is_written_by_tidb, rule_for_table};
use crate::findings::Cause;

/// The overrides that leave tables with fewer TiFlash replicas than TiDB's rules ask for.
#[derive(Default)]
pub(crate) struct TiflashOverrides {
    pub(crate) tables: Vec<TableId>,
    /// One cause for each group or rule that overrides.
    pub(crate) causes: Vec<Cause>,
}

impl TiflashOverrides {
    /// Finds those of the `tables`, which have to be in ascending order.
    pub(crate) fn find(rules: &RuleSet, tables: &[TableId]) -> TiflashOverrides {
        let mut overrides = TiflashOverrides::default();
        for rule in rules.all().iter().filter(|rule| is_written_by_tidb(rule)) {
            let Some(table) = rule.table.filter(|id| tables.binary_search(id).is_ok()) else {
                continue;
            };
            // An override may cover only a part of the table.
            for key in rules.boundaries_in(&rule.start, &rule.end) {
                let Some(cause) = override_at(rules, rule, key) else { continue };
                overrides.tables.push(table);
                if !overrides.causes.contains(&cause) {
                    overrides.causes.push(cause);
                }
            }
        }
        overrides
    }
}

/// The number of TiFlash replicas that the rules in force at `key` ask for.
pub(super) fn tiflash_count_at(rules: &RuleSet, key: &Key) -> u64 {
    let for_tiflash = rules.at(key).iter().filter(|rule| rule.engine() == Engine::TiFlash);
    for_tiflash.fold(0, |sum, rule| sum.saturating_add(rule.count))
}

/// Why the rules in force at `key` ask for fewer TiFlash replicas than `rule`, if they do.
fn override_at(rules: &RuleSet, rule: &Rule, key: &Key) -> Option<Cause> {
    let in_force = rules.at(key);
    let is_in_force = in_force.iter().any(|other| other.name() == rule.name());
    if is_in_force || tiflash_count_at(rules, key) >= rule.count {
        return None;
    }

    // An override drops everything before it, so it is the first of its group, or of all rules.
    if let Some(sibling) = in_force.iter().find(|other| other.group.id == rule.group.id) {
        return Some(Cause::RuleOverridesTiflash { id: sibling.id.clone() });
    }
    let group = &in_force.first()?.group;
    Some(Cause::GroupOverridesTiflash { group: group.id.clone(), index: group.index })
}

/// The doubt that groups of unknown settings may override the TiFlash rules of the `tables`.
pub(crate) fn possible_override(snapshot: &Snapshot, tables: &[TableId]) -> Option<Cause> {
    let mut groups = SortedSet::new();
    for rule in &snapshot.rules {
        let overlaps = |table: &TableId| {
            let rows = rule_for_table(snapshot, *table, 1);
            rule.start < rows.end && (rule.end.is_empty() || rows.start < rule.end)
        };
        if snapshot.assumed_rule_groups.contains(&rule.group.id) && tables.iter().any(overlaps) {
            groups.insert(rule.group.id.clone());
        }
    }
    if groups.is_empty() {
        return None;
    }
    Some(Cause::AssumedGroups(groups.into_iter().collect()))
}
