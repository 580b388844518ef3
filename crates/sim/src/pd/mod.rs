//! The model of PD: its records of stores and regions, and the scheduling that it derives from
//! them.
//!
//! [`Pd`] does no IO. It receives store heartbeats, region heartbeats, commands and the passing of
//! time, and returns responses and operator steps for region leaders. PD never looks into a store:
//! it knows what heartbeats have reported, which may be outdated or wrong. Many of the incidents
//! here come from that gap.
//!
//! Start at `Pd::on_region_heartbeat` and `Pd::advance`. The folders are, from the bottom up:
//!
//! 1. [`records`], which heartbeats change, and the [`placement`] rules.
//! 2. [`operators`], through which PD changes a Region.
//! 3. [`checkers`], which compare a changed Region with its rules, the `schedulers`, which balance
//!    the stores, and [`unsafe_recovery`].
//! 4. [`membership`], with PD's own members and leader.
//! 5. `commands`, with what users ask of PD.
//!
//! A `cause` is the earlier event that a new event names as its reason.
//!
//! Left out: all schedulers but those in `schedulers`.

pub mod checkers;
mod choices;
mod commands;
mod injected;
mod lost_stores;
pub mod membership;
pub mod operators;
pub mod placement;
pub mod records;
pub mod replication;
mod schedulers;
#[cfg(test)]
mod test_cluster;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
pub mod unsafe_recovery;

use std::borrow::Cow;
use std::sync::Arc;

use crate::base::behavior_reader::BehaviorReader;
use crate::base::causes;
use crate::base::disk::DiskSpace;
use crate::base::ids::{EventId, Millis, RegionId, StoreId, TableId};
use crate::base::region::{Key, Peer, Region};
use crate::base::release::TombstoneHeartbeats;
use crate::base::sorted::{SortedMap, SortedSet};
use crate::base::store::{DOWN_AFTER, StoreState, StoreStatus};
use crate::proto::command::{Halt, StoreLimitType};
use crate::proto::event::{BlockedReason, EventKind, EventLog, EventSubject, OperatorEnd};
use crate::proto::message::{
    GetStoreError, RegionHeartbeat, ScheduleRequest, StoreHeartbeat, StoreHeartbeatResponse,
};
use crate::proto::placement::Rule;
use crate::proto::setting::ScheduleConfig;
use crate::proto::setup::{Setup, StoreSetup};
use checkers::merge_checker::MergeChecker;
use checkers::patrol::Patrol;
use checkers::repairs;
use injected::InjectedPlans;
use lost_stores::LostStores;
use membership::leader::{Collecting, PdState, PdStorage};
use membership::members::PdMembers;
use operators::limits::StoreLimits;
use operators::operator::{DispatchSource, Operator, Operators};
use placement::fit::RegionFit;
pub use placement::rules::RuleSet;
use records::region_tree::{RegionInfo, RegionTree};
use records::scheduler_config::Schedulers;
use records::store_check::STORE_CHECK_MS;
use records::stores::{IdAllocator, StoreRecord, StoreTable};
use replication::Replication;
use schedulers::balance_leader::BalanceLeader;
use schedulers::balance_region::BalanceRegion;
use unsafe_recovery::{RecoveryEnv, RecoveryRequest, UnsafeRecovery};

pub struct Pd {
    behaviors: BehaviorReader,
    config: ScheduleConfig,
    state: PdState,
    members: PdMembers,
    cluster_id: u64,
    storage: PdStorage,
    /// Whether the next leader inherits this one's Region cache.
    is_synced: bool,
    /// Whether the last leader has handed over gracefully, which clients hardly notice.
    is_handover: bool,
    /// When the present leader was elected, unless it is the first.
    elected_at: Option<Millis>,
    /// The Regions' leaders as a running follower knew them when it took over.
    inherited_leaders: SortedMap<RegionId, Peer>,
    /// The cause of the election under way.
    election_cause: Option<EventId>,
    /// A new leader's wait for region heartbeats; `None` once most regions have reported.
    collecting: Option<Collecting>,
    /// Stores that were Tombstones when their records were erased or lost.
    once_tombstone: SortedSet<StoreId>,

