//! The headline value above each of the clusters that are shown side by side, such as the number
//! of unavailable Regions. A `ContrastMeasure` says what is measured, and a `Grade` gives its
//! colour.

use std::cmp::Ordering;

use sim::event::RecoveryStage;
use sim::health::{Code, Health};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};

use super::{ContrastMeasure, FailedService, Scene, SceneSubject};
use crate::judgement::{Outage, Verdict, are_replicas_coming};
use crate::state::cluster_view::{
    FailedLookups, LookupState, RegionRow, StatusInPd, StoreView, TableView,
};
use crate::state::participation::VoterCount;
use crate::{ClusterView, EntityRef};

/// The value of a measure in one cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measurement {
    pub measure: ContrastMeasure,
    pub amount: Amount,
    /// The colour of the value.
    pub grade: Grade,
    /// The colour of its cluster's panel, which also depends on whether the application works.
    pub panel_grade: Grade,
    /// The finding behind the amount, if that is a verdict other than Healthy.
    pub reason: Option<Code>,
    /// Whether the verdict is Unavailable although writes to the enlarged Region work.
    pub is_outage_elsewhere: bool,
}

/// A measured quantity or state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount {
    /// The cluster has nothing to measure, such as no table with a TiFlash replica.
    Nothing,
    Count(u64),
    /// Every Region, in each of the clusters.
    All,
    /// Whether writes to this Region work.
    Writes(RegionId, bool),
    /// Whether queries on TiFlash work.
    Queries(bool),
    /// A TiFlash replica that TiDB still reports as complete, although it does not answer.
    Unresponsive,
    /// A complete TiFlash replica whose queries wait for a Region's leader, or for PD.
    Waiting,
    /// The dead members on TiFlash stores, where the clusters differ in those.
    DeadLearners(u64),
    /// A share, from 0 to 100.
    Percent(u64),
    /// A number, and the number that is wanted.
    OutOf(u64, u64),
    Stage(RecoveryStage),
    StoreStatus(StoreId, StatusInPd),
    /// Whether a replica change is held back.
    Held(bool),
    /// A replica change was accepted, but dead members keep it from ending.
    Hanging,
    Health(Health),
}

/// The meanings of the colours, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grade {
    /// Green.
    Good,
    /// Gray: neither good nor bad news.
    Neutral,
    /// Amber.
    AtRisk,
    /// Red.
    Broken,
}

impl Grade {
    fn good_if(is_good: bool) -> Grade {
        if is_good { Grade::Good } else { Grade::Broken }
    }
}

impl From<Health> for Grade {
    fn from(health: Health) -> Grade {
        match health {
            Health::Healthy => Grade::Good,
            Health::Unknown | Health::Degraded => Grade::AtRisk,
            Health::Unavailable => Grade::Broken,
        }
    }
}

/// The first measure in which the clusters differ, beginning with those of the scene's subject.
pub fn differing_measure(views: &[&ClusterView], scene: &Scene) -> Option<ContrastMeasure> {
    let preferred: &[ContrastMeasure] = match scene.subject {
        SceneSubject::Tables(_) => &[],
        SceneSubject::States => &[ContrastMeasure::State],
        SceneSubject::Routes => &[ContrastMeasure::Routes],
        SceneSubject::Lookups => &[ContrastMeasure::Blacklisted, ContrastMeasure::Lookups],
    };
    // Log lines are only a symptom, and are counted only if a step asks for them.
    let others =
        ContrastMeasure::ALL.into_iter().filter(|measure| *measure != ContrastMeasure::LogLines);
    preferred.iter().copied().chain(others).find(|measure| {
        let values = Measurement::for_each_cluster(*measure, views, scene);
        values.windows(2).any(|pair| pair[0].differs_from(pair[1]))
    })
}

