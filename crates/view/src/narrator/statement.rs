//! A [`Statement`]: the narrator's words about one cluster, as if it were alone on the screen.

use sim::StoreId;

use super::Mechanism;
use crate::why::Question;

pub(super) struct Statement {
    /// The headline, without a capital letter or a full stop.
    pub(super) clause: String,
    pub(super) sentence: String,
    /// The advice to the user, which follows the sentence.
    pub(super) advice: Option<String>,
    pub(super) mechanism: Option<Mechanism>,
    pub(super) question: Option<Question>,
    pub(super) urgency: Urgency,
    /// Whether `clause` says what was done. Below a headline that says so, it would be redundant.
    pub(super) repeats_action: bool,
    /// The outcome of the last action, if `clause` tells something more urgent in its place.
    pub(super) replaced_clause: Option<String>,
    /// The stores on which, as `clause` says, PD is adding or removing replicas.
    pub(super) changed_stores: Vec<StoreId>,
}

/// How urgent a statement is, with the most urgent first. *Why?* is about the cluster with the most
/// urgent one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Urgency {
    Hopeless,
    Recovering,
    NoMajority,
    Electing,
    Outage,
    /// Writes work, but something does not, and stays so until the user acts.
    Stuck,
    Lookups,
    DeadLearners,
    /// The cluster is working towards the outcome of an action.
    UnderWay,
    Degraded,
    Healthy,
}

impl Urgency {
    /// Whether the state passes by itself.
    pub(super) fn is_transient(self) -> bool {
        matches!(self, Urgency::Recovering | Urgency::Electing | Urgency::UnderWay)
    }
}

impl Statement {
    /// A stage that passes by itself.
    pub(super) fn under_way(clause: String, sentence: String, mechanism: Mechanism) -> Statement {
        Statement::outcome(clause, sentence, mechanism).with_urgency(Urgency::UnderWay)
    }

    /// The outcome of an action that has done its job, or has done no harm.
    pub(super) fn outcome(clause: String, sentence: String, mechanism: Mechanism) -> Statement {
        Statement { mechanism: Some(mechanism), ..Statement::unexplained(clause, sentence) }
    }

    /// An outcome that is not the wanted one, and stays until the user acts.
    pub(super) fn stuck(clause: String, sentence: String, mechanism: Mechanism) -> Statement {
        Statement::outcome(clause, sentence, mechanism).with_urgency(Urgency::Stuck)
    }

    /// An outcome that only says what has changed, because the run shows no cause for it.
    pub(super) fn unexplained(clause: String, sentence: String) -> Statement {
        Statement {
            clause,
            sentence,
            advice: None,
            mechanism: None,
            question: None,
            urgency: Urgency::Healthy,
            repeats_action: false,
            replaced_clause: None,
            changed_stores: Vec::new(),
        }
    }

    pub(super) fn with_question(self, question: Question) -> Statement {
        Statement { question: Some(question), ..self }
    }

    pub(super) fn with_urgency(self, urgency: Urgency) -> Statement {
        Statement { urgency, ..self }
    }

    pub(super) fn repeating_action(self) -> Statement {
        Statement { repeats_action: true, ..self }
    }
}
