//! A start or a restart is not the next step if the logs show that it has failed already.

use diagnosis::before::Safety;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::report::plan_report::advice;
use sim::health::Code;
use tests::console::type_line;
use tests::{exam, operator};
use view::Lang;

use super::situation::{FIVE, Situation};

const REMOVE_CAUSE: &str = "Remove the cause of the fatal error";

/// A log line at so many seconds after the beginning of the run.
fn line(seconds: u64, level: &str, source: &str, message: &str) -> String {
    let time = format!("2025/05/06 10:{:02}:{:02}.000 +08:00", seconds / 60, seconds % 60);
    format!("[{time}] [{level}] [{source}:1] [\"{message}\"]\n")
}

/// A log in which each start of a program ends with the next of the `errors`.
fn failed_starts(program: &str, source: &str, errors: &[&str]) -> String {
    let mut log = String::new();
    for (error, second) in errors.iter().zip((20..).step_by(15)) {
        log += &line(second, "INFO", source, &format!("Welcome to {program}"));
        log += &line(second + 1, "FATAL", source, error);
    }
    log
}

fn tikv_loop() -> String {
    failed_starts(
        "TiKV",
        "lib.rs",
        &["cannot read entry 7A", "port in use", "cannot read entry 9F"],
    )
}

fn with_log(fault: &str, log: &str) -> Situation {
    Situation::after(FIVE, &format!("{fault}; wait 1m")).without_logs().with("node.log", log)
}

fn first_step(situation: &Situation, code: Code) -> PlannedCommand {
    situation.finding(code).cures[0].steps[0].clone()
}

#[test]
fn the_error_of_a_crash_loop_comes_before_the_start_of_any_component() {
    let errors = ["an unheard-of error"; 2];
    let mut tidb =
        with_log("wait 1s", &failed_starts("TiDB.", "main.go", &errors)).with_display("");
    let (_, display) = tidb.files.last_mut().expect("it was just added");
    let row = display.lines().find(|row| row.starts_with("tidb-1")).expect("TiDB is deployed");
    *display = display.replace(row, &row.replace("Up  ", "Down"));

    for (looping, code, node) in [
        (with_log("stop store 1", &tikv_loop()), Code::StoreDown, "tikv-1:20160"),
        (
            with_log("stop store 6", &failed_starts("TiFlash", "Server.cpp", &errors)),
            Code::StoreDown,
            "tiflash-6:9000",
        ),
        (
            with_log("stop pd 3", &failed_starts("Placement Driver (PD)", "main.go", &errors)),
            Code::PdMemberDown,
            "pd-3:2379",
        ),
        (tidb, Code::NodeDown, "tidb-1:4000"),
    ] {
        let report = looping.short();
        let (before, after) = report.split_once(REMOVE_CAUSE).expect(&report);
        assert!(before.contains("[FATAL]") && before.contains("Next"), "{report}");
        assert!(!before.contains("cluster start") && !after.contains("cluster start"), "{report}");
        looping.answers(&format!("tiup cluster start prod -N {node}"), Safety::Unknown, "repeated");
        assert!(first_step(&looping.masked(), code).note(Lang::En).starts_with(REMOVE_CAUSE));
    }
}

#[test]
fn a_start_comes_first_unless_it_has_failed_twice_alike() {
    let fatal = |second| line(second, "FATAL", "lib.rs", "broken");
    let ready = |second| line(second, "INFO", "server.rs", "TiKV is ready to serve");
    for (fault, log) in [
        ("stop store 1", failed_starts("TiKV", "lib.rs", &["broken"])),
        ("stop store 1", failed_starts("TiKV", "lib.rs", &["no such file", "port in use"])),
        // Two threads of one process panic.
        ("stop store 1", fatal(20) + &fatal(21)),
        ("stop store 1", tikv_loop() + &ready(70)),
        // The store has served for long, between the crashes or after them.
        ("wait 20m; stop store 1", fatal(5) + &ready(20) + &fatal(1_215)),
        ("wait 20m; stop store 1", tikv_loop()),
        // The loop is of another role.
        ("stop store 6", tikv_loop()),
    ] {
        let step = first_step(&with_log(fault, &log).masked(), Code::StoreDown);
        assert!(step.command().starts_with("tiup cluster start"), "{fault}\n{log}");
    }
}

#[test]
fn the_next_step_removes_the_reason_of_a_refusal() {
    for (reason, remedy) in [
        (
            "version should compatible with version 8.5.2, got 7.1.5",
            "Install the cluster’s release",
        ),
        ("label configuration is incorrect, need to specify the key: zone", "`server.labels`"),
    ] {
        let repeated = failed_starts("TiKV", "lib.rs", &[reason; 3]);
        for log in [repeated, line(20, "ERROR", "util.rs", reason)] {
            let refused = with_log("stop store 1", &log);
            let report = refused.short();
            let next = report.lines().find(|line| line.starts_with("Next")).expect(&report);
            assert!(next.contains(remedy), "{report}");
            assert!(first_step(&refused, Code::StartRefused).note(Lang::En).contains(remedy));
            refused.answers("start store 1", Safety::Unknown, "the cause is gone");
        }
    }
}

