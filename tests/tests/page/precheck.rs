//! The health check: each issue is found where it is and not where it is not, and the advice, when
//! carried out, makes the table healthy and gives up no store that can return.

use diagnosis::simulated::{StoppedStores, playable_cures};
use scenario::{ConsoleOutcome, Run, Scenario, library};
use sim::event::{OperatorName, RecoveryStage};
use sim::health::{HealthIssue, HealthScope};
use sim::ids::{MINUTE, SECOND};
use sim::store::StoreStatus;
use sim::{EventKind, Millis, PeerId, RegionId, Release, StoreId, TableId};
use tests::console::{enter, issue};
use tests::named_stores;
use view::Lang;
use view::guide::Advice;

const TABLE: RegionId = RegionId(20);

/// Five TiKV stores and TiFlash store 9; region 20 holds the rows of `test.t`, which has a learner
/// on 9; region 30 is another table's.
fn cluster(more: &str) -> Run {
    let text = format!(
        "scenario precheck\ntitle en -\ntitle zh -\nopening en -\nopening zh -\nseed 1\nend 1ms\n\
         max-replicas 3\n\
         store 1 tikv address 10.0.0.1:20160 heartbeat 1100ms\n\
         store 2 tikv address 10.0.0.2:20160 heartbeat 1200ms\n\
         store 3 tikv address 10.0.0.3:20160 heartbeat 1300ms\n\
         store 4 tikv address 10.0.0.4:20160 heartbeat 1400ms\n\
         store 5 tikv address 10.0.0.5:20160 heartbeat 1500ms\n\
         store 9 tiflash address 10.0.0.9:3930 heartbeat 1900ms\n\
         table 45 test.t tiflash 1 available\n\
         table 46 test.u\n\
         region 20 table test.t rows .. leader 1\n    voters 1 2 3\n    learners 9{more}\n\
         region 30 table test.u rows .. leader 4\n    voters 3 4 5\n\
         step\ntitle en -\ntitle zh -\ntext en -\ntext zh -\n    wait 1ms\n"
    );
    let scenario = Scenario::parse("precheck.scn", &text).unwrap_or_else(|error| panic!("{error}"));
    Run::from_releases(scenario, &[Release::V8_5_2], None).expect("the parser checked it")
}

fn quiet() -> Run {
    let mut run = cluster("");
    pass(&mut run, 15 * SECOND);
    run
}

fn pass(run: &mut Run, ms: u64) {
    run.advance(run.now().after(ms));
}

fn issues(run: &Run) -> Vec<HealthIssue> {
    run.clusters()[0].cluster.health("test.t").expect("there is such a table")
}

fn advice(run: &Run) -> Vec<Advice> {
    Advice::all(&run.clusters()[0].cluster, HealthScope::Table(TableId(45)))
}

/// What an operator types who follows the advice, a line each.
fn lines(advice: &[Advice]) -> Vec<Vec<String>> {
    advice.iter().map(|advice| advice.text(Lang::En).lines).collect()
}

/// Types the advice, a command a second.
fn type_advice(run: &mut Run, advice: &Advice) {
    for step in &advice.steps {
        issue(run, [step.clone()]);
        pass(run, SECOND);
    }
}

/// Does what the advice says. The table is healthy after the time that it names.
fn follow(run: &mut Run, advice: &Advice) {
    let end = run.now().after(advice.takes_ms + SECOND * advice.steps.len() as u64);
    type_advice(run, advice);
    run.advance(end.max(run.now()));
    assert_eq!(issues(run), [], "after {advice:?}");
}

fn store_not_up(issues: &[HealthIssue]) -> Option<(StoreId, Option<StoreStatus>)> {
    issues.iter().find_map(|issue| {
        let HealthIssue::StoreNotUp { region: TABLE, peer, status } = issue else { return None };
        Some((peer.store, *status))
    })
}

