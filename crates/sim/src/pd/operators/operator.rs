//! Operators: the changes that PD has decided on for a region, as lists of steps. PD dispatches an
//! operator, which sends its current step to the leader, at each heartbeat and on a timer (a push).
//! PD: `pkg/schedule/operator/operator.go`, `operator_controller.go`.
//!
//! An operator's `delivery` is normally `AtOnce`. The other values model releases that never push
//! the removal of a peer whose store PD does not know.

use crate::base::sorted::{SortedMap, SortedSet};

use super::steps::OpStep;
use crate::base::ids::{EventId, MINUTE, Millis, RegionId, SECOND};
use crate::base::region::RegionEpoch;
use crate::base::release::LostPeerRemoval;
use crate::pd::records::region_tree::RegionInfo;
use crate::pd::records::stores::StoreTable;
use crate::proto::event::{OperatorEnd, OperatorName};
use crate::proto::message::ScheduleRequest;

/// How important an operator is; a more important one takes the place of another.
/// PD: `constant.PriorityLevel`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Priority {
    /// Tidying up.
    Medium,
    /// A repair.
    High,
    /// A person asked for it.
    Urgent,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum OperatorKind {
    /// Repairs replicas; `replica-schedule-limit` bounds how many run.
    Replica,
    /// Changes members otherwise.
    Region,
    /// Hands leadership over.
    Leader,
    /// A person asked for it.
    Admin,
    /// Splits a region at the boundary of a rule.
    Split,
    /// A person asked for a split.
    AdminSplit,
    /// A person asked for a merge.
    AdminMerge,
    /// A small region is merged.
    Merge,
}

impl OperatorKind {
    /// The kinds that `operator show` can be asked for. PD: `GetOperatorsByKinds`.
    pub const SHOWN: [&str; 3] = ["admin", "leader", "region"];

    /// PD's kind flags for this kind, without those that follow from the steps: see
    /// [`Operator::flags`].
    fn flags(self) -> &'static [&'static str] {
        match self {
            OperatorKind::Replica => &["replica"],
            OperatorKind::Region | OperatorKind::Leader => &[],
            OperatorKind::Admin => &["admin"],
            OperatorKind::Split => &["split"],
            OperatorKind::AdminSplit => &["admin", "split"],
            OperatorKind::AdminMerge => &["admin", "merge"],
            OperatorKind::Merge => &["merge"],
        }
    }
}

