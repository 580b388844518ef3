//! The commands about schedulers, and the evict-leader scheduler. Users add it before they work
//! on a store: it moves every leader off the store, and keeps new ones away.
//! PD: `pkg/schedule/schedulers/evict_leader.go`, `tools/pd-ctl/pdctl/command/scheduler.go`.
//!
//! PD picks a region and its new leader at random; here they are the next by id, and the store with
//! the fewest leaders.

pub(super) mod balance_leader;
pub(super) mod balance_region;

use self::balance_leader::next_interval;
use super::Pd;
use super::operators::operator::OperatorKind;
use super::operators::scheduling::OperatorPlan;
use super::records::region_tree::RegionInfo;
use crate::base::ids::{EventId, Millis, RegionId, StoreId};
use crate::base::region::PeerRole;
use crate::base::release::{DefaultSchedulers, PdCommands};
use crate::base::store::Engine;
use crate::proto::command::Scheduler;
use crate::proto::config_error::ConfigError;
use crate::proto::event::{EventLog, OperatorName};
use crate::proto::message::ScheduleRequest;
use crate::proto::refusal::Refusal;
use crate::proto::setting::SchedulerKind;

/// Leaders that one round takes off a store. PD: `EvictLeaderBatchSize`.
const BATCH: u64 = 3;

