//! The program as a process: its output and exit statuses, the files that it reads and writes,
//! closed pipes, full disks, Ctrl-C and endless filters.
//!
//! All tests share one process. They set the environment and the working folder only on a
//! `Command`.

mod command_line;
mod compat;
#[path = "../../../../tests/src/manifest.rs"]
#[allow(dead_code, unreachable_pub, reason = "other packages share this file")]
mod manifest;
mod console;
mod contrast;
mod course;
mod course_claims;
// This needs the terminal that Linux's `script` provides.
#[cfg(target_os = "linux")]
mod ctrl_c;
mod cures;
mod diagnose;
mod diagnose_flags;
mod dial;
mod encodings;
mod exploring;
mod failed_output;
mod images;
mod jq_limits;
mod limits;
mod made_stories;
mod messages;
mod own_files;
mod plan_advice;
mod save;
mod scenarios;
mod shell;
mod site;
mod snapshot;
mod talks;
mod topology;

use std::fs::File;
use std::path::Path;
use std::process::{Command, Output};

const PROGRAM: &str = env!("CARGO_BIN_EXE_regionscope");

/// The workspace's folder `tests`, with the files that several crates read.
const TESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests");

/// The program with `ARGUMENT… [< FILE]`, in a folder. An argument with spaces stands in single
/// quotes.
fn command(folder: &Path, line: &str) -> Command {
    with_arguments(Command::new(PROGRAM), folder, line)
}

/// Gives `command` the folder, the arguments and the input, as described for [`command`].
fn with_arguments(mut command: Command, folder: &Path, line: &str) -> Command {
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
