//! After an incident, the large value stays the incident's for as long as that is the worst thing
//! on the screen. A [`FailedService`] takes its place if the visitor's actions break more.

use super::{ContrastMeasure, Scene};
use crate::ClusterView;
use crate::judgement::Outage;
use crate::state::cluster_view::RegionRow;

/// A service that has worked in some cluster before the visitor's actions, and now fails there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailedService {
    /// Writes to the enlarged Region.
    WritesToRegion,
    /// Writes to other Regions, or to any if none is enlarged.
    Writes,
    /// Queries on the scene's TiFlash replicas.
    Queries,
}

impl FailedService {
    /// The worst service that fails `now` for longer than an election, and did not `before`. Both
    /// lists have a view for each cluster. The service that is `shown` already stays until it works
    /// again, also through the election after a repair.
    pub fn find(
        before: &[&ClusterView],
        now: &[&ClusterView],
        scene: &Scene,
        shown: Option<FailedService>,
    ) -> Option<FailedService> {
        let worst_first =
            [FailedService::WritesToRegion, FailedService::Writes, FailedService::Queries];
        worst_first.into_iter().find(|service| {
            before.iter().zip(now).any(|(before, now)| {
                let mut failing = service.newly_failing_rows(before, now, scene);
                failing.any(|row| shown == Some(*service) || service.is_lasting(row, now))
            })
        })
    }

    /// The measure that the service belongs to.
    pub fn measure(self) -> ContrastMeasure {
        match self {
            FailedService::WritesToRegion | FailedService::Writes => ContrastMeasure::Unavailable,
            FailedService::Queries => ContrastMeasure::Tiflash,
        }
    }

    fn newly_failing_rows<'a>(
        self,
        before: &'a ClusterView,
        now: &'a ClusterView,
        scene: &'a Scene,
    ) -> impl Iterator<Item = &'a RegionRow> {
        let fails = move |row: &RegionRow, view: &ClusterView| match self {
            FailedService::WritesToRegion => {
                scene.region() == Some(row.region) && !view.do_writes_work(row)
            }
            FailedService::Writes => !view.do_writes_work(row),
            FailedService::Queries => scene.is_about(row) && view.can_query(row) == Some(false),
        };
        let has_failed_before = move |row: &RegionRow| {
            before.matrix.row(row.region).is_some_and(|earlier| fails(earlier, before))
        };
        let rows = now.matrix.rows.iter().map(|row| &**row);
        rows.filter(move |row| fails(row, now) && !has_failed_before(row))
    }

    /// Whether the failure of a Region lasts. A TiFlash replica that is only being built does not
    /// count, because its progress says more.
    fn is_lasting(self, row: &RegionRow, view: &ClusterView) -> bool {
        match self {
            FailedService::WritesToRegion | FailedService::Writes => {
                Outage::among(&[row], view).is_some_and(|outage| outage.is_lasting(view))
            }
            FailedService::Queries => view.matrix.is_tiflash_unresponsive(row),
        }
    }
}
