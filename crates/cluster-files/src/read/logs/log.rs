//! Scans logs, in the unified log format or as JSON, and the errors of tools for known messages.
//!
//! A message is *active* until a later line shows that its cause has ended. Its *subject* is the
//! store, Region or table that it is about, and its *kind* is the same message with a placeholder
//! such as `ANY_STORE` as the subject. A *lookup hint* is a line that accompanies a failed lookup
//! of a store's address. Handlers that return `Option<()>` return `None` for a line that they do
//! not know, or that lacks an expected part.

use std::collections::{BTreeMap, BTreeSet};

use sim::ids::MINUTE;
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use super::log_counts::MatchingLines;
use super::log_details::{
    demoted_stores, failed_stores, fatal_cause, leading_number, lookup_failure, number_field,
    pd_member_address, start_refusal, unknown_store, writing_engine,
};
use super::log_errors::{self, is_crash_trace, is_stop_signal, starting_program};
use super::log_heartbeats::{FAILED_HEARTBEAT, FailedHeartbeats};
use super::log_offline_repair::OfflineRepairs;
use super::log_recovered::{Demotions, hiding_region};
use super::log_restarts::RestartHistory;
use super::log_tiflash::{self, ends_tiflash, is_learner_behind};
use super::log_unexplained::UnexplainedErrors;
use crate::errors::{DISK_FULL_MESSAGE, KnownError, STORE_MISMATCH, separate_store_zero};
use crate::read::syntax::crash::is_fatal;
use crate::read::syntax::line::is_command;
use crate::read::syntax::log_line::{LogLevel, LogLine};
use crate::read::tool_errors::is_tool_error;
use crate::read::{ContentKind, to_printable};
use crate::{LastError, LogMatch, LogMessage};

// The subjects in a message's kind. No real store, Region or table has the ID 0.
const ANY_STORE: StoreId = StoreId(0);
const ANY_REGION: RegionId = RegionId(0);
const ANY_TABLE: TableId = TableId(0);

/// How many stores, Regions or tables are kept for each kind of message in one file.
pub(crate) const MAX_SUBJECTS: usize = 1_000;

/// How many details are kept for one message.
const MAX_DETAILS: usize = 10;

/// A process that goes on for longer after a signal to stop still runs. TiKV first hands over its
/// leaders, for up to `graceful-shutdown-timeout`, which is 20 s.
const SHUTDOWN_MS: u64 = MINUTE;

/// Failed connections to one store within this time count as one failure.
const SAME_FAILURE_MS: u64 = 1_000;

/// How the scanner has used a line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LineUse {
    Unknown,
    /// A line of a log that shows only that its process ran at that time.
    Routine,
    Significant,
}

/// The messages that are active at the current line of one log.
#[derive(Default)]
pub(crate) struct LogScanner {
    /// Whether a line of TiKV, PD or TiDB was read.
    pub(crate) has_database_line: bool,
    pub(crate) has_tikv_line: bool,
    /// Whether a line of another program's log was read, such as TiFlash's.
    has_other_log_line: bool,
    /// Whether an entry of TiDB's slow query log has begun and not ended.
    is_in_slow_query: bool,
    pub(crate) unexplained: UnexplainedErrors,
    failed_heartbeats: FailedHeartbeats,
    demotions: Demotions,
    pub(crate) offline_repairs: OfflineRepairs,
    /// The other messages of tools, which no line of a log ends.
    pub(crate) tool_messages: Vec<LogMessage>,
    /// The time of the last line with a level, if the lines after it may continue its message.
    continued_line_ms: Option<u64>,
    /// The time of the last start, if that was successful.
    pub(crate) started_ms: Option<u64>,
    /// The time of the last signal to stop, unless a start has followed.
    stop_signal_ms: Option<u64>,
    /// Whether a message was left out, because its kind had [`MAX_SUBJECTS`] subjects already.
    pub(crate) has_overflowed: bool,
    /// Grouped by kind, so that a flood of one kind cannot push out another.
    active: BTreeMap<LogMessage, BTreeMap<LogMessage, MatchingLines>>,
    /// "resolve store not found", and the failed requests of PD's client. They accompany the line
    /// about a failed address lookup, so they count only if that line is not logged.
    lookup_hints: BTreeMap<StoreId, MatchingLines>,
    /// PD's reason for refusing the store's start. Old releases of TiKV log it before the FATAL
    /// line, and leave it out there.
    start_refusal: Option<LogMessage>,
    /// The time of the last line that had one.
    pub(crate) end_ms: Option<u64>,
    /// The current line, if the messages that it adds are to quote it.
    quote: Option<String>,
    /// The first fatal line of the last crash. Later ones often show only its consequences.
    crash_quote: Option<String>,
    /// The last error of a store since its last successful start.
    last_error: Option<(Engine, String)>,
    /// Whether an active `Fatal` is of PD or TiDB, so that the start of a store does not clear it.
    has_pd_or_tidb_fatal: bool,
    /// Whether TiKV has logged the beginning of a start, and not yet its end.
    is_tikv_starting: bool,
    restarts: RestartHistory,
}

