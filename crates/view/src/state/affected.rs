//! The effect of a failure on the tables: which have lost writes, which have Regions that unsafe
//! recovery created empty, and which wait for TiFlash. Operators are asked this after an incident.

use serde::Serialize;
use sim::Cluster;
use sim::tidb::Table;
use text::text;

use crate::Lang;

/// A table that has lost data, or waits for its TiFlash replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AffectedTable {
    /// `db.name`.
    pub name: String,
    /// Acknowledged writes that unsafe recovery has lost.
    pub lost_writes: u64,
    /// Regions that unsafe recovery has created empty, since no replica of them was left.
    pub empty_regions: usize,
    /// Whether it should have a TiFlash replica, but has none that queries can use.
    pub waits_for_tiflash: bool,
}

impl AffectedTable {
    /// The affected tables of a cluster, by ascending table ID.
    pub fn all(cluster: &Cluster) -> Vec<AffectedTable> {
        let stats = cluster.client_stats();
        let affected = |table: &Table| {
            let lost_writes = stats.lost_in_table(table.id);
            let empty_regions = stats.created_empty_in(table.id);
            let waits_for_tiflash = table.awaits_tiflash();
            let is_affected = lost_writes > 0 || empty_regions > 0 || waits_for_tiflash;
            is_affected.then(|| AffectedTable {
                name: table.name.clone(),
                lost_writes,
                empty_regions,
                waits_for_tiflash,
            })
        };
        cluster.tidb().tables().filter_map(affected).collect()
    }
}

/// A label and a list of table names for each kind of harm that occurs, the worst first. A list
/// names at most `max_names` tables, and counts the others.
pub fn describe_harms(
    tables: &[AffectedTable],
    max_names: usize,
    lang: Lang,
) -> Vec<(&'static str, String)> {
    // `list` names the tables with one kind of harm; `None` if there is no such table.
    let list = |name_if_harmed: &dyn Fn(&AffectedTable) -> Option<String>| {
        let names: Vec<String> = tables.iter().filter_map(name_if_harmed).collect();
        let more = names.len().saturating_sub(max_names);
        if names.is_empty() {
            None
        } else if more == 0 {
            Some(names.join(", "))
        } else {
            Some(text!(lang, "affected-more", tables = names[..max_names].join(", "), more))
        }
    };
    let with_count = |name: &str, count: u64| (count > 0).then(|| format!("{name} ({count})"));

    let lost = list(&|table| with_count(&table.name, table.lost_writes));
    let empty = list(&|table| with_count(&table.name, table.empty_regions as u64));
    let waiting = list(&|table| table.waits_for_tiflash.then(|| table.name.clone()));
    let harms = [
        lost.map(|tables| (lang.text("affected-lost-writes"), tables)),
        empty.map(|tables| (lang.text("affected-empty-regions"), tables)),
        waiting.map(|tables| (lang.text("affected-tiflash"), tables)),
    ];
    harms.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn losses_come_first_and_by_name() {
        let table = |name: &str, lost_writes, empty_regions, waits_for_tiflash| AffectedTable {
            name: name.to_owned(),
            lost_writes,
            empty_regions,
            waits_for_tiflash,
        };
        let tables = [
            table("shop.a", 0, 0, true),
            table("shop.b", 12, 0, true),
            table("shop.c", 3, 2, false),
        ];
        assert_eq!(
            describe_harms(&tables, 2, Lang::En),
            [
                ("lost writes", "shop.b (12), shop.c (3)".to_owned()),
                ("Regions created empty", "shop.c (2)".to_owned()),
                ("TiFlash replica missing", "shop.a, shop.b".to_owned()),
            ]
        );
        let worst = ("lost writes", "shop.b (12) and 1 more table".to_owned());
        assert_eq!(describe_harms(&tables, 1, Lang::En)[0], worst);
        assert!(describe_harms(&[], 9, Lang::En).is_empty());
    }
}
