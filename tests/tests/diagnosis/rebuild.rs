//! A report on a silent store says what happens if nobody acts. `exam::rebuild` compares that with
//! the simulation; these tests are about its words.

use diagnosis::before::Safety;
use sim::StoreId;
use sim::health::Code;
use tests::exam::rebuild::replicas_after;

use super::situation::{FIVE, Situation};

const THREE: &str = "store 1,2,3 tikv\ntable shop.orders regions 4";

#[track_caller]
fn assert_says(situation: &Situation, words: &str) {
    for report in [situation.short(), situation.printed()] {
        assert!(report.contains(words), "{report}");
    }
}

#[test]
fn with_as_many_stores_as_replicas_pd_cannot_rebuild() {
    let dead = Situation::after(THREE, "stop store 3; wait 3m");
    assert_says(&dead, "PD cannot rebuild the replicas by itself. Too few TiKV stores");
    assert_says(&dead, "One more failure can stop reads and writes");
    assert!(dead.short().starts_with("Degraded: TiKV 3 (tikv-3:20160) does not report to PD\n"));
}

#[test]
fn a_blocked_tiflash_replica_does_not_hide_that_pd_rebuilds_the_rest() {
    let mut silent = Situation::after(FIVE, "stop store 5,7; wait 190s");
    assert_says(&silent, "PD cannot rebuild 8 of the ");
    assert_says(&silent, "PD starts to rebuild the rest in about 27 min");

    assert_eq!(replicas_after(&mut silent.run, StoreId(5), 45 * 60), 0);
    assert_eq!(replicas_after(&mut silent.run, StoreId(7), 0), 8);
}

#[test]
fn the_wait_follows_the_setting_of_the_cluster() {
    let lines = "pd-ctl config set max-store-down-time 2h; stop store 5; wait 190s";
    let silent = Situation::after(FIVE, lines);
    assert_says(&silent, "If nobody acts, PD starts to rebuild the replicas in about 1 h 57 min");
    assert_says(&silent.without("config.json"), "With default settings, PD starts");
}

#[test]
fn a_setting_that_blocks_the_rebuild_is_named() {
    let lines = "pd-ctl config set replica-schedule-limit 0; stop store 5; wait 1m";
    assert_says(&Situation::after(FIVE, lines), "by itself. `replica-schedule-limit` is 0");
}

#[test]
fn without_placement_rules_neither_a_rebuild_nor_a_scale_in_is_promised() {
    let rules_off = |lines| {
        let setting = |value| format!(r#""enable-placement-rules": "{value}""#);
        Situation::after(FIVE, lines).edit(&setting(true), &setting(false))
    };
    assert_says(&rules_off("stop store 5; wait 1m"), "replicas: `enable-placement-rules` is off");
    rules_off("wait 1s").answers(
        "pd-ctl store delete 4",
        Safety::Unknown,
        "placement-rules` is off",
    );
}

#[test]
fn without_the_regions_nothing_is_promised() {
    let silent = Situation::after(FIVE, "stop store 5; wait 1m").without("region.json");
    assert_says(&silent, "unknown whether PD can rebuild the replicas: the files are incomplete");
}

#[test]
fn a_fault_that_may_hold_up_the_rebuild_is_named() {
    let silent = Situation::after(FIVE, "stop store 5; wait 1m");
    let shared = silent.edit("tiflash-7:20170", "tiflash-6:20170");
    assert_says(&shared, "replicas: [address-shared] may block the rebuild");
}

#[test]
fn the_tables_with_one_tiflash_replica_left_are_named() {
    let silent = Situation::after(FIVE, "stop store 7; wait 1m");
    assert_says(&silent, "queries on TiFlash can fail for shop.orders");
}

#[test]
fn pd_does_not_wait_for_a_dead_store_that_is_being_scaled_in() {
    let leaving = Situation::after(FIVE, "stop store 5; wait 1m; pd-ctl store delete 5; wait 1s");
    assert_says(&leaving, "PD is rebuilding the replicas");
}

/// In pd#3353, a move waits to hand its leader to a dead store, and leaves its learner behind.
#[test]
fn a_leftover_learner_on_the_only_free_store_is_named() {
    let setup = "store 1,2,3,4 tikv\ntable 101 app.t\n\
                 region 10 before app.t leader 3 voters 1 3 4\n\
                 region 15 table app.t index leader 3 voters 1 3 4\n\
                 region 20 table app.t rows .. leader 1 voters 1 2 3\n\
                 region 40 after app.t leader 3 voters 1 3 4";
    let cluster = tests::script::cluster_of("leftover", setup);
    let run = scenario::Run::from_releases(cluster, &[sim::Release::V6_5_0], None);
    let waiting = Situation { run: run.expect("the cluster is whole"), files: Vec::new() }
        .then("wait 20s; stop store 2; pd-ctl operator add transfer-peer 20 1 4; wait 4m");
    assert!(waiting.finding(Code::OperatorRunning).meaning.contains("until it times out"));

    let blocked = waiting.then("wait 45m");
    let report = blocked.short();
    assert!(report.contains("remove-peer REGION_ID STORE_ID`: Region 20 on store 4"), "{report}");
    assert!(!report.contains("Too few TiKV stores"), "{report}");

    // The removal is recommended, and the cure that adds a store keeps its number.
    let leaving = blocked.then("pd-ctl store delete 2; wait 1m");
    let finding = leaving.finding(Code::FewReplicas);
    let removal = finding.cures[0].steps[0].command();
    assert_eq!(removal, "pd-ctl operator add remove-peer 20 4");
    assert_eq!([finding.cure_number(0), finding.cure_number(1)], [2, 1]);
    let report = leaving.short();
    assert!(
        report.contains(&format!("    {removal}\n")) && !report.contains("scale-out"),
        "{report}"
    );

    let repaired = leaving.then(&format!("{removal}; wait 2m"));
    assert_eq!(repaired.health(), sim::health::Health::Healthy, "{}", repaired.short());
}

#[test]
fn regions_that_lack_voters_are_not_called_rebuilt() {
    let commands = "pd-ctl config set replica-schedule-limit 0; \
        pd-ctl config set region-schedule-limit 0; stop store 2,3; wait 1m; stop store 1,4; \
        tikv-ctl --data-dir /tikv/1/data unsafe-recover remove-fail-stores -s 2,3 --all-regions; \
        start store 1,4; wait 3m";
    let setup = "store 1,2,3,4 tikv\ntable 101 app.t\n\
                 region 10 before app.t voters 1 2 3\n\
                 region 15 table app.t index voters 1 2 3\n\
                 region 20 table app.t rows .. voters 1 2 3\n\
                 region 40 after app.t voters 1 2 3";
    let report = Situation::after(setup, commands).short();

    assert!(report.contains("still lack voters. One has only 1 of 3"), "{report}");
    assert!(!report.contains("nothing left to rebuild"), "{report}");
}
