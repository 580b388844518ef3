//! Which Regions can elect a leader without some stores, and what the others lack for it.

use crate::base::ids::StoreId;
use crate::base::region::{Peer, PeerRole, Region};
use crate::base::sorted::Order;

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

/// Whether the peers that answer are enough to elect a leader and to commit.
pub fn has_majority(region: &Region, answers: impl Fn(Peer) -> bool) -> bool {
    configurations(region).all(|voters| missing(voters, &answers) == 0)
}

/// What `region` lacks for a majority; nothing if it can elect a leader.
fn shortages(region: &Region, is_dead: impl Fn(StoreId) -> bool) -> Vec<Shortage> {
    let lacking = configurations(region).filter_map(|voters| {
        let missing = missing(voters.clone(), |peer| !is_dead(peer.store));
        (missing > 0).then(|| {
            let dead = voters.map(|peer| peer.store).filter(|store| is_dead(*store));
            let mut dead: Vec<StoreId> = dead.collect();
            dead.order();
            Shortage { dead, missing }
        })
    });
    let mut shortages: Vec<Shortage> = lacking.collect();
    shortages.dedup();
    shortages
}

/// The voters of each configuration. In a joint state there are two, and each needs a majority.
/// Learners never count. PD: `unsafe_recovery_controller.go:canElectLeader`.
fn configurations(region: &Region) -> impl Iterator<Item = impl Iterator<Item = Peer> + Clone> {
    let halves = [PeerRole::IncomingVoter, PeerRole::DemotingVoter].into_iter();
    halves.take(1 + usize::from(region.in_joint_state())).map(|half| {
        region
            .peers
            .iter()
            .copied()
            .filter(move |peer| [PeerRole::Voter, half].contains(&peer.role))
    })
}

/// How many more voters have to answer.
fn missing(voters: impl Iterator<Item = Peer>, answers: impl Fn(Peer) -> bool) -> usize {
    let (all, answering) =
        voters.fold((0_usize, 0), |(all, some), peer| (all + 1, some + usize::from(answers(peer))));
    (all / 2 + 1).saturating_sub(answering)
}
