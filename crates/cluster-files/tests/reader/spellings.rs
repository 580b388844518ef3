//! The messages that releases word differently, or log at different levels. The lines are our own,
//! written after the format strings at the releases' tags.

use cluster_files::{LogMatch, LogMessage};
use sim::{RegionId, StoreId, TableId};

use crate::samples::read;

/// Reads lines that are 20 s apart.
fn matches(lines: &[&str]) -> Vec<LogMatch> {
    let line = |(index, rest): (usize, &&str)| {
        format!("[2025/05/06 10:{:02}:{:02}.000 +08:00] {rest}\n", index / 3, index % 3 * 20)
    };
    read(&[("it", lines.iter().enumerate().map(line).collect::<String>().as_bytes())]).log_matches
}

fn has(lines: &[&str], message: LogMessage) -> bool {
    matches(lines).iter().any(|lines| lines.message == message)
}

#[test]
fn pd_names_the_failed_stores_in_three_ways() {
    for stage in [
        r#"stage: failed stores 1, 2\",\"time\":\"2025\""#,
        r#"stage\",\"details\":[\"failed stores 1, 2\"]"#,
        r#"stage\",\"details\":[\"Failed stores 1, 2\"]"#,
    ] {
        let line = format!(
            r#"[INFO] [a.go:1] ["{{\"info\":\"Unsafe recovery enters collect report {stage}}}"]"#
        );
        let found: Vec<_> = matches(&[&line]).iter().filter_map(LogMatch::demoted_store).collect();
        assert_eq!(found, [StoreId(1), StoreId(2)], "{stage}");
    }
}

