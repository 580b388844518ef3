//! The regions of a file that lists none: PD would have come to much the same.
//!
//! Each table has as many regions as its line says, of a thousand rows each; what lies between the
//! tables has regions of its own. Replicas are spread over the zones, then over the stores, and so
//! are the leaders.

use sim::sorted::{SortedMap, SortedSet};

use sim::limits::{Limit, RegionTotals};
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::store::{Engine, StoreState};
use sim::{PeerId, RegionId, Setup, StoreId, TableId};

/// Rows from one region of a table to its next.
const ROWS: u64 = 1_000;

/// Lays out the regions of a cluster. `counts` says how many each table has; one where it does not.
pub(super) fn lay_out(
    setup: &mut Setup,
    counts: &SortedMap<TableId, u64>,
    sizes: &SortedMap<TableId, u64>,
) -> Result<(), Limit> {
    Limit::Regions.check(counts.values().sum())?;
    let (tikv, tiflash) = (stores(setup, Engine::TiKv), stores(setup, Engine::TiFlash));
    if tikv.is_empty() {
        return Ok(());
    }
    let mut bounds = SortedSet::new();
    for table in &setup.tables {
        let next = TableId(table.id.0 + 1);
        bounds.extend([Key::table_prefix(table.id), Key::table_prefix(next)]);
        if 0 < table.tiflash_replicas {
            // PD splits where the table's placement rule begins.
            bounds.insert(Key::record_prefix(table.id));
        }
        let count = counts.get(&table.id).copied().unwrap_or(1);
        bounds.extend((1..count).map(|at| Key::record(table.id, at * ROWS)));
    }
    let starts = std::iter::once(Key::default()).chain(bounds.iter().cloned());
    let ends = bounds.iter().cloned().chain([Key::default()]);
    let tables: SortedMap<TableId, &TableSetup> =
        setup.tables.iter().map(|table| (table.id, table)).collect();
    let learners_at = |start: &Key| {
        let table = start.table().and_then(|id| tables.get(&id));
        let table = table.filter(|table| holds_rows(table, start));
        table.map_or(0, |table| table.tiflash_replicas).min(tiflash.len() as u64)
    };
    // Four short lines can ask for millions of peers, so they are counted before they are made.
    let voters = setup.max_replicas.min(tikv.len() as u64);
    RegionTotals::of(starts.clone().map(|start| voters + learners_at(&start))).check()?;
    // Ids as round as an operator would like them; PD hands out one after the other.
    let largest = setup.stores.iter().map(|store| store.meta.id.0).max().unwrap_or(0);
    let mut id = (largest / 1_000 + 1) * 1_000;
    for (turn, (start, end)) in starts.zip(ends).enumerate() {
        let voters = spread(&tikv, turn, voters);
        let leader = voters.first().copied();
        let learners = spread(&tiflash, turn, learners_at(&start));
        let roles = voters.iter().map(|store| (PeerRole::Voter, store));
        let roles = roles.chain(learners.iter().map(|store| (PeerRole::Learner, store)));
        let peers = (id + 1..).zip(roles);
        let peers = peers.map(|(id, (role, store))| Peer { id: PeerId(id), store: *store, role });
        let peers: Vec<Peer> = peers.collect();
        let epoch = RegionEpoch { version: 1, conf_ver: 1 };
        let next = id + 1 + peers.len() as u64;
        let size_mib = size_at(&start, sizes);
        let region = Region { id: RegionId(id), start, end, epoch, peers };
        setup.regions.push(RegionSetup {
            region,
            leader,
            missing: SortedSet::new(),
            tombstones: SortedMap::new(),
            ahead: SortedMap::new(),
            size_mib,
        });
        id = next;
    }
    for table in &mut setup.tables {
        table.available |= (1..=tiflash.len() as u64).contains(&table.tiflash_replicas);
    }
    Ok(())
}

/// The size in MiB of a Region that begins here: what its table says, or TiKV's usual 96.
pub(super) fn size_at(start: &Key, sizes: &SortedMap<TableId, u64>) -> u64 {
    start.table().and_then(|table| sizes.get(&table).copied()).unwrap_or(96)
}

/// Whether a region that begins here holds rows of the table.
fn holds_rows(table: &TableSetup, start: &Key) -> bool {
    Key::record_prefix(table.id) <= *start && *start < Key::table_prefix(TableId(table.id.0 + 1))
}

/// The stores of an engine that can take replicas, with their zones.
fn stores(setup: &Setup, engine: Engine) -> Vec<(StoreId, Option<String>)> {
    let takes = |store: &&StoreSetup| {
        store.meta.engine == engine && store.running && store.state == StoreState::Up
    };
    let stores = setup.stores.iter().filter(takes);
    stores.map(|store| (store.meta.id, store.meta.labels.get("zone").cloned())).collect()
}

/// So many of the stores, if there are: each in the zone that has the fewest of them yet. Every
/// turn begins with another store.
fn spread(stores: &[(StoreId, Option<String>)], turn: usize, count: u64) -> Vec<StoreId> {
    let in_turn = stores.iter().cycle().skip(turn % stores.len().max(1)).take(stores.len());
    // Each store that is left, with the number of chosen stores in its zone.
    let mut left: Vec<_> = in_turn.map(|(store, zone)| (*store, zone, 0)).collect();
    let mut chosen = Vec::new();
    for _ in 0..count {
        let Some(best) = (0..left.len()).min_by_key(|at| left[*at].2) else { break };
        let (store, zone, _) = left.remove(best);
        left.iter_mut().filter(|other| other.1 == zone).for_each(|other| other.2 += 1);
        chosen.push(store);
    }
    chosen
}
