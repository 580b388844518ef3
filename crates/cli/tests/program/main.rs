//! The program as a process: diagnoses, scenario files, closed pipes, full disks, files that are in
//! the way, Ctrl-C and endless filters. The tests rely on Linux's `/dev/full` and resource limits.
#![cfg(target_os = "linux")]

mod course;
mod ctrl_c;
mod diagnose;
mod diagnose_flags;
mod exploring;
mod failed_output;
mod images;
mod jq_limits;
mod save;
mod scenarios;

use std::io::{Seek, Write};
use std::process::Command;

const PROGRAM: &str = env!("CARGO_BIN_EXE_regionscope");

/// Shell commands that cap each process at 2 GB of memory and a minute of CPU time.
const CAPS: &str = "ulimit -v 2000000; ulimit -t 60";

/// A call of the program with this standard input, after `setup` has run in its shell.
fn regionscope(setup: &str, arguments: &str, input: &str) -> Command {
    let mut stdin = tempfile::tempfile().expect("a temporary file can be made");
    stdin.write_all(input.as_bytes()).and_then(|()| stdin.rewind()).expect("it can be written");
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("{setup}; exec \"$0\" {arguments}"), PROGRAM]);
    shell.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests"));
    shell.env("CLUSTER", "../../../tests/recorded/recoveries/04-8.5.7");
    shell.env("NO_COLOR", "1").stdin(stdin);
    shell
}

/// The exit status, and standard output followed by standard error.
fn outcome(command: &mut Command) -> (Option<i32>, String) {
    let output = command.output().expect("the program starts");
    let text = [output.stdout, output.stderr].concat();
    (output.status.code(), String::from_utf8_lossy(&text).into_owned())
}
