//! Standard output and standard error that cannot be written.

use std::io::{self, PipeWriter};

use crate::outcome;
use crate::shell::{CAPS, regionscope};

/// Calls, and the status of their verdict.
const CALLS: [(&str, i32); 18] = [
    ("run lost.scn --until 1s", 0),
    ("run 18440 --until 3m --json", 0),
    ("contrast lost.scn --until 1s", 0),
    ("contrast lost.scn --until 1s --json", 0),
    ("precheck lost.scn test.t --at 40s", 1),
    ("precheck lost.scn test.t --at 40s --json", 1),
    ("plan $CLUSTER/store.json $CLUSTER/region.json", 1),
    ("plan nowhere.json --json", 2),
    ("verify lost.scn", 1),
    ("console", 1),
    ("render lost.scn --at 1s --format svg", 0),
    ("list", 0),
    ("list --json", 0),
    ("conform ../../../tests/cases/recovery_rules.json", 0),
    ("completions bash", 0),
    ("man", 0),
    ("--help", 0),
    ("--version", 0),
];

fn closed_pipe() -> PipeWriter {
    io::pipe().expect("a pipe can be made").1
}

#[test]
fn a_closed_pipe_keeps_the_verdict() {
    for (call, status) in CALLS {
        let ended = outcome(regionscope(CAPS, call, "nonsense\n").stdout(closed_pipe()));
        assert_eq!(ended, (Some(status), String::new()), "{call}");
    }
}

#[test]
fn a_closed_pipe_ends_a_console_that_has_commands_left() {
    let input = "summary\n".repeat(1_000);
    let ended = outcome(regionscope(CAPS, "console", &input).stdout(closed_pipe()));
    assert_eq!(ended, (Some(141), String::new()));
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_reported() {
    for (call, _) in CALLS {
        let (status, text) = outcome(&mut regionscope("exec >/dev/full", call, "summary\n"));
        assert_eq!(status, Some(64), "{call}");
        assert!(text.starts_with("error: cannot write to standard output: "), "{call}: {text}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_failure_of_standard_error_keeps_the_status() {
    for (call, status) in [("run wrong.scn", 64), ("run --wrong", 64)] {
        assert_eq!(
            outcome(&mut regionscope("exec 2>/dev/full", call, "")).0,
            Some(status),
            "{call}"
        );
    }
}
