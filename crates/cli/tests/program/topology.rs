//! The commands with a TiUP topology in place of a cluster's files or a scenario.

use std::fs;

use serde_json::Value;

use crate::{command, outcome};

const TOPOLOGY: &str = "pd_servers: [{ host: n1 }, { host: n2 }, { host: n3 }]
tikv_servers: [{ host: n1 }, { host: n2 }, { host: n2, port: 20161 }, { host: n3 }]
";

/// The exit status and the output of a command line, with the lines joined again.
fn with_topology(file: &str, line: &str) -> (Option<i32>, String) {
    let folder = tempfile::tempdir().expect("a folder can be made");
    fs::write(folder.path().join("t.yaml"), file).expect("it can be written");
    fs::write(
        folder.path().join("typed"),
        "ssh n1 systemctl stop tikv-20160\nwait 30s\npd-ctl store 1\n",
    )
    .expect("too");
    let (status, text) = outcome(&mut command(folder.path(), line));
    (status, text.split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
fn plan_prints_the_table_and_succeeds_whatever_it_says() {
    let (status, text) = with_topology(TOPOLOGY, "plan t.yaml");
    assert_eq!(status, Some(0), "{text}");
    assert!(text.starts_with("If n2 fails, some rows become unavailable."), "{text}");
    assert!(
        text.contains("Any one machine ✕ Some rows unavailable") && text.contains("--no-labels"),
        "{text}"
    );

    let (_, json) = with_topology(TOPOLOGY, "plan t.yaml --json");
    let json: Value = serde_json::from_str(&json).expect("it is JSON");
    assert_eq!(json["tolerance"][0]["label"], "machine");
    assert_eq!(json["tolerance"][0]["one"][0]["groups"][0], "n2");
}

#[test]
fn diagnose_points_to_plan() {
    let (status, text) = with_topology(TOPOLOGY, "diagnose t.yaml");
    assert!(status != Some(0) && text.contains("does not show the state"), "{text}");
    assert!(text.contains("regionscope plan t.yaml"), "{text}");
}

#[test]
fn the_console_opens_it() {
    let (status, text) = with_topology(TOPOLOGY, "console t.yaml < typed");
    assert!(
        status == Some(0) && text.contains("n1:20160") && text.contains("Disconnected"),
        "{text}"
    );
}

#[test]
fn each_command_names_the_line_of_a_mistake() {
    for line in ["plan t.yaml", "run t.yaml"] {
        let (status, text) = with_topology(&format!("{TOPOLOGY}tikv_servers: []"), line);
        assert!(status != Some(0) && text.contains("t.yaml, line 3: the key"), "{line}: {text}");
    }
}

/// The exit status and the output of a command line in a folder with these files.
fn with_files(files: &[(&str, &str)], line: &str) -> (Option<i32>, String) {
    let folder = tempfile::tempdir().expect("a folder can be made");
    for (name, content) in files {
        fs::write(folder.path().join(name), content).expect("it can be written");
    }
    let (status, text) = outcome(&mut command(folder.path(), line));
    (status, text.split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
fn topologies_that_differ_are_refused_alone_and_named_beside_a_cluster() {
    let other = TOPOLOGY.replace("n3", "n4");
    let copy = format!("# A copy\n{TOPOLOGY}");
    let files = [
        ("a.yaml", TOPOLOGY),
        ("b.yaml", &other),
        ("copy.yaml", &copy),
        ("scale-out.yaml", "tidb_servers: [{ host: n4 }]"),
        ("store.json", include_str!("../../../../tests/compat/2424c481/cluster/store.json")),
    ];
    for (line, names) in [
        ("plan a.yaml b.yaml", "a.yaml, b.yaml"),
        ("plan a.yaml scale-out.yaml", "scale-out.yaml, a.yaml"),
    ] {
        let (status, text) = with_files(&files, line);
        assert!(status == Some(64) && text.contains(&format!("differ: {names}.")), "{text}");
    }
    assert_eq!(with_files(&files, "plan a.yaml copy.yaml").0, Some(0));

    for line in ["plan store.json a.yaml b.yaml", "diagnose store.json a.yaml b.yaml"] {
        let (_, text) = with_files(&files, line);
        assert!(text.contains("a.yaml is not used, because it differs from"), "{line}: {text}");
    }
}

#[test]
fn a_printed_command_has_the_file_as_one_word() {
    let files = [("t;(1).yaml", TOPOLOGY)];
    let (_, text) = with_files(&files, "plan t;(1).yaml");
    assert!(text.contains("regionscope console 't;(1).yaml'"), "{text}");
    let (_, text) = with_files(&files, "diagnose t;(1).yaml");
    assert!(text.contains("regionscope plan 't;(1).yaml'"), "{text}");

    let (status, text) = with_topology(TOPOLOGY, "plan - < t.yaml");
    assert!(status == Some(0) && !text.contains("regionscope console"), "{text}");
}

#[test]
fn a_manifest_of_tidb_operator_gets_the_files_to_give_instead() {
    let manifest = "kind: Secret\n---\napiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\n";
    for line in ["plan t.yaml", "diagnose t.yaml", "run t.yaml"] {
        let (status, text) = with_topology(manifest, line);
        let has_advice = text.contains("TiDB Operator") && text.contains("pd-ctl store");
        assert!(status != Some(0) && has_advice, "{line}: {text}");
    }
}

#[test]
fn set_changes_a_setting_and_a_red_cell_names_the_flags_that_help() {
    let file = "pd_servers: [{ host: n1 }, { host: n2 }, { host: n3 }]
tikv_servers: [{ host: n1 }, { host: n2 }, { host: n3 }, { host: n4 }, { host: n5 }]";
    let (_, text) = with_topology(file, "plan t.yaml");
    assert!(text.contains("Two machines (worst case) ✕ Some rows unavailable"), "{text}");
    let advice = "67% more disk space. To try these settings, add `--set max-replicas=5`";
    assert!(text.contains(advice), "{text}");
    assert!(text.contains("from t.yaml") && text.contains("config show replication"), "{text}");

    let (status, text) = with_topology(file, "plan t.yaml --set max-replicas=5");
    assert!(
        status == Some(0) && text.contains("Two machines (worst case) ✓ All rows available"),
        "{text}"
    );
    assert!(text.contains("max-replicas 5 (changed by --set, was 3)"), "{text}");
    assert!(text.contains("changed from those in t.yaml"), "{text}");

    let (_, json) = with_topology(file, "plan t.yaml --json");
    let json: Value = serde_json::from_str(&json).expect("it is JSON");
    assert_eq!(json["rows"][1]["tikv"], "lost");
    assert_eq!(json["rows"][1]["helps"]["max_replicas"], 5);

    for (flag, message) in [
        ("max-replicas", "expected NAME=VALUE"),
        ("max-replicas=0", "a number from 1 to 9"),
        ("replicas=5", "`replicas` cannot be set"),
        ("location-labels=a;b", "refuse the label `a;b`"),
        ("isolation-level=zone", "has to be one of the `location-labels`"),
    ] {
        let (status, text) = with_topology(file, &format!("plan t.yaml --set {flag}"));
        assert!(status == Some(64) && text.contains(message), "{flag}: {text}");
    }
}

#[test]
fn the_settings_in_an_answer_of_pd_win_over_the_topology() {
    let answer = r#"{"max-replicas": 1, "location-labels": "", "isolation-level": ""}"#;
    let file = "pd_servers: [{ host: n1 }, { host: n2 }, { host: n3 }]
tikv_servers: [{ host: n1 }, { host: n2 }, { host: n3 }]";
    let files = [("t.yaml", file), ("replication.json", answer)];
    let (status, text) = with_files(&files, "plan t.yaml replication.json");
    assert!(status == Some(0) && text.contains("Any one machine ✕"), "{text}");
    assert!(text.contains("from the output of pd-ctl"), "{text}");
    assert!(text.contains("`pd-ctl config set max-replicas 3`"), "{text}");
}

#[test]
fn check_deals_each_drill_or_says_why_it_is_skipped() {
    // Most drills are skipped here, which keeps the test quick.
    let file = format!("{TOPOLOGY}server_configs: {{ pd: {{ replication.max-replicas: 4 }} }}\n");
    let (status, text) = with_topology(&file, "check --drills-on t.yaml");
    assert_eq!(status, Some(0), "{text}");
    assert!(text.contains("ok drill-pd-member-lost"), "{text}");
    assert!(
        text.contains("skipped drill-partition: The drill is written for exactly 3 replicas"),
        "{text}"
    );

    let (status, text) = with_topology(&file, "check --drills-on playground");
    assert!(status != Some(0) && text.contains("`names hosts`"), "{text}");
}
