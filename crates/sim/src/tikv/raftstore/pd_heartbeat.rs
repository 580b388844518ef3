//! The region heartbeat, by which a leader reports its region to PD. TiKV: `peer.rs:heartbeat_pd`.

use super::peer::{Outbox, PEER_DOWN_MS, PeerFsm};
use crate::base::ids::{Millis, PeerId, SECOND};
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
        // Only a leader knows the state of the members, so only a leader reports. A former leader
        // forgets when it last heard from them.
        if !self.is_leader() {
            return self.last_heard.clear();
        }

        let down_peers = self.collect_down_peers(ctx.now);
        self.down_peers = down_peers.iter().map(|(peer, _)| peer.id).collect();
        let pending_peers = self.collect_pending_peers();
        self.pending_peers = pending_peers.iter().map(|peer| peer.id).collect();

        let region = self.region().clone();
        let replication = self.region_replication();
        let last_member_change = ctx.events.latest(EventSubject::Members(region.id));
        out.heartbeats.push(RegionHeartbeat {
            leader: self.as_member(),
            term: self.term(),
            down_peers,
            pending_peers,
            approximate_size_mib: self.size_mib,
            approximate_keys: self.rows(),
            replication,
            // The cause is the later of the last change of members and the leader's election.
            cause: last_member_change.max(self.cause),
            region,
        });
    }

    /// The members that this leader has not heard from for ten minutes, each with the seconds of
    /// its silence. TiKV: `peer.rs:{check_peers, collect_down_peers}`.
    fn collect_down_peers(&mut self, now: Millis) -> Vec<(Peer, u64)> {
        let region = self.region().clone();
        let own_id = self.id;
        let mut down_peers = Vec::new();
        for peer in region.peers.iter().copied().filter(|peer| peer.id != own_id) {
            match self.last_heard.iter().find(|(id, _)| *id == peer.id) {
                Some((_, heard_at)) if now.since(*heard_at) >= PEER_DOWN_MS => {
                    down_peers.push((peer, now.since(*heard_at) / SECOND));
                }
                Some(_) => {}
                // The silence of a member that was never heard counts from now. So after each
                // election, a dead member counts as up for another ten minutes.
                None => self.last_heard.push((peer.id, now)),
            }
        }
        down_peers
    }

    /// The pending members: those that need entries which are already compacted, so that only a
    /// snapshot helps them. TiKV: `peer.rs:collect_pending_peers`.
    fn collect_pending_peers(&self) -> Vec<Peer> {
        let truncated = self.node.store().truncated_index;
        let lacks_log = |peer: &Peer| {
            let progress = self.node.raft.prs().get(peer.id.0);
            progress.is_some_and(|progress| progress.matched < truncated)
        };
        let others = self.region().peers.iter().copied().filter(|peer| peer.id != self.id);
        others.filter(lacks_log).collect()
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
