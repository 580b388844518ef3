//! Builds the replica matrix: a column for each store, a row for each Region, and a cell for each
//! peer. Rows are cached, and rebuilt only when a digest of their inputs changes. A *survey* is a
//! Region's state as collected from its running peers. *Startup* is the time of the first
//! elections, which the view shows as already done.

use sim::sorted::{SortedMap, SortedSet, StableSort};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use sim::disk::{DiskSpace, DiskUsage};
use sim::fault::Fault;
use sim::pd::records::region_tree::RegionInfo;
use sim::pd::records::store_load::is_low_space;
use sim::raft_client::Connection;
use sim::raftstore::{PeerFsm, Store};
use sim::region::{Key, Peer, PeerRole, Region};
use sim::{Cluster, RegionId, StoreId, TableId};

use super::conditions::{condition_since_report, live_condition, recorded_condition};
use super::{EventCounts, LookupCounts, reuse_if_equal, reuse_slice_if_equal};
use crate::state::cluster_view::{
    Cell, CellRole, FailedLookups, LookupState, PeerCondition, PeerInPd, PeerOnDisk, ProcessState,
    RegionRow, ReplicaMatrix, SpaceState, StatusInPd, StoreView, TableView,
};
use crate::state::flags::StoreFault;
use crate::state::groups::Group;
use crate::state::links::FaultyLink;
use crate::state::obstacles::MessageObstacles;
use crate::state::participation::{Participation, judge_links};

/// The current matrix, which shares its unchanged parts with `previous`.
pub(super) fn build_matrix(
    cluster: &Cluster,
    tables: &[TableView],
    counts: &EventCounts,
    cache: &mut RowCache,
    previous: Option<&Rc<ReplicaMatrix>>,
) -> Rc<ReplicaMatrix> {
    let stores = reuse_slice_if_equal(previous.map(|matrix| &matrix.stores), &store_views(cluster));
    let failed_lookups = reuse_slice_if_equal(
        previous.map(|matrix| &matrix.failed_lookups),
        &failed_lookups(cluster, counts),
    );
    let faults = cluster.faults();
    let faulty_links = reuse_slice_if_equal(
        previous.map(|matrix| &matrix.faulty_links),
        &FaultyLink::from_faults(&faults),
    );
    let faults = reuse_slice_if_equal(previous.map(|matrix| &matrix.faults), &faults);
    let obstacles =
        MessageObstacles { links: faulty_links.clone(), losses: cluster.message_losses() };
    let rows = cache.rows(cluster, tables, &stores, &obstacles, counts);

    let used_percent =
        |store: &StoreView| cluster.disk(store.id).map_or(0, DiskSpace::used_percent);
    let disk_percent: Vec<u64> = stores.iter().map(used_percent).collect();
    let disk_percent =
        reuse_slice_if_equal(previous.map(|matrix| &matrix.disk_percent), &disk_percent);

    // `diagnose` updates the outages afterwards, if anything has changed.
    let outages = previous.map_or_else(Rc::default, |matrix| matrix.outages.clone());
    let max_replicas = cluster.pd().max_replicas();
    let matrix = ReplicaMatrix {
        disk_percent,
        stores,
        rows,
        failed_lookups,
        faulty_links,
        faults,
        outages,
        max_replicas,
        zone_label: cluster.places().widest_label().to_owned(),
    };
    reuse_if_equal(previous, matrix)
}

/// The stores, grouped by zone in the order of each zone's first store. TiKV precedes TiFlash.
fn store_views(cluster: &Cluster) -> Vec<StoreView> {
    let faults = cluster.faults();
    let mut stores: Vec<StoreView> =
        cluster.stores().map(|store| store_view(cluster, store, &faults)).collect();

    let mut zones: Vec<String> = Vec::new();
    for store in &stores {
        if !zones.contains(&store.zone) {
            zones.push(store.zone.clone());
        }
    }
    stores.stable_sort_by_key(|store| {
        let zone_index = zones.iter().position(|zone| *zone == store.zone);
        (zone_index, store.engine, store.id)
    });
    stores
}

