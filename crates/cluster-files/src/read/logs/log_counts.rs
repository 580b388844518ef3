//! Counts the lines of a log that have one message, and keeps their times.

use std::collections::BTreeSet;

use sim::health::log::QUIET_MS;

use crate::{LogMatch, LogMessage};

/// A [`LogMatch`] while its log is being read.
#[derive(Default)]
pub(crate) struct MatchingLines {
    pub(crate) count: u64,
    since_ms: Option<u64>,
    pub(crate) last_ms: Option<u64>,
    pub(crate) details: BTreeSet<String>,
    quote: Option<String>,
}

impl MatchingLines {
    /// Counts a line. One without a time is of unknown age, however old the previous one is.
    pub(crate) fn add(&mut self, time_ms: Option<u64>, quote: Option<&str>) {
        if let Some(quote) = quote {
            self.quote = Some(quote.to_owned());
        }
        let pause_ms = time_ms.zip(self.last_ms).map(|(time, last)| time.abs_diff(last));
        if pause_ms.is_none_or(|pause| pause > QUIET_MS) {
            self.since_ms = time_ms;
        }
        self.count += 1;
        self.last_ms = time_ms;
    }

    pub(crate) fn into_match(
        self,
        message: LogMessage,
        file: &str,
        log_end_ms: Option<u64>,
    ) -> LogMatch {
        LogMatch {
            message,
            file: file.to_owned(),
            count: self.count,
            since_ms: self.since_ms,
            last_ms: self.last_ms,
            log_end_ms,
            details: self.details.into_iter().collect(),
            has_survived_restart: false,
            role: None,
            quote: self.quote,
            frequent_errors: Vec::new(),
        }
    }
}
