//! The space on a store's disk, and when TiKV considers the disk full.

/// MiB in a GiB.
pub const GIB: u64 = 1_024;
/// MiB in a TiB.
pub const TIB: u64 = 1_024 * GIB;
/// TiKV reserves this much, or 5% of the capacity if that is more. TiKV: `storage.reserve-space`.
const RESERVE_MIB: u64 = 5 * GIB;

/// The sizes in a store heartbeat. kvproto: `pdpb.StoreStats`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DiskSpace {
    pub capacity_mib: u64,
    /// The space that the store's replicas take.
    pub used_mib: u64,
    /// The space left by the replicas and other files.
    pub available_mib: u64,
}

/// How full TiKV finds its disk. kvproto: `disk_usage.DiskUsage`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DiskUsage {
    /// More than the reserve is available.
    Normal,
    /// At most the reserve is available: the store refuses writes.
    AlmostFull,
    /// At most half of the reserve is available: no leader can be transferred to the store, either.
    AlreadyFull,
}

impl DiskSpace {
    pub(crate) fn new(capacity_mib: u64, used_mib: u64, other_mib: u64) -> DiskSpace {
        let available_mib = capacity_mib.saturating_sub(used_mib + other_mib);
        DiskSpace { capacity_mib, used_mib, available_mib }
    }

    /// How much of the disk is taken, by replicas and other files, rounded down.
    pub fn used_percent(self) -> u64 {
        (self.capacity_mib - self.available_mib) * 100 / self.capacity_mib.max(1)
    }

    /// Compares the available space with TiKV's reserve.
    /// TiKV: `components/server/src/common.rs:DiskUsageChecker`.
    pub fn usage(self) -> DiskUsage {
        // The reserve is 5% of the capacity, but at least `RESERVE_MIB`.
        let reserve = RESERVE_MIB.max(self.capacity_mib / 20);
        if self.available_mib <= reserve / 2 {
            DiskUsage::AlreadyFull
        } else if self.available_mib <= reserve {
            DiskUsage::AlmostFull
        } else {
            DiskUsage::Normal
        }
    }
}
