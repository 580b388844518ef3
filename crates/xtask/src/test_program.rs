//! Compiles test programs, runs them, and counts their tests.
//!
//! The programs are run without Cargo, which can then build the page meanwhile.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::quiet::{self, CapturedOutput};
use crate::workspace::{self, Workspace};

/// All packages but this one. Every test and the site generator are built with this selection, so
/// that Cargo compiles each dependency with one set of features.
pub(crate) const TESTED_PACKAGES: [&str; 4] = ["--workspace", "--exclude", "xtask", "--locked"];

pub(crate) struct TestProgram {
    /// The name of its Cargo target.
    pub(crate) name: String,
    path: PathBuf,
    /// The folder of its package, in which Cargo would run it.
    folder: PathBuf,
}

/// The outcome of some tests.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct TestCounts {
    pub(crate) passed: usize,
    /// The names of the failed tests.
    pub(crate) failed: Vec<String>,
}

impl TestProgram {
    /// Compiles the test programs that these arguments of `cargo test` select.
    pub(crate) fn compile(workspace: &Workspace, selection: &[&str]) -> Result<Vec<TestProgram>> {
        let mut cargo =
            workspace.cargo(&["test", "--no-run", "--message-format=json-render-diagnostics"]);
        let lines = quiet::run(cargo.args(selection), "compiling the tests")?;

        let mut programs = Vec::new();
        for line in lines.iter().filter(|line| quiet::is_cargo_json(line)) {
            let message: Value = line.parse().context("Cargo's message is no JSON")?;
            if message["profile"]["test"] == true
                && let Some(path) = message["executable"].as_str()
                && let Some(name) = message["target"]["name"].as_str()
                && let Some(manifest) = message["manifest_path"].as_str()
            {
                let folder = Path::new(manifest).with_file_name("");
                programs.push(TestProgram { name: name.to_owned(), path: path.into(), folder });
            }
        }
        ensure!(!programs.is_empty(), "Cargo has built no test program");
        programs.sort_by(|a, b| a.path.cmp(&b.path));
        Ok(programs)
    }

    pub(crate) fn command(&self, workspace: &Workspace) -> Command {
        let mut command = workspace.command(&self.path);
        command.current_dir(&self.folder).env("CARGO_MANIFEST_DIR", &self.folder);
        command
    }
}

impl TestCounts {
    /// Runs a command whose output has the format of Rust's test programs, and counts its tests.
    /// Prints the output if it fails. `activity` is for the progress line.
    pub(crate) fn from_command(command: &mut Command, activity: &str) -> Result<TestCounts> {
        let output = quiet::capture(command, activity, &|_| {})?;
        let counts = TestCounts::parse(&output);
        if !output.is_success {
            print!("{}", output.explanation());
            // A program that aborts reports no failed test, but must still count as a failure.
            ensure!(!counts.failed.is_empty(), "{} failed", workspace::command_line(command));
        }
        Ok(counts)
    }

    /// Counts from lines such as `test result: ok. 12 passed; …` and `test NAME ... FAILED`.
    fn parse(output: &CapturedOutput) -> TestCounts {
        let mut counts = TestCounts::default();
        for line in &output.lines {
            if let Some(result) = line.strip_prefix("test result: ") {
                let passed = result.split(' ').nth(1).and_then(|word| word.parse().ok());
                counts.passed += passed.unwrap_or(0);
            } else if let Some(test) = line.strip_prefix("test ")
                && let Some(name) = test.strip_suffix(" ... FAILED")
            {
                counts.failed.push(name.to_owned());
            }
        }
        counts
    }

    pub(crate) fn add(&mut self, other: TestCounts) {
        self.passed += other.passed;
        self.failed.extend(other.failed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn passed_and_failed_tests_of_several_programs_are_counted() {
        let output = "test a ... ok
test time::b ... FAILED
test result: FAILED. 1 passed; 1 failed; 0 ignored; 0 measured; 3 filtered out
test result: ok. 12 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out";
        let ended =
            CapturedOutput { is_success: false, lines: output.lines().map(From::from).collect() };
        assert_eq!(
            TestCounts::parse(&ended),
            TestCounts { passed: 13, failed: vec!["time::b".into()] }
        );
    }
}
