//! Draws the view of the whole cluster, in which each Region is a row.

pub(super) mod leader_share;
pub(super) mod row_labels;
pub(super) mod rows;
