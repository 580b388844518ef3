//! Scenario files: a cluster, and what is done to it step by step, in the operators' own words.
//! `docs/scenario-format.md` describes them for those who write one.
//!
//! ```text
//! # A line that begins with # is a comment.
//! scenario tikv-18440            # small letters, digits and `-`
//! title en …                     # each text in one language or both; a second such line goes on
//! title zh …
//! opening en …                   # one sentence: what one is about to see
//! opening zh …
//! seed 18440
//! end 2h                         # where a run ends that is told no other end
//! releases 8.5.2 8.5.8           # with the bug and with the fix, or a single release
//!
//! max-replicas 6
//! store 1 tikv zone dc1 address 10.0.1.1:20160 heartbeat 1200ms
//! store 502 tiflash zone dc1 address 10.0.1.4:3930
//! table 106 tpcc.stock tiflash 2 available
//! region 52973 table tpcc.stock rows 3000..4000 leader 1 version 86 conf_ver 21
//!     voters 52974@1 52975@5 52976@9
//!     learners 52980@502
//!
//! step
//! title en …
//! title zh …
//! text en …                      # what happens, and what to look at
//! text zh …
//!     stop store 1,2,9,502
//!     wait 40s
//!
//! optional step                  # offered, but not part of the run
//! …
//!
//! cause 3                        # why it came to this, and the step to look at
//! text en …
//!
//! expect 8.5.2                   # how it stands in the end under this release
//! text en …
//! text zh …
//!     not available tpcc.stock   # what `wait until` knows, or `not` and that
//! ```
//!
//! (The comments beside the lines are for this page; in a file they stand on lines of their own.)
//! A definition of the cluster goes on over the indented lines that follow it; `cluster` has its
//! words, `story` those of the figure, and `lesson`, `exercise` and `variant` those of a lesson.
//! Commands are those of [`parse`](crate::parse), one a line.
//! A file is read whole or refused: nothing is half-applied.

mod check;
mod cluster;
mod exercise;
mod layout;
pub(crate) mod lesson;
pub(crate) mod reader;
mod releases;
mod story;
pub(crate) mod variant;
mod writer;

use std::fmt;

use sim::{Millis, Release, Setup};
use text::Lang;

use commands::ParseError;
use commands::words::Words;
use commands::{Condition, Request};

use crate::migration;
pub use check::{Claim, LineCheck};
pub use exercise::{Ban, Exercise, Response, Rules};
pub use lesson::{Choice, Criterion, InputMode, Prediction, Role};
pub use reader::MAX_FILE_BYTES;
pub use releases::Releases;
pub use story::{Cause, Health, Look, Subject};

/// A cluster, and what is done to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// What it is called in links and on the command line, e.g. `tikv-18440`.
    pub id: String,
    pub title: Text,
    /// One sentence that says what one is about to see.
    pub opening: Text,
    /// The seed a run has where none is given.
    pub seed: u64,
    /// The variant of its file that it is; 0 for the file's first values.
    pub variant: u32,
    /// The minutes that a learner needs for it.
    pub minutes: Option<u64>,
    /// How a learner is expected to act.
    pub input: InputMode,
    /// The name by which its TiUP commands call the cluster, if it is one of the author's own.
    pub cluster_name: Option<String>,
    /// The releases that its file names and that are not known here, each with its line.
    pub unknown_releases: Vec<(usize, String)>,
    /// The cluster at the start.
    pub setup: Setup,
    pub steps: Vec<Step>,
    /// Why it came to what is to be seen in the end.
    pub causes: Vec<Cause>,
    /// What a reader is asked to repair.
    pub exercise: Option<Exercise>,
    /// Where a run ends that is told no other end.
    pub end: Millis,
    /// The releases that it runs in unless the user chooses others.
    pub releases: Releases,
    /// What is to be seen in the end, by release.
    pub expectations: Vec<Expectation>,
}

/// When the Regions of a new cluster have elected their leaders.
pub const FIRST_ELECTIONS: Millis = Millis(10_000);

impl Scenario {
    /// A cluster without steps, with the defaults of a file that says nothing else.
    pub fn of_setup(id: &str, setup: Setup, releases: Releases) -> Scenario {
        Scenario {
            id: id.to_owned(),
            title: Text::default().or(|| id.to_owned()),
            opening: Text::default(),
            seed: reader::SEED,
            variant: 0,
            minutes: None,
            input: InputMode::default(),
            cluster_name: None,
            unknown_releases: Vec::new(),
            setup,
            steps: Vec::new(),
            causes: Vec::new(),
            exercise: None,
            end: reader::END,
            releases,
            expectations: Vec::new(),
        }
    }

    /// Whether it has steps that are taken in turn, not only some to try.
    pub fn has_steps(&self) -> bool {
        self.warm_up().is_none() && self.steps.iter().any(|step| !step.optional)
    }

    /// The moment that is shown first. A cluster without a course is there to be changed, so that
    /// it is shown with leaders.
    pub fn opens_at(&self) -> Millis {
        if self.has_steps() { Millis::ZERO } else { self.warm_up().unwrap_or(FIRST_ELECTIONS) }
    }

    /// The step before which the exercise and what there is to try begin; the number of all steps
    /// where the story comes first.
    pub fn exercise_step(&self) -> usize {
        let before = self.exercise.as_ref().and_then(|exercise| exercise.before);
        before.unwrap_or(self.steps.len())
    }

    /// The lines whose TiUP command names another cluster than the first one does, with that name.
    pub fn other_cluster_names(&self) -> Vec<(usize, &str)> {
        let lines = self.steps.iter().flat_map(|step| &step.lines);
        let names = lines.filter_map(|it| Some((it.number, commands::cluster_name(&it.written)?)));
        names.filter(|(_, name)| Some(*name) != self.cluster_name.as_deref()).collect()
    }