/// The view of one store. `faults` are those of the whole cluster.
fn store_view(cluster: &Cluster, store: &Store, faults: &[Fault]) -> StoreView {
    let pd_status = match cluster.pd().stores().get(&store.id()) {
        Some(record) => StatusInPd::Known(record.status(cluster.now())),
        None => StatusInPd::Unknown,
    };
    let mut store_faults = StoreFault::all_on_store(store.id(), faults);
    if store.waits_for_pd() {
        // The faults are sorted with the worst first, and this is the worst.
        store_faults.insert(0, StoreFault::WaitsForPd);
    }

    let disk_space = cluster.space(store);
    let places = cluster.places();
    let meta_in_pd = cluster.store_meta(store);
    let address = &store.meta().address;
    StoreView {
        disk_space,
        is_low_space_outdated: disk_space == SpaceState::Low && has_enough_room(cluster, store),
        has_other_files: faults
            .iter()
            .any(|fault| matches!(fault, Fault::FilledDisk(id, ..) if *id == store.id())),
        id: store.id(),
        engine: store.meta().engine,
        zone: meta_in_pd.label(places.widest_label()).to_owned(),
        labels: meta_in_pd.labels.clone(),
        groups: Group::all_of_node(places, &meta_in_pd.labels, Some(address)),
        host_name: places.store_name(address).map(Rc::from),
        address: address.clone(),
        process: if store.is_running() { ProcessState::Running } else { ProcessState::Stopped },
        has_lost_disk: store.has_lost_disk(),
        has_lost_machine: store.has_lost_machine(),
        is_destroyed: cluster.tiup().has_removed(store.id()) && !store.is_running(),
        is_replaced_by_recovery: cluster.replaced_stores().any(|id| id == store.id()),
        pd_status,
        faults: store_faults.into(),
    }
}

/// Whether PD would find enough room on a store's disk if it got a heartbeat now.
fn has_enough_room(cluster: &Cluster, store: &Store) -> bool {
    let ratio = cluster.pd().config().low_space_ratio;
    // PD exempts a store with few Regions. This count rules the exemption out.
    let region_count = || u64::MAX;
    cluster.disk(store.id()).is_some_and(|disk| {
        disk.usage() == DiskUsage::Normal && !is_low_space(disk, ratio, region_count)
    })
}

/// The counted failures of each pair of stores, with the current state of the retries.
fn failed_lookups(cluster: &Cluster, counts: &EventCounts) -> Vec<FailedLookups> {
    counts
        .failed_lookups
        .iter()
        .map(|(&(from, to), &LookupCounts { count, logged, errors, warnings })| {
            let state = match cluster.store(from) {
                Some(store) if store.client().blacklist().any(|id| id == to) => {
                    LookupState::Blacklisted
                }
                Some(store) if is_in_resolve_loop(store, to) => LookupState::Retrying,
                Some(_) | None => LookupState::Ended,
            };
            FailedLookups { from, to, count, logged, errors, warnings, state }
        })
        .collect()
}

fn is_in_resolve_loop(store: &Store, to: StoreId) -> bool {
    store.client().connections_to(to).any(Connection::is_resolve_loop)
}

/// The inputs for building the rows of one view.
struct RowBuilder<'a> {
    cluster: &'a Cluster,
    store_views: &'a [StoreView],
    /// In the order of `store_views`.
    stores: Vec<&'a Store>,
    obstacles: &'a MessageObstacles,
    counts: &'a EventCounts,
    /// The index and the name of each table.
    table_names: &'a SortedMap<TableId, (usize, Rc<str>)>,
    regions_lacking_tiflash: SortedSet<RegionId>,
    is_startup_over: bool,
}

/// The rows of the previous view, each with a digest of its inputs. A row is rebuilt only if its
/// digest changes, so the work depends on the changed Regions and not on all ten thousand.
#[derive(Clone, Debug, Default)]
pub(super) struct RowCache {
    shared_inputs: Option<SharedInputs>,
    rows: SortedMap<RegionId, CachedRow>,
    sorted: Option<Rc<[Rc<RegionRow>]>>,
}