/// The kind and priority that PD gives an operator of this name. A user's operator has the highest
/// priority. PD: `operator.go:{NewOperator, SetPriorityLevel}`.
fn classify(name: OperatorName) -> (OperatorKind, Priority) {
    match name {
        OperatorName::AddRulePeer
        | OperatorName::ReplaceRuleDownPeer
        | OperatorName::ReplaceRuleOfflinePeer
        | OperatorName::ReplaceRuleSwapFitPeer => (OperatorKind::Replica, Priority::High),
        OperatorName::MoveToBetterLocation => (OperatorKind::Replica, Priority::Medium),
        OperatorName::RemoveOrphanPeer
        | OperatorName::RemoveUnhealthyOrphanPeer
        | OperatorName::ReplaceDownPeerWithOrphanPeer
        | OperatorName::RemoveReplacedOrphanPeer
        | OperatorName::RemoveLostPeer
        | OperatorName::BalanceRegion
        | OperatorName::FixPeerRole
        | OperatorName::FixDemoteVoter => (OperatorKind::Region, Priority::Medium),
        OperatorName::LeaveJointState => (OperatorKind::Region, Priority::High),
        OperatorName::BalanceLeader
        | OperatorName::FixLeaderRole
        | OperatorName::FixFollowerRole => (OperatorKind::Leader, Priority::Medium),
        OperatorName::EvictLeader => (OperatorKind::Leader, Priority::Urgent),
        OperatorName::AdminRemovePeer
        | OperatorName::AdminAddLearner
        | OperatorName::AdminAddPeer
        | OperatorName::AdminMovePeer
        | OperatorName::AdminTransferLeader => (OperatorKind::Admin, Priority::Urgent),
        OperatorName::RuleSplitRegion => (OperatorKind::Split, Priority::Medium),
        OperatorName::AdminMergeRegion => (OperatorKind::AdminMerge, Priority::Urgent),
        OperatorName::MergeRegion => (OperatorKind::Merge, Priority::Medium),
        OperatorName::AdminSplitRegion => (OperatorKind::AdminSplit, Priority::Urgent),
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operator {
    pub region: RegionId,
    /// PD's description.
    pub name: OperatorName,
    /// The intended change, in PD's words, e.g. `add peer: store [503]`.
    pub brief: String,
    pub kind: OperatorKind,
    pub priority: Priority,
    /// The steps to take, in order.
    pub steps: Vec<OpStep>,
    /// The step that is under way; as many as there are steps when all are done.
    pub current_step: usize,
    /// The region's epoch when the operator was made.
    pub epoch: RegionEpoch,
    /// The region's size then, in MiB.
    pub size_mib: u64,
    /// When it was created; it starts at once.
    pub created_at: Millis,
    /// The event of its creation.
    pub created_by: EventId,
    /// When PD next pushes it.
    pub(in crate::pd) push_at: Millis,
    /// When its steps are sent. Only the removal of a peer on an unknown store can be late.
    pub(in crate::pd) delivery: LostPeerRemoval,
}

#[derive(Debug, PartialEq, Eq)]
pub(in crate::pd) enum OperatorProgress {
    /// It goes on; this is to be sent to the leader, unless only waiting helps.
    Running(Option<ScheduleRequest>),
    Ended(OperatorEnd),
}

/// Why PD dispatches an operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::pd) enum DispatchSource {
    /// A region heartbeat. Only then is the operator checked for staleness.
    Heartbeat,
    /// Its creation, or the passing of time.
    Push,
}

impl Operator {
    /// An operator at its first step, due for a push at once. `brief` is its summary in PD's words.
    pub(in crate::pd) fn new(
        info: &RegionInfo,
        name: OperatorName,
        brief: String,
        steps: Vec<OpStep>,
        now: Millis,
        created_by: EventId,
    ) -> Operator {
        assert!(!steps.is_empty(), "an operator on region {} without a step", info.id());
        let (kind, priority) = classify(name);
        Operator {
            region: info.id(),
            name,
            brief,
            kind,
            priority,
            steps,
            current_step: 0,
            epoch: info.epoch(),
            size_mib: info.approximate_size_mib,
            created_at: now,
            created_by,
            push_at: now,
            delivery: LostPeerRemoval::AtOnce,
        }
    }

    /// How many milliseconds the operator may take: the sum of its steps' timeouts.
    pub fn timeout_ms(&self) -> u64 {
        // The release in which an unsent removal times out has a shorter timeout of its own.
        if self.delivery == LostPeerRemoval::TimesOut {
            // PD 6.1.0 allows a second for every 10 MiB, and at least 10 s.
            // PD: `step.go:fastStepWaitDuration`.
            return (self.size_mib / 10).max(10) * SECOND;
        }
        self.steps.iter().map(|step| step.timeout_ms(self.size_mib)).sum()
    }

    /// The other region of its merge. That has an operator too, and the two end together.
    pub(in crate::pd) fn merges_with(&self) -> Option<RegionId> {
        let other = |step: &OpStep| step.merges(self.region);
        self.steps.last().and_then(other)
    }

    /// All its kind flags, in PD's order. The steps count too: a merge that first moves peers to
    /// the target's stores also has the flag `region`.
    pub fn flags(&self) -> Vec<&'static str> {
        let mut flags = self.kind.flags().to_vec();
        if self.steps.iter().any(OpStep::changes_members) {
            flags.push("region");
        }
        if self.steps.iter().any(OpStep::moves_leader) {
            flags.push("leader");
        }
        flags
    }

    /// The name that PD prints, which differs if the peer to be replaced is the leader.
    fn full_name(&self) -> &'static str {
        match (self.name, self.steps.iter().any(OpStep::moves_leader)) {
            (OperatorName::ReplaceRuleDownPeer, true) => "replace-rule-down-leader-peer",
            (OperatorName::ReplaceRuleOfflinePeer, true) => "replace-rule-offline-leader-peer",
            (name, _) => name.name(),
        }
    }

    /// PD's text, as `operator show` prints it. `clock` formats a time.
    pub fn show(&self, clock: impl Fn(Millis) -> String) -> String {
        let kind = self.flags().join(",");
        let created_at = clock(self.created_at);
        let steps: Vec<String> = self
            .steps
            .iter()
            .enumerate()
            .map(|(index, step)| format!("{index}:{{{step}}}"))
            .collect();
        format!(
            "{} {{{}}} (kind:{kind}, region:{}({}, {}), createAt:{created_at}, \
             startAt:{created_at}, currentStep:{}, size:{}, steps:[{}], timeout:[{}])",
            self.full_name(),
            self.brief,
            self.region,
            self.epoch.version,
            self.epoch.conf_ver,
            self.current_step,
            self.size_mib,
            steps.join(", "),
            format_go_duration(self.timeout_ms()),
        )
    }

    /// Skips the steps that the region shows as done. Returns how the operator has ended, or else
    /// the step to send. PD: `operator_controller.go:Dispatch`, `checkStaleOperator`.
    pub(in crate::pd) fn advance(
        &mut self,
        now: Millis,
        info: &RegionInfo,
        stores: &StoreTable,
        source: DispatchSource,
    ) -> OperatorProgress {
        // No message reports that a step is done: PD infers it from the region's state. Several
        // steps may have been done since the last look.
        while self.step().is_some_and(|step| step.is_finished(info)) {
            self.current_step += 1;
        }

        let Some(step) = self.step() else {
            return OperatorProgress::Ended(OperatorEnd::Success);
        };
        if now.since(self.created_at) >= self.timeout_ms() {
            return OperatorProgress::Ended(OperatorEnd::Timeout);
        }
        // After a change that the operator did not make, its steps may no longer lead to the goal,
        // so it is canceled. As in PD, only a heartbeat triggers this check.
        let is_stale = !step.can_go_on(info, stores, now) || self.has_foreign_conf_change(info);
        if source == DispatchSource::Heartbeat && is_stale {
            return OperatorProgress::Ended(OperatorEnd::Canceled);
        }

        // Nothing is sent if the step only waits, or the region has no leader.
        let schedule = step.command(info).zip(info.leader).map(|(step, target)| ScheduleRequest {
            region: self.region,
            epoch: info.epoch(),
            target,
            step,
            cause: self.created_by,
        });
        OperatorProgress::Running(schedule)
    }

    fn step(&self) -> Option<&OpStep> {
        self.steps.get(self.current_step)
    }

    /// Whether members changed in a way that is not this operator's doing, or `conf_ver` went back.
    fn has_foreign_conf_change(&self, info: &RegionInfo) -> bool {
        // `conf_ver` grows by one for each member that changes. If it has grown by more than the
        // steps so far explain, something else has changed the members too.
        let started_steps = &self.steps[..self.steps.len().min(self.current_step + 1)];
        let explained: u64 = started_steps.iter().map(|step| step.conf_ver_changed(info)).sum();
        let growth = info.epoch().conf_ver.checked_sub(self.epoch.conf_ver);
        growth.is_none_or(|growth| growth > explained)
    }
}