#[test]
fn advice_that_creates_a_region_empty_says_which_table_loses_rows() {
    let mut run = quiet();
    enter(&mut run, "stop store 1,2,3");
    pass(&mut run, MINUTE);
    let found = advice(&run);
    let warnings = |index: usize| found[index].text(Lang::En).warnings(None, Lang::En).concat();
    assert_eq!(warnings(0), "");
    assert!(warnings(1).contains("Rows of test.t"), "{found:?}");
}

#[test]
fn a_quiet_cluster_is_healthy_once_its_leaders_have_reported() {
    let mut run = cluster("");
    assert!(issues(&run).contains(&HealthIssue::UnknownToPd(TABLE)), "{:?}", issues(&run));
    assert!(!issues(&run).contains(&HealthIssue::UnknownToPd(RegionId(30))), "another table's");
    pass(&mut run, 15 * SECOND);
    assert_eq!(issues(&run), []);
    assert_eq!(run.clusters()[0].cluster.health("test.none"), None);
}

#[test]
fn a_stopped_store_is_named_and_starting_it_mends() {
    let mut run = quiet();
    enter(&mut run, "stop store 2");
    pass(&mut run, 30 * SECOND);
    let found = issues(&run);
    let stale = |issue: &HealthIssue| {
        matches!(
            issue,
            HealthIssue::HeartbeatStale { store: StoreId(2), silent_ms: Some(20_001..) }
        )
    };
    assert!(found.iter().any(stale), "{found:?}");
    assert_eq!(store_not_up(&found), Some((StoreId(2), Some(StoreStatus::Disconnected))));
    let found = advice(&run);
    let delete = ["pd-ctl store delete 2", "wait until store 2 is Tombstone"];
    assert_eq!(lines(&found), [&["start store 2"][..], &delete]);
    assert_eq!(found[1].gives_up, [StoreId(2)], "PD replaces its peers");
    follow(&mut run, &found[0]);
}

#[test]
fn a_lost_leader_waits_for_an_election_and_a_lost_quorum_for_its_stores() {
    let mut run = quiet();
    enter(&mut run, "stop store 1");
    let leaderless = |quorum_lost, stopped: &[u64]| HealthIssue::NoLeader {
        region: TABLE,
        stopped: stopped.iter().copied().map(StoreId).collect(),
        quorum_lost,
    };
    assert_eq!(issues(&run), [leaderless(false, &[1])]);
    enter(&mut run, "stop store 2");
    assert_eq!(issues(&run), [leaderless(true, &[1, 2])]);
    let found = advice(&run);
    // PD takes a store for failed after 20 s.
    let recovery =
        ["wait 20s", "pd-ctl unsafe remove-failed-stores 1,2", "wait until recovery finished"];
    assert_eq!(lines(&found), [&["start store 1,2"][..], &recovery]);
    follow(&mut run, &found[0]);
}

#[test]
fn a_recovery_under_way_and_the_dead_members_it_leaves_are_named() {
    let mut run = quiet();
    enter(&mut run, "stop store 1,2");
    pass(&mut run, 30 * SECOND);
    enter(&mut run, "pd-ctl unsafe remove-failed-stores 1,2");
    let running = |issue: &HealthIssue| matches!(issue, HealthIssue::RecoveryRuns(_));
    assert!(issues(&run).iter().any(running), "{:?}", issues(&run));
    assert_eq!(store_not_up(&issues(&run)), Some((StoreId(1), Some(StoreStatus::Tombstone))));
    // PD replaces the two voters on 4 and 5.
    let found = advice(&run);
    assert_eq!(lines(&found), [[""; 0]]);
    follow(&mut run, &found[0]);
}

#[test]
fn a_store_that_pd_cannot_empty_is_called_back() {
    let mut run = quiet();
    // Nothing can move off 9: there is no other TiFlash store.
    enter(&mut run, "pd-ctl config set max-replicas 1");
    enter(&mut run, "pd-ctl store delete 9");
    pass(&mut run, 5 * MINUTE);
    assert_eq!(store_not_up(&issues(&run)), Some((StoreId(9), Some(StoreStatus::Offline))));
    let found = advice(&run);
    assert_eq!(lines(&found), [["pd-ctl store cancel-delete 9"]]);
    assert_eq!(found[0].takes_ms, 0, "PD counts on it at once");
    enter(&mut run, "pd-ctl store cancel-delete 9");
    assert_eq!(issues(&run), []);
}

