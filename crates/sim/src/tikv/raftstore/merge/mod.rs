//! Merging a region, the source, into its neighbour, the target. TiKV: `fsm/peer.rs:on_check_merge`
//! and what follows there, `fsm/apply.rs:exec_commit_merge`.
//!
//! The source's leader proposes PrepareMerge. Every peer that applies it refuses further proposals,
//! and every two seconds checks the target's peer on its own store. While the target is unchanged,
//! it offers that peer a CommitMerge, which the target's leader proposes. A target peer applies it
//! by catching the local source peer up to the PrepareMerge, with the log that the entry carries,
//! taking over its range and destroying it. If the target has changed meanwhile, the source's peers
//! ask for a rollback, and when a quorum does, the leader proposes RollbackMerge.

pub(super) mod entries;
mod target;

use crate::base::sorted::SortedSet;
use std::sync::Arc;

use entries::{CommitMerge, PrepareMerge, RollbackMerge};
use raft::eraftpb::EntryType;

use super::membership::has_quorum_without;
use super::peer::{Outbox, PeerFsm};
use super::proposal::Proposal;
use crate::base::ids::{EventId, PeerId, RegionId, SECOND, StoreId};
use crate::base::region::{PeerRole, Region};
use crate::base::release::ForcedProposals;
use crate::proto::event::{EventKind, EventSubject};
use crate::runtime::context::Context;
use crate::runtime::event_queue::{PeerTimer, Scheduled};
use crate::runtime::network::MessageBody;

pub(crate) use target::MergedSource;

/// Interval at which a source looks at its target. TiKV: `merge-check-tick-interval`.
const MERGE_CHECK_MS: u64 = 2 * SECOND;
/// The most entries that a member may lack for its region to be merged. TiKV: `merge-max-log-gap`.
const MAX_LOG_GAP: u64 = 10;

/// The persistent state of a merge, on its source. kvproto: `raft_serverpb.MergeState`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MergeState {
    min_index: u64,
    /// The target as it was when the merge was prepared.
    pub(crate) target: Region,
    /// The index of the PrepareMerge.
    pub(crate) commit: u64,
}

/// A peer's in-memory merge state.
#[derive(Debug, Default)]
pub(super) struct Merging {
    /// As a source's leader: the members that have asked for a rollback.
    want_rollback: SortedSet<PeerId>,
    /// As a target: the CommitMerge that waits for the source's peer on this store.
    pub(super) pending_commit: Option<Box<CommitMerge>>,
    /// As a target: the source's peer here is ready.
    source_ready: bool,
}

impl PeerFsm {
    /// The target region, if this peer's region is the source of a merge.
    pub fn merging_into(&self) -> Option<RegionId> {
        self.merge_state().map(|state| state.target.id)
    }

    pub(super) fn merge_state(&self) -> Option<&Arc<MergeState>> {
        self.node.store().merging.as_ref()
    }

    /// Whether the log holds an uncommitted CommitMerge. Unsafe recovery gives such regions their
    /// force leaders first. TiKV: `unsafe_recovery_fill_out_report`.
    pub(super) fn has_commit_merge(&self) -> bool {
        let log = self.node.store();
        let mut uncommitted = log.entries_from(log.hard_state.commit + 1);
        uncommitted.any(|entry| Proposal::is_commit_merge(&entry.data))
    }

    /// Proposes to merge into `target`. The store has checked `target` against its own peer of it.
    pub(super) fn propose_prepare_merge(
        &mut self,
        target: &Region,
        cause: Option<EventId>,
        ctx: &mut Context,
    ) {
        let region = self.region();
        // TiKV does not merge regions whose peers are on different stores: each store merges its
        // own two peers, without moving data. PD's operator has moved them together before.
        let can_merge = region.is_adjacent_to(target) && region.is_on_same_stores(target);
        let may_propose = self.is_leader()
            && self.force_leader.is_none()
            && self.merge_state().is_none()
            && !self.awaits_new_epoch();
        if !can_merge || !may_propose {
            return;
        }
        let Some(min_index) = self.min_index() else { return };

        let epoch = region.epoch;
        let entry = PrepareMerge { epoch, min_index, target: target.clone() };
        self.propose_entry(&Proposal::PrepareMerge(entry), cause, ctx);
    }

