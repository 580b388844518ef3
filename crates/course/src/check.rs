//! Checks that a lesson or drill works, by playing it.

use scenario::story::Exercise;
use scenario::{Request, Run, RunInput, Scenario, Step, Target, Text};
use sim::health::{HealthIssue, Scope};
use sim::ids::{MINUTE, SECOND};
use sim::sorted::Order;
use text::{Lang, text};
use view::words::glossary;

use crate::{Lesson, shortcoming};

/// How long an idle learner waits: beyond PD's `max-store-down-time` of 30 minutes.
const IDLE_MS: u64 = 40 * MINUTE;

/// The number of other variants whose solutions are tried. A single one can fit by chance.
const OTHER_VARIANTS: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    /// The line of the file that it is about, from 1.
    pub line: usize,
    /// The first variant that has it.
    pub variant: u32,
    pub message: Text,
}

/// The flaws of a lesson in these variants. A line's flaws are reported for one variant only.
pub fn check(lesson: &Lesson, variants: &[u32]) -> Vec<Flaw> {
    let mut findings: Vec<Flaw> = Vec::new();
    for variant in variants.iter().copied().take(if lesson.varies() { usize::MAX } else { 1 }) {
        let mut checker = Checker { lesson, variant, findings: Vec::new() };
        match lesson.scenario(variant) {
            Ok(scenario) => checker.check(&scenario),
            Err(error) => checker.report(error.line, |lang| error.problem.text(lang)),
        }
        checker.findings.retain(|new| findings.iter().all(|known| known.line != new.line));
        findings.append(&mut checker.findings);
    }
    findings.order_by_key(|finding| finding.line);
    findings
}

