//! The damage that PD's account of an unsafe recovery shows. A Region that got its leader by force
//! may have lost its last writes. One that was created empty has lost everything.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Range, RangeInclusive};

use cluster_snapshot::Snapshot;
use sim::health::TableFacts;
use sim::region::Key;
use sim::{RegionId, TableId};
use text::{short_list, text};

use super::recovery_account::sorted_ids;
use super::table_ids::TableIds;
use super::table_keys;
use crate::words::Wording;

/// The damage of all recoveries in the files.
#[derive(Default)]
pub(crate) struct RecoveryDamage {
    pub(crate) tables: BTreeMap<TableId, TableDamage>,
    /// The Regions whose damage belongs to no known table.
    pub(crate) regions: BTreeMap<RegionId, RegionDamage>,
    /// The IDs wholly inside an emptied range, if the files do not know a table for each of them.
    inner_ids: Vec<RangeInclusive<u64>>,
    /// Whether an emptied range has no end, and so includes the tables that were created since.
    includes_new_tables: bool,
}

/// The damage to a table or partition, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TableDamage {
    AllRows,
    SomeRows,
    /// Only keys before its rows were emptied, which is where its indexes are.
    IndexEntries,
    LastWrites,
}

impl TableDamage {
    /// The graver of the two, which is the one that is declared first.
    fn graver(self, other: TableDamage) -> TableDamage {
        self.min(other)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RegionDamage {
    EmptiedMetadata,
    EmptiedUnknownKeys,
    EmptiedOutsideTables,
    LastMetadataWrites,
}

/// One statement about the damage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DamagePart {
    Tables(TableDamage, Vec<TableId>),
    Regions(RegionDamage, Vec<RegionId>),
    /// Any table with one of these IDs has lost all its rows.
    InnerTables(Vec<RangeInclusive<u64>>),
    IncludesNewTables,
}

impl RecoveryDamage {
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> RecoveryDamage {
        let mut damage = RecoveryDamage::default();
        for entry in &snapshot.recovery {
            for id in sorted_ids(entry, "affected table ids") {
                damage.tables.insert(TableId(id), TableDamage::LastWrites);
            }
            for id in sorted_ids(entry, "affected meta regions") {
                damage.regions.insert(RegionId(id), RegionDamage::LastMetadataWrites);
            }
        }

        let emptied = emptied_ranges(snapshot);
        if emptied.is_empty() {
            return damage;
        }
        let tables = tables_with_keys(snapshot, emptied.values().flatten());
        let metadata = snapshot.schema_key_ranges(tables.iter().map(|table| table.id));
        for (region, keys) in emptied {
            let Some(keys) = keys else {
                damage.regions.insert(region, RegionDamage::EmptiedUnknownKeys);
                continue;
            };
            let has_tables = damage.add_emptied_tables(&tables, &keys);
            if metadata.iter().any(|(start, end)| overlaps(&keys, start, end)) {
                damage.regions.insert(region, RegionDamage::EmptiedMetadata);
            } else if !has_tables {
                damage.regions.insert(region, RegionDamage::EmptiedOutsideTables);
            }
            damage.add_inner_ids(snapshot, &keys);
            damage.includes_new_tables |= has_tables && keys.end.is_empty();
        }
        damage
    }

    /// Records the loss of each table that overlaps the emptied `keys`. Returns whether any does.
    fn add_emptied_tables(&mut self, tables: &[TableFacts], keys: &Range<Key>) -> bool {
        let mut has_tables = false;
        for table in tables.iter().filter(|table| overlaps(keys, &table.start, &table.end)) {
            // An empty end is unbounded.
            let reaches_end = keys.end.is_empty() || keys.end >= table.end;
            let loss = if keys.start <= table.rows_start && reaches_end {
                TableDamage::AllRows
            } else if overlaps(keys, &table.rows_start, &table.end) {
                TableDamage::SomeRows
            } else {
                TableDamage::IndexEntries
            };
            // Several Regions of one table may be damaged.
            let recorded = self.tables.entry(table.id).or_insert(loss);
            *recorded = recorded.graver(loss);
            has_tables = true;
        }
        has_tables
    }

    /// Records the IDs between the two tables in which the emptied `keys` begin and end. No Region
    /// shows a table there any more, and PD's account names only the first one.
    fn add_inner_ids(&mut self, snapshot: &Snapshot, keys: &Range<Key>) {
        let edges = snapshot.table_of(&keys.start).zip(snapshot.table_of(&keys.end));
        let Some((TableId(first), TableId(last))) = edges else { return };
        let inner = first.saturating_add(1)..=last.saturating_sub(1);
        if inner.clone().any(|id| !self.tables.contains_key(&TableId(id))) {
            self.inner_ids.push(inner);
        }
    }

    /// All damaged tables and partitions, ascending.
    pub(crate) fn tables(&self) -> Vec<TableId> {
        self.tables.keys().copied().collect()
    }

    pub(crate) fn affects_metadata(&self) -> bool {
        use RegionDamage::{EmptiedMetadata, LastMetadataWrites};
        self.regions.values().any(|damage| matches!(damage, EmptiedMetadata | LastMetadataWrites))
    }

    /// Whether any Region was created empty.
    pub(crate) fn has_lost_data(&self) -> bool {
        self.needs_backup() || self.tables.values().any(|loss| *loss == TableDamage::IndexEntries)
    }

    /// Whether data is lost that cannot be derived from the remaining rows.
    pub(crate) fn needs_backup(&self) -> bool {
        self.tables.values().any(|loss| *loss <= TableDamage::SomeRows)
            || !self.inner_ids.is_empty()
            || self.regions.values().any(|loss| *loss != RegionDamage::LastMetadataWrites)
    }

