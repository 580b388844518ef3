//! Runs the patrol, which checks the queued regions against their rules, and starts the operators
//! that repair them. A blockage is a reason why PD cannot repair a region. A `cause` is an event
//! that a later one names as its reason.

use super::checker::{Blockage, CheckResult, Repair, check};
use super::deferrals::Deferrals;
use crate::base::causes;
use crate::base::ids::{EventId, Millis, RegionId};
use crate::base::region::Peer;
use crate::base::sorted::StableSort;
use crate::pd::Pd;
use crate::pd::operators::change::Change;
use crate::pd::operators::scheduling::OperatorPlan;
use crate::pd::records::region_tree::RegionInfo;
use crate::proto::event::{BlockedReason, EventKind, EventLog, EventSubject};
use crate::proto::message::ScheduleRequest;

impl Pd {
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
