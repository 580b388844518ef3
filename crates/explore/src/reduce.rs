//! Reduces a large cluster to one Region of each kind, so that a search can simulate it a thousand
//! times. Regions are of one kind if their peers have the same roles on comparable stores.

use std::collections::BTreeSet;

use sim::region::{Key, Peer, PeerRole};
use sim::setup::RegionSetup;
use sim::sorted::{SortedMap, StableSort};
use sim::store::{Engine, StoreState};
use sim::{PeerId, RegionId, Setup, TableId};

/// A cluster with more Regions is too slow to search unless it is reduced.
pub(crate) const MAX_REGIONS: usize = 60;

/// The number of rows in each Region of a reduced table.
const ROWS_PER_REGION: u64 = 1_000;

/// The kind of a Region: the TiFlash replicas of its table, and the kinds of its members.
type RegionKind<'a> = (u64, Vec<PeerKind<'a>>);

/// A peer's role, whether it is a tombstone on its store, and that store's engine, state and zone.
type PeerKind<'a> = (PeerRole, bool, Option<(Engine, StoreState, Option<&'a String>)>);

/// Returns the cluster with all its stores, one Region of each kind and those Regions' tables, and
/// the number of kinds. Little is lost: Regions of one kind differ only in which stores of a zone
/// they are on, and a search tries the failure of a Region's own stores anyway.
pub(crate) fn reduce(setup: &Setup) -> (Setup, usize) {
    let stores: SortedMap<_, _> = setup.stores.iter().map(|store| (store.meta.id, store)).collect();
    let tables: SortedMap<_, _> = setup.tables.iter().map(|table| (table.id, table)).collect();
    // The table whose rows a Region holds, if any. An empty end key means that there is no end.
    let table_with_rows_in = |region: &RegionSetup| {
        let table = region.region.start.table().and_then(|id| tables.get(&id))?;
        let end = &region.region.end;
        let has_rows = *end == Key::default() || *end > Key::record_prefix(table.id);
        has_rows.then_some(*table)
    };
    let kind = |region: &RegionSetup| -> RegionKind<'_> {
        let peer_kind = |peer: &Peer| {
            let store = stores.get(&peer.store);
            let store_kind =
                store.map(|store| (store.meta.engine, store.state, store.meta.labels.get("zone")));
            (peer.role, region.tombstones.contains_key(&peer.store), store_kind)
        };
        let mut peer_kinds: Vec<_> = region.region.peers.iter().map(peer_kind).collect();
        peer_kinds.stable_sort();
        (table_with_rows_in(region).map_or(0, |table| table.tiflash_replicas), peer_kinds)
    };

    // Choose the first Region of each kind. Regions with rows are preferred, because a search
    // reports unavailability by table, and a Region without rows makes no table unavailable.
    let mut kinds = BTreeSet::new();
    let mut by_table: SortedMap<TableId, Vec<&RegionSetup>> = SortedMap::new();
    for region in &setup.regions {
        if let Some(table) = table_with_rows_in(region)
            && kinds.insert(kind(region))
        {
            by_table.entry(table.id).or_default().push(region);
        }
    }
    let without_rows: Vec<_> =
        setup.regions.iter().filter(|region| kinds.insert(kind(region))).collect();

    // A cluster without Regions has nothing to reduce.
    let Some(layout) = lay_out(setup, &by_table, &without_rows) else {
        return (setup.clone(), 0);
    };

    let tables = by_table.keys().map(|id| tables[id].clone()).collect();
    let reduced = Setup {
        stores: setup.stores.clone(),
        regions: layout.regions,
        tables,
        capacities_mib: setup.capacities_mib.clone(),
        location_labels: setup.location_labels.clone(),
        pd_places: setup.pd_places.clone(),
        ..*setup
    };
    (reduced, kinds.len())
}

/// Gives the chosen Regions new key ranges, and fills the gaps between their tables. `by_table` has
/// the chosen Regions that hold rows. Returns `None` if no Region was chosen.
fn lay_out(
    setup: &Setup,
    by_table: &SortedMap<TableId, Vec<&RegionSetup>>,
    without_rows: &[&RegionSetup],
) -> Option<RegionLayout> {
    // The Regions that fill gaps copy the first chosen one, and get IDs above all existing ones.
    let template = *by_table.values().flatten().chain(without_rows).next()?;
    let regions = || setup.regions.iter().map(|region_setup| &region_setup.region);
    let peer_ids = regions().flat_map(|region| region.peers.iter().map(|peer| peer.id.0));
    let last_id = peer_ids.chain(regions().map(|region| region.id.0)).max().unwrap_or(0);
    let mut layout = RegionLayout { regions: Vec::new(), next_start: Key::default(), last_id };

    // Each table's chosen Regions share its rows, after a filler that reaches up to its first row.
    for (table, chosen) in by_table {
        layout.append_filler(template, Key::record_prefix(*table));
        for (number, region) in (1..).zip(chosen) {
            let is_last = number == chosen.len() as u64;
            let table_end = Key::table_prefix(TableId(table.0 + 1));
            let end =
                if is_last { table_end } else { Key::record(*table, number * ROWS_PER_REGION) };
            layout.append_region((*region).clone(), end);
        }
    }

    // Regions without rows go after the last table, and each spans the keys of one unused table ID.
    // For example, if the last table is 7, the first one spans table 8 and ends at the prefix of 9.
    let first_end_id = by_table.keys().last().map_or(0, |table| table.0) + 2;
    for (id, region) in (first_end_id..).zip(without_rows) {
        layout.append_region((*region).clone(), Key::table_prefix(TableId(id)));
    }
    layout.append_filler(template, Key::default());
    Some(layout)
}

/// Builds a list of adjacent Regions that covers the key space without gaps.
struct RegionLayout {
    regions: Vec<RegionSetup>,
    next_start: Key,
    last_id: u64,
}

impl RegionLayout {
    fn append_region(&mut self, mut setup: RegionSetup, end: Key) {
        setup.region.start = std::mem::replace(&mut self.next_start, end.clone());
        setup.region.end = end;
        self.regions.push(setup);
    }

    /// Appends a Region without rows that ends at `end`, on the same stores as `template`'s voters.
    fn append_filler(&mut self, template: &RegionSetup, end: Key) {
        let mut setup = template.clone();
        setup.region.peers.retain(|peer| peer.role != PeerRole::Learner);
        // A filler is healthy, whatever damage the template has.
        (setup.tombstones, setup.missing, setup.ahead) = Default::default();

        // The filler and its peers get unused IDs.
        setup.region.id = RegionId(self.last_id + 1);
        self.last_id += 1;
        for peer in &mut setup.region.peers {
            self.last_id += 1;
            peer.id = PeerId(self.last_id);
        }
        self.append_region(setup, end);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_region_of_each_kind_stays() {
        let text = "scenario large\nstore 1,2 tikv zone a\nstore 3,4 tikv zone b\n\
                    store 5 tikv zone c\nstore 6 tiflash\n\
                    table a.plain,a.same regions 200\ntable a.wide regions 100 tiflash 1";
        let large = scenario::Scenario::parse("large", text).expect("it is a scenario").setup;
        let (small, kinds) = reduce(&large);
        assert_eq!(small.check(), Ok(()));
        let names: Vec<_> = small.tables.iter().map(|table| table.name.as_str()).collect();
        assert_eq!((kinds, names), (2, vec!["a.plain", "a.wide"]));
        assert_eq!((small.stores.len(), small.regions.len()), (6, 5));
    }
}