    /// A statement for each kind of damage. None if tables may only have lost their last writes,
    /// which holds after any recovery.
    pub(crate) fn parts(&self) -> Vec<DamagePart> {
        let mut parts = Vec::new();
        if !self.has_lost_data() && !self.affects_metadata() {
            return parts;
        }
        for (damage, regions) in group_by_damage(&self.regions) {
            parts.push(DamagePart::Regions(damage, regions));
        }
        let mut tables = group_by_damage(&self.tables);
        let emptied = tables.remove_entry(&TableDamage::AllRows);
        parts.extend(emptied.map(|(damage, ids)| DamagePart::Tables(damage, ids)));
        if !self.inner_ids.is_empty() {
            parts.push(DamagePart::InnerTables(self.inner_ids.clone()));
        }
        parts.extend(tables.into_iter().map(|(damage, ids)| DamagePart::Tables(damage, ids)));
        if self.includes_new_tables {
            parts.push(DamagePart::IncludesNewTables);
        }
        parts
    }
}

impl DamagePart {
    pub(crate) fn text(&self, wording: Wording<'_>) -> String {
        let Wording { snapshot, lang, is_brief } = wording;
        match self {
            DamagePart::Tables(damage, ids) => {
                let names: Vec<_> = ids.iter().map(|id| snapshot.table_label(*id, lang)).collect();
                // Nothing else says which tables to restore, so the full report names them all.
                let tables = if is_brief { short_list(lang, &names) } else { lang.list(&names) };
                match damage {
                    TableDamage::AllRows => text!(lang, "damage-all-rows", tables),
                    TableDamage::SomeRows => text!(lang, "damage-some-rows", tables),
                    TableDamage::IndexEntries => text!(lang, "damage-indexes", tables),
                    TableDamage::LastWrites => text!(lang, "damage-last-writes", tables),
                }
            }
            DamagePart::Regions(damage, ids) => {
                let regions = short_list(lang, ids);
                match damage {
                    RegionDamage::EmptiedMetadata => text!(lang, "damage-metadata", regions),
                    RegionDamage::EmptiedUnknownKeys => text!(lang, "damage-unknown", regions),
                    RegionDamage::EmptiedOutsideTables => text!(lang, "damage-outside", regions),
                    RegionDamage::LastMetadataWrites => text!(lang, "progress-meta", regions),
                }
            }
            DamagePart::InnerTables(ranges) => {
                let describe = |ids: &RangeInclusive<u64>| match (ids.start(), ids.end()) {
                    (first, last) if first == last => first.to_string(),
                    (first, last) => format!("{first}–{last}"),
                };
                let ranges: Vec<_> = ranges.iter().map(describe).collect();
                let ids = if is_brief { short_list(lang, &ranges) } else { lang.list(&ranges) };
                text!(lang, "damage-inner-tables", ids)
            }
            DamagePart::IncludesNewTables => text!(lang, "damage-new-tables"),
        }
    }
}

/// The Regions that were created empty, each with its keys if the files have them.
fn emptied_ranges(snapshot: &Snapshot) -> BTreeMap<RegionId, Option<Range<Key>>> {
    let mut ranges: BTreeMap<RegionId, Option<Range<Key>>> = BTreeMap::new();
    for entry in &snapshot.recovery {
        let ids = sorted_ids(entry, "newly created empty regions");
        ranges.extend(ids.into_iter().map(|id| (RegionId(id), None)));
    }
    for created in snapshot.created_regions() {
        let keys = ranges.entry(created.id).or_default();
        *keys = keys.take().or(created.keys);
    }

    // PD creates a Region with the version 1. A split or a merge raises that, and changes its keys.
    for region in snapshot.regions_with_ranges().iter().filter(|region| region.epoch.version == 1) {
        if let Some(keys @ None) = ranges.get_mut(&region.id) {
            *keys = Some(region.start.clone()..region.end.clone());
        }
    }
    ranges
}

/// The known tables and partitions, and those in which one of the `ranges` begins or ends.
fn tables_with_keys<'a>(
    snapshot: &Snapshot,
    ranges: impl Iterator<Item = &'a Range<Key>>,
) -> Vec<TableFacts> {
    let edges = ranges.flat_map(|keys| [&keys.start, &keys.end]);
    let mut ids: BTreeSet<TableId> = edges.filter_map(|key| snapshot.table_of(key)).collect();
    ids.extend(TableIds::from_snapshot(snapshot).into_ids());

    // A partitioned table has no rows under its own ID.
    let partitioned: BTreeSet<&str> =
        snapshot.partitions.keys().filter_map(|id| snapshot.base_table_name(*id)).collect();
    ids.retain(|id| snapshot.table_names.get(id).is_none_or(|name| !partitioned.contains(&**name)));

    ids.into_iter().map(|id| table_keys(snapshot, id)).collect()
}

fn overlaps(keys: &Range<Key>, start: &Key, end: &Key) -> bool {
    keys.start < *end && (keys.end.is_empty() || *start < keys.end)
}

fn group_by_damage<Id: Copy, Damage: Copy + Ord>(
    damages: &BTreeMap<Id, Damage>,
) -> BTreeMap<Damage, Vec<Id>> {
    let mut groups: BTreeMap<Damage, Vec<Id>> = BTreeMap::new();
    for (id, damage) in damages {
        groups.entry(*damage).or_default().push(*id);
    }
    groups
}
