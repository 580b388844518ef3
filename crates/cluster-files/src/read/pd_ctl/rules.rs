//! Merges placement rules and their groups.

use std::collections::BTreeMap;

use sim::placement::{Rule, RuleGroup, RuleRole};
use sim::region::Key;

use crate::Snapshot;

/// The rules of all files so far.
#[derive(Default)]
pub(crate) struct RuleMerger {
    /// By group ID and rule ID.
    rules: BTreeMap<(String, String), Rule>,
    /// The index of each group, and whether it overrides the groups before it.
    groups: BTreeMap<String, (u64, bool)>,
}

impl RuleMerger {
    /// Adds a rule. Of two rules with one name, the one with more replicas is kept. Their content
    /// breaks a tie, so that the result does not depend on the order of the files.
    pub(crate) fn add(&mut self, rule: Rule) {
        let rank = |rule: &Rule| (rule.count, format!("{rule:?}"));
        let name = (rule.group.id.clone(), rule.id.clone());
        if self.rules.get(&name).is_none_or(|known| *known != rule && rank(known) < rank(&rule)) {
            self.rules.insert(name, rule);
        }
    }

    pub(crate) fn add_group(&mut self, group: RuleGroup) {
        crate::read::insert_max(&mut self.groups, group.id, (group.index, group.overrides));
    }

    /// Moves the rules into the snapshot, each with the settings of its group.
    pub(crate) fn finish(self, snapshot: &mut Snapshot) {
        snapshot.rules = self.rules.into_values().collect();
        for rule in &mut snapshot.rules {
            let group = &mut rule.group;
            let given = self.groups.get(&group.id).copied();
            let settings = given.or_else(|| system_group_settings(&group.id));
            if settings.is_none() {
                snapshot.assumed_rule_groups.insert(group.id.clone());
            }
            (group.index, group.overrides) = settings.unwrap_or_default();
        }
    }
}

/// The index and the override flag that PD and TiDB give their own groups, since `placement-rules
/// show` omits them. The group of a placement policy overrides, because it replaces PD's default
/// rule. TiDB: `ddl/placement/common.go`, `bundle.go`.
fn system_group_settings(group: &str) -> Option<(u64, bool)> {
    // The group of a table's placement policy is named after the table's ID.
    let is_of_table = group.strip_prefix("TiDB_DDL_").is_some_and(|id| id.parse::<u64>().is_ok());
    match group {
        "pd" => Some((0, false)),
        "TiDB_GLOBAL" => Some((20, true)),
        "TiDB_META" => Some((21, true)),
        _ if is_of_table => Some((40, true)),
        "tiflash" => Some((120, false)),
        _ => None,
    }
}

/// Whether each key is covered by a rule with voters. PD refuses any set of rules that leaves a key
/// uncovered, so a list with a gap cannot be PD's complete list.
pub(crate) fn cover_all_keys(rules: &[Rule]) -> bool {
    let mut voting: Vec<&Rule> =
        rules.iter().filter(|rule| rule.role != RuleRole::Learner).collect();
    voting.sort_by_key(|rule| &rule.start);
    let mut covered_until = &Key::default();
    for rule in voting {
        if rule.start > *covered_until {
            return false;
        }
        // An empty end key means the end of the key space.
        if rule.end.is_empty() {
            return true;
        }
        covered_until = covered_until.max(&rule.end);
    }
    false
}
