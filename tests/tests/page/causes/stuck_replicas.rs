//! "Why is my TiFlash replica not available?" has one answer. For each ordinary cause, the
//! headline, *Why?*, `precheck` and `diagnose` name the same stage.

use diagnosis::findings::tiflash::stages::{ReplicaStage, StageState};
use diagnosis::report::json;
use sim::health::HealthScope;
use sim::{Release, TableId};
use tests::script::cluster_of;
use tests::{console, exam, operator};
use tool_output::answer::Precheck;
use view::guide::Advice;
use view::narrator::{stage_list_for, stage_lists};
use view::why::{CausePath, Question, WhySummary};
use view::words::narration::TableNames;

use super::*;

const CLUSTER: &str = "\
store 1,2,3 tikv capacity 500GiB
store 52,53 tiflash capacity 20GiB
table 101 shop.orders regions 6
table 102 shop.items regions 2";
const ORDERS: TableId = TableId(101);
const ASK: &str = "ALTER TABLE shop.orders SET TIFLASH REPLICA 1";

/// Types each line as an action of its own, as a visitor does.
fn play(lines: &[&str]) -> Play {
    let screen = Screen::opening(cluster_of("stuck", CLUSTER), &[Release::V8_5_2]);
    let mut play = Play { screen };
    play.wait(15 * SECOND);
    for line in lines {
        play.enter(line, 0);
    }
    play
}

/// The same run outside the page, for an operator's queries.
fn copy_of_run(play: &Play) -> Run {
    let run = play.screen.run();
    Run::replay(run.scenario().clone(), run.record()).expect("it has just run")
}

/// The state of each stage in the list that *Why?* shows for the headline.
fn states_in_why(play: &Play) -> Vec<StageState> {
    let Narration { question, mechanism, .. } = play.narrate(None);
    let question = question.expect("Why? has a question");
    let list = stage_list_for(question, mechanism, play.view(), Lang::En).expect("it has the list");
    list.rows.iter().map(|row| row.state).collect()
}

/// Checks all four answers, twelve minutes after the `lines`. `diagnose` also gets the files of the
/// first minute, as `--earlier`.
#[track_caller]
fn assert_stuck(lines: &[&str], stage: ReplicaStage, headline: &str) {
    let mut play = play(lines);
    play.wait(60 * SECOND);
    let earlier = operator::read(&operator::files(&mut copy_of_run(&play)));
    play.wait(11 * 60 * SECOND);

    assert_eq!(play.narrate(None).headline, headline);

    let in_why = states_in_why(&play).iter().position(|state| *state == StageState::Stuck);
    assert_eq!(in_why, Some(stage.number() - 1));

    let precheck = Precheck::new(play.cluster(), "shop.orders", Lang::En).expect("it exists");
    assert!(!precheck.healthy);
    assert_eq!(precheck.findings[0].stage, Some(stage.name()));
    let in_console = console::ask(&mut copy_of_run(&play), "precheck shop.orders");
    assert!(in_console.contains(stage.title(Lang::En)), "{in_console}");

    let later = operator::read(&operator::files(&mut copy_of_run(&play)));
    let mut report = exam::report(&later);
    report.compare_with_earlier(&earlier);
    let output = json::diagnosis(&report);
    let mut findings = output["findings"].as_array().expect("it is a list").iter();
    let finding = findings.find(|finding| finding["code"] == "tiflash-replica-missing");
    let stages = &finding.expect("the replica is missing")["replica_stages"];
    assert_eq!(stages[0]["stuck"], stage.name(), "{stages:#}");
    let short: String =
        diagnosis::report::summary::summary(&report).iter().map(ToString::to_string).collect();
    assert!(short.contains(&format!("stuck at stage {} of 5", stage.number())), "{short}");
}

const RULE_DELETED: [&str; 4] = [
    "pd-ctl config set replica-schedule-limit 0",
    ASK,
    "curl -X DELETE http://127.0.0.1:2379/pd/api/v1/config/rule/tiflash/table-101-r",
    "pd-ctl config set replica-schedule-limit 64",
];
const LOW_SPACE: [&str; 4] = ["fill disk of 52 to 90%", "fill disk of 53 to 90%", "wait 30s", ASK];
const LIMIT_ZERO: [&str; 2] = ["pd-ctl config set replica-schedule-limit 0", ASK];
const SNAPSHOTS_DROPPED: [&str; 2] = ["drop MsgSnapshot 1,2,3 52,53", ASK];

#[test]
fn a_deleted_rule_is_named_after_an_unrelated_setting() {
    assert_stuck(
        &RULE_DELETED,
        ReplicaStage::Rule,
        "PD builds no TiFlash replica of table orders: the placement rule is missing.",
    );
}

#[test]
fn stopped_stores_get_no_learners() {
    assert_stuck(
        &["stop store 52,53", "wait 1m", ASK],
        ReplicaStage::Learners,
        "PD adds too few learners for table orders: TiFlash 52 and 53 are stopped.",
    );
}

#[test]
fn stores_that_are_cut_off_from_pd_get_no_learners() {
    assert_stuck(
        &["cut 52,53 pd", "wait 1m", ASK],
        ReplicaStage::Learners,
        "PD adds too few learners for table orders: TiFlash 52 and 53 are cut off from PD.",
    );
}

#[test]
fn stores_that_are_low_on_space_get_no_learners() {
    assert_stuck(
        &LOW_SPACE,
        ReplicaStage::Learners,
        "PD adds too few learners for table orders: TiFlash 52 and 53 are low on space.",
    );
}

