//! The target's side of a merge: proposing and applying CommitMerge, and destroying the source's
//! peer, also when the merged target arrives as a snapshot.
//!
//! A merge joins a region, the *source*, to its neighbour, the *target*. The source first freezes
//! with a PrepareMerge entry in its own log. The target then commits a CommitMerge entry, and on
//! each store its peer absorbs the source's peer.

use std::sync::Arc;

use raft::eraftpb::Entry;

use super::entries::CommitMerge;
use crate::base::ids::{EventId, RegionId};
use crate::base::region::Region;
use crate::proto::event::{DestroyReason, EventKind, EventSubject};
use crate::runtime::context::Context;
use crate::runtime::network::{Envelope, MessageBody};
use crate::tikv::raftstore::Store;
use crate::tikv::raftstore::peer::{Outbox, PeerFsm};
use crate::tikv::raftstore::proposal::Proposal;

/// A source that the target's peer has absorbed, and that the store now has to destroy.
#[derive(Debug)]
pub(crate) struct MergedSource {
    source: RegionId,
    /// The target before the merge.
    target: Arc<Region>,
    cause: Option<EventId>,
}

impl PeerFsm {
    /// Proposes the CommitMerge that a source on this store offers, if this peer leads the target
    /// and has the epoch that the source expects.
    pub(super) fn propose_commit_merge(
        &mut self,
        offer: &CommitMerge,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        let region = self.region();
        let can_merge =
            region.is_adjacent_to(&offer.source) && region.is_on_same_stores(&offer.source);
        let may_propose = self.is_leader()
            && self.force_leader.is_none()
            && self.merge_state().is_none()
            && !self.awaits_new_epoch();
        if offer.epoch == region.epoch && can_merge && may_propose {
            let cause = ctx.events.latest(EventSubject::Members(offer.source.id));
            self.propose_entry(&Proposal::CommitMerge(offer.clone()), cause, ctx);
            self.handle_ready(ctx, out);
        }
    }

    /// Whether applying waits for this source's peer on the same store.
    pub(super) fn awaits_source(&self, source: RegionId) -> bool {
        self.merging.pending_commit.as_ref().is_some_and(|merge| merge.source.id == source)
    }

    /// Whether this entry can be applied now. A CommitMerge first has to wait for the source's peer
    /// on this store, so this asks the store to catch that peer up.
    pub(in crate::tikv::raftstore) fn is_applicable(
        &mut self,
        entry: &Entry,
        out: &mut Outbox,
    ) -> bool {
        if !Proposal::is_commit_merge(&entry.data) || self.merging.source_ready {
            return true;
        }
        let Proposal::CommitMerge(merge) = Proposal::decode(&entry.data) else { return true };
        // A CommitMerge of another epoch is skipped when applied, so it needs no source.
        if merge.epoch != self.region().epoch {
            return true;
        }

        // The target takes over the source's data as this store has it, so the source's peer here
        // has to apply everything up to its PrepareMerge first. TiKV:
        // `fsm/apply.rs:exec_commit_merge`, WaitSourceMergeState.
        self.merging.pending_commit = Some(Box::new(merge));
        out.catch_ups.push(self.region_id());
        false
    }

    /// Catches a source peer up to its PrepareMerge: appends and commits the entries that the
    /// CommitMerge carries, without a leader. TiKV: `peer.rs:maybe_append_merge_entries`.
    fn catch_up(&mut self, merge: &CommitMerge, ctx: &mut Context, out: &mut Outbox) {
        let committed = self.commit_index();
        let last = self.last_index();
        // The PrepareMerge is already committed here, and only has to be applied.
        if merge.commit <= committed {
            return;
        }
        let entries: Vec<Entry> =
            merge.entries.iter().filter(|entry| entry.index > committed).cloned().collect();
        // The index after which the entries are appended. Without any, that of the PrepareMerge.
        let previous = entries.first().map_or(merge.commit, |first| first.index - 1);

        if previous > last {
            return self.panic(&self.log_gap_error(&entries, previous), ctx);
        }

        self.with_raft(ctx, |node| {
            let raft = &mut node.raft;
            // A log must not hold an entry of a later term than the peer's own, so adopt that term
            // first.
            if let Some(newest) = entries.last()
                && newest.term > raft.term
            {
                raft.become_follower(newest.term, raft::INVALID_ID);
            }
            let term = raft.raft_log.term(previous).expect("it is in the log, as was just seen");
            if entries.is_empty() {
                raft.raft_log.commit_to(merge.commit);
            } else {
                raft.raft_log.maybe_append(previous, term, merge.commit, &entries);
            }
        });
        self.handle_ready(ctx, out);
    }

