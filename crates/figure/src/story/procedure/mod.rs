//! The *procedure* of a step: its commands, waits and answers, in the order of the scenario file.
//!
//! A command is *real* if a real tool accepts it, and not only the simulation. Start at
//! [`ProcedureLine`], which pages render as HTML. `rows.rs` breaks the lines into rows of text for
//! slides and SVG files, `answer.rs` records the answers, and `waits.rs` words the waits.

mod answer;
pub(crate) mod rows;
mod waits;

use scenario::listing::LabelledCommand;
use scenario::{Query, Request, Scenario, Step, StepLine, Wait, is_real};
use sim::Command;
use text::{Lang, text};
use view::ClusterView;
use view::narrator::running_clause;
use view::scene::Scene;

pub(crate) use answer::RecordedAnswers;
pub use answer::{AnswerBlock, JqFilter, ShownAnswer};
pub use rows::answer_rows;

/// The lines of a procedure in each language.
#[derive(Clone, Debug, Default)]
pub struct Procedure {
    en: Vec<ProcedureLine>,
    zh: Vec<ProcedureLine>,
}

/// One thing that an operator does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcedureLine {
    /// A real command. A query has an answer.
    Command { typed: String, answer: Option<ShownAnswer> },
    /// A real command that readers must not copy: a test outage, or a refused command. `label`
    /// says which.
    Demonstration { label: String, command: String, answer: Option<ShownAnswer> },
    /// A command that an operator has to run, but that is not simulated.
    Manual(String),
    /// A wait, as a sentence.
    Wait(String),
    /// An action that has no real command, such as pausing the clients.
    Instruction(String),
    /// A command that only the simulation has, such as `stop store 4`, as a sentence. Nobody can
    /// copy it. It has an answer if it was refused.
    Simulated { sentence: String, answer: Option<ShownAnswer> },
}

impl ProcedureLine {
    pub fn is_real_command(&self) -> bool {
        matches!(
            self,
            ProcedureLine::Command { .. }
                | ProcedureLine::Demonstration { .. }
                | ProcedureLine::Manual(_)
        )
    }
}

impl Procedure {
    /// The real commands of a step as its author wrote them, its waits, and the simulator's own
    /// commands in words. `view` and `scene` are those of the step's end, and name the stores.
    pub(crate) fn from_step(
        step: &Step,
        scenario: &Scenario,
        answers: &RecordedAnswers,
        view: &ClusterView,
        scene: &Scene,
    ) -> Procedure {
        let warm_up = warm_up_lines(scenario);
        let stores = view.matrix.stores.iter();
        let named_by_host: Vec<_> = stores.filter(|store| scene.uses_host(store)).collect();
        Procedure::from_lines(step, scenario, answers, |line, lang| {
            if warm_up.contains(&line.line_number) {
                return None;
            }
            let answer = answers.get(line.line_number, lang);
            match (&line.request, real_command(line, scenario)) {
                (Request::Wait(wait), _) => {
                    let sentence = waits::instruction(wait, lang);
                    Some(ProcedureLine::Wait(waits::with_host(sentence, &named_by_host, lang)))
                }
                (_, Some(typed)) => Some(ProcedureLine::Command { typed, answer }),
                (Request::Command(command), None) => {
                    let clause = running_clause(&[command], view, lang).replace('`', "");
                    let sentence = text!(lang, "story-in-simulation", clause);
                    Some(ProcedureLine::Simulated { sentence, answer })
                }
                (Request::Query(_), None) => None,
            }
        })
    }

    /// All lines of a cure (a step that repairs a failure).
    pub(crate) fn from_cure(
        step: &Step,
        scenario: &Scenario,
        answers: &RecordedAnswers,
    ) -> Procedure {
        Procedure::from_lines(step, scenario, answers, |line, lang| {
            Some(cure_line(line, scenario, lang))
        })
    }

