//! Operators: the changes that PD has decided on for a Region. The `builder` makes the [`steps`] of
//! an [`operator`], and `scheduling` runs them within the stores' `limits`.
//! PD: `pkg/schedule/operator`.

pub(super) mod builder;
pub(super) mod change;
pub(super) mod cluster_info;
pub(super) mod limits;
pub mod operator;
pub(super) mod ranges;
pub(super) mod scheduling;
pub mod steps;
