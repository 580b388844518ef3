//! A leader's compaction of its Raft log, which also cancels the snapshots that it makes useless.
//! TiKV: `fsm/peer.rs:on_raft_gc_log_tick`.
//!
//! A snapshot takes a time that depends on its size, and then the network's latency. The first part
//! counts as its generation, and only during that can the leader cancel it.

use super::peer::{HEARTBEAT_TICKS, Outbox, PeerFsm, TICK_MS};
use super::proposal::Proposal;
use crate::base::ids::{Millis, SECOND};
use crate::base::region::Peer;
use crate::base::release::SnapshotCancel;
use crate::proto::decision::{Choice, DecisionSubject};
use crate::proto::event::EventKind;
use crate::proto::recorded::DropReason;
use crate::runtime::context::Context;
use crate::runtime::network::SNAPSHOT_MS_PER_MIB;

/// Ticks between checks of the log's length. TiKV: `raft-log-gc-tick-interval` (3 s).
const LOG_GC_TICKS: u64 = 3;
/// The log is compacted once every member has this many entries. TiKV: `raft-log-gc-threshold`.
const LOG_GC_THRESHOLD: u64 = 50;
/// The silence after which a leader no longer caches entries for a member.
/// TiKV: the heartbeat interval plus `raft-entry-cache-life-time`.
const CACHE_ALIVE_MS: u64 = HEARTBEAT_TICKS as u64 * TICK_MS + 30 * SECOND;

/// The generation of a snapshot for one member. TiKV: `SnapState::Generating`.
#[derive(Clone, Copy, Debug)]
pub(super) struct SnapshotGeneration {
    to: Peer,
    ends_at: Millis,
}

impl PeerFsm {
    /// Proposes a log compaction if one is due.
    pub(super) fn maybe_compact_log(&mut self, ctx: &mut Context) {
        // The log of a merge's source is kept, because the target still needs its entries.
        let is_due = self.ticks.is_multiple_of(LOG_GC_TICKS) && self.merge_state().is_none();
        if !self.is_leader() || !is_due {
            return;
        }
        self.cancel_snapshots_behind_cache(ctx);

        let first = self.first_index();
        let replicated =
            self.node.raft.prs().iter().map(|(_, progress)| progress.matched).min().unwrap_or(0);
        let applied = self.applied_index();
        let first_kept = if applied >= first + ctx.raft_log_gc_count_limit {
            // The log is too long, as when a member is absent. Drop at least half of it. That
            // member will need a snapshot when it returns.
            replicated.max(first + (applied - first) / 2)
        } else if replicated >= first + LOG_GC_THRESHOLD {
            // Normally, drop only entries that all members have, so that none needs a snapshot.
            replicated.min(applied)
        } else {
            return;
        };
        self.propose_compaction(first_kept - 1, ctx);
    }

    /// Compacts the log up to the applied index, even if a member still lacks entries.
    pub(crate) fn compact_log(&mut self, ctx: &mut Context, out: &mut Outbox) {
        self.wake(ctx);
        self.propose_compaction(self.applied_index(), ctx);
        self.handle_ready(ctx, out);
    }

    fn propose_compaction(&mut self, index: u64, ctx: &mut Context) {
        // Every release cancels a snapshot from which the log could not continue any more.
        for to in self.members_with_outdated_snapshot(index + 1, ctx.now) {
            self.cancel_snapshot(to, ctx);
        }

        let bytes = Proposal::CompactLog(index).encode();
        // If the proposal is dropped, the next log GC tick tries again.
        let _ = self.with_raft(ctx, |node| node.propose(Vec::new(), bytes));
    }

    /// Notes that raft-rs has asked for a snapshot for the member `to`.
    pub(super) fn note_snapshot_generation(&mut self, to: Peer, now: Millis) {
        let ends_at = now.after(self.size_mib * SNAPSHOT_MS_PER_MIB);
        self.snapshot_generations.retain(|earlier| earlier.to.id != to.id && now < earlier.ends_at);
        self.snapshot_generations.push(SnapshotGeneration { to, ends_at });
    }

    /// The bug of 8.5.2 to 8.5.4 (tikv#18872). At each check, a leader drops from its cache the
    /// entries that all live members have. These releases then cancel snapshots as if the
    /// entries had left the log, too. While clients write, that hits every snapshot whose
    /// generation lasts until the next check. TiKV 8.5.2: `peer_storage.rs:on_compact_raftlog`.
    fn cancel_snapshots_behind_cache(&mut self, ctx: &mut Context) {
        if self.snapshot_generations.is_empty() {
            return;
        }
        let first_cached = self.first_cached_index(ctx.now);
        for to in self.members_with_outdated_snapshot(first_cached, ctx.now) {
            let subject = DecisionSubject::Region(self.region_id());
            ctx.record_decision(self.store, subject, |cancel| match cancel {
                SnapshotCancel::WhenOutdated => Choice::CanceledSnapshot(to.store),
                SnapshotCancel::WhenLogIsCut => Choice::KeptSnapshot(to.store),
            });
            if ctx.behaviors.is(SnapshotCancel::WhenOutdated) {
                self.cancel_snapshot(to, ctx);
            }
        }
    }

    /// The index from which the leader keeps entries in its cache. TiKV: `alive_cache_idx`.
    fn first_cached_index(&self, now: Millis) -> u64 {
        let truncated = self.first_index() - 1;
        let mut first_cached = self.last_index().min(self.applied_index() + 1);
        for (peer, heard_at) in &self.last_heard {
            let Some(progress) = self.node.raft.prs().get(peer.0) else { continue };
            // A member that is behind the compacted log has no use for the cache. One at index 0
            // keeps all of it: that is a new member, or one that this leader has not yet matched.
            // So a change of leader ends the bug.
            let needs_cache = progress.matched >= truncated || progress.matched == 0;
            if needs_cache && now.since(*heard_at) < CACHE_ALIVE_MS {
                first_cached = first_cached.min(progress.matched);
            }
        }
        first_cached
    }

    /// The members whose snapshot is still being generated, and would leave a gap before the entry
    /// `first_kept`. TiKV: `peer_storage.rs:cancel_generating_snap`.
    fn members_with_outdated_snapshot(&self, first_kept: u64, now: Millis) -> Vec<Peer> {
        let mut members = Vec::new();
        for SnapshotGeneration { to, ends_at } in &self.snapshot_generations {
            let progress = self.node.raft.prs().get(to.id.0);
            // For raft-rs, index 0 means that no snapshot is under way.
            let snapshot_index = progress.map_or(0, |progress| progress.pending_snapshot);
            if now < *ends_at && snapshot_index != 0 && snapshot_index + 1 < first_kept {
                members.push(*to);
            }
        }
        members
    }

    fn cancel_snapshot(&mut self, to: Peer, ctx: &mut Context) {
        let (region, store) = (self.region_id(), self.store);
        for id in ctx.queue.cancel_snapshot(region, to.id) {
            ctx.record_loss(Some(id), DropReason::Canceled);
        }
        ctx.emit(EventKind::SnapshotCanceled { region, store, to: to.store }, self.cause);
        self.with_raft(ctx, |node| node.report_snapshot(to.id.0, raft::SnapshotStatus::Failure));
    }
}
