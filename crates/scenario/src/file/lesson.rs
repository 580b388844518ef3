//! The lines that make a step part of a lesson: glossary terms, a question about the step's result
//! (a *prediction*), an instruction for the student, and the explanation afterwards.
//!
//! ```text
//! step
//! term quorum
//! ask en Can clients still write?
//! choice en Yes
//!     if writable shop.orders
//! choice en No
//!     if not writable shop.orders
//! act en Stop store 1.
//! result en Two of three replicas are a majority.
//! reality en A real store has thousands of replicas.
//!     stop store 1
//!     wait 30s
//! ```
//!
//! `ask` poses the question, and a `choice` is right if its `if` lines hold after the step. `act`
//! asks the student to issue the step's first command, and `result` explains what happened.
//! `reality` is a remark on real clusters or other releases, which the page shows folded.
//! Strings such as `"expect-ask"` are the text keys of error messages.

use std::fmt;

use commands::words::{Word, Words};
use commands::{ParseError, Request};
use sim::command::{MachineCommand, NodeSelector, TiupCommand};
use sim::sorted::StableSort;
use sim::{Command, PdCommand};

use super::reader::{append_text, parse_condition_check};
use super::writer::write_text;
use super::{ConditionCheck, StatedHealth, Step};
use crate::bilingual::Text;

/// How a lesson expects the student to act.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum InputMode {
    /// By selecting things in the picture.
    #[default]
    Clicks,
    /// By typing the real commands.
    Commands,
}

/// The kind of a step, given by the keyword that begins it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum StepRole {
    /// `step` or `optional step`.
    #[default]
    Plain,
    /// `solution`: it solves the exercise.
    Solution,
    /// `mistake`: it does not solve the exercise, and its text says why.
    Mistake,
}

/// A question about the end of a step, which the simulation answers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prediction {
    /// The number of its first `ask` line in the file, from 1.
    pub line_number: usize,
    pub question: Text,
    pub choices: Vec<PredictionChoice>,
}

impl Prediction {
    /// Adds a choice. If the last choice has no `if` line yet and lacks the language of `text`,
    /// then `text` is its translation instead.
    fn add_choice(&mut self, text: Text) {
        let open_choice = self.choices.last_mut().filter(|last| last.criteria.is_empty());
        let is_translation = open_choice.is_some_and(|choice| choice.text.add_translation(&text));
        if !is_translation {
            self.choices.push(PredictionChoice { text, criteria: Vec::new() });
        }
    }
}

/// One of the answers that a prediction offers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PredictionChoice {
    pub text: Text,
    /// The answer is correct if it has criteria, and all of them hold at the end of the step.
    pub criteria: Vec<Criterion>,
}

/// The test on an `if` or `when` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Criterion {
    /// The state of the cluster.
    State(ConditionCheck),
    /// Tests whether a command was refused: the step's first command, or the student's latest.
    Refused {
        /// `false` after `not`.
        holds: bool,
        /// A part of the refusal; may be empty.
        text: String,
    },
    /// Tests whether a command or query that begins with `words` was issued.
    Tried {
        /// `false` after `not`.
        holds: bool,
        words: String,
    },
}

impl Criterion {
    /// Parses the words after `if` or `when`.
    pub(super) fn parse(
        line_number: usize,
        line: &str,
        words: Words<'_>,
    ) -> Result<Criterion, ParseError> {
        let mut lookahead = words.clone();
        let holds = !lookahead.skip("not");
        if lookahead.skip("refused") {
            let text = lookahead.peek().map(|from| rest_of_line(line, from)).unwrap_or_default();
            return Ok(Criterion::Refused { holds, text });
        }
        if lookahead.skip("tried") {
            let words = rest_of_line(line, lookahead.next_word("expect-command")?);
            return Ok(Criterion::Tried { holds, words });
        }
        // A condition parses its own `not`, so start again from the first word.
        parse_condition_check(line_number, words).map(Criterion::State)
    }
}

/// The rest of `line`, starting at the word `from`, with each run of white space as one space.
pub(crate) fn rest_of_line(line: &str, from: Word<'_>) -> String {
    let rest: String = line.chars().skip(from.column - 1).collect();
    rest.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Prints the criterion as it is written after `if` or `when`.
impl fmt::Display for Criterion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (holds, keyword, text) = match self {
            Criterion::State(check) => return check.fmt(f),
            Criterion::Refused { holds, text } => (holds, "refused", text),
            Criterion::Tried { holds, words } => (holds, "tried", words),
        };
        let not = if *holds { "" } else { "not " };
        // The text of `refused` may be empty, which would leave a trailing space.
        f.write_str(format!("{not}{keyword} {text}").trim_end())
    }
}

/// The first words of the lines that [`parse_lesson_line`] takes.
pub(super) const KEYWORDS: [&str; 7] = ["term", "ask", "choice", "if", "act", "reality", "result"];

