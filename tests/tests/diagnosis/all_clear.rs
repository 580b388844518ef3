//! "Healthy" and "Safe" account for all that the files show, and the report claims nothing that the
//! files contradict or leave open.

use diagnosis::before::Safety::{Safe, Unknown};
use diagnosis::findings::sample_diff::{ChangePace, SampleDiff};
use diagnosis::report::plan_report::advice;
use sim::StoreId;
use sim::health::{Code, Health};
use tests::console::type_line;
use tests::{exam, operator};
use view::Lang;

use super::situation::{FIVE, Situation};

const THREE: &str = "store 1,2,3 tikv\ntable db.t regions 2";

fn sound() -> Situation {
    Situation::after(FIVE, "wait 1s").without_logs()
}

/// A row of `tiup cluster display`.
fn row(role: &str, host: &str, state: &str) -> String {
    format!("{host}:4000  {role}  {host}  4000  linux/x86_64  {state}  -  /deploy\n")
}

/// A log line from a few seconds after the files of [`sound`].
fn line(level: &str, source: &str, message: &str) -> String {
    format!("[2025/05/06 10:00:30.000 +08:00] [{level}] [{source}:1] [\"{message}\"]\n")
}

#[track_caller]
fn assert_says(situation: &Situation, words: &str) {
    let printed = situation.printed();
    assert!(printed.contains(words), "{printed}");
}

#[test]
fn a_down_node_of_the_database_is_a_fault_that_can_be_muted() {
    for role in ["pd", "tikv", "tiflash", "tidb", "tidb (patched)"] {
        for state in ["Down", "N/A"] {
            let situation = sound().with("nodes", &row(role, "secret", state));
            assert!(situation.evidence(Code::NodeDown)[0].contains("secret:4000"));

            let masked = situation.masked();
            assert!(!masked.files[0].1.contains("secret"));
            let snapshot = operator::read(&masked.files);
            let mut report = exam::report(&snapshot);
            report.muted.push(Code::NodeDown);
            assert_eq!(
                (report.health, report.health_unless_muted()),
                (Health::Degraded, Health::Healthy)
            );
        }
    }
}

#[test]
fn other_roles_get_a_note_and_explained_nodes_nothing() {
    let grafana = sound().with_display("").with("nodes", &row("grafana", "a", "Down"));
    assert_eq!(grafana.health(), Health::Healthy);
    assert_says(&grafana, "the grafana node a:4000 as Down");

    let stopped = Situation::after(FIVE, "stop store 1; stop pd 3; wait 1m").with_display("");
    assert!(!stopped.printed().contains("node-down"));
}

#[test]
fn a_node_that_never_joined_is_shown_with_the_release_that_tiup_deploys() {
    let rows = format!("Cluster version: v6.5.3\n{}", row("tikv", "new", "N/A"));
    assert_says(
        &sound().with("nodes", &rows),
        "deploys 6.5.3 on new nodes, but the stores run 8.5.2",
    );
}

#[test]
fn the_headline_names_a_host_whose_nodes_are_all_down() {
    let dead =
        Situation::after(FIVE, "stop store 1; stop pd 3; wait 1m").edit("pd-3:2379", "tikv-1:2379");
    assert_says(&dead, "Degraded: every known node on tikv-1 is down");

    let alive = dead.with("nodes", &row("tidb", "tikv-1", "Up"));
    assert_says(&alive, "Degraded: a member of PD is down");
}

