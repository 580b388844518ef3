//! The exercise: after a scenario's story has broken the cluster, the visitor repairs it. The
//! visitor's *turn* begins at the moment from which repairs and optional steps start.
//!
//! The end of a story is free play. The exercise opens only when the visitor asks for it, or plays
//! a cure. The run's record says whether it is open, so branches, links and reloads keep that.

use scenario::story::Ban;
use scenario::{Attempt, Condition, ExerciseStatus, Harm, Run, RunInput, Scenario, Text};
use sim::{Millis, RegionId, StoreId};
use view::state::replicas::ReplicasByTable;

use super::classroom::lesson::LessonStage;
use super::screen::LayoutMode;
use super::state::State;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExerciseMsg {
    /// Show the exercise of an incident in place of its steps.
    Open,
    Hint,
    /// Go back to where the exercise begins.
    BackToStart,
    SawSolution,
    CopyAnswer,
    SaveAnswer,
}

/// The state of the exercise, apart from the run.
#[derive(Debug, Default)]
pub struct ExerciseState {
    /// The number of hints that were shown.
    pub hints_shown: usize,
    pub(crate) saw_solution: bool,
    /// Whether a failed attempt has explained the cause that the student was to find out.
    pub(crate) saw_cause: bool,
    /// The link that was handed in, or why there is none, until the run changes.
    pub answer_link: Option<Result<String, Text>>,
    /// Whether the clock stops as soon as the exercise is solved.
    pub(crate) pauses_when_solved: bool,
    /// Whether the student's progress has the success that the page shows.
    pub(crate) is_success_recorded: bool,
}

/// The moment at which the visitor's turn begins, or `None` while the story is still playing. A run
/// with a single cluster was opened for the exercise, and need not wait for the story's end.
pub fn turn_start(run: &Run) -> Option<Millis> {
    let is_turn = run.story_end().is_some() || run.clusters().len() == 1;
    if is_turn { run.exercise_start() } else { None }
}

/// The earlier moment to which opening the exercise goes back. `None` if it begins at the present.
pub fn moment_to_go_back_to(run: &Run) -> Option<Millis> {
    // An exercise in prevention begins before the story's failure.
    let is_start_passed = turn_start(run) < run.story_end();
    // A store that was stopped in free play must not count as the student's harm.
    let has_played_freely = (0..run.clusters().len())
        .filter_map(|cluster| run.attempt(cluster))
        .any(|attempt| attempt.command_count > 0);
    if is_start_passed || has_played_freely { turn_start(run) } else { None }
}

impl ExerciseState {
    /// Whether the student has had the kind of help that makes a solution count as assisted.
    pub fn is_assisted(&self) -> bool {
        self.saw_solution || self.saw_cause
    }

    /// The help that was taken, as one line: the scenario's prefix, the number of hints, and
    /// whether the solution or the cause was seen.
    pub(crate) fn serialize_help(&self, scenario: &Scenario) -> String {
        format!("{}{} {}", help_prefix(scenario), self.hints_shown, self.is_assisted())
    }

    /// The `stored` lines of help, with this exercise's line brought up to date.
    pub(crate) fn add_help_to(&self, stored: &str, scenario: &Scenario) -> String {
        let prefix = help_prefix(scenario);
        let mut lines = vec![self.serialize_help(scenario)];
        lines.extend(stored.lines().filter(|line| !line.starts_with(&prefix)).map(str::to_owned));
        lines.join("\n")
    }

    /// Restores the help that was taken from the first of the `stored` lines about this scenario.
    pub(crate) fn restore_help(&mut self, stored: &str, scenario: &Scenario) {
        let prefix = help_prefix(scenario);
        let help = stored.lines().find_map(|line| line.strip_prefix(&prefix));
        if let Some((hints, saw_solution)) = help.and_then(|help| help.split_once(' ')) {
            self.hints_shown = hints.parse().unwrap_or_default();
            self.saw_solution = saw_solution == "true";
        }
    }
}

/// The prefix by which the stored help names its scenario.
fn help_prefix(scenario: &Scenario) -> String {
    format!("{} {} ", scenario.id, scenario.variant)
}

/// A student's name as a part of a file name.
pub(crate) fn name_for_file(student: &str) -> String {
    const MAX_NAME_CHARS: usize = 30;
    student.chars().filter(|c| c.is_alphanumeric()).take(MAX_NAME_CHARS).collect()
}

