//! Parses and prints the exercise of a scenario file: the learner's task, with its hints, the
//! goals that must hold in the end, and the rules by which an attempt is judged.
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
    /// The index of the step before which the exercise begins; `None` means after the story.
    pub before: Option<usize>,
    pub title: Text,
    /// A longer statement of the task.
    pub text: Text,
    /// The conditions that have to hold in the end.
    pub goals: Vec<Check>,
    /// The author's wording of goals (`say`), each with the goal's index.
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

/// The losses that an exercise allows, and its requirements beyond the goals.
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
    /// Commands and states that fail the exercise irrevocably, each with the author's reason.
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
    /// The maximum number of writes that may fail for clients.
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
    /// The author's wording of the goal with this index, if there is one.
    pub fn wording(&self, goal_index: usize) -> Option<&Text> {
        self.wordings.iter().find(|(index, _)| *index == goal_index).map(|(_, text)| text)
    }
}

/// Parses the lines of an exercise one at a time.
pub(super) struct Reader {
    exercise: Exercise,
    /// The criteria of the `when` lines that have no `hint` yet.
    pending_criteria: Vec<Criterion>,
    /// The line number of the latest `when`, for the error if no hint follows.
    last_when_line: usize,
    /// Whether the latest hint came after `when`.
    is_responding: bool,
}

impl Reader {
    pub(super) fn new(before: Option<usize>) -> Reader {
        let exercise = Exercise { before, ..Exercise::default() };
        Reader { exercise, pending_criteria: Vec::new(), last_when_line: 0, is_responding: false }
    }

    /// Parses one line. `words` is the rest of the line after `keyword`.
    pub(super) fn line(
        &mut self,
        keyword: Word<'_>,
        line: &str,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let Exercise { title, text, goals, wordings, rules, .. } = &mut self.exercise;
        match keyword.text {
            "title" => append(title, line, words),
            // After `forbid` or `never`, `text` gives the reason for that ban.
            "text" => match rules.bans.last_mut() {
                Some((_, reason)) => append(reason, line, words),
                None => append(text, line, words),
            },
            "say" => {
                let last_goal =
                    goals.len().checked_sub(1).ok_or_else(|| keyword.expected("expect-goal"))?;
                if wordings.last().is_none_or(|(goal, _)| *goal != last_goal) {
                    wordings.push((last_goal, Text::default()));
                }
                let (_, wording) = wordings.last_mut().expect("it was added");
                append(wording, line, words)
            }
            "hint" => Text::read(line, words).map(|hint| self.hint(hint)),
            "when" => {
                self.pending_criteria.push(Criterion::read(keyword.line, line, words)?);
                self.last_when_line = keyword.line;
                Ok(())
            }
            "forbid" | "never" => {
                let ban = match keyword.text {
                    "forbid" => Ban::Command(rest(line, words.word("expect-command")?)),
                    _ => Ban::State(check(keyword.line, words)?),
                };
                rules.bans.push((ban, Text::default()));
                Ok(())
            }
            "find" => self.parse_find_out(words),
            "allow" => rules.allow(words),
            "ask" => {
                words.keyword("cause", "ask cause")?;
                rules.asks_cause = true;
                words.finish()
            }
            "within" | "hold" | "downtime" | "outage" | "failures" => {
                rules.parse_limit(keyword, words)
            }
            // Any other line is a goal, and its first word is part of the condition.
            _ => {
                goals.push(check(keyword.line, Words::of(keyword.line, line))?);
                Ok(())
            }
        }
    }

    /// Parses the rest of `find out [DRILL]`.
    fn parse_find_out(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        words.keyword("out", "find out")?;
        self.exercise.is_without_picture = true;
        if let Some(drill) = words.next() {
            if crate::library::DRILLS.iter().all(|id| *id != drill.text) {
                return Err(drill.expected("expect-drill"));
            }
            self.exercise.cause = Some(drill.text.to_owned());
        }
        words.finish()
    }

    /// Adds a hint, which is conditional if `when` lines precede it. A hint in the language that
    /// the previous hint lacks is that hint's translation.
    fn hint(&mut self, text: Text) {
        let Exercise { hints, responses, .. } = &mut self.exercise;
        let criteria = std::mem::take(&mut self.pending_criteria);
        if !criteria.is_empty() {
            self.is_responding = true;
            responses.push(Response { criteria, text });
            return;
        }

        let previous_hint = if self.is_responding {
            responses.last_mut().map(|hint| &mut hint.text)
        } else {
            hints.last_mut()
        };
        let is_translation = previous_hint.is_some_and(|hint| hint.translate(&text));
        if !is_translation {
            self.is_responding = false;
            hints.push(text);
        }
    }

    /// Returns the exercise, or an error if the last `when` has no hint.
    pub(super) fn finish(self) -> Result<Exercise, ParseError> {
        if !self.pending_criteria.is_empty() {
            let problem = Problem::Missing("missing-hint");
            return Err(ParseError { line: self.last_when_line, column: 1, problem });
        }
        Ok(self.exercise)
    }
}

impl Rules {
    /// Parses the rest of a `within`, `hold`, `downtime`, `outage` or `failures` line. Each may
    /// appear only once.
    fn parse_limit(&mut self, keyword: Word<'_>, mut words: Words<'_>) -> Result<(), ParseError> {
        let (limit, value) = match keyword.text {
            "within" => (&mut self.within_ms, words.span()?),
            "hold" => (&mut self.hold_ms, words.span()?),
            "downtime" => {
                words.keyword("at most", "downtime at most 30s")?;
                (&mut self.downtime_ms, words.span()?)
            }
            "outage" => {
                words.keyword("at most", "outage at most 5s")?;
                (&mut self.outage_ms, words.span()?)
            }
            _ => {
                words.keyword("at most", "failures at most 0")?;
                (&mut self.failures, words.count("expect-number")?)
            }
        };
        words.finish()?;
        if limit.replace(value).is_some() {
            return Err(twice(keyword));
        }
        Ok(())
    }

    /// Parses the rest of an `allow` line, which names a loss that does not fail the exercise.
    fn allow(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let expected = "expect-allowance";
        let word = words.word(expected)?;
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
            _ => return Err(word.expected(expected)),
        }
        words.finish()
    }
}

/// Prints the exercise as lines of a scenario file.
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

        for (index, goal) in self.goals.iter().enumerate() {
            writeln!(f, "    {goal}")?;
            if let Some(wording) = self.wording(index) {
                write_text(f, "say", wording)?;
            }
        }
        self.rules.fmt(f)
    }
}

/// Prints the rules that differ from the defaults as lines of a scenario file.
impl fmt::Display for Rules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.lost_writes {
            0 => {}
            u64::MAX => writeln!(f, "allow lost writes")?,
            max => writeln!(f, "allow lost writes {}", commands::Bound::AtMost(max))?,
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
            if let Some(ms) = ms {
                writeln!(f, "{keyword} {}", Span(ms))?;
            }
        }
        if let Some(max) = self.failures {
            writeln!(f, "failures at most {max}")?;
        }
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
