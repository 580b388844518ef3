//! The blacklists between the members of a Region.

use sim::{RegionId, StoreId};

use crate::state::cluster_view::{LookupState, ReplicaMatrix};

/// The store `owner` does not connect to `target` again until it restarts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Blacklisting {
    pub owner: StoreId,
    pub target: StoreId,
}

impl ReplicaMatrix {
    /// The entries that separate two members of a Region, or will once the target has started. They
    /// are sorted by owner, and then by target.
    pub fn blacklistings_in(&self, region: RegionId) -> Vec<Blacklisting> {
        let mut entries = Vec::new();
        for lookup in self.failed_lookups.iter() {
            let is_target_needed = self.store(lookup.to).is_some_and(|target| {
                if target.is_stopped() { target.is_safe_to_start() } else { !target.is_gone() }
            });
            if lookup.state == LookupState::Blacklisted
                && is_target_needed
                && self.has_member(region, lookup.from)
                && self.has_member(region, lookup.to)
            {
                entries.push(Blacklisting { owner: lookup.from, target: lookup.to });
            }
        }
        entries
    }
}
