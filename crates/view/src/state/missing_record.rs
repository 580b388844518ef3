//! Whether PD's Region cache has a Region at all, and why not. The picture and the texts ask here,
//! because a missing record says nothing about which members PD will list.

use sim::RegionId;

use crate::state::cluster_view::{ClusterView, RegionRow};

/// The reason why PD has no record of a Region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MissingRecord {
    /// PD has accepted no report of a leader since it cleared its cache, or the Region is new.
    Unreported,
    /// PD rejects the leader's reports as stale, because it has loaded this overlapping Region with
    /// a newer version from its storage.
    RejectedFor(RegionId),
}

impl ClusterView {
    /// `None` if PD has a record of the Region, even an outdated one.
    pub fn missing_record(&self, row: &RegionRow) -> Option<MissingRecord> {
        if row.occupied_cells.iter().any(|index| row.cells[*index].in_pd.is_some()) {
            return None;
        }
        let own = &row.configuration;
        let mut obstacles = self.pd.regions_in_the_way.iter();
        let newer =
            obstacles.find(|other| other.overlaps(own) && other.epoch.version > own.epoch.version);
        Some(match newer {
            Some(newer) if row.leader.is_some() => MissingRecord::RejectedFor(newer.id),
            Some(_) | None => MissingRecord::Unreported,
        })
    }
}