#[test]
fn a_fatal_line_is_quoted_until_a_successful_start_but_never_in_masked_output() {
    let pd = line("INFO", "a.go", "start to watch pd leader");
    let tidb = line("INFO", "a.go", "server is running MySQL protocol");
    let tikv = line("INFO", "a.rs", "TiKV is ready to serve");
    let tiflash = line("INFO", "a.cpp", "Start to wait for terminal signal");
    let json = r#"{"level":"FATAL","caller":"a.go:1","message":"secret"}"#;
    for (fatal, start) in [
        (line("FATAL", "a.go", "secret"), &pd),
        (line("PANIC", "a.go", "secret"), &pd),
        (format!("{json}\n"), &tidb),
        ("panic: secret\n".to_owned(), &tidb),
        ("2026-01-02T03:04:05Z panic: secret\n".to_owned(), &tidb),
        ("[pod/a/tidb] panic: secret\n".to_owned(), &format!("[pod/a/tidb] {tidb}")),
        ("run_tidb.sh[1]: fatal error: secret\n".to_owned(), &tidb),
        ("{\"level\":\"fatal\",\"msg\":\"secret\"}\n".to_owned(), &pd),
        ("2025.05.06 10:00:30.1 [ 1 ] <Fatal> secret\n".to_owned(), &tiflash),
        ("fatal runtime error: secret\n".to_owned(), &tikv),
        ("thread 'x' panicked at secret.rs:1\n".to_owned(), &tikv),
        (line("FATAL", "a.rs", "secret"), &tikv),
        (line("FATAL", "a.cpp", "secret"), &tiflash),
    ] {
        assert_eq!(sound().with("a.log", &format!("{fatal}{start}")).health(), Health::Healthy);

        let crashed = sound().with("a.log", &format!("{start}{fatal}"));
        assert_says(&crashed, fatal.trim());
        assert!(!format!("{:?}", operator::read(&crashed.files).masked()).contains("secret"));
        assert_eq!(crashed.masked().health(), Health::Degraded, "{fatal}");
    }

    let after_zeros = format!("\0\0\n{}", line("FATAL", "a.go", "x"));
    assert_eq!(sound().with("a.log", &after_zeros).health(), Health::Degraded);

    let quoted = line("WARN", "a.go", "INSERT INTO logs VALUES ('[1] [FATAL] [x]: panic: y')");
    assert_eq!(sound().with("a.log", &quoted).health(), Health::Healthy);
}

#[test]
fn the_start_of_one_node_does_not_clear_the_crash_of_another() {
    let fatal = line("FATAL", "a.rs", "boom");
    let start = line("INFO", "a.rs", "TiKV is ready to serve");

    for [a, b] in [["==> a <==\n", "==> b <==\n"], ["[pod/a/tikv] ", "[pod/b/tikv] "]] {
        let log = format!("{a}{fatal}{b}{start}");
        assert_eq!(sound().with("logs", &log).health(), Health::Degraded, "{log}");
        assert_eq!(sound().with("logs", &format!("{log}{a}{start}")).health(), Health::Healthy);
    }

    let pd_and_tikv = line("FATAL", "a.go", "boom") + &start;
    assert_eq!(sound().with("logs", &pd_and_tikv).health(), Health::Degraded);
}

#[test]
fn a_full_disk_without_a_time_is_as_old_as_the_next_line() {
    let full = "Error: No space left on device\n";
    let old = line("INFO", "a.go", "x").replace(" 10:", " 09:");

    let log = format!("{old}{full}{old}");
    assert_eq!(sound().with("paste", &log).health(), Health::Healthy);
    assert_eq!(sound().with("paste", &(log + full)).health(), Health::Degraded);
}

#[test]
fn no_stop_counts_on_a_store_that_tiup_shows_without_a_state() {
    let row = row("tikv", "tikv-1", "N/A").replace("4000", "20160");
    let situation = Situation::after(THREE, "wait 1s").with("nodes", &row);

    situation.answers("stop store 2", Unknown, "does not show them as Up: tikv-1:20160");
}

#[test]
fn only_a_fresh_line_about_a_full_disk_is_a_fault() {
    for full in [
        line("ERROR", "a.go", "write 7.log: no space left on device"),
        line("ERROR", "a.cpp", "errno: 28, strerror: No space left on device"),
        line("WARN", "a.rs", "disk usage Normal->AlmostFull"),
    ] {
        let evidence = sound().with("a.log", &full).evidence(Code::NoSpaceLeft);
        assert!(evidence[0].ends_with(full.trim()), "{evidence:?}");

        assert_eq!(sound().with("a.log", &full.replace(" 10:", " 09:")).health(), Health::Healthy);
    }
}

