//! Answers of `--before` in situations that the random clusters do not have.

use cluster_files::Reader;
use diagnosis::before::Safety::{self, Safe, Unknown, Unsafe};
use scenario::{Condition, holds};
use sim::health::Health;
use sim::store::StoreStatus;
use sim::{StoreId, TableId};
use tests::console::type_line;
use tests::exam::{self, truth};
use tests::operator::{self, cluster};

use super::archives;
use super::situation::{FIVE, Situation};

/// The rows of `tiup cluster display` for members of PD in these states, on the first TiKV hosts.
fn pd_rows(states: &[&str]) -> String {
    let row = |(state, n)| format!("tikv-{n}:2379  pd  tikv-{n}  2379/2380  {state}  /data  /pd\n");
    states.iter().zip(1..).map(row).collect()
}

#[test]
fn a_store_that_only_pd_does_not_hear_may_still_be_needed() {
    let mut cut = Situation::after(FIVE, "cut 1,2,6,7 pd; wait 90s");
    cut.answers("stop store 1,2", Unknown, "may still be serving")
        .answers("stop store 6,7", Unknown, "may still be serving")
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
    let with = |states: &[&str]| unlisted().with_nodes(&pd_rows(states));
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
        ("slow disk of 3 by 30s", Unsafe, "TiKV 3 (tikv-3:20160) does not count as healthy"),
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
        ("tiup cluster reload prod -R tikv,tidb", Safe, "one at a time"),
        ("tiup cluster reload prod -R tidb", Unknown, "TiDB servers are not checked"),
        ("tiup cluster patch prod tikv.tar.gz -R tikv --overwrite", Safe, "one at a time"),
        ("tiup cluster upgrade prod v6.5.0", Unsafe, "refuses an older release"),
        ("tiup cluster upgrade prod v8.5.1", Unsafe, "refuses an older release"),
        ("tiup cluster stop prod -N pd-9:2379", Unknown, "not one of the members"),
        ("tiup cluster reload test -R tikv", Unknown, "from the cluster prod"),
        ("ssh root@tikv-1 sudo reboot", Safe, "TiKV 1"),
    ] {
        named.answers(command, safety, words);
    }
    let pod = "basic-tikv-0.basic-tikv-peer.db.svc:20160";
    let in_pod = Situation::after(FIVE, "wait 1s").edit("tikv-1:20160", pod);
    in_pod.answers("kubectl delete pod basic-tikv-0 -n db", Safe, "TiKV 1");
    let lost = Situation::after(FIVE, "stop store 1,2; wait 1m");
    lost.answers("pd-ctl unsafe remove-failed-stores 1,2", Unknown, "permanently discards data");
}

#[test]
fn a_command_that_changes_nothing_is_safe_beside_a_fault() {
    let replicas = |count| format!("ALTER TABLE shop.orders SET TIFLASH REPLICA {count}");
    Situation::after(FIVE, "stop store 1; wait 1m")
        .answers("tiup cluster reload prod --skip-restart", Unknown, "known to run on them: tikv-1")
        .answers("tiup cluster patch prod a.tar.gz -R tiflash --offline", Safe, "restarts nothing")
        .answers(&replicas(2), Safe, "changes nothing")
        .answers(&replicas(1), Unsafe, "store 1");
    Situation::after(FIVE, "stop store 6; wait 1m").answers(&replicas(2), Unsafe, "store 6");
}

#[test]
fn lowering_the_count_is_safe_for_learners_that_have_to_leave_anyway() {
    let replicas = |count| format!("ALTER TABLE shop.orders SET TIFLASH REPLICA {count}");
    let leaving = |then: &str| Situation::after(FIVE, &format!("pd-ctl store delete 6; {then}"));
    leaving("wait 1m").answers(&replicas(1), Safe, "enough working TiFlash replicas");
    leaving("stop store 1; wait 1m").answers(&replicas(1), Unsafe, "store 1");
    // The leaving store has the only working replica.
    leaving("stop store 7; wait 1m").answers(
        &replicas(1),
        Unsafe,
        "store 6: that store is Offline",
    );
}

