//! The messages between the stores and PD. Each handler passes a store's request to PD, and
//! schedules PD's response unless the link is cut. PD's own timer is driven from here too.
//!
//! An *incarnation* is one life of a store's process, from a start to a stop. A response is
//! addressed to one, so that a restarted store ignores it.

use std::borrow::Cow;

use super::{Cluster, GET_STORE_TRIES, PD_RETRY_MS};
use crate::base::ids::{Millis, RegionId, StoreId};
use crate::base::store::StoreState;
use crate::proto::event::{EventKind, EventSubject};
use crate::proto::message::{
    AskSplit, GetStoreError, MemberQuestion, RegionHeartbeat, ScheduleRequest, StoreHeartbeat,
};
use crate::proto::recorded::DropReason;
use crate::runtime::event_queue::{ConnectionTimer, Incarnation, Scheduled};
use crate::tikv::raft_client::PD_TIMEOUT_MS;

impl Cluster {
    /// Whether the peer of `region` on `store` could find out that it has been removed. A peer that
    /// missed its own removal can only learn of it by asking the members that it still knows, so
    /// one of them must run, be in service, and know of the removal.
    pub fn would_learn_of_removal(&self, region: RegionId, store: StoreId) -> bool {
        let Some(leftover) = self.stores.get(&store).and_then(|store| store.peer(region)) else {
            return false;
        };
        let epoch = leftover.region().epoch;
        let can_tell = |member: StoreId| {
            let record = self.pd.stores().get(&member);
            let is_in_service = record.is_some_and(|record| record.state != StoreState::Tombstone);
            let Some(other) = self.stores.get(&member) else { return false };
            is_in_service && other.is_running() && other.knows_removed(region, store, epoch)
        };
        leftover.region().peers.iter().any(|peer| peer.id != leftover.id() && can_tell(peer.store))
    }

    /// Passes a store heartbeat to PD, and sends the response to the process `incarnation`.
    pub(super) fn handle_store_heartbeat(
        &mut self,
        heartbeat: StoreHeartbeat,
        incarnation: Incarnation,
    ) {
        let record = self.pd.stores().get(&heartbeat.store);
        if !self.pd.is_serving() {
            self.ctx.record_discard(DropReason::PdUnavailable);
        } else if record.is_none_or(|record| record.state == StoreState::Tombstone) {
            self.ctx.record_discard(DropReason::StoreUnknownToPd);
        }

        let response = self.pd.on_store_heartbeat(self.ctx.now, heartbeat, &mut self.ctx.events);
        let latency = self.ctx.network.latency_from_pd(incarnation.store);
        self.ctx.send(latency, Scheduled::StoreResponse(Box::new(response), incarnation));
        if latency.is_some() {
            self.log_refused_heartbeat(incarnation.store);
        }
        self.schedule_pd_timer();
    }

    /// Logs PD's error for the heartbeat of a Tombstone or an unknown store, which keeps running.
    /// TiKV: `worker/pd.rs:handle_store_heartbeat`.
    fn log_refused_heartbeat(&mut self, store: StoreId) {
        let state = self.pd.stores().get(&store).map(|record| record.state);
        let is_tombstone = state == Some(StoreState::Tombstone);
        let is_unknown = state.is_none();
        if self.pd.is_serving() && (is_tombstone || is_unknown) {
            // The cause is the last change of PD's record of the store.
            let cause = self.ctx.events.latest(EventSubject::Record(store));
            self.ctx.emit(EventKind::StoreHeartbeatRefused { store, is_tombstone }, cause);
            // Count the event, so that the hash that compares runs can ignore it: it is only a log
            // line, and does not affect the run.
            self.logged_refusals += 1;
        }
    }

    /// Passes a Region heartbeat to PD, which may respond with the next step of an operator.
    pub(super) fn handle_region_heartbeat(&mut self, heartbeat: RegionHeartbeat) {
        let now = self.ctx.now;
        let recorded = self.ctx.recorder.handling().map(|_| heartbeat.clone());
        let step = self.pd.on_region_heartbeat(now, heartbeat, &mut self.ctx.events);
        if let Some(reason) = recorded.and_then(|heartbeat| self.refusal_of(&heartbeat)) {
            self.ctx.record_discard(reason);
        }
        self.send_operator_steps(step);
        self.schedule_pd_timer();
    }

