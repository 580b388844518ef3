//! Recognises errors, crashes and full disks in the log of any program, without knowing their
//! causes. The report quotes such lines.

use super::line::without_colours;
use super::to_printable;

/// A quote ends after so many characters, since a fatal line can hold a whole stack trace.
const MAX_QUOTED_CHARS: usize = 400;

/// Whether a line has a level at which the process ends, or begins a panic.
pub(super) fn is_fatal(line: &str) -> bool {
    let levels = ["FATAL", "Fatal", "fatal", "PANIC", "panic"];
    levels.iter().any(|level| has_level(line, level)) || begins_panic(line)
}

pub(super) fn is_error(line: &str) -> bool {
    has_level(line, "ERROR")
}

/// Whether a line has this level: in brackets, in JSON, or in JSON that Kubernetes has wrapped.
fn has_level(line: &str, level: &str) -> bool {
    // `contains` is much faster than `split_once`, and few lines pass it.
    if !line.contains(level) {
        return false;
    }
    let Some((before, after)) = line.split_once(level) else { return false };
    let is_in_message = before.contains("] [\"");
    let openings = ["[", "<", "\"level\": \"", "\"level\":\"", "\\\"level\\\":\\\""];
    let is_whole_word = after.starts_with([']', '>', '"', '\\']);
    !is_in_message && is_whole_word && openings.iter().any(|opening| before.ends_with(opening))
}

/// Whether a line begins what the runtime of Go or Rust prints to standard error at a crash.
pub(super) fn begins_panic(line: &str) -> bool {
    output_begins_with(line, "panic: ")
        || output_begins_with(line, "fatal error: ")
        || begins_rust_panic(line)
}

fn begins_rust_panic(line: &str) -> bool {
    output_begins_with(line, "fatal runtime error: ")
        || (output_begins_with(line, "thread '") && line.contains(" panicked at "))
}

/// Whether a fatal line without a source file has a form that neither PD nor TiDB prints.
pub(super) fn may_be_of_store(line: &str) -> bool {
    begins_rust_panic(line) || line.contains("<Fatal>")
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
        prefix.contains('"') || prefix.contains("] [") || prefix.starts_with('|');
    let is_collectors = prefix.contains([':', ']', '|']) && prefix.ends_with([' ', '\t', ':']);
    prefix.is_empty() || (is_collectors && !is_message_or_cell)
}

/// Whether a line belongs to the trace of a crash: of TiFlash's signal handler, or of a panic of
/// TiKV whose lines were unfolded.
pub(super) fn is_crash_trace(line: &str) -> bool {
    line.contains("faultSignalHandler") || line.contains("tikv_util::set_panic_hook")
}

/// Whether a line has the text of `ENOSPC`. Go begins it with a small letter, and C with a capital.
pub(super) fn reports_no_space(line: &str) -> bool {
    line.contains("o space left on device")
}

/// Whether a message shows that PD or TiDB has started. PD: `server.go:leaderLoop`,
/// `campaignLeader`. TiDB: `server/server.go`.
pub(super) fn is_pd_or_tidb_ready(message: &str) -> bool {
    let messages = [
        "PD leader is ready to serve",
        "PD cluster leader is ready to serve",
        "start to watch pd leader",
        "server is running MySQL protocol",
    ];
    messages.iter().any(|ready| message.starts_with(ready))
}

/// The beginning of a line, without anything that a terminal would interpret.
pub(super) fn quote(line: &str) -> String {
    let line = without_colours(line.trim());
    match line.char_indices().nth(MAX_QUOTED_CHARS) {
        Some((end, _)) => to_printable(&line[..end]) + "…",
        None => to_printable(&line),
    }
}
