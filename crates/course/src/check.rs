//! Checks that a lesson or drill works, by playing it. A *flaw* is an author's mistake, such as a
//! `solution` step that does not solve the exercise, or a `mistake` step that does.

use scenario::story::{Exercise, SceneSpec};
use scenario::{ClusterTarget, Request, Run, RunInput, Scenario, Step, Text};
use sim::health::{HealthIssue, HealthScope};
use sim::ids::{MINUTE, SECOND};
use sim::sorted::StableSort;
use text::{Lang, text};
use view::words::glossary;

use crate::lesson::is_drill;
use crate::{Lesson, OutlineEntry, failure_reason, hidden};

/// How long an idle student waits: beyond PD's `max-store-down-time` of 30 minutes.
const IDLE_MS: u64 = 40 * MINUTE;

/// The number of other variants whose solutions are tried. A single one can fit by chance.
const OTHER_VARIANTS: usize = 3;

/// How many of the following variants are searched for a different solution.
const SEARCHED_VARIANTS: u32 = 20;

/// An author's mistake in a lesson file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonFlaw {
    /// The line number in the file, from 1.
    pub line: usize,
    /// The first variant that has the flaw.
    pub variant: u32,
    pub message: Text,
}

/// The flaws of a lesson in these variants, sorted by line. A line's flaws are reported for one
/// variant only.
pub fn check_lesson(lesson: &Lesson, variants: &[u32]) -> Vec<LessonFlaw> {
    let max_variants = if lesson.has_variants() { usize::MAX } else { 1 };
    let mut flaws: Vec<LessonFlaw> = Vec::new();
    for variant in variants.iter().copied().take(max_variants) {
        let mut checker = VariantChecker { lesson, variant, flaws: Vec::new() };
        match lesson.scenario(variant) {
            Ok(scenario) => checker.check_scenario(&scenario),
            Err(error) => checker.report(error.line, |lang| error.problem.text(lang)),
        }
        checker.flaws.retain(|flaw| flaws.iter().all(|earlier| earlier.line != flaw.line));
        flaws.append(&mut checker.flaws);
    }
    flaws.stable_sort_by_key(|flaw| flaw.line);
    flaws
}

/// The number of goals in a lesson's task; `None` if it has no task.
fn goal_count(lesson: &Lesson) -> Option<usize> {
    Some(lesson.scenario(0).ok()?.exercise?.goals.len())
}

/// Whether the lesson has a task with a goal.
pub fn has_goal(lesson: &Lesson) -> bool {
    goal_count(lesson).is_some_and(|count| count > 0)
}

/// Checks that lessons can be handed out. One without a task can: it counts in no score.
///
/// # Errors
/// If a task has no goal, so that every student would solve it without a command.
pub fn ensure_goals(lessons: &[Lesson]) -> Result<(), Text> {
    let without_goal = lessons.iter().find(|lesson| goal_count(lesson) == Some(0));
    match without_goal.and_then(OutlineEntry::from_lesson) {
        Some(entry) => {
            Err(Text::from_fn(|lang| text!(lang, "handout-no-goal", title = entry.title.get(lang))))
        }
        None => Ok(()),
    }
}

/// Plays `step` as a student's attempt at the exercise: names the correct cause (the scenario's
/// ID), issues the step's lines, and runs on until the attempt can be judged.
pub(crate) fn play_as_attempt(scenario: &Scenario, step: &Step) -> Run {
    let mut run = Run::at_exercise_start(scenario.clone());
    run.perform(RunInput::NameCause(scenario.id.clone()));
    for line in &step.lines {
        run.issue(line.request.clone(), ClusterTarget::All);
        run.finish_script();
    }
    run.settle_attempt(0);
    run
}

fn is_solved(run: &Run) -> bool {
    run.attempt(0).is_some_and(|attempt| attempt.is_solved())
}

fn only_waits(step: &Step) -> bool {
    !step.lines.iter().any(|line| matches!(line.request, Request::Command(_)))
}

fn requests(step: &Step) -> Vec<&Request> {
    step.lines.iter().map(|line| &line.request).collect()
}

/// Collects the flaws of one variant.
struct VariantChecker<'a> {
    lesson: &'a Lesson,
    variant: u32,
    flaws: Vec<LessonFlaw>,
}

