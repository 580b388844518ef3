//! The queue of regions that PD has yet to check against their rules. The real PD patrols all
//! regions in an endless loop. A check can only come out differently after a change, so here only
//! the regions that a change concerns are visited; they are "dirty". A "waiting" region is checked
//! at a set time, and a "parked" one once `replica-schedule-limit` allows another operator. A
//! blockage is a reason why PD cannot repair a region.
//! PD: `checker/checker_controller.go`, `coordinator.go:PatrolRegions`.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::sorted::{SortedMap, SortedSet};

use super::checker::Blockage;
use crate::base::ids::{EventId, Millis, RegionId};

/// The delay from a change to the next patrol. PD: `patrol-region-interval`.
pub(in crate::pd) const PATROL_MS: u64 = 10;
/// How many regions one patrol visits. PD: `patrolScanRegionLimit`.
const PATROL_REGIONS: usize = 128;

/// The regions to check, and those whose repair is blocked.
#[derive(Clone, Debug, Default)]
pub(in crate::pd) struct Patrol {
    /// Regions that a change concerns.
    dirty: BTreeSet<RegionId>,
    /// Regions that wait for a store limit or a merge, by the time of their next check. Thousands
    /// can leave at the front and come back every few seconds, which is too slow in a vector.
    waiting: BTreeSet<(Millis, RegionId)>,
    /// The time that was last set for each region. It stays after the wait has ended.
    waits_until: BTreeMap<RegionId, Millis>,
    /// Regions that wait because `replica-schedule-limit` is reached.
    parked: BTreeSet<RegionId>,
    /// The last change that concerns each queued region.
    last_cause: BTreeMap<RegionId, EventId>,
    blocked: SortedMap<RegionId, Vec<Blockage>>,
    /// The blockage reported last, of each region that is blocked.
    reported: SortedMap<RegionId, Blockage>,
    /// The time of the next patrol for dirty or parked regions.
    due: Option<Millis>,
    /// No patrol runs before this time.
    not_before: Millis,
}

impl Patrol {
    /// Queues a region for a check, because the event `cause` concerns it.
    pub(in crate::pd) fn queue_check(
        &mut self,
        now: Millis,
        region: RegionId,
        cause: Option<EventId>,
    ) {
        self.dirty.insert(region);
        if let Some(cause) = cause {
            self.last_cause.insert(region, cause);
        }
        self.due.get_or_insert(now.after(PATROL_MS));
        self.resume(now);
    }

    /// Queues every blocked region for another check.
    pub(in crate::pd) fn recheck_blocked(&mut self, now: Millis, cause: EventId) {
        let blocked: Vec<RegionId> = self.blocked.keys().copied().collect();
        for region in blocked {
            self.queue_check(now, region, Some(cause));
        }
    }

    /// Schedules the region's next check for the time `until`.
    pub(in crate::pd) fn recheck_at(&mut self, region: RegionId, until: Millis) {
        if let Some(previous) = self.waits_until.insert(region, until) {
            self.waiting.remove(&(previous, region));
        }
        self.waiting.insert((until, region));
    }

    /// Sets a region aside until `replica-schedule-limit` allows another operator.
    pub(in crate::pd) fn park(&mut self, region: RegionId) {
        self.parked.insert(region);
    }

    /// Forgets the last change of a region that needs nothing, so that no later operator names it
    /// as its cause.
    pub(in crate::pd) fn clear_cause(&mut self, region: RegionId) {
        self.last_cause.remove(&region);
    }

    /// The last change that queued the region for a check.
    pub(in crate::pd) fn last_cause(&self, region: RegionId) -> Option<EventId> {
        self.last_cause.get(&region).copied()
    }

    /// The time of the next patrol; `may_schedule` tells whether another operator may run.
    pub(in crate::pd) fn next_due(&self, may_schedule: bool) -> Option<Millis> {
        let has_work = !self.dirty.is_empty() || (may_schedule && !self.parked.is_empty());
        let queued = if has_work { self.due } else { None };
        let waiting = self.waiting.first().map(|(until, _)| *until);
        let earliest = [queued, waiting].into_iter().flatten().min()?;
        Some(earliest.max(self.not_before))
    }

