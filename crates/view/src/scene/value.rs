//! The headline value above each of the clusters that are shown side by side, such as the number
//! of unavailable Regions. A `Measure` says what is measured, and a `Grade` gives its colour.

use sim::StoreId;
use sim::event::RecoveryStage;
use sim::health::Health;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};

use super::{Measure, Scene, Subject};
use crate::ClusterView;
use crate::state::cluster_view::{AskState, FailedResolves, Lane, RegionRow, Standing, TableRow};

/// The value of a measure in one cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Value {
    pub measure: Measure,
    pub amount: Amount,
    /// The colour of the value, and of its cluster's panel.
    pub grade: Grade,
}

/// A measured quantity or state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount {
    Count(u64),
    /// A share, from 0 to 100.
    Percent(u64),
    /// A number, and the number that is wanted.
    OutOf(u64, u64),
    Stage(RecoveryStage),
    State(StoreId, Standing),
    /// Whether a replica change is held back.
    Held(bool),
    Health(Health),
}

/// The three meanings of green, amber and red.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grade {
    /// Green.
    Good,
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
pub fn differing_measure(views: &[&ClusterView], scene: &Scene) -> Option<Measure> {
    let preferred: &[Measure] = match scene.subject {
        Subject::Tables(_) => &[],
        Subject::States => &[Measure::State],
        Subject::Routes => &[Measure::Routes],
        Subject::Lookups => &[Measure::Blacklisted, Measure::Lookups, Measure::LogLines],
    };
    preferred.iter().copied().chain(Measure::ALL).find(|measure| {
        let values = Value::of_all(*measure, views, scene);
        values.windows(2).any(|pair| pair[0].differs_from(pair[1]))
    })
}

impl Value {
    /// Measures each cluster. Of two bad counts, the much smaller one is graded amber instead of
    /// red, so that the difference shows.
    pub fn of_all(measure: Measure, views: &[&ClusterView], scene: &Scene) -> Vec<Value> {
        let store = compared_store(views, scene);
        let value = |view: &&ClusterView| {
            let (amount, grade) = read(measure, view, scene, store);
            Value { measure, amount, grade }
        };
        let mut values: Vec<Value> = views.iter().map(value).collect();

        let originals = values.clone();
        for value in values.iter_mut().filter(|value| value.grade == Grade::Broken) {
            let is_twice_as_bad = |other: &Value| match (value.amount, other.amount) {
                (Amount::Count(count), Amount::Count(other_count)) => other_count >= 2 * count,
                _ => false,
            };
            if measure != Measure::Unavailable && originals.iter().any(is_twice_as_bad) {
                value.grade = Grade::AtRisk;
            }
        }
        values
    }

    /// Counts depend on the luck of elections and timers, so only another grade is a difference.
    fn differs_from(self, other: Value) -> bool {
        match (self.amount, other.amount) {
            (Amount::Count(_), Amount::Count(_)) => self.grade != other.grade,
            _ => self.amount != other.amount,
        }
    }
}

/// The store whose status in PD is compared: the first whose status differs between the clusters,
/// or else the first of all. The scene's own stores are tried first.
fn compared_store(views: &[&ClusterView], scene: &Scene) -> StoreId {
    let differs = |store: &StoreId| {
        views.windows(2).any(|pair| standing(pair[0], *store) != standing(pair[1], *store))
    };
    let all_stores = views[0].matrix.lanes.iter().map(|store| store.store);
    let mut candidates = scene.stores.iter().copied().chain(all_stores);
    candidates.clone().find(differs).or(candidates.next()).unwrap_or(StoreId(0))
}

fn standing(view: &ClusterView, id: StoreId) -> Standing {
    view.matrix.lane(id).map_or(Standing::Unknown, |store| store.standing)
}

