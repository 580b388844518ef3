//! What the program prints of a scenario's cures: their manual commands, and their warnings.

use std::path::Path;

use crate::{TESTS, call};

const OLD_RUN: &str = "compat/bf3e6be5/cure-live-store-tombstone.scn";
const WARNING: &str = "Do not use this repair on a real cluster.";

/// Standard output and standard error of a call that succeeds.
fn outputs(line: &str) -> [String; 2] {
    let output = call(Path::new(TESTS), line);
    assert!(output.status.success(), "{line}: {output:?}");
    [output.stdout, output.stderr].map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
}

#[test]
fn a_withdrawn_cure_warns_on_standard_error_and_keeps_the_json() {
    let [json, notes] = outputs(&format!("run {OLD_RUN} --json"));
    assert_eq!(notes.matches(WARNING).count(), 1, "{notes}");
    assert!(notes.contains("split brain"), "{notes}");
    serde_json::from_str::<serde_json::Value>(&json).expect("it is only JSON");
    assert!(json.contains("remove-tombstone") && !json.contains(WARNING));
}

#[test]
fn only_a_played_cure_warns() {
    for (line, warns) in [
        (format!("console {OLD_RUN}").as_str(), true),
        (&format!("run {OLD_RUN} --until 1m"), false),
        ("run ?incident=tikv-9590&rev=2&cure=2", true),
        ("run ?incident=tikv-9590&rev=2&cure=1", false),
        ("run ?incident=tikv-9590&rev=3&cure=2", false),
    ] {
        let [_, notes] = outputs(line);
        assert_eq!(notes.contains(WARNING), warns, "{line}: {notes}");
    }
}

#[test]
fn a_transcript_has_the_manual_commands_and_labels_the_test_outage() {
    let [transcript, _] = outputs("run inputs/prevention.scn");
    let mut rest = transcript.as_str();
    for part in [
        "stop store 2",
        "simulated.\ncp -a",
        "start store 2",
        "# Test outage",
        "stop store 1",
        "wait 30s",
        "simulated.\nls /backup",
    ] {
        (_, rest) = rest.split_once(part).unwrap_or_else(|| panic!("{part}: {transcript}"));
    }
}