/// The measure that shows how clusters have diverged over `subject`. `None` if they differ only in
/// measures that are about something else.
pub fn diverging_measure(
    subject: Option<EntityRef>,
    views: &[&ClusterView],
    scene: &Scene,
) -> Option<ContrastMeasure> {
    use ContrastMeasure as M;
    let related: &[ContrastMeasure] = match subject {
        _ if scene.subject == SceneSubject::Lookups => &[M::Blacklisted, M::Lookups],
        Some(EntityRef::Region(_) | EntityRef::Peer(..)) => {
            &[M::Dead, M::Recovery, M::Routes, M::Unavailable]
        }
        Some(EntityRef::Store(_)) => &[M::State, M::Recovery],
        Some(EntityRef::Table(_)) => &[M::Change, M::Tiflash],
        Some(EntityRef::Pd) | None => &[M::Recovery],
    };
    related.iter().copied().find(|measure| {
        let values = Measurement::for_each_cluster(*measure, views, scene);
        values.windows(2).any(|pair| pair[0].differs_clearly_from(pair[1]))
    })
}

/// Chooses what the large values of compared clusters measure. That is a measure in which they
/// differ now, or else the one in which they differed `earlier`: after a repair, both sides then
/// show its good value. `None` if there is neither.
pub fn contrast_measure(
    views: &[&ClusterView],
    scene: &Scene,
    earlier: Option<ContrastMeasure>,
) -> Option<ContrastMeasure> {
    let differing = differing_measure(views, scene);
    let Some(earlier) = earlier else { return differing };

    // The earlier measure is dropped during an outage, which it would hide. The measure of TiFlash
    // replicas is also dropped once no table asks for one.
    let is_tiflash = earlier == ContrastMeasure::Tiflash;
    let has_outage = views.iter().any(|view| view.findings.health == Health::Unavailable);
    let lacks_tables = views.iter().any(|view| tiflash_tables(view, scene).next().is_none());
    if has_outage || (is_tiflash && lacks_tables) {
        return differing;
    }

    // Dead learners only cause the difference in TiFlash replicas. So that measure stays while they
    // alone differ, as when both replicas restart at 0%, or while PD tidies up after the repair.
    if is_tiflash && differing == Some(ContrastMeasure::Dead) {
        return Some(earlier);
    }
    differing.or(Some(earlier))
}

impl Measurement {
    /// Measures each cluster. A bad count that is at most half of another cluster's is graded amber
    /// instead of red, so that the difference shows. Unavailable Regions are always red.
    pub fn for_each_cluster(
        measure: ContrastMeasure,
        views: &[&ClusterView],
        scene: &Scene,
    ) -> Vec<Measurement> {
        let store = compared_store(views, scene);
        let mut values: Vec<(Amount, Grade)> =
            views.iter().map(|view| measure_cluster(measure, view, scene, store)).collect();
        if measure == ContrastMeasure::Dead
            && let Some(learners) = differing_dead_learners(views, scene)
        {
            values = learners;
        }
        if measure == ContrastMeasure::Unavailable {
            make_counts_comparable(&mut values, views);
        }

        let mut measurements = Vec::new();
        for (view, &(amount, mut grade)) in views.iter().zip(&values) {
            let is_twice_as_bad = |&(other, _): &(Amount, Grade)| match (amount, other) {
                (Amount::Count(count), Amount::Count(other_count)) => other_count >= 2 * count,
                _ => false,
            };
            if grade == Grade::Broken
                && measure != ContrastMeasure::Unavailable
                && values.iter().any(is_twice_as_bad)
            {
                grade = Grade::AtRisk;
            }
            let panel_grade = panel_grade(grade, view, scene);
            let reason = match amount {
                Amount::Health(_) => Verdict::from_view(view).code,
                _ => None,
            };
            let open_row = scene.region().and_then(|region| view.matrix.row(region));
            let is_outage_elsewhere = amount == Amount::Health(Health::Unavailable)
                && open_row.is_some_and(|row| view.do_writes_work(row));
            measurements.push(Measurement {
                measure,
                amount,
                grade,
                panel_grade,
                reason,
                is_outage_elsewhere,
            });
        }
        measurements
    }