#[test]
fn a_silent_store_is_shown_with_the_last_error_of_its_log() {
    let log = line("ERROR", "a.cpp", "earlier") + &line("ERROR", "a.cpp", "invalid flag");
    let after = |fault| {
        let situation = Situation::after(FIVE, fault).without_logs().with("a.log", &log);
        situation.evidence(Code::StoreDown).concat()
    };

    let tiflash = after("stop store 6; wait 1m");
    assert!(tiflash.contains("invalid flag") && !tiflash.contains("\"earlier"), "{tiflash}");
    assert!(!after("stop store 1; wait 1m").contains("invalid flag"));
}

#[test]
fn a_store_that_found_no_data_is_not_promised_to_lose_nothing() {
    let stopped = "stop store 1,2; wait 1m";
    assert_says(&Situation::after(THREE, stopped), ", and no data is lost");

    let empty = Situation::after(THREE, &format!("{stopped}; lose disk of 2"));
    let refusal = line("FATAL", "a.rs", "duplicated store address, already registered by id:2 ");
    let empty = empty.with("a.log", &refusal);
    assert_says(&empty, "TiKV 2 (tikv-2:20160) started with an empty data");
    assert!(!empty.printed().contains(", and no data is lost"));

    let plan = advice::headline(&exam::report(&operator::read(&empty.files)));
    assert!(plan.is_some_and(|line| line.contains("only if you can restore that directory")));
}

#[test]
fn a_missing_balancer_gets_a_note_and_its_scale_out_is_stuck() {
    let setup = "store 1,2,3 tikv\ntable db.t regions 20";
    let mut stuck = Situation::after(
        setup,
        "pd-ctl scheduler remove balance-region-scheduler; add store 4 tikv; wait 1m",
    );
    assert_eq!(stuck.health(), Health::Healthy);
    assert_says(&stuck, "does not list balance-region-scheduler");

    type_line(&mut stuck.run, "wait 5m");
    let later = operator::read(&operator::files(&mut stuck.run));
    let diff = SampleDiff::between(&operator::read(&stuck.files), &later, Lang::En)
        .expect("both are whole");
    assert_eq!(
        (diff.changes[0].store, diff.changes[0].pace),
        (Some(StoreId(4)), ChangePace::Stuck)
    );

    let pasted = "scheduler show\n[\"balance-region-scheduler\"]";
    assert_says(
        &sound().without("scheduler.json").with("paste", pasted),
        "does not list balance-leader",
    );
}

#[test]
fn a_new_leader_of_pd_has_not_lost_its_schedulers() {
    let mut new = Situation::after(FIVE, "pd-ctl member leader resign; wait 5s");

    assert!(!type_line(&mut new.run, "pd-ctl scheduler show").contains("balance"));
    assert!(!new.printed().contains(Code::BalancerMissing.name()));
}

#[test]
fn empty_regions_explain_a_store_that_stays_empty() {
    let setup = "store 1,2,3 tikv\ntable db.t regions 120 size 1";
    let added = Situation::after(setup, "add store 4 tikv; wait 2m");
    assert_eq!(added.finding(Code::EmptyRegions).stores, [StoreId(4)]);
}

#[test]
fn before_6_6_pd_stops_balancing_empty_regions_in_a_smaller_cluster() {
    let setup = "store 1,2,3 tikv\ntable db.t regions 60 size 1";
    let added = || {
        Situation::after(
            setup,
            "pd-ctl config set region-schedule-limit 0; add store 4 tikv; wait 2m",
        )
    };
    assert_eq!(added().with_version("6.5.12").finding(Code::EmptyRegions).stores, [StoreId(4)]);
    assert!(!added().with_version("6.6.0").printed().contains(Code::EmptyRegions.name()));
}

