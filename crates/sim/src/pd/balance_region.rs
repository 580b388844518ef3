//! The balance-region scheduler: moves peers from the store with the highest Region score to the
//! one with the lowest, so that a new store gets its share and a full one is relieved.
//! PD: `pkg/schedule/schedulers/balance_region.go`, `utils.go`.
//!
//! How fast it goes is up to the store limits. PD draws the region at random; here the next one by
//! id is taken, so that a run repeats.

use std::cmp::Reverse;

use super::Pd;
use super::balance_leader::{INTERVAL_MAX, next_interval};
use super::checker::Change;
use super::fit::RegionFit;
use super::operator::{Operator, OperatorKind};
use super::region_tree::RegionInfo;
use super::scheduling::{Plan, brief};
use super::steps::OpStep;
use super::store_load::Score;
use crate::base::ids::{Millis, RegionId, SECOND, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::sorted::Order;
use crate::base::store::StoreState;
use crate::proto::command::Load;
use crate::proto::event::{EventLog, OperatorName, Subject};
use crate::proto::message::Schedule;
use crate::proto::setting::SchedulerKind;

/// How many regions of a store one look considers. PD: `defaultMaxRetryLimit`.
const TRIES: usize = 10;
/// An operator that took less time counts as if it still ran, for as long.
/// PD: `FastOperatorFinishTime`.
const FAST_MS: u64 = 10 * SECOND;
/// How many times its size a peer counts that is on its way. PD: `influenceAmp`.
const INFLUENCE: i64 = 5;
/// With fewer regions than these, PD moves empty ones as well. PD: `InitClusterRegionThreshold`.
const FEW_REGIONS: usize = 100;

/// When the scheduler looks next, and where it left off.
#[derive(Clone, Debug)]
pub(super) struct BalanceRegion {
    pub(super) due: Millis,
    interval: u64,
    last: RegionId,
    /// Operators that were fast, and until when they count.
    fast: Vec<(Millis, Operator)>,
}

impl BalanceRegion {
    /// A scheduler that begins now.
    pub(super) fn from(now: Millis) -> BalanceRegion {
        let interval = INTERVAL_MAX;
        BalanceRegion { due: now.after(interval), interval, last: RegionId(0), fast: Vec::new() }
    }

    /// Notes that an operator has succeeded.
    pub(super) fn note(&mut self, now: Millis, operator: &Operator) {
        self.fast.retain(|(until, _)| now < *until);
        if now.since(operator.created_at) < FAST_MS {
            self.fast.push((now.after(FAST_MS), operator.clone()));
        }
    }
}

/// The Region scores of a store.
#[derive(Clone, Copy)]
struct Held {
    store: StoreId,
    /// Once the running operators are done.
    soon: Score,
    /// With a margin less. PD: `sourceStoreScore`.
    as_source: Score,
    /// With a margin more. PD: `targetStoreScore`.
    as_target: Score,
}

impl Pd {
    /// Moves a peer if that is due and worth while.
    pub(super) fn balance_regions(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<Schedule>,
    ) {
        if now < self.balance_region.due {
            return;
        }
        let runs = self.is_active(now, SchedulerKind::BalanceRegion)
            && self.is_below(OperatorKind::Region, self.config.region_schedule_limit);
        let moved = runs && self.move_region(now, events, out).is_some();
        if runs && !moved {
            // The next look begins behind the regions that this one has considered.
            let others = self.regions.iter().map(RegionInfo::id);
            let mut others = others.filter(|id| self.balance_region.last < *id);
            self.balance_region.last = others.nth(TRIES).unwrap_or(RegionId(0));
        }
        self.balance_region.interval = next_interval(self.balance_region.interval, moved);
        self.balance_region.due = now.after(self.balance_region.interval);
    }

    fn move_region(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<Schedule>,
    ) -> Option<()> {
        let (region, old, to) = self.region_to_move(now)?;
        self.balance_region.last = region;
        let change = Change::Replace { old, store: to, role: old.role };
        let steps = self.steps_for(now, region, change)?;
        let (name, brief) = (OperatorName::BalanceRegion, brief(change));
        let causes = events.latest(Subject::Record(to)).into_iter().collect();
        self.start(now, region, Plan { name, brief, steps, change: Some(change) }, causes, events);
        out.extend(self.push(now, region, events));
        Some(())
    }

    /// The region to move, its peer that goes, and the store that gets one: off the store that
    /// holds the most, to the one that holds the least, or between the next ones where these two
    /// have no region for it. A store that became a Tombstone with peers may give them up, too.
    /// PD: `balanceRegionScheduler.Schedule`, `transferPeer`.
    fn region_to_move(&self, now: Millis) -> Option<(RegionId, Peer, StoreId)> {
        let has_room = |held: &Held, load: Load| {
            let engine = self.stores[&held.store].meta.engine;
            self.limits.available_at(now, held.store, engine, load, u64::MAX) <= now
        };
        let tolerated = self.tolerated_mib();
        let stores = self.stores.keys().map(|store| self.held_on(now, *store, tolerated));
        let mut stores: Vec<Held> = stores.filter(|held| has_room(held, Load::Remove)).collect();
        stores.order_by_key(|held| (Reverse(held.soon), held.store));
        let is_open = |held: &&Held| {
            let record = &self.stores[&held.store];
            let is_up = record.state == StoreState::Up && !record.is_disconnected(now);
            is_up && has_room(held, Load::Add)
        };
        stores.iter().enumerate().find_map(|(at, from)| {
            // The source has to hold more than the target afterwards, too.
            let is_worth_it = |to: &&Held| to.as_target < from.as_source;
            let targets = stores[at + 1..].iter().rev().filter(is_open).filter(is_worth_it);
            self.movable_peer(from.store, &targets.map(|to| to.store).collect::<Vec<_>>())
        })
    }

    /// What is still to come of running operators counts, and all of what fast ones did.
    /// PD: `GetOpInfluence`, `GetFastOpInfluence`.
    fn held_on(&self, now: Millis, store: StoreId, tolerated: i64) -> Held {
        let to_come = self.operators.iter().flat_map(|operator| {
            let info = self.regions.get(operator.region);
            let steps = operator.steps[operator.current_step..].iter();
            let steps = steps.filter(move |step| info.is_some_and(|info| !step.is_finished(info)));
            steps.map(|step| (step, operator.size_mib))
        });
        let fast = self.balance_region.fast.iter().filter(|(until, _)| now < *until);
        let fast = fast
            .flat_map(|(_, operator)| operator.steps.iter().map(|step| (step, operator.size_mib)));
        let moving = to_come.chain(fast).map(|(step, mib)| {
            let comes = matches!(step, OpStep::AddLearner(peer) if peer.store == store);
            let goes = matches!(step, OpStep::RemovePeer(peer) if peer.store == store);
            (i64::from(comes) - i64::from(goes)) * mib.cast_signed()
        });
        let (record, mib) = (&self.stores[&store], self.regions.size_on(store));
        let score =
            |more| record.region_score(mib.checked_add_signed(more).unwrap_or(mib), &self.config);
        // What moves counts against a source and a target alike, in whichever direction.
        let moving: i64 = moving.sum();
        let margin = INFLUENCE * moving.abs() + tolerated;
        Held { store, soon: score(moving), as_source: score(-margin), as_target: score(margin) }
    }

    /// By how much two stores may differ: a region's mean size, or more where a store has more than
    /// 200 of them. PD: `adjustTolerantRatio`, `getTolerantResource`.
    fn tolerated_mib(&self) -> i64 {
        let (mut regions, mut mib, mut most) = (0, 0, 0);
        for store in self.stores.keys() {
            let count = self.regions.count_on(*store);
            regions += count;
            mib += self.regions.size_on(*store);
            most = most.max(count);
        }
        (mib / regions.max(1) * most.max(200) / 200).cast_signed()
    }

    /// The next region by id that can give up its peer on a store for one on another: rather one
    /// that is behind than a follower, then a leader, and a learner last. Where there are regions
    /// of one kind that are well, PD tries no other. PD: `balance_region.go:{Schedule,
    /// transferPeer}`.
    fn movable_peer(&self, from: StoreId, to: &[StoreId]) -> Option<(RegionId, Peer, StoreId)> {
        if to.is_empty() {
            return None;
        }
        let last = self.balance_region.last;
        let after = self.regions.iter().filter(move |info| last < info.id());
        let before = self.regions.iter().filter(move |info| info.id() <= last);
        let here = after.chain(before).filter_map(|info| Some((info, info.region.peer_on(from)?)));
        for kind in 0..4 {
            let is_kind = |(info, peer): &(&RegionInfo, Peer)| match kind {
                0 => info.is_pending(peer.id),
                1 => peer.role == PeerRole::Voter && !info.is_leader(peer.id),
                2 => info.is_leader(peer.id),
                _ => peer.role == PeerRole::Learner,
            };
            let mut is_any_well = false;
            for (info, peer) in here.clone().filter(is_kind).take(TRIES) {
                let mut to = to.iter().filter(|to| info.region.peer_on(**to).is_none()).peekable();
                // To compare a region with its rules takes time. One that can go nowhere only says
                // that its kind has some that are well.
                let is_pending = kind != 0 && !info.pending_peers.is_empty();
                if is_pending || is_any_well && to.peek().is_none() {
                    continue;
                }
                let Some(fit) = self.fit_of_movable(info) else { continue };
                is_any_well = true;
                if let Some(to) = to.find(|to| fit.can_replace(from, &self.stores[*to].meta)) {
                    return Some((info.id(), peer, *to));
                }
            }
            if is_any_well {
                return None;
            }
        }
        None
    }

    /// How the region fits its rules, if it has what they ask for and no member that is down, and
    /// nothing is done to it. PD: `NewRegionDownFilter`, `NewRegionReplicatedFilter`,
    /// `NewRegionEmptyFilter`.
    fn fit_of_movable(&self, info: &RegionInfo) -> Option<RegionFit<'_>> {
        let is_empty = info.approximate_size_mib <= 1 && FEW_REGIONS <= self.regions.iter().len();
        let is_idle = info.leader.is_some()
            && info.down_peers.is_empty()
            && self.operators.get(info.id()).is_none();
        let fit = if is_idle && !is_empty { self.fit(info) } else { None };
        fit.filter(RegionFit::is_satisfied)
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
