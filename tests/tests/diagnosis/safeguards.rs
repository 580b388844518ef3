//! The rules for all cures, and the choice of the next step.

use std::fs;

use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::drafts::{CureDraft, CureKind};
use diagnosis::cure::safeguards::{Cure, CureRefusal};
use diagnosis::cure::waits::StepWait;
use diagnosis::report::plan_report::advice;
use diagnosis::words::code_meaning;
use sim::health::{Code, Health};
use sim::{RegionId, Release, StoreId};
use tests::{exam, operator, project};
use view::Lang;

use super::give_up::{FOUR, after};
use super::log_errors::line;
use super::situation::{FIVE, Situation};

/// A survivor's line about a recovery that has given up store 1.
const DEMOTION: &str = "[\"Unsafe recovery, demoting failed voters\"] [req=\"changes { \
    change_type: AddLearnerNode peer { id: 9 store_id: 1 role: Learner } }\"]";

fn commands(situation: &Situation, code: Code) -> Vec<String> {
    let cures = situation.finding(code).cures;
    cures.iter().flat_map(|cure| &cure.steps).map(|step| step.command()).collect()
}

fn next_line(situation: &Situation) -> String {
    let printed = situation.printed();
    printed.lines().find(|line| line.contains("Next")).expect(&printed).to_owned()
}

#[test]
fn a_rolling_restart_leaves_out_a_store_that_was_given_up() {
    let lookup = r#"["resolve store address failed"] [err=StoreTombstone(3)] [store_id=3]"#;
    let log = line("INFO", "a.rs", DEMOTION) + &line("ERROR", "a.rs", lookup);
    let situation = Situation::after(FIVE, "wait 1m").with("tikv.log", &log);

    assert!(commands(&situation, Code::GivenUpStoreRuns)[0].ends_with("-N tikv-1:20160"));
    let restart = commands(&situation, Code::StoreBlacklisted).concat();
    assert!(restart.contains("-N tikv-2:20160,") && !restart.contains("tikv-1:"), "{restart}");
}