/// The inputs that all rows depend on. If they change, every row is rebuilt.
#[derive(Clone, Debug, PartialEq)]
struct SharedInputs {
    stores: Rc<[StoreView]>,
    obstacles: MessageObstacles,
    table_names: SortedMap<TableId, (usize, Rc<str>)>,
    is_startup_over: bool,
}

/// Never the digest of a row's inputs, so a cached row with this digest is rebuilt.
const INVALID_DIGEST: u64 = 0;

#[derive(Clone, Debug)]
struct CachedRow {
    /// The digest of the row's inputs, or `INVALID_DIGEST`.
    digest: u64,
    /// The Region's start key, for sorting.
    start: Key,
    row: Rc<RegionRow>,
}

impl RowCache {
    /// A Region as its row has it.
    pub(super) fn configuration(&self, region: RegionId) -> Option<&Region> {
        Some(&self.rows.get(&region)?.row.configuration)
    }

    /// Updates the cache, and returns the rows in display order.
    fn rows(
        &mut self,
        cluster: &Cluster,
        tables: &[TableView],
        stores: &Rc<[StoreView]>,
        obstacles: &MessageObstacles,
        counts: &EventCounts,
    ) -> Rc<[Rc<RegionRow>]> {
        // A change of the stores, links or tables invalidates every row.
        let shared = shared_inputs(cluster, tables, stores, obstacles);
        if self.shared_inputs.as_ref() != Some(&shared) {
            self.rows.values_mut().for_each(|cached| cached.digest = INVALID_DIGEST);
            self.sorted = None;
        }

        // Collect the current state of all Regions, and the other inputs of their rows.
        let forgotten = forgotten_regions(cluster);
        let surveys = survey_regions(cluster, &forgotten);
        let lacking_tiflash =
            cluster.tidb().tables().flat_map(|table| table.missing_regions.iter().copied());
        let mut builder = RowBuilder {
            cluster,
            store_views: stores,
            stores: stores.iter().filter_map(|store| cluster.store(store.id)).collect(),
            obstacles,
            counts,
            table_names: &shared.table_names,
            regions_lacking_tiflash: SortedSet::new(),
            is_startup_over: shared.is_startup_over,
        };
        builder.regions_lacking_tiflash.extend(lacking_tiflash);

        // Drop the Regions that no longer exist, and rebuild those that changed.
        let old_count = self.rows.len();
        self.rows.retain(|region, _| surveys.contains_key(region));
        let mut has_changed = self.rows.len() != old_count || self.sorted.is_none();
        for (region, survey) in &surveys {
            has_changed |= self.refresh_row(*region, survey, &builder);
        }

        // Sorting is needed only if a row was added, rebuilt or dropped.
        let sorted = match &self.sorted {
            Some(sorted) if !has_changed => sorted.clone(),
            Some(_) | None => self.sort_rows(),
        };
        self.shared_inputs = Some(shared);
        self.sorted = Some(sorted.clone());
        sorted
    }

    /// Rebuilds a row if its inputs have changed. Returns whether they have.
    fn refresh_row(
        &mut self,
        region: RegionId,
        survey: &RegionSurvey<'_>,
        builder: &RowBuilder<'_>,
    ) -> bool {
        let digest = builder.input_digest(region, survey);
        let old = self.rows.get(&region);
        if old.is_some_and(|cached| cached.digest == digest) {
            return false;
        }

        let mut row = builder.build_row(region, survey);
        // Keep the old position, so that an unchanged row compares equal. `sort_rows` corrects it.
        row.index_in_table = old.map_or(0, |cached| cached.row.index_in_table);
        let start = survey.newest.start.clone();
        let row = reuse_if_equal(old.map(|cached| &cached.row), row);
        self.rows.insert(region, CachedRow { digest, start, row });
        true
    }

