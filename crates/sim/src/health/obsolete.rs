//! Tells *obsolete* Regions from lost ones. In PD's list, both have their majority on Tombstones.
//! A lost Region still needs its unsafe recovery, as after the interrupted one of pd#6107. An
//! obsolete one is only PD's copy from before a recovery, and hides the recovered Region.
//! See `docs/findings/recovered-region-refused.md`.

use super::facts::{Facts, RegionFacts, StoreRecordState};
use super::log::LogMessage;
use super::quorum::has_majority;
use crate::base::ids::RegionId;
use crate::base::region::{Peer, PeerRole, Region};
use crate::base::sorted::SortedSet;
use crate::base::store::StoreStatus;
use crate::proto::event::RecoveryStage;

impl Facts<'_> {
    /// Whether PD's copy of a Region is either obsolete or lost.
    pub fn may_be_obsolete(&self, region: &Region) -> bool {
        let tombstone = StoreRecordState::Status(StoreStatus::Tombstone);
        // Only the leader that ran a recovery shows it, and that leader has cleared its cache.
        self.recovery.as_ref().is_none_or(|recovery| recovery.stage == RecoveryStage::Idle)
            && !has_majority(region, |peer| self.store_record(peer.store) != tombstone)
    }

    /// The Regions that the logs show to be obsolete.
    pub fn obsolete_regions(&self) -> SortedSet<RegionId> {
        if self.log_matches.is_none() {
            return SortedSet::new();
        }
        // The survivor has missed the split, so its log names only the half that kept the old ID.
        let mut obsolete = Vec::new();
        for halves in self.regions.chunk_by(may_be_halves) {
            let regions = halves.iter().map(|facts| facts.region);
            if self.may_be_obsolete(halves[0].region)
                && regions.clone().any(|region| self.is_logged_as_replaced(region))
            {
                obsolete.extend(regions.map(|region| region.id));
            }
        }
        obsolete.into_iter().collect()
    }

    /// Whether a recovery has demoted a voter that PD still lists, or PD has refused the result.
    fn is_logged_as_replaced(&self, region: &Region) -> bool {
        let id = region.id.to_string();
        self.log_matches.unwrap_or_default().iter().any(|lines| {
            let Some(store) = lines.demoted_store() else {
                return lines.message == LogMessage::HidesRecoveredRegion(region.id);
            };
            let is_after_files = lines.last_ms.zip(self.now_ms).is_some_and(|(at, now)| at > now);
            !is_after_files
                && region.peer_on(store).is_some_and(|peer| peer.role != PeerRole::Learner)
                && lines.details.binary_search(&id).is_ok()
        })
    }
}

/// Whether two Regions look like the halves of a split, which copies the stores and `conf_ver`.
fn may_be_halves(left: &RegionFacts<'_>, right: &RegionFacts<'_>) -> bool {
    let place = |peer: &Peer| (peer.store, peer.role);
    right.has_range
        && left.region.end == right.region.start
        && left.region.epoch.conf_ver == right.region.epoch.conf_ver
        && left.region.peers.iter().map(place).eq(right.region.peers.iter().map(place))
}
