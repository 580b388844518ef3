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
        let can_answer = ctx.network.is_running(successor.store)
            && !ctx.machines.is_stalled(successor.store)
            && ctx.network.is_open_both_ways(self.store(), successor.store);
        if can_answer {
            self.with_raft(ctx, |node| node.transfer_leader(successor.id.0));
        }
    }
}
