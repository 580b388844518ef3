//! A message that several causes share is true of each, and no advice names a given-up store as one
//! to start.

use scenario::{ConsoleOutcome, Run, Scenario};
use sim::{Cluster, EventKind, Release, StoreId};
use tests::console::ask;
use tests::screen::Screen;
use view::judgement::{Explanation, Repair, Subject};
use view::why::refused::refusal_hint;
use view::words::narration::{TableNames, describe};
use view::{ClusterView, Lang, Projector};

/// Without stores 1 and 2, only Region 30 has no majority. Region 20 keeps its voter on store 1
/// through a recovery, because PD repairs nothing.
const CLUSTER: &str = "\
scenario five-stores
releases 8.5.2
store 1,2,3,4,5 tikv
table 100 shop.orders
region 10 before shop.orders leader 3 voters 3 4 5
region 20 table shop.orders index leader 3 voters 1 3 4
region 30 table shop.orders rows .. leader 1 voters 1 2 3
region 40 after shop.orders leader 3 voters 3 4 5
step
    wait 5s
";
const STOP_TWO: &str = "config set replica-schedule-limit 0; stop store 1,2; wait 1m";
/// Rebuilds PD, which then has no record of the stopped stores.
const REBUILD_PD: &str = "stop store 3,4,5; stop pd; pd-server --force-new-cluster; wait 10s; \
    pd-recover --from-old-member; stop pd; start pd; wait 10s; start store 3,4,5; wait 40s";
const AUTO_DETECT: &str = "unsafe remove-failed-stores --auto-detect";

/// Plays commands that are separated by semicolons. Returns the run and the last answer.
fn play(commands: &str) -> (Run, String) {
    let scenario = Scenario::parse("test.scn", CLUSTER).expect("it is valid");
    let mut run = Run::from_releases(scenario, &[Release::V8_5_2], None).expect("it is valid");
    run.start_all_steps();
    run.finish_script();
    let answer = ask(&mut run, commands);
    (run, answer)
}

fn cluster(run: &Run) -> &Cluster {
    &run.clusters()[0].cluster
}

fn project(run: &Run) -> ClusterView {
    Projector::default().project(cluster(run))
}

/// The hint below the refusal of the last command.
fn hint_after(commands: &str) -> String {
    let (setup, last) = commands.rsplit_once("; ").unwrap_or(("", commands));
    let (run, answer) = play(&format!("{setup}; refused: {last}"));
    let outcome = &run.issued().last().expect("it was issued").outcomes[0];
    let Some(ConsoleOutcome::Refused(refusal)) = outcome else {
        panic!("{commands} is not refused: {answer}");
    };
    refusal_hint(refusal).text(true, Lang::En)
}

fn narrated_sentence(run: &Run) -> String {
    Screen::showing(run).narrate(&[0], None).sentence
}

#[test]
fn a_hint_fits_each_cause_of_its_refusal() {
    let empty_pd = "stop pd; lose pd disks; start pd; wait 30s; pd-recover --from-old-member";
    let scale_in = "tiup cluster scale-in regionscope -N";
    let all_tikv = "tikv-1:20160,tikv-2:20160,tikv-3:20160,tikv-4:20160,tikv-5:20160";
    let scale_out = "tiup cluster scale-out regionscope <(echo 'tikv_servers: [{host: tikv-1}]')";
    let policy = "CREATE PLACEMENT POLICY p";
    for (commands, start) in [
        (empty_pd.to_owned(), "`--from-old-member` needs a PD that has its old data."),
        (format!("{scale_in} {all_tikv}"), "A cluster must keep at least one TiKV node"),
        (format!("{scale_in} tikv-77:20160"), "To list the nodes of the topology"),
        (scale_out.to_owned(), "Each node needs its own address"),
        (format!("{policy} FOLLOWERS=9;"), "TiDB checks each option"),
    ] {
        let hint = hint_after(&commands);
        assert!(hint.starts_with(start), "{commands}: {hint}");
    }

    let pd_with_data = "pd-recover --cluster-id 7501146639360659914 --alloc-id 100000000";
    for (commands, part) in [
        (pd_with_data.to_owned(), "`--alloc-id` is for an empty PD"),
        (format!("{policy} PRIMARY_REGION=\"x\" REGIONS=\"y,z\";"), "must include the `PRIMARY"),
        (format!("{policy} REGIONS=\"x\" CONSTRAINTS=\"[+zone=a]\";"), "excludes `REGIONS`"),
        ("stop store 1; add store 6 tikv address tikv-1:20160".to_owned(), "An old store tries"),
        ("stop store 1; lose disk of 1; start store 1".to_owned(), "its data is lost"),
    ] {
        let hint = hint_after(&commands);
        assert!(hint.contains(part), "{commands}: {hint}");
    }
}

#[test]
fn a_split_that_halted_scheduling_refuses_is_not_blamed_on_a_recovery() {
    let (run, _) =
        play("config set halt-scheduling true; SPLIT TABLE shop.orders BY (1000); wait 10s");
    let mut events = cluster(&run).events().iter();
    let refused = events.find(|event| matches!(event.kind, EventKind::SplitRefused { .. }));
    let names = TableNames::from_cluster(cluster(&run));
    let sentence = describe(refused.expect("PD refuses the split"), &names, Lang::En);
    assert_eq!(sentence.text, "PD rejected the split of Region 30: scheduling is halted");
}

#[test]
fn the_narrator_speaks_of_tombstones_only_if_the_recovery_names_its_stores() {
    let (named, _) = play(&format!("{STOP_TWO}; unsafe remove-failed-stores 1,2"));
    let sentence = narrated_sentence(&named);
    assert!(sentence.contains("marks the failed stores as Tombstone"), "{sentence}");

    let (detected, _) = play(&format!("{STOP_TWO}; {REBUILD_PD}; {AUTO_DETECT}"));
    let sentence = narrated_sentence(&detected);
    assert!(sentence.contains("Unknown and removed stores count as failed"), "{sentence}");
}

/// Gives up stores 1 and 2 so that PD has no record of them, and would accept them again.
fn recover_without_tombstones() -> String {
    format!("{STOP_TWO}; {REBUILD_PD}; {AUTO_DETECT}; wait until recovery finished; wait 1m")
}

#[test]
fn the_narrator_does_not_advise_starting_a_store_that_a_recovery_has_replaced() {
    let (run, _) = play(&format!("{}; stop store 4; wait 1m", recover_without_tombstones()));
    let view = project(&run);
    let given_up = view.matrix.store(StoreId(1)).expect("it is still deployed");
    assert!(given_up.can_start_with_data(), "PD would accept it");

    let sentence = narrated_sentence(&run);
    assert!(sentence.contains("Start TiKV 4 again"), "{sentence}");
}

#[test]
fn the_filled_button_starts_no_store_that_a_recovery_has_replaced() {
    let offers_start = |commands: &str| {
        let repairs = Explanation::all_repairs(&project(&play(commands).0), &[], Subject::Cluster);
        repairs.iter().any(|repair| matches!(repair, Repair::Start(_)))
    };
    assert!(offers_start(STOP_TWO));
    assert!(!offers_start(&recover_without_tombstones()));
}

#[test]
fn an_upgrade_warns_against_starting_the_given_up_stores_that_it_skips() {
    let upgrade = "tiup cluster upgrade regionscope v8.5.8";
    let (_, answer) = play(&format!("{}; {upgrade}", recover_without_tombstones()));
    let note = answer.lines().find(|line| line.contains(": 1,2.")).expect(&answer);
    assert!(note.contains("Never start a store that was removed by unsafe recovery"), "{note}");
}
