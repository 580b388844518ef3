//! PD's side of splits and merges: it allocates the ids for a split, and makes the operators.
//! PD: `cluster_worker.go:HandleAskBatchSplit`, `server/handler.go`, `checker/split_checker.go`.

use super::builder::steps_toward;
use super::scheduling::OperatorPlan;
use super::steps::OpStep;
use crate::base::ids::{EventId, Millis, PeerId, RegionId};
use crate::base::region::{Key, Peer};
use crate::pd::Pd;
use crate::pd::records::region_tree::RegionInfo;
use crate::proto::command::SplitPolicy;
use crate::proto::event::{EventLog, OperatorEnd, OperatorName};
use crate::proto::message::{AskSplit, ScheduleRequest, SplitId};
use crate::proto::refusal::Refusal;

impl Pd {
    /// Gives a leader ids for the regions it is about to split off; none while scheduling is
    /// halted. PD: `ErrSchedulingIsHalted`.
    pub(crate) fn ask_split(&mut self, now: Millis, request: &AskSplit) -> Option<Vec<SplitId>> {
        if self.is_scheduling_halted() {
            return None;
        }
        let ids = &mut self.ids;
        let peers = request.region.peers.len();
        let mut allocate_part = || SplitId {
            region: RegionId(ids.allocate()),
            peers: (0..peers).map(|_| PeerId(ids.allocate())).collect(),
        };
        let parts: Vec<SplitId> = request.keys.iter().map(|_| allocate_part()).collect();

        // Neither the new regions nor the old one may be merged again at once.
        let new_regions = parts.iter().map(|part| part.region);
        self.merge_checker.note_split(now, new_regions.chain([request.region.id]));
        Some(parts)
    }

    pub(in crate::pd) fn check_split(&self, region: RegionId) -> Result<(), Refusal> {
        let info = self.region_info(region)?;
        if info.region.in_joint_state() {
            return Err(Refusal::SplitInJointState);
        }
        self.check_replaceable(info)
    }

    /// Carries out `operator add split-region`: starts the split in place of any running operator.
    pub(in crate::pd) fn split_region(
        &mut self,
        now: Millis,
        region: RegionId,
        policy: SplitPolicy,
        keys: &[Key],
        cause: EventId,
        events: &mut EventLog,
    ) {
        self.end_operator(now, region, OperatorEnd::Replaced, Some(cause), events);
        let info = self.regions.get(region).expect("checked: the region is in the cache");
        let plan = split_plan(info, OperatorName::AdminSplitRegion, policy, keys.to_vec());
        self.start_operator(now, region, plan, vec![cause], events);
    }

    /// Checks that two regions may be merged. Both have to be complete and healthy, since every
    /// member has to follow a merge in TiKV. PD: `handler.go:AddMergeRegionOperator`.
    pub(in crate::pd) fn check_merge(
        &self,
        now: Millis,
        source: RegionId,
        target: RegionId,
    ) -> Result<(), Refusal> {
        let (source, target) = (self.region_info(source)?, self.region_info(target)?);
        for info in [source, target] {
            let is_healthy = info.down_peers.is_empty() && info.pending_peers.is_empty();
            if !is_healthy || self.fit(info).is_none_or(|fit| !fit.is_satisfied()) {
                return Err(Refusal::AbnormalPeer(info.id()));
            }
        }
        if !source.region.is_adjacent_to(&target.region) {
            return Err(Refusal::NotAdjacent);
        }
        if source.region.in_joint_state() || target.region.in_joint_state() {
            return Err(Refusal::MergeInJointState);
        }

        // PD gives one refusal, `OperatorExists`, for every failure to create the operators.
        if !self.can_build_merge(now, source, target) {
            return Err(Refusal::OperatorExists(source.id()));
        }
        self.check_replaceable(source)?;
        self.check_replaceable(target)
    }

    /// Whether the operators of a merge can be built: both regions have a leader, and the source's
    /// members are on the target's stores or can be moved there.
    fn can_build_merge(&self, now: Millis, source: &RegionInfo, target: &RegionInfo) -> bool {
        if source.leader.is_none() || target.leader.is_none() {
            return false;
        }
        // The steps are discarded, so new peers need no real ids.
        let moved_members = matched_members(source, target, || PeerId(0));
        moved_members
            .is_none_or(|members| steps_toward(&self.cluster_info(now), source, &members).is_some())
    }

