//! The simulated cluster: stores, PD, TiDB and clients, driven by one event queue.
//!
//! A [`Cluster`] changes in two functions only: [`Cluster::apply`] executes a command, and
//! [`Cluster::advance`] lets time pass. Both are deterministic, and end by checking the invariants.
//! Start reading there, then at `dispatch` and in `commands.rs`. The other files add one topic each
//! to `Cluster`.
//!
//! An *item* is an entry of the event queue, such as a message or a timer. An *event* is a record
//! of something that happened. The *fingerprint* is a hash that tells whether two runs are equal.

mod commands;
mod count_rows;
mod disks;
mod pd_messages;
mod faults;
mod given_up;
mod growth;
mod history;
mod hosts;
pub mod invariants;
mod leaderless;
mod lost_machines;
mod message_replay;
pub mod monitor;
mod names;
mod places;
mod facts;
mod replay;
mod split_brain;
mod store_start;
mod tables;
mod tikv_ctl;
mod tikv_test;
mod tiup;
mod write_outages;
mod writes;

pub use hosts::{Host, NodeLog};
pub use message_replay::MessageReplay;
pub use places::{PdNames, Places};
pub use replay::Replay;
pub use tiup::{Tiup, TiupJob};

use crate::base::sorted::{SortedMap, StableSort};
use std::collections::BTreeSet;
use std::sync::Arc;

use growth::RegionSizes;
use history::HistoryMeter;
use monitor::Monitor;
use replay::Origin;

use crate::base::behavior_reader::{BehaviorReader, EquivalentBehaviors};
use crate::base::fingerprint::Fingerprint;
use crate::base::ids::{EventId, Millis, RegionId, StoreId, TableId};
use crate::base::region::{Peer, Region};
use crate::base::release::{Release, ReleaseBehaviors};
use crate::base::store::StoreState;
use crate::base::version::Version;
use crate::pd::Pd;
use crate::proto::command::{Command, Halt, MachineCommand};
use crate::proto::decision::Decision;
use crate::proto::event::{Event, EventKind, EventSubject, StopKind};
use crate::proto::file::FileContent;
use crate::proto::invariant::Violation;
use crate::proto::recorded::DropReason;
use crate::proto::refusal::Refusal;
use crate::proto::request::SqlError;
use crate::proto::setup::{Setup, SetupError};
use crate::runtime::client_stats::ClientStats;
use crate::runtime::context::Context;
use crate::runtime::event_queue::{ConnectionTimer, Incarnation, Scheduled};
use crate::runtime::network::{Envelope, MessageBody};
use crate::runtime::recorder::Recorder;
use crate::tidb::clients::{Clients, tiflash};
use crate::tidb::{POLL_MS, Tidb};
use crate::tikv::raftstore::{INIT_LOG_INDEX, INIT_LOG_TERM, PeerFsm, STORE_HEARTBEAT_MS, Store};

/// How long TiKV's PD client waits before it tries again. TiKV: `REQUEST_RECONNECT_INTERVAL`.
const PD_RETRY_MS: u64 = 1_000;
/// How many times it asks for a store's address. TiKV: `LEADER_CHANGE_RETRY`.
const GET_STORE_TRIES: u64 = 10;

/// A whole simulated cluster.
pub struct Cluster {
    origin: Origin,
    places: Places,
    /// The release behaviors at the start. Those after an upgrade do not depend on them.
    initial_behaviors: BehaviorReader,
    pub(crate) ctx: Context,
    pub(crate) stores: SortedMap<StoreId, Store>,
    pub(crate) pd: Pd,
    pub(crate) tidb: Tidb,
    pub(crate) clients: Clients,
    tiup: Tiup,
    /// The files that `echo` has written, by name.
    files: SortedMap<String, FileContent>,
    /// When PD's timer is scheduled to fire next.
    pd_due: Option<Millis>,
    /// How many Raft messages have arrived.
    delivered_messages: u64,
    /// How many events the invariants have been checked against.
    checked_events: usize,
    /// How many events the log of write outages has taken into account.
    watched_events: usize,
    given_up: given_up::GiveUpHistory,
    /// Events that only log a refused start or heartbeat. The fingerprint leaves them out.
    logged_refusals: usize,
    /// The indices of the events that refused commands have logged.
    refused_start_events: Vec<usize>,
    sizes: RegionSizes,
    history: HistoryMeter,
    monitor: Monitor,
}

/// Why a member of a Region is dead: it cannot answer unless someone intervenes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DeadReason {
    /// Its store's process does not run.
    StoreStopped,
    StoreTombstone,
    /// PD no longer knows its store, which was given up or does not run the peer.
    StoreErased,
    /// Its store runs, but has no such peer.
    NoPeerOnStore,
}