    /// Proposes a step of a merge, and keeps `cause` for the event that applying it emits.
    fn propose_entry(&mut self, entry: &Proposal, cause: Option<EventId>, ctx: &mut Context) {
        self.wake(ctx);
        let bytes = entry.encode();
        // If the proposal is dropped, PD or the next merge check asks again.
        if self.with_raft(ctx, |node| node.propose(Vec::new(), bytes)).is_ok() {
            self.change_cause = cause;
        }
    }

    /// The first entry that some member may lack. `None` if the merge has to wait, because a member
    /// is too far behind or lacks an admin command. TiKV: `peer.rs:pre_propose_prepare_merge`.
    fn min_index(&self) -> Option<u64> {
        let (matched, committed) = self.min_progress()?;
        let last = self.last_index();
        // The CommitMerge has to carry every entry that a member may lack, so the merge waits until
        // that is only a few. Index 0 means that the leader has yet to learn a member's progress.
        if matched == 0 || committed == 0 || matched + MAX_LOG_GAP < last {
            return None;
        }

        // The merge also waits until every member has committed all admin commands. Otherwise the
        // source could have different members or ranges on different stores when it is merged.
        let mut lacked = self.node.store().entries_from(committed + 1);
        let lacks_only_data = lacked.all(|entry| {
            entry.get_entry_type() == EntryType::EntryNormal && Proposal::is_data(&entry.data)
        });
        let is_commit_far_behind = last > committed + 2 * MAX_LOG_GAP;
        if !lacks_only_data || is_commit_far_behind {
            return None;
        }
        Some(matched + 1)
    }

    /// The lowest matched index and the lowest commit index among the members; `None` while one is
    /// receiving a snapshot.
    /// TiKV: `peer.rs:get_min_progress`.
    fn min_progress(&self) -> Option<(u64, u64)> {
        let members = || self.node.raft.prs().iter().map(|(_, progress)| progress);
        if members().any(|progress| progress.state == raft::ProgressState::Snapshot) {
            return None;
        }
        let matched = members().map(|progress| progress.matched).min().unwrap_or(0);
        let committed = members().map(|progress| progress.committed_index).min().unwrap_or(0);
        // A member has every entry that it has committed, even if its matched index lags.
        Some((matched.max(committed), committed))
    }

    /// Applies PrepareMerge: from here on the region accepts no proposal but the rollback.
    /// TiKV: `fsm/apply.rs:exec_prepare_merge`, `fsm/peer.rs:on_ready_prepare_merge`.
    pub(super) fn apply_prepare_merge(
        &mut self,
        entry: PrepareMerge,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        // The region has changed since the proposal.
        if entry.epoch != self.region().epoch {
            return;
        }

        let mut region = (**self.region()).clone();
        region.epoch.version += 1;
        // Invalidates any change of membership that was proposed before.
        region.epoch.conf_ver += 1;

        // Persist the merge. The CommitMerge will carry the source's log from `min_index` up to
        // this entry, for the source's peers that lag behind.
        let commit = self.applied_index();
        let target = entry.target.id;
        let PrepareMerge { min_index, target: expected, epoch: _ } = entry;
        let state = MergeState { min_index, target: expected, commit };
        self.node.mut_store().merging = Some(Arc::new(state));
        let region = self.change_range(region, ctx);

        if self.is_leader() {
            let cause = self.change_cause.take().or(self.cause);
            let store = self.store();
            ctx.emit(EventKind::MergePrepared { region, target, store }, cause);
            self.wake(ctx);
        }

        // Every peer checks the target on its own store: now, and then periodically.
        self.arm_merge_check(ctx);
        out.merge_checks.push(self.region_id());
    }

    pub(super) fn arm_merge_check(&self, ctx: &mut Context) {
        ctx.schedule(MERGE_CHECK_MS, Scheduled::MergeCheck(self.timer()));
    }

