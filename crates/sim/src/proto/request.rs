//! Client requests to regions and tables, and the errors with which they may fail.

use std::fmt;

use crate::base::ids::SECOND;
use crate::base::region::Peer;

/// How long a client waits for an answer. client-go: `ReadTimeoutShort`.
pub(crate) const REQUEST_TIMEOUT_MS: u64 = 30 * SECOND;

/// The kind of a client's request to a region.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RequestKind {
    /// A write: a proposal, acknowledged when its leader has applied it.
    Write,
    /// A read at the leader: at once within its lease, else by a read index of raft-rs.
    Read,
}

impl RequestKind {
    pub const ALL: [RequestKind; 2] = [RequestKind::Write, RequestKind::Read];
}

macro_rules! outcomes {
    ($($(#[$doc:meta])* $name:ident),* $(,)?) => {
        /// The result of one attempt of a request. TiKV's errors have their names from kvproto's
        /// `errorpb`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum RequestOutcome { $($(#[$doc])* $name),* }

        impl RequestOutcome {
            pub const ALL: &[RequestOutcome] = &[$(RequestOutcome::$name),*];

            pub fn name(self) -> &'static str {
                match self { $(RequestOutcome::$name => stringify!($name)),* }
            }
        }
    };
}

outcomes! {
    Answered,
    /// The peer is not the leader, and names the leader.
    NotLeader,
    /// The peer is not the leader and knows of none (NotLeader without a leader).
    NoLeader,
    /// The region's range has changed.
    EpochNotMatch,
    /// The store has no peer of the region.
    RegionNotFound,
    /// The region is under unsafe recovery.
    RecoveryInProgress,
    /// The region is being merged and takes no writes.
    ProposalInMergingMode,
    /// The store accepts no connection, or its process ended during the request.
    StoreNotReachable,
    /// No answer within 30 s.
    TimedOut,
    /// The leader stepped down before the write was applied, so its fate is unknown.
    StaleCommand,
    /// PD's cache has no region for the key, or PD has no leader.
    RegionUnknown,
    /// PD gives TiDB no timestamp, so no store is asked.
    NoTimestamp,
    /// The leader's disk is full, or the disks of too many followers are.
    DiskFull,
}

/// Why a store does not serve a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RequestError {
    /// No such peer on the store.
    RegionNotFound,
    /// Another peer leads.
    NotLeader(Peer),
    /// The peer is not the leader and knows of none.
    NoLeader,
    /// The region's range has changed.
    EpochNotMatch,
    /// The peer is a force leader, or is becoming one.
    RecoveryInProgress,
    Merging,
    /// The leader's disk is full, or the disks of too many followers are.
    DiskFull,
    /// No process listens at the store's address.
    StoreNotReachable,
    /// The store accepts the request and never answers.
    TimedOut,
}

impl RequestError {
    /// The outcome under which the client's statistics count this error.
    pub(crate) fn outcome(self) -> RequestOutcome {
        match self {
            RequestError::RegionNotFound => RequestOutcome::RegionNotFound,
            RequestError::NotLeader(_) => RequestOutcome::NotLeader,
            RequestError::NoLeader => RequestOutcome::NoLeader,
            RequestError::EpochNotMatch => RequestOutcome::EpochNotMatch,
            RequestError::RecoveryInProgress => RequestOutcome::RecoveryInProgress,
            RequestError::Merging => RequestOutcome::ProposalInMergingMode,
            RequestError::StoreNotReachable => RequestOutcome::StoreNotReachable,
            RequestError::DiskFull => RequestOutcome::DiskFull,
            RequestError::TimedOut => RequestOutcome::TimedOut,
        }
    }

    /// TiDB's error for a statement whose last attempt fails with this error. An unreachable store
    /// gives "Region is unavailable", not a timeout: client-go stops asking a store that refuses
    /// connections, and then runs out of retries for the Region.
    pub(crate) fn to_sql_error(self) -> SqlError {
        match self {
            RequestError::RegionNotFound
            | RequestError::NotLeader(_)
            | RequestError::NoLeader
            | RequestError::EpochNotMatch
            | RequestError::Merging
            | RequestError::StoreNotReachable => SqlError::RegionUnavailable,
            RequestError::TimedOut => SqlError::TikvServerTimeout,
            RequestError::RecoveryInProgress => SqlError::RecoveryInProgress,
            RequestError::DiskFull => SqlError::DiskFull,
        }
    }
}

/// The engine from which a query reads a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReadFrom {
    /// The leaders of the table's regions.
    TiKv,
    /// The table's TiFlash learners.
    TiFlash,
}

/// The error with which TiDB ends a statement. The text is TiDB's.
/// TiDB: `pkg/store/driver/error/error.go`; client-go: `error/error.go`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SqlError {
    /// PD gives no timestamp, or does not tell where a key is.
    PdServerTimeout,
    /// A region's leader accepts the request and never answers.
    TikvServerTimeout,
    /// No leader of a region can answer.
    RegionUnavailable,
    /// A region's learners cannot answer.
    TiflashServerTimeout,
    /// Only TiFlash may answer, and the table has no replica that is AVAILABLE.
    NoAccessPath,
    /// Too few voters of a region have disk space.
    DiskFull,
    RecoveryInProgress,
}

impl SqlError {
    /// The number that the application sees. TiDB gives 1105 to errors that have none of their own.
    pub fn code(self) -> u64 {
        match self {
            SqlError::PdServerTimeout => 9001,
            SqlError::TikvServerTimeout => 9002,
            SqlError::RegionUnavailable => 9005,
            SqlError::TiflashServerTimeout => 9012,
            SqlError::NoAccessPath => 1815,
            SqlError::DiskFull | SqlError::RecoveryInProgress => 1105,
        }
    }

    /// The text after the number.
    pub fn message(self) -> &'static str {
        match self {
            SqlError::PdServerTimeout => "PD server timeout",
            SqlError::TikvServerTimeout => "TiKV server timeout",
            SqlError::RegionUnavailable => "Region is unavailable",
            SqlError::TiflashServerTimeout => "TiFlash server timeout",
            SqlError::NoAccessPath => {
                "Internal : No access path for table is found with \
                 'tidb_isolation_read_engines' = 'tiflash', valid values can be 'tikv'. Please \
                 check tiflash replica."
            }
            SqlError::DiskFull => "tikv disk full",
            SqlError::RecoveryInProgress => "region is being online unsafe recovered",
        }
    }
}

impl fmt::Display for SqlError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ERROR {} (HY000): {}", self.code(), self.message())
    }
}
