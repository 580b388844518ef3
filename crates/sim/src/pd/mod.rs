//! PD: what it records of stores and regions, what it wants, and what it does about it.
//!
//! A pure component. In come store heartbeats, region heartbeats, commands and the passing of
//! time; out go responses and operator steps for region leaders. PD never looks into a store: it
//! knows what heartbeats have reported, which may be outdated or wrong. Many of the incidents here
//! come from that gap.
//!
//! Left out: schedulers beside those in `schedulers.rs`.

mod balance_leader;
mod balance_region;
mod builder;
mod checker;
mod commands;
pub mod decision;
pub mod fit;
pub mod identity;
mod injected;
pub mod leader;
#[cfg(test)]
mod leader_tests;
mod limits;
mod lost_stores;
pub mod members;
mod merge_checker;
pub mod operator;
pub(crate) mod outlook;
mod patrol;
mod ranges;
pub mod region_check;
pub mod region_tree;
pub mod replication;
mod rule_commands;
mod rules;
mod schedulers;
mod scheduling;
pub mod steps;
mod store_check;
mod store_labels;
mod store_life;
pub mod store_load;
pub mod stores;
mod strategy;
#[cfg(test)]
mod test_cluster;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
pub mod unsafe_recovery;

use std::borrow::Cow;
use std::sync::Arc;

use crate::base::disk::DiskSpace;
use crate::base::ids::{EventId, Millis, RegionId, StoreId, TableId};
use crate::base::order;
use crate::base::reading::KnobReader;
use crate::base::region::{Key, Peer, Region};
use crate::base::release::TombstoneHeartbeats;
use crate::base::sorted::{SortedMap, SortedSet};
use crate::base::store::{DOWN_AFTER, StoreState, StoreStatus};
use crate::proto::command::{Halt, Load};
use crate::proto::event::{BlockedReason, EventKind, EventLog, OperatorEnd, Subject};
use crate::proto::message::{
    GetStoreError, RegionHeartbeat, Schedule, StoreHeartbeat, StoreHeartbeatResponse,
};
use crate::proto::placement::Rule;
use crate::proto::setting::ScheduleConfig;
use crate::proto::setup::{Setup, StoreSetup};
use balance_leader::BalanceLeader;
use balance_region::BalanceRegion;
use fit::RegionFit;
use injected::InjectedPlans;
use leader::{Collecting, Disk, PdState};
use limits::StoreLimits;
use lost_stores::LostStores;
use members::Members;
use merge_checker::Merging;
use operator::{Occasion, Operator, Operators};
use patrol::Patrol;
use region_tree::{RegionInfo, RegionTree};
use replication::Replication;
pub use rules::RuleSet;
use schedulers::Schedulers;
use store_check::STORE_CHECK_MS;
use stores::{IdAllocator, StoreRecord, StoreTable};
use unsafe_recovery::{RecoveryEnv, RecoveryRequest, UnsafeRecovery};

pub struct Pd {
    knobs: KnobReader,
    config: ScheduleConfig,
    presence: PdState,
    members: Members,
    cluster_id: u64,
    disk: Disk,
    /// Whether the next leader takes over what this one has heard of the Regions.
    is_synced: bool,
    /// Whether the last leader has handed over in good order, which clients hardly notice.
    is_handover: bool,
    /// When the present leader was elected, unless it is the first.
    elected_at: Option<Millis>,
    /// The Regions' leaders as a running follower knew them when it took over.
    inherited_leaders: SortedMap<RegionId, Peer>,
    /// Why PD elects a leader, while it does.
    election_cause: Option<EventId>,
    /// `None` once it has heard of most regions.
    collecting: Option<Collecting>,
    once_tombstone: SortedSet<StoreId>,

    ids: IdAllocator,
    stores: StoreTable,
    /// The state last shown for each store.
    shown: SortedMap<StoreId, StoreStatus>,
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
    balance: BalanceLeader,
    balance_region: BalanceRegion,
    schedulers: Schedulers,
    merging: Merging,
    halt: Halt,
    injected: InjectedPlans,
}

