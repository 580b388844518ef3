//! Follows the processes of one node through its log, to tell which messages have survived a
//! restart. Fatal errors are compared by their text, so their wording need not be known.

use std::collections::BTreeSet;

use sim::ids::{MINUTE, SECOND};
use sim::store::Engine;
use sim::tiup::TiupRole;

use super::log::MAX_SUBJECTS;
use crate::read::syntax::log_line::LogLine;
use crate::{LogMatch, LogMessage};

/// Fatal lines within this time belong to one crash. systemd waits 15 s before the next start.
const SAME_CRASH_MS: u64 = 10 * SECOND;

/// If a process has served for longer than this, its start has worked.
const BRIEF_RUN_MS: u64 = 10 * MINUTE;

/// The words that follow `Welcome to ` in the first line of each program.
const PROGRAM_NAMES: [(&str, TiupRole); 5] = [
    ("Placement Driver", TiupRole::Pd),
    ("RaftStore Proxy", TiupRole::Tiflash),
    ("TiDB", TiupRole::Tidb),
    ("TiFlash", TiupRole::Tiflash),
    ("TiKV", TiupRole::Tikv),
];

#[derive(Default)]
pub(crate) struct RestartHistory {
    role: Option<TiupRole>,
    last_crash: Option<Crash>,
    /// The error of each crash since the last start that has worked.
    errors: BTreeSet<String>,
    has_started_since_crash: bool,
    /// The messages that were active when an earlier process ended, and that nothing has cleared.
    before_restart: BTreeSet<LogMessage>,
}

struct Crash {
    message: LogMessage,
    time_ms: Option<u64>,
    repeats_previous: bool,
}

impl RestartHistory {
    /// Records the start of a process. `program` is the text after `Welcome to `.
    pub(crate) fn add_start(&mut self, program: &str) {
        self.has_started_since_crash = true;
        let named = PROGRAM_NAMES.iter().find(|(name, _)| program.starts_with(name));
        self.role = named.map(|(_, role)| *role).or(self.role);
    }

    /// Notes a fatal line. `serving_ms` is the time of the last successful start.
    pub(crate) fn add_fatal(
        &mut self,
        line: &LogLine<'_>,
        message: LogMessage,
        engine: Option<Engine>,
        serving_ms: Option<u64>,
    ) {
        self.role = self.role.or(engine.map(TiupRole::from_engine));
        if self.continues_last_crash(line) {
            return;
        }

        // An excerpt may lack the starts. The process may have served since the last crash.
        let last_crash_ms = self.last_crash.as_ref().and_then(|last| last.time_ms);
        let since_ms =
            if self.has_started_since_crash { serving_ms } else { serving_ms.max(last_crash_ms) };
        let uptime_ms = line.time_ms.zip(since_ms).map(|(end, start)| end.abs_diff(start));
        if uptime_ms > Some(BRIEF_RUN_MS) || self.errors.len() >= MAX_SUBJECTS {
            self.errors.clear();
        }

        let repeats_previous = !self.errors.insert(error_words(line));
        self.last_crash = Some(Crash { message, time_ms: line.time_ms, repeats_previous });
        self.has_started_since_crash = false;
    }

    /// Whether a fatal line is from the same process as the one before it.
    pub(crate) fn continues_last_crash(&self, line: &LogLine<'_>) -> bool {
        let Some(last) = &self.last_crash else { return false };
        if self.has_started_since_crash {
            return false;
        }
        match (last.time_ms, line.time_ms) {
            (Some(last_ms), Some(time_ms)) => time_ms.abs_diff(last_ms) < SAME_CRASH_MS,
            // Go prints a logged panic once more, and indents a panic within a panic.
            (Some(_), None) => true,
            (None, _) => line.text.starts_with('\t'),
        }
    }

    /// Records the messages that were active at a restart, to recognize those that return.
    pub(crate) fn add_interrupted(&mut self, messages: impl Iterator<Item = LogMessage>) {
        let room = MAX_SUBJECTS.saturating_sub(self.before_restart.len());
        self.before_restart.extend(messages.take(room));
    }

    /// Notes that the cause of a message has ended. If the message returns, that is a new fault.
    pub(crate) fn forget(&mut self, message: LogMessage) {
        self.before_restart.remove(&message);
    }

    /// Marks a message at the end of the log, if it has survived a restart, and names the role of
    /// the node that cannot start.
    pub(crate) fn mark_survivor(&self, log_match: &mut LogMatch) {
        let is_repeated =
            |crash: &Crash| crash.repeats_previous && crash.message == log_match.message;
        if self.last_crash.as_ref().is_some_and(is_repeated)
            || self.before_restart.contains(&log_match.message)
        {
            log_match.has_survived_restart = true;
            log_match.role = self.role_of_writer(&log_match.file);
        }

        // PD refuses the next start for the same reason, so one failure already counts for a role.
        if log_match.message == LogMessage::RefusedWithoutRules {
            log_match.role = Some(TiupRole::Tiflash);
        } else if log_match.message == LogMessage::Fatal && !log_match.details.is_empty() {
            // The detail is a damaged file of PD, which the next start reads again.
            log_match.role = Some(TiupRole::Pd);
        } else if let LogMessage::RefusedForLabels | LogMessage::RefusedForRelease =
            log_match.message
        {
            log_match.role = self.role_of_writer(&log_match.file).or(Some(TiupRole::Tikv));
        }
    }

    /// The node's role. Standard error does not show it, and TiFlash's proxy logs like a TiKV, so
    /// the name of the file counts too.
    fn role_of_writer(&self, path: &str) -> Option<TiupRole> {
        let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
        let named = TiupRole::ALL.into_iter().find(|role| name.starts_with(role.name()));
        if named == Some(TiupRole::Tiflash) { named } else { self.role.or(named) }
    }
}

/// The message and the error of a fatal line, without the words that have digits: IDs and keys.
fn error_words(line: &LogLine<'_>) -> String {
    const MAX_CHARS: usize = 200;
    let rest = line.message_and_fields().unwrap_or(&line.text);
    let message_end = rest.find("] [").or_else(|| rest.find("\",\"")).unwrap_or(rest.len());
    let texts = [&rest[..message_end], line.error_field().unwrap_or("")];
    let words = texts.into_iter().flat_map(|text| text.split(|c: char| !c.is_alphanumeric()));
    words
        .filter(|word| !word.contains(char::is_numeric))
        .flat_map(str::chars)
        .take(MAX_CHARS)
        .collect()
}
