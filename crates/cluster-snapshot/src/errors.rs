//! Recognises the common errors of pd-ctl, TiUP, PD and TiDB in pasted lines, and the topics that
//! are out of the diagnosis's scope.

use sim::StoreId;
use sim::tiup::TiupRole;

use crate::LogMessage;

/// A common error, or a sign of a topic that is out of scope.
#[derive(Debug, PartialEq, Eq)]
pub struct KnownError {
    /// The key of its meaning in `advice.ftl`. Masked files store it, so it never changes.
    pub key: &'static str,
    /// A line matches if it contains one of these. Empty if the reader knows it by other signs.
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
    Stores,
    Regions,
    Recovery,
    TiflashReplicas,
    PdLog,
    TidbLog,
    TikvLog,
    TiflashLog,
}

/// The key under which a snapshot records that the label property `reject-leader` is set.
pub const REJECT_LEADER: &str = "outside-reject-leader";
const NOT_BOOTSTRAPPED: &str = "pasted-not-bootstrapped";
const NO_PD_LEADER: &str = "pasted-no-pd-leader";
const DATA_LOCKED: &str = "pasted-data-locked";
const TOOL_PANIC: &str = "pasted-tool-panic";
pub const STORE_MISMATCH: &str = "pasted-store-mismatch";
const TIKV_PORT_TIMEOUT: &str = "pasted-port-timeout";
const PD_PORT_TIMEOUT: &str = "pasted-pd-port-timeout";
const TIDB_PORT_TIMEOUT: &str = "pasted-tidb-port-timeout";
const TIFLASH_PORT_TIMEOUT: &str = "pasted-tiflash-port-timeout";
const STORE_ZERO: &str = "pasted-store-zero";

/// The error that a client gets for a write to a full store. client-go: `ErrTiKVDiskFull`.
pub const DISK_FULL_MESSAGE: &str = "tikv disk full";