    /// Sorts the rows by table and then by key, and numbers the rows of each table.
    fn sort_rows(&mut self) -> Rc<[Rc<RegionRow>]> {
        let mut order: Vec<&mut CachedRow> = self.rows.values_mut().collect();
        order.stable_sort_by(|a, b| {
            let key_a = (a.row.table_index, &a.start, a.row.region);
            let key_b = (b.row.table_index, &b.start, b.row.region);
            key_a.cmp(&key_b)
        });

        // Number the rows from 0 within each table.
        let mut previous: Option<Rc<RegionRow>> = None;
        for cached in &mut order {
            let index_in_table = match previous {
                Some(previous) if previous.table_id == cached.row.table_id => {
                    previous.index_in_table + 1
                }
                Some(_) | None => 0,
            };
            // `make_mut` copies a row that an earlier view shares, so avoid it where possible.
            if cached.row.index_in_table != index_in_table {
                Rc::make_mut(&mut cached.row).index_in_table = index_in_table;
            }
            previous = Some(cached.row.clone());
        }

        // If the list is the same as before, share it with the previous view.
        let rows: Vec<Rc<RegionRow>> = order.into_iter().map(|cached| cached.row.clone()).collect();
        match &self.sorted {
            Some(old) if are_same_rows(old, &rows) => old.clone(),
            Some(_) | None => rows.into(),
        }
    }
}

fn are_same_rows(a: &[Rc<RegionRow>], b: &[Rc<RegionRow>]) -> bool {
    a.len() == b.len() && a.iter().zip(b).all(|(a, b)| Rc::ptr_eq(a, b))
}

fn shared_inputs(
    cluster: &Cluster,
    tables: &[TableView],
    stores: &Rc<[StoreView]>,
    obstacles: &MessageObstacles,
) -> SharedInputs {
    let mut table_names = SortedMap::new();
    // Fill the map with `extend`. `collect` would add a sorting routine to the wasm download.
    let tables = tables.iter().enumerate();
    table_names.extend(tables.map(|(index, table)| (table.id, (index, table.name.clone()))));
    let is_startup_over = cluster.is_startup_over();
    SharedInputs {
        stores: stores.clone(),
        obstacles: obstacles.clone(),
        table_names,
        is_startup_over,
    }
}

/// The state of one Region according to its running peers, or to PD if none of them runs.
struct RegionSurvey<'a> {
    leader: Option<&'a PeerFsm>,
    /// The leader's configuration; without a leader, the one with the newest epoch.
    newest: &'a Arc<Region>,
    merging_into: Option<RegionId>,
    running_peers: usize,
    /// A digest of the peers' states, to detect changes.
    digest: u64,
}

/// The Regions that only stopped stores have, even if those are Tombstones. PD forgets them in an
/// unsafe recovery, or with its own data. Without their rows, stopping a store would seem to leave
/// fewer Regions unavailable.
fn forgotten_regions(cluster: &Cluster) -> Vec<Arc<Region>> {
    let is_stopped =
        |peer: &Peer| cluster.store(peer.store).is_some_and(|store| !store.is_running());
    // The search visits every peer, so it is left out while PD has a Region for every key.
    if cluster.stores().all(Store::is_running) || does_pd_cover_all_keys(cluster) {
        return Vec::new();
    }
    let is_only_on_stopped_stores = |region: &Arc<Region>| {
        cluster.newest_region(region.id).is_none() && region.peers.iter().any(is_stopped)
    };
    cluster.leaderless().filter(is_only_on_stopped_stores).collect()
}

fn does_pd_cover_all_keys(cluster: &Cluster) -> bool {
    // The empty key is both the start and the end of all keys.
    let unbounded = Key::new(&[]);
    let mut covered_to = None;
    for info in cluster.pd().regions_in(&unbounded, &unbounded) {
        if info.region.start != *covered_to.unwrap_or(&unbounded) {
            return false;
        }
        covered_to = Some(&info.region.end);
    }
    covered_to == Some(&unbounded)
}

