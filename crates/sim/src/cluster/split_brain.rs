//! Detects a split brain: keys that two leaders serve at once. Raft rules this out, unless an
//! operator has replaced a majority by force and the old one still runs. So it counts as harm to
//! the cluster, and not as a violated invariant.

use super::Cluster;
use crate::base::causes;
use crate::base::ids::{RegionId, StoreId};
use crate::health::quorum::has_majority;
use crate::proto::event::{EventKind, EventSubject};
use crate::tikv::raftstore::{PeerFsm, Store};

impl Cluster {
    /// The Regions whose keys have had two leaders at some time, each with its own majority.
    pub fn split_brain(&self) -> impl Iterator<Item = RegionId> {
        self.ctx.checker.split_brain.iter().copied()
    }

    /// Emits an event if a Region, whose leader or members have just changed, has a split brain.
    pub(super) fn check_split_brain(&mut self, region: RegionId) {
        let Some([leader, rival]) = self.rival_leaders(region) else { return };
        let store = leader.store();
        let other = rival.store();
        let rival_region = rival.region_id();

        // Report each pair of Regions only once, whichever of the two is checked first.
        let checker = &mut self.ctx.checker;
        if checker.split_brain.contains(&rival_region) {
            return;
        }
        let is_new = checker.split_brain.insert(region);
        if !is_new {
            return;
        }

        // The causes are the starts of both stores, and the forced change of members: an edit with
        // `tikv-ctl`, or else an unsafe recovery.
        let events = &self.ctx.events;
        let forced = checker.last_edit(region).or(events.latest(EventSubject::Recovery));
        let started = [store, other].map(|store| events.latest(EventSubject::Process(store)));
        let causes = causes::latest_first(started.into_iter().flatten().chain(forced).collect());
        self.ctx.emit(EventKind::SplitBrain { region, store, other }, causes);
    }

    /// A leader of `region` and another leader for some of its keys, whose majorities have no store
    /// in common.
    fn rival_leaders(&self, region: RegionId) -> Option<[&PeerFsm; 2]> {
        let mut peers = self.stores().filter_map(|store| store.peer(region));
        peers.find_map(|peer| Some([peer, self.rival_of(peer)?]))
    }

    /// Another leader for some of the keys of `leader`, followed by a majority on entirely
    /// different stores. `None` if there is none, or if `leader` does not lead a majority itself.
    fn rival_of(&self, leader: &PeerFsm) -> Option<&PeerFsm> {
        let majority = self.following_majority(leader)?;
        let is_disjoint =
            |stores: Vec<StoreId>| stores.iter().all(|store| !majority.contains(store));
        let other_stores = self.stores().filter(|store| !majority.contains(&store.id()));
        other_stores.flat_map(Store::peers).find(|rival| {
            rival.is_leader()
                && rival.region().overlaps(leader.region())
                && self.following_majority(rival).is_some_and(is_disjoint)
        })
    }

    /// The stores that follow `leader`. `None` unless it leads, and they are a majority of the
    /// members that it knows.
    fn following_majority(&self, leader: &PeerFsm) -> Option<Vec<StoreId>> {
        let follows = |store: &StoreId| {
            let peer = self.store(*store).and_then(|store| store.peer(leader.region_id()));
            // A peer in the leader's term follows it, even if it has not heard from it yet.
            peer.is_some_and(|peer| {
                peer.term() == leader.term() && peer.leader_id().is_none_or(|id| id == leader.id())
            })
        };
        let members = leader.region().peers.iter().map(|peer| peer.store);
        let following: Vec<StoreId> = members.filter(follows).collect();
        let leads_majority = leader.is_leader()
            && has_majority(leader.region(), |peer| following.contains(&peer.store));
        leads_majority.then_some(following)
    }
}
