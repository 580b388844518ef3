//! Starts, dispatches and ends operators, within the limits of the stores.
//!
//! To dispatch an operator is to send its current step to the region's leader; a push does so
//! without waiting for a heartbeat. A `cause` is an event that a later one names as its reason.

use super::builder::build_steps;
use super::change::Change;
use super::cluster_info::ClusterInfo;
use super::operator::{DispatchSource, Operator, OperatorKind, OperatorProgress};
use super::steps::OpStep;
use crate::base::ids::{EventId, Millis, PeerId, RegionId, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::release::LostPeerRemoval;
use crate::pd::Pd;
use crate::pd::records::region_tree::RegionInfo;
use crate::proto::command::StoreLimitType;
use crate::proto::event::{EventKind, EventLog, OperatorEnd, OperatorName};
use crate::proto::message::ScheduleRequest;

/// The most MiB that a peer on a down store counts for in the store limit.
/// PD: `storelimit.SmallRegionThreshold`.
const DOWN_PEER_MIB: u64 = 20;

impl Pd {
    /// The view of the cluster that the rule checker and the operator builder work on.
    pub(in crate::pd) fn cluster_info(&self, now: Millis) -> ClusterInfo<'_> {
        ClusterInfo {
            now,
            stores: &self.stores,
            regions: &self.regions,
            rules: &self.rules,
            limits: &self.limits,
            behaviors: &self.behaviors,
            schedulers: &self.schedulers,
            config: &self.config,
        }
    }

    /// Whether the placement rules let a peer on store `new` take over from the one on `old`.
    /// PD: `NewPlacementSafeguard`, `NewPlacementLeaderSafeguard`.
    pub(in crate::pd) fn may_replace(&self, info: &RegionInfo, old: StoreId, new: StoreId) -> bool {
        let new = self.stores.get(&new);
        self.fit(info).zip(new).is_some_and(|(fit, new)| fit.can_replace(old, &new.meta))
    }

    /// Whether `replica-schedule-limit` allows another repair operator.
    pub(in crate::pd) fn may_schedule(&self) -> bool {
        (self.operators.replica_count() as u64) < self.config.replica_schedule_limit
    }

    /// Whether fewer operators of a kind run than its schedule limit allows.
    pub(in crate::pd) fn is_below_schedule_limit(&self, kind: OperatorKind, limit: u64) -> bool {
        (self.operators.iter().filter(|operator| operator.kind == kind).count() as u64) < limit
    }

    /// Sends the current step of each due operator again, since the leader may have changed or the
    /// message may be lost. PD: `operator_controller.go:PushOperators`.
    pub(in crate::pd) fn push_operators(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<ScheduleRequest>,
    ) {
        while let Some(region) = self.operators.due(now) {
            out.extend(self.dispatch(now, region, DispatchSource::Push, None, events));
        }
    }

    /// Advances the region's operator: ends it, or returns the step to send to the leader.
    /// PD: `operator_controller.go:Dispatch`.
    pub(in crate::pd) fn dispatch(
        &mut self,
        now: Millis,
        region: RegionId,
        source: DispatchSource,
        cause: Option<EventId>,
        events: &mut EventLog,
    ) -> Option<ScheduleRequest> {
        let progress = match self.regions.get(region) {
            Some(info) => self.operators.advance(now, info, &self.stores, source)?,
            // The region has left the cache, as after a merge.
            None => OperatorProgress::Ended(OperatorEnd::Canceled),
        };
        match progress {
            OperatorProgress::Running(schedule) => schedule,
            OperatorProgress::Ended(status) => {
                self.end_operator(now, region, status, cause, events);
                None
            }
        }
    }

    /// Sends an operator's next step to the region's leader at once.
    pub(in crate::pd) fn push_operator(
        &mut self,
        now: Millis,
        region: RegionId,
        events: &mut EventLog,
    ) -> Option<ScheduleRequest> {
        self.dispatch(now, region, DispatchSource::Push, None, events)
    }

    /// Ends the region's operator, if it has one, and queues the region for another check.
    pub(in crate::pd) fn end_operator(
        &mut self,
        now: Millis,
        region: RegionId,
        status: OperatorEnd,
        cause: Option<EventId>,
        events: &mut EventLog,
    ) {
        let Some(operator) = self.operators.remove(region) else {
            return;
        };
        let kind = EventKind::OperatorEnded { region, name: operator.name, status };
        let causes = cause.into_iter().chain([operator.created_by]);
        let ended = events.emit(now, kind, causes);
        self.patrol.queue_check(now, region, Some(ended));

        let merges_with = operator.merges_with();
        if status == OperatorEnd::Success {
            // balance-region goes on counting a fast operator for a while after its end.
            self.balance_region.record_success(now, &operator);
        }
        self.operators.remember(now, status, operator);

        // Neither operator of a merge can succeed without the other.
        // PD: `removeRelatedMergeOperator`.
        if status != OperatorEnd::Success
            && let Some(other) = merges_with
            && self.operators.get(other).and_then(Operator::merges_with) == Some(region)
        {
            self.end_operator(now, other, OperatorEnd::Canceled, Some(ended), events);
        }
    }

    /// The earliest time at which the store limits allow the change.
    pub(in crate::pd) fn store_limits_allow_at(
        &self,
        now: Millis,
        info: &RegionInfo,
        change: Change,
    ) -> Millis {
        let loads = self.store_charges(now, info, change);
        let times = loads.map(|(store, load, size)| {
            let engine = self.stores[&store].meta.engine;
            self.limits.available_at(now, store, engine, load, size)
        });
        times.max().unwrap_or(now)
    }

    /// The store limits that a change is charged to, each with a size in MiB. A peer on a down
    /// store counts as small, and one on an unknown store not at all.
    /// PD: `step.go:RemovePeer.Influence`.
    fn store_charges(
        &self,
        now: Millis,
        info: &RegionInfo,
        change: Change,
    ) -> impl Iterator<Item = (StoreId, StoreLimitType, u64)> + use<> {
        let size = info.approximate_size_mib;
        let added = change.adds_on().map(|store| (store, StoreLimitType::Add, size));
        let removed = change.removes().and_then(|peer| {
            let record = self.stores.get(&peer.store)?;
            let size = if record.is_down(now) { size.min(DOWN_PEER_MIB) } else { size };
            Some((peer.store, StoreLimitType::Remove, size))
        });
        added.into_iter().chain(removed)
    }

    /// The steps for a change; `None` if it cannot be done. Allocates the id of a new peer.
    pub(in crate::pd) fn steps_for(
        &mut self,
        now: Millis,
        region: RegionId,
        change: Change,
    ) -> Option<Vec<OpStep>> {
        let new_peer = PeerId(if change.adds_on().is_some() { self.ids.allocate() } else { 0 });
        build_steps(&self.cluster_info(now), self.regions.get(region)?, change, new_peer)
    }

    /// Creates an operator from a plan, charges the store limits, and makes it due for a push.
    pub(in crate::pd) fn start_operator(
        &mut self,
        now: Millis,
        region: RegionId,
        plan: OperatorPlan,
        causes: Vec<EventId>,
        events: &mut EventLog,
    ) {
        let info = self.regions.get(region).expect("an operator is made of a region in the cache");
        let steps = plan.steps.iter().map(OpStep::to_string).collect();
        let kind = EventKind::OperatorCreated { region, name: plan.name, steps };
        let created = events.emit(now, kind, causes);
        if let Some(change) = plan.change {
            for (store, load, size) in self.store_charges(now, info, change) {
                self.limits.charge(now, store, self.stores[&store].meta.engine, load, size);
            }
        }

        let mut operator = Operator::new(info, plan.name, plan.brief, plan.steps, now, created);
        // Removing a peer from a store without a record goes wrong in old releases: charging that
        // store's limit fails, and the operator is not sent (pd#5279). `delivery` records how this
        // release goes on with it.
        if let Some(Change::Remove(Peer { store, .. })) = plan.change
            && !self.stores.contains_key(&store)
            && !self.behaviors.is(LostPeerRemoval::AtOnce)
        {
            operator.delivery = self.behaviors.read();
            events.emit(now, EventKind::OperatorNotSent { region, store }, [created]);
        }
        self.operators.add(operator);
    }
}

