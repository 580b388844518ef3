//! Each store's raft client: queues and connection tasks for every store it talks to, the address
//! resolver, and the blacklist. TiKV: `src/server/raft_client.rs`.
//!
//! One task runs for each connection, in a loop: back off, resolve, connect, and stream until the
//! stream breaks. A healthy stream never resolves again, so news about a store is noticed only
//! after a disconnect. Messages are accepted before there is a connection; those still queued when
//! a resolve or a connect fails are dropped and reported to the peers as unreachable.
//!
//! Start at `RaftClient::send`. A `ConnectionTimer` identifies a task and the step that it waits
//! for, so that late timers and answers can be ignored. The `asker` is the timer of a task that
//! waits for an address.

mod connection;
mod metrics;
mod resolver;
#[cfg(test)]
mod tests;

use crate::base::sorted::{SortedMap, SortedSet};

pub use connection::{BACKOFF_MS, BACKOFF_STEP_MS, Connection, ConnectionId, Phase};
pub use metrics::{ClientMetrics, FailureType, ResolveCounts};
pub use resolver::{Entry, REFRESH_MS, Resolution, ResolverCache};

use crate::base::ids::{EventId, MINUTE, Millis, PeerId, RegionId, SECOND, StoreId};
use crate::base::release::{NotFound, RaftQueue, TombstoneAnswer};
use crate::proto::decision::{Choice, DecisionSubject};
use crate::proto::event::{EventKind, EventSubject, ResolveVerdict};
use crate::proto::message::GetStoreError;
use crate::proto::recorded::DropReason;
use crate::runtime::context::Context;
use crate::runtime::event_queue::{ConnectionTimer, Incarnation, Scheduled};
use crate::runtime::network::{Envelope, MessageBody, SNAPSHOT_MS_PER_MIB};
use resolver::ResolverWorker;

/// How long a connect may take. TiKV: `wait_for_connected`.
pub const CONNECT_TIMEOUT_MS: u64 = 5 * SECOND;
/// How long the resolver waits for a PD that cannot be reached. TiKV: ten tries (pd_client's
/// `LEADER_CHANGE_RETRY`) of two seconds each (`REQUEST_TIMEOUT`).
pub const PD_TIMEOUT_MS: u64 = 20 * SECOND;
/// At most one warning about an unknown store in this time. TiKV: tikv#19993.
const WARN_INTERVAL: u64 = MINUTE;
/// How often a connect is tried again.
const CONNECT_POLL: u64 = SECOND;

/// The raft client of one store. Its memory ends with the process.
#[derive(Debug)]
pub struct RaftClient {
    store: StoreId,
    connections: SortedMap<ConnectionId, Connection>,
    /// TiKV's `tombstone_stores`: only grows.
    blacklist: SortedSet<StoreId>,
    /// TiKV's `not_found_stores`: when a warning was last logged.
    last_warning: SortedMap<StoreId, Millis>,
    /// The only stores it may send to, where there are any: the queues of all others are paused.
    allowlist: SortedSet<StoreId>,
    resolver: ResolverCache,
    worker: ResolverWorker,
    metrics: ClientMetrics,
}

/// A failure that the client reports to its store, which tells the peers.
#[derive(Debug)]
pub(crate) enum ClientEvent {
    /// A message was dropped. Raft-rs: `report_unreachable`, and `report_snapshot` for a snapshot.
    Undelivered { region: RegionId, to: PeerId, snapshot: bool },
    /// No process answers there. TiKV: `StoreMsg::StoreUnreachable`.
    StoreUnreachable { target: StoreId, cause: EventId },
    /// PD does not know the store. Only the fix proposed for tikv#18440 reports this.
    StoreUnknown { target: StoreId, cause: EventId },
}

/// Read access.
impl RaftClient {
    /// Every connection task, by ascending id of the store it talks to.
    pub fn connections(&self) -> impl Iterator<Item = (ConnectionId, &Connection)> {
        self.connections.iter().map(|(id, connection)| (*id, connection))
    }

