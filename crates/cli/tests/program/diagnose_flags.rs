//! The flags of `regionscope diagnose` that scripts and scheduled checks use.

use std::process::Command;

use serde_json::Value;

use crate::{PROGRAM, TESTS, outcome};

/// The exit status and the output of `diagnose` on a case of `tests/reported`.
fn diagnose(case: &str, flags: &[&str]) -> (Option<i32>, String) {
    let file = format!("{TESTS}/reported/{case}.tar.gz");
    outcome(Command::new(PROGRAM).args(["diagnose", &file]).args(flags))
}

#[test]
fn muting_changes_only_the_exit_status_and_never_the_answer_of_before() {
    assert_eq!(diagnose("store-down", &[]).0, Some(1));
    let (status, text) = diagnose("store-down", &["--mute", "store-down"]);
    assert!(status == Some(0) && text.contains("[store-down]"), "{status:?}: {text}");
    let before = ["--before", "stop store 1"];
    let muted = diagnose("store-down", &[&before[..], &["--mute", "store-down"]].concat());
    assert_eq!(muted, diagnose("store-down", &before));
    assert_eq!(diagnose("store-down", &["--mute", "no-such-code"]).0, Some(64));
}

#[test]
fn a_script_has_every_step_of_a_long_cure() {
    let (_, json) = diagnose("long-cure", &["--json"]);
    let report: Value = serde_json::from_str(&json).expect("it prints JSON");
    let steps = report["findings"][0]["cures"][1]["steps"].as_array().expect("it has that cure");
    let (status, script) = diagnose("long-cure", &["--script", "no-majority:2"]);
    assert_eq!(status, Some(0), "{script}");
    let changes = steps.iter().filter_map(|step| step["command"].as_str());
    let changes: Vec<_> = changes.filter(|line| line.starts_with("ALTER TABLE")).collect();
    assert!(changes.len() > 20 && changes.iter().all(|line| script.contains(line)), "{script}");
    assert_eq!(diagnose("long-cure", &["--script", "no-majority:9"]).0, Some(64));
}

#[test]
fn old_files_and_samples_of_one_moment_get_a_notice() {
    let earlier = format!("{TESTS}/reported/store-down.tar.gz");
    let (_, json) = diagnose("store-down", &["--earlier", &earlier, "--json"]);
    let report: Value = serde_json::from_str(&json).expect("it prints JSON");
    assert_eq!((&report["read"]["old"], &report["motion"]), (&Value::Bool(true), &Value::Null));
    assert_eq!(report["read"]["problems"].as_array().map(Vec::len), Some(2), "{json}");
}

#[test]
fn a_flag_accepts_that_an_upgrade_pauses_tiflash() {
    let upgrade = "tiup cluster upgrade prod v8.5.8";
    let flags = ["--as-saved", "--before", upgrade, "--accept-tiflash-pause"];
    let status = |flags| diagnose("one-tiflash-replica", flags).0;
    assert_eq!([&flags[..3], &flags, &flags[3..]].map(status), [Some(1), Some(0), Some(64)]);
}

#[test]
fn an_irreversible_cure_is_printed_on_request() {
    let (_, report) = diagnose("store-down", &[]);
    assert!(report.contains("`--cure store-down:2`") && !report.contains("--force"), "{report}");

    let (status, steps) = diagnose("store-down", &["--cure", "store-down:2"]);
    assert!(status == Some(0) && steps.contains("Only if") && steps.contains("--force"), "{steps}");

    assert_eq!(diagnose("store-down", &["--cure", "store-down:3"]).0, Some(64));
    assert_eq!(diagnose("store-down", &["--cure", "store-down", "--json"]).0, Some(64));
}

#[test]
fn asking_for_a_withheld_cure_says_why() {
    for flag in ["--cure", "--script"] {
        let (status, text) = diagnose("write-node", &[flag, "store-down:2"]);
        assert!(status == Some(64) && text.contains("tiflash_write"), "{status:?}: {text}");
    }
}