/// Names the right cause, types the lines of a step where the task begins, and lets them settle.
pub(crate) fn play(scenario: &Scenario, step: &Step) -> Run {
    let mut run = Run::at_task(scenario.clone());
    run.perform(RunInput::NameCause(scenario.id.clone()));
    for line in &step.lines {
        run.issue(line.request.clone(), Target::All);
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

/// The check of one variant.
struct Checker<'a> {
    lesson: &'a Lesson,
    variant: u32,
    findings: Vec<Flaw>,
}

impl Checker<'_> {
    fn report(&mut self, line: usize, message: impl Fn(Lang) -> String) {
        self.findings.push(Flaw { line, variant: self.variant, message: Text::of(message) });
    }

    /// The first line of the file that contains a text and begins with a keyword.
    fn line_of(&self, keyword: &str, text: &str) -> usize {
        let mut lines = self.lesson.source().lines();
        let is_meant = |line: &str| line.trim_start().starts_with(keyword) && line.contains(text);
        lines.position(is_meant).map_or(1, |index| index + 1)
    }

    fn line_of_step(&self, step: &Step, keyword: &str) -> usize {
        step.lines.first().map_or_else(|| self.line_of(keyword, ""), |line| line.number)
    }

    fn check(&mut self, scenario: &Scenario) {
        self.placeholders(scenario);
        self.rows(scenario);
        let run = Run::at_task(scenario.clone());
        self.steps(&run);
        match &scenario.exercise {
            Some(exercise) if !exercise.goals.is_empty() => self.exercise(exercise, run),
            _ => self.report(self.line_of("exercise", ""), |lang| text!(lang, "check-no-goal")),
        }
    }

    /// A `{NAME}` without a `vary` line would be shown to learners as it is.
    fn placeholders(&mut self, scenario: &Scenario) {
        let printed = scenario.to_string();
        let braced = printed.split('{').skip(1).filter_map(|part| part.split_once('}'));
        let is_part = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
        let mut names = braced.map(|(name, _)| name).filter(|name| name.chars().all(is_part));
        if let Some(name) = names.find(|name| name.starts_with(char::is_alphabetic)) {
            let name = format!("{{{name}}}");
            self.report(self.line_of("", &name), |lang| text!(lang, "check-placeholder", name));
        }
    }

    /// A table with rows outside all Regions is unavailable before anything has happened.
    fn rows(&mut self, scenario: &Scenario) {
        let Ok(run) = Run::of_releases(scenario.clone(), &scenario.releases[..1], None) else {
            return;
        };
        let cluster = &run.worlds()[0].cluster;
        for table in cluster.tidb().tables() {
            if cluster.health_of(Scope::Table(table.id)).contains(&HealthIssue::RowsWithoutRegion) {
                let (line, table) = (self.line_of("region", &table.name), &table.name);
                self.report(line, |lang| text!(lang, "check-rows", table));
            }
        }
    }

    fn steps(&mut self, run: &Run) {
        for (at, step) in run.scenario().steps.iter().enumerate() {
            for term in step.terms.iter().filter(|term| glossary::find(term).is_none()) {
                let known = Vec::from_iter(glossary::GLOSSARY.iter().map(|entry| entry.id));
                let (line, known) = (self.line_of("term", term), known.join(", "));
                self.report(line, |lang| text!(lang, "check-term", term, known));
            }
            if step.act.is_some() && step.action().is_none() {
                self.report(self.line_of_step(step, "act"), |lang| text!(lang, "check-act"));
            }
            if let Some(prediction) = &step.prediction {
                let (right, all) = (run.right_choices(at).len(), prediction.choices.len());
                if right != 1 || all < 2 {
                    self.report(prediction.number, |lang| text!(lang, "check-choices", right, all));
                }
            }
        }
    }

    fn exercise(&mut self, exercise: &Exercise, mut run: Run) {
        let (scenario, line) = (run.scenario().clone(), exercise.goals[0].number);
        if run.attempt(0).is_some_and(|attempt| attempt.is_met()) {
            return self.report(line, |lang| text!(lang, "check-starts-solved"));
        }
        let solutions = Vec::from_iter(scenario.steps.iter().filter(|step| step.is_solution()));
        let Some(first) = solutions.first() else {
            return self.report(line, |lang| text!(lang, "check-no-solution"));
        };
        if !solutions.iter().any(|step| only_waits(step)) && is_solved_by_waiting(&mut run) {
            self.report(line, |lang| text!(lang, "check-waiting"));
        }
        for solution in &solutions {
            if let Some(reason) = shortcoming(&play(&scenario, solution)) {
                let line = self.line_of_step(solution, "solution");
                self.report(line, |lang| text!(lang, "check-solution", reason = reason.get(lang)));
            }
        }
        for mistake in scenario.steps.iter().filter(|step| step.is_mistake()) {
            if is_solved(&play(&scenario, mistake)) {
                let line = self.line_of_step(mistake, "mistake");
                self.report(line, |lang| text!(lang, "check-mistake"));
            }
        }
        // The variants of a drill are there for practice, not to prevent copying.
        let is_personal = self.lesson.varies() && !scenario.id.starts_with("drill-");
        if is_personal && self.accepts_others(&scenario, first) {
            self.report(self.line_of_step(first, "solution"), |lang| text!(lang, "check-variant"));
        }
    }

    /// Whether the solutions of other variants solve this one too.
    fn accepts_others(&self, scenario: &Scenario, own: &Step) -> bool {
        let others = (1..=20).map(|offset| self.variant.wrapping_add(offset));
        let others = others.filter_map(|variant| self.lesson.scenario(variant).ok());
        let solutions = others.filter_map(|other| Some(other.steps[other.solution()?].clone()));
        let different = solutions.filter(|other| requests(other) != requests(own));
        different.take(OTHER_VARIANTS).all(|other| is_solved(&play(scenario, &other)))
    }
}

/// Whether the exercise is solved at some time if the learner only lets the story go on.
fn is_solved_by_waiting(run: &mut Run) -> bool {
    run.start_all();
    let end = run.now().after(IDLE_MS);
    while run.now() < end && run.limit().is_none() {
        run.advance(run.now().after(30 * SECOND));
        match run.attempt(0) {
            Some(attempt) if attempt.is_solved() => return true,
            Some(attempt) if attempt.is_lost() => break,
            Some(_) | None => {}
        }
    }
    false
}