#[test]
fn an_empty_list_of_regions_is_an_outage_only_if_the_stores_have_none() {
    let empty = r#"{"count":0,"regions":[]}"#;
    let filtered = sound().without("region.json").with("region.json", empty);
    assert_eq!(filtered.health(), Health::Unknown);

    let store = r#"{"count":1,"stores":[{"store":{"id":1,"address":"a:1","state_name":"Up"},
        "status":{"region_count":0}}]}"#;
    let rebuilt = filtered.without("store.json").with("store.json", store).masked();
    assert_says(&rebuilt, "Unavailable: no data can be read or written");
    assert_says(&rebuilt, "[pd-no-regions] PD has no record of any Region");
    assert!(!rebuilt.printed().contains("pd-ctl region"));
}

#[test]
fn a_list_of_tiflash_replicas_without_a_closing_line_may_lack_rows() {
    let mut situation = sound();
    let boxed = type_line(&mut situation.run, "SELECT * FROM information_schema.tiflash_replica;");
    let rows = boxed.lines().filter(|line| line.starts_with('|'));
    let csv: String = rows
        .map(|row| {
            row.trim_matches('|').split('|').map(str::trim).collect::<Vec<_>>().join(",") + "\n"
        })
        .collect();
    let with = |replicas: &str| {
        let mut situation = sound();
        situation.files.retain(|(_, text)| !text.contains("REPLICA_COUNT"));
        situation.with("replicas", replicas)
    };

    assert_eq!(with(&boxed).without("rules.json").health(), Health::Healthy);
    for unproven in [with(&csv).without("rules.json"), with(&csv).without("rules.json").masked()] {
        assert_eq!(unproven.health(), Health::Unknown);
        assert_says(&unproven, "the placement rules (needed for a verdict)");
    }

    assert_eq!(with(&csv).health(), Health::Healthy);
    assert!(with(&csv).short().contains("further rows of `tiflash_replica`"));
    let header = csv.split_inclusive('\n').next().expect("it has a header");
    assert!(!with(header).printed().contains(Code::LeftoverRule.name()));
}

#[test]
fn no_missing_row_of_peers_invents_an_outage() {
    let mut situation = Situation::after(THREE, "stop store 1; wait 2m");
    let [stores, ranges, peers] = ["store_status", "region_status", "region_peers"].map(|table| {
        type_line(&mut situation.run, &format!("SELECT * FROM information_schema.tikv_{table}"))
    });
    let rows: Vec<_> = peers.split_inclusive('\n').filter(|row| row.contains("NORMAL")).collect();
    assert!(rows.len() >= 6, "{peers}");

    for row in rows {
        let files = [stores.clone(), ranges.clone(), peers.replace(row, "")];
        let snapshot = operator::read(&files.map(|text| ("sql".to_owned(), text)));
        let report = exam::report(&snapshot);
        assert_eq!((report.health, report.plan.regions.lost()), (Health::Degraded, 0), "{row}");
    }
}

#[test]
fn a_filtered_display_proves_no_scale_in() {
    let shown = |flags| {
        let stopped = Situation::after(THREE, "stop store 1; wait 1m");
        stopped.with_display(flags).without_lines("display.txt", "tikv-1:20160")
    };
    assert_says(&shown(""), "tiup cluster start");

    // TiUP counts only the rows that it prints.
    let shown = |flags| shown(flags).edit("Total nodes: 7", "Total nodes: 6");
    for flags in
        ["-N tikv-2:20160,tikv-3:20160", "--node=tikv-2:20160", "| grep -v Disc", "--status Up"]
    {
        assert_says(&shown(flags).masked(), "tiup cluster start");
    }
    for flags in ["", "-R tikv", "--uptime"] {
        assert_says(&shown(flags), "TiUP cannot start TiKV 1");
    }
}

