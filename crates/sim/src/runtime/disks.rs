//! The disks of all machines: their capacities, and the "other files" with which `fill disk` takes
//! up space beside the store's own data.

use crate::base::disk::{DiskSpace, DiskUsage};
use crate::base::ids::StoreId;
use crate::base::sorted::SortedMap;
use crate::proto::fault::Fault;
use crate::proto::setup::Setup;

#[derive(Debug)]
pub(crate) struct Disks {
    default_mib: u64,
    capacities_mib: SortedMap<StoreId, u64>,
    other_files: SortedMap<StoreId, OtherFiles>,
    /// The stores that have found their disks full or almost full. TiKV reports that to the other
    /// stores with every Raft message; here they know at once.
    full: SortedMap<StoreId, DiskUsage>,
}

#[derive(Debug)]
struct OtherFiles {
    mib: u64,
    /// How full the disk was, in percent, right after they were written.
    percent: u64,
}

impl Disks {
    pub(crate) fn from_setup(setup: &Setup) -> Disks {
        Disks {
            default_mib: setup.default_capacity_mib(),
            capacities_mib: setup.capacities_mib.clone(),
            other_files: SortedMap::new(),
            full: SortedMap::new(),
        }
    }

    /// The space of a store whose replicas take `used_mib`.
    pub(crate) fn space(&self, store: StoreId, used_mib: u64) -> DiskSpace {
        let capacity_mib = self.capacities_mib.get(&store).copied().unwrap_or(self.default_mib);
        let other_mib = self.other_files.get(&store).map_or(0, |files| files.mib);
        DiskSpace::new(capacity_mib, used_mib, other_mib)
    }

    pub(crate) fn resize(&mut self, store: StoreId, mib: u64) {
        self.capacities_mib.insert(store, mib);
    }

    /// Replaces the other files on a disk with as many as make it `percent` full.
    pub(crate) fn fill(&mut self, store: StoreId, space: DiskSpace, percent: u64) {
        let target_mib = (space.capacity_mib * percent).div_ceil(100);
        match target_mib.saturating_sub(space.used_mib) {
            0 => self.other_files.remove(&store),
            mib => self.other_files.insert(store, OtherFiles { mib, percent }),
        };
    }

    /// The stores that have other files on their disks.
    pub(crate) fn filled_stores(&self) -> Vec<StoreId> {
        self.other_files.keys().copied().collect()
    }

    /// Gives the `new` store on the machine of the `old` one an empty disk of the same capacity.
    pub(crate) fn replace(&mut self, old: StoreId, new: StoreId) {
        self.other_files.remove(&old);
        if let Some(mib) = self.capacities_mib.get(&old) {
            self.resize(new, *mib);
        }
    }

    pub(crate) fn is_any_full(&self) -> bool {
        !self.full.is_empty()
    }

    /// The usage level that the store found at its last disk check.
    pub(crate) fn usage(&self, store: StoreId) -> DiskUsage {
        self.full.get(&store).copied().unwrap_or(DiskUsage::Normal)
    }

    pub(crate) fn set_usage(&mut self, store: StoreId, usage: DiskUsage) {
        match usage {
            DiskUsage::Normal => self.full.remove(&store),
            DiskUsage::AlmostFull | DiskUsage::AlreadyFull => self.full.insert(store, usage),
        };
    }

    pub(crate) fn faults(&self) -> impl Iterator<Item = Fault> {
        self.other_files.iter().map(|(store, files)| Fault::FilledDisk(*store, files.percent))
    }
}
