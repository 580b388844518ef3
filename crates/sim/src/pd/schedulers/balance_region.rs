//! The balance-region scheduler: moves peers from the store with the highest Region score to the
//! one with the lowest, so that a new store gets its share and a full one is relieved.
//! PD: `pkg/schedule/schedulers/balance_region.go`, `utils.go`.
//!
//! The store limits set its pace. PD picks the region at random; here the next one by id is taken,
//! so that runs are repeatable.

use std::cmp::Reverse;

use super::balance_leader::{MAX_INTERVAL_MS, next_interval};
use crate::base::ids::{Millis, RegionId, SECOND, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::sorted::StableSort;
use crate::base::store::StoreState;
use crate::pd::Pd;
use crate::pd::operators::change::Change;
use crate::pd::operators::operator::{Operator, OperatorKind};
use crate::pd::operators::scheduling::OperatorPlan;
use crate::pd::operators::steps::OpStep;
use crate::pd::placement::fit::RegionFit;
use crate::pd::records::region_tree::RegionInfo;
use crate::pd::records::store_load::Score;
use crate::proto::command::StoreLimitType;
use crate::proto::event::{EventLog, EventSubject, OperatorName};
use crate::proto::message::ScheduleRequest;
use crate::proto::setting::SchedulerKind;

/// How many regions of a store one run considers. PD: `defaultMaxRetryLimit`.
const TRIES: usize = 10;
/// An operator that finishes within this time still counts as running for as long again.
/// PD: `FastOperatorFinishTime`.
const FAST_MS: u64 = 10 * SECOND;
/// A peer that is being moved counts with this many times its size. PD: `influenceAmp`.
const INFLUENCE: i64 = 5;
/// With fewer regions than these, PD moves empty ones as well. PD: `InitClusterRegionThreshold`.
const FEW_REGIONS: usize = 100;
/// Above this many peers on a store, the tolerated difference grows. PD: 1 / `adjustRatio`.
const PEERS_PER_TOLERATED_REGION: u64 = 200;

/// The scheduler's timer, and its position among the regions.
#[derive(Clone, Debug)]
pub(in crate::pd) struct BalanceRegion {
    pub(in crate::pd) due: Millis,
    interval: u64,
    /// The next search starts after this region.
    last_region: RegionId,
    /// Operators that finished fast, each with the time until which it counts as running.
    fast_operators: Vec<(Millis, Operator)>,
}

impl BalanceRegion {
    /// A scheduler that begins now.
    pub(in crate::pd) fn new(now: Millis) -> BalanceRegion {
        let interval = MAX_INTERVAL_MS;
        BalanceRegion {
            due: now.after(interval),
            interval,
            last_region: RegionId(0),
            fast_operators: Vec::new(),
        }
    }

    /// Records a successful operator that finished within `FAST_MS`, so that the scores go on
    /// counting it as running for a while. Forgets those whose time is over.
    pub(in crate::pd) fn record_success(&mut self, now: Millis, operator: &Operator) {
        self.fast_operators.retain(|(until, _)| now < *until);
        if now.since(operator.created_at) < FAST_MS {
            self.fast_operators.push((now.after(FAST_MS), operator.clone()));
        }
    }
}

/// The Region scores of a store.
#[derive(Clone, Copy)]
struct StoreScores {
    store: StoreId,
    /// The score once the running operators are done.
    expected: Score,
    /// The score with a margin subtracted. PD: `sourceStoreScore`.
    as_source: Score,
    /// The score with a margin added. PD: `targetStoreScore`.
    as_target: Score,
}

/// The kinds of peer that balance-region tries to move, in its order of preference.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MovablePeerKind {
    Pending,
    Follower,
    Leader,
    Learner,
}

impl MovablePeerKind {
    const ALL: [MovablePeerKind; 4] = [
        MovablePeerKind::Pending,
        MovablePeerKind::Follower,
        MovablePeerKind::Leader,
        MovablePeerKind::Learner,
    ];

