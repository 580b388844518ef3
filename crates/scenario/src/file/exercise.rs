//! Parses and prints the exercise of a scenario file: the student's task, with its hints, the
//! goals that must hold in the end, and the rules by which an attempt is judged.
//!
//! ```text
//! exercise
//! title en Retire store 3
//! hint en Where can its replicas go?
//! when refused
//! hint en Three replicas need three stores.
//!     store 3 is Tombstone
//! say en Store 3 has left the cluster.
//! forbid pd-ctl config set max-replicas
//! text en Keep three replicas.
//! within 20m
//! ```
//!
//! A bare condition is a *goal*, and `say` gives the wording in which the student sees it. `when`
//! makes the next hint conditional. `forbid` bans a command, and `never` a state. `allow` permits a
//! loss, and `find out` hides the picture, so that the student has to diagnose with real tools.
//! Strings such as `"expect-goal"` are the text keys of error messages.

use std::fmt;

use commands::words::{List, Span, Word, Words, table_name};
use commands::{ParseError, Problem};
use sim::StoreId;

use super::ConditionCheck;
use super::lesson::{Criterion, rest_of_line};
use super::reader::{append_text, duplicate_error, parse_condition_check};
use super::writer::write_text;
use crate::bilingual::Text;

/// The task of a scenario: something to repair or to prevent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Exercise {
    /// The index of the step before which the exercise begins; `None` means after the story.
    pub before_step: Option<usize>,
    pub title: Text,
    /// A longer statement of the task.
    pub text: Text,
    /// The conditions that have to hold in the end.
    pub goals: Vec<ConditionCheck>,
    /// The author's wording of goals (`say`), each with the goal's index.
    pub(crate) wordings: Vec<(usize, Text)>,
    /// Hints that are given on request, one after the other.
    pub hints: Vec<Text>,
    /// Hints that respond to what was tried.
    pub conditional_hints: Vec<ConditionalHint>,
    /// `find out`: the student has only an operator's tools, because the picture shows the answer.
    pub is_without_picture: bool,
    /// `find out DRILL`: the ID of the drill that has its cause. The task is then played like that
    /// drill: without a list of goals, and the student names the cause before the repair.
    pub cause_drill: Option<String>,
    /// `debrief`: the task ends with a drill's debrief. Until then it gives no advice unasked, and
    /// without its picture it takes only real commands.
    pub has_debrief: bool,
    /// Deviations from the usual rules of the judge.
    pub rules: ExerciseRules,
}

/// A hint that is shown while its criteria hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConditionalHint {
    /// All of these have to hold.
    pub criteria: Vec<Criterion>,
    pub text: Text,
}

/// The losses that an exercise allows, and its requirements beyond the goals.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExerciseRules {
    /// The number of acknowledged writes that may be lost; `u64::MAX` for any.
    pub max_lost_writes: u64,
    /// Stores that may be left stopped.
    pub allowed_stopped: Vec<StoreId>,
    /// Tables that may be dropped.
    pub allowed_dropped: Vec<String>,
    /// Tables that may be left unwritable.
    pub allowed_unwritable: Vec<String>,
    /// Commands and states that fail the exercise irrevocably, each with the author's reason.
    pub bans: Vec<(Ban, Text)>,
    /// The milliseconds within which the goals have to be reached.
    pub within_ms: Option<u64>,
    /// The milliseconds for which the goals have to hold, if not the default.
    pub hold_ms: Option<u64>,
    /// The longest total time in which some table may be unwritable.
    pub max_downtime_ms: Option<u64>,
    /// The longest total time for which the student's commands may interrupt what still worked.
    pub max_outage_ms: Option<u64>,
    /// Whether the student has to name the cause before the repair.
    pub asks_cause: bool,
    /// Whether it is a harm to start the node of a store that an unsafe recovery has given up.
    pub keeps_given_up_stopped: bool,
    /// The replicas that the student has to leave, both present and configured.
    pub kept_replicas: Vec<KeptReplicas>,
    /// The maximum number of writes that may fail for clients.
    pub max_failed_writes: Option<u64>,
}

