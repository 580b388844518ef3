//! The exercise of a scenario file: its task, hints, goals and rules.
//!
//! ```text
//! exercise
//! title en Retire store 3
//! hint en Where can its replicas go?
//! when refused
//! hint en Three replicas need three stores.
//!     store 3 is Tombstone
//! forbid pd-ctl config set max-replicas
//! text en Keep three replicas.
//! within 20m
//! ```

use std::fmt;

use commands::words::{List, Span, Word, Words, table_name};
use commands::{ParseError, Problem};
use sim::StoreId;

use super::lesson::{Criterion, rest};
use super::reader::{append, check, twice};
use super::writer::write_text;
use super::{Check, Text};

/// The task of a scenario: something to repair or to prevent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Exercise {
    /// The step before which it begins, from 0; `None` where the story ends.
    pub before: Option<usize>,
    pub title: Text,
    /// A longer statement of the task.
    pub text: Text,
    /// The conditions that have to hold in the end.
    pub goals: Vec<Check>,
    /// The author's own words for goals, by the goal's position.
    pub(super) wordings: Vec<(usize, Text)>,
    /// Hints that are given on request, one after the other.
    pub hints: Vec<Text>,
    /// Hints that respond to what was tried.
    pub responses: Vec<Response>,
    /// `find out`: the learner has only an operator's tools, because the picture shows the answer.
    pub is_without_picture: bool,
    /// `find out DRILL`: the ID of the drill that has its cause. The task is then played like that
    /// drill: without a list of goals, and the learner names the cause before the repair.
    pub cause: Option<String>,
    /// Deviations from the usual rules of the judge.
    pub rules: Rules,
}

/// A hint that is shown while its criteria hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Response {
    /// All of these have to hold.
    pub criteria: Vec<Criterion>,
    pub text: Text,
}

/// The losses that an exercise allows, and its additional demands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rules {
    /// The number of acknowledged writes that may be lost; `u64::MAX` for any.
    pub lost_writes: u64,
    /// Stores that may be left stopped.
    pub stopped: Vec<StoreId>,
    /// Tables that may be dropped.
    pub dropped: Vec<String>,
    /// Tables that may be left unwritable.
    pub unwritable: Vec<String>,
    /// Commands and states that fail the exercise for good, each with the author's reason.
    pub bans: Vec<(Ban, Text)>,
    /// The milliseconds within which the goals have to be reached.
    pub within_ms: Option<u64>,
    /// The milliseconds for which the goals have to hold, if not the default.
    pub hold_ms: Option<u64>,
    /// The longest total time in which some table may be unwritable.
    pub downtime_ms: Option<u64>,
    /// The longest total time for which the learner's commands may interrupt what still worked.
    pub outage_ms: Option<u64>,
    /// Whether the learner has to name the cause before changing the cluster.
    pub asks_cause: bool,
    /// The most writes that clients may give up.
    pub failures: Option<u64>,
}

/// Something that must not happen during an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ban {
    /// `forbid`: a command that begins with these words is carried out.
    Command(String),
    /// `never`: the cluster gets into this state.
    State(Check),
}

impl Exercise {
    /// The author's words for the goal at this position, if there are any.
    pub fn wording(&self, goal: usize) -> Option<&Text> {
        self.wordings.iter().find(|(of, _)| *of == goal).map(|(_, text)| text)
    }
}

/// An exercise that is being read.
pub(super) struct Reader {
    exercise: Exercise,
    /// The `when` lines that wait for their hint, and the number of the last one.
    criteria: (Vec<Criterion>, usize),
    /// Whether the latest hint came after `when`.
    is_responding: bool,
}

impl Reader {
    pub(super) fn new(before: Option<usize>) -> Reader {
        let exercise = Exercise { before, ..Exercise::default() };
        Reader { exercise, criteria: (Vec::new(), 0), is_responding: false }
    }

    pub(super) fn line(
        &mut self,
        first: Word<'_>,
        line: &str,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let Exercise { title, text, goals, wordings, rules, .. } = &mut self.exercise;
        let (limit, value) = match first.text {
            "title" => return append(title, line, words),
            "text" => {
                return append(rules.bans.last_mut().map_or(text, |ban| &mut ban.1), line, words);
            }
            "say" => {
                let goal =
                    goals.len().checked_sub(1).ok_or_else(|| first.expected("expect-goal"))?;
                if wordings.last().is_none_or(|(of, _)| *of != goal) {
                    wordings.push((goal, Text::default()));
                }
                return append(&mut wordings.last_mut().expect("it was added").1, line, words);
            }
            "hint" => return Text::read(line, words).map(|hint| self.hint(hint)),
            "when" => {
                self.criteria.0.push(Criterion::read(first.line, line, words)?);
                self.criteria.1 = first.line;
                return Ok(());
            }
            "forbid" | "never" => {
                let ban = match first.text {
                    "forbid" => Ban::Command(rest(line, words.word("expect-command")?)),
                    _ => Ban::State(check(first.line, words)?),
                };
                rules.bans.push((ban, Text::default()));
                return Ok(());
            }
            "find" => {
                words.keyword("out", "find out")?;
                self.exercise.is_without_picture = true;
                if let Some(drill) = words.next() {
                    if crate::library::DRILLS.iter().all(|id| *id != drill.text) {
                        return Err(drill.expected("expect-drill"));
                    }
                    self.exercise.cause = Some(drill.text.to_owned());
                }
                return words.finish();
            }
            "allow" => return rules.allow(words),
            "within" => (&mut rules.within_ms, words.span()?),
            "hold" => (&mut rules.hold_ms, words.span()?),
            "downtime" => {
                words.keyword("at most", "downtime at most 30s")?;
                (&mut rules.downtime_ms, words.span()?)
            }
            "outage" => {
                words.keyword("at most", "outage at most 5s")?;
                (&mut rules.outage_ms, words.span()?)
            }
            "ask" => {
                words.keyword("cause", "ask cause")?;
                rules.asks_cause = true;
                return words.finish();
            }
            "failures" => {
                words.keyword("at most", "failures at most 0")?;
                (&mut rules.failures, words.count("expect-number")?)
            }
            _ => {
                goals.push(check(first.line, Words::of(first.line, line))?);
                return Ok(());
            }
        };
        words.finish()?;
        limit.replace(value).map_or(Ok(()), |_| Err(twice(first)))
    }

