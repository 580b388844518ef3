//! The handover of a Region's leadership to another voter.
//! TiKV: `peer.rs:{propose_transfer_leader, pre_transfer_leader}`.

use super::peer::PeerFsm;
use crate::base::region::Peer;
use crate::runtime::context::Context;

impl PeerFsm {
    /// Hands the leadership to `successor`, unless that peer cannot or will not take it.
    ///
    /// raft-rs drops proposals during a handover, so TiKV asks the successor first, and begins only
    /// after its answer. Here, that question and its answer take no time.
    pub(super) fn transfer_leader(&mut self, successor: Peer, ctx: &mut Context) {
        if self.is_too_full_to_lead(successor, &ctx.disks) {
            return;
        }

        self.wake(ctx);
        let (own, other, region) = (self.store(), successor.store, self.region_id());
        let is_dropped =
            ctx.network.drops_all(own, other, region) || ctx.network.drops_all(other, own, region);
        if ctx.can_answer(other, own) && !is_dropped {
            self.with_raft(ctx, |node| node.transfer_leader(successor.id.0));
        }
    }
}
