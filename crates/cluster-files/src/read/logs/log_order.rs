//! Finds the order in which the lines of one log were written, from their times alone.
//!
//! A viewer may show the newest line first, and `cat` may join rotated pieces in any order. But
//! `cat` also joins the logs of several nodes, and sorting those would let the start of one node
//! end the crash of another. So pieces are only reordered if their times do not overlap. Otherwise
//! the order is unknown, and the log counts as damaged.

use std::cmp::Ordering;
use std::ops::Range;

use sim::ids::SECOND;

/// Threads take the time before they write a line, so neighbors can be out of order by this much.
pub(crate) const JITTER_MS: u64 = SECOND;

/// If the time jumps back more often, that is not because pieces were joined.
const MAX_JUMPS: usize = 1_000;

/// The times of the first and the last line of a piece.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TimeSpan {
    pub(crate) first_ms: u64,
    pub(crate) last_ms: u64,
}

impl TimeSpan {
    pub(crate) fn precedes(self, next: TimeSpan) -> bool {
        self.last_ms <= next.first_ms + JITTER_MS
    }
}

/// The indexes of the `lines` in the order of writing. A line without a time keeps its neighbors.
pub(crate) fn written_order(
    lines: Range<usize>,
    time_of: impl Fn(usize) -> Option<u64>,
) -> Vec<usize> {
    let mut order: Vec<usize> = lines.clone().collect();
    if is_newest_first(lines.filter_map(&time_of)) {
        order.reverse();
    }

    let mut pieces = find_pieces(order.iter().map(|index| time_of(*index)));
    pieces.sort_by_key(|(span, _)| *span);
    if pieces.len() < 2 || !pieces.is_sorted_by(|(span, _), (next, _)| span.precedes(*next)) {
        return order;
    }
    pieces.into_iter().flat_map(|(_, positions)| &order[positions]).copied().collect()
}

/// The latest of these `times` from which the time jumps back; `None` if it never does.
pub(crate) fn disordered_until(times: impl Iterator<Item = u64>) -> Option<u64> {
    let mut latest = 0;
    let mut until = None;
    for time in times {
        if jumps_back(latest, time) {
            until = Some(latest);
        }
        latest = latest.max(time);
    }
    until
}

/// Whether the time falls more often than it rises.
fn is_newest_first(times: impl Iterator<Item = u64> + Clone) -> bool {
    let steps = times.clone().zip(times.skip(1)).map(|(time, next)| next.cmp(&time));
    let count = |direction| steps.clone().filter(|step| *step == direction).count();
    count(Ordering::Less) > count(Ordering::Greater)
}

/// Finds the pieces that were joined into one file. Empty if the time never jumps back.
///
/// A piece begins where the time jumps back, and the time that it jumps to is a *target*. A piece
/// also begins where the time skips forward over a target. For example, if the pieces are in the
/// order 1, 3, 2, only the start of 2 shows that 1 and 3 are two pieces.
fn find_pieces(times: impl Iterator<Item = Option<u64>> + Clone) -> Vec<(TimeSpan, Range<usize>)> {
    let mut targets = Vec::new();
    let mut latest = 0;
    for time in times.clone().flatten() {
        if jumps_back(latest, time) {
            targets.push(time);
            latest = time;
        }
        latest = latest.max(time);
    }
    let Some(first_ms) = times.clone().flatten().next() else { return Vec::new() };
    if targets.is_empty() || targets.len() > MAX_JUMPS {
        return Vec::new();
    }
    // The first piece may belong into a gap, too.
    targets.push(first_ms);
    // A cut can reveal the start of another piece, as that of 3 in 2, 4, 1, 3. Further rounds would
    // begin to interleave the logs of several nodes.
    let pieces = split_at(times.clone(), targets, first_ms);
    split_at(times, pieces.iter().map(|(span, _)| span.first_ms).collect(), first_ms)
}

fn jumps_back(latest_ms: u64, time_ms: u64) -> bool {
    time_ms + JITTER_MS < latest_ms
}

fn split_at(
    times: impl Iterator<Item = Option<u64>>,
    mut targets: Vec<u64>,
    first_ms: u64,
) -> Vec<(TimeSpan, Range<usize>)> {
    targets.sort_unstable();
    let skips_target = |latest: u64, time: u64| {
        let next_target = targets.get(targets.partition_point(|target| *target <= latest));
        next_target.is_some_and(|target| *target < time)
    };

    let mut pieces = Vec::new();
    let mut span = TimeSpan { first_ms, last_ms: first_ms };
    let mut positions = 0..0;
    for time in times {
        if let Some(time) = time {
            if jumps_back(span.last_ms, time) || skips_target(span.last_ms, time) {
                pieces.push((span, positions.clone()));
                span = TimeSpan { first_ms: time, last_ms: time };
                positions.start = positions.end;
            }
            span.last_ms = span.last_ms.max(time);
        }
        positions.end += 1;
    }
    pieces.push((span, positions));
    pieces
}

#[cfg(test)]
mod tests {
    use super::written_order;

    /// Reorders lines that are given as their times in seconds. 0 is a line without a time.
    fn reordered(seconds: &[u64]) -> Vec<u64> {
        let time_of = |index: usize| Some(seconds[index] * 1_000).filter(|time| *time > 0);
        written_order(0..seconds.len(), time_of).into_iter().map(|index| seconds[index]).collect()
    }

    #[test]
    fn pieces_are_sorted_unless_they_overlap() {
        for saved in [
            [60, 50, 40, 0, 30, 20, 10],
            [50, 60, 30, 0, 40, 10, 20],
            [10, 20, 50, 60, 30, 0, 40],
            [30, 0, 40, 10, 20, 50, 60],
            [20, 10, 60, 50, 40, 0, 30],
        ] {
            assert_eq!(reordered(&saved), [10, 20, 30, 0, 40, 50, 60], "{saved:?}");
        }
        for saved in [[10, 30, 50, 20, 40, 60], [10, 21, 20, 30, 40, 50]] {
            assert_eq!(reordered(&saved), saved);
        }
    }
}