/// Whole seconds as Go prints a duration, e.g. `10m0s`.
pub(in crate::pd) fn format_go_duration(ms: u64) -> String {
    let seconds = ms / SECOND;
    let (hours, minutes, seconds) = (seconds / 3_600, seconds / 60 % 60, seconds % 60);
    match (hours, minutes) {
        (0, 0) => format!("{seconds}s"),
        (0, _) => format!("{minutes}m{seconds}s"),
        (_, _) => format!("{hours}h{minutes}m{seconds}s"),
    }
}

/// How long PD remembers how an operator has ended. PD: `operatorStatusRemainTime`.
const REMEMBERED_MS: u64 = 10 * MINUTE;

/// The running operators, at most one for each region, and the recently ended ones.
#[derive(Clone, Debug, Default)]
pub(in crate::pd) struct Operators {
    running: SortedMap<RegionId, Operator>,
    /// The last one of each region that has ended: when, and how.
    ended: SortedMap<RegionId, (Millis, OperatorEnd, Operator)>,
    /// The time of each operator's next push, earliest first.
    pushes: SortedSet<(Millis, RegionId)>,
    /// The number of running operators of the kind `Replica`.
    replica_count: usize,
}

impl Operators {
    pub(in crate::pd) fn get(&self, region: RegionId) -> Option<&Operator> {
        self.running.get(&region)
    }

