//! All placement rules, and which of them apply where.
//! PD: `pkg/schedule/placement/rule_manager.go`, `rule_list.go`.

use std::sync::Arc;

use crate::base::ids::{EventId, TableId};
use crate::base::limits::MAX_CUSTOM_RULES;
use crate::base::region::{Key, Region};
use crate::base::sorted::{SortedMap, StableSort};
use crate::proto::config_error::ConfigError;
use crate::proto::placement::{DEFAULT_MAX_REPLICAS, Rule, RuleChange, RuleGroup, RuleRole};

/// The rules in the order in which they are applied, and for each range of keys those that hold
/// there.
#[derive(Clone, Debug)]
pub struct RuleSet {
    rules: Vec<Arc<Rule>>,
    ranges: Vec<RuleRange>,
    /// Configured groups, which outlast their rules. If a group has rules, their copy of it counts.
    groups: SortedMap<String, RuleGroup>,
    /// `max-replicas`, `location-labels` and `isolation-level`. PD keeps them apart from the rule
    /// `pd/default`, which can be changed or deleted by itself.
    pub(in crate::pd) config: Rule,
}

/// The keys from `start` to the next range's, and the rules for them.
#[derive(Clone, Debug)]
struct RuleRange {
    start: Key,
    rules: Vec<Arc<Rule>>,
}

impl RuleSet {
    /// These rules, of which one has to cover each key.
    pub fn new(rules: Vec<Rule>) -> RuleSet {
        let config = rules.iter().find(|rule| rule.is_default()).cloned();
        // TiDB configures the group `tiflash` when it starts, before it has any rule. Any table's
        // TiFlash rule carries that group.
        let tiflash_group = Rule::tiflash(TableId(0), 0, None).group;
        let mut set = RuleSet {
            config: config.unwrap_or_else(|| Rule::pd_default(DEFAULT_MAX_REPLICAS)),
            rules: rules.into_iter().map(Arc::new).collect(),
            ranges: Vec::new(),
            groups: [(tiflash_group.id.clone(), tiflash_group)].into(),
        };
        set.rebuild_ranges();
        set
    }

    /// All rules in the order in which they are applied.
    pub fn all(&self) -> &[Arc<Rule>] {
        &self.rules
    }

    /// The rules that are in force after overrides, once for each range of keys in which they are.
    pub fn in_force(&self) -> impl Iterator<Item = &Rule> + Clone {
        self.ranges.iter().flat_map(|range| &range.rules).map(|rule| &**rule)
    }

    /// The rule for the voters of most Regions: `pd/default`, or else the only rule that has taken
    /// its place.
    pub fn main_voter_rule(&self) -> Option<&Rule> {
        if let Some(default) = self.in_force().find(|rule| rule.is_default()) {
            return Some(default);
        }
        let mut rules = self.ranges[0].rules.iter().filter(|rule| rule.role != RuleRole::Learner);
        let first = rules.next()?;
        if rules.next().is_none() { Some(first) } else { None }
    }

    /// The rule `pd/default`, unless it was deleted.
    pub(in crate::pd) fn default_rule(&self) -> Option<&Rule> {
        self.rules.iter().map(|rule| &**rule).find(|rule| rule.is_default())
    }

    /// All groups that have rules or a configuration, by ID.
    pub(in crate::pd) fn groups(&self) -> SortedMap<String, RuleGroup> {
        let mut groups = self.groups.clone();
        for rule in &self.rules {
            groups.insert(rule.group.id.clone(), rule.group.clone());
        }
        groups
    }

