//! Starts the program with an input, and on Linux from a shell that limits its resources.

use std::io::{Seek, Write};
use std::path::Path;
use std::process::Command;

use crate::{PROGRAM, with_arguments};

/// The files of a real cluster. `$CLUSTER` in arguments is replaced by this path.
const CLUSTER: &str = "../../../tests/recorded/recoveries/04-8.5.7";

/// Shell commands that cap each process at 2 GB of memory and a minute of CPU time.
pub(crate) const CAPS: &str = "ulimit -v 2000000; ulimit -t 60";

/// A [call](crate::command) of the program in the folder `tests`, with this standard input.
///
/// On Linux, the shell commands in `linux_setup` run first. Other systems have no shell or no such
/// limits, so a test whose result depends on them is limited to Linux.
pub(crate) fn regionscope(linux_setup: &str, arguments: &str, input: &str) -> Command {
    let mut command = if cfg!(target_os = "linux") {
        let mut shell = Command::new("sh");
        shell.args(["-c", &format!(r#"{linux_setup}; exec "$0" "$@""#), PROGRAM]);
        shell
    } else {
        Command::new(PROGRAM)
    };

    let mut stdin = tempfile::tempfile().expect("a temporary file can be made");
    stdin.write_all(input.as_bytes()).and_then(|()| stdin.rewind()).expect("it can be written");
    command.env("NO_COLOR", "1").stdin(stdin);

    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    with_arguments(command, &folder, &arguments.replace("$CLUSTER", CLUSTER))
}