    fn includes(self, info: &RegionInfo, peer: Peer) -> bool {
        match self {
            MovablePeerKind::Pending => info.is_pending(peer.id),
            MovablePeerKind::Follower => peer.role == PeerRole::Voter && !info.is_leader(peer.id),
            MovablePeerKind::Leader => info.is_leader(peer.id),
            MovablePeerKind::Learner => peer.role == PeerRole::Learner,
        }
    }
}

impl Pd {
    /// Runs the scheduler if it is due, and sets the time of its next run.
    pub(in crate::pd) fn balance_regions(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<ScheduleRequest>,
    ) {
        if now < self.balance_region.due {
            return;
        }
        let may_run = self.is_active(now, SchedulerKind::BalanceRegion)
            && self
                .is_below_schedule_limit(OperatorKind::Region, self.config.region_schedule_limit);
        let moved = may_run && self.move_region(now, events, out).is_some();
        if may_run && !moved {
            // Nothing could be moved, so the next run starts after the regions that this one has
            // considered. After the last region it starts over, from id 0.
            let ids = self.regions.iter().map(RegionInfo::id);
            let mut later_ids = ids.filter(|id| *id > self.balance_region.last_region);
            self.balance_region.last_region = later_ids.nth(TRIES).unwrap_or(RegionId(0));
        }
        self.balance_region.interval = next_interval(self.balance_region.interval, moved);
        self.balance_region.due = now.after(self.balance_region.interval);
    }

    /// Starts an operator that moves one peer; `None` if there is none to move.
    fn move_region(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<ScheduleRequest>,
    ) -> Option<()> {
        let (region, old, to) = self.region_to_move(now)?;
        self.balance_region.last_region = region;
        let change = Change::Replace { old, store: to, role: old.role };
        let steps = self.steps_for(now, region, change)?;
        let plan = OperatorPlan::for_change(OperatorName::BalanceRegion, change, steps);
        let causes = events.latest(EventSubject::Record(to)).into_iter().collect();
        self.start_operator(now, region, plan, causes, events);
        out.extend(self.push_operator(now, region, events));
        Some(())
    }

    /// Picks a region, its peer to remove and the store for the new peer. It tries the store with
    /// the highest score and the one with the lowest first, and the next ones if these two have no
    /// suitable region. A store that became a Tombstone with peers may be a source, too.
    /// PD: `balanceRegionScheduler.Schedule`, `transferPeer`.
    fn region_to_move(&self, now: Millis) -> Option<(RegionId, Peer, StoreId)> {
        // Whether a store's limit allows adding or removing a peer now. The region is not chosen
        // yet, so the limit is asked for the largest possible size.
        let is_within_limit = |scores: &StoreScores, load: StoreLimitType| {
            let engine = self.stores[&scores.store].meta.engine;
            self.limits.available_at(now, scores.store, engine, load, u64::MAX) <= now
        };
        let can_receive = |scores: &&StoreScores| {
            let record = &self.stores[&scores.store];
            let is_up = record.state == StoreState::Up && !record.is_disconnected(now);
            is_up && !record.meta.has_special_use() && is_within_limit(scores, StoreLimitType::Add)
        };

        // Rank the stores by score. One that may not give up a peer now is left out altogether.
        let tolerated = self.tolerated_mib();
        let stores = self.stores.keys().map(|store| self.store_scores(now, *store, tolerated));
        let mut stores: Vec<StoreScores> =
            stores.filter(|scores| is_within_limit(scores, StoreLimitType::Remove)).collect();
        stores.retain(|scores| !self.is_exempt_from_balancing(scores.store));
        stores.stable_sort_by_key(|scores| (Reverse(scores.expected), scores.store));

        // `stores` is sorted by descending score, so a source's targets are those after it.
        stores.iter().enumerate().find_map(|(index, from)| {
            // The target must score lower even with the margins, or the peer could bounce back.
            let is_worthwhile = |to: &&StoreScores| to.as_target < from.as_source;
            let lowest_first = stores[index + 1..].iter().rev();
            let targets = lowest_first.filter(can_receive).filter(is_worthwhile);
            self.movable_peer(from.store, &targets.map(|to| to.store).collect::<Vec<_>>())
        })
    }

