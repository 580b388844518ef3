//! Turns a run into the text of a lesson. A [`LessonDraft`] is the content of the author's form:
//! the run's commands as steps, of which the later ones become the exercise's solution. `renumber`
//! makes its store IDs vary between students, and `stored` saves the form. Start reading at
//! [`LessonDraft::from_run`].

mod named_stores;
mod renumber;
mod stored;

use commands::words::Span;
use commands::{Bound, ClusterMeasure, Condition};
use scenario::story::InputMode;
use scenario::{
    ConditionCheck, ConsoleOutcome, Request, RequestOrigin, Run, Scenario, Text, holds, library,
    measure_value,
};
use sim::ids::SECOND;
use sim::{Cluster, Millis, Release};
use text::Lang;

use crate::check::play_as_attempt;

/// An unfinished lesson. Its texts are in one language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonDraft {
    /// The ID of the scenario. Characters that an ID cannot have are replaced.
    pub id: String,
    pub title: String,
    pub lang: Lang,
    pub release: Release,
    /// The commands of the playground's warm-up. They are also lines of the first step.
    pub warm_up: Vec<WarmUpCommand>,
    /// One step for each command of the run.
    pub steps: Vec<DraftStep>,
    /// The index of the first step that belongs to the solution, and is hidden from students.
    pub solution_start: usize,
    /// The title of the exercise.
    pub task: String,
    /// Hints, one per line.
    pub hint: String,
    /// The goals, as lines of a scenario file.
    pub goals: Vec<String>,
    /// Whether each student gets other store IDs.
    pub varies: bool,
    /// Whether students click or type.
    pub input_mode: InputMode,
    /// The lines of the scenario file that give the seed and the cluster.
    cluster_lines: String,
}

/// A command of the warm-up, which the author did not issue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WarmUpCommand {
    pub line: String,
    /// Whether the author wants it in the lesson.
    pub is_kept: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DraftStep {
    /// If empty, the step is named after its first line.
    pub title: String,
    /// The author's explanation.
    pub text: String,
    /// The commands and waits, as lines of a scenario file.
    pub lines: Vec<String>,
}

impl LessonDraft {
    /// A draft of one cluster of a run, without texts or goals.
    pub fn from_run(run: &Run, id: &str) -> LessonDraft {
        let cluster_index = source_cluster_index(run);
        let (steps, solution_start) = recorded_steps(run, cluster_index);
        let release = run.record().clusters[cluster_index].release;
        LessonDraft {
            id: id.to_owned(),
            title: String::new(),
            lang: Lang::En,
            release: release.unwrap_or(run.scenario().releases[0]),
            warm_up: warm_up_commands(run.scenario()),
            solution_start,
            steps,
            task: String::new(),
            hint: String::new(),
            goals: Vec::new(),
            varies: true,
            input_mode: run.scenario().input_mode,
            cluster_lines: cluster_lines(run),
        }
    }

    /// Plays the draft to suggest goals. Returns the conditions that the solution makes true, and
    /// those that hold both before and after it. An exercise needs at least one of the first kind.
    pub fn suggest_goals(&self) -> (Vec<ConditionCheck>, Vec<ConditionCheck>) {
        let plain = LessonDraft { varies: false, goals: Vec::new(), ..self.clone() };
        let Ok(scenario) = Scenario::parse("", &plain.to_scenario_file()) else {
            return Default::default();
        };

        let start_run = Run::at_exercise_start(scenario.clone());
        let solved_run = scenario
            .solution_step()
            .map(|index| play_as_attempt(&scenario, &scenario.steps[index]));
        let before = &start_run.clusters()[0].cluster;
        let after = &solved_run.as_ref().unwrap_or(&start_run).clusters()[0].cluster;

        let is_satisfied =
            |check: &ConditionCheck, cluster| holds(&check.condition, cluster) == check.holds;
        let true_after =
            candidate_goals(after).into_iter().filter(|check| is_satisfied(check, after));
        true_after.partition(|check| !is_satisfied(check, before))
    }

    /// The steps without the warm-up commands that the author has not chosen to keep.
    pub fn kept_steps(&self) -> Vec<DraftStep> {
        let mut steps = self.steps.clone();
        let is_dropped = |line: &str| {
            self.warm_up.iter().any(|command| command.line == line && !command.is_kept)
        };
        if let Some(first) = steps.first_mut() {
            first.lines.retain(|line| !is_dropped(line));
        }
        steps
    }

    /// Prints the draft as a scenario file.
    pub fn to_scenario_file(&self) -> String {
        let steps = self.kept_steps();
        let (shown, solution) = steps.split_at(self.solution_start.min(steps.len()));
        let id = self.id.to_lowercase().replace(|c: char| !c.is_ascii_alphanumeric(), "-");

        let mut out = format!("scenario {}\n", if id.is_empty() { "my-lesson" } else { &id });
        out += &self.prose_lines("title", &self.title);
        if self.input_mode == InputMode::Commands {
            out += "input commands\n";
        }
        out += &format!("releases {}\n", self.release.name());
        out += &self.cluster_lines;

        for step in shown {
            out += "\nstep\n";
            out += &self.prose_lines("title", &step.title);
            out += &self.prose_lines("text", &step.text);
            out += &indented(&step.lines);
        }

        out += "\nexercise\n";
        let task = if self.task.trim().is_empty() { &self.title } else { &self.task };
        out += &self.prose_lines("title", task);
        out += &self.prose_lines("hint", &self.hint);
        out += &indented(&self.goals);

        // The remaining steps are merged into one solution.
        if !solution.is_empty() {
            out += "\nsolution\n";
            for step in solution {
                out += &self.prose_lines("text", &step.text);
            }
            for step in solution {
                out += &indented(&step.lines);
            }
        }

        if self.varies { renumber::with_varied_stores(&out) } else { out }
    }