    /// The rules as they would be after a change, which is not checked here. `cause` is the event
    /// that written rules record as their origin. PD: `ruleConfigPatch`.
    pub(in crate::pd) fn with_change(
        &self,
        change: &RuleChange,
        cause: Option<EventId>,
    ) -> RuleSet {
        let mut new = RuleSet { groups: self.groups(), ..self.clone() };
        // Writes a rule into `group`, replacing the one of that name. A count of 0 only deletes.
        let write = |new: &mut RuleSet, group: &str, rule: &Rule| {
            let rule = Rule { group: RuleGroup::named(group), set_by: cause, ..rule.clone() };
            new.rules.retain(|existing| existing.name() != rule.name());
            if rule.count > 0 {
                new.rules.push(Arc::new(Rule { table: self.table_of(&rule), ..rule }));
            }
        };
        match change {
            RuleChange::Set(rule) => {
                write(&mut new, &rule.group.id, rule);
                // `max-replicas` follows the count of `pd/default`.
                if rule.is_default() {
                    new.config.count = rule.count;
                }
            }
            RuleChange::Batch(rules) => {
                for rule in rules {
                    write(&mut new, &rule.group.id, rule);
                }
            }
            RuleChange::Delete { group, id } => new.rules.retain(|rule| rule.name() != (group, id)),
            RuleChange::SetGroup(group) => {
                new.groups.insert(group.id.clone(), group.clone());
            }
            RuleChange::DeleteGroup(id) => {
                new.groups.remove(id);
            }
            RuleChange::SetBundles { bundles, partial } => {
                // A bundle is a group with its rules. A partial write replaces only the groups that
                // it names; a full one replaces all.
                new.delete_groups(|id| {
                    !partial || bundles.iter().any(|bundle| bundle.group.id == id)
                });
                for bundle in bundles {
                    new.groups.insert(bundle.group.id.clone(), bundle.group.clone());
                    for rule in &bundle.rules {
                        write(&mut new, &bundle.group.id, rule);
                    }
                }
            }
            RuleChange::DeleteBundle(group) => new.delete_groups(|id| id == group),
        }

        new.sync_groups();
        new.rebuild_ranges();
        new
    }

    /// Forgets the groups that have default settings, which need no entry, and updates the copy of
    /// its group that each rule carries.
    fn sync_groups(&mut self) {
        self.groups.retain(|id, group| *group != RuleGroup::named(id));
        for rule in &mut self.rules {
            let group = self.groups.get(&rule.group.id).cloned();
            Arc::make_mut(rule).group = group.unwrap_or_else(|| RuleGroup::named(&rule.group.id));
        }
    }

    fn delete_groups(&mut self, is_deleted: impl Fn(&str) -> bool) {
        self.rules.retain(|rule| !is_deleted(&rule.group.id));
        self.groups.retain(|id, _| !is_deleted(id));
    }

    /// The table that a user's rule belongs to. It belongs to one only if it has the same name and
    /// range as a rule that TiDB writes for that table.
    fn table_of(&self, rule: &Rule) -> Option<TableId> {
        // A table's range ends where the next table's begins, so the highest id has no range.
        let table = rule.start.table().filter(|table| table.0 < u64::MAX)?;
        let tiflash = Rule::tiflash(table, rule.count, None);
        // Look for that name among the existing rules, then in the table's possible TiFlash rule.
        let mut known = self.rules.iter().map(|existing| &**existing).chain([&tiflash]);
        let namesake = known.find(|known| known.name() == rule.name())?;
        let has_same_range = namesake.start == rule.start && namesake.end == rule.end;
        if has_same_range { namesake.table } else { None }
    }

    /// Checks that every key can have one leader. PD: `buildRuleList`, `checkApplyRules`.
    pub(in crate::pd) fn check(&self) -> Result<(), ConfigError> {
        if self.rules.is_empty() {
            return Err(ConfigError::RuleList("no rule left".to_owned()));
        }
        if self.rules.iter().filter(|rule| rule.is_custom()).count() > MAX_CUSTOM_RULES {
            return Err(ConfigError::TooManyRules);
        }
        for (index, RuleRange { start, rules }) in self.ranges.iter().enumerate() {
            let fault = if rules.is_empty() {
                "no rule"
            } else if rules.iter().filter(|rule| rule.role == RuleRole::Leader).count() > 1 {
                "multiple leader replicas"
            } else if !rules.iter().any(|rule| rule.role.allows_leader()) {
                "needs at least one leader or voter"
            } else {
                continue;
            };
            let end = self.ranges.get(index + 1).map(|next| next.start.clone()).unwrap_or_default();
            return Err(ConfigError::RuleList(format!("{fault} for range {{{start}, {end}}}")));
        }
        Ok(())
    }

    /// Writes a rule, replacing one with the same group and id. The other rules of its group take
    /// over its group settings.
    pub(in crate::pd) fn set(&mut self, rule: Rule) {
        self.rules.retain(|existing| existing.name() != rule.name());
        let differs =
            |existing: &Rule| existing.group.id == rule.group.id && existing.group != rule.group;
        for existing in self.rules.iter_mut().filter(|existing| differs(existing)) {
            Arc::make_mut(existing).group = rule.group.clone();
        }
        self.rules.push(Arc::new(rule));
        self.rebuild_ranges();
    }

