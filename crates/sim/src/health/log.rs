//! The messages in logs, and the errors of tools, that the rules understand, and how recent they
//! are.

use super::facts::Facts;
use crate::base::ids::{MINUTE, RegionId, StoreId, TableId};
use crate::base::sorted::SortedSet;
use crate::proto::tiup::TiupRole;

/// A retry is logged every 5 s, or once a minute from 8.5.8. After twice that, it has ended.
pub const QUIET_MS: u64 = 2 * MINUTE;

/// A kind of log line, with its subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogMessage {
    /// TiKV asked PD for a store's address, and PD has no record of that store.
    StoreNotFound(StoreId),
    /// TiKV asked PD for a store's address, and concluded that the store is a Tombstone.
    StoreTombstone(StoreId),
    /// TiDB asked PD for a store's address, and PD has no record of that store.
    TidbStoreNotFound(StoreId),
    /// An address lookup failed with any other error.
    ResolveFailed(StoreId),
    /// TiKV has the address of a store, and cannot connect.
    ConnectFailed(StoreId),
    /// A store gets messages for a peer that it has destroyed.
    DestroyedPeer(RegionId),
    /// A leader canceled a snapshot before it was sent.
    SnapshotCanceled(RegionId),
    /// TiKV found its disk full, and has not found room since.
    DiskFull,
    /// PD refused a starting store because it is a Tombstone.
    RefusedAsTombstone,
    /// PD refused a starting store because another one has its address.
    DuplicateAddress,
    /// Like `DuplicateAddress`, with the store that has the address.
    AddressHeld(StoreId),
    /// PD refused a starting store because its labels do not match `location-labels`.
    RefusedForLabels,
    /// PD refused a starting store because its release is too old for the cluster.
    RefusedForRelease,
    /// PD refused a starting TiFlash store because placement rules are off.
    RefusedWithoutRules,
    /// PD refuses the heartbeats of a running store, of which it has no record.
    HeartbeatRefused(StoreId),
    /// The store that writes the log runs, and its heartbeats fail. If the log does not name that
    /// store, PD refuses it as a Tombstone.
    HeartbeatFailed(StoreId),
    /// The store that writes the log was told to stop while PD refused it as a Tombstone, so it
    /// cannot start again while PD has that record. The log may not name the store.
    TombstoneStopped(StoreId),
    /// TiDB was refused a write because the disk of this store is full.
    WriteRefused(StoreId),
    /// A starting store belongs to another cluster than PD. The detail is the ID of its own.
    ClusterIdMismatch,
    /// A starting store cannot reach PD.
    PdUnreachable,
    /// A running store cannot reach PD. The details are the addresses that it tries.
    PdConnectFailed,
    /// A store has begun to start, and has neither opened its port nor failed.
    Starting,
    /// A store ended because a file of its data is damaged. The detail is the file's name.
    DamagedFile,
    /// A store ended with any other fatal error.
    Panic,
    /// A process that is not known to be a store ended with a fatal error or a panic.
    Fatal,
    /// The operating system refused a write of any process, because a disk is full.
    NoSpaceLeft,
    /// An operator of PD timed out.
    OperatorTimeout(RegionId),
    /// PD kept the record of a Tombstone, since Regions still have peers there.
    TombstoneKept(StoreId),
    /// PD warns that this store stays Offline, because fewer stores than `max-replicas` are left.
    StaysOffline(StoreId),
    /// PD has found this store slow, and keeps leaders off it.
    EvictedAsSlow(StoreId),
    /// PD has found this store's network slow. It moves no leader there, and may evict the others.
    SlowNetwork(StoreId),
    /// TiDB waits for the TiFlash replica of a table.
    TiflashNotReady(TableId),
    /// A query waits for a TiFlash learner that is far behind its leader.
    TiflashBehind,
    /// PD answers that no store has ever joined its cluster.
    NotBootstrapped,
    /// A tool printed the common error of this name.
    CommonError(&'static str),
    /// The text is about the subject of this name, which no rule checks.
    OutOfScope(&'static str),
    /// An unsafe recovery has demoted a voter on this store, or names it as failed in PD's log.
    /// The details are the IDs of the Regions in which the demotion has taken effect.
    VoterDemoted(StoreId),
    /// A demotion in a store's log, which shows only the other demoted stores as unreachable.
    ReachableVoterDemoted(StoreId),
    /// `tikv-ctl unsafe-recover remove-fail-stores` has removed this store from Regions.
    RemovedOffline(StoreId),
    /// That command names this store, and the text does not show that it has worked.
    OfflineRemovalTried(StoreId),
    /// PD has refused a Region that has missed a split, because of its copy of this Region.
    HidesRecoveredRegion(RegionId),
    /// An error that is none of the messages above.
    UnexplainedError,
    /// An error that names this store, and that PD's list of stores may explain.
    ErrorNamesStore(StoreId),
    /// An unexplained error by which a store has an older epoch of this Region than a request.
    EpochBehind(RegionId),
}

/// All lines of one file with one message. Times are milliseconds since the Unix epoch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogMatch {
    pub message: LogMessage,
    /// The file's name.
    pub file: String,
    /// How many lines have the message.
    pub count: u64,
    /// Since when such lines have followed each other without a pause of [`QUIET_MS`].
    pub since_ms: Option<u64>,
    /// The time of the last such line.
    pub last_ms: Option<u64>,
    /// The time of the file's last line.
    pub log_end_ms: Option<u64>,
    /// The details of the lines, sorted. Each [`LogMessage`] says what its details are.
    pub details: Vec<String>,
    /// Whether an earlier process of the node ended with the same message.
    pub has_survived_restart: bool,
    /// The role of the node, if the message has survived a restart and the log shows the role.
    pub role: Option<TiupRole>,
    /// The last such line, if the report quotes it. Masking removes it.
    pub quote: Option<String>,
    /// The most frequent lines of [`LogMessage::UnexplainedError`]. Masking removes them.
    pub frequent_errors: Vec<FrequentError>,
}

