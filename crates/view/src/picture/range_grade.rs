//! The grade of a Region among key ranges. PD's bar and the counts of what is hidden all take it
//! from here, so that a count leads to as many bars of its color.

use crate::ClusterView;
use crate::judgement::{RegionHealth, region_health};
use crate::scene::Grade;
use crate::state::cluster_view::RegionRow;

/// Broken if the Region takes no writes, or PD has no record of it. At risk if a replica is
/// missing, behind or silent.
pub(super) fn grade_of(row: &RegionRow, view: &ClusterView) -> Grade {
    if !view.matrix.accepts_writes(row) || view.missing_record(row).is_some() {
        Grade::Broken
    } else if region_health(row, &view.matrix) == RegionHealth::Healthy {
        Grade::Neutral
    } else {
        Grade::AtRisk
    }
}
