//! A cluster's situation as data: whether writes and queries work, what keeps them from working,
//! what the cluster waits for, and which repairs can work. The narrator's sentences and the filled
//! button express a [`Situation`], and do not judge these things themselves.

use sim::health::{Code, Severity};
use sim::{RegionId, StoreId};

use super::repairs::Repairs;
use crate::ClusterView;
use crate::state::cluster_view::{RegionRow, RepairsOff};

/// The situation of a *subject*: one Region, or the whole cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Situation {
    /// Why the subject's writes fail. `None` if they work.
    pub outage: Option<Outage>,
    /// Whether queries can read the subject from TiFlash. `None` if it needs no TiFlash replica.
    pub can_query: Option<bool>,
    /// `None` if there is nothing to wait for: the cluster is at rest, or needs a repair.
    pub waits_for: Option<WaitReason>,
    /// The repairs of the whole cluster, whatever the subject is.
    pub repairs: Repairs,
}

/// The most important reason why writes fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outage {
    /// TiDB gets no timestamps from PD, so all writes fail.
    NoTimestamps,
    Regions(FailingRegions),
    /// A finding that belongs to no Region, such as rows that have none.
    Other(Code),
}

/// The Regions of a subject that accept no writes for the same reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailingRegions {
    pub cause: OutageCause,
    pub first: RegionId,
    pub count: usize,
}

/// Why one Region accepts no writes, the most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OutageCause {
    NoMajority,
    /// Too few of its working voters have room, or its full leader has no working successor.
    FullDisks,
    /// The leader on this store applies nothing. It still sends heartbeats, so nobody replaces it.
    StalledLeader(StoreId),
    /// Its leader hears a majority, but its log entries do not arrive there.
    EntriesDropped,
    /// Its majority needs the voter on this store, which confirms nothing before its snapshot.
    MissingSnapshot(StoreId),
    /// It has a majority, which has yet to elect a leader.
    Election,
    /// A finding for which the narrator has no explanation of its own.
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
    /// PD places no replica until the user takes this setting back.
    Setting(RepairsOff),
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
            let mut codes = view.findings.faults.iter().map(|finding| finding.code);
            outage = codes.find(|code| code.severity() == Severity::Unavailable).map(Outage::Other);
        }
        Situation {
            outage,
            can_query: view.can_query_all(rows.into_iter()),
            waits_for: wait_reason(view, outage),
            repairs: Repairs::from_view(view),
        }
    }
}

impl Outage {
    /// The most important reason why writes to some of the `rows` fail.
    pub(crate) fn among(rows: &[&RegionRow], view: &ClusterView) -> Option<Outage> {
        if !view.pd.gives_timestamps {
            return Some(Outage::NoTimestamps);
        }
        FailingRegions::among(rows, view).map(Outage::Regions)
    }

    /// Whether it lasts longer than an election, or than the reports after a recovery.
    pub fn is_lasting(self, view: &ClusterView) -> bool {
        match self {
            Outage::NoTimestamps => !is_pd_electing(view),
            Outage::Regions(FailingRegions { cause, .. }) => {
                !matches!(cause, OutageCause::Election | OutageCause::Unreported)
            }
            Outage::Other(_) => true,
        }
    }
}

impl FailingRegions {
    /// Those of the `rows` that have the most important reason to accept no writes.
    pub(crate) fn among(rows: &[&RegionRow], view: &ClusterView) -> Option<FailingRegions> {
        let failing =
            rows.iter().filter_map(|row| Some((OutageCause::from_row(row, view)?, row.region)));
        let (cause, first) = failing.clone().min()?;
        let count = failing.filter(|(other, _)| *other == cause).count();
        Some(FailingRegions { cause, first, count })
    }
}

impl OutageCause {
    /// `None` if nothing is known that stops the Region's writes.
    pub(crate) fn from_row(row: &RegionRow, view: &ClusterView) -> Option<OutageCause> {
        let Some(&code) = view.matrix.outages.get(&row.region) else {
            if !view.awaiting_first_write.contains(&row.region) {
                return None;
            }
            return row.voter_awaiting_snapshot().map(OutageCause::MissingSnapshot);
        };
        Some(match code {
            Code::NoMajority | Code::NoLeader if row.is_blocked_by_dropped_entries() => {
                OutageCause::EntriesDropped
            }
            Code::NoMajority => OutageCause::NoMajority,
            Code::WritesRefused => OutageCause::FullDisks,
            Code::NoLeader => match view.matrix.stalled_leader(row) {
                Some(leader) => OutageCause::StalledLeader(leader.id),
                None => OutageCause::Election,
            },
            Code::RegionUnreported => OutageCause::Unreported,
            code => OutageCause::Other(code),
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
        Some(Outage::Regions(FailingRegions { cause: OutageCause::Election, .. })) => {
            Some(WaitReason::Election)
        }
        Some(Outage::Regions(FailingRegions { cause: OutageCause::Unreported, .. })) => {
            Some(WaitReason::Reports)
        }
        // Any other outage lasts until the user repairs it.
        Some(_) => None,
        // An operator that exists already runs under any setting.
        None if view.pd.is_changing_regions() => Some(WaitReason::Operators),
        None => view.pd.repairs_off.map(WaitReason::Setting),
    }
}
