//! Builds the replica matrix: a column for each store, a row for each Region, and a cell for each
//! peer. Rows are cached, and rebuilt only when a digest of their inputs changes.

use sim::sorted::{Order, SortedMap, SortedSet};
use std::rc::Rc;

use sim::disk::DiskSpace;
use sim::fault::Fault;
use sim::pd::region_tree::RegionInfo;
use sim::raft_client::Connection;
use sim::raftstore::{PeerFsm, Store};
use sim::region::{Key, Peer, PeerRole, Region};
use sim::{Cluster, DeadReason, RegionId, StoreId, TableId};

use super::{EventCounts, LookupCounts, kept, kept_one, opening};
use crate::state::cluster_view::{
    AskState, Cell, Condition, Disk, FailedResolves, Lane, Matrix, PdBelief, Process, RegionRow,
    Shape, Standing, TableRow,
};
use crate::state::links::FaultyLink;
use crate::state::marks::{State, States, StoreMark};

/// The current matrix, which shares its unchanged parts with `previous`.
pub(super) fn matrix(
    cluster: &Cluster,
    tables: &[TableRow],
    counts: &EventCounts,
    cache: &mut Cache,
    previous: Option<&Rc<Matrix>>,
) -> Rc<Matrix> {
    let stores = kept(previous.map(|matrix| &matrix.lanes), &lanes(cluster));
    let rows = cache.rows(cluster, tables, &stores);
    let failed_lookups = kept(previous.map(|matrix| &matrix.arcs), &arcs(cluster, counts));
    let faulty_links =
        kept(previous.map(|matrix| &matrix.links), &FaultyLink::all(&cluster.faults()));

    let used_percent = |store: &Lane| cluster.disk(store.store).map_or(0, DiskSpace::used_percent);
    let disk_percent: Vec<u64> = stores.iter().map(used_percent).collect();
    let disk_percent = kept(previous.map(|matrix| &matrix.disk_percent), &disk_percent);

    // `diagnose` updates the outages afterwards, if anything has changed.
    let outages = previous.map_or_else(Rc::default, |matrix| matrix.outages.clone());
    let max_replicas = cluster.pd().max_replicas();
    let matrix = Matrix {
        disk_percent,
        lanes: stores,
        rows,
        arcs: failed_lookups,
        links: faulty_links,
        outages,
        max_replicas,
    };
    kept_one(previous, matrix)
}

/// The stores, grouped by zone in the order of each zone's first store. TiKV precedes TiFlash.
fn lanes(cluster: &Cluster) -> Vec<Lane> {
    let faults = cluster.faults();
    let mut stores: Vec<Lane> =
        cluster.stores().map(|store| lane(cluster, store, &faults)).collect();

    let mut zones: Vec<String> = Vec::new();
    for store in &stores {
        if !zones.contains(&store.zone) {
            zones.push(store.zone.clone());
        }
    }
    stores.order_by_key(|store| {
        let zone_index = zones.iter().position(|zone| *zone == store.zone);
        (zone_index, store.engine, store.store)
    });
    stores
}

fn lane(cluster: &Cluster, store: &Store, faults: &[Fault]) -> Lane {
    let pd_status = match cluster.pd().stores().get(&store.id()) {
        Some(record) => Standing::Known(record.status(cluster.now())),
        None => Standing::Unknown,
    };
    let mut store_faults = StoreMark::of(store.id(), faults);
    if store.waits_for_pd() {
        store_faults.insert(0, StoreMark::WaitsForPd);
    }

    Lane {
        space: cluster.space(store),
        has_other_files: faults
            .iter()
            .any(|fault| matches!(fault, Fault::FilledDisk(id, ..) if *id == store.id())),
        store: store.id(),
        engine: store.meta().engine,
        zone: cluster.store_meta(store).label("zone").to_owned(),
        address: store.meta().address.clone(),
        process: if store.is_running() { Process::Running } else { Process::Stopped },
        has_lost_disk: store.has_lost_disk(),
        standing: pd_status,
        marks: store_faults.into(),
    }
}

