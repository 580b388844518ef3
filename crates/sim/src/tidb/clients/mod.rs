//! Simulated clients: TiDB's reads and writes of tables at a steady rate, and queries that only
//! TiFlash may answer. Each Region of a table is a *target*, whose requests all go to one key: its
//! start key when the rate was set. Start reading at `Clients::handle_request_due`.
//!
//! Each attempt first needs a timestamp from PD. TiDB reaches PD whenever PD has a leader.
//!
//! Requests are routed as in TiDB's client (client-go: `region_cache.go`), by a *route*: the cached
//! Region and leader, loaded from PD. A response that names another leader is followed at once. Any
//! other error corrects the route, and makes the client back off before it retries. Each Region
//! gets one request after the other, at the set rate or as slowly as responses come. Clients reach
//! every store without delay, whatever faults the network between the stores has.

mod backoff;
pub(crate) mod tiflash;

use crate::base::sorted::{SortedMap, SortedSet};
use std::collections::BTreeMap;
use std::sync::Arc;

use crate::proto::request::{REQUEST_TIMEOUT_MS, RequestError};
pub use crate::proto::request::{ReadFrom, RequestKind, RequestOutcome, SqlError};
use backoff::{Backoff, BackoffCause};

use crate::base::ids::{MINUTE, Millis, RegionId, StoreId, TableId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::pd::Pd;
use crate::runtime::context::Context;
use crate::runtime::event_queue::Scheduled;
use crate::runtime::meters::{Counter, DurationMetric};
use crate::tikv::raftstore::Store;

/// How many times in a row a client follows NotLeader responses before it backs off.
const MAX_REDIRECTS: usize = 3;

#[derive(Debug, Default)]
pub struct Clients {
    /// Requests per minute and Region.
    rates: SortedMap<(RequestKind, TableId), u64>,
    /// TiFlash queries per minute.
    query_rates: SortedMap<TableId, u64>,
    targets: SortedMap<RegionId, ClientRegion>,
    /// The targets whose next request is in the event queue.
    scheduled_requests: SortedSet<(RequestKind, RegionId)>,
    scheduled_queries: SortedSet<TableId>,
}

/// The clients' state for one Region: the key that they request, and the route to it.
#[derive(Debug)]
struct ClientRegion {
    table: TableId,
    key: Key,
    route: Option<Route>,
    /// The Region that last accepted a write for the key. A recovery can replace the first one.
    written_region: RegionId,
    /// The backoffs of the current write and read, indexed by [`RequestKind`].
    backoffs: [Backoff; 2],
    timestamp_backoffs: [Backoff; 2],
    /// When the current write and read were first attempted.
    began: [Option<Millis>; 2],
}

/// A region as a client's cache has it.
#[derive(Debug)]
struct Route {
    region: RegionId,
    /// The version of its epoch; a client's request does not depend on the members.
    version: u64,
    voters: Vec<Peer>,
    /// The index of the voter that is assumed to be the leader.
    leader: usize,
}

impl Clients {
    /// Requests per minute and Region, by kind and table.
    pub fn rates(&self) -> impl Iterator<Item = (RequestKind, TableId, u64)> {
        self.rates.iter().map(|((kind, table), rate)| (*kind, *table, *rate))
    }

    /// The Regions that clients write to. One may be listed twice.
    pub(crate) fn written_regions(&self) -> impl Iterator<Item = RegionId> {
        let targets = self.targets.values();
        targets
            .filter(|target| self.rates.contains_key(&(RequestKind::Write, target.table)))
            .map(|target| target.written_region)
    }

    /// The Regions whose writes cannot be sent: clients have no route to them, and PD has none to
    /// give.
    pub(crate) fn regions_without_route(&self, pd: &Pd) -> impl Iterator<Item = RegionId> {
        let unroutable = self.targets.iter().filter(|(_, target)| {
            self.rates.contains_key(&(RequestKind::Write, target.table))
                && target.route.is_none()
                && pd.is_serving()
                && locate_key(&target.key, pd).is_none()
        });
        unroutable.map(|(region, _)| *region)
    }

    /// Sets the rate of reads or writes on each Region of a table; 0 stops them. `regions` are all
    /// Regions of the cluster, by ascending ID.
    pub(crate) fn set_rate(
        &mut self,
        kind: RequestKind,
        table: TableId,
        per_minute: u64,
        regions: &[Arc<Region>],
        ctx: &mut Context,
    ) {
        if per_minute == 0 {
            self.rates.remove(&(kind, table));
            return;
        }
        self.rates.insert((kind, table), per_minute);

        let table_regions = regions.iter().filter(|region| region.start.table() == Some(table));
        let mut targets: Vec<(RegionId, Key)> =
            table_regions.map(|region| (region.id, region.start.clone())).collect();
        // A table without a Region of its own lies in one that begins earlier. Send the requests to
        // the table's first row there, unless that Region is already a target for another table.
        if targets.is_empty() {
            let first_row = Key::record_prefix(table);
            let holder = regions.iter().find(|region| {
                region.contains(&first_row) && !self.targets.contains_key(&region.id)
            });
            if let Some(region) = holder {
                targets.push((region.id, first_row));
            }
        }

        for (region, key) in targets {
            self.targets.insert(region, ClientRegion::new(region, table, key));
            // A request that is already in the queue picks up the new rate when it is due.
            if self.scheduled_requests.insert((kind, region)) {
                // A random phase spreads the Regions' requests over the interval.
                let phase = ctx.prng.between(0, interval_ms(per_minute) - 1);
                ctx.schedule(phase, Scheduled::Request(kind, region));
            }
        }
    }

    /// Gives a Region that was split off the same requests as the rest of its table.
    pub(crate) fn add_region(&mut self, region: &Region, ctx: &mut Context) {
        let Some(table) = region.start.table() else { return };
        // The new Region has taken the first keys of its parent. If the parent's requests went to
        // the very first key, move those requests to the parent's new start.
        for target in self.targets.values_mut().filter(|target| target.key == region.start) {
            target.key = region.end.clone();
        }
        for kind in RequestKind::ALL {
            let Some(rate) = self.rates.get(&(kind, table)) else { continue };
            let target = ClientRegion::new(region.id, table, region.start.clone());
            self.targets.insert(region.id, target);
            if self.scheduled_requests.insert((kind, region.id)) {
                ctx.schedule(interval_ms(*rate), Scheduled::Request(kind, region.id));
            }
        }
    }

    /// Stops the requests for a Region that was merged into another.
    pub(crate) fn remove_region(&mut self, region: RegionId) {
        self.targets.remove(&region);
    }

    /// Stops all requests and queries for a dropped table.
    pub(crate) fn drop_table(&mut self, table: TableId) {
        self.rates.retain(|(_, rate_table), _| *rate_table != table);
        self.query_rates.remove(&table);
        self.targets.retain(|_, target| target.table != table);
    }

    /// Sets the rate of TiFlash queries on a table; 0 stops them.
    pub(crate) fn set_query_rate(&mut self, table: TableId, per_minute: u64, ctx: &mut Context) {
        if per_minute == 0 {
            self.query_rates.remove(&table);
            return;
        }
        self.query_rates.insert(table, per_minute);
        if self.scheduled_queries.insert(table) {
            let phase = ctx.prng.between(0, interval_ms(per_minute) - 1);
            ctx.schedule(phase, Scheduled::Query(table));
        }
    }

    /// Schedules a table's next query when one is due. Returns false instead if its queries have
    /// been turned off.
    pub(crate) fn schedule_next_query(&mut self, table: TableId, ctx: &mut Context) -> bool {
        let Some(rate) = self.query_rates.get(&table) else {
            self.scheduled_queries.remove(&table);
            return false;
        };
        ctx.schedule(interval_ms(*rate), Scheduled::Query(table));
        true
    }

    /// Attempts the request that is due for a Region, and schedules its retry or the next request.
    pub(crate) fn handle_request_due(
        &mut self,
        kind: RequestKind,
        region: RegionId,
        pd: &Pd,
        stores: &mut SortedMap<StoreId, Store>,
        ctx: &mut Context,
    ) {
        // The requests end once the Region is merged away, or the table's rate is set to 0.
        let Some(target) = self.targets.get_mut(&region) else {
            self.scheduled_requests.remove(&(kind, region));
            return;
        };
        let Some(&rate) = self.rates.get(&(kind, target.table)) else {
            self.scheduled_requests.remove(&(kind, region));
            return;
        };

        let retry_ms = target.try_request(kind, region, pd, stores, ctx);
        // Without a retry the request is over, and the next one measures its own duration.
        if retry_ms.is_none() {
            target.began[kind as usize] = None;
        }
        ctx.schedule(retry_ms.unwrap_or(interval_ms(rate)), Scheduled::Request(kind, region));
    }

    /// Passes the rates, routes and backoffs to `fold`, for the run's fingerprint. Recorded runs
    /// depend on the packing: `u64::MAX` tags a query rate, and unused timestamp backoffs are left
    /// out.
    pub(crate) fn digest(&self, fold: &mut impl FnMut(u64)) {
        for ((kind, table), rate) in &self.rates {
            [table.0, *rate << 1 | *kind as u64].into_iter().for_each(&mut *fold);
        }
        for (table, rate) in &self.query_rates {
            [u64::MAX, table.0, *rate].into_iter().for_each(&mut *fold);
        }
        for (region, target) in &self.targets {
            let pack_route =
                |route: &Route| route.region.0 << 20 ^ route.version << 8 ^ route.leader as u64;
            [region.0, target.route.as_ref().map_or(0, pack_route)]
                .into_iter()
                .for_each(&mut *fold);
            target.backoffs.iter().for_each(|backoff| fold(backoff.digest()));
            let waits = target.timestamp_backoffs.iter().map(Backoff::digest);
            waits.filter(|waits| *waits > 0).for_each(&mut *fold);
        }
    }
}

/// The time between two requests at a rate, at least a millisecond.
fn interval_ms(per_minute: u64) -> u64 {
    (MINUTE / per_minute).max(1)
}

impl ClientRegion {
    fn new(region: RegionId, table: TableId, key: Key) -> ClientRegion {
        ClientRegion {
            table,
            key,
            route: None,
            written_region: region,
            backoffs: Default::default(),
            timestamp_backoffs: Default::default(),
            began: [None; 2],
        }
    }

    /// Attempts the request that is due. Returns the milliseconds until its retry; `None` if a
    /// leader has accepted it, or the client has given up.
    fn try_request(
        &mut self,
        kind: RequestKind,
        region: RegionId,
        pd: &Pd,
        stores: &mut SortedMap<StoreId, Store>,
        ctx: &mut Context,
    ) -> Option<u64> {
        let began = *self.began[kind as usize].get_or_insert(ctx.now);
        if kind == RequestKind::Write {
            ctx.client_stats.outages.record_attempt(self.written_region, ctx.now);
        }
        if !pd.gives_timestamps() {
            ctx.client_stats.count(region, kind, RequestOutcome::NoTimestamp);
            return self.back_off_for_timestamp(kind, ctx);
        }
        self.timestamp_backoffs[kind as usize] = Backoff::default();

        // Send the request along the cached route, and follow redirects to other leaders.
        for _ in 0..MAX_REDIRECTS {
            if self.route.is_none() {
                self.route = locate_key(&self.key, pd);
            }
            let Some(route) = &self.route else {
                ctx.client_stats.count(region, kind, RequestOutcome::RegionUnknown);
                return self.back_off(kind, BackoffCause::PdRpc, SqlError::PdServerTimeout, ctx);
            };
            let Err(error) = route.send(kind, self.table, began, stores, ctx) else {
                // The leader has accepted the request.
                if kind == RequestKind::Write && route.region != self.written_region {
                    ctx.client_stats.outages.record_answer(self.written_region, ctx.now, ctx.now);
                    self.written_region = route.region;
                }
                self.backoffs[kind as usize] = Backoff::default();
                return None;
            };
            ctx.client_stats.count(route.region, kind, error.outcome());
            ctx.meters.count_region_error(error.outcome());

            let Some(backoff_cause) = self.correct_route(error) else {
                // The response has named the leader, so try again at once.
                continue;
            };
            // A stalled store costs the client its whole timeout, a refused connection nothing.
            let timeout_ms = if error == RequestError::TimedOut { REQUEST_TIMEOUT_MS } else { 0 };
            let delay = self.back_off(kind, backoff_cause, error.to_sql_error(), ctx)?;
            return Some(timeout_ms + delay);
        }
        // Too many redirects in a row.
        self.back_off(kind, BackoffCause::RegionMiss, SqlError::RegionUnavailable, ctx)
    }

    /// Corrects the cached route after an error, or drops it so that it is loaded from PD again.
    /// Returns the cause to back off for; `None` if the client retries at once, or has no route.
    /// client-go: `region_request.go:onRegionError`.
    fn correct_route(&mut self, error: RequestError) -> Option<BackoffCause> {
        let route = self.route.as_mut()?;
        let (keeps_route, backoff_cause) = match error {
            RequestError::NotLeader(leader) => (route.switch_leader(leader), None),
            RequestError::EpochNotMatch | RequestError::RegionNotFound => {
                (false, Some(BackoffCause::RegionMiss))
            }
            RequestError::StoreNotReachable | RequestError::TimedOut => {
                (route.try_next_voter(), Some(BackoffCause::TikvRpc))
            }
            RequestError::NoLeader => {
                (route.try_next_voter(), Some(BackoffCause::RegionScheduling))
            }
            RequestError::RecoveryInProgress => (false, Some(BackoffCause::RecoveryInProgress)),
            RequestError::DiskFull => (true, Some(BackoffCause::DiskFull)),
            RequestError::Merging => (true, Some(BackoffCause::RegionScheduling)),
        };
        if !keeps_route {
            self.route = None;
        }
        backoff_cause
    }

    /// The milliseconds until the next attempt to get a timestamp from PD. `None` if the backoff
    /// budget is used up, and the statement fails.
    fn back_off_for_timestamp(&mut self, kind: RequestKind, ctx: &mut Context) -> Option<u64> {
        let delay = self.timestamp_backoffs[kind as usize].next_timestamp_delay();
        if delay.is_some() {
            ctx.meters.count(Counter::Backoff(BackoffCause::PdRpc as usize));
        } else {
            // The next statement starts with fresh budgets.
            self.timestamp_backoffs[kind as usize] = Backoff::default();
            self.backoffs[kind as usize] = Backoff::default();
            ctx.client_stats.count_error(kind, SqlError::PdServerTimeout);
            self.record_failed_statement(kind, SqlError::PdServerTimeout, ctx);
        }
        delay
    }

    /// The milliseconds until the next attempt. `None` if the backoff budget is used up, and the
    /// statement fails with `error`.
    fn back_off(
        &mut self,
        kind: RequestKind,
        cause: BackoffCause,
        error: SqlError,
        ctx: &mut Context,
    ) -> Option<u64> {
        let backoff = &mut self.backoffs[kind as usize];
        let delay = backoff.next_delay(kind, cause);
        if delay.is_some() {
            ctx.meters.count(Counter::Backoff(cause as usize));
        } else {
            // The next statement starts with a fresh budget.
            *backoff = Backoff::default();
            ctx.client_stats.count_given_up(kind, error);
            self.record_failed_statement(kind, error, ctx);
        }
        delay
    }

    /// Records the error of the statement that has just failed, and for the monitor its duration.
    fn record_failed_statement(&self, kind: RequestKind, error: SqlError, ctx: &mut Context) {
        if kind == RequestKind::Write {
            ctx.client_stats.outages.record_error(self.written_region, error);
        }
        if let Some(began) = self.began[kind as usize] {
            ctx.meters.record_duration(DurationMetric::Statement, ctx.now.since(began));
        }
    }
}

/// Asks PD for the Region that contains `key`, and builds a route to its leader. If PD knows no
/// leader, the first voter is tried. `None` if PD does not serve, or knows no voter for the key.
fn locate_key(key: &Key, pd: &Pd) -> Option<Route> {
    if !pd.is_serving() {
        return None;
    }
    let unbounded = Key::default();
    let info = pd.regions_in(key, &unbounded).next().filter(|info| info.region.contains(key))?;
    let is_voter = |peer: &Peer| peer.role != PeerRole::Learner;
    let voters: Vec<Peer> = info.region.peers.iter().copied().filter(is_voter).collect();
    if voters.is_empty() {
        return None;
    }
    let is_leader = |peer: &Peer| info.leader.is_some_and(|leader| leader.id == peer.id);
    let leader = voters.iter().position(is_leader).unwrap_or(0);
    Some(Route { region: info.region.id, version: info.region.epoch.version, voters, leader })
}

impl Route {
    /// Sends a request to the store of the assumed leader. `began` is the time of its first
    /// attempt.
    fn send(
        &self,
        kind: RequestKind,
        table: TableId,
        began: Millis,
        stores: &mut SortedMap<StoreId, Store>,
        ctx: &mut Context,
    ) -> Result<(), RequestError> {
        let id = self.voters[self.leader].store;
        let store = stores.get_mut(&id).filter(|store| store.is_running());
        let Some(store) = store else { return Err(RequestError::StoreNotReachable) };
        if ctx.machines.is_stalled(id) {
            return Err(RequestError::TimedOut);
        }
        store.serve(kind, self.region, table, self.version, began, ctx)
    }

    /// Switches to the leader that a response has named. Returns false if the route lacks that
    /// peer.
    fn switch_leader(&mut self, leader: Peer) -> bool {
        let position = self.voters.iter().position(|peer| peer.id == leader.id);
        self.leader = position.unwrap_or(0);
        position.is_some()
    }

    /// Switches to the next voter. Returns false after the last one.
    fn try_next_voter(&mut self) -> bool {
        self.leader = (self.leader + 1) % self.voters.len();
        self.leader != 0
    }
}

/// The copy of each Region with the newest epoch on any disk, by ascending ID.
pub(crate) fn newest_regions(stores: &SortedMap<StoreId, Store>) -> Vec<Arc<Region>> {
    let mut newest: BTreeMap<RegionId, Arc<Region>> = BTreeMap::new();
    for region in stores.values().flat_map(Store::local_regions) {
        let known = newest.get(&region.id);
        let is_initialized = !region.peers.is_empty();
        if is_initialized && known.is_none_or(|known| known.epoch < region.epoch) {
            newest.insert(region.id, region);
        }
    }
    newest.into_values().collect()
}
