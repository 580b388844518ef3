//! How full the disks of a cluster are, and the commands that fill and resize them.

use super::Cluster;
use crate::base::disk::DiskSpace;
use crate::base::ids::{EventId, StoreId};
use crate::proto::fault::FaultError;
use crate::proto::refusal::Refusal;

impl Cluster {
    /// The space on a store's disk now. PD knows it only from the last heartbeat.
    pub fn disk(&self, store: StoreId) -> Option<DiskSpace> {
        Some(self.ctx.disks.space(store, self.stores.get(&store)?.used_mib()))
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
