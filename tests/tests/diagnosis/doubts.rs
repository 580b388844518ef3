//! Each reason to distrust the files rules out both "healthy" and "safe". Their age rules out only
//! "safe".

use diagnosis::before::Safety::{self, Safe, Unknown, Unsafe};
use sim::health::Health;
use sim::ids::{HOUR, MINUTE};
use tests::exam::report;
use tests::operator;

use super::archives::check_safety;
use super::log_forms::{READY, ROUTINE, log};
use super::situation::{FIVE, Situation};

const STOP: &str = "stop store 5";
const GIVE_UP: &str = "cut 1,2 3,4,5; cut 1,2 pd; wait 1m; \
    pd-ctl unsafe remove-failed-stores 1,2; wait 8m; heal; wait 30s";

fn sound() -> Situation {
    Situation::after(FIVE, "wait 1s").without_logs()
}

fn split_brain() -> Situation {
    Situation::after("store 1,2,3,4,5 tikv\ntable db.t regions 4", GIVE_UP)
}

fn cut_log() -> String {
    log(&[(0, r#"[INFO] [a.rs:1] ["cut in its mess"#), (0, ROUTINE)])
}

#[test]
fn no_doubt_reaches_only_one_of_the_two_answers() {
    let healthy = sound();
    assert_eq!(healthy.health(), Health::Healthy);
    healthy.answers(STOP, Safe, "majority");

    let one_member = "$ tiup cluster display prod -N pd-3:2379\n\
                      pd-3:2379 pd pd-3 2379/2380 Up /pd/data /pd\n";
    for (situation, way_out) in [
        (sound().without("region.json"), "Save the whole output"),
        (sound().without("rules.json").without("tiflash_replica.txt"), "tiflash_replica"),
        (sound().without("health.json").with("nodes", one_member), "pd-ctl health"),
        (sound().with("config-2.json", ""), "save it again"),
        (sound().with("notes", "{“max-replicas”: 3}"), "save it again"),
        (sound().with("tikv.log", &cut_log()), "an undamaged copy"),
        (split_brain().then("stop store 1,2; wait 10m"), "Stop it first"),
    ] {
        assert_eq!(situation.health(), Health::Unknown, "{way_out}");
        situation.answers(STOP, Unknown, way_out);
    }
}

#[test]
fn a_doubt_leaves_a_fault_and_a_danger_as_they_are() {
    let situation = Situation::after(FIVE, "stop store 1; wait 1m").with("tikv.log", &cut_log());

    assert_eq!(situation.health(), Health::Degraded);
    situation.answers("stop store 2,3,4", Unsafe, "majority");
}

#[test]
fn while_a_given_up_store_may_run_only_its_stop_is_safe() {
    let running = split_brain().with_display("");
    let files = operator::read(&running.files);
    for command in [STOP, "stop store 1,5", "start store 3", "pd-ctl member leader resign"] {
        let answer = check_safety(&report(&files), command);
        let names_stores = |text: &str| {
            text.starts_with("These stores were permanently removed, but are still running: TiKV 1")
        };
        assert_ne!(answer.safety, Safe, "{command}");
        assert!(answer.reasons.iter().any(|reason| names_stores(&reason.text)), "{answer:?}");
    }
    for command in ["stop store 1,2", "tiup cluster stop prod -N tikv-1:20160"] {
        running.answers(command, Safe, "must be stopped in any case");
    }

    let damaged = running.without_logs().with("tikv.log", &cut_log());
    damaged.answers("start store 3", Unknown, "A log is damaged").answers(
        "stop store 1",
        Safe,
        "majority",
    );
}

#[test]
fn a_cluster_whose_given_up_stores_are_stopped_is_healthy() {
    let recovery = "stop store 1,2; wait 1m; pd-ctl unsafe remove-failed-stores 1,2; wait 8m";
    let recovered = Situation::after("store 1,2,3,4,5 tikv\ntable db.t regions 4", recovery);

    assert_eq!(recovered.health(), Health::Healthy, "{}", recovered.short());
}

/// The verdict, and the answer about a command, so long after the files were saved.
fn judged_after(situation: &Situation, command: &str, age_ms: i64) -> (Health, Safety, String) {
    let files = operator::read(&situation.files);
    let mut report = report(&files);
    report.note_age(files.now_ms.unwrap_or(0).saturating_add_signed(age_ms));
    let answer = check_safety(&report, command);
    (report.health, answer.safety, answer.reasons[0].text.clone())
}

#[test]
fn files_that_are_old_or_undated_allow_no_command_and_keep_their_verdict() {
    const LIMIT_MS: i64 = 10 * MINUTE as i64;
    let healthy = sound();
    assert_eq!(judged_after(&healthy, STOP, LIMIT_MS).1, Safe);
    assert_eq!(judged_after(&healthy, "stop store 1,2,3,4", LIMIT_MS + 1).1, Unsafe);

    for (age_ms, cause) in
        [(LIMIT_MS + 1, "ten minutes old"), (-(HOUR as i64), "age of the files is unknown")]
    {
        let (health, safety, reason) = judged_after(&healthy, STOP, age_ms);
        assert_eq!((health, safety), (Health::Healthy, Unknown));
        assert!(reason.contains(cause) && reason.contains("--as-saved"), "{reason}");
    }

    let mut files = operator::read(&healthy.files);
    files.now_ms = None;
    let mut undated = report(&files);
    assert_eq!(check_safety(&undated, STOP).safety, Safe, "as saved");
    undated.note_age(HOUR);
    assert_eq!(check_safety(&undated, STOP).safety, Unknown);
}

#[test]
fn an_old_log_is_not_checked_and_its_faults_count() {
    const NOT_CHECKED: &str = "Not checked: newer logs (tikv.log ended over ten minutes before";
    let later = || Situation::after(FIVE, "wait 11m").without_logs();
    let old = later().with("tikv.log", &log(&[(0, READY)]));

    assert_eq!(old.health(), Health::Healthy);
    assert!(old.short().contains(NOT_CHECKED), "{}", old.short());
    let files = operator::read(&old.files);
    let not_checked = check_safety(&report(&files), STOP).not_checked;
    assert!(not_checked.iter().any(|subject| subject.code() == "old-logs"), "{not_checked:?}");
    assert!(old.masked().short().contains("newer logs (file 1 ended"));

    assert!(!later().with("tikv.log", &log(&[(2, READY)])).short().contains("Not checked"));
    let crashed = later().with("tikv.log", &log(&[(0, super::log_forms::CRASH)]));
    assert_eq!(crashed.health(), Health::Degraded);
}
