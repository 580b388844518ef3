//! Finds the failed heartbeats in a store's log, and the store that they belong to. They are the
//! only sign that a Tombstone still runs: PD refuses its heartbeats, and does not record them.
//! TiKV: `worker/pd.rs:handle_store_heartbeat`.

use std::collections::BTreeMap;

use cluster_snapshot::UNNAMED_STORE;
use sim::StoreId;
use sim::health::log::QUIET_MS;

use super::log::MAX_SUBJECTS;
use super::log_counts::MatchingLines;
use super::log_details::number_field;
use super::log_errors::is_fatal;
use super::log_line::LogLine;
use crate::LogMessage;

/// The messages whose field `store_id` is the writer's own ID. In most, it is another store's.
const MESSAGES_WITH_OWN_ID: [&str; 4] =
    ["start store", "broadcasting unreachable", "replicate peer", "insert new region"];

/// The messages that show that the process which wrote the earlier lines ends, or has ended.
const PROCESS_END_MESSAGES: [&str; 3] =
    ["receive signal 15", "receive signal 2,", "Welcome to TiKV"];

/// The failed heartbeats of the processes that still run at the current line of one log.
#[derive(Default)]
pub(crate) struct FailedHeartbeats {
    writer: Option<StoreId>,
    last_ms: Option<u64>,
    lines: BTreeMap<StoreId, MatchingLines>,
}

impl FailedHeartbeats {
    /// Reads a line of TiKV, which begins with this `message`.
    pub(crate) fn handle_line(&mut self, message: &str, line: &LogLine<'_>) {
        // Where the logs of several stores were joined, the time jumps back.
        if line.time_ms.zip(self.last_ms).is_some_and(|(time, last)| time + QUIET_MS < last) {
            self.writer = None;
        }
        self.last_ms = line.time_ms.or(self.last_ms);

        let starts_with = |prefix: &str| message.starts_with(prefix);
        if starts_with("store heartbeat failed") {
            self.add(line);
        } else if PROCESS_END_MESSAGES.into_iter().any(starts_with) || is_fatal(line) {
            self.lines.remove(&self.writer.take().unwrap_or(UNNAMED_STORE));
        } else if MESSAGES_WITH_OWN_ID.into_iter().any(starts_with)
            && let Some(id) = number_field(&line.text, "store_id")
        {
            self.name_writer(StoreId(id));
        }
    }

    fn add(&mut self, line: &LogLine<'_>) {
        // Without the store's ID, only a refusal as a Tombstone narrows down whose log this is.
        let identifies_writer = self.writer.is_some() || line.text.contains("store is tombstone");
        if identifies_writer && self.lines.len() < MAX_SUBJECTS {
            let store = self.writer.unwrap_or(UNNAMED_STORE);
            self.lines.entry(store).or_default().add(line.time_ms, None);
        }
    }

    /// Notes who writes the log. The failures that had no name so far are that store's.
    fn name_writer(&mut self, store: StoreId) {
        if self.writer.replace(store).is_none()
            && let Some(lines) = self.lines.remove(&UNNAMED_STORE)
        {
            self.lines.insert(store, lines);
        }
    }

    pub(crate) fn into_messages(self) -> impl Iterator<Item = (LogMessage, MatchingLines)> {
        self.lines.into_iter().map(|(store, lines)| (LogMessage::HeartbeatFailed(store), lines))
    }
}
