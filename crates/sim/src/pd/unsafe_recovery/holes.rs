//! Ranges that no region covers any more, and the empty regions that fill them.

use std::sync::Arc;

use super::error::RecoveryError;
use super::plan::Planner;
use super::survey::Survey;
use crate::base::ids::{PeerId, RegionId, StoreId};
use crate::base::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use crate::base::release::{PlanResend, TiflashReports};
use crate::base::store::Engine;
use crate::pd::stores::IdAllocator;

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
    /// Fills every hole with a region of one voter, so that all keys can be written again. What
    /// was there is lost. PD: `generateCreateEmptyRegionPlan`.
    pub(super) fn create_empty_regions(
        &mut self,
        ids: &mut IdAllocator,
    ) -> Result<bool, RecoveryError> {
        if self.survey.newest().next().is_none() && self.sees_only_tikv() {
            return Ok(false);
        }
        let mut created = Vec::new();
        for hole in holes(self.survey) {
            let store = self.store_for(&hole)?;
            created.push(empty_region(hole, store, ids));
        }
        let overlap = self.paranoid.then(|| {
            // The check that came with the options finds more.
            self.knobs.decide(|release| find_overlap(self.survey, &created, release))
        });
        if let Some((peer, empty)) = overlap.flatten() {
            return Err(RecoveryError::PeerInEmptyRange { peer, empty });
        }
        let found = !created.is_empty();
        // The empty region at the very end was missing from the list that `show` prints.
        for region in created {
            self.draft.affected.record(&region);
            if !(region.end.is_empty() && self.knobs.is(PlanResend::After40s)) {
                self.draft.created.push(region.id);
            }
            self.plan_of(region.peers[0].store).creates.push(region);
        }
        Ok(found)
    }

    /// Before it looked at TiFlash, PD took a cluster without any reported region for one that has
    /// nothing to recover (pd#5044).
    fn sees_only_tikv(&self) -> bool {
        match self.knobs.read() {
            TiflashReports::Skipped => true,
            TiflashReports::Collected => false,
        }
    }

    /// The neighbour's store, or else the first alive TiKV store (PD takes any). Up to 8.5.6, PD
    /// did not look whether the store of the last region was TiFlash, unless it had just replaced
    /// it for a hole on the region's other side.
    fn store_for(&self, hole: &Hole) -> Result<StoreId, RecoveryError> {
        let is_tikv = |store: &StoreId| self.engine(*store) == Some(Engine::TiKv);
        let is_checked = match self.knobs.read() {
            PlanResend::After40s => !hole.end.is_empty() || hole.follows_hole,
            PlanResend::After60s => true,
        };
        let suits = |store: &StoreId| !is_checked || is_tikv(store);
        let any = || self.lost.alive.iter().copied().find(is_tikv);
        hole.neighbour.filter(suits).or_else(any).ok_or(RecoveryError::NoStoreForEmptyRegion)
    }
}

/// The ranges that none of the newest regions covers, in order.
fn holes(survey: &Survey<'_>) -> Vec<Hole> {
    let mut holes = Vec::new();
    let mut covered = Key::default();
    let mut last = None;
    let mut follows_hole = false;
    for item in survey.newest() {
        let Region { start, end, .. } = item.region();
        let neighbour = Some(item.store);
        let is_hole = *start != covered;
        if is_hole {
            holes.push(Hole { start: covered, end: start.clone(), neighbour, follows_hole });
        }
        covered = end.clone();
        last = neighbour;
        follows_hole = is_hole;
    }
    if last.is_none() || !covered.is_empty() {
        holes.push(Hole { start: covered, end: Key::default(), neighbour: last, follows_hole });
    }
    holes
}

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

/// A reported peer that holds keys where an empty region is to be: PD's paranoid check. Such keys
/// would be covered twice.
fn find_overlap(
    survey: &Survey<'_>,
    created: &[Region],
    release: PlanResend,
) -> Option<(Arc<Region>, Region)> {
    survey.regions().flatten().filter(|item| item.is_initialized()).find_map(|item| {
        let peer = item.region();
        let empty = overlapping(created, peer).find(|empty| !overlooks(release, peer, empty))?;
        Some((item.report.region.clone(), empty.clone()))
    })
}

/// Up to 8.5.6, PD did not look for peers in the range after the last region, and it overlooked one
/// that goes beyond the range on both sides (pd#10639).
fn overlooks(release: PlanResend, peer: &Region, empty: &Region) -> bool {
    let ends_later = || peer.end.is_empty() || empty.end < peer.end;
    match release {
        PlanResend::After40s => empty.end.is_empty() || peer.start < empty.start && ends_later(),
        PlanResend::After60s => false,
    }
}

/// Those of some disjoint regions in ascending order that share a key with `region`.
fn overlapping<'a>(
    ascending: &'a [Region],
    region: &'a Region,
) -> impl Iterator<Item = &'a Region> {
    let ends_before = |empty: &Region| !empty.end.is_empty() && empty.end <= region.start;
    let first = ascending.partition_point(ends_before);
    ascending[first..].iter().take_while(|empty| empty.overlaps(region))
}

#[cfg(test)]
mod tests;
