//! Recognises errors, crashes and full disks in the log of any program, without knowing their
//! causes. The report quotes such lines.

use super::log_tiflash::without_logger_name;
use crate::read::syntax::crash::begins_rust_panic;
use crate::read::syntax::log_line::{LogLevel, LogLine};

/// Whether a line has the level ERROR or above, or a field with an error.
pub(crate) fn is_error(line: &LogLine<'_>) -> bool {
    line.level >= Some(LogLevel::Error) || line.error_field().is_some()
}

/// Whether a fatal line without a source file has a form that neither PD nor TiDB prints.
pub(crate) fn may_be_of_store(line: &str) -> bool {
    begins_rust_panic(line) || line.contains("<Fatal>") || line.contains("<Error>")
}

/// The file that a fatal line of PD calls damaged: etcd's database is behind its last snapshot,
/// whose own copy of it is missing. etcd: `etcdserver/server.go:NewServer`.
pub(crate) fn damaged_file_of_pd(line: &str) -> Option<&'static str> {
    line.contains("failed to recover v3 backend from snapshot").then_some("member/snap/db")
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
