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
    /// Whether a learner that a recovery has left on `store` can be behind a present cause. Of a
    /// stopped store, the causes do not say which of the bugs has left it.
    pub(crate) fn blames_left_learner(view: &ClusterView, store: StoreId) -> bool {
        Explanation::store_faults(view, store).iter().any(|cause| {
            matches!(
                cause,
                Cause::Store(T::DeadLearners | T::AwaitedLearner, _)
                    | Cause::Store(T::MachineLost | T::DiskLost | T::Removed | T::Stopped, _)
                    | Cause::LookupFails { .. }
            )
        })
    }
}