    /// Whether the balancers take nothing from a store. PD: `specialUseFilter.Source`.
    pub(in crate::pd) fn is_exempt_from_balancing(&self, store: StoreId) -> bool {
        let record = &self.stores[&store];
        record.meta.has_special_use()
            && !record.is_low_space(|| self.regions.count_on(store), &self.config)
    }

    /// A store's scores, allowing for the peers that are being moved to it or off it.
    fn store_scores(&self, now: Millis, store: StoreId, tolerated_mib: i64) -> StoreScores {
        let record = &self.stores[&store];
        let mib = self.regions.size_on(store);
        let score_with = |change_mib| {
            record.region_score(mib.checked_add_signed(change_mib).unwrap_or(mib), &self.config)
        };
        // As a source the store is scored with `margin` MiB less, and as a target with that much
        // more, so that only a clear imbalance causes a move. Running moves, in either direction,
        // make its size uncertain and widen the margin.
        let moving_mib = self.moving_mib(now, store);
        let margin = INFLUENCE * moving_mib.abs() + tolerated_mib;
        StoreScores {
            store,
            expected: score_with(moving_mib),
            as_source: score_with(-margin),
            as_target: score_with(margin),
        }
    }

    /// The MiB that operators add to a store, less those that they remove. The unfinished steps of
    /// running operators count, and all steps of fast ones.
    /// PD: `GetOpInfluence`, `GetFastOpInfluence`.
    fn moving_mib(&self, now: Millis, store: StoreId) -> i64 {
        let influence = |operator: &Operator, step: &OpStep| {
            let adds = matches!(step, OpStep::AddLearner(peer) if peer.store == store);
            let removes = matches!(step, OpStep::RemovePeer(peer) if peer.store == store);
            (i64::from(adds) - i64::from(removes)) * operator.size_mib.cast_signed()
        };
        let mut total = 0;
        for operator in self.operators.iter() {
            let Some(info) = self.regions.get(operator.region) else { continue };
            for step in &operator.steps[operator.current_step..] {
                if !step.is_finished(info) {
                    total += influence(operator, step);
                }
            }
        }
        for (until, operator) in &self.balance_region.fast_operators {
            if now < *until {
                total += operator.steps.iter().map(|step| influence(operator, step)).sum::<i64>();
            }
        }
        total
    }

    /// By how many MiB two stores may differ: a region's mean size, or proportionally more if a
    /// store has more than 200 peers. PD: `adjustTolerantRatio`, `getTolerantResource`.
    fn tolerated_mib(&self) -> i64 {
        let mut total_peers = 0;
        let mut total_mib = 0;
        let mut most_peers = 0;
        for store in self.stores.keys() {
            let peers = self.regions.count_on(*store);
            total_peers += peers;
            total_mib += self.regions.size_on(*store);
            most_peers = most_peers.max(peers);
        }
        let mean_mib = total_mib / total_peers.max(1);
        let scaled_peers = most_peers.max(PEERS_PER_TOLERATED_REGION);
        (mean_mib * scaled_peers / PEERS_PER_TOLERATED_REGION).cast_signed()
    }

