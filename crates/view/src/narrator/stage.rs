//! The [`Stage`] that one cluster has reached, as data. `comparison.rs` decides from the stages of
//! all clusters who is better off.

use sim::{RegionId, StoreId};

use super::{NarratedCluster, Statement, Urgency};
use crate::ClusterView;
use crate::judgement::{FailingRegions, Outage, Situation};
use crate::state::participation::VoterCount;

/// How a cluster fares with the narrator's subject: the enlarged Region, or else all Regions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stage {
    pub writes: Writes,
    /// Whether queries can read the subject from TiFlash. `None` if it needs no TiFlash replica.
    pub can_query: Option<bool>,
    /// The voters of the subject's Region that has the fewest working ones.
    pub voters: Option<VoterCount>,
    pub progress: Progress,
    /// The one Region that the stage is about: the only one that fails, or that of the action.
    pub region: Option<RegionId>,
    /// The stores on which the narrator reports that PD is adding or removing replicas.
    pub changed_stores: Vec<StoreId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Writes {
    Work,
    /// An outage is over, but these Regions have answered no write since.
    Unconfirmed {
        first: RegionId,
        count: usize,
    },
    /// They wait for an election, or for the reports after a recovery.
    Paused(Outage),
    Fail(Outage),
}

/// How far a cluster has come with the last action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    UnderWay,
    /// It has stopped short of the wanted outcome, and stays so until the user acts.
    Stuck,
    Done,
}

impl Stage {
    /// The stage that `statement` tells. `action_region` is the Region that the action was for.
    pub(super) fn new(
        cluster: &NarratedCluster<'_>,
        statement: &Statement,
        action_region: Option<RegionId>,
    ) -> Stage {
        let view = cluster.view;
        let (writes, can_query) = service(view, cluster.open_region);
        let region = match writes {
            Writes::Work => action_region,
            Writes::Unconfirmed { first, count }
            | Writes::Paused(Outage::Regions(FailingRegions { first, count, .. }))
            | Writes::Fail(Outage::Regions(FailingRegions { first, count, .. })) => {
                (count == 1).then_some(first)
            }
            Writes::Paused(_) | Writes::Fail(_) => None,
        };
        let progress = if statement.urgency.is_transient() {
            Progress::UnderWay
        } else if statement.urgency < Urgency::Degraded {
            Progress::Stuck
        } else {
            Progress::Done
        };
        let voters = match cluster.open_region.and_then(|region| view.matrix.row(region)) {
            Some(row) => Some(row.voter_count()),
            None => VoterCount::lowest(view.matrix.rows.iter().map(|row| &**row)),
        };
        let changed_stores = statement.changed_stores.clone();
        Stage { writes, can_query, voters, progress, region, changed_stores }
    }
}

/// Whether writes to the subject work in `view`, and whether queries on TiFlash do.
pub(super) fn service(view: &ClusterView, open_region: Option<RegionId>) -> (Writes, Option<bool>) {
    let open_row = open_region.and_then(|region| view.matrix.row(region));
    let Situation { outage, can_query, .. } = Situation::new(view, open_row.map(|row| &**row));

    // A dead Region that only PD still lists has no leader, and will never confirm a write.
    let subject = open_row.map_or(&*view.matrix.rows, std::slice::from_ref);
    let led = subject.iter().filter(|row| row.leader.is_some()).map(|row| row.region);
    let unconfirmed: Vec<RegionId> =
        led.filter(|id| view.awaiting_first_write.contains(id)).collect();
    let writes = match (outage, unconfirmed.first()) {
        (Some(outage), _) if outage.is_lasting(view) => Writes::Fail(outage),
        (Some(outage), _) => Writes::Paused(outage),
        (None, Some(&first)) => Writes::Unconfirmed { first, count: unconfirmed.len() },
        (None, None) => Writes::Work,
    };
    (writes, can_query)
}
