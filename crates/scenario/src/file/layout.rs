//! Generates the Regions of a scenario file that lists none, placed roughly as PD would.
//!
//! Each table gets the number of Regions that its line asks for, of a thousand rows each. The gaps
//! between tables get Regions of their own. With `location-labels`, the Regions are settled, and
//! spread evenly. Without, replicas and leaders take turns over the zones, then over the stores.

use sim::sorted::{SortedMap, SortedSet};

use sim::limits::{Limit, MAX_ID, RegionTotals};
use sim::pd::checkers::settled::EvenLayout;
use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, TableSetup};
use sim::store::Engine;
use sim::{PeerId, RegionId, Setup, StoreId, TableId};

const ROWS_PER_REGION: u64 = 1_000;

/// TiKV's usual Region size.
const DEFAULT_REGION_MIB: u64 = 96;

/// The epoch of a Region that has never split or changed its members.
pub(super) const INITIAL_EPOCH: RegionEpoch = RegionEpoch { version: 1, conf_ver: 1 };

/// Adds Regions that cover the whole key space to `setup`. `counts` has the number of Regions of
/// each table (one by default), and `sizes` their size in MiB. Fails if a size limit is exceeded.
pub(crate) fn generate_regions(
    setup: &mut Setup,
    counts: &SortedMap<TableId, u64>,
    sizes: &SortedMap<TableId, u64>,
) -> Result<(), Limit> {
    Limit::Regions.check(counts.values().sum())?;
    let tikv_stores = usable_stores(setup, Engine::TiKv);
    let tiflash_stores = usable_stores(setup, Engine::TiFlash);
    if tikv_stores.is_empty() {
        // No Region can be placed. The caller reports this when it validates the setup.
        return Ok(());
    }

    let split_keys = split_keys(&setup.tables, counts);
    // The empty key leaves the first Region's start and the last Region's end unbounded.
    let starts = std::iter::once(Key::default()).chain(split_keys.iter().cloned());
    let ends = split_keys.iter().cloned().chain([Key::default()]);

    let tables: SortedMap<TableId, &TableSetup> =
        setup.tables.iter().map(|table| (table.id, table)).collect();
    let voter_count = setup.max_replicas.min(tikv_stores.len() as u64);
    // Only the Regions that hold a table's rows get TiFlash learners.
    let learner_count = |start: &Key| match start.table().and_then(|id| tables.get(&id)) {
        Some(table) if holds_rows(table, start) => {
            table.tiflash_replicas.min(tiflash_stores.len() as u64)
        }
        Some(_) | None => 0,
    };
    // A few short lines can ask for millions of peers, so check the total before creating any.
    RegionTotals::from_replica_counts(
        starts.clone().map(|start| voter_count + learner_count(&start)),
    )
    .check()?;

    let has_location_labels = !setup.location_labels.is_empty();
    let mut even_layout =
        has_location_labels.then(|| EvenLayout::new(setup, &setup.default_rule()));
    let mut next_id = first_region_id(setup);
    for (index, (start, end)) in starts.zip(ends).enumerate() {
        let (voters, learners) = match &mut even_layout {
            Some(layout) => (layout.next_voters(), layout.next_learners(learner_count(&start))),
            None => (
                spread_over_zones(&tikv_stores, index, voter_count),
                spread_over_zones(&tiflash_stores, index, learner_count(&start)),
            ),
        };
        let id = RegionId(next_id);
        let peers = numbered_peers(next_id + 1, &voters, &learners);
        next_id += 1 + peers.len() as u64;

        let size_mib = region_size_mib(&start, sizes);
        let region = Region { id, start, end, epoch: INITIAL_EPOCH, peers };
        let leader = voters.first().copied();
        setup.regions.push(RegionSetup { leader, ..healthy_region(region, size_mib) });
    }

    mark_placed_tables_available(&mut setup.tables, tiflash_stores.len() as u64);
    Ok(())
}

/// The next round thousand above all store IDs, which keeps the IDs easy to tell apart. From there,
/// Regions and their peers are numbered consecutively, as by PD.
fn first_region_id(setup: &Setup) -> u64 {
    // Stores near the largest ID are left out. A saved run lists its Regions, and could not be
    // opened if their IDs were larger still.
    let needed_ids = 1_000 + Limit::Regions.maximum() + Limit::Peers.maximum();
    let store_ids = setup.stores.iter().map(|store| store.meta.id.0);
    let max_store_id = store_ids.filter(|id| *id <= MAX_ID - needed_ids).max().unwrap_or(0);
    (max_store_id / 1_000 + 1) * 1_000
}