    pub fn connections_to(&self, target: StoreId) -> impl Iterator<Item = &Connection> {
        let first = ConnectionId { target, conn: 0 };
        let last = ConnectionId { target, conn: u8::MAX };
        self.connections.range(first..=last).map(|(_, connection)| connection)
    }

    /// The stores it will not dial again before a restart.
    pub fn blacklist(&self) -> impl Iterator<Item = StoreId> + '_ {
        self.blacklist.iter().copied()
    }

    /// Whether messages to a store are refused (`DiscardReason::Paused`), since DR Auto-Sync does
    /// not list it as available. The connections stay open.
    pub fn is_paused(&self, target: StoreId) -> bool {
        !self.allowlist.is_empty() && !self.allowlist.contains(&target)
    }

    /// The address cache.
    pub fn resolver(&self) -> &ResolverCache {
        &self.resolver
    }

    pub fn metrics(&self) -> &ClientMetrics {
        &self.metrics
    }

    /// Feeds the client's state into the run's fingerprint.
    pub(crate) fn digest(&self, fold: &mut impl FnMut(u64)) {
        for store in self.blacklist().chain(self.allowlist.iter().copied()) {
            fold(store.0);
        }
        fold(self.worker.digest());
        for (id, connection) in &self.connections {
            fold(id.target.0 << 8 ^ u64::from(id.conn));
            connection.digest().into_iter().for_each(&mut *fold);
        }
    }
}

impl RaftClient {
    pub(crate) fn new(store: StoreId) -> RaftClient {
        RaftClient {
            store,
            connections: SortedMap::new(),
            blacklist: SortedSet::new(),
            last_warning: SortedMap::new(),
            allowlist: SortedSet::new(),
            resolver: ResolverCache::default(),
            worker: ResolverWorker::default(),
            metrics: ClientMetrics::default(),
        }
    }

    /// Sends a message, or queues it, or drops it and reports that. TiKV: `raft_client.rs:send`.
    pub(crate) fn send(
        &mut self,
        envelope: Box<Envelope>,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        let target = envelope.to.store;
        // DR Auto-Sync does not list the target as available.
        if self.is_paused(target) {
            return out.push(undelivered(&envelope, DropReason::ReplicationPaused, ctx));
        }

        // A store may have several connections to the target. Each region always uses the same.
        let connections =
            ctx.behaviors.decide(|behavior| ConnectionId::count_per_store(behavior, ctx.cores));
        let id = ConnectionId::for_region(envelope.region, target, connections);
        match self.connections.get_mut(&id) {
            Some(Connection { phase: Phase::Established { .. }, .. }) => {
                transmit(self.store, envelope, ctx, out);
            }
            // The task is not connected yet: the message waits, unless the queue is full.
            Some(connection)
                if ctx
                    .behaviors
                    .decide(|queue: RaftQueue| connection.queued() < queue.capacity()) =>
            {
                connection.queue.push(envelope);
            }
            Some(_) => {
                self.metrics.count_failures(FailureType::Full, target, 1);
                out.push(undelivered(&envelope, DropReason::QueueFull, ctx));
            }
            // No task is started for a store that PD has called a tombstone, until the process
            // restarts.
            None if self.blacklist.contains(&target) => {
                out.push(undelivered(&envelope, DropReason::Blacklisted, ctx));
            }
            // The first message to a store starts the task that connects to it, and waits in its
            // queue.
            None => {
                self.connections.insert(id, Connection::new(envelope));
                self.next_pass(id, ctx);
            }
        }
    }

    /// Messages go to these stores only; to every store if there are none.
    /// TiKV: `ConnectionPool::set_store_allowlist`.
    pub(crate) fn set_store_allowlist(&mut self, stores: impl Iterator<Item = StoreId>) {
        self.allowlist = stores.collect();
    }

    fn connection(&mut self, id: ConnectionId) -> &mut Connection {
        self.connections.get_mut(&id).expect("the task of a live connection")
    }