impl Cluster {
    /// Builds a cluster and starts its processes at [`Millis::ZERO`].
    ///
    /// # Errors
    /// The first error in the setup, see [`Setup::check`].
    pub fn new(
        setup: &Setup,
        behaviors: ReleaseBehaviors,
        seed: u64,
    ) -> Result<Cluster, SetupError> {
        Cluster::with_recorder(setup, behaviors, seed, Recorder::default())
    }

    /// The recorder has to be there from the start, because the first elections begin here.
    fn with_recorder(
        setup: &Setup,
        behaviors: ReleaseBehaviors,
        seed: u64,
        recorder: Recorder,
    ) -> Result<Cluster, SetupError> {
        setup.check()?;
        let reader = BehaviorReader::new(behaviors);
        let mut cluster = Cluster {
            origin: Origin {
                setup: Arc::new(setup.clone()),
                behaviors,
                seed,
                name: None,
                versions: Vec::new(),
            },
            places: Places::from_setup(setup),
            ctx: Context { recorder, ..Context::new(reader.clone(), setup, seed) },
            stores: SortedMap::new(),
            pd: Pd::new(setup, reader.clone(), first_free_id(setup)),
            initial_behaviors: reader,
            tidb: Tidb::new(&setup.tables),
            clients: Clients::default(),
            tiup: Tiup::default(),
            files: SortedMap::new(),
            pd_due: None,
            delivered_messages: 0,
            checked_events: 0,
            watched_events: 0,
            given_up: given_up::GiveUpHistory::default(),
            logged_refusals: 0,
            refused_start_events: Vec::new(),
            sizes: RegionSizes::from_setup(setup),
            history: HistoryMeter::default(),
            monitor: Monitor::default(),
        };

        cluster.place_stores(setup);
        cluster.start_stores(setup);
        cluster.elect_named_leaders(setup);
        cluster.ctx.schedule(POLL_MS, Scheduled::TidbPoll);
        cluster.schedule_pd_timer();
        Ok(cluster)
    }

    /// Creates the stores of the setup, and writes their initial peers and tombstones to disk. A
    /// tombstone is the record that a destroyed peer leaves behind on its store.
    fn place_stores(&mut self, setup: &Setup) {
        for store in &setup.stores {
            self.place_store(&store.meta);
        }

        for region in &setup.regions {
            self.ctx.checker.record_initial_region(&region.region);
            let committed = region.committed();
            let shared = Arc::new(region.region.clone());

            // Each member gets a replica, unless the setup says that it is missing or destroyed.
            for peer in &region.region.peers {
                let Some(store) = self.stores.get_mut(&peer.store) else { continue };
                let has_replica = !region.missing.contains(&peer.store)
                    && !region.tombstones.contains_key(&peer.store);
                if has_replica {
                    store.place_peer(shared.clone(), peer.id, region.size_mib);
                    // A replica may start with writes in its log that the others lack.
                    if let Some(writes) = region.ahead.get(&peer.store) {
                        store.place_writes(shared.id, *writes, committed);
                    }
                }
            }

            // Tell the invariant checker about the writes that were committed before the run.
            if committed > 0 {
                let last = INIT_LOG_INDEX + committed;
                for index in INIT_LOG_INDEX..=last {
                    self.ctx.checker.check_applied(shared.id, index, INIT_LOG_TERM);
                }
                self.ctx.checker.record_acknowledged(shared.id, last, INIT_LOG_TERM);
            }

            // The invariant checker also has to know the peers that were destroyed before the run.
            for (store, peer) in &region.tombstones {
                if let Some(store) = self.stores.get_mut(store) {
                    store.place_tombstone(shared.clone(), *peer);
                    self.ctx.checker.record_destroyed_peer(shared.id, store.id(), *peer);
                }
            }
        }
    }

    /// Starts the stores that run at the beginning, with their heartbeats spread over time.
    fn start_stores(&mut self, setup: &Setup) {
        for store_setup in setup.stores.iter().filter(|store| store.running) {
            // Draw a random offset even for a store that has a fixed one. Otherwise, fixing one
            // store's offset would change the random numbers that all later stores get.
            let random_ms = self.ctx.prng.between(0, STORE_HEARTBEAT_MS - 1);
            let first_heartbeat_ms = store_setup.heartbeat_phase_ms.unwrap_or(random_ms);
            let store = self.stores.get_mut(&store_setup.meta.id).expect("it was just placed");
            store.start(first_heartbeat_ms, None, &mut self.ctx);
        }
    }

    /// Starts an election at once on each peer that the setup names as its Region's leader.
    fn elect_named_leaders(&mut self, setup: &Setup) {
        for region in &setup.regions {
            let Some(store) = region.leader.and_then(|id| self.stores.get_mut(&id)) else {
                continue;
            };
            store.with_peer(region.region.id, &mut self.ctx, PeerFsm::campaign);
        }
    }

