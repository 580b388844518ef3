//! The goal of a search for advice: health, or for a healthy table the rest of `precheck`.

use sim::health::{HealthIssue, HealthScope};
use sim::{Cluster, TableId};

use super::TableCheck;

#[derive(Clone, Copy)]
pub(super) enum CureGoal {
    /// The scope passes the health check.
    Healthy(HealthScope),
    /// A table that is healthy already passes the rest of `precheck` too.
    PassesPrecheck(TableId),
}

impl CureGoal {
    /// The goal for a `scope` of the `cluster`. `None` if nothing is wrong with it.
    pub(super) fn new(cluster: &Cluster, scope: HealthScope) -> Option<CureGoal> {
        if !cluster.health_of(scope).is_empty() {
            return Some(CureGoal::Healthy(scope));
        }
        let HealthScope::Table(table) = scope else { return None };
        (!TableCheck::new(cluster, table).passes()).then_some(CureGoal::PassesPrecheck(table))
    }

    pub(super) fn scope(self) -> HealthScope {
        match self {
            CureGoal::Healthy(scope) => scope,
            CureGoal::PassesPrecheck(table) => HealthScope::Table(table),
        }
    }

    /// Whether the goal asks for more than health, and the `cluster` still lacks that.
    pub(super) fn fails_precheck(self, cluster: &Cluster) -> bool {
        match self {
            CureGoal::Healthy(_) => false,
            CureGoal::PassesPrecheck(table) => !TableCheck::new(cluster, table).passes(),
        }
    }
}

/// Whether something within `scope` is broken. A running operator is PD's normal work.
pub fn needs_repair(cluster: &Cluster, scope: HealthScope) -> bool {
    let is_fault = |issue: &HealthIssue| !matches!(issue, HealthIssue::OperatorUnderWay { .. });
    if cluster.health_of(scope).iter().any(is_fault) {
        return true;
    }
    let HealthScope::Table(table) = scope else { return false };
    TableCheck::new(cluster, table).stuck.is_some()
}
