//! The one large value of each side in a contrast.

use sim::StoreId;
use sim::event::RecoveryStage;
use sim::health::Health;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};

use super::{Measure, Scene, Subject};
use crate::ClusterView;
use crate::state::cluster_view::{AskState, FailedResolves, Lane, RegionRow, Standing, TableRow};

/// A measure of one cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Value {
    pub measure: Measure,
    pub amount: Amount,
    /// The colour of the reading, and of its side.
    pub grade: Grade,
}

/// The reading of a measure.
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
    let own: &[Measure] = match scene.subject {
        Subject::Tables(_) => &[],
        Subject::States => &[Measure::State],
        Subject::Routes => &[Measure::Routes],
        Subject::Lookups => &[Measure::Blacklisted, Measure::Lookups, Measure::LogLines],
    };
    own.iter().copied().chain(Measure::ALL).find(|measure| {
        let values = Value::of_all(*measure, views, scene);
        values.windows(2).any(|pair| pair[0].differs_from(pair[1]))
    })
}

impl Value {
    pub fn of_all(measure: Measure, views: &[&ClusterView], scene: &Scene) -> Vec<Value> {
        let store = compared_store(views, scene);
        let value = |view: &&ClusterView| {
            let (amount, grade) = read(measure, view, scene, store);
            Value { measure, amount, grade }
        };
        let mut values: Vec<Value> = views.iter().map(value).collect();
        // Of two bad values, the clearly better one is amber.
        let all = values.clone();
        for value in values.iter_mut().filter(|value| value.grade == Grade::Broken) {
            let is_far_below = |other: &Value| match (value.amount, other.amount) {
                (Amount::Count(own), Amount::Count(other)) => 2 * own <= other,
                _ => false,
            };
            if measure != Measure::Unavailable && all.iter().any(is_far_below) {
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

/// The store whose state is compared: the first with two states, preferably one of the scene.
fn compared_store(views: &[&ClusterView], scene: &Scene) -> StoreId {
    let differs = |store: &StoreId| {
        views.windows(2).any(|pair| standing(pair[0], *store) != standing(pair[1], *store))
    };
    let all = views[0].matrix.lanes.iter().map(|lane| lane.store);
    let mut candidates = scene.stores.iter().copied().chain(all);
    candidates.clone().find(differs).or(candidates.next()).unwrap_or(StoreId(0))
}

fn standing(view: &ClusterView, store: StoreId) -> Standing {
    view.matrix.lane(store).map_or(Standing::Unknown, |lane| lane.standing)
}

fn read(measure: Measure, view: &ClusterView, scene: &Scene, store: StoreId) -> (Amount, Grade) {
    let matrix = &view.matrix;
    let faults = |count: usize| (Amount::Count(count as u64), Grade::good_if(count == 0));
    let rows = || matrix.rows.iter();
    match measure {
        Measure::Recovery => {
            let stage = view.pd.recovery.stage;
            if view.is_recovering() {
                // Two recoveries that both run do not differ by their stages.
                (Amount::Stage(RecoveryStage::CollectReport), Grade::Broken)
            } else {
                (Amount::Stage(stage), Grade::good_if(stage != RecoveryStage::Failed))
            }
        }
        Measure::Unavailable => faults(rows().filter(|row| !matrix.accepts_writes(row)).count()),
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
            let stopped = matrix.lanes.iter().filter(|lane| lane.is_stopped() && !lane.is_gone());
            faults(stopped.count())
        }
        Measure::Dead => faults(rows().filter(|row| scene.is_about(row)).map(|it| it.dead).sum()),
        Measure::Lost => faults(view.headline.lost as usize),
        Measure::State => (Amount::State(store, standing(view, store)), state_grade(view, store)),
        Measure::Routes => {
            let is_wrong =
                |row: &RegionRow| row.occupied.iter().any(|lane| row.cells[*lane].is_misbelieved());
            faults(rows().filter(|row| is_wrong(row)).count())
        }
        Measure::Blacklisted => {
            let runs = |store| matrix.lane(store).is_some_and(|lane| !lane.is_stopped());
            let refused = matrix.arcs.iter().filter(|arc| arc.state == AskState::Blacklisted);
            let refused: SortedSet<StoreId> =
                refused.map(|arc| arc.to).filter(|store| runs(*store)).collect();
            faults(refused.len())
        }
        Measure::Lookups => lookups(view, |arc| arc.count),
        Measure::LogLines => lookups(view, |arc| arc.logged),
        Measure::Voters => {
            let voters = |row: &RegionRow| {
                let members = matrix.members(row);
                let working = members.filter(|(cell, lane)| {
                    lane.engine == Engine::TiKv && cell.runs_on(lane) && !lane.is_gone()
                });
                (working.count() as u64).min(view.matrix.max_replicas)
            };
            let (fewest, wanted) = (rows().map(|row| voters(row)).min(), view.matrix.max_replicas);
            let fewest = fewest.unwrap_or(0);
            (Amount::OutOf(fewest, wanted), Grade::good_if(fewest == wanted))
        }
        Measure::Verdict => (Amount::Health(view.findings.health), view.findings.health.into()),
    }
}

/// A sum over the failed lookups. It is good once no store asks any more.
fn lookups(view: &ClusterView, part: fn(&FailedResolves) -> u64) -> (Amount, Grade) {
    let arcs = &view.matrix.arcs;
    let has_ended = arcs.iter().all(|arc| arc.state != AskState::Asking);
    (Amount::Count(arcs.iter().map(part).sum()), Grade::good_if(has_ended))
}

/// A state is good if it tells the truth: Up for a running store, removed for one without members.
fn state_grade(view: &ClusterView, store: StoreId) -> Grade {
    let matrix = &view.matrix;
    let has_members =
        matrix.rows.iter().any(|row| matrix.members(row).any(|(_, lane)| lane.store == store));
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
    let names_none = scene.tables().is_empty();
    let wanted = view.tables.iter().filter(|table| table.is_wanted());
    wanted.filter(move |table| names_none || scene.names_table(Some(&table.name)))
}
