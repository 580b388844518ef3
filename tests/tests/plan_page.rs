//! The page of the plan, from the files to its HTML and to the lab.

use std::collections::BTreeSet;
use std::fs;

use plan::{Plan, Reader, RecoveryStage, Snapshot};
use planner::page::{Page, live};
use scenario::{Run, Saved};
use sim::region::{Key, Region};
use sim::{RegionId, Release, StoreId, TableId};
use tests::console::type_line;
use tests::project;
use view::{Lang, Projector};

/// A recorded cluster before its recovery.
fn cluster(name: &str) -> Snapshot {
    let mut reader = Reader::default();
    for file in ["store.json", "region.json"] {
        let path = project::root().join("tests/recorded/recoveries").join(name).join(file);
        let text = fs::read(path).expect("it is part of the project");
        reader.read(file, text.as_slice()).expect("memory can be read");
    }
    reader.finish()
}

fn html(snapshot: &Snapshot, failed: Option<&BTreeSet<StoreId>>) -> String {
    let plan = Plan::of(snapshot, failed);
    site::rendered(Page::of(snapshot, &plan, &[], Lang::En).html())
}

#[test]
fn headline_says_what_to_do_first() {
    let snapshot = cluster("01-8.5.7");
    assert!(
        html(&snapshot, None).contains("<h1>Start store 1 or store 4, and nothing is lost</h1>")
    );
    let without_4 = BTreeSet::from([1, 6, 8].map(StoreId));
    let text = html(&snapshot, Some(&without_4));
    assert!(text.contains("<h1>With store 4 back: Every Region has its majority</h1>"), "{text}");
    assert!(!text.contains("remove-failed-stores"), "nobody has to recover then");
    assert!(text.contains("tiup cluster start CLUSTER_NAME -N 10.0.1.4:20160"), "{text}");
}

#[test]
fn row_says_how_few_of_its_regions_are_lost() {
    let text = html(&cluster("01-8.5.7"), None);
    assert!(text.contains("3 of 9 unavailable"), "{text}");
}

#[test]
fn store_that_would_help_comes_with_the_command_that_starts_it() {
    let mut snapshot = cluster("01-8.5.7");
    let start = "tiup cluster start CLUSTER_NAME -N 10.0.1.4:20160";
    assert!(html(&snapshot, None).contains(start));
    // What a file calls an address may be a command of its own.
    let store = snapshot.stores.get_mut(&StoreId(4)).expect("it was recorded");
    store.meta.address = "10.0.1.4:20160;reboot".to_owned();
    assert!(!html(&snapshot, None).contains("-N 10.0.1.4"));
}

#[test]
fn long_list_can_be_unfolded() {
    let text = html(&cluster("06-8.5.7"), Some(&BTreeSet::from([StoreId(1)])));
    let (_, rest) = text.split_once("<summary>… and ").expect("more stores could fail");
    let (count, rest) = rest.split_once(" more</summary>").expect("it says how many");
    let (rest, _) = rest.split_once("</details>").expect("they follow");
    assert_eq!(Ok(rest.matches("<p>").count()), count.parse(), "{rest}");
    assert!(!text.contains("--json"), "a page has no options");
}

#[test]
fn tables_of_a_large_cluster_are_folded() {
    let mut snapshot = cluster("01-8.5.7");
    let lost = Plan::of(&snapshot, None).majority_lost[0];
    let lost = snapshot.regions.iter().find(|region| region.id == lost).expect("it is there");
    let (lost, last) = (lost.clone(), snapshot.regions.pop().expect("it has Regions"));
    let (mut start, mut id) = (last.start, 1_000_000);
    // Two tables each have the same number of Regions, and so a row of their own.
    for table in 1_000..1_060 {
        for row in 1..table / 2 - 497 {
            let end = Key::record(TableId(table), row);
            id += 1;
            let id = RegionId(id);
            snapshot.regions.push(Region { id, start, end: end.clone(), ..lost.clone() });
            start = end;
        }
    }
    let text = html(&snapshot, None);
    let rows = text.matches("<tr").count();
    assert!((40..70).contains(&rows), "{rows} rows in two tables");
    // Each table of a row has lost so many Regions; those of the last row have together.
    let (members, _) = text.split_once("losses").expect("there is a second half");
    let number = |text: &str, before: &str, after: &str| -> Option<usize> {
        text.split_once(before)?.1.split_once(after)?.0.parse().ok()
    };
    let rows = members.split("class=\"name\"").skip(1).filter_map(|row| {
        let (names, hit) = row.split_once("<b ")?;
        Some((1 + number(names, " and ", " more").unwrap_or(0), number(hit, ">", " of ")?))
    });
    let mut rows: Vec<(usize, usize)> = rows.collect();
    rows.pop().expect("the Region after the tables is lost, too");
    let (_, last) = rows.pop().expect("there are rows");
    let lost = rows.iter().map(|(tables, hit)| tables * hit).sum::<usize>() + last;
    let tables = Plan::of(&snapshot, None).tables;
    assert_eq!(lost, tables.iter().map(|table| table.hit).sum::<usize>(), "{rows:?} {last}");
}