    ids: IdAllocator,
    stores: StoreTable,
    /// Each store's status as last announced, so that a change is emitted once.
    last_status: SortedMap<StoreId, StoreStatus>,
    /// Stores whose counts are 0 until a Region heartbeat names them (pd#4953).
    uncounted: SortedSet<StoreId>,
    next_store_check: Millis,
    lost_stores: LostStores,
    replication: Replication,

    regions: RegionTree,
    rules: RuleSet,
    recovery: UnsafeRecovery,

    patrol: Patrol,
    limits: StoreLimits,
    operators: Operators,
    balance_leader: BalanceLeader,
    balance_region: BalanceRegion,
    schedulers: Schedulers,
    merge_checker: MergeChecker,
    halt: Halt,
    injected: InjectedPlans,
}

/// Construction, and requests from TiKV and TiDB.
impl Pd {
    /// PD at the start of a run: it knows all stores and all regions, but no region's leader yet.
    /// It allocates ids from `next_id` on.
    pub(crate) fn new(setup: &Setup, behaviors: BehaviorReader, next_id: u64) -> Pd {
        let mut stores: StoreTable = setup
            .stores
            .iter()
            .map(|store| (store.meta.id, initial_record(store)))
            .collect::<SortedMap<_, _>>();

        // The initial rules: `pd/default`, and one for each table with TiFlash replicas.
        let with_tiflash = setup.tables.iter().filter(|table| table.tiflash_replicas > 0);
        let tiflash =
            with_tiflash.map(|table| Rule::tiflash(table.id, table.tiflash_replicas, None));
        let rules = std::iter::once(setup.default_rule()).chain(tiflash);
        let rules = RuleSet::new(rules.collect());

        let mut regions = RegionTree::default();
        for placed in &setup.regions {
            regions
                .put(RegionInfo::unreported(Arc::new(placed.region.clone()), placed.size_mib))
                .expect("the ranges of a checked setup do not overlap");
        }

        // A store's used space is the size of its regions.
        let default_mib = setup.default_capacity_mib();
        for (id, record) in &mut stores {
            let capacity_mib = setup.capacities_mib.get(id).copied().unwrap_or(default_mib);
            record.space = DiskSpace::new(capacity_mib, regions.size_on(*id), 0);
        }

        let storage = PdStorage::from_cache(&stores, &regions);
        let statuses = stores.iter().map(|(id, store)| (*id, store.status(Millis::ZERO)));
        let statuses: SortedMap<_, _> = statuses.collect();
        Pd {
            behaviors: behaviors.clone(),
            config: ScheduleConfig::default(),
            state: PdState::Serving,
            members: PdMembers::from_setup(setup),
            cluster_id: membership::identity::CLUSTER_ID,
            storage,
            is_synced: false,
            is_handover: false,
            elected_at: None,
            inherited_leaders: SortedMap::new(),
            election_cause: None,
            collecting: None,
            once_tombstone: SortedSet::new(),
            ids: IdAllocator::starting_at(next_id),
            stores,
            last_status: statuses,
            uncounted: SortedSet::new(),
            next_store_check: Millis::ZERO.after(STORE_CHECK_MS),
            lost_stores: LostStores::default(),
            replication: Replication::default(),
            regions,
            rules,
            recovery: UnsafeRecovery::new(behaviors),
            patrol: Patrol::default(),
            limits: StoreLimits::default(),
            operators: Operators::default(),
            balance_leader: BalanceLeader::new(Millis::ZERO),
            balance_region: BalanceRegion::new(Millis::ZERO),
            schedulers: Schedulers::default(),
            merge_checker: MergeChecker::default(),
            halt: Halt::Active,
            injected: InjectedPlans::default(),
        }
    }

    pub(crate) fn set_behaviors(&mut self, behaviors: BehaviorReader) {
        self.behaviors = behaviors.clone();
        self.recovery.set_behaviors(behaviors);
    }