    /// The same value beside an outcome that its author calls broken. A healthy cluster may still
    /// have done the wrong thing, such as removing a store that was meant to stay.
    pub(crate) fn of_broken_outcome(mut self) -> Measurement {
        self.grade = self.grade.max(Grade::Neutral);
        if self.panel_grade == Grade::Good {
            self.panel_grade = Grade::Broken;
        }
        self
    }

    /// Whether the amounts show the difference, and not only their colours.
    fn differs_clearly_from(self, other: Measurement) -> bool {
        const CLEAR_RATIO: u64 = 4;
        let are_close = match (self.amount, other.amount) {
            (Amount::Count(a), Amount::Count(b)) => a.max(b) < CLEAR_RATIO * a.min(b),
            _ => false,
        };
        self.differs_from(other) && !are_close
    }

    /// Counts depend on the luck of elections and timers, so only another grade is a difference.
    pub(crate) fn differs_from(self, other: Measurement) -> bool {
        match (self.amount, other.amount) {
            // A count that has stopped growing is no worse than none.
            (Amount::Count(_), Amount::Count(_)) => {
                self.grade.max(Grade::Neutral) != other.grade.max(Grade::Neutral)
            }
            // Both replicas are complete, and one cluster is still electing a leader.
            (Amount::Waiting, Amount::Percent(100)) | (Amount::Percent(100), Amount::Waiting) => {
                false
            }
            // Both have accepted the change. The TiFlash progress tells how far each has come.
            (Amount::Hanging, Amount::Held(false)) | (Amount::Held(false), Amount::Hanging) => {
                false
            }
            _ => self.amount != other.amount,
        }
    }
}

/// Says "all" in place of the counts of unavailable Regions if each cluster is wholly down. "12"
/// beside "15" would make the second look worse.
fn make_counts_comparable(values: &mut [(Amount, Grade)], views: &[&ClusterView]) {
    let are_all_down = values.iter().zip(views).all(|((amount, grade), view)| {
        *grade == Grade::Broken && *amount == Amount::Count(view.matrix.rows.len() as u64)
    });
    if are_all_down && views.len() > 1 {
        values.fill((Amount::All, Grade::Broken));
    }
}

/// The TiFlash stores on which a Region lists a member that does not answer.
pub fn dead_learner_stores(view: &ClusterView, region: RegionId) -> Vec<StoreId> {
    let Some(row) = view.matrix.row(region) else { return Vec::new() };
    let learners = view.matrix.members(row).filter(|(_, store)| store.engine == Engine::TiFlash);
    learners.filter(|(cell, _)| cell.condition.is_dead()).map(|(_, store)| store.id).collect()
}

/// The dead TiFlash learners of the enlarged Region in each cluster, if their numbers differ. The
/// demoted voters, which every release keeps for a while, would blur that difference.
fn differing_dead_learners(views: &[&ClusterView], scene: &Scene) -> Option<Vec<(Amount, Grade)>> {
    let mut values = Vec::new();
    for view in views {
        let count = dead_learner_stores(view, scene.region()?).len();
        values.push((Amount::DeadLearners(count as u64), Grade::good_if(count == 0)));
    }
    values.windows(2).any(|pair| pair[0] != pair[1]).then_some(values)
}

/// The colour of a panel whose value has this grade. The panel is red if its value is bad, or if
/// writes in the scene fail. It is green only if the whole application works, and amber at best if
/// a table has lost its rows.
pub(crate) fn panel_grade(value: Grade, view: &ClusterView, scene: &Scene) -> Grade {
    // A colour would blame the release for what the visitor did to its cluster.
    if !scene.compares_releases || scene.awaits_result {
        return Grade::Neutral;
    }

    let rows = || view.matrix.rows.iter().map(|row| &**row);
    let can_write_everywhere = view.can_write_everywhere() && view.awaiting_first_write.is_empty();
    let can_write_in_scene = if rows().all(|row| scene.is_about(row)) {
        can_write_everywhere
    } else {
        rows().filter(|row| scene.is_about(row)).all(|row| view.do_writes_work(row))
    };

    if value == Grade::Broken || !can_write_in_scene {
        Grade::Broken
    } else if has_emptied_region(view) {
        Grade::AtRisk
    } else if value == Grade::Good
        && can_write_everywhere
        && view.can_query_all(rows()) != Some(false)
    {
        Grade::Good
    } else {
        Grade::Neutral
    }
}

