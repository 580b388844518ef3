//! `precheck`: the health check in words, and what to do about it.

use diagnosis::simulated::Advisor;
use diagnosis::words::{self, issue_words};
use serde::Serialize;
use sim::health::recovery::{Obstacle, Recovery};
use sim::health::{HealthIssue, Scope};
use sim::{Cluster, Refusal};
use text::{Lang, text};

use super::advice::{self, AdviceText};

/// How much happens in a copy of the cluster between two words of progress.
const SLICE_ITEMS: usize = 10_000;

/// What the health check of a table found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Precheck {
    pub table: String,
    /// Whether nothing speaks against changing its replicas now.
    pub healthy: bool,
    /// What does.
    pub findings: Vec<IssueText>,
    /// What to do about it: see [`Precheck::advise`].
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
    pub what: String,
    /// Deprecated: the table's advice as text. See docs/compatibility.md.
    pub mend: String,
}

/// `precheck tpcc.stock`: a line for each issue.
///
/// # Errors
/// TiDB's answer where there is no such table.
pub fn precheck(cluster: &Cluster, table: &str, lang: Lang) -> Result<String, String> {
    Precheck::of(cluster, table, lang).map(|found| found.text(lang))
}

impl Precheck {
    /// Checks a table.
    ///
    /// # Errors
    /// TiDB's answer where there is no such table.
    pub fn of(cluster: &Cluster, table: &str, lang: Lang) -> Result<Precheck, String> {
        let issues = cluster.health(table);
        let issues = issues.ok_or_else(|| Refusal::UnknownTable(table.to_owned()).to_string())?;
        let finding = |issue: &HealthIssue| IssueText {
            kind: kind(issue),
            region: issue.region().map(|region| region.0),
            store: issue.store().map(|store| store.0),
            what: issue_words(issue, lang),
            mend: String::new(),
        };
        let (healthy, table) = (issues.is_empty(), table.to_owned());
        let findings = issues.iter().map(finding).collect();
        let recovery =
            (!healthy).then(|| cluster.recovery_of_stopped()).filter(Recovery::is_needed);
        // PD stops hearing from a stopped store within 20 s, and the advice waits for that.
        let lasts =
            |it: &&Obstacle| !matches!(it, Obstacle::StillUp(_) | Obstacle::OfflineNamed(_));
        let obstacles = recovery.iter().flat_map(|recovery| &recovery.obstacles).filter(lasts);
        let withheld = obstacles.map(|obstacle| words::obstacle(obstacle, lang)).collect();
        Ok(Precheck { table, healthy, findings, advice: None, withheld })
    }

    /// Adds what to do, which is tried in copies of the cluster. That may take seconds: `goes_on`
    /// is called again and again meanwhile.
    pub fn advise(&mut self, cluster: &Cluster, mut goes_on: impl FnMut()) {
        let Some(table) = cluster.tidb().table(&self.table).filter(|_| !self.healthy) else {
            return;
        };
        let mut advisor = Advisor::new(cluster, Scope::Table(table.id));
        while advisor.work(SLICE_ITEMS) {
            goes_on();
        }
        let advice: Vec<AdviceText> = advisor.found().iter().map(AdviceText::of).collect();
        let mend = advice::text(&advice, Lang::En);
        self.findings.iter_mut().for_each(|finding| finding.mend.clone_from(&mend));
        self.advice = Some(advice);
    }

    /// The answer in lines.
    pub fn text(&self, lang: Lang) -> String {
        let (table, count) = (&self.table, self.findings.len());
        let mut answer = match count {
            0 => text!(lang, "precheck-healthy", table),
            _ => text!(lang, "precheck-unhealthy", table, count),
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

fn kind(issue: &HealthIssue) -> &'static str {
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
    fn a_lost_learner_is_reported_with_its_store_and_what_helps() {
        let cluster = test_clusters::learner_lost();
        let mut found = Precheck::of(&cluster, "test.t", Lang::En).expect("there is such a table");
        found.advise(&cluster, || {});
        let printed = found.text(Lang::En);
        let printed: Vec<&str> = printed.lines().collect();
        assert_eq!(
            printed[..3],
            [
                "test.t is not healthy: 2 findings",
                "  PD has not heard from store 4 for 722 s",
                "  Learner 24 of Region 20 on store 4: that store is Disconnected",
            ]
        );
        assert!(
            printed[3].starts_with("To fix it (tried in a copy of this cluster"),
            "{printed:?}"
        );
        assert_eq!(printed[4..6], ["  start store 4", "  wait until running 4"]);
        assert!(printed[6].starts_with("Only if the stores 4 can never return"), "{printed:?}");
    }

    #[test]
    fn an_unknown_table_is_refused() {
        let printed = precheck(&test_clusters::healthy(), "test.u", Lang::En);
        assert_eq!(printed, Err(Refusal::UnknownTable("test.u".into()).to_string()));
    }
}
