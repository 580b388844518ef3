//! The cures of a report as lines of a scenario.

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

/// One of the cures on the page. Masking a snapshot does not change it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CureId {
    /// The cure at this place among those of a finding.
    Of(Code, usize),
    /// The way around a recovery at this place in [`advice::starts`].
    Start(usize),
    /// The unsafe recovery.
    Recovery,
}

impl CureId {
    pub fn all(report: &Report<'_>) -> Vec<CureId> {
        let findings = report.findings.iter();
        let cures = findings.flat_map(|it| (0..it.cures.len()).map(|at| CureId::Of(it.code, at)));
        let starts = (0..advice::starts(report).len()).map(CureId::Start);
        cures.chain(starts).chain(advice::recovery(report).map(|_| CureId::Recovery)).collect()
    }

    pub(super) fn cure(self, report: &Report<'_>) -> Option<Cure> {
        match self {
            CureId::Of(code, at) => {
                report.findings.iter().find(|it| it.code == code)?.cures.get(at).cloned()
            }
            CureId::Start(at) => advice::starts(report).into_iter().nth(at),
            CureId::Recovery => advice::recovery(report),
        }
    }
}

impl fmt::Display for CureId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CureId::Of(code, at) => write!(f, "{}/{at}", code.name()),
            CureId::Start(at) => write!(f, "start/{at}"),
            CureId::Recovery => f.write_str("recovery"),
        }
    }
}

/// Whether the run has the fault that a cure is for. It lacks what stores keep in memory, faults of
/// the network, and the causes that files do not show.
pub(super) fn has_its_fault(report: &Report<'_>, id: CureId, cure: &Cure) -> bool {
    let changes_the_count = |step: &PlannedCommand| {
        matches!(step, PlannedCommand::SetTiflashReplica { count, before, .. } if count < before)
            || matches!(step.task(), Some(Task::ScaleOut(..)))
    };
    match id {
        CureId::Start(_) | CureId::Recovery => true,
        CureId::Of(Code::TiflashMissing, _) => cure.steps.iter().any(changes_the_count),
        CureId::Of(Code::EvictLeader, _) => report.input.evicted.iter().any(|it| !it.is_empty()),
        CureId::Of(code, _) => CodeTraits::from_code(code).is_reproducible,
    }
}

/// The commands of a cure, with each wait as its `wait until`. `None` if a step cannot be
/// simulated, or if the cure only waits.
pub(super) fn lines(report: &Report<'_>, cure: &Cure) -> Option<Vec<String>> {
    if !cure.steps.iter().all(|step| is_reproduced(report, step)) {
        return None;
    }
    let table = |id: TableId| {
        let place = report.plan.tables.binary_search_by_key(&id, |table| table.id);
        place.ok().map(|_| table_name(id))
    };
    let stage = Stage { input: report.input, table: &table, host_prefix: NEW_HOST };
    let lines: Option<Vec<Vec<String>>> = cure.steps.iter().map(|it| stage.lines(it)).collect();
    Some(lines?.concat()).filter(|lines| lines.iter().any(|line| !line.starts_with("wait ")))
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
