//! Accessors for a peer's state, for the rest of the simulation and for its viewers.

use std::sync::Arc;

use raft::StateRole;
use raft::eraftpb::ConfState;

use super::peer::PeerFsm;
use super::proposal::Proposal;
use super::storage::conf_state;
use crate::base::ids::{PeerId, RegionId, StoreId, TableId};
use crate::base::region::Region;
use crate::base::sorted::StableSort;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RaftRole {
    /// Follows a leader, or waits for one.
    Follower,
    /// Asks whether it could win an election, without raising its term.
    PreCandidate,
    Candidate,
    Leader,
}

/// A leader's view of one member's log. raft-rs: `tracker::Progress`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerProgress {
    pub peer: PeerId,
    /// The last entry it is known to have.
    pub matched: u64,
    /// The next entry to send.
    pub next: u64,
    /// How entries are sent.
    pub state: ProgressState,
    /// Whether it was heard of in the current election timeout.
    pub recent_active: bool,
    /// Whether nothing is sent until an answer comes: a probe or snapshot is under way, or the
    /// window is full.
    pub paused: bool,
}

/// How a leader sends entries to a member. raft-rs: `tracker::ProgressState`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ProgressState {
    /// One message at a time, until an answer tells where its log ends.
    Probe,
    /// As a stream.
    Replicate,
    /// Not at all: a snapshot is on its way.
    Snapshot,
}

impl PeerFsm {
    /// Its region, as applied.
    pub fn region(&self) -> &Arc<Region> {
        &self.node.store().region
    }

    pub fn region_id(&self) -> RegionId {
        self.region().id
    }

    pub fn id(&self) -> PeerId {
        self.id
    }

    pub fn store(&self) -> StoreId {
        self.store
    }

    pub fn raft_role(&self) -> RaftRole {
        match self.node.raft.state {
            StateRole::Follower => RaftRole::Follower,
            StateRole::PreCandidate => RaftRole::PreCandidate,
            StateRole::Candidate => RaftRole::Candidate,
            StateRole::Leader => RaftRole::Leader,
        }
    }

    pub fn is_leader(&self) -> bool {
        self.node.raft.state == StateRole::Leader
    }

    /// Whether the peer leads and can answer clients: it has applied an entry of its own term, and
    /// no split or merge is under way.
    /// TiKV: `peer.rs:ready_to_handle_read`.
    pub fn serves(&self) -> bool {
        let log = self.node.store();
        let is_current = log.term_at(log.applied) == Some(self.term());
        let is_settled = self.merging_into().is_none() && !self.awaits_new_version();
        self.is_leader() && is_current && is_settled
    }

    /// Whether the log holds an unapplied split or merge step. Other regions may then already
    /// serve this one's keys. TiKV: `peer.rs:{is_splitting, is_merging}`.
    pub(super) fn awaits_new_version(&self) -> bool {
        let log = self.node.store();
        log.applied < self.last_index()
            && log.entries_from(log.applied + 1).any(|entry| Proposal::changes_epoch(&entry.data))
    }

    pub fn term(&self) -> u64 {
        self.node.raft.term
    }

    /// Ticks since it last heard of a leader, and the number at which it starts an election.
    pub fn election_timer(&self) -> (usize, usize) {
        (self.node.raft.election_elapsed, self.node.raft.randomized_election_timeout())
    }

    /// Whether the log has a client's write at this index, and not an entry of Raft or TiKV.
    pub fn is_write(&self, index: u64) -> bool {
        let entry = self.node.store().entries_from(index).next();
        entry.is_some_and(|entry| entry.index == index && super::proposal::is_write(entry))
    }

    /// The term of the log entry at `index`. `None` if the log does not have it.
    pub fn term_at(&self, index: u64) -> Option<u64> {
        self.node.store().term_at(index)
    }

    pub fn last_index(&self) -> u64 {
        self.node.raft.raft_log.last_index()
    }

    pub fn commit_index(&self) -> u64 {
        self.node.raft.raft_log.committed
    }

    pub fn applied_index(&self) -> u64 {
        self.applied_before_snapshot.unwrap_or(self.node.store().applied)
    }

    /// Index of the first log entry not yet compacted.
    pub fn first_index(&self) -> u64 {
        self.node.store().truncated_index + 1
    }

    /// The leader it believes in.
    pub fn leader_id(&self) -> Option<PeerId> {
        Some(PeerId(self.node.raft.leader_id)).filter(|id| id.0 != raft::INVALID_ID)
    }

    /// For whom it voted in its term.
    pub fn vote(&self) -> Option<PeerId> {
        Some(PeerId(self.node.raft.vote)).filter(|id| id.0 != raft::INVALID_ID)
    }

    /// Whether a change of membership is in its log and not yet applied.
    pub fn has_pending_conf(&self) -> bool {
        self.node.raft.has_pending_conf()
    }

    /// Whether it knows its region's members.
    pub fn is_initialized(&self) -> bool {
        self.node.store().is_initialized()
    }

    /// Whether raft-rs's configuration has the same members and roles as the applied region.
    pub(crate) fn raft_config_matches_region(&self) -> bool {
        let mut raft_config = self.node.raft.prs().conf().to_conf_state();
        // raft-rs keeps the ids in hash sets, whereas `conf_state` sorts them.
        for ids in [
            &mut raft_config.voters,
            &mut raft_config.voters_outgoing,
            &mut raft_config.learners,
            &mut raft_config.learners_next,
        ] {
            ids.stable_sort();
        }
        // A region has no counterpart of `auto_leave`, so the comparison ignores it.
        conf_state(self.region()) == ConfState { auto_leave: false, ..raft_config }
    }

    /// Overwrites the applied region, which only a test may do.
    #[cfg(test)]
    pub(crate) fn plant_region(&mut self, region: Arc<Region>) {
        self.node.mut_store().region = region;
    }

    pub fn is_hibernated(&self) -> bool {
        self.hibernation.is_asleep()
    }

    /// Approximate size of the region in MiB.
    pub fn size_mib(&self) -> u64 {
        self.size_mib
    }

    /// Rows that clients have inserted, as far as this peer has applied.
    pub fn rows(&self) -> u64 {
        self.node.store().rows.total()
    }

    /// Rows that clients have inserted into `table`, as far as this peer has applied.
    pub fn rows_of(&self, table: TableId) -> u64 {
        self.node.store().rows.in_table(table)
    }

    /// Deletes the table's rows directly, bypassing Raft.
    pub(super) fn forget_rows(&mut self, table: TableId) {
        self.node.mut_store().rows.remove_table(table);
    }

    /// The leader's view of each member's log, by ascending peer id. Empty unless this peer leads.
    pub fn progress(&self) -> Vec<PeerProgress> {
        if !self.is_leader() {
            return Vec::new();
        }
        let mut members: Vec<PeerProgress> = self
            .node
            .raft
            .prs()
            .iter()
            .map(|(id, progress)| PeerProgress {
                peer: PeerId(*id),
                matched: progress.matched,
                next: progress.next_idx,
                state: match progress.state {
                    raft::ProgressState::Probe => ProgressState::Probe,
                    raft::ProgressState::Replicate => ProgressState::Replicate,
                    raft::ProgressState::Snapshot => ProgressState::Snapshot,
                },
                recent_active: progress.recent_active,
                paused: progress.is_paused(),
            })
            .collect();
        members.stable_sort_by_key(|progress| progress.peer);
        members
    }
}
