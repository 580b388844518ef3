//! Steps to take before a failed unsafe recovery is repeated. They examine the stores that made it
//! fail.

use cluster_snapshot::Snapshot;
use sim::StoreId;

use crate::cure::commands::PlannedCommand;
use crate::cure::note::{NoteValue, note};
use crate::facts::recovery_failure::RecoveryFailure;

/// The step that examines the stores which blocked the last recovery, if the next one needs their
/// reports too, because they are not among those that it `gives_up`.
pub(crate) fn check_blockers_step(
    snapshot: &Snapshot,
    gives_up: &[StoreId],
) -> Option<PlannedCommand> {
    let RecoveryFailure::Unreported(mut stores) = RecoveryFailure::from_snapshot(snapshot)? else {
        return None;
    };
    stores.retain(|store| !gives_up.contains(store));
    check_reports_step(&stores)
}

/// The step that finds out why `stores` send no report to a recovery; `None` without any.
pub(crate) fn check_reports_step(stores: &[StoreId]) -> Option<PlannedCommand> {
    if stores.is_empty() {
        return None;
    }
    let stores = NoteValue::short_list(stores);
    Some(PlannedCommand::by_hand(note!("step-check-unreported", stores)))
}