    /// Takes the regions to check at `now` off the queues, at most 128: dirty ones first, then
    /// waiting ones that are due, then parked ones if `may_schedule` allows another operator.
    pub(in crate::pd) fn take_batch(
        &mut self,
        now: Millis,
        may_schedule: bool,
    ) -> SortedSet<RegionId> {
        let mut batch = SortedSet::new();
        while batch.len() < PATROL_REGIONS
            && let Some(region) = self.dirty.pop_first()
        {
            batch.insert(region);
        }
        while batch.len() < PATROL_REGIONS
            && self.waiting.first().is_some_and(|(until, _)| *until <= now)
            && let Some((_, region)) = self.waiting.pop_first()
        {
            batch.insert(region);
        }
        // Parked regions only wait for the number of operators to fall below its limit.
        while may_schedule
            && batch.len() < PATROL_REGIONS
            && let Some(region) = self.parked.pop_first()
        {
            batch.insert(region);
        }

        // The next patrol follows after one interval, if any work is left.
        self.not_before = now.after(PATROL_MS);
        let has_work_left = !self.dirty.is_empty() || !self.parked.is_empty();
        self.due = has_work_left.then_some(self.not_before);
        batch
    }

    /// Moves a patrol that a halt or a limit has made overdue to one interval from now.
    pub(in crate::pd) fn resume(&mut self, now: Millis) {
        if self.not_before < now {
            self.not_before = now.after(PATROL_MS);
        }
    }

    /// The blockages that keep the region from being repaired.
    pub(in crate::pd) fn blockages(&self, region: RegionId) -> &[Blockage] {
        self.blocked.get(&region).map_or(&[], Vec::as_slice)
    }

    /// Replaces the region's blockages, and returns the previous ones.
    pub(in crate::pd) fn set_blockages(
        &mut self,
        region: RegionId,
        blockages: Vec<Blockage>,
    ) -> Vec<Blockage> {
        let before = if blockages.is_empty() {
            self.reported.remove(&region);
            self.blocked.remove(&region)
        } else {
            self.blocked.insert(region, blockages)
        };
        before.unwrap_or_default()
    }

    pub(in crate::pd) fn set_reported(&mut self, region: RegionId, blockage: Blockage) {
        self.reported.insert(region, blockage);
    }

    /// A current blockage of the region to report, if the one reported last no longer holds.
    pub(in crate::pd) fn blockage_to_report(&self, region: RegionId) -> Option<Blockage> {
        let last = self.reported.get(&region)?;
        let current = self.blockages(region);
        let holds =
            current.iter().any(|other| other.peer.id == last.peer.id && other.why == last.why);
        if holds { None } else { current.first().copied() }
    }

    /// The regions that are blocked, by ascending id.
    pub(in crate::pd) fn blocked(&self) -> impl Iterator<Item = RegionId> {
        self.blocked.keys().copied()
    }

    /// Forgets every region, and returns those that were blocked.
    pub(in crate::pd) fn clear(&mut self) -> Vec<RegionId> {
        std::mem::take(self).blocked.into_keys().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_patrol_comes_ten_milliseconds_after_the_first_change() {
        let mut patrol = Patrol::default();
        assert_eq!(patrol.next_due(true), None);
        patrol.queue_check(Millis(100), RegionId(2), None);
        patrol.queue_check(Millis(105), RegionId(1), Some(EventId(7)));
        assert_eq!(patrol.next_due(true), Some(Millis(110)));
        assert_eq!(patrol.take_batch(Millis(110), true), [RegionId(1), RegionId(2)].into());
        assert_eq!(patrol.next_due(true), None);
        assert_eq!(patrol.last_cause(RegionId(1)), Some(EventId(7)));
    }

    #[test]
    fn many_changes_are_visited_in_batches() {
        let mut patrol = Patrol::default();
        for region in 0..300 {
            patrol.queue_check(Millis(0), RegionId(region), None);
        }
        assert_eq!(patrol.take_batch(Millis(10), true).len(), 128);
        assert_eq!(patrol.next_due(true), Some(Millis(20)));
    }

    #[test]
    fn a_region_that_waits_for_a_store_is_visited_then_and_not_before() {
        let mut patrol = Patrol::default();
        patrol.recheck_at(RegionId(1), Millis(4_000));
        assert_eq!(patrol.next_due(true), Some(Millis(4_000)));
        assert!(patrol.take_batch(Millis(3_999), true).is_empty());
        assert_eq!(patrol.take_batch(Millis(4_000), true), [RegionId(1)].into());
    }
}