    /// Finds a region whose peer on `from` can move to one of `targets`, and returns it with that
    /// peer and that target. Pending peers are tried first, then followers, leaders and learners.
    /// PD stops at the first kind that has a movable region, even if no target suits that region.
    /// PD: `balance_region.go:{Schedule, transferPeer}`.
    fn movable_peer(
        &self,
        from: StoreId,
        targets: &[StoreId],
    ) -> Option<(RegionId, Peer, StoreId)> {
        if targets.is_empty() {
            return None;
        }

        // The peers on `from`, by region id, starting after the last region and wrapping around.
        let last = self.balance_region.last_region;
        let after = self.regions.iter().filter(move |info| info.id() > last);
        let before = self.regions.iter().filter(move |info| info.id() <= last);
        let peers = after.chain(before).filter_map(|info| Some((info, info.region.peer_on(from)?)));

        for kind in MovablePeerKind::ALL {
            let mut has_movable_region = false;
            let of_kind = peers.clone().filter(|(info, peer)| kind.includes(info, *peer));
            for (info, peer) in of_kind.take(TRIES) {
                // A region with a pending peer is moved only in the round for pending peers.
                if kind != MovablePeerKind::Pending && !info.pending_peers.is_empty() {
                    continue;
                }
                // Fitting a region to its rules is slow. Skip it if it can tell nothing new: a
                // movable region is known already, and every target has a peer of this region.
                let is_free = |to: &&StoreId| info.region.peer_on(**to).is_none();
                let mut free_targets = targets.iter().filter(is_free).peekable();
                if has_movable_region && free_targets.peek().is_none() {
                    continue;
                }
                let Some(fit) = self.fit_of_movable(info) else { continue };
                has_movable_region = true;
                if let Some(to) =
                    free_targets.find(|to| fit.can_replace(from, &self.stores[*to].meta))
                {
                    return Some((info.id(), peer, *to));
                }
            }
            if has_movable_region {
                return None;
            }
        }
        None
    }

    /// The region's fit, if the region may be moved: it satisfies its rules, and has no down member
    /// and no operator. PD: `NewRegionDownFilter`, `NewRegionReplicatedFilter`,
    /// `NewRegionEmptyFilter`.
    fn fit_of_movable(&self, info: &RegionInfo) -> Option<RegionFit<'_>> {
        // A region of at most 1 MiB counts as empty. Only small clusters balance empty regions.
        let is_skipped_as_empty =
            info.approximate_size_mib <= 1 && self.regions.iter().len() >= FEW_REGIONS;
        let is_idle = info.leader.is_some()
            && info.down_peers.is_empty()
            && self.operators.get(info.id()).is_none();
        if is_skipped_as_empty || !is_idle {
            return None;
        }
        self.fit(info).filter(RegionFit::is_satisfied)
    }
}

#[cfg(test)]
mod tests {
    use crate::base::ids::{SECOND, StoreId};
    use crate::base::region::{Key, Region};
    use crate::base::store::Engine;
    use crate::pd::test_cluster::TestCluster;
    use crate::pd::testing::region;

    /// Recorded from PD 8.5.7: 120 regions of 96 MiB on four stores, and a fifth joins. The
    /// recorded cluster had four empty regions more, and spread its replicas less evenly.
    const RECORDED: [(u64, u64); 6] =
        [(10, 2), (60, 13), (120, 25), (180, 37), (240, 50), (300, 62)];

    #[test]
    fn a_new_store_gets_its_share_at_pds_pace() {
        let mut cluster = TestCluster::new(&[1, 2, 3, 4], &[], 3, 0);
        for id in 1..=120_u64 {
            let stores = (0..3).map(|nth| (1_000 * id + nth, 1 + (id + nth) % 4));
            let region = region(id, "", "", &stores.collect::<Vec<_>>());
            let key = |id: u64| Key::new(&id.to_be_bytes());
            let end = if id == 120 { Key::default() } else { key(id + 1) };
            let start = if id == 1 { Key::default() } else { key(id) };
            cluster.lead_region(Region { start, end, ..region });
        }
        cluster.add_store(5, Engine::TiKv);
        let mut last = 0;
        for (at, recorded) in RECORDED {
            cluster.run_for((at - last) * SECOND);
            last = at;
            let held = cluster.pd.region_count_on(StoreId(5));
            let near = held.abs_diff(recorded) <= 2 + recorded / 10;
            assert!(near, "{held} regions after {at} s, PD had {recorded}");
        }
        cluster.run_for(300 * SECOND);
        let held = [1, 2, 3, 4, 5].map(|store| cluster.pd.region_count_on(StoreId(store)));
        assert_eq!(held.iter().sum::<u64>(), 360);
        assert!(held.iter().all(|count| (68..=76).contains(count)), "{held:?}");
    }
}