impl State<'_> {
    /// Whether the exercise is open, and has begun at the shown moment.
    pub fn is_in_exercise(self) -> bool {
        let is_open = self.runs.on_screen().run().exercise_status() == ExerciseStatus::Open;
        is_open && self.exercise_start().is_some_and(|start| start <= self.runs.shown_at())
    }

    /// Whether the visitor could open the exercise now, and has not.
    pub fn can_open_exercise(self) -> bool {
        self.exercise_start().is_some() && !self.shows_exercise()
    }

    /// The moment at which the exercise would begin, if the run has reached it, and the first
    /// cluster has the release that needs a repair.
    pub fn exercise_start(self) -> Option<Millis> {
        let run = self.runs.on_screen().run();
        let release = run.record().clusters[0].release;
        let is_buggy = release == Some(run.scenario().releases[0]);
        if run.scenario().exercise.is_none() || !is_buggy || !self.offers_exercise() {
            return None;
        }
        turn_start(run)
    }

    /// Whether the side panel shows the exercise. The course has a panel of its own.
    pub fn has_exercise_in_panel(self) -> bool {
        self.shows_exercise() && !self.activity().is_course()
    }

    /// An embedded cluster has no exercise, and a lesson has its own only after its steps.
    fn offers_exercise(self) -> bool {
        match self.lesson_stage() {
            Some(stage) => stage == LessonStage::Task,
            None => self.choices.mode != LayoutMode::Embed,
        }
    }

    /// Whether the exercise only needs more time to count as solved, so that time may pass quickly.
    /// Either its goals are met and have to keep holding, or the played solution is taking effect.
    pub(crate) fn is_settling(self) -> bool {
        let Some(attempt) = self.attempt() else { return false };
        let run = self.runs.on_screen().run();
        let last_step = run.issued().last().and_then(|issued| issued.origin.step());
        let is_solution_played =
            last_step.is_some_and(|step| run.scenario().steps[step].is_solution());
        let is_solution_at_work = is_solution_played && !attempt.is_idle;
        (attempt.is_met() || is_solution_at_work) && !attempt.is_solved() && !attempt.is_lost()
    }

    /// Whether the exercise has begun, or a replay is heading into it.
    pub fn shows_exercise(self) -> bool {
        self.offers_exercise() && (self.is_in_exercise() || self.is_replaying_to_exercise())
    }

    /// Whether the run that is being replayed will be in its exercise once the replay ends.
    fn is_replaying_to_exercise(self) -> bool {
        let session = &self.runs.current;
        let scenario = &session.scenario;
        if !session.is_replaying() || scenario.exercise.is_none() {
            return false;
        }
        if session.run().exercise_status() == ExerciseStatus::Closed {
            return false;
        }

        let record = session.record();
        let release = record.clusters[0].release;
        let buggy_release = scenario.releases[0];
        if release != Some(buggy_release) {
            return false;
        }

        // The replay has not got there yet, so look at the inputs that it will play.
        let is_recorded =
            |index| record.inputs.iter().any(|input| input.action == RunInput::StartStep(index));
        let earlier_steps = &scenario.steps[..scenario.exercise_step()];
        earlier_steps.iter().enumerate().all(|(index, step)| step.optional || is_recorded(index))
    }

    /// How far the exercise is solved. `None` outside of it.
    pub fn attempt(self) -> Option<Attempt> {
        if self.is_in_exercise() { self.runs.on_screen().run().attempt(0) } else { None }
    }

    /// The replicas that have to change for the exercise's open goals, by Region and store. Only
    /// the first cluster has an exercise.
    pub(crate) fn replicas_to_fix(self, cluster: usize) -> Vec<(RegionId, StoreId)> {
        if cluster != 0 {
            return Vec::new();
        }
        let exercise = &self.runs.on_screen().run().scenario().exercise;
        let (Some(exercise), Some(attempt)) = (exercise, self.attempt()) else { return Vec::new() };
        let open_goals =
            exercise.goals.iter().zip(&attempt.goals_met).filter(|(_, is_met)| !**is_met);
        let conditions: Vec<&Condition> = open_goals.map(|(goal, _)| &goal.condition).collect();
        ReplicasByTable::from_view(self.runs.cluster_view(cluster)).replicas_to_fix(&conditions)
    }

    pub fn is_solved(self) -> bool {
        self.attempt().is_some_and(|attempt| attempt.is_solved())
    }

    /// Whether the page calls the `attempt` solved: the judge passes it, the student has named the
    /// right cause if a drill asks for it, and no Region is still electing a leader.
    pub fn is_solved_and_settled(self, attempt: &Attempt) -> bool {
        attempt.is_solved()
            && course::diagnosis_failure(self.runs.on_screen().run()).is_none()
            && !self.runs.is_electing()
    }

    /// Whether the page may comment on what the student has tried, with a conditional hint or a
    /// known mistake. An exercise with a debrief does so only after a hint was asked for.
    pub fn may_show_advice(self) -> bool {
        !self.activity().ends_with_debrief() || self.choices.exercise.hints_shown > 0
    }

    /// Whether a task without a picture is lost, and the page says why in its author's words: with
    /// the reason of a `never` rule, or the text of a `mistake`. Those tell what the student was to
    /// find out. The reason of a `forbid` rule only repeats a rule, such as "no spare machine".
    pub fn has_failure_explained_cause(self) -> bool {
        if !self.activity().is_find_out_task() {
            return false;
        }
        let Some(attempt) = self.attempt().filter(Attempt::is_lost) else { return false };
        let explains_state =
            |harm: &Harm| matches!(harm, Harm::Banned(Ban::State(_), reason) if !reason.is_empty());
        attempt.harms.iter().any(explains_state)
            || (attempt.mistake_step.is_some() && self.may_show_advice())
    }

    /// Whether a task offers "Submit". A learning platform gets the result by itself.
    pub fn can_hand_in(self) -> bool {
        self.choices.mode != LayoutMode::Embed && !self.choices.classroom.is_on_platform()
    }
}
