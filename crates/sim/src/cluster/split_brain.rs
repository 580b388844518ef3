//! Finds keys that two leaders serve at once. Raft rules this out, unless an operator has replaced
//! a majority by force and the old one runs, so it is harm to the cluster and no broken invariant.

use super::Cluster;
use crate::base::ids::{RegionId, StoreId};
use crate::base::order;
use crate::proto::event::{EventKind, Subject};
use crate::tikv::raftstore::{PeerFsm, Store, has_quorum_without};

impl Cluster {
    /// The Regions whose keys have had two leaders at some time, each with its own majority.
    pub fn split_brain(&self) -> impl Iterator<Item = RegionId> {
        self.ctx.checker.split_brain.iter().copied()
    }

    /// Records a split brain of a Region whose leader or members have just changed.
    pub(super) fn check_split_brain(&mut self, region: RegionId) {
        let Some([one, rival]) = self.rival_leaders(region) else { return };
        let (store, other, rival) = (one.store(), rival.store(), rival.region_id());
        let checker = &mut self.ctx.checker;
        if checker.split_brain.contains(&rival) || !checker.split_brain.insert(region) {
            return;
        }
        let events = &self.ctx.events;
        let forced = checker.edit_of(region).or(events.latest(Subject::Recovery));
        let started = [store, other].map(|store| events.latest(Subject::Process(store)));
        let causes = order::nearest_first(started.into_iter().flatten().chain(forced).collect());
        self.ctx.emit(EventKind::SplitBrain { region, store, other }, causes);
    }

    fn rival_leaders(&self, region: RegionId) -> Option<[&PeerFsm; 2]> {
        self.stores().filter_map(|store| store.peer(region)).find_map(|one| {
            let own = self.majority_of(one)?;
            let is_apart = |stores: Vec<StoreId>| stores.iter().all(|store| !own.contains(store));
            let elsewhere = self.stores().filter(|store| !own.contains(&store.id()));
            let rival = elsewhere.flat_map(Store::peers).find(|rival| {
                rival.is_leader()
                    && rival.region().overlaps(one.region())
                    && self.majority_of(rival).is_some_and(is_apart)
            })?;
            Some([one, rival])
        })
    }

    /// The stores that follow a leader, if they are a majority of the members that it knows.
    fn majority_of(&self, leader: &PeerFsm) -> Option<Vec<StoreId>> {
        let follows = |store: &StoreId| {
            let peer = self.store(*store).and_then(|store| store.peer(leader.region_id()));
            peer.is_some_and(|peer| {
                peer.term() == leader.term() && peer.leader_id().is_none_or(|id| id == leader.id())
            })
        };
        let members = leader.region().peers.iter().map(|peer| peer.store);
        let (following, others): (Vec<StoreId>, Vec<StoreId>) = members.partition(follows);
        (leader.is_leader() && has_quorum_without(leader.region(), &others)).then_some(following)
    }
}