/// Coming to be, and what others ask of it at any time.
impl Pd {
    /// PD as it is when a run begins: it has the records of all stores and, without leaders, of all
    /// regions. It allocates ids from `next_id` on.
    pub(crate) fn new(setup: &Setup, knobs: KnobReader, next_id: u64) -> Pd {
        let mut stores: StoreTable = SortedMap::from_iter(
            setup.stores.iter().map(|store| (store.meta.id, record_of(store))),
        );
        let with_tiflash = setup.tables.iter().filter(|table| 0 < table.tiflash_replicas);
        let tiflash =
            with_tiflash.map(|table| Rule::tiflash(table.id, table.tiflash_replicas, None));
        let rules = std::iter::once(Rule::default_of(setup.max_replicas)).chain(tiflash);
        let rules = RuleSet::new(rules.collect());
        let mut regions = RegionTree::default();
        for setup in &setup.regions {
            regions
                .put(RegionInfo::unreported(Arc::new(setup.region.clone()), setup.size_mib))
                .expect("the ranges of a checked setup do not overlap");
        }
        let default_mib = setup.default_capacity_mib();
        for (id, record) in &mut stores {
            let capacity_mib = setup.capacities_mib.get(id).copied().unwrap_or(default_mib);
            record.space = DiskSpace::new(capacity_mib, regions.size_on(*id), 0);
        }
        let disk = Disk::of(&stores, &regions);
        let shown = stores.iter().map(|(id, store)| (*id, store.status(Millis::ZERO)));
        let shown = SortedMap::from_iter(shown);
        Pd {
            knobs: knobs.clone(),
            config: ScheduleConfig::default(),
            presence: PdState::Serving,
            members: Members::default(),
            cluster_id: identity::CLUSTER_ID,
            disk,
            is_synced: false,
            is_handover: false,
            elected_at: None,
            inherited_leaders: SortedMap::new(),
            election_cause: None,
            collecting: None,
            once_tombstone: SortedSet::new(),
            ids: IdAllocator::starting_at(next_id),
            stores,
            shown,
            uncounted: SortedSet::new(),
            next_store_check: Millis::ZERO.after(STORE_CHECK_MS),
            lost_stores: LostStores::default(),
            replication: Replication::default(),
            regions,
            rules,
            recovery: UnsafeRecovery::new(knobs),
            patrol: Patrol::default(),
            limits: StoreLimits::default(),
            operators: Operators::default(),
            balance: BalanceLeader::from(Millis::ZERO),
            balance_region: BalanceRegion::from(Millis::ZERO),
            schedulers: Schedulers::default(),
            merging: Merging::default(),
            halt: Halt::Active,
            injected: InjectedPlans::default(),
        }
    }

    pub(crate) fn set_knobs(&mut self, knobs: KnobReader) {
        self.knobs = knobs.clone();
        self.recovery.set_knobs(knobs);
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

    /// TiDB writes the rules of a table's placement policy, or none.
    pub(crate) fn set_policy(
        &mut self,
        now: Millis,
        table: TableId,
        rules: Vec<Rule>,
        cause: EventId,
    ) {
        if !self.rules.set_policy(table, rules) {
            return;
        }
        let (start, end) = (Key::table_prefix(table), Key::table_prefix(TableId(table.0 + 1)));
        for info in self.regions.in_range(&start, &end) {
            self.patrol.mark(now, info.id(), Some(cause));
        }
    }

    /// TiDB writes the TiFlash rule of a table; a count of 0 deletes it.
    pub(crate) fn set_tiflash_rule(
        &mut self,
        now: Millis,
        table: TableId,
        count: u64,
        cause: EventId,
    ) {
        let (start, end) = self.rules.set_tiflash(table, count, Some(cause));
        for info in self.regions.in_range(&start, &end) {
            self.patrol.mark(now, info.id(), Some(cause));
        }
    }
}

/// Heartbeats and the passing of time.
impl Pd {
    /// A store's heartbeat, every 10 s. From a store without a record, or with a Tombstone's, it is
    /// ignored. PD: `grpc_service.go:StoreHeartbeat`.
    pub(crate) fn on_store_heartbeat(
        &mut self,
        now: Millis,
        heartbeat: StoreHeartbeat,
        events: &mut EventLog,
    ) -> StoreHeartbeatResponse {
        let store = heartbeat.store;
        let known = self.stores.get_mut(&store).filter(|s| s.state != StoreState::Tombstone);
        let Some(record) = known.filter(|_| self.presence == PdState::Serving) else {
            let replication = self.replication.status().cloned();
            return StoreHeartbeatResponse { plan: None, cause: None, replication };
        };
        // A heartbeat with a report is sent for unsafe recovery alone. PD does not take it for a
        // sign of life.
        if heartbeat.report.is_none() {
            record.last_heartbeat = Some(now);
            record.region_count = heartbeat.region_count;
            self.note_space(now, store, heartbeat.space);
            self.disk.note_heartbeat(now, store);
            self.notice_status(now, store, None, events);
        }
        self.replication.acknowledge(store, heartbeat.replication);
        self.injected.note(store, heartbeat.report.as_ref());
        // PD cannot call a store. A recovery plan has to wait for the store's next heartbeat, and
        // travels with the response. PD: `HandleStoreHeartbeat`.
        let env = RecoveryEnv { stores: &self.stores, ids: &mut self.ids, events };
        let (plan, cause) = self.recovery.on_store_heartbeat(now, store, heartbeat.report, env);
        self.after_recovery(now, events);
        let replication = self.replication.status().cloned();
        let (plan, cause) = match plan {
            Some(_) => (plan, cause),
            None => self.injected.fetch(now, store, events),
        };
        StoreHeartbeatResponse { plan, cause, replication }
    }