    /// Sets [`Cluster::name`] and [`Cluster::versions`].
    pub fn set_names(&mut self, name: Option<String>, versions: Vec<Version>) {
        self.origin.name = name;
        self.origin.versions = versions;
    }

    /// The cluster's name in TiUP, if the user has given it one. It is only displayed.
    pub fn name(&self) -> Option<&str> {
        self.origin.name.as_deref()
    }

    /// The patch releases that the user has named, such as 7.5.6, although others stand for them in
    /// the table of behaviors. They are only displayed.
    pub fn versions(&self) -> &[Version] {
        &self.origin.versions
    }

    /// The version that the nodes report: the user's if the cluster behaves like it, and otherwise
    /// that of the release that behaves most alike.
    pub fn reported_version(&self) -> String {
        let behaviors = self.behaviors();
        let behaves_alike = |name: &String| {
            Release::from_name(name).is_some_and(|release| release.behaviors() == behaviors)
        };
        let own = self.versions().iter().map(Version::to_string).find(behaves_alike);
        own.unwrap_or_else(|| Release::closest_to_behaviors(&behaviors).name().to_owned())
    }

    pub fn setup(&self) -> &Setup {
        &self.origin.setup
    }

    pub fn places(&self) -> &Places {
        &self.places
    }

    pub fn now(&self) -> Millis {
        self.ctx.now
    }

    pub fn behaviors(&self) -> ReleaseBehaviors {
        self.ctx.behaviors.for_display()
    }

    /// The release behaviors with which the run would have gone the same way so far.
    pub fn equivalent_behaviors(&self) -> EquivalentBehaviors {
        self.initial_behaviors.equivalent()
    }

    /// Everything that has happened; an event's id is its index.
    pub fn events(&self) -> &[Event] {
        self.ctx.events.all()
    }

    /// The violations of safety invariants in this run: none, unless the simulation has a bug.
    pub fn violations(&self) -> &[Violation] {
        self.ctx.checker.violations()
    }

    /// Every store, by ascending id: also those that PD has forgotten.
    pub fn stores(&self) -> impl Iterator<Item = &Store> {
        self.stores.values()
    }

    pub fn store(&self, id: StoreId) -> Option<&Store> {
        self.stores.get(&id)
    }

    pub fn pd(&self) -> &Pd {
        &self.pd
    }

    pub fn tidb(&self) -> &Tidb {
        &self.tidb
    }

    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    /// The outcomes of the clients' requests.
    pub fn client_stats(&self) -> &ClientStats {
        &self.ctx.client_stats
    }

    /// Runs a query over a whole table that only TiFlash may answer.
    ///
    /// # Errors
    /// TiDB's error, if the query would fail now.
    pub fn query_tiflash(&self, table: TableId) -> Result<(), SqlError> {
        tiflash::query(table, &self.tidb, &self.pd, &self.stores, &self.ctx)
    }

    /// The highest ID that the cluster had at the start of the run.
    pub fn highest_initial_id(&self) -> u64 {
        first_free_id(self.setup()) - 1
    }

    /// The content that `echo` has written to a simulated file.
    pub fn file(&self, name: &str) -> Option<&FileContent> {
        self.files.get(name)
    }

    /// The most recent messages.
    pub fn traffic(&self) -> &crate::runtime::traffic::TrafficLog {
        &self.ctx.traffic
    }

    /// What PD and the stores did that another release would not have done, oldest first.
    pub fn decisions(&self) -> &[Decision] {
        self.ctx.events.decisions.all()
    }

    /// Raft messages that have arrived so far.
    pub fn delivered_messages(&self) -> u64 {
        self.delivered_messages
    }

    /// The number of failed address lookups, summed over all stores.
    pub fn failed_resolves(&self) -> u64 {
        self.stores.values().map(Store::failed_resolves).sum()
    }

    /// The address lookups that keep retrying although no Region needs them any more, as pairs of
    /// the asking store and its target.
    pub fn orphaned_resolve_loops(&self) -> Vec<(StoreId, StoreId)> {
        let mut loops = Vec::new();
        for store in self.stores.values() {
            for target in store.orphaned_resolve_loops() {
                loops.push((store.id(), target));
            }
        }
        loops
    }

    /// Every region that some running store has a peer of, by ascending id, unless it is only
    /// [left over](Cluster::is_left_over).
    pub fn region_ids(&self) -> impl Iterator<Item = RegionId> {
        let mut ids = BTreeSet::new();
        for store in self.stores.values() {
            ids.extend(store.peers.keys().copied());
        }
        ids.into_iter().filter(|id| !self.is_left_over(*id))
    }

    /// The peer that leads the region, in the highest term if several think so.
    pub fn leader_of(&self, region: RegionId) -> Option<&PeerFsm> {
        let peers = self.stores.values().filter_map(|store| store.peer(region));
        peers.filter(|peer| peer.is_leader()).max_by_key(|peer| peer.term())
    }

