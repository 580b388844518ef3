//! The balance-leader scheduler: hands leadership from the store with the most leaders to the one
//! with the fewest. PD: `pkg/schedule/schedulers/balance_leader.go`.
//!
//! PD picks the region at random; here the next one by id is taken, so that runs are repeatable.

use std::cmp::Reverse;

use crate::base::ids::{Millis, RegionId, SECOND, StoreId};
use crate::base::sorted::StableSort;
use crate::base::store::{Engine, StoreState};
use crate::pd::Pd;
use crate::pd::operators::operator::OperatorKind;
use crate::pd::operators::scheduling::OperatorPlan;
use crate::pd::operators::steps::OpStep;
use crate::proto::event::{EventLog, EventSubject, OperatorName};
use crate::proto::message::ScheduleRequest;
use crate::proto::setting::SchedulerKind;

/// Milliseconds until a scheduler runs again after it made an operator. PD: `MinScheduleInterval`.
const MIN_INTERVAL_MS: u64 = 10;
/// The longest pause of a scheduler that finds nothing to do. PD: `MaxScheduleInterval`.
pub(in crate::pd) const MAX_INTERVAL_MS: u64 = 5 * SECOND;
/// Leaders that one store may have too many and the other too few before one is moved.
/// PD: `leaderTolerantSizeRatio`, for the policy "count".
const TOLERANCE: u64 = 5;

/// The scheduler's timer, and its position among the regions.
#[derive(Clone, Debug)]
pub(in crate::pd) struct BalanceLeader {
    pub(in crate::pd) due: Millis,
    interval: u64,
    /// The region that was moved last; the next search starts after it.
    last_region: RegionId,
}

impl BalanceLeader {
    /// A scheduler that begins now.
    pub(in crate::pd) fn new(now: Millis) -> BalanceLeader {
        BalanceLeader {
            due: now.after(MAX_INTERVAL_MS),
            interval: MAX_INTERVAL_MS,
            last_region: RegionId(0),
        }
    }
}

impl Pd {
    /// Runs the scheduler if it is due, and sets the time of its next run.
    pub(in crate::pd) fn balance_leaders(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<ScheduleRequest>,
    ) {
        if now < self.balance_leader.due {
            return;
        }
        let is_active = self.is_active(now, SchedulerKind::BalanceLeader);
        let moved = is_active && self.move_leader(now, events, out);
        self.balance_leader.interval = next_interval(self.balance_leader.interval, moved);
        self.balance_leader.due = now.after(self.balance_leader.interval);
    }

    /// Starts an operator that transfers one leader. Returns whether it did.
    fn move_leader(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<ScheduleRequest>,
    ) -> bool {
        if !self.is_below_schedule_limit(OperatorKind::Leader, self.config.leader_schedule_limit) {
            return false;
        }
        let Some((region, from, to)) = self.leader_to_move(now) else { return false };
        self.balance_leader.last_region = region;

        let plan = OperatorPlan::for_leader_transfer(OperatorName::BalanceLeader, from, to);
        let causes = events.latest(EventSubject::Leader(region)).into_iter().collect();
        self.start_operator(now, region, plan, causes, events);
        out.extend(self.push_operator(now, region, events));
        true
    }

    /// Picks a region, the store that leads it and the store that should. It tries the store with
    /// the most leaders and the one with the fewest first, and the next ones if these two share no
    /// region, as with an empty store. PD: `balanceLeaderScheduler.Schedule`, `transferLeaderOut`.
    fn leader_to_move(&self, now: Millis) -> Option<(RegionId, StoreId, StoreId)> {
        let is_candidate = |store: &&crate::pd::records::stores::StoreRecord| {
            store.meta.engine == Engine::TiKv
                && store.state == StoreState::Up
                && !store.is_disconnected(now)
                && !self.is_exempt_from_balancing(store.meta.id)
        };

        // Score each store as a source with `TOLERANCE` leaders fewer, and as a target with that
        // many more. Only a clear imbalance then causes a move, so leaders do not bounce back.
        let mut sources = Vec::new();
        let mut targets = Vec::new();
        for store in self.stores.values().filter(is_candidate) {
            let id = store.meta.id;
            let leaders = self.expected_leader_count(id);
            sources.push((store.leader_score(leaders.saturating_sub(TOLERANCE)), id));
            targets.push((store.leader_score(leaders + TOLERANCE), id));
        }

        // Sources by descending score, targets by ascending score.
        sources.stable_sort_by_key(|(score, store)| (Reverse(*score), *store));
        targets.stable_sort_by_key(|target| *target);
        // An evicted store is no target: the evict-leader scheduler would move the leader away.
        targets.retain(|(_, store)| !self.schedulers.evicts(*store));
        targets.retain(|(_, store)| !self.stores[store].meta.has_special_use());

        // A move is worthwhile only to a store with a lower score than the source's.
        for &(source_score, from) in &sources {
            for &(_, to) in targets.iter().take_while(|(score, _)| *score < source_score) {
                if let Some(region) = self.movable_region(from, to) {
                    return Some((region, from, to));
                }
            }
        }
        None
    }

    /// The number of leaders on a store once the running leader transfers are done.
    pub(in crate::pd) fn expected_leader_count(&self, store: StoreId) -> u64 {
        let mut count = self.regions.leaders_on(store).len() as u64;
        let transfers =
            self.operators.iter().filter(|operator| operator.kind == OperatorKind::Leader);
        for operator in transfers {
            for step in &operator.steps {
                let OpStep::TransferLeader { from, to } = step else { continue };
                if *to == store {
                    count += 1;
                }
                if *from == store {
                    count = count.saturating_sub(1);
                }
            }
        }
        count
    }

    /// The first region whose leader can move from `from` to `to`, and which has no operator. The
    /// search goes by id, starts after the region that was moved last, and wraps around.
    fn movable_region(&self, from: StoreId, to: StoreId) -> Option<RegionId> {
        let leaders = self.regions.transferable(from, to);
        let after = leaders.range(RegionId(self.balance_leader.last_region.0 + 1)..);
        let before = leaders.range(..=self.balance_leader.last_region);
        after.chain(before).copied().find(|id| {
            let is_movable = |info| self.may_replace(info, from, to);
            self.operators.get(*id).is_none() && self.regions.get(*id).is_some_and(is_movable)
        })
    }
}

/// A scheduler's next pause: minimal after it made an operator, else 1.3 times the last one.
pub(in crate::pd) fn next_interval(last: u64, moved: bool) -> u64 {
    if moved { MIN_INTERVAL_MS } else { (last * 13 / 10 + 1).min(MAX_INTERVAL_MS) }
}
