//! The causes and steps for placement rules for which PD finds too few stores.

use cluster_snapshot::Snapshot;
use sim::health::placement::{Hindrance, Shortfall};
use sim::health::{Code, Facts};
use sim::placement::Rule;
use sim::release::{RuleSwap, SingleReplica};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{Release, TableId};

use crate::cure::commands::{NamedTable, PlannedCommand};
use crate::cure::note::{NoteValue, note};
use crate::facts::placement::PlacementBlockers;
use crate::findings::stores::disks;
use crate::findings::{Cause, ExplainContext};

/// How many different causes are listed.
const MAX_CAUSES: usize = 5;

impl PlacementBlockers {
    /// The first few distinct causes of the shortfalls, and a remark if the rules were assumed.
    pub(crate) fn causes(&self, snapshot: &Snapshot, facts: &Facts<'_>) -> Vec<Cause> {
        let mut causes = Vec::new();
        for cause in self.shortfalls.iter().map(|shortfall| cause_of(self, shortfall, facts)) {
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

    /// The steps that remove leftover learners, if those are the only reason for all shortfalls.
    pub(crate) fn remove_learner_steps(&self, snapshot: &Snapshot) -> Vec<PlannedCommand> {
        let is_leftover =
            |shortfall: &Shortfall| matches!(shortfall.hindrance, Hindrance::LeftoverLearner(_));
        if self.shortfalls.is_empty() || !self.shortfalls.iter().all(is_leftover) {
            return Vec::new();
        }
        PlannedCommand::remove_peers(snapshot, self.leftover_learners.iter().copied())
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
}

/// Why PD cannot meet a rule.
fn cause_of(blockers: &PlacementBlockers, shortfall: &Shortfall, facts: &Facts<'_>) -> Cause {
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
        Hindrance::LeftoverLearner(_) => {
            Cause::LeftoverLearners(blockers.leftover_learners.iter().copied().collect())
        }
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

/// The steps that lower the TiFlash replica count of `tables` to the number of stores that stay.
pub(crate) fn fewer_tiflash_replicas(
    context: ExplainContext<'_>,
    tables: &[NamedTable],
) -> Vec<PlannedCommand> {
    let snapshot = context.snapshot;
    let store_count = tiflash_store_count(context);
    let too_many =
        tables.iter().filter(|table| table.tiflash_replicas(snapshot) > Some(store_count));
    too_many.map(|table| table.set_tiflash_step(snapshot, store_count)).collect()
}

/// How many TiFlash stores stay in the cluster, alive or not.
pub(crate) fn tiflash_store_count(context: ExplainContext<'_>) -> u64 {
    let stores = context
        .facts
        .stores
        .values()
        .filter(|store| store.meta.engine == Engine::TiFlash && !store.is_compute);
    stores
        .filter(|store| !store.is_removed() && store.status() != Some(StoreStatus::Offline))
        .count() as u64
}