const fn error(key: &'static str, words: &'static [&'static str], next: NextInput) -> KnownError {
    KnownError { key, phrases: words, next_input: Some(next) }
}

const fn out_of_scope(key: &'static str, words: &'static [&'static str]) -> KnownError {
    KnownError { key, phrases: words, next_input: None }
}

/// The first entry that matches a line counts.
#[rustfmt::skip] // A table; broken over lines it cannot be read as one.
static KNOWN_ERRORS: [KnownError; 34] = [
    error(NOT_BOOTSTRAPPED, &["ErrNotBootstrapped", "cluster not bootstrapped"],
        NextInput::TikvLog),
    error("pasted-no-region-leader", &["build operator for region with no leader"],
        NextInput::Regions),
    error("pasted-no-such-peer", &["region has no peer in store"], NextInput::Regions),
    error(NO_PD_LEADER,
        &["[503] no leader", "[500] no leader", "redirect finds no leader"], NextInput::Nodes),
    error("pasted-refused", &["connect: connection refused"], NextInput::Nodes),
    error("pasted-unjoined-member", &["that has not joined successfully"], NextInput::Members),
    // TiUP: `module/wait_for.go`. Its error names the service, which may be an exporter's.
    error("pasted-stop-timeout", &[" to be stopped after "], NextInput::Nodes),
    // TiUP names only the port. These are the default ones; TiKV's are 20160 to 20169.
    error(TIKV_PORT_TIMEOUT, &["timed out waiting for port 2016"], NextInput::TikvLog),
    error(PD_PORT_TIMEOUT, &["timed out waiting for port 2379 "], NextInput::PdLog),
    error(TIDB_PORT_TIMEOUT, &["timed out waiting for port 4000 "], NextInput::TidbLog),
    error(TIFLASH_PORT_TIMEOUT,
        &["timed out waiting for port 9000 ", "timed out waiting for port 3930 "],
        NextInput::TiflashLog),
    error("pasted-other-port-timeout", &["timed out waiting for port"], NextInput::Nodes),
    error(STORE_ZERO, &["invalid store ID 0,"], NextInput::Stores),
    error("pasted-too-few-stores", &["ErrStoresNotEnough", "the number of up stores would be"],
        NextInput::Stores),
    error("pasted-too-few-tiflash", &["should be less than the total tiflash server count"],
        NextInput::Stores),
    error("pasted-rule-without-store", &["can not match any store"], NextInput::Stores),
    error("pasted-leaders-stay", &["store leaders to transfer...", "error evicting store leader"],
        NextInput::Regions),
    error("pasted-no-leader-count", &["failed to get leader count"], NextInput::Stores),
    error(STORE_MISMATCH, &["store not match", "StoreNotMatch", "store_not_match"],
        NextInput::Stores),
    error(DATA_LOCKED, &["While lock file"], NextInput::Nodes),
    error(TOOL_PANIC, &[], NextInput::Stores),
    error("pasted-ssh", &["Failed to execute command over SSH"], NextInput::Nodes),
    error("pasted-pd-timeout", &["PD server timeout"], NextInput::Nodes),
    error("pasted-region-unavailable", &["Region is unavailable"], NextInput::Regions),
    error("pasted-tiflash-timeout", &["TiFlash server timeout"], NextInput::TiflashLog),
    error("pasted-tikv-timeout", &["TiKV server timeout"], NextInput::Stores),
    error("pasted-disk-full", &[DISK_FULL_MESSAGE], NextInput::Stores),
    error("pasted-no-tiflash-replica", &["Please check tiflash replica"],
        NextInput::TiflashReplicas),
    error("pasted-recovering", &["region is being online unsafe recovered"], NextInput::Recovery),
    out_of_scope("outside-load", &["server is busy", "# Query_time:"]),
    out_of_scope("outside-tidb", &["Out Of Memory Quota", "Lost connection to MySQL server"]),
    out_of_scope("outside-backups", &["[BR:", "br backup", "br restore", "Welcome to Backup"]),
    out_of_scope("outside-rocksdb", &["Stalling writes", "Stopping writes", "Compaction Stats"]),
    out_of_scope(REJECT_LEADER, &[]),
];

/// Turns a failed lookup of store 0 into its known error. No store has that ID, so the lookup says
/// nothing about a removed store. Any other message stays as it is.
pub fn separate_store_zero(message: LogMessage) -> LogMessage {
    if message == LogMessage::StoreNotFound(StoreId(0)) {
        LogMessage::CommonError(STORE_ZERO)
    } else {
        message
    }
}

impl KnownError {
    /// The first entry that matches a line.
    pub fn find_in_line(line: &str) -> Option<&'static KnownError> {
        // TiKV's own text for `StoreNotMatch` is `to store id 4, mine 40`.
        if line.contains(", mine ") && line.contains("to store id ") {
            return KnownError::from_key(STORE_MISMATCH);
        }
        // curl prints only the body of PD's answer. Inside a line, these words may mean a Region.
        if line.trim() == "no leader" {
            return KnownError::from_key(NO_PD_LEADER);
        }
        KNOWN_ERRORS.iter().find(|known| known.phrases.iter().any(|phrase| line.contains(phrase)))
    }

    /// The entry for a line that begins a panic, unless the panic may be a node's. A running store
    /// holds the lock on its data, so a panic about that lock is of another process.
    pub fn from_panic(line: &str, follows_tool: bool) -> Option<&'static KnownError> {
        match KnownError::find_in_line(line) {
            Some(error) if follows_tool || error.key == DATA_LOCKED => Some(error),
            None if follows_tool => KnownError::from_key(TOOL_PANIC),
            Some(_) | None => None,
        }
    }

    pub fn from_key(key: &str) -> Option<&'static KnownError> {
        KNOWN_ERRORS.iter().find(|known| known.key == key)
    }

    /// The entry that a log message stands for.
    pub fn from_message(message: LogMessage) -> Option<&'static KnownError> {
        KNOWN_ERRORS.iter().find(|known| known.message() == message)
    }

    /// The role of the node, if the error says that TiUP has stopped waiting for its port.
    pub fn timed_out_role(&self) -> Option<TiupRole> {
        match self.key {
            TIKV_PORT_TIMEOUT => Some(TiupRole::Tikv),
            PD_PORT_TIMEOUT => Some(TiupRole::Pd),
            TIDB_PORT_TIMEOUT => Some(TiupRole::Tidb),
            TIFLASH_PORT_TIMEOUT => Some(TiupRole::Tiflash),
            _ => None,
        }
    }

    /// The log message under which a snapshot records this error.
    pub fn message(&self) -> LogMessage {
        match self.next_input {
            _ if self.key == NOT_BOOTSTRAPPED => LogMessage::NotBootstrapped,
            Some(_) => LogMessage::CommonError(self.key),
            None => LogMessage::OutOfScope(self.key),
        }
    }
}
