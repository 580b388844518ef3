//! The page "Check your cluster", from the files to its HTML, the lab and the playground.

use std::collections::BTreeSet;
use std::fs;

use cluster_files::{Reader, RecoveryStage, Snapshot};
use diagnosis::{FailurePlan, Report, ReportOptions};
use diagnosis_page::Planner;
use diagnosis_page::page::ReportPage;
use real_cluster::CureId;
use real_cluster::KeptNames;
use scenario::{ConsoleOutcome, Run, SavedRun};
use sim::health::{Code, Diagnosis};
use sim::region::{Key, Region};
use sim::{RegionId, Release, StoreId, TableId};
use tests::console::type_line;
use tests::project;
use view::judgement::ReplicaState;
use view::picture::Caption;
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

/// The files of the cluster in a folder of `tests/plans`, and these texts.
fn case(name: &str, texts: &[&str]) -> Snapshot {
    let mut reader = Reader::default();
    let files = fs::read_dir(project::root().join("tests/plans").join(name));
    for path in files.expect("the case exists").map(|file| file.expect("it is listed").path()) {
        let name = path.file_name().expect("a file has a name").to_string_lossy();
        if !["cluster.scn", "commands.txt", "store-4.json"].contains(&&*name) {
            let content = fs::read(&path).expect("it can be read");
            reader.read(&name, content.as_slice()).expect("memory can be read");
        }
    }
    for text in texts {
        reader.read("paste", text.as_bytes()).expect("memory can be read");
    }
    reader.finish()
}

fn report<'a>(snapshot: &'a Snapshot, failed: Option<&BTreeSet<StoreId>>) -> Report<'a> {
    Report::new(snapshot, &ReportOptions { failed: failed.cloned(), ..ReportOptions::default() })
}

fn html(snapshot: &Snapshot, failed: Option<&BTreeSet<StoreId>>) -> String {
    site::render_html(ReportPage::new(&report(snapshot, failed)).html())
}

/// Plays each cure that the page offers to try. Returns their IDs.
fn try_all(name: &str, snapshot: &Snapshot) -> Vec<String> {
    let (own, masked) = (report(snapshot, None), snapshot.clone().masked());
    let page = site::render_html(ReportPage::new(&own).html());
    let masked = report(&masked, None);
    let has_button = |id: &CureId| page.contains(&format!("data-cure=\"{id}\""));
    let offered: Vec<CureId> = CureId::all(&own).into_iter().filter(has_button).collect();
    for id in &offered {
        let code = if let CureId::Finding(code, _) = id { *code } else { Code::NoMajority };
        let file = real_cluster::cure_run_file(&masked, &id.to_string());
        let file = file.unwrap_or_else(|| panic!("{name}: {id} has a button and no run"));
        let SavedRun { scenario, record, .. } =
            SavedRun::from_file(name, &file).expect("it is a run");
        let mut run = Run::replay(scenario, &record).expect("its cluster is right");
        let has_fault = |run: &Run| {
            Diagnosis::from_facts(&run.clusters()[0].cluster.facts()).finding(code).is_some()
        };
        assert!(has_fault(&run), "{name}: {code:?} is not there before {id}:\n{file}");
        assert_eq!(run.start_next_step(), Some(1), "{name}: the cure is the next step");
        run.finish_script();
        for issued in run.issued() {
            let outcome = &issued.outcomes[0];
            let fails =
                matches!(outcome, Some(ConsoleOutcome::Refused(_) | ConsoleOutcome::NotReached(_)));
            assert!(!fails, "{name}, {id}: {}: {outcome:?}", issued.request);
        }
        assert!(!has_fault(&run), "{name}: {code:?} is still there after {id}:\n{file}");
    }
    offered.iter().map(CureId::to_string).collect()
}

#[test]
fn each_offered_cure_finds_its_fault_in_the_playground_and_ends_it() {
    let settings = r#"{"schedule":{"leader-schedule-limit":0,"region-schedule-limit":2048,
        "replica-schedule-limit":64,"halt-scheduling":"true"},"replication":{"max-replicas":3}}"#;
    let evicted = r#"{"store-id-ranges":{"2":[{"start-key":"","end-key":""}]}}"#;
    let mut full = case("restart-or-scale-in", &[]);
    let disk = full.stores.get_mut(&StoreId(1)).and_then(|store| store.space.as_mut());
    disk.expect("the files have its disk").available_mib = 0;
    for (name, snapshot, cures) in [
        ("inside-18440", case("inside-18440", &[]), "dead-learner/0 dead-learner/1"),
        ("stuck-offline", case("stuck-offline", &[]), "store-offline/0 store-offline/1"),
        ("lost majority", case("partitioned-table", &[]), "no-majority/0 start/0 recovery"),
        (
            "settings",
            case("restart-or-scale-in", &[settings, evicted]),
            "scheduling-halted/0 schedule-limit-zero/0 evict-leader/0",
        ),
        ("full disk", full, "disk-full/0"),
    ] {
        let tried = try_all(name, &snapshot);
        let is_tried = |cure: &str| tried.iter().any(|id| id == cure);
        assert!(cures.split(' ').all(is_tried), "{name}: only {tried:?}");
    }
}