    /// The error with which raft-rs panics if a CommitMerge's `entries`, which follow the index
    /// `previous`, would leave a gap after the end of this peer's log.
    fn log_gap_error(&self, entries: &[Entry], previous: u64) -> String {
        let Some(first) = entries.first() else {
            let last = self.last_index();
            return format!("to_commit {previous} is out of range [last_index {last}]");
        };
        let unstable = &self.node.raft.raft_log.unstable;
        let from = unstable.offset;
        let to = from + unstable.entries.len() as u64;
        format!("unstable.slice[{from}, {}] out of bound[{from}, {to}]", first.index)
    }

    /// The source's peer here is ready: goes on applying, beginning with the CommitMerge.
    fn on_source_ready(&mut self, ctx: &mut Context, out: &mut Outbox) {
        self.merging.pending_commit = None;
        self.merging.source_ready = true;
        self.apply(Vec::new(), ctx, out);
        self.handle_ready(ctx, out);
    }

    /// Applies CommitMerge: extends this region by the source's range.
    /// TiKV: `fsm/apply.rs:exec_commit_merge`, `fsm/peer.rs:on_ready_commit_merge`.
    pub(in crate::tikv::raftstore) fn apply_commit_merge(
        &mut self,
        merge: &CommitMerge,
        ctx: &mut Context,
        out: &mut Outbox,
    ) {
        self.merging.source_ready = false;
        // The target has changed since the source was prepared, so this merge is void.
        if merge.epoch != self.region().epoch {
            return;
        }

        let target = self.region().clone();
        let source = &merge.source;
        let mut region = (*target).clone();
        // The new version is above both old ones, so that PD and clients take the merged region for
        // newer than the source.
        region.epoch.version = region.epoch.version.max(source.epoch.version) + 1;
        let source_is_on_right = !region.end.is_empty() && region.end == source.start;
        if source_is_on_right {
            region.end = source.end.clone();
        } else {
            region.start = source.start.clone();
        }
        let region = self.change_range(region, ctx);
        ctx.checker.record_keys_moved(source.id, region.id);

        // Only the leader announces the merge, and reports it to PD.
        let mut cause = ctx.events.latest(EventSubject::Members(source.id));
        if self.is_leader() {
            let mut causes: Vec<EventId> =
                self.change_cause.take().into_iter().chain(cause).collect();
            causes.dedup();
            let (source, store) = (source.id, self.store());
            cause = Some(ctx.emit(EventKind::RegionsMerged { region, source, store }, causes));
            ctx.merged_away.push(source);
            self.wake(ctx);
            self.heartbeat_pd(ctx, out);
        }
        out.merged.push(MergedSource { source: source.id, target, cause });
    }
}

impl Store {
    /// Catches the source's peer here up to its PrepareMerge, and lets the target go on applying.
    /// Without such a peer the target waits for ever, as in TiKV:
    /// `fsm/peer.rs:on_catch_up_logs_for_merge`.
    pub(in crate::tikv::raftstore) fn catch_up_source(
        &mut self,
        target: RegionId,
        ctx: &mut Context,
    ) {
        let waiting = self.peer(target).and_then(|peer| peer.merging.pending_commit.as_deref());
        let Some(merge) = waiting.cloned() else { return };
        let (source, commit) = (merge.source.id, merge.commit);
        let Some(peer) = self.peer(source) else { return };

        // If the source's peer has not applied this PrepareMerge yet, it takes the missing entries
        // from the CommitMerge, because its own leader may already be merged away. Applying them
        // triggers a merge check, which calls this function again.
        let is_prepared = peer.merge_state().is_some_and(|state| state.commit == commit);
        if !is_prepared {
            return self.with_peer(source, ctx, |peer, ctx, out| peer.catch_up(&merge, ctx, out));
        }

        // TiKV panics if the source here differs from the one that the entry describes.
        if **peer.region() != merge.source {
            let (store, region) = (self.id(), source);
            let cause = ctx.events.latest(EventSubject::Members(source));
            let message = source_mismatch_error(&merge.source, peer.region());
            ctx.emit(EventKind::StorePanicked { store, region, message }, cause);
            return ctx.panicked.push(store);
        }

        // The target takes over the source's data.
        let size_mib = peer.size_mib;
        let rows = peer.node.store().rows.clone();
        if let Some(target_peer) = self.peers.get_mut(&target) {
            target_peer.size_mib += size_mib;
            self.cached_used_mib = None;
            target_peer.node.mut_store().rows.absorb(rows);
        }
        self.with_peer(target, ctx, PeerFsm::on_source_ready);
    }

    /// Destroys the source's peer, and records the merge target in its tombstone.
    pub(in crate::tikv::raftstore) fn destroy_merged(
        &mut self,
        merged: MergedSource,
        ctx: &mut Context,
    ) {
        let MergedSource { source, target, cause } = merged;
        self.destroy_peer(source, DestroyReason::Merged, cause, ctx);
        if let Some(tombstone) = self.tombstones.get_mut(&source) {
            tombstone.merged_into = Some(target);
        }
    }

