//! Scans logs, in the unified log format or as JSON, and the errors of tools for known messages.
//!
//! A message is *active* until a later line shows that its cause has ended. Its *subject* is the
//! store, Region or table that it is about, and its *kind* is the same message with a placeholder
//! such as `ANY_STORE` as the subject. A *lookup hint* is a line that accompanies a failed lookup
//! of a store's address. Handlers that return `Option<()>` stop with `None` at a line that lacks an
//! expected part.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::{DateTime, date};
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use super::line::split_pod_prefix;
use super::log_errors::{self, is_crash_trace, is_fatal};
use super::{ContentKind, to_printable};
use crate::errors::{KnownError, separate_store_zero};
use crate::topology::url_address;
use crate::{LastError, LogMatch, LogMessage};

// The subjects in a message's kind. No real store, Region or table has the ID 0.
const ANY_STORE: StoreId = StoreId(0);
const ANY_REGION: RegionId = RegionId(0);
const ANY_TABLE: TableId = TableId(0);

/// How many stores, Regions or tables are kept for each kind of message in one file.
const MAX_SUBJECTS: usize = 1_000;

/// How many details are kept for one message.
const MAX_DETAILS: usize = 10;

/// A TiFlash learner that lacks this many entries is catching up. Under writes, each lacks a few.
const FAR_BEHIND_ENTRIES: u64 = 1_000;

/// Failed connections to one store within this time count as one failure.
const SAME_FAILURE_MS: u64 = 1_000;

/// The messages that are active at the current line of one log.
#[derive(Default)]
pub(super) struct LogScanner {
    /// Whether a line in one of the two formats was read.
    pub(super) is_read: bool,
    /// Whether a message was left out, because its kind had [`MAX_SUBJECTS`] subjects already.
    pub(super) has_overflowed: bool,
    /// Grouped by kind, so that a flood of one kind cannot push out another.
    active: BTreeMap<LogMessage, BTreeMap<LogMessage, MatchingLines>>,
    /// "resolve store not found", and the failed requests of PD's client. They accompany the line
    /// about a failed address lookup, so they count only if that line is not logged.
    lookup_hints: BTreeMap<StoreId, MatchingLines>,
    /// PD's reason for refusing the store's start. Old releases of TiKV log it before the FATAL
    /// line, and leave it out there.
    start_refusal: Option<LogMessage>,
    /// The time of the last line that had one.
    end_ms: Option<u64>,
    /// The current line, if the messages that it adds are to quote it.
    quote: Option<String>,
    /// The last error of a store since its last successful start.
    last_error: Option<(Engine, String)>,
    /// Whether an active `Fatal` is of PD or TiDB, so that the start of a store does not clear it.
    has_pd_or_tidb_fatal: bool,
}

/// A summary of the lines with one message.
#[derive(Default)]
struct MatchingLines {
    count: u64,
    last_ms: Option<u64>,
    details: BTreeSet<String>,
    quote: Option<String>,
}