#[test]
fn no_cure_is_offered_whose_fault_the_playground_would_lack() {
    for name in ["down-peer", "hanging-recovery", "witness", "keyspaces"] {
        assert_eq!(try_all(name, &case(name, &[])), [""; 0], "{name}");
    }
}

#[test]
fn dead_learners_on_a_living_store_are_drawn_dead_and_apart() {
    let page = html(&case("inside-18440", &[]), None);
    assert!(page.contains("<strong>Degraded: PD will not rebuild dead TiFlash"), "{page}");
    assert!(
        page.contains("incidents/tikv-18440.html") && !page.contains("Recovery plan"),
        "{page}"
    );
    let snapshot = case("inside-18440", &[]);
    let picture = ReportPage::new(&report(&snapshot, None)).picture(1_100, 15);
    let marks = |name: &str| {
        let mut blocks = picture.panels[0].blocks.iter();
        let block = blocks.find(|it| it.caption.as_ref().is_some_and(|it| it.name.contains(name)));
        block.expect(name).rows[0].members.iter().map(|member| member.state).collect::<Vec<_>>()
    };
    let members = picture.panels[0].rows().flat_map(|row| &row.members);
    let on_lost_tiflash: Vec<_> = members.filter(|member| member.store.0 == 502).collect();
    assert!(!on_lost_tiflash.is_empty() && on_lost_tiflash.iter().all(|member| member.is_learner));
    let (broken, healthy) = (marks("stock + 1 table"), marks("item"));
    assert!(
        broken.contains(&ReplicaState::Dead) && !broken.contains(&ReplicaState::Learner),
        "{broken:?}"
    );
    assert!(
        healthy.contains(&ReplicaState::Learner) && !healthy.contains(&ReplicaState::Dead),
        "{healthy:?}"
    );
}

#[test]
fn steps_keep_sql_apart_from_the_shell_and_set_apart_what_gives_up_stores() {
    let page = html(&case("partitioned-table", &[]), None);
    let blocks: Vec<&str> = page.split("data-tool=").skip(1).collect();
    for block in &blocks {
        let (block, _) = block.split_once("</pre>").expect("it has commands");
        assert_eq!(block.starts_with("\"sql\""), block.ends_with(';'), "{block}");
    }
    assert_eq!(blocks.len(), page.matches("data-do=\"copy\"").count());
    let (safe, rest) = page.split_once("gives-up").expect("the recovery is offered");
    assert!(!safe.contains("remove-failed-stores 1") && rest.contains("remove-failed-stores 1"));
    assert!(!safe.contains("scale-in") && !safe.contains("curl -X DELETE"), "{safe}");
    let (unfolded, _) = rest.split_once("<details><summary>Show the steps").expect("it is folded");
    assert!(unfolded.contains("cannot be undone") && !unfolded.contains("<pre"), "{unfolded}");
    let in_order = ["cluster start", "Before a rec", "stores 1", "scale-in CLU", "After a rec"];
    let (_, mut plan) = page.split_once("Recovery plan").expect("a majority is lost");
    for words in in_order {
        (_, plan) = plan.split_once(words).unwrap_or_else(|| panic!("{words} is early: {page}"));
    }
}

#[test]
fn living_stores_get_a_what_if_and_machines_are_told_apart() {
    let snapshot = case("restart-or-scale-in", &[]);
    let page = html(&snapshot, None);
    assert!(
        page.contains("machine 10.0.1.1 failed, 5 Regions would lose their majority"),
        "{page}"
    );
    let page = html(&snapshot, Some(&BTreeSet::from([1, 2].map(StoreId))));
    assert!(
        page.contains(">5 Regions would lose their majority without stores 1, 2</h1>"),
        "{page}"
    );
    assert!(page.contains("--before") && !page.contains("tiup cluster start"), "{page}");
}

#[test]
fn the_page_begins_with_what_users_have_lost() {
    let page = html(&case("policy-leaves-one-replica", &[]), None);
    let first_line = "<strong>Unavailable: 7 of 13 Regions can be neither read nor written";
    assert!(page.contains(first_line), "{page}");
}