    /// Begins a pass of the task's loop: sleeps unless the last pass took long, then resolves.
    /// TiKV: `raft_client.rs:start`.
    fn next_pass(&mut self, id: ConnectionId, ctx: &mut Context) {
        let connection = self.connection(id);
        match connection.end_pass(ctx.now, &ctx.behaviors) {
            Some(pause) => {
                connection.phase = Phase::BackingOff { until: ctx.now.after(pause) };
                self.arm_timer(id, pause, ctx);
            }
            None => self.resolve(id, ctx),
        }
    }

    fn resolve(&mut self, id: ConnectionId, ctx: &mut Context) {
        let serial = ctx.queue.next_serial();
        self.connection(id).begin_pass(ctx.now, serial);
        self.worker.enqueue(self.timer(id, serial));
        self.run_resolver(ctx);
    }

    /// Serves queued resolves from the cache, until one of them has to ask PD.
    fn run_resolver(&mut self, ctx: &mut Context) {
        while let Some(asker) = self.worker.next() {
            // The task has ended, or moved on, while it waited for the resolver.
            if !self.is_current(asker) {
                continue;
            }
            if let Resolution::Fresh(address) = self.resolver.resolve(asker.target, ctx.now) {
                let address = address.to_string();
                let is_cached = true;
                self.on_resolved(asker.id(), address, is_cached, ctx);
            } else {
                self.worker.ask(asker);
                let delay_ms = 0;
                self.ask_pd(asker, delay_ms, ctx);
            }
        }
    }

    /// Asks PD for an address after `delay_ms`. If PD is unreachable, the request times out.
    fn ask_pd(&self, asker: ConnectionTimer, delay_ms: u64, ctx: &mut Context) {
        let asked_at = ctx.now.after(delay_ms);
        let to_pd = ctx.network.latency_to_pd(self.store);
        let from_pd = ctx.network.latency_from_pd(self.store);
        // An answer arrives only if the link is open in both directions.
        let question = Scheduled::GetStore { timer: asker, asked_at };
        match to_pd.zip(from_pd) {
            Some((latency, _)) => {
                let question = ctx.recorder.track(asked_at, question, &ctx.events);
                ctx.queue.push(asked_at.after(latency), question);
            }
            None => {
                ctx.recorder.track_lost(asked_at, question, &ctx.events);
                let answer = Box::new(Err(GetStoreError::Unreachable));
                ctx.queue
                    .push(asked_at.after(PD_TIMEOUT_MS), Scheduled::StoreAnswer(asker, answer));
            }
        }
    }

    /// PD's answer has arrived: the task that asked goes on to connect, or starts over.
    /// TiKV: `raft_client.rs:start`.
    pub(crate) fn on_pd_answer(
        &mut self,
        asker: ConnectionTimer,
        answer: Result<String, GetStoreError>,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        // This is a late answer, to a request that is no longer pending.
        if !self.worker.is_asking(asker) {
            return;
        }

        let error = answer.as_ref().err().copied();
        // Some errors make the resolver ask again. Up to 6.1.6, PD answered for an unknown store
        // with a gRPC error. TiKV's PD client takes that for a lost PD leader, and tries ten more
        // times, while all other lookups of this process wait.
        if let Some(retry) = self.worker.finish_try(ctx.now, error, &ctx.behaviors) {
            let error = error.expect("what PD has answered is not asked again");
            let (store, target) = (self.store, asker.target);
            let record = ctx.events.latest(EventSubject::Record(target));
            let attempt = retry.failed_try;
            ctx.emit(EventKind::PdRequestFailed { store, target, error, attempt }, record);
            return self.ask_pd(asker, retry.pause_ms, ctx);
        }

        // The task may have ended meanwhile. The resolver serves the other tasks in any case.
        if self.is_current(asker) {
            match answer {
                Ok(address) => {
                    self.resolver.insert(asker.target, address.clone(), ctx.now);
                    let is_cached = false;
                    self.on_resolved(asker.id(), address, is_cached, ctx);
                }
                Err(error) => self.on_resolve_failed(asker.id(), error, ctx, out),
            }
        }
        self.run_resolver(ctx);
    }