    /// A region leader's heartbeat: every minute, and at once when the leader or the members
    /// change. The response is the next step of the region's operator, if it has one. PD:
    /// `cluster_worker.go:HandleRegionHeartbeat`, `operator_controller.go:Dispatch`.
    pub(crate) fn on_region_heartbeat(
        &mut self,
        now: Millis,
        heartbeat: RegionHeartbeat,
        events: &mut EventLog,
    ) -> Option<Schedule> {
        let leader = heartbeat.leader;
        if !self.is_serving() {
            return None;
        }
        // PD closes the stream of a leader whose store it does not know.
        let store = self.stores.get(&leader.store)?;
        if store.state == StoreState::Tombstone && self.knobs.is(TombstoneHeartbeats::Skipped) {
            return None;
        }
        let region = heartbeat.region.id;
        let cause = heartbeat.cause;
        let reported = heartbeat.region.clone();
        let led_before = self.regions.get(region).and_then(|known| known.leader);
        // A deposed leader may still report, and a region that was merged away, too. PD compares
        // the epoch and the term, and keeps what is newer. PD: `region.go:PreCheckPutRegion`.
        let Some(change) = self.regions.put(RegionInfo::reported(heartbeat, now)) else {
            if let Some(by) = self.regions.first_refusal(&reported) {
                let why = events.latest(Subject::PdLeader);
                events.emit(now, EventKind::HeartbeatRefused { region, by }, why);
            }
            return None;
        };
        self.uncounted.retain(|store| reported.peer_on(*store).is_none());
        if change.meta {
            self.disk.keep(reported.clone(), &change.evicted);
        }
        if change.matters() {
            let mut latest = cause;
            if change.leader {
                let from = led_before.map(|peer| peer.store);
                let known = EventKind::LeaderKnown { region, from, leader };
                let why = cause.or(events.latest(Subject::Leader(region)));
                latest = Some(events.emit(now, known, why));
            }
            for peer in change.newly_down {
                let mut causes = scheduling::history_of(events, region, peer);
                causes.extend(events.latest(Subject::Leader(region)));
                let causes = order::nearest_first(causes);
                latest = Some(events.emit(now, EventKind::PeerDown { region, peer }, causes));
            }
            // A region that has changed may need a repair, or fit a neighbour that is to be merged.
            self.patrol.mark(now, region, latest);
            self.mark_neighbours(now, &reported, latest);
        }
        for evicted in change.evicted {
            self.patrol.mark(now, evicted, cause);
        }
        self.dispatch(now, region, Occasion::Heartbeat, cause, events)
    }

    /// When [`Pd::advance`] has something to do next.
    pub(crate) fn next_due(&self) -> Option<Millis> {
        if !self.is_serving() {
            return self.life_due();
        }
        let always = [
            Some(self.next_store_check),
            self.replication.next_due(),
            self.life_due(),
            self.operators.next_push(),
        ];
        let scheduling = match self.may_patrol() {
            true => [
                self.patrol.next_due(self.may_schedule()),
                self.schedulers.balances_leaders().then_some(self.balance.due),
                self.schedulers.balances_regions().then_some(self.balance_region.due),
                self.schedulers.due(),
            ],
            false => [None; 4],
        };
        always.into_iter().chain(scheduling).flatten().min()
    }

