//! The logs of TiKV, PD and TiDB: the lines that they print for each simulated event.
//!
//! Start at [`lines()`], which turns an event into [`LogLine`]s. [`all_lines`] adds those of
//! the programs' starts, and [`FoldedLog`] groups repeated lines.
//!
//! Messages, fields and their order are the real ones as far as they are known. Line numbers are
//! those of one release and differ in others. Events that the real program does not log have no
//! lines here either.

mod folded;
mod connections;
mod lines;
mod startup;

use std::fmt::{self, Display};

use sim::{Cluster, Event, Millis, ReleaseBehaviors};

pub use connections::{LOOKUP_ERROR, LOOKUP_WARNING};
pub use folded::{FoldedLog, RepeatedLine};
pub use lines::lines;
pub use sim::event::LogFile;

use crate::WallClock;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Normal operation.
    Info,
    /// Something unusual, or a failure that is handled.
    Warn,
    /// Something failed.
    Error,
    /// The process ended.
    Fatal,
}

impl Level {
    pub fn name(self) -> &'static str {
        match self {
            Level::Info => "INFO",
            Level::Warn => "WARN",
            Level::Error => "ERROR",
            Level::Fatal => "FATAL",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    pub at: Millis,
    pub file: LogFile,
    pub level: Level,
    /// The file and line in the real program that prints this line.
    pub source: &'static str,
    pub message: String,
    /// Names and values, in printing order.
    pub fields: Vec<(&'static str, String)>,
    /// The clock skew of the process that prints the line, in milliseconds.
    pub clock_skew_ms: i64,
}

impl LogLine {
    /// Applies the clock skew of the store that prints the line, if a store does.
    #[must_use]
    pub fn with_clock_skew(mut self, cluster: &Cluster) -> LogLine {
        if let LogFile::Store(store) = self.file {
            self.clock_skew_ms = cluster.clock_offset_ms(store, self.at);
        }
        self
    }

    /// Everything but the time: `[ERROR] [raft_client.rs:836] ["…"] [store_id=502]`.
    pub fn without_time(&self) -> String {
        let mut out = format!("[{}] [{}] [", self.level.name(), self.source);
        push_log_value(&mut out, &self.message);
        out.push(']');
        for (name, value) in &self.fields {
            out.push_str(" [");
            push_log_value(&mut out, name);
            out.push('=');
            push_log_value(&mut out, value);
            out.push(']');
        }
        out
    }
}

/// The whole line.
impl fmt::Display for LogLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "[{}] {}",
            WallClock::with_skew(self.at, self.clock_skew_ms).log_format(),
            self.without_time()
        )
    }
}

/// The lines of all log files of a cluster, oldest first, with those of the programs' starts.
pub fn all_lines(cluster: &Cluster) -> impl DoubleEndedIterator<Item = LogLine> {
    let behaviors = cluster.behaviors();
    let startup::StartupLines { initial, before_event } =
        startup::StartupLines::from_cluster(cluster);
    let later = cluster.events().iter().enumerate().flat_map(move |(index, event)| {
        let startup = before_event.get(&index).cloned().unwrap_or_default();
        startup.into_iter().chain(lines(event, &behaviors))
    });
    initial.into_iter().chain(later)
}

/// The number of log lines of an event. For failed resolves, the most frequent event, this avoids
/// building the lines.
pub fn line_count(event: &Event, behaviors: &ReleaseBehaviors) -> u64 {
    match connections::failed_resolve_line_count(event, behaviors) {
        Some(count) => count,
        None => lines(event, behaviors).len() as u64,
    }
}

/// Writes a value as TiKV's unified log format does: between quotation marks if it holds a space,
/// a quotation mark, a bracket or an equals sign.
fn push_log_value(out: &mut String, value: &str) {
    let is_plain = !value.is_empty()
        && value.chars().all(|c| c > ' ' && !matches!(c, '"' | '=' | '[' | ']' | '\\'));
    if is_plain {
        out.push_str(value);
        return;
    }

    out.push('"');
    for character in value.chars() {
        match character {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            '\n' => out.push_str("\\n"),
            other => out.push(other),
        }
    }
    out.push('"');
}

/// The names and values of a line's fields.
type Fields<'a> = &'a [(&'static str, &'a dyn Display)];

/// Builds log lines with a given time, for a given log file.
#[derive(Clone, Copy)]
struct LineBuilder {
    at: Millis,
    file: LogFile,
}

impl LineBuilder {
    fn new(event: &Event, file: LogFile) -> LineBuilder {
        LineBuilder { at: event.at, file }
    }

    /// A log line. `source` is the file and line that print it in the real program.
    fn line(
        self,
        level: Level,
        source: &'static str,
        message: impl Into<String>,
        fields: Fields<'_>,
    ) -> LogLine {
        let fields = fields.iter().map(|(name, value)| (*name, value.to_string())).collect();
        let LineBuilder { at, file } = self;
        LogLine { at, file, level, source, message: message.into(), fields, clock_skew_ms: 0 }
    }

    fn info(self, source: &'static str, message: impl Into<String>, fields: Fields<'_>) -> LogLine {
        self.line(Level::Info, source, message, fields)
    }
}