    /// Printed commands, with the author's name for the cluster.
    pub fn named(&self, commands: impl ToString) -> String {
        match &self.cluster_name {
            Some(name) => commands::with_cluster_name(&commands.to_string(), name),
            None => commands.to_string(),
        }
    }

    /// The first step that solves the exercise.
    pub fn solution(&self) -> Option<usize> {
        self.steps.iter().position(Step::is_solution)
    }

    /// The scenario without anything that only explains or checks it.
    pub(crate) fn without_prose(self) -> Scenario {
        let bare = |Step { optional, role, lines, .. }| {
            let lines = lines.into_iter().map(|line| Line {
                written: String::new(),
                checks: Vec::new(),
                ..line
            });
            Step { optional, role, lines: lines.collect(), ..Step::default() }
        };
        let exercise = self.exercise.map(|Exercise { before, goals, rules, .. }| Exercise {
            before,
            goals,
            rules,
            ..Exercise::default()
        });
        Scenario {
            title: Text::default(),
            opening: Text::default(),
            minutes: None,
            cluster_name: None,
            unknown_releases: Vec::new(),
            input: InputMode::default(),
            steps: self.steps.into_iter().map(bare).collect(),
            causes: Vec::new(),
            exercise,
            expectations: Vec::new(),
            ..self
        }
    }
}

/// How a scenario ends under one release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    pub release: Release,
    pub text: Text,
    /// What holds when every step that is not optional is done and the run has come to its end.
    pub checks: Vec<Check>,
}

/// A condition that holds in the end, or does not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// The number of its line in the file, from 1.
    pub number: usize,
    /// Whether the condition holds.
    pub holds: bool,
    pub condition: Condition,
}

/// The line of the file, without its indentation.
impl fmt::Display for Check {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.holds { "" } else { "not " }, self.condition)
    }
}

/// A part of a scenario that is run at one press of a button.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    pub title: Text,
    /// What happens, and what to look at.
    pub text: Text,
    /// Whether it is only offered (a cure to try), not part of the run.
    pub optional: bool,
    pub lines: Vec<Line>,
    /// The commands that its story shows and nobody simulates, each with the number of `lines`
    /// before it.
    pub manual: Vec<(usize, String)>,
    /// What the figure points at once it is done: one for both releases, or one for each.
    pub looks: Vec<Look>,
    /// Whether it is a solution or a mistake of the exercise. Those are optional.
    pub role: Role,
    /// The IDs of the glossary's terms that it introduces.
    pub terms: Vec<String>,
    /// The question that is asked before it plays.
    pub prediction: Option<Prediction>,
    /// The instruction to give its first line, if the learner does that.
    pub act: Option<Text>,
    /// The explanation after it has played.
    pub result: Text,
}

impl Step {
    /// The `manual` commands right before a line. Those after the last one are at `lines.len()`.
    pub fn manual_before(&self, line: usize) -> impl Iterator<Item = &str> {
        self.manual.iter().filter(move |(at, _)| *at == line).map(|(_, command)| command.as_str())
    }
}

/// The name of a step that has neither a title nor a command.
const NO_TITLE: &str = "…";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Its number in the file, from 1.
    pub number: usize,
    /// Its text in the file, with the flags and names that the request leaves out.
    pub written: String,
    pub request: Request,
    /// What has to be true when it is done.
    pub checks: Vec<LineCheck>,
}

/// The same words in both languages, or in one of them for both.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    pub en: String,
    pub zh: String,
}

impl Text {
    /// What is said in each language.
    pub fn of(said: impl Fn(Lang) -> String) -> Text {
        Text { en: said(Lang::En), zh: said(Lang::Zh) }
    }

    /// The text in a language; in the other one where it has none in this.
    pub fn get(&self, lang: Lang) -> &str {
        let (own, other) = match lang {
            Lang::En => (&self.en, &self.zh),
            Lang::Zh => (&self.zh, &self.en),
        };
        if own.is_empty() { other } else { own }
    }

    pub fn is_empty(&self) -> bool {
        self.en.is_empty() && self.zh.is_empty()
    }

    /// Reads `en …` or `zh …`.
    fn read(line: &str, words: Words<'_>) -> Result<Text, ParseError> {
        let mut text = Text::default();
        reader::append(&mut text, line, words).map(|()| text)
    }

    /// Takes a text in one language as the translation, if that is missing. Returns whether it was.
    fn translate(&mut self, other: &Text) -> bool {
        let (own, given) =
            if other.en.is_empty() { (&mut self.zh, &other.zh) } else { (&mut self.en, &other.en) };
        let is_missing = own.is_empty();
        if is_missing {
            own.clone_from(given);
        }
        is_missing
    }

    /// The text, or this one in English if it says nothing.
    fn or(self, otherwise: impl FnOnce() -> String) -> Text {
        if self.is_empty() { Text { en: otherwise(), ..self } } else { self }
    }
}

/// A scenario file that could not be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileError {
    pub file: String,
    pub error: ParseError,
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ParseError { line, column, problem } = &self.error;
        write!(f, "{}:{line}:{column}: {problem}", self.file)
    }
}

impl std::error::Error for FileError {}

impl Scenario {
    /// Reads a scenario file of this or an earlier version; `file` is its name, for errors.
    ///
    /// # Errors
    /// The first thing that is wrong, with its line and column.
    pub fn parse(file: &str, text: &str) -> Result<Scenario, FileError> {
        migration::read(file, text, reader::read).map(|(scenario, _)| scenario)
    }
}
