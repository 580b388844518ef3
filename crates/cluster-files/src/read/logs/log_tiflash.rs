//! Recognises the messages of TiFlash, whose words and levels differ between its releases.

use super::log_details::leading_number;
use super::log_line::{LogLevel, LogLine};

/// A learner that lacks this many entries is catching up. Under writes, each lacks a few.
const FAR_BEHIND_ENTRIES: u64 = 1_000;

/// The functions that log any exception under their own name, and then end the process. Up to
/// 7.5.0, the level is ERROR, and FATAL only in later patches. TiFlash: `ProxyFFI.cpp`.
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

/// Whether a line is an ERROR after which TiFlash exits.
pub(crate) fn ends_tiflash(line: &LogLine<'_>) -> bool {
    if line.level != Some(LogLevel::Error) {
        return false;
    }
    let Some(message) = line.message_and_fields() else { return false };
    // The name of the logger is a field, or in older releases precedes the message. It must not be
    // taken from a stack trace, which also names the callers of a harmless error.
    let before_exception = message.split_once("Code: ").map(|(before, _)| before);
    let logger = line.field("source").or(before_exception).unwrap_or("");
    let mut functions = logger.split("DB::").skip(1).filter_map(|rest| rest.split_once('('));
    if functions.any(|(name, _)| EXITING_FUNCTIONS.contains(&name)) || logger == "Server::main" {
        return true;
    }

    // Where `Server::main` does not catch the exception of a failed start, Poco logs it. Other
    // errors of that logger begin with words of their own.
    let is_of_poco = logger == "Application" || message.starts_with("Application:");
    let first_words = without_logger_name(message).split_once(": ");
    is_of_poco && first_words.is_some_and(|(words, _)| words.ends_with("Exception"))
}

/// A message of TiFlash's main thread without the name that older releases put before it.
pub(crate) fn without_logger_name(message: &str) -> &str {
    let name = message.strip_prefix("Application").unwrap_or(message);
    name.strip_prefix(':').map_or(message, str::trim_start)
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
