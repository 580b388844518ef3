//! The work that a healthy cluster does, too, and when it was last done on each Region.

use super::{EventKind, OperatorName};
use crate::base::ids::{Millis, RegionId};
use crate::base::sorted::SortedMap;

/// Work that a healthy cluster does, too. It is reported as a note, and not as a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoutineWork {
    Balancing,
    Splitting,
    Merging,
}

impl RoutineWork {
    /// `None` for an operator that repairs a Region, or changes its number of replicas.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only the listed operators are routine")]
    pub(crate) fn from_operator(name: OperatorName) -> Option<RoutineWork> {
        match name {
            OperatorName::BalanceLeader
            | OperatorName::BalanceRegion
            | OperatorName::MoveToBetterLocation
            | OperatorName::AdminMovePeer
            | OperatorName::AdminTransferLeader => Some(RoutineWork::Balancing),
            OperatorName::AdminSplitRegion | OperatorName::RuleSplitRegion => {
                Some(RoutineWork::Splitting)
            }
            OperatorName::AdminMergeRegion | OperatorName::MergeRegion => {
                Some(RoutineWork::Merging)
            }
            _ => None,
        }
    }
}

/// The routine work that has last ended on each Region, and when.
#[derive(Clone, Debug, Default)]
pub(crate) struct RoutineHistory {
    finished: SortedMap<RegionId, (RoutineWork, Millis)>,
}

impl RoutineHistory {
    pub(super) fn record_event(&mut self, at: Millis, kind: &EventKind) {
        if let EventKind::RegionSplit { region, new, .. } = kind {
            for part in new.iter().chain([region]) {
                self.finished.insert(part.id, (RoutineWork::Splitting, at));
            }
        } else if let EventKind::OperatorEnded { region, name, .. } = kind
            && let Some(work) = RoutineWork::from_operator(*name)
        {
            self.finished.insert(*region, (work, at));
        }
    }

    /// The work that has ended on a Region within `ms` before `now`.
    pub(crate) fn recent(&self, region: RegionId, now: Millis, ms: u64) -> Option<RoutineWork> {
        let (work, at) = *self.finished.get(&region)?;
        (now.since(at) < ms).then_some(work)
    }
}
