//! Finds the reason why a symptom stays. A reason is given only if the cluster's state shows it
//! now: the story's own cause may be over, and the user's actions may have brought another.

use diagnosis::findings::tiflash::stages::{ReplicaStage, StageCause};
use sim::decision::{Choice, Decision, DecisionSubject};
use sim::fault::Node;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId, TableId};

use super::extent::Extent;
use crate::ClusterView;
use crate::judgement::{Outage, OutageCause, Situation, dead_learners, is_offline_store_stuck};
use crate::narrator::lost_majority::blacklisting_among_voters;
use crate::narrator::sentence::stopped_participant;
use crate::picture::overdue_reports;
use crate::state::cluster_view::{PeerOnDisk, RegionRow, StatusInPd, StoreView};
use crate::state::missing_record::MissingRecord;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Obstacle {
    /// PD counts a destroyed learner on this store as a replica.
    DeadLearner(StoreId),
    /// This store keeps learners of lost Regions, which overlap the new one. That one is drawn as
    /// dead once PD's operator has ended.
    OldLearners {
        store: StoreId,
        is_dead: bool,
    },
    /// The Region's one operator is moving a TiKV replica to this store.
    EarlierMove(StoreId),
    /// A stage of this table's TiFlash replicas is stuck, for any other cause.
    StuckReplica(TableId),
    Blacklist {
        from: StoreId,
        to: StoreId,
    },
    /// A Region without a majority has a voter on this Tombstone.
    VoterOnTombstone(StoreId),
    NoMajority,
    /// PD rejects a leader's reports in favor of this Region from its storage.
    StoredRegion(RegionId),
    /// PD has no address to give, and the release asks again whatever the answer is.
    EndlessRetries,
    /// Unsafe recovery needs a report from this stopped store.
    StoppedReporter(StoreId),
    /// A force leader commits nothing without the destroyed learner on this store.
    AwaitedLearner(StoreId),
    /// This running store does not send its report.
    SilentReporter(StoreId),
    /// Every Region takes writes, and only the result of the last recovery is left.
    OldResult,
    NoSpareStore,
    CanceledSnapshots,
    StoppedStore(StoreId),
}

impl Obstacle {
    /// Of several Regions that take no writes, the enlarged `open_region` gives the reason.
    pub(super) fn find(
        extent: &Extent,
        view: &ClusterView,
        open_region: Option<RegionId>,
    ) -> Option<Obstacle> {
        if extent.size() == 0 {
            return None;
        }
        match extent {
            Extent::Tiflash { tables, .. } => for_tiflash(tables, view),
            Extent::UnavailableRegions(_) => for_writes(view, open_region),
            Extent::WrongRecords(_) => stored_region(view),
            Extent::Lookups { targets, .. } => for_lookups(targets, view),
            Extent::RecoveryRunning => for_running_recovery(view),
            Extent::RecoveryFailed if view.can_write_everywhere() => Some(Obstacle::OldResult),
            Extent::RecoveryFailed => awaited_learner(view).map(|(_, obstacle)| obstacle),
            Extent::OfflineStore(store) => {
                is_offline_store_stuck(view, *store).then_some(Obstacle::NoSpareStore)
            }
            Extent::LaggingReplicas(replicas) => for_lagging_replica(replicas[0], view),
            Extent::NoTiflashReplica
            | Extent::RecoveryFinished
            | Extent::SilentStore(_)
            | Extent::SettledStore { .. }
            | Extent::Other(_) => None,
        }
    }
}

/// The decisions that the cluster's release would still make. It may have been upgraded.
fn decisions_still_in_force(view: &ClusterView) -> impl Iterator<Item = &Decision> {
    view.decisions.iter().filter(|decision| !decision.differs_in(&view.behaviors))
}

fn for_tiflash(tables: &[TableId], view: &ClusterView) -> Option<Obstacle> {
    let mut unserved = view.matrix.rows.iter().filter(|row| {
        row.table_id.is_some_and(|table| tables.contains(&table))
            && !row.is_index
            && view.matrix.serving_tiflash_stores(row).next().is_none()
    });
    unserved.find_map(|row| for_region_without_tiflash(row, view))
}

