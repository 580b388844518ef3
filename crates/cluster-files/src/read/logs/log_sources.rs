//! Keeps apart the logs of several nodes in one file, so that the start of one node does not clear
//! the crash of another. A *source* is a file that `tail` or `grep` names, a host that
//! `tiup cluster exec` names, or a container that `kubectl logs --prefix` names.

use std::collections::BTreeMap;

use super::log::{LineUse, LogScanner};
use super::log_copy::LogCopy;
use super::log_integrity::LogIntegrity;
use crate::read::ContentKind;
use crate::read::syntax::line::{is_command, split_pod_prefix};
use crate::read::syntax::log_grammar::RowShape;
use crate::read::syntax::log_line::LogLine;
use crate::read::syntax::source::{LOOKAHEAD_BYTES, MAX_LINE_BYTES};

/// The lines of one source.
#[derive(Default)]
pub(crate) struct SourceLog {
    pub(crate) file: String,
    /// The file, followed by the source if the file names one.
    pub(crate) path: String,
    /// It has seen the lines in the order of the file.
    pub(crate) scanner: LogScanner,
    pub(crate) copy: LogCopy,
    pub(crate) integrity: LogIntegrity,
}

/// The log of each source in one file.
#[derive(Default)]
pub(crate) struct LogSources {
    /// Empty until a line names a source.
    current_name: String,
    current: SourceLog,
    others: BTreeMap<String, SourceLog>,
}

impl LogSources {
    /// Switches to the source that the line names, if any.
    pub(crate) fn track_source(&mut self, line: &str) {
        let Some(name) = source_name(line) else { return };
        if name == self.current_name {
            return;
        }

        let next = self.others.remove(name).unwrap_or_default();
        let previous = std::mem::replace(&mut self.current, next);
        let previous_name = std::mem::replace(&mut self.current_name, name.to_owned());
        self.others.insert(previous_name, previous);
    }

    /// Checks the `beginning` of a row that does not look like a line of a log. Returns whether it
    /// is a piece of one, which no other parser should get.
    pub(crate) fn check_other_row(&mut self, beginning: &[u8], number: u64) -> bool {
        if beginning.len() >= LOOKAHEAD_BYTES {
            return false;
        }
        let text = String::from_utf8_lossy(beginning);
        let line = LogLine::parse(&text);
        let shape = RowShape::from_row(&text, &line);
        self.current.integrity.add_row(shape, &line, number);
        !matches!(shape, RowShape::Other | RowShape::Whole)
    }

    /// Handles a line that is neither JSON data nor a table row, and returns whether it was
    /// understood. `copy_bytes` is the memory that the copies of all logs take.
    pub(crate) fn handle_line(
        &mut self,
        kind: ContentKind,
        mut text: &str,
        (file, number): (&str, u64),
        copy_bytes: &mut usize,
    ) -> bool {
        let SourceLog { scanner, copy, integrity, .. } = &mut self.current;
        let mut line = LogLine::parse(text);
        let mut shape = RowShape::from_row(text, &line);
        if shape == RowShape::LacksEnd && text.len() >= MAX_LINE_BYTES {
            // The file has the end, which the reader has skipped.
            shape = RowShape::Whole;
        } else if shape == RowShape::LacksEnd {
            // `store_id=50` may be the beginning of `store_id=502`.
            text = text.trim_end().trim_end_matches(|c: char| c.is_ascii_digit());
            line = LogLine::parse(text);
        }
        if shape == RowShape::Other && kind == ContentKind::Text && is_command(text) {
            integrity.add_command();
        } else {
            integrity.add_row(shape, &line, number);
        }

        if scanner.handle_unordered_line(&line, text) {
            return true;
        }
        let line_use = scanner.scan_line(kind, &line, file);
        if line_use != LineUse::Unknown || line.level.is_some() {
            copy.push(kind, text, line.time_ms, line_use == LineUse::Routine, copy_bytes);
        } else if kind == ContentKind::Text && is_command(text) {
            copy.add_command();
        } else if shape == RowShape::Other && source_name(text).is_none() {
            integrity.add_unknown_row(text, number);
        }
        line_use != LineUse::Unknown
    }

    /// Notes a row that stands for lines that were left out.
    pub(crate) fn add_ellipsis(&mut self, row: &str, number: u64) {
        self.current.integrity.add_ellipsis(row, number);
    }

    pub(crate) fn current(&mut self) -> &mut LogScanner {
        &mut self.current.scanner
    }

    pub(crate) fn has_log(&self) -> bool {
        self.scanners().any(LogScanner::is_log)
    }

    pub(crate) fn has_damage(&self) -> bool {
        self.logs().any(|log| !log.integrity.damage.is_empty())
    }

    pub(crate) fn has_overflowed(&self) -> bool {
        self.scanners().any(|scanner| scanner.has_overflowed)
    }

    fn scanners(&self) -> impl Iterator<Item = &LogScanner> {
        self.logs().map(|log| &log.scanner)
    }

    fn logs(&self) -> impl Iterator<Item = &SourceLog> {
        self.others.values().chain([&self.current])
    }

    /// Each source as a log of its own.
    pub(crate) fn finish(self, file: &str, copy_bytes: &mut usize) -> Vec<SourceLog> {
        let mut logs = Vec::new();
        for (source, mut log) in self.others.into_iter().chain([(self.current_name, self.current)])
        {
            log.file = file.to_owned();
            log.path = if source.is_empty() { file.to_owned() } else { format!("{file}/{source}") };
            log.copy.close(copy_bytes);
            logs.push(log);
        }
        logs
    }
}

fn source_name(line: &str) -> Option<&str> {
    let of_tail = || line.trim().strip_prefix("==> ")?.strip_suffix(" <==");
    let of_tiup = || {
        line.trim().strip_prefix("Outputs of ")?.rsplit_once(" on ").map(|(_command, host)| host)
    };
    let of_grep = || {
        let (path, rest) = line.split_at(line.find(['[', '{', ' '])?);
        // With `-n`, the number of the line follows the file's name.
        let path = path.strip_suffix(':')?;
        let numbered = path.rsplit_once(':').filter(|(_, number)| number.parse::<u64>().is_ok());
        let path = numbered.map_or(path, |(path, _)| path);
        (path.contains(".log") && !rest.starts_with(' ')).then_some(path)
    };
    split_pod_prefix(line).map(|(pod, _)| pod).or_else(of_tail).or_else(of_tiup).or_else(of_grep)
}