    /// The address at which a store takes Raft messages. An Offline store still has one.
    /// PD: `grpc_service.go:GetStore`.
    ///
    /// # Errors
    /// PD has no leader, or no record of the store, or one that says Tombstone.
    pub(crate) fn get_store(&self, store: StoreId) -> Result<Cow<'_, str>, GetStoreError> {
        if !self.is_serving() {
            return Err(GetStoreError::Unreachable);
        }
        let record = self.stores.get(&store).ok_or(GetStoreError::NotFound)?;
        match record.state {
            StoreState::Up | StoreState::Offline => Ok(record.meta.peer_address()),
            StoreState::Tombstone => Err(GetStoreError::Tombstone),
        }
    }

    /// Replaces the rules of a table's placement policy, as TiDB does; an empty list removes it.
    pub(crate) fn set_policy(
        &mut self,
        now: Millis,
        table: TableId,
        rules: Vec<Rule>,
        cause: EventId,
    ) {
        let has_changed = self.rules.set_policy(table, rules);
        if !has_changed {
            return;
        }

        // Every region of the table has to be checked against the new rules.
        let start = Key::table_prefix(table);
        let end = Key::table_prefix(TableId(table.0 + 1));
        for info in self.regions.in_range(&start, &end) {
            self.patrol.queue_check(now, info.id(), Some(cause));
        }
    }

    /// Writes the TiFlash rule of a table, as TiDB does; a count of 0 deletes it.
    pub(crate) fn set_tiflash_rule(
        &mut self,
        now: Millis,
        table: TableId,
        count: u64,
        location_labels: Vec<String>,
        cause: EventId,
    ) {
        let rule = Rule { location_labels, ..Rule::tiflash(table, count, Some(cause)) };
        let (start, end) = self.rules.set_tiflash(rule);
        for info in self.regions.in_range(&start, &end) {
            self.patrol.queue_check(now, info.id(), Some(cause));
        }
    }
}

/// Heartbeats and the passing of time.
impl Pd {
    /// Handles a store's heartbeat, sent every 10 s. One from an unknown or Tombstone store is
    /// ignored. PD: `grpc_service.go:StoreHeartbeat`.
    pub(crate) fn on_store_heartbeat(
        &mut self,
        now: Millis,
        heartbeat: StoreHeartbeat,
        events: &mut EventLog,
    ) -> StoreHeartbeatResponse {
        let store = heartbeat.store;
        let is_serving = self.is_serving();
        let record = match self.stores.get_mut(&store) {
            Some(record) if is_serving && record.state != StoreState::Tombstone => record,
            Some(_) | None => {
                let replication = self.replication.status().cloned();
                return StoreHeartbeatResponse { plan: None, cause: None, replication };
            }
        };

        // A heartbeat with a report is an extra one for unsafe recovery. PD updates the store's
        // statistics and its time of last contact only from ordinary heartbeats.
        if heartbeat.report.is_none() {
            record.last_heartbeat = Some(now);
            record.region_count = heartbeat.region_count;
            self.update_space(now, store, heartbeat.space);
            self.storage.save_heartbeat(now, store);
            self.update_status(now, store, None, events);
        }
        self.replication.acknowledge(store, heartbeat.replication);
        self.injected.record_report(store, heartbeat.report.as_ref());

        // PD cannot call a store. A recovery plan has to wait for the store's next heartbeat, and
        // travels with the response. PD: `HandleStoreHeartbeat`.
        let env = RecoveryEnv { stores: &self.stores, ids: &mut self.ids, events };
        let (plan, cause) = self.recovery.on_store_heartbeat(now, store, heartbeat.report, env);
        self.after_recovery(now, events);
        let replication = self.replication.status().cloned();
        // The recovery's plan takes precedence over one that a test has injected.
        let (plan, cause) = match plan {
            Some(_) => (plan, cause),
            None => self.injected.fetch(now, store, events),
        };
        StoreHeartbeatResponse { plan, cause, replication }
    }

