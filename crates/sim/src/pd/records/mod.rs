//! PD's records of stores and Regions, as heartbeats and commands leave them. Start at [`stores`]
//! and [`region_tree`]. PD: `pkg/core`, `server/cluster`.

pub mod region_check;
pub mod region_tree;
pub(super) mod scheduler_config;
pub(super) mod store_check;
pub mod store_deletion;
pub(super) mod store_labels;
pub(super) mod store_life;
pub mod store_load;
pub mod stores;
