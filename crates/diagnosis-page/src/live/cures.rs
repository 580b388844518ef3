//! The cures of a report as lines of a scenario.

use std::fmt;

use diagnosis::Report;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::{Deployed, Task};
use diagnosis::cure::waits::Wait;
use diagnosis::findings::Cure;
use diagnosis::report::sheet::advice;
use sim::TableId;
use sim::diagnosis::Code;

use super::ids;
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
    /// Those of a report.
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
    const REPRODUCED: [Code; 11] = [
        Code::NoMajority,
        Code::DeadLearner,
        Code::DiskFull,
        Code::LowSpace,
        Code::FewReplicas,
        Code::StoreDown,
        Code::DeadPeer,
        Code::StoreOffline,
        Code::RuleUnmet,
        Code::SchedulingHalted,
        Code::LimitZero,
    ];
    let changes_the_count = |step: &PlannedCommand| {
        matches!(step, PlannedCommand::SetTiflashReplica { count, before, .. } if count < before)
            || matches!(step.task(), Some(Task::ScaleOut(..)))
    };
    match id {
        CureId::Start(_) | CureId::Recovery => true,
        CureId::Of(Code::TiflashMissing, _) => cure.steps.iter().any(changes_the_count),
        CureId::Of(Code::EvictLeader, _) => report.input.evicted.iter().any(|it| !it.is_empty()),
        CureId::Of(code, _) => REPRODUCED.contains(&code),
    }
}

/// The commands of a cure, with each wait as its `wait until`. `None` if a step cannot be
/// simulated, or if the cure only waits.
pub(super) fn lines(report: &Report<'_>, cure: &Cure) -> Option<Vec<String>> {
    let lines: Option<Vec<Vec<String>>> = cure.steps.iter().map(|it| of_step(report, it)).collect();
    Some(lines?.concat()).filter(|lines| lines.iter().any(|line| !line.starts_with("wait ")))
}

fn of_step(report: &Report<'_>, step: &PlannedCommand) -> Option<Vec<String>> {
    use PlannedCommand::{
        AddLearner, AutoDetect, Await, CancelDelete, CheckMount, CheckNetwork, CheckTable, Delete,
        DeleteTiflashRule, Deploy, DescribeStores, FindRegion, Forget, FreeDisk, PauseWrites,
        RemoveEvictLeader, RemoveFailedStores, RemovePeer, RemoveTiflashReplicas, RemoveTombstones,
        RepairOffline, ResignLeader, Save, Set, SetTiflashReplica, Show, ShowOperators,
    };
    let input = report.input;
    let set = |name: &str, count: u64| {
        let tables = tables_named(report, name).into_iter().map(table_name);
        tables.map(|table| format!("ALTER TABLE {table} SET TIFLASH REPLICA {count};")).collect()
    };
    Some(match step {
        // A store without a record has no machine in the run.
        Deploy(Deployed { task: Task::Start(stores), .. })
            if stores.iter().all(|id| input.stores.contains_key(id)) =>
        {
            vec![format!("start store {}", ids(stores))]
        }
        SetTiflashReplica { table, count, .. } => set(table, *count),
        RemoveTiflashReplicas(table) => set(table, 0),
        FreeDisk(stores) => stores.iter().map(|id| format!("fill disk of {id} to 0%")).collect(),
        Show(_) => vec![until("recovery finished"), step.command()],
        Deploy(Deployed { task: Task::ScaleOut(..), .. }) => {
            vec![step.command(), until("tiup finished")]
        }
        Await(wait) => conditions(report, wait)?.iter().map(|it| until(it)).collect(),
        // The simulation has no indexes to compare, and the run has no fault of the network.
        CheckTable(_) | CheckNetwork(_) => Vec::new(),
        CancelDelete { .. }
        | Delete(_)
        | ShowOperators
        | RemoveFailedStores(_)
        | AutoDetect
        | DescribeStores(_)
        | RemovePeer(..)
        | AddLearner(..)
        | Set(..)
        | RemoveEvictLeader(_) => {
            vec![step.command()]
        }
        // These undo what an earlier event has left, or are done outside the cluster.
        Deploy(_)
        | RepairOffline { .. }
        | FindRegion(_)
        | DeleteTiflashRule(_)
        | RemoveTombstones
        | ResignLeader
        | Forget { .. }
        | Save(_)
        | CheckMount
        | PauseWrites => {
            return None;
        }
    })
}

/// The conditions that end a wait.
fn conditions(report: &Report<'_>, wait: &Wait) -> Option<Vec<String>> {
    let is_in_run = |id: &&TableId| report.plan.tables.iter().any(|table| table.id == **id);
    Some(match wait {
        Wait::Up(stores) => vec![format!("running {}", ids(stores))],
        // The scale-out before it has waited for its stores.
        Wait::UpCount(_) => Vec::new(),
        Wait::Tombstone(store) => vec![format!("store {store} is Tombstone")],
        Wait::AllRegions => vec!["all regions led".to_owned()],
        Wait::NoLearners { tables, .. } => {
            let tables = tables.iter().filter(is_in_run);
            tables.map(|id| format!("no learners {}", table_name(*id))).collect()
        }
        Wait::TiflashReady(table) => {
            let tables = tables_named(report, &report.input.sql_name(*table)?).into_iter();
            tables.map(|id| format!("available {}", table_name(id))).collect()
        }
        Wait::NoRecovery => return None,
    })
}

fn until(condition: &str) -> String {
    format!("wait until {condition}")
}

/// The tables of the run that SQL calls by this name. Each partition is a table there.
fn tables_named(report: &Report<'_>, name: &str) -> Vec<TableId> {
    let tables = report.plan.tables.iter().map(|table| table.id);
    // Quoting every name of a large cluster for each step would take seconds.
    let may_be = |id: &TableId| {
        let own = report.input.database_and_name(*id);
        own.is_some_and(|(_, own)| own.contains('`') || name.contains(own))
    };
    tables.filter(may_be).filter(|id| report.input.sql_name(*id).as_deref() == Some(name)).collect()
}
