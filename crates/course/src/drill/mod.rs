//! On-call drills. A [`Drill`] is a cluster with a hidden fault: the student gets a *ticket* that
//! describes the symptom, names the cause, and repairs the cluster. A [`DrillKey`] selects the kind
//! of fault and its variant. Afterwards a [`Debrief`] compares the attempt with the known solution,
//! and a [`DrillReview`] rates each command. Start reading at [`Drill`].
//!
//! Each kind of drill is a scenario file in `crates/scenario/course/drills`, with an ID that begins
//! with `drill-`. Its steps set up the fault, and the student does not see them. The other parts of
//! the file have these roles:
//!
//! - The title names the cause. The student chooses among the titles of all drills.
//! - A query at the end of the steps is shown above the ticket, with its answer.
//! - The `cause` is the explanation in the debrief.
//! - The exercise's texts and goals are the ticket. They must not reveal the cause or require a
//!   particular repair, so drills with the same symptom share their wording.
//! - The exercise must have the rules `ask cause` and `outage at most 3s`, and `keep` rules for the
//!   replicas that its solutions leave.
//! - The solutions use only commands that a drill accepts. The debrief compares the student's run
//!   with the first solution.
//! - The `role` lines place the drill on a user's cluster, where a [`Dealer`] tries it.

mod dealer;
mod ending;
mod key;
mod matching;
mod precedent;
mod rating;
mod review;
mod survey;

use scenario::{Hazard, Run, Scenario, Text, library};
use text::{Lang, text};
use view::words::cost;

use crate::check::play_as_attempt;
use crate::lesson::is_drill;
use crate::verdict::{describe_goal, diagnosis_failure, repair_failure, repair_warning};
pub use dealer::{DealStatus, Dealer, SkippedDrill, dealt_exercise_key};
pub use key::{DrillKey, FINAL_DRILLS};
pub use rating::{CommandRating, ReviewedCommand};
pub use review::DrillReview;
pub use survey::{CauseSurvey, SURVEY_NUMBER};

/// A cluster with a hidden fault. The scenario's ID, title and steps give the fault away.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drill {
    /// `None` for a drill that was dealt on a user's cluster.
    pub key: Option<DrillKey>,
    /// The scenario; its exercise is the ticket.
    pub scenario: Scenario,
}

/// The student's result beside that of the known solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Debrief {
    /// Why the cause that the student named does not count; `None` if it is the true one.
    pub diagnosis_failure: Option<Text>,
    /// Why the repair does not count; `None` if it does.
    pub repair_failure: Option<Text>,
    /// The goals that are not met.
    pub open_goals: Vec<Text>,
    /// A danger that the repair has left behind. It is shown whether or not the drill is passed.
    pub warning: Option<Text>,
    /// The name of the true cause; `None` in a lesson, whose title is no cause.
    pub cause: Option<Text>,
    /// How that cause affected this cluster.
    pub explanation: Text,
    /// The student's result.
    pub student_score: RepairScore,
    /// The result of the first known solution.
    pub solution_score: RepairScore,
    /// The cost of each outage of writes in the student's run, including one that began before
    /// the exercise.
    pub outages: Vec<Text>,
    pub solutions: Vec<KnownSolution>,
}

/// The texts of a `solution` step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownSolution {
    pub explanation: Text,
    /// The remark that is folded as "On a real cluster"; may be empty.
    pub reality: Text,
    /// The commands, one on each line.
    pub listing: Text,
}

/// The cost of a repair, from the start of the drill.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RepairScore {
    /// The number of commands that changed the cluster.
    pub command_count: usize,
    /// The time in which some table was not writable.
    pub downtime_ms: u64,
    /// `None` if a Region has lost all its data: nobody can count the writes that it had.
    pub lost_writes: Option<u64>,
    pub empty_region_count: usize,
    /// The time until the goals were reached. `None` if they were not, or only with harm.
    pub elapsed_ms: Option<u64>,
}

impl RepairScore {
    /// `None` before the exercise has begun.
    fn from_run(run: &Run) -> Option<RepairScore> {
        let attempt = run.attempt(0)?;
        let mut hazards = (0..run.issued().len()).flat_map(|index| run.hazards(0, index));
        let has_lost_region = attempt.empty_region_count > 0
            || hazards.any(|hazard| matches!(hazard, Hazard::DestroyedLastCopy(_)));
        Some(RepairScore {
            command_count: attempt.command_count,
            downtime_ms: attempt.downtime_ms,
            lost_writes: (!has_lost_region).then_some(attempt.lost_writes),
            empty_region_count: attempt.empty_region_count,
            elapsed_ms: attempt.is_met().then_some(attempt.elapsed_ms),
        })
    }
}