    /// Persists the region with its new range or version, and returns it.
    pub(super) fn change_range(&mut self, region: Region, ctx: &mut Context) -> Arc<Region> {
        let region = Arc::new(region);
        self.node.mut_store().region = region.clone();
        ctx.checker.check_epoch(region.id, self.store(), self.id(), region.epoch);
        region
    }

    /// The CommitMerge that this source offers to its target, with the entries that a member may
    /// lack. `None` if no merge is prepared, or while a member gets a snapshot.
    fn commit_merge_to_offer(&self) -> Option<CommitMerge> {
        let state = self.merge_state()?;
        let (matched, _) = self.min_progress()?;
        let first_needed = state.min_index.max(matched + 1);
        let log = self.node.store().entries_from(first_needed);
        let entries = log.take_while(|entry| entry.index <= state.commit).cloned().collect();
        let epoch = state.target.epoch;
        let source = (**self.region()).clone();
        Some(CommitMerge { epoch, source, commit: state.commit, entries })
    }

    /// Asks for a rollback, because the target has changed. A voter tells its leader, and the
    /// leader proposes RollbackMerge once a quorum has asked.
    fn want_rollback(&mut self, ctx: &mut Context, out: &mut Outbox) {
        let Some(commit) = self.merge_state().map(|state| state.commit) else { return };
        if self.is_leader() {
            return self.propose_rollback_if_agreed(commit, ctx, out);
        }
        // A learner's request would not count towards the quorum.
        if self.as_member().role != PeerRole::Learner
            && let Some(leader) = self.leader_id().and_then(|leader| self.find_peer(leader))
        {
            self.send(leader, MessageBody::WantRollback(commit), out);
        }
    }

    /// Counts the leader's own request to roll back the merge that was prepared at index `commit`,
    /// and proposes the rollback once a quorum wants it.
    ///
    /// One peer's view is not enough: the target on its store may have changed because the merge
    /// was in fact committed. TiKV: `fsm/peer.rs:{on_check_merge, rollback_merge}`.
    fn propose_rollback_if_agreed(&mut self, commit: u64, ctx: &mut Context, out: &mut Outbox) {
        let own_id = self.id();
        self.merging.want_rollback.insert(own_id);

        // A force leader has no quorum to ask. Only some releases let it roll back alone.
        let forced = self.force_leader.is_some();
        let may_propose = ctx.behaviors.decide(|proposals| match proposals {
            ForcedProposals::MembershipOnly => !forced && self.quorum_wants_rollback(),
            ForcedProposals::RollbackMergeToo => forced || self.quorum_wants_rollback(),
        });
        if may_propose && !self.awaits_new_epoch() {
            let epoch = self.region().epoch;
            let entry = Proposal::RollbackMerge(RollbackMerge { epoch, commit });
            self.propose_entry(&entry, None, ctx);
            self.handle_ready(ctx, out);
        }
    }

    /// Whether the members that have asked for a rollback form a quorum.
    fn quorum_wants_rollback(&self) -> bool {
        let wants = &self.merging.want_rollback;
        let others = self.region().peers.iter().filter(|peer| !wants.contains(&peer.id));
        let others: Vec<StoreId> = others.map(|peer| peer.store).collect();
        has_quorum_without(self.region(), &others)
    }

    /// Counts a member's request to roll back the merge that was prepared at index `commit`.
    pub(super) fn on_want_rollback(&mut self, from: PeerId, commit: u64) {
        if self.is_leader() && self.merge_state().is_some_and(|state| state.commit == commit) {
            self.merging.want_rollback.insert(from);
        }
    }

    /// Applies RollbackMerge. The version grows, so that a second rollback does nothing.
    /// TiKV: `fsm/apply.rs:exec_rollback_merge`, `fsm/peer.rs:on_ready_rollback_merge`.
    pub(super) fn apply_rollback_merge(
        &mut self,
        entry: RollbackMerge,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        let is_current_merge = self.merge_state().is_some_and(|state| state.commit == entry.commit);
        if entry.epoch != self.region().epoch || !is_current_merge {
            return;
        }

        let target = self.end_merge();
        let mut region = (**self.region()).clone();
        region.epoch.version += 1;
        let id = region.id;
        let region = self.change_range(region, ctx);

        // Only the leader announces the rollback, and reports it to PD. Its causes are the last
        // changes of both regions.
        if self.is_leader() {
            let target_change =
                target.and_then(|target| ctx.events.latest(EventSubject::Members(target)));
            let source_change = ctx.events.latest(EventSubject::Members(id));
            let causes: Vec<EventId> = source_change.into_iter().chain(target_change).collect();
            let store = self.store();
            ctx.emit(EventKind::MergeRolledBack { region, store }, causes);
            self.wake(ctx);
            self.heartbeat_pd(ctx, out);
        }
    }