#[test]
fn the_rule_checker_is_not_blamed_for_a_region_without_voters() {
    let setup = "max-replicas 1\nstore 1,2,3 tikv\ntable db.t regions 4";
    let stuck = Situation::after(setup, "stop store 1; wait 1m; pd-ctl store delete 1; wait 1m");

    let causes = stuck.causes(Code::StoreOffline);

    assert!(matches!(&causes[..], [only] if only.contains("no leader")), "{causes:?}");
}

#[test]
fn a_rule_for_labels_that_no_store_has_is_said_to_stop_balancing() {
    let rule = r#"[{"group_id":"pd","id":"reader","start_key":"","end_key":"","role":"learner",
        "count":1,"label_constraints":[{"key":"use","op":"in","values":["read"]}]}]"#;
    let unmet = sound().with("reader.json", rule);

    assert_says(&unmet, "does not balance");
    assert_says(&unmet, "pd-ctl store label");
}

#[test]
fn queries_fail_only_for_a_tiflash_replica_that_is_available() {
    let fault = "stop store 6,7; wait 1m";
    let mut snapshot = operator::read(&Situation::after(FIVE, fault).files);
    let says_so = |snapshot: &_| exam::report(snapshot).headline().contains("TiFlash fail");
    assert!(says_so(&snapshot));

    snapshot.tiflash_progress.values_mut().for_each(|row| row.is_available = false);
    assert!(!says_so(&snapshot));
}

/// Follows the cure of a finding that has this command, and returns the verdict half an hour later.
fn health_after_cure(mut situation: Situation, code: Code, command: &str) -> Health {
    let cures = situation.finding(code).cures;
    let cure =
        cures.iter().find(|cure| cure.steps.iter().any(|step| step.command().contains(command)));
    let cure = cure.unwrap_or_else(|| panic!("{cures:?}"));

    operator::follow(&mut situation.run, &cure.steps).expect("the cure runs");
    type_line(&mut situation.run, "wait 30m");
    situation.files = operator::files(&mut situation.run);
    situation.without_logs().health()
}

#[test]
fn a_lower_replica_count_ends_the_scale_in_of_a_tiflash_store() {
    let stuck = Situation::after(FIVE, "pd-ctl store delete 7; wait 2m");
    assert_eq!(health_after_cure(stuck, Code::StoreOffline, "REPLICA 1"), Health::Healthy);
}

#[test]
fn new_stores_relieve_disks_that_are_full_of_data() {
    let setup = "store 1,2,3 tikv capacity 20GiB\ntable db.t regions 40 size 400";
    let full = Situation::after(setup, "wait 1m");
    assert_eq!(health_after_cure(full, Code::DiskFull, "scale-out"), Health::Healthy);
}

#[test]
fn a_stop_has_to_leave_a_tidb_server() {
    let with_second =
        |state| sound().with_nodes(&(row("tidb", "tikv-1", "Up") + &row("tidb", "b", state)));

    with_second("Up").answers("restart host tikv-1", Safe, "also stops");
    with_second("Down")
        .answers("restart host tikv-1", Unknown, "None of the TiDB servers")
        .answers("restart host tikv-2", Safe, "keeps a majority")
        .answers("tiup cluster reload prod", Unknown, "no node is known to run on them: b");
}

#[test]
fn a_pod_of_another_namespace_is_unknown() {
    sound().edit("tikv-1:20160", "basic-tikv-0.basic-tikv-peer.db.svc:20160").answers(
        "kubectl -n prod delete pod basic-tikv-0",
        Unknown,
        "namespace prod",
    );
}

#[test]
fn a_stop_during_a_rolling_restart_is_unknown() {
    let rolling =
        "wait 2m; restart store 1; wait 40s; pd-ctl scheduler add evict-leader-scheduler 2";
    Situation::after(FIVE, rolling).answers("stop store 3", Unknown, "rolling restart").answers(
        "tiup cluster reload prod -R tikv",
        Safe,
        "one at a time",
    );
}
