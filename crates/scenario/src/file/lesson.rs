//! The lines that make a step part of a lesson: terms, a prediction, an action and a result.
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
//!     stop store 1
//!     wait 30s
//! ```

use std::fmt;

use commands::words::{Word, Words};
use commands::{ParseError, Request};

use super::reader::{append, check};
use super::writer::write_text;
use super::{Check, Health, Step, Text};

/// How a lesson expects the learner to act.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum InputMode {
    /// By selecting things in the picture.
    #[default]
    Clicks,
    /// By typing the real commands.
    Commands,
}

/// The keyword with which a step begins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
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
    /// The number of its first line in the file, from 1.
    pub number: usize,
    pub question: Text,
    pub choices: Vec<Choice>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Choice {
    pub text: Text,
    /// It is right if it has criteria, and all of them hold at the end of the step.
    pub criteria: Vec<Criterion>,
}

/// The test on an `if` or `when` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Criterion {
    /// The state of the cluster.
    State(Check),
    /// Whether a command was refused: the first of a step, or the latest of a learner.
    Refused {
        /// Whether it should have been.
        holds: bool,
        /// A part of the refusal; may be empty.
        text: String,
    },
    /// Whether a command or query that begins with these words was given.
    Tried {
        /// Whether it should have been.
        holds: bool,
        words: String,
    },
}

impl Criterion {
    /// Reads the words after `if` or `when`.
    pub(super) fn read(at: usize, line: &str, words: Words<'_>) -> Result<Criterion, ParseError> {
        let mut ahead = words.clone();
        let holds = !ahead.skip("not");
        if ahead.skip("refused") {
            let text = ahead.peek().map(|from| rest(line, from)).unwrap_or_default();
            return Ok(Criterion::Refused { holds, text });
        }
        if ahead.skip("tried") {
            let words = rest(line, ahead.word("expect-command")?);
            return Ok(Criterion::Tried { holds, words });
        }
        check(at, words).map(Criterion::State)
    }
}

/// The line from a word on, with one space for each run of white space.
pub(crate) fn rest(line: &str, from: Word<'_>) -> String {
    let rest: String = line.chars().skip(from.column - 1).collect();
    rest.split_whitespace().collect::<Vec<_>>().join(" ")
}

impl fmt::Display for Criterion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (holds, keyword, text) = match self {
            Criterion::State(check) => return check.fmt(f),
            Criterion::Refused { holds, text } => (holds, "refused", text),
            Criterion::Tried { holds, words } => (holds, "tried", words),
        };
        let not = if *holds { "" } else { "not " };
        f.write_str(format!("{not}{keyword} {text}").trim_end())
    }
}

/// The first words of the lines that [`read`] takes.
pub(super) const KEYWORDS: [&str; 6] = ["term", "ask", "choice", "if", "act", "result"];

/// Reads a line that begins with one of [`KEYWORDS`].
pub(super) fn read(
    step: &mut Step,
    first: Word<'_>,
    line: &str,
    mut words: Words<'_>,
) -> Result<(), ParseError> {
    match first.text {
        "term" => {
            let terms = rest(line, words.word("expect-term")?);
            let terms = terms.split([' ', ',']).filter(|term| !term.is_empty());
            step.terms.extend(terms.map(str::to_owned));
            Ok(())
        }
        "ask" => {
            let new = || Prediction { number: first.line, ..Prediction::default() };
            append(&mut step.prediction.get_or_insert_with(new).question, line, words)
        }
        "choice" => {
            let asked = step.prediction.as_mut().ok_or_else(|| first.expected("expect-ask"))?;
            let text = Text::read(line, words)?;
            let open = asked.choices.last_mut().filter(|last| last.criteria.is_empty());
            if !open.is_some_and(|last| last.text.translate(&text)) {
                asked.choices.push(Choice { text, criteria: Vec::new() });
            }
            Ok(())
        }
        "if" => {
            let choice = step.prediction.as_mut().and_then(|asked| asked.choices.last_mut());
            let choice = choice.ok_or_else(|| first.expected("expect-choice"))?;
            choice.criteria.push(Criterion::read(first.line, line, words)?);
            Ok(())
        }
        "act" => append(step.act.get_or_insert_default(), line, words),
        _ => append(&mut step.result, line, words),
    }
}

/// Writes the lines that [`read`] takes.
pub(super) fn write(f: &mut fmt::Formatter<'_>, step: &Step) -> fmt::Result {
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
    step.act.iter().try_for_each(|act| write_text(f, "act", act))?;
    write_text(f, "result", &step.result)
}

impl Step {
    /// Whether its author gave it a title. Otherwise `title` is one of its commands, which names
    /// the step in a transcript, and must not be shown as a heading.
    pub fn has_title(&self) -> bool {
        self.title.en != super::NO_TITLE
            && self.lines.iter().all(|line| line.request.to_string() != self.title.en)
    }

    /// The command or query that the learner has to give to start the step.
    pub fn action(&self) -> Option<&Request> {
        let first = &self.act.as_ref().and(self.lines.first())?.request;
        (!matches!(first, Request::Wait(_))).then_some(first)
    }

    /// The outcome that its `look` states.
    pub fn outcome(&self) -> Option<&(Health, Text)> {
        self.looks.iter().find_map(|look| look.outcome.as_ref())
    }

    /// Whether it is a `solution`, or a cure that helps.
    pub fn is_solution(&self) -> bool {
        self.role == Role::Solution || self.is_cure(Health::Whole)
    }

    /// Whether it is a `mistake`, or a cure that does not help.
    pub fn is_mistake(&self) -> bool {
        self.role == Role::Mistake || self.is_cure(Health::Broken)
    }

    fn is_cure(&self, outcome: Health) -> bool {
        let mut outcomes = self.looks.iter().filter_map(|look| look.outcome.as_ref());
        self.optional && self.role == Role::Plain && outcomes.any(|(health, _)| *health == outcome)
    }
}
