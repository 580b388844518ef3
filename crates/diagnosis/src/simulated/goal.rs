//! The goal of a search for advice: the state in which a copy of the cluster counts as cured.

use sim::health::{Code, Diagnosis, HealthIssue, HealthScope};
use sim::{Cluster, TableId};

use super::{PlayableCure, TableCheck};

#[derive(Clone, Copy)]
pub enum CureGoal {
    /// The scope passes the health check.
    Healthy(HealthScope),
    /// A table that is healthy already passes the rest of `precheck` too.
    PassesPrecheck(TableId),
    /// The diagnosis no longer has this finding. This is for faults that the health check misses,
    /// such as halted scheduling or a stopped member of PD.
    EndsFinding(Code),
}

impl CureGoal {
    /// The goal for a `scope` of the `cluster`. `None` if nothing is wrong with it.
    pub fn new(cluster: &Cluster, scope: HealthScope) -> Option<CureGoal> {
        if !cluster.health_of(scope).is_empty() {
            return Some(CureGoal::Healthy(scope));
        }
        let HealthScope::Table(table) = scope else { return None };
        (!TableCheck::new(cluster, table).passes()).then_some(CureGoal::PassesPrecheck(table))
    }

    /// The issues that the health check finds in the goal's part of the `cluster`.
    pub(super) fn issues(self, cluster: &Cluster) -> Vec<HealthIssue> {
        match self {
            CureGoal::Healthy(scope) => cluster.health_of(scope),
            CureGoal::PassesPrecheck(table) => cluster.health_of(HealthScope::Table(table)),
            CureGoal::EndsFinding(_) => Vec::new(),
        }
    }

    /// Whether the `cluster` fails what the goal asks beyond the health check.
    pub(super) fn fails_extra_check(self, cluster: &Cluster) -> bool {
        match self {
            CureGoal::Healthy(_) => false,
            CureGoal::PassesPrecheck(table) => !TableCheck::new(cluster, table).passes(),
            CureGoal::EndsFinding(code) => {
                let findings = Diagnosis::from_facts(&cluster.facts()).findings;
                findings.iter().any(|finding| finding.code == code)
            }
        }
    }

    /// Whether a cure may help the cluster to pass that extra check.
    pub(super) fn helps_with_extra_check(self, cure: &PlayableCure) -> bool {
        match self {
            CureGoal::Healthy(_) => false,
            CureGoal::PassesPrecheck(_) => cure.code == Code::TiflashMissing || cure.restores(),
            CureGoal::EndsFinding(code) => cure.code == code,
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
