//! The invariant checker: remembers as much of a run as the safety invariants need, and collects
//! their violations. The checks themselves are in `history.rs`.

mod history;

use crate::base::sorted::{SortedMap, SortedSet};

use history::RegionHistory;

use crate::base::ids::{EventId, PeerId, RegionId, StoreId};
use crate::base::region::RegionEpoch;
use crate::proto::invariant::Violation;

#[derive(Debug, Default)]
pub(crate) struct InvariantChecker {
    regions: SortedMap<RegionId, RegionHistory>,
    /// The latest peer of each region on each store, with its epoch.
    epochs: SortedMap<(RegionId, StoreId), (PeerId, RegionEpoch)>,
    /// Peers destroyed on a store, each with its region.
    destroyed: SortedMap<(StoreId, PeerId), RegionId>,
    /// Stores that were given up and then started again.
    returned: SortedSet<StoreId>,
    /// Regions that `tikv-ctl` has changed outside of Raft, each with the last such command.
    edited: SortedMap<RegionId, EventId>,
    /// Regions that may have two leaders, and whose leader or members have just changed.
    split_brain_suspects: Vec<RegionId>,
    /// Regions that were found with two leaders.
    pub(crate) split_brain: SortedSet<RegionId>,
    violations: Vec<Violation>,
    /// How many of the violations have been emitted as events.
    emitted: usize,
    /// Committed entries that a force leader lacks, not yet emitted as events: the region, and the
    /// first and last index.
    losses: Vec<(RegionId, u64, u64)>,
}

impl InvariantChecker {
    /// Records that a split or merge has moved keys. If two leaders are possible in their old
    /// Region, they are in the new one too.
    pub(crate) fn record_keys_moved(&mut self, from: RegionId, to: RegionId) {
        if let Some(command) = self.last_edit(from) {
            self.record_edit(to, command);
        } else if self.expects_two_leaders(from) {
            self.expect_two_leaders(to);
        }
    }

    /// Records that a given-up store has started again. Its `regions` may now have two leaders,
    /// because its peers may still form majorities that a recovery has replaced.
    pub(crate) fn record_return(
        &mut self,
        store: StoreId,
        regions: impl Iterator<Item = RegionId>,
    ) {
        self.returned.insert(store);
        regions.for_each(|region| self.expect_two_leaders(region));
    }

    /// Records that `tikv-ctl` has changed a Region on one disk. From now on, no violation is
    /// reported for the Region.
    pub(crate) fn record_edit(&mut self, region: RegionId, command: EventId) {
        self.edited.insert(region, command);
        self.expect_two_leaders(region);
    }

    /// The last command of `tikv-ctl` that changed the Region.
    pub(crate) fn last_edit(&self, region: RegionId) -> Option<EventId> {
        self.edited.get(&region).copied()
    }

    /// Whether `tikv-ctl` has changed any Region.
    pub(crate) fn has_edits(&self) -> bool {
        !self.edited.is_empty()
    }

    fn suspect_split_brain(&mut self, region: RegionId) {
        if self.expects_two_leaders(region) {
            self.split_brain_suspects.push(region);
        }
    }

    /// Takes a Region that has to be checked for two leaders.
    pub(crate) fn next_split_brain_suspect(&mut self) -> Option<RegionId> {
        self.split_brain_suspects.pop()
    }

    /// The stores that were given up and started again.
    pub(crate) fn returned(&self) -> &SortedSet<StoreId> {
        &self.returned
    }

    pub(crate) fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Records a violation, unless it is known, or `tikv-ctl` has edited its Region.
    pub(crate) fn report(&mut self, violation: Violation) {
        let is_edited = violation.region.is_some_and(|region| self.edited.contains_key(&region));
        if !is_edited && !self.violations.contains(&violation) {
            self.violations.push(violation);
        }
    }

    /// The violations found since the last call.
    pub(crate) fn take_new_violations(&mut self) -> Vec<Violation> {
        let new = self.violations[self.emitted..].to_vec();
        self.emitted = self.violations.len();
        new
    }

    /// Reports the violations that a check of the whole cluster has found.
    pub(crate) fn report_all(&mut self, violations: Vec<Violation>) {
        violations.into_iter().for_each(|violation| self.report(violation));
    }
}
