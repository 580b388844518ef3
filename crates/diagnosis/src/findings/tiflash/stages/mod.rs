//! Where are a table's TiFlash replicas stuck? They pass five *stages*, from TiDB's request to
//! TiDB's flag `AVAILABLE`. The narrator, *Why?*, `precheck` and `diagnose` all ask here.
//!
//! [`ReplicaStages`] is the answer. Start reading at `judge.rs`, which decides it from the facts of
//! a simulated or a real cluster. `from_files.rs` and [`crate::simulated::awaited_replicas`] add
//! what those facts lack, and `words.rs` has the texts.

mod causes;
pub(crate) mod from_files;
pub(crate) mod judge;
mod words;

use sim::ids::MINUTE;
use sim::{StoreId, TableId};

pub use self::words::{StageList, StageRow, StoreNames};
use crate::facts::repairs_off::RepairsOff;

/// A stage without a known cause is stuck once it has made no progress for this long.
pub(crate) const STALL_MS: u64 = 10 * MINUTE;

/// The five stages of the TiFlash replicas of one table, or of several with the same answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaStages {
    /// The IDs of the tables, and of their partitions.
    pub tables: Vec<TableId>,
    /// In the order of [`ReplicaStage`].
    pub statuses: [StageStatus; 5],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaStage {
    /// TiDB has recorded the table's replica count.
    Request,
    /// A placement rule in force covers the table's rows.
    Rule,
    /// Each Region lists enough learners.
    Learners,
    /// The learners follow their leaders.
    Data,
    /// `AVAILABLE` and `PROGRESS` are 1.
    Available,
}

/// How far one stage has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageStatus {
    pub stage: ReplicaStage,
    pub state: StageState,
    pub count: Option<StageCount>,
    /// A stuck stage always has a cause. One that is under way may have a cause that passes.
    pub cause: Option<StageCause>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageState {
    Done,
    UnderWay,
    Stuck,
    /// It has nothing to work on until an earlier stage goes on.
    Waiting,
    /// A file that would show it is missing.
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageCount {
    /// The number of replicas that the table asks for.
    Replicas(u64),
    /// Regions pass the stages independently.
    Regions { done: u64, total: u64 },
    /// TiDB's `PROGRESS`, from 0 to 10,000.
    Progress(u64),
}

/// Why a stage does not go on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StageCause {
    /// The health check of the release `proposed` holds the change back.
    ChangeHeld,
    /// `enable-placement-rules` is off.
    RulesOff,
    NoRule,
    RuleOverridden,
    /// Somebody has changed the count in TiDB's rule.
    RuleAsksForFewer,
    PdSilent,
    RecoveryRuns,
    Setting(RepairsOff),
    /// The stage needs these TiFlash stores.
    StoresAbsent(StoreAbsence, Vec<StoreId>),
    /// Only so many TiFlash stores are in service.
    TooFewStores(u64),
    LowSpace(Vec<StoreId>),
    /// The labels of the free stores do not fit the rule.
    LabelsDoNotFit,
    /// A Region that has not passed the stage has no majority, and so no leader.
    NoMajority,
    /// PD first moves the Region's peer off an Offline store (pd#10924).
    EarlierMove,
    /// These stores have destroyed learners that their Regions still list.
    DeadLearners(Vec<StoreId>),
    /// The leaders' messages do not reach these stores.
    CutOff(Vec<StoreId>),
    /// The links to these stores are not cut, but drop the log entries or the snapshots. Only the
    /// simulation knows of this.
    MessagesDropped(Vec<StoreId>),
    /// No cause is known, and nothing has advanced for ten minutes.
    NoProgress,
    /// `PROGRESS` is 1, and the DDL job that sets `AVAILABLE` has not finished for ten minutes.
    /// TiDB: `ddl_tiflash_api.go:refreshTiFlashTicker`.
    DdlJobWaits,
}

/// The way in which a store fails to do its part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreAbsence {
    Stopped,
    Frozen,
    /// It applies no log entries. Only the simulation knows of this.
    NotApplying,
    CutFromPd,
    /// It does not report to PD. Files show no more than that.
    Silent,
}

impl ReplicaStages {
    pub fn status(&self, stage: ReplicaStage) -> &StageStatus {
        &self.statuses[stage as usize]
    }

    /// The first stuck stage, which is the answer to "Why is the replica not available?".
    pub fn stuck(&self) -> Option<&StageStatus> {
        self.first_in(StageState::Stuck)
    }

    /// The first stuck stage, or else the first that is under way.
    pub fn current(&self) -> Option<&StageStatus> {
        self.stuck().or_else(|| self.first_in(StageState::UnderWay))
    }

    /// Whether the replicas are being built, and nothing is known to be in their way.
    pub fn is_advancing(&self) -> bool {
        self.current().is_some_and(|status| status.cause.is_none())
    }

    /// Whether every Region has its learners with their data, so that only TiDB's part is left.
    pub fn has_pd_finished(&self) -> bool {
        self.status(ReplicaStage::Data).state == StageState::Done
            && self.stuck().is_none_or(|status| status.stage == ReplicaStage::Available)
    }

    /// Joins the tables that have the same answer. Their Regions are added up, and the lowest
    /// `PROGRESS` stands for all.
    pub fn join_alike<'a>(tables: impl Iterator<Item = &'a ReplicaStages>) -> Vec<ReplicaStages> {
        let mut groups: Vec<ReplicaStages> = Vec::new();
        for table in tables {
            match groups.iter_mut().find(|group| group.is_alike(table)) {
                Some(group) => group.add(table),
                None => groups.push(table.clone()),
            }
        }
        groups
    }

    fn first_in(&self, state: StageState) -> Option<&StageStatus> {
        self.statuses.iter().find(|status| status.state == state)
    }

    fn is_alike(&self, other: &ReplicaStages) -> bool {
        let mut pairs = self.statuses.iter().zip(&other.statuses);
        self.status(ReplicaStage::Request) == other.status(ReplicaStage::Request)
            && pairs.all(|(own, other)| own.state == other.state && own.cause == other.cause)
    }

    fn add(&mut self, other: &ReplicaStages) {
        use StageCount::{Progress, Regions};
        self.tables.extend(&other.tables);
        for (own, other) in self.statuses.iter_mut().zip(&other.statuses) {
            if let (Some(Regions { done, total }), Some(Regions { done: more, total: of })) =
                (&mut own.count, other.count)
            {
                *done += more;
                *total += of;
            } else if let (Some(Progress(lowest)), Some(Progress(progress))) =
                (&mut own.count, other.count)
            {
                *lowest = progress.min(*lowest);
            }
        }
    }
}

impl ReplicaStage {
    /// Its place among the five, from 1.
    pub fn number(self) -> usize {
        self as usize + 1
    }

    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            ReplicaStage::Request => "request",
            ReplicaStage::Rule => "rule",
            ReplicaStage::Learners => "learners",
            ReplicaStage::Data => "data",
            ReplicaStage::Available => "available",
        }
    }
}

impl StageState {
    /// The name in JSON and in HTML.
    pub fn name(self) -> &'static str {
        match self {
            StageState::Done => "done",
            StageState::UnderWay => "under-way",
            StageState::Stuck => "stuck",
            StageState::Waiting => "waiting",
            StageState::Unknown => "unknown",
        }
    }
}