#[test]
fn a_tombstone_that_still_has_members_is_found_by_its_address() {
    let setup = "store 1,2,3 tikv\ntable db.t regions 2";
    let recover = "load all 1/s; stop store 1,2; wait 30s; pd-ctl unsafe remove-failed-stores 1,2";
    Situation::after(setup, &format!("{recover}; wait 12m"))
        .answers("tiup cluster stop prod -N tikv-1:20160", Safe, "TiKV 1")
        .answers("pd-ctl store remove-tombstone", Unsafe, "still list members");
}

/// The answer about a command in one of the reported cases, and its first reason.
fn reported(name: &str, command: &str) -> (Safety, String) {
    let input = archives::read(Reader::default(), &format!("reported/{name}"));
    let mut verdict = archives::check_safety(&exam::report(&input), command);
    (verdict.safety, verdict.reasons.swap_remove(0).text)
}

#[test]
fn members_of_pd_are_counted_by_id() {
    let (safety, reason) = reported("shared-pd-url", "restart host pd-2");
    assert!(safety == Unsafe && reason.contains("2 of its 4 members"), "{reason}");

    // Three running members that advertise one address have not lost their majority.
    let shared = Situation::after(FIVE, "wait 1s")
        .edit("http://pd-2:2379", "http://pd-1:2379")
        .edit("http://pd-3:2379", "http://pd-1:2379");
    assert_eq!(shared.health(), Health::Degraded);

    // `jq` rounds the IDs, so two answers may differ in them.
    let member = r#"[{"member_id": 1, "client_urls": ["http://pd-1:2379"], "health": true}]"#;
    Situation::after(FIVE, "wait 1s").with("old-health.json", member).answers(
        "restart host pd-2",
        Safe,
        "2 of its 3",
    );
}

#[test]
fn each_store_needs_room_for_the_replicas_that_only_it_can_take() {
    let (safety, reason) = reported("one-disk-short", "pd-ctl store delete 4");
    assert_eq!(safety, Unsafe);
    assert!(reason.starts_with("TiKV 1 (10.0.1.1:20160) has 8 GiB left"), "{reason}");
    assert_eq!(reported("one-disk-short", "pd-ctl store delete 1").0, Safe);
}

#[test]
fn a_tiflash_replica_that_may_not_fit_is_not_safe() {
    let add = "ALTER TABLE shop.orders SET TIFLASH REPLICA 1";
    let (safety, reason) = reported("table-too-big", add);
    assert!(safety == Unknown && reason.contains("up to 30 GiB"), "{reason}");
    let add = "ALTER TABLE shop.items SET TIFLASH REPLICA 2";
    Situation::after(FIVE, "wait 1s").answers(add, Safe, "replicas are healthy");
}

#[test]
fn the_address_of_pd_is_compared_with_its_members() {
    let named = Situation::after(FIVE, "wait 1s").with("nodes", "Cluster name: prod");
    for form in [
        "pd-ctl -u http://HOST:2379 store delete 4",
        "pd-ctl store delete 4 --pd=HOST:2379",
        "pd-ctl -u http://pd-1:2379,http://HOST:2379/ store delete addr tikv-4:20160",
        "tiup ctl:v8.5.2 pd -u 'http://HOST:2379' store delete 4",
        "curl -X DELETE http://HOST:2379/pd/api/v1/store/4",
    ] {
        named
            .answers(&form.replace("HOST", "pd-2"), Safe, "can find another store")
            .answers(&form.replace("HOST", "127.0.0.1"), Safe, "can find another store")
            .answers(&form.replace("HOST", "10.9.9.9"), Unknown, "the PD at 10.9.9.9:2379")
            .answers(&form.replace("HOST:2379", "localhost:12379"), Unknown, "localhost:12379");
    }
}

#[test]
fn a_prompt_before_the_command_is_ignored() {
    let named = Situation::after(FIVE, "wait 1s").with("nodes", "Cluster name: prod");
    named
        .answers("[tidb@host ~]$ pd-ctl store delete 4", Safe, "can find another store")
        .answers("sh-4.2# restart host tikv-1", Safe, "keeps a majority")
        .answers("/ # tiup cluster reload test -R tikv", Unknown, "from the cluster prod")
        .answers("MySQL [(none)]> ALTER TABLE shop.items SET TIFLASH REPLICA 1;", Safe, "healthy");
}

