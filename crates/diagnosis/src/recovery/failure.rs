//! Why an unsafe recovery has failed, by the error in PD's account of it, and what to check before
//! another attempt. PD: `unsafe_recovery_controller.go`.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::event::RecoveryStage;
use sim::sorted::StableSort;

use crate::RecoveryProgress;
use crate::cure::commands::PlannedCommand;
use crate::cure::note::{NoteValue, note};
use crate::findings::Cause;

/// A part of each error with which PD fails to make a plan, in lower case.
const PLANNING_ERRORS: [&str; 6] = [
    "can't select leader",
    "can't find available store",
    "find overlap peer",
    "unexpected commit merge state",
    "shouldn't be updated twice",
    "shouldn't be staler",
];

pub(crate) enum RecoveryFailure {
    /// It timed out, and these stores had not reported.
    Unreported(Vec<StoreId>),
    /// A store that the command named has sent a heartbeat.
    NamedStoreRan(StoreId),
    /// PD found no plan that fits the stores' reports.
    NoPlan,
}

impl RecoveryFailure {
    /// `None` unless the latest recovery has failed, and PD's account tells why.
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> Option<RecoveryFailure> {
        RecoveryFailure::from_progress(&RecoveryProgress::as_shown(snapshot)?)
    }

    pub(super) fn from_progress(progress: &RecoveryProgress) -> Option<RecoveryFailure> {
        if progress.stage != RecoveryStage::Failed {
            return None;
        }
        let error = progress.error.as_ref()?.to_ascii_lowercase();
        if let Some((_, id)) = error.split_once("heartbeat from failed store ") {
            return Some(RecoveryFailure::NamedStoreRan(StoreId(id.trim().parse().ok()?)));
        }
        if PLANNING_ERRORS.iter().any(|phrase| error.contains(phrase)) {
            return Some(RecoveryFailure::NoPlan);
        }

        // After any other error, PD may have failed before healthy stores had time to report.
        let mut stores = [&progress.unheard[..], &progress.busy].concat();
        if stores.is_empty() || !error.contains("timeout") {
            return None;
        }
        stores.stable_sort();
        Some(RecoveryFailure::Unreported(stores))
    }

    /// The stores at fault.
    pub(super) fn stores(self) -> Vec<StoreId> {
        match self {
            RecoveryFailure::Unreported(stores) => stores,
            RecoveryFailure::NamedStoreRan(store) => vec![store],
            RecoveryFailure::NoPlan => Vec::new(),
        }
    }

    pub(crate) fn cause(self) -> Cause {
        match self {
            RecoveryFailure::Unreported(stores) => Cause::RecoveryTimedOut(stores),
            RecoveryFailure::NamedStoreRan(store) => Cause::NamedStoreRan(store),
            RecoveryFailure::NoPlan => Cause::NoRecoveryPlan,
        }
    }
}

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
