//! Draws the view of the whole cluster, in which each Region is a row, and the way of an
//! application's data to those rows. Start at `rows.rs`.

pub(super) mod data_path;
pub(super) mod leader_share;
pub(super) mod row_labels;
pub(super) mod rows;