    pub(in crate::pd) fn remember(&mut self, now: Millis, status: OperatorEnd, operator: Operator) {
        self.ended.retain(|_, (ended_at, ..)| now.since(*ended_at) < REMEMBERED_MS);
        self.ended.insert(operator.region, (now, status, operator));
    }

    /// The last operator on this region that has ended, as long as PD knows of it.
    pub(in crate::pd) fn last(
        &self,
        now: Millis,
        region: RegionId,
    ) -> Option<(OperatorEnd, &Operator)> {
        let (ended_at, status, operator) = self.ended.get(&region)?;
        (now.since(*ended_at) < REMEMBERED_MS).then_some((*status, operator))
    }

    /// All of them by ascending region id.
    pub(in crate::pd) fn iter(&self) -> impl Iterator<Item = &Operator> {
        self.running.values()
    }

    /// How many of the kind `replica` run.
    pub(in crate::pd) fn replica_count(&self) -> usize {
        self.replica_count
    }

    /// The time of the earliest push.
    pub(in crate::pd) fn next_push(&self) -> Option<Millis> {
        self.pushes.first().map(|(push_at, _)| *push_at)
    }

    /// The region of an operator whose push is due by `now`.
    pub(in crate::pd) fn due(&self, now: Millis) -> Option<RegionId> {
        self.pushes.first().filter(|(push_at, _)| *push_at <= now).map(|(_, region)| *region)
    }

    /// Adds a running operator, and schedules its first push unless this release never pushes it.
    pub(in crate::pd) fn add(&mut self, operator: Operator) {
        if operator.delivery == LostPeerRemoval::AtOnce {
            self.pushes.insert((operator.push_at, operator.region));
        }
        self.replica_count += usize::from(operator.kind == OperatorKind::Replica);
        let region = operator.region;
        let displaced = self.running.insert(region, operator);
        assert!(displaced.is_none(), "region {region} has an operator already");
    }

    pub(in crate::pd) fn remove(&mut self, region: RegionId) -> Option<Operator> {
        let operator = self.running.remove(&region)?;
        self.pushes.remove(&(operator.push_at, region));
        self.replica_count -= usize::from(operator.kind == OperatorKind::Replica);
        Some(operator)
    }