impl Pd {
    /// The running schedulers, by their names in PD. Those for hot spots, slow stores and witnesses
    /// are only listed: they do nothing here.
    pub fn schedulers(&self) -> impl Iterator<Item = &'static str> {
        let mut names = Vec::new();
        if self.schedulers.balances_regions() {
            names.push("balance-region-scheduler");
        }
        if self.schedulers.balances_leaders() {
            names.push("balance-leader-scheduler");
        }
        names.push("balance-hot-region-scheduler");
        let by_release: &[&str] = match self.behaviors.for_display().default_schedulers {
            DefaultSchedulers::Balance => &[],
            DefaultSchedulers::SplitBucket => &["split-bucket-scheduler"],
            DefaultSchedulers::Witness => {
                &["balance-witness-scheduler", "transfer-witness-leader-scheduler"]
            }
            DefaultSchedulers::EvictSlowStore => &["evict-slow-store-scheduler"],
            DefaultSchedulers::EvictStoppingStore => {
                &["evict-slow-store-scheduler", "evict-stopping-store-scheduler"]
            }
        };
        names.extend_from_slice(by_release);
        if !self.schedulers.evicting.is_empty() {
            names.push("evict-leader-scheduler");
        }
        names.into_iter().filter(|name| self.is_loaded(name))
    }

    /// Whether PD's configuration has the scheduler, even if a new leader has yet to load it.
    pub fn has_scheduler(&self, scheduler: Scheduler) -> bool {
        match scheduler {
            Scheduler::BalanceLeader => self.schedulers.balances_leaders(),
            Scheduler::BalanceRegion => self.schedulers.balances_regions(),
            Scheduler::EvictLeader(store) => self.schedulers.evicts(store),
        }
    }

    /// Whether PD's leader has loaded the scheduler `name`. A new leader loads the saved schedulers
    /// only once most Regions have reported (pd#4707), but one added since then runs at once.
    /// PD: `coordinator.go:Run`.
    fn is_loaded(&self, name: &str) -> bool {
        self.is_prepared()
            || (self.schedulers.is_evict_added && name == SchedulerKind::EvictLeader.name())
    }

    /// The event of the oldest evict-leader command that is still in force.
    pub fn evicting_since(&self) -> Option<EventId> {
        self.schedulers.evicting.values().min().copied()
    }

    /// The stores that evict-leader keeps free of leaders.
    pub fn evicted_stores(&self) -> impl Iterator<Item = StoreId> {
        self.schedulers.evicting.keys().copied()
    }

    /// How many leaders evict-leader takes off a store in one round.
    pub fn evict_batch(&self) -> u64 {
        self.schedulers.evict_batch.unwrap_or(BATCH)
    }

    /// Whether `pd-ctl scheduler pause` still holds for a scheduler.
    pub fn is_paused(&self, now: Millis, kind: SchedulerKind) -> bool {
        self.schedulers.paused.get(&kind).is_some_and(|until| now < *until)
    }

    /// Whether a scheduler may create operators now.
    pub(super) fn is_active(&self, now: Millis, kind: SchedulerKind) -> bool {
        self.may_patrol() && self.check_scheduler_runs(kind).is_ok() && !self.is_paused(now, kind)
    }

    /// Checks that a scheduler has been added, and is loaded.
    pub(super) fn check_scheduler_runs(&self, kind: SchedulerKind) -> Result<(), ConfigError> {
        let runs = match kind {
            SchedulerKind::BalanceLeader => self.schedulers.balances_leaders(),
            SchedulerKind::BalanceRegion => self.schedulers.balances_regions(),
            SchedulerKind::EvictLeader => !self.schedulers.evicting.is_empty(),
        };
        if runs && self.is_loaded(kind.name()) {
            Ok(())
        } else {
            Err(ConfigError::SchedulerNotFound)
        }
    }

    pub(super) fn check_evict_batch(&self, batch: u64) -> Result<(), ConfigError> {
        self.check_in_release(PdCommands::EvictBatch, "evict-leader-scheduler set batch", "8.3.0")?;
        self.check_scheduler_runs(SchedulerKind::EvictLeader)?;
        if (1..=10).contains(&batch) { Ok(()) } else { Err(ConfigError::EvictBatch) }
    }

    /// Checks `scheduler add`. Adding evict-leader twice for the same store is allowed.
    pub(super) fn check_add_scheduler(&self, scheduler: Scheduler) -> Result<(), Refusal> {
        match scheduler {
            Scheduler::BalanceLeader if self.schedulers.balances_leaders() => {
                Err(Refusal::SchedulerExists)
            }
            Scheduler::BalanceRegion if self.schedulers.balances_regions() => {
                Err(Refusal::SchedulerExists)
            }
            Scheduler::BalanceLeader | Scheduler::BalanceRegion => Ok(()),
            Scheduler::EvictLeader(store) => self.store_record(store).map(drop),
        }
    }

    /// Checks `scheduler remove`.
    pub(super) fn check_remove_scheduler(&self, scheduler: Scheduler) -> Result<(), Refusal> {
        let kind = match scheduler {
            Scheduler::BalanceLeader => SchedulerKind::BalanceLeader,
            Scheduler::BalanceRegion => SchedulerKind::BalanceRegion,
            Scheduler::EvictLeader(id) if self.schedulers.evicts(id) => SchedulerKind::EvictLeader,
            Scheduler::EvictLeader(_) => return Err(Refusal::SchedulerNotFound),
        };
        self.check_scheduler_runs(kind).or(Err(Refusal::SchedulerNotFound))
    }

    pub(super) fn add_scheduler(&mut self, now: Millis, scheduler: Scheduler, cause: EventId) {
        match scheduler {
            Scheduler::BalanceLeader => self.schedulers.without_balance_leader = false,
            Scheduler::BalanceRegion => self.schedulers.without_balance_region = false,
            Scheduler::EvictLeader(store) => {
                self.schedulers.evicting.entry(store).or_insert(cause);
                self.schedulers.is_evict_added = true;
                self.schedulers.due = now;
            }
        }
    }

    /// A repair may have waited for a store that can lead, so all Regions are checked again.
    pub(super) fn on_eviction_ended(&mut self, now: Millis, cause: EventId) {
        self.recheck_all_regions(now, Some(cause));
    }

    /// Removes a scheduler, or one store from evict-leader, which ends with its last store.
    pub(super) fn remove_scheduler(&mut self, scheduler: Scheduler) {
        match scheduler {
            Scheduler::BalanceLeader => self.schedulers.remove(SchedulerKind::BalanceLeader),
            Scheduler::BalanceRegion => self.schedulers.remove(SchedulerKind::BalanceRegion),
            Scheduler::EvictLeader(store) => {
                self.schedulers.evicting.remove(&store);
                if self.schedulers.evicting.is_empty() {
                    self.schedulers.remove(SchedulerKind::EvictLeader);
                }
            }
        }
    }

    /// Runs evict-leader if it is due, and sets the time of its next run.
    pub(super) fn evict_leaders(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<ScheduleRequest>,
    ) {
        if self.schedulers.due().is_none_or(|due| now < due) {
            return;
        }
        let moved =
            self.is_active(now, SchedulerKind::EvictLeader) && self.evict_round(now, events, out);
        self.schedulers.interval = next_interval(self.schedulers.interval, moved);
        self.schedulers.due = now.after(self.schedulers.interval);
    }

    /// Starts a batch of leader transfers off each evicted store. Returns whether it started any.
    fn evict_round(
        &mut self,
        now: Millis,
        events: &mut EventLog,
        out: &mut Vec<ScheduleRequest>,
    ) -> bool {
        let mut moved = false;
        // The stores take turns, one leader each, until `leader-schedule-limit` is reached.
        for _ in 0..self.evict_batch() {
            for (from, cause) in self.schedulers.evicting.clone() {
                if !self.is_below_schedule_limit(
                    OperatorKind::Leader,
                    self.config.leader_schedule_limit,
                ) {
                    return moved;
                }
                let Some((region, to)) = self.evictable(now, from) else { continue };
                let plan = OperatorPlan::for_leader_transfer(OperatorName::EvictLeader, from, to);
                self.start_operator(now, region, plan, vec![cause], events);
                out.extend(self.push_operator(now, region, events));
                moved = true;
            }
        }
        moved
    }

    /// The first region without an operator whose leader can leave `from`, and its new store.
    fn evictable(&self, now: Millis, from: StoreId) -> Option<(RegionId, StoreId)> {
        let led = self.regions.leaders_on(from).iter();
        let idle = led.filter(|region| self.operators.get(**region).is_none());
        let mut infos = idle.filter_map(|region| self.regions.get(*region));
        infos.find_map(|info| Some((info.id(), self.transfer_target(now, info, from)?)))
    }

    /// The store with the fewest leaders among those that can take over the region from `from`.
    fn transfer_target(&self, now: Millis, info: &RegionInfo, from: StoreId) -> Option<StoreId> {
        if info.region.in_joint_state() {
            return None;
        }
        // Unlike balance-leader, evict-leader has no placement safeguard: a leader may leave the
        // stores of its `leader` rule for those of a `voter` rule. PD: `scheduleEvictLeaderOnce`.
        let cluster = self.cluster_info(now);
        let can_lead = |store: &StoreId| {
            self.stores.get(store).is_some_and(|record| record.meta.engine == Engine::TiKv)
                && cluster.allows_leader(info, *store)
        };
        let voters = info.region.peers.iter().filter(|peer| {
            peer.role == PeerRole::Voter
                && peer.store != from
                && !info.is_down(peer.id)
                && !info.is_pending(peer.id)
        });
        let allowed = voters.map(|peer| peer.store).filter(can_lead);
        allowed.min_by_key(|store| (self.expected_leader_count(*store), *store))
    }
}
