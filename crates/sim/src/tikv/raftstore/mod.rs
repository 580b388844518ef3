//! A store: one TiKV or TiFlash process, its disk, and the peers it runs.
//!
//! [`Store`] owns one [`PeerFsm`] per region, and each of these wraps a raft-rs node. Peers never
//! call each other. A peer puts its messages, PD heartbeats and requests to the store into an
//! `Outbox`, which the store flushes afterwards. Start at `Store::with_peer`, then read `inbox`
//! (incoming messages) and `peer` (ticks and Raft's `Ready`).
//!
//! A `cause` is the earlier event that a new event names as its reason. An incarnation numbers the
//! processes of a store, so that the timers of an earlier process can be ignored.

mod apply;
mod disk_full;
mod force_leader;
mod hibernate;
mod inbox;
mod log_gc;
mod membership;
mod merge;
mod on_disk;
mod pd_heartbeat;
mod peer;
mod proposal;
mod ranges;
mod accessors;
mod recorded;
mod recovery;
mod refresh;
mod replication;
mod rows;
mod serve;
mod split;
mod storage;
mod transfer;
mod wire;

use crate::base::sorted::SortedMap;
use std::collections::VecDeque;
use std::sync::Arc;

use raft::eraftpb::HardState;

pub use accessors::{PeerProgress, ProgressState, RaftRole};
pub use force_leader::ForceLeaderPhase;
pub use on_disk::PeerOnDisk;
pub use peer::{
    ELECTION_TICKS, HEARTBEAT_TICKS, PD_HEARTBEAT_MS, PEER_DOWN_MS, PeerFsm, STALE_CHECK_MS,
    TICK_MS,
};

pub(crate) use peer::Outbox;
pub(crate) use storage::{INIT_LOG_INDEX, INIT_LOG_TERM};