    /// The region as its leader has it, or else the most advanced peer that runs.
    pub fn newest_region(&self, region: RegionId) -> Option<&Arc<Region>> {
        let peers = self.stores.values().filter_map(|store| store.peer(region));
        let newest = || peers.map(PeerFsm::region).max_by_key(|region| region.epoch);
        self.leader_of(region).map(PeerFsm::region).or_else(newest)
    }

    /// The dead members of all Regions, each with the reason, by ascending Region and peer.
    pub fn dead_peers(&self) -> Vec<(RegionId, Peer, DeadReason)> {
        // A running peer knows its Region's members best. A Region without one has no leader
        // either, so `leaderless` has its last known members.
        let with_running_peer = self.region_ids().filter_map(|id| self.newest_region(id)).cloned();
        let without_running_peer = self.leaderless().filter(|region| !self.has_peer(region.id));

        let mut dead = Vec::new();
        for region in with_running_peer.chain(without_running_peer) {
            for &peer in &region.peers {
                if let Some(reason) = self.dead_reason(region.id, peer) {
                    dead.push((region.id, peer, reason));
                }
            }
        }
        dead.stable_sort_by_key(|(region, peer, _)| (*region, peer.id));
        dead
    }

    /// Whether a recovery has replaced members of this Region that kept running, or run again.
    pub fn may_have_two_leaders(&self, region: RegionId) -> bool {
        self.ctx.checker.expects_two_leaders(region)
    }

    /// The given-up stores that were started again nevertheless.
    pub fn returned_stores(&self) -> impl Iterator<Item = StoreId> {
        self.ctx.checker.returned().iter().copied()
    }

    /// Why this member of a Region is dead; `None` if it is not.
    pub fn dead_reason(&self, region: RegionId, peer: Peer) -> Option<DeadReason> {
        let running_store = self.stores.get(&peer.store).filter(|store| store.is_running());
        let local_peer = running_store.and_then(|store| store.peer(region));
        let has_peer = local_peer.is_some_and(|local| local.id() == peer.id);

        let Some(record) = self.pd.stores().get(&peer.store) else {
            // A peer works without PD's record of its store, as it does after `pd-recover`.
            let works = has_peer && !self.given_up.contains(peer.store);
            return if works { None } else { Some(DeadReason::StoreErased) };
        };
        if record.state == StoreState::Tombstone {
            return Some(DeadReason::StoreTombstone);
        }
        if running_store.is_none() {
            return Some(DeadReason::StoreStopped);
        }

        // While an operator runs, a missing peer may only be new: the operator adds the member
        // first, and its store creates the peer when the leader's first message arrives.
        if has_peer || self.is_under_operator(region) {
            return None;
        }
        Some(DeadReason::NoPeerOnStore)
    }

    /// Whether PD has an operator for the Region, and there is a leader to execute it.
    fn is_under_operator(&self, region: RegionId) -> bool {
        self.pd.operator(region).is_some() && self.leader_of(region).is_some()
    }

    /// A hash of the run so far: equal for runs that went the same way, natively and in wasm.
    /// Recorded runs depend on it, so the order and the packing of the values must not change.
    /// Shifts pack two values into one number, and `u64::MAX` stands for `None`.
    pub fn fingerprint(&self) -> u64 {
        let mut digest = self.ctx.trace;
        digest.add_number(self.ctx.now.0);
        // The events that log a refused start or heartbeat do not affect the run, so they are not
        // counted.
        digest.add_number((self.events().len() - self.logged_refusals) as u64);
        for store in self.stores.values() {
            store.digest(&mut |number| digest.add_number(number));
        }
        digest_pd(&self.pd, &mut digest);
        digest_tidb(&self.tidb, &mut digest);
        self.ctx.network.digest(&mut |number| digest.add_number(number));
        self.ctx.machines.digest(&mut |number| digest.add_number(number));
        self.clients.digest(&mut |number| digest.add_number(number));
        digest.value()
    }

    /// Executes `command` now, and returns the new events. A refused command changes nothing,
    /// except that a store which PD refuses to start logs the error.
    ///
    /// # Errors
    /// Why the command is refused, with the real tool's message where there is one.
    pub fn apply(&mut self, command: &Command) -> Result<&[Event], Refusal> {
        let command = &*self.resolve(command)?;
        self.admit_command(command)?;

        let first_new = self.ctx.events.all().len();
        let cause = self.ctx.emit(EventKind::Commanded(command.clone()), None);
        self.execute(command, cause);
        // The command may have made PD reachable, or given it work.
        self.start_waiting_stores();
        self.schedule_pd_timer();
        self.check_invariants();
        Ok(&self.ctx.events.all()[first_new..])
    }

