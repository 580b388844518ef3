//! Keeps apart the logs of several nodes in one file, so that the start of one node does not clear
//! the crash of another. A *source* is a file that a header of `tail` names, or a container that
//! `kubectl logs --prefix` names.

use std::collections::BTreeMap;

use super::log::LogScanner;
use super::log_merge::ScannedLog;
use crate::read::syntax::line::split_pod_prefix;

/// A scanner for each source in one file.
#[derive(Default)]
pub(crate) struct LogSources {
    /// Empty until a line names a source.
    current_name: String,
    current: LogScanner,
    others: BTreeMap<String, LogScanner>,
}

impl LogSources {
    /// Switches to the source that the line names, if any.
    pub(crate) fn track_source(&mut self, line: &str) {
        let header = || line.trim().strip_prefix("==> ")?.strip_suffix(" <==");
        let Some(name) = split_pod_prefix(line).map(|(pod, _)| pod).or_else(header) else { return };
        if name == self.current_name {
            return;
        }

        let next = self.others.remove(name).unwrap_or_default();
        let previous = std::mem::replace(&mut self.current, next);
        let previous_name = std::mem::replace(&mut self.current_name, name.to_owned());
        self.others.insert(previous_name, previous);
    }

    pub(crate) fn current(&mut self) -> &mut LogScanner {
        &mut self.current
    }

    pub(crate) fn has_log(&self) -> bool {
        self.scanners().any(LogScanner::is_log)
    }

    pub(crate) fn has_overflowed(&self) -> bool {
        self.scanners().any(|scanner| scanner.has_overflowed)
    }

    fn scanners(&self) -> impl Iterator<Item = &LogScanner> {
        self.others.values().chain([&self.current])
    }

    /// Each source as a log of its own.
    pub(crate) fn finish(self, file: &str) -> impl Iterator<Item = ScannedLog> {
        let sources = self.others.into_iter().chain([(self.current_name, self.current)]);
        sources.map(move |(source, scanner)| ScannedLog::new(file, &source, scanner))
    }
}