/// The messages about a failed lookup of a store's address.
const LOOKUP_FAILURES: [fn(StoreId) -> LogMessage; 3] =
    [LogMessage::StoreNotFound, LogMessage::StoreTombstone, LogMessage::ResolveFailed];

/// The kinds of messages that a successful start of a store clears.
const FAILED_STARTS: [LogMessage; 11] = [
    LogMessage::AddressHeld(ANY_STORE),
    LogMessage::RefusedForLabels,
    LogMessage::RefusedForRelease,
    LogMessage::RefusedWithoutRules,
    LogMessage::RefusedAsTombstone,
    LogMessage::DuplicateAddress,
    LogMessage::ClusterIdMismatch,
    LogMessage::PdUnreachable,
    LogMessage::Starting,
    LogMessage::DamagedFile,
    LogMessage::Panic,
];

/// PD's messages when it begins to keep leaders off a slow store, and when it stops.
/// PD: `evict_slow_store.go`, `evict_slow_trend.go`.
const SLOW_EVICTION_BEGINS: [&str; 2] = [
    "detected slow store, start to evict leaders",
    "detected slow store by trend, start to evict leaders",
];
const SLOW_EVICTION_ENDS: [&str; 2] =
    ["slow store has been ", "store evicted by slow trend has been "];

/// The same for a store with a slow network, if `enable-network-slow-store` is on.
const SLOW_NETWORK_BEGINS: [&str; 2] =
    ["detected network slow store, start to pause", "evicted network slow store"];
const SLOW_NETWORK_ENDS: [&str; 3] = [
    "deleting network slow store",
    "recovered network evicted slow store",
    "network slow store has been removed",
];