    /// Checks a command, and counts the Regions that it will create towards the size limits.
    fn admit_command(&mut self, command: &Command) -> Result<(), Refusal> {
        if let Err(refusal) = self.check_command(command) {
            self.log_refused_start(command);
            if let Refusal::StoreDelete { store, .. } = refusal {
                self.pd.record_deletion(self.ctx.now, store, &mut self.ctx.events);
            }
            return Err(refusal);
        }
        let planned = self.check_growth(command).map_err(Refusal::Limit)?;
        self.sizes.extend(planned);
        Ok(())
    }

    /// Dispatches everything that is due by `until`, and returns the new events.
    pub fn advance(&mut self, until: Millis) -> &[Event] {
        let first = self.ctx.events.all().len();
        let mut budget = usize::MAX;
        self.advance_bounded(until, &mut budget);
        &self.ctx.events.all()[first..]
    }

    /// Like [`Cluster::advance`], but dispatches at most `budget` items, and subtracts them from
    /// it. Returns whether `until` was reached. If not, an instant may be only partly simulated.
    pub fn advance_bounded(&mut self, until: Millis, budget: &mut usize) -> bool {
        let is_done = self.dispatch_due(until, budget);
        if is_done {
            self.check_invariants();
        }
        is_done
    }

    /// Dispatches the items due by `until`, at most `budget`, and returns whether `until` was
    /// reached. Unlike [`Cluster::advance_bounded`] it skips the costly closing check of the
    /// invariants, so a caller that takes many short steps ends them with [`Cluster::advance`].
    pub fn dispatch_due(&mut self, until: Millis, budget: &mut usize) -> bool {
        while *budget > 0 {
            let Some((due_at, item)) = self.ctx.queue.pop(until) else {
                self.scrape_before(until);
                self.update_outages_before_advancing_to(until);
                self.ctx.now = self.ctx.now.max(until);
                return true;
            };
            *budget -= 1;
            // The simulated Prometheus takes its due samples before the clock moves on.
            self.scrape_before(due_at);
            self.update_outages_before_advancing_to(due_at);
            self.ctx.now = due_at;
            self.dispatch(item);
            self.meter_history();
            // The check visits the whole cluster, so only debug builds run it after every item.
            if cfg!(debug_assertions) {
                self.check_invariants();
            }
        }
        false
    }

    /// When the next item is due. Nothing happens before then.
    pub fn next_due(&self) -> Option<Millis> {
        self.ctx.queue.next_due_time()
    }

    /// Checks the invariants that the events since the last check could have violated, and emits an
    /// event for each new violation.
    fn check_invariants(&mut self) {
        // First update the given-up stores and the Region sizes with the new events.
        self.record_given_up_stores();
        for event in &self.ctx.events.all()[self.checked_events..] {
            self.sizes.record_event(&event.kind);
        }

        let violations = invariants::safety_violations(self, &self.events()[self.checked_events..]);
        self.ctx.checker.report_all(violations);
        for violation in self.ctx.checker.take_new_violations() {
            self.ctx.emit(EventKind::InvariantBroken(violation), None);
        }
        self.checked_events = self.events().len();
    }

