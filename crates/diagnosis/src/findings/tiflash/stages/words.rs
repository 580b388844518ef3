//! The stages in words. These texts are short, and the lab downloads them.

use sim::StoreId;
use text::{Lang, text};

use super::{
    ReplicaStage, ReplicaStages, StageCause, StageCount, StageState, StageStatus, StoreAbsence,
};
use crate::facts::repairs_off::RepairsOff;
use crate::words::{capitalize, sentence};

/// Names stores as the reader knows them: by their cards in the lab, and by address in a report.
pub type StoreNames<'a> = &'a dyn Fn(&[StoreId]) -> String;

/// The five stages as a panel or a report lists them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageList {
    /// The heading, which names the tables.
    pub title: String,
    pub rows: Vec<StageRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageRow {
    pub title: &'static str,
    pub state: StageState,
    pub state_text: &'static str,
    pub count: Option<String>,
    /// The cause as a sentence.
    pub cause: Option<String>,
}

impl StageList {
    pub fn new(stages: &ReplicaStages, tables: &str, names: StoreNames, lang: Lang) -> StageList {
        let row = |status: &StageStatus| StageRow {
            title: status.stage.title(lang),
            state: status.state,
            state_text: status.state.text(lang),
            count: status.count.map(|count| count.text(lang)),
            cause: status
                .cause_clause(names, lang)
                .map(|clause| sentence(&capitalize(&clause, lang), lang)),
        };
        StageList {
            title: text!(lang, "stages-title", tables),
            rows: stages.statuses.iter().map(row).collect(),
        }
    }
}

impl ReplicaStage {
    pub fn title(self, lang: Lang) -> &'static str {
        lang.text(match self {
            ReplicaStage::Request => "stage-request",
            ReplicaStage::Rule => "stage-rule",
            ReplicaStage::Learners => "stage-learners",
            ReplicaStage::Data => "stage-data",
            ReplicaStage::Available => "stage-available",
        })
    }
}

impl StageState {
    fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            StageState::Done => "stage-state-done",
            StageState::UnderWay => "stage-state-under-way",
            StageState::Stuck => "stage-state-stuck",
            StageState::Waiting => "stage-state-waiting",
            StageState::Unknown => "stage-state-unknown",
        })
    }
}

impl StageCount {
    fn text(self, lang: Lang) -> String {
        match self {
            StageCount::Replicas(count) => count.to_string(),
            StageCount::Regions { done, total } => text!(lang, "stage-regions", done, total),
            StageCount::Progress(progress_bp) => format!("{}%", progress_bp / 100),
        }
    }
}

impl StageStatus {
    /// Says that the replicas of `tables` are at this stage, or stuck there.
    pub fn position_text(&self, tables: &str, lang: Lang) -> String {
        let number = self.stage.number();
        let title = self.stage.title(lang);
        if self.state == StageState::Stuck {
            text!(lang, "stage-stuck-at", tables, number, title)
        } else {
            text!(lang, "stage-reached", tables, number, title)
        }
    }

    /// The same, followed by the cause if there is one.
    pub fn text(&self, tables: &str, names: StoreNames, lang: Lang) -> String {
        let position = self.position_text(tables, lang);
        match self.cause_clause(names, lang) {
            Some(cause) => text!(lang, "stage-because", position, cause),
            None => position,
        }
    }

    /// The cause in a few words, without a capital letter or a full stop.
    pub fn cause_clause(&self, names: StoreNames, lang: Lang) -> Option<String> {
        Some(match self.cause.as_ref()? {
            StageCause::ChangeHeld => text!(lang, "stage-held-by-check"),
            StageCause::RulesOff => text!(lang, "stage-held-by-rules-off"),
            StageCause::NoRule => text!(lang, "stage-held-by-no-rule"),
            StageCause::RuleOverridden => text!(lang, "stage-held-by-overridden"),
            StageCause::RuleAsksForFewer => text!(lang, "stage-held-by-fewer"),
            StageCause::PdSilent => text!(lang, "stage-held-by-pd-silent"),
            StageCause::RecoveryRuns => text!(lang, "stage-held-by-recovery"),
            StageCause::Setting(setting) => setting.clause(lang).to_owned(),
            StageCause::StoresAbsent(absence, ids) => absence.clause(&names(ids), ids.len(), lang),
            StageCause::TooFewStores(count) => text!(lang, "stage-held-by-few-stores", count),
            StageCause::LowSpace(ids) => {
                text!(lang, "stage-held-by-low-space", stores = names(ids), count = ids.len())
            }
            StageCause::LabelsDoNotFit => text!(lang, "stage-held-by-labels"),
            StageCause::NoMajority => text!(lang, "stage-held-by-no-majority"),
            StageCause::EarlierMove => text!(lang, "stage-held-by-earlier-move"),
            StageCause::DeadLearners(ids) => {
                text!(lang, "stage-held-by-dead", stores = names(ids), count = ids.len())
            }
            StageCause::CutOff(ids) => {
                text!(lang, "stage-held-by-cut-off", stores = names(ids), count = ids.len())
            }
            StageCause::MessagesDropped(ids) => {
                text!(lang, "stage-held-by-dropped", stores = names(ids))
            }
            StageCause::NoProgress if self.stage == ReplicaStage::Data => {
                text!(lang, "stage-held-by-no-data")
            }
            StageCause::NoProgress => text!(lang, "stage-held-by-no-progress"),
            StageCause::DdlJobWaits => text!(lang, "stage-held-by-ddl"),
        })
    }
}

impl StoreAbsence {
    fn clause(self, stores: &str, count: usize, lang: Lang) -> String {
        match self {
            StoreAbsence::Stopped => text!(lang, "stage-held-by-stopped", stores, count),
            StoreAbsence::Frozen => text!(lang, "stage-held-by-frozen", stores, count),
            StoreAbsence::NotApplying => text!(lang, "stage-held-by-not-applying", stores, count),
            StoreAbsence::CutFromPd => text!(lang, "stage-held-by-cut-from-pd", stores, count),
            StoreAbsence::Silent => text!(lang, "stage-held-by-silent", stores, count),
        }
    }
}

impl RepairsOff {
    /// The setting in a few words, without a capital letter or a full stop.
    pub fn clause(self, lang: Lang) -> &'static str {
        lang.text(match self {
            RepairsOff::Halted => "stage-held-by-halted",
            RepairsOff::LimitZero => "stage-held-by-limit-zero",
        })
    }
}