    /// Replaces the rules of a table's placement policy; an empty list removes the policy. Returns
    /// false if there was nothing to remove.
    pub(in crate::pd) fn set_policy(&mut self, table: TableId, rules: Vec<Rule>) -> bool {
        let group = format!("TiDB_DDL_{table}");
        if rules.is_empty() && !self.rules.iter().any(|existing| existing.group.id == group) {
            return false;
        }
        self.delete_groups(|id| id == group);
        self.rules.extend(rules.into_iter().map(Arc::new));
        self.rebuild_ranges();
        true
    }

    /// Writes the TiFlash rule of a table, or deletes it if its count is 0, and returns its range.
    pub(in crate::pd) fn set_tiflash(&mut self, rule: Rule) -> (Key, Key) {
        let range = (rule.start.clone(), rule.end.clone());
        if rule.count > 0 {
            self.set(rule);
        } else {
            self.rules.retain(|existing| existing.name() != rule.name());
            self.rebuild_ranges();
        }
        range
    }

    /// The rules for a region, in order; `None` if it crosses the boundary of a rule, so that it
    /// would have to be split first. PD: `GetRulesForApplyRegion`.
    pub(in crate::pd) fn for_region(&self, region: &Region) -> Option<&[Arc<Rule>]> {
        let next = self.ranges.partition_point(|range| range.start <= region.start);
        let crosses = |edge: &RuleRange| region.end.is_empty() || edge.start < region.end;
        let is_across = self.ranges.get(next).is_some_and(crosses);
        (!is_across).then(|| self.ranges[next - 1].rules.as_slice())
    }

    /// The rules for a key, in order.
    pub fn at(&self, key: &Key) -> &[Arc<Rule>] {
        &self.ranges[self.range_index(key)].rules
    }

    /// The start of the range of equal rules that contains `key`.
    pub(crate) fn start_at(&self, key: &Key) -> &Key {
        &self.ranges[self.range_index(key)].start
    }

    /// The index of the range that contains `key`. There is one: the first begins at the first key.
    fn range_index(&self, key: &Key) -> usize {
        self.ranges.partition_point(|range| range.start <= *key) - 1
    }

    /// Where rules begin or end inside a region. PD: `RuleManager.GetSplitKeys`.
    pub(crate) fn split_keys(&self, region: &Region) -> Vec<Key> {
        let edges =
            self.ranges[self.range_index(&region.start) + 1..].iter().map(|range| &range.start);
        edges.take_while(|edge| region.contains(edge)).cloned().collect()
    }

    /// `start`, and each key before `end` at which other rules come into force.
    pub fn boundaries_in<'a>(&'a self, start: &'a Key, end: &Key) -> Vec<&'a Key> {
        let later = self.ranges[self.range_index(start) + 1..].iter().map(|range| &range.start);
        [start].into_iter().chain(later.take_while(|key| end.is_empty() || *key < end)).collect()
    }

    /// Whether any rule spreads its peers by location labels.
    pub(in crate::pd) fn has_location_labels(&self) -> bool {
        self.rules.iter().any(|rule| !rule.location_labels.is_empty())
    }

    /// Sorts the rules and finds the ranges in which the same ones hold.
    /// PD: `compareRule`, `buildRuleList`.
    fn rebuild_ranges(&mut self) {
        self.rules.stable_sort_by(|a, b| sort_key(a).cmp(&sort_key(b)));
        let rules = &self.rules;

        // The rules in force change only where one starts or ends.
        let first = Key::default();
        let edges = rules.iter().flat_map(|rule| [&rule.start, &rule.end]);
        let mut edges: Vec<&Key> = edges.chain([&first]).collect();
        edges.stable_sort();
        edges.dedup();

        // Sweep over these keys in order. `active` holds the indexes of the rules in force, sorted:
        // at each key, drop the rules that have ended and add those that start.
        let mut by_start: Vec<usize> = (0..rules.len()).collect();
        by_start.stable_sort_by_key(|index| &rules[*index].start);
        let mut by_start = by_start.into_iter().peekable();
        let mut active: Vec<usize> = Vec::new();
        let mut ranges = Vec::new();
        for edge in edges {
            active.retain(|index| rules[*index].end.is_empty() || *edge < rules[*index].end);
            while let Some(index) = by_start.next_if(|index| rules[*index].start <= *edge) {
                active.insert(active.partition_point(|other| *other < index), index);
            }
            let rules = without_overridden(active.iter().map(|index| &rules[*index]));
            ranges.push(RuleRange { start: edge.clone(), rules });
        }
        self.ranges = ranges;
    }
}

