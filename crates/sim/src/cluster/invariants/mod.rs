//! The invariants whose check needs the whole cluster: `safety` has those that must always hold,
//! and `liveness` those that must hold eventually. Invariants that can be checked at a single
//! event, such as an election, are in `runtime::checker`.

mod liveness;
mod safety;

#[cfg(test)]
mod liveness_tests;
#[cfg(test)]
mod tests;

pub use crate::proto::invariant::{ALL, Invariant, InvariantKind, Violation};
pub use liveness::{MAX_FAILED_RESOLVES, liveness_violations};
pub(crate) use safety::safety_violations;
pub use safety::{holes, replaced_while_moved};
