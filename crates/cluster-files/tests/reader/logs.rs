//! The messages in logs, and the later lines that end them.

use cluster_files::{LogMatch, LogMessage, Problem, Snapshot};
use sim::{RegionId, StoreId, TableId};

use crate::samples::logs::{JSON, TIKV};
use crate::samples::read;

/// Reads a log of these lines, each a level, a source file and the rest.
fn log(lines: &[&str]) -> Snapshot {
    let line = |line: &&str| {
        let [level, source, rest] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        format!("[2025/05/06 10:04:41.004 +08:00] [{level}] [{source}:1] {rest}\n")
    };
    read(&[("it", lines.iter().map(line).collect::<String>().as_bytes())])
}

/// The messages that hold after these lines, other than that a start has begun.
fn messages(lines: &[&str]) -> Vec<LogMessage> {
    let snapshot = log(lines);
    assert_eq!(
        (snapshot.logs_read, &snapshot.problems[..]),
        (1, &[Problem::NoStores, Problem::NoRegions][..])
    );
    let messages = snapshot.log_matches.iter().map(|sighting| sighting.message);
    messages.filter(|message| *message != LogMessage::Starting).collect()
}

#[test]
fn a_refusal_of_a_store_counts_at_each_level_until_the_store_has_started() {
    for (reason, message) in [
        ("version should compatible with version 7.5.1", LogMessage::RefusedForRelease),
        ("key matching the label was not found in the PD", LogMessage::RefusedForLabels),
        ("placement rules is disabled", LogMessage::RefusedWithoutRules),
        ("store is tombstone", LogMessage::RefusedAsTombstone),
        ("cluster ID mismatch", LogMessage::ClusterIdMismatch),
        ("duplicated store address", LogMessage::DuplicateAddress),
    ] {
        for level in ["INFO", "WARN", "ERROR"] {
            let line = format!(r#"{level} util.rs ["request failed"] [err="{reason}"]"#);
            assert_eq!(messages(&[&line]), [message]);
            assert_eq!(messages(&[&line, r#"INFO a.rs ["TiKV is ready to serve"]"#]), []);
        }
    }
    // Without `strictly-match-label`, PD only warns.
    assert_eq!(messages(&[r#"WARN cluster.go ["label configuration is incorrect"]"#]), []);
}

#[test]
fn each_format_gives_the_count_and_the_times() {
    let wrapped = |line: &str| serde_json::json!({ "log": line }).to_string() + "\n";
    let of_kubernetes: String = TIKV.lines().map(wrapped).collect();
    let expected = LogMatch {
        message: LogMessage::StoreNotFound(StoreId(502)),
        file: "tikv.log".to_owned(),
        count: 2,
        since_ms: Some(1_746_497_081_004),
        last_ms: Some(1_746_497_081_004),
        log_end_ms: Some(1_746_497_082_000),
        details: Vec::new(),
        quote: None,
        has_survived_restart: false,
        role: None,
        frequent_errors: Vec::new(),
    };
    for text in [TIKV, JSON, &of_kubernetes] {
        let snapshot = read(&[("tikv.log", text.repeat(2).as_bytes())]);
        assert_eq!(snapshot.log_matches, std::slice::from_ref(&expected), "{text}");
    }
}

#[test]
fn each_message_is_seen_until_a_later_line_ends_it() {
    let (store, region) = (StoreId(5), RegionId(9));
    let [ready, welcome] =
        [r#"INFO a.rs ["TiKV is ready to serve"]"#, r#"INFO a.rs ["Welcome to TiKV"]"#];
    let resolved = r#"INFO a.rs ["resolve store address ok"] [addr=a:1] [store_id=5]"#;
    let connected = r#"INFO a.rs ["connection established"] [store_id=5]"#;
    let failed = |error: &str| {
        format!(r#"ERROR a.rs ["resolve store address failed"] [err={error}] [store_id=5]"#)
    };
    let others = [ready, welcome, resolved, connected];
    let lookup = &[ready, welcome, resolved][..];
    let cases: [(&str, LogMessage, &[&str]); 22] = [
        (
            r#"ERROR a.rs ["request failed"] [err="invalid store ID 5, not found"]"#,
            LogMessage::StoreNotFound(store),
            lookup,
        ),
        (
            r#"ERROR a.rs ["request failed"] [err="duplicated store address: id:7"]"#,
            LogMessage::DuplicateAddress,
            &[ready],
        ),
        (&failed("StoreTombstone(5)"), LogMessage::StoreTombstone(store), lookup),
        (&failed("\"store 5 has been removed\""), LogMessage::StoreTombstone(store), lookup),
        (&failed("Grpc(RpcFailure)"), LogMessage::ResolveFailed(store), lookup),
        (
            r#"INFO a.rs ["resolve store not found"] [store_id=5]"#,
            LogMessage::StoreNotFound(store),
            lookup,
        ),
        (
            r#"WARN a.rs ["store is not found in PD, retrying resolve"] [store_id=5]"#,
            LogMessage::StoreNotFound(store),
            lookup,
        ),
        (
            r#"ERROR a.rs ["wait connect timeout"] [store_id=5]"#,
            LogMessage::ConnectFailed(store),
            &[ready, welcome, connected],
        ),
        (
            r#"ERROR a.rs ["connection aborted"] [store_id=5] [to_store_id=6]"#,
            LogMessage::ConnectFailed(store),
            &[ready, welcome, connected],
        ),
        (
            r#"INFO a.rs ["tombstone peer receives a stale message"] [region_id=9]"#,
            LogMessage::DestroyedPeer(region),
            &[],
        ),
        (
            r#"INFO a.rs ["canceled generating snap"] [region_id=9]"#,
            LogMessage::SnapshotCanceled(region),
            &[],
        ),
        (
            r#"WARN a.rs ["disk usage Normal->AlmostFull, kv"]"#,
            LogMessage::DiskFull,
            &[ready, welcome, r#"WARN a.rs ["disk usage AlmostFull->Normal"]"#],
        ),
        (
            r#"FATAL a.rs ["failed to start node: StoreTombstone(1)"]"#,
            LogMessage::RefusedAsTombstone,
            &[ready],
        ),
        (
            r#"FATAL a.rs ["failed to start node: duplicated store address"]"#,
            LogMessage::DuplicateAddress,
            &[ready],
        ),
        (
            r#"FATAL a.rs ["failed to bootstrap: cluster ID mismatch"]"#,
            LogMessage::ClusterIdMismatch,
            &[ready],
        ),
        (r#"WARN a.rs ["validate PD endpoints failed"]"#, LogMessage::PdUnreachable, &[ready]),
        (
            r#"ERROR a.rs ["failed to connect to PD member"] [endpoints=http://a:2379]"#,
            LogMessage::PdConnectFailed,
            &[ready, welcome, r#"INFO a.rs ["connected to PD leader"]"#],
        ),
        (
            r#"FATAL a.rs ["Corruption: block checksum mismatch"]"#,
            LogMessage::DamagedFile,
            &[ready],
        ),
        (r#"FATAL a.rs ["to_commit 9 is out of range"]"#, LogMessage::Panic, &[ready]),
        (
            r#"INFO a.go ["operator timeout"] [region-id=9]"#,
            LogMessage::OperatorTimeout(region),
            &[],
        ),
        (
            r#"WARN a.go ["skip removing tombstone"] [store="id:5 address:1"]"#,
            LogMessage::TombstoneKept(store),
            &[],
        ),
        (
            r#"INFO a.go ["Tiflash replica is not available"] [tableID=45]"#,
            LogMessage::TiflashNotReady(TableId(45)),
            &[r#"INFO a.go ["Tiflash replica is available"] [tableID=45]"#],
        ),
    ];
    for (line, message, ends) in cases {
        for later in others.iter().chain(ends) {
            let expected = if ends.contains(later) { vec![] } else { vec![message] };
            assert_eq!(messages(&[line, later]), expected, "{line}\n{later}");
            assert_eq!(messages(&[later, line]), [message], "{later}\n{line}");
        }
    }
}

#[test]
fn a_start_lasts_until_the_store_listens_or_fails() {
    let welcome = r#"INFO a.rs ["Welcome to TiKV"]"#;
    for (later, is_starting) in [
        (r#"INFO a.rs ["Recovering raft logs"]"#, true),
        (r#"INFO a.rs ["listening on addr"]"#, false),
        (r#"INFO a.rs ["TiKV is ready to serve"]"#, false),
        (r#"FATAL a.rs ["x"]"#, false),
    ] {
        let sightings = log(&[welcome, later]).log_matches;
        assert_eq!(sightings.iter().any(|it| it.message == LogMessage::Starting), is_starting);
    }
}

#[test]
fn a_message_within_another_line_is_not_seen() {
    let lines = [
        r#"INFO a.go ["CRUCIAL OPERATION"] [sql="operator timeout"] [region-id=9]"#,
        r#"FATAL a.go ["run server failed"] [error="at lib.rs:7"]"#,
    ];
    // The second line is a fatal error of PD, and no panic of TiKV.
    assert_eq!(messages(&lines), [LogMessage::Fatal]);
}

#[test]
fn a_flood_of_one_message_is_bounded_and_hides_no_other() {
    let line = |id| format!(r#"INFO a.rs ["canceled generating snap"] [region_id={id}]"#);
    let flood: Vec<String> = (0..1_100).map(line).chain([r#"FATAL a.rs ["x"]"#.into()]).collect();
    let snapshot = log(&flood.iter().map(String::as_str).collect::<Vec<_>>());
    let last = snapshot.log_matches.last().map(|sighting| sighting.message);
    assert_eq!((snapshot.log_matches.len(), last), (1_001, Some(LogMessage::Panic)));
    assert!(snapshot.problems.contains(&Problem::Dropped { file: "it".to_owned() }));
}
