//! The errors with which an unsafe recovery fails, in PD's words.

use std::fmt;
use std::sync::Arc;

use super::show;
use crate::base::ids::{Millis, StoreId};
use crate::base::region::Region;
use crate::proto::message::PeerReport;

/// Why a recovery has failed. The first error is kept. PD then runs ExitForceLeader once, and ends
/// in Failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecoveryError {
    /// The recovery did not finish in time, often because a store never reported.
    Timeout {
        /// The deadline that was missed.
        deadline: Millis,
    },
    /// A store that was declared failed has sent a heartbeat.
    FailedStoreHeard(StoreId),
    /// `unsafe remove-failed-stores abort`.
    Aborted,
    /// A region's log shows a CommitMerge after the stage that gives such regions their leaders.
    UnexpectedCommitMerge(PeerReport),
    /// No alive TiKV store could take an empty region.
    NoStoreForEmptyRegion,
    /// A range that the newest regions leave open is not empty: some peer holds keys there.
    PeerInEmptyRange {
        /// The region as that peer knows it.
        peer: Arc<Region>,
        /// The empty region that was to be created.
        empty: Region,
    },
}

impl fmt::Display for RecoveryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Timeout { deadline } => {
                write!(f, "Exceeds timeout {}", show::go_time_text(*deadline))
            }
            Self::FailedStoreHeard(store) => {
                write!(f, "Receive heartbeat from Failed store {store}")
            }
            Self::Aborted => f.write_str("aborted by operator"),
            Self::UnexpectedCommitMerge(report) => write!(
                f,
                "unexpected commit merge state for report {}",
                show::peer_report_text(report)
            ),
            Self::NoStoreForEmptyRegion => {
                f.write_str("can't find available store(exclude tiflash) to create new region")
            }
            Self::PeerInEmptyRange { peer, empty } => write!(
                f,
                "Find overlap peer {} with newly created empty region {}",
                show::region_text(peer),
                show::region_text(empty)
            ),
        }
    }
}

impl std::error::Error for RecoveryError {}