/// The counted failures of each pair of stores, with the current state of the retries.
fn arcs(cluster: &Cluster, counts: &EventCounts) -> Vec<FailedResolves> {
    counts
        .failures
        .iter()
        .map(|(&(from, to), &LookupCounts { count, logged, errors, warnings })| {
            let state = match cluster.store(from) {
                Some(store) if store.client().blacklist().any(|id| id == to) => {
                    AskState::Blacklisted
                }
                Some(store) if is_asking(store, to) => AskState::Asking,
                Some(_) | None => AskState::Over,
            };
            FailedResolves { from, to, count, logged, errors, warnings, state }
        })
        .collect()
}

fn is_asking(store: &Store, to: StoreId) -> bool {
    store.client().connections_to(to).any(Connection::is_resolve_loop)
}

/// The inputs for building the rows of one view.
struct Frame<'a> {
    cluster: &'a Cluster,
    lanes: &'a [Lane],
    /// In the order of `store_views`.
    stores: Vec<&'a Store>,
    /// The index and the name of each table.
    names: &'a SortedMap<TableId, (usize, Rc<str>)>,
    short: SortedSet<RegionId>,
    is_settled: bool,
}

/// The rows of the previous view, each with a digest of its inputs. A row is rebuilt only if its
/// digest changes, so the work depends on the changed Regions and not on all ten thousand.
#[derive(Clone, Debug, Default)]
pub(super) struct Cache {
    shared: Option<Shared>,
    rows: SortedMap<RegionId, Kept>,
    sorted: Option<Rc<[Rc<RegionRow>]>>,
}

/// The inputs that all rows depend on. If they change, every row is rebuilt.
#[derive(Clone, Debug, PartialEq)]
struct Shared {
    lanes: Rc<[Lane]>,
    names: SortedMap<TableId, (usize, Rc<str>)>,
    is_settled: bool,
}

#[derive(Clone, Debug)]
struct Kept {
    /// The digest of the row's inputs; 0 forces a rebuild.
    digest: u64,
    /// The Region's start key, for sorting.
    start: Key,
    row: Rc<RegionRow>,
}

impl Cache {
    /// Updates the cache, and returns the rows in display order.
    fn rows(
        &mut self,
        cluster: &Cluster,
        tables: &[TableRow],
        stores: &Rc<[Lane]>,
    ) -> Rc<[Rc<RegionRow>]> {
        // A change of the stores or tables invalidates every row.
        let shared = shared(cluster, tables, stores);
        if self.shared.as_ref() != Some(&shared) {
            self.rows.values_mut().for_each(|cached| cached.digest = 0);
            self.sorted = None;
        }

        let surveys = survey(cluster);
        let lacking_tiflash =
            cluster.tidb().tables().flat_map(|table| table.missing.iter().copied());
        let mut builder = Frame {
            cluster,
            lanes: stores,
            stores: stores.iter().filter_map(|store| cluster.store(store.store)).collect(),
            names: &shared.names,
            short: SortedSet::new(),
            is_settled: shared.is_settled,
        };
        builder.short.extend(lacking_tiflash);

        // Drop the Regions that no longer exist, and rebuild those that changed.
        let old_count = self.rows.len();
        self.rows.retain(|region, _| surveys.contains_key(region));
        let mut has_changed = self.rows.len() != old_count || self.sorted.is_none();
        for (region, survey) in &surveys {
            has_changed |= self.refresh(*region, survey, &builder);
        }

        let sorted = match &self.sorted {
            Some(sorted) if !has_changed => sorted.clone(),
            Some(_) | None => self.sort(),
        };
        self.shared = Some(shared);
        self.sorted = Some(sorted.clone());
        sorted
    }

    /// Rebuilds a row if its inputs have changed. Returns whether they have.
    fn refresh(&mut self, region: RegionId, survey: &Known<'_>, builder: &Frame<'_>) -> bool {
        let digest = builder.digest(region, survey);
        let old = self.rows.get(&region);
        if old.is_some_and(|cached| cached.digest == digest) {
            return false;
        }

        let mut row = builder.row(region, survey);
        row.part = old.map_or(0, |cached| cached.row.part);
        let start = survey.newest.start.clone();
        let row = kept_one(old.map(|cached| &cached.row), row);
        self.rows.insert(region, Kept { digest, start, row });
        true
    }