fn for_region_without_tiflash(row: &RegionRow, view: &ClusterView) -> Option<Obstacle> {
    for (cell, store) in view.matrix.members(row) {
        let is_skipped = |decision: &Decision| {
            decision.choice == Choice::SkippedTiflash
                && decision.subject == DecisionSubject::Store(store.id)
        };
        let is_refused = view.is_emptied(row) && !matches!(cell.disk, PeerOnDisk::Peer(_));
        if is_refused && store.is_up() && view.decisions.iter().any(is_skipped) {
            return Some(Obstacle::OldLearners {
                store: store.id,
                is_dead: cell.condition.is_dead(),
            });
        }
    }

    // An operator that removes a dead learner or adds a new one is the repair itself.
    if let Some(operator) = view.pd.operators.iter().find(|other| other.region == row.region) {
        let target = view.matrix.store(operator.store?)?;
        let is_move = operator.adds_replica && operator.source.is_some();
        return (is_move && target.engine == Engine::TiKv)
            .then_some(Obstacle::EarlierMove(target.id));
    }

    let table = row.table_id?;
    let stages = view.replica_stages_of(table)?;
    match &stages.status(ReplicaStage::Data).cause {
        Some(StageCause::DeadLearners(stores)) => Some(Obstacle::DeadLearner(stores[0])),
        _ => stages.stuck().map(|_| Obstacle::StuckReplica(table)),
    }
}

fn for_writes(view: &ClusterView, open_region: Option<RegionId>) -> Option<Obstacle> {
    let open_row = open_region.and_then(|region| view.matrix.row(region));
    let subject = open_row.filter(|row| !view.matrix.can_elect(row)).map(|row| &**row);
    let Outage::Regions(failing) = Situation::new(view, subject).outage? else { return None };
    if failing.cause != OutageCause::NoMajority {
        return None;
    }
    let row = view.matrix.row(failing.first)?;
    if let Some(lookup) = blacklisting_among_voters(view, row) {
        return Some(Obstacle::Blacklist { from: lookup.from, to: lookup.to });
    }

    let stores = row.voters().filter_map(|voter| view.matrix.store(voter.store));
    let tombstones: Vec<&StoreView> = stores
        .filter(|store| store.pd_status == StatusInPd::Known(StoreStatus::Tombstone))
        .collect();
    Some(match tombstones[..] {
        [only] if !row.has_majority(|voter| voter.store != only.id) => {
            Obstacle::VoterOnTombstone(only.id)
        }
        _ => Obstacle::NoMajority,
    })
}

/// A restart ends the lookups only if no Region has a member on their `targets`.
fn for_lookups(targets: &[StoreId], view: &ClusterView) -> Option<Obstacle> {
    let is_unneeded = |id: &StoreId| {
        view.matrix.store(*id).is_none_or(StoreView::is_gone)
            && view.matrix.rows.iter().all(|row| row.replica_on(*id).is_none())
    };
    (!targets.is_empty() && targets.iter().all(is_unneeded)).then_some(Obstacle::EndlessRetries)
}

fn stored_region(view: &ClusterView) -> Option<Obstacle> {
    view.matrix.rows.iter().find_map(|row| match view.missing_record(row)? {
        MissingRecord::RejectedFor(region) => Some(Obstacle::StoredRegion(region)),
        MissingRecord::Unreported => None,
    })
}

fn for_running_recovery(view: &ClusterView) -> Option<Obstacle> {
    if let Some(store) = stopped_participant(view) {
        return Some(Obstacle::StoppedReporter(store.id));
    }
    if let Some((leader, obstacle)) = awaited_learner(view)
        && overdue_reports(view).any(|store| Node::Store(store) == leader)
    {
        return Some(obstacle);
    }
    overdue_reports(view).next().map(Obstacle::SilentReporter)
}

/// A store that has waited as force leader for a dead learner, which its Region still lists.
fn awaited_learner(view: &ClusterView) -> Option<(Node, Obstacle)> {
    decisions_still_in_force(view).find_map(|decision| {
        let Choice::WaitedForLearner(learner) = decision.choice else { return None };
        let is_listed = dead_learners(view).any(|(row, store)| {
            decision.subject == DecisionSubject::Region(row.region) && store == learner
        });
        is_listed.then_some((decision.actor, Obstacle::AwaitedLearner(learner)))
    })
}

fn for_lagging_replica(
    (region, store): (RegionId, StoreId),
    view: &ClusterView,
) -> Option<Obstacle> {
    if view.matrix.store(store)?.is_stopped() {
        return Some(Obstacle::StoppedStore(store));
    }
    // Only new writes make a leader cancel a snapshot.
    let row = view.matrix.row(region)?;
    let leader = Node::Store(row.leader?);
    let is_canceling = view.is_written(region)
        && row.replica_on(store)?.is_working()
        && decisions_still_in_force(view).any(|decision| {
            decision.actor == leader && decision.choice == Choice::CanceledSnapshot(store)
        });
    is_canceling.then_some(Obstacle::CanceledSnapshots)
}
