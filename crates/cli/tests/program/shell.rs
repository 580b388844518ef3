//! Starts the program from a shell, which can redirect its output and limit its resources.

use std::io::{Seek, Write};
use std::process::Command;

use crate::PROGRAM;

/// Shell commands that cap each process at 2 GB of memory and a minute of CPU time.
pub(crate) const CAPS: &str = "ulimit -v 2000000; ulimit -t 60";

/// A call of the program with this standard input, after `setup` has run in its shell.
pub(crate) fn regionscope(setup: &str, arguments: &str, input: &str) -> Command {
    let mut stdin = tempfile::tempfile().expect("a temporary file can be made");
    stdin.write_all(input.as_bytes()).and_then(|()| stdin.rewind()).expect("it can be written");
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("{setup}; exec \"$0\" {arguments}"), PROGRAM]);
    shell.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests"));
    shell.env("CLUSTER", "../../../tests/recorded/recoveries/04-8.5.7");
    shell.env("NO_COLOR", "1").stdin(stdin);
    shell
}