    /// Handles a region leader's heartbeat, sent every minute and at once when the leader or the
    /// members change. Returns the next step of the region's operator, if it has one. PD:
    /// `cluster_worker.go:HandleRegionHeartbeat`, `operator_controller.go:Dispatch`.
    pub(crate) fn on_region_heartbeat(
        &mut self,
        now: Millis,
        heartbeat: RegionHeartbeat,
        events: &mut EventLog,
    ) -> Option<ScheduleRequest> {
        let leader = heartbeat.leader;
        if !self.is_serving() {
            return None;
        }
        // PD closes the stream of a leader whose store it does not know.
        let store = self.stores.get(&leader.store)?;
        if store.state == StoreState::Tombstone && self.behaviors.is(TombstoneHeartbeats::Skipped) {
            return None;
        }

        let region = heartbeat.region.id;
        let cause = heartbeat.cause;
        let reported = heartbeat.region.clone();
        let previous_leader = self.regions.get(region).and_then(|known| known.leader);
        let report = RegionInfo::reported(heartbeat, now);
        if previous_leader.is_none() {
            self.record_trust(now, &report, events);
        }
        // A deposed leader may still report, and a region that was merged away, too. PD compares
        // the epoch and the term, and keeps what is newer. PD: `region.go:PreCheckPutRegion`.
        let Some(change) = self.regions.put(report) else {
            // The heartbeat is stale. Announce only the first refusal, since the leader repeats it.
            if let Some(by) = self.regions.first_refusal(&reported) {
                let election = events.latest(EventSubject::PdLeader);
                events.emit(now, EventKind::HeartbeatRefused { region, by }, election);
            }
            return None;
        };

        // PD shows no Region counts for an `uncounted` store until a heartbeat names that store.
        self.uncounted.retain(|store| reported.peer_on(*store).is_none());
        if change.meta {
            self.storage.save_region(reported.clone(), &change.evicted);
        }

        // Announce a new leader and newly down peers. The last event is the cause of the check.
        if change.needs_check() {
            let mut last_event = cause;
            if change.leader {
                let from = previous_leader.map(|peer| peer.store);
                let kind = EventKind::LeaderKnown { region, from, leader };
                let election = cause.or(events.latest(EventSubject::Leader(region)));
                last_event = Some(events.emit(now, kind, election));
            }
            for peer in change.newly_down {
                last_event = Some(announce_down_peer(now, region, peer, events));
            }
            // A region that has changed may need a repair, or fit a neighbour that is to be merged.
            self.patrol.queue_check(now, region, last_event);
            self.recheck_neighbours(now, &reported, last_event);
        }

        // Regions that this one has pushed out of the cache are checked, too.
        for evicted in change.evicted {
            self.patrol.queue_check(now, evicted, cause);
        }
        self.dispatch(now, region, DispatchSource::Heartbeat, cause, events)
    }

    /// The next time at which [`Pd::advance`] has work to do.
    pub(crate) fn next_due(&self) -> Option<Millis> {
        if !self.is_serving() {
            return self.leadership_due();
        }
        // Some timers always run; those of the patrol and the schedulers only if they may act.
        let constant_timers = [
            Some(self.next_store_check),
            self.replication.next_due(),
            self.leadership_due(),
            self.operators.next_push(),
        ];
        let scheduling_timers = if self.may_patrol() {
            [
                self.patrol.next_due(self.may_schedule()),
                self.schedulers.balances_leaders().then_some(self.balance_leader.due),
                self.schedulers.balances_regions().then_some(self.balance_region.due),
                self.schedulers.due(),
            ]
        } else {
            [None; 4]
        };
        constant_timers.into_iter().chain(scheduling_timers).flatten().min()
    }