    /// Logs that a task has got its target's address, from the cache or from PD, and connects.
    fn on_resolved(&mut self, id: ConnectionId, address: String, cached: bool, ctx: &mut Context) {
        self.metrics.resolves.success += 1;
        self.last_warning.remove(&id.target);
        let (store, target, cause) = (self.store, id.target, self.connections[&id].cause);
        ctx.emit(EventKind::Resolved { store, target, address: address.clone(), cached }, cause);
        self.connect(id, address, ctx);
    }

    /// Handles a resolve that gave no address. The queued messages are dropped and reported to
    /// their peers. The task then retries, or blacklists the target. TiKV: `raft_client.rs:start`.
    fn on_resolve_failed(
        &mut self,
        id: ConnectionId,
        error: GetStoreError,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        let target = id.target;
        let verdict = self.resolve_verdict(target, error, ctx);
        self.record_reaction(target, error, ctx);
        self.drop_queue(id, FailureType::Resolve, ctx, out);
        let cause = self.record_failed_resolve(id, error, verdict, ctx);

        // A blacklisted target is never dialed again before this process restarts. That is right
        // for a tombstone, but not for a store that has yet to register (tikv#19980).
        if verdict == ResolveVerdict::Blacklisted {
            self.connections.remove(&id);
            self.blacklist.insert(target);
            return;
        }
        // Under the fix proposed for tikv#18440, the store asks PD about the unknown store.
        if error == GetStoreError::NotFound && ctx.behaviors.is(NotFound::Refresh) {
            out.push(ClientEvent::StoreUnknown { target, cause });
        }
        // The task retries whether or not the connection is still needed. It goes on every 5 s,
        // even when no region has a peer on that store any more.
        self.next_pass(id, ctx);
    }

    /// Records a failed resolve in the metrics, the task, the run's fingerprint and the event log.
    /// Returns the event.
    fn record_failed_resolve(
        &mut self,
        id: ConnectionId,
        error: GetStoreError,
        verdict: ResolveVerdict,
        ctx: &mut Context,
    ) -> EventId {
        let store = self.store;
        let ConnectionId { target, conn } = id;
        self.metrics.count_failed_resolve(error, ctx.behaviors.for_display().tombstone);
        // The shifts pack the three values into one number.
        ctx.trace.add_number(store.0 << 32 ^ target.0 << 8 ^ verdict as u64);

        let connection = self.connection(id);
        connection.failures += 1;
        connection.last_error = Some(error);

        // The event only tells the first failure from the later ones. Those are then all equal, so
        // that the log can treat them as repetitions.
        let attempt = connection.failures.min(2);
        let record_change = ctx.events.latest(EventSubject::Record(target));
        let causes: Vec<EventId> = record_change.into_iter().chain(connection.cause).collect();
        ctx.emit(EventKind::ResolveFailed { store, target, conn, error, verdict, attempt }, causes)
    }

    /// Fails every message that waits. TiKV: `raft_client.rs:clear_pending_message`.
    fn drop_queue(
        &mut self,
        id: ConnectionId,
        why: FailureType,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        let dropped = std::mem::take(&mut self.connection(id).queue);
        let snapshots = dropped
            .iter()
            .filter(|envelope| matches!(envelope.body, MessageBody::Snapshot(..)))
            .count() as u64;
        self.metrics.count_failures(why, id.target, dropped.len() as u64);
        self.metrics.count_failures(FailureType::Snapshot, id.target, snapshots);
        let reason = if why == FailureType::Resolve {
            DropReason::NoAddress
        } else if !ctx.network.is_running(id.target) {
            DropReason::StoreStopped
        } else if !ctx.network.is_open_both_ways(self.store, id.target) {
            DropReason::LinkCut
        } else {
            DropReason::NoConnection
        };
        out.extend(dropped.iter().map(|envelope| undelivered(envelope, reason, ctx)));
    }

