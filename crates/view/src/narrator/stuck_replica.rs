//! Says at which stage a table's TiFlash replicas are held up, and why. The diagnosis has decided
//! both, and the view keeps its answer in [`ClusterView::replica_stages`].

use std::rc::Rc;

use diagnosis::facts::repairs_off::RepairsOff;
use diagnosis::findings::tiflash::stages::{
    ReplicaStage, ReplicaStages, StageCause, StageState, StageStatus,
};
use sim::event::RecoveryStage;
use sim::store::Engine;
use text::text;

use super::{Mechanism, Statement, Urgency};
use crate::judgement::{dead_learners, table_names};
use crate::state::cluster_view::TableView;
use crate::why::Question;
use crate::words::names::listed_stores;
use crate::{ClusterView, Lang};

/// A stage with a known cause, and the tables whose replicas are at it.
pub(super) struct HeldUpReplicas<'a> {
    view: &'a ClusterView,
    status: &'a StageStatus,
    cause: &'a StageCause,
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
        let tables = tables().filter(has_same_answer).collect();
        Some(HeldUpReplicas { view, status, cause: status.cause.as_ref()?, tables })
    }

    /// Like [`HeldUpReplicas::find`], but only if the replicas stay so until the user acts.
    pub(super) fn find_stuck(
        view: &'a ClusterView,
        wanted: &dyn Fn(&TableView) -> bool,
    ) -> Option<HeldUpReplicas<'a>> {
        HeldUpReplicas::find(view, wanted).filter(|found| found.status.state == StageState::Stuck)
    }

    /// The headline names the stage and its cause, and the sentence says why that matters.
    pub(super) fn statement(&self, lang: Lang) -> Statement {
        let names: Vec<Rc<str>> = self.tables.iter().map(|table| table.name.clone()).collect();
        let tables = table_names(&names, lang);
        let (sentence, mechanism) = self.explain(&tables, lang);
        let is_stuck = self.status.state == StageState::Stuck;
        Statement::outcome(self.clause(&tables, lang), sentence, mechanism)
            .with_urgency(if is_stuck { Urgency::Stuck } else { Urgency::UnderWay })
            .with_question(self.question())
    }

    fn clause(&self, tables: &str, lang: Lang) -> String {
        let cause = self.status.cause_clause(&|ids| listed_stores(self.view, ids, lang), lang);
        let cause = cause.unwrap_or_default();
        match self.status.stage {
            ReplicaStage::Request => text!(lang, "stuck-request", tables, cause),
            ReplicaStage::Rule => text!(lang, "stuck-rule", tables, cause),
            ReplicaStage::Learners => text!(lang, "stuck-learners", tables, cause),
            ReplicaStage::Data if matches!(self.cause, StageCause::DeadLearners(_)) => {
                text!(lang, "stuck-for-good", tables, cause, count = self.tables.len())
            }
            ReplicaStage::Data => text!(lang, "stuck-data", tables, cause),
            ReplicaStage::Available => text!(lang, "stuck-available", tables, cause),
        }
    }

    fn explain(&self, tables: &str, lang: Lang) -> (String, Mechanism) {
        use {ReplicaStage as Stage, StageCause as Cause};
        let names = |ids| listed_stores(self.view, ids, lang);
        let general = |sentence| (sentence, Mechanism::TiflashReplica);
        match (self.cause, self.status.stage) {
            (Cause::ChangeHeld, _) => general(text!(lang, "now-tiflash-held", table = tables)),
            (
                Cause::RulesOff | Cause::NoRule | Cause::RuleOverridden | Cause::RuleAsksForFewer,
                _,
            ) => (text!(lang, "stuck-rule-decides"), Mechanism::Rules),
            (Cause::PdSilent, _) => general(text!(lang, "stuck-needs-pd")),
            (Cause::RecoveryRuns, _) => general(text!(lang, "stuck-recovery")),
            (Cause::Setting(RepairsOff::Halted), _) => {
                (text!(lang, "episode-scheduling-halted"), Mechanism::Scheduling)
            }
            (Cause::Setting(RepairsOff::LimitZero), _) => {
                (text!(lang, "episode-replica-limit-zero"), Mechanism::Scheduling)
            }
            (Cause::StoresAbsent(_, ids), Stage::Available) => (
                text!(lang, "episode-progress-unanswered", store = names(&ids[..1])),
                Mechanism::Progress,
            ),
            (Cause::StoresAbsent(_, ids), Stage::Data) => (
                text!(lang, "episode-waits-for-down", store = names(&ids[..1])),
                Mechanism::Replacement,
            ),
            (Cause::StoresAbsent(..), _) => general(text!(lang, "stuck-needs-heartbeats")),
            (Cause::TooFewStores(_), _) if self.has_recovery_removed_learners() => {
                general(text!(lang, "now-learners-removed", table = tables))
            }
            (Cause::TooFewStores(_), _) => {
                general(text!(lang, "episode-needs-own-store", engine = Engine::TiFlash.name()))
            }
            (Cause::LowSpace(_), _) => general(text!(lang, "stuck-needs-room")),
            (Cause::LabelsDoNotFit, _) => (text!(lang, "stuck-needs-labels"), Mechanism::Rules),
            (Cause::NoMajority, _) => (text!(lang, "stuck-needs-leader"), Mechanism::Majority),
            (Cause::EarlierMove, _) => general(text!(lang, "stuck-one-operator")),
            (Cause::DeadLearners(ids), _) => (
                text!(lang, "now-learners-block", tables, store = names(ids)),
                Mechanism::DeadLearner,
            ),
            (Cause::CutOff(_), _) => (text!(lang, "stuck-needs-link"), Mechanism::CatchUp),
            (Cause::NoProgress, Stage::Data) => {
                (text!(lang, "stuck-needs-snapshot"), Mechanism::CatchUp)
            }
            (Cause::NoProgress | Cause::DdlJobWaits, Stage::Available) => {
                (text!(lang, "episode-progress-lags"), Mechanism::Progress)
            }
            (Cause::NoProgress | Cause::DdlJobWaits, _) => {
                (text!(lang, "stuck-pd-waits"), Mechanism::Scheduling)
            }
        }
    }

    /// The chain of causes begins at a dead learner if that is the cause, and else at the table.
    fn question(&self) -> Question {
        let table = self.tables[0].id;
        if let StageCause::DeadLearners(_) = self.cause
            && let Some((row, store)) =
                dead_learners(self.view).find(|(row, _)| row.table_id == Some(table))
        {
            return Question::Member(row.region, store);
        }
        Question::Table(table)
    }

    fn has_recovery_removed_learners(&self) -> bool {
        has_destroyed_learners(self.view) && dead_learners(self.view).next().is_none()
    }
}

/// Whether an unsafe recovery has finished, and had a stage that destroys TiFlash learners.
pub(super) fn has_destroyed_learners(view: &ClusterView) -> bool {
    let recovery = &view.pd.recovery;
    recovery.stage == RecoveryStage::Finished
        && recovery.stages.contains(&RecoveryStage::TombstoneTiFlashLearner)
}
