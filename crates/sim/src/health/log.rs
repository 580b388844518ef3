//! The messages in logs, and the errors of tools, that the rules understand.

use crate::base::ids::{RegionId, StoreId, TableId};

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
}

/// All lines of one file with one message. Times are milliseconds since the Unix epoch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogMatch {
    pub message: LogMessage,
    /// The file's name.
    pub file: String,
    /// How many lines have the message.
    pub count: u64,
    /// The time of the last such line.
    pub last_ms: Option<u64>,
    /// The time of the file's last line.
    pub log_end_ms: Option<u64>,
    /// The details of the lines, sorted. Each [`LogMessage`] says what its details are.
    pub details: Vec<String>,
    /// The last such line, if it is about a fatal error or a full disk. Masking removes it.
    pub quote: Option<String>,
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
            | LogMessage::WriteRefused(store)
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
            | LogMessage::OperatorTimeout(_)
            | LogMessage::TiflashNotReady(_) => None,
        }
    }

    /// The Region that the message names, if any.
    pub fn region(self) -> Option<RegionId> {
        use LogMessage::{DestroyedPeer, OperatorTimeout, SnapshotCanceled};
        let (DestroyedPeer(region) | SnapshotCanceled(region) | OperatorTimeout(region)) = self
        else {
            return None;
        };
        Some(region)
    }
}
