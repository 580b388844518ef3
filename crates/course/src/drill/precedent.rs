//! Finds the *precedent* of a student's command: the same command in a known solution, at a point
//! where the solution had met no goal that the student had not. A repair may have to take something
//! away first, as a TiFlash count of 0 does. A student who stops at that point has made no mistake.

use scenario::{Hazard, Request, Scenario};

use super::matching::{is_covered_by, with_file_contents};
use crate::check::play_as_attempt;

/// A command of a solution.
#[derive(Clone)]
pub(super) struct Precedent {
    request: Request,
    /// For each goal, whether the solution had met it before this command.
    pub(super) goals_met: Vec<bool>,
    /// Whether it destroys data in the solution too. The exercise then allows that loss.
    pub(super) destroys_data: bool,
}

/// Plays all solutions of the scenario, and lists their commands.
pub(super) fn solution_commands(scenario: &Scenario) -> Vec<Precedent> {
    let mut commands = Vec::new();
    for solution in scenario.steps.iter().filter(|step| step.is_solution()) {
        let run = play_as_attempt(scenario, solution);
        let requests = with_file_contents(run.issued().iter().map(|issued| &issued.request));
        for (index, request) in requests.into_iter().enumerate() {
            let goals_met = run.goals_met_before(0, index).to_vec();
            // Queries, waits and the story's commands have no such record.
            if !goals_met.is_empty() {
                let destroys_data = run.hazards(0, index).iter().any(Hazard::is_loss);
                commands.push(Precedent { request, goals_met, destroys_data });
            }
        }
    }
    commands
}

impl Precedent {
    /// Whether the student has given this command, and had come at least as far as the solution.
    /// `goals_met` is the state of the student's goals before the command.
    pub(super) fn covers(&self, request: &Request, goals_met: &[bool]) -> bool {
        let mut goals = self.goals_met.iter().zip(goals_met);
        is_covered_by(request, &self.request)
            && goals.all(|(by_solution, by_student)| !by_solution || *by_student)
    }
}
