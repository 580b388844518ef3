//! Follows a row that the user has written, from the leader's Raft log to its commit.

use sim::region::PeerRole;
use sim::{Cluster, Millis, RegionId, StoreId};

/// How far the log entry with this `index` has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteProgress {
    /// Too few voters have it so far.
    Appended { index: u64, leader: StoreId },
    /// A majority of the voters has it. The Region also has this many `learners`.
    Committed { index: u64, learners: usize },
}

/// A write that a leader has appended to its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrackedWrite {
    /// When the leader appended the entry.
    pub at: Millis,
    region: RegionId,
    term: u64,
    index: u64,
}

impl TrackedWrite {
    /// Tracks the last log entry of a Region's leader. Call this right after a write.
    pub fn from_last_entry(cluster: &Cluster, region: RegionId) -> Option<TrackedWrite> {
        let leader = cluster.leader_of(region)?;
        Some(TrackedWrite {
            at: cluster.now(),
            region,
            term: leader.term(),
            index: leader.last_index(),
        })
    }

    /// Whether the write is only appended or already committed. `None` once the Region has no
    /// leader in the write's term, because a new leader may have replaced the entry.
    pub fn progress(&self, cluster: &Cluster) -> Option<WriteProgress> {
        let leader = cluster.leader_of(self.region).filter(|leader| leader.term() == self.term)?;
        let index = self.index;
        Some(if leader.commit_index() >= index {
            let peers = leader.region().peers.iter();
            let learners = peers.filter(|peer| peer.role == PeerRole::Learner).count();
            WriteProgress::Committed { index, learners }
        } else {
            WriteProgress::Appended { index, leader: leader.store() }
        })
    }
}
