//! Reads from a large value how much of a symptom a cluster has, and whom it concerns.

use sim::event::RecoveryStage;
use sim::sorted::SortedSet;
use sim::store::StoreStatus;
use sim::{Event, EventKind, RegionId, StoreId, TableId};

use crate::ClusterView;
use crate::judgement::{Cause, Explanation, Harm, StoreTrouble, Subject, recovery_causes};
use crate::scene::{
    Amount, ContrastMeasure, Grade, Measurement, Scene, is_unavailable, tiflash_tables,
};
use crate::state::cluster_view::{
    FailedLookups, LookupState, PeerCondition, StatusInPd, StoreView,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Extent {
    /// The progress of the TiFlash replicas of these tables. One that does not answer has 0%.
    Tiflash {
        tables: Vec<TableId>,
        percent: u64,
    },
    /// The user has set the number of TiFlash replicas to 0, so none can show the symptom.
    NoTiflashReplica,
    UnavailableRegions(usize),
    /// The number of Regions whose record in PD is missing or wrong.
    WrongRecords(usize),
    /// The stores that keep `asking` for the `targets`, and those that did until they `stopped`.
    Lookups {
        asking: Vec<StoreId>,
        stopped: Vec<StoreId>,
        targets: Vec<StoreId>,
    },
    RecoveryRunning,
    RecoveryFailed,
    RecoveryFinished,
    OfflineStore(StoreId),
    /// A store that is not leaving, and does not answer.
    SilentStore(StoreId),
    /// A store that has left the cluster, or is Up.
    SettledStore {
        store: StoreId,
        has_left: bool,
    },
    /// The replicas that needed a snapshot at the story's end, and have not caught up.
    LaggingReplicas(Vec<(RegionId, StoreId)>),
    /// The size of any other symptom, for which the narrator has no words of its own.
    Other(usize),
}

impl Extent {
    /// The extent that `value` shows in `view`. `None` if the value says nothing about the
    /// symptom, as between an election and the first write.
    pub(super) fn new(
        value: Measurement,
        view: &ClusterView,
        at_story_end: &ClusterView,
        events: &[Event],
        scene: &Scene,
    ) -> Option<Extent> {
        use ContrastMeasure as M;
        let is_good = value.grade == Grade::Good;
        Some(match (value.measure, value.amount) {
            (M::Lookups | M::LogLines, _) => lookups(view, at_story_end, events)?,
            // PD forgets a recovery when it restarts, which repairs no Region.
            (M::Recovery, Amount::Stage(RecoveryStage::Idle)) if !view.matrix.has_majorities() => {
                unavailable_regions(view)
            }
            (M::Tiflash, Amount::Nothing) if are_tables_dropped(view, at_story_end, scene) => {
                return None;
            }
            (M::Tiflash, Amount::Nothing) => Extent::NoTiflashReplica,
            _ if value.grade == Grade::Neutral => return None,

            (M::Tiflash, Amount::Percent(percent)) => tiflash(percent, view, scene),
            (M::Tiflash, _) => tiflash(0, view, scene),
            (M::Unavailable, _) => unavailable_regions(view),
            (M::Routes, Amount::Count(count)) => Extent::WrongRecords(count as usize),
            (M::Recovery, _) if is_good => Extent::RecoveryFinished,
            (M::Recovery, _) if view.is_recovering() => Extent::RecoveryRunning,
            (M::Recovery, _) => Extent::RecoveryFailed,
            (_, Amount::StoreStatus(store, status)) => match status {
                StatusInPd::Known(StoreStatus::Offline) => Extent::OfflineStore(store),
                _ if value.grade == Grade::AtRisk => Extent::SilentStore(store),
                _ if !is_good => return None,
                _ => {
                    let has_left = status != StatusInPd::Known(StoreStatus::Up);
                    Extent::SettledStore { store, has_left }
                }
            },
            (M::Verdict, _) if !replicas_needing_snapshots(at_story_end).is_empty() => {
                lagging_replicas(view, at_story_end)
            }
            (_, Amount::Count(count) | Amount::DeadLearners(count)) => {
                Extent::Other(count as usize)
            }
            _ => Extent::Other(usize::from(!is_good)),
        })
    }

    /// A number that falls as the symptom recedes, and is 0 once it is gone.
    pub(super) fn size(&self) -> usize {
        match self {
            Extent::Tiflash { percent, .. } => 100_usize.saturating_sub(*percent as usize),
            Extent::NoTiflashReplica => 100,
            Extent::UnavailableRegions(count)
            | Extent::WrongRecords(count)
            | Extent::Other(count) => *count,
            // Switching a store off ends its lookups too, but is no repair.
            Extent::Lookups { asking, stopped, .. } => asking.len() + stopped.len(),
            Extent::LaggingReplicas(replicas) => replicas.len(),
            Extent::RecoveryRunning | Extent::RecoveryFailed | Extent::OfflineStore(_) => 1,
            Extent::RecoveryFinished | Extent::SilentStore(_) | Extent::SettledStore { .. } => 0,
        }
    }

    /// The gravest cause of the symptom in `view`. The story's own cause may be over, and the
    /// user's actions may have brought another. Of several Regions that take no writes, the
    /// enlarged `open_region` gives the cause.
    pub(super) fn cause(&self, view: &ClusterView, open_region: Option<RegionId>) -> Option<Cause> {
        let causes_of = |subject: Subject, is_symptom: &dyn Fn(&Harm) -> bool| {
            let mut explanations = Explanation::all(view, subject);
            explanations.find(|found| is_symptom(&found.harm)).map(|found| found.causes)
        };
        let causes_on = |store| Explanation::store_faults(view, store);

        let causes = match self {
            _ if self.size() == 0 => return None,
            Extent::Tiflash { tables, .. } => {
                let is_held_up = |harm: &Harm| matches!(harm, Harm::Tiflash(..));
                tables.iter().find_map(|table| causes_of(Subject::Table(*table), &is_held_up))?
            }
            Extent::UnavailableRegions(_) => {
                let lasts =
                    |harm: &Harm| matches!(harm, Harm::Outage(outage) if outage.is_lasting(view));
                causes_of(Subject::from_open_region(open_region), &lasts)
                    .or_else(|| causes_of(Subject::Cluster, &lasts))?
            }
            Extent::WrongRecords(_) => {
                let mut causes = Explanation::all_causes(view, Subject::Cluster).into_iter();
                return causes.find(|cause| matches!(cause, Cause::StoredRegion(_)));
            }
            Extent::Lookups { targets, .. } => causes_on(*targets.first()?),
            Extent::RecoveryRunning | Extent::RecoveryFailed => recovery_causes(view),
            Extent::OfflineStore(store) => {
                let mut causes = Explanation::all_causes(view, Subject::Store(*store)).into_iter();
                return causes
                    .find(|cause| matches!(cause, Cause::Store(StoreTrouble::NoSuccessor, _)));
            }
            Extent::LaggingReplicas(replicas) => causes_on(replicas[0].1),
            _ => return None,
        };
        causes.into_iter().next()
    }

    /// The Regions that have this kind of symptom in `view`. Empty if it is not one of Regions.
    pub(super) fn affected_regions(&self, view: &ClusterView, scene: &Scene) -> Vec<RegionId> {
        let affected = view.matrix.rows.iter().filter(|row| match self {
            Extent::Tiflash { .. } => {
                !row.is_index
                    && view.tables.get(row.table_index).is_some_and(|table| table.has_had_tiflash)
                    && (scene.tables().is_empty() || scene.names_table(row.table.as_deref()))
                    && view.matrix.serving_tiflash_stores(row).next().is_none()
            }
            Extent::UnavailableRegions(_) => is_unavailable(row, view),
            Extent::WrongRecords(_) => view.missing_record(row).is_some(),
            _ => false,
        });
        affected.map(|row| row.region).collect()
    }
}

fn are_tables_dropped(view: &ClusterView, at_story_end: &ClusterView, scene: &Scene) -> bool {
    tiflash_tables(at_story_end, scene)
        .all(|old| view.tables.iter().all(|table| table.id != old.id))
}

fn unavailable_regions(view: &ClusterView) -> Extent {
    let rows = view.matrix.rows.iter();
    Extent::UnavailableRegions(rows.filter(|row| is_unavailable(row, view)).count())
}

/// The large value is the progress of the least complete tables, so only those are named.
fn tiflash(percent: u64, view: &ClusterView, scene: &Scene) -> Extent {
    let lowest = tiflash_tables(view, scene).map(|table| table.progress_bp).min();
    let tables = tiflash_tables(view, scene).filter(|table| Some(table.progress_bp) == lowest);
    let mut tables: Vec<TableId> = tables.map(|table| table.id).collect();

    // TiDB may still report 100% for all tables, although only some of them answer.
    let fails = |table: &TableId| {
        let mut rows = view.matrix.rows.iter();
        rows.any(|row| row.table_id == Some(*table) && view.can_query(row) == Some(false))
    };
    if percent == 0 && tables.iter().any(fails) {
        tables.retain(fails);
    }
    Extent::Tiflash { tables, percent }
}

/// A count of failed lookups never falls. The symptom is that it grows, so the stores that make it
/// grow are counted instead. `None` if they ask for another store than in the story.
fn lookups(view: &ClusterView, at_story_end: &ClusterView, events: &[Event]) -> Option<Extent> {
    let targets = stores_in_retries(view, |lookup| lookup.to);
    let story_targets = stores_in_retries(at_story_end, |lookup| lookup.to);
    if !targets.iter().all(|target| story_targets.contains(target)) {
        return None;
    }

    let mut stopped = stores_in_retries(at_story_end, |lookup| lookup.from);
    stopped.retain(|id| view.matrix.store(*id).is_some_and(StoreView::can_return));
    // Lookups that a restart or an answer has ended do not count when their store stops later.
    for event in events.get(at_story_end.event_count..view.event_count).unwrap_or_default() {
        match event.kind {
            EventKind::StoreStarted(store) => stopped.retain(|id| *id != store),
            EventKind::StoreRegistered(store) if story_targets.contains(&store) => stopped.clear(),
            _ => {}
        }
    }
    Some(Extent::Lookups {
        asking: stores_in_retries(view, |lookup| lookup.from),
        stopped,
        targets,
    })
}

/// The stores at one `end` of the lookups that are being retried.
fn stores_in_retries(view: &ClusterView, end: fn(&FailedLookups) -> StoreId) -> Vec<StoreId> {
    let lookups = view.matrix.failed_lookups.iter();
    let retried = lookups.filter(|lookup| lookup.state == LookupState::Retrying);
    retried.map(end).collect::<SortedSet<_>>().into_iter().collect()
}

fn replicas_needing_snapshots(view: &ClusterView) -> Vec<(RegionId, StoreId)> {
    let mut replicas = Vec::new();
    for row in view.matrix.rows.iter() {
        let lagging = view.matrix.members(row).filter(|(cell, _)| cell.needs_snapshot);
        replicas.extend(lagging.map(|(_, store)| (row.region, store.id)));
    }
    replicas
}

/// Any stopped store makes the verdict Degraded. So the symptom is measured by the replicas that
/// were lagging at the story's end.
fn lagging_replicas(view: &ClusterView, at_story_end: &ClusterView) -> Extent {
    let mut replicas = replicas_needing_snapshots(at_story_end);
    replicas.retain(|&(region, id)| {
        let mut members =
            view.matrix.row(region).into_iter().flat_map(|row| view.matrix.members(row));
        members.any(|(cell, store)| {
            let has_caught_up = cell.is_working()
                && !cell.needs_snapshot
                && cell.live_condition == PeerCondition::Well;
            store.id == id && !has_caught_up
        })
    });
    Extent::LaggingReplicas(replicas)
}