/// Errors in one log that differ only in details such as IDs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FrequentError {
    /// The text that they have in common, by which they are recognised in other logs.
    pub pattern: String,
    pub count: u64,
    /// The last of them.
    pub quote: String,
}

impl LogMatch {
    /// Whether the message continues until the end of its log. Without times, it is assumed to.
    pub fn lasts_until_log_end(&self) -> bool {
        self.lasts_until(self.log_end_ms)
    }

    /// Whether the message occurs more than once, and continues until the end of its log.
    pub fn keeps_repeating(&self) -> bool {
        self.count > 1 && self.lasts_until_log_end()
    }

    /// Whether the message continues until the end of its log, and until `now_ms`.
    pub fn is_fresh(&self, now_ms: Option<u64>) -> bool {
        self.lasts_until_log_end() && self.lasts_until(now_ms)
    }

    /// Whether failures began after a store's last heartbeat; `None` without times. Failures from
    /// before the store's start were those of an earlier process, so only the last one counts then.
    pub fn began_after(&self, heartbeat_ms: u64, started_ms: Option<u64>) -> Option<bool> {
        let since_start = self.since_ms.filter(|since| Some(*since) >= started_ms);
        Some(heartbeat_ms <= since_start.or(self.last_ms)?)
    }

    fn lasts_until(&self, time_ms: Option<u64>) -> bool {
        time_ms.zip(self.last_ms).is_none_or(|(time, last)| time.saturating_sub(last) <= QUIET_MS)
    }

    /// The store whose voter a recovery has demoted, if the message says so.
    pub fn demoted_store(&self) -> Option<StoreId> {
        use LogMessage::{ReachableVoterDemoted, VoterDemoted};
        let (VoterDemoted(store) | ReachableVoterDemoted(store)) = self.message else {
            return None;
        };
        Some(store)
    }
}

