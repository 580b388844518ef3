//! Turns a run into the text of a lesson.

mod renumber;
mod stored;

use commands::words::Span;
use commands::{Bound, Condition, Measure};
use scenario::story::InputMode;
use scenario::{Check, Origin, Outcome, Request, Run, Scenario, Text, holds, library, measured};
use sim::ids::SECOND;
use sim::{Cluster, Millis, Release};
use text::Lang;

use crate::check::play;

/// A lesson in the making. Its texts are in one language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    /// The ID of the scenario. Characters that an ID cannot have are replaced.
    pub id: String,
    pub title: String,
    pub lang: Lang,
    pub release: Release,
    /// The commands with which the playground had prepared the cluster. They are lines of the
    /// first step.
    pub set_up: Vec<SetUp>,
    /// One step for each command of the run.
    pub steps: Vec<DraftStep>,
    /// The steps from this one on are the solution, and are not shown.
    pub task_from: usize,
    pub task: String,
    /// Hints, one a line.
    pub hint: String,
    /// The goals, as lines of a scenario file.
    pub goals: Vec<String>,
    /// Whether each learner gets other store IDs.
    pub varies: bool,
    /// Whether learners click or type.
    pub input: InputMode,
    /// The lines with the seed and the cluster.
    cluster: String,
}

/// A command that the author did not give.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SetUp {
    pub line: String,
    /// Whether the author wants it in the lesson.
    pub is_kept: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DraftStep {
    /// Its name; if empty, the step is named after its first line.
    pub title: String,
    /// The author's explanation.
    pub text: String,
    /// Its commands and waits.
    pub lines: Vec<String>,
}

impl Draft {
    /// A draft of one cluster of a run. Refused commands are left out, and the time between
    /// commands becomes waits of whole seconds. The task begins with the first command that was not
    /// part of a step.
    pub fn of(run: &Run, id: &str) -> Draft {
        let world = chosen_world(run);
        let (mut steps, mut task_from) = (vec![DraftStep::default()], None);
        let (mut now, mut origin) = (Millis::ZERO, None);
        let is_kept =
            |outcome: &Option<Outcome>| matches!(outcome, Some(Outcome::Done | Outcome::Asked));
        for issued in run.issued().iter().filter(|issued| is_kept(&issued.outcomes[world])) {
            let last = steps.last_mut().expect("there is a first step");
            last.wait(issued.at.since(now));
            let is_own =
                issued.origin == Origin::Console && issued.outcomes[world] == Some(Outcome::Done);
            let is_next = issued.origin.step().is_some_and(|step| origin != Some(step));
            if (is_own || is_next) && !last.lines.is_empty() {
                steps.push(DraftStep::default());
            }
            if is_own {
                task_from.get_or_insert(steps.len() - 1);
            }
            steps.last_mut().expect("there is a first step").lines.push(issued.request.to_string());
            (now, origin) = (issued.at, issued.origin.step());
        }
        steps.last_mut().expect("there is a first step").wait(run.now().since(now));
        Draft {
            id: id.to_owned(),
            title: String::new(),
            lang: Lang::En,
            release: run.record().worlds[world].0.unwrap_or(run.scenario().releases[0]),
            set_up: set_up(run.scenario()),
            task_from: task_from.unwrap_or(steps.len() - 1),
            steps,
            task: String::new(),
            hint: String::new(),
            goals: Vec::new(),
            varies: true,
            input: run.scenario().input,
            cluster: cluster_lines(run),
        }
    }

    /// The conditions that the solution brings about, and those that it keeps. A task needs at
    /// least one of the first. This plays the draft.
    pub fn goals_by_change(&self) -> (Vec<Check>, Vec<Check>) {
        let plain = Draft { varies: false, goals: Vec::new(), ..self.clone() };
        let Ok(scenario) = Scenario::parse("", &plain.text()) else { return Default::default() };
        let start = Run::at_task(scenario.clone());
        let solution = scenario.solution().map(|step| &scenario.steps[step]);
        let end = solution.map(|solution| play(&scenario, solution));
        let end = &end.as_ref().unwrap_or(&start).worlds()[0].cluster;
        let is_so = |check: &Check, cluster| holds(&check.condition, cluster) == check.holds;
        let true_ones = candidates(end).into_iter().filter(|check| is_so(check, end));
        true_ones.partition(|check| !is_so(check, &start.worlds()[0].cluster))
    }

    /// The steps without the set-up that the author has not asked for.
    pub fn kept_steps(&self) -> Vec<DraftStep> {
        let mut steps = self.steps.clone();
        let is_dropped = |line: &str| self.set_up.iter().any(|it| it.line == line && !it.is_kept);
        if let Some(first) = steps.first_mut() {
            first.lines.retain(|line| !is_dropped(line));
        }
        steps
    }

