//! The errors in logs: which lines count as errors, how they are shown, and who is blamed.

use diagnosis::MajorityVerdict;
use diagnosis::before::Safety;
use diagnosis::report::lines;
use sim::StoreId;
use sim::health::{Code, Health};

use super::situation::{FIVE, Situation};

/// A line from 30 seconds after the cluster's start.
pub(super) fn line(level: &str, source: &str, rest: &str) -> String {
    format!("[2025/05/06 10:00:30.000 +08:00] [{level}] [{source}:1] {rest}\n")
}

/// A healthy cluster, a few seconds after such a line, with this log alone.
fn with_log(log: &str) -> Situation {
    Situation::after(FIVE, "wait 30s").without_logs().with("a.log", log)
}

fn wrapped_by_docker(log: &str) -> String {
    serde_json::json!({ "log": log }).to_string() + "\n"
}

#[test]
fn a_level_or_a_field_makes_an_error_in_every_format() {
    for error in [
        line("ERROR", "a.rs", r#"["secret"]"#),
        line("ERROR", "a.cpp", r#"["secret"] [thread_id=1]"#),
        line("INFO", "a.go", r#"[failed] [sql="a \" b"] [err="secret"]"#),
        line("WARN", "a.rs", r#"["failed"] [error=secret]"#),
        wrapped_by_docker(&line("WARN", "a.rs", r#"["failed"] [err="secret"]"#)),
        r#"{"level":"WARN","caller":"a.go:1","message":"failed","error":"secret"}"#.to_owned(),
        r#"[pod/a/pd] {"level":"ERROR","caller":"a.go:1","message":"secret"}"#.to_owned(),
        r#"[ERROR] [a.rs:1] ["secret"]"#.to_owned(),
        "2018/07/30 19:50:17.875 ERRO a.rs:1: secret".to_owned(),
    ] {
        let situation = with_log(&error);
        let printed = situation.printed();
        assert!(printed.contains(error.trim()) && printed.contains("1 log file ·"), "{printed}");
        assert_eq!(situation.health(), Health::Healthy);

        let masked = situation.masked();
        assert!(!masked.files[0].1.contains("secret"));
        assert_eq!(masked.evidence(Code::UnexplainedErrors), ["1 error in file 1"]);
    }
}

#[test]
fn masking_removes_the_quotes_before_anything_is_written() {
    let log = line("ERROR", "a.rs", r#"["secret"] [store_id=49]"#);
    let masked = tests::operator::read(&with_log(&log).files).masked();
    assert!(!format!("{masked:?}").contains("secret"));
}

#[test]
fn words_inside_a_message_make_no_error() {
    let sql = "INSERT INTO t VALUES ('[FATAL] [err=x] No space left on device')";
    for harmless in [
        line("INFO", "a.go", &format!("[GENERAL_LOG] [sql=\"{sql}\"]")),
        line("INFO", "a.go", r#"["saw \"[ERROR] [err=x]\" error"] [stderr=x] [error=null]"#),
        wrapped_by_docker(&line("INFO", "a.go", r#"["saw [ERROR] [err=x]"]"#)),
        r#"{"level":"INFO","caller":"a.go:1","message":"{\"level\":\"FATAL\",\"err\":1}"}"#.into(),
    ] {
        let printed = with_log(&harmless).printed();
        assert!(printed.contains("1 log file, with no known fault"), "{harmless}\n{printed}");
    }

    let slow_log = format!("# Query_time: 0.9\nuse db;\n{sql}, ('\n[FATAL] x\npanic: y');\n");
    assert_eq!(with_log(&slow_log).health(), Health::Healthy);
    assert_eq!(with_log(&(slow_log + "panic: z\n")).health(), Health::Degraded);
}

#[test]
fn the_most_frequent_errors_are_quoted_once_even_after_a_flood() {
    let name = |n: u32| -> String { n.to_string().bytes().map(|d| char::from(d + 49)).collect() };
    let mut log: String =
        (0..2_000).map(|n| line("ERROR", "a.go", &format!("[{}]", name(n)))).collect();
    for id in 0..5 {
        log += &line("ERROR", "a.go", &format!(r#"["cannot load {id}"] [region={id}]"#));
    }

    let evidence = with_log(&log).with("b.log", &log).evidence(Code::UnexplainedErrors);

    assert_eq!(evidence[0], "2005 errors in a.log, 2005 errors in b.log");
    assert!(
        evidence[1].contains("5 lines") && evidence[1].contains("cannot load 4"),
        "{evidence:?}"
    );
    assert_eq!(evidence.len(), 4);
}

#[test]
fn a_long_line_keeps_its_error() {
    let rest = format!(r#"["failed"] [sql="{}"] [err="the reason"]"#, "长".repeat(900));
    assert!(with_log(&line("INFO", "a.go", &rest)).printed().contains("长… the reason\n"));
}

#[test]
fn fresh_errors_that_keep_naming_a_removed_store_are_a_fault() {
    let error = |fields: &str| line("ERROR", "a.go", &format!("[\"failed\"] {fields}"));
    for fields in [
        r#"[err="invalid store ID 49, not found"]"#,
        "[to_store=49]",
        "[storeID=49]",
        "[store_id=Some(49)]",
        r#"[err="store 49 not found"]"#,
    ] {
        let twice = error(fields).repeat(2);
        assert_eq!(
            with_log(&twice).masked().finding(Code::RemovedStoreErrors).stores,
            [StoreId(49)]
        );

        for harmless in [error(fields), twice.replace(" 10:", " 09:"), twice.replace("49", "4")] {
            assert_eq!(with_log(&harmless).health(), Health::Healthy, "{harmless}");
        }
        assert!(!with_log(&twice).without("store.json").printed().contains("removed-store"));
    }

    for fields in [
        "[store=49.0.0.1:20160] [thread=store-49] [restore=49] [store_id=0]",
        r#"[sql="DELETE FROM t WHERE store_id=49"] [err="Duplicate entry 'store 49'"]"#,
        r#"[err="Duplicate entry 'a's store_id=49' for key 't.name'"]"#,
        r#"[err="failed to store 49 bytes of \"store 49\""] [prev_sql="store_id=49"]"#,
        r#"[err="line 1 column 9 near \"store_id = 49\""]"#,
    ] {
        assert_eq!(with_log(&error(fields).repeat(2)).health(), Health::Healthy, "{fields}");
    }
}

#[test]
fn a_line_without_a_time_is_not_as_old_as_the_one_before() {
    let rest = r#"["resolve store address failed"] [err="not leader"] [store_id=3]"#;
    let old = line("ERROR", "a.rs", rest).replace(" 10:", " 09:");
    assert_eq!(with_log(&old).health(), Health::Healthy);

    let finding = with_log(&format!("{old}[ERROR] [a.rs:1] {rest}\n")).finding(Code::AddressLookup);

    assert_eq!(finding.stores, [StoreId(3)]);
    assert!(finding.cures.iter().all(|cure| !cure.steps.iter().any(tests::exam::changes_cluster)));
}

#[test]
fn a_crash_in_an_error_log_ends_with_a_start_that_another_file_shows() {
    let shows_crash = |fault: &str, logs: &[(&str, &str)]| {
        let situation = Situation::after(FIVE, &format!("wait 5m; {fault}")).without_logs();
        let situation = logs.iter().fold(situation, |all, (name, text)| all.with(name, text));
        let printed = situation.printed();
        printed.contains("[fatal-error]") || printed.contains("[store-panic]")
    };

    let fatal = line("FATAL", "a.cpp", r#"["boom"]"#);
    let start = line("INFO", "a.cpp", r#"["Start to wait for terminal signal"]"#);
    let later_start = start.replace(":00:30", ":00:40");
    let crash = ("a/tiflash_error.log", fatal.as_str());
    assert!(!shows_crash("wait 1s", &[crash, ("a/tiflash.log", &later_start)]));
    assert!(shows_crash("wait 1s", &[crash, ("b/tiflash.log", &later_start)]));
    assert!(shows_crash(
        "wait 1s",
        &[crash, ("a/tiflash.log", &start.replace(":00:30", ":00:20"))]
    ));
    assert!(!shows_crash("restart store 6,7; wait 3m", &[crash]));
    assert!(shows_crash("restart store 6; wait 3m", &[crash]));

    let pod = format!("[pod/a/errorlog] {fatal}[pod/a/serverlog] {later_start}");
    assert!(!shows_crash("wait 1s", &[("pod.log", &pod)]));

    // This panic has no time, so it may have come after the start.
    let ready = line("INFO", "a.go", r#"["API Service leader is ready to serve"]"#);
    let logs = [("pd_stderr.log", "panic: boom\n"), ("pd.log", ready.as_str())];
    assert!(!shows_crash("wait 1s", &logs));
    assert!(shows_crash("stop pd 3; wait 1m", &logs));
    let crash_loop = ready.clone() + &line("INFO", "a.go", r#"["Welcome to Placement Driver"]"#);
    assert!(shows_crash("wait 1s", &[logs[0], ("pd.log", &crash_loop)]));

    // A trace has the time of the line before it only if it continues that line.
    for (message, is_shown) in [(r#"["other"]"#, true), (r#"[""#, false)] {
        let log = line("ERROR", "a.cpp", message) + "  0x1 faultSignalHandler(int)\n";
        assert_eq!(shows_crash("restart store 6,7; wait 3m", &[(crash.0, &log)]), is_shown);
    }
}

#[test]
fn a_crash_counts_whatever_precedes_it() {
    let fatal = line("FATAL", "a.rs", r#"["boom"]"#);
    let info = line("INFO", "a.rs", r#"["fine"]"#);
    for log in [
        format!("10:00:30 [info] {fatal}"),
        format!("'{}'\n", fatal.trim()),
        format!("# Query_time: 3\nSELECT * FROM\n{info}panic: boom\n"),
        "$ pd-ctl store\nFailed to get store: timeout\npanic: boom\n".to_owned(),
    ] {
        assert_eq!(with_log(&log).health(), Health::Degraded, "{log}");
    }
}

#[test]
fn only_a_log_of_tikv_ends_the_request_for_one() {
    for (source, is_asked) in [("a.go", true), ("a.rs", false)] {
        let printed = with_log(&line("INFO", source, "[fine]")).masked().printed();
        assert_eq!(printed.contains("only TiKV’s logs show"), is_asked, "{printed}");
    }
}

#[test]
fn a_clients_failed_connections_count_only_after_the_last_heartbeat() {
    let rest = r#"["check health error"] [error="dial tcp tikv-1:20160: connection refused"]"#;
    let log = line("INFO", "a.go", rest);
    assert_eq!(with_log(&log.replace(":00:30", ":00:05")).health(), Health::Healthy);

    let later = log.replace(":00:30", ":01:30");
    with_log(&later).masked().answers("stop store 2", Safety::Unsafe, "may have just died");

    let two_stores = with_log(&(later.replace("tikv-1", "tikv-2") + &later));
    let input = tests::operator::read(&two_stores.files);
    let report = tests::exam::report(&input);
    assert_eq!(report.plan_verdict(), MajorityVerdict::NotEnoughData);
    assert!(lines::plan(&report).iter().any(|line| line.text.contains("may have just died")));
    assert!(lines::plan(&report).iter().any(|line| line.text.starts_with("NOT ENOUGH DATA")));
}

#[test]
fn a_panic_is_blamed_on_the_program_that_has_printed_it() {
    let panic = "thread 'main' panicked at 'boom', a.rs:1\n";
    for (text, code) in [
        (panic.to_owned(), Code::FatalError),
        (format!("$ tikv-ctl --db /data/db raft log\n{panic}"), Code::ToolError),
        (panic.replace("boom", "IO error: While lock file: db/LOCK"), Code::ToolError),
        ("ERRO panic_hook.rs:104: thread 'a' panicked 'boom'\n".to_owned(), Code::StorePanic),
        (line("FATAL", "a.cpp", "[x] [source=HandleComputeStoreStats]"), Code::UnexplainedErrors),
    ] {
        let input = tests::operator::read(&with_log(&text).files);
        assert_eq!(tests::exam::codes(&tests::exam::report(&input).findings), [code.name()]);
    }
}

#[test]
fn pd_is_blamed_only_if_the_files_do_not_show_it_working() {
    let failure = line("WARN", "a.rs", r#"["validate PD endpoints failed"]"#);
    assert!(with_log(&failure).causes(Code::StartRefused)[0].contains("PD answers"));
    assert_eq!(with_log(&failure).health(), Health::Degraded);

    let hour_later = failure.replace(" 10:", " 11:");
    assert_eq!(with_log(&hour_later).health(), Health::Unavailable);
}

#[test]
fn a_scale_in_names_a_region_whose_store_has_the_older_epoch() {
    let setup = "store 1,2,3,4 tikv\ntable db.t\nregion 10 keys .. leader 1 voters 1 2 3";
    for (sent, is_named) in [(61, true), (58, false)] {
        let rest = format!(
            "[failed] [err=\"current epoch of region 10 is conf_ver: 4 version: 59, but you sent \
             conf_ver: 4 version: {sent}\"]"
        );
        let log = line("INFO", "a.rs", &rest).repeat(2);
        let situation = Situation::after(setup, "pd-ctl store delete 1").with("a.log", &log);

        let causes = situation.causes(Code::StoreOffline);

        assert_eq!(causes[0].contains("Region 10 keep arriving with a newer epoch"), is_named);
    }
}

#[test]
fn only_a_later_heartbeat_puts_the_blame_on_the_network() {
    let failure = line("ERROR", "a.rs", r#"["wait connect timeout"] [store_id=1]"#);
    let log = failure.clone() + &failure.replace(":00:30", ":00:35");
    assert!(with_log(&log).printed().contains("the fault is in the network"));

    let after_files = log.replace(" 10:00", " 10:09");
    let masked = with_log(&after_files).masked();
    assert!(masked.printed().contains("save the output of pd-ctl again"));
    masked.answers("stop store 2", Safety::Unsafe, "may have just died");

    // An earlier failure has ended, and the heartbeats after it say nothing about this one.
    assert!(with_log(&(log + &after_files)).printed().starts_with("Degraded: a store may have"));
}

#[test]
fn failures_from_before_a_restart_do_not_hide_a_second_death() {
    let failure = line("INFO", "a.go", r#"[failed] [error="dial tcp tikv-1:20160: timeout"]"#);
    let log = failure.clone() + &failure.replace(":00:30", ":02:20");

    let situation = Situation::after(FIVE, "wait 40s; restart store 1; wait 30s").without_logs();

    assert!(situation.with("a.log", &log).printed().contains("may have just died"));
}

#[test]
fn a_crash_without_a_time_is_quoted_even_if_it_seems_to_be_over() {
    let ready = line("INFO", "a.go", r#"["PD leader is ready to serve"]"#);
    let situation = Situation::after(FIVE, "wait 5m")
        .with("pd.log", &ready)
        .with("pd_stderr.log", "panic: boom\n");

    assert_eq!(situation.health(), Health::Healthy);
    assert!(situation.printed().contains("panic: boom"));
}

#[test]
fn errors_about_a_tombstone_are_expected_just_after_its_last_heartbeat() {
    let setup = "store 1,2,3,4 tikv\nregion 10 keys .. leader 1 voters 1 2 3";
    let log = "[ERROR] [a.rs:1] [failed] [to_store=4]\n".repeat(2);
    for (wait, is_fault) in [("3m", false), ("12m", true)] {
        let situation =
            Situation::after(setup, &format!("wait 20s; pd-ctl store delete 4; wait {wait}"));
        let printed = situation.without_logs().with("a.log", &log).printed();
        assert_eq!(printed.contains("[removed-store-errors]"), is_fault, "{printed}");
    }
}
