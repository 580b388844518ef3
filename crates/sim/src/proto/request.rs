//! What clients ask of regions and tables, and how it may fail.

use std::fmt;

use crate::base::ids::SECOND;
use crate::base::region::Peer;

/// How long a client waits for an answer. client-go: `ReadTimeoutShort`.
pub(crate) const PATIENCE_MS: u64 = 30 * SECOND;

/// What clients want of a region.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RequestKind {
    /// A write: a proposal, acknowledged when its leader has applied it.
    Write,
    /// A read at the leader: at once within its lease, else by a read index of raft-rs.
    Read,
}

impl RequestKind {
    /// Both.
    pub const ALL: [RequestKind; 2] = [RequestKind::Write, RequestKind::Read];
}

macro_rules! outcomes {
    ($($(#[$doc:meta])* $name:ident),* $(,)?) => {
        /// What became of one try of a request, by the name of kvproto's `errorpb` where it is an
        /// error of TiKV's.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum RequestOutcome { $($(#[$doc])* $name),* }

        impl RequestOutcome {
            /// All of them.
            pub const ALL: &[RequestOutcome] = &[$(RequestOutcome::$name),*];

            /// Its name.
            pub fn name(self) -> &'static str {
                match self { $(RequestOutcome::$name => stringify!($name)),* }
            }
        }
    };
}

outcomes! {
    /// Served.
    Answered,
    /// The peer does not lead, and says who does.
    NotLeader,
    /// The peer does not lead and knows nobody who does (NotLeader without a leader).
    NoLeader,
    /// The region's range has changed.
    EpochNotMatch,
    /// The store has no peer of the region.
    RegionNotFound,
    /// Unsafe recovery has the region.
    RecoveryInProgress,
    /// The region is being merged and takes no writes.
    ProposalInMergingMode,
    /// The store does not answer a connect, or its process ended with the request.
    StoreNotReachable,
    /// No answer within 30 s.
    TimedOut,
    /// The leader stepped down before the write was applied: it may or may not be there later.
    StaleCommand,
    /// PD's cache has no region for the key, or PD has no leader.
    RegionUnknown,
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
    /// The peer does not lead and knows nobody who does.
    NoLeader,
    /// The region's range has changed.
    EpochNotMatch,
    /// The peer is on its way to force leader, or is one.
    RecoveryInProgress,
    /// The region is being merged.
    Merging,
    /// The leader's disk is full, or the disks of too many followers are.
    DiskFull,
    /// No process listens at the store's address.
    StoreNotReachable,
    /// The store takes the request and says nothing.
    TimedOut,
}

impl RequestError {
    /// How it is counted.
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
}

/// Where a query reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReadFrom {
    /// The leaders of the table's regions.
    TiKv,
    /// Its TiFlash learners.
    TiFlash,
}

/// Why TiDB does not answer. The text is TiDB's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CountError {
    /// PD has no leader, so there is no timestamp to read at.
    PdServerTimeout,
    /// A region is not known to PD, or no leader of it can answer.
    RegionUnavailable,
    /// A region's leader takes the request and says nothing.
    TikvServerTimeout,
    /// A region's learners cannot answer.
    TiflashServerTimeout,
}

impl fmt::Display for CountError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            CountError::PdServerTimeout => "ERROR 9001 (HY000): PD server timeout",
            CountError::RegionUnavailable => "ERROR 9005 (HY000): Region is unavailable",
            CountError::TikvServerTimeout => "ERROR 9002 (HY000): TiKV server timeout",
            CountError::TiflashServerTimeout => "ERROR 9012 (HY000): TiFlash server timeout",
        })
    }
}

/// Why TiDB does not answer such a query. The text is TiDB's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum QueryError {
    /// The table has no replica that is AVAILABLE. TiDB: `planner/core`, ErrInternal.
    NoAccessPath,
    /// A region's learner cannot serve. TiDB: `ErrTiFlashServerTimeout`, after its backoff.
    ServerTimeout,
}

impl fmt::Display for QueryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            QueryError::NoAccessPath => {
                "ERROR 1815 (HY000): Internal : No access path for table is found with \
                 'tidb_isolation_read_engines' = 'tiflash', valid values can be 'tikv'. Please \
                 check tiflash replica."
            }
            QueryError::ServerTimeout => "ERROR 9012 (HY000): TiFlash server timeout",
        })
    }
}
