//! The log messages of TiKV, PD and TiDB that a diagnosis uses.

use sim::{RegionId, StoreId, TableId};

/// A log message that the simulation models, with its subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Message {
    /// TiKV asked PD for the address of a store that PD has no record of.
    StoreNotFound(StoreId),
    /// TiKV asked PD for the address of a Tombstone.
    StoreTombstone(StoreId),
    /// TiKV could not look up a store's address for another reason.
    ResolveFailed(StoreId),
    /// TiKV could not connect to a store, or lost the connection.
    ConnectFailed(StoreId),
    /// A store got a Raft message for a peer that it has destroyed.
    DestroyedPeer(RegionId),
    /// A leader canceled a snapshot that it was generating.
    SnapshotCanceled(RegionId),
    /// The store's disk is almost or already full.
    DiskFull,
    /// The store cannot start, because it is a Tombstone.
    RefusedAsTombstone,
    /// The store cannot start, because another one has its address.
    DuplicateAddress,
    /// The store cannot start, because PD has another cluster ID.
    ClusterIdMismatch,
    /// The store cannot start, because PD does not answer.
    PdUnreachable,
    /// The store's process ended with any other FATAL line.
    Panic,
    /// An operator of PD timed out.
    OperatorTimeout(RegionId),
    /// `remove-tombstone` skipped a store that still has Regions.
    TombstoneKept(StoreId),
    /// TiDB waits for a table's TiFlash replica.
    TiflashNotReady(TableId),
}

/// All lines of one file with one message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sighting {
    /// The message.
    pub message: Message,
    /// The file's name, as it was given.
    pub file: String,
    /// How many lines.
    pub count: u64,
    /// The time of the last such line, in Unix milliseconds.
    pub last_ms: Option<u64>,
    /// The time of the file's last line that has one.
    pub log_end_ms: Option<u64>,
}