    /// Sorts the rows by table and then by key, and numbers the rows of each table.
    fn sort(&mut self) -> Rc<[Rc<RegionRow>]> {
        let mut order: Vec<&mut Kept> = self.rows.values_mut().collect();
        order.order_by(|a, b| {
            (a.row.hue, &a.start, a.row.region).cmp(&(b.row.hue, &b.start, b.row.region))
        });

        let mut previous: Option<Rc<RegionRow>> = None;
        for cached in &mut order {
            let index_in_table = match previous {
                Some(previous) if previous.table_id == cached.row.table_id => previous.part + 1,
                Some(_) | None => 0,
            };
            // `make_mut` copies a row that an earlier view shares, so avoid it where possible.
            if cached.row.part != index_in_table {
                Rc::make_mut(&mut cached.row).part = index_in_table;
            }
            previous = Some(cached.row.clone());
        }

        let rows: Vec<Rc<RegionRow>> = order.into_iter().map(|cached| cached.row.clone()).collect();
        match &self.sorted {
            Some(old) if is_same(old, &rows) => old.clone(),
            Some(_) | None => rows.into(),
        }
    }
}

fn is_same(a: &[Rc<RegionRow>], b: &[Rc<RegionRow>]) -> bool {
    a.len() == b.len() && a.iter().zip(b).all(|(a, b)| Rc::ptr_eq(a, b))
}

fn shared(cluster: &Cluster, tables: &[TableRow], lanes: &Rc<[Lane]>) -> Shared {
    let mut names = SortedMap::new();
    // Not `collect`, which would add a sort to the wasm download.
    let tables = tables.iter().enumerate();
    names.extend(tables.map(|(index, table)| (table.id, (index, table.name.clone()))));
    Shared { lanes: lanes.clone(), names, is_settled: opening::is_settled(cluster) }
}

/// The state of one Region according to its running peers, or to PD if none of them runs.
struct Known<'a> {
    leader: Option<&'a PeerFsm>,
    /// The leader's configuration; without a leader, the one with the newest epoch.
    newest: &'a Region,
    merging_into: Option<RegionId>,
    is_splitting: bool,
    /// A digest of the peers' states, to detect changes.
    digest: u64,
}

/// Collects the state of every Region, in one pass over the running peers.
fn survey(cluster: &Cluster) -> SortedMap<RegionId, Known<'_>> {
    let mut surveys: SortedMap<RegionId, Known<'_>> = SortedMap::new();
    for peer in cluster.stores().flat_map(Store::peers) {
        let survey = surveys.entry(peer.region_id()).or_insert_with(|| Known::of(peer.region()));
        survey.hear(peer);
    }

    // Only PD knows a Region whose stores have all stopped.
    let is_stopped =
        |peer: &Peer| cluster.store(peer.store).is_some_and(|store| !store.is_running());
    for info in cluster.pd().regions().filter(|info| info.region.peers.iter().all(is_stopped)) {
        surveys.entry(info.region.id).or_insert_with(|| Known::of(&info.region));
    }

    // Rows show tombstones, so a new tombstone must change the digest.
    for store in cluster.stores() {
        for (region, peer) in store.tombstones() {
            if let Some(survey) = surveys.get_mut(&region) {
                fold(&mut survey.digest, [store.id().0, peer.0]);
            }
        }
    }

    for survey in surveys.values_mut() {
        survey.leader = survey.leader.or_else(|| opening::first_leader(cluster, survey.newest));
        // Use the leader's configuration, even if another peer has applied a newer one first.
        if let Some(leader) = survey.leader {
            survey.newest = leader.region();
        }
    }
    surveys
}

