//! Recognises errors, crashes and full disks in the log of any program, without knowing their
//! causes. The report quotes such lines.

use super::log_line::{LogLevel, LogLine};
use super::log_tiflash::without_logger_name;

/// Whether a line has a level at which the process ends, or begins a panic.
pub(crate) fn is_fatal(line: &LogLine<'_>) -> bool {
    match line.level {
        // TiFlash goes on after this one. TiFlash v8.5.7: `ProxyFFI.cpp`.
        Some(LogLevel::Fatal) => !line.text.contains("HandleComputeStoreStats"),
        Some(LogLevel::Error | LogLevel::BelowError) | None => begins_panic(&line.text),
    }
}

/// Whether a line has the level ERROR or above, or a field with an error.
pub(crate) fn is_error(line: &LogLine<'_>) -> bool {
    line.level >= Some(LogLevel::Error) || line.error_field().is_some()
}

/// Whether a line begins what the runtime of Go or Rust prints to standard error at a crash.
pub(crate) fn begins_panic(line: &str) -> bool {
    output_begins_with(line, "panic: ")
        || output_begins_with(line, "fatal error: ")
        || begins_rust_panic(line)
}

fn begins_rust_panic(line: &str) -> bool {
    output_begins_with(line, "fatal runtime error: ")
        || (output_begins_with(line, "thread '") && line.contains(" panicked at "))
}

/// Whether a fatal line without a source file has a form that neither PD nor TiDB prints.
pub(crate) fn may_be_of_store(line: &str) -> bool {
    begins_rust_panic(line) || line.contains("<Fatal>") || line.contains("<Error>")
}

/// Whether a program's own output begins with these words. A collector of logs, such as journald,
/// may have put a time or a name before it.
fn output_begins_with(line: &str, words: &str) -> bool {
    if !line.contains(words) {
        return false;
    }
    let line = line.trim_start().trim_start_matches("{\"log\":\"");
    let Some((prefix, _)) = line.split_once(words) else { return false };

    let is_message_or_cell =
        prefix.contains(['"', '\'']) || prefix.contains("] [") || prefix.starts_with('|');
    let is_collectors = prefix.contains([':', ']', '|']) && prefix.ends_with([' ', '\t', ':']);
    prefix.is_empty() || (is_collectors && !is_message_or_cell)
}

/// Whether a line belongs to the trace of a crash: of TiFlash's signal handler, or of a panic of
/// TiKV whose lines were unfolded.
pub(crate) fn is_crash_trace(line: &str) -> bool {
    let frames = ["faultSignalHandler", "util::set_panic_hook", "panic_hook.rs:"];
    frames.iter().any(|frame| line.contains(frame))
}

/// Whether a line has the text of `ENOSPC`. Go begins it with a small letter, and C with a capital.
pub(crate) fn reports_no_space(line: &str) -> bool {
    line.contains("o space left on device")
}

/// Whether a message says that a store was told to stop.
pub(crate) fn is_stop_signal(message: &str) -> bool {
    let signals = [
        // TiKV: `signal_handler.rs`.
        "receive signal ",
        // TiFlash: `BaseDaemon::handleSignal`. Without the signal's name in brackets, the same
        // words also precede the exception of a failed start.
        "Received termination signal (",
        // TiFlash's proxy, from 5.3 on and before that. tidb-engine-ext: `run_impl`.
        "found engine-store server status is ",
        "got terminal signal from engine-store",
    ];
    let text = without_logger_name(message);
    signals.iter().any(|signal| text.starts_with(signal))
}

/// The rest of the first message of a process, which begins with the name of its program.
pub(crate) fn starting_program(message: &str) -> Option<&str> {
    let text = without_logger_name(message);
    // TiFlash's proxy writes the capital.
    text.strip_prefix("Welcome to ").or_else(|| text.strip_prefix("Welcome To "))
}

/// Whether a message shows that PD or TiDB has started. PD: `server.go:leaderLoop`,
/// `campaignLeader`. TiDB: `server/server.go`.
pub(crate) fn is_pd_or_tidb_ready(message: &str) -> bool {
    let messages = [
        "PD leader is ready to serve",
        "PD cluster leader is ready to serve",
        "API Service leader is ready to serve",
        "API service leader is ready to serve",
        "start to watch pd leader",
        "start watch leader",
        "server is running MySQL protocol",
    ];
    messages.iter().any(|ready| message.starts_with(ready))
}
