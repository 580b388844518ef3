//! The safety invariants that are checked at a single step of a peer, such as an election or an
//! applied entry. The stores call these functions of [`InvariantChecker`], which compare the step
//! with the Region's history. A Region is *excused* once a forced change makes two leaders
//! possible.
//!
//! A *force leader* is a peer that PD's unsafe recovery has made leader without a quorum. It may
//! lack committed entries, which then count as *lost*.

use crate::base::sorted::SortedMap;

use super::InvariantChecker;
use crate::base::ids::{PeerId, RegionId, StoreId};
use crate::base::region::{Region, RegionEpoch};
use crate::proto::invariant::{Invariant, Violation};
use crate::proto::message::PeerChange;

/// The number of terms for which a Region's leaders are remembered, to bound the memory.
const MAX_REMEMBERED_TERMS: usize = 64;

/// The checker's record of one region.
#[derive(Debug, Default)]
pub(super) struct RegionHistory {
    /// The leader of each recent term.
    leaders: SortedMap<u64, PeerId>,
    /// The committed log, as runs of one term: (first index, term).
    term_runs: Vec<(u64, u64)>,
    committed: u64,
    /// The last write that was acknowledged: index and term.
    acknowledged: Option<(u64, u64)>,
    /// The greatest version and `conf_ver` that any peer has reached.
    newest_epoch: RegionEpoch,
    /// A force leader was entered while a store declared failed still ran.
    two_leaders_expected: bool,
}

impl RegionHistory {
    fn term_at(&self, index: u64) -> Option<u64> {
        self.term_runs.iter().rev().find(|(first, _)| *first <= index).map(|(_, term)| *term)
    }
}

impl InvariantChecker {
    /// Excuses the Region: from now on it may have two leaders in a term, and each may lose what
    /// the other commits. That is so, for example, if a force leader was entered while a store
    /// declared failed still ran.
    pub(crate) fn expect_two_leaders(&mut self, region: RegionId) {
        self.regions.entry(region).or_default().two_leaders_expected = true;
    }

    /// Whether the Region may have two leaders, because of a forced change.
    pub(crate) fn expects_two_leaders(&self, region: RegionId) -> bool {
        self.regions.get(&region).is_some_and(|history| history.two_leaders_expected)
    }

    /// The newest term in which the region had a leader.
    pub(crate) fn newest_term(&self, region: RegionId) -> Option<u64> {
        self.regions.get(&region)?.leaders.keys().max().copied()
    }

    /// The greatest version and `conf_ver` that any peer of the region has reached.
    pub(crate) fn newest_epoch(&self, region: RegionId) -> RegionEpoch {
        self.regions.get(&region).map(|history| history.newest_epoch).unwrap_or_default()
    }

    /// Checks a newly elected leader: [`Invariant::OneLeaderPerTerm`],
    /// [`Invariant::LeaderCompleteness`] and [`Invariant::AcknowledgedKept`].
    ///
    /// `term_at` gives the term of an entry in the leader's log, unless it is compacted. `forced`
    /// is true for a force leader, which may lack committed entries.
    pub(crate) fn check_new_leader(
        &mut self,
        region: RegionId,
        term: u64,
        peer: PeerId,
        last_index: u64,
        term_at: impl Fn(u64) -> Option<u64>,
        forced: bool,
    ) {
        self.check_one_leader_per_term(region, term, peer, forced);
        self.suspect_split_brain(region);
        // The votes for this leader may have arrived only after a later term began. Such a leader
        // will commit nothing, so it need not have the later term's entries.
        if self.newest_term(region).is_some_and(|newest| term < newest) {
            return;
        }

        let history = self.regions.entry(region).or_default();
        let excused = history.two_leaders_expected;
        let committed = history.committed;
        // The leader's log has to contain the last committed entry, with the same term. Its own new
        // entry is at `last_index`, so the log must be longer than `committed`. An entry that the
        // leader has compacted was applied, and counts as present.
        let has_all_committed = last_index > committed
            && term_at(committed).is_none_or(|term| history.term_at(committed) == Some(term));
        if !has_all_committed {
            // After a forced change, that is an expected loss of data. Otherwise it is a bug.
            if forced || excused {
                self.record_lost_entries(region, last_index, &term_at);
            } else {
                let message =
                    format!("leader {peer} of region {region} lacks committed {committed}");
                self.report(Violation::in_region(Invariant::LeaderCompleteness, region, message));
            }
        }
        self.check_acknowledged_kept(region, peer, last_index, term_at);
    }

