//! The checkers, which look at each Region that the `patrol` hands them. Start at `checker`, which
//! repairs a Region that misses its placement rules. PD: `pkg/schedule/checker`.

pub(super) mod checker;
pub mod decision;
pub(super) mod deferrals;
pub(crate) mod forecast;
pub(super) mod merge_checker;
pub(super) mod patrol;
pub(super) mod strategy;
