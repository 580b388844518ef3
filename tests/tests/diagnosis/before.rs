//! Answers of `--before` in situations that the random clusters do not have.

use diagnosis::before::Safety::{Safe, Unknown, Unsafe};
use scenario::{Condition, holds};
use tests::console::type_line;
use tests::operator::cluster;

use super::situation::{FIVE, Situation};

/// The rows of `tiup cluster display` for members of PD in these states, on the first TiKV hosts.
fn pd_rows(states: &[&str]) -> String {
    let row = |(state, n)| format!("tikv-{n}:2379  pd  tikv-{n}  2379/2380  {state}  /data  /pd\n");
    states.iter().zip(1..).map(row).collect()
}

#[test]
fn a_store_that_only_pd_does_not_hear_may_still_be_needed() {
    let mut cut = Situation::after(FIVE, "cut 1,2,6,7 pd; wait 90s");
    cut.answers("stop store 1,2", Unknown, "may serve all the same")
        .answers("stop store 6,7", Unknown, "may serve all the same")
        .answers("tiup cluster scale-in prod -N tikv-1:20160 --force", Unsafe, "Offline");
    let writable = Condition::Writable("shop.orders".to_owned());
    assert!(holds(&writable, cluster(&cut.run)));
    type_line(&mut cut.run, "stop store 1,2");
    assert!(!holds(&writable, cluster(&cut.run)));

    Situation::after(FIVE, "stop store 1; wait 1m").answers("restart store 1", Safe, "majority");
}

#[test]
fn force_is_safe_only_for_a_store_that_is_down() {
    let force = "tiup cluster scale-in prod -N tikv-1:20160 --force";
    Situation::after(FIVE, "cut 1 pd; wait 40s").answers(force, Unknown, "not Down yet");
    Situation::after(FIVE, "stop store 1; wait 31m").answers(force, Safe, "deletes");
}

#[test]
fn a_crash_in_a_log_withholds_the_all_clear() {
    let line = "[2025/05/06 10:00:14.000 +08:00] [FATAL] [lib.rs:512] [\"index out of bounds\"]";
    let crashed = Situation::after(FIVE, "wait 1s").with("tikv.log", line);
    crashed.answers("restart store 2", Unknown, "has crashed");
}

#[test]
fn pd_has_to_keep_the_majority_of_its_members() {
    let unlisted = || Situation::after(FIVE, "wait 1s").without("health.json");
    let with = |states: &[&str]| unlisted().with("nodes", &pd_rows(states));
    let upgrade = "tiup cluster upgrade prod v8.5.5";
    unlisted().answers(upgrade, Unknown, "pd-ctl health");
    Situation::after(FIVE, "stop pd 3; wait 1s").answers("restart host pd-2", Unsafe, "1 of its 3");
    with(&["Up|L"]).answers("restart host tikv-1", Unsafe, "0 of its 1");
    with(&["Up|L|UI", "Up", "Up"])
        .answers("restart host tikv-1", Safe, "2 of its 3")
        .answers(upgrade, Safe, "2 of its 3")
        .answers("tiup cluster restart prod -R pd", Unsafe, "0 of its 3")
        .answers("tiup cluster stop prod -R pd", Unknown, "not checked");
    with(&["Up|L", "Up", "Down"]).answers("restart host tikv-1", Unsafe, "1 of its 3").answers(
        "restart host tikv-3",
        Safe,
        "2 of its 3",
    );
}

#[test]
fn a_command_that_changes_nothing_is_safe_beside_a_fault() {
    let replicas = |count| format!("ALTER TABLE shop.orders SET TIFLASH REPLICA {count}");
    Situation::after(FIVE, "stop store 1; wait 1m")
        .answers("tiup cluster reload prod --skip-restart", Safe, "restarts nothing")
        .answers(&replicas(2), Safe, "changes nothing")
        .answers(&replicas(1), Unsafe, "store 1");
    Situation::after(FIVE, "stop store 6; wait 1m").answers(&replicas(2), Unsafe, "store 6");
}

#[test]
fn a_tombstone_that_still_has_members_is_found_by_its_address() {
    let setup = "store 1,2,3 tikv\ntable db.t regions 2";
    let recover = "load all 1/s; stop store 1,2; wait 30s; pd-ctl unsafe remove-failed-stores 1,2";
    Situation::after(setup, &format!("{recover}; wait 12m"))
        .answers("tiup cluster stop prod -N tikv-1:20160", Safe, "TiKV 1")
        .answers("pd-ctl store remove-tombstone", Unsafe, "still have members");
}
