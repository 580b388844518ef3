//! The program as a process: its output and exit statuses, the files that it reads and writes,
//! closed pipes, full disks, Ctrl-C and endless filters.
//!
//! All tests share one process. They set the environment and the working folder only on a
//! `Command`.

mod command_line;
mod compat;
mod contrast;
mod own_files;
mod plan_advice;
mod site;
mod snapshot;

// These rely on Linux's `/dev/full`, resource limits and tools.
#[cfg(target_os = "linux")]
mod console;
mod course;
#[cfg(target_os = "linux")]
mod course_claims;
#[cfg(target_os = "linux")]
mod ctrl_c;
#[cfg(target_os = "linux")]
mod diagnose;
#[cfg(target_os = "linux")]
mod diagnose_flags;
#[cfg(target_os = "linux")]
mod exploring;
#[cfg(target_os = "linux")]
mod failed_output;
#[cfg(target_os = "linux")]
mod images;
#[cfg(target_os = "linux")]
mod jq_limits;
#[cfg(target_os = "linux")]
mod limits;
#[cfg(target_os = "linux")]
mod save;
#[cfg(target_os = "linux")]
mod scenarios;
#[cfg(target_os = "linux")]
mod shell;

use std::fs::File;
use std::path::Path;
use std::process::{Command, Output};

const PROGRAM: &str = env!("CARGO_BIN_EXE_regionscope");

/// The workspace's folder `tests`, with the files that several crates read.
const TESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests");

/// The program with `ARGUMENT… [< FILE]`, in a folder. An argument with spaces stands in single
/// quotes.
fn command(folder: &Path, line: &str) -> Command {
    let mut command = Command::new(PROGRAM);
    command.current_dir(folder);
    let (arguments, input) = line.split_once(" < ").unwrap_or((line, ""));
    if !input.is_empty() {
        command.stdin(File::open(folder.join(input)).expect(input));
    }
    for (at, part) in arguments.split('\'').enumerate() {
        if at % 2 == 1 {
            command.arg(part);
        } else {
            command.args(part.split_whitespace());
        }
    }
    command
}

/// Runs a [`command`] to its end.
fn call(folder: &Path, line: &str) -> Output {
    command(folder, line).output().expect("the program starts")
}

/// The exit status, and standard output followed by standard error.
fn outcome(command: &mut Command) -> (Option<i32>, String) {
    let output = command.output().expect("the program starts");
    let text = [output.stdout, output.stderr].concat();
    (output.status.code(), String::from_utf8_lossy(&text).into_owned())
}
