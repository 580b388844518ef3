//! Which Regions can elect a leader without some stores, and what the others lack for it.

use sim::StoreId;
use sim::region::{Peer, PeerRole, Region};

/// How a Region stands while some stores are dead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Standing {
    /// It has no peer on a dead store.
    Untouched,
    /// It has one, and a majority of its voters is alive all the same.
    Degraded,
    /// No leader can be elected, but some voter is alive.
    MajorityLost,
    /// No voter is alive.
    AllVotersLost,
}

/// What keeps a Region from electing a leader: too many dead voters in one configuration.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shortage {
    /// The stores of the dead voters, ascending.
    pub dead: Vec<StoreId>,
    /// How many of them have to come back. More than there are if the Region has no voters at all.
    pub missing: usize,
}

/// How `region` stands without the dead stores, and what it lacks for a majority.
pub fn standing(region: &Region, is_dead: impl Fn(StoreId) -> bool) -> (Standing, Vec<Shortage>) {
    let shortages = shortages(region, &is_dead);
    let lives = |peer: &Peer| peer.role != PeerRole::Learner && !is_dead(peer.store);
    let standing = if !region.peers.iter().any(lives) {
        Standing::AllVotersLost
    } else if !shortages.is_empty() {
        Standing::MajorityLost
    } else if region.peers.iter().any(|peer| is_dead(peer.store)) {
        Standing::Degraded
    } else {
        Standing::Untouched
    };
    (standing, shortages)
}

/// Whether `region` can elect a leader with the living stores.
pub(crate) fn has_majority(region: &Region, is_alive: impl Fn(StoreId) -> bool) -> bool {
    shortages(region, |store| !is_alive(store)).is_empty()
}

/// What `region` lacks for a majority; nothing if it can elect a leader. In a joint state each of
/// the two configurations needs a majority. Learners never count.
/// PD: `unsafe_recovery_controller.go:canElectLeader`.
fn shortages(region: &Region, is_dead: impl Fn(StoreId) -> bool) -> Vec<Shortage> {
    let incoming = |role| matches!(role, PeerRole::Voter | PeerRole::IncomingVoter);
    let outgoing = |role| matches!(role, PeerRole::Voter | PeerRole::DemotingVoter);
    let lacks = |votes: fn(PeerRole) -> bool| {
        let voters = || region.peers.iter().filter(move |peer| votes(peer.role));
        let majority = voters().count() / 2 + 1;
        let alive = voters().filter(|peer| !is_dead(peer.store)).count();
        (alive < majority).then(|| {
            let dead = voters().map(|peer| peer.store).filter(|store| is_dead(*store));
            let mut dead: Vec<StoreId> = dead.collect();
            dead.sort_unstable();
            Shortage { dead, missing: majority - alive }
        })
    };
    let mut shortages: Vec<Shortage> = lacks(incoming).into_iter().chain(lacks(outgoing)).collect();
    // Outside a joint state both are the same configuration.
    shortages.dedup();
    shortages
}
