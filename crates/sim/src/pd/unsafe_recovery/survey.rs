//! Combines the reports of all alive stores: the newest version of each region, arranged by range,
//! and the orphans, which are members that their alive store did not report.

use crate::base::sorted::{SortedMap, SortedSet, StableSort};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Bound;

use super::lost::RecoveryStores;
use crate::base::ids::{RegionId, StoreId};
use crate::base::region::{Key, Peer, Region};
use crate::proto::message::{PeerReport, StoreReport};

/// One peer's report and the store it came from.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct ReportedPeer<'a> {
    pub(super) store: StoreId,
    pub(super) report: &'a PeerReport,
}

impl<'a> ReportedPeer<'a> {
    /// The region as this peer knows it.
    pub(super) fn region(&self) -> &'a Region {
        &self.report.region
    }

    /// Whether the peer knows its members.
    pub(super) fn is_initialized(&self) -> bool {
        !self.region().peers.is_empty()
    }
}

/// The combined reports of one round. PD: `buildUpFromReports`.
#[derive(Debug)]
pub(super) struct Survey<'a> {
    /// Every report, by region; a region's by ascending store id.
    peers: BTreeMap<RegionId, Vec<ReportedPeer<'a>>>,
    newest: NewestTree<'a>,
    /// Members of a region's newest version on an alive store that reported no such region.
    orphans: SortedMap<RegionId, Vec<Peer>>,
}

impl<'a> Survey<'a> {
    /// Groups one round's reports by region, and finds the newest regions and their orphans.
    pub(super) fn from_reports(
        reports: &'a SortedMap<StoreId, StoreReport>,
        recovery_stores: &RecoveryStores,
    ) -> Survey<'a> {
        let mut peers: BTreeMap<RegionId, Vec<ReportedPeer<'a>>> = BTreeMap::new();
        for (store, store_report) in reports {
            for report in &store_report.peer_reports {
                let reported = ReportedPeer { store: *store, report };
                peers.entry(report.region.id).or_default().push(reported);
            }
        }

        // For each region, the report with the highest epoch counts.
        let mut newest: Vec<ReportedPeer<'a>> =
            peers.values().filter_map(|reports| latest(reports)).collect();

        // Only the regions that have orphans get an entry.
        let mut orphans = SortedMap::new();
        for reported in &newest {
            let region = reported.region();
            let region_orphans = orphans_of(region, &peers, recovery_stores);
            if !region_orphans.is_empty() {
                orphans.insert(region.id, region_orphans);
            }
        }

        // The tree rejects a region that overlaps one it already has. Inserting the highest epochs
        // first therefore keeps the newest of overlapping regions.
        newest.stable_sort_by_key(|reported| Reverse(reported.region().epoch));
        let mut tree = NewestTree::default();
        for reported in newest {
            tree.insert(reported);
        }
        Survey { peers, newest: tree, orphans }
    }

    /// The same reports, as if the newest versions were another survey's.
    #[cfg(test)]
    pub(super) fn with_newest_of(self, other: &Survey<'a>) -> Survey<'a> {
        Survey { newest: other.newest.clone(), ..self }
    }

    /// The newest version of each region, by ascending start key; none overlaps another.
    pub(super) fn newest(&self) -> impl Iterator<Item = ReportedPeer<'a>> + use<'_, 'a> {
        self.newest.by_start.values().copied()
    }

    /// Whether the region is among the newest: false if newer regions cover some of its keys.
    pub(super) fn is_newest(&self, region: RegionId) -> bool {
        self.newest.ids.contains(&region)
    }

    /// The reports of the region's peers, by ascending store id.
    pub(super) fn peers(&self, region: RegionId) -> &[ReportedPeer<'a>] {
        self.peers.get(&region).map_or(&[], Vec::as_slice)
    }

    /// Every region's reports, by ascending region id.
    pub(super) fn regions(&self) -> impl Iterator<Item = &[ReportedPeer<'a>]> {
        self.peers.values().map(Vec::as_slice)
    }

    /// Whether the member is orphaned: its store is alive and reported no such region, as happens
    /// after TombstoneTiFlashLearner. PD (pd#9554) compares ids and stores.
    pub(super) fn is_orphan(&self, region: RegionId, peer: &Peer) -> bool {
        self.orphans.get(&region).is_some_and(|orphans| {
            orphans.iter().any(|orphan| orphan.id == peer.id || orphan.store == peer.store)
        })
    }
}

/// The first report with the highest epoch; `None` if that peer does not know its members.
fn latest<'a>(peers: &[ReportedPeer<'a>]) -> Option<ReportedPeer<'a>> {
    let (mut latest, rest) = peers.split_first()?;
    for peer in rest {
        if peer.region().epoch > latest.region().epoch {
            latest = peer;
        }
    }
    latest.is_initialized().then_some(*latest)
}

/// The members of a region's newest version whose stores have not failed, and did not report it.
fn orphans_of(
    newest: &Region,
    peers: &BTreeMap<RegionId, Vec<ReportedPeer<'_>>>,
    recovery_stores: &RecoveryStores,
) -> Vec<Peer> {
    let is_reported =
        |peer: &Peer| peers[&newest.id].iter().any(|report| report.store == peer.store);
    newest
        .peers
        .iter()
        .filter(|peer| !recovery_stores.has_failed(peer) && !is_reported(peer))
        .copied()
        .collect()
}

/// Regions by range, none overlapping another. PD: `regionTree`.
#[derive(Clone, Debug, Default)]
struct NewestTree<'a> {
    by_start: SortedMap<&'a Key, ReportedPeer<'a>>,
    ids: SortedSet<RegionId>,
}

impl<'a> NewestTree<'a> {
    /// Adds a region unless it overlaps one in the tree, which is at least as new: regions are
    /// inserted in descending order of epoch.
    fn insert(&mut self, reported: ReportedPeer<'a>) {
        let region = reported.region();
        if let Some(newer) = self.overlapped_by(region) {
            assert!(
                region.epoch <= newer.epoch,
                "region {} is newer than region {} that came before it",
                region.id,
                newer.id
            );
            return;
        }
        assert!(self.ids.insert(region.id), "region {} is inserted twice", region.id);
        self.by_start.insert(&region.start, reported);
    }

    /// A region in the tree that overlaps this one. As those are disjoint, only the two neighbours
    /// of its start key have to be checked.
    fn overlapped_by(&self, region: &Region) -> Option<&'a Region> {
        let left = self.by_start.range::<Key, _>(..=&region.start).next_back();
        let right = self
            .by_start
            .range::<Key, _>((Bound::Excluded(&region.start), Bound::Unbounded))
            .next();
        [left, right]
            .into_iter()
            .flatten()
            .map(|(_, reported)| reported.region())
            .find(|other| other.overlaps(region))
    }
}