#[test]
fn an_endless_address_lookup_ends_once_nobody_has_a_member_there_and_with_a_restart() {
    let scenario = named_stores::tikv_18440();
    let mut run = Run::from_releases(scenario, &[Release::V8_5_2], None).expect("it can be run");
    run.start_all_steps();
    run.advance(run.scenario().end);
    let lookups = |run: &Run| {
        let stores = run.clusters()[0].cluster.stores();
        let connections = stores.flat_map(|store| store.client().connections_to(StoreId(502)));
        connections.filter(|to| to.failures > 0).count()
    };
    assert!(lookups(&run) > 0);
    let found = Advice::all(&run.clusters()[0].cluster, HealthScope::Store(StoreId(502)));
    let typed = &lines(&found)[0];
    assert!(typed[0].ends_with("SET TIFLASH REPLICA 0;"), "{typed:?}");
    assert!(typed.iter().any(|line| line.starts_with("tiup cluster reload ")), "{typed:?}");
    type_advice(&mut run, &found[0]);
    pass(&mut run, 10 * MINUTE);
    assert_eq!(lookups(&run), 0);
}

#[test]
fn a_store_that_pd_empties_only_needs_time() {
    let mut run = quiet();
    enter(&mut run, "pd-ctl store delete 1");
    assert_eq!(store_not_up(&issues(&run)), Some((StoreId(1), Some(StoreStatus::Offline))));
    assert_eq!(lines(&advice(&run)), [[""; 0]]);
}

#[test]
fn without_pd_nothing_can_be_known() {
    let mut run = quiet();
    enter(&mut run, "stop pd");
    assert_eq!(issues(&run), [HealthIssue::PdSilent]);
    let found = advice(&run);
    assert_eq!(lines(&found), [["start pd"]]);
    follow(&mut run, &found[0]);
}

#[test]
fn an_operator_is_named_if_it_is_on_a_region_of_the_table() {
    let mut run = quiet();
    enter(&mut run, "pd-ctl operator add transfer-leader 30 5");
    assert_eq!(issues(&run), [], "another table's");
    enter(&mut run, "pd-ctl operator add transfer-leader 20 2");
    let name = OperatorName::AdminTransferLeader;
    assert_eq!(issues(&run), [HealthIssue::OperatorUnderWay { region: TABLE, name }]);
    pass(&mut run, MINUTE);
    assert_eq!(issues(&run), []);
}

#[test]
fn pd_and_the_leader_disagree_until_the_heartbeat_arrives() {
    let mut run = quiet();
    enter(&mut run, "pd-ctl operator add add-learner 20 4");
    let changed = |run: &Run| {
        let events = run.clusters()[0].cluster.events().iter();
        events.rev().take(5).any(|e| matches!(e.kind, EventKind::MembershipChanged { .. }))
    };
    while !changed(&run) {
        pass(&mut run, 1);
    }
    // The first message to the new learner makes it.
    assert_eq!(run.clusters()[0].cluster.dead_peers(), []);
    let disagree = |issue: &HealthIssue| {
        matches!(issue, HealthIssue::Disagreement { region: TABLE, pd, leader }
            if pd.conf_ver < leader.conf_ver)
    };
    assert!(issues(&run).iter().any(disagree), "{:?}", issues(&run));
    pass(&mut run, 10);
    assert!(!issues(&run).iter().any(disagree), "{:?}", issues(&run));
}

