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
    assert!(text.starts_with("Losing one machine can stop writes: only n2."), "{text}");
    assert!(
        text.contains("Any one machine ✕ Some lose it: only n2") && text.contains("--no-labels"),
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
    assert!(status != Some(0) && text.contains("describes no state"), "{text}");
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
