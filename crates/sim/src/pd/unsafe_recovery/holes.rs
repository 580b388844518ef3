//! The CreateEmptyRegion stage. A hole is a key range that no reported region covers any more; an
//! empty region fills it.

use std::sync::Arc;

use super::error::RecoveryError;
use super::plan::Planner;
use super::survey::Survey;
use crate::base::ids::{PeerId, RegionId, StoreId};
use crate::base::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use crate::base::release::{LastRegionListing, LastRegionStore, OverlapCheck};
use crate::base::store::Engine;
use crate::pd::records::stores::IdAllocator;

/// A range between two regions.
struct Hole {
    start: Key,
    end: Key,
    /// The store that reported the region to its right; at the very end, the one to its left.
    neighbour: Option<StoreId>,
    /// Whether only one region lies between the hole before this one and this one.
    follows_hole: bool,
}

impl Planner<'_> {
    /// Fills every hole with a region of one voter, so that all keys can be written again. The data
    /// there is lost. Returns whether there was a hole. PD: `generateCreateEmptyRegionPlan`.
    pub(super) fn create_empty_regions(
        &mut self,
        ids: &mut IdAllocator,
    ) -> Result<bool, RecoveryError> {
        let mut created = Vec::new();
        for hole in holes(self.survey) {
            let store = self.store_for(&hole)?;
            created.push(empty_region(hole, store, ids));
        }

        // Unless it is disabled, the paranoid check makes sure that no peer has keys in a hole.
        if self.paranoid
            && let Some((peer, empty)) =
                self.behaviors.decide(|check| find_overlap(self.survey, &created, check))
        {
            return Err(RecoveryError::PeerInEmptyRange { peer, empty });
        }

        let has_holes = !created.is_empty();
        for region in created {
            self.draft.affected.record(&region);
            let is_omitted = region.end.is_empty() && self.behaviors.is(LastRegionListing::Omitted);
            if !is_omitted {
                self.draft.created.push(region.id);
            }
            let only_voter = region.peers[0];
            self.plan_of(only_voter.store).creates.push(region);
        }
        Ok(has_holes)
    }

    /// Chooses the store for a hole's empty region: that of the neighbouring region if it is a
    /// TiKV, or else the first alive TiKV (PD takes any).
    fn store_for(&self, hole: &Hole) -> Result<StoreId, RecoveryError> {
        let is_tikv = |store: &StoreId| self.engine(*store) == Some(Engine::TiKv);
        // Older releases can choose a TiFlash neighbour for the hole at the end of the key space.
        // They check the engine there only if the last region has a hole before it, too.
        let may_skip_check = hole.end.is_empty() && !hole.follows_hole;
        let suits = |store: &StoreId| {
            is_tikv(store) || (may_skip_check && self.behaviors.is(LastRegionStore::AnyEngine))
        };
        let first_tikv = || self.recovery_stores.alive.iter().copied().find(is_tikv);
        hole.neighbour.filter(suits).or_else(first_tikv).ok_or(RecoveryError::NoStoreForEmptyRegion)
    }
}

/// The ranges that none of the newest regions covers, in order.
fn holes(survey: &Survey<'_>) -> Vec<Hole> {
    let mut holes = Vec::new();
    let mut covered_to = Key::default();
    let mut last_store = None;
    let mut follows_hole = false;
    for reported in survey.newest() {
        let Region { start, end, .. } = reported.region();
        let neighbour = Some(reported.store);
        let is_hole = *start != covered_to;
        if is_hole {
            holes.push(Hole { start: covered_to, end: start.clone(), neighbour, follows_hole });
        }
        covered_to = end.clone();
        last_store = neighbour;
        follows_hole = is_hole;
    }

    // A last hole reaches to the end of the key space, unless the last region does: its end key is
    // then empty. Without any region, the whole key space is one hole.
    if last_store.is_none() || !covered_to.is_empty() {
        holes.push(Hole {
            start: covered_to,
            end: Key::default(),
            neighbour: last_store,
            follows_hole,
        });
    }
    holes
}

/// A new region of one voter on `store`, with the smallest epoch, that covers the hole.
fn empty_region(hole: Hole, store: StoreId, ids: &mut IdAllocator) -> Region {
    let is_range = hole.end.is_empty() || hole.start < hole.end;
    assert!(is_range, "a hole from {} to {} holds no key", hole.start, hole.end);
    Region {
        id: RegionId(ids.allocate()),
        start: hole.start,
        end: hole.end,
        epoch: RegionEpoch { version: 1, conf_ver: 1 },
        peers: vec![Peer { id: PeerId(ids.allocate()), store, role: PeerRole::Voter }],
    }
}

/// PD's paranoid check: finds a reported peer with keys in a range that an empty region is to
/// cover. Returns the peer's region and the empty one.
fn find_overlap(
    survey: &Survey<'_>,
    created: &[Region],
    check: OverlapCheck,
) -> Option<(Arc<Region>, Region)> {
    survey.regions().flatten().filter(|reported| reported.is_initialized()).find_map(|reported| {
        let peer = reported.region();
        let empty = empty_regions_overlapping(created, peer)
            .find(|empty| !overlooks(check, peer, empty))?;
        Some((reported.report.region.clone(), empty.clone()))
    })
}

/// Whether the check misses this overlap. The partial one does not look for peers in the range
/// after the last region, and overlooks one that exceeds the range on both sides.
fn overlooks(check: OverlapCheck, peer: &Region, empty: &Region) -> bool {
    let ends_later = || peer.end.is_empty() || peer.end > empty.end;
    match check {
        OverlapCheck::Partial => empty.end.is_empty() || (peer.start < empty.start && ends_later()),
        OverlapCheck::Complete => false,
    }
}

/// Those of the `empty_regions`, which are sorted and disjoint, that overlap a peer's range.
/// PD: `emptyRegionIndex.findOverlap`.
fn empty_regions_overlapping<'a>(
    empty_regions: &'a [Region],
    peer: &'a Region,
) -> impl Iterator<Item = &'a Region> {
    // An empty end key is the end of the key space.
    let ends_before_peer = |empty: &Region| !empty.end.is_empty() && empty.end <= peer.start;
    let first = empty_regions.partition_point(ends_before_peer);
    empty_regions[first..].iter().take_while(|empty| empty.overlaps(peer))
}

#[cfg(test)]
mod tests;