#[test]
fn log_alone_gets_an_explanation_and_the_next_command() {
    let mut reader = Reader::default();
    let log = fs::read(project::root().join("tests/plans/inside-18440/tikv.log"));
    reader.read("tikv.log", log.expect("the case has it").as_slice()).expect("memory can be read");
    let page = html(&reader.finish(), None);
    for said in ["data-verdict=\"unknown\"", "PD has no record of store 502", "Next step"] {
        assert!(page.contains(said), "{said}: {page}");
    }
}

#[test]
fn the_verdict_is_followed_by_what_to_do_first() {
    let snapshot = cluster("01-8.5.7");
    let page = html(&snapshot, None);
    let heading = format!("<strong>{}</strong></h1>", report(&snapshot, None).headline());
    let next_step = "Next step</b> Start store 1 or store 4. One is enough, and no data is \
                     lost. Exception: never start a store that was removed with \
                     <code>tikv-ctl unsafe-recover</code>";
    assert!(page.contains(&heading) && page.contains(next_step), "{page}");
    let without_4 = BTreeSet::from([1, 6, 8].map(StoreId));
    let text = html(&snapshot, Some(&without_4));
    assert!(text.contains("<h1>With store 4 back: Every Region has its majority</h1>"), "{text}");
    assert!(!text.contains("remove-failed-stores 1"), "nobody has to recover then");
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
fn tables_of_a_large_cluster_are_folded() {
    let mut snapshot = cluster("01-8.5.7");
    let lost = FailurePlan::new(&snapshot, None).majority_lost[0];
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
    let picture = ReportPage::new(&report(&snapshot, None)).picture(1_100, 15);
    let blocks = &picture.panels[0].blocks;
    assert!((20..35).contains(&blocks.len()), "{} rows", blocks.len());
    assert_eq!(html(&snapshot, None).matches("<th scope=\"row\"").count(), blocks.len());
    // Each table of a row has lost so many Regions; those of the last row have together.
    let rows = blocks.iter().filter_map(|block| {
        let Caption { name, fault } = block.caption.as_ref()?;
        let count = name.split_once(" + ").and_then(|(_, rest)| rest.split_once(" table"));
        let others = count.map_or(Some(0), |(count, _)| count.parse().ok())?;
        Some((1 + others, fault.as_ref()?.1[0].split_once(" of ")?.0.parse().ok()?))
    });
    let mut rows: Vec<(usize, usize)> = rows.collect();
    rows.pop().expect("the Region after the tables is lost, too");
    let (_, last) = rows.pop().expect("there are rows");
    let lost = rows.iter().map(|(tables, hit)| tables * hit).sum::<usize>() + last;
    let tables = FailurePlan::new(&snapshot, None).tables;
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
    assert!(text.contains("\"switch:4\"") && !text.contains("\"switch:2\""), "{text}");
}

#[test]
fn running_recovery_is_shown_once_and_beside_it_what_comes_afterwards() {
    let mut snapshot = cluster("01-8.5.7");
    let info = "Unsafe recovery enters collect report stage".to_owned();
    let details = vec!["Failed stores 1, 4, 6, 8".to_owned()];
    snapshot.recovery.push(RecoveryStage { info, details, ..RecoveryStage::default() });
    let text = html(&snapshot, None);
    let (text, _) = text.split_once("<h2>Findings").expect("the recovery is a finding, too");
    assert_eq!(text.matches("PD is collecting a report").count(), 1, "{text}");
    assert!(text.contains("After a recovery") && !text.contains("Only if the data of"), "{text}");
    assert!(!text.contains("Only if store"), "{text}");
    // PD has given up the stores: it is too late to start one.
    assert!(!text.contains("Start store") && !text.contains("try to start the stores"), "{text}");
}

#[test]
fn lab_loses_the_regions_that_the_plan_names() {
    for name in ["01-8.5.7", "02-8.5.7", "04-8.5.7", "14-8.5.2"] {
        let snapshot = cluster(name);
        let plan = FailurePlan::new(&snapshot, None);
        let file = real_cluster::lab_run_file(
            &report(&snapshot.clone().masked(), None),
            &KeptNames::default(),
        );
        let saved = SavedRun::from_file(name, &file.expect("the lab can show it"));
        let scenario = saved.expect("it is a run").scenario;
        let run = Run::from_releases(scenario, &[Release::V8_5_8], None);
        let mut run = run.expect("its cluster is right");
        run.start_next_step();
        run.finish_script();
        let mut reader = Reader::default();
        for command in ["pd-ctl store", "pd-ctl region"] {
            let answer = type_line(&mut run, command);
            reader.read(command, answer.as_bytes()).expect("memory can be read");
        }
        let shown = Projector::default().project(&run.clusters()[0].cluster);
        assert_eq!(
            shown.totals.leaderless_regions,
            plan.regions.lost(),
            "{name}: not all are shown"
        );
        let in_lab = FailurePlan::new(&reader.finish(), None);
        assert_eq!(in_lab.failed, plan.failed, "{name}");
        assert_eq!(in_lab.majority_lost, plan.majority_lost, "{name}");
        assert_eq!(in_lab.all_voters_lost, plan.all_voters_lost, "{name}");
    }
}

#[test]
fn names_from_files_are_text_and_never_html() {
    let mut snapshot = cluster("01-8.5.7");
    let table = FailurePlan::new(&snapshot, None).tables[0].id;
    snapshot.table_names.insert(table, "shop.<img src=x onerror=alert(1)>".to_owned());
    assert!(!html(&snapshot, None).contains("<img"));
}

#[test]
fn lab_can_open_each_cluster_before_its_recovery_and_a_healthy_one() {
    for name in ["01-8.5.7", "06-8.5.7", "09-6.5.12", "14-8.5.2"] {
        let snapshot = cluster(name);
        for failed in [None, Some(BTreeSet::new())] {
            let file = real_cluster::lab_run_file(
                &report(&snapshot.clone().masked(), failed.as_ref()),
                &KeptNames::default(),
            );
            let file = file.expect("the lab can show it");
            let saved = SavedRun::from_file(name, &file).expect("it is a run");
            assert_eq!(saved.scenario.setup.regions.len(), snapshot.regions.len(), "{name}");
            assert_eq!(file.contains("stop store"), failed.is_none(), "{name}");
            assert!(saved.scenario.opening.get(Lang::En).contains("Regions"), "{name}");
        }
    }
}

/// The files do not say how many TiFlash replicas the table wants.
#[test]
fn tiflash_replicas_stay_in_the_lab() {
    let stores = r#"{"count":2,"stores":[
        {"store":{"id":1,"address":"a:1","state_name":"Up"},"status":{}},
        {"store":{"id":2,"address":"b:1","state_name":"Up",
                  "labels":[{"key":"engine","value":"tiflash"}]},"status":{}}]}"#;
    let regions = r#"{"count":1,"regions":[{"id":10,"end_key":"",
        "start_key":"7480000000000000FF2D00000000000000F8",
        "epoch":{"conf_ver":2,"version":1},"peers":[{"id":11,"store_id":1},
            {"id":12,"store_id":2,"role":1,"role_name":"Learner"}]}]}"#;
    let mut reader = Reader::default();
    for text in [stores, regions] {
        reader.read("pasted", text.as_bytes()).expect("a text can be read");
    }
    let snapshot = reader.finish();
    let report = Report::new(&snapshot, &ReportOptions::default());
    let file =
        real_cluster::lab_run_file(&report, &KeptNames::default()).expect("the lab can show it");
    assert!(file.contains("table 45 db.table_45 tiflash 1 available"), "{file}");
}