use self::recovery::PlanExecution;
use self::storage::PeerStorage;
use crate::base::ids::{EventId, Millis, PeerId, RegionId, SECOND, StoreId, TableId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::base::store::StoreMeta;
use crate::proto::event::{DestroyReason, EventKind};
use crate::proto::message::{GetStoreError, ScheduleRequest, ScheduleStep};
use crate::proto::recorded::DropReason;
use crate::proto::replication::DrStatus;
use crate::proto::request::RequestOutcome;
use crate::runtime::context::Context;
use crate::runtime::event_queue::{ConnectionTimer, Incarnation, PeerTimer, Scheduled};
use crate::runtime::network::{Envelope, Envelopes};
use crate::tikv::raft_client::{ClientEvent, RaftClient, ResolverCache};

/// Interval of store heartbeats. TiKV: `pd-store-heartbeat-tick-interval`.
pub const STORE_HEARTBEAT_MS: u64 = 10 * SECOND;
/// An unreachable store is broadcast to the peers at most this often.
/// TiKV: `raftstore.unreachable-backoff`.
const UNREACHABLE_BACKOFF: u64 = 10 * SECOND;
/// How many vote requests are kept for peers that do not exist yet. TiKV: `StoreMeta::new`.
const MAX_EARLY_VOTES: usize = 20;

#[derive(Debug)]
pub struct Store {
    meta: StoreMeta,
    /// Number of the store's latest process; 0 before the first start.
    incarnation: u64,
    running: bool,
    /// Set while a started process has not reached PD yet: the event that began the wait.
    pub(crate) waiting_for_pd: Option<EventId>,
    disk_lost: bool,
    machine_lost: bool,
    /// The disk is not mounted, so the data directory is an empty one on the root disk.
    pub(crate) unmounted: bool,
    /// The new store id that the machine got when it started on an empty disk.
    replaced_by: Option<StoreId>,
    /// Boxed, so that a search touches the ids alone.
    pub(crate) peers: SortedMap<RegionId, Box<PeerFsm>>,
    /// The peers' state on disk while the process is stopped.
    disk: SortedMap<RegionId, DiskPeer>,
    /// Terms and votes on disk, of peers that never got their region's data before the process
    /// ended. A new peer of the region begins with them. TiKV: `peer_storage.rs:init_raft_state`.
    hard_states: SortedMap<RegionId, HardState>,
    /// Peers destroyed here. TiKV keeps a `RegionLocalState` in state Tombstone.
    tombstones: SortedMap<RegionId, Tombstone>,
    /// Vote requests for peers that a split has yet to create here. TiKV: `StoreMeta.pending_msgs`.
    early_votes: VecDeque<Box<Envelope>>,
    /// The target of each merged source that still has a peer here, as reported by other stores.
    /// TiKV: `StoreMeta.pending_merge_targets`.
    merge_targets: SortedMap<RegionId, Arc<Region>>,
    client: RaftClient,
    /// The unsafe recovery plan being executed.
    plan: Option<PlanExecution>,
    /// PD's last status of DR Auto-Sync.
    replication: Option<Arc<DrStatus>>,
    /// When a message last came from each store.
    last_received: SortedMap<StoreId, Millis>,
    /// When each store was last broadcast as unreachable.
    last_unreachable_broadcast: SortedMap<StoreId, Millis>,
    /// By region, the last leader term for which `TombstoneRefused` was emitted.
    refused_terms: SortedMap<RegionId, u64>,
    /// Failed resolves of earlier processes.
    failed_resolves_before: u64,
    /// Cached total size of the replicas; `None` if one has changed since the last store heartbeat.
    /// Summing them each time would cost more than everything else that hibernated Regions do.
    cached_used_mib: Option<u64>,
}

#[derive(Debug)]
struct DiskPeer {
    id: PeerId,
    storage: PeerStorage,
    size_mib: u64,
}

/// A store's record of a peer it has destroyed.
#[derive(Debug)]
struct Tombstone {
    id: PeerId,
    /// The region as the peer last knew it.
    region: Arc<Region>,
    /// If the peer ended in a merge: the target region, as it was before the merge.
    merged_into: Option<Arc<Region>>,
}

impl Store {
    /// A store that does not run yet.
    pub(crate) fn new(meta: StoreMeta) -> Store {
        let client = RaftClient::new(meta.id);
        Store {
            meta,
            incarnation: 0,
            running: false,
            waiting_for_pd: None,
            disk_lost: false,
            machine_lost: false,
            unmounted: false,
            replaced_by: None,
            peers: SortedMap::new(),
            disk: SortedMap::new(),
            hard_states: SortedMap::new(),
            tombstones: SortedMap::new(),
            early_votes: VecDeque::new(),
            merge_targets: SortedMap::new(),
            client,
            plan: None,
            replication: None,
            last_received: SortedMap::new(),
            last_unreachable_broadcast: SortedMap::new(),
            refused_terms: SortedMap::new(),
            failed_resolves_before: 0,
            cached_used_mib: None,
        }
    }

    pub fn id(&self) -> StoreId {
        self.meta.id
    }

    /// The metadata that the store registers with PD.
    pub fn meta(&self) -> &StoreMeta {
        &self.meta
    }

    pub fn is_running(&self) -> bool {
        self.running
    }

    /// Whether its process was started and has not reached PD yet. It serves nothing until then.
    pub fn waits_for_pd(&self) -> bool {
        self.waiting_for_pd.is_some()
    }

    /// Whether the process is running or waiting for PD.
    pub fn has_process(&self) -> bool {
        self.running || self.waits_for_pd()
    }

    /// Whether it has never run and has no data.
    pub(crate) fn is_new(&self) -> bool {
        self.incarnation == 0 && self.disk.is_empty()
    }

    /// The peers it runs, by ascending region id; none while it is stopped.
    pub fn peers(&self) -> impl Iterator<Item = &PeerFsm> {
        self.peers.values().map(|peer| &**peer)
    }

    pub fn peer(&self, region: RegionId) -> Option<&PeerFsm> {
        self.peers.get(&region).map(|peer| &**peer)
    }

    /// Whether its disk holds a peer of this region, running or not.
    pub fn has_peer_on_disk(&self, region: RegionId) -> bool {
        self.peers.contains_key(&region) || self.disk.contains_key(&region)
    }

    /// The region as a stopped store's disk has it.
    pub fn region_on_disk(&self, region: RegionId) -> Option<&Arc<Region>> {
        let running = self.peer(region).map(PeerFsm::region);
        running.or_else(|| self.disk.get(&region).map(|peer| &peer.storage.region))
    }

    /// Every region it has a peer of, running or on disk, as that peer has it.
    pub fn local_regions(&self) -> impl Iterator<Item = Arc<Region>> {
        let running = self.peers().map(PeerFsm::region);
        running.chain(self.disk.values().map(|peer| &peer.storage.region)).cloned()
    }

    /// Total length of the peers' Raft logs, plus the copies of entries that wait to be applied.
    pub(crate) fn log_entries(&self) -> u64 {
        let length = |log: &PeerStorage| log.last_entry_index() - log.truncated_index;
        let running =
            self.peers().map(|peer| length(peer.node.store()) + peer.unapplied.len() as u64);
        running.chain(self.disk.values().map(|peer| length(&peer.storage))).sum()
    }

    /// The peer destroyed here last, whose id the disk remembers.
    pub fn tombstone_of(&self, region: RegionId) -> Option<PeerId> {
        self.tombstones.get(&region).map(|tombstone| tombstone.id)
    }

    /// Every destroyed peer whose id the disk remembers, by ascending region id.
    pub fn tombstones(&self) -> impl Iterator<Item = (RegionId, PeerId)> {
        self.tombstones.iter().map(|(region, tombstone)| (*region, tombstone.id))
    }

    /// The cache of other stores' addresses.
    pub fn resolver(&self) -> &ResolverCache {
        self.client.resolver()
    }

    /// Its connections and blacklist.
    pub fn client(&self) -> &RaftClient {
        &self.client
    }

    /// Resolves that gave no address, over all incarnations of the process.
    pub fn failed_resolves(&self) -> u64 {
        self.failed_resolves_before + self.client.metrics().resolves.failed
    }

    pub(crate) fn incarnation(&self) -> Incarnation {
        Incarnation { store: self.id(), incarnation: self.incarnation }
    }

    /// Puts a peer on the disk of a store that does not run yet.
    pub(crate) fn place_peer(&mut self, region: Arc<Region>, id: PeerId, size_mib: u64) {
        let storage = PeerStorage::bootstrapped(region.clone());
        self.disk.insert(region.id, DiskPeer { id, storage, size_mib });
    }

    /// Adds `writes` entries, `committed` of them committed, to the log of a peer just placed.
    pub(crate) fn place_writes(&mut self, region: RegionId, writes: u64, committed: u64) {
        let peer = self.disk.get_mut(&region).expect("the peer was just placed");
        peer.storage.begin_with_writes(writes, committed);
    }

    /// Deletes a table's keys. A region that lies wholly in the table shrinks to the minimum size.
    /// TiKV: `UnsafeDestroyRange`.
    pub(crate) fn destroy_table(&mut self, table: TableId) {
        self.cached_used_mib = None;
        let start = Key::table_prefix(table);
        let end = Key::table_prefix(TableId(table.0 + 1));
        for peer in self.peers.values_mut() {
            let region = peer.region();
            // A region with an unbounded end belongs to the table in which it starts, because no
            // other table follows.
            let starts_in_table = (&start..&end).contains(&&region.start);
            let is_inside = starts_in_table && (region.end.is_empty() || region.end <= end);
            peer.forget_rows(table);
            if is_inside {
                let empty_size_mib = 1;
                peer.size_mib = empty_size_mib;
            }
        }
    }

    /// Remembers a peer that was destroyed before the run began.
    pub(crate) fn place_tombstone(&mut self, region: Arc<Region>, id: PeerId) {
        self.tombstones.insert(region.id, Tombstone { id, region, merged_into: None });
    }

    /// Starts the process, and a peer for each replica on the disk. The first store heartbeat
    /// leaves in `heartbeat_in` milliseconds.
    pub(crate) fn start(&mut self, heartbeat_in: u64, cause: Option<EventId>, ctx: &mut Context) {
        assert!(!self.running, "store {} runs already", self.id());
        self.incarnation = ctx.network.listen(self.id(), &self.meta.peer_address());
        self.running = true;
        self.client = RaftClient::new(self.id());
        for (region, peer) in std::mem::take(&mut self.disk) {
            let fsm = PeerFsm::new(self.id(), peer.id, peer.storage, peer.size_mib, cause, ctx);
            self.peers.insert(region, Box::new(fsm));
        }
        ctx.schedule(heartbeat_in, Scheduled::StoreTick(self.incarnation()));
    }

    /// Ends the process: memory is lost, the disk stays.
    pub(crate) fn stop(&mut self, ctx: &mut Context) {
        assert!(self.running, "store {} does not run", self.id());
        ctx.network.stop_listening(self.id());
        self.running = false;
        self.cached_used_mib = None;
        self.failed_resolves_before += self.client.metrics().resolves.failed;
        self.client.record_abandoned_queues(ctx);
        self.client = RaftClient::new(self.id());
        self.plan = None;
        self.replication = None;
        self.last_received.clear();
        self.last_unreachable_broadcast.clear();
        self.refused_terms.clear();
        self.early_votes.clear();
        self.merge_targets.clear();

        // Move each peer's persistent state to the disk. Its waiting clients get an error.
        for (region, mut peer) in std::mem::take(&mut self.peers) {
            peer.fail_requests(RequestOutcome::StoreNotReachable, ctx);
            let (id, size_mib) = (peer.id(), peer.size_mib());
            if !peer.is_initialized() {
                // A peer without data has written no `RegionLocalState`, so the next process will
                // not start it. Only its term and vote survive. TiKV: `fsm/store.rs:init`.
                self.hard_states.insert(region, peer.into_storage().hard_state);
                continue;
            }
            self.disk.insert(region, DiskPeer { id, storage: peer.into_storage(), size_mib });
        }
    }

    /// Erases the disk of a stopped store for good.
    pub(crate) fn lose_disk(&mut self) {
        assert!(!self.running, "store {} runs", self.id());
        self.disk.clear();
        self.hard_states.clear();
        self.tombstones.clear();
        self.disk_lost = true;
        self.unmounted = false;
    }

    /// Records that the machine is gone, after its disk.
    pub(crate) fn lose_machine(&mut self) {
        assert!(self.disk_lost, "store {} still has its disk", self.id());
        self.machine_lost = true;
    }

    /// Whether its machine is gone: nothing can start there again, even under another id.
    pub fn has_lost_machine(&self) -> bool {
        self.machine_lost
    }

    /// Records that the machine has started on an empty disk and registered as `store`.
    pub(crate) fn replace_by(&mut self, store: StoreId) {
        assert!(self.disk_lost, "the disk of store {} knows its id", self.id());
        self.replaced_by = Some(store);
    }

    /// The store its machine is now, if it has started on an empty disk.
    pub fn replaced_by(&self) -> Option<StoreId> {
        self.replaced_by
    }

    /// Whether its disk is gone: nothing can start on it under this id again.
    pub fn has_lost_disk(&self) -> bool {
        self.disk_lost
    }

    /// Whether its disk is intact, but not mounted.
    pub fn is_unmounted(&self) -> bool {
        self.unmounted
    }

    /// Whether a process would find an empty data directory, and start as a new store.
    pub fn finds_no_data(&self) -> bool {
        self.disk_lost || self.unmounted
    }

    pub(crate) fn regions_on_disk(&self) -> Vec<RegionId> {
        self.disk.keys().copied().collect()
    }

    /// Sends the periodic store heartbeat, unless the timer belongs to an earlier process.
    pub(crate) fn on_store_tick(&mut self, incarnation: Incarnation, ctx: &mut Context) {
        if self.running && incarnation == self.incarnation() {
            let recovery_report = None;
            self.heartbeat_pd(recovery_report, ctx);
            ctx.schedule(STORE_HEARTBEAT_MS, Scheduled::StoreTick(incarnation));
        }
    }

    /// Runs `f` on the peer that set `timer`, unless that peer was destroyed or restarted since.
    fn with_timer_peer(
        &mut self,
        timer: PeerTimer,
        ctx: &mut Context,
        f: impl FnOnce(&mut PeerFsm, &mut Context, &mut Outbox),
    ) {
        let peer = self.peers.get_mut(&timer.region).filter(|peer| peer.serial == timer.serial);
        if let Some(peer) = peer {
            let out = peer.run_step(ctx, f);
            self.finish_peer_step(out, ctx);
        }
    }

    /// Runs `f` on the region's peer, if the store has one, and flushes the peer's outbox.
    pub(crate) fn with_peer(
        &mut self,
        region: RegionId,
        ctx: &mut Context,
        f: impl FnOnce(&mut PeerFsm, &mut Context, &mut Outbox),
    ) {
        if let Some(peer) = self.peers.get_mut(&region) {
            let out = peer.run_step(ctx, f);
            self.finish_peer_step(out, ctx);
        }
    }

    /// Flushes a peer's outbox, and advances unsafe recovery, which may have waited for the peer.
    fn finish_peer_step(&mut self, out: Outbox, ctx: &mut Context) {
        self.flush_outbox(out, ctx);
        self.advance_plan(ctx);
    }

    /// PD has a new leader: every region leader reports to it within a minute, even a hibernated
    /// one. TiKV: `PeerMsg::HeartbeatPd` on `PdClient::handle_reconnect`.
    pub(crate) fn on_pd_reconnected(&mut self, ctx: &mut Context) {
        for leader in self.peers.values_mut().filter(|peer| peer.is_leader()) {
            leader.arm_pd_tick(ctx);
        }
    }

    pub(crate) fn on_peer_tick(&mut self, timer: PeerTimer, ctx: &mut Context) {
        self.with_timer_peer(timer, ctx, PeerFsm::on_tick);
    }

    pub(crate) fn on_pd_tick(&mut self, timer: PeerTimer, ctx: &mut Context) {
        self.with_timer_peer(timer, ctx, PeerFsm::on_pd_tick);
    }

    /// Runs a peer's stale check, every five minutes. It also times out unsafe recovery.
    pub(crate) fn on_stale_tick(&mut self, timer: PeerTimer, ctx: &mut Context) {
        self.with_timer_peer(timer, ctx, |peer, ctx, out| {
            ctx.schedule(STALE_CHECK_MS, Scheduled::StaleTick(timer));
            peer.expire_force_leader(ctx, out);
            peer.on_hibernated_stale_check(ctx, out);
            peer.ask_whether_stale(ctx, out);
        });
        self.expire_plan(timer.region, ctx.now);
        self.advance_plan(ctx);
    }

    /// A slow disk has persisted a peer's writes: sends the messages that had to wait for them.
    pub(crate) fn on_written(&mut self, timer: PeerTimer, written: Envelopes, ctx: &mut Context) {
        self.with_timer_peer(timer, ctx, |_, _, out| out.messages = written);
    }

    /// A slow disk's apply delay has passed: applies the entries that waited.
    pub(crate) fn on_apply_due(&mut self, timer: PeerTimer, ctx: &mut Context) {
        self.with_timer_peer(timer, ctx, PeerFsm::apply_delayed);
    }

    /// Passes a step of a PD operator to the region's peer.
    pub(crate) fn on_schedule(&mut self, schedule: &ScheduleRequest, ctx: &mut Context) {
        // A merge is proposed only if this store's peer of the target region has exactly the
        // range, epoch and members that PD has sent.
        if let ScheduleStep::Merge(target) = &schedule.step
            && self.peer(target.id).map(PeerFsm::region) != Some(target)
        {
            // "target region not matched, skip proposing": PD will ask again, or give up. TiKV:
            // `fsm/peer.rs:check_merge_proposal`.
            return ctx.record_discard(DropReason::OutdatedOrder);
        }
        if self.peer(schedule.region).is_none() {
            return ctx.record_discard(DropReason::NoPeer);
        }
        self.with_peer(schedule.region, ctx, |peer, ctx, out| {
            peer.on_schedule(schedule, ctx, out);
        });
    }

    /// Tells the region's peer to exit force leader.
    pub(crate) fn exit_force_leader(&mut self, region: RegionId, ctx: &mut Context) {
        self.with_peer(region, ctx, PeerFsm::exit_force_leader);
    }

    /// Reports to the sending peer whether its snapshot reached `to`.
    pub(crate) fn on_snapshot_sent(
        &mut self,
        region: RegionId,
        to: Peer,
        delivered: bool,
        ctx: &mut Context,
    ) {
        if !delivered {
            self.client.on_snapshot_failed(to.store);
        }
        self.with_peer(region, ctx, |peer, ctx, out| {
            peer.on_snapshot_sent(to.id, delivered, ctx, out);
        });
    }

    /// Runs `f` on the raft client, and passes the resulting events on to the peers.
    pub(crate) fn with_client(
        &mut self,
        ctx: &mut Context,
        f: impl FnOnce(&mut RaftClient, &mut Context, &mut Vec<ClientEvent>),
    ) {
        let mut events = Vec::new();
        f(&mut self.client, ctx, &mut events);
        self.on_client_events(events, ctx);
    }

    /// PD has answered the resolver.
    pub(crate) fn on_store_answer(
        &mut self,
        timer: ConnectionTimer,
        answer: Result<String, GetStoreError>,
        ctx: &mut Context,
    ) {
        self.with_client(ctx, |client, ctx, out| client.on_pd_answer(timer, answer, ctx, out));
    }

    /// Starts a peer of a new region, with an empty log.
    pub(crate) fn bootstrap_peer(
        &mut self,
        region: Arc<Region>,
        id: PeerId,
        size_mib: u64,
        cause: Option<EventId>,
        ctx: &mut Context,
    ) {
        self.start_peer(PeerStorage::bootstrapped(region), id, size_mib, cause, ctx);
    }

    /// Starts an initialized peer on `storage`, and records its creation.
    fn start_peer(
        &mut self,
        storage: PeerStorage,
        id: PeerId,
        size_mib: u64,
        cause: Option<EventId>,
        ctx: &mut Context,
    ) {
        let (store, region, epoch) = (self.id(), storage.region.id, storage.region.epoch);
        let mut fsm = PeerFsm::new(store, id, storage, size_mib, cause, ctx);
        fsm.adopt_replication(self.replication.clone(), ctx);
        // The new replica changes the store's total size.
        self.cached_used_mib = None;
        self.peers.insert(region, Box::new(fsm));

        ctx.checker.check_created_peer(region, store, id);
        ctx.checker.check_epoch(region, store, id, epoch);
        let kind = EventKind::PeerCreated { region, peer: id, store };
        ctx.emit(kind, cause);
    }

    /// Destroys the region's peer, and leaves a tombstone.
    fn destroy_peer(
        &mut self,
        region: RegionId,
        why: DestroyReason,
        cause: Option<EventId>,
        ctx: &mut Context,
    ) {
        let Some(mut peer) = self.peers.remove(&region) else { return };
        self.cached_used_mib = None;
        peer.fail_requests(RequestOutcome::RegionNotFound, ctx);

        let (id, store) = (peer.id(), self.id());
        let mut last_region = peer.region().clone();
        if !peer.is_initialized() {
            // The peer knows no members yet. Listing it as one in the tombstone prevents a message
            // from recreating it under the same id.
            // TiKV: `store/peer.rs:destroy`.
            let itself = Peer { id, store, role: PeerRole::Learner };
            Arc::make_mut(&mut last_region).peers.push(itself);
        }
        let tombstone = Tombstone { id, region: last_region, merged_into: None };
        self.tombstones.insert(region, tombstone);

        ctx.checker.record_destroyed_peer(region, store, id);
        ctx.emit(EventKind::PeerDestroyed { region, peer: id, store, why }, cause);
    }

    /// Carries out everything in an outbox: PD heartbeats, Raft messages, destructions, splits and
    /// merges.
    fn flush_outbox(&mut self, out: Outbox, ctx: &mut Context) {
        for heartbeat in out.heartbeats {
            ctx.send_to_pd(self.id(), Scheduled::RegionHeartbeat(Box::new(heartbeat)));
        }

        let mut events = Vec::new();
        for mut envelope in out.messages {
            recorded::record_envelope(&mut envelope, ctx);

            // The client may drop a message at once, and reports that in `events`. The peers learn
            // of it only at the end of this function, when the whole outbox is processed.
            self.client.send(envelope, ctx, &mut events);
        }

        for (region, why, cause) in out.destroyed {
            self.destroy_peer(region, why, cause, ctx);
        }
        for request in out.split_requests {
            let incarnation = self.incarnation();
            ctx.send_to_pd(self.id(), Scheduled::AskSplit(Box::new(request), incarnation));
        }
        for split in out.splits {
            self.cached_used_mib = None;
            self.create_split_off(split, ctx);
        }

        // Merges involve two peers of this store, so only the store can advance them.
        for merged in out.merged {
            self.destroy_merged(merged, ctx);
        }
        for target in out.catch_ups {
            self.catch_up_source(target, ctx);
        }
        for source in out.merge_checks {
            self.check_merge(source, ctx);
        }

        if !events.is_empty() {
            self.on_client_events(events, ctx);
        }
    }

    /// Handles the raft client's reports of dropped messages and unreachable or unknown stores.
    fn on_client_events(&mut self, events: Vec<ClientEvent>, ctx: &mut Context) {
        for event in events {
            match event {
                ClientEvent::Undelivered { region, to, snapshot } => {
                    self.with_peer(region, ctx, |peer, ctx, out| {
                        peer.on_undelivered(to, snapshot, ctx, out);
                    });
                }
                ClientEvent::StoreUnreachable { target, cause } => {
                    self.on_store_unreachable(target, cause, ctx);
                }
                ClientEvent::StoreUnknown { target, cause } => {
                    self.refresh_unknown_store(target, cause, ctx)
                }
            }
        }
    }

    /// Tells the peers that a store cannot be reached. TiKV: `fsm/store.rs:on_store_unreachable`.
    fn on_store_unreachable(&mut self, target: StoreId, cause: EventId, ctx: &mut Context) {
        // Avoid repeating the news: broadcast again only after the backoff, and only if a message
        // has come from that store since the last broadcast.
        if let Some(last) = self.last_unreachable_broadcast.get(&target) {
            let heard_since =
                self.last_received.get(&target).is_some_and(|received| received > last);
            if ctx.now.since(*last) < UNREACHABLE_BACKOFF || !heard_since {
                return;
            }
        }
        self.last_unreachable_broadcast.insert(target, ctx.now);
        let store = self.id();
        ctx.emit(EventKind::UnreachableBroadcast { store, unreachable: target }, [cause]);

        let regions: Vec<(RegionId, Peer)> = self
            .peers
            .values()
            .filter_map(|peer| Some((peer.region_id(), peer.region().peer_on(target)?)))
            .collect();
        // A leader stops streaming entries to that member and only probes it. A follower of a
        // leader there wakes up, so that it can elect another.
        for (region, member) in regions {
            self.with_peer(region, ctx, |peer, ctx, out| {
                if peer.is_leader() {
                    let is_snapshot = false;
                    peer.on_undelivered(member.id, is_snapshot, ctx, out);
                } else if peer.leader_id() == Some(member.id) {
                    peer.wake_to_chaos(ctx);
                }
            });
        }
    }

    /// Feeds the state of the process, the peers and the disk into the run's fingerprint.
    pub(crate) fn digest(&self, fold: &mut impl FnMut(u64)) {
        // Flags share a word with a number, in high bits that the number does not reach.
        fold(self.id().0);
        let process = u64::from(self.waits_for_pd()) << 1 | u64::from(self.running);
        fold(process << 32 | self.incarnation);
        let disk = u64::from(self.disk_lost) << 63 | u64::from(self.unmounted) << 62;
        let machine = u64::from(self.machine_lost) << 61;
        fold(disk | machine | self.replaced_by.map_or(0, |store| store.0));

        for peer in self.peers() {
            fold(peer.region_id().0);
            peer.digest().into_iter().for_each(&mut *fold);
        }
        for (region, peer) in &self.disk {
            fold(region.0);
            fold(peer.id.0);
            fold(peer.storage.last_entry_index());
        }
        for (region, hard_state) in &self.hard_states {
            fold(region.0);
            fold(hard_state.term);
            fold(hard_state.vote);
        }
        for (region, tombstone) in &self.tombstones {
            fold(region.0);
            fold(tombstone.id.0);
        }
        self.client.digest(fold);
    }
}