    /// Passes an item of the event queue to its handler. Items for a stopped store are dropped.
    fn dispatch(&mut self, item: Scheduled) {
        // Items for a stalled process wait until it resumes.
        let Some(item) = self.ctx.machines.hold_if_stalled(item) else { return };
        match item {
            Scheduled::Raft(envelope) => self.deliver_message(envelope),
            Scheduled::Recorded(id, item) => {
                self.ctx.recorder.begin_handling(id, self.ctx.now);
                return self.dispatch(*item);
            }
            // Raft measures its timeouts in these ticks. TiKV: `fsm/peer.rs:on_raft_base_tick`.
            Scheduled::PeerTick(timer) => {
                self.with_running_store(timer.store, |store, ctx| store.on_peer_tick(timer, ctx));
            }
            // Leaders also report what has not changed, since another PD leader may not know it.
            // TiKV: `fsm/peer.rs:on_pd_heartbeat_tick`.
            Scheduled::PdHeartbeatTick(timer) => {
                self.with_running_store(timer.store, |store, ctx| store.on_pd_tick(timer, ctx));
            }
            // A peer that misses its leader asks whether it was removed. TiKV:
            // `fsm/peer.rs:on_check_peer_stale_state_tick`.
            Scheduled::StaleTick(timer) => {
                self.with_running_store(timer.store, |store, ctx| store.on_stale_tick(timer, ctx));
            }
            // A merge source keeps asking its target to commit, since the request may be lost.
            // TiKV: `fsm/peer.rs:on_check_merge`.
            Scheduled::MergeCheck(timer) => {
                self.with_running_store(timer.store, |store, ctx| store.on_merge_check(timer, ctx));
            }
            // PD cannot call a store, so it sends its requests in the response to this heartbeat.
            // TiKV: `fsm/store.rs:on_pd_store_heartbeat_tick`.
            Scheduled::StoreTick(incarnation) => {
                self.with_running_store(incarnation.store, |store, ctx| {
                    store.on_store_tick(incarnation, ctx)
                });
            }
            Scheduled::ConnectionDue(timer) => {
                self.with_running_store(timer.store, |store, ctx| {
                    store.with_client(ctx, |client, ctx, out| client.on_timer(timer, ctx, out));
                })
            }
            Scheduled::ConnectionLost(timer) => self.lose_connection(timer),
            // A machine that is cut off closes no connection, so gRPC relies on keepalive pings.
            // TiKV: `raft_client.rs:connect`.
            Scheduled::KeepaliveExpired(timer) => self.handle_keepalive_expired(timer),
            Scheduled::GetStore { timer, asked_at } => self.handle_get_store(timer, asked_at),
            Scheduled::StoreAnswer(timer, answer) => {
                self.with_running_store(timer.store, |store, ctx| {
                    store.on_store_answer(timer, *answer, ctx)
                });
            }
            Scheduled::AskStores(incarnation) => self.handle_ask_stores(incarnation),
            Scheduled::StoreList(incarnation, stores) => {
                self.with_incarnation(incarnation, |store, ctx| {
                    store.on_store_list(stores.into_vec(), ctx);
                })
            }
            Scheduled::AskMember(question, _) => self.handle_member_question(&question),
            Scheduled::Written(timer, written) => {
                self.with_running_store(timer.store, |store, ctx| {
                    store.on_written(timer, written, ctx)
                });
            }
            Scheduled::ApplyDue(timer) => {
                self.with_running_store(timer.store, |store, ctx| store.on_apply_due(timer, ctx));
            }
            // raft-rs sends a member no entries while a snapshot is in flight, so TiKV has to
            // report its result. TiKV: `raft_client.rs:send_snapshot_sock`.
            Scheduled::SnapshotSent { incarnation, region, to } => {
                self.handle_snapshot_sent(incarnation, region, to)
            }
            Scheduled::StoreHeartbeat(heartbeat, incarnation) => {
                self.handle_store_heartbeat(*heartbeat, incarnation)
            }
            Scheduled::StoreResponse(response, incarnation) => {
                self.with_incarnation(incarnation, |store, ctx| {
                    store.on_heartbeat_response(*response, ctx)
                });
            }
            Scheduled::RegionHeartbeat(heartbeat) => self.handle_region_heartbeat(*heartbeat),
            // Only PD can give ids that no other region has. TiKV:
            // `worker/pd.rs:handle_ask_batch_split`.
            Scheduled::AskSplit(request, incarnation) => {
                self.handle_ask_split(request, incarnation)
            }
            Scheduled::SplitAnswer(request, ids, incarnation) => {
                self.with_running_store(incarnation.store, |store, ctx| {
                    store.on_split_answer(*request, ids, incarnation, ctx);
                })
            }
            // A step of a PD operator goes to the leader, as no other peer can propose it. TiKV:
            // `worker/pd.rs:schedule_heartbeat_receiver`.
            Scheduled::OperatorStep(request) => {
                let store = request.target.store;
                self.with_running_store(store, |store, ctx| store.on_schedule(&request, ctx));
            }
            Scheduled::PdDue => self.handle_pd_timer(),
            // Every TiKV reports its regions to a new PD leader, which knows no region's leader
            // yet.
            Scheduled::PdReconnected => {
                let running = self.stores.values_mut().filter(|store| store.is_running());
                running.for_each(|store| store.on_pd_reconnected(&mut self.ctx));
            }
            // Nothing notifies TiDB when a TiFlash replica is ready, so it polls.
            Scheduled::TidbPoll => {
                self.release_held_changes();
                self.tidb.poll(&self.pd, &self.stores, &mut self.ctx);
                self.ctx.schedule(POLL_MS, Scheduled::TidbPoll);
            }
            Scheduled::RetrySplits { keys, cause, until } => {
                self.retry_splits(keys, cause, until);
            }
            Scheduled::TiupDue(cause) => self.resume_tiup(cause),
            Scheduled::TidbGc => self.collect_garbage(),
            Scheduled::Request(kind, region) => {
                self.clients.handle_request_due(
                    kind,
                    region,
                    &self.pd,
                    &mut self.stores,
                    &mut self.ctx,
                );
            }
            Scheduled::Query(table) => self.handle_query_due(table),
        }

        self.finish_item();
    }