#[test]
fn ticket_begins_with_the_verdict_and_ends_with_what_is_masked() {
    let mut planner = Planner::default();
    let store = br#"{"store":{"id":1,"address":"10.0.0.9:20160","state_name":"Down"}}"#;
    assert!(!planner.read("paste", b"Is this of any use?"));
    assert!(planner.read("paste", store), "what was pasted before says nothing of this");
    planner.finish();
    let ticket = planner.ticket();
    assert!(ticket.starts_with("Degraded: "), "{ticket}");
    let last = ticket.lines().last().expect("it has lines");
    assert!(last.starts_with("Addresses, names and keys are masked"), "{ticket}");
    assert!(!ticket.contains("10.0.0.9"), "{ticket}");
}

#[test]
fn a_plan_for_the_loss_of_every_store_comes_to_an_end() {
    let mut planner = Planner::default();
    let store = br#"{"count":1,"stores":[{"store":{"id":1,"address":"a:20160","version":"8.5.7",
        "state_name":"Up"}}]}"#;
    let region = br#"{"count":1,"regions":[{"id":2,"start_key":"","end_key":"",
        "epoch":{"conf_ver":1,"version":1},"peers":[{"id":3,"store_id":1}]}]}"#;
    planner.read("store.json", store);
    planner.read("region.json", region);
    planner.finish();
    planner.set_failed("1");
    assert!(planner.ticket().contains("WHAT IF THESE STORES STOPPED: 1"), "{}", planner.ticket());
}