/// Parses a line that begins with one of [`KEYWORDS`] into `step`. `words` follow the `keyword`.
pub(super) fn parse_lesson_line(
    step: &mut Step,
    keyword: Word<'_>,
    line: &str,
    mut words: Words<'_>,
) -> Result<(), ParseError> {
    match keyword.text {
        "term" => {
            let terms = rest_of_line(line, words.next_word("expect-term")?);
            let terms = terms.split([' ', ',']).filter(|term| !term.is_empty());
            step.terms.extend(terms.map(str::to_owned));
            Ok(())
        }
        "ask" => {
            // The first `ask` line begins the prediction, and further ones add to its question.
            let new_prediction =
                || Prediction { line_number: keyword.line, ..Prediction::default() };
            let prediction = step.prediction.get_or_insert_with(new_prediction);
            append_text(&mut prediction.question, line, words)
        }
        "choice" => {
            let prediction =
                step.prediction.as_mut().ok_or_else(|| keyword.expected("expect-ask"))?;
            prediction.add_choice(Text::parse(line, words)?);
            Ok(())
        }
        "if" => {
            let choice =
                step.prediction.as_mut().and_then(|prediction| prediction.choices.last_mut());
            let choice = choice.ok_or_else(|| keyword.expected("expect-choice"))?;
            choice.criteria.push(Criterion::parse(keyword.line, line, words)?);
            Ok(())
        }
        "act" => append_text(step.instruction.get_or_insert_default(), line, words),
        "reality" => append_text(&mut step.reality, line, words),
        // The only keyword left is `result`.
        _ => append_text(&mut step.result, line, words),
    }
}

/// Prints the step's lesson lines: those that begin with one of [`KEYWORDS`].
pub(super) fn write_lesson_lines(f: &mut fmt::Formatter<'_>, step: &Step) -> fmt::Result {
    if !step.terms.is_empty() {
        writeln!(f, "term {}", step.terms.join(" "))?;
    }
    if let Some(prediction) = &step.prediction {
        write_text(f, "ask", &prediction.question)?;
        for choice in &prediction.choices {
            write_text(f, "choice", &choice.text)?;
            choice.criteria.iter().try_for_each(|criterion| writeln!(f, "    if {criterion}"))?;
        }
    }
    if let Some(instruction) = &step.instruction {
        write_text(f, "act", instruction)?;
    }
    write_text(f, "result", &step.result)?;
    write_text(f, "reality", &step.reality)
}

impl Step {
    /// Whether the author gave the step a title. Otherwise `title` is one of its commands, which
    /// names the step in a transcript, and must not be shown as a heading.
    pub fn has_title(&self) -> bool {
        let cluster_name = commands::cluster_name(&self.title.en);
        let is_title =
            |command: String| commands::with_cluster_name(&command, cluster_name) == self.title.en;
        self.title.en != super::NO_TITLE
            && !self.lines.iter().any(|line| is_title(line.request.to_string()))
    }

    /// The command or query that the student has to issue to start the step: its first line, if
    /// the step has an `act` instruction.
    pub fn student_request(&self) -> Option<&Request> {
        let request = &self.lines.first()?.request;
        let is_wait = matches!(request, Request::Wait(_));
        (self.instruction.is_some() && !is_wait).then_some(request)
    }

    /// Whether `request` is the [`Step::student_request`], with its nodes in any order.
    pub fn is_played_by(&self, request: &Request) -> bool {
        self.student_request()
            .is_some_and(|action| with_sorted_nodes(action) == with_sorted_nodes(request))
    }

    /// The first outcome (`broken` or `whole`) that the step's scenes state.
    pub fn outcome(&self) -> Option<&(StatedHealth, Text)> {
        self.scenes.iter().find_map(|scene| scene.outcome.as_ref())
    }

    /// Whether the step is a `solution`, or a cure that helps.
    pub fn is_solution(&self) -> bool {
        self.role == StepRole::Solution || self.is_cure(StatedHealth::Whole)
    }

    /// Whether the step is a `mistake`, or a cure that does not help.
    pub fn is_mistake(&self) -> bool {
        self.role == StepRole::Mistake || self.is_cure(StatedHealth::Broken)
    }

    /// Whether this is an `optional step` with a scene that states `outcome`.
    fn is_cure(&self, outcome: StatedHealth) -> bool {
        let mut outcomes = self.scenes.iter().filter_map(|scene| scene.outcome.as_ref());
        self.optional
            && self.role == StepRole::Plain
            && outcomes.any(|(health, _)| *health == outcome)
    }
}

/// The request with its lists of stores, members and TiUP's nodes in ascending order.
#[expect(clippy::wildcard_enum_match_arm, reason = "no other command has a list of nodes")]
fn with_sorted_nodes(request: &Request) -> Request {
    let mut sorted = request.clone();
    let Request::Command(command) = &mut sorted else { return sorted };
    match command {
        Command::StopStores(stores)
        | Command::StartStores(stores)
        | Command::Pd(PdCommand::RemoveFailedStores { stores, .. })
        | Command::Machine(
            MachineCommand::Restart(stores)
            | MachineCommand::Lose(stores)
            | MachineCommand::Pause(stores)
            | MachineCommand::Resume(stores)
            | MachineCommand::MountDisks(stores),
        ) => stores.stable_sort(),
        Command::Pd(
            PdCommand::StopMembers(members)
            | PdCommand::StartMembers(members)
            | PdCommand::LoseMemberMachines(members),
        ) => members.stable_sort(),
        Command::Cut(links)
        | Command::Heal(Some(links))
        | Command::Delay { links, .. }
        | Command::SetMessageFaults { links, .. } => {
            links.from.stable_sort();
            links.to.stable_sort();
        }
        Command::Tiup(TiupCommand { nodes: NodeSelector::At(ids), .. }) => ids.stable_sort(),
        _ => {}
    }
    sorted
}
