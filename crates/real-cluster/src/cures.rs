//! Identifies the cures (recommended repairs) of a report, and translates them into scenario lines.

use std::fmt;

use diagnosis::Report;
use diagnosis::cure::commands::{NEW_HOST, PlannedCommand};
use diagnosis::cure::deploy::Task;
use diagnosis::cure::play::Stage;
use diagnosis::findings::{CodeTraits, Cure};
use diagnosis::report::sheet::advice;
use sim::TableId;
use sim::health::Code;

use super::state::table_name;

/// Identifies a cure in a report. The ID is the same for a snapshot and its masked copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CureId {
    /// The cure with this index among the cures of the finding with this code.
    Of(Code, usize),
    /// Starting failed stores instead of a recovery: the cure with this index in
    /// [`advice::bring_back_cures`].
    Start(usize),
    /// The unsafe recovery.
    Recovery,
}

impl CureId {
    /// The IDs of all cures in a report.
    pub fn all(report: &Report<'_>) -> Vec<CureId> {
        let mut ids = Vec::new();
        for finding in report.findings.iter() {
            ids.extend((0..finding.cures.len()).map(|index| CureId::Of(finding.code, index)));
        }
        ids.extend((0..advice::starts(report).len()).map(CureId::Start));
        if advice::recovery(report).is_some() {
            ids.push(CureId::Recovery);
        }
        ids
    }

    /// Looks up this cure in a report.
    pub(super) fn cure(self, report: &Report<'_>) -> Option<Cure> {
        match self {
            CureId::Of(code, index) => report
                .findings
                .iter()
                .find(|finding| finding.code == code)?
                .cures
                .get(index)
                .cloned(),
            CureId::Start(index) => advice::starts(report).into_iter().nth(index),
            CureId::Recovery => advice::recovery(report),
        }
    }
}

impl fmt::Display for CureId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CureId::Of(code, index) => write!(f, "{}/{index}", code.name()),
            CureId::Start(index) => write!(f, "start/{index}"),
            CureId::Recovery => f.write_str("recovery"),
        }
    }
}

/// Whether the simulated run reproduces the fault that a cure repairs. A run lacks the stores'
/// in-memory state, network faults, and any cause that the files do not show.
pub(super) fn has_its_fault(report: &Report<'_>, id: CureId, cure: &Cure) -> bool {
    // Missing TiFlash replicas are reproduced only if the cause is too few TiFlash stores, which a
    // cure fixes by asking for fewer replicas or by adding a store.
    let fixes_store_shortage = |step: &PlannedCommand| {
        matches!(step, PlannedCommand::SetTiflashReplica { count, before, .. } if count < before)
            || matches!(step.task(), Some(Task::ScaleOut(..)))
    };
    match id {
        CureId::Start(_) | CureId::Recovery => true,
        CureId::Of(Code::TiflashMissing, _) => cure.steps.iter().any(fixes_store_shortage),
        CureId::Of(Code::EvictLeader, _) => {
            report.input.evicted.iter().any(|stores| !stores.is_empty())
        }
        CureId::Of(code, _) => CodeTraits::from_code(code).is_reproducible,
    }
}

/// The commands of a cure, with each wait as its `wait until`. `None` if a step cannot be
/// simulated, or if the cure only waits.
pub(super) fn lines(report: &Report<'_>, cure: &Cure) -> Option<Vec<String>> {
    if !cure.steps.iter().all(|step| is_reproduced(report, step)) {
        return None;
    }

    // A run has only the tables of the recovery plan, under generated names.
    let table = |id: TableId| {
        let is_in_run = report.plan.tables.binary_search_by_key(&id, |table| table.id).is_ok();
        is_in_run.then(|| table_name(id))
    };
    let translator = Stage { input: report.input, table: &table, host_prefix: NEW_HOST };
    let mut lines = Vec::new();
    for step in &cure.steps {
        lines.extend(translator.lines(step)?);
    }

    let has_command = lines.iter().any(|line| !line.starts_with("wait "));
    has_command.then_some(lines)
}

/// Whether the run has what a step acts on. It lacks the traces of earlier events, and the machines
/// of stores without a record.
fn is_reproduced(report: &Report<'_>, step: &PlannedCommand) -> bool {
    use PlannedCommand::{CheckMount, FindRegion, Forget, RemoveTombstones, ResignLeader, Save};
    match step.task() {
        Some(Task::Start(stores)) => stores.iter().all(|id| report.input.stores.contains_key(id)),
        Some(task) => matches!(task, Task::ScaleOut(..) | Task::ScaleOutPd | Task::Remove { .. }),
        None => !matches!(
            step,
            RemoveTombstones | ResignLeader | Forget { .. } | FindRegion(_) | Save(_) | CheckMount
        ),
    }
}