impl MatchingLines {
    fn add(&mut self, time_ms: Option<u64>, quote: Option<&String>) {
        if let Some(quote) = quote {
            self.quote = Some(quote.clone());
        }
        self.count += 1;
        self.last_ms = time_ms.or(self.last_ms);
    }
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

impl LogScanner {
    /// Handles a log line of TiKV, PD or TiDB. Returns whether it is in a known log format.
    pub(super) fn handle_line(&mut self, kind: ContentKind, line: &str) -> bool {
        let has_fault = self.handle_general_faults(kind, line);
        let Some(message) = message_text(line) else {
            self.is_read |= has_fault;
            return has_fault;
        };
        let time_ms = parse_time_ms(line);
        self.is_read = true;
        self.advance_time(time_ms);
        if kind == ContentKind::TikvLog {
            self.handle_tikv_message(message, line, time_ms);
        } else {
            self.handle_pd_or_tidb_message(message, line, time_ms);
        }
        true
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
    fn handle_general_faults(&mut self, kind: ContentKind, line: &str) -> bool {
        let is_fatal = is_fatal(line);
        let has_no_space = log_errors::reports_no_space(line);
        self.quote = (is_fatal || has_no_space).then(|| log_errors::quote(line));

        let engine = writing_engine(kind, line);
        if let Some(engine) = engine
            && (is_fatal || log_errors::is_error(line))
            && message_text(line).is_some()
        {
            self.last_error = Some((engine, log_errors::quote(line)));
        }
        if has_no_space {
            // A line without a time must not seem as old as the previous one.
            if let Some(lines) = self.no_space_lines() {
                lines.last_ms = None;
            }
            self.add_without_subject(LogMessage::NoSpaceLeft, parse_time_ms(line));
        }
        if is_fatal && engine.is_some() {
            self.active.remove(&LogMessage::Starting);
            self.add_fatal(line, parse_time_ms(line));
        } else if is_fatal {
            self.has_pd_or_tidb_fatal |= !log_errors::may_be_of_store(line);
            self.add_without_subject(LogMessage::Fatal, parse_time_ms(line));
        }
        is_fatal || has_no_space
    }

    /// Handles a line of TiFlash's own log, or a line outside any log, which may be a tool's error.
    /// Returns whether the line was recognised.
    pub(super) fn handle_other_line(&mut self, kind: ContentKind, line: &str, file: &str) -> bool {
        self.quote = None;
        // A program's standard error has no log format.
        let is_in_log = kind == ContentKind::Log || self.end_ms.is_some() || file.ends_with(".log");
        let has_fault = is_in_log && self.handle_general_faults(kind, line);
        if has_fault || is_crash_trace(line) {
            let time_ms = parse_time_ms(line);
            self.advance_time(time_ms);
            self.handle_crash_trace(line, time_ms);
            return true;
        }
        // Outside a log, only the known errors of tools are of interest.
        if kind != ContentKind::Log {
            let Some(error) = KnownError::find_in_line(line) else { return false };
            self.add_without_subject(error.message(), None);
            return true;
        }

        let Some(message) = message_text(line) else { return false };
        let time_ms = parse_time_ms(line);
        self.advance_time(time_ms);
        self.handle_tiflash_message(message, time_ms).is_some()
    }

    /// Counts a line of a stack trace as a crash. A fatal line says more, so it stays the quote.
    fn handle_crash_trace(&mut self, line: &str, time_ms: Option<u64>) {
        if !is_crash_trace(line) || is_fatal(line) {
            return;
        }
        if !self.active.contains_key(&LogMessage::Panic) {
            self.quote = Some(log_errors::quote(line));
        }
        self.add_without_subject(LogMessage::Panic, time_ms);
    }

    /// Records that a TiFlash learner is behind if a read waits for many entries, or times out.
    /// A completed start clears an earlier crash. Returns `None` for any other message.
    /// TiFlash: `Region::waitIndex`, `Server::main`.
    fn handle_tiflash_message(&mut self, message: &str, time_ms: Option<u64>) -> Option<()> {
        if message.contains("tart to wait for terminal signal") {
            self.clear_on_successful_start();
            return Some(());
        }
        let (before, after) = message.split_once("wait learner index")?;
        let is_behind = if before.ends_with("need to ") {
            // The message gives the applied index before these words, and the awaited one after.
            let (_, applied) = before.rsplit_once("index")?;
            let applied = leading_number(applied.trim_start_matches([' ', '=']))?;
            let awaited = leading_number(after.trim_start_matches([':', ' ']))?;
            awaited.saturating_sub(applied) >= FAR_BEHIND_ENTRIES
        } else {
            after.contains(" timeout")
        };
        if is_behind {
            self.add_without_subject(LogMessage::TiflashBehind, time_ms);
        }
        Some(())
    }

    /// Records or clears the message that a line of TiKV stands for. `message` is the part of
    /// `line` from the message text on.
    fn handle_tikv_message(
        &mut self,
        message: &str,
        line: &str,
        time_ms: Option<u64>,
    ) -> Option<()> {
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
        } else if starts_with("request failed") && line.contains("duplicated store address") {
            self.add_duplicate_address(line, time_ms);
        } else if starts_with("request failed")
            && let Some(refusal) = start_refusal(line)
        {
            self.start_refusal = Some(refusal);
        } else if starts_with("store heartbeat failed") && line.contains(" not found") {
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
                self.quote = Some(log_errors::quote(line));
                self.add_without_subject(LogMessage::DiskFull, time_ms);
            }
        } else if starts_with("validate PD endpoints failed") {
            self.add_without_subject(LogMessage::PdUnreachable, time_ms);
        } else if starts_with("failed to connect to PD member") {
            let address = pd_member_address(line)?;
            self.add_with_detail(LogMessage::PdConnectFailed, Some(address), time_ms);
        } else if starts_with("connected to PD leader") {
            self.active.remove(&LogMessage::PdConnectFailed);
        } else if starts_with("Welcome to TiKV") {
            self.clear_on_restart();
            self.add_without_subject(LogMessage::Starting, time_ms);
        } else if starts_with("listening on addr") {
            // Older releases do not say that they are ready.
            self.active.remove(&LogMessage::Starting);
        } else if starts_with("TiKV is ready to serve") {
            self.clear_on_restart();
            self.clear_on_successful_start();
        } else if is_crash_trace(line) {
            self.handle_crash_trace(line, time_ms);
        } else if line.contains("[<unknown>]") {
            // Older releases of TiFlash name no source file.
            self.handle_tiflash_message(message, time_ms);
        }
        Some(())
    }

