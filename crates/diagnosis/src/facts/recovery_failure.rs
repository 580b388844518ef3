//! Why an unsafe recovery has failed, by the error in PD's account of it.
//! PD: `unsafe_recovery_controller.go`.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::event::RecoveryStage;
use sim::sorted::StableSort;

use super::recovery_account::RecoveryAccount;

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
        RecoveryFailure::from_account(&RecoveryAccount::from_snapshot(snapshot)?)
    }

    pub(crate) fn from_account(account: &RecoveryAccount) -> Option<RecoveryFailure> {
        if account.stage != RecoveryStage::Failed {
            return None;
        }
        let error = account.error.as_ref()?.to_ascii_lowercase();
        if let Some((_, id)) = error.split_once("heartbeat from failed store ") {
            return Some(RecoveryFailure::NamedStoreRan(StoreId(id.trim().parse().ok()?)));
        }
        if PLANNING_ERRORS.iter().any(|phrase| error.contains(phrase)) {
            return Some(RecoveryFailure::NoPlan);
        }

        // After any other error, PD may have failed before healthy stores had time to report.
        let mut stores = [&account.unheard[..], &account.busy].concat();
        if stores.is_empty() || !error.contains("timeout") {
            return None;
        }
        stores.stable_sort();
        Some(RecoveryFailure::Unreported(stores))
    }

    /// The stores at fault.
    pub(crate) fn stores(self) -> Vec<StoreId> {
        match self {
            RecoveryFailure::Unreported(stores) => stores,
            RecoveryFailure::NamedStoreRan(store) => vec![store],
            RecoveryFailure::NoPlan => Vec::new(),
        }
    }
}