fn has_emptied_region(view: &ClusterView) -> bool {
    view.affected_tables.iter().any(|table| table.empty_regions > 0)
}

/// Makes a color mean the same in every story. Where two sides end differently, the worse one is
/// never gray, and the better one is never red.
pub(crate) fn grade_worse_and_better(
    values: &mut [Measurement],
    views: &[&ClusterView],
    scene: &Scene,
) {
    let [left, right] = *values else { return };
    if !scene.is_of_step() || !scene.compares_releases || !left.differs_from(right) {
        return;
    }
    let (better, worse) =
        match (left.panel_grade, left.grade).cmp(&(right.panel_grade, right.grade)) {
            Ordering::Less => (0, 1),
            Ordering::Greater => (1, 0),
            Ordering::Equal => return,
        };
    values[worse].panel_grade = values[worse].panel_grade.max(Grade::AtRisk);
    if values[better].panel_grade == Grade::Broken {
        values[better].panel_grade =
            if has_emptied_region(views[better]) { Grade::AtRisk } else { Grade::Neutral };
    }
}

/// The store whose status in PD is compared: the first whose status differs between the clusters,
/// or else the first of all. The scene's own stores are tried first.
fn compared_store(views: &[&ClusterView], scene: &Scene) -> StoreId {
    let differs = |store: &StoreId| {
        views.windows(2).any(|pair| status_in_pd(pair[0], *store) != status_in_pd(pair[1], *store))
    };
    let all_stores = views[0].matrix.stores.iter().map(|store| store.id);
    let mut candidates = scene.stores.iter().copied().chain(all_stores);
    // Store 0 is a placeholder for a cluster without any store.
    candidates.clone().find(differs).or(candidates.next()).unwrap_or(StoreId(0))
}

fn status_in_pd(view: &ClusterView, id: StoreId) -> StatusInPd {
    view.matrix.store(id).map_or(StatusInPd::Unknown, |store| store.pd_status)
}