/// Collects the state of every Region, in one pass over the running peers.
fn survey_regions<'a>(
    cluster: &'a Cluster,
    forgotten: &'a [Arc<Region>],
) -> BTreeMap<RegionId, RegionSurvey<'a>> {
    // The stores' Region IDs interleave, so inserting them into a sorted vector would be slow.
    let mut surveys: BTreeMap<RegionId, RegionSurvey<'_>> = BTreeMap::new();
    for peer in cluster.stores().flat_map(Store::peers) {
        let survey =
            surveys.entry(peer.region_id()).or_insert_with(|| RegionSurvey::new(peer.region()));
        survey.add_peer(peer);
    }

    // Only PD knows a Region whose stores have all stopped, or have yet to apply its split. A
    // learner that was destroyed or refused does not run either, although its store does.
    for info in cluster.pd().regions() {
        let region = &info.region;
        let has_no_running_peer = |member: &Peer| {
            let Some(store) = cluster.store(member.store) else { return false };
            let is_dead_learner = member.role == PeerRole::Learner
                && info.leader.is_some()
                && store.peer(region.id).is_none();
            !store.is_running() || is_dead_learner || cluster.awaits_split(region, *member)
        };
        if region.peers.iter().all(has_no_running_peer) {
            surveys.entry(region.id).or_insert_with(|| RegionSurvey::new(region));
        }
    }

    for region in forgotten {
        surveys.entry(region.id).or_insert_with(|| RegionSurvey::new(region));
    }

    // Rows show tombstones, so a new tombstone must change the digest.
    for store in cluster.stores() {
        for (region, peer) in store.tombstones() {
            if let Some(survey) = surveys.get_mut(&region) {
                add_to_digest(&mut survey.digest, [store.id().0, peer.0]);
            }
        }
    }

    for survey in surveys.values_mut() {
        // During startup and routine work, the peer that is about to win counts as the leader.
        survey.leader = survey.leader.or_else(|| cluster.incoming_leader(survey.newest));
        // Use the leader's configuration, even if another peer has applied a newer one first.
        if let Some(leader) = survey.leader {
            survey.newest = leader.region();
            add_to_digest(&mut survey.digest, [leader.id().0]);
        }
    }
    surveys.retain(|_, survey| !(survey.lacks_peers() && cluster.is_merged_away(survey.newest)));
    surveys.retain(|region, survey| survey.leader.is_some() || !cluster.is_left_over(*region));
    surveys
}