impl<'a> Known<'a> {
    fn of(region: &'a Region) -> Known<'a> {
        Known {
            leader: None,
            newest: region,
            merging_into: None,
            is_splitting: false,
            digest: FOLD_BASIS,
        }
    }

    /// Adds one running peer. The leader with the highest term and the newest epoch win.
    fn hear(&mut self, peer: &'a PeerFsm) {
        let is_leader = peer.is_leader();
        if is_leader && self.leader.is_none_or(|leader| peer.term() >= leader.term()) {
            self.leader = Some(peer);
            self.is_splitting = peer.is_splitting();
        }
        let region: &Region = peer.region();
        if region.epoch >= self.newest.epoch {
            self.newest = region;
        }
        self.merging_into = self.merging_into.or(peer.merging_into());

        // The digest covers everything about the peer that its row shows.
        let flags = u64::from(is_leader)
            | u64::from(is_leader && peer.is_splitting()) << 1
            | u64::from(peer.force_leader().is_some()) << 2
            | u64::from(peer.is_initialized()) << 3;
        let term = if is_leader { peer.term() } else { 0 };
        let merge_target = peer.merging_into().map_or(0, |region| region.0);
        let epoch = region.epoch;
        fold(&mut self.digest, [peer.store().0, peer.id().0]);
        fold(&mut self.digest, [flags, term, merge_target, epoch.conf_ver, epoch.version]);
    }
}

/// The constants of the FNV-1a hash, which is applied to numbers here instead of bytes.
const FOLD_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
const FOLD_PRIME: u64 = 0x0100_0000_01b3;

fn fold(digest: &mut u64, numbers: impl IntoIterator<Item = u64>) {
    for number in numbers {
        // Rotate, because FNV's multiplication never carries upper bits into lower ones.
        *digest = (*digest ^ number).wrapping_mul(FOLD_PRIME).rotate_left(29);
    }
}

impl Frame<'_> {
    /// A digest of all inputs of a Region's row. It is never 0, which marks an invalid cache entry.
    fn digest(&self, region: RegionId, survey: &Known<'_>) -> u64 {
        let mut digest = survey.digest;
        fold(&mut digest, [u64::from(self.short.contains(&region))]);
        if let Some(info) = self.cluster.pd().region(region) {
            let epoch = info.region.epoch;
            let leader = info.leader.map_or(0, |peer| peer.store.0);
            fold(&mut digest, [leader, epoch.conf_ver, epoch.version]);
            fold(&mut digest, info.down_peers.iter().map(|(peer, _)| peer.id.0));
            // Separates the down peers from the pending peers.
            fold(&mut digest, [u64::MAX]);
            fold(&mut digest, info.pending_peers.iter().map(|peer| peer.id.0));
        }
        digest | 1
    }

    /// Builds a Region's row. `sort_rows` sets its `index_in_table` later.
    fn row(&self, region: RegionId, survey: &Known<'_>) -> RegionRow {
        let in_pd = self.cluster.pd().region(region);
        let newest = survey.newest;
        let table_id = newest.start.table();
        // Regions outside the known tables sort last.
        let (table_index, table) = match table_id.and_then(|id| self.names.get(&id)) {
            Some((index, name)) => (*index, Some(name.clone())),
            None => (self.names.len(), None),
        };
        let cells: Vec<Cell> =
            (0..self.lanes.len()).map(|index| self.cell(index, survey, in_pd)).collect();

        let mut row = RegionRow {
            region,
            table_id: if table.is_some() { table_id } else { None },
            table,
            hue: table_index,
            part: 0,
            is_index: newest.has_only_indexes(),
            epoch: newest.epoch,
            term: survey.leader.map(PeerFsm::term),
            leader: survey.leader.map(PeerFsm::store),
            pd_leader: in_pd.and_then(|info| info.leader).map(|peer| peer.store),
            dead: cells.iter().filter(|cell| cell.condition.is_dead()).count(),
            occupied: (0..cells.len()).filter(|index| cells[*index] != Cell::default()).collect(),
            cells: cells.into(),
            short: self.short.contains(&region),
            merging_into: survey.merging_into,
            states: States::default(),
        };
        row.states = states(&row, survey, self.is_settled);
        row
    }

    /// The Region's cell on one store. `info` is the Region in PD's cache.
    fn cell(&self, store_index: usize, survey: &Known<'_>, info: Option<&RegionInfo>) -> Cell {
        let store = self.stores[store_index];
        let newest = survey.newest;
        let member = newest.peer_on(store.id());
        let in_pd = info.and_then(|info| pd_belief(info, store.id(), self.is_settled));
        let disk = disk(store, newest.id);

        let local_leader = survey.leader.filter(|peer| peer.store() == store.id());
        let role = match (member, disk) {
            (Some(peer), _) => match local_leader {
                Some(leader) if leader.force_leader().is_some() => Shape::ForceLeader,
                Some(_) => Shape::Leader,
                None => member_shape(peer.role),
            },
            (None, Disk::Peer(_) | Disk::Uninitialised(_)) => Shape::Stray,
            (None, Disk::Tombstone(_)) => Shape::Tombstone,
            (None, Disk::Nothing | Disk::Unread) => Shape::Empty,
        };
        let condition = match member {
            Some(peer) => condition(self.cluster.dead_reason(newest.id, peer), peer, disk, in_pd),
            None => Condition::Well,
        };
        Cell { member, pd: in_pd, disk, shape: role, condition }
    }
}