/// Measures one cluster, and grades the result. `store` is only used by `ContrastMeasure::State`.
fn measure_cluster(
    measure: ContrastMeasure,
    view: &ClusterView,
    scene: &Scene,
    store: StoreId,
) -> (Amount, Grade) {
    let matrix = &view.matrix;
    let fault_count = |count: usize| (Amount::Count(count as u64), Grade::good_if(count == 0));
    let rows = || matrix.rows.iter();
    match measure {
        ContrastMeasure::Recovery => {
            let stage = view.pd.recovery.stage;
            if view.is_recovering() {
                // Report every running recovery as one stage, so that two of them compare equal.
                (Amount::Stage(RecoveryStage::CollectReport), Grade::Broken)
            } else if stage == RecoveryStage::Idle {
                (Amount::Stage(stage), Grade::Neutral)
            } else {
                (Amount::Stage(stage), Grade::good_if(stage == RecoveryStage::Finished))
            }
        }
        ContrastMeasure::Unavailable => measure_writes(view, scene),
        ContrastMeasure::Change => {
            let is_held =
                tiflash_tables(view, scene).any(|table| table.held_replica_count.is_some());
            let is_served = tiflash_tables(view, scene).all(TableView::is_tiflash_ready);
            let is_blocked = rows().any(|row| row.lacks_tiflash_replica && row.dead_peers > 0);
            if is_held {
                // The change has done no harm, but has not repaired anything either.
                (Amount::Held(true), Grade::AtRisk)
            } else if !is_served && is_blocked && view.pd.operators.is_empty() {
                (Amount::Hanging, Grade::Broken)
            } else {
                (Amount::Held(false), Grade::good_if(is_served))
            }
        }
        ContrastMeasure::Tiflash => measure_tiflash(view, scene),
        ContrastMeasure::Stopped => {
            let stopped =
                matrix.stores.iter().filter(|store| store.is_stopped() && !store.is_gone());
            fault_count(stopped.count())
        }
        ContrastMeasure::Dead => {
            fault_count(rows().filter(|row| scene.is_about(row)).map(|row| row.dead_peers).sum())
        }
        ContrastMeasure::Lost => fault_count(view.totals.lost_writes as usize),
        ContrastMeasure::State => {
            (Amount::StoreStatus(store, status_in_pd(view, store)), store_status_grade(view, store))
        }
        ContrastMeasure::Routes => {
            let is_wrong = |row: &RegionRow| {
                row.occupied_cells.iter().any(|index| row.cells[*index].is_stale_in_pd())
            };
            fault_count(rows().filter(|row| is_wrong(row)).count())
        }
        ContrastMeasure::Blacklisted => fault_count(count_blacklisted_running_stores(view)),
        ContrastMeasure::Lookups => sum_failed_lookups(view, scene, |lookup| lookup.count),
        ContrastMeasure::LogLines => sum_failed_lookups(view, scene, |lookup| lookup.logged),
        ContrastMeasure::Voters => {
            // While PD moves a replica, a Region has more working voters than are wanted. But
            // voters that do not work are never hidden, however few are wanted.
            let lowest = VoterCount::lowest(rows().map(|row| &**row));
            let (working, total) =
                lowest.map_or((0, 0), |voters| (voters.working as u64, voters.total as u64));
            let wanted =
                if working < total { total.max(matrix.max_replicas) } else { matrix.max_replicas };
            let grade = if working < wanted { Grade::Broken } else { good_if_writes_work(view) };
            (Amount::OutOf(working.min(wanted), wanted), grade)
        }
        ContrastMeasure::Verdict => match view.findings.health {
            Health::Healthy => (Amount::Health(Health::Healthy), good_if_writes_work(view)),
            health => (Amount::Health(health), health.into()),
        },
    }
}

/// The grade of a value that promises working writes. That is good news only once they succeed.
fn good_if_writes_work(view: &ClusterView) -> Grade {
    if view.can_write_everywhere() && view.awaiting_first_write.is_empty() {
        Grade::Good
    } else {
        Grade::Neutral
    }
}

/// Counts the unavailable Regions, or says whether writes to the enlarged one work.
fn measure_writes(view: &ClusterView, scene: &Scene) -> (Amount, Grade) {
    if scene.failed_service == Some(FailedService::WritesToRegion)
        && let Some(region) = scene.region()
    {
        let Some(row) = view.matrix.row(region) else { return (Amount::Nothing, Grade::Neutral) };
        let do_work = view.do_writes_work(row);
        return (Amount::Writes(region, do_work), Grade::good_if(do_work));
    }
    let count = view.matrix.rows.iter().filter(|row| is_unavailable(row, view)).count();
    // The end of an outage is good news only once a write has confirmed it.
    let is_unconfirmed = count == 0 && !view.awaiting_first_write.is_empty();
    let grade = if is_unconfirmed { Grade::Neutral } else { Grade::good_if(count == 0) };
    (Amount::Count(count as u64), grade)
}

/// Whether there is a reason why writes to a Region fail.
pub(crate) fn is_unavailable(row: &RegionRow, view: &ClusterView) -> bool {
    !view.can_write(row) || Outage::among(&[row], view).is_some()
}

