//! Makes a large cluster small enough to be tried a thousand times.

use std::collections::{BTreeMap, BTreeSet};

use sim::region::{Key, PeerRole};
use sim::setup::RegionSetup;
use sim::sorted::Order;
use sim::store::{Engine, StoreState};
use sim::{PeerId, RegionId, Setup, TableId};

/// A cluster with more Regions is too slow to search unless it is reduced.
pub(crate) const MOST_REGIONS: usize = 60;

/// The rows from one Region of a reduced table to its next.
const ROWS: u64 = 1_000;

/// The kind of a Region: the TiFlash replicas of its table, and the kinds of its members.
type Kind<'a> = (u64, Vec<Member<'a>>);

/// A member's role, whether its store has lost it, and that store's engine, state and zone.
type Member<'a> = (PeerRole, bool, Option<(Engine, StoreState, Option<&'a String>)>);

/// The cluster with all its stores, one Region of each kind, and the tables of those Regions. Also
/// returns the number of kinds. Regions of one kind differ only in which stores of a zone they are
/// on, and a search tries the failure of a Region's own stores anyway.
pub(crate) fn reduce(setup: &Setup) -> (Setup, usize) {
    let stores = BTreeMap::from_iter(setup.stores.iter().map(|store| (store.meta.id, store)));
    let tables = BTreeMap::from_iter(setup.tables.iter().map(|table| (table.id, table)));
    let rows_of = |region: &RegionSetup| {
        let table = region.region.start.table().and_then(|id| tables.get(&id))?;
        let end = &region.region.end;
        (*end == Key::default() || Key::record_prefix(table.id) < *end).then_some(*table)
    };
    let kind = |setup: &RegionSetup| -> Kind<'_> {
        let mut members = Vec::from_iter(setup.region.peers.iter().map(|peer| {
            let store = stores.get(&peer.store);
            let store = store.map(|it| (it.meta.engine, it.state, it.meta.labels.get("zone")));
            (peer.role, setup.tombstones.contains_key(&peer.store), store)
        }));
        members.order();
        (rows_of(setup).map_or(0, |table| table.tiflash_replicas), members)
    };

    // Regions with rows come first, because only a table can be unavailable.
    let mut kinds = BTreeSet::new();
    let mut by_table: BTreeMap<TableId, Vec<&RegionSetup>> = BTreeMap::new();
    for region in &setup.regions {
        if let Some(table) = rows_of(region)
            && kinds.insert(kind(region))
        {
            by_table.entry(table.id).or_default().push(region);
        }
    }
    let mut others = Vec::from_iter(setup.regions.iter().filter(|it| kinds.insert(kind(it))));
    let Some(model) = by_table.values().flatten().chain(&others).next().copied() else {
        return (setup.clone(), 0);
    };

    // The chosen Regions get new ranges, and the gaps between their tables are filled.
    let ids = setup.regions.iter().flat_map(|it| it.region.peers.iter().map(|peer| peer.id.0));
    let last_id = ids.chain(setup.regions.iter().map(|it| it.region.id.0)).max().unwrap_or(0);
    let mut layout = Layout { regions: Vec::new(), covered: Key::default(), last_id };
    for (table, chosen) in &by_table {
        layout.fill(model, Key::record_prefix(*table));
        for (row, region) in (1..).zip(chosen) {
            let is_last = row == chosen.len() as u64;
            let past = Key::table_prefix(TableId(table.0 + 1));
            layout.add(
                (*region).clone(),
                if is_last { past } else { Key::record(*table, row * ROWS) },
            );
        }
    }
    let past = by_table.keys().last().map_or(0, |table| table.0) + 2;
    for (id, region) in (past..).zip(others.drain(..)) {
        layout.add(region.clone(), Key::table_prefix(TableId(id)));
    }
    layout.fill(model, Key::default());

    let tables = by_table.keys().map(|id| tables[id].clone()).collect();
    let reduced = Setup {
        stores: setup.stores.clone(),
        regions: layout.regions,
        tables,
        capacities_mib: setup.capacities_mib.clone(),
        pd_zones: setup.pd_zones.clone(),
        ..*setup
    };
    (reduced, kinds.len())
}

/// Regions one after the other, so that every key has one.
struct Layout {
    regions: Vec<RegionSetup>,
    covered: Key,
    last_id: u64,
}

impl Layout {
    fn add(&mut self, mut setup: RegionSetup, end: Key) {
        setup.region.start = std::mem::replace(&mut self.covered, end.clone());
        setup.region.end = end;
        self.regions.push(setup);
    }

    /// Adds a Region without rows, on the voters' stores of another.
    fn fill(&mut self, model: &RegionSetup, end: Key) {
        let mut setup = model.clone();
        setup.region.peers.retain(|peer| peer.role != PeerRole::Learner);
        (setup.tombstones, setup.missing, setup.ahead) = Default::default();
        setup.region.id = RegionId(self.last_id + 1);
        self.last_id += 1;
        for peer in &mut setup.region.peers {
            self.last_id += 1;
            peer.id = PeerId(self.last_id);
        }
        self.add(setup, end);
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
        let names = Vec::from_iter(small.tables.iter().map(|table| table.name.as_str()));
        assert_eq!((kinds, names), (2, vec!["a.plain", "a.wide"]));
        assert_eq!((small.stores.len(), small.regions.len()), (6, 5));
    }
}