    /// The scenario file.
    pub fn text(&self) -> String {
        let steps = self.kept_steps();
        let (shown, solution) = steps.split_at(self.task_from.min(steps.len()));
        let id = self.id.to_lowercase().replace(|c: char| !c.is_ascii_alphanumeric(), "-");
        let mut out = format!("scenario {}\n", if id.is_empty() { "my-lesson" } else { &id });
        out += &self.prose("title", &self.title);
        if self.input == InputMode::Commands {
            out += "input commands\n";
        }
        out += &format!("releases {}\n", self.release.name());
        out += &self.cluster;
        for step in shown {
            out += "\nstep\n";
            out += &self.prose("title", &step.title);
            out += &self.prose("text", &step.text);
            out += &indented(&step.lines);
        }
        out += "\nexercise\n";
        out += &self
            .prose("title", if self.task.trim().is_empty() { &self.title } else { &self.task });
        out += &self.prose("hint", &self.hint);
        out += &indented(&self.goals);
        if !solution.is_empty() {
            out += "\nsolution\n";
            solution.iter().for_each(|step| out += &self.prose("text", &step.text));
            solution.iter().for_each(|step| out += &indented(&step.lines));
        }
        if self.varies { renumber::with_varied_stores(&out) } else { out }
    }

    /// Each line gets the keyword, so that no text can become a command.
    fn prose(&self, keyword: &str, text: &str) -> String {
        let language = if self.lang == Lang::Zh { "zh" } else { "en" };
        let lines = text.split(['\n', '\r']).map(|line| line.replace(char::is_control, " "));
        let lines = lines.filter(|line| !line.trim().is_empty());
        lines.map(|line| format!("{keyword} {language} {}\n", line.trim())).collect()
    }
}

impl DraftStep {
    fn wait(&mut self, ms: u64) {
        if 0 < ms {
            self.lines.push(format!("wait {}", Span(ms.next_multiple_of(SECOND))));
        }
    }
}

fn indented(lines: &[String]) -> String {
    lines.iter().map(|line| format!("    {line}\n")).collect()
}

/// The cluster that a draft is made of. The playground shows a faulty release beside its fix
/// without being asked to, and a lesson must not get the faults from that.
fn chosen_world(run: &Run) -> usize {
    let (scenario, worlds) = (run.scenario(), &run.record().worlds);
    let is_offered = scenario.warm_up().is_some()
        || library::clusters().any(|(cluster, _)| cluster == scenario.id);
    let releases = worlds.iter().map(|(release, _)| *release);
    let is_default = releases.eq(scenario.releases.into_iter().map(Some));
    if is_offered && is_default { worlds.len() - 1 } else { 0 }
}

/// The commands of a scenario's warm-up, none of them kept.
fn set_up(scenario: &Scenario) -> Vec<SetUp> {
    if scenario.warm_up().is_none() {
        return Vec::new();
    }
    let requests = scenario.steps[0].lines.iter().map(|line| &line.request);
    let commands = requests.filter(|request| matches!(request, Request::Command(_)));
    commands.map(|command| SetUp { line: command.to_string(), is_kept: false }).collect()
}

/// The head and cluster of the run's scenario, as the file of a lesson needs them.
fn cluster_lines(run: &Run) -> String {
    let bare = Scenario {
        title: Text::default(),
        opening: Text::default(),
        seed: run.seed(),
        variant: 0,
        minutes: None,
        input: InputMode::Clicks,
        steps: Vec::new(),
        causes: Vec::new(),
        exercise: None,
        expectations: Vec::new(),
        ..run.scenario().clone()
    };
    let line = |line: &str| match line.split(' ').next() {
        Some("scenario" | "end" | "releases") => String::new(),
        _ => format!("{line}\n"),
    };
    bare.to_string().lines().map(line).collect()
}

/// Conditions that an author may want as goals, whether they hold or not.
fn candidates(cluster: &Cluster) -> Vec<Check> {
    let mut conditions = Vec::new();
    for store in cluster.stores().map(|store| store.id()) {
        let state = cluster.pd().stores().get(&store).map(|record| record.state);
        conditions.extend([
            Condition::StoreIs { store, state },
            Condition::Running(vec![store]),
            Condition::Disconnected(vec![store]),
            Condition::Within(Measure::Regions(store), Bound::AtLeast(1)),
            Condition::Within(Measure::Regions(store), Bound::AtMost(0)),
            Condition::Within(Measure::Leaders(store), Bound::AtMost(0)),
        ]);
    }
    for table in cluster.tidb().tables().map(|table| table.name.clone()) {
        conditions.push(Condition::Writable(table.clone()));
        conditions.push(Condition::Available(table.clone()));
        for measure in [Measure::Replicas(table.clone()), Measure::Zones(table)] {
            let count = measured(&measure, cluster).filter(|count| 1 < *count);
            conditions.extend(count.map(|count| Condition::Within(measure, Bound::AtLeast(count))));
        }
    }
    conditions.extend([
        Condition::AllLed,
        Condition::RecoveryFinished,
        Condition::Within(Measure::EvictedStores, Bound::AtMost(0)),
    ]);
    let wanted = conditions.into_iter().map(|condition| (true, condition));
    let all = wanted.chain([(false, Condition::DeadPeers { at_least: 1 })]);
    all.map(|(holds, condition)| Check { number: 0, holds, condition }).collect()
}