#[test]
fn only_a_rolling_restart_of_tidb_is_safe_beside_stores() {
    Situation::after(FIVE, "wait 1s")
        .answers("tiup cluster reload prod -R tikv,tidb", Safe, "one at a time")
        .answers("tiup cluster stop prod -N tikv-1:20160,tidb-1:4000", Unknown, "TiDB servers")
        .answers("tiup cluster scale-in prod -N tikv-1:20160,tidb-1:4000", Unknown, "TiDB servers");
}

/// Checks the answer about a command, and that the command does fail in the simulation.
#[track_caller]
fn assert_fails(situation: Situation, command: &str, safety: Safety, words: &str) {
    let mut situation = situation.without_logs().with_display("");
    situation.answers(command, safety, words);
    assert!(truth::run_to_end(&mut situation.run, command).is_some(), "{command} succeeds");
}

#[test]
fn a_deletion_that_pd_refuses_is_not_safe() {
    let small = || Situation::after("store 1 tikv\nstore 6,7,8 tiflash", "wait 1s");
    let two = "tiup cluster scale-in prod -N tiflash-6:9000,tiflash-7:9000";
    small()
        .answers("tiup cluster scale-in prod -N tiflash-6:9000", Safe, "can find another store")
        .answers("tiup cluster scale-in prod -N tiflash-6:3930", Unsafe, "no node with the ID")
        .answers(&format!("{two} --force"), Unsafe, "PD refuses to delete TiFlash 7");
    small().without("config.json").answers(two, Unknown, "pd-ctl config show");
    small().with_version("5.4.3").answers(two, Safe, "can find another store");
    assert_fails(small(), two, Unsafe, "would be 2, and `max-replicas` is 3");

    let delete = "pd-ctl store delete 4";
    assert_fails(
        Situation::after(FIVE, &format!("{delete}; wait 10m")),
        delete,
        Unknown,
        "already",
    );

    let evict = [1, 2, 3].map(|id| format!("pd-ctl scheduler add evict-leader-scheduler {id}"));
    let evicted = Situation::after("store 1,2,3,4 tikv", &evict.join("; "));
    assert_fails(evicted, delete, Unsafe, "keeps leaders off");
}

#[test]
fn a_command_that_tiup_refuses_or_abandons_is_not_safe() {
    let down = "stop store 5; wait 50m";
    let cut = "cut 5 pd; stop store 5; wait 50m";
    let deleted = "pd-ctl store delete 5; wait 10m";
    let removed = "tiup cluster scale-in prod -N tikv-5:20160 --force; wait 1m";
    let erased = "tiup cluster scale-in prod -N tikv-5:20160; wait 10m; \
                  pd-ctl store remove-tombstone";
    for (history, command, safety, words) in [
        ("wait 1s", "upgrade prod v8.5.8 --offline", Unsafe, "for a stopped cluster"),
        (down, "reload prod -R tikv", Unsafe, "aborts"),
        (down, "upgrade prod v8.5.8", Unsafe, "aborts"),
        (deleted, "reload prod", Unsafe, "is a Tombstone"),
        (deleted, "upgrade prod v8.5.8", Unsafe, "is a Tombstone"),
        (deleted, "scale-in prod -N tikv-5:20160", Unknown, "fails without `--force`"),
        (cut, "reload prod -R tiflash", Unknown, "known to run on them: tikv-5"),
        (cut, "restart prod -N tikv-5:20160,tiflash-6:9000", Unknown, "run on them: tikv-5"),
        (cut, "scale-in prod -N tikv-4:20160", Unknown, "known to run on them: tikv-5"),
        (removed, "scale-in prod -N tikv-5:20160", Unsafe, "no node with the ID"),
        (erased, "prune prod", Unknown, "finds no store"),
    ] {
        assert_fails(
            Situation::after(FIVE, history),
            &format!("tiup cluster {command}"),
            safety,
            words,
        );
    }

    // The restart of a silent node only starts it, so whether TiUP reaches it is not checked.
    let restart = "tiup cluster restart prod -N tikv-5:20160";
    Situation::after(FIVE, cut).answers(restart, Safe, "only if nobody has removed");
}

