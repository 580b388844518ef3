//! Recognises the line with which a program crashes: a fatal line of its log, or a panic.

use super::log_line::{LogLevel, LogLine};

/// Whether a line has a level at which the process ends, or begins a panic.
pub(crate) fn is_fatal(line: &LogLine<'_>) -> bool {
    match line.level {
        // TiFlash goes on after this one. TiFlash v8.5.7: `ProxyFFI.cpp`.
        Some(LogLevel::Fatal) => !line.text.contains("HandleComputeStoreStats"),
        Some(LogLevel::Error | LogLevel::BelowError) | None => begins_panic(&line.text),
    }
}

/// Whether a line begins what the runtime of Go or Rust prints to standard error at a crash.
pub(crate) fn begins_panic(line: &str) -> bool {
    output_begins_with(line, "panic: ")
        || output_begins_with(line, "fatal error: ")
        || begins_rust_panic(line)
}

pub(crate) fn begins_rust_panic(line: &str) -> bool {
    output_begins_with(line, "fatal runtime error: ")
        || (output_begins_with(line, "thread '") && line.contains(" panicked at "))
}

/// Whether a program's own output begins with these words. A collector of logs, such as journald,
/// may have put a time or a name before it, and a mail its marks of quotation.
fn output_begins_with(line: &str, words: &str) -> bool {
    if !line.contains(words) {
        return false;
    }
    let line = line.trim_start().trim_start_matches("{\"log\":\"");
    let Some((prefix, _)) = line.split_once(words) else { return false };

    let is_message_or_cell =
        prefix.contains(['"', '\'']) || prefix.contains("] [") || prefix.starts_with('|');
    let is_collectors = prefix.contains([':', ']', '|']) && prefix.ends_with([' ', '\t', ':']);
    let is_margin = prefix.chars().all(|c| c == '>' || c == ' ');
    is_margin || (is_collectors && !is_message_or_cell)
}
