//! The plan beside what PD did: recoveries of random clusters, recorded from PD itself. The plan is
//! made of the two files that an operator could save before.

use std::collections::BTreeSet;

use cluster_files::{Problem, Snapshot};
use diagnosis::FailurePlan;
use sim::region::{Key, Region};
use sim::{RegionId, TableId};

use crate::{before, recorded, recoveries, stores_and_regions};

/// What PD did, as `unsafe remove-failed-stores show` told it.
struct Playthrough {
    forced: BTreeSet<RegionId>,
    /// The ranges of the Regions that it created, by their start keys.
    created: BTreeSet<(Key, Key)>,
    tables: BTreeSet<TableId>,
}

#[test]
fn the_plan_names_what_pd_then_did() {
    for name in recoveries() {
        let snapshot = before(&name);
        assert_eq!(snapshot.problems, [], "{name}");
        let plan = FailurePlan::new(&snapshot, None);
        let course = Playthrough::read(&recorded(&name, "commands.txt"));

        let lost: BTreeSet<RegionId> =
            plan.majority_lost.iter().chain(&plan.all_voters_lost).copied().collect();
        let emptied: BTreeSet<RegionId> = plan.emptied.iter().copied().collect();
        assert_eq!(&lost - &emptied, course.forced, "{name}: leaders by force");
        assert_eq!(ranges(&snapshot, &emptied), course.created, "{name}: empty ranges");

        let hit = plan.tables.iter().filter(|table| table.hit > 0).map(|table| table.id);
        let hit: BTreeSet<TableId> = hit.collect();
        assert!(course.tables.is_subset(&hit), "{name}: {:?} of {hit:?}", course.tables);
        // PD's list lacks tables in the midst of an emptied range, and no others.
        let is_emptied = |table: &TableId| {
            let begins_in = |region: &&Region| region.start.table() == Some(*table);
            let mut regions = snapshot.regions.iter().filter(begins_in);
            regions.any(|region| emptied.contains(&region.id))
        };
        assert!((&hit - &course.tables).iter().all(is_emptied), "{name}: {hit:?}");
    }
}

#[test]
fn files_of_two_clusters_or_moments_are_not_believed() {
    for (stores, regions) in [("12-7.1.6", "14-8.5.2"), ("12-7.1.6", "01-8.5.7")] {
        let snapshot =
            stores_and_regions(&recorded(stores, "store.json"), &recorded(regions, "region.json"));
        assert!(!snapshot.is_complete(), "{stores} and {regions}: {:?}", snapshot.problems);
    }
    // The list of stores was saved before they failed.
    let stores = recorded("14-8.5.2", "store.json");
    let stores = stores.replace("Disconnected", "Up").replace("Down", "Up");
    let stale = stores_and_regions(&stores, &recorded("14-8.5.2", "region.json"));
    let is_outdated = |problem: &Problem| matches!(problem, Problem::ReportedDown { .. });
    assert!(stale.problems.iter().any(is_outdated), "{:?}", stale.problems);
}

/// The ranges that these Regions cover, each as wide as it can be.
fn ranges(snapshot: &Snapshot, regions: &BTreeSet<RegionId>) -> BTreeSet<(Key, Key)> {
    let mut ranges: Vec<(Key, Key)> = Vec::new();
    for region in snapshot.regions.iter().filter(|region| regions.contains(&region.id)) {
        match ranges.last_mut().filter(|(_, end)| *end == region.start) {
            Some((_, end)) => *end = region.end.clone(),
            None => ranges.push((region.start.clone(), region.end.clone())),
        }
    }
    ranges.into_iter().collect()
}

impl Playthrough {
    fn read(commands: &str) -> Playthrough {
        let created = commands.lines().filter(|line| line.contains("\"create region "));
        Playthrough {
            forced: ids(commands, "force leader on regions:").map(RegionId).collect(),
            created: created.map(|line| (key(line, "start_key"), key(line, "end_key"))).collect(),
            tables: ids(commands, "affected table ids:").map(TableId).collect(),
        }
    }
}

/// The ids that PD lists after these words.
fn ids<'a>(commands: &'a str, words: &'a str) -> impl Iterator<Item = u64> + 'a {
    let lists = commands.lines().filter_map(move |line| line.split_once(words));
    let ids = lists.flat_map(|(_, ids)| ids.trim_end_matches(['"', ',']).split(','));
    ids.filter_map(|id| id.trim().parse().ok())
}

/// The key of this name in PD's words for a Region; an unbounded one is left out there.
fn key(line: &str, name: &str) -> Key {
    let Some((_, rest)) = line.split_once(&format!("{name}:\\\"")) else { return Key::default() };
    let hex = rest.split('\\').next().unwrap_or_default();
    let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).expect("PD prints keys as hex");
    Key::new(&(0..hex.len()).step_by(2).map(byte).collect::<Vec<u8>>())
}
