//! Commands that change placement rules, directly or through the replication configuration.
//! PD: `server/api/rule.go`, `server/server.go:SetReplicationConfig`.

use std::sync::Arc;

use crate::base::ids::{EventId, Millis, TableId};
use crate::base::limits::Limit;
use crate::base::sorted::StableSort;
use crate::pd::Pd;
use crate::proto::config_error::{ConfigError, Unsupported};
use crate::proto::placement::{Rule, RuleChange, RuleGroup, RuleRole};
use crate::proto::refusal::Refusal;

impl Pd {
    /// All rule groups, in the order in which they are applied.
    pub fn rule_groups(&self) -> Vec<RuleGroup> {
        let mut groups: Vec<RuleGroup> = self.rules.groups().into_values().collect();
        groups.stable_sort_by_key(|group| group.index);
        groups
    }

    pub(crate) fn rules_after(&self, change: &RuleChange) -> Vec<Arc<Rule>> {
        self.rules.with_change(change, None).all().to_vec()
    }

    /// Checks each rule that a change writes, and then the whole list of rules that would result.
    pub(in crate::pd) fn check_rules(&self, change: &RuleChange) -> Result<(), Refusal> {
        match change {
            RuleChange::Set(rule) => {
                // Writing `pd/default` also sets `max-replicas`.
                if rule.is_default() {
                    self.check_config_matches_rule(|config| config.count = rule.count)?;
                }
                self.check_rule(&rule.group.id, rule)?;
            }
            RuleChange::Batch(rules) => {
                // In a batch, a count of 0 deletes the rule, so there is nothing to check.
                let mut written = rules.iter().filter(|rule| rule.count > 0);
                written.try_for_each(|rule| self.check_rule(&rule.group.id, rule))?;
            }
            RuleChange::SetBundles { bundles, .. } => {
                for bundle in bundles {
                    let group = &bundle.group.id;
                    bundle.rules.iter().try_for_each(|rule| self.check_rule(group, rule))?;
                }
            }
            RuleChange::Delete { .. }
            | RuleChange::SetGroup(_)
            | RuleChange::DeleteGroup(_)
            | RuleChange::DeleteBundle(_) => {}
        }
        Ok(self.rules.with_change(change, None).check()?)
    }

    /// Checks the rules that TiDB would write for a table's placement policy, as `check_rules`
    /// checks those of an operator.
    pub(crate) fn check_policy(&self, table: TableId, rules: Vec<Rule>) -> Result<(), ConfigError> {
        for rule in &rules {
            self.check_rule_content(&rule.group.id, rule).map_err(ConfigError::RuleContent)?;
        }
        let mut changed = self.rules.clone();
        changed.set_policy(table, rules);
        changed.check()
    }

    /// Checks the rule that TiDB would write for a table's TiFlash replicas. A count of 0 deletes
    /// the rule.
    pub(crate) fn check_tiflash_rule(&self, table: TableId, count: u64) -> Result<(), ConfigError> {
        let rule = Rule::tiflash(table, count, None);
        if count > 0 {
            self.check_rule_content(&rule.group.id, &rule).map_err(ConfigError::RuleContent)?;
        }
        let mut changed = self.rules.clone();
        changed.set_tiflash(rule);
        changed.check()
    }

    /// Checks an operator's rule as PD does, and then against the limits of the simulator.
    fn check_rule(&self, group: &str, rule: &Rule) -> Result<(), Refusal> {
        self.check_rule_content(group, rule).map_err(ConfigError::RuleContent)?;
        if rule.role != RuleRole::Learner && rule.allows_tiflash() {
            return Err(ConfigError::NotSimulated(Unsupported::TiflashVoters).into());
        }
        Limit::RuleCount.check(rule.count).map_err(Refusal::Limit)
    }