    /// Advances the region's operator, and after a push schedules the next. `None` if there is no
    /// operator, or this release fails to push it.
    pub(in crate::pd) fn advance(
        &mut self,
        now: Millis,
        info: &RegionInfo,
        stores: &StoreTable,
        source: DispatchSource,
    ) -> Option<OperatorProgress> {
        let operator = self.running.get_mut(&info.id())?;
        if source == DispatchSource::Push && operator.delivery != LostPeerRemoval::AtOnce {
            return None;
        }
        let progress = operator.advance(now, info, stores, source);
        if let Some(step) = operator.step()
            && source == DispatchSource::Push
        {
            self.pushes.remove(&(operator.push_at, operator.region));
            operator.push_at = now.after(step.push_interval_ms());
            self.pushes.insert((operator.push_at, operator.region));
        }
        Some(progress)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::{PeerId, StoreId};
    use crate::base::region::{Peer, PeerRole};
    use crate::pd::testing::{info, store_table};
    use crate::proto::message::{PeerChange, ScheduleStep};
    use std::sync::Arc;

    const LEARNER: Peer = Peer { id: PeerId(60_001), store: StoreId(503), role: PeerRole::Learner };

    fn add_learner(info: &RegionInfo) -> Operator {
        let brief = "add peer: store [503]".to_owned();
        let steps = vec![OpStep::AddLearner(LEARNER)];
        Operator::new(info, OperatorName::AddRulePeer, brief, steps, Millis(0), EventId(0))
    }

    #[test]
    fn an_operator_is_shown_as_pd_shows_it() {
        assert_eq!(
            add_learner(&info(&[(11, 1)])).show(|at| format!("{at:?}")),
            "add-rule-peer {add peer: store [503]} (kind:replica,region, region:1(5, 5), \
             createAt:Millis(0), startAt:Millis(0), currentStep:0, size:96, \
             steps:[0:{add learner peer 60001 on store 503}], \
             timeout:[10m0s])"
        );
    }

    #[test]
    fn a_step_is_sent_until_it_is_done() {
        let stores = store_table(&[1], &[503]);
        let mut info = info(&[(11, 1)]);
        let mut operators = Operators::default();
        operators.add(add_learner(&info));
        assert_eq!(operators.due(Millis(0)), Some(info.id()));
        let progress = operators.advance(Millis(0), &info, &stores, DispatchSource::Push);
        let Some(OperatorProgress::Running(Some(schedule))) = progress else {
            panic!("{progress:?}");
        };
        assert_eq!(schedule.step, ScheduleStep::ChangePeer(PeerChange::AddLearner(LEARNER)));
        assert_eq!(operators.next_push(), Some(Millis(5 * SECOND)));

        let region = Arc::make_mut(&mut info.region);
        region.peers.push(LEARNER);
        region.epoch.conf_ver += 1;
        let progress = operators.advance(Millis(900), &info, &stores, DispatchSource::Heartbeat);
        assert_eq!(progress, Some(OperatorProgress::Ended(OperatorEnd::Success)));
    }

    #[test]
    fn a_foreign_change_of_members_cancels_an_operator() {
        let stores = store_table(&[1, 2], &[503]);
        let mut info = info(&[(11, 1), (12, 2)]);
        let mut operator = add_learner(&info);
        let region = Arc::make_mut(&mut info.region);
        region.peers.pop();
        region.epoch.conf_ver += 1;
        assert_eq!(
            operator.advance(Millis(1), &info, &stores, DispatchSource::Heartbeat),
            OperatorProgress::Ended(OperatorEnd::Canceled)
        );
    }

    #[test]
    fn an_operator_ends_when_the_time_of_its_steps_is_over() {
        let mut stores = store_table(&[1], &[503]);
        for store in stores.values_mut() {
            store.last_heartbeat = Some(Millis(9 * MINUTE));
        }
        let info = info(&[(11, 1)]);
        let mut operator = add_learner(&info);
        let mut at = |ms| operator.advance(Millis(ms), &info, &stores, DispatchSource::Push);
        assert!(matches!(at(10 * MINUTE - 1), OperatorProgress::Running(Some(_))));
        assert_eq!(at(10 * MINUTE), OperatorProgress::Ended(OperatorEnd::Timeout));
    }
}
