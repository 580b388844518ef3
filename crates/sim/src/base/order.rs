//! The order in which an event lists its causes.

use crate::base::ids::EventId;
use crate::base::sorted::Order;

/// The latest event first, each once.
pub(crate) fn nearest_first(mut causes: Vec<EventId>) -> Vec<EventId> {
    causes.order_by(|a, b| b.cmp(a));
    causes.dedup();
    causes
}
