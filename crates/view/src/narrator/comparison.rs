//! Decides what the headline says about the clusters on screen, from the stage that each has
//! reached. One action can end differently in two releases, and the visitor has come to see that.
//! Start at [`HeadlineKind::decide`]. `wording.rs` puts the decision into words.

use super::stage::{Progress, Stage, Writes, service};
use super::{Account, Urgency};

/// The kind of a headline. Clusters are given by their indexes among the narrated ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HeadlineKind {
    /// The stage of the cluster that is worst off. Not all have acted, so nothing is compared.
    Uncompared,
    /// The stage that all clusters have reached. They may differ in details, such as the leader.
    Alike,
    /// What was done, and that the incident is repaired in this cluster.
    Repaired(usize),
    /// What was done, and that only these clusters have the advantage.
    BetterOff(Advantage, Vec<usize>),
    /// What was done, and that writes fail in all clusters, though not in the same way.
    WritesFail,
    /// The action, and that queries on TiFlash fail in these clusters, as they already did in
    /// the others.
    QueriesFailToo(Vec<usize>),
    /// Only what was done. The stages differ, but no cluster is better off for good.
    Action,
}

/// In what a cluster is better off than another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Advantage {
    Writes,
    Queries,
    /// The action has reached its outcome there, and is stuck elsewhere. A decision of the release
    /// has to account for that.
    Outcome,
}

/// How a cluster has reacted to the last action, without the details that chance decides.
#[derive(PartialEq)]
struct Reaction {
    /// How well the action has gone. Faults that harm no service make no difference here.
    urgency: Urgency,
    do_writes_fail: bool,
    /// Whether queries on TiFlash work, if the action has changed that while writes work.
    changed_queries: Option<bool>,
}

impl Reaction {
    fn from_account(account: &Account<'_>) -> Reaction {
        let Account { cluster, stage, statement, .. } = account;
        let earlier = cluster.view_before_action.map(|view| service(view, cluster.open_region));
        let has_changed_queries = stage.writes == Writes::Work
            && matches!(earlier, Some((Writes::Work, before)) if before != stage.can_query);
        Reaction {
            urgency: statement.urgency.min(Urgency::Degraded),
            do_writes_fail: Advantage::Writes.is_lost_in(stage),
            changed_queries: if has_changed_queries { stage.can_query } else { None },
        }
    }
}

impl HeadlineKind {
    pub(super) fn decide(accounts: &[Account<'_>]) -> HeadlineKind {
        if let Some(index) = accounts.iter().position(Account::shows_repair) {
            return HeadlineKind::Repaired(index);
        }

        // Without an action, or with one that only some clusters have carried out, there are no
        // reactions to compare.
        if accounts.iter().any(|account| account.action.is_none()) {
            return HeadlineKind::Uncompared;
        }
        let reactions: Vec<Reaction> = accounts.iter().map(Reaction::from_account).collect();
        if reactions.iter().all(|reaction| *reaction == reactions[0]) {
            return HeadlineKind::Alike;
        }

        let broken = indexes_where(accounts, has_broken_queries);
        let do_queries_fail = accounts.iter().all(|other| other.stage.can_query == Some(false));
        if do_queries_fail && (1..accounts.len()).contains(&broken.len()) {
            return HeadlineKind::QueriesFailToo(broken);
        }

        for advantage in [Advantage::Writes, Advantage::Queries, Advantage::Outcome] {
            let better = indexes_where(accounts, |account| advantage.is_in(&account.stage));
            let worse = indexes_where(accounts, |account| advantage.is_lost_in(&account.stage));
            let has_reason = advantage != Advantage::Outcome
                || accounts.iter().any(|account| account.has_decided_otherwise(accounts));
            if has_reason
                && !better.is_empty()
                && !worse.is_empty()
                && better.len() + worse.len() == accounts.len()
            {
                return HeadlineKind::BetterOff(advantage, better);
            }
        }
        if do_writes_fail_everywhere(accounts) {
            return HeadlineKind::WritesFail;
        }
        HeadlineKind::Action
    }
}

impl Advantage {
    fn is_in(self, stage: &Stage) -> bool {
        stage.writes == Writes::Work
            && match self {
                Advantage::Writes => true,
                Advantage::Queries => stage.can_query == Some(true),
                // A cluster whose queries had nothing to lose is not better off for that.
                Advantage::Outcome => {
                    stage.progress == Progress::Done && stage.can_query != Some(false)
                }
            }
    }

    /// Whether a cluster lacks the advantage for good. Which cluster ends its election first is
    /// chance, and says nothing about the release.
    fn is_lost_in(self, stage: &Stage) -> bool {
        match self {
            Advantage::Writes => matches!(stage.writes, Writes::Fail(_)),
            Advantage::Queries => {
                stage.can_query == Some(false) && stage.progress != Progress::UnderWay
            }
            Advantage::Outcome => stage.progress == Progress::Stuck,
        }
    }
}

impl Account<'_> {
    /// Whether its release has done something since the action that another one would not have.
    fn has_decided_otherwise(&self, accounts: &[Account<'_>]) -> bool {
        let Some(action) = &self.action else { return false };
        self.cluster.view.decisions.iter().any(|decision| {
            decision.at >= action.at
                && accounts.iter().any(|other| decision.differs_in(&other.cluster.view.behaviors))
        })
    }

    /// Whether the incident's goals are met, and nothing on the screen contradicts that.
    pub(super) fn shows_repair(&self) -> bool {
        self.cluster.has_met_goals
            && self.cluster.symptom.is_none_or(|symptom| !symptom.is_harmful())
            && self.action.is_some()
            && self.stage.writes == Writes::Work
            && self.statement.urgency >= Urgency::UnderWay
    }
}

/// Whether the action has made queries fail. A replica that it has only just asked for has nothing
/// to lose, unless that replica is stuck.
fn has_broken_queries(account: &Account<'_>) -> bool {
    let cluster = account.cluster;
    let earlier = cluster.view_before_action.map(|view| service(view, cluster.open_region));
    let have_worked = matches!(earlier, Some((_, Some(true))));
    Reaction::from_account(account).changed_queries == Some(false)
        && (have_worked || account.stage.progress == Progress::Stuck)
}

pub(super) fn do_writes_fail_everywhere(accounts: &[Account<'_>]) -> bool {
    accounts.iter().all(|account| Advantage::Writes.is_lost_in(&account.stage))
}

pub(super) fn indexes_where(
    accounts: &[Account<'_>],
    holds: impl Fn(&Account<'_>) -> bool,
) -> Vec<usize> {
    (0..accounts.len()).filter(|index| holds(&accounts[*index])).collect()
}
