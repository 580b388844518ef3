//! Runs a `--jq` filter in a child process, so that an endless or crashing filter does not take the
//! console with it. The child is this program. It enforces [`jq::limits`] on itself, and therefore
//! also ends if its parent was killed.

use std::io::{self, Write};
use std::process::{Command, ExitCode, Output, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use std::{env, thread};

use anyhow::{Result, bail};
use jq::limits::{Limit, MAX_MEMORY_MIB, MAX_SECONDS, MAX_STACK_MIB, refusal};
use memory_stats::memory_stats;

use crate::terminal;

/// The child's only argument. It is not part of the documented command line.
const CHILD_ARGUMENT: &str = "--internal-jq";

/// How often the child checks its time and memory.
const CHECK_INTERVAL: Duration = Duration::from_millis(10);

const BYTES_PER_MIB: usize = 1 << 20;

/// Applies a jq filter to `json`. Returns its output, or the message why it failed or was stopped.
pub(crate) fn filter(json: &str, filter: &str) -> Result<String, String> {
    let Output { status, stdout, stderr } = run_child(json, filter)
        .map_err(|error| format!("jq: error: cannot start the filter: {error}"))?;
    let errors = String::from_utf8_lossy(&stderr);
    match status.code() {
        Some(0) => Ok(String::from_utf8_lossy(&stdout).into_owned()),
        // `child_main` has printed the error as its last line.
        Some(1) => Err(errors.lines().last().unwrap_or_default().to_owned()),
        // Rust aborts on a stack overflow and on a failed allocation alike, and only its message
        // tells them apart.
        _ if errors.contains("overflowed its stack") => Err(refusal(Limit::Depth)),
        _ if errors.contains("memory allocation of") => Err(refusal(Limit::Memory)),
        _ => Err(format!("jq: error: the filter was stopped ({status})")),
    }
}

/// Starts the child, sends it the JSON and the filter on standard input, and waits for its output.
fn run_child(json: &str, filter: &str) -> io::Result<Output> {
    let input = serde_json::to_vec(&(json, filter))?;
    let mut command = Command::new(env::current_exe()?);
    command.arg(CHILD_ARGUMENT).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn()?;
    // The write fails only if the child has ended, and then its status says why.
    let _ = child.stdin.take().expect("it is piped").write_all(&input);
    child.wait_with_output()
}

/// Whether this process was started by [`filter`].
pub(crate) fn is_child() -> bool {
    env::args_os().nth(1).is_some_and(|argument| argument == CHILD_ARGUMENT)
}

/// The child's `main`. Returning from it also ends the thread that runs the filter.
pub(crate) fn child_main() -> ExitCode {
    let Err(error) = evaluate_within_limits() else { return ExitCode::SUCCESS };
    terminal::print_note(&error.to_string());
    ExitCode::FAILURE
}

/// Reads the JSON and the filter from standard input, and prints the filter's output. The filter
/// runs in its own thread, while this one watches the limits on time and memory.
fn evaluate_within_limits() -> Result<()> {
    let (json, filter): (String, String) = serde_json::from_reader(io::stdin().lock())?;
    let (sender, receiver) = mpsc::channel();
    let evaluator = thread::Builder::new().stack_size(MAX_STACK_MIB * BYTES_PER_MIB);
    evaluator.spawn(move || sender.send(jq::evaluate(&json, &filter)))?;

    #[expect(clippy::disallowed_types, reason = "the limit is real time, not simulated time")]
    let started_at = std::time::Instant::now();
    let exceeded = loop {
        match receiver.recv_timeout(CHECK_INTERVAL) {
            Ok(Ok(text)) => return Ok(terminal::print_document(text.as_bytes())?),
            Ok(Err(limit)) => break limit,
            Err(RecvTimeoutError::Disconnected) => bail!("jq: error: the filter crashed"),
            Err(RecvTimeoutError::Timeout) => {}
        }
        let max_bytes = MAX_MEMORY_MIB * BYTES_PER_MIB;
        if memory_stats().is_some_and(|used| used.physical_mem > max_bytes) {
            break Limit::Memory;
        }
        if started_at.elapsed().as_secs() >= u64::from(MAX_SECONDS) {
            break Limit::Time;
        }
    };
    bail!(refusal(exceeded))
}