/// PD's message when a recovery has succeeded, as different releases spell it.
const RECOVERY_ENDS: [&str; 2] =
    [r#"{\"info\":\"Unsafe recovery Finished"#, r#"{\"info\":\"Unsafe recovery finished"#];

impl LogScanner {
    /// Handles a line that belongs to a slow query or to an offline repair, and returns whether it
    /// does. Such a line has no time, and means the same wherever the lines of the log end up.
    pub(crate) fn handle_unordered_line(&mut self, line: &LogLine<'_>, text: &str) -> bool {
        self.track_slow_query(line)
            || (line.message_and_fields().is_none() && self.offline_repairs.handle_plain_line(text))
    }

    /// Handles a line that `handle_unordered_line` has not taken. It may be of a log, of a
    /// program's standard error, or of a tool.
    pub(crate) fn scan_line(
        &mut self,
        kind: ContentKind,
        line: &LogLine<'_>,
        file: &str,
    ) -> LineUse {
        self.advance_time(line.time_ms);
        // The messages of this line must not quote the previous one.
        self.quote = None;
        // The end of TiFlash is no fault if it was told to stop.
        let is_fatal = is_fatal(line) || (ends_tiflash(line) && !self.is_stopping(line));
        self.track_continuation(line, is_fatal);
        let is_about_process = self.track_process(kind, line);
        let is_in_log = self.is_in_log(kind, file);

        // One line can show both a fault and a known message, so each handler records its part.
        let mut has_fault = false;
        if is_in_log {
            has_fault |= self.handle_general_faults(kind, line, is_fatal);
        }
        has_fault |= self.handle_crash_trace(line);
        let has_message = self.handle_known_message(kind, line, is_fatal);
        let is_known = has_fault || has_message;

        // An error in a log is recorded as unexplained only if no handler has known it.
        let mut is_error = false;
        if is_in_log && is_known {
            is_error = log_errors::is_error(line);
        } else if is_in_log {
            is_error = self.handle_other_error(line);
        }

        let is_written_by_program = has_fault || is_error || line.message_and_fields().is_some();
        if is_written_by_program {
            self.note_writing_program(kind);
        }
        if is_known || is_error || is_about_process {
            LineUse::Significant
        } else if is_written_by_program {
            LineUse::Routine
        } else {
            LineUse::Unknown
        }
    }

    /// Notes whether the next lines may continue this line's message, as a stack trace does. A
    /// complete message ends with the bracket of its last field, or of its JSON object.
    fn track_continuation(&mut self, line: &LogLine<'_>, is_fatal: bool) {
        if line.level.is_some() {
            let may_continue = is_fatal || !line.text.trim_end().ends_with([']', '}']);
            self.continued_line_ms = if may_continue { line.time_ms } else { None };
        }
    }

    /// Whether the current line is part of a log, and not of a tool's output. A program's standard
    /// error has no log format, so it is known by an earlier line's time, or by the file's name.
    fn is_in_log(&self, kind: ContentKind, file: &str) -> bool {
        matches!(kind, ContentKind::TikvLog | ContentKind::PdLog | ContentKind::Log)
            || self.end_ms.is_some()
            || file.ends_with(".log")
    }

    /// Notes which kind of program has written a line of the log.
    fn note_writing_program(&mut self, kind: ContentKind) {
        if matches!(kind, ContentKind::TikvLog | ContentKind::PdLog) {
            self.has_database_line = true;
            self.has_tikv_line |= kind == ContentKind::TikvLog;
        } else {
            self.has_other_log_line = true;
        }
    }

    /// Records PD's refusal of a start, or else any other known message. Returns whether the line
    /// has one.
    fn handle_known_message(
        &mut self,
        kind: ContentKind,
        line: &LogLine<'_>,
        is_fatal: bool,
    ) -> bool {
        // A refusal in a FATAL line is the cause of a crash, and is left to
        // `handle_general_faults`.
        if !is_fatal && self.handle_refusal(kind, line) {
            return true;
        }
        self.handle_message(kind, line).is_some()
    }

    /// Follows the starts and stops of the process, and which store it runs. Returns whether the
    /// line tells any of that.
    fn track_process(&mut self, kind: ContentKind, line: &LogLine<'_>) -> bool {
        let Some(message) = line.message_and_fields() else { return false };
        let is_late_heartbeat = message.starts_with(FAILED_HEARTBEAT) && self.is_stopping(line);
        let is_about_store = kind == ContentKind::TikvLog
            && !is_late_heartbeat
            && self.failed_heartbeats.handle_line(message, line);

        if let Some(program) = starting_program(message) {
            self.restarts.add_start(program);
            self.started_ms = None;
            self.stop_signal_ms = None;
        } else if is_stop_signal(message) {
            self.stop_signal_ms = line.time_ms;
            self.active.remove(&LogMessage::HeartbeatRefused(ANY_STORE));
        } else {
            return is_about_store;
        }
        true
    }

    /// Whether a line is from the time between a signal to stop and the end of the process.
    fn is_stopping(&self, line: &LogLine<'_>) -> bool {
        let times = self.stop_signal_ms.zip(line.time_ms);
        times.is_some_and(|(signal, time)| (signal..=signal + SHUTDOWN_MS).contains(&time))
    }

    /// Records PD's refusal of a starting store, and returns whether the line has one. The store
    /// logs it at several levels, and people also paste the message alone.
    fn handle_refusal(&mut self, kind: ContentKind, line: &LogLine<'_>) -> bool {
        // PD warns in the same words of labels that it accepts.
        if kind == ContentKind::PdLog {
            return false;
        }
        let Some(refusal) = start_refusal(&line.text) else { return false };
        // The words may be a pattern for grep, or PD's answer to `pd-ctl store label`.
        let is_answer = refusal == LogMessage::RefusedForLabels && is_tool_error(&line.text);
        // The end of a line about a heartbeat has the same words as a refused start.
        let is_end_of_line =
            line.text.trim_end().ends_with(']') && !line.text.contains("failed to");
        let is_ambiguous = refusal == LogMessage::RefusedAsTombstone && is_end_of_line;
        if line.level.is_none() && (is_answer || is_ambiguous || is_command(&line.text)) {
            return false;
        }

        if refusal == LogMessage::DuplicateAddress {
            self.add_duplicate_address(&line.text, line.time_ms);
        } else {
            self.start_refusal = Some(refusal);
            self.add_without_subject(refusal, line.time_ms);
        }
        true
    }

    /// Records a line without a modeled message if it is an error, and returns whether it is. A
    /// known error is one at any level: TiFlash, for example, logs failed requests as warnings.
    fn handle_other_error(&mut self, line: &LogLine<'_>) -> bool {
        let known = KnownError::find_in_line(&line.text).filter(|known| known.next_input.is_some());
        if let Some(mismatch) = known.filter(|known| known.key == STORE_MISMATCH) {
            self.add_without_quote(mismatch.message(), line.time_ms);
            self.unexplained.add_named_stores(line, &line.quote());
        } else if known.is_some() || log_errors::is_error(line) {
            // Healthy clusters log the other known errors too, such as a client's timeout.
            self.unexplained.add(line);
        } else {
            return false;
        }
        true
    }

    /// Follows the entries of TiDB's slow query log. Returns whether the line belongs to a
    /// statement, and so is a user's text.
    fn track_slow_query(&mut self, line: &LogLine<'_>) -> bool {
        if line.text.starts_with("# Query_time:") {
            self.is_in_slow_query = true;
            return false;
        }
        // In a paste, another log may follow an entry that was cut.
        if line.text.starts_with(['[', '{']) && line.time_ms.is_some() {
            self.is_in_slow_query = false;
        }
        let was_in_entry = self.is_in_slow_query;
        // An entry ends with its statement, which may follow a `use`.
        if line.text.trim_end().ends_with(';') && !line.text.starts_with('#') {
            self.is_in_slow_query &= line.text.starts_with("use ");
        }
        was_in_entry
    }

    /// Passes a line to the handler for its program.
    fn handle_message(&mut self, kind: ContentKind, line: &LogLine<'_>) -> Option<()> {
        if log_tiflash::is_read_timeout(line) {
            self.add_without_subject(LogMessage::TiflashBehind, line.time_ms);
            Some(())
        } else if kind == ContentKind::TikvLog {
            self.handle_tikv_message(line)
        } else if kind == ContentKind::PdLog {
            self.handle_pd_or_tidb_message(line)
        } else if kind == ContentKind::Log {
            self.handle_tiflash_message(line.message_and_fields()?, line.time_ms)
        } else {
            self.add_known_error(line)
        }
    }

    fn add_known_error(&mut self, line: &LogLine<'_>) -> Option<()> {
        self.add_without_quote(KnownError::find_in_line(&line.text)?.message(), line.time_ms);
        Some(())
    }

    fn add_without_quote(&mut self, message: LogMessage, time_ms: Option<u64>) {
        self.quote = None;
        self.add_without_subject(message, time_ms);
    }

    /// Notes the time of a line. An earlier line about a full disk that had no time of its own is
    /// at least that old.
    fn advance_time(&mut self, time_ms: Option<u64>) {
        self.end_ms = time_ms.or(self.end_ms);
        if let Some(lines) = self.no_space_lines() {
            lines.last_ms = lines.last_ms.or(time_ms);
        }
    }

    fn no_space_lines(&mut self) -> Option<&mut MatchingLines> {
        self.active.get_mut(&LogMessage::NoSpaceLeft)?.get_mut(&LogMessage::NoSpaceLeft)
    }

    /// Records what counts in any log, whatever the message: a fatal error, a full disk, and a
    /// store's last error. Returns whether the line shows one of the first two.
    fn handle_general_faults(
        &mut self,
        kind: ContentKind,
        line: &LogLine<'_>,
        is_fatal: bool,
    ) -> bool {
        let has_no_space = log_errors::reports_no_space(&line.text);
        self.quote = (is_fatal || has_no_space).then(|| line.quote());

        let engine = writing_engine(kind, &line.text);
        if let Some(engine) = engine
            && line.level >= Some(LogLevel::Error)
            && line.message_and_fields().is_some()
        {
            self.last_error = Some((engine, line.quote()));
        }
        if has_no_space {
            self.add_without_subject(LogMessage::NoSpaceLeft, line.time_ms);
        }
        if is_fatal && self.restarts.continues_last_crash(line) {
            self.quote.clone_from(&self.crash_quote);
        } else if is_fatal {
            self.crash_quote.clone_from(&self.quote);
        }
        if is_fatal && engine.is_some() {
            self.active.remove(&LogMessage::Starting);
            let message = self.add_fatal(&line.text, line.time_ms);
            self.restarts.add_fatal(line, message, engine, self.started_ms);
        } else if is_fatal {
            self.has_pd_or_tidb_fatal |= !log_errors::may_be_of_store(&line.text);
            let damaged_file = log_errors::damaged_file_of_pd(&line.text);
            self.add_with_detail(LogMessage::Fatal, damaged_file, line.time_ms);
            self.restarts.add_fatal(line, LogMessage::Fatal, None, self.started_ms);
        }
        is_fatal || has_no_space
    }

    /// Counts a line of a stack trace as a crash, and returns whether it is one. A fatal line says
    /// more, so it stays the quote.
    fn handle_crash_trace(&mut self, line: &LogLine<'_>) -> bool {
        if !is_crash_trace(&line.text) || is_fatal(line) {
            return false;
        }
        if !self.active.contains_key(&LogMessage::Panic) {
            self.quote = Some(line.quote());
        }
        // A trace that spans several lines has its time only in the first.
        self.add_without_subject(LogMessage::Panic, line.time_ms.or(self.continued_line_ms));
        true
    }

    /// Records that a TiFlash learner is behind. A completed start clears an earlier crash. Returns
    /// `None` for any other message. TiFlash: `Server::main`.
    fn handle_tiflash_message(&mut self, message: &str, time_ms: Option<u64>) -> Option<()> {
        // This matches `Start` and `start`.
        if message.contains("tart to wait for terminal signal") {
            self.clear_on_successful_start();
        } else if is_learner_behind(message)? {
            self.add_without_subject(LogMessage::TiflashBehind, time_ms);
        }
        Some(())
    }

    /// Records or clears the message that a line of TiKV stands for.
    fn handle_tikv_message(&mut self, parsed: &LogLine<'_>) -> Option<()> {
        let (line, time_ms) = (&*parsed.text, parsed.time_ms);
        let message = parsed.message_and_fields()?;
        let starts_with = |prefix: &str| message.starts_with(prefix);
        let store = || number_field(line, "store_id").map(StoreId);
        let store_in_error = || unknown_store(line);
        let region = || number_field(line, "region_id").map(RegionId);

        if starts_with("resolve store address failed") {
            let kind = lookup_failure(line);
            // A line that was cut before its last field still names the store in the error.
            self.add(kind, store().or_else(store_in_error)?, ANY_STORE, time_ms);
        } else if starts_with("store is not found in PD, retrying resolve") {
            self.add(LogMessage::StoreNotFound, store()?, ANY_STORE, time_ms);
        } else if starts_with(FAILED_HEARTBEAT)
            && line.contains(" not found")
            && !self.is_stopping(parsed)
        {
            let (before, _) = line.split_once(" not found")?;
            let (_, store) = before.rsplit_once("store ")?;
            self.add(
                LogMessage::HeartbeatRefused,
                StoreId(store.parse().ok()?),
                ANY_STORE,
                time_ms,
            );
        } else if starts_with("resolve store not found") || starts_with("request failed") {
            // Only the error text of a failed request names the store.
            let store = if starts_with("request failed") { store_in_error() } else { store() }?;
            self.add_lookup_hint(store, time_ms);
        } else if starts_with("resolve store address ok") {
            let store = store()?;
            self.lookup_hints.remove(&store);
            for kind in LOOKUP_FAILURES {
                self.clear(kind(ANY_STORE), kind(store));
            }
        } else if starts_with("wait connect timeout") || starts_with("connection abort") {
            self.add_failed_connection(store()?, time_ms);
        } else if starts_with("connection established") {
            self.clear(LogMessage::ConnectFailed(ANY_STORE), LogMessage::ConnectFailed(store()?));
        } else if starts_with("tombstone peer receives a stale message") {
            self.add(LogMessage::DestroyedPeer, region()?, ANY_REGION, time_ms);
        } else if starts_with("canceled generating snap") {
            self.add(LogMessage::SnapshotCanceled, region()?, ANY_REGION, time_ms);
        } else if starts_with("disk usage ") {
            // The message names the old and the new level, as in `Normal->AlmostFull`.
            let (_, new_usage) = message.split_once("->")?;
            if new_usage.starts_with("Normal") {
                self.active.remove(&LogMessage::DiskFull);
            } else if new_usage.starts_with("Al") {
                // `AlmostFull` or `AlreadyFull`.
                self.quote = Some(parsed.quote());
                self.add_without_subject(LogMessage::DiskFull, time_ms);
            }
        } else if starts_with("validate PD endpoints failed") {
            self.add_without_subject(LogMessage::PdUnreachable, time_ms);
        } else if starts_with("failed to connect to PD member") {
            let address = pd_member_address(line)?;
            self.add_with_detail(LogMessage::PdConnectFailed, Some(address), time_ms);
        } else if starts_with("connected to PD member") || starts_with("connected to PD leader") {
            // The second is the message before 5.0.
            self.clear(LogMessage::PdConnectFailed, LogMessage::PdConnectFailed);
        } else if starts_with("Welcome to TiKV") {
            self.remember_retry_loops();
            self.is_tikv_starting = true;
            self.clear_on_restart();
            self.add_without_subject(LogMessage::Starting, time_ms);
        } else if starts_with("listening on addr") {
            // Older releases do not say that they are ready.
            self.active.remove(&LogMessage::Starting);
        } else if starts_with("TiKV is ready to serve") {
            // In an excerpt, this line may be the only sign of the restart.
            if !self.is_tikv_starting {
                self.remember_retry_loops();
            }
            self.is_tikv_starting = false;
            self.clear_on_restart();
            self.clear_on_successful_start();
        } else if starts_with("Unsafe recovery, demoting failed voters failed") {
            // This error begins like the next message.
            return None;
        } else if starts_with("Unsafe recovery, demoting failed voters") {
            self.add_demotions(line, time_ms);
        } else if starts_with("peers changed") {
            self.offline_repairs.handle_changed_peers(line)?;
        } else if starts_with("Unsafe recovery, exiting joint state") {
            self.demotions.apply_in(region()?);
        } else if line.contains("[<unknown>]") {
            // Older releases of TiFlash name no source file.
            self.handle_tiflash_message(message, time_ms)?;
        } else {
            return None;
        }
        Some(())
    }

    /// Records the stores whose voters a recovery demotes in this line of TiKV.
    fn add_demotions(&mut self, line: &str, time_ms: Option<u64>) {
        let is_any_unreachable = demoted_stores(line).any(|store| self.is_unreachable(store));
        for store in demoted_stores(line) {
            if let Some(region) = number_field(line, "region_id") {
                self.demotions.propose(RegionId(region), store);
            }
            if is_any_unreachable && !self.is_unreachable(store) {
                self.add(LogMessage::ReachableVoterDemoted, store, ANY_STORE, time_ms);
            } else {
                self.add(LogMessage::VoterDemoted, store, ANY_STORE, time_ms);
            }
        }
    }

    /// Follows a recovery in PD's log. Its first stage names the failed stores, which PD has made
    /// Tombstones by then, whatever becomes of the recovery.
    fn handle_recovery_stage(&mut self, message: &str, time_ms: Option<u64>) {
        if message.contains("collect report stage") {
            self.demotions.discard_proposed();
            for store in failed_stores(message) {
                self.add(LogMessage::VoterDemoted, store, ANY_STORE, time_ms);
            }
        } else if message.contains("demotes peers") {
            self.demotions.propose_plan(message);
        }
    }

    /// Whether the last connection to a store, or the last lookup of its address, has failed.
    fn is_unreachable(&self, store: StoreId) -> bool {
        let is_active = |kind: fn(StoreId) -> LogMessage| {
            self.active.get(&kind(ANY_STORE)).is_some_and(|lines| lines.contains_key(&kind(store)))
        };
        is_active(LogMessage::ConnectFailed)
            || LOOKUP_FAILURES.into_iter().any(is_active)
            || self.lookup_hints.contains_key(&store)
    }

    /// Counts a lookup hint about a store, unless hints about too many other stores are kept.
    fn add_lookup_hint(&mut self, store: StoreId, time_ms: Option<u64>) {
        if self.lookup_hints.len() < MAX_SUBJECTS || self.lookup_hints.contains_key(&store) {
            self.lookup_hints.entry(store).or_default().add(time_ms, None);
        } else {
            self.has_overflowed = true;
        }
    }

    /// Records and returns the cause of a store's FATAL line. The detail is the name of a damaged
    /// SST file, or the store's own cluster ID after a mismatch.
    fn add_fatal(&mut self, line: &str, time_ms: Option<u64>) -> LogMessage {
        if line.contains("duplicated store address") {
            return self.add_duplicate_address(line, time_ms);
        }
        let earlier_refusal = self.start_refusal.take();
        let message = match (fatal_cause(line), earlier_refusal) {
            (LogMessage::Panic, Some(refusal)) if line.contains("failed to start") => refusal,
            (cause, _) => cause,
        };
        let words = line.split(|c: char| !c.is_ascii_alphanumeric() && c != '.');
        let detail = if message == LogMessage::DamagedFile {
            words.map(|word| word.trim_end_matches('.')).find(|word| word.ends_with(".sst"))
        } else if message == LogMessage::ClusterIdMismatch {
            // The store's own ID follows the word `local`.
            let next_word = words.skip_while(|word| *word != "local").nth(1);
            next_word.filter(|id| id.parse::<u64>().is_ok())
        } else {
            None
        };
        self.add_with_detail(message, detail, time_ms);
        message
    }

    /// Records or clears the message that a line of PD or TiDB stands for.
    fn handle_pd_or_tidb_message(&mut self, parsed: &LogLine<'_>) -> Option<()> {
        let message = parsed.message_and_fields()?;
        let (line, time_ms) = (&*parsed.text, parsed.time_ms);
        let starts_with = |prefix: &str| message.starts_with(prefix);
        let table_id = || number_field(line, "tableID").or_else(|| number_field(line, "id"));
        let table = || table_id().map(TableId);
        if starts_with("operator timeout") {
            let region = RegionId(number_field(line, "region-id")?);
            self.add(LogMessage::OperatorTimeout, region, ANY_REGION, time_ms);
        } else if starts_with("skip removing tombstone") {
            let (_, rest) = message.split_once("id:")?;
            let store = StoreId(leading_number(rest)?);
            self.add(LogMessage::TombstoneKept, store, ANY_STORE, time_ms);
        } else if starts_with("store may not turn into Tombstone") {
            let (_, rest) = line.split_once("id:")?;
            self.add(LogMessage::StaysOffline, StoreId(leading_number(rest)?), ANY_STORE, time_ms);
        } else if SLOW_EVICTION_BEGINS.into_iter().any(starts_with) {
            let store = StoreId(number_field(line, "store-id")?);
            self.add(LogMessage::EvictedAsSlow, store, ANY_STORE, time_ms);
        } else if SLOW_EVICTION_ENDS.into_iter().any(starts_with) {
            let store = StoreId(number_field(line, "store-id")?);
            self.clear(LogMessage::EvictedAsSlow(ANY_STORE), LogMessage::EvictedAsSlow(store));
        } else if SLOW_NETWORK_BEGINS.into_iter().any(starts_with) {
            let store = StoreId(number_field(line, "store-id")?);
            self.add(LogMessage::SlowNetwork, store, ANY_STORE, time_ms);
        } else if SLOW_NETWORK_ENDS.into_iter().any(starts_with) {
            let store = StoreId(number_field(line, "store-id")?);
            self.clear(LogMessage::SlowNetwork(ANY_STORE), LogMessage::SlowNetwork(store));
        } else if starts_with("tikv reports `DiskFull`") {
            let (_, rest) = line.split_once("store_id:")?;
            let store = StoreId(leading_number(rest)?);
            self.quote = Some(parsed.quote());
            self.add(LogMessage::WriteRefused, store, ANY_STORE, time_ms);
        } else if starts_with("Request failed cause of TiKV disk full") {
            // TiDB logs the previous message only in 5.2. client-go: `prewrite.go`.
            self.quote = Some(parsed.quote());
            for id in parsed.field("store_id")?.split_whitespace() {
                self.add(LogMessage::WriteRefused, StoreId(id.parse().ok()?), ANY_STORE, time_ms);
            }
        } else if line.contains("loadStore from PD failed") {
            let store = unknown_store(line)?;
            self.add(LogMessage::TidbStoreNotFound, store, ANY_STORE, time_ms);
        } else if starts_with("Tiflash replica is not available") {
            self.add(LogMessage::TiflashNotReady, table()?, ANY_TABLE, time_ms);
        } else if starts_with("Tiflash replica is available") {
            self.clear(
                LogMessage::TiflashNotReady(ANY_TABLE),
                LogMessage::TiflashNotReady(table()?),
            );
        } else if starts_with(r#"{\"info\":\"Unsafe recovery enters "#) {
            self.handle_recovery_stage(message, time_ms);
        } else if RECOVERY_ENDS.into_iter().any(starts_with) {
            self.demotions.apply_all();
        } else if starts_with("region is stale") {
            self.add(LogMessage::HidesRecoveredRegion, hiding_region(line)?, ANY_REGION, time_ms);
        } else if log_errors::is_pd_or_tidb_ready(message) {
            self.active.remove(&LogMessage::Fatal);
            self.has_pd_or_tidb_fatal = false;
            self.started_ms = time_ms;
        } else if is_fatal(parsed) || starts_with("Welcome to ") {
            // Look for known errors only in FATAL and start-up lines. Other lines repeat the errors
            // of clients, which the files exported from PD explain better.
            self.add_known_error(parsed)?;
        } else if parsed.error_field().is_some_and(|error| error.starts_with(DISK_FULL_MESSAGE)) {
            // Unlike a timeout, this error of a client never occurs in a healthy cluster.
            self.add_known_error(parsed)?;
        } else {
            return None;
        }
        Some(())
    }

    /// Counts a line with the message `variant(subject)`, unless its kind has too many subjects.
    /// `placeholder` is the subject that stands for the whole kind, such as `ANY_STORE`.
    fn add<T>(
        &mut self,
        variant: impl Fn(T) -> LogMessage,
        subject: T,
        placeholder: T,
        time_ms: Option<u64>,
    ) {
        let same_kind = self.active.entry(variant(placeholder)).or_default();
        let message = variant(subject);
        if same_kind.len() < MAX_SUBJECTS || same_kind.contains_key(&message) {
            same_kind.entry(message).or_default().add(time_ms, self.quote.as_deref());
        } else {
            self.has_overflowed = true;
        }
    }

    /// Records that PD refused a store's address as a duplicate. The refusal names the store that
    /// holds the address, unless the line was cut before that.
    fn add_duplicate_address(&mut self, line: &str, time_ms: Option<u64>) -> LogMessage {
        let holder = line.split_once("already registered by id:");
        match holder.and_then(|(_, rest)| leading_number(rest)) {
            Some(holder) => {
                self.add(LogMessage::AddressHeld, StoreId(holder), ANY_STORE, time_ms);
                LogMessage::AddressHeld(StoreId(holder))
            }
            None => {
                self.add_without_subject(LogMessage::DuplicateAddress, time_ms);
                LogMessage::DuplicateAddress
            }
        }
    }

    /// Counts a failed connection to a store. One failure is logged for each connection, and by
    /// some releases twice. Retries are 5 s apart, so lines within a second count once.
    fn add_failed_connection(&mut self, store: StoreId, time_ms: Option<u64>) {
        let failures = self.active.get(&LogMessage::ConnectFailed(ANY_STORE));
        let last_ms =
            failures.and_then(|lines| lines.get(&LogMessage::ConnectFailed(store))?.last_ms);
        let is_repeat =
            last_ms.zip(time_ms).is_some_and(|(last, now)| now.abs_diff(last) < SAME_FAILURE_MS);
        if !is_repeat {
            self.add(LogMessage::ConnectFailed, store, ANY_STORE, time_ms);
        }
    }

    fn add_without_subject(&mut self, message: LogMessage, time_ms: Option<u64>) {
        self.add(|()| message, (), (), time_ms);
    }

    /// Counts a line with a message that has no subject, and keeps its `detail`, such as a file
    /// name or an address, up to `MAX_DETAILS`.
    fn add_with_detail(&mut self, message: LogMessage, detail: Option<&str>, time_ms: Option<u64>) {
        let lines = self.active.entry(message).or_default().entry(message).or_default();
        lines.add(time_ms, self.quote.as_deref());
        if lines.details.len() < MAX_DETAILS {
            lines.details.extend(detail.map(to_printable));
        }
    }

    fn clear(&mut self, kind: LogMessage, message: LogMessage) {
        self.restarts.forget(message);
        if let Some(seen) = self.active.get_mut(&kind) {
            seen.remove(&message);
        }
    }

    /// Records the address lookups and PD connections that were still failing at a restart.
    fn remember_retry_loops(&mut self) {
        let lookups = LOOKUP_FAILURES.map(|kind| kind(ANY_STORE));
        let kinds = lookups.iter().chain([&LogMessage::PdConnectFailed]);
        let active = kinds.filter_map(|kind| self.active.get(kind)).flat_map(BTreeMap::keys);
        let hinted = self.lookup_hints.keys().copied().map(LogMessage::StoreNotFound);
        self.restarts.add_interrupted(active.copied().chain(hinted));
    }

    /// Clears the messages that a restart ends. A new process has no connections and no cached
    /// addresses. It registers with PD, and assumes a free disk without logging that.
    fn clear_on_restart(&mut self) {
        self.lookup_hints.clear();
        self.start_refusal = None;
        self.active.remove(&LogMessage::DiskFull);
        self.active.remove(&LogMessage::PdConnectFailed);
        let others: [fn(_) -> _; 2] = [LogMessage::ConnectFailed, LogMessage::HeartbeatRefused];
        for kind in LOOKUP_FAILURES.into_iter().chain(others) {
            self.active.remove(&kind(ANY_STORE));
        }
    }

    fn clear_on_successful_start(&mut self) {
        self.active.retain(|kind, _| !FAILED_STARTS.contains(kind));
        if !self.has_pd_or_tidb_fatal {
            self.active.remove(&LogMessage::Fatal);
        }
        self.last_error = None;
        self.started_ms = self.end_ms;
    }

    /// Takes the messages of tools from the scanners that have read the files. This scanner has
    /// seen only their copies, which lack most of the output of tools.
    pub(crate) fn adopt_tool_messages<'a>(&mut self, from: impl Iterator<Item = &'a LogScanner>) {
        self.offline_repairs = OfflineRepairs::default();
        self.tool_messages = from.flat_map(LogScanner::all_tool_messages).collect();
    }

    fn all_tool_messages(&self) -> Vec<LogMessage> {
        [self.offline_repairs.messages(), self.tool_messages.clone()].concat()
    }

    pub(crate) fn is_log(&self) -> bool {
        self.has_database_line || self.has_other_log_line
    }

    pub(crate) fn last_error(&self, file: &str) -> Option<LastError> {
        let (engine, quote) = self.last_error.clone()?;
        // TiFlash's proxy is a TiKV, so only the name of its log tells them apart.
        let engine = if file.contains("tiflash_tikv") { Engine::TiFlash } else { engine };
        Some(LastError { file: file.to_owned(), engine, quote })
    }

    /// The messages that are active at the end of the file. A store with only lookup hints counts
    /// as not found.
    pub(crate) fn finish(mut self, file: &str) -> Vec<LogMatch> {
        for message in self.all_tool_messages() {
            self.add_without_quote(message, None);
        }
        let mut active: BTreeMap<LogMessage, MatchingLines> =
            self.active.into_values().flatten().collect();
        active.extend(self.failed_heartbeats.into_messages());
        let logged: BTreeSet<LogMessage> = active.keys().copied().collect();
        for (store, lines) in self.lookup_hints {
            if !LOOKUP_FAILURES.iter().any(|kind| logged.contains(&kind(store))) {
                active.insert(LogMessage::StoreNotFound(store), lines);
            }
        }

        let mut matches = self.unexplained.finish(file, self.end_ms);
        for (message, lines) in active {
            let mut log_match = lines.into_match(separate_store_zero(message), file, self.end_ms);
            if let Some(store) = log_match.demoted_store() {
                log_match.details = self.demotions.regions_without(store);
            }
            self.restarts.mark_survivor(&mut log_match);
            matches.push(log_match);
        }
        matches
    }
}
