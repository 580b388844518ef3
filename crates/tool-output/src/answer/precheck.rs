//! The `precheck` query: checks whether a table's TiFlash replicas can be changed now, and gives
//! advice on repairs. Advice is first tried on copies of the simulated cluster.

use commands::{Naming, StoreHosts};
use diagnosis::facts::table_objections::TableObjection;
use diagnosis::findings::tiflash::stages::StageStatus;
use diagnosis::simulated::TableCheck;
use diagnosis::words::{self, issue_text};
use serde::Serialize;
use sim::health::HealthIssue;
use sim::health::recovery::RecoveryObstacle;
use sim::{Cluster, Refusal, StoreId};
use text::{Lang, short_list, text};

use super::advice::{self, AdviceText};

/// The result of `precheck` for a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Precheck {
    pub table: String,
    /// Whether it is safe to change the table's replicas now.
    pub healthy: bool,
    /// The reasons against a change.
    pub findings: Vec<IssueText>,
    /// Whether the table fails even the health check, which is only a part of `precheck`.
    #[serde(skip)]
    has_health_issues: bool,
    /// How to repair the issues. `None` until `view::guide::add_advice` has tried the repairs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub advice: Option<Vec<AdviceText>>,
    /// Why unsafe recovery is not among the advice, although Regions have lost their majority.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub withheld: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct IssueText {
    /// Which kind of issue, e.g. `store_not_up`.
    pub kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub store: Option<u64>,
    /// The stage at which the table's replicas are stuck, for the kind `replica_stuck`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<&'static str>,
    /// The issue as a sentence.
    pub what: String,
}

/// `precheck tpcc.stock`: a line for each issue.
///
/// # Errors
/// TiDB's error message if there is no such table.
pub fn precheck(cluster: &Cluster, table: &str, lang: Lang) -> Result<String, String> {
    Precheck::new(cluster, table, lang).map(|precheck| precheck.text(lang))
}

/// Only the issues of the health check, for which the release `proposed` holds a change back.
pub(super) fn health_check(cluster: &Cluster, table: &str, lang: Lang) -> String {
    let issues = cluster.health(table).unwrap_or_default();
    let objections = issues.into_iter().map(TableObjection::Unhealthy).collect();
    Precheck::from_check(&TableCheck { stuck: None, objections }, cluster, table, lang).text(lang)
}

impl Precheck {
    /// Checks a table. The result has no advice yet.
    ///
    /// # Errors
    /// TiDB's error message if there is no such table.
    pub fn new(cluster: &Cluster, table: &str, lang: Lang) -> Result<Precheck, String> {
        let unknown = || Refusal::UnknownTable(table.to_owned()).to_string();
        let id = cluster.tidb().table(table).ok_or_else(unknown)?.id;
        Ok(Precheck::from_check(&TableCheck::new(cluster, id), cluster, table, lang))
    }

    fn from_check(check: &TableCheck, cluster: &Cluster, table: &str, lang: Lang) -> Precheck {
        let hosts = StoreHosts::from_cluster(cluster);
        let naming = hosts.naming(lang);
        let stuck = check.stuck.iter().map(|status| IssueText::stuck(status, table, naming));
        let objections =
            check.objections.iter().map(|objection| IssueText::from_objection(objection, naming));
        let healthy = check.passes();
        let withheld = if healthy { Vec::new() } else { lasting_recovery_obstacles(cluster, lang) };
        Precheck {
            table: table.to_owned(),
            healthy,
            findings: stuck.chain(objections).collect(),
            has_health_issues: check.has_health_issues(),
            advice: None,
            withheld,
        }
    }

    /// The verdict, followed by the issues, the advice, and the reasons against unsafe recovery.
    pub fn text(&self, lang: Lang) -> String {
        let table = &self.table;
        let count = self.findings.len();
        let mut answer = match count {
            0 => text!(lang, "precheck-healthy", table),
            _ if self.has_health_issues => text!(lang, "precheck-unhealthy", table, count),
            _ => text!(lang, "precheck-not-now", table, count),
        };
        for IssueText { what, .. } in &self.findings {
            answer += &format!("\n  {what}");
        }
        if let Some(advice) = &self.advice {
            answer += &format!("\n{}", advice::text(advice, lang));
        }
        for reason in &self.withheld {
            answer += &format!("\n{reason}");
        }
        answer
    }
}

impl IssueText {
    fn new(kind: &'static str, what: String) -> IssueText {
        IssueText { kind, region: None, store: None, stage: None, what }
    }

    fn stuck(status: &StageStatus, table: &str, naming: Naming<'_>) -> IssueText {
        let lang = naming.lang;
        let names = |ids: &[StoreId]| {
            let names: Vec<String> = ids.iter().map(|id| naming.store(*id)).collect();
            format!("TiFlash {}", short_list(lang, &names))
        };
        let what = status.text(table, &names, lang);
        IssueText { stage: Some(status.stage.name()), ..IssueText::new("replica_stuck", what) }
    }

