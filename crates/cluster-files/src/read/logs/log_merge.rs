//! Adds the logs of all files to the snapshot.
//!
//! An *error log*, such as `pd_stderr.log` or `tiflash_error.log`, gets the crashes of its process,
//! but never a line about a start. So only other files can show that such a crash is over: the
//! *main log* of the same process, or PD's answers.

use cluster_snapshot::MAX_AGE_MS;
use sim::health::log::{FrequentError, QUIET_MS};
use sim::store::{Engine, StoreStatus};

use super::log::LogScanner;
use crate::{LastError, LogMatch, LogMessage, Snapshot};

/// The parts of a name that mark an error log, each with its replacement in the main log's name.
/// The last pair are containers of a TiFlash Pod.
const ERROR_LOG_NAMES: [(&str, &str); 3] =
    [("_stderr", ""), ("_error", ""), ("errorlog", "serverlog")];

/// The results of one log.
pub(crate) struct ScannedLog {
    /// Several if the log was rotated, the newest last.
    files: Vec<String>,
    /// Its newest file, followed by its source if the file has several logs.
    path: String,
    is_log: bool,
    is_tikv_pd_or_tidb: bool,
    has_tikv_line: bool,
    started_ms: Option<u64>,
    end_ms: Option<u64>,
    last_error: Option<LastError>,
    matches: Vec<LogMatch>,
    /// The errors about failed connections, each with the address that was dialed.
    failed_dials: Vec<(String, LogMatch)>,
}

impl ScannedLog {
    pub(crate) fn new(files: Vec<String>, path: String, mut scanner: LogScanner) -> ScannedLog {
        let file = &files.last().expect("a log has a file").clone();
        ScannedLog {
            files,
            path,
            is_log: scanner.is_log(),
            is_tikv_pd_or_tidb: scanner.has_database_line,
            has_tikv_line: scanner.has_tikv_line,
            started_ms: scanner.started_ms,
            end_ms: scanner.end_ms,
            last_error: scanner.last_error(file),
            failed_dials: scanner.unexplained.take_failed_dials(file, scanner.end_ms),
            matches: scanner.finish(file),
        }
    }

    /// Drops what a damaged log says up to `time_ms`, since a lost line may have ended it. Nothing
    /// ends the removal of a store, and a cure must know of it, so that is kept. The log no longer
    /// counts as read.
    pub(crate) fn distrust_until(&mut self, time_ms: u64) {
        let is_later = |lines: &LogMatch| lines.last_ms > Some(time_ms);
        let removes_store = |lines: &LogMatch| {
            use LogMessage::{OfflineRemovalTried, RemovedOffline, VoterDemoted};
            matches!(lines.message, OfflineRemovalTried(_) | RemovedOffline(_) | VoterDemoted(_))
        };
        self.matches.retain(|lines| is_later(lines) || removes_store(lines));
        self.failed_dials.retain(|(_, lines)| is_later(lines));
        self.started_ms = self.started_ms.filter(|started_ms| *started_ms > time_ms);
        self.last_error = None;
        self.is_log = false;
        self.is_tikv_pd_or_tidb = false;
    }

    /// Whether the log ends too long before PD's answers to show the cluster's state. An error log
    /// has lines only after a crash.
    fn is_old(&self, snapshot: &Snapshot) -> bool {
        let times = snapshot.now_ms.zip(self.end_ms);
        self.is_log
            && self.main_log_path().is_none()
            && times.is_some_and(|(now, end)| now.saturating_sub(end) > MAX_AGE_MS)
    }

    /// The last part of the path.
    fn name(&self) -> &str {
        self.path.rsplit(['/', '\\']).next().unwrap_or_default()
    }

    /// The path of the main log; `None` unless this is an error log.
    fn main_log_path(&self) -> Option<String> {
        let name = self.name();
        let (mark, replacement) = ERROR_LOG_NAMES.iter().find(|(mark, _)| name.contains(mark))?;
        Some(self.path.strip_suffix(name)?.to_owned() + &name.replace(mark, replacement))
    }

    /// The engine of the store that has written this log, as far as its name tells.
    fn engine(&self) -> Option<Engine> {
        if self.name().contains("tiflash") || self.name() == "errorlog" {
            return Some(Engine::TiFlash);
        }
        self.name().contains("tikv").then_some(Engine::TiKv)
    }
}