    /// Does the follow-up work that the handler of an item has requested through the context. A
    /// handler borrows only one store, and this work needs the clients or the whole cluster.
    fn finish_item(&mut self) {
        self.ctx.recorder.end_handling();

        // Clients write to whole tables, so they follow the splits and merges of regions.
        for region in std::mem::take(&mut self.ctx.split_off) {
            self.clients.add_region(&region, &mut self.ctx);
        }
        for region in std::mem::take(&mut self.ctx.merged_away) {
            self.clients.remove_region(region);
        }

        while let Some(region) = self.ctx.checker.next_split_brain_suspect() {
            self.check_split_brain(region);
        }
        // A panic ends the store's process. No command has caused that stop.
        for store in std::mem::take(&mut self.ctx.panicked) {
            self.stop_store(store, None);
        }
    }

    /// Drops a connection if its keepalive ping gets no answer: the target is stalled or cut off.
    fn handle_keepalive_expired(&mut self, timer: ConnectionTimer) {
        if self.is_paused(timer.target)
            || !self.ctx.network.is_open_both_ways(timer.store, timer.target)
        {
            self.lose_connection(timer);
        }
    }

    /// Runs a periodic TiFlash query and counts its result, unless the queries were turned off.
    fn handle_query_due(&mut self, table: TableId) {
        if self.clients.schedule_next_query(table, &mut self.ctx) {
            let result = self.query_tiflash(table);
            self.ctx.client_stats.count_query(table, result);
        }
    }

    /// Calls `f` with the store, if it runs.
    fn with_running_store(&mut self, store: StoreId, f: impl FnOnce(&mut Store, &mut Context)) {
        if let Some(store) = self.stores.get_mut(&store).filter(|store| store.is_running()) {
            f(store, &mut self.ctx);
        } else {
            self.ctx.record_discard(DropReason::StoreStopped);
        }
    }

    /// Calls `f` with the store, if the same process still runs: it has not restarted since.
    fn with_incarnation(
        &mut self,
        incarnation: Incarnation,
        f: impl FnOnce(&mut Store, &mut Context),
    ) {
        self.with_running_store(incarnation.store, |store, ctx| {
            if store.incarnation() == incarnation {
                f(store, ctx);
            } else {
                ctx.record_discard(DropReason::StoreStopped);
            }
        });
    }

    /// Passes an arriving Raft message to its store, unless it was lost on the way.
    fn deliver_message(&mut self, envelope: Box<Envelope>) {
        let from = envelope.from.store;
        let to = envelope.to.store;
        let network = &self.ctx.network;
        // A delayed message waits in its sender's process, and carries that process's incarnation
        // (the number of its start). The message is lost if the sender has stopped or restarted.
        let has_sender_ended = envelope.sender_incarnation.is_some_and(|incarnation| {
            network.incarnation(from) != incarnation || !network.is_running(from)
        });
        if !network.is_open(from, to) {
            return self.ctx.record_loss(envelope.recorded_as, DropReason::LinkCut);
        }
        if has_sender_ended {
            return self.ctx.record_loss(envelope.recorded_as, DropReason::SenderStopped);
        }

        if let Some(id) = envelope.recorded_as {
            self.ctx.recorder.begin_handling(id, self.ctx.now);
        }

        self.delivered_messages += 1;
        self.trace_message(&envelope);
        self.with_running_store(to, |store, ctx| store.on_envelope(envelope, ctx));
    }

    /// Adds a delivered message to the run's fingerprint. The shifts mix several ids into a number.
    fn trace_message(&mut self, envelope: &Envelope) {
        let trace = &mut self.ctx.trace;
        trace.add_number(self.ctx.now.0);
        trace.add_number(envelope.region.0 << 20 ^ envelope.from.id.0 << 10 ^ envelope.to.id.0);
        if let MessageBody::Raft(message) | MessageBody::Snapshot(message, ..) = &envelope.body {
            trace.add_number(message.get_msg_type() as u64);
            trace.add_number(message.term << 32 ^ message.index);
        }
    }

    fn lose_connection(&mut self, timer: ConnectionTimer) {
        self.with_running_store(timer.store, |store, ctx| {
            store.with_client(ctx, |client, ctx, out| client.on_connection_lost(timer, ctx, out));
        });
    }

    /// Tells the sender of a snapshot whether it has reached the peer `to`.
    fn handle_snapshot_sent(&mut self, incarnation: Incarnation, region: RegionId, to: Peer) {
        let delivered = self.stores.get(&to.store).is_some_and(Store::is_running)
            && self.ctx.network.is_open(incarnation.store, to.store)
            && !self.is_paused(to.store);
        self.with_incarnation(incarnation, |store, ctx| {
            store.on_snapshot_sent(region, to, delivered, ctx);
        });
    }

    /// How the event `cause` ends a store's process. TiUP sends it a signal. `stop store` and a
    /// machine's restart stand for a failure. So does `systemctl stop`, which is recorded as
    /// `stop store`.
    fn stop_kind(&self, cause: Option<EventId>) -> StopKind {
        let Some(EventId(index)) = cause else { return StopKind::Abrupt };
        let is_failure = matches!(
            self.events()[index as usize].kind,
            EventKind::Commanded(
                Command::StopStores(_)
                    | Command::Machine(MachineCommand::Restart(_) | MachineCommand::Lose(_))
            )
        );
        if is_failure { StopKind::Abrupt } else { StopKind::Signal }
    }