#[test]
fn dead_store_can_be_ticked_again_among_many() {
    let mut snapshot = cluster("01-8.5.7");
    let living = snapshot.stores[&StoreId(2)].clone();
    for id in (100..120).map(StoreId) {
        let mut store = living.clone();
        store.meta.id = id;
        snapshot.stores.insert(id, store);
    }
    let text = html(&snapshot, Some(&BTreeSet::from([1, 6, 8].map(StoreId))));
    assert!(text.contains("failed-4") && !text.contains("failed-2"), "{text}");
}

#[test]
fn running_recovery_is_shown_once_and_beside_it_what_comes_afterwards() {
    let mut snapshot = cluster("01-8.5.7");
    let info = "Unsafe recovery enters collect report stage".to_owned();
    let details = vec!["Failed stores 1, 4, 6, 8".to_owned()];
    snapshot.recovery.push(RecoveryStage { info, details, ..RecoveryStage::default() });
    let text = html(&snapshot, None);
    assert_eq!(text.matches("PD is collecting a report").count(), 1, "{text}");
    assert!(text.contains("AFTER A RECOVERY") && !text.contains("ONLY IF THE DATA"), "{text}");
    // PD has given up the stores: it is too late to start one.
    assert!(!text.contains("Start store") && !text.contains("tiup cluster start"), "{text}");
}

#[test]
fn lab_loses_the_regions_that_the_plan_names() {
    for name in ["01-8.5.7", "02-8.5.7", "04-8.5.7", "14-8.5.2"] {
        let snapshot = cluster(name);
        let plan = Plan::of(&snapshot, None);
        let file = live::live(&snapshot, &plan, [Release::V8_5_2, Release::V8_5_8], Lang::En);
        let saved = Saved::from_file(name, &file.expect("the lab can show it"));
        let scenario = saved.expect("it is a run").scenario;
        let run = Run::of_releases(scenario, &[Release::V8_5_8], None);
        let mut run = run.expect("its cluster is right");
        run.start_next_step();
        run.finish_script();
        let mut reader = Reader::default();
        for command in ["pd-ctl store", "pd-ctl region"] {
            let answer = type_line(&mut run, command);
            reader.read(command, answer.as_bytes()).expect("memory can be read");
        }
        let shown = Projector::default().project(&run.worlds()[0].cluster);
        assert_eq!(shown.headline.leaderless, plan.regions.lost(), "{name}: not all are shown");
        let in_lab = Plan::of(&reader.finish(), None);
        assert_eq!(in_lab.failed, plan.failed, "{name}");
        assert_eq!(in_lab.majority_lost, plan.majority_lost, "{name}");
        assert_eq!(in_lab.all_voters_lost, plan.all_voters_lost, "{name}");
    }
}

#[test]
fn names_from_files_are_text_and_never_html() {
    let mut snapshot = cluster("01-8.5.7");
    let table = Plan::of(&snapshot, None).tables[0].id;
    snapshot.table_names.insert(table, "shop.<img src=x onerror=alert(1)>".to_owned());
    assert!(!html(&snapshot, None).contains("<img"));
}

#[test]
fn lab_can_open_each_cluster_before_its_recovery_and_a_healthy_one() {
    let releases = [Release::V8_5_2, Release::V8_5_8];
    for name in ["01-8.5.7", "06-8.5.7", "09-6.5.12", "14-8.5.2"] {
        let snapshot = cluster(name);
        for failed in [None, Some(BTreeSet::new())] {
            let plan = Plan::of(&snapshot, failed.as_ref());
            let file =
                live::live(&snapshot, &plan, releases, Lang::En).expect("the lab can show it");
            let saved = Saved::from_file(name, &file).expect("it is a run");
            assert_eq!(saved.scenario.setup.regions.len(), snapshot.regions.len(), "{name}");
            assert_eq!(saved.record.inputs.is_empty(), plan.failed.is_empty(), "{name}");
            assert!(saved.scenario.opening.get(Lang::En).contains("Regions"), "{name}");
        }
    }
}