    /// Does what is due at `now`: looks at the stores, reminds leaders of their operators, checks
    /// regions. Returns what is to be sent to region leaders.
    pub(crate) fn advance(&mut self, now: Millis, events: &mut EventLog) -> Vec<Schedule> {
        let mut out = Vec::new();
        self.elect(now, events);
        if !self.is_serving() {
            return out;
        }
        self.check_prepared(now);
        while self.next_store_check <= now {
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
    /// Scheduling is halted while unsafe recovery runs, or by `halt-scheduling`: no region is
    /// checked, and a store that asks for the ids of a split gets none. Operators that run already
    /// go on, and so do merges that the stores are at. PD: `IsSchedulingHalted`.
    pub fn is_scheduling_halted(&self) -> bool {
        self.halt == Halt::Halted || self.recovery.stage().is_running()
    }

    /// Schedulers and checkers act: nothing halts them, and PD has heard of most regions.
    fn may_patrol(&self) -> bool {
        !self.is_scheduling_halted() && self.is_prepared()
    }

    fn start_recovery(
        &mut self,
        now: Millis,
        request: RecoveryRequest<'_>,
        cause: EventId,
        events: &mut EventLog,
    ) {
        let tombstones = self.recovery.start(now, &mut self.stores, request, Some(cause), events);
        for (store, event) in tombstones {
            self.shown.insert(store, StoreStatus::Tombstone);
            self.mark_store(now, store, event);
        }
        self.after_recovery(now, events);
        for store in request.failed {
            self.notice_status(now, *store, Some(cause), events);
        }
    }

    /// Follows up on what unsafe recovery did: at its end PD forgets all regions and schedules
    /// again.
    fn after_recovery(&mut self, now: Millis, events: &mut EventLog) {
        if self.recovery.take_region_cache_reset() {
            self.reset_region_cache(now, events);
        }
        if !self.is_scheduling_halted() {
            self.patrol.resume(now);
        }
    }

    /// Forgets every region, as unsafe recovery has changed them without asking PD. The cache
    /// fills again from region heartbeats within a minute; until then PD takes every store for
    /// empty. PD: `ResetRegionCache`.
    fn reset_region_cache(&mut self, now: Millis, events: &mut EventLog) {
        let cause = events.latest(Subject::Recovery);
        let reset = events.emit(now, EventKind::RegionCacheReset, cause);
        self.regions.clear();
        for region in self.patrol.clear() {
            events.emit(now, EventKind::RepairUnblocked(region), [reset]);
        }
    }
}

/// What PD believes and wants, for those who look.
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

    /// Regions of its cache that share a key with `start`..`end`, by range.
    pub fn regions_in<'a>(
        &'a self,
        start: &'a Key,
        end: &'a Key,
    ) -> impl Iterator<Item = &'a RegionInfo> + 'a {
        self.regions.in_range(start, end)
    }

    /// What decides the future of members on stores it has no record of, for the fingerprint.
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
    pub(crate) fn rule_set(&self) -> &RuleSet {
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
        fit::fit(&self.rules, &self.stores, info)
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
    pub fn store_limit(&self, record: &StoreRecord, load: Load) -> u64 {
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

    /// The regions that PD cannot repair for some reason, by ascending id.
    pub fn blocked_regions(&self) -> impl Iterator<Item = RegionId> {
        self.patrol.blocked()
    }

    /// The first thing that keeps PD from repairing a region.
    pub fn blocked(&self, region: RegionId) -> Option<(Peer, BlockedReason)> {
        self.blockages(region).next()
    }

    /// All that keeps PD from repairing a region, member by member.
    pub fn blockages(&self, region: RegionId) -> impl Iterator<Item = (Peer, BlockedReason)> {
        self.patrol.blockages(region).iter().map(|blockage| (blockage.peer, blockage.why))
    }
}

/// The record of a store as a run begins: one that runs has just been heard from, one that does
/// not was last heard from long ago.
fn record_of(setup: &StoreSetup) -> StoreRecord {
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
