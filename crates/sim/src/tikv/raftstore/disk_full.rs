//! TiKV's handling of full disks. A full store keeps running and serves reads. Its leaders refuse
//! writes and move away, and its followers get new entries only if a quorum needs them.
//! TiKV: `peer.rs:{check_normal_proposal_with_disk_full_opt, refill_disk_full_peers}`.

use std::cmp::Reverse;

use super::Store;
use super::membership::has_quorum_without;
use super::peer::{Outbox, PeerFsm};
use crate::base::disk::{DiskSpace, DiskUsage};
use crate::base::ids::{EventId, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::store::Engine;
use crate::proto::event::EventKind;
use crate::runtime::context::Context;
use crate::runtime::disks::Disks;

/// Unanswered appends that a leader allows a follower. TiKV: `raft-max-inflight-msgs`.
pub(super) const MAX_INFLIGHT: usize = 256;

impl Store {
    /// The total size of the store's replicas, from the cache if that is valid.
    pub(crate) fn used_mib(&self) -> u64 {
        self.cached_used_mib.unwrap_or_else(|| {
            let running = self.peers().filter(|peer| peer.is_initialized()).map(PeerFsm::size_mib);
            running.chain(self.disk.values().map(|peer| peer.size_mib)).sum()
        })
    }

    /// Measures and returns the disk's space. For a TiKV store, also records a change of the usage
    /// level (normal, almost full, full). TiKV: `server.rs:init_storage_stats_task`.
    pub(crate) fn check_disk(&mut self, cause: Option<EventId>, ctx: &mut Context) -> DiskSpace {
        let store = self.id();
        let space = ctx.disks.space(store, self.used_mib());
        self.cached_used_mib = Some(space.used_mib);
        let from = ctx.disks.usage(store);
        let to = space.usage();
        if from != to && self.meta.engine == Engine::TiKv {
            ctx.disks.set_usage(store, to);
            ctx.emit(EventKind::DiskUsageChanged { store, from, space }, cause);
        }
        space
    }
}

impl PeerFsm {
    /// The stores of the full followers. A leader always counts on its own log.
    fn full_followers(&self, disks: &Disks) -> Vec<StoreId> {
        let followers = self.region().peers.iter().filter(|peer| peer.id != self.id);
        let stores = followers.map(|peer| peer.store);
        stores.filter(|store| disks.usage(*store) != DiskUsage::Normal).collect()
    }

    /// Whether a leader may propose a write. If only its own disk is full, it transfers the
    /// leadership to a voter with space, where the client's retry can succeed.
    pub(super) fn admit_write(&mut self, ctx: &mut Context, out: &mut Outbox) -> bool {
        self.throttle_full_followers(&ctx.disks);
        if !ctx.disks.is_any_full() {
            return true;
        }
        // The write could not commit without followers whose disks are full.
        if !has_quorum_without(self.region(), &self.full_followers(&ctx.disks)) {
            return false;
        }
        let has_space = |store| ctx.disks.usage(store) == DiskUsage::Normal;
        if has_space(self.store()) {
            return true;
        }

        // Only this leader's disk is in the way: refuse the write, and hand over to a live voter.
        let successor = self.region().peers.iter().copied().find(|peer| {
            peer.role != PeerRole::Learner
                && has_space(peer.store)
                && !self.down_peers.contains(&peer.id)
        });
        if let Some(successor) = successor {
            self.transfer_leader(successor, ctx);
            self.handle_ready(ctx, out);
        }
        false
    }

    /// Whether a member refuses the leadership because of its disk.
    /// TiKV: `peer.rs:maybe_reject_transfer_leader_msg`, `fsm/peer.rs:on_raft_message`.
    pub(super) fn is_too_full_to_lead(&self, member: Peer, disks: &Disks) -> bool {
        match disks.usage(member.store) {
            DiskUsage::Normal => false,
            // An almost full member takes over only from a leader that lacks space too.
            DiskUsage::AlmostFull => disks.usage(self.store()) == DiskUsage::Normal,
            DiskUsage::AlreadyFull => true,
        }
    }

    /// Stops replication to full followers, and resumes it when they have space again.
    #[inline]
    pub(super) fn throttle_full_followers(&mut self, disks: &Disks) {
        // Once the last disk has space again, one more pass is needed to lift the limits.
        if (self.is_throttling || disks.is_any_full()) && self.is_leader() {
            self.set_inflight_limits(disks);
        }
    }

    /// Limits the unanswered appends to a full follower: to one if the quorum needs it, else none.
    fn set_inflight_limits(&mut self, disks: &Disks) {
        let region = self.region().clone();
        let full = self.full_followers(disks);
        self.is_throttling = !full.is_empty();
        let needed = self.needed_for_quorum(&full, disks);
        for peer in &region.peers {
            let limit = if !full.contains(&peer.store) {
                MAX_INFLIGHT
            } else if needed.contains(&peer.store) {
                1
            } else {
                0
            };
            self.node.raft.adjust_max_inflight_msgs(peer.id.0, limit);
        }
    }

    /// Of the followers on `full` stores, those without which there is no quorum. They still get
    /// entries, because otherwise no change of members could commit, and PD could not move the
    /// Region to stores with space.
    fn needed_for_quorum(&self, full: &[StoreId], disks: &Disks) -> Vec<StoreId> {
        let region = self.region();
        if has_quorum_without(region, full) {
            return Vec::new();
        }

        let is_down = |peer: &&Peer| self.down_peers.contains(&peer.id);
        let down = region.peers.iter().filter(is_down).map(|peer| peer.store);
        let mut left_out: Vec<StoreId> = down.chain(full.iter().copied()).collect();
        let mut needed = Vec::new();
        // Take full followers back until there is a quorum: the least full first, then the one
        // with the longest log.
        while !has_quorum_without(region, &left_out) {
            let candidates =
                region.peers.iter().filter(|peer| !is_down(peer) && left_out.contains(&peer.store));
            let best = candidates.min_by_key(|peer| {
                let next = self.node.raft.prs().get(peer.id.0).map(|progress| progress.next_idx);
                (disks.usage(peer.store), Reverse(next))
            });
            // Too many members are down: even all full followers would not make a quorum.
            let Some(best) = best else { return Vec::new() };
            left_out.retain(|store| *store != best.store);
            needed.push(best.store);
        }
        needed
    }
}