    /// Records that the messages which wait for a connection end with the process.
    pub(crate) fn record_abandoned_queues(&self, ctx: &mut Context) {
        for envelope in self.connections.values().flat_map(|connection| &connection.queue) {
            ctx.record_loss(envelope.recorded_as, DropReason::SenderStopped);
        }
    }

    /// How this release reacts to a failed resolve: it blacklists the target, or retries and logs
    /// an error each time (`RetryLoud`) or a rare warning. TiKV: `resolve.rs:get_address`.
    fn resolve_verdict(
        &mut self,
        target: StoreId,
        error: GetStoreError,
        ctx: &Context,
    ) -> ResolveVerdict {
        match error {
            GetStoreError::Tombstone => ctx.behaviors.decide(|answer| match answer {
                TombstoneAnswer::Retry => ResolveVerdict::RetryLoud,
                TombstoneAnswer::RemovedText | TombstoneAnswer::Typed => {
                    ResolveVerdict::Blacklisted
                }
            }),
            GetStoreError::NotFound => match ctx.behaviors.read() {
                NotFound::Retry => ResolveVerdict::RetryLoud,
                NotFound::Blacklist => ResolveVerdict::Blacklisted,
                NotFound::RetryAndWarn | NotFound::Refresh => {
                    self.retry_with_warning(target, ctx.now)
                }
            },
            GetStoreError::Unreachable => ResolveVerdict::RetryLoud,
        }
    }

    /// Records the decision about a store for which PD has no address. How often a retry is logged
    /// is no part of it.
    fn record_reaction(&self, target: StoreId, error: GetStoreError, ctx: &mut Context) {
        let subject = DecisionSubject::Store(target);
        match error {
            GetStoreError::Tombstone => {
                ctx.record_decision(self.store, subject, |answer| match answer {
                    TombstoneAnswer::Retry => Choice::RetriedTombstone,
                    TombstoneAnswer::RemovedText | TombstoneAnswer::Typed => {
                        Choice::BlacklistedTombstone
                    }
                });
            }
            // The proposed fix decides by the store's Regions, in `refresh_unknown_store`.
            GetStoreError::NotFound if ctx.behaviors.is(NotFound::Refresh) => {}
            GetStoreError::NotFound => {
                record_unknown_store(self.store, target, Choice::CheckedUnknownStore, ctx);
            }
            GetStoreError::Unreachable => {}
        }
    }

    /// Retries with a warning at most once a minute for each store, whichever connection failed.
    fn retry_with_warning(&mut self, target: StoreId, now: Millis) -> ResolveVerdict {
        match self.last_warning.get(&target) {
            Some(warned) if now.since(*warned) < WARN_INTERVAL => ResolveVerdict::RetryQuiet,
            Some(_) | None => {
                self.last_warning.insert(target, now);
                ResolveVerdict::RetryWarned
            }
        }
    }

    /// PD's whole list of stores has arrived: every address in it is as good as a fresh answer.
    pub(crate) fn on_store_list(&mut self, stores: Vec<(StoreId, String)>, now: Millis) {
        for (store, address) in stores {
            self.resolver.insert(store, address, now);
        }
    }

    /// Ends the connection tasks to `target`, on which no region here has a member any more.
    pub(crate) fn close_connections(
        &mut self,
        target: StoreId,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        let ids: Vec<ConnectionId> =
            self.connections.keys().copied().filter(|id| id.target == target).collect();
        for id in ids {
            self.drop_queue(id, FailureType::Resolve, ctx, out);
            self.connections.remove(&id);
        }
        self.last_warning.remove(&target);
    }

    /// Starts connecting to a resolved address, and checks the result after one round trip.
    fn connect(&mut self, id: ConnectionId, address: String, ctx: &mut Context) {
        let connection = self.connection(id);
        connection.failures = 0;
        connection.last_error = None;
        let until = ctx.now.after(CONNECT_TIMEOUT_MS);
        connection.phase = Phase::Connecting { address, until };
        // The address came from the cache or from PD; whether a process listens there shows only
        // now.
        let round_trip = 2 * ctx.network.latency(self.store, id.target);
        self.arm_timer(id, round_trip, ctx);
    }

