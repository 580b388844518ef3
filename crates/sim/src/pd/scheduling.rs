//! PD acting on regions: the patrol that finds what is to be done, and the operators that do it.

use super::Pd;
use super::builder::steps_of;
use super::checker::{Blockage, Change, CheckResult, Repair, check};
use super::operator::{Occasion, Operator, OperatorKind, Progress};
use super::region_tree::RegionInfo;
use super::steps::OpStep;
use super::strategy::ClusterInfo;
use crate::base::ids::{EventId, Millis, PeerId, RegionId, StoreId};
use crate::base::order;
use crate::base::region::{Peer, PeerRole};
use crate::base::release::LostPeerRemoval;
use crate::base::sorted::Order;
use crate::proto::command::Load;
use crate::proto::event::{BlockedReason, EventKind, EventLog, OperatorEnd, OperatorName, Subject};
use crate::proto::message::Schedule;

impl Pd {
    /// What decisions about regions are made from.
    pub(super) fn cluster_info(&self, now: Millis) -> ClusterInfo<'_> {
        ClusterInfo {
            now,
            stores: &self.stores,
            regions: &self.regions,
            rules: &self.rules,
            limits: &self.limits,
            knobs: &self.knobs,
            schedulers: &self.schedulers,
            config: &self.config,
        }
    }

    /// Whether the placement rules let the peer on store `new`, or a new one there, do what the one
    /// on `old` does. PD: `NewPlacementSafeguard`, `NewPlacementLeaderSafeguard`.
    pub(super) fn may_replace(&self, info: &RegionInfo, old: StoreId, new: StoreId) -> bool {
        let new = self.stores.get(&new);
        self.fit(info).zip(new).is_some_and(|(fit, new)| fit.can_replace(old, &new.meta))
    }

    /// Whether another operator that makes up replicas may run.
    pub(super) fn may_schedule(&self) -> bool {
        (self.operators.replica_count() as u64) < self.config.replica_schedule_limit
    }

    /// Whether fewer operators of a kind run than its schedule limit allows.
    pub(super) fn is_below(&self, kind: OperatorKind, limit: u64) -> bool {
        (self.operators.iter().filter(|operator| operator.kind == kind).count() as u64) < limit
    }

    /// Has every Region checked again.
    pub(super) fn mark_all(&mut self, now: Millis, cause: Option<EventId>) {
        self.regions.iter().for_each(|info| self.patrol.mark(now, info.id(), cause));
    }

    /// Checks the regions that are due. Nothing while unsafe recovery runs.
    pub(super) fn patrol_regions(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<Schedule>,
    ) {
        let may_schedule = self.may_schedule();
        let due = self.patrol.next_due(may_schedule);
        if !self.may_patrol() || due.is_none_or(|due| now < due) {
            return;
        }
        for region in self.patrol.take_batch(now, may_schedule) {
            out.extend(self.check_region(now, region, events));
        }
    }

    /// PD sends a step again if the region does not show it done after a while, since the leader
    /// may have changed or the message may be lost. PD: `operator_controller.go:PushOperators`.
    pub(super) fn push_operators(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<Schedule>,
    ) {
        while let Some(region) = self.operators.due(now) {
            out.extend(self.dispatch(now, region, Occasion::Push, None, events));
        }
    }

    /// Looks after the operator on a region: ends it, or gives the step that is to be sent to the
    /// leader. PD: `operator_controller.go:Dispatch`.
    pub(super) fn dispatch(
        &mut self,
        now: Millis,
        region: RegionId,
        occasion: Occasion,
        cause: Option<EventId>,
        events: &mut EventLog,
    ) -> Option<Schedule> {
        let progress = match self.regions.get(region) {
            Some(info) => self.operators.advance(now, info, &self.stores, occasion)?,
            None => Progress::Ended(OperatorEnd::Canceled),
        };
        match progress {
            Progress::Running(schedule) => schedule,
            Progress::Ended(status) => {
                self.end_operator(now, region, status, cause, events);
                None
            }
        }
    }

    /// Sends an operator's next step to the region's leader at once.
    pub(super) fn push(
        &mut self,
        now: Millis,
        region: RegionId,
        events: &mut EventLog,
    ) -> Option<Schedule> {
        self.dispatch(now, region, Occasion::Push, None, events)
    }

    /// Takes the operator off a region. The region is checked again.
    pub(super) fn end_operator(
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
        self.patrol.mark(now, region, Some(ended));
        let merges_with = operator.merges_with();
        if status == OperatorEnd::Success {
            self.balance_region.note(now, &operator);
        }
        self.operators.remember(now, status, operator);
        // PD: `removeRelatedMergeOperator`.
        // The operators of a merge's source and target are one: without the other neither can
        // succeed.
        if let Some(other) = merges_with.filter(|_| status != OperatorEnd::Success)
            && self.operators.get(other).and_then(Operator::merges_with) == Some(region)
        {
            self.end_operator(now, other, OperatorEnd::Canceled, Some(ended), events);
        }
    }

    /// Checks one region against its rules and acts on what is found.
    /// PD: `checker_controller.go:CheckRegion`.
    fn check_region(
        &mut self,
        now: Millis,
        region: RegionId,
        events: &mut EventLog,
    ) -> Option<Schedule> {
        // One operator at a time: the region is checked again when this one has ended.
        if self.operators.get(region).is_some() {
            return None;
        }
        let Some(info) = self.regions.get(region) else {
            self.emit_blockages(now, region, Vec::new(), events);
            return None;
        };
        // `replica-schedule-limit` operators run. A joint state is left all the same, as it blocks
        // every other change.
        let is_limited = !self.may_schedule() && !info.region.in_joint_state();
        // Under a limit of 0 the Region's turn never comes, and splits and merges must go on.
        if is_limited && 0 < self.config.replica_schedule_limit {
            self.patrol.park(region);
            return None;
        }
        match check(&self.cluster_info(now), info) {
            CheckResult::Leave => {
                self.emit_blockages(now, region, Vec::new(), events);
                self.patrol.settle(region);
                return self.merge_if_small(now, region, events);
            }
            CheckResult::Split(keys) => return self.split_at_rules(now, region, keys, events),
            CheckResult::Deferred(at) => self.patrol.wait(region, at),
            CheckResult::Blocked(list) => self.emit_blockages(now, region, list, events),
            CheckResult::Repair(_) if is_limited => self.patrol.park(region),
            CheckResult::Repair(repair) => return self.repair(now, region, repair, events),
        }
        None
    }

    /// Makes an operator of a repair, unless the limit of a store is used up for now.
    /// PD: `ExceedStoreLimit`.
    fn repair(
        &mut self,
        now: Millis,
        region: RegionId,
        repair: Repair,
        events: &mut EventLog,
    ) -> Option<Schedule> {
        let info = self.regions.get(region)?;
        let room_at = self.room_at(now, info, repair.change);
        if now < room_at {
            self.patrol.wait(region, room_at);
            return None;
        }
        let causes = self.reasons(info, &repair, events);
        let steps = self.steps_for(now, region, repair.change)?;
        self.emit_blockages(now, region, Vec::new(), events);
        let (name, change) = (repair.name, Some(repair.change));
        let plan = Plan { name, brief: brief(repair.change), steps, change };
        self.start(now, region, plan, causes, events);
        self.dispatch(now, region, Occasion::Push, None, events)
    }

    /// When the stores have room for the change.
    pub(super) fn room_at(&self, now: Millis, info: &RegionInfo, change: Change) -> Millis {
        let loads = self.loads(now, info, change);
        let at = loads.map(|(store, load, size)| {
            let engine = self.stores[&store].meta.engine;
            self.limits.available_at(now, store, engine, load, size)
        });
        at.max().unwrap_or(now)
    }

    /// What the change does to stores with a record. A peer on a store that has been down for long
    /// counts as small. PD: `step.go:RemovePeer.Influence`.
    fn loads(
        &self,
        now: Millis,
        info: &RegionInfo,
        change: Change,
    ) -> impl Iterator<Item = (StoreId, Load, u64)> + use<> {
        let size = info.approximate_size_mib;
        let added = change.adds_on().map(|store| (store, Load::Add, size));
        let removed = change.removes().and_then(|peer| {
            let record = self.stores.get(&peer.store)?;
            let size = if record.is_down(now) { size.min(20) } else { size };
            Some((peer.store, Load::Remove, size))
        });
        added.into_iter().chain(removed)
    }

    /// The steps for a change; `None` if it cannot be done.
    pub(super) fn steps_for(
        &mut self,
        now: Millis,
        region: RegionId,
        change: Change,
    ) -> Option<Vec<OpStep>> {
        let new = PeerId(change.adds_on().map_or(0, |_| self.ids.allocate()));
        steps_of(&self.cluster_info(now), self.regions.get(region)?, change, new)
    }

    /// Starts an operator: it is there, its stores are charged, and it is due to be pushed.
    pub(super) fn start(
        &mut self,
        now: Millis,
        region: RegionId,
        plan: Plan,
        causes: Vec<EventId>,
        events: &mut EventLog,
    ) {
        let info = self.regions.get(region).expect("an operator is made of a region in the cache");
        let steps = plan.steps.iter().map(OpStep::to_string).collect();
        let kind = EventKind::OperatorCreated { region, name: plan.name, steps };
        let created = events.emit(now, kind, causes);
        if let Some(change) = plan.change {
            for (store, load, size) in self.loads(now, info, change) {
                self.limits.take(now, store, self.stores[&store].meta.engine, load, size);
            }
        }
        let mut operator = Operator::new(info, plan.name, plan.brief, plan.steps, now, created);
        // Old releases stop halfway when they charge a store without a record (pd#5279).
        if let Some(Change::Remove(Peer { store, .. })) = plan.change
            && !self.stores.contains_key(&store)
            && !self.knobs.is(LostPeerRemoval::AtOnce)
        {
            operator.delivery = self.knobs.read();
            events.emit(now, EventKind::OperatorNotSent { region, store }, [created]);
        }
        self.operators.add(operator);
    }

    /// The events that made the region need this repair, nearest first.
    fn reasons(&self, info: &RegionInfo, repair: &Repair, events: &EventLog) -> Vec<EventId> {
        let mut reasons: Vec<EventId> = repair.rule_set_by.into_iter().collect();
        match repair.change {
            Change::Remove(peer)
            | Change::SetRole(peer, _)
            | Change::Replace { old: peer, .. }
            | Change::TakeOver { old: peer, .. } => {
                reasons.extend(history_of(events, info.id(), peer));
            }
            Change::Add { .. } | Change::TransferLeader(_) | Change::LeaveJoint => {
                reasons.extend(events.latest(Subject::Members(info.id())));
            }
        }
        // Members on erased stores count for no rule, which may be why one is short.
        let lost = info.region.peers.iter().filter(|peer| !self.stores.contains_key(&peer.store));
        reasons.extend(lost.filter_map(|peer| events.latest(Subject::Record(peer.store))));
        reasons.extend(self.occasion(info.id(), events));
        order::nearest_first(reasons)
    }

    /// What made PD check the region: what changed last, else what made it as it is.
    pub(super) fn occasion(&self, region: RegionId, events: &EventLog) -> Option<EventId> {
        let before = [Subject::Members(region), Subject::Leader(region)];
        let before = before.into_iter().filter_map(|subject| events.latest(subject)).max();
        self.patrol.why(region).or(before)
    }

    /// Emits what keeps the region from being repaired, where that has changed.
    fn emit_blockages(
        &mut self,
        now: Millis,
        region: RegionId,
        mut blockages: Vec<Blockage>,
        events: &mut EventLog,
    ) {
        // What is wrong with fitted members is the reason why orphans are kept.
        blockages.order_by_key(|b| b.why == BlockedReason::OrphanKeptWhileUnhealthy);
        let before = self.patrol.set_blockages(region, blockages.clone());
        if blockages.is_empty() {
            if !before.is_empty() {
                let kind = EventKind::RepairUnblocked(region);
                events.emit(now, kind, self.occasion(region, events));
            }
            return;
        }
        let mut reported: Vec<EventId> = Vec::new();
        for blockage in blockages {
            let Blockage { peer, why, rule_set_by } = blockage;
            if before.iter().any(|known| known.peer.id == peer.id && known.why == why) {
                continue;
            }
            let mut causes = history_of(events, region, peer);
            causes.extend(rule_set_by);
            if why == BlockedReason::OrphanKeptWhileUnhealthy {
                causes.extend(reported.iter().copied());
            }
            let kind = EventKind::RepairBlocked { region, peer, why };
            reported.push(events.emit(now, kind, order::nearest_first(causes)));
            self.patrol.report(region, blockage);
        }
        // The latest event on a region's repair names what blocks it now.
        if let Some(blockage) = self.patrol.outdated(region).filter(|_| reported.is_empty()) {
            let Blockage { peer, why, .. } = blockage;
            let causes = history_of(events, region, peer);
            let kind = EventKind::RepairBlocked { region, peer, why };
            events.emit(now, kind, order::nearest_first(causes));
            self.patrol.report(region, blockage);
        }
    }
}

/// An operator to be.
pub(super) struct Plan {
    pub(super) name: OperatorName,
    pub(super) brief: String,
    pub(super) steps: Vec<OpStep>,
    /// The change of members; `None` if only the leader changes.
    pub(super) change: Option<Change>,
}

/// What has happened to a member, its store and its region's membership.
pub(super) fn history_of(events: &EventLog, region: RegionId, peer: Peer) -> Vec<EventId> {
    let subjects = [
        Subject::Peer(region, peer.id),
        Subject::Record(peer.store),
        Subject::Process(peer.store),
        Subject::Members(region),
    ];
    subjects.into_iter().filter_map(|subject| events.latest(subject)).collect()
}

/// PD's short description of a change. PD: `builder.go:brief`.
pub(super) fn brief(change: Change) -> String {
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