/// The key by which rules are sorted.
fn sort_key(rule: &Rule) -> (u64, &str, u64, &str) {
    (rule.group.index, &rule.group.id, rule.index, &rule.id)
}

/// Drops the overridden ones from the sorted rules of a range. An overriding group replaces all
/// earlier groups, and an overriding rule the earlier ones of its group.
/// PD: `prepareRulesForApply`.
fn without_overridden<'a>(rules: impl Iterator<Item = &'a Arc<Rule>>) -> Vec<Arc<Rule>> {
    let mut applied: Vec<Arc<Rule>> = Vec::new();
    let mut group = None;
    // The index in `applied` of the current group's first rule.
    let mut group_start = 0;
    for rule in rules {
        if group != Some(&rule.group.id) {
            group = Some(&rule.group.id);
            if rule.group.overrides {
                applied.clear();
            }
            group_start = applied.len();
        }
        if rule.overrides {
            applied.truncate(group_start);
        }
        applied.push(rule.clone());
    }
    applied
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pd::testing::region;

    fn table_region(from: Key, to: Key) -> Region {
        Region { start: from, end: to, ..region(1, "", "", &[(11, 1)]) }
    }

    fn with_tables(tables: &[(u64, u64)]) -> RuleSet {
        let mut rules = RuleSet::new(vec![Rule::pd_default(3)]);
        for (table, count) in tables {
            rules.set_tiflash(Rule::tiflash(TableId(*table), *count, None));
        }
        rules
    }

    #[test]
    fn a_tables_rule_covers_its_rows_as_tidb_writes_it() {
        let rules = with_tables(&[(45, 2)]);
        let rule = &rules.all()[1];
        assert_eq!(rule.id, "table-45-r");
        assert_eq!(rule.start.to_string(), "7480000000000000FF2D5F720000000000FA");
        assert_eq!(rule.end.to_string(), "7480000000000000FF2E00000000000000F8");
    }

    #[test]
    fn a_region_across_the_edge_of_a_rule_has_no_rules() {
        let rules = with_tables(&[(47, 1), (45, 2)]);
        let row = |table, row| Key::record(TableId(table), row);
        let counts = |from: Key, to: Key| -> Option<Vec<u64>> {
            let rules = rules.for_region(&table_region(from, to))?;
            Some(rules.iter().map(|rule| rule.count).collect())
        };
        assert_eq!(counts(row(45, 1), row(45, 9)), Some(vec![3, 2]));
        assert_eq!(counts(row(46, 1), row(46, 9)), Some(vec![3]));
        assert_eq!(counts(row(47, 1), row(47, 9)), Some(vec![3, 1]));
        assert_eq!(counts(row(45, 1), row(46, 9)), None);
        assert_eq!(counts(row(46, 1), row(47, 9)), None);
        assert_eq!(counts(Key::default(), Key::default()), None);
        assert_eq!(counts(Key::default(), row(44, 1)), Some(vec![3]));
        let whole = table_region(row(45, 1), row(47, 9));
        assert_eq!(rules.split_keys(&whole).len(), 2, "the end of 45, the rows of 47");
    }

    #[test]
    fn a_count_of_zero_deletes_the_rule() {
        assert_eq!(with_tables(&[(45, 2), (45, 0), (46, 0)]).all().len(), 1);
    }

    #[test]
    fn a_placement_policy_takes_the_place_of_pds_rule_and_not_of_tiflashs() {
        let mut rules = with_tables(&[(45, 1)]);
        let row = |row| Key::record(TableId(45), row);
        let policy = Rule {
            group: RuleGroup { id: "TiDB_DDL_45".to_owned(), index: 40, overrides: true },
            id: "table_rule_45_0".to_owned(),
            start: Key::table_prefix(TableId(45)),
            end: Key::table_prefix(TableId(46)),
            ..Rule::pd_default(5)
        };
        rules.set(policy.clone());
        let ids = |rules: &RuleSet| -> Vec<String> {
            let here = rules.for_region(&table_region(row(1), row(9))).expect("in one range");
            here.iter().map(|rule| rule.id.clone()).collect()
        };
        assert_eq!(ids(&rules), ["table_rule_45_0", "table-45-r"]);
        // A rule that overrides leaves nothing of its group before it.
        let id = "table_rule_45_1".to_owned();
        rules.set(Rule { id, overrides: true, ..policy });
        assert_eq!(ids(&rules), ["table_rule_45_1", "table-45-r"]);
    }
}
