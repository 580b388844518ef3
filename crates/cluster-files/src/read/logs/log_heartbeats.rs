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
use super::log_errors::{is_stop_signal, starting_program};
use crate::LogMessage;
use crate::read::syntax::crash::is_fatal;
use crate::read::syntax::log_line::LogLine;

/// The messages whose field `store_id` is the writer's own ID. In most, it is another store's.
const MESSAGES_WITH_OWN_ID: [&str; 4] =
    ["start store", "broadcasting unreachable", "replicate peer", "insert new region"];

pub(crate) const FAILED_HEARTBEAT: &str = "store heartbeat failed";

/// The failed heartbeats of the processes that still run at the current line of one log.
#[derive(Default)]
pub(crate) struct FailedHeartbeats {
    writer: Option<StoreId>,
    last_ms: Option<u64>,
    lines: BTreeMap<StoreId, MatchingLines>,
    /// Whether PD has refused the writer's last heartbeat as that of a Tombstone.
    is_tombstone: bool,
    /// The store and the line of a Tombstone's stop, unless there is a later sign of life.
    stop: Option<(StoreId, MatchingLines)>,
}

impl FailedHeartbeats {
    /// Reads a line of TiKV or of TiFlash's proxy, which begins with this `message`. Returns
    /// whether it is about a heartbeat, the start or end of the process, or the writer's ID.
    pub(crate) fn handle_line(&mut self, message: &str, line: &LogLine<'_>) -> bool {
        // Where the logs of several stores were joined, the time jumps back.
        if line.time_ms.zip(self.last_ms).is_some_and(|(time, last)| time + QUIET_MS < last) {
            self.writer = None;
            self.is_tombstone = false;
        }
        self.last_ms = line.time_ms.or(self.last_ms);

        let starts_with = |prefix: &str| message.starts_with(prefix);
        if starts_with(FAILED_HEARTBEAT) {
            self.add(line);
        } else if is_stop_signal(message) {
            if self.is_tombstone {
                let mut lines = MatchingLines::default();
                lines.add(line.time_ms, None);
                self.stop = Some((self.writer.unwrap_or(UNNAMED_STORE), lines));
            }
            self.end_process();
        } else if starting_program(message).is_some() {
            self.stop = None;
            self.end_process();
        } else if is_fatal(line) {
            self.end_process();
        } else if MESSAGES_WITH_OWN_ID.into_iter().any(starts_with)
            && let Some(id) = number_field(&line.text, "store_id")
        {
            self.name_writer(StoreId(id));
        } else {
            return false;
        }
        true
    }

    fn end_process(&mut self) {
        self.lines.remove(&self.writer.take().unwrap_or(UNNAMED_STORE));
        self.is_tombstone = false;
    }

    fn add(&mut self, line: &LogLine<'_>) {
        self.stop = None;
        self.is_tombstone = line.text.contains("store is tombstone");
        // Without the store's ID, only a refusal as a Tombstone narrows down whose log this is.
        let identifies_writer = self.writer.is_some() || self.is_tombstone;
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
        let failures = self.lines.into_iter();
        let stop = self.stop.map(|(store, lines)| (LogMessage::TombstoneStopped(store), lines));
        failures.map(|(store, lines)| (LogMessage::HeartbeatFailed(store), lines)).chain(stop)
    }
}