#[test]
fn no_upgrade_is_advised_that_would_start_a_store_that_was_given_up() {
    let canceled = line("INFO", "a.rs", r#"["canceled generating snap"] [region_id=9]"#).repeat(2);
    let situation =
        Situation::after(FIVE, "wait 1m").without("region.json").with("a.log", &canceled);
    assert!(commands(&situation, Code::SnapshotCanceled).concat().contains("upgrade"));

    let situation = situation.with("b.log", &line("INFO", "a.rs", DEMOTION));

    assert!(!commands(&situation, Code::SnapshotCanceled).concat().contains("upgrade"));
    let causes = situation.causes(Code::SnapshotCanceled);
    assert_eq!(causes, [Lang::En.text("cause-withheld-start")]);
}

#[test]
fn a_recovery_that_is_withheld_says_why_and_no_cure_points_to_it() {
    // The recovery needs an upgrade, which would start the given-up store 8.
    let folder = project::root().join("tests/plans/repeat-failed-recovery");
    let read = |name: &str| fs::read_to_string(folder.join(name)).expect("the case has this file");
    let names = ["store.json", "region.json", "show.json"];
    let mut files: Vec<_> = names.iter().map(|name| ((*name).to_owned(), read(name))).collect();
    let demotion = DEMOTION.replace("store_id: 1", "store_id: 8");
    files.push(("a.log".to_owned(), line("INFO", "a.rs", &demotion)));
    let input = operator::read(&files);

    let report = exam::report(&input);

    let reason = Lang::En.text("cause-withheld-start").to_owned();
    let finding = |code| report.findings.iter().find(|found| found.code == code).expect("it shows");
    assert_eq!(report.recovery_steps(), []);
    assert!(advice::warnings(&report).contains(&reason));
    assert!(finding(Code::NoMajority).cause_texts(report.wording()).contains(&reason));
    assert_eq!(finding(Code::RecoveryFailed).cures, []);
}

#[test]
fn a_list_of_stores_from_before_a_recovery_shows_no_return() {
    let situation =
        Situation::after(FIVE, "wait 1s").with("a.log", &line("INFO", "a.rs", DEMOTION));
    assert!(!situation.printed().contains("given-up-store-runs"));
}

#[test]
fn a_voter_that_the_fix_demotes_on_a_living_store_gives_nothing_up() {
    let shows_return = |lines: &str, log: &str| {
        let mut run = after(FOUR, Release::V8_5_8, lines);
        let situation = Situation { files: operator::files(&mut run), run };
        situation.with("a.log", log).printed().contains("given-up-store-runs")
    };
    let second_voter = " changes { change_type: AddLearnerNode peer { id: 8 store_id: 9 } }\"]";
    let demotion = line("INFO", "a.rs", &DEMOTION.replace("}\"]", &format!("}}{second_voter}")));
    let restarted = "wait 1m; restart store 1; wait 1m";
    assert!(shows_return(restarted, &demotion));

    assert!(!shows_return("wait 1m", &demotion));
    let other_store_fails = line("ERROR", "a.rs", r#"["wait connect timeout"] [store_id=9]"#);
    let log = other_store_fails + &demotion;
    assert!(!shows_return(restarted, &log));

    let without_fix = Situation::after(FIVE, restarted).with("a.log", &log).masked();
    assert!(without_fix.causes(Code::GivenUpStoreRuns)[1].starts_with("Only the logs"));
}

#[test]
fn the_log_that_forbids_a_start_is_named() {
    let situation = Situation::after(FIVE, "stop store 1; wait 1m")
        .with("a.log", &line("INFO", "a.rs", DEMOTION));
    assert!(situation.printed().contains("was removed by unsafe recovery, as a.log shows"));
}

#[test]
fn without_the_stores_nothing_is_said_to_live_and_nothing_is_deleted() {
    let region = r#"{"id":2,"start_key":"","end_key":"","epoch":{"conf_ver":5,"version":1},
        "peers":[{"id":3,"store_id":1},{"id":4,"store_id":2},{"id":5,"store_id":3}],
        "leader":{},"read_keys":0,"approximate_size":0}"#;
    let failure = "[ERROR] [a.rs:1] [\"wait connect timeout\"] [store_id=2]\n".repeat(2);
    let mut situation = Situation::after(FIVE, "wait 1s");
    situation.files.clear();
    let situation = situation.with("region.json", region);
    assert_eq!(commands(&situation, Code::NoLeader)[0], "pd-ctl store > store.json");

    let situation = situation.with("tikv.log", &failure);

    assert_eq!(commands(&situation, Code::NetworkFault)[0], "pd-ctl store > store.json");
    // The usual meanings of these codes say that the stores are alive.
    for code in [Code::NoLeader, Code::NetworkFault] {
        assert_ne!(situation.finding(code).meaning, code_meaning(code, Lang::En));
    }
    let findings = exam::report(&operator::read(&situation.files)).findings;
    let cures = findings.iter().flat_map(|finding| &finding.cures);
    let steps: Vec<_> = cures.flat_map(|cure| &cure.steps).collect();
    assert!(!steps.iter().any(|step| exam::changes_cluster(step)), "{steps:?}");
}

/// The steps of a draft after the last check, or why it is refused.
fn checked(
    situation: &Situation,
    steps: Vec<PlannedCommand>,
) -> Result<Vec<PlannedCommand>, CureRefusal> {
    let input = operator::read(&situation.files);
    let facts = diagnosis::facts::from_snapshot(&input);
    let cure = Cure::check(CureDraft::new(CureKind::Repair, steps), &input, &facts)?;
    Ok(cure.steps.clone())
}

#[test]
fn a_step_without_a_subject_is_refused() {
    let sound = Situation::after(FIVE, "wait 1s");
    let input = operator::read(&sound.files);
    let steps = |stores: Vec<StoreId>| {
        [
            PlannedCommand::FreeDisk(stores.clone()),
            PlannedCommand::EnlargeDisk(stores.clone()),
            DeployTask::Restart(stores.clone()).into_step(&input),
            StepWait::Up(stores).into(),
        ]
    };

    for step in steps(Vec::new()) {
        let draft = vec![PlannedCommand::ShowOperators, step];
        assert_eq!(checked(&sound, draft), Err(CureRefusal::NoSubject));
    }
    let named = steps(vec![StoreId(1)]).to_vec();
    assert_eq!(checked(&sound, named.clone()), Ok(named));
}

#[test]
fn each_refusal_has_its_reason() {
    let given_up = Situation::after(FIVE, "stop store 1; wait 1m")
        .with("a.log", &line("INFO", "a.rs", DEMOTION))
        .with_display("");
    let input = operator::read(&given_up.files);
    let alone = |task: DeployTask| checked(&given_up, vec![task.into_step(&input)]);

    assert_eq!(checked(&given_up, Vec::new()), Err(CureRefusal::NothingToDo));
    assert_eq!(alone(DeployTask::Display), Err(CureRefusal::NothingToDo));
    assert_eq!(alone(DeployTask::Start(vec![StoreId(1)])), Err(CureRefusal::StartsGivenUpStore));
    assert_eq!(alone(DeployTask::RestartAll), Err(CureRefusal::StartsGivenUpStore));

    let forget = vec![PlannedCommand::forget_region(&input, RegionId(2))];
    assert_eq!(checked(&given_up, forget.clone()), Ok(forget.clone()));
    let without_stores = given_up.without("store.json").without("display.txt");
    assert_eq!(checked(&without_stores, forget), Err(CureRefusal::StoresUnknown));
}

#[test]
fn a_wait_for_pd_follows_a_check_if_the_files_lack_the_settings() {
    let leaving = Situation::after(FIVE, "pd-ctl store limit all 1; pd-ctl store delete 5");
    assert_eq!(commands(&leaving, Code::StoreOffline).len(), 2);

    let mut leaving = leaving.without("config.json");
    let check = &leaving.finding(Code::StoreOffline).cures[0].steps[..1];

    assert_eq!(operator::follow(&mut leaving.run, check), Ok(()));
    operator::enter(&mut leaving.run, "pd-ctl config set replica-schedule-limit 0")
        .expect("PD runs");
    assert!(operator::follow(&mut leaving.run, check).is_err());
}

#[test]
fn a_store_that_pd_has_drained_is_simply_started() {
    let drained = Situation::after(FIVE, "stop store 5; wait 50m");

    assert!(drained.causes(Code::StoreDown)[0].contains("no replicas left"));
    assert!(
        next_line(&drained).ends_with(
            "If the process hangs, restart it with `tiup cluster restart NAME -N NODE`."
        )
    );
}

#[test]
fn a_store_that_has_just_returned_is_given_time() {
    let lines = "load all 20/min; stop store 3; wait 15m; start store 3; wait 5s";
    let returned = Situation::after("store 1,2,3 tikv\ntable db.t regions 2", lines).without_logs();

    assert!(next_line(&returned).contains("has just started"), "{}", returned.printed());
}

#[test]
fn a_dead_tikv_store_comes_before_dead_learners() {
    let setup = "store 1,2,3,4,5,6 tikv\nstore 7 tiflash\ntable db.t tiflash 1 available\n\
        region 10 table db.t rows .. leader 1 voters 1 2 3 learners 7";
    let lines = "load all 1/s; delay 1,2 3,4,5,6 3s; wait 5s; stop store 1,2; load off; heal; \
        wait 40s; pd-ctl unsafe remove-failed-stores 1,2; wait 13m; stop store 6; wait 2m";
    let situation = Situation::after(setup, lines);

    assert!(!situation.finding(Code::DeadLearner).cures.is_empty());
    assert!(next_line(&situation).contains("Start the store."), "{}", situation.printed());
}

#[test]
fn a_failed_recovery_alone_asks_for_the_lists() {
    let shown = r#"[{"info":"Unsafe recovery failed: timeout","time":"2025-05-06 10:00:00.000"}]"#;
    let input = operator::read(&[("paste".to_owned(), shown.to_owned())]);

    let finding = &exam::report(&input).findings[0];

    assert_eq!(finding.outlook(Lang::En), "This problem does not go away by itself");
    assert_eq!(finding.cures[0].steps[0].command(), "pd-ctl store > store.json");
}

#[test]
fn surplus_peers_get_a_note() {
    let sound = Situation::after(FIVE, "wait 1s");
    assert!(!sound.printed().contains("surplus-peers"));

    let surplus = sound.edit("\"count\": 3", "\"count\": 1");

    assert!(surplus.finding(Code::SurplusPeers).regions.len() >= 12);
    assert_eq!(surplus.health(), Health::Healthy);
}

#[test]
fn rejected_leaders_are_named_as_not_checked() {
    let property = r#"{"label-property": {"reject-leader": [{"key": "zone", "value": "c"}]}}"#;
    let situation = Situation::after(FIVE, "wait 1s").with("all.json", property).masked();

    assert!(situation.evidence(Code::OutOfScope)[0].contains("reject-leader"));
    assert_eq!(situation.health(), Health::Healthy);
}

#[test]
fn two_columns_show_a_down_store_and_erase_no_address() {
    let table = "STORE_ID\tSTORE_STATE_NAME\n1\tDisconnected\n2\tUp\n";
    let situation = Situation::after(FIVE, "stop store 1; wait 1m").with("states.tsv", table);
    assert!(commands(&situation, Code::StoreDown)[0].ends_with("tikv-1:20160"));

    assert_eq!(situation.without("store.json").finding(Code::StoreDown).stores, [sim::StoreId(1)]);
}

#[test]
fn no_cure_waits_for_a_given_up_store_to_complete_a_majority() {
    let given_up = Situation::after(FIVE, "stop store 1; wait 1m")
        .with("a.log", &line("INFO", "a.rs", DEMOTION));
    let wait = |ids: &[u64]| {
        let dead: Vec<_> = ids.iter().copied().map(StoreId).collect();
        let shortage = sim::health::quorum::VoterShortage { dead: dead.clone(), missing: 1 };
        vec![PlannedCommand::Await(StepWait::Majority(dead, vec![shortage]))]
    };
    assert_eq!(checked(&given_up, wait(&[1, 2])), Ok(wait(&[2])));
}