    /// Handles a task's timer: a backoff has ended, or a pending connect is polled. TiKV sends
    /// nothing before the channel is connected. TiKV: `raft_client.rs:start`.
    pub(crate) fn on_timer(
        &mut self,
        timer: ConnectionTimer,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        if !self.is_current(timer) {
            return;
        }
        let id = timer.id();
        match self.connections[&id].phase.clone() {
            Phase::BackingOff { .. } => self.resolve(id, ctx),
            Phase::Connecting { address, .. } if ctx.can_connect(self.store, &address) => {
                self.on_connected(id, address, ctx, out);
            }
            Phase::Connecting { address, until } if ctx.now >= until => {
                self.on_timed_out(id, address, ctx, out);
            }
            Phase::Connecting { until, .. } => {
                let wait = until.since(ctx.now).min(CONNECT_POLL);
                self.arm_timer(id, wait, ctx);
            }
            // These phases wait for no timer.
            Phase::Resolving | Phase::Established { .. } => {}
        }
    }

    /// Marks the connection as established, and sends the messages that were queued for it.
    fn on_connected(
        &mut self,
        id: ConnectionId,
        address: String,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        let (store, target) = (self.store, id.target);
        let connection = self.connection(id);
        connection.phase = Phase::Established { address: address.clone() };
        // A new serial invalidates the timers of the connect.
        connection.serial = ctx.queue.next_serial();
        let cause = connection.cause;
        for envelope in connection.queue.drain(..) {
            transmit(store, envelope, ctx, out);
        }
        ctx.emit(EventKind::Connected { store, target, address }, cause);
    }

    /// A connect has timed out: drops the queue, reports the store as unreachable, and retries.
    fn on_timed_out(
        &mut self,
        id: ConnectionId,
        address: String,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        let (store, target) = (self.store, id.target);
        self.drop_queue(id, FailureType::Unreachable, ctx, out);
        let process = ctx.events.latest(EventSubject::Process(target));
        let causes: Vec<EventId> = process.into_iter().chain(self.connections[&id].cause).collect();
        let cause = ctx.emit(EventKind::ConnectTimedOut { store, target, address }, causes);
        out.push(ClientEvent::StoreUnreachable { target, cause });
        self.next_pass(id, ctx);
    }

    /// Handles the loss of an established connection: reports the store as unreachable, and starts
    /// the task's loop over, which resolves the address again.
    pub(crate) fn on_connection_lost(
        &mut self,
        timer: ConnectionTimer,
        ctx: &mut Context,
        out: &mut Vec<ClientEvent>,
    ) {
        if !self.is_current(timer) {
            return;
        }
        let (store, target) = (self.store, timer.target);
        let Phase::Established { address } = self.connections[&timer.id()].phase.clone() else {
            return;
        };
        self.metrics.count_failures(FailureType::Unreachable, target, 1);
        let process = ctx.events.latest(EventSubject::Process(target));
        let cause = ctx.emit(EventKind::ConnectionAborted { store, target, address }, process);
        out.push(ClientEvent::StoreUnreachable { target, cause });
        self.next_pass(timer.id(), ctx);
    }

    /// The snapshot worker could not deliver a snapshot.
    pub(crate) fn on_snapshot_failed(&mut self, target: StoreId) {
        self.metrics.count_failures(FailureType::Snapshot, target, 1);
    }

    /// The timers of the established connections to `target`, for scheduling their loss.
    pub(crate) fn established(&self, target: StoreId) -> Vec<ConnectionTimer> {
        let is_up = |connection: &Connection| matches!(connection.phase, Phase::Established { .. });
        self.connections
            .iter()
            .filter(|(id, connection)| id.target == target && is_up(connection))
            .map(|(id, connection)| self.timer(*id, connection.serial))
            .collect()
    }