impl<'a> RegionSurvey<'a> {
    fn new(region: &'a Arc<Region>) -> RegionSurvey<'a> {
        RegionSurvey {
            leader: None,
            newest: region,
            merging_into: None,
            running_peers: 0,
            digest: FNV_OFFSET_BASIS,
        }
    }

    /// Whether the Region has fewer running peers than members.
    fn lacks_peers(&self) -> bool {
        self.running_peers < self.newest.peers.len()
    }

    /// Adds one running peer. The leader with the highest term and the newest epoch win.
    fn add_peer(&mut self, peer: &'a PeerFsm) {
        self.running_peers += 1;
        let is_leader = peer.is_leader();
        if is_leader && self.leader.is_none_or(|leader| peer.term() >= leader.term()) {
            self.leader = Some(peer);
        }
        let region = peer.region();
        if region.epoch >= self.newest.epoch {
            self.newest = region;
        }
        self.merging_into = self.merging_into.or(peer.merging_into());

        // Add everything about the peer that its row shows to the digest. The three booleans are
        // packed into the bits of one number, and 0 stands for a value that the row does not show.
        let flags = u64::from(is_leader)
            | u64::from(peer.force_leader().is_some()) << 1
            | u64::from(peer.is_initialized()) << 2;
        let term = if is_leader { peer.term() } else { 0 };
        let merge_target = peer.merging_into().map_or(0, |region| region.0);
        let epoch = region.epoch;
        add_to_digest(&mut self.digest, [peer.store().0, peer.id().0]);
        add_to_digest(&mut self.digest, [flags, term, merge_target, epoch.conf_ver, epoch.version]);
    }
}

/// The constants of the FNV-1a hash, which is applied to numbers here instead of bytes.
const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
const FNV_PRIME: u64 = 0x0100_0000_01b3;

fn add_to_digest(digest: &mut u64, numbers: impl IntoIterator<Item = u64>) {
    for number in numbers {
        // Rotate, because FNV's multiplication never carries upper bits into lower ones.
        *digest = (*digest ^ number).wrapping_mul(FNV_PRIME).rotate_left(29);
    }
}

impl RowBuilder<'_> {
    /// A digest of all inputs of a Region's row: its survey, its TiFlash status and PD's record.
    fn input_digest(&self, region: RegionId, survey: &RegionSurvey<'_>) -> u64 {
        let mut digest = survey.digest;
        add_to_digest(&mut digest, [u64::from(self.regions_lacking_tiflash.contains(&region))]);
        if let Some(info) = self.cluster.pd().region(region) {
            let epoch = info.region.epoch;
            let leader = info.leader.map_or(0, |peer| peer.store.0);
            add_to_digest(&mut digest, [leader, epoch.conf_ver, epoch.version]);
            add_to_digest(&mut digest, info.down_peers.iter().map(|(peer, _)| peer.id.0));
            // Separates the down peers from the pending peers.
            add_to_digest(&mut digest, [u64::MAX]);
            add_to_digest(&mut digest, info.pending_peers.iter().map(|peer| peer.id.0));

            // The leader may know better than its last report. 0 stands for no such knowledge.
            let down_peers = info.down_peers.iter().map(|(peer, _)| peer);
            for peer in down_peers.chain(&info.pending_peers) {
                let condition = self.condition_since_report(survey, *peer);
                add_to_digest(&mut digest, [condition.map_or(0, |known| known as u64 + 1)]);
                add_to_digest(&mut digest, [u64::from(self.needs_snapshot(survey, *peer))]);
            }
        }
        // A member without a peer is not dead while an operator or a split is about to create one.
        if survey.lacks_peers() {
            add_to_digest(&mut digest, [u64::from(self.cluster.pd().operator(region).is_some())]);
            for member in &survey.newest.peers {
                let is_awaited = self.cluster.awaits_split(survey.newest, *member);
                add_to_digest(&mut digest, [u64::from(is_awaited)]);
            }
        }
        // Set the lowest bit, so that the result is never 0, which is `INVALID_DIGEST`.
        digest | 1
    }

    /// The present condition of a member, if its leader's last report is known to be outdated.
    fn condition_since_report(
        &self,
        survey: &RegionSurvey<'_>,
        member: Peer,
    ) -> Option<PeerCondition> {
        let repaired_at = self.counts.repaired_at(member.store);
        condition_since_report(
            self.cluster,
            &self.obstacles.links,
            survey.leader?,
            member,
            repaired_at,
        )
    }

    /// Whether a member's log ends before the first entry that its leader still has.
    fn needs_snapshot(&self, survey: &RegionSurvey<'_>, member: Peer) -> bool {
        let peer = self.cluster.store(member.store).and_then(|store| store.peer(survey.newest.id));
        peer.zip(survey.leader)
            .is_some_and(|(peer, leader)| peer.last_index() + 1 < leader.first_index())
    }

    /// Builds a Region's row. `sort_rows` sets its `index_in_table` later.
    fn build_row(&self, region: RegionId, survey: &RegionSurvey<'_>) -> RegionRow {
        let in_pd = self.cluster.pd().region(region);
        let newest = survey.newest;
        let table_id = newest.start.table();
        // Regions outside the known tables sort last.
        let (table_index, table) = match table_id.and_then(|id| self.table_names.get(&id)) {
            Some((index, name)) => (*index, Some(name.clone())),
            None => (self.table_names.len(), None),
        };
        let cells: Vec<Cell> = (0..self.store_views.len())
            .map(|index| self.build_cell(index, survey, in_pd))
            .collect();

        let mut row = RegionRow {
            region,
            table_id: if table.is_some() { table_id } else { None },
            table,
            table_index,
            index_in_table: 0,
            is_index: newest.has_only_indexes(),
            configuration: Arc::clone(newest),
            term: survey.leader.map(PeerFsm::term),
            leader: survey.leader.map(PeerFsm::store),
            pd_leader: in_pd.and_then(|info| info.leader).map(|peer| peer.store),
            dead_peers: cells.iter().filter(|cell| cell.condition.is_dead()).count(),
            occupied_cells: (0..cells.len())
                .filter(|index| cells[*index] != Cell::default())
                .collect(),
            cells: cells.into(),
            lacks_tiflash_replica: self.regions_lacking_tiflash.contains(&region),
            merging_into: survey.merging_into,
            is_leaderless: self.is_startup_over && survey.leader.is_none(),
        };
        judge_links(&mut row, self.obstacles);
        row
    }