    /// Runs PD's periodic work that is due at `now`: its election, the store check, operator
    /// pushes, the patrol and the schedulers. Returns the steps to send to region leaders.
    pub(crate) fn advance(&mut self, now: Millis, events: &mut EventLog) -> Vec<ScheduleRequest> {
        let mut out = Vec::new();
        self.finish_election(now, events);
        if !self.is_serving() {
            return out;
        }

        // Bring PD's picture of the cluster up to date first: scheduling depends on it.
        self.check_prepared(now);
        while now >= self.next_store_check {
            self.next_store_check = self.next_store_check.after(STORE_CHECK_MS);
            self.check_stores(now, events);
        }
        self.replication.tick(now, &self.stores, &self.regions, &mut self.ids, events);

        self.push_operators(now, events, &mut out);
        self.patrol_regions(now, events, &mut out);
        self.balance_leaders(now, events, &mut out);
        self.balance_regions(now, events, &mut out);
        self.evict_leaders(now, events, &mut out);
        out
    }
}

/// Unsafe recovery.
impl Pd {
    /// Whether unsafe recovery or `halt-scheduling` halts scheduling. Then no region is checked,
    /// and no ids are given out for splits. Running operators go on, and so do merges that the
    /// stores have begun. PD: `IsSchedulingHalted`.
    pub fn is_scheduling_halted(&self) -> bool {
        self.halt == Halt::Halted || self.recovery.stage().is_running()
    }

    /// Whether schedulers and checkers may act: nothing halts them, and most regions have reported.
    fn may_patrol(&self) -> bool {
        !self.is_scheduling_halted() && self.is_prepared()
    }

    /// Starts unsafe recovery. The failed stores become Tombstones: their new status is announced,
    /// and their regions are queued for the rule checker.
    fn start_recovery(
        &mut self,
        now: Millis,
        request: RecoveryRequest<'_>,
        cause: EventId,
        events: &mut EventLog,
    ) {
        let tombstones = self.recovery.start(now, &mut self.stores, request, Some(cause), events);
        for (store, event) in tombstones {
            self.last_status.insert(store, StoreStatus::Tombstone);
            self.recheck_store_regions(now, store, event);
        }
        self.after_recovery(now, events);
        for store in request.failed {
            self.update_status(now, *store, Some(cause), events);
        }
    }

    /// Applies the effects of an unsafe recovery step on the rest of PD: when the recovery ends, PD
    /// resets its region cache and resumes scheduling.
    fn after_recovery(&mut self, now: Millis, events: &mut EventLog) {
        if self.recovery.take_region_cache_reset() {
            self.reset_region_cache(now, events);
        }
        if !self.is_scheduling_halted() {
            self.patrol.resume(now);
        }
    }

    /// Forgets every region, as unsafe recovery has changed them without asking PD. The cache
    /// fills again from region heartbeats within minutes; until then PD takes every store for
    /// empty. PD: `ResetRegionCache`.
    fn reset_region_cache(&mut self, now: Millis, events: &mut EventLog) {
        let cause = events.latest(EventSubject::Recovery);
        let reset = events.emit(now, EventKind::RegionCacheReset, cause);
        self.regions.clear();
        for region in self.patrol.clear() {
            events.emit(now, EventKind::RepairUnblocked(region), [reset]);
        }
    }
}

/// Read access to PD's state.
impl Pd {
    pub fn stores(&self) -> &StoreTable {
        &self.stores
    }

    /// All regions in its cache, by ascending id.
    pub fn regions(&self) -> impl Iterator<Item = &RegionInfo> {
        self.regions.iter()
    }

    pub fn region(&self, region: RegionId) -> Option<&RegionInfo> {
        self.regions.get(region)
    }