    /// Whether the task still exists, and still waits for this timer.
    fn is_current(&self, timer: ConnectionTimer) -> bool {
        self.connections
            .get(&timer.id())
            .is_some_and(|connection| connection.serial == timer.serial)
    }

    fn timer(&self, id: ConnectionId, serial: u64) -> ConnectionTimer {
        ConnectionTimer { store: self.store, target: id.target, conn: id.conn, serial }
    }

    fn arm_timer(&mut self, id: ConnectionId, ms: u64, ctx: &mut Context) {
        let serial = ctx.queue.next_serial();
        self.connection(id).serial = serial;
        ctx.schedule(ms, Scheduled::ConnectionDue(self.timer(id, serial)));
    }
}

/// Records what `store` does about a `target` that PD does not know. `proposed` is the choice of
/// [`NotFound::Refresh`].
pub(crate) fn record_unknown_store(
    store: StoreId,
    target: StoreId,
    proposed: Choice,
    ctx: &mut Context,
) {
    ctx.record_decision(store, DecisionSubject::Store(target), |not_found| match not_found {
        NotFound::Retry | NotFound::RetryAndWarn => Choice::RetriedUnknownStore,
        NotFound::Blacklist => Choice::BlacklistedUnknownStore,
        NotFound::Refresh => proposed,
    });
}

/// Records the loss of a message, and returns the report for its peer.
fn undelivered(envelope: &Envelope, reason: DropReason, ctx: &mut Context) -> ClientEvent {
    ctx.record_loss(envelope.recorded_as, reason);
    let snapshot = matches!(envelope.body, MessageBody::Snapshot(..));
    ClientEvent::Undelivered { region: envelope.region, to: envelope.to.id, snapshot }
}

/// Hands a message to the network. A snapshot travels outside the stream, for a time that depends
/// on its size; all else keeps its order. TiKV: `raft_client.rs:{fill_msg, send_snapshot_sock}`.
fn transmit(
    store: StoreId,
    mut envelope: Box<Envelope>,
    ctx: &mut Context,
    out: &mut Vec<ClientEvent>,
) {
    let target = envelope.to.store;
    // A cut link swallows the message, and the sender does not notice.
    if !ctx.network.is_open(store, target) {
        return ctx.record_loss(envelope.recorded_as, DropReason::LinkCut);
    }
    // An injected fault that drops the message is reported to the sending peer.
    let delivery = ctx.network.draw_delivery(&envelope, &mut ctx.prng);
    if delivery.is_dropped {
        return out.push(undelivered(&envelope, DropReason::InjectedFault, ctx));
    }

    let incarnation = ctx.network.incarnation(store);
    // A delayed message still waits at its sender, and is lost if this process ends meanwhile.
    if ctx.network.is_delayed(store, target) {
        envelope.sender_incarnation = Some(incarnation);
    }

    let arrival = if let MessageBody::Snapshot(_, _, size_mib) = &envelope.body {
        let latency = ctx.network.latency(store, target);
        let arrival = ctx.now.after(latency + size_mib * SNAPSHOT_MS_PER_MIB);
        // The sender learns the result one latency after the snapshot has arrived.
        let sent = Scheduled::SnapshotSent {
            incarnation: Incarnation { store, incarnation },
            region: envelope.region,
            to: envelope.to,
        };
        ctx.queue.push(arrival.after(latency), sent);
        arrival
    } else {
        ctx.network.next_arrival(store, target, ctx.now)
    };

    // Injected message faults may delay the message further, or deliver it twice.
    let arrival = arrival.after(delivery.reorder_delay_ms);
    ctx.traffic.record_raft_message(ctx.now, arrival, &envelope);
    if delivery.is_duplicated {
        let mut copy = envelope.clone();
        copy.recorded_as = ctx.recorder.duplicate(envelope.recorded_as);
        ctx.queue.push(arrival, Scheduled::Raft(copy));
    }
    ctx.queue.push(arrival, Scheduled::Raft(envelope));
}