#[test]
fn a_member_that_only_the_network_cuts_off_is_kept() {
    // PD replaces neither: their stores report to it (`rule_checker.go:isDownPeer`).
    for (cut, member) in [("cut 3 1,2", 3), ("cut 9 1,2,3", 9)] {
        let mut run = quiet();
        let before = run.clusters()[0].cluster.newest_region(TABLE).cloned().expect("it is there");
        enter(&mut run, cut);
        pass(&mut run, 40 * MINUTE);
        let found = issues(&run);
        let [HealthIssue::PeerDown { region: TABLE, peer, seconds: 600.. }] = found.as_slice()
        else {
            panic!("{found:?}");
        };
        assert_eq!(peer.store, StoreId(member));
        let found = advice(&run);
        assert_eq!(lines(&found), [[cut.replace("cut", "heal")]]);
        follow(&mut run, &found[0]);
        assert_eq!(run.clusters()[0].cluster.newest_region(TABLE), Some(&before), "nobody left");
    }
}

#[test]
fn a_learner_that_its_store_refuses_is_replaced_by_a_reset() {
    // It is pending at first, and down after ten minutes. Only a larger id is accepted there.
    // TiKV: `fsm/store.rs:check_msg`.
    for minutes in [1, 15] {
        let mut run = cluster(" missing 9 destroyed 24@9");
        pass(&mut run, minutes * MINUTE);
        let found = advice(&run);
        let reset = [
            "ALTER TABLE test.t SET TIFLASH REPLICA 0;",
            "wait until no learners test.t",
            "ALTER TABLE test.t SET TIFLASH REPLICA 1;",
            "wait until available test.t",
        ];
        assert_eq!(lines(&found), [reset]);
        follow(&mut run, &found[0]);
        let region = run.clusters()[0].cluster.newest_region(TABLE).expect("it is there").clone();
        let learner = region.peer_on(StoreId(9)).expect("PD gave it another");
        assert!(PeerId(24) < learner.id, "{learner:?}");
    }
}

#[test]
fn unsafe_recovery_is_advised_with_every_store_that_pd_misses() {
    // Region 20 lost 1 and 2. PD waits for a report of each store that is not named, so the
    // TiFlash store and one that the region has no peer on have to be named too.
    // PD: `unsafe_recovery_controller.go:RemoveFailedStores`.
    let lost = || {
        let mut run = quiet();
        enter(&mut run, "stop store 1,2,4,9");
        for store in [1, 2, 4, 9] {
            enter(&mut run, &format!("lose disk of {store}"));
        }
        pass(&mut run, MINUTE);
        run
    };
    let recovery = "pd-ctl unsafe remove-failed-stores 1,2,4,9";
    let mut run = lost();
    let found = advice(&run);
    assert_eq!(lines(&found)[0][0], recovery);
    assert_eq!(found[0].gives_up, [1, 2, 4, 9].map(StoreId));
    follow(&mut run, &found[0]);

    let mut run = lost();
    enter(&mut run, "pd-ctl unsafe remove-failed-stores 1,2");
    pass(&mut run, 12 * MINUTE);
    assert_eq!(run.clusters()[0].cluster.pd().recovery().stage(), RecoveryStage::Failed);
    // The full list still works; it names those that are Tombstone already.
    let found = advice(&run);
    assert_eq!(lines(&found)[0][0], recovery);
    follow(&mut run, &found[0]);
}

#[test]
fn the_recovery_of_tikv_18440_is_advised_as_the_incident_does_it() {
    let scenario = named_stores::tikv_18440();
    let mut run = Run::from_releases(scenario, &[Release::V8_5_2], None).expect("it can be run");
    run.start_all_steps();
    pass(&mut run, 50 * SECOND);
    let cluster = &run.clusters()[0].cluster;
    let table = cluster.tidb().table("tpcc.stock").expect("there is such a table").id;
    let found = lines(&Advice::all(cluster, HealthScope::Table(table)));
    assert_eq!(found[0][0], "start store 1,2,9", "only the voters are urgent");
    assert_eq!(found[1][0], "pd-ctl unsafe remove-failed-stores 1,2,9,502");
}