    /// Clears the merge state, and returns the target's id. A snapshot ends a merge as well, since
    /// a merging leader sends none.
    fn end_merge(&mut self) -> Option<RegionId> {
        self.merging.want_rollback.clear();
        self.node.mut_store().merging.take().map(|state| state.target.id)
    }
}

impl super::Store {
    /// Runs a source peer's periodic merge check, and schedules the next while the merge lasts.
    pub(crate) fn on_merge_check(&mut self, timer: PeerTimer, ctx: &mut Context) {
        if let Some(peer) = self.peer(timer.region)
            && peer.serial == timer.serial
            && peer.merge_state().is_some()
        {
            peer.arm_merge_check(ctx);
            self.check_merge(timer.region, ctx);
            self.advance_plan(ctx);
        }
    }

    /// Advances a merge by the state of the target's peer on this store: catches the source up,
    /// offers a CommitMerge or asks for a rollback.
    /// TiKV: `fsm/peer.rs:{on_check_merge, schedule_merge}`.
    pub(super) fn check_merge(&mut self, source: RegionId, ctx: &mut Context) {
        let Some(peer) = self.peer(source) else { return };
        let Some(state) = peer.merge_state().cloned() else { return };
        let target = self.peer(state.target.id);
        // The target is already applying the CommitMerge, and only waits for this source.
        if target.is_some_and(|target| target.awaits_source(source)) {
            return self.catch_up_source(state.target.id, ctx);
        }

        // Offer the CommitMerge to an unchanged target, and wait for one that lags behind. If the
        // target has changed, or no offer can be made, the source asks for a rollback.
        let offer = match self.merge_target_state(&state.target) {
            MergeTargetState::AsExpected => peer.commit_merge_to_offer(),
            MergeTargetState::Behind => return,
            MergeTargetState::Changed => None,
        };
        match offer {
            Some(offer) => self.with_peer(state.target.id, ctx, |peer, ctx, out| {
                peer.propose_commit_merge(&offer, ctx, out);
            }),
            None => self.with_peer(source, ctx, PeerFsm::want_rollback),
        }
    }

    /// How the target's peer here compares with what the merge was prepared for.
    /// TiKV: `fsm/peer.rs:validate_merge_peer`.
    fn merge_target_state(&self, expected: &Region) -> MergeTargetState {
        let Some(local_epoch) = self.peer(expected.id).map(|peer| peer.region().epoch) else {
            // The target has no peer here. It was destroyed if a tombstone has a later epoch, or
            // the expected peer's id. Otherwise it has yet to be created.
            let tombstone = self.tombstones.get(&expected.id);
            let expected_id = expected.peer_on(self.id()).map(|peer| peer.id);
            let is_gone = tombstone.is_some_and(|tombstone| {
                expected.epoch.is_staler_than(tombstone.region.epoch)
                    || Some(tombstone.id) == expected_id
            });
            return if is_gone { MergeTargetState::Changed } else { MergeTargetState::Behind };
        };

        if expected.epoch.is_staler_than(local_epoch) {
            MergeTargetState::Changed
        } else if local_epoch.is_staler_than(expected.epoch) {
            MergeTargetState::Behind
        } else {
            MergeTargetState::AsExpected
        }
    }
}

/// How the target's peer on a store compares with the target that a merge was prepared for.
enum MergeTargetState {
    AsExpected,
    /// The peer has yet to reach the expected epoch, or to be created.
    Behind,
    /// The peer is newer, or destroyed: the merge is no longer possible.
    Changed,
}