    /// Counts a lookup hint about a store, unless hints about too many other stores are kept.
    fn add_lookup_hint(&mut self, store: StoreId, time_ms: Option<u64>) {
        if self.lookup_hints.len() < MAX_SUBJECTS || self.lookup_hints.contains_key(&store) {
            self.lookup_hints.entry(store).or_default().add(time_ms, None);
        } else {
            self.has_overflowed = true;
        }
    }

    /// Records the cause of a store's FATAL line. The detail is the name of a damaged SST file, or
    /// the store's own cluster ID after a mismatch.
    fn add_fatal(&mut self, line: &str, time_ms: Option<u64>) {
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
    }

    /// Records or clears the message that a line of PD or TiDB stands for. `message` is the part
    /// of `line` from the message text on.
    fn handle_pd_or_tidb_message(
        &mut self,
        message: &str,
        line: &str,
        time_ms: Option<u64>,
    ) -> Option<()> {
        let starts_with = |prefix: &str| message.starts_with(prefix);
        let table = || number_field(line, "tableID").map(TableId);
        if starts_with("operator timeout") {
            let region = RegionId(number_field(line, "region-id")?);
            self.add(LogMessage::OperatorTimeout, region, ANY_REGION, time_ms);
        } else if starts_with("skip removing tombstone") {
            let (_, rest) = message.split_once("id:")?;
            let store = StoreId(leading_number(rest)?);
            self.add(LogMessage::TombstoneKept, store, ANY_STORE, time_ms);
        } else if starts_with("tikv reports `DiskFull`") {
            let (_, rest) = line.split_once("store_id:")?;
            let store = StoreId(leading_number(rest)?);
            self.quote = Some(log_errors::quote(line));
            self.add(LogMessage::WriteRefused, store, ANY_STORE, time_ms);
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
        } else if log_errors::is_pd_or_tidb_ready(message) {
            self.active.remove(&LogMessage::Fatal);
            self.has_pd_or_tidb_fatal = false;
        } else if is_fatal(line) || starts_with("Welcome to ") {
            // Look for known errors only in FATAL and start-up lines. Other lines repeat the errors
            // of clients, which the files exported from PD explain better.
            self.quote = None;
            self.add_without_subject(KnownError::find_in_line(line)?.message(), time_ms);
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
            same_kind.entry(message).or_default().add(time_ms, self.quote.as_ref());
        } else {
            self.has_overflowed = true;
        }
    }