/// The contents of an operator that is about to be created.
pub(in crate::pd) struct OperatorPlan {
    pub(in crate::pd) name: OperatorName,
    pub(in crate::pd) brief: String,
    pub(in crate::pd) steps: Vec<OpStep>,
    /// The change of members; `None` if only the leader changes.
    pub(in crate::pd) change: Option<Change>,
}

impl OperatorPlan {
    pub(in crate::pd) fn for_change(
        name: OperatorName,
        change: Change,
        steps: Vec<OpStep>,
    ) -> OperatorPlan {
        OperatorPlan { name, brief: brief(change), steps, change: Some(change) }
    }

    pub(in crate::pd) fn for_leader_transfer(
        name: OperatorName,
        from: StoreId,
        to: StoreId,
    ) -> OperatorPlan {
        OperatorPlan {
            name,
            brief: format!("transfer leader: store {from} to {to}"),
            steps: vec![OpStep::TransferLeader { from, to }],
            change: None,
        }
    }
}

/// PD's short description of a change. PD: `builder.go:brief`.
fn brief(change: Change) -> String {
    match change {
        Change::Add { store, .. } => format!("add peer: store [{store}]"),
        Change::Remove(peer) => format!("rm peer: store [{}]", peer.store),
        Change::Replace { old, store, .. } => {
            format!("mv peer: store [{}] to [{store}]", old.store)
        }
        Change::SetRole(peer, PeerRole::Learner) => format!("demote peer: store [{}]", peer.store),
        Change::SetRole(peer, _) => format!("promote peer: store [{}]", peer.store),
        Change::TakeOver { orphan, old } => {
            format!("replace peer: store [{}] with [{}]", old.store, orphan.store)
        }
        Change::TransferLeader(to) => format!("transfer leader: to store {to}"),
        Change::LeaveJoint => "leave joint state".to_owned(),
    }
}
