//! Takes the diagnosis's cures (the commands that repair a finding) in among the repairs.

use diagnosis::simulated::{CureAction, PlayableCure};
use sim::StoreId;
use sim::health::Code;

use super::Repair;
use crate::ClusterView;
use crate::state::cluster_view::PdMember;

impl Repair {
    /// `None` if the cure treats a fault that is over. The diagnosis knows only what PD knows,
    /// which lags behind.
    pub(in crate::judgement) fn from_cure(
        cure: &PlayableCure,
        view: &ClusterView,
    ) -> Option<Repair> {
        if is_for_freed_disks(cure, view) || starts_stores_in_vain(cure, view) {
            return None;
        }
        // The diagnosis would first try to start a member that is gone.
        if cure.code == Code::PdMemberDown && view.pd.members.iter().any(PdMember::is_lost) {
            return None;
        }
        // A scale-out needs host names, and the simulation can add stores without them. So only
        // add the stores of the first engine; the next diagnosis offers the rest of the cure.
        if let CureAction::AddStores(engine, labels) = &cure.action {
            return Some(Repair::AddStores(*engine, labels.clone()));
        }
        Some(Repair::Cure(cure.clone()))
    }
}

fn is_for_freed_disks(cure: &PlayableCure, view: &ClusterView) -> bool {
    let is_freed =
        |id: &StoreId| view.matrix.store(*id).is_some_and(|store| store.is_low_space_outdated);
    cure.code == Code::LowSpace && cure.stores.iter().all(is_freed)
}

/// Whether a cure starts a store that runs or has no data. A Tombstone may start: the cure can
/// erase its record first.
fn starts_stores_in_vain(cure: &PlayableCure, view: &ClusterView) -> bool {
    let mut stores = cure.starts.iter().filter_map(|id| view.matrix.store(*id));
    stores.any(|store| !store.is_stopped() || store.has_lost_disk || store.waits_for_pd())
}
