//! The findings about stores and their nodes: silent, leaving, given up, refused, or short of
//! space. Start at `states`, which explains the stores that are down or leaving.

pub(crate) mod disks;
pub(crate) mod down_nodes;
pub(crate) mod failed_starts;
pub(crate) mod given_up_stores;
pub(crate) mod lack_of_room;
mod majority_start;
pub(crate) mod network;
pub(crate) mod readmit;
pub mod rebuild;
pub(crate) mod refused_starts;
pub(crate) mod shortfalls;
pub(crate) mod side_effects;
pub(crate) mod silent_stores;
pub(crate) mod states;
pub(crate) mod unusable_stores;