/// Adds the `logs` to a snapshot that has its stores and PD's members already.
pub(crate) fn add_logs(snapshot: &mut Snapshot, logs: &[ScannedLog]) {
    for log in logs {
        let mut matches = Vec::new();
        for log_match in &log.matches {
            if !is_past_crash(snapshot, logs, log, log_match) {
                matches.push(log_match.clone());
            } else if log_match.last_ms.is_none() {
                // The crash may have come after PD's files were saved, so it is still quoted.
                matches.push(as_unexplained_error(log_match.clone()));
            }
        }
        for (address, errors) in &log.failed_dials {
            matches.extend(as_failed_connection(snapshot, address, errors));
        }

        if log.is_log {
            snapshot.log_paths.extend(log.files.iter().cloned());
        }
        let files_if = |condition: bool| if condition { log.files.len() } else { 0 };
        snapshot.logs_read += files_if(log.is_tikv_pd_or_tidb);
        snapshot.pd_or_tidb_logs += files_if(log.is_tikv_pd_or_tidb && !log.has_tikv_line);
        snapshot.other_logs_read += files_if(log.is_log && !log.is_tikv_pd_or_tidb);
        snapshot.quiet_logs += files_if(log.is_log && log.matches.is_empty());
        if log.is_old(snapshot) {
            snapshot.old_logs.extend(log.files.last().cloned());
            snapshot.old_tikv_logs += files_if(log.has_tikv_line);
        }
        snapshot.last_errors.extend(log.last_error.clone());
        snapshot.log_matches.extend(matches);
    }
    snapshot.log_matches.sort();
    snapshot.last_errors.sort();
    snapshot.old_logs.sort();
    snapshot.old_logs.dedup();
}

fn as_unexplained_error(mut crash: LogMatch) -> LogMatch {
    if let Some(quote) = crash.quote.take() {
        crash.frequent_errors.push(FrequentError {
            pattern: quote.clone(),
            count: crash.count,
            quote,
        });
    }
    LogMatch {
        message: LogMessage::UnexplainedError,
        has_survived_restart: false,
        role: None,
        ..crash
    }
}

/// The `errors` of a client as a failed connection to the store at `address`, if that store may
/// have died since its last heartbeat. Earlier errors say nothing about the links between stores.
fn as_failed_connection(snapshot: &Snapshot, address: &str, errors: &LogMatch) -> Option<LogMatch> {
    let store = snapshot.stores.values().find(|store| {
        store.meta.address == address && store.status != Some(StoreStatus::Tombstone)
    })?;
    let message = LogMessage::ConnectFailed(store.meta.id);
    let may_be_dead = errors.began_after(store.last_heartbeat?, store.started_ms)?;
    may_be_dead.then(|| LogMatch { message, ..errors.clone() })
}

/// Whether a match is a crash in an error log, and the process has started since.
fn is_past_crash(
    snapshot: &Snapshot,
    logs: &[ScannedLog],
    log: &ScannedLog,
    crash: &LogMatch,
) -> bool {
    if !matches!(crash.message, LogMessage::Fatal | LogMessage::Panic | LogMessage::DamagedFile) {
        return false;
    }
    let Some(main_path) = log.main_log_path() else { return false };

    let has_started_since = |main: &ScannedLog| match crash.last_ms {
        Some(crash_ms) => main.started_ms > Some(crash_ms),
        // A crash without a time precedes the last start only if the process still runs.
        None => rules_out_crash_loop(snapshot, main.started_ms) && still_runs(snapshot, main),
    };
    // Files from several machines can have the same name.
    let mut main_logs = logs.iter().filter(|other| other.path == main_path).peekable();
    if main_logs.peek().is_some() && main_logs.all(has_started_since) {
        return true;
    }
    let (Some(engine), Some(crash_ms)) = (log.engine(), crash.last_ms) else { return false };
    have_all_stores_run_since(snapshot, engine, crash_ms)
}

/// Whether a process started more than `QUIET_MS` before PD's files were saved.
fn rules_out_crash_loop(snapshot: &Snapshot, started_ms: Option<u64>) -> bool {
    snapshot.now_ms.zip(started_ms).is_some_and(|(now, start)| now.saturating_sub(start) > QUIET_MS)
}

/// Whether the process of a main log ran when PD's answers were saved: it has written a line since,
/// or PD shows every node of its role as running.
fn still_runs(snapshot: &Snapshot, main: &ScannedLog) -> bool {
    let members = &snapshot.pd_members;
    let is_role_up = match main.engine() {
        Some(engine) => have_all_stores_run_since(snapshot, engine, 0),
        None if main.name().starts_with("pd") => {
            !members.is_empty() && members.values().all(|is_up| *is_up)
        }
        None => false,
    };
    is_role_up || main.end_ms >= snapshot.now_ms
}

/// Whether every store of an engine has started after `time_ms`, and has kept running. A log does
/// not say which of them has written it.
fn have_all_stores_run_since(snapshot: &Snapshot, engine: Engine, time_ms: u64) -> bool {
    let stores = snapshot.stores.values().filter(|store| store.meta.engine == engine);
    let mut stores = stores.filter(|store| store.status != Some(StoreStatus::Tombstone)).peekable();
    stores.peek().is_some()
        && stores.all(|store| {
            store.status == Some(StoreStatus::Up)
                && store.started_ms > Some(time_ms)
                && rules_out_crash_loop(snapshot, store.started_ms)
        })
}