    /// Carries out `operator add merge-region`, in place of the running operators of both regions.
    /// `pair` is the source and the target.
    pub(in crate::pd) fn merge_regions(
        &mut self,
        now: Millis,
        pair: [RegionId; 2],
        cause: EventId,
        events: &mut EventLog,
    ) {
        for region in pair {
            self.end_operator(now, region, OperatorEnd::Replaced, Some(cause), events);
        }
        self.start_merge(now, pair, OperatorName::AdminMergeRegion, &[cause], events);
    }

    /// Starts the two operators of a merge. The source's moves its members to the target's stores,
    /// then asks its leader to merge; the target's waits.
    /// PD: `create_operator.go:CreateMergeRegionOperator`.
    pub(in crate::pd) fn start_merge(
        &mut self,
        now: Millis,
        [source, target]: [RegionId; 2],
        name: OperatorName,
        causes: &[EventId],
        events: &mut EventLog,
    ) {
        let info = |region| self.regions.get(region).expect("checked: it is in the cache");
        let (from, to) = (info(source), info(target));

        // A source that is on the target's stores already needs no steps before the merge.
        let ids = &mut self.ids;
        let members = matched_members(from, to, || PeerId(ids.allocate()));
        let cluster = self.cluster_info(now);
        let mut steps = members.map_or_else(Vec::new, |members| {
            steps_toward(&cluster, from, &members).expect("checked: a member can lead")
        });

        // Only the source's leader is asked to merge. TiKV does the rest, and PD sees the result in
        // the target's range.
        let merge_step = |is_passive| OpStep::MergeRegion {
            from: from.region.clone(),
            to: to.region.clone(),
            is_passive,
        };
        let ask_to_merge = merge_step(false);
        let wait_for_merge = merge_step(true);
        steps.push(ask_to_merge);

        let plans = [(source, steps), (target, vec![wait_for_merge])];
        for (region, steps) in plans {
            let brief = format!("merge: region {source} to {target}");
            let plan = OperatorPlan { name, brief, steps, change: None };
            self.start_operator(now, region, plan, causes.to_vec(), events);
        }
    }

    /// Starts splitting a region at `keys`, the rule boundaries inside it. Returns the step to
    /// send.
    pub(in crate::pd) fn split_at_rules(
        &mut self,
        now: Millis,
        region: RegionId,
        keys: Vec<Key>,
        events: &mut EventLog,
    ) -> Option<ScheduleRequest> {
        let info = self.regions.get(region)?;
        let plan = split_plan(info, OperatorName::RuleSplitRegion, SplitPolicy::UseKey, keys);
        let causes = self.check_cause(region, events).into_iter().collect();
        self.start_operator(now, region, plan, causes, events);
        self.push_operator(now, region, events)
    }
}

/// The members that put the source on the target's stores, in the target's roles; `None` if it is
/// there already. `allocate_id` names new peers. PD: `isRegionMatch`.
fn matched_members(
    source: &RegionInfo,
    target: &RegionInfo,
    mut allocate_id: impl FnMut() -> PeerId,
) -> Option<Vec<Peer>> {
    if source.region.is_on_same_stores(&target.region) {
        return None;
    }
    let matched = target.region.peers.iter().map(|peer| {
        let existing = source.region.peer_on(peer.store).map(|existing| existing.id);
        Peer { id: existing.unwrap_or_else(&mut allocate_id), ..*peer }
    });
    Some(matched.collect())
}

/// The plan of a split operator. PD: `create_operator.go:CreateSplitRegionOperator`.
fn split_plan(
    info: &RegionInfo,
    name: OperatorName,
    policy: SplitPolicy,
    keys: Vec<Key>,
) -> OperatorPlan {
    let mut brief = format!("split: region {} use policy {policy}", info.id());
    if !keys.is_empty() {
        let shown: Vec<String> = keys.iter().map(Key::to_string).collect();
        brief += &format!(" and keys [{}]", shown.join(" "));
    }
    let (start, end) = (info.region.start.clone(), info.region.end.clone());
    let steps = vec![OpStep::SplitRegion { start, end, policy, keys }];
    OperatorPlan { name, brief, steps, change: None }
}