    /// Ends a store's process, whether it runs or still waits for PD. Without a `cause`, the latest
    /// event of the process, such as a panic, is the cause.
    pub(crate) fn stop_store(&mut self, id: StoreId, cause: Option<EventId>) {
        let kind = self.stop_kind(cause);
        // A process that still waits for PD has no peers or connections to end.
        if self.end_wait_for_pd(id).is_some() {
            self.ctx.emit(EventKind::StoreStopped(id, kind), cause);
        }
        let Some(store) = self.stores.get_mut(&id).filter(|store| store.is_running()) else {
            return;
        };
        store.stop(&mut self.ctx);
        self.end_process_faults(id);
        let cause = cause.or(self.ctx.events.latest(EventSubject::Process(id)));
        self.ctx.emit(EventKind::StoreStopped(id, kind), cause);

        // The machine is still up, so its kernel resets the connections at once.
        for store in self.stores.values().filter(|store| store.is_running()) {
            for timer in store.client().established(id) {
                let latency = self.ctx.network.latency(id, store.id());
                self.ctx.schedule(latency, Scheduled::ConnectionLost(timer));
            }
        }
    }
}

/// Adds TiDB's tables, placement policies and dropped tables to a fingerprint. Shifts pack two
/// values into one number, and `u64::MAX` stands for `None`.
fn digest_tidb(tidb: &Tidb, digest: &mut Fingerprint) {
    for table in tidb.tables() {
        digest.add_number(table.id.0);
        digest.add_number(table.replica_count);
        digest.add_number(table.held_replica_count.unwrap_or(u64::MAX));
        digest.add_number(table.progress_bp << 1 | u64::from(table.available));
        for label in table.location_labels.iter().chain(&table.held_location_labels) {
            digest.add_bytes(label.as_bytes());
        }
        table.policy.iter().for_each(|policy| digest.add_bytes(policy.as_bytes()));
    }
    for policy in tidb.policies() {
        digest.add_bytes(policy.name.as_bytes());
        policy.options.iter().for_each(|(_, value)| digest.add_bytes(value.as_bytes()));
    }
    for dropped in tidb.dropped() {
        digest.add_number(dropped.id.0 << 40 ^ dropped.at.0);
    }
}

/// Adds PD's state to a fingerprint: its configuration, recovery, stores, Regions and operators.
/// Shifts pack two values into one number, and `u64::MAX` or 0 stands for `None`.
fn digest_pd(pd: &Pd, digest: &mut Fingerprint) {
    pd.digest_lost_stores(&mut |number| digest.add_number(number));
    pd.replication().digest(&mut |number| digest.add_number(number));
    digest.add_number(pd.max_replicas() << 1 | u64::from(pd.halt() == Halt::Halted));

    for rule in pd.rules() {
        let labels = rule.location_labels.iter().chain([&rule.isolation_level]);
        for label in labels.filter(|label| !label.is_empty()) {
            digest.add_bytes(label.as_bytes());
        }
    }
    for (store, plan) in pd.plans_waiting() {
        digest.add_number(store.0 << 32 ^ plan.step);
    }
    pd.digest_leadership(&mut |number| digest.add_number(number));
    digest.add_number(pd.recovery().step() << 8 | pd.recovery().stage() as u64);

    for record in pd.stores().values() {
        digest.add_number(record.meta.id.0 << 8 | record.state as u64);
        digest.add_number(record.last_heartbeat.map_or(u64::MAX, |time| time.0));
    }
    for info in pd.regions() {
        digest.add_number(info.region.id.0);
        digest.add_number(info.region.epoch.version << 32 ^ info.region.epoch.conf_ver);
        digest.add_number(info.leader.map_or(0, |leader| leader.id.0));
        digest.add_number((info.down_peers.len() << 8 | info.pending_peers.len()) as u64);
    }
    for operator in pd.operators() {
        digest.add_number(operator.region.0);
        digest.add_bytes(operator.name.name().as_bytes());
    }
}

/// The first ID that PD may allocate. It follows the next full thousand above the setup's IDs, so
/// that new IDs are easy to recognize: if the highest ID is 1234, PD begins with 2001.
fn first_free_id(setup: &Setup) -> u64 {
    let stores = setup.stores.iter().map(|store| store.meta.id.0);
    let regions = setup.regions.iter().map(|region| region.region.id.0);
    let peers = setup.regions.iter().flat_map(|region| &region.region.peers).map(|peer| peer.id.0);
    let last = stores.chain(regions).chain(peers).max().unwrap_or(0);
    (last / 1000 + 1) * 1000 + 1
}