#[test]
fn each_spelling_of_a_recovery_ends_its_fault() {
    let fatal = (r#"[FATAL] [a.go:1] ["run server failed"]"#, LogMessage::Fatal);
    let no_pd = (
        r#"[ERROR] [a.rs:1] ["failed to connect to PD member"] [endpoints=http://a:2379]"#,
        LogMessage::PdConnectFailed,
    );
    let refused = (
        r#"[ERROR] [a.rs:1] ["store heartbeat failed"] [err="store 5 not found"]"#,
        LogMessage::HeartbeatRefused(StoreId(5)),
    );
    for ((fault, message), end) in [
        (fatal, r#"[INFO] [a.go:1] ["start watch leader"]"#),
        (fatal, r#"[INFO] [a.go:1] ["API service leader is ready to serve"]"#),
        (no_pd, r#"[INFO] [a.rs:1] ["connected to PD member"] [endpoints=http://b:2379]"#),
        (refused, r#"[INFO] [a.rs:1] ["receive signal 1, stopping server..."]"#),
        (refused, r#"[INFO] [a.rs:1] ["receive signal 15, starting graceful shutdown..."]"#),
    ] {
        assert!(has(&[fault], message) && !has(&[fault, end], message), "{end}");
    }
}

#[test]
fn a_heartbeat_during_the_shutdown_does_not_undo_a_stop() {
    let refusal = r#"[ERROR] [a.rs:1] ["store heartbeat failed"] [err="store is tombstone"]"#;
    let start = r#"[INFO] [a.rs:1] ["start store"] [store_id=5]"#;
    let signal = r#"[INFO] [a.rs:1] ["receive signal 15, starting graceful shutdown..."]"#;
    let stop = LogMessage::TombstoneStopped(StoreId(5));

    assert!(has(&[start, refusal, signal, refusal], stop));
    assert!(!has(&[start, refusal, signal, refusal, refusal, refusal, refusal], stop));
    assert!(!has(&[start, refusal, signal, r#"[INFO] [a.rs:1] ["Welcome to TiKV"]"#], stop));
    // Only a Tombstone cannot have started again since its log was copied.
    assert!(!has(&[start, signal], stop));
}

#[test]
fn the_proxy_of_tiflash_has_its_own_words_for_a_stop_and_a_start() {
    let refusal = r#"[ERROR] [a.rs:1] ["store heartbeat failed"] [err="store is tombstone"]"#;
    let name = r#"[INFO] [a.rs:1] ["start store"] [store_id=5]"#;
    let restart = r#"[INFO] [a.rs:1] ["Welcome To RaftStore Proxy"]"#;
    let stop = LogMessage::TombstoneStopped(StoreId(5));

    for words in [
        "found engine-store server status is Stopping, start to stop all services",
        "got terminal signal from engine-store server and stop all services",
    ] {
        let signal = format!(r#"[INFO] [a.rs:1] ["{words}"]"#);
        assert!(has(&[name, refusal, &signal], stop), "{words}");
        assert!(!has(&[name, refusal, &signal, restart], stop), "{words}");
    }
}

#[test]
fn each_spelling_names_its_subject() {
    let old_refusal = r#"[ERROR] [a.go:1] ["tikv reports `DiskFull`"] [diskFull="store_id:4 "]"#;
    let refusal =
        r#"[ERROR] [a.go:1] ["Request failed cause of TiKV disk full"] [store_id=" 4 6 "]"#;
    let old_wait = r#"[INFO] [a.go:1] ["Tiflash replica is not available"] [id=90]"#;
    for (line, message) in [
        (old_refusal, LogMessage::WriteRefused(StoreId(4))),
        (refusal, LogMessage::WriteRefused(StoreId(4))),
        (refusal, LogMessage::WriteRefused(StoreId(6))),
        (old_wait, LogMessage::TiflashNotReady(TableId(90))),
    ] {
        assert!(has(&[line], message), "{line}");
    }
}

#[test]
fn a_failed_demotion_is_an_error_although_it_begins_like_a_demotion() {
    let line = r#"[ERROR] [a.rs:1] ["Unsafe recovery, demoting failed voters failed, since x"]"#;

    assert!(has(&[line], LogMessage::UnexplainedError));
}

#[test]
fn a_learner_is_behind_after_a_timeout_or_a_long_wait() {
    for (message, is_behind) in [
        ("[region 7, applied: term 6 index 10] need to wait learner index: 5000", true),
        ("[region_id=7 applied_index=10] need to wait learner index 12 timeout 300000", false),
        ("[region 7] wait learner index 12 timeout", true),
        ("[region 7] wait learner index 5000 done", false),
        ("[region_id=7] wait learner index timeout, prev_index=10 curr_index=11 to_wait=12 ", true),
        ("wait learner index done, prev_index=10 curr_index=12 to_wait=12 timeout_s=300.0", false),
        ("wait learner index done, prev_index=10 curr_index=5000 to_wait=5000 timeout_s=3", true),
    ] {
        let line = format!(r#"[WARN] [Region.cpp:1] ["{message}"] [thread_id=1]"#);
        assert_eq!(has(&[&line], LogMessage::TiflashBehind), is_behind, "{message}");
    }
    for (error, is_behind) in [
        ("Region 7 is unavailable", true),
        ("Region 7 is unavailable at 900", true),
        ("Region unavailable, region_id=7 index=900", true),
        ("Region unavailable, region_id=7 wait_index=900 applied_index=10", true),
        ("[tikv:9005]Region is unavailable", false),
    ] {
        let line = format!(r#"[WARN] [session.go:1] ["run statement failed"] [error="{error}"]"#);
        assert_eq!(has(&[&line], LogMessage::TiflashBehind), is_behind, "{error}");
    }
}

#[test]
fn an_error_with_which_tiflash_exits_makes_a_crash_loop_unless_it_was_stopping() {
    let start = r#"[INFO] [<unknown>] ["Application:Welcome to TiFlash"] [thread_id=1]"#;
    let signal = r#"[INFO] [a.cpp:1] ["Received termination signal (Terminated)"] [thread_id=2]"#;
    // TiFlash also logs this while an exception unwinds its start.
    let cleanup = r#"[INFO] [a.cpp:1] ["Received termination signal, stopping server..."]"#;
    let is_loop = |lines: &[&str]| matches(lines).iter().any(|lines| lines.has_survived_restart);
    for (rest, exits) in [
        (r#"["void DB::HandleDestroy(uint64_t):Code: 49, e.displayText() = x"]"#, true),
        (r#"["Code: 49, x"] [source="uint8_t DB::TryFlushData(uint64_t, uint8_t)"]"#, true),
        (r#"["Code: 75, e.displayText() = x"] [source=Server::main]"#, true),
        (r#"["Application:DB::Exception: cannot open the file"]"#, true),
        (r#"["Net Exception: Address already in use"] [source=Application]"#, true),
        (r#"["Application:File not found: /data/meta.txt"]"#, true),
        (r#"["filesystem error: in create_directories: x"] [source=Application]"#, true),
        (r#"["(from thread 9) Received signal Bus error(7)."] [source=BaseDaemon]"#, true),
        (r#"["BaseDaemon:(from thread 9) Received signal Aborted (6)."]"#, true),
        (r#"["GcRawCppPtr:unknown type 77"]"#, true),
        (r#"["unknown type 77"] [source=ApplyPreHandledSnapshot]"#, true),
        (r#"["Current status of engine-store is NOT Running, should not happen"]"#, true),
        (r#"["unknown type 77"] [source=DeltaMerge]"#, false),
        (r#"["DeltaMerge:File not found: /data/meta.txt"]"#, false),
        (r#"["Code: 49, Stack trace: DB::HandleDestroy(uint64_t)"]"#, false),
        (r#"["cannot bind the threads: x"] [source=Application]"#, false),
        (r#"["Code: 49, Stack trace: DB::HandleDestroy(uint64_t)"] [source=DeltaMerge]"#, false),
    ] {
        let error = format!("[ERROR] [Exception.cpp:1] {rest} [thread_id=1]");
        assert_eq!(is_loop(&[start, &error, start, &error]), exits, "{rest}");
        assert_eq!(is_loop(&[start, cleanup, &error, start, cleanup, &error]), exits, "{rest}");
        assert!(!is_loop(&[start, signal, &error, start, signal, &error]), "{rest}");
    }
}

#[test]
fn pasted_lines_are_read_without_the_unified_header() {
    for (text, message) in [
        (
            "2025.05.06 10:02:03.123456 [ 41 ] <Warning> Page: errno: 28, No space left on device",
            LogMessage::NoSpaceLeft,
        ),
        (
            r#"[operator_controller.go:566] ["operator timeout"] [region-id=20] [takes=10m2s]"#,
            LogMessage::OperatorTimeout(RegionId(20)),
        ),
        (
            "ERROR 8243 (HY000): \"invalid rule content, rule 'a' can not match any store\"",
            LogMessage::CommonError("pasted-rule-without-store"),
        ),
    ] {
        let found = read(&[("paste", text.as_bytes())]).log_matches;
        assert_eq!(found.iter().map(|lines| lines.message).collect::<Vec<_>>(), [message]);
    }
}
