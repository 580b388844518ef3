//! Says at which stage a table's TiFlash replicas are held up, and why. The diagnosis has decided
//! the stage, which the view keeps in [`ClusterView::replica_stages`]. The causes are those of the
//! table's explanation.

use std::rc::Rc;

use diagnosis::findings::tiflash::stages::{ReplicaStage, ReplicaStages, StageState, StageStatus};
use text::text;

use super::{Mechanism, Statement, Urgency, explained};
use crate::judgement::{Cause, StoreTrouble, dead_learners, stage_causes};
use crate::state::cluster_view::TableView;
use crate::why::Question;
use crate::words::names::table_names;
use crate::{ClusterView, Lang};

/// A stage with a known cause, and the tables whose replicas are at it.
pub(super) struct HeldUpReplicas<'a> {
    view: &'a ClusterView,
    status: &'a StageStatus,
    /// There is at least one.
    causes: Vec<Cause>,
    tables: Vec<&'a TableView>,
}

impl<'a> HeldUpReplicas<'a> {
    /// The first of the `wanted` tables whose replicas are held up, with the others that have the
    /// same answer. A stuck table comes before one whose cause will pass.
    pub(super) fn find(
        view: &'a ClusterView,
        wanted: &dyn Fn(&TableView) -> bool,
    ) -> Option<HeldUpReplicas<'a>> {
        let current = |table: &TableView| view.replica_stages_of(table.id)?.current();
        let tables = || view.tables.iter().filter(|table| wanted(table));
        let stuck = tables()
            .find_map(|table| view.replica_stages_of(table.id).and_then(ReplicaStages::stuck));
        let status =
            stuck.or_else(|| tables().filter_map(current).find(|status| status.cause.is_some()))?;

        let has_same_answer = |table: &&TableView| {
            current(table)
                .is_some_and(|other| other.stage == status.stage && other.cause == status.cause)
        };
        let tables: Vec<&TableView> = tables().filter(has_same_answer).collect();
        let causes = stage_causes(view, tables.first()?, status);
        Some(HeldUpReplicas { view, status, causes, tables })
    }

    /// Like [`HeldUpReplicas::find`], but only if the replicas stay so until the user acts.
    pub(super) fn find_stuck(
        view: &'a ClusterView,
        wanted: &dyn Fn(&TableView) -> bool,
    ) -> Option<HeldUpReplicas<'a>> {
        HeldUpReplicas::find(view, wanted).filter(|found| found.status.state == StageState::Stuck)
    }

    /// The headline names the stage and its gravest cause. The sentence names any others, and says
    /// why that matters.
    pub(super) fn statement(&self, lang: Lang) -> Statement {
        let (gravest, others) = self.causes.split_at(1);
        let (rule, mechanism) = match self.status.stage {
            ReplicaStage::Request => ("stuck-request-waits", Mechanism::TiflashReplica),
            ReplicaStage::Rule => ("stuck-rule-decides", Mechanism::Rules),
            ReplicaStage::Learners => ("stuck-needs-store", Mechanism::TiflashReplica),
            ReplicaStage::Data => ("stuck-needs-data", Mechanism::TiflashReplica),
            ReplicaStage::Available => ("stuck-needs-count", Mechanism::Progress),
        };
        let consequence =
            explained::effect(&gravest[0], lang).unwrap_or_else(|| lang.text(rule).to_owned());
        let sentence = explained::after_causes(others, &consequence, self.view, lang);
        let mechanism = Mechanism::for_cause(&gravest[0]).unwrap_or(mechanism);

        let is_stuck = self.status.state == StageState::Stuck;
        let words = |cause| self.clause(cause, lang);
        let clause = explained::headline_with_cause(&gravest[0], &words, self.view, lang);
        Statement::outcome(clause, sentence, mechanism)
            .with_urgency(if is_stuck { Urgency::Stuck } else { Urgency::UnderWay })
            .with_question(self.question())
    }

    fn clause(&self, cause: String, lang: Lang) -> String {
        let names: Vec<Rc<str>> = self.tables.iter().map(|table| table.name.clone()).collect();
        let tables = table_names(&names, lang);
        match self.status.stage {
            ReplicaStage::Request => text!(lang, "stuck-request", tables, cause),
            ReplicaStage::Rule => text!(lang, "stuck-rule", tables, cause),
            ReplicaStage::Learners => text!(lang, "stuck-learners", tables, cause),
            ReplicaStage::Data if self.has_dead_learners() => {
                text!(lang, "stuck-for-good", tables, cause, count = self.tables.len())
            }
            ReplicaStage::Data => text!(lang, "stuck-data", tables, cause),
            ReplicaStage::Available => text!(lang, "stuck-available", tables, cause),
        }
    }

    fn has_dead_learners(&self) -> bool {
        matches!(self.causes[0], Cause::Store(StoreTrouble::DeadLearners, _))
    }

    /// The chain of events begins at a dead learner if that is the cause, and else at the table.
    fn question(&self) -> Question {
        let table = self.tables[0].id;
        if self.has_dead_learners()
            && let Some((row, store)) =
                dead_learners(self.view).find(|(row, _)| row.table_id == Some(table))
        {
            return Question::Member(row.region, store);
        }
        Question::Table(table)
    }
}