    /// Adds a hint, unless it is the translation of the one before.
    fn hint(&mut self, text: Text) {
        let Exercise { hints, responses, .. } = &mut self.exercise;
        let criteria = std::mem::take(&mut self.criteria.0);
        if !criteria.is_empty() {
            self.is_responding = true;
            return responses.push(Response { criteria, text });
        }
        let last = match self.is_responding {
            true => responses.last_mut().map(|response| &mut response.text),
            false => hints.last_mut(),
        };
        if !last.is_some_and(|last| last.translate(&text)) {
            self.is_responding = false;
            hints.push(text);
        }
    }

    pub(super) fn finish(self) -> Result<Exercise, ParseError> {
        let (criteria, line) = self.criteria;
        if criteria.is_empty() {
            return Ok(self.exercise);
        }
        Err(ParseError { line, column: 1, problem: Problem::Missing("missing-hint") })
    }
}

impl Rules {
    /// The words after `allow`.
    fn allow(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let what = "expect-allowance";
        let word = words.word(what)?;
        match word.text {
            "lost" => {
                words.keyword("writes", "allow lost writes")?;
                self.lost_writes = u64::MAX;
                if !words.is_empty() {
                    words.keyword("at most", "at most 10")?;
                    self.lost_writes = words.count("expect-number")?;
                }
            }
            "stopped" => self.stopped.extend(words.stores()?),
            "drop" => self.dropped.push(table_name(words.word("expect-table")?)?),
            "unwritable" => self.unwritable.push(table_name(words.word("expect-table")?)?),
            _ => return Err(word.expected(what)),
        }
        words.finish()
    }
}

/// The lines of the file.
impl fmt::Display for Exercise {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.before {
            Some(step) => writeln!(f, "exercise {}", step + 1)?,
            None => writeln!(f, "exercise")?,
        }
        write_text(f, "title", &self.title)?;
        write_text(f, "text", &self.text)?;
        if self.is_without_picture {
            let drill = self.cause.as_ref().map(|id| format!(" {id}"));
            writeln!(f, "find out{}", drill.unwrap_or_default())?;
        }
        self.hints.iter().try_for_each(|hint| write_text(f, "hint", hint))?;
        for Response { criteria, text } in &self.responses {
            criteria.iter().try_for_each(|criterion| writeln!(f, "when {criterion}"))?;
            write_text(f, "hint", text)?;
        }
        for (at, goal) in self.goals.iter().enumerate() {
            writeln!(f, "    {goal}")?;
            self.wording(at).map_or(Ok(()), |text| write_text(f, "say", text))?;
        }
        self.rules.fmt(f)
    }
}

/// The lines of the file.
impl fmt::Display for Rules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.lost_writes {
            0 => {}
            u64::MAX => writeln!(f, "allow lost writes")?,
            most => writeln!(f, "allow lost writes {}", commands::Bound::AtMost(most))?,
        }
        if !self.stopped.is_empty() {
            writeln!(f, "allow stopped {}", List(&self.stopped))?;
        }
        self.dropped.iter().try_for_each(|table| writeln!(f, "allow drop {table}"))?;
        self.unwritable.iter().try_for_each(|table| writeln!(f, "allow unwritable {table}"))?;
        let spans = [
            ("within", self.within_ms),
            ("hold", self.hold_ms),
            ("downtime at most", self.downtime_ms),
            ("outage at most", self.outage_ms),
        ];
        for (keyword, ms) in spans {
            ms.map_or(Ok(()), |ms| writeln!(f, "{keyword} {}", Span(ms)))?;
        }
        self.failures.map_or(Ok(()), |most| writeln!(f, "failures at most {most}"))?;
        if self.asks_cause {
            writeln!(f, "ask cause")?;
        }
        for (ban, reason) in &self.bans {
            match ban {
                Ban::Command(words) => writeln!(f, "forbid {words}")?,
                Ban::State(check) => writeln!(f, "never {check}")?,
            }
            write_text(f, "text", reason)?;
        }
        Ok(())
    }
}