    /// Records the leader of a term, and reports a violation if another peer has led that term.
    fn check_one_leader_per_term(
        &mut self,
        region: RegionId,
        term: u64,
        peer: PeerId,
        forced: bool,
    ) {
        let history = self.regions.entry(region).or_default();
        if forced {
            // A force leader needs no votes from the failed stores, so it may reuse a term in which
            // one of them has led.
            history.leaders.retain(|led_term, _| *led_term < term);
        }
        let previous_leader = history.leaders.insert(term, peer);
        if history.leaders.len() > MAX_REMEMBERED_TERMS {
            history.leaders.pop_first();
        }

        let excused = history.two_leaders_expected;
        if let Some(other) = previous_leader
            && other != peer
            && !excused
        {
            let message =
                format!("region {region} has two leaders in term {term}: {other}, {peer}");
            self.report(Violation::in_region(Invariant::OneLeaderPerTerm, region, message));
        }
    }

    /// Records the committed entries that a force leader lacks as lost, and cuts the Region's
    /// history back to the last entry that the leader has.
    fn record_lost_entries(
        &mut self,
        region: RegionId,
        last_index: u64,
        term_at: impl Fn(u64) -> Option<u64>,
    ) {
        let history = self.regions.entry(region).or_default();
        let committed = history.committed;

        // Walk back to the last committed entry that the leader's log agrees with. Start before
        // `last_index`, which is the leader's own new entry.
        let conflicts =
            |index: u64| term_at(index).is_some_and(|term| history.term_at(index) != Some(term));
        let mut last_kept = committed.min(last_index - 1);
        while last_kept > 0 && conflicts(last_kept) {
            last_kept -= 1;
        }
        if last_kept >= committed {
            return;
        }

        history.committed = last_kept;
        history.term_runs.retain(|(first, _)| *first <= last_kept);
        self.losses.push((region, last_kept + 1, committed));
        // A lost entry may have removed a member, which then is a member again. So the Region's
        // destroyed peers may now come back without violating an invariant.
        self.destroyed.retain(|_, peer_region| *peer_region != region);
    }

    /// Committed entries found to be lost since the last call.
    pub(crate) fn take_losses(&mut self) -> Vec<(RegionId, u64, u64)> {
        std::mem::take(&mut self.losses)
    }

    /// [`Invariant::AcknowledgedKept`]: a new leader has the last acknowledged write, unless its
    /// loss was just recorded, or the Region is excused.
    fn check_acknowledged_kept(
        &mut self,
        region: RegionId,
        peer: PeerId,
        last_index: u64,
        term_at: impl Fn(u64) -> Option<u64>,
    ) {
        let history = self.regions.entry(region).or_default();
        let Some((index, term)) = history.acknowledged else { return };
        // The write has to come before `last_index`, which is the leader's own new entry, and have
        // the same term there. If the leader has compacted the entry, it has applied it.
        let has_write =
            index < last_index && term_at(index).is_none_or(|leader_term| leader_term == term);
        if has_write {
            return;
        }

        // Forget the write, so that its loss is not reported again for the next leader.
        history.acknowledged = None;
        let covers_write = |(lost_region, from, to): &(RegionId, u64, u64)| {
            *lost_region == region && (*from..=*to).contains(&index)
        };
        if !history.two_leaders_expected && !self.losses.iter().any(covers_write) {
            let message =
                format!("leader {peer} of region {region} lost acknowledged write {index}");
            self.report(Violation::in_region(Invariant::AcknowledgedKept, region, message));
        }
    }

    /// Records that a leader has applied a client's write and answered it.
    pub(crate) fn record_acknowledged(&mut self, region: RegionId, index: u64, term: u64) {
        self.regions.entry(region).or_default().acknowledged = Some((index, term));
    }

    /// [`Invariant::StateMachineSafety`]: all peers apply an entry of the same term at an index.
    /// The first peer that applies an index extends the Region's history.
    pub(crate) fn check_applied(&mut self, region: RegionId, index: u64, term: u64) {
        let history = self.regions.entry(region).or_default();
        if index > history.committed {
            history.committed = index;
            if history.term_runs.last().is_none_or(|(_, last)| *last != term) {
                history.term_runs.push((index, term));
            }
            return;
        }

        let known_term = history.term_at(index);
        let excused = history.two_leaders_expected;
        if let Some(known_term) = known_term
            && known_term != term
            && !excused
        {
            let message = format!(
                "region {region} applied entry {index} of term {term} and of term {known_term}"
            );
            self.report(Violation::in_region(Invariant::StateMachineSafety, region, message));
        }
    }

