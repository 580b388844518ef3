//! The goal of a search for advice: the state in which a copy of the cluster counts as cured.

use diagnosis::simulated::{PlayableCure, TableCheck};
use sim::health::{Code, Diagnosis, HealthIssue, HealthScope};
use sim::{Cluster, TableId};

use crate::ClusterView;
use crate::judgement::{Explanation, Subject};

#[derive(Clone, Copy)]
pub(super) enum CureGoal {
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
    pub(super) fn new(cluster: &Cluster, scope: HealthScope) -> Option<CureGoal> {
        if !cluster.health_of(scope).is_empty() {
            return Some(CureGoal::Healthy(scope));
        }
        let HealthScope::Table(table) = scope else { return None };
        (!TableCheck::new(cluster, table).passes()).then_some(CureGoal::PassesPrecheck(table))
    }

    /// The goal for a harm that the health check misses, such as a slow link: the end of the
    /// finding that names one of its causes. If no cause has a finding, as with dropped messages,
    /// it is the end of the cluster's first finding.
    pub(super) fn from_finding(view: &ClusterView, subject: Subject) -> Option<CureGoal> {
        let causes = Explanation::gravest(view, subject)?.causes;
        let own_finding = causes.iter().find_map(|cause| view.findings.get(cause.code()));
        let finding = own_finding.or(view.findings.faults.first())?;
        Some(CureGoal::EndsFinding(finding.code))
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