    /// If the message is for a peer that was merged away here, tells the sender so and returns
    /// true. TiKV: `fsm/store.rs:check_msg`, "merged peer receives a stale message".
    pub(in crate::tikv::raftstore) fn answer_for_merged(
        &mut self,
        envelope: &Envelope,
        ctx: &mut Context,
    ) -> bool {
        let region = envelope.region;
        let Some(tombstone) = self.tombstones.get(&region) else { return false };
        // The tombstone is that of an earlier peer: the region has a live one here again.
        if self.peers.contains_key(&region) {
            return false;
        }
        let Some(target) = tombstone.merged_into.clone() else { return false };

        // A sender that was no member at the time of the merge only has to destroy itself.
        let epoch = tombstone.region.epoch;
        let is_member = tombstone.region.peer(envelope.from.id).is_some();
        let body = if is_member { MessageBody::MergedInto(target) } else { MessageBody::Gc };
        let mut out = Outbox::default();
        out.messages.push(Box::new(Envelope {
            region,
            from: envelope.to,
            to: envelope.from,
            epoch,
            range: None,
            body,
            cause: ctx.events.latest(EventSubject::Members(region)),
            sender_incarnation: None,
            recorded_as: None,
        }));
        self.flush_outbox(out, ctx);
        true
    }

    /// Handles the news that a peer's region was merged into `target`. The peer is destroyed if the
    /// target here is already past that merge; otherwise the target's log or snapshot absorbs it.
    /// TiKV: `fsm/peer.rs:need_gc_merge`.
    pub(in crate::tikv::raftstore) fn on_merged_into(
        &mut self,
        envelope: &Envelope,
        target: &Arc<Region>,
        ctx: &mut Context,
    ) {
        let source = envelope.region;
        if self.peer(source).is_none_or(|peer| peer.id() != envelope.to.id) {
            return;
        }
        self.merge_targets.insert(source, target.clone());

        // `target` is the region before the merge, so a later epoch here is past the merge.
        let target_peer = self.peer(target.id).filter(|peer| peer.is_initialized());
        let tombstone = self.tombstones.get(&target.id).map(|tombstone| &tombstone.region);
        let known = target_peer.map(PeerFsm::region).or(tombstone);
        let is_past_merge = known.is_some_and(|known| target.epoch.is_staler_than(known.epoch));
        if is_past_merge {
            let (target, cause) = (target.clone(), envelope.cause);
            self.destroy_merged(MergedSource { source, target, cause }, ctx);
            // An unsafe recovery plan may have been waiting for the destroyed peer.
            self.advance_plan(ctx);
        }
    }

    /// Whether this store was told that `source` is merged into `range`'s region, and `range` is
    /// that region after the merge.
    pub(in crate::tikv::raftstore) fn is_merged_into(
        &self,
        source: RegionId,
        range: &Region,
    ) -> bool {
        self.merge_targets.get(&source).is_some_and(|target| {
            target.id == range.id && target.epoch.version < range.epoch.version
        })
    }

    /// After a snapshot of `range` is applied, destroys the merged sources that it overlaps.
    pub(in crate::tikv::raftstore) fn destroy_merged_by_snapshot(
        &mut self,
        range: &Region,
        cause: Option<EventId>,
        ctx: &mut Context,
    ) {
        let has_snapshot =
            |peer: &PeerFsm| peer.is_initialized() && peer.region().epoch == range.epoch;
        if !self.peer(range.id).is_some_and(has_snapshot) {
            return;
        }

        let overlaps = |peer: &&PeerFsm| {
            peer.region_id() != range.id && peer.is_initialized() && peer.region().overlaps(range)
        };
        let sources: Vec<RegionId> =
            self.peers().filter(overlaps).map(PeerFsm::region_id).collect();
        for source in sources {
            if let Some(target) = self.merge_targets.remove(&source) {
                self.destroy_merged(MergedSource { source, target, cause }, ctx);
            }
        }
    }
}

/// TiKV's panic message for a merge source that differs from the one in the CommitMerge. TiKV
/// prints the keys and the peers as well: `fsm/apply.rs:exec_commit_merge`.
fn source_mismatch_error(expected: &Region, existing: &Region) -> String {
    let describe = |region: &Region| {
        let id = region.id;
        let conf_ver = region.epoch.conf_ver;
        let version = region.epoch.version;
        format!("id: {id} region_epoch {{ conf_ver: {conf_ver} version: {version} }}")
    };
    format!("source_region {} not match exist region {}", describe(expected), describe(existing))
}
