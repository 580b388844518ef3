//! The order in which an event lists its causes.

use crate::base::ids::EventId;
use crate::base::sorted::StableSort;

/// Sorts the causes with the latest event first, and removes duplicates.
pub(crate) fn latest_first(mut causes: Vec<EventId>) -> Vec<EventId> {
    causes.stable_sort_by(|a, b| b.cmp(a));
    causes.dedup();
    causes
}
