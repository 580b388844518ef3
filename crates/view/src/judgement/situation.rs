//! A cluster's situation as data: whether writes and queries work, and what the cluster waits for.
//! Why something fails is the matter of an [`Explanation`](super::Explanation).

use sim::RegionId;
use sim::health::{Code, Severity};

use crate::ClusterView;
use crate::state::cluster_view::RegionRow;

/// The situation of a *subject*: one Region, or the whole cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Situation {
    /// How the subject's writes fail. `None` if they work.
    pub outage: Option<Outage>,
    /// Whether queries can read the subject from TiFlash. `None` if it needs no TiFlash replica.
    pub can_query: Option<bool>,
    /// `None` if there is nothing to wait for: the cluster is at rest, or needs a repair.
    pub waits_for: Option<WaitReason>,
}

/// The gravest way in which writes fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outage {
    /// TiDB gets no timestamps from PD, so all writes fail.
    NoTimestamps,
    Regions(FailingRegions),
    /// A finding that belongs to no Region, such as rows that have none.
    Other(Code),
}

/// The Regions of a subject that accept no writes in the same way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailingRegions {
    pub kind: OutageKind,
    pub first: RegionId,
    pub count: usize,
}

/// The way in which one Region accepts no writes, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OutageKind {
    NoMajority,
    /// Too few of its working voters have room, or its full leader has no working successor.
    NoSpace,
    /// It has a leader, which hears a majority, and yet no write completes. Heartbeats still pass,
    /// so no election ends that.
    Stalled,
    /// It has a leader and a majority, but DR Auto-Sync also needs a voter at the other site.
    AwaitsOtherSite,
    /// It has a majority, which has yet to elect a leader.
    Election,
    /// Any other finding about the Region.
    Other(Code),
    /// It has a leader, but clients cannot find it until it has reported to PD.
    Unreported,
}

/// The event that a cluster waits for before it gets any further.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitReason {
    Recovery,
    PdElection,
    Election,
    /// Leaders have to report their Regions to PD.
    Reports,
    /// PD's operators are changing Regions.
    Operators,
    /// PD places no replica until the user takes a setting back.
    Setting,
}

impl Situation {
    /// The situation of the Region `subject`, or else of the whole cluster.
    pub fn new(view: &ClusterView, subject: Option<&RegionRow>) -> Situation {
        let rows: Vec<&RegionRow> = match subject {
            Some(row) => vec![row],
            None => view.matrix.rows.iter().map(|row| &**row).collect(),
        };
        let mut outage = Outage::among(&rows, view);
        if outage.is_none() && subject.is_none() {
            outage = Outage::without_region(view);
        }
        Situation {
            outage,
            can_query: view.can_query_all(rows.into_iter()),
            waits_for: wait_reason(view, outage),
        }
    }
}

impl Outage {
    /// The gravest way in which writes to some of the `rows` fail.
    pub(crate) fn among(rows: &[&RegionRow], view: &ClusterView) -> Option<Outage> {
        if !view.pd.gives_timestamps {
            return Some(Outage::NoTimestamps);
        }
        FailingRegions::among(rows, view).map(Outage::Regions)
    }

    /// The outage of a cluster whose Regions all take writes, if it has one.
    pub(super) fn without_region(view: &ClusterView) -> Option<Outage> {
        let mut codes = view.findings.faults.iter().map(|finding| finding.code);
        codes.find(|code| code.severity() == Severity::Unavailable).map(Outage::Other)
    }

    /// Whether it lasts longer than an election, or than the reports after a recovery.
    pub fn is_lasting(self, view: &ClusterView) -> bool {
        match self {
            Outage::NoTimestamps => !is_pd_electing(view),
            Outage::Regions(FailingRegions { kind, .. }) => {
                !matches!(kind, OutageKind::Election | OutageKind::Unreported)
            }
            Outage::Other(_) => true,
        }
    }
}

impl FailingRegions {
    /// Those of the `rows` that accept no writes in the gravest way.
    pub(crate) fn among(rows: &[&RegionRow], view: &ClusterView) -> Option<FailingRegions> {
        let failing =
            rows.iter().filter_map(|row| Some((OutageKind::from_row(row, view)?, row.region)));
        let (kind, first) = failing.clone().min()?;
        let count = failing.filter(|(other, _)| *other == kind).count();
        Some(FailingRegions { kind, first, count })
    }
}

impl OutageKind {
    /// `None` if nothing is known that stops the Region's writes.
    pub(crate) fn from_row(row: &RegionRow, view: &ClusterView) -> Option<OutageKind> {
        let Some(&code) = view.matrix.outages.get(&row.region) else {
            let waits_for_snapshot = view.awaiting_first_write.contains(&row.region)
                && row.voter_awaiting_snapshot().is_some();
            return waits_for_snapshot.then_some(OutageKind::Stalled);
        };
        Some(match code {
            Code::NoMajority | Code::NoLeader if row.is_blocked_by_dropped_entries() => {
                OutageKind::Stalled
            }
            Code::NoMajority => OutageKind::NoMajority,
            Code::WritesRefused => OutageKind::NoSpace,
            Code::NoLeader if view.matrix.stalled_leader(row).is_some() => OutageKind::Stalled,
            Code::NoLeader => OutageKind::Election,
            Code::StoreDown => OutageKind::AwaitsOtherSite,
            Code::RegionUnreported => OutageKind::Unreported,
            code => OutageKind::Other(code),
        })
    }
}

/// Whether a PD that gives no timestamps only lacks its leader.
fn is_pd_electing(view: &ClusterView) -> bool {
    view.pd.has_majority && !view.pd.has_wrong_cluster_id()
}

fn wait_reason(view: &ClusterView, outage: Option<Outage>) -> Option<WaitReason> {
    // PD drives a recovery, so none goes on while PD does not answer.
    if view.is_recovering() && view.pd.is_serving {
        return Some(WaitReason::Recovery);
    }
    match outage {
        Some(Outage::NoTimestamps) if is_pd_electing(view) => Some(WaitReason::PdElection),
        Some(Outage::Regions(FailingRegions { kind: OutageKind::Election, .. })) => {
            Some(WaitReason::Election)
        }
        Some(Outage::Regions(FailingRegions { kind: OutageKind::Unreported, .. })) => {
            Some(WaitReason::Reports)
        }
        // Any other outage lasts until the user repairs it.
        Some(_) => None,
        // An operator that exists already runs under any setting.
        None if view.pd.is_changing_regions() => Some(WaitReason::Operators),
        None => view.pd.repairs_off.map(|_| WaitReason::Setting),
    }
}
