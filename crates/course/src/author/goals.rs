//! Suggests the goals of a task, by playing its solution.

use commands::{Bound, ClusterMeasure, Condition};
use scenario::{ConditionCheck, Run, Scenario, holds, measure_value};
use sim::Cluster;
use sim::store::StoreState;

use crate::check::play_as_attempt;

/// The conditions that hold after a task's solution.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OfferedGoals {
    /// Those that the solution makes true. A task needs one of them, or it starts solved.
    pub achieved: Vec<ConditionCheck>,
    /// Those that hold at the start, too.
    pub preserved: Vec<ConditionCheck>,
}

impl OfferedGoals {
    pub fn from_lesson(lesson: &Scenario) -> OfferedGoals {
        // The goals that are chosen already must not decide how long the solution plays.
        let mut lesson = lesson.clone();
        if let Some(exercise) = &mut lesson.exercise {
            exercise.goals.clear();
        }

        let start_run = Run::at_exercise_start(lesson.clone());
        let solved_run =
            lesson.solution_step().map(|index| play_as_attempt(&lesson, &lesson.steps[index]));
        let before = &start_run.clusters()[0].cluster;
        let after = &solved_run.as_ref().unwrap_or(&start_run).clusters()[0].cluster;

        let is_satisfied =
            |check: &ConditionCheck, cluster| holds(&check.condition, cluster) == check.holds;
        let true_after =
            candidate_goals(after).into_iter().filter(|check| is_satisfied(check, after));
        let (achieved, preserved) = true_after.partition(|check| !is_satisfied(check, before));
        OfferedGoals { achieved, preserved }
    }
}

/// Conditions that an author may want as goals, whether or not they hold in `cluster`.
fn candidate_goals(cluster: &Cluster) -> Vec<ConditionCheck> {
    let mut conditions = Vec::new();
    for store in cluster.stores().map(|store| store.id()) {
        let state = cluster.pd().stores().get(&store).map(|record| record.state);
        conditions.extend([
            Condition::StoreIs { store, state },
            Condition::Running(vec![store]),
            Condition::Disconnected(vec![store]),
            Condition::Within(ClusterMeasure::Regions(store), Bound::AtLeast(1)),
            Condition::Within(ClusterMeasure::Regions(store), Bound::AtMost(0)),
            Condition::Within(ClusterMeasure::Leaders(store), Bound::AtMost(0)),
        ]);
    }

    for table in cluster.tidb().tables().map(|table| table.name.clone()) {
        conditions.push(Condition::Writable(table.clone()));
        conditions.push(Condition::Available(table.clone()));
        for measure in [ClusterMeasure::Replicas(table.clone()), ClusterMeasure::Zones(table)] {
            if let Some(count) = measure_value(&measure, cluster)
                && count > 1
            {
                conditions.push(Condition::Within(measure, Bound::AtLeast(count)));
            }
        }
    }

    conditions.extend([
        Condition::AllLed,
        Condition::RecoveryFinished,
        Condition::Within(ClusterMeasure::EvictedStores, Bound::AtMost(0)),
    ]);

    let check = |holds, condition| ConditionCheck { line_number: 0, holds, condition };
    let mut checks: Vec<ConditionCheck> =
        conditions.into_iter().map(|condition| check(true, condition)).collect();
    checks.push(check(false, Condition::DeadPeers { at_least: 1 }));

    // PD may not have noticed yet that the solution has stopped a store.
    for store in cluster.stores().map(|store| store.id()) {
        if cluster.pd().stores().get(&store).is_some_and(|record| record.state == StoreState::Up) {
            checks.push(check(false, Condition::Running(vec![store])));
        }
    }
    checks
}
