//! Decides what the headline says about the clusters on screen, from the stage that each has
//! reached. One action can end differently in two releases, and the visitor has come to see that.
//! Start at [`HeadlineKind::decide`]. `wording.rs` puts the decision into words.

use super::stage::{Progress, Stage, Writes};
use super::{Account, Urgency};

/// The kind of a headline. Clusters are given by their indexes among the narrated ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HeadlineKind {
    /// The stage that these clusters share. It names their releases, unless they are all.
    Stage(Vec<usize>),
    /// What was done, and that the incident is repaired in this cluster.
    Repaired(usize),
    /// What was done, and that only these clusters have the advantage.
    BetterOff(Advantage, Vec<usize>),
    /// What was done, and that writes fail in all clusters, though not in the same way.
    WritesFail,
    /// Only what was done. The stages differ, but no cluster is better off for good.
    Action,
}

/// In what a cluster is better off than another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Advantage {
    Writes,
    Queries,
    /// The action has reached its outcome there, and is stuck elsewhere.
    Outcome,
}

impl HeadlineKind {
    /// `worst` is the index of the account that is told if the clusters cannot be compared.
    pub(super) fn decide(accounts: &[Account<'_>], worst: usize) -> HeadlineKind {
        if let Some(index) = accounts.iter().position(Account::shows_repair) {
            return HeadlineKind::Repaired(index);
        }

        // Without an action, or with one that only some clusters have carried out, there are no
        // reactions to compare.
        let have_all_acted = accounts.iter().all(|account| account.action.is_some());
        let alike = indexes_where(accounts, |other| other.has_same_headline(&accounts[worst]));
        if !have_all_acted || alike.len() == accounts.len() {
            return HeadlineKind::Stage(alike);
        }

        for advantage in [Advantage::Writes, Advantage::Queries, Advantage::Outcome] {
            let better = indexes_where(accounts, |account| advantage.is_in(&account.stage));
            let worse = indexes_where(accounts, |account| advantage.is_lost_in(&account.stage));
            if !better.is_empty()
                && !worse.is_empty()
                && better.len() + worse.len() == accounts.len()
            {
                return HeadlineKind::BetterOff(advantage, better);
            }
        }
        if accounts.iter().all(|account| Advantage::Writes.is_lost_in(&account.stage)) {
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
                Advantage::Outcome => stage.progress == Progress::Done,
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
    /// Whether one headline tells both accounts. Equal stages can still differ in a detail that the
    /// headline names, such as the new leader.
    fn has_same_headline(&self, other: &Account<'_>) -> bool {
        self.statement.clause == other.statement.clause
    }

    /// Whether the incident's goals are met, and nothing on the screen contradicts that.
    fn shows_repair(&self) -> bool {
        self.cluster.has_met_goals
            && self.action.is_some()
            && self.stage.writes == Writes::Work
            && self.statement.urgency >= Urgency::UnderWay
    }
}

pub(super) fn indexes_where(
    accounts: &[Account<'_>],
    holds: impl Fn(&Account<'_>) -> bool,
) -> Vec<usize> {
    (0..accounts.len()).filter(|index| holds(&accounts[*index])).collect()
}
