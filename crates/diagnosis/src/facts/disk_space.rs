//! Whether a store's disk is low on space or full, by the rules of PD and TiKV.

use cluster_snapshot::{Snapshot, Store};
use sim::disk::{DiskSpace, DiskUsage, GIB};
use sim::health::SpaceState;
use sim::pd::records::store_load::is_low_space;
use sim::{ScheduleConfig, StoreId};

use super::is_heard;

/// A Region count too high for PD's exception from `low-space-ratio` for stores with few Regions.
const MANY_REGIONS: u64 = u64::MAX;

/// PD's `low-space-ratio` in thousandths, or else its default.
pub(crate) fn low_space_ratio(snapshot: &Snapshot) -> u64 {
    snapshot.config.low_space_ratio.unwrap_or(ScheduleConfig::default().low_space_ratio)
}

/// Whether a disk is past `low-space-ratio`, even if PD exempts its store for having few Regions.
pub(crate) fn is_past_space_ratio(snapshot: &Snapshot, disk: DiskSpace) -> bool {
    is_low_space(disk, low_space_ratio(snapshot), || MANY_REGIONS)
}

/// Whether the store's `disk` has enough space, is low on space, or is full.
pub(crate) fn space_state(snapshot: &Snapshot, store: &Store, disk: DiskSpace) -> SpaceState {
    // PD exempts a store with few Regions from `low-space-ratio`, and goes by its own count even
    // where that is too low. If the count is unknown, assume that the store is not exempt.
    let regions = || store.region_count.unwrap_or(MANY_REGIONS);
    let is_low = is_low_space(disk, low_space_ratio(snapshot), regions);

    // TiKV's default reserve of 5 GiB would take most of a small disk. Assume that the reserve was
    // lowered there, so that the disk is not full while over a twentieth of it is free.
    let is_small = disk.capacity_mib <= 10 * GIB;
    if is_small && 20 * disk.available_mib > disk.capacity_mib {
        return if is_low { SpaceState::Low } else { SpaceState::Enough };
    }
    // TiFlash keeps replicating on a full disk only while it runs. Once it is silent, the disk may
    // be why, and may keep it from starting (tiflash#6360).
    if is_heard(snapshot, store) == Some(false) && disk.usage() != DiskUsage::Normal {
        return SpaceState::Full;
    }
    SpaceState::from_disk(disk, store.meta.engine, is_low)
}

/// Whether a store's disk was full at its last heartbeat. PD keeps the figures of a silent store.
pub(crate) fn was_full(snapshot: &Snapshot, id: StoreId) -> bool {
    snapshot.stores.get(&id).is_some_and(|store| {
        store.space.is_some_and(|disk| space_state(snapshot, store, disk) == SpaceState::Full)
    })
}
