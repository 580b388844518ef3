//! Recognises the common errors of pd-ctl, TiUP, PD and TiDB in pasted lines, and the topics that
//! are out of the diagnosis's scope.

use crate::LogMessage;

/// A common error, or a sign of a topic that is out of scope.
#[derive(Debug, PartialEq, Eq)]
pub struct KnownError {
    /// The key of its meaning in `diagnosis.ftl`. Masked files store it, so it never changes.
    pub key: &'static str,
    /// A line matches if it contains one of these.
    phrases: &'static [&'static str],
    /// `None` for a topic that is out of scope.
    pub next_input: Option<NextInput>,
}

/// The input to ask for next, because it tells more about an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextInput {
    /// `tiup cluster display`, which answers without PD.
    Nodes,
    Members,
    Regions,
    TikvLog,
    TiflashLog,
}

const NOT_BOOTSTRAPPED: &str = "pasted-not-bootstrapped";

const fn error(key: &'static str, words: &'static [&'static str], next: NextInput) -> KnownError {
    KnownError { key, phrases: words, next_input: Some(next) }
}

const fn out_of_scope(key: &'static str, words: &'static [&'static str]) -> KnownError {
    KnownError { key, phrases: words, next_input: None }
}

/// The first entry that matches a line counts.
#[rustfmt::skip] // A table; broken over lines it cannot be read as one.
static KNOWN_ERRORS: [KnownError; 14] = [
    error(NOT_BOOTSTRAPPED, &["ErrNotBootstrapped", "cluster not bootstrapped"],
        NextInput::TikvLog),
    error("pasted-no-region-leader", &["build operator for region with no leader"],
        NextInput::Regions),
    error("pasted-no-pd-leader", &["[503] no leader", "[500] no leader"], NextInput::Nodes),
    error("pasted-refused", &["connect: connection refused"], NextInput::Nodes),
    error("pasted-unjoined-member", &["a member that has not joined successfully"],
        NextInput::Members),
    error("pasted-port-timeout", &["timed out waiting for port"], NextInput::TikvLog),
    error("pasted-ssh", &["Failed to execute command over SSH"], NextInput::Nodes),
    error("pasted-pd-timeout", &["PD server timeout"], NextInput::Nodes),
    error("pasted-region-unavailable", &["Region is unavailable"], NextInput::Regions),
    error("pasted-tiflash-timeout", &["TiFlash server timeout"], NextInput::TiflashLog),
    out_of_scope("outside-load", &["server is busy", "# Query_time:"]),
    out_of_scope("outside-tidb", &["Out Of Memory Quota", "Lost connection to MySQL server"]),
    out_of_scope("outside-backups", &["[BR:", "br backup", "br restore", "Welcome to Backup"]),
    out_of_scope("outside-rocksdb", &["Stalling writes", "Stopping writes", "Compaction Stats"]),
];

impl KnownError {
    /// The first entry that matches a line.
    pub(crate) fn find_in_line(line: &str) -> Option<&'static KnownError> {
        KNOWN_ERRORS.iter().find(|known| known.phrases.iter().any(|phrase| line.contains(phrase)))
    }

    pub(crate) fn from_key(key: &str) -> Option<&'static KnownError> {
        KNOWN_ERRORS.iter().find(|known| known.key == key)
    }

    /// The entry that a log message stands for.
    pub fn from_message(message: LogMessage) -> Option<&'static KnownError> {
        KNOWN_ERRORS.iter().find(|known| known.message() == message)
    }

    /// The log message under which a snapshot records this error.
    pub(crate) fn message(&self) -> LogMessage {
        match self.next_input {
            _ if self.key == NOT_BOOTSTRAPPED => LogMessage::NotBootstrapped,
            Some(_) => LogMessage::CommonError(self.key),
            None => LogMessage::OutOfScope(self.key),
        }
    }
}
