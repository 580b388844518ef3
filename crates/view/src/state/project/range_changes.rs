//! Recognizes splits and merges that some stores have yet to apply.
//!
//! Each store applies a split or a merge when the log entry reaches it. Until the last one has, a
//! Region has members without a peer: not yet created after a split, and already destroyed after a
//! merge. Neither is a fault, so the view must not take them for dead members.

use sim::Cluster;
use sim::health::Facts;
use sim::raftstore::Store;
use sim::region::{Peer, PeerRole, Region};

/// Whether a member's store has no peer for it only because it has yet to apply the split that
/// created `region`. The store then still has these keys in an older Region.
pub(super) fn awaits_split(cluster: &Cluster, region: &Region, member: Peer) -> bool {
    let Some(store) = cluster.store(member.store) else { return false };
    if store.peer(region.id).is_some() || store.tombstone_of(region.id).is_some() {
        return false;
    }
    regions_covering(store, region).any(|parent| parent.epoch.version < region.epoch.version)
}

/// Whether a store has merged `region` into a newer one. Its other peers will follow.
pub(super) fn is_merged_away(cluster: &Cluster, region: &Region) -> bool {
    // Learners are skipped for speed: a recovery can leave thousands of destroyed ones.
    let mut voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    voters.any(|voter| {
        let Some(store) = cluster.store(voter.store) else { return false };
        store.tombstone_of(region.id) == Some(voter.id)
            && regions_covering(store, region)
                .any(|target| target.epoch.version > region.epoch.version)
    })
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

/// Corrects the input of the health rules: a merged Region is gone, and a member that awaits a
/// split is new instead of absent.
pub(super) fn correct_facts(cluster: &Cluster, facts: &mut Facts<'_>) {
    if !facts.peers.values().any(|peer| peer.is_absent) {
        return;
    }
    facts.regions.retain(|listed| !is_merged_away(cluster, listed.region));

    for listed in &facts.regions {
        for member in &listed.region.peers {
            if let Some(peer) = facts.peers.get_mut(&member.id)
                && peer.is_absent
                && awaits_split(cluster, listed.region, *member)
            {
                peer.is_absent = false;
                peer.is_empty = true;
            }
        }
    }
}
