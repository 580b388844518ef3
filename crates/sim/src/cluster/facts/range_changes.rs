//! Recognizes splits and merges that some stores have yet to apply.
//!
//! Each store applies a split or a merge when the log entry reaches it. Until the last one has, a
//! Region has members without a peer: not yet created after a split, and already destroyed after a
//! merge. Neither is a fault.

use crate::base::region::{Peer, PeerRole, Region};
use crate::cluster::Cluster;
use crate::tikv::raftstore::Store;

impl Cluster {
    /// Whether a member's store has no peer for it only because it has yet to apply the split that
    /// created `region`. The store then still has these keys in an older Region.
    pub fn awaits_split(&self, region: &Region, member: Peer) -> bool {
        let Some(store) = self.store(member.store) else { return false };
        if store.peer(region.id).is_some() || store.tombstone_of(region.id).is_some() {
            return false;
        }
        regions_covering(store, region).any(|parent| parent.epoch.version < region.epoch.version)
    }

    /// Whether a store has merged `region` into a newer one. Its other peers will follow.
    pub fn is_merged_away(&self, region: &Region) -> bool {
        // Learners are skipped for speed: a recovery can leave thousands of destroyed ones.
        let mut voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
        voters.any(|voter| {
            let Some(store) = self.store(voter.store) else { return false };
            store.tombstone_of(region.id) == Some(voter.id)
                && regions_covering(store, region)
                    .any(|target| target.epoch.version > region.epoch.version)
        })
    }
}

/// The Regions of a store's running peers that hold all keys of `region`.
fn regions_covering<'a>(store: &'a Store, region: &'a Region) -> impl Iterator<Item = &'a Region> {
    // An empty end key stands for the end of the key space.
    let reaches_end = |other: &Region| {
        other.end.is_empty() || (!region.end.is_empty() && region.end <= other.end)
    };
    let initialized = store.peers().filter(|peer| peer.is_initialized());
    initialized
        .map(|peer| &**peer.region())
        .filter(move |other| other.start <= region.start && reaches_end(other))
}
