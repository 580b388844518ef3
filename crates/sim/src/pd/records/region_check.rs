//! PD's region statistics: the lists of `pd-ctl region check …`, and the gauges of the same names.
//! PD: `pkg/statistics/region_collection.go:Observe`.

use super::region_tree::RegionInfo;
use crate::base::region::PeerRole;
use crate::base::store::StoreState;
use crate::pd::Pd;

/// A region of at most this size counts as empty, in MiB. PD: `EmptyRegionApproximateSize`.
const EMPTY_REGION_MIB: u64 = 1;

/// A condition by which PD lists regions, from what their leaders report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RegionCheck {
    /// It has fewer members than its rules ask for.
    MissPeer,
    /// It has more.
    ExtraPeer,
    /// Its leader reports a member as down.
    DownPeer,
    /// Its leader reports a member as pending.
    PendingPeer,
    /// A member's store is being drained. One on a Tombstone store is not listed here.
    OfflinePeer,
    /// A member is a learner.
    LearnerPeer,
    /// It holds 1 MiB or less.
    EmptyRegion,
}

impl RegionCheck {
    /// All of them, in the order in which PD exports their counts.
    pub const ALL: [RegionCheck; 7] = [
        RegionCheck::MissPeer,
        RegionCheck::ExtraPeer,
        RegionCheck::DownPeer,
        RegionCheck::PendingPeer,
        RegionCheck::OfflinePeer,
        RegionCheck::LearnerPeer,
        RegionCheck::EmptyRegion,
    ];

    /// pd-ctl's name for it, e.g. `miss-peer`.
    pub fn name(self) -> &'static str {
        match self {
            RegionCheck::MissPeer => "miss-peer",
            RegionCheck::ExtraPeer => "extra-peer",
            RegionCheck::DownPeer => "down-peer",
            RegionCheck::PendingPeer => "pending-peer",
            RegionCheck::OfflinePeer => "offline-peer",
            RegionCheck::LearnerPeer => "learner-peer",
            RegionCheck::EmptyRegion => "empty-region",
        }
    }

    /// The label `type` of the gauge `pd_regions_status`, e.g. `miss-peer-region-count`.
    pub fn metric(self) -> &'static str {
        match self {
            RegionCheck::MissPeer => "miss-peer-region-count",
            RegionCheck::ExtraPeer => "extra-peer-region-count",
            RegionCheck::DownPeer => "down-peer-region-count",
            RegionCheck::PendingPeer => "pending-peer-region-count",
            RegionCheck::OfflinePeer => "offline-peer-region-count",
            RegionCheck::LearnerPeer => "learner-peer-region-count",
            RegionCheck::EmptyRegion => "empty-region-count",
        }
    }
}

/// The gauge `pd_regions_status`: the number of Regions that each check lists.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RegionCounts([u64; RegionCheck::ALL.len()]);

impl RegionCounts {
    pub fn get(&self, check: RegionCheck) -> u64 {
        self.0[check as usize]
    }
}

impl Pd {
    /// The regions of its cache that a check lists, by ascending id.
    pub fn regions_with(&self, check: RegionCheck) -> impl Iterator<Item = &RegionInfo> {
        self.regions().filter(move |info| {
            self.wanted_members(info).is_some_and(|wanted| self.matches_check(info, wanted, check))
        })
    }

    /// The counts of all checks, in one pass over the cache.
    pub fn region_counts(&self) -> RegionCounts {
        let mut counts = RegionCounts::default();
        let has_offline = self.stores.values().any(|record| record.state == StoreState::Offline);
        for info in self.regions() {
            let Some(wanted) = self.wanted_members(info) else { continue };
            for check in RegionCheck::ALL {
                // The offline check is slow, as it looks up each member's store. Skip it if no
                // store is Offline.
                let may_match = has_offline || check != RegionCheck::OfflinePeer;
                counts.0[check as usize] +=
                    u64::from(may_match && self.matches_check(info, wanted, check));
            }
        }
        counts
    }

    /// The number of members that a region's rules ask for; `None` if the region is in no list. PD
    /// classifies a region when its heartbeat arrives, so it skips one without a leader. It also
    /// skips one that would have to be split before any rule applies.
    fn wanted_members(&self, info: &RegionInfo) -> Option<u64> {
        info.leader?;
        Some(self.rules.for_region(&info.region)?.iter().map(|rule| rule.count).sum())
    }

    /// Whether `check` lists a region whose rules ask for `wanted` members.
    fn matches_check(&self, info: &RegionInfo, wanted: u64, check: RegionCheck) -> bool {
        let members = &info.region.peers;
        match check {
            RegionCheck::MissPeer => (members.len() as u64) < wanted,
            RegionCheck::ExtraPeer => members.len() as u64 > wanted,
            RegionCheck::DownPeer => !info.down_peers.is_empty(),
            RegionCheck::PendingPeer => !info.pending_peers.is_empty(),
            RegionCheck::OfflinePeer => members.iter().any(|peer| {
                let record = self.stores.get(&peer.store);
                record.is_some_and(|record| record.state == StoreState::Offline)
            }),
            RegionCheck::LearnerPeer => members.iter().any(|peer| peer.role == PeerRole::Learner),
            RegionCheck::EmptyRegion => info.approximate_size_mib <= EMPTY_REGION_MIB,
        }
    }
}