impl VariantChecker<'_> {
    fn report(&mut self, line: usize, message: impl Fn(Lang) -> String) {
        self.flaws.push(LessonFlaw {
            line,
            variant: self.variant,
            message: Text::from_fn(message),
        });
    }

    /// The number of the file's first line that begins with `keyword` and contains `text`, or 1.
    fn find_line(&self, keyword: &str, text: &str) -> usize {
        let mut lines = self.lesson.source().lines();
        let is_match = |line: &str| line.trim_start().starts_with(keyword) && line.contains(text);
        lines.position(is_match).map_or(1, |index| index + 1)
    }

    /// The line number of the step's first command or wait, or else of the first `keyword` line.
    fn line_of_step(&self, step: &Step, keyword: &str) -> usize {
        step.lines.first().map_or_else(|| self.find_line(keyword, ""), |line| line.line_number)
    }

    /// Runs all checks on one variant of the lesson.
    fn check_scenario(&mut self, scenario: &Scenario) {
        self.check_placeholders(scenario);
        if let Ok(run) = Run::from_releases(scenario.clone(), &scenario.releases[..1], None) {
            self.check_rows_have_regions(&run);
            self.check_story_looks(run);
        }
        let run = Run::at_exercise_start(scenario.clone());
        self.check_steps(&run);
        match &scenario.exercise {
            Some(exercise) if !exercise.goals.is_empty() => self.check_exercise(exercise, run),
            _ => self.report(self.find_line("exercise", ""), |lang| text!(lang, "check-no-goal")),
        }
    }

    /// Reports the first `{NAME}` without a `vary` line, which students would see literally.
    fn check_placeholders(&mut self, scenario: &Scenario) {
        let is_name_char = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
        let is_name =
            |text: &&str| text.starts_with(char::is_alphabetic) && text.chars().all(is_name_char);

        let printed = scenario.to_string();
        let mut in_braces = printed
            .split('{')
            .skip(1)
            .filter_map(|part| part.split_once('}'))
            .map(|(text, _)| text);
        if let Some(name) = in_braces.find(is_name) {
            let name = format!("{{{name}}}");
            self.report(self.find_line("", &name), |lang| text!(lang, "check-placeholder", name));
        }
    }

    /// Reports each table with rows outside all Regions: it would be unavailable from the start.
    fn check_rows_have_regions(&mut self, run: &Run) {
        let cluster = &run.clusters()[0].cluster;
        for table in cluster.tidb().tables() {
            if cluster
                .health_of(HealthScope::Table(table.id))
                .contains(&HealthIssue::RowsWithoutRegion)
            {
                let line = self.find_line("region", &table.name);
                self.report(line, |lang| text!(lang, "check-rows", table = &table.name));
            }
        }
    }

    /// Plays a new `run` step by step, and checks each step's `look` lines when it is done.
    fn check_story_looks(&mut self, mut run: Run) {
        if run.scenario().steps.iter().all(|step| step.scenes.is_empty()) {
            return;
        }
        while let Some(index) = run.start_next_step() {
            run.finish_script();
            self.check_looks(&run.scenario().steps[index], &run);
        }
    }

    /// Reports what the `look` lines of a step name in vain. `run` has played the step.
    fn check_looks(&mut self, step: &Step, run: &Run) {
        let release = run.scenario().releases[0];
        let is_shown = |scene: &&SceneSpec| scene.release.is_none_or(|only| only == release);
        for scene in step.scenes.iter().filter(is_shown) {
            for message in scene.missing_subjects(&run.clusters()[0].cluster) {
                self.flaws.push(LessonFlaw { line: scene.line, variant: self.variant, message });
            }
        }
    }

    /// Reports each line of a solution that the page would refuse from a student who has named the
    /// right cause.
    fn check_typable(&mut self, scenario: &Scenario, exercise: &Exercise, solution: &Step) {
        if !exercise.is_without_picture && !is_drill(&scenario.id) {
            return;
        }
        let cause = exercise.cause_drill.as_deref().unwrap_or(&scenario.id);
        for line in &solution.lines {
            if let Some(key) = hidden::refusal(scenario, &line.request, Some(cause)) {
                self.report(line.line_number, |lang| {
                    text!(lang, "check-untypable", request = &line.written, reason = lang.text(key))
                });
            }
        }
    }

    /// Checks the lesson lines of each step. `run` has played the steps before the exercise.
    fn check_steps(&mut self, run: &Run) {
        for (index, step) in run.scenario().steps.iter().enumerate() {
            // Each term must be in the glossary.
            for term in step.terms.iter().filter(|term| glossary::find(term).is_none()) {
                let known_ids: Vec<_> = glossary::GLOSSARY.iter().map(|entry| entry.id).collect();
                let known = known_ids.join(", ");
                self.report(self.find_line("term", term), |lang| {
                    text!(lang, "check-term", term, known)
                });
            }

            // An instruction needs a command or query that the student can issue.
            if step.instruction.is_some() && step.student_request().is_none() {
                self.report(self.line_of_step(step, "act"), |lang| text!(lang, "check-act"));
            }

            // A question needs at least two choices, of which exactly one is right.
            if let Some(prediction) = &step.prediction {
                let right = run.right_choices(index).len();
                let all = prediction.choices.len();
                if right != 1 || all < 2 {
                    self.report(prediction.line_number, |lang| {
                        text!(lang, "check-choices", right, all)
                    });
                }
            }
        }
    }

    /// Checks that the exercise needs the student, that its solutions solve it, and that its
    /// mistakes do not. `run` is at the start of the exercise, which must have a goal.
    fn check_exercise(&mut self, exercise: &Exercise, mut run: Run) {
        let scenario = run.scenario().clone();
        let goal_line = exercise.goals[0].line_number;
        if run.attempt(0).is_some_and(|attempt| attempt.is_met()) {
            return self.report(goal_line, |lang| text!(lang, "check-starts-solved"));
        }
        let solutions: Vec<_> = scenario.steps.iter().filter(|step| step.is_solution()).collect();
        let Some(first_solution) = solutions.first() else {
            return self.report(goal_line, |lang| text!(lang, "check-no-solution"));
        };
        let may_wait = solutions.iter().any(|step| only_waits(step));
        if !may_wait && is_solved_by_waiting(&mut run) {
            self.report(goal_line, |lang| text!(lang, "check-waiting"));
        }

        for solution in &solutions {
            self.check_typable(&scenario, exercise, solution);
            let attempt = play_as_attempt(&scenario, solution);
            self.check_looks(solution, &attempt);
            if let Some(reason) = failure_reason(&attempt) {
                let line = self.line_of_step(solution, "solution");
                self.report(line, |lang| text!(lang, "check-solution", reason = reason.get(lang)));
            }
        }
        for mistake in scenario.steps.iter().filter(|step| step.is_mistake()) {
            let attempt = play_as_attempt(&scenario, mistake);
            self.check_looks(mistake, &attempt);
            if is_solved(&attempt) {
                let line = self.line_of_step(mistake, "mistake");
                self.report(line, |lang| text!(lang, "check-mistake"));
            }
        }

        // Each student's variant should need its own solution, to prevent copying. The variants of
        // a drill are only for practice.
        let is_personal = self.lesson.has_variants() && !scenario.id.starts_with("drill-");
        if is_personal && self.accepts_other_solutions(&scenario, first_solution) {
            self.report(self.line_of_step(first_solution, "solution"), |lang| {
                text!(lang, "check-variant")
            });
        }
    }

    /// Whether the differing solutions of the next few variants all solve this variant too, so that
    /// students could copy from each other.
    fn accepts_other_solutions(&self, scenario: &Scenario, own_solution: &Step) -> bool {
        (1..=SEARCHED_VARIANTS)
            .filter_map(|offset| self.lesson.scenario(self.variant.wrapping_add(offset)).ok())
            .filter_map(|other| Some(other.steps[other.solution_step()?].clone()))
            .filter(|solution| requests(solution) != requests(own_solution))
            .take(OTHER_VARIANTS)
            .all(|solution| is_solved(&play_as_attempt(scenario, &solution)))
    }
}

/// Whether the exercise gets solved at some point if the student only lets the story continue.
fn is_solved_by_waiting(run: &mut Run) -> bool {
    run.start_all_steps();
    let deadline = run.now().after(IDLE_MS);
    while run.now() < deadline && run.limit().is_none() {
        run.advance(run.now().after(30 * SECOND));
        match run.attempt(0) {
            Some(attempt) if attempt.is_solved() => return true,
            Some(attempt) if attempt.is_lost() => break,
            Some(_) | None => {}
        }
    }
    false
}
