//! Recognises the common errors of pd-ctl, TiUP, PD and TiDB in pasted lines, and the topics that
//! are out of the diagnosis's scope.

use crate::Message;

/// A common error, or a sign of a topic that is out of scope.
#[derive(Debug, PartialEq, Eq)]
pub struct Known {
    /// The key of its meaning in `diagnosis.ftl`. Masked files store it, so it never changes.
    pub key: &'static str,
    /// A line matches if it contains one of these.
    words: &'static [&'static str],
    /// `None` for a topic that is out of scope.
    pub next: Option<Next>,
}

/// The input to ask for next, because it tells more about an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// `tiup cluster display`, which answers without PD.
    Nodes,
    Members,
    Regions,
    TikvLog,
    TiflashLog,
}

const NOT_BOOTSTRAPPED: &str = "pasted-not-bootstrapped";

const fn error(key: &'static str, words: &'static [&'static str], next: Next) -> Known {
    Known { key, words, next: Some(next) }
}

const fn subject(key: &'static str, words: &'static [&'static str]) -> Known {
    Known { key, words, next: None }
}

/// The first entry that matches a line counts.
#[rustfmt::skip] // A table; broken over lines it cannot be read as one.
static KNOWN: [Known; 14] = [
    error(NOT_BOOTSTRAPPED, &["ErrNotBootstrapped", "cluster not bootstrapped"], Next::TikvLog),
    error("pasted-no-region-leader", &["build operator for region with no leader"], Next::Regions),
    error("pasted-no-pd-leader", &["[503] no leader", "[500] no leader"], Next::Nodes),
    error("pasted-refused", &["connect: connection refused"], Next::Nodes),
    error("pasted-unjoined-member", &["a member that has not joined successfully"], Next::Members),
    error("pasted-port-timeout", &["timed out waiting for port"], Next::TikvLog),
    error("pasted-ssh", &["Failed to execute command over SSH"], Next::Nodes),
    error("pasted-pd-timeout", &["PD server timeout"], Next::Nodes),
    error("pasted-region-unavailable", &["Region is unavailable"], Next::Regions),
    error("pasted-tiflash-timeout", &["TiFlash server timeout"], Next::TiflashLog),
    subject("outside-load", &["server is busy", "# Query_time:"]),
    subject("outside-tidb", &["Out Of Memory Quota", "Lost connection to MySQL server"]),
    subject("outside-backups", &["[BR:", "br backup", "br restore", "Welcome to Backup"]),
    subject("outside-rocksdb", &["Stalling writes", "Stopping writes", "Compaction Stats"]),
];

impl Known {
    /// The first entry that matches a line.
    pub(crate) fn in_line(line: &str) -> Option<&'static Known> {
        KNOWN.iter().find(|known| known.words.iter().any(|phrase| line.contains(phrase)))
    }

    pub(crate) fn named(key: &str) -> Option<&'static Known> {
        KNOWN.iter().find(|known| known.key == key)
    }

    /// The entry that a log message stands for.
    pub fn of(message: Message) -> Option<&'static Known> {
        KNOWN.iter().find(|known| known.message() == message)
    }

    pub(crate) fn message(&self) -> Message {
        match self.next {
            _ if self.key == NOT_BOOTSTRAPPED => Message::NotBootstrapped,
            Some(_) => Message::CommonError(self.key),
            None => Message::OutOfScope(self.key),
        }
    }
}
