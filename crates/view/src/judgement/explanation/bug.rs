//! Which bug of unsafe recovery is behind a cause? Both leave a dead learner on a Region's list.

use sim::{EventKind, StoreId};

use super::Explanation;
use super::cause::{Cause, StoreTrouble as T};
use crate::ClusterView;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecoveryBug {
    /// The recovery has destroyed the learner itself.
    KeptDestroyedLearner,
    /// The learner was on a failed store.
    KeptFailedLearner,
}

impl RecoveryBug {
    /// The bug that an event reports, and the store of the learner.
    pub fn from_event(event: &EventKind) -> Option<(RecoveryBug, StoreId)> {
        if let EventKind::OrphanIgnored { peer, .. } = event {
            return Some((RecoveryBug::KeptDestroyedLearner, peer.store));
        }
        let EventKind::LearnerSkipped { peer, .. } = event else { return None };
        Some((RecoveryBug::KeptFailedLearner, peer.store))
    }
}

impl Explanation {
    /// The bug among the present causes of a `store` on which a recovery has left a learner.
    pub(crate) fn recovery_bug(view: &ClusterView, store: StoreId) -> Option<RecoveryBug> {
        Explanation::store_faults(view, store).iter().find_map(|cause| {
            if matches!(cause, Cause::Store(T::DeadLearners, _)) {
                return Some(RecoveryBug::KeptDestroyedLearner);
            }
            let has_failed = matches!(
                cause,
                Cause::Store(T::MachineLost | T::DiskLost | T::Removed | T::Stopped, _)
                    | Cause::Store(T::AwaitedLearner, _)
                    | Cause::LookupFails { .. }
            );
            has_failed.then_some(RecoveryBug::KeptFailedLearner)
        })
    }
}