/// A rule such as `keep voters at least 3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeptReplicas {
    pub kind: ReplicaKind,
    pub at_least: u64,
}

/// The replicas that a [`KeptReplicas`] rule counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplicaKind {
    /// The voters of each Region.
    Voters,
    /// The TiFlash replicas of this table.
    Tiflash(String),
}

/// Something that must not happen during an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ban {
    /// `forbid`: a command that begins with these words is carried out.
    Command(String),
    /// `never`: the cluster gets into this state.
    State(ConditionCheck),
}

impl Exercise {
    /// The author's wording of the goal with this index, if there is one.
    pub fn goal_wording(&self, goal_index: usize) -> Option<&Text> {
        self.wordings.iter().find(|(index, _)| *index == goal_index).map(|(_, text)| text)
    }
}

/// Parses the lines of an exercise one at a time.
pub(super) struct ExerciseParser {
    exercise: Exercise,
    /// The criteria of the `when` lines that have no `hint` yet.
    pending_criteria: Vec<Criterion>,
    /// The line number of the latest `when`, for the error if no hint follows.
    last_when_line: usize,
    /// Whether the latest hint came after `when`.
    is_last_hint_conditional: bool,
}

impl ExerciseParser {
    /// Begins an exercise that starts before the step with this index, or else after the story.
    pub(super) fn new(before_step: Option<usize>) -> ExerciseParser {
        let exercise = Exercise { before_step, ..Exercise::default() };
        ExerciseParser {
            exercise,
            pending_criteria: Vec::new(),
            last_when_line: 0,
            is_last_hint_conditional: false,
        }
    }

    /// Parses one line of the exercise. `words` is the rest of the line after `keyword`.
    pub(super) fn parse_line(
        &mut self,
        keyword: Word<'_>,
        line: &str,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let Exercise { title, text, goals, rules, .. } = &mut self.exercise;
        match keyword.text {
            "title" => append_text(title, line, words),
            // After `forbid` or `never`, `text` gives the reason for that ban.
            "text" => match rules.bans.last_mut() {
                Some((_, reason)) => append_text(reason, line, words),
                None => append_text(text, line, words),
            },
            "say" => self.parse_goal_wording(keyword, line, words),
            "hint" => Text::parse(line, words).map(|hint| self.add_hint(hint)),
            "when" => {
                self.pending_criteria.push(Criterion::parse(keyword.line, line, words)?);
                self.last_when_line = keyword.line;
                Ok(())
            }
            "forbid" => {
                let command = rest_of_line(line, words.next_word("expect-command")?);
                rules.bans.push((Ban::Command(command), Text::default()));
                Ok(())
            }
            "never" => {
                let state = parse_condition_check(keyword.line, words)?;
                rules.bans.push((Ban::State(state), Text::default()));
                Ok(())
            }
            "find" => self.parse_find_out(words),
            "debrief" => {
                self.exercise.has_debrief = true;
                words.expect_end()
            }
            "allow" => rules.parse_allowance(words),
            "ask" => {
                words.expect_keywords("cause", "ask cause")?;
                rules.asks_cause = true;
                words.expect_end()
            }
            "keep" => rules.parse_keep(words),
            "within" | "hold" | "downtime" | "outage" | "failures" => {
                rules.parse_limit(keyword, words)
            }
            // Any other line is a goal, and its first word is part of the condition.
            _ => {
                goals.push(parse_condition_check(keyword.line, Words::new(keyword.line, line))?);
                Ok(())
            }
        }
    }