#[test]
fn no_recovery_is_advised_while_a_running_store_does_not_reach_pd() {
    let mut run = quiet();
    for line in ["stop store 1,2", "lose disk of 1", "lose disk of 2", "cut 5 pd"] {
        enter(&mut run, line);
    }
    pass(&mut run, MINUTE);
    let found = advice(&run);
    assert_eq!(
        lines(&found)[0][..3],
        ["heal 5 pd", "wait 90s", "pd-ctl unsafe remove-failed-stores 1,2"]
    );
    follow(&mut run, &found[0]);
}

#[test]
fn a_store_that_is_taken_offline_is_kept_before_a_recovery() {
    // Else PD may mark it as Tombstone when the recovery finishes, with the last replica of region
    // 20. PD: `cluster.go:checkStore`.
    let mut run = quiet();
    enter(&mut run, "pd-ctl config set halt-scheduling true");
    enter(&mut run, "pd-ctl store delete 3");
    for line in ["stop store 1,2", "lose disk of 1", "lose disk of 2"] {
        enter(&mut run, line);
    }
    pass(&mut run, MINUTE);
    assert!(issues(&run).contains(&HealthIssue::OfflineStoreAtRisk(StoreId(3))));
    let found = advice(&run);
    let keep = [
        "pd-ctl config set halt-scheduling false",
        "pd-ctl store cancel-delete 3",
        "pd-ctl unsafe remove-failed-stores 1,2",
    ];
    assert_eq!(lines(&found)[0][..3], keep);
}

#[test]
fn a_live_store_that_pd_marked_as_tombstone_is_let_in_again() {
    // See `docs/findings/live-store-tombstone.md`.
    let scenario = library::load("live-store-tombstone").expect("it is in the library");
    let mut run = Run::from_releases(scenario, &[Release::V8_5_2], None).expect("it can be run");
    run.start_all_steps();
    pass(&mut run, 10 * MINUTE);
    let cluster = &run.clusters()[0].cluster;
    let table = cluster.tidb().table("shop.orders").expect("there is such a table").id;
    let found = Advice::all(cluster, HealthScope::Table(table));
    let mut commands = lines(&found).remove(0);
    commands.retain(|line| !line.starts_with("wait"));
    assert_eq!(
        commands[..5],
        [
            "pd-ctl store remove-tombstone",
            "restart store 3",
            "restart store 4",
            "restart store 5",
            "start store 6"
        ]
    );
    assert_eq!((found[0].lost_writes, found[0].gives_up.as_slice()), (0, &[][..]));
    assert_eq!(found[1].gives_up, [1, 2, 6].map(StoreId), "if its disk is lost");
}