    /// Checks one rule by itself, as a member of `group`. The error is PD's reason.
    /// PD: `RuleManager.AdjustRule`.
    fn check_rule_content(&self, group: &str, rule: &Rule) -> Result<(), String> {
        let Rule { id, start, end, count, .. } = rule;
        let has_store = self.stores.values().any(|store| rule.admits(&store.meta));
        let fault = if !end.is_empty() && end <= start {
            "endKey should be greater than startKey".to_owned()
        } else if !start.is_empty() && !start.is_encoded() {
            "start key should be encoded in table mode".to_owned()
        } else if !end.is_empty() && !end.is_encoded() {
            "end key should be encoded in table mode".to_owned()
        } else if !rule.group.id.is_empty() && rule.group.id != group {
            format!("rule group {} does not match group ID {group}", rule.group.id)
        } else if group.is_empty() {
            "group ID should not be empty".to_owned()
        } else if id.is_empty() {
            "ID should not be empty".to_owned()
        } else if *count == 0 {
            "invalid count 0".to_owned()
        } else if rule.role == RuleRole::Leader && *count > 1 {
            format!("define multiple leaders by count {count}")
        } else if !has_store && !self.stores.is_empty() {
            format!("rule '{id}' from rule group '{group}' can not match any store")
        } else {
            return Ok(());
        };
        Err(fault)
    }

    pub(in crate::pd) fn change_rules(&mut self, now: Millis, change: &RuleChange, cause: EventId) {
        self.rules = self.rules.with_change(change, Some(cause));
        self.recheck_all_regions(now, Some(cause));
    }

    /// Checks a change of `max-replicas`, `location-labels` or `isolation-level`. PD copies them
    /// to the rule `pd/default`, which then has to pass the same check as any other rule.
    pub(in crate::pd) fn check_replication_config(
        &self,
        change: impl Fn(&mut Rule),
    ) -> Result<(), Refusal> {
        self.check_config_matches_rule(&change)?;
        let Some(old) = self.rules.default_rule() else { return Ok(()) };
        let mut new = old.clone();
        change(&mut new);
        if matches_config(old, &self.rules.config) && new != *old {
            self.check_rule_content(&new.group.id, &new)
                .map_err(ConfigError::DefaultRuleContent)?;
        }
        Ok(())
    }

    /// Checks that a change of the replication configuration can be copied to the rule
    /// `pd/default`. PD refuses if that would overwrite a change of the rule.
    fn check_config_matches_rule(&self, change: impl FnOnce(&mut Rule)) -> Result<(), Refusal> {
        let old = &self.rules.config;
        let mut new = old.clone();
        change(&mut new);
        if !new.isolation_level.is_empty() && !new.location_labels.contains(&new.isolation_level) {
            return Err(Refusal::IsolationLevel);
        }
        if new == *old {
            return Ok(());
        }

        // The change is copied to `pd/default`, which must still cover all keys, and be unedited.
        let covers_all = |rule: &&Rule| rule.start.is_empty() && rule.end.is_empty();
        match self.rules.default_rule().filter(covers_all) {
            None => Err(ConfigError::NoDefaultRule.into()),
            Some(rule) if !matches_config(rule, old) => Err(ConfigError::DefaultRuleDiffers.into()),
            Some(_) => Ok(()),
        }
    }

    /// Applies `change` to the replication configuration, and also to the rule `pd/default` unless
    /// that was changed separately.
    pub(in crate::pd) fn set_replication_config(
        &mut self,
        now: Millis,
        cause: EventId,
        change: impl Fn(&mut Rule),
    ) {
        if let Some(rule) = self.rules.default_rule()
            && matches_config(rule, &self.rules.config)
        {
            let mut rule = Rule { set_by: Some(cause), ..rule.clone() };
            change(&mut rule);
            self.rules.set(rule);
        }
        change(&mut self.rules.config);
        self.recheck_all_regions(now, Some(cause));
    }
}

/// Whether a rule has the count, location labels and isolation level of the configuration.
fn matches_config(rule: &Rule, config: &Rule) -> bool {
    rule.count == config.count
        && rule.location_labels == config.location_labels
        && rule.isolation_level == config.isolation_level
}
