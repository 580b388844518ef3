//! The checkers, which look at each Region that the `patrol` hands them. Start at `checker`, which
//! finds the change for a Region that misses its placement rules. `repairs` starts its operator.
//! PD: `pkg/schedule/checker`.

pub(super) mod checker;
pub mod decision;
pub(super) mod deferrals;
pub(crate) mod forecast;
pub(super) mod merge_checker;
pub(super) mod patrol;
pub(super) mod repairs;
pub mod settled;
pub(super) mod strategy;
