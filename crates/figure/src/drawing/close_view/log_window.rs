//! Chooses the log entries that the stacks in a Region's close view show. All replicas that
//! follow the leader show the same entries, so that their heights can be compared.
//!
//! With the layer of Raft's details, a block is any log entry. Otherwise it is a client's write.
//! The *internal* entries of Raft and TiKV are then left out, because they would pass for writes.

use view::judgement::ReplicaState;
use view::picture::{RegionDetail, ReplicaLog};

/// The index before the first entry of every Region's log. TiKV: `RAFT_INIT_LOG_INDEX`.
pub(crate) const INIT_LOG_INDEX: u64 = 5;

/// The indexes of the blocks in a stack of at most `capacity`, from the bottom up to `top_index`.
pub(crate) fn block_indexes(
    detail: &RegionDetail,
    top_index: u64,
    capacity: u64,
    shows_internal: bool,
) -> Vec<u64> {
    let newest_first = (INIT_LOG_INDEX + 1..=top_index).rev();
    let shown = newest_first.filter(|index| shows_internal || !is_internal(detail, *index));
    let mut indexes: Vec<u64> = shown.take(capacity as usize).collect();

    // The places of lost writes stay empty until new entries take them. If older blocks filled the
    // stack instead, the lost writes would seem to have arrived.
    if let Some(lost) = &detail.lost_entries {
        let lost_count = detail.lost_writes.min(lost.end() + 1 - lost.start());
        let new_count = indexes.iter().filter(|index| *index >= lost.start()).count() as u64;
        let empty_places = lost_count.saturating_sub(new_count);
        indexes.truncate(capacity.saturating_sub(empty_places) as usize);
    }
    // The same holds for a write that was never committed, and that only a destroyed member had.
    // A stack that ends in missing entries shows such a place already.
    let mut survivors = detail.row.members.iter().filter(|member| !member.state.is_unresponsive());
    if detail.has_unfilled_place
        && !shows_internal
        && survivors.any(|member| member.log.is_some_and(|log| log.last_index >= top_index))
    {
        indexes.truncate(capacity.saturating_sub(1).max(1) as usize);
    }
    indexes.reverse();
    indexes
}

/// Whether the entry at `index` is internal. The leader's log decides. Without a leader, all
/// replicas that answer and have the entry must agree.
fn is_internal(detail: &RegionDetail, index: u64) -> bool {
    let members = &detail.row.members;
    let leader = members.iter().find(|member| member.state == ReplicaState::Leader);
    if let Some(log) = leader.and_then(|leader| leader.log) {
        return log.is_internal(index);
    }
    let live = members.iter().filter(|member| !member.state.is_unresponsive());
    let logs: Vec<ReplicaLog> =
        live.filter_map(|member| member.log).filter(|log| log.last_index >= index).collect();
    !logs.is_empty() && logs.iter().all(|log| log.is_internal(index))
}
