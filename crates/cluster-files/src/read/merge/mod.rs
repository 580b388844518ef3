//! Merges the descriptions that several programs give of one store, Region or member of PD, and
//! checks the result.

pub(super) mod cross_checks;
pub(super) mod cut_peers;
pub(super) mod new_leader;
pub(super) mod partial_lists;
pub(super) mod pd_members;
pub(super) mod regions;
pub(super) mod stores;
