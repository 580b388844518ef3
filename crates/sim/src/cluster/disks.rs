//! How full the disks of a cluster are, and the commands that fill and resize them.

use super::Cluster;
use crate::base::disk::DiskSpace;
use crate::base::ids::{EventId, RegionId, StoreId};
use crate::proto::fault::FaultError;
use crate::proto::refusal::Refusal;
use crate::tikv::raftstore::has_quorum_without;

impl Cluster {
    /// The space on a store's disk now. PD knows it only from the last heartbeat.
    pub fn disk(&self, store: StoreId) -> Option<DiskSpace> {
        Some(self.ctx.disks.space(store, self.stores.get(&store)?.used_mib()))
    }

    /// Whether a Region refuses writes because of full disks: its leader reaches a majority, but
    /// not a majority with free space. For example, with one of three voters unreachable, one full
    /// disk is enough.
    pub fn refuses_writes_for_space(&self, region: RegionId) -> bool {
        if !self.ctx.disks.is_any_full() {
            return false;
        }
        let Some(leader) = self.leader_of(region) else { return false };

        let mut unusable_stores = self.silent_members(leader);
        let reaches_majority = has_quorum_without(leader.region(), &unusable_stores);
        unusable_stores.extend(self.full_stores());
        let has_majority_with_space = has_quorum_without(leader.region(), &unusable_stores);
        reaches_majority && !has_majority_with_space
    }

    /// The running stores that have found their disks full.
    pub(super) fn full_stores(&self) -> impl Iterator<Item = StoreId> {
        self.ctx.disks.full_stores().filter(|store| self.stores[store].is_running())
    }

    pub(super) fn check_fill_disk(&self, store: StoreId, percent: u64) -> Result<(), Refusal> {
        self.require_store(store)?;
        if percent <= 100 { Ok(()) } else { Err(FaultError::DiskOverfull(store).into()) }
    }

    pub(super) fn check_resize_disk(&self, store: StoreId, mib: u64) -> Result<(), Refusal> {
        let space = self.disk(store).ok_or(Refusal::UnknownStore(store))?;
        let holds_current_data = space.capacity_mib - space.available_mib <= mib;
        if holds_current_data { Ok(()) } else { Err(FaultError::DiskOverfull(store).into()) }
    }

    pub(super) fn fill_disk(&mut self, store: StoreId, percent: u64, cause: EventId) {
        let space = self.disk(store).expect("the command was checked");
        self.ctx.disks.fill(store, space, percent);
        self.recheck_disk(store, cause);
    }

    pub(super) fn resize_disk(&mut self, store: StoreId, mib: u64, cause: EventId) {
        self.ctx.disks.resize(store, mib);
        self.recheck_disk(store, cause);
    }

    /// Lets a store notice at once that its disk has changed, unless it is stopped or stalled.
    fn recheck_disk(&mut self, id: StoreId, cause: EventId) {
        if self.is_paused(id) {
            return;
        }
        if let Some(store) = self.stores.get_mut(&id).filter(|store| store.is_running()) {
            store.check_disk(Some(cause), &mut self.ctx);
        }
    }
}
