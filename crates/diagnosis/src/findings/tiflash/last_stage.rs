//! Explains tables for which PD has finished, and whose TiFlash replicas TiDB still does not call
//! available. The files cannot show why, so the advice only says where to look.
//!
//! One loop on TiDB's DDL owner polls all tables. It asks each TiFlash store at its status address,
//! stores `PROGRESS`, and then waits for a DDL job that sets `AVAILABLE`. So a job that waits for
//! one table also keeps the `PROGRESS` of the others from rising (tidb#64173).
//! TiDB: `ddl_tiflash_api.go:refreshTiFlashTicker`.

use sim::health::Code;
use sim::tidb::PROGRESS_FULL;

use super::stages::{ReplicaStage, ReplicaStages, StageCause, StageCount};
use crate::cure::commands::{NamedTable, PlannedCommand};
use crate::cure::note::note;
use crate::findings::outlook::Course;
use crate::findings::regions::replicas::wait_until_ready;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// Explains the `tables`, all of which have only their last stage left.
pub(super) fn explain(context: ExplainContext<'_>, tables: &[&ReplicaStages]) -> Explanation {
    // A silent store has a finding and a cure of its own.
    for table in tables {
        if let Some(StageCause::StoresAbsent(_, stores)) =
            &table.status(ReplicaStage::Available).cause
        {
            let cause = Cause::SilentStores(stores.clone());
            return Explanation::new(Prognosis::WithOthers).because([cause]);
        }
    }

    // Two samples show that TiDB's count is rising.
    if context.course(Code::TiflashMissing) == Some(Course::Advances) {
        let ids = tables.iter().flat_map(|table| table.tables.iter().copied());
        let named = NamedTable::from_ids(context.snapshot, ids);
        let waits = named.iter().filter_map(|table| wait_until_ready(context, table));
        return Explanation::new(Prognosis::ByItself).cured_by_waiting(waits);
    }

    let is_stuck = tables.iter().any(|table| table.stuck().is_some());
    let prognosis = if is_stuck { Prognosis::Stays } else { Prognosis::Usually };
    Explanation::new(prognosis).cured_by(look_steps(tables))
}

/// The steps that say where to look. There are none without tables. The TiDB server that answers a
/// query computes `PROGRESS` itself, so even a full one does not show that the DDL owner reaches
/// TiFlash. TiDB: `infosync/info.go:MustGetTiFlashProgress`.
pub(super) fn look_steps(tables: &[&ReplicaStages]) -> Vec<PlannedCommand> {
    let is_fully_counted = |table: &&ReplicaStages| {
        let count = table.status(ReplicaStage::Available).count;
        matches!(count, Some(StageCount::Progress(PROGRESS_FULL..)))
    };
    let read_tiflash = PlannedCommand::by_hand(note!("step-read-tiflash-status"));
    let read_ddl = PlannedCommand::by_hand(note!("step-read-ddl-jobs"));
    if tables.is_empty() {
        Vec::new()
    } else if tables.iter().any(is_fully_counted) {
        vec![read_ddl, read_tiflash]
    } else {
        vec![read_tiflash, read_ddl]
    }
}