#[test]
fn a_recovered_region_that_pd_refuses_is_reported_with_the_one_in_its_way() {
    // Region 20 has split when its stores 1 and 2 are lost; store 3 still has the whole. When PD
    // restarts, it reads the lost half from its storage, and takes the whole for stale.
    // PD: `region.go:PreCheckPutRegion`.
    let store = |id| format!("store {id} tikv address 10.0.0.{id}:20160\n");
    let region = |id, place, voters| {
        format!("region {id} {place} version 50 conf_ver 5\n    voters {voters}\n")
    };
    let text = format!(
        "scenario refused\ntitle en -\ntitle zh -\nopening en -\nopening zh -\nseed 1\nend 1ms\n\
         max-replicas 3\n{}table 45 test.t\n{}{}{}{}\
         step\ntitle en -\ntitle zh -\ntext en -\ntext zh -\n    wait 1ms\n",
        (1..=5).map(store).collect::<String>(),
        region(10, "before test.t leader 3", "3 4 5"),
        region(15, "table test.t index leader 3", "3 4 5"),
        region(20, "table test.t rows .. leader 1", "1 2 3"),
        region(40, "after test.t leader 3", "3 4 5"),
    );
    let scenario = Scenario::parse("refused.scn", &text).unwrap_or_else(|error| panic!("{error}"));
    let run = Run::from_releases(scenario, &[Release::V8_5_7], None);
    let mut run = run.expect("the parser checked it");
    let script = [
        ("load all 1/s", 65 * SECOND),
        ("cut 3 1,2", SECOND),
        ("SPLIT TABLE test.t BETWEEN (0) AND (2000) REGIONS 2;", 5 * SECOND),
        ("stop store 1,2", 0),
        ("heal", 30 * SECOND),
        ("pd-ctl unsafe remove-failed-stores 1,2", 5 * MINUTE),
        ("stop pd", 2 * SECOND),
        ("start pd", 5 * MINUTE),
    ];
    for (line, wait_ms) in script {
        enter(&mut run, line);
        pass(&mut run, wait_ms);
    }
    let found = issues(&run);
    let refused = |issue: &&HealthIssue| matches!(issue, HealthIssue::RefusedByPd { .. });
    let Some(HealthIssue::RefusedByPd { region: TABLE, by }) = found.iter().find(refused) else {
        panic!("{found:?}");
    };
    assert!(!run.clusters()[0].cluster.region_ids().any(|id| id == *by), "no store has it");
    let found = advice(&run);
    assert!(found.iter().all(|advice| advice.gives_up.is_empty()), "no store is at fault");
    assert!(lines(&found)[0][0].ends_with(&format!("/admin/storage/region/{by}")), "{found:?}");
    follow(&mut run, &found[0]);
}

#[test]
fn stores_that_pd_has_no_record_of_are_found_by_auto_detect() {
    let mut run = quiet();
    enter(&mut run, "stop store 1,2,3,4,5,9");
    // pd-recover deletes the records of all stores; those that live register when they start.
    for line in ["stop pd", "pd-server --force-new-cluster"] {
        enter(&mut run, line);
    }
    pass(&mut run, 10 * SECOND);
    for line in ["pd-recover --from-old-member", "stop pd", "start pd"] {
        enter(&mut run, line);
    }
    pass(&mut run, 10 * SECOND);
    enter(&mut run, "start store 3,4,5,9");
    pass(&mut run, MINUTE);
    let found = lines(&advice(&run));
    assert_eq!(found[0][0], "start store 1,2");
    assert_eq!(found[1][0], "pd-ctl unsafe remove-failed-stores --auto-detect");
}

#[test]
fn an_election_that_the_network_prevents_needs_the_network() {
    let mut run = quiet();
    for line in ["cut 1 2,3", "cut 2 3", "stop store 1", "start store 1"] {
        enter(&mut run, line);
    }
    pass(&mut run, MINUTE);
    let found = advice(&run);
    assert_eq!(lines(&found), [["heal 1 2,3", "heal 2 3"]]);
    follow(&mut run, &found[0]);
}

#[test]
fn no_scale_out_is_planned_for_an_absurd_number_of_replicas() {
    let mut run = quiet();
    enter(&mut run, "pd-ctl config set max-replicas 4000000000");
    assert_eq!(playable_cures(&run.clusters()[0].cluster, StoppedStores::Return), []);
}

#[test]
fn a_process_that_hangs_is_resumed() {
    let mut run = quiet();
    enter(&mut run, "pause store 2");
    pass(&mut run, MINUTE);
    assert_eq!(lines(&advice(&run)), [["resume store 2"]]);
}

#[test]
fn a_script_waits_until_a_table_is_healthy() {
    let mut run = quiet();
    enter(&mut run, "stop store 2");
    pass(&mut run, 30 * SECOND);
    enter(&mut run, "start store 2");
    let from = run.now();
    enter(&mut run, "wait until healthy test.t for at most 5m");
    let reached = match run.issued().last().expect("it was issued").outcomes[0] {
        Some(ConsoleOutcome::Reached(at)) => at,
        ref other => panic!("{other:?}"),
    };
    assert!(from < reached && reached < Millis(from.0 + MINUTE), "{reached:?}");
    assert_eq!(issues(&run), []);
}