    /// [`Invariant::CommitMonotone`]: reports a peer whose persisted commit index decreases.
    pub(crate) fn check_commit(
        &mut self,
        region: RegionId,
        store: StoreId,
        before: u64,
        after: u64,
    ) {
        if after < before {
            let message = format!(
                "the commit index of region {region} went from {before} to {after} on store {store}"
            );
            self.report(
                Violation::in_region(Invariant::CommitMonotone, region, message).on_store(store),
            );
        }
    }

    /// Records the epoch of a region that exists at the start of the run.
    pub(crate) fn record_initial_region(&mut self, region: &Region) {
        self.regions.entry(region.id).or_default().newest_epoch = region.epoch;
    }

    /// [`Invariant::EpochMonotone`]: the epoch of a peer never decreases.
    pub(crate) fn check_epoch(
        &mut self,
        region: RegionId,
        store: StoreId,
        peer: PeerId,
        epoch: RegionEpoch,
    ) {
        let history = self.regions.entry(region).or_default();
        // Track both counters separately: with two leaders, one may have changed more members, and
        // the other made more splits.
        history.newest_epoch.version = history.newest_epoch.version.max(epoch.version);
        history.newest_epoch.conf_ver = history.newest_epoch.conf_ver.max(epoch.conf_ver);

        // A peer's epoch may go back in an excused Region, since its two leaders may each have
        // changed the Region in their own way.
        let excused = history.two_leaders_expected;
        let previous = self.epochs.insert((region, store), (peer, epoch));
        if let Some((previous_peer, previous_epoch)) = previous
            && previous_peer == peer
            && epoch < previous_epoch
            && !excused
        {
            let message = format!("the epoch of region {region} went back on store {store}");
            self.report(
                Violation::in_region(Invariant::EpochMonotone, region, message).on_store(store),
            );
        }
    }

    /// [`Invariant::JointByConfChange`]: only several changes at once enter a joint state, and only
    /// an empty change leaves it.
    pub(crate) fn check_conf_change(
        &mut self,
        store: StoreId,
        before: &Region,
        after: &Region,
        changes: &[PeerChange],
    ) {
        // After a forced change, new members can give a second leader its own majority.
        self.suspect_split_brain(after.id);

        // An empty list leaves a joint state. A single change stays outside of one, and several
        // changes may only begin outside of one.
        let is_valid = match changes {
            [] => before.in_joint_state() && !after.in_joint_state(),
            [_] => !before.in_joint_state() && !after.in_joint_state(),
            _ => !before.in_joint_state(),
        };
        if !is_valid {
            let region = before.id;
            let count = changes.len();
            let message = format!(
                "{count} changes took region {region} into or out of a joint state on store {store}"
            );
            self.report(
                Violation::in_region(Invariant::JointByConfChange, region, message).on_store(store),
            );
        }
    }

    /// [`Invariant::DestroyedStaysAway`]: a store never creates a peer again that it has destroyed.
    pub(crate) fn check_created_peer(&mut self, region: RegionId, store: StoreId, peer: PeerId) {
        // A new peer starts without an epoch, whatever the store had of this region before.
        self.epochs.insert((region, store), (peer, RegionEpoch::default()));

        // With two leaders, one may have removed a peer that the other still counts as a member.
        if self.destroyed.contains_key(&(store, peer)) && !self.expects_two_leaders(region) {
            let message = format!("peer {peer} of region {region} returned on store {store}");
            self.report(
                Violation::in_region(Invariant::DestroyedStaysAway, region, message)
                    .on_store(store),
            );
        }
    }

    /// Records that the store has destroyed a peer, whose ID must not come back there.
    pub(crate) fn record_destroyed_peer(&mut self, region: RegionId, store: StoreId, peer: PeerId) {
        self.destroyed.insert((store, peer), region);
    }

    /// Forgets the peers that the store has destroyed: their tombstones were on the lost disk.
    pub(crate) fn record_disk_lost(&mut self, store: StoreId) {
        self.destroyed.retain(|(peer_store, _), _| *peer_store != store);
    }
}
