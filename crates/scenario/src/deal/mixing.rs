//! Mixes generated Regions over the stores. The even layout puts them on a few fixed sets of
//! stores. In a real cluster, any stores that may share a Region do, so one more stopped store
//! costs a majority there. A drill has to show that too.

use sim::region::{Peer, PeerRole};
use sim::store::StoreMeta;
use sim::{Setup, StoreId};

use crate::file::deal::voters;
use crate::file::variant::split_mix64;

/// Lets each voter change places with one of another Region. Each store keeps its numbers of
/// replicas and leaders, and each Region the distances between its voters. Saved runs depend on the
/// result.
pub(super) fn mix_voters(setup: &mut Setup) {
    let region_count = setup.regions.len();
    let voter_count = setup.regions.iter().map(|region| voters(region).len()).min().unwrap_or(0);
    let mut draw = 0;
    for first in 0..region_count {
        // The first voter of a generated Region leads it, and stays.
        for first_position in 1..voter_count {
            draw += 1;
            let second = (split_mix64(draw) % region_count as u64) as usize;
            let Some(second_position) = (1..voter_count).find(|position| {
                let first_store = setup.regions[first].region.peers[first_position].store;
                let second_store = setup.regions[second].region.peers[*position].store;
                can_take_place(setup, first, first_store, second_store)
                    && can_take_place(setup, second, second_store, first_store)
            }) else {
                continue;
            };

            let first_store = setup.regions[first].region.peers[first_position].store;
            let second_peer = &mut setup.regions[second].region.peers[second_position];
            let second_store = std::mem::replace(&mut second_peer.store, first_store);
            setup.regions[first].region.peers[first_position].store = second_store;
        }
    }
}

/// Whether the store `new` is as far from each other voter of a Region as `old` is.
fn can_take_place(setup: &Setup, region_index: usize, old: StoreId, new: StoreId) -> bool {
    let region = &setup.regions[region_index].region;
    let distance = |from, to| store(setup, from).distance(store(setup, to), &setup.location_labels);
    let is_other_voter = |peer: &&Peer| peer.role == PeerRole::Voter && peer.store != old;
    let mut others = region.peers.iter().filter(is_other_voter);
    region.peer_on(new).is_none()
        && others.all(|other| distance(old, other.store) == distance(new, other.store))
}

fn store(setup: &Setup, id: StoreId) -> &StoreMeta {
    let store = setup.stores.iter().find(|store| store.meta.id == id);
    &store.expect("Regions are generated on the cluster's stores").meta
}
