//! Placement rules: which of them apply to a key (`rules`), and how a Region's members [`fit`]
//! them. PD: `pkg/schedule/placement`.

pub mod fit;
pub(super) mod rules;