    /// Why PD has not taken over a Region heartbeat that it has just handled; `None` if it has.
    fn refusal_of(&self, heartbeat: &RegionHeartbeat) -> Option<DropReason> {
        if !self.pd.is_serving() {
            return Some(DropReason::PdUnavailable);
        }
        let Some(record) = self.pd.stores().get(&heartbeat.leader.store) else {
            return Some(DropReason::StoreUnknownToPd);
        };
        let is_taken_over = self.pd.region(heartbeat.region.id).is_some_and(|known| {
            known.region.epoch == heartbeat.region.epoch && known.leader == Some(heartbeat.leader)
        });
        if is_taken_over {
            None
        } else if record.state == StoreState::Tombstone {
            Some(DropReason::StoreUnknownToPd)
        } else {
            Some(DropReason::StaleHeartbeat)
        }
    }

    /// Asks PD for the IDs of a split, and sends the response to the leader's process.
    pub(super) fn handle_ask_split(&mut self, request: Box<AskSplit>, incarnation: Incarnation) {
        let ids = self.pd.ask_split(self.ctx.now, &request);
        self.ctx.send_from_pd(incarnation.store, Scheduled::SplitAnswer(request, ids, incarnation));
    }

    /// Sends PD's list of stores and addresses to the process that asked for it.
    pub(super) fn handle_ask_stores(&mut self, incarnation: Incarnation) {
        if !self.pd.is_serving() {
            return self.ctx.record_discard(DropReason::PdUnavailable);
        }
        let stores = self.pd.addresses().into();
        self.ctx.send_from_pd(incarnation.store, Scheduled::StoreList(incarnation, stores));
    }

    pub(super) fn handle_member_question(&mut self, question: &MemberQuestion) {
        self.pd.on_member_question(self.ctx.now, *question, &mut self.ctx.events);
        self.schedule_pd_timer();
    }

    /// Answers a store's request for the address of `timer.target`. While PD has no leader, TiKV's
    /// client retries each second, ten times. TiKV: `pd_client/src/util.rs:sync_request`.
    pub(super) fn handle_get_store(&mut self, timer: ConnectionTimer, asked_at: Millis) {
        let waited_ms = self.ctx.now.since(asked_at);
        if !self.pd.is_serving() {
            self.ctx.record_discard(DropReason::PdUnavailable);
            if waited_ms < GET_STORE_TRIES * PD_RETRY_MS {
                let retry = Scheduled::GetStore { timer, asked_at };
                let retry_at = self.ctx.now.after(PD_RETRY_MS);
                let retry = self.ctx.recorder.track(retry_at, retry, &self.ctx.events);
                return self.ctx.schedule(PD_RETRY_MS, retry);
            }
        }

        let answer = self.pd.get_store(timer.target).map(Cow::into_owned);
        let latency = self.ctx.network.latency_from_pd(timer.store);
        if answer != Err(GetStoreError::Unreachable) {
            self.ctx.send(latency, Scheduled::StoreAnswer(timer, Box::new(answer)));
            if latency.is_some() {
                return;
            }
        }

        // No response arrives: the store has used up its tries, or runs into its timeout.
        let failure = Scheduled::StoreAnswer(timer, Box::new(Err(GetStoreError::Unreachable)));
        self.ctx.schedule(latency.unwrap_or(PD_TIMEOUT_MS), failure);
    }

    /// Sends the steps of PD's operators to the Region leaders that they are for.
    pub(super) fn send_operator_steps(&mut self, steps: impl IntoIterator<Item = ScheduleRequest>) {
        for step in steps {
            self.ctx.send_from_pd(step.target.store, Scheduled::OperatorStep(Box::new(step)));
        }
    }

    /// Schedules PD's timer for its next piece of work, unless the timer fires by then anyway.
    pub(super) fn schedule_pd_timer(&mut self) {
        let Some(due) = self.pd.next_due() else { return };
        let due = due.max(self.ctx.now);
        if self.pd_due.is_none_or(|scheduled| due < scheduled) {
            self.pd_due = Some(due);
            self.ctx.queue.push(due, Scheduled::PdDue);
        }
    }

    /// Lets PD do its periodic work, and reacts if PD has got a new leader in the process.
    pub(super) fn handle_pd_timer(&mut self) {
        // When the timer is moved to an earlier time, its old item stays in the event queue, which
        // cannot cancel items. Ignore such an outdated item.
        if self.pd_due != Some(self.ctx.now) {
            return;
        }
        self.pd_due = None;

        let was_serving = self.pd.is_serving();
        let had_leader = self.pd.has_leader();
        let steps = self.pd.advance(self.ctx.now, &mut self.ctx.events);
        self.send_operator_steps(steps);

        // Stores that were started without a PD leader may be able to register now.
        if !had_leader {
            self.start_waiting_stores();
        }
        // The stores' PD clients find the new leader at their next retry.
        if !was_serving && self.pd.is_serving() {
            self.ctx.schedule(PD_RETRY_MS, Scheduled::PdReconnected);
        }
        self.schedule_pd_timer();
    }
}
