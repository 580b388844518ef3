//! Runs of versions before 0.5.0 do not say whether their exercise is open. Those versions derived
//! it from the run, by the rule in this module.

use crate::run::Run;
use crate::run::record::ExerciseStatus;

/// The exercise is open in a run with a single cluster, such as a student's answer. In a comparison
/// of releases, it opens with a cure, or with the first command after the exercise's start.
pub(crate) fn implied_exercise_status(run: &Run) -> ExerciseStatus {
    let mut steps = run.scenario().steps.iter().enumerate();
    let is_open = run.clusters().len() == 1
        || steps.any(|(index, step)| step.optional && run.is_step_started(index))
        || run.attempt(0).is_some_and(|attempt| attempt.command_count > 0);
    if is_open { ExerciseStatus::Open } else { ExerciseStatus::Closed }
}