/// The peer that PD lists on `store`. During startup all followers are pending, which is hidden.
fn pd_belief(info: &RegionInfo, store: StoreId, is_startup_over: bool) -> Option<PdBelief> {
    let peer = info.region.peer_on(store)?;
    Some(PdBelief {
        id: peer.id,
        role: peer.role,
        down: info.down_peers.iter().any(|(down, _)| down.id == peer.id),
        pending: is_startup_over && info.pending_peers.iter().any(|pending| pending.id == peer.id),
    })
}

fn states(row: &RegionRow, survey: &Known<'_>, is_startup_over: bool) -> States {
    let any_cell = |predicate: fn(&Cell) -> bool| row.cells.iter().any(predicate);
    let has_role = |cell: &Cell, roles: &[PeerRole]| {
        cell.member.is_some_and(|peer| roles.contains(&peer.role))
    };
    let joint = [PeerRole::IncomingVoter, PeerRole::DemotingVoter];
    let has_other_leader_in_pd =
        row.leader.zip(row.pd_leader).is_some_and(|(leader, pd_leader)| leader != pd_leader);

    States::default()
        .with(State::Leaderless, is_startup_over && row.leader.is_none())
        .with(State::Dead, 0 < row.dead)
        .with(State::Short, row.short)
        .with(State::Down, any_cell(|cell| cell.condition == Condition::Down))
        .with(State::Pending, any_cell(|cell| cell.condition == Condition::Pending))
        .with(State::Misbelieved, any_cell(Cell::is_misbelieved) || has_other_leader_in_pd)
        .with(State::Merging, row.merging_into.is_some())
        .with(State::Splitting, survey.is_splitting)
        .with(State::Joint, row.cells.iter().any(|cell| has_role(cell, &joint)))
        .with(State::Learner, row.cells.iter().any(|cell| has_role(cell, &[PeerRole::Learner])))
}

fn member_shape(role: PeerRole) -> Shape {
    match role {
        PeerRole::Voter => Shape::Voter,
        PeerRole::Learner => Shape::Learner,
        PeerRole::IncomingVoter => Shape::Incoming,
        PeerRole::DemotingVoter => Shape::Demoting,
    }
}

fn disk(store: &Store, region: RegionId) -> Disk {
    if let Some(peer) = store.peer(region) {
        return if peer.is_initialized() {
            Disk::Peer(peer.id())
        } else {
            Disk::Uninitialised(peer.id())
        };
    }
    if !store.is_running() && store.has_peer_on_disk(region) {
        return Disk::Unread;
    }
    match store.tombstone_of(region) {
        Some(id) => Disk::Tombstone(id),
        None => Disk::Nothing,
    }
}

/// The worst condition that applies to a member. `dead` says why it will never answer, if so.
fn condition(
    dead: Option<DeadReason>,
    peer: Peer,
    disk: Disk,
    in_pd: Option<PdBelief>,
) -> Condition {
    let reported = in_pd.filter(|reported| reported.id == peer.id);
    match dead {
        Some(DeadReason::StoreStopped) => Condition::OnStoppedStore,
        Some(DeadReason::StoreTombstone) => Condition::OnTombstone,
        Some(DeadReason::StoreErased) => Condition::OnErasedStore,
        Some(DeadReason::NoPeerOnStore) => Condition::Missing,
        None if matches!(disk, Disk::Uninitialised(_)) => Condition::Uninitialised,
        None if reported.is_some_and(|reported| reported.down) => Condition::Down,
        None if reported.is_some_and(|reported| reported.pending) => Condition::Pending,
        None => Condition::Well,
    }
}