    /// Formats the author's text as `KEYWORD LANGUAGE TEXT` lines. Every line gets the keyword, so
    /// that no text can become a command.
    fn prose_lines(&self, keyword: &str, text: &str) -> String {
        let language = if self.lang == Lang::Zh { "zh" } else { "en" };
        let lines = text.split(['\n', '\r']).map(|line| line.replace(char::is_control, " "));
        let lines = lines.filter(|line| !line.trim().is_empty());
        lines.map(|line| format!("{keyword} {language} {}\n", line.trim())).collect()
    }
}

impl DraftStep {
    /// Appends a wait, rounded up to whole seconds, unless `ms` is zero.
    fn push_wait(&mut self, ms: u64) {
        if ms > 0 {
            self.lines.push(format!("wait {}", Span(ms.next_multiple_of(SECOND))));
        }
    }
}

/// Groups what happened in one cluster of a run into steps. A new step begins at each step of the
/// scenario, and at each command that the author typed. Refused commands are left out, and the time
/// between requests becomes waits.
///
/// Also returns the index at which the solution begins: the step of the author's first command, or
/// else the last step.
fn recorded_steps(run: &Run, cluster_index: usize) -> (Vec<DraftStep>, usize) {
    let mut steps = Vec::new();
    let mut current = DraftStep::default();
    let mut solution_start = None;
    let mut previous_at = Millis::ZERO;
    let mut previous_scenario_step = None;
    for issued in run.issued() {
        let outcome = &issued.outcomes[cluster_index];
        if !matches!(outcome, Some(ConsoleOutcome::Done | ConsoleOutcome::Asked)) {
            continue;
        }
        current.push_wait(issued.at.since(previous_at));

        let is_typed_command =
            issued.origin == RequestOrigin::Console && *outcome == Some(ConsoleOutcome::Done);
        let scenario_step = issued.origin.step();
        let begins_scenario_step =
            scenario_step.is_some() && scenario_step != previous_scenario_step;
        if (is_typed_command || begins_scenario_step) && !current.lines.is_empty() {
            steps.push(std::mem::take(&mut current));
        }
        if is_typed_command {
            solution_start.get_or_insert(steps.len());
        }

        current.lines.push(issued.request.to_string());
        previous_at = issued.at;
        previous_scenario_step = scenario_step;
    }
    current.push_wait(run.now().since(previous_at));

    let solution_start = solution_start.unwrap_or(steps.len());
    steps.push(current);
    (steps, solution_start)
}

fn indented(lines: &[String]) -> String {
    lines.iter().map(|line| format!("    {line}\n")).collect()
}

/// The index of the cluster that a draft is made from: normally the first. By default, the
/// playground and the other starter scenarios show a faulty release beside its fix. The author did
/// not choose that fault, so the draft then takes the last cluster.
fn source_cluster_index(run: &Run) -> usize {
    let scenario = run.scenario();
    let clusters = &run.record().clusters;
    let is_starter = scenario.warm_up_end().is_some()
        || library::cluster_titles().any(|(id, _)| id == scenario.id);
    let releases = clusters.iter().map(|config| config.release);
    let has_default_releases = releases.eq(scenario.releases.into_iter().map(Some));
    if is_starter && has_default_releases { clusters.len() - 1 } else { 0 }
}

/// The commands of a scenario's warm-up (its first step), all marked as not kept.
fn warm_up_commands(scenario: &Scenario) -> Vec<WarmUpCommand> {
    if scenario.warm_up_end().is_none() {
        return Vec::new();
    }
    let requests = scenario.steps[0].lines.iter().map(|line| &line.request);
    let commands = requests.filter(|request| matches!(request, Request::Command(_)));
    commands.map(|command| WarmUpCommand { line: command.to_string(), is_kept: false }).collect()
}

/// The lines of a scenario file for the run's seed and initial cluster.
fn cluster_lines(run: &Run) -> String {
    let setup_only = Scenario {
        title: Text::default(),
        opening: Text::default(),
        seed: run.seed(),
        variant: 0,
        minutes: None,
        input_mode: InputMode::Clicks,
        steps: Vec::new(),
        causes: Vec::new(),
        exercise: None,
        expectations: Vec::new(),
        ..run.scenario().clone()
    };

    // The draft writes its own ID and release, and takes the default end.
    let is_kept =
        |line: &&str| !matches!(line.split(' ').next(), Some("scenario" | "end" | "releases"));
    setup_only.to_string().lines().filter(is_kept).map(|line| format!("{line}\n")).collect()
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
    checks
}