#[test]
fn a_limit_of_zero_stops_the_learners() {
    assert_stuck(
        &LIMIT_ZERO,
        ReplicaStage::Learners,
        "PD adds too few learners for table orders: the limit for replica scheduling is 0.",
    );
}

#[test]
fn halted_scheduling_stops_the_learners() {
    assert_stuck(
        &["pd-ctl config set halt-scheduling true", ASK],
        ReplicaStage::Learners,
        "PD adds too few learners for table orders: scheduling is halted.",
    );
}

#[test]
fn learners_that_are_cut_off_from_tikv_get_no_data() {
    assert_stuck(
        &["cut 52,53 1,2,3", ASK],
        ReplicaStage::Data,
        "Learners of table orders get no data: TiFlash 52 and 53 are cut off from TiKV.",
    );
}

#[test]
fn learners_whose_snapshots_are_dropped_get_no_data() {
    assert_stuck(
        &SNAPSHOTS_DROPPED,
        ReplicaStage::Data,
        "Learners of table orders get no data: \
         MsgSnapshot messages from 3 stores to TiFlash 52 and 53 are dropped.",
    );
}

#[test]
fn a_stopped_store_without_learners_keeps_tidb_from_counting() {
    assert_stuck(
        &["stop store 53", "wait 1m", ASK],
        ReplicaStage::Available,
        "TiDB cannot confirm the replica of table orders: TiFlash 53 is stopped.",
    );
}

#[test]
fn a_stage_without_a_cause_is_stuck_only_after_ten_minutes_and_until_a_cure() {
    use StageState::{Done, Stuck, UnderWay, Waiting};
    // The stages do not count a delay as a cause, because the data may still arrive.
    let mut play = play(&["delay 1,2,3 52,53 10m", ASK]);
    play.wait(9 * 60 * SECOND);
    assert_eq!(states_in_why(&play), [Done, Done, Done, UnderWay, Waiting]);
    play.wait(3 * 60 * SECOND);
    assert_eq!(states_in_why(&play), [Done, Done, Done, Stuck, Waiting]);

    play.enter("pd-ctl config set leader-schedule-limit 8", 5);
    assert_eq!(states_in_why(&play), [Done, Done, Done, Stuck, Waiting]);
    play.enter("heal", 0);
    assert_eq!(play.view().replica_stages[0].stuck(), None);
    // The messages that are on their way stay late.
    play.wait(35 * 60 * SECOND);
    assert_eq!(*play.view().replica_stages, []);
}

#[test]
fn an_action_with_an_outcome_of_its_own_is_told_first() {
    let mut play = play(&LOW_SPACE);
    play.enter("stop store 1", 2);
    assert!(play.view().replica_stages[0].stuck().is_some());
    let headline = play.narrate(None).headline;
    assert!(headline.starts_with("TiKV 1 stopped"), "{headline}");

    play.wait(2 * 60 * SECOND);
    assert!(play.narrate(None).headline.contains("low on space"));
}

#[test]
fn tables_with_the_same_answer_share_a_list_and_a_headline() {
    let mut play = play(&LIMIT_ZERO);
    play.enter("ALTER TABLE shop.items SET TIFLASH REPLICA 1", 5);
    let lists = stage_lists(play.view(), None, Lang::En);
    assert_eq!(lists.len(), 1);
    assert_eq!(lists[0].title, "TiFlash replicas of shop.orders, shop.items");
    assert_eq!(lists[0].rows[2].count.as_deref(), Some("0 of 8 Regions"));

    play.enter("pd-ctl config set leader-schedule-limit 8", 5);
    let headline = play.narrate(None).headline;
    assert!(headline.starts_with("PD adds too few learners for orders and items:"), "{headline}");
}

#[test]
fn the_advice_for_a_healthy_table_gets_its_replica_going() {
    for lines in [&RULE_DELETED[..], &LOW_SPACE, &LIMIT_ZERO] {
        let mut play = play(lines);
        play.wait(60 * SECOND);
        assert_eq!(play.cluster().health("shop.orders"), Some(Vec::new()), "{lines:?}");

        let advice = Advice::all(play.cluster(), HealthScope::Table(ORDERS));
        let steps = advice.first().unwrap_or_else(|| panic!("{lines:?}")).steps.clone();
        assert_eq!(play.screen.issue(steps, ClusterTarget::All), [""; 0]);
        play.wait(2 * 60 * SECOND);
        assert!(play.view().tables[0].is_tiflash_ready(), "{lines:?}");
    }
}

#[test]
fn why_has_the_progress_that_tidb_shows_now() {
    let mut play = play(&["fill disk of 52 to 90%", "wait 30s"]);
    play.enter("ALTER TABLE shop.orders SET TIFLASH REPLICA 2", 300);

    let question = Question::Table(ORDERS);
    let events = play.cluster().events();
    let answer = question.answer(events).expect("TiDB has counted");
    let names = TableNames::from_view(play.view());
    let path = CausePath::new(events, answer, &play.view().behaviors, &names, Lang::En);
    let summary = WhySummary::new(question, &path, events, play.view(), Lang::En);
    assert_eq!(summary.state, "TiDB counts the TiFlash replicas of shop.orders as 50% complete.");
}

#[test]
fn a_statement_for_a_database_is_told_for_all_its_tables() {
    let ask_for_all = "ALTER DATABASE shop SET TIFLASH REPLICA 1";
    let mut stuck = play(&["pd-ctl config set halt-scheduling true", ask_for_all]);
    stuck.wait(60 * SECOND);
    let headline = stuck.narrate(None).headline;
    assert!(headline.ends_with("orders and items: scheduling is halted."), "{headline}");
}