    /// Records that PD refused a store's address as a duplicate. The refusal names the store that
    /// holds the address, unless the line was cut before that.
    fn add_duplicate_address(&mut self, line: &str, time_ms: Option<u64>) {
        let holder = line.split_once("already registered by id:");
        match holder.and_then(|(_, rest)| leading_number(rest)) {
            Some(holder) => self.add(LogMessage::AddressHeld, StoreId(holder), ANY_STORE, time_ms),
            None => self.add_without_subject(LogMessage::DuplicateAddress, time_ms),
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

    pub(super) fn add_without_subject(&mut self, message: LogMessage, time_ms: Option<u64>) {
        self.add(|()| message, (), (), time_ms);
    }

    /// Counts a line with a message that has no subject, and keeps its `detail`, such as a file
    /// name or an address, up to `MAX_DETAILS`.
    fn add_with_detail(&mut self, message: LogMessage, detail: Option<&str>, time_ms: Option<u64>) {
        let lines = self.active.entry(message).or_default().entry(message).or_default();
        lines.add(time_ms, self.quote.as_ref());
        if lines.details.len() < MAX_DETAILS {
            lines.details.extend(detail.map(to_printable));
        }
    }

    fn clear(&mut self, kind: LogMessage, message: LogMessage) {
        if let Some(seen) = self.active.get_mut(&kind) {
            seen.remove(&message);
        }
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
    }

    pub(super) fn is_log(&self) -> bool {
        self.is_read || self.last_error.is_some()
    }

    pub(super) fn last_error(&self, file: &str) -> Option<LastError> {
        let (engine, quote) = self.last_error.clone()?;
        // TiFlash's proxy is a TiKV, so only the name of its log tells them apart.
        let engine = if file.contains("tiflash_tikv") { Engine::TiFlash } else { engine };
        Some(LastError { file: file.to_owned(), engine, quote })
    }

    /// The messages that are active at the end of the file. A store with only lookup hints counts
    /// as not found.
    pub(super) fn finish(self, file: &str) -> impl Iterator<Item = LogMatch> {
        let mut active: BTreeMap<LogMessage, MatchingLines> =
            self.active.into_values().flatten().collect();
        let logged: BTreeSet<LogMessage> = active.keys().copied().collect();
        for (store, lines) in self.lookup_hints {
            if !LOOKUP_FAILURES.iter().any(|kind| logged.contains(&kind(store))) {
                active.insert(LogMessage::StoreNotFound(store), lines);
            }
        }

        active.into_iter().map(
            move |(message, MatchingLines { count, last_ms, details, quote })| LogMatch {
                message: separate_store_zero(message),
                file: file.to_owned(),
                count,
                last_ms,
                log_end_ms: self.end_ms,
                details: details.into_iter().collect(),
                quote,
            },
        )
    }
}

/// The message for TiKV's line "resolve store address failed", by the error that the line quotes.
fn lookup_failure(line: &str) -> fn(StoreId) -> LogMessage {
    if line.contains("StoreTombstone(") || line.contains("has been removed") {
        LogMessage::StoreTombstone
    } else if line.contains("invalid store ID") {
        LogMessage::StoreNotFound
    } else {
        LogMessage::ResolveFailed
    }
}

/// The `host:port` in the field `endpoints` of a line, whose quoting depends on the log format.
fn pd_member_address(line: &str) -> Option<&str> {
    let (_, rest) = line.rsplit_once("endpoints")?;
    let rest = rest.trim_start_matches(['=', ':', '"', '\\']);
    let url = rest.split(['"', '\\', ' ']).next()?.trim_end().trim_end_matches(']');
    Some(url_address(url))
}

/// The part of a log line from its message on. Kubernetes puts a backslash before each quote.
fn message_text(line: &str) -> Option<&str> {
    let line = split_pod_prefix(line).map_or(line, |(_, rest)| rest);
    let is_json = line.trim_start().starts_with('{');
    // The second form is a JSON log that Kubernetes has wrapped in JSON again.
    let split_at_message =
        || line.split_once("\"message\":").or_else(|| line.split_once("\\\"message\\\":"));
    let rest = if is_json && let Some((_, rest)) = split_at_message() {
        rest
    } else {
        // `[TIME] [LEVEL] [SOURCE] [MESSAGE]`.
        line.splitn(4, "] [").nth(3)?
    };
    Some(rest.trim_start_matches([' ', '\\', '"']))
}

/// The number in the last field of a log line like `[name=7]`, `"name":7` or `"name":"7"`.
fn number_field(line: &str, name: &str) -> Option<u64> {
    line.rmatch_indices(name).find_map(|(start, _)| {
        // Ignore a match at the end of a longer name.
        if !line[..start].ends_with(['[', '"']) {
            return None;
        }
        let rest = line[start + name.len()..].trim_start_matches(['\\', '"']);
        let value = rest.strip_prefix(['=', ':'])?;
        leading_number(value.trim_start_matches([' ', '\\', '"']))
    })
}

/// The number that a text begins with. `None` if nothing follows it, as it may have been cut.
fn leading_number(text: &str) -> Option<u64> {
    text[..text.find(|c: char| !c.is_ascii_digit())?].parse().ok()
}

/// The engine that has written a log line of this `kind`; `None` for any other program.
fn writing_engine(kind: ContentKind, line: &str) -> Option<Engine> {
    if kind == ContentKind::TikvLog {
        // Older releases of TiFlash name no source file.
        return Some(if line.contains("[<unknown>]") { Engine::TiFlash } else { Engine::TiKv });
    }
    let is_tiflash =
        kind == ContentKind::Log && (line.contains(".cpp:") || line.contains("[thread_id="));
    is_tiflash.then_some(Engine::TiFlash)
}

/// The store of which PD says in this line that it has no record.
fn unknown_store(line: &str) -> Option<StoreId> {
    let (_, rest) = line.split_once("invalid store ID ")?;
    leading_number(rest).map(StoreId)
}

/// PD's reason for refusing a store's labels, release or engine, if the line has one.
/// PD: `cluster.go:checkStoreLabels`, `checkStoreVersion`; `grpc_service.go:PutStore`.
fn start_refusal(line: &str) -> Option<LogMessage> {
    let refusals = [
        ("key matching the label was not found", LogMessage::RefusedForLabels),
        ("label configuration is incorrect", LogMessage::RefusedForLabels),
        ("version should compatible", LogMessage::RefusedForRelease),
        ("placement rules is disabled", LogMessage::RefusedWithoutRules),
    ];
    refusals.into_iter().find(|(words, _)| line.contains(words)).map(|(_, message)| message)
}

/// The cause that a FATAL line of TiKV names. Any unknown cause counts as a panic.
fn fatal_cause(line: &str) -> LogMessage {
    let causes = [
        ("StoreTombstone", LogMessage::RefusedAsTombstone),
        ("cluster ID mismatch", LogMessage::ClusterIdMismatch),
        // RocksDB's status for a file that fails its checks.
        ("Corruption: ", LogMessage::DamagedFile),
    ];
    let cause = causes.into_iter().find(|(words, _)| line.contains(words));
    cause.map(|(_, message)| message).or_else(|| start_refusal(line)).unwrap_or(LogMessage::Panic)
}

/// Parses the first time like `2025/05/06 10:04:41.004 +08:00` in a line to Unix milliseconds.
fn parse_time_ms(line: &str) -> Option<u64> {
    const PATTERN: &[u8] = b"0000/00/00 00:00:00.000 +00:00";
    let fits = |(byte, expected): (&u8, &u8)| match expected {
        b'0' => byte.is_ascii_digit(),
        b'+' => matches!(byte, b'+' | b'-'),
        _ => byte == expected,
    };
    let mut windows = line.as_bytes().windows(PATTERN.len());
    let text = windows.find(|window| window.iter().zip(PATTERN).all(fits))?;

    // The positions below are those in `PATTERN`.
    let digits = |from: usize, to: usize| {
        text[from..to].iter().fold(0_i16, |sum, digit| sum * 10 + i16::from(digit - b'0'))
    };
    let year = digits(0, 4);
    let [month, day, hour, minute, second] =
        [5, 8, 11, 14, 17].map(|start| digits(start, start + 2) as i8);
    let millis = i64::from(digits(20, 23));
    let zone_sign = if text[24] == b'-' { -1 } else { 1 };
    let zone_seconds = zone_sign * i64::from(digits(25, 27) * 60 + digits(28, 30)) * 60;

    let local = DateTime::new(year, month, day, hour, minute, second, 0).ok()?;
    let seconds = local.duration_since(date(1970, 1, 1).into()).as_secs() - zone_seconds;
    (seconds * 1_000 + millis).try_into().ok()
}