/// Measures one cluster, and grades the result. `store` is only used by `Measure::State`.
fn read(measure: Measure, view: &ClusterView, scene: &Scene, store: StoreId) -> (Amount, Grade) {
    let matrix = &view.matrix;
    let fault_count = |count: usize| (Amount::Count(count as u64), Grade::good_if(count == 0));
    let rows = || matrix.rows.iter();
    match measure {
        Measure::Recovery => {
            let stage = view.pd.recovery.stage;
            if view.is_recovering() {
                // Report every running recovery as one stage, so that two of them compare equal.
                (Amount::Stage(RecoveryStage::CollectReport), Grade::Broken)
            } else {
                (Amount::Stage(stage), Grade::good_if(stage != RecoveryStage::Failed))
            }
        }
        Measure::Unavailable => {
            fault_count(rows().filter(|row| !matrix.accepts_writes(row)).count())
        }
        Measure::Change => {
            let is_held = tables(view, scene).any(|table| table.held.is_some());
            let is_served = tables(view, scene).all(TableRow::is_ready);
            // A change that is held back has done no harm, but has not repaired anything either.
            (Amount::Held(is_held), if is_held { Grade::AtRisk } else { Grade::good_if(is_served) })
        }
        Measure::Tiflash => {
            let percent = tables(view, scene).map(|table| table.progress_bp / 100).min();
            let grade = match percent {
                None | Some(100..) => Grade::Good,
                Some(0) => Grade::Broken,
                Some(_) => Grade::AtRisk,
            };
            (Amount::Percent(percent.unwrap_or(100)), grade)
        }
        Measure::Stopped => {
            let stopped =
                matrix.lanes.iter().filter(|store| store.is_stopped() && !store.is_gone());
            fault_count(stopped.count())
        }
        Measure::Dead => {
            fault_count(rows().filter(|row| scene.is_about(row)).map(|row| row.dead).sum())
        }
        Measure::Lost => fault_count(view.headline.lost as usize),
        Measure::State => (Amount::State(store, standing(view, store)), state_grade(view, store)),
        Measure::Routes => {
            let is_wrong = |row: &RegionRow| {
                row.occupied.iter().any(|index| row.cells[*index].is_misbelieved())
            };
            fault_count(rows().filter(|row| is_wrong(row)).count())
        }
        Measure::Blacklisted => {
            let is_running = |id| matrix.lane(id).is_some_and(|store| !store.is_stopped());
            let lookups = matrix.arcs.iter().filter(|lookup| lookup.state == AskState::Blacklisted);
            let blacklisted: SortedSet<StoreId> =
                lookups.map(|lookup| lookup.to).filter(|id| is_running(*id)).collect();
            fault_count(blacklisted.len())
        }
        Measure::Lookups => lookups(view, |lookup| lookup.count),
        Measure::LogLines => lookups(view, |lookup| lookup.logged),
        Measure::Voters => {
            let voters = |row: &RegionRow| {
                let members = matrix.members(row);
                let working = members.filter(|(cell, store)| {
                    store.engine == Engine::TiKv && cell.runs_on(store) && !store.is_gone()
                });
                (working.count() as u64).min(view.matrix.max_replicas)
            };
            let fewest = rows().map(|row| voters(row)).min().unwrap_or(0);
            let wanted = view.matrix.max_replicas;
            (Amount::OutOf(fewest, wanted), Grade::good_if(fewest == wanted))
        }
        Measure::Verdict => (Amount::Health(view.findings.health), view.findings.health.into()),
    }
}

/// Sums a field over the failed lookups. The grade is good once no store retries any more.
fn lookups(view: &ClusterView, field: fn(&FailedResolves) -> u64) -> (Amount, Grade) {
    let lookups = &view.matrix.arcs;
    let has_ended = lookups.iter().all(|lookup| lookup.state != AskState::Asking);
    (Amount::Count(lookups.iter().map(field).sum()), Grade::good_if(has_ended))
}

/// Grades a store's status in PD. It is good if it matches reality: Up for a running store, and
/// removed for a store without members.
fn state_grade(view: &ClusterView, store: StoreId) -> Grade {
    let matrix = &view.matrix;
    let has_members =
        matrix.rows.iter().any(|row| matrix.members(row).any(|(_, holder)| holder.store == store));
    match standing(view, store) {
        Standing::Unknown | Standing::Known(StoreStatus::Tombstone) => Grade::good_if(!has_members),
        Standing::Known(StoreStatus::Up) => {
            Grade::good_if(matrix.lane(store).is_some_and(Lane::is_up))
        }
        Standing::Known(StoreStatus::Offline | StoreStatus::Disconnected) => Grade::AtRisk,
        Standing::Known(StoreStatus::Down) => Grade::Broken,
    }
}

/// The tables of the scene that want a TiFlash replica.
fn tables<'a>(view: &'a ClusterView, scene: &'a Scene) -> impl Iterator<Item = &'a TableRow> {
    let includes_all = scene.tables().is_empty();
    let wanted = view.tables.iter().filter(|table| table.is_wanted());
    wanted.filter(move |table| includes_all || scene.names_table(Some(&table.name)))
}