    /// The cached regions that overlap `start`..`end`, in key order.
    pub fn regions_in<'a>(
        &'a self,
        start: &'a Key,
        end: &'a Key,
    ) -> impl Iterator<Item = &'a RegionInfo> + 'a {
        self.regions.in_range(start, end)
    }

    /// Feeds the state of stores without a record into the run's fingerprint.
    pub(crate) fn digest_lost_stores(&self, fold: &mut impl FnMut(u64)) {
        self.lost_stores.digest(fold);
    }

    /// How many regions of its cache have a member on the store.
    pub fn region_count_on(&self, store: StoreId) -> u64 {
        self.regions.count_on(store)
    }

    /// All placement rules in the order in which they are applied.
    pub fn rules(&self) -> &[Arc<Rule>] {
        self.rules.all()
    }

    /// The rules with the ranges in which they apply.
    pub fn rule_set(&self) -> &RuleSet {
        &self.rules
    }

    /// The rules for a region, in order; `None` if it would have to be split first.
    pub fn rules_for(&self, region: &Region) -> Option<&[Arc<Rule>]> {
        self.rules.for_region(region)
    }

    pub fn tiflash_rule(&self, table: TableId) -> Option<&Rule> {
        let rules = self.rules.all().iter().map(|rule| &**rule);
        rules.filter(|rule| rule.table == Some(table)).find(|rule| rule.group.id == "tiflash")
    }

    /// `max-replicas`, `location-labels` and `isolation-level`, as a rule. The rule `pd/default`
    /// among [`Pd::rules`] differs if it was written directly.
    pub fn default_rule(&self) -> &Rule {
        &self.rules.config
    }

    pub fn max_replicas(&self) -> u64 {
        self.rules.config.count
    }

    /// The settings that `pd-ctl config set` changes.
    pub fn config(&self) -> &ScheduleConfig {
        &self.config
    }

    /// How the members of a region are divided among its rules; `None` if it would have to be
    /// split first.
    pub fn fit(&self, info: &RegionInfo) -> Option<RegionFit<'_>> {
        placement::fit::fit(&self.rules, &self.stores, info)
    }

    /// All running operators by ascending region id.
    pub fn operators(&self) -> impl Iterator<Item = &Operator> {
        self.operators.iter()
    }

    pub fn operator(&self, region: RegionId) -> Option<&Operator> {
        self.operators.get(region)
    }

    /// The last operator on a region that has ended, and how. PD forgets it after ten minutes.
    pub fn last_operator(&self, now: Millis, region: RegionId) -> Option<(OperatorEnd, &Operator)> {
        self.operators.last(now, region)
    }

    /// How many peers a minute PD adds to or removes from a store.
    pub fn store_limit(&self, record: &StoreRecord, load: StoreLimitType) -> u64 {
        self.limits.per_minute(record.meta.id, record.meta.engine, load)
    }

    pub fn recovery(&self) -> &UnsafeRecovery {
        &self.recovery
    }

    /// DR Auto-Sync.
    pub fn replication(&self) -> &Replication {
        &self.replication
    }

    /// `halt-scheduling`.
    pub fn halt(&self) -> Halt {
        self.halt
    }

    /// The regions whose repair is blocked, by ascending id.
    pub fn blocked_regions(&self) -> impl Iterator<Item = RegionId> {
        self.patrol.blocked()
    }

    /// The first thing that keeps PD from repairing a region.
    pub fn blocked(&self, region: RegionId) -> Option<(Peer, BlockedReason)> {
        self.blockages(region).next()
    }

    /// Every reason why PD cannot repair a region, with the member that it concerns.
    pub fn blockages(&self, region: RegionId) -> impl Iterator<Item = (Peer, BlockedReason)> {
        self.patrol.blockages(region).iter().map(|blockage| (blockage.peer, blockage.why))
    }
}

/// Emits the event that a region's leader reports `peer` as down. Its causes are the earlier events
/// of that peer, and the leader's election.
fn announce_down_peer(now: Millis, region: RegionId, peer: Peer, events: &mut EventLog) -> EventId {
    let mut causes = repairs::member_history(events, region, peer);
    causes.extend(events.latest(EventSubject::Leader(region)));
    let causes = causes::latest_first(causes);
    events.emit(now, EventKind::PeerDown { region, peer }, causes)
}

/// PD's record of a store at the start of a run. A running store has just sent a heartbeat; a
/// stopped one has none, and so counts as down.
fn initial_record(setup: &StoreSetup) -> StoreRecord {
    StoreRecord {
        meta: setup.meta.clone(),
        state: setup.state,
        preparing: false,
        started: Millis::ZERO,
        down_after_ms: DOWN_AFTER,
        physically_destroyed: false,
        last_heartbeat: setup.running.then_some(Millis::ZERO),
        region_count: 0,
        space: Default::default(),
        weights: Default::default(),
        last_event: None,
    }
}
