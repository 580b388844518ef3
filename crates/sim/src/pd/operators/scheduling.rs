//! Runs the patrol, which checks the queued regions against their rules, and starts, dispatches and
//! ends the operators that repair them. A blockage is a reason why PD cannot repair a region.
//!
//! To dispatch an operator is to send its current step to the region's leader; a push does so
//! without waiting for a heartbeat. A `cause` is an event that a later one names as its reason.

use super::builder::build_steps;
use super::operator::{DispatchSource, Operator, OperatorKind, OperatorProgress};
use super::steps::OpStep;
use crate::base::causes;
use crate::base::ids::{EventId, Millis, PeerId, RegionId, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::release::LostPeerRemoval;
use crate::base::sorted::StableSort;
use crate::pd::Pd;
use crate::pd::checkers::checker::{Blockage, Change, CheckResult, Repair, check};
use crate::pd::checkers::deferrals::Deferrals;
use crate::pd::checkers::strategy::ClusterInfo;
use crate::pd::records::region_tree::RegionInfo;
use crate::proto::command::StoreLimitType;
use crate::proto::event::{
    BlockedReason, EventKind, EventLog, EventSubject, OperatorEnd, OperatorName,
};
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

    /// Queues every Region for a check.
    pub(in crate::pd) fn recheck_all_regions(&mut self, now: Millis, cause: Option<EventId>) {
        for info in self.regions.iter() {
            self.patrol.queue_check(now, info.id(), cause);
        }
    }

    /// Checks the next batch of queued regions, if a patrol is due and scheduling is not halted.
    pub(in crate::pd) fn patrol_regions(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<ScheduleRequest>,
    ) {
        let may_schedule = self.may_schedule();
        let due = self.patrol.next_due(may_schedule);
        if !self.may_patrol() || due.is_none_or(|due| now < due) {
            return;
        }
        let mut deferrals = Deferrals::default();
        for region in self.patrol.take_batch(now, may_schedule) {
            out.extend(self.check_region(now, region, &mut deferrals, events));
        }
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

    /// Checks one region against its rules, and starts the operator that it needs. Returns the
    /// step to send.
    /// PD: `checker_controller.go:CheckRegion`.
    fn check_region(
        &mut self,
        now: Millis,
        region: RegionId,
        deferrals: &mut Deferrals,
        events: &mut EventLog,
    ) -> Option<ScheduleRequest> {
        // One operator at a time: the region is checked again when this one has ended.
        if self.operators.get(region).is_some() {
            return None;
        }
        let Some(info) = self.regions.get(region) else {
            // The region has left the cache, so it is no longer blocked.
            self.emit_blockages(now, region, Vec::new(), events);
            return None;
        };

        // Leaving a joint state is exempt from `replica-schedule-limit`, because that state blocks
        // every other change of the region.
        let is_limited = !self.may_schedule() && !info.region.in_joint_state();
        // At the limit, the region is parked: it waits unchecked until an operator ends. With a
        // limit of 0 it would wait forever, so it is still checked, for splits and merges.
        if is_limited && self.config.replica_schedule_limit > 0 {
            self.patrol.park(region);
            return None;
        }

        if let Some(until) = deferrals.wait_of_alike(info, &self.rules) {
            self.patrol.recheck_at(region, until);
            return None;
        }

        let mut result = check(&self.cluster_info(now), info);
        // A repair also waits while a store limit is used up. PD: `ExceedStoreLimit`.
        if !is_limited && let CheckResult::Repair(repair) = result {
            let allowed_at = self.store_limits_allow_at(now, info, repair.change);
            if now < allowed_at {
                result = CheckResult::Deferred(allowed_at);
            }
        }
        if let CheckResult::Deferred(until) = result {
            deferrals.record(info, &self.rules, until);
        } else {
            deferrals.clear();
        }

        match result {
            CheckResult::NothingToDo => {
                // A region that meets its rules is no longer blocked, and may be merged.
                self.emit_blockages(now, region, Vec::new(), events);
                self.patrol.clear_cause(region);
                return self.merge_if_small(now, region, events);
            }
            CheckResult::Split(keys) => return self.split_at_rules(now, region, keys, events),
            CheckResult::Deferred(until) => self.patrol.recheck_at(region, until),
            CheckResult::Blocked(blockages) => self.emit_blockages(now, region, blockages, events),
            CheckResult::Repair(_) if is_limited => self.patrol.park(region),
            CheckResult::Repair(repair) => return self.start_repair(now, region, repair, events),
        }
        None
    }

    /// Starts the operator for a repair, and returns its first step.
    fn start_repair(
        &mut self,
        now: Millis,
        region: RegionId,
        repair: Repair,
        events: &mut EventLog,
    ) -> Option<ScheduleRequest> {
        let info = self.regions.get(region)?;
        let causes = self.repair_causes(info, &repair, events);
        self.record_repair_order(now, info, repair, events);
        let steps = self.steps_for(now, region, repair.change)?;
        // The repair can start, so the region is no longer blocked.
        self.emit_blockages(now, region, Vec::new(), events);
        let plan = OperatorPlan::for_change(repair.name, repair.change, steps);
        self.start_operator(now, region, plan, causes, events);
        self.push_operator(now, region, events)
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

    /// The events that made the region need this repair, nearest first.
    fn repair_causes(&self, info: &RegionInfo, repair: &Repair, events: &EventLog) -> Vec<EventId> {
        let mut repair_causes: Vec<EventId> = repair.rule_set_by.into_iter().collect();
        match repair.change {
            Change::Remove(peer)
            | Change::SetRole(peer, _)
            | Change::Replace { old: peer, .. }
            | Change::TakeOver { old: peer, .. } => {
                repair_causes.extend(member_history(events, info.id(), peer));
            }
            Change::Add { .. } | Change::TransferLeader(_) | Change::LeaveJoint => {
                repair_causes.extend(events.latest(EventSubject::Members(info.id())));
            }
        }
        // A member on a store without a record counts for no rule. The loss of that record may be
        // why a rule has too few members, so it is a cause too.
        let lost = info.region.peers.iter().filter(|peer| !self.stores.contains_key(&peer.store));
        repair_causes
            .extend(lost.filter_map(|peer| events.latest(EventSubject::Record(peer.store))));
        repair_causes.extend(self.check_cause(info.id(), events));
        causes::latest_first(repair_causes)
    }

    /// The event that made PD check the region: the last change that queued it, or else its last
    /// change of members or leader.
    pub(in crate::pd) fn check_cause(
        &self,
        region: RegionId,
        events: &EventLog,
    ) -> Option<EventId> {
        let subjects = [EventSubject::Members(region), EventSubject::Leader(region)];
        let last_change = subjects.into_iter().filter_map(|subject| events.latest(subject)).max();
        self.patrol.last_cause(region).or(last_change)
    }

    /// Replaces the region's recorded blockages, and emits an event for each new one. If none is
    /// left where there were some, emits `RepairUnblocked`.
    fn emit_blockages(
        &mut self,
        now: Millis,
        region: RegionId,
        mut blockages: Vec<Blockage>,
        events: &mut EventLog,
    ) {
        // An orphan (a member that no rule wants) is kept because of the other blockages. It comes
        // last, so that its event can name theirs as causes.
        blockages
            .stable_sort_by_key(|blockage| blockage.why == BlockedReason::OrphanKeptWhileUnhealthy);
        let before = self.patrol.set_blockages(region, blockages.clone());
        if blockages.is_empty() {
            if !before.is_empty() {
                let kind = EventKind::RepairUnblocked(region);
                events.emit(now, kind, self.check_cause(region, events));
            }
            return;
        }

        let mut reported: Vec<EventId> = Vec::new();
        for blockage in blockages {
            let Blockage { peer, why, rule_set_by } = blockage;
            let is_known = before.iter().any(|old| old.peer.id == peer.id && old.why == why);
            if is_known {
                continue;
            }
            let mut causes = member_history(events, region, peer);
            causes.extend(rule_set_by);
            if why == BlockedReason::OrphanKeptWhileUnhealthy {
                causes.extend(reported.iter().copied());
            }
            let kind = EventKind::RepairBlocked { region, peer, why };
            reported.push(events.emit(now, kind, causes::latest_first(causes)));
            self.patrol.set_reported(region, blockage);
        }

        if reported.is_empty() {
            self.report_remaining_blockage(now, region, events);
        }
    }

    /// Announces a known blockage again if the one that was announced last has gone, so that the
    /// region's latest `RepairBlocked` event always names a blockage that still holds.
    fn report_remaining_blockage(&mut self, now: Millis, region: RegionId, events: &mut EventLog) {
        let Some(blockage) = self.patrol.blockage_to_report(region) else { return };
        let Blockage { peer, why, .. } = blockage;
        let causes = member_history(events, region, peer);
        let kind = EventKind::RepairBlocked { region, peer, why };
        events.emit(now, kind, causes::latest_first(causes));
        self.patrol.set_reported(region, blockage);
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

/// The latest events about a member, its store and its region's membership.
pub(in crate::pd) fn member_history(
    events: &EventLog,
    region: RegionId,
    peer: Peer,
) -> Vec<EventId> {
    let subjects = [
        EventSubject::Peer(region, peer.id),
        EventSubject::Record(peer.store),
        EventSubject::Process(peer.store),
        EventSubject::Members(region),
    ];
    subjects.into_iter().filter_map(|subject| events.latest(subject)).collect()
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