/// The setup of a Region without a chosen leader, whose stores all have an up-to-date replica.
pub(super) fn healthy_region(region: Region, size_mib: u64) -> RegionSetup {
    RegionSetup {
        region,
        leader: None,
        missing: SortedSet::new(),
        tombstones: SortedMap::new(),
        ahead: SortedMap::new(),
        size_mib,
    }
}

/// Marks each table as available in TiFlash if it has TiFlash replicas, and stores for all of them.
fn mark_placed_tables_available(tables: &mut [TableSetup], tiflash_store_count: u64) {
    for table in tables {
        table.available |= (1..=tiflash_store_count).contains(&table.tiflash_replicas);
    }
}

/// The boundaries between Regions: around each table, and inside it as `region_counts` requires.
fn split_keys(tables: &[TableSetup], region_counts: &SortedMap<TableId, u64>) -> SortedSet<Key> {
    let mut keys = SortedSet::new();
    for table in tables {
        let next_table = TableId(table.id.0 + 1);
        keys.extend([Key::table_prefix(table.id), Key::table_prefix(next_table)]);
        if table.tiflash_replicas > 0 {
            // PD splits where the table's placement rule begins.
            keys.insert(Key::record_prefix(table.id));
        }
        let count = region_counts.get(&table.id).copied().unwrap_or(1);
        keys.extend((1..count).map(|index| Key::record(table.id, index * ROWS_PER_REGION)));
    }
    keys
}

/// One peer on each of the stores, voters first, with consecutive IDs.
fn numbered_peers(first_id: u64, voters: &[StoreId], learners: &[StoreId]) -> Vec<Peer> {
    let voters = voters.iter().map(|store| (PeerRole::Voter, *store));
    let learners = learners.iter().map(|store| (PeerRole::Learner, *store));
    let numbered = (first_id..).zip(voters.chain(learners));
    numbered.map(|(id, (role, store))| Peer { id: PeerId(id), store, role }).collect()
}

/// The size of the Region that begins at `start`: its table's `size`, or the default.
pub(super) fn region_size_mib(start: &Key, sizes: &SortedMap<TableId, u64>) -> u64 {
    start.table().and_then(|table| sizes.get(&table).copied()).unwrap_or(DEFAULT_REGION_MIB)
}

/// Whether the Region that begins at `start` holds rows of the table.
fn holds_rows(table: &TableSetup, start: &Key) -> bool {
    let (rows_start, rows_end) = Key::row_range(table.id);
    (rows_start..rows_end).contains(start)
}

/// The stores of an engine that can take replicas, with their zones.
fn usable_stores(setup: &Setup, engine: Engine) -> Vec<(StoreId, Option<String>)> {
    let stores = setup.usable_stores(engine).into_iter();
    stores.map(|store| (store.id, store.labels.get("zone").cloned())).collect()
}

/// Chooses up to `count` of the stores, each from the zone with the fewest chosen so far. The
/// candidates are rotated by `region_index`, so that Regions begin with different stores.
fn spread_over_zones(
    stores: &[(StoreId, Option<String>)],
    region_index: usize,
    count: u64,
) -> Vec<StoreId> {
    struct Candidate<'a> {
        store: StoreId,
        zone: &'a Option<String>,
        chosen_in_zone: u32,
    }

    // `max(1)` avoids a division by zero if there are no stores.
    let rotated = stores.iter().cycle().skip(region_index % stores.len().max(1)).take(stores.len());
    let mut candidates: Vec<_> =
        rotated.map(|(store, zone)| Candidate { store: *store, zone, chosen_in_zone: 0 }).collect();
    let mut chosen = Vec::new();
    for _ in 0..count {
        let best_index =
            (0..candidates.len()).min_by_key(|index| candidates[*index].chosen_in_zone);
        let Some(best_index) = best_index else { break };
        let best = candidates.remove(best_index);
        for other in candidates.iter_mut().filter(|other| other.zone == best.zone) {
            other.chosen_in_zone += 1;
        }
        chosen.push(best.store);
    }
    chosen
}