/// The ID and name of each kind of fault.
pub fn causes() -> Vec<(&'static str, Text)> {
    let cause = |id: &&'static str| Some((*id, library::load(id)?.title));
    library::DRILLS.iter().filter_map(cause).collect()
}

/// The name of a drill's scenario on the screen, which does not reveal its cause.
pub fn name(scenario: &Scenario, lang: Lang) -> String {
    let seed = scenario.variant;
    match (&scenario.deal, &scenario.cluster_name) {
        (None, _) => DrillKey::from_scenario(&scenario.id, seed).name(lang),
        (Some(_), Some(cluster)) => text!(lang, "deal-ticket-on", cluster, seed),
        (Some(_), None) => text!(lang, "deal-ticket", seed),
    }
}

/// Each cause on a user's cluster is an exercise of its own. `cluster_key` is the
/// [`Lesson::key`](crate::Lesson::key) of that cluster.
pub fn cause_key(cluster_key: &str, cause: &str) -> String {
    format!("{cluster_key}/{cause}")
}

/// Each variant of a drill is an exercise of its own.
pub(crate) fn exercise_key(id: &str, variant: u32) -> String {
    format!("{id}/{variant}")
}

impl Drill {
    /// Loads the drill that `key` selects.
    pub fn new(key: DrillKey) -> Option<Drill> {
        let scenario = library::load_variant(key.scenario_id(), key.seed())?;
        Some(Drill { key: Some(key), scenario })
    }
}

impl Debrief {
    /// Plays the first known solution of a drill or a lesson, and compares the student's `run` with
    /// it. `None` before the exercise has begun.
    pub fn from_run(run: &Run) -> Option<Debrief> {
        let scenario = run.scenario();
        let explanation = |lang| {
            let causes: Vec<&str> =
                scenario.causes.iter().map(|cause| cause.text.get(lang)).collect();
            causes.join(" ")
        };
        let solutions =
            scenario.steps.iter().filter(|step| step.is_solution()).map(|step| KnownSolution {
                explanation: step.text.clone(),
                reality: step.reality.clone(),
                listing: Text::from_fn(|lang| scenario.listing(step, lang)),
            });

        let exercise = scenario.exercise.as_ref()?;
        let mut open_goals = Vec::new();
        for (index, is_met) in run.attempt(0)?.goals_met.into_iter().enumerate() {
            if !is_met {
                open_goals.push(Text::from_fn(|lang| describe_goal(exercise, index, lang)));
            }
        }

        let cluster = &run.clusters()[0].cluster;
        let start = run.exercise_start()?;
        let outages = cluster
            .write_outages(None)
            .filter(|outage| outage.lasts_beyond(start))
            .map(|outage| Text::from_fn(|lang| cost::list_entry(outage, cluster.now(), lang)));

        let first_solution = &scenario.steps[scenario.solution_step()?];
        Some(Debrief {
            diagnosis_failure: diagnosis_failure(run),
            repair_failure: repair_failure(run),
            open_goals,
            warning: repair_warning(run),
            cause: is_drill(&scenario.id).then(|| scenario.title.clone()),
            explanation: Text::from_fn(explanation),
            student_score: RepairScore::from_run(run)?,
            solution_score: RepairScore::from_run(&play_as_attempt(scenario, first_solution))?,
            outages: outages.collect(),
            solutions: solutions.collect(),
        })
    }

    /// The [`Debrief::repair_failure`], unless it only names the first of the open goals.
    pub fn failure_besides_goals(&self) -> Option<&Text> {
        let about_goal = self.open_goals.first().map(|goal| {
            Text::from_fn(|lang| text!(lang, "class-open-goal", goal = goal.get(lang)))
        });
        if self.repair_failure == about_goal { None } else { self.repair_failure.as_ref() }
    }

    /// Whether the student has repaired the cluster without harm, and named the cause if asked to.
    pub fn is_passed(&self) -> bool {
        self.diagnosis_failure.is_none() && self.repair_failure.is_none()
    }
}
