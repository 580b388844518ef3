//! Merges placement rules and their groups.

use std::collections::BTreeMap;

use sim::placement::{Rule, RuleGroup, RuleRole};
use sim::region::Key;

use crate::Snapshot;

/// The rules of all files so far.
#[derive(Default)]
pub(super) struct RuleMerger {
    /// By group ID and rule ID.
    rules: BTreeMap<(String, String), Rule>,
    /// The index of each group, and whether it overrides the groups before it.
    groups: BTreeMap<String, (u64, bool)>,
}

impl RuleMerger {
    /// Adds a rule. Of two rules with one name, the one with more replicas is kept. Their content
    /// breaks a tie, so that the result does not depend on the order of the files.
    pub(super) fn add(&mut self, rule: Rule) {
        let rank = |rule: &Rule| (rule.count, format!("{rule:?}"));
        let name = (rule.group.id.clone(), rule.id.clone());
        if self.rules.get(&name).is_none_or(|known| *known != rule && rank(known) < rank(&rule)) {
            self.rules.insert(name, rule);
        }
    }

    pub(super) fn add_group(&mut self, group: RuleGroup) {
        super::insert_max(&mut self.groups, group.id, (group.index, group.overrides));
    }

    /// Moves the rules into the snapshot, each with the settings of its group.
    pub(super) fn finish(self, snapshot: &mut Snapshot) {
        snapshot.rules = self.rules.into_values().collect();
        for rule in &mut snapshot.rules {
            let group = &mut rule.group;
            let given = self.groups.get(&group.id).copied();
            (group.index, group.overrides) =
                given.unwrap_or_else(|| default_group_settings(&group.id));
        }
    }
}

/// The index and the override flag of a group whose settings no file gave (`placement-rules show`
/// omits them). TiDB uses fixed values for its own groups. The group of a table's placement policy
/// overrides, because it replaces PD's default rule.
fn default_group_settings(group: &str) -> (u64, bool) {
    const PLACEMENT_POLICY_INDEX: u64 = 40;
    const TIFLASH_INDEX: u64 = 120;
    // The group of a table's placement policy is named after the table's ID.
    let table_id = group.strip_prefix("TiDB_DDL_");
    let is_placement_policy = table_id.is_some_and(|id| id.parse::<u64>().is_ok());
    let index = if is_placement_policy {
        PLACEMENT_POLICY_INDEX
    } else if group == "tiflash" {
        TIFLASH_INDEX
    } else {
        0
    };
    let overrides = is_placement_policy;
    (index, overrides)
}

/// Whether each key is covered by a rule with voters. PD refuses any set of rules that leaves a key
/// uncovered, so a list with a gap cannot be PD's complete list.
pub(super) fn cover_all_keys(rules: &[Rule]) -> bool {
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