/// Measures the progress of the scene's TiFlash replicas, or says whether queries on them work.
fn measure_tiflash(view: &ClusterView, scene: &Scene) -> (Amount, Grade) {
    let rows = || view.matrix.rows.iter().map(|row| &**row).filter(|row| scene.is_about(row));
    let can_query = view.can_query_all(rows());
    if scene.failed_service == Some(FailedService::Queries)
        && let Some(do_work) = can_query
    {
        return (Amount::Queries(do_work), Grade::good_if(do_work));
    }

    let tables = || tiflash_tables(view, scene);
    let Some(percent) = tables().map(|table| table.progress_bp / 100).min() else {
        return (Amount::Nothing, Grade::Neutral);
    };
    let is_unresponsive = rows().any(|row| view.matrix.is_tiflash_unresponsive(row));
    let is_being_built = !is_unresponsive && tables().all(|table| are_replicas_coming(view, table));
    let lacks_learner = |row: &RegionRow| {
        view.can_query(row).is_some() && view.matrix.serving_tiflash_stores(row).next().is_none()
    };
    let has_lost_learner = is_unresponsive || rows().any(lacks_learner);
    match percent {
        100.. if can_query != Some(false) => (Amount::Percent(percent), Grade::Good),
        // TiDB's figure stays at 100% for a while after the learners have failed. It also counts
        // learners that are left over from lost Regions.
        100.. if has_lost_learner => (Amount::Unresponsive, Grade::Broken),
        100.. => (Amount::Waiting, Grade::Neutral),
        0 if !is_being_built => (Amount::Percent(percent), Grade::Broken),
        _ => (Amount::Percent(percent), Grade::AtRisk),
    }
}

/// The number of stores that run, although another store has put them on its blacklist.
fn count_blacklisted_running_stores(view: &ClusterView) -> usize {
    let matrix = &view.matrix;
    let is_running = |id| matrix.store(id).is_some_and(|store| !store.is_stopped());
    let lookups =
        matrix.failed_lookups.iter().filter(|lookup| lookup.state == LookupState::Blacklisted);
    let blacklisted: SortedSet<StoreId> =
        lookups.map(|lookup| lookup.to).filter(|id| is_running(*id)).collect();
    blacklisted.len()
}

/// Sums a field over the failed lookups. A sum that has stopped growing still counts failures, so
/// it is gray. Only a story, whose text says that the lookups have ended, shows it as good news.
fn sum_failed_lookups(
    view: &ClusterView,
    scene: &Scene,
    field: fn(&FailedLookups) -> u64,
) -> (Amount, Grade) {
    let lookups = &view.matrix.failed_lookups;
    let sum = lookups.iter().map(field).sum();
    let grade = if lookups.iter().any(|lookup| lookup.state == LookupState::Retrying) {
        Grade::Broken
    } else if sum == 0 || scene.is_of_step() {
        Grade::Good
    } else {
        Grade::Neutral
    };
    (Amount::Count(sum), grade)
}

/// Grades a store's status in PD. It is good if it matches reality: Up for a running store, and
/// removed for a store without members. A stopped store is amber whether PD calls it Up, Offline or
/// Down, or else the same failure would look worse in one release.
fn store_status_grade(view: &ClusterView, store: StoreId) -> Grade {
    let matrix = &view.matrix;
    let has_members =
        matrix.rows.iter().any(|row| matrix.members(row).any(|(_, holder)| holder.id == store));
    match status_in_pd(view, store) {
        StatusInPd::Unknown | StatusInPd::Known(StoreStatus::Tombstone) => {
            Grade::good_if(!has_members)
        }
        _ if matrix.store(store).is_some_and(StoreView::is_up) => Grade::Good,
        StatusInPd::Known(_) => Grade::AtRisk,
    }
}

/// The tables of the scene that want a TiFlash replica.
pub(crate) fn tiflash_tables<'a>(
    view: &'a ClusterView,
    scene: &'a Scene,
) -> impl Iterator<Item = &'a TableView> {
    let includes_all = scene.tables().is_empty();
    let wanted = view.tables.iter().filter(|table| table.wants_tiflash());
    wanted.filter(move |table| includes_all || scene.names_table(Some(&table.name)))
}
