//! Files of conformance cases: our recordings of PD, and cases in the same format.

use std::fs::{self, File};
use std::io;

use flate2::read::GzDecoder;
use sim_checks::conform::{CaseStatus, conform};

use crate::project;

/// The text of `tests/recorded/NAME.json.gz`. Panics if it cannot be read.
pub fn recorded(name: &str) -> String {
    let path = project::root().join(format!("tests/recorded/{name}.json.gz"));
    let text = File::open(&path).map(GzDecoder::new).and_then(io::read_to_string);
    text.unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Asserts that each of these files of the project states a number that a test has counted.
#[track_caller]
pub fn assert_stated(count: usize, files: &[&str]) {
    for file in files {
        let text =
            fs::read_to_string(project::root().join(file)).expect("it is part of the project");
        let is_stated = text.split_whitespace().any(|word| word == count.to_string());
        assert!(is_stated, "{file} does not state the number {count}");
    }
}

/// Replays a file's cases, asserts that none fails, and returns the number that passed.
#[track_caller]
pub fn assert_all_pass(text: &str) -> usize {
    let outcomes = conform(text).unwrap_or_else(|error| panic!("no file of cases: {error}"));
    let mut failed = String::new();
    for outcome in &outcomes {
        if let CaseStatus::Failed(differences) = &outcome.status {
            let lines: Vec<String> = differences.iter().map(ToString::to_string).collect();
            failed.push_str(&format!("\n{}\n{}\n", outcome.name, lines.join("\n")));
        }
    }
    assert_eq!(failed, "", "some cases end otherwise than expected");
    outcomes.iter().filter(|outcome| outcome.status == CaseStatus::Passed).count()
}