    fn from_objection(objection: &TableObjection, naming: Naming<'_>) -> IssueText {
        let lang = naming.lang;
        match objection {
            TableObjection::Unhealthy(issue) => IssueText {
                region: issue.region().map(|region| region.0),
                store: issue.store().map(|store| store.0),
                ..IssueText::new(issue_kind(issue), issue_text(issue, naming))
            },
            TableObjection::Outage { regions, .. } => {
                let regions = short_list(lang, regions);
                IssueText::new("metadata_at_risk", text!(lang, "objection-outage", regions))
            }
            TableObjection::Setting(setting) => {
                let setting = setting.clause(lang);
                IssueText::new("scheduling_off", text!(lang, "objection-setting", setting))
            }
            TableObjection::RulesOff => {
                let setting = text!(lang, "stage-held-by-rules-off");
                IssueText::new("scheduling_off", text!(lang, "objection-setting", setting))
            }
            TableObjection::SharedAddresses(stores) => {
                let stores = short_list(lang, stores);
                IssueText::new(
                    "shared_addresses",
                    text!(lang, "objection-shared-addresses", stores),
                )
            }
            TableObjection::PlacementPolicy { .. } => {
                IssueText::new("placement_policy", text!(lang, "objection-policy"))
            }
        }
    }
}

/// Describes the obstacles to unsafe recovery that waiting does not remove. Empty if no recovery is
/// needed.
fn lasting_recovery_obstacles(cluster: &Cluster, lang: Lang) -> Vec<String> {
    let recovery = cluster.recovery_of_stopped();
    if !recovery.is_needed() {
        return Vec::new();
    }
    // PD notices within 20 s that a store has stopped, and the advice waits for that.
    let is_lasting = |obstacle: &&RecoveryObstacle| {
        !matches!(obstacle, RecoveryObstacle::StillUp(_) | RecoveryObstacle::OfflineNamed(_))
    };
    let obstacles = recovery.obstacles.iter().filter(is_lasting);
    obstacles.map(|obstacle| words::obstacle_text(obstacle, lang)).collect()
}

/// The name of an issue's kind in the JSON output.
fn issue_kind(issue: &HealthIssue) -> &'static str {
    match issue {
        HealthIssue::PdSilent => "pd_silent",
        HealthIssue::NoLeader { .. } => "no_leader",
        HealthIssue::CannotCommit(_) => "cannot_commit",
        HealthIssue::UnknownToPd(_) => "unknown_to_pd",
        HealthIssue::RefusedByPd { .. } => "refused_by_pd",
        HealthIssue::RowsWithoutRegion => "rows_without_region",
        HealthIssue::OfflineStoreAtRisk(_) => "offline_store_at_risk",
        HealthIssue::LookedUpInVain { .. } => "looked_up_in_vain",
        HealthIssue::Disagreement { .. } => "disagreement",
        HealthIssue::StoreNotUp { .. } => "store_not_up",
        HealthIssue::PeerDown { .. } => "peer_down",
        HealthIssue::PeerPending { .. } => "peer_pending",
        HealthIssue::HeartbeatStale { .. } => "heartbeat_stale",
        HealthIssue::DiskFull(_) => "disk_full",
        HealthIssue::RecoveryRuns(_) => "recovery_runs",
        HealthIssue::OperatorUnderWay { .. } => "operator_under_way",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_clusters;

    #[test]
    fn precheck_says_that_a_table_is_healthy() {
        let cluster = test_clusters::healthy();
        let printed = precheck(&cluster, "test.t", Lang::En);
        assert_eq!(printed, Ok("test.t is healthy: its replicas can be changed".to_owned()));
        assert_eq!(precheck(&cluster, "test.t", Lang::Zh), Ok("test.t 健康：可以变更副本".into()));
    }

    #[test]
    fn a_lost_learner_is_reported_with_its_store() {
        let cluster = test_clusters::learner_lost();
        let found = Precheck::new(&cluster, "test.t", Lang::En).expect("there is such a table");
        let printed = found.text(Lang::En);
        let printed: Vec<&str> = printed.lines().collect();
        assert_eq!(
            printed,
            [
                "test.t is not healthy: 3 findings",
                "  The TiFlash replicas of test.t are stuck at stage 4 of 5, \
                 “All learners are caught up”: TiFlash 4 is stopped",
                "  PD has not heard from store 4 for 722 s",
                "  Learner 24 of Region 20 on store 4: that store is Disconnected",
            ]
        );
    }

    #[test]
    fn an_unknown_table_is_refused() {
        let printed = precheck(&test_clusters::healthy(), "test.u", Lang::En);
        assert_eq!(printed, Err(Refusal::UnknownTable("test.u".into()).to_string()));
    }
}