#[test]
fn a_pre_release_of_the_running_version_is_a_downgrade() {
    Situation::after(FIVE, "wait 1s").with_version("8.5.2").answers(
        "tiup cluster upgrade prod v8.5.2-rc.1",
        Unsafe,
        "refuses an older release",
    );
}

#[test]
fn force_does_not_make_an_offline_upgrade_safe() {
    let upgrade = "tiup cluster upgrade prod v8.5.8 --offline --force";
    Situation::after(FIVE, "wait 1s").answers(upgrade, Unsafe, "replaces the programs");
}

#[test]
fn a_start_that_was_refused_may_be_refused_again() {
    let lines = "stop store 1; unmount disk of 1; start store 1; wait 70s";
    Situation::after(FIVE, lines).answers("start store 1", Unknown, "was refused");
}

/// The row of `tiup cluster display` for a node that is neither a store nor a member of PD.
fn service_row(role: &str, host: &str, state: &str) -> String {
    format!("{host}:3379  {role}  {host}  3379  {state}  -  /deploy\n")
}

#[test]
fn the_deployment_settles_whether_tiup_meets_a_dead_node() {
    let lines = "pd-ctl store delete 5; wait 10m; \
                 tiup cluster scale-in prod -N tikv-5:20160 --force; wait 3m";
    for command in ["tiup cluster upgrade prod v8.5.8", "tiup cluster reload prod -R tiflash"] {
        let removed = Situation::after(FIVE, lines).without_logs();
        removed.answers(command, Unknown, "tiup cluster display");
        removed.with_display("").answers(command, Safe, "one at a time");
    }

    Situation::after(FIVE, "stop store 1; wait 1m")
        .with_nodes(&service_row("grafana", "tikv-1", "Up"))
        .answers("tiup cluster reload prod --skip-restart", Safe, "restarts nothing");
}

#[test]
fn a_role_that_the_database_needs_is_not_monitoring() {
    let with = |role, first, second| {
        let rows = service_row(role, "tikv-1", first) + &service_row(role, "tikv-2", second);
        Situation::after(FIVE, "wait 1s").with_nodes(&rows)
    };
    for (role, health, safety) in [
        ("tso", Health::Degraded, Unsafe),
        ("tiproxy", Health::Degraded, Unknown),
        ("grafana", Health::Healthy, Safe),
    ] {
        let last = with(role, "Up", "Down");
        last.answers("stop host tikv-1", safety, role);
        assert_eq!(last.health(), health, "{role}");

        let masked = last.masked();
        masked.answers("stop host HOST_OF_STORE_1", safety, ":3379");
        assert_eq!(masked.health(), health, "{role}");
    }

    let reload = "tiup cluster reload prod";
    with("tso", "Up|P", "Up").answers("stop host tikv-1", Safe, "also stops").answers(
        reload,
        Safe,
        "one at a time",
    );
    with("tso", "Up|P", "Down").answers(reload, Unsafe, "timestamps");
    assert!(with("tso", "Down", "Down").printed().contains("transaction"));
}

#[test]
fn a_dead_store_is_not_removed_while_pd_knows_no_other_leader_of_its_regions() {
    let setup = "store 1,2,3,4 tikv\nregion 10 keys .. leader 1 voters 1 2 3";
    let earlier = Situation::after(setup, "wait 1s").files;
    let (name, regions) =
        earlier.iter().find(|(name, _)| name == "region.json").expect("it is saved");

    let stuck = Situation::after(setup, "stop store 1; wait 40m").without(name).with(name, regions);

    stuck.answers("tiup cluster scale-in prod -N tikv-1:20160 --force", Unknown, "running leader");
}

#[test]
fn a_rolling_restart_needs_pd_to_move_leaders() {
    for setting in ["halt-scheduling true", "leader-schedule-limit 0"] {
        Situation::after(FIVE, &format!("pd-ctl config set {setting}"))
            .answers("tiup cluster reload prod -R tikv", Unsafe, "PD moves no leaders")
            .answers("tiup cluster reload prod -R tiflash", Safe, "one at a time");
    }
}

