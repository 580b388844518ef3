//! The safety invariants that are checked at a single step of a peer, such as an election or an
//! applied entry. The stores call these functions of [`InvariantChecker`], which compare the step
//! with the Region's history. A Region is *excused* once a forced change makes two leaders
//! possible.

use crate::base::sorted::SortedMap;

use super::Checker;
use crate::base::ids::{PeerId, RegionId, StoreId};
use crate::base::region::{Region, RegionEpoch};
use crate::proto::invariant::{Broken, Invariant};
use crate::proto::message::PeerChange;

/// What has been seen of one region.
#[derive(Debug, Default)]
pub(super) struct History {
    /// Who led in which term.
    leaders: SortedMap<u64, PeerId>,
    /// The committed log, as runs of one term: (first index, term).
    runs: Vec<(u64, u64)>,
    committed: u64,
    /// The last write that was acknowledged: index and term.
    acknowledged: Option<(u64, u64)>,
    /// The greatest version and `conf_ver` that any peer has reached.
    newest: RegionEpoch,
    /// A force leader was entered while a store declared failed still ran.
    two_leaders_expected: bool,
}

impl History {
    fn term_at(&self, index: u64) -> Option<u64> {
        self.runs.iter().rev().find(|(first, _)| *first <= index).map(|(_, term)| *term)
    }
}

impl Checker {
    /// A force leader was entered while a store declared failed still ran: from now on this region
    /// may have two leaders in a term, and lose what the other commits.
    pub(crate) fn expect_two_leaders(&mut self, region: RegionId) {
        self.regions.entry(region).or_default().two_leaders_expected = true;
    }

    /// Whether the Region may have two leaders, because of a forced change.
    pub(crate) fn expects_two_leaders(&self, region: RegionId) -> bool {
        self.regions.get(&region).is_some_and(|history| history.two_leaders_expected)
    }

    /// The newest term that the region was led in.
    pub(crate) fn newest_term(&self, region: RegionId) -> Option<u64> {
        self.regions.get(&region)?.leaders.keys().max().copied()
    }

    /// The greatest version and `conf_ver` that any peer of the region has reached.
    pub(crate) fn newest_epoch(&self, region: RegionId) -> RegionEpoch {
        self.regions.get(&region).map(|history| history.newest).unwrap_or_default()
    }

    /// Checks a newly elected leader: [`Invariant::OneLeaderPerTerm`],
    /// [`Invariant::LeaderCompleteness`] and [`Invariant::AcknowledgedKept`].
    ///
    /// `term_at` gives the term of an entry in the leader's log, unless it is compacted. `forced`
    /// is true for a force leader, which may lack committed entries.
    pub(crate) fn on_leader(
        &mut self,
        region: RegionId,
        term: u64,
        peer: PeerId,
        last_index: u64,
        term_at: impl Fn(u64) -> Option<u64>,
        forced: bool,
    ) {
        self.one_leader_per_term(region, term, peer, forced);
        self.suspect_split_brain(region);
        // A leader whose votes arrived after a later term began need not have that term's entries,
        // and will commit nothing.
        if Some(term) < self.newest_term(region) {
            return;
        }

        let history = self.regions.entry(region).or_default();
        let excused = history.two_leaders_expected;
        let committed = history.committed;
        // The new leader has appended one entry of its own term.
        let has_all_committed = (committed < last_index)
            && term_at(committed).is_none_or(|term| history.term_at(committed) == Some(term));
        if !has_all_committed {
            if forced || excused {
                self.forget_lost(region, last_index, &term_at);
            } else {
                let message =
                    format!("leader {peer} of region {region} lacks committed {committed}");
                self.report(Broken::region(Invariant::LeaderCompleteness, region, message));
            }
        }
        self.acknowledged_kept(region, peer, last_index, term_at);
    }

    /// Records the leader of a term, and reports a violation if another peer has led that term.
    fn one_leader_per_term(&mut self, region: RegionId, term: u64, peer: PeerId, forced: bool) {
        let history = self.regions.entry(region).or_default();
        if forced {
            // It leads without the votes of the failed stores, so it may take a term that one of
            // them has led.
            history.leaders.retain(|led, _| *led < term);
        }
        let other = history.leaders.insert(term, peer).filter(|other| *other != peer);
        let excused = history.two_leaders_expected;
        // Only recent terms are kept, to bound the memory.
        if history.leaders.len() > 64 {
            history.leaders.pop_first();
        }
        if !excused && let Some(other) = other {
            let message =
                format!("region {region} has two leaders in term {term}: {other}, {peer}");
            self.report(Broken::region(Invariant::OneLeaderPerTerm, region, message));
        }
    }

    /// Records the committed entries that a force leader lacks as lost, and cuts the Region's
    /// history back to the last entry that the leader has.
    fn forget_lost(
        &mut self,
        region: RegionId,
        last_index: u64,
        term_at: impl Fn(u64) -> Option<u64>,
    ) {
        let history = self.regions.entry(region).or_default();
        let committed = history.committed;
        let mut last_kept = committed.min(last_index - 1);
        while 0 < last_kept
            && term_at(last_kept).is_some_and(|term| history.term_at(last_kept) != Some(term))
        {
            last_kept -= 1;
        }
        if committed <= last_kept {
            return;
        }
        history.committed = last_kept;
        history.runs.retain(|(first, _)| *first <= last_kept);
        self.losses.push((region, last_kept + 1, committed));
        // A member whose removal is lost is a member again.
        self.destroyed.retain(|_, peer_region| *peer_region != region);
    }

