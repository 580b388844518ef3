//! Identifies the cures (recommended repairs) of a report, and translates them into scenario lines.

use std::fmt;

use cluster_snapshot::NEW_HOST;
use diagnosis::Report;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::play::{StepTranslator, Translation};
use diagnosis::cure::safeguards::Cure;
use diagnosis::findings::CodeTraits;
use diagnosis::report::plan_report::advice;
use scenario::Request;
use sim::health::Code;
use sim::tiup::node_id;
use sim::{StoreId, TableId};

use crate::names::KeptNames;

/// Identifies a cure in a report. The ID is the same for a snapshot and its masked copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CureId {
    /// The cure with this index among the cures of the finding with this code.
    Finding(Code, usize),
    /// Starting failed stores instead of a recovery: the cure with this index in
    /// [`advice::bring_back_cures`].
    BringBack(usize),
    /// The unsafe recovery.
    Recovery,
}

impl CureId {
    /// The IDs of all cures in a report.
    pub fn all(report: &Report<'_>) -> Vec<CureId> {
        let mut ids = Vec::new();
        for finding in report.findings.iter() {
            ids.extend((0..finding.cures.len()).map(|index| CureId::Finding(finding.code, index)));
        }
        ids.extend((0..advice::bring_back_cures(report).len()).map(CureId::BringBack));
        if advice::recovery_cure(report).is_some() {
            ids.push(CureId::Recovery);
        }
        ids
    }

    /// Looks up this cure in a report.
    pub(super) fn cure(self, report: &Report<'_>) -> Option<Cure> {
        match self {
            CureId::Finding(code, index) => report
                .findings
                .iter()
                .find(|finding| finding.code == code)?
                .cures
                .get(index)
                .cloned(),
            CureId::BringBack(index) => advice::bring_back_cures(report).into_iter().nth(index),
            CureId::Recovery => advice::recovery_cure(report),
        }
    }
}

impl fmt::Display for CureId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CureId::Finding(code, index) => write!(f, "{}/{index}", code.name()),
            CureId::BringBack(index) => write!(f, "start/{index}"),
            CureId::Recovery => f.write_str("recovery"),
        }
    }
}

/// Whether the simulated run reproduces the fault that a cure repairs. A run lacks the stores'
/// in-memory state, network faults, and any cause that the files do not show.
pub(super) fn is_fault_reproduced(report: &Report<'_>, id: CureId, cure: &Cure) -> bool {
    // Missing TiFlash replicas are reproduced only if the cause is too few TiFlash stores, which a
    // cure fixes by asking for fewer replicas or by adding a store.
    let fixes_store_shortage = |step: &PlannedCommand| {
        matches!(step, PlannedCommand::SetTiflashReplica { count, before, .. } if count < before)
            || matches!(step.task(), Some(DeployTask::ScaleOut(..)))
    };
    match id {
        CureId::BringBack(_) | CureId::Recovery => true,
        CureId::Finding(Code::TiflashMissing, _) => cure.steps.iter().any(fixes_store_shortage),
        CureId::Finding(Code::EvictLeader, _) => {
            report.snapshot.evicted_stores.iter().any(|stores| !stores.is_empty())
        }
        CureId::Finding(code, _) => CodeTraits::from_code(code).is_reproducible,
    }
}

/// The commands of a cure, with each wait as its `wait until`. `None` if a step cannot be
/// simulated, or if the cure only waits.
pub(super) fn scenario_lines(
    report: &Report<'_>,
    cure: &Cure,
    names: &KeptNames,
) -> Option<Vec<String>> {
    if !cure.steps.iter().all(|step| is_step_reproducible(report, step)) {
        return None;
    }

    // A run has only the tables of the recovery plan.
    let table = |id: TableId| {
        let is_in_run = report.plan.tables.binary_search_by_key(&id, |table| table.id).is_ok();
        is_in_run.then(|| names.table(id))
    };
    // It has no compute nodes.
    let node = |id: StoreId| {
        let engine = report.snapshot.stores.get(&id).filter(|store| !store.is_compute)?.meta.engine;
        Some(node_id(engine, &names.address(id, engine)))
    };
    let translator = StepTranslator {
        snapshot: report.snapshot,
        simulated_table_name: &table,
        simulated_node: &node,
        host_prefix: NEW_HOST,
    };
    let mut requests = Vec::new();
    for step in &cure.steps {
        match translator.translate(step) {
            Ok(Translation::Requests(more)) => requests.extend(more),
            Ok(Translation::Skipped(_)) => {}
            // A cure with a step left out would show another outcome than the real one.
            Ok(Translation::Blocked(_)) | Err(_) => return None,
        }
    }

    let has_command = requests.iter().any(|request| matches!(request, Request::Command(_)));
    has_command.then(|| requests.iter().map(Request::to_string).collect())
}

/// Whether the run has what a step acts on. It lacks the machines of stores without a record.
fn is_step_reproducible(report: &Report<'_>, step: &PlannedCommand) -> bool {
    if let Some(DeployTask::Start(stores)) = step.task()
        && !stores.iter().all(|id| report.snapshot.stores.contains_key(id))
    {
        return false;
    }
    step.traits().is_reproducible
}