    /// Converts the lines of a step, labels them, and puts its `manual` commands between them.
    fn from_lines(
        step: &Step,
        scenario: &Scenario,
        answers: &RecordedAnswers,
        convert: impl Fn(&StepLine, Lang) -> Option<ProcedureLine>,
    ) -> Procedure {
        let lines_in = |lang| {
            let mut lines = Vec::new();
            for LabelledCommand { command, line_index, label } in scenario.listed_commands(step) {
                let Some(line) = line_index.map(|index| &step.lines[index]) else {
                    lines.push(ProcedureLine::Manual(command));
                    continue;
                };
                match (convert(line, lang), answers.refusal(line.line_number).or(label)) {
                    (Some(ProcedureLine::Command { typed, answer }), Some(label)) => {
                        let label = label.text(lang);
                        lines.push(ProcedureLine::Demonstration { label, command: typed, answer });
                    }
                    (converted, _) => lines.extend(converted),
                }
            }
            lines
        };
        Procedure { en: lines_in(Lang::En), zh: lines_in(Lang::Zh) }
    }

    pub fn lines(&self, lang: Lang) -> &[ProcedureLine] {
        match lang {
            Lang::En => &self.en,
            Lang::Zh => &self.zh,
        }
    }

    /// Whether there is any real command.
    pub fn has_commands(&self) -> bool {
        self.en.iter().any(ProcedureLine::is_real_command)
    }

    /// Removes the answers, which hold for one release only.
    pub(crate) fn remove_answers(&mut self) {
        for line in self.en.iter_mut().chain(&mut self.zh) {
            if let ProcedureLine::Command { answer, .. }
            | ProcedureLine::Demonstration { answer, .. }
            | ProcedureLine::Simulated { answer, .. } = line
            {
                *answer = None;
            }
        }
    }
}

/// A line as an operator types it. One that is not real as written may have a real equivalent.
fn real_command(line: &StepLine, scenario: &Scenario) -> Option<String> {
    (is_real(&line.written) || line.request.is_real()).then(|| scenario.shown_command(line))
}

/// The real commands of a step, followed by its `manual` commands.
pub(crate) fn real_commands(step: &Step, scenario: &Scenario) -> Vec<String> {
    let simulated = step.lines.iter().filter_map(|line| real_command(line, scenario));
    let manual = step.manual_commands.iter().map(|(_, command)| command.clone());
    simulated.chain(manual).collect()
}

/// The line numbers of the `load` and timed `wait` lines that a scenario begins with. They warm up
/// the simulated cluster, and are no part of the procedure.
fn warm_up_lines(scenario: &Scenario) -> Vec<usize> {
    let mut numbers = Vec::new();
    for step in &scenario.steps {
        for (index, line) in step.lines.iter().enumerate() {
            let is_warm_up = matches!(
                line.request,
                Request::Wait(Wait::For(_)) | Request::Command(Command::SetLoad { .. })
            );
            if !is_warm_up || step.manual_before(index).next().is_some() {
                return numbers;
            }
            numbers.push(line.line_number);
        }
        if !step.manual_commands.is_empty() {
            break;
        }
    }
    numbers
}

/// A line of a cure as a command for a real cluster, or in words if there is no such command.
fn cure_line(line: &StepLine, scenario: &Scenario, lang: Lang) -> ProcedureLine {
    if let Some(typed) = real_command(line, scenario) {
        return ProcedureLine::Command { typed, answer: None };
    }
    let instruction = match &line.request {
        Request::Wait(wait) => return ProcedureLine::Wait(waits::instruction(wait, lang)),
        Request::Command(Command::SetLoad { writes_per_minute: 0, .. }) => {
            lang.text("cure-load-off").to_owned()
        }
        Request::Command(Command::SetLoad { .. }) => lang.text("cure-load-on").to_owned(),
        Request::Command(Command::AddStores(stores)) => {
            let ids: Vec<String> = stores.iter().map(|store| store.id.to_string()).collect();
            text!(lang, "cure-add-stores", stores = lang.list(&ids))
        }
        Request::Query(Query::Metrics(_)) => lang.text("cure-metrics").to_owned(),
        Request::Command(_) | Request::Query(_) => {
            let request = scenario.as_real_request(&line.request);
            if request.is_real() {
                let typed = scenario.node_names().print(&request);
                return ProcedureLine::Command { typed, answer: None };
            }
            request.to_string()
        }
    };
    ProcedureLine::Instruction(instruction)
}
