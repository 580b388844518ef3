//! Reads the archives of saved answers that these tests diagnose.

use std::fs;

use cluster_files::{Reader, Snapshot};
use diagnosis::Report;
use diagnosis::before::{ProposedCommand, SafetyVerdict};
use tests::project;
use view::Lang;

/// Reads `tests/PATH.tar.gz`.
pub(super) fn read(mut reader: Reader, path: &str) -> Snapshot {
    let name = format!("{path}.tar.gz");
    let bytes = fs::read(project::root().join("tests").join(&name)).expect("the archive is there");
    reader.read(&name, &bytes[..]).expect("bytes can be read");
    reader.finish()
}

pub(super) fn check_safety(report: &Report<'_>, command: &str) -> SafetyVerdict {
    SafetyVerdict::new(report, &ProposedCommand::parse(command, Lang::En).expect("it is a command"))
}
