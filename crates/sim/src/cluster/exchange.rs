//! What passes between the stores and PD.

use std::borrow::Cow;

use super::{Cluster, GET_STORE_TRIES, PD_RETRY_MS};
use crate::base::ids::{Millis, RegionId, StoreId};
use crate::base::store::StoreState;
use crate::proto::event::{EventKind, Subject};
use crate::proto::message::{
    AskSplit, GetStoreError, MemberQuestion, RegionHeartbeat, Schedule, StoreHeartbeat,
};
use crate::tikv::raft_client::PD_PATIENCE_MS;
use crate::world::event_queue::{ConnectionTimer, Incarnation, Scheduled};

impl Cluster {
    /// Whether a store in service would tell the store's peer of the region that it is no member
    /// any more, if it asked those that it takes for members: a peer that missed its own removal
    /// finds out in no other way.
    pub fn would_learn_of_removal(&self, region: RegionId, store: StoreId) -> bool {
        let Some(leftover) = self.stores.get(&store).and_then(|store| store.peer(region)) else {
            return false;
        };
        let others = leftover.region().peers.iter().filter(|peer| peer.id != leftover.id());
        let serving = others.filter(|peer| {
            let record = self.pd.stores().get(&peer.store);
            record.is_some_and(|record| record.state != StoreState::Tombstone)
        });
        let mut stores = serving.filter_map(|peer| self.stores.get(&peer.store));
        let epoch = leftover.region().epoch;
        stores.any(|other| other.is_running() && other.knows_removed(region, store, epoch))
    }

    pub(super) fn store_heartbeat(&mut self, heartbeat: StoreHeartbeat, incarnation: Incarnation) {
        let response = self.pd.on_store_heartbeat(self.ctx.now, heartbeat, &mut self.ctx.events);
        if let Some(latency) = self.ctx.network.latency_from_pd(incarnation.store) {
            self.ctx.schedule(latency, Scheduled::StoreResponse(Box::new(response), incarnation));
            self.log_refused_heartbeat(incarnation.store);
        }
        self.arm_pd();
    }

    /// A Tombstone, or a store that PD has no record of, goes on and only logs PD's error.
    /// TiKV: `worker/pd.rs:handle_store_heartbeat`.
    fn log_refused_heartbeat(&mut self, store: StoreId) {
        let state = self.pd.stores().get(&store).map(|record| record.state);
        let is_tombstone = state == Some(StoreState::Tombstone);
        if self.pd.is_serving() && (is_tombstone || state.is_none()) {
            let cause = self.ctx.events.latest(Subject::Record(store));
            self.ctx.emit(EventKind::StoreHeartbeatRefused { store, is_tombstone }, cause);
            self.logged_refusals += 1;
        }
    }

    pub(super) fn region_heartbeat(&mut self, heartbeat: RegionHeartbeat) {
        let now = self.ctx.now;
        let order = self.pd.on_region_heartbeat(now, heartbeat, &mut self.ctx.events);
        self.dispatch_schedule(order);
        self.arm_pd();
    }

    pub(super) fn ask_split(&mut self, asked: Box<AskSplit>, incarnation: Incarnation) {
        let ids = self.pd.ask_split(self.ctx.now, &asked);
        if let Some(latency) = self.ctx.network.latency_from_pd(incarnation.store) {
            self.ctx.schedule(latency, Scheduled::SplitAnswer(asked, ids, incarnation));
        }
    }

    pub(super) fn ask_stores(&mut self, incarnation: Incarnation) {
        let answers =
            self.ctx.network.latency_from_pd(incarnation.store).filter(|_| self.pd.is_serving());
        if let Some(latency) = answers {
            let stores = self.pd.addresses().into();
            self.ctx.schedule(latency, Scheduled::StoreList(incarnation, stores));
        }
    }

    pub(super) fn ask_member(&mut self, question: &MemberQuestion) {
        self.pd.on_member_question(self.ctx.now, *question, &mut self.ctx.events);
        self.arm_pd();
    }

    /// Without a leader PD does not answer: TiKV's client asks again each second, ten times.
    /// TiKV: `pd_client/src/util.rs:sync_request`.
    pub(super) fn get_store(&mut self, timer: ConnectionTimer, asked_at: Millis) {
        let waited = self.ctx.now.since(asked_at);
        if !self.pd.is_serving() && waited < GET_STORE_TRIES * PD_RETRY_MS {
            return self.ctx.schedule(PD_RETRY_MS, Scheduled::GetStore { timer, asked_at });
        }
        let answer = self.pd.get_store(timer.target).map(Cow::into_owned);
        let (wait, answer) = match self.ctx.network.latency_from_pd(timer.store) {
            Some(latency) => (latency, answer),
            None => (PD_PATIENCE_MS, Err(GetStoreError::Unreachable)),
        };
        self.ctx.schedule(wait, Scheduled::StoreAnswer(timer, Box::new(answer)));
    }

    /// Sends PD's orders to the leaders they are for.
    pub(super) fn dispatch_schedule(&mut self, orders: impl IntoIterator<Item = Schedule>) {
        for order in orders {
            if let Some(latency) = self.ctx.network.latency_from_pd(order.target.store) {
                self.ctx.schedule(latency, Scheduled::Schedule(Box::new(order)));
            }
        }
    }

    /// Schedules the next call of PD.
    pub(super) fn arm_pd(&mut self) {
        let Some(due) = self.pd.next_due() else { return };
        let due = due.max(self.ctx.now);
        if self.pd_due.is_none_or(|armed| due < armed) {
            self.pd_due = Some(due);
            self.ctx.queue.push(due, Scheduled::PdDue);
        }
    }

    pub(super) fn pd_is_due(&mut self) {
        if self.pd_due != Some(self.ctx.now) {
            return;
        }
        self.pd_due = None;
        let (was_serving, had_leader) = (self.pd.is_serving(), self.pd.has_leader());
        let orders = self.pd.advance(self.ctx.now, &mut self.ctx.events);
        self.dispatch_schedule(orders);
        if !had_leader {
            self.start_waiting_stores();
        }
        if !was_serving && self.pd.is_serving() {
            self.ctx.schedule(PD_RETRY_MS, Scheduled::PdReconnected);
        }
        self.arm_pd();
    }
}
