//! Compares the Raft logs of a Region's replicas: which are ahead, which are behind, and which
//! entries are at risk.

use view::judgement::ReplicaState;
use view::picture::{Column, RegionDetail, ReplicaLog, RowMember};

/// The most uncommitted entries that the stacks show without a working leader. A stranded leader
/// appends ever more. If those filled the stacks, the committed writes would seem to be gone.
pub(crate) const MAX_STRANDED_BLOCKS: u64 = 3;

/// A summary of all Raft logs of a Region, against which each one is ahead or behind.
pub(crate) struct LogSummary {
    /// The index of the highest block.
    pub(crate) top_index: u64,
    /// See [`RegionDetail::committed_index`].
    pub(crate) committed: u64,
    /// The last index of the voter that a learner is compared with: the best one that could lead
    /// next, or under a working leader the slowest.
    reference_index: Option<u64>,
    /// Under a working leader, the column of the one learner that the scene is about.
    focused_learner: Option<usize>,
    /// The highest term of any replica that answers.
    pub(crate) highest_term: u64,
}

/// A log that differs from the others in a way that matters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LogOffset {
    Ahead,
    Behind,
    /// The log stands still, and lacks this many entries.
    BehindBy(u64),
}

impl LogSummary {
    /// Summarizes the logs of a Region's replicas. Only replicas that answer count as live.
    pub(crate) fn new(detail: &RegionDetail, columns: &[Column]) -> LogSummary {
        let members = &detail.row.members;
        let logs = || members.iter().filter_map(|member| Some((member, member.log?)));
        let running = || logs().filter(|(member, _)| !member.state.is_unresponsive());
        let live = || running().filter(|(member, _)| !member.participation.is_out_of_reach());
        let highest_term = running().map(|(_, log)| log.term).max().unwrap_or(0);
        let committed = detail.committed_index;
        let leader = members.iter().find(|member| member.state == ReplicaState::Leader);

        // The stacks reach up to the leader's log, or else to the highest. They include all
        // committed entries, to show those that only failed replicas have or had.
        let heights = live().map(|(_, log)| log.drawn_index).chain([committed]);
        let top_index = match leader.and_then(|leader| leader.log) {
            Some(log) => log.drawn_index,
            None => heights.max().unwrap_or(0).min(committed + MAX_STRANDED_BLOCKS),
        };

        // Without a leader, all learners are compared with the best voter, which could lead next.
        // Under a leader, only a learner that the scene is about is compared, with the slowest one.
        let focused_learner =
            if leader.is_some() { only_learner_in_focus(members, columns) } else { None };
        let voter_last_indexes =
            live().filter(|(member, _)| !member.is_learner).map(|(_, log)| log.last_index);
        let reference_index = match leader {
            None => voter_last_indexes.max(),
            Some(_) if focused_learner.is_some() => voter_last_indexes.min(),
            Some(_) => None,
        };

        LogSummary { top_index, committed, reference_index, focused_learner, highest_term }
    }

    /// The voter's last index with which `member` is compared, if the scene compares it at all.
    fn reference_index_for(&self, member: &RowMember) -> Option<u64> {
        if self.focused_learner.is_none_or(|column| column == member.column) {
            self.reference_index
        } else {
            None
        }
    }

    /// The last index of a member's log that is not at risk of being discarded. Entries are at risk
    /// if no voter that could lead has them, or if a stranded leader has appended them alone.
    pub(crate) fn safe_up_to(&self, member: &RowMember, log: &ReplicaLog) -> u64 {
        const WHOLE_LOG: u64 = u64::MAX;
        if member.is_learner {
            // A learner that is not compared with a voter has nothing marked as at risk.
            let voter_last_index = self.reference_index_for(member);
            return voter_last_index.unwrap_or(WHOLE_LOG);
        }

        // A newer leader may overwrite the uncommitted entries of a leader without a majority.
        if member.state == ReplicaState::StrandedLeader { log.commit_index } else { WHOLE_LOG }
    }

    /// Whether a member's log is ahead (a learner has more than the voter that it is compared with)
    /// or behind (it lacks committed entries). `None` if neither, if it does not answer, or if
    /// it is the force leader, whose log is the Region's from now on.
    pub(crate) fn log_offset(&self, member: &RowMember) -> Option<LogOffset> {
        let log = member.log?;
        let voter_index = self.reference_index_for(member)?;
        if member.state.is_unresponsive() || member.state == ReplicaState::ForceLeader {
            None
        } else if member.is_learner && log.last_index > voter_index {
            Some(LogOffset::Ahead)
        } else {
            (log.last_index < self.committed).then_some(LogOffset::Behind)
        }
    }
}

/// The column of the one member whose card is not dimmed, if that member is a learner.
fn only_learner_in_focus(members: &[RowMember], columns: &[Column]) -> Option<usize> {
    let in_focus: Vec<_> =
        members.iter().filter(|member| !columns[member.column].is_dimmed).collect();
    match in_focus[..] {
        [only] if only.is_learner => Some(only.column),
        _ => None,
    }
}
