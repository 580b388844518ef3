//! Recognises the messages of TiFlash, whose words and levels differ between its releases.

use super::log_details::leading_number;
use crate::read::syntax::log_line::{LogLevel, LogLine};

/// A learner that lacks this many entries is catching up. Under writes, each lacks a few.
const FAR_BEHIND_ENTRIES: u64 = 1_000;

/// The functions that log any exception under their own name, and then end the process. They use
/// the level ERROR in 7.5.0 and before, and FATAL in the last patches of 6.5, 7.1 and 7.5.
/// TiFlash: `ProxyFFI.cpp`.
const EXITING_FUNCTIONS: [&str; 25] = [
    "ApplyPreHandledSnapshot",
    "AtomicUpdateProxy",
    "CreateWriteBatch",
    "GetWriteBatchSize",
    "HandleAdminRaftCmd",
    "HandleApplySnapshot",
    "HandleClearWriteBatch",
    "HandleConsumeWriteBatch",
    "HandleDestroy",
    "HandleGetLowerBound",
    "HandleIngestSST",
    "HandleMergeWriteBatch",
    "HandlePurgePageStorage",
    "HandleReadPage",
    "HandleSafeTSUpdate",
    "HandleScanPage",
    "HandleWriteRaftCmd",
    "IsPSEmpty",
    "IsWriteBatchEmpty",
    "NeedFlushData",
    "PreHandleSnapshot",
    "ReleasePreHandledSnapshot",
    "TryFlushData",
    "WriteBatchDelPage",
    "WriteBatchPutPage",
];

/// The other errors after which TiFlash ends: a part of the logger's name, and the first words.
const LAST_WORDS: [(&str, &str); 4] = [
    // A signal such as `SIGSEGV`, or an uncaught exception. TiFlash: `BaseDaemon.cpp`.
    ("BaseDaemon", "(from thread "),
    // TiFlash and its proxy disagree. TiFlash: `ProxyFFI.cpp`, `Server::main`.
    ("RawCppPtr", "unknown type "),
    ("PreHandledSnapshot", "unknown type "),
    ("", "Current status of engine-store is NOT Running"),
];

/// How the exceptions begin that a bad file, a bad setting or a lack of memory can cause, unless
/// their name ends in `Exception`. Poco: `Exception.cpp`. The last two are the standard library's.
const START_EXCEPTIONS: [&str; 17] = [
    "Access to file denied",
    "Cannot create file",
    "Cannot open file",
    "Cannot read file",
    "Cannot write file",
    "File access error",
    "File exists",
    "File is read-only",
    "File not found",
    "I/O error",
    "Invalid argument",
    "Not found",
    "Path not found",
    "Syntax error",
    "System exception",
    "filesystem error",
    "std::bad_alloc",
];

/// Whether a line is an ERROR after which TiFlash exits.
pub(crate) fn ends_tiflash(line: &LogLine<'_>) -> bool {
    if line.level != Some(LogLevel::Error) {
        return false;
    }
    let Some(message) = line.message_and_fields() else { return false };
    let (logger, text) = match line.field("source") {
        Some(logger) => (logger, message),
        None => split_logger_name(message),
    };

    // Only the logger's name counts, since the stack trace of a harmless error also names these.
    let mut functions = logger.split("DB::").skip(1).filter_map(|rest| rest.split_once('('));
    functions.any(|(name, _)| EXITING_FUNCTIONS.contains(&name))
        || is_failed_start(logger, text)
        || LAST_WORDS.iter().any(|(name, words)| logger.contains(name) && text.starts_with(words))
}

/// Whether an error is the exception that ends a start. The latest patches log it in
/// `Server::main`. In the others, Poco's `Application::run` does, whose logger also gets errors
/// that TiFlash survives.
fn is_failed_start(logger: &str, text: &str) -> bool {
    let is_exception = text.split_once(": ").is_some_and(|(name, _)| name.ends_with("Exception"))
        || START_EXCEPTIONS.iter().any(|name| text.starts_with(name));
    logger == "Server::main" || (logger == "Application" && is_exception)
}

/// Splits `LOGGER:TEXT`, the form of a message in older releases. Both parts can contain `::`.
fn split_logger_name(message: &str) -> (&str, &str) {
    let without_fields = message.split('"').next().unwrap_or(message);
    let mut colons = without_fields.match_indices(':').map(|(index, _)| index);
    let is_single =
        |index: &usize| !message[..*index].ends_with(':') && !message[index + 1..].starts_with(':');
    match colons.find(is_single) {
        Some(index) => (&message[..index], message[index + 1..].trim_start()),
        None => ("", message),
    }
}

/// A message of TiFlash's main thread without the name that older releases put before it.
pub(crate) fn without_logger_name(message: &str) -> &str {
    match split_logger_name(message) {
        ("Application" | "", text) => text,
        _ => message,
    }
}

/// Whether a read has waited for many entries, or timed out. `None` for a message about anything
/// else. TiFlash: `Region::waitIndex`.
pub(crate) fn is_learner_behind(message: &str) -> Option<bool> {
    let (before, after) = message.split_once("wait learner index")?;
    let after = after.trim_start_matches([':', ' ']);
    let outcome = after.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
    let number_after = |text: &str, name: &str| {
        leading_number(text.rsplit_once(name)?.1.trim_start_matches([' ', '=']))
    };

    let (applied, awaited) = if before.ends_with("need to ") {
        (number_after(before, "index")?, leading_number(after)?)
    } else if outcome.starts_with("done, ") {
        // Newer releases log the indexes only afterwards, along with the `timeout_s` that was set.
        (number_after(after, "prev_index")?, number_after(after, "to_wait")?)
    } else {
        return Some(outcome.starts_with("timeout"));
    };
    Some(awaited.saturating_sub(applied) >= FAR_BEHIND_ENTRIES)
}

/// Whether a line has the error of a query for which a learner did not catch up in time. TiDB logs
/// it, and passes it on to its client. TiFlash: `LearnerRead.cpp`, `addRegionWaitIndexTimeout`.
pub(crate) fn is_read_timeout(line: &LogLine<'_>) -> bool {
    if !line.text.contains(" unavailable") {
        return false;
    }
    // Beside an error field, the line may have a user's statement.
    let error = line.error_field().unwrap_or(&line.text);
    error.split("Region ").skip(1).any(|rest| {
        // Up to 7.2, it is `Region 7 is unavailable`. Without the ID, that is an error of TiDB.
        let after_id = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        after_id.starts_with(" is unavailable")
            || (rest.starts_with("unavailable, region_id=") && rest.contains("index="))
    })
}