    /// The Region's cell on one store. `info` is the Region in PD's cache.
    fn build_cell(
        &self,
        store_index: usize,
        survey: &RegionSurvey<'_>,
        info: Option<&RegionInfo>,
    ) -> Cell {
        let store = self.stores[store_index];
        let newest = survey.newest;
        let member = newest.peer_on(store.id());
        let in_pd = info.and_then(|info| peer_in_pd(info, store.id(), self.is_startup_over));
        let disk = peer_on_disk(store, newest.id);

        // A member's role comes from the Region's configuration. A store without a member may
        // still have a left-over peer (a stray) or its tombstone on the disk.
        let local_leader = survey.leader.filter(|peer| peer.store() == store.id());
        let role = match (member, disk) {
            (Some(peer), _) => match local_leader {
                Some(leader) if leader.force_leader().is_some() => CellRole::ForceLeader,
                Some(_) => CellRole::Leader,
                None => cell_role(peer.role),
            },
            (None, PeerOnDisk::Peer(_) | PeerOnDisk::Uninitialised(_)) => CellRole::Stray,
            (None, PeerOnDisk::Tombstone(_)) => CellRole::Tombstone,
            (None, PeerOnDisk::Nothing | PeerOnDisk::Unread) => CellRole::Empty,
        };
        let thinks_it_leads = store.peer(newest.id).is_some_and(PeerFsm::is_leader);
        let mut cell = Cell { member, in_pd, disk, role, thinks_it_leads, ..Cell::default() };
        if let Some(member) = member {
            cell.condition = recorded_condition(self.cluster, newest, member, in_pd);
            cell.live_condition =
                live_condition(cell.condition, || self.condition_since_report(survey, member));
            cell.needs_snapshot = cell.live_condition == PeerCondition::Pending
                && self.needs_snapshot(survey, member);
            cell.participation = Participation::from_store(&cell, &self.store_views[store_index]);
        }
        cell
    }
}

/// The peer that PD lists on `store`. During startup all followers are pending, which is hidden.
fn peer_in_pd(info: &RegionInfo, store: StoreId, is_startup_over: bool) -> Option<PeerInPd> {
    let peer = info.region.peer_on(store)?;
    Some(PeerInPd {
        id: peer.id,
        role: peer.role,
        down: info.down_peers.iter().any(|(down, _)| down.id == peer.id),
        pending: is_startup_over && info.pending_peers.iter().any(|pending| pending.id == peer.id),
    })
}

fn cell_role(role: PeerRole) -> CellRole {
    match role {
        PeerRole::Voter => CellRole::Voter,
        PeerRole::Learner => CellRole::Learner,
        PeerRole::IncomingVoter => CellRole::Incoming,
        PeerRole::DemotingVoter => CellRole::Demoting,
    }
}

/// The state of the Region's peer on a store: running, unread because the store is stopped,
/// destroyed, or absent.
fn peer_on_disk(store: &Store, region: RegionId) -> PeerOnDisk {
    if let Some(peer) = store.peer(region) {
        return if peer.is_initialized() {
            PeerOnDisk::Peer(peer.id())
        } else {
            PeerOnDisk::Uninitialised(peer.id())
        };
    }
    if !store.is_running() && store.has_peer_on_disk(region) {
        return PeerOnDisk::Unread;
    }
    match store.tombstone_of(region) {
        Some(id) => PeerOnDisk::Tombstone(id),
        None => PeerOnDisk::Nothing,
    }
}