    /// Committed entries found to be lost since the last call.
    pub(crate) fn take_losses(&mut self) -> Vec<(RegionId, u64, u64)> {
        std::mem::take(&mut self.losses)
    }

    /// [`Invariant::AcknowledgedKept`]: a new leader has the last acknowledged write, unless its
    /// loss was just recorded, or the Region is excused.
    fn acknowledged_kept(
        &mut self,
        region: RegionId,
        peer: PeerId,
        last_index: u64,
        term_at: impl Fn(u64) -> Option<u64>,
    ) {
        let history = self.regions.entry(region).or_default();
        let Some((index, term)) = history.acknowledged else { return };
        let has_write =
            index < last_index && term_at(index).is_none_or(|leader_term| leader_term == term);
        if has_write {
            return;
        }
        history.acknowledged = None;
        let covers_write = |(lost_region, from, to): &(RegionId, u64, u64)| {
            *lost_region == region && *from <= index && index <= *to
        };
        if !history.two_leaders_expected && !self.losses.iter().any(covers_write) {
            let message =
                format!("leader {peer} of region {region} lost acknowledged write {index}");
            self.report(Broken::region(Invariant::AcknowledgedKept, region, message));
        }
    }

    /// A leader has applied a client's write, and answers it.
    pub(crate) fn on_acknowledged(&mut self, region: RegionId, index: u64, term: u64) {
        self.regions.entry(region).or_default().acknowledged = Some((index, term));
    }

    /// [`Invariant::StateMachineSafety`]: all peers apply an entry of the same term at an index.
    /// The first peer that applies an index extends the Region's history.
    pub(crate) fn on_applied(&mut self, region: RegionId, index: u64, term: u64) {
        let history = self.regions.entry(region).or_default();
        if history.committed < index {
            history.committed = index;
            if history.runs.last().is_none_or(|(_, last)| *last != term) {
                history.runs.push((index, term));
            }
            return;
        }
        let known = history.term_at(index);
        let excused = history.two_leaders_expected;
        if let Some(known) = known
            && known != term
            && !excused
        {
            let message =
                format!("region {region} applied entry {index} of term {term} and of term {known}");
            self.report(Broken::region(Invariant::StateMachineSafety, region, message));
        }
    }

    /// [`Invariant::CommitMonotone`], when a peer writes down how far its log is committed.
    pub(crate) fn on_commit(&mut self, region: RegionId, store: StoreId, before: u64, after: u64) {
        if after < before {
            let message = format!(
                "the commit index of region {region} went from {before} to {after} on store {store}"
            );
            self.report(Broken::region(Invariant::CommitMonotone, region, message).on(store));
        }
    }

    /// A region that is there when the run begins.
    pub(crate) fn on_setup(&mut self, region: &Region) {
        self.regions.entry(region.id).or_default().newest = region.epoch;
    }

    /// [`Invariant::EpochMonotone`]: the epoch of a peer never decreases.
    pub(crate) fn on_epoch(
        &mut self,
        region: RegionId,
        store: StoreId,
        peer: PeerId,
        epoch: RegionEpoch,
    ) {
        let history = self.regions.entry(region).or_default();
        // Track both counters separately: with two leaders, one may have changed more members, and
        // the other made more splits.
        history.newest.version = history.newest.version.max(epoch.version);
        history.newest.conf_ver = history.newest.conf_ver.max(epoch.conf_ver);
        // Two leaders may have changed the region, each in its own way.
        let excused = history.two_leaders_expected;
        let last = self.epochs.insert((region, store), (peer, epoch));
        let went_back = |(id, last): (PeerId, RegionEpoch)| id == peer && epoch < last;
        if last.is_some_and(went_back) && !excused {
            let message = format!("the epoch of region {region} went back on store {store}");
            self.report(Broken::region(Invariant::EpochMonotone, region, message).on(store));
        }
    }

    /// [`Invariant::JointByConfChange`]: only several changes at once enter a joint state, and only
    /// an empty change leaves it.
    pub(crate) fn on_conf_change(
        &mut self,
        store: StoreId,
        before: &Region,
        after: &Region,
        changes: &[PeerChange],
    ) {
        self.suspect_split_brain(after.id);
        let is_valid = match changes {
            [] => before.in_joint_state() && !after.in_joint_state(),
            [_] => !before.in_joint_state() && !after.in_joint_state(),
            _ => !before.in_joint_state(),
        };
        if !is_valid {
            let (region, count) = (before.id, changes.len());
            let message = format!(
                "{count} changes took region {region} into or out of a joint state on store {store}"
            );
            self.report(Broken::region(Invariant::JointByConfChange, region, message).on(store));
        }
    }

    /// [`Invariant::DestroyedStaysAway`]: a store never creates a peer again that it has destroyed.
    pub(crate) fn on_created(&mut self, region: RegionId, store: StoreId, peer: PeerId) {
        self.epochs.insert((region, store), (peer, RegionEpoch::default()));
        // Of two leaders, one may have removed a peer that the other has for a member.
        if self.destroyed.contains_key(&(store, peer)) && !self.expects_two_leaders(region) {
            let message = format!("peer {peer} of region {region} returned on store {store}");
            self.report(Broken::region(Invariant::DestroyedStaysAway, region, message).on(store));
        }
    }

    /// A peer is destroyed: its id must not come back here.
    pub(crate) fn on_destroyed(&mut self, region: RegionId, store: StoreId, peer: PeerId) {
        self.destroyed.insert((store, peer), region);
    }

    /// A disk is gone, and what it remembered with it.
    pub(crate) fn on_disk_lost(&mut self, store: StoreId) {
        self.destroyed.retain(|(peer_store, _), _| *peer_store != store);
    }
}
