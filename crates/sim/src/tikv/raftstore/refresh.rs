//! How a store reacts when PD does not know a store that it tries to resolve. This is a fix
//! proposed for tikv#18440, and is in no release.
//!
//! The store asks PD for the list of all stores, since the unknown one may have registered
//! meanwhile. Each leader here with a member on that store asks PD whether the store is given up,
//! in which case PD removes the member. Once no region here has one, the connection tasks end.

use super::{PeerFsm, Store};
use crate::base::ids::{EventId, StoreId};
use crate::proto::decision::Choice;
use crate::proto::message::MemberQuestion;
use crate::runtime::context::Context;
use crate::runtime::event_queue::Scheduled;
use crate::tikv::raft_client::record_unknown_store;

impl Store {
    /// Asks PD about `target`, which PD did not know, or stops connecting to it if no region needs
    /// it. `cause` is the failed resolve.
    pub(super) fn refresh_unknown_store(
        &mut self,
        target: StoreId,
        cause: EventId,
        ctx: &mut Context,
    ) {
        if !self.has_member_on(target) {
            record_unknown_store(self.id(), target, Choice::DroppedUnknownStore, ctx);
            return self
                .with_client(ctx, |client, ctx, out| client.close_connections(target, ctx, out));
        }

        let Some(latency) = ctx.network.latency_to_pd(self.id()) else { return };
        record_unknown_store(self.id(), target, Choice::CheckedUnknownStore, ctx);
        ctx.send(Some(latency), Scheduled::AskStores(self.incarnation()));
        for peer in self.peers().filter(|peer| peer.is_leader()) {
            let region = peer.region();
            if let Some(member) = region.peer_on(target) {
                let (region, epoch) = (region.id, region.epoch);
                let question = MemberQuestion { region, epoch, member, cause };
                ctx.send(Some(latency), Scheduled::AskMember(Box::new(question), self.id()));
            }
        }
    }

    /// PD's list of stores has arrived.
    pub(crate) fn on_store_list(&mut self, stores: Vec<(StoreId, String)>, ctx: &mut Context) {
        self.with_client(ctx, |client, ctx, _| client.on_store_list(stores, ctx.now));
    }

    /// The stores that this one keeps trying to resolve although no region here has a member on
    /// them: a resolve loop, once running, does not look at membership.
    pub fn orphaned_resolve_loops(&self) -> Vec<StoreId> {
        let loops = self.client.connections().filter(|(_, task)| task.is_resolve_loop());
        let mut targets: Vec<StoreId> = loops.map(|(id, _)| id.target).collect();
        targets.dedup();
        targets.retain(|target| !self.has_member_on(*target));
        targets
    }

    /// Whether a region here has a member on `target`.
    pub fn has_member_on(&self, target: StoreId) -> bool {
        self.peers().map(PeerFsm::region).any(|region| region.peer_on(target).is_some())
    }
}