#[test]
fn only_the_name_in_its_place_makes_a_command_one_for_this_cluster() {
    let named = Situation::after(FIVE, "wait 1s").with("nodes", "Cluster name: tidb");
    for command in [
        "sudo tiup cluster reload NAME -R tikv",
        "/opt/tiup/bin/tiup cluster reload -R tikv -R tidb NAME",
        "sudo -u tidb tiup-cluster start NAME -R tidb",
        "tiup cluster:v1.16.5 patch NAME tidb -R tikv",
    ] {
        named.answers(&command.replace("NAME", "staging"), Unknown, "the command names staging");
        named.answers(&command.replace("NAME", "tidb"), Safe, "store");
    }
    named.answers("tiup cluster start -R tidb", Unknown, "names no cluster").answers(
        "sudo pd-ctl -u 10.9.9.9:2379 store delete 4",
        Unknown,
        "the PD at 10.9.9.9:2379",
    );
}

#[test]
fn a_recovery_has_to_name_every_silent_store() {
    let recover = |stores| format!("pd-ctl unsafe remove-failed-stores {stores}");
    let mut lost = Situation::after(FIVE, "stop store 1,2,6; wait 1m")
        .with("tombstones.json", r#"{"count": 0, "stores": []}"#);
    lost.answers(&recover("1,6"), Unsafe, "no heartbeats: TiKV 2 (tikv-2:20160).")
        .answers(&recover("1,2"), Unsafe, "no heartbeats: TiFlash 6")
        .answers(&recover("--auto-detect"), Unsafe, "no heartbeats: TiKV 1")
        .answers(&recover("1,2,6,99"), Unsafe, "no record of these stores: 99")
        .answers(&recover("1,2,6"), Unknown, "permanently discards data");

    type_line(&mut lost.run, &recover("1,6"));
    type_line(&mut lost.run, "wait 11m");
    let stages = type_line(&mut lost.run, &recover("show")).to_lowercase();
    assert!(stages.contains("exceeds timeout"), "{stages}");
    assert!(stages.contains("stores that have not dispatched plan: 2"), "{stages}");
}

#[test]
fn a_rolling_restart_ends_the_eviction_of_the_stores_that_it_restarts() {
    let evict = "pd-ctl scheduler add evict-leader-scheduler 2; wait 1m";
    let reload = "tiup cluster reload prod -N tikv-2:20160";
    let mut evicted = Situation::after(FIVE, evict);
    let remark = "TiUP removes any `evict-leader-scheduler` of TiKV 2";
    evicted.answers(reload, Safe, remark).answers("tiup cluster upgrade prod v8.5.8", Safe, remark);
    assert_eq!(truth::run_to_end(&mut evicted.run, reload), None);
    assert_eq!(cluster(&evicted.run).pd().evicted_stores().count(), 0);

    let slow = Situation::after(FIVE, &format!("slow disk of 2 by 800ms; wait 10m; {evict}"));
    let harm = "leaders would return to the slow store";
    slow.answers(reload, Unsafe, harm)
        .answers("tiup cluster patch prod a.tar.gz -N tikv-2:20160", Unsafe, harm)
        .answers(&format!("{reload} --skip-restart"), Safe, "restarts nothing")
        .answers("tiup cluster restart prod -N tikv-2:20160", Safe, "keeps a majority");
    let unlisted = slow.without("evict-leader.json").without("scheduler.json");
    unlisted.answers(reload, Unknown, "scheduler config evict-leader-scheduler");
}

#[test]
fn a_start_is_advised_for_a_crashed_node_but_not_for_a_given_up_one() {
    let crashed = Situation::after(FIVE, "stop store 2; wait 1m").with_display("");
    let advice = "`tiup cluster start -N` is safe for these nodes: tikv-2:20160.";
    crashed
        .answers("tiup cluster restart prod -N tikv-2:20160,tiflash-6:9000", Unknown, advice)
        .answers("tiup cluster reload prod -R tiflash", Unknown, advice)
        .answers("tiup cluster start prod -N tikv-2:20160", Safe, "stops nothing");

    let recover = "stop store 1,2; wait 1m; pd-ctl unsafe remove-failed-stores 1,2; wait 5m";
    let given_up = Situation::after(FIVE, recover).with_display("");
    given_up.answers(
        "tiup cluster reload prod --skip-restart",
        Unknown,
        "unless one of their stores was removed by unsafe recovery or marked as destroyed",
    );
}

#[test]
fn a_node_that_tiup_lists_is_answered_for_by_its_role() {
    let rows = service_row("tidb", "a", "Up")
        + &service_row("tidb", "b", "Up")
        + &service_row("grafana", "c", "Up");
    Situation::after(FIVE, "wait 1s")
        .with_nodes(&rows)
        .answers("tiup cluster restart prod -N a:3379", Unknown, "TiDB servers are not checked")
        .answers("tiup cluster scale-in prod -N a:3379", Unknown, "TiDB servers are not checked")
        .answers("tiup cluster reload prod -N a:3379,tikv-1:20160", Safe, "one at a time")
        .answers("tiup cluster stop prod -N c:3379", Unknown, "`grafana`, which is not checked")
        .answers("tiup cluster stop prod -N c:3379 -R tikv", Unknown, "`-R` leaves out c:3379")
        .answers("tiup cluster stop prod -N d:3379", Unknown, "No store in these files");

    // PD's members are known by their role, and not only by the default port.
    let members = pd_rows(&["Up|L", "Up", "Up"]).replace("2379", "2479");
    let moved = Situation::after(FIVE, "wait 1s").without("health.json").with_nodes(&members);
    moved
        .answers("tiup cluster stop prod -N tikv-1:2479", Safe, "2 of its 3")
        .answers("tiup cluster stop prod -N tikv-1:2479,tikv-2:2479", Unsafe, "1 of its 3")
        .answers("tiup cluster scale-in prod -N tikv-1:2479,tikv-4:20160", Unknown, "PD’s members");

    let without_tiflash = Situation::after("store 1,2,3 tikv", "wait 1s");
    without_tiflash.answers("tiup cluster stop prod -R tiflash", Unknown, "selects no node");
}

#[test]
fn tiup_patches_one_role_at_a_time() {
    let sound = Situation::after(FIVE, "wait 1s");
    for selection in ["", "-R tikv,tidb", "-N tikv-1:20160,tiflash-6:9000"] {
        let patch = format!("tiup cluster patch prod a.tar.gz {selection}");
        sound.answers(&patch, Unsafe, "more than one role");
    }
}

#[test]
fn a_statement_without_the_labels_of_its_table_removes_them() {
    let mut input = operator::read(&Situation::after(FIVE, "wait 1s").files);
    input.tiflash_labels.insert(TableId(45), vec!["zone".to_owned(), "host".to_owned()]);
    let report = exam::report(&input);
    for (clause, words) in [
        ("", "from the table: zone, host"),
        ("LOCATION LABELS 'zone'", "from the table: host"),
        (r#"location labels "zone", "host";"#, "changes nothing"),
    ] {
        let statement = format!("ALTER TABLE shop.orders SET TIFLASH REPLICA 2 {clause}");
        let verdict = archives::check_safety(&report, &statement);
        assert!(verdict.safety == Safe && verdict.reasons[0].text.contains(words), "{verdict:#?}");
    }
}

#[test]
fn a_command_without_a_name_is_not_safe_even_if_the_files_have_none() {
    Situation::after(FIVE, "wait 1s")
        .without("display.txt")
        .answers("tiup cluster stop -N tikv-1:20160", Unknown, "names no cluster")
        .answers("tiup cluster stop any -N tikv-1:20160", Safe, "keeps a majority");
}

#[test]
fn every_named_node_has_to_be_in_the_files() {
    let sound = Situation::after(FIVE, "wait 1s").with_nodes(&service_row("grafana", "c", "Up"));
    for verb in ["patch prod a.tar.gz --offline", "reload prod --skip-restart", "start prod"] {
        let command = |node| format!("tiup cluster {verb} -N {node}");
        sound.answers(&command("other:20160"), Unknown, "matches other:20160");
        sound.answers(&command("other:2379"), Unknown, "the PD at other:2379");
        for node in ["tikv-1:20160", "pd-1:2379", "c:3379"] {
            sound.answers(&command(node), Safe, "nothing");
        }
    }

    // The second node may be another name of a member, without which PD would have no majority.
    sound.answers("tiup cluster stop prod -N pd-1:2379,other:2379", Unknown, "PD at other:2379");
    let no_node = "tiup cluster patch prod a.tar.gz --offline -N c:3379 -R tikv";
    sound.answers(no_node, Unknown, "selects no node");
}

#[test]
fn a_recovery_has_to_name_the_removed_stores_that_still_have_voters() {
    let setup = "store 1,2,3,4 tikv\nregion 10 keys .. leader 3 voters 1 2 3";
    let recover = |stores| format!("pd-ctl unsafe remove-failed-stores {stores}");
    let destroy = "curl -X DELETE http://pd-1:2379/pd/api/v1/store/2?force";
    let history = format!("stop store 1,2; wait 1m; {destroy}; wait 1m");
    let lost = || Situation::after(setup, &history);

    let mut destroyed = lost();
    destroyed.answers(&recover("1"), Unsafe, "marked as destroyed: TiKV 2").answers(
        &recover("1,2"),
        Unknown,
        "permanently discards data",
    );
    // PD takes the Region for healthy, and finishes without repairing it.
    type_line(&mut destroyed.run, &recover("1"));
    type_line(&mut destroyed.run, "wait 2m");
    let stages = type_line(&mut destroyed.run, &recover("show")).to_lowercase();
    assert!(stages.contains("finished") && !stages.contains("force leader"), "{stages}");

    let with_store_2 = |status: Option<StoreStatus>| {
        let mut input = operator::read(&lost().files);
        let store = input.stores.get_mut(&StoreId(2)).expect("it is listed");
        store.is_destroyed = false;
        store.status = status;
        input.stores.retain(|_, store| store.status.is_some());
        archives::check_safety(&exam::report(&input), &recover("1"))
    };
    for (status, safety, words) in [
        (Some(StoreStatus::Tombstone), Unsafe, "Tombstone or marked as destroyed: TiKV 2"),
        (None, Unknown, "not in PD’s list: 2."),
    ] {
        let verdict = with_store_2(status);
        let has_reason = verdict.reasons.iter().any(|reason| reason.text.contains(words));
        assert!(verdict.safety == safety && has_reason, "{verdict:#?}");
    }
}

#[test]
fn a_store_that_may_have_the_last_copy_is_to_be_started_and_not_deleted() {
    for wait in ["15m", "40m"] {
        let lost = Situation::after(FIVE, &format!("stop store 2,3,4; wait {wait}"));
        let input = operator::read(&lost.files);
        let force = "tiup cluster scale-in prod -N tikv-2:20160 --force";
        let verdict = archives::check_safety(&exam::report(&input), force);

        let first = &verdict.reasons[0].text;
        assert_eq!(verdict.safety, Unsafe);
        assert!(first.contains("last replica") && first.contains("start TiKV 2"), "{verdict:#?}");
        assert!(verdict.reasons.iter().all(|reason| !reason.text.contains("wait until")));
    }
}

#[test]
fn the_last_running_tikv_store_is_needed_even_without_a_list_of_regions() {
    let three = "store 1,2,3 tikv\nstore 6 tiflash";
    let last = "No TiKV store would be running without TiKV 3";
    Situation::after(three, "stop store 1,2; wait 3m")
        .without("region.json")
        .answers("tiup cluster stop prod -N tikv-3:20160", Unsafe, last)
        .answers("tiup cluster reload prod -N tikv-3:20160", Unsafe, last)
        .answers("stop store 1,6", Unknown, "do not show all stores and all Regions");
    Situation::after(three, "wait 1s")
        .without("region.json")
        .answers("stop store 1,2,3", Unsafe, "No TiKV store would be running")
        .answers("tiup cluster reload prod -R tikv", Unknown, "do not show all stores");
}