#[test]
fn a_step_that_frees_the_disk_removes_the_cause() {
    let log = failed_starts("TiKV", "lib.rs", &["No space left on device"; 2]);
    let full = with_log("fill disk of 1 to 100%; wait 15s; stop store 1", &log);
    let finding = full.finding(Code::StoreDown);

    assert!(matches!(finding.cures[0].steps[0], PlannedCommand::FreeDisk(_)));
    assert!(finding.cures[0].steps[1].command().starts_with("tiup cluster start"));
}

#[test]
fn an_outage_quotes_the_error_and_has_the_other_stores_started() {
    let outage = with_log("stop store 1,2,3", &tikv_loop());

    assert!(outage.causes(Code::NoMajority)[0].contains("cannot read entry 9"));
    let note = first_step(&outage, Code::NoMajority).note(Lang::En);
    assert!(note.starts_with(REMOVE_CAUSE) && note.contains("other nodes now"), "{note}");
    let warnings = advice::warnings(&exam::report(&operator::read(&outage.files)));
    assert!(warnings.iter().any(|warning| warning.starts_with(REMOVE_CAUSE)), "{warnings:?}");
}

/// As in tikv#18121: store 3 misses its removal from Region 20, whose other stores are then lost.
#[test]
fn lookups_that_survive_a_restart_lead_to_the_stale_replica() {
    let mut stale = Situation::after(
        "store 1,2,3,4,5,6 tikv\ntable db.t\n\
         region 10 before db.t leader 4 voters 4 5 6\n\
         region 15 table db.t index leader 4 voters 4 5 6\n\
         region 20 table db.t rows .. leader 1 voters 1 2 3\n\
         region 30 after db.t leader 5 voters 4 5 6",
        "pd-ctl scheduler pause balance-region-scheduler 3600; cut 3 1,2,4,5,6; \
         pd-ctl operator add transfer-peer 20 3 4; wait 2m; pd-ctl store label 3 exclusive=yes; \
         stop store 1,2; heal; wait 2m; pd-ctl unsafe remove-failed-stores 1,2; wait 6m; \
         tiup cluster scale-in prod -N tikv-1:20160,tikv-2:20160 --force; wait 1m; \
         pd-ctl store remove-tombstone; restart store 3; wait 1m; restart store 3; wait 1m",
    )
    .masked();
    assert!(!stale.printed().contains("restart ends them"));
    let note = first_step(&stale, Code::AddressLookup).note(Lang::En);
    assert!(note.contains("tombstone -p"), "{}", stale.printed());

    let tombstone = "tikv-ctl --data-dir /tikv/3/data tombstone -p pd-1:2379 -r 20";
    for command in ["stop store 3", tombstone, "start store 3", "wait 7m"] {
        type_line(&mut stale.run, command);
    }
    stale.files = operator::files(&mut stale.run);
    assert!(!stale.printed().contains(Code::AddressLookup.name()), "{}", stale.printed());
}

#[test]
fn old_addresses_of_pd_that_survive_a_restart_are_corrected_first() {
    let failure = |second| {
        line(second, "ERROR", "util.rs", "failed to connect to PD member")
            .replace('\n', " [endpoints=http://old-pd:2379]\n")
    };
    let restart = line(40, "INFO", "lib.rs", "Welcome to TiKV");
    let step = |log: String| first_step(&with_log("cut 1 pd", &log), Code::StoreDown);

    assert!(step(failure(30) + &failure(60)).command().starts_with("tiup cluster restart"));
    let note = step(failure(30) + &restart + &failure(60)).note(Lang::En);
    assert!(note.starts_with("First correct PD’s addresses"), "{note}");
}

#[test]
fn a_process_that_hangs_is_restarted() {
    let hung = Situation::after(FIVE, "pause store 4; wait 3m");
    assert!(
        hung.short()
            .contains("If the process hangs, restart it with `tiup cluster restart NAME -N NODE`"),
        "{}",
        hung.short()
    );

    let started = hung.then("tiup cluster start prod -N tikv-4:20160; wait 2m");
    assert_eq!(started.finding(Code::StoreDown).stores, [sim::StoreId(4)]);
    let restarted = started.then("tiup cluster restart prod -N tikv-4:20160; wait 10m");
    assert_eq!(restarted.health(), sim::health::Health::Healthy);
}

#[test]
fn damaged_data_of_pd_is_named_by_the_line_before_the_last() {
    let cause = "failed to recover v3 backend from snapshot";
    let log = line(20, "INFO", "util.go", "Welcome to Placement Driver (PD)")
        + &line(21, "PANIC", "server.go", cause)
        + &line(21, "FATAL", "log.go", "invalid memory address");
    let crashed = with_log("stop pd 3", &log);

    let report = crashed.short();
    assert!(report.contains(cause) && !report.contains("cluster start"), "{report}");
    let note = first_step(&crashed.masked(), Code::PdMemberDown).note(Lang::En);
    assert!(note.contains("is damaged, so that member fails at every start"), "{note}");
}
