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
        .answers("tiup cluster stop prod -R pd", Unsafe, "0 of its 3")
        .answers("tiup cluster stop prod -N tikv-1:2379", Safe, "2 of its 3")
        .answers("tiup cluster scale-in prod -N tikv-1:2379", Unknown, "not checked");
    unlisted().answers("tiup cluster stop prod -R pd", Unsafe, "every member");
    with(&["Up|L", "Up", "Down"]).answers("restart host tikv-1", Unsafe, "1 of its 3").answers(
        "restart host tikv-3",
        Safe,
        "2 of its 3",
    );
}

#[test]
fn a_voter_counts_unless_a_finding_about_it_can_do_harm() {
    let three = "store 1,2,3 tikv\ntable db.t regions 2";
    for (fault, safety, words) in [
        ("slow disk of 3 by 30s", Unsafe, "TiKV 3 (tikv-3:20160) is not counted on"),
        ("fill disk of 3", Unsafe, "a disk is full"),
        ("fill disk of 3 to 85%", Safe, "keeps a majority"),
        ("pd-ctl scheduler add evict-leader-scheduler 3", Safe, "keeps a majority"),
    ] {
        Situation::after(three, &format!("{fault}; wait 2m"))
            .answers("stop store 2", safety, words)
            .answers("stop store 3", Safe, "keeps a majority");
    }
}

#[test]
fn usual_spellings_get_an_answer() {
    let named = Situation::after(FIVE, "wait 1s").with("nodes", "Cluster name: prod");
    for (command, safety, words) in [
        ("pd-ctl unsafe remove-failed-stores 1,2", Unsafe, "nothing to repair"),
        ("pd-ctl store delete addr tikv-4:20160", Safe, "TiKV 4"),
        ("tiup cluster restart prod -R tikv,tidb", Unsafe, "no majority"),
        ("tiup cluster reload prod -R tikv,tidb", Safe, "TiDB servers are not checked"),
        ("tiup cluster reload prod -R tidb", Unknown, "TiDB servers are not checked"),
        ("tiup cluster patch prod tikv.tar.gz -R tikv --overwrite", Safe, "one of these is away"),
        ("tiup cluster upgrade prod v6.5.0", Unsafe, "refuses an older release"),
        ("tiup cluster reload test -R tikv", Unknown, "of the cluster prod"),
        ("ssh root@tikv-1 sudo reboot", Safe, "TiKV 1"),
    ] {
        named.answers(command, safety, words);
    }
    let pod = "basic-tikv-0.basic-tikv-peer.db.svc:20160";
    let in_pod = Situation::after(FIVE, "wait 1s").edit("tikv-1:20160", pod);
    in_pod.answers("kubectl delete pod basic-tikv-0 -n db", Safe, "TiKV 1");
    let lost = Situation::after(FIVE, "stop store 1,2; wait 1m");
    lost.answers("pd-ctl unsafe remove-failed-stores 1,2", Unknown, "gives up data for good");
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
