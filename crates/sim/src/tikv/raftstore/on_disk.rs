//! The data that `tikv-ctl` reads and writes on a store's disk. TiKV: `src/server/debug.rs`.

use crate::base::sorted::SortedMap;
use std::sync::Arc;

use super::storage::{PeerStorage, conf_state};
use super::{DiskPeer, PeerFsm, Store};
use crate::base::ids::{RegionId, StoreId};
use crate::base::region::{PeerRole, Region};
use crate::proto::command::RemoveFailStores;
use crate::proto::refusal::{Refusal, StartError, TikvCtlError};

/// The state of one peer on a store's disk. kvproto: `RegionLocalState`, `RaftLocalState`,
/// `RaftApplyState`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerOnDisk {
    /// The region as applied.
    pub region: Arc<Region>,
    pub term: u64,
    /// The peer it voted for; 0 for none.
    pub vote: u64,
    pub commit: u64,
    pub last_index: u64,
    pub applied: u64,
    /// Index and term of the last entry that was taken off the log.
    pub truncated: (u64, u64),
}

impl PeerStorage {
    fn peer_on_disk(&self) -> PeerOnDisk {
        let truncated = self.truncated_index;
        PeerOnDisk {
            region: self.region.clone(),
            term: self.hard_state.term,
            vote: self.hard_state.vote,
            commit: self.hard_state.commit,
            last_index: self.last_entry_index(),
            applied: self.applied,
            truncated: (truncated, self.term_at(truncated).unwrap_or_default()),
        }
    }
}

impl PeerFsm {
    fn on_disk(&self) -> PeerOnDisk {
        self.node.store().peer_on_disk()
    }
}

impl Store {
    /// Every peer on its disk, whether it runs or not, by ascending region id.
    pub fn peers_on_disk(&self) -> SortedMap<RegionId, PeerOnDisk> {
        let running = self.peers.iter().map(|(id, peer)| (*id, peer.on_disk()));
        let stopped = self.disk.iter().map(|(id, peer)| (*id, peer.storage.peer_on_disk()));
        running.chain(stopped).collect()
    }

    pub fn peer_on_disk(&self, region: RegionId) -> Option<PeerOnDisk> {
        let stopped = || Some(self.disk.get(&region)?.storage.peer_on_disk());
        self.peers.get(&region).map(|peer| peer.on_disk()).or_else(stopped)
    }

    /// Fails if a region on the disk has no voter, which `remove-fail-stores` can cause. raft-rs
    /// refuses such a configuration, so the process ends at its start. TiKV: `fsm/store.rs:init`.
    pub(crate) fn check_voters(&self) -> Result<(), StartError> {
        let mut regions = self.disk.values().map(|peer| &peer.storage.region);
        match regions.find(|region| conf_state(region).voters.is_empty()) {
            Some(region) => Err(StartError::NoVoter { store: self.id(), region: region.id }),
            None => Ok(()),
        }
    }

    /// Checks that `tikv-ctl unsafe-recover remove-fail-stores` can run on this store's disk.
    pub(crate) fn check_remove_fail_stores(
        &self,
        request: &RemoveFailStores,
    ) -> Result<(), Refusal> {
        let refused = |fault| Err(Refusal::Disk { store: self.id(), fault });
        if self.is_running() {
            return refused(TikvCtlError::InUse);
        }
        if request.failed.contains(&self.id()) {
            return refused(TikvCtlError::IsFailed);
        }
        match request.regions.iter().find(|region| !self.disk.contains_key(region)) {
            Some(region) => refused(TikvCtlError::NoRegion(*region)),
            None => Ok(()),
        }
    }

    /// `tikv-ctl unsafe-recover remove-fail-stores`: removes the members on the failed stores from
    /// each peer's own member list, and keeps the epoch. TiKV: `remove_failed_stores`.
    ///
    /// Returns the Regions that have changed.
    pub(crate) fn remove_fail_stores(&mut self, request: &RemoveFailStores) -> Vec<RegionId> {
        let mut changed = Vec::new();
        // A request that names no region applies to all of them.
        let is_named =
            |region: &RegionId| request.regions.is_empty() || request.regions.contains(region);
        let peers = self.disk.iter_mut().filter(|(region, _)| is_named(region));
        for (_, DiskPeer { storage, .. }) in peers {
            let before = storage.region.clone();
            remove_members(
                Arc::make_mut(&mut storage.region),
                &request.failed,
                request.promote_learner,
            );
            if storage.region != before {
                changed.push(before.id);
            }
        }
        changed
    }

    /// `tikv-ctl tombstone`: replaces a peer by a tombstone with the members that PD knows, or else
    /// with its own. TiKV: `set_region_tombstone`, `set_region_tombstone_by_id`.
    pub(crate) fn set_tombstone(&mut self, region: RegionId, at_pd: Option<Arc<Region>>) {
        if let Some(peer) = self.disk.remove(&region) {
            self.place_tombstone(at_pd.unwrap_or(peer.storage.region), peer.id);
        }
    }
}

/// Drops the members on `failed` stores. With `promote_learner`, a lone learner becomes a voter.
fn remove_members(region: &mut Region, failed: &[StoreId], promote_learner: bool) {
    region.peers.retain(|peer| !failed.contains(&peer.store));
    // Only a sole survivor is promoted: with others left, one of them could have a longer log.
    if let [only] = region.peers.as_mut_slice()
        && promote_learner
        && only.role == PeerRole::Learner
    {
        only.role = PeerRole::Voter;
    }
}
