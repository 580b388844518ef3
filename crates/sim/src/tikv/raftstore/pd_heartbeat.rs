//! The region heartbeat, by which a leader reports its region to PD. TiKV: `peer.rs:heartbeat_pd`.

use super::peer::{Outbox, PEER_DOWN_MS, PeerFsm};
use crate::base::ids::{PeerId, SECOND};
use crate::base::region::Peer;
use crate::proto::event::EventSubject;
use crate::proto::message::RegionHeartbeat;
use crate::runtime::context::Context;

impl PeerFsm {
    /// Sends the periodic region heartbeat, and schedules the next on a leader that is awake.
    pub(super) fn on_pd_tick(&mut self, ctx: &mut Context, out: &mut Outbox) {
        self.pd_tick_armed = false;
        self.heartbeat_pd(ctx, out);
        if self.is_leader() && !self.is_hibernated() {
            self.arm_pd_tick(ctx);
        }
    }

    /// Reports the region to PD. TiKV: `peer.rs:heartbeat_pd`.
    pub(super) fn heartbeat_pd(&mut self, ctx: &mut Context, out: &mut Outbox) {
        // Only a leader knows the state of the members, so PD learns of a region only from it.
        if !self.is_leader() {
            return self.last_heard.clear();
        }

        let region = self.region().clone();
        let now = ctx.now;
        let own_id = self.id;
        let others = || region.peers.iter().copied().filter(|peer| peer.id != own_id);
        let mut down_peers = Vec::new();
        for peer in others() {
            // A leader begins to count when it first looks, so after each election a dead member
            // counts as up for another ten minutes. TiKV: `peer.rs:check_peers`,
            // `collect_down_peers`.
            match self.last_heard.iter().find(|(id, _)| *id == peer.id) {
                Some((_, heard_at)) if now.since(*heard_at) >= PEER_DOWN_MS => {
                    down_peers.push((peer, now.since(*heard_at) / SECOND));
                }
                Some(_) => {}
                None => self.last_heard.push((peer.id, now)),
            }
        }
        self.down_peers = down_peers.iter().map(|(peer, _)| peer.id).collect();

        let truncated = self.node.store().truncated_index;
        // A pending peer needs entries that are already compacted, so only a snapshot helps it.
        // TiKV: `peer.rs:collect_pending_peers`.
        let lacks_log = |peer: &Peer| {
            let progress = self.node.raft.prs().get(peer.id.0);
            progress.is_some_and(|progress| progress.matched < truncated)
        };
        let pending_peers: Vec<Peer> = others().filter(lacks_log).collect();
        self.pending_peers = pending_peers.iter().map(|peer| peer.id).collect();

        let replication = self.region_replication();
        let last_member_change = ctx.events.latest(EventSubject::Members(region.id));
        // The cause is the later of the last change of members and the leader's election.
        out.heartbeats.push(RegionHeartbeat {
            leader: self.as_member(),
            term: self.term(),
            down_peers,
            pending_peers,
            approximate_size_mib: self.size_mib,
            approximate_keys: self.rows(),
            replication,
            cause: last_member_change.max(self.cause),
            region,
        });
    }

    /// Reports to PD at once if `from` was pending and has caught up: an operator may wait for it.
    /// TiKV: `peer.rs:any_new_peer_catch_up`.
    pub(super) fn note_catch_up(&mut self, from: PeerId, ctx: &mut Context, out: &mut Outbox) {
        if !self.is_leader() || !self.pending_peers.contains(&from) {
            return;
        }
        let truncated = self.node.store().truncated_index;
        let progress = self.node.raft.prs().get(from.0);
        if progress.is_some_and(|progress| progress.matched >= truncated) {
            self.heartbeat_pd(ctx, out);
        }
    }
}