impl Facts<'_> {
    /// The stores that PD takes for running, but that may have just died: connections to them
    /// fail, and the files show no heartbeat since that began.
    pub fn possibly_dead_stores(&self) -> SortedSet<StoreId> {
        let matches = self.log_matches.unwrap_or_default().iter();
        let failures = matches.filter(|log_match| self.fails_since_last_heartbeat(log_match));
        failures.filter_map(|log_match| log_match.message.store()).collect()
    }

    /// Whether a match makes its store one of [`Facts::possibly_dead_stores`].
    pub(super) fn fails_since_last_heartbeat(&self, log_match: &LogMatch) -> bool {
        let LogMessage::ConnectFailed(id) = log_match.message else { return false };
        if self.is_running(id) != Some(true) {
            return false;
        }
        let silent_ms = self.stores[&id].silent_ms.unwrap_or(0);
        let heartbeat_ms = self.now_ms.map(|now| now.saturating_sub(silent_ms));
        heartbeat_ms
            .and_then(|heartbeat| log_match.began_after(heartbeat, self.stores[&id].started_ms))
            .unwrap_or_else(|| log_match.is_fresh(self.now_ms))
    }
}

impl LogMessage {
    /// The store that the message names, if any.
    pub fn store(self) -> Option<StoreId> {
        match self {
            LogMessage::StoreNotFound(store)
            | LogMessage::StoreTombstone(store)
            | LogMessage::TidbStoreNotFound(store)
            | LogMessage::ResolveFailed(store)
            | LogMessage::ConnectFailed(store)
            | LogMessage::AddressHeld(store)
            | LogMessage::HeartbeatRefused(store)
            | LogMessage::HeartbeatFailed(store)
            | LogMessage::TombstoneStopped(store)
            | LogMessage::WriteRefused(store)
            | LogMessage::VoterDemoted(store)
            | LogMessage::ReachableVoterDemoted(store)
            | LogMessage::RemovedOffline(store)
            | LogMessage::OfflineRemovalTried(store)
            | LogMessage::ErrorNamesStore(store)
            | LogMessage::StaysOffline(store)
            | LogMessage::EvictedAsSlow(store)
            | LogMessage::SlowNetwork(store)
            | LogMessage::TombstoneKept(store) => Some(store),
            LogMessage::DestroyedPeer(_)
            | LogMessage::SnapshotCanceled(_)
            | LogMessage::DiskFull
            | LogMessage::RefusedAsTombstone
            | LogMessage::DuplicateAddress
            | LogMessage::RefusedForLabels
            | LogMessage::RefusedForRelease
            | LogMessage::RefusedWithoutRules
            | LogMessage::ClusterIdMismatch
            | LogMessage::PdUnreachable
            | LogMessage::PdConnectFailed
            | LogMessage::Starting
            | LogMessage::DamagedFile
            | LogMessage::Panic
            | LogMessage::Fatal
            | LogMessage::NoSpaceLeft
            | LogMessage::TiflashBehind
            | LogMessage::NotBootstrapped
            | LogMessage::CommonError(_)
            | LogMessage::OutOfScope(_)
            | LogMessage::UnexplainedError
            | LogMessage::EpochBehind(_)
            | LogMessage::HidesRecoveredRegion(_)
            | LogMessage::OperatorTimeout(_)
            | LogMessage::TiflashNotReady(_) => None,
        }
    }

    /// The Region that the message names, if any.
    pub fn region(self) -> Option<RegionId> {
        use LogMessage::{
            DestroyedPeer, EpochBehind, HidesRecoveredRegion, OperatorTimeout, SnapshotCanceled,
        };
        let (DestroyedPeer(region)
        | SnapshotCanceled(region)
        | OperatorTimeout(region)
        | HidesRecoveredRegion(region)
        | EpochBehind(region)) = self
        else {
            return None;
        };
        Some(region)
    }
}