    /// Parses the rest of a `say` line, and appends it to the wording of the preceding goal.
    fn parse_goal_wording(
        &mut self,
        keyword: Word<'_>,
        line: &str,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        let Exercise { goals, wordings, .. } = &mut self.exercise;
        let Some(goal_index) = goals.len().checked_sub(1) else {
            return Err(keyword.expected("expect-goal"));
        };

        // Further `say` lines continue or translate the wording that the first one begins.
        let is_first_line = wordings.last().is_none_or(|(index, _)| *index != goal_index);
        if is_first_line {
            wordings.push((goal_index, Text::default()));
        }
        let (_, wording) = wordings.last_mut().expect("it was added");
        append_text(wording, line, words)
    }

    /// Parses the rest of `find out [DRILL]`. DRILL is the ID of the library's drill (a practice
    /// scenario) whose fault is the cause that the student has to name.
    fn parse_find_out(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        words.expect_keywords("out", "find out")?;
        self.exercise.is_without_picture = true;
        if let Some(drill) = words.next() {
            if crate::course_ids::DRILLS.iter().all(|id| *id != drill.text) {
                return Err(drill.expected("expect-drill"));
            }
            self.exercise.cause_drill = Some(drill.text.to_owned());
        }
        words.expect_end()
    }

    /// Adds a hint, which is conditional if `when` lines precede it. A hint in the language that
    /// the previous hint lacks is that hint's translation.
    fn add_hint(&mut self, text: Text) {
        let Exercise { hints, conditional_hints, .. } = &mut self.exercise;
        let criteria = std::mem::take(&mut self.pending_criteria);
        if !criteria.is_empty() {
            self.is_last_hint_conditional = true;
            conditional_hints.push(ConditionalHint { criteria, text });
            return;
        }

        // Without `when` lines, the text either translates the previous hint, which may be a
        // conditional one, or begins a new plain hint.
        let previous_hint = if self.is_last_hint_conditional {
            conditional_hints.last_mut().map(|hint| &mut hint.text)
        } else {
            hints.last_mut()
        };
        let is_translation = previous_hint.is_some_and(|hint| hint.add_translation(&text));
        if !is_translation {
            self.is_last_hint_conditional = false;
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

impl ExerciseRules {
    /// Parses the rest of a `within`, `hold`, `downtime`, `outage` or `failures` line. Each may
    /// appear only once.
    fn parse_limit(&mut self, keyword: Word<'_>, mut words: Words<'_>) -> Result<(), ParseError> {
        let (limit, value) = match keyword.text {
            "within" => (&mut self.within_ms, words.span()?),
            "hold" => (&mut self.hold_ms, words.span()?),
            "downtime" => {
                words.expect_keywords("at most", "downtime at most 30s")?;
                (&mut self.max_downtime_ms, words.span()?)
            }
            "outage" => {
                words.expect_keywords("at most", "outage at most 5s")?;
                (&mut self.max_outage_ms, words.span()?)
            }
            // The only keyword left is `failures`.
            _ => {
                words.expect_keywords("at most", "failures at most 0")?;
                (&mut self.max_failed_writes, words.count("expect-number")?)
            }
        };
        words.expect_end()?;
        if limit.replace(value).is_some() {
            return Err(duplicate_error(keyword));
        }
        Ok(())
    }

    /// Parses the rest of a `keep` line.
    fn parse_keep(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let expected = "expect-kept";
        let word = words.next_word(expected)?;
        let kind = match word.text {
            "given-up" => {
                words.expect_keywords("stores stopped", "keep given-up stores stopped")?;
                self.keeps_given_up_stopped = true;
                return words.expect_end();
            }
            "voters" => ReplicaKind::Voters,
            "tiflash" => {
                words.expect_keywords("replicas", "keep tiflash replicas")?;
                ReplicaKind::Tiflash(table_name(words.next_word("expect-table")?)?)
            }
            _ => return Err(word.expected(expected)),
        };
        if self.kept_replicas.iter().any(|kept| kept.kind == kind) {
            return Err(duplicate_error(word));
        }

        words.expect_keywords("at least", "at least 3")?;
        self.kept_replicas.push(KeptReplicas { kind, at_least: words.count("expect-number")? });
        words.expect_end()
    }

    /// Parses the rest of an `allow` line, which names a loss that does not fail the exercise.
    fn parse_allowance(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let expected = "expect-allowance";
        let word = words.next_word(expected)?;
        match word.text {
            "lost" => {
                words.expect_keywords("writes", "allow lost writes")?;
                // Without `at most`, any number of writes may be lost.
                self.max_lost_writes = u64::MAX;
                if !words.is_empty() {
                    words.expect_keywords("at most", "at most 10")?;
                    self.max_lost_writes = words.count("expect-number")?;
                }
            }
            "stopped" => self.allowed_stopped.extend(words.stores()?),
            "drop" => self.allowed_dropped.push(table_name(words.next_word("expect-table")?)?),
            "unwritable" => {
                self.allowed_unwritable.push(table_name(words.next_word("expect-table")?)?)
            }
            _ => return Err(word.expected(expected)),
        }
        words.expect_end()
    }
}

/// Prints the exercise as lines of a scenario file.
impl fmt::Display for Exercise {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.before_step {
            // Steps are numbered from 1 in the file.
            Some(step) => writeln!(f, "exercise {}", step + 1)?,
            None => writeln!(f, "exercise")?,
        }
        write_text(f, "title", &self.title)?;
        write_text(f, "text", &self.text)?;
        if self.is_without_picture {
            let drill = self.cause_drill.as_ref().map(|id| format!(" {id}"));
            writeln!(f, "find out{}", drill.unwrap_or_default())?;
        }
        if self.has_debrief {
            writeln!(f, "debrief")?;
        }

        self.hints.iter().try_for_each(|hint| write_text(f, "hint", hint))?;
        for ConditionalHint { criteria, text } in &self.conditional_hints {
            criteria.iter().try_for_each(|criterion| writeln!(f, "when {criterion}"))?;
            write_text(f, "hint", text)?;
        }

        for (index, goal) in self.goals.iter().enumerate() {
            writeln!(f, "    {goal}")?;
            if let Some(wording) = self.goal_wording(index) {
                write_text(f, "say", wording)?;
            }
        }
        self.rules.fmt(f)
    }
}

/// Prints the rules that differ from the defaults as lines of a scenario file.
impl fmt::Display for ExerciseRules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.max_lost_writes {
            // By default no write may be lost, and `u64::MAX` stands for any number.
            0 => {}
            u64::MAX => writeln!(f, "allow lost writes")?,
            max => writeln!(f, "allow lost writes {}", commands::Bound::AtMost(max))?,
        }
        if !self.allowed_stopped.is_empty() {
            writeln!(f, "allow stopped {}", List(&self.allowed_stopped))?;
        }
        self.allowed_dropped.iter().try_for_each(|table| writeln!(f, "allow drop {table}"))?;
        self.allowed_unwritable
            .iter()
            .try_for_each(|table| writeln!(f, "allow unwritable {table}"))?;

        let spans = [
            ("within", self.within_ms),
            ("hold", self.hold_ms),
            ("downtime at most", self.max_downtime_ms),
            ("outage at most", self.max_outage_ms),
        ];
        for (keyword, ms) in spans {
            if let Some(ms) = ms {
                writeln!(f, "{keyword} {}", Span(ms))?;
            }
        }
        if let Some(max) = self.max_failed_writes {
            writeln!(f, "failures at most {max}")?;
        }
        if self.asks_cause {
            writeln!(f, "ask cause")?;
        }
        if self.keeps_given_up_stopped {
            writeln!(f, "keep given-up stores stopped")?;
        }
        for KeptReplicas { kind, at_least } in &self.kept_replicas {
            let bound = commands::Bound::AtLeast(*at_least);
            match kind {
                ReplicaKind::Voters => writeln!(f, "keep voters {bound}")?,
                ReplicaKind::Tiflash(table) => {
                    writeln!(f, "keep tiflash replicas {table} {bound}")?;
                }
            }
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
