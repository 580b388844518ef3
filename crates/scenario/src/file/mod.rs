//! Scenario files: a cluster and the steps that act on it, written as operators' commands.
//! `docs/scenario-format.md` describes the format for authors.
//!
//! [`Scenario`] is a parsed file, and a [`Step`] is a list of commands and waits. The *story* is
//! the sequence of non-optional steps; an [`Exercise`] asks the student to repair or prevent its
//! outcome. Start reading at `reader`, which parses a file; `writer` prints one.
//!
//! ```text
//! # A line that begins with # is a comment.
//! scenario tikv-18440            # small letters, digits and `-`
//! title en …                     # each text in one language or both; a repeated line continues it
//! title zh …
//! opening en …                   # one sentence that introduces the story
//! opening zh …
//! seed 18440
//! end 2h                         # the default end of a run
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
//! cause 3                        # a cause of the incident, and the step that shows it
//! text en …
//!
//! expect 8.5.2                   # the final state under this release
//! text en …
//! text zh …
//!     not available tpcc.stock   # a condition of `wait until`, optionally after `not`
//! ```
//!
//! (The comments beside the lines are for this page; in a file they need lines of their own.)
//! A `store`, `table` or `region` definition continues on the indented lines that follow it.
//! `cluster` parses these definitions, `story` and `dial` the lines for the figure, and `lesson`,
//! `exercise` and `variant` those of a lesson. Commands are those of [`parse`](crate::parse), one
//! per line. A file with any error is rejected as a whole, except for a [`DialMistake`].

mod line_check;
mod cluster;
pub(crate) mod deal;
mod dial;
mod dial_mistake;
mod exercise;
pub(crate) mod layout;
pub(crate) mod lesson;
pub(crate) mod names;
pub(crate) mod reader;
mod releases;
mod setup_steps;
mod story;
pub(crate) mod variant;
mod writer;

use std::fmt;

use sim::{Millis, Release, Setup, Version};

use commands::words::Words;
use commands::{Condition, NodeNames, ParseError, Request};

use crate::bilingual::Text;
use crate::file_error::FileError;
use crate::migration;
pub(crate) use cluster::is_sample;
pub use dial::{CauseStep, Dial};
pub use dial_mistake::{DialMistake, GoalName};
pub use exercise::{Ban, ConditionalHint, Exercise, ExerciseRules, KeptReplicas, ReplicaKind};
pub use lesson::{Criterion, InputMode, Prediction, PredictionChoice, StepRole};
pub use line_check::{Claim, LineCheck};
pub use releases::Releases;
pub(crate) use story::has_omissions;
pub use story::{IncidentCause, SceneSpec, SceneSubject, StatedHealth, StoryLayout};

/// A parsed scenario file: an initial cluster and the steps that act on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The name in links and on the command line, e.g. `tikv-18440`.
    pub id: String,
    pub title: Text,
    /// One sentence that introduces the story.
    pub opening: Text,
    /// The default seed of a run.
    pub seed: u64,
    /// Which variant of the file this is; 0 takes the first values of each `vary` line.
    pub variant: u32,
    /// The estimated time that a student needs.
    pub minutes: Option<u64>,
    /// How a student is expected to act.
    pub input_mode: InputMode,
    pub layout: StoryLayout,
    /// The cluster's name in TiUP: that of the `cluster-name` line, or else of the first command.
    pub cluster_name: Option<String>,
    /// The hosts of a user's cluster that are not simulated, such as those of TiDB. They are only
    /// listed so that the renaming finds them in the author's texts.
    pub other_hosts: Vec<String>,
    /// The patch releases on the `releases` line for which others stand, such as 7.5.6.
    pub versions: Vec<Version>,
    /// Release names in the file that the simulator does not know, each with its line number.
    pub unknown_releases: Vec<(usize, String)>,
    /// The cluster at the start.
    pub setup: Setup,
    pub steps: Vec<Step>,
    /// The explanations of the story's outcome.
    pub causes: Vec<IncidentCause>,
    /// The quantity that a reader can change. It is not printed, so a saved copy has none.
    pub dial: Option<Box<Dial>>,
    /// Set if the file has a dial that was left out.
    pub dial_mistake: Option<Box<DialMistake>>,
    /// Set for a drill on a user's cluster. It is not printed: see [`crate::deal::print_file`].
    pub deal: Option<Box<deal::Deal>>,
    /// The student's task.
    pub exercise: Option<Exercise>,
    /// The default end of a run.
    pub end: Millis,
    /// The releases that it runs in unless the user chooses others.
    pub releases: Releases,
    /// The expected final state, by release.
    pub expectations: Vec<Expectation>,
}

/// The time by which the Regions of a new cluster have elected their leaders.
pub const FIRST_ELECTIONS: Millis = Millis(10_000);

impl Scenario {
    /// A scenario without steps, and with the file format's defaults.
    pub fn from_setup(id: &str, setup: Setup, releases: Releases) -> Scenario {
        Scenario {
            id: id.to_owned(),
            title: Text::default().or_english(|| id.to_owned()),
            opening: Text::default(),
            seed: reader::DEFAULT_SEED,
            variant: 0,
            minutes: None,
            input_mode: InputMode::default(),
            layout: StoryLayout::default(),
            cluster_name: None,
            other_hosts: Vec::new(),
            versions: Vec::new(),
            unknown_releases: Vec::new(),
            setup,
            steps: Vec::new(),
            causes: Vec::new(),
            dial: None,
            dial_mistake: None,
            deal: None,
            exercise: None,
            end: reader::DEFAULT_END,
            releases,
            expectations: Vec::new(),
        }
    }

    /// Whether there is a story to play: non-optional steps that are more than a warm-up.
    pub fn has_story(&self) -> bool {
        self.warm_up_end().is_none() && self.steps.iter().any(|step| !step.optional)
    }

    /// The moment that is shown first. A story opens at its start. A cluster without a story is
    /// there to be experimented with, so it opens once its Regions have leaders.
    pub fn opens_at(&self) -> Millis {
        if self.has_story() { Millis::ZERO } else { self.warm_up_end().unwrap_or(FIRST_ELECTIONS) }
    }

    /// The index of the step before which the exercise begins and optional steps can be tried.
    /// It is `steps.len()` if the whole story plays first.
    pub fn exercise_step(&self) -> usize {
        let before = self.exercise.as_ref().and_then(|exercise| exercise.before_step);
        before.unwrap_or(self.steps.len())
    }

    /// The line number and cluster name of each TiUP command whose cluster name differs from that
    /// in the file's first TiUP command.
    pub fn other_cluster_names(&self) -> Vec<(usize, &str)> {
        let lines = self.steps.iter().flat_map(|step| &step.lines);
        let names = lines
            .filter_map(|line| Some((line.line_number, commands::cluster_name(&line.written)?)));
        names.filter(|(_, name)| Some(*name) != self.cluster_name.as_deref()).collect()
    }

    /// Prints `commands`, with the author's cluster name in the TiUP commands.
    pub fn with_cluster_name(&self, commands: impl ToString) -> String {
        commands::with_cluster_name(&commands.to_string(), self.cluster_name.as_deref())
    }

    /// The names by which the lines of its steps can refer to nodes.
    pub fn node_names(&self) -> NodeNames {
        NodeNames::for_file(&self.setup, self.cluster_name.clone())
    }

    /// The name of a release as the author has written it.
    pub fn release_name(&self, release: Release) -> String {
        release.name_among(&self.versions)
    }

    /// The `releases` line for these releases, without its line break.
    pub fn releases_line(&self, releases: Releases) -> String {
        let names: Vec<String> =
            releases.into_iter().map(|release| self.release_name(release)).collect();
        format!("releases {}", names.join(" "))
    }

    /// The index of the first step that solves the exercise.
    pub fn solution_step(&self) -> Option<usize> {
        self.steps.iter().position(Step::is_solution)
    }

    /// Strips titles, explanations and checks, and keeps the commands and what affects judging.
    pub(crate) fn without_prose(self) -> Scenario {
        let strip_step = |Step { optional, role, lines, manual_commands, .. }| {
            let lines = lines.into_iter().map(|line| StepLine {
                written: String::new(),
                checks: Vec::new(),
                ..line
            });
            Step { optional, role, lines: lines.collect(), manual_commands, ..Step::default() }
        };
        let exercise = self.exercise.map(|Exercise { before_step, goals, rules, .. }| Exercise {
            before_step,
            goals,
            rules,
            ..Exercise::default()
        });

        Scenario {
            title: Text::default(),
            opening: Text::default(),
            minutes: None,
            cluster_name: None,
            other_hosts: Vec::new(),
            versions: Vec::new(),
            unknown_releases: Vec::new(),
            input_mode: InputMode::default(),
            layout: StoryLayout::default(),
            steps: self.steps.into_iter().map(strip_step).collect(),
            causes: Vec::new(),
            dial: None,
            dial_mistake: None,
            deal: None,
            exercise,
            expectations: Vec::new(),
            ..self
        }
    }
}

/// The expected final state of a scenario under one release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    pub release: Release,
    pub text: Text,
    /// Checked when all non-optional steps are done and the run has reached its end.
    pub checks: Vec<ConditionCheck>,
}

/// A condition on the cluster, or its negation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConditionCheck {
    /// The line number in the file, from 1.
    pub line_number: usize,
    /// Whether the condition should hold; `false` after `not`.
    pub holds: bool,
    pub condition: Condition,
}

/// Prints the check as a line of a scenario file, without indentation.
impl fmt::Display for ConditionCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.holds { "" } else { "not " }, self.condition)
    }
}

/// A list of commands and waits that one press of a button plays.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    pub title: Text,
    /// The step's text, which says what happens and what to look at.
    pub text: Text,
    /// Whether the step is only offered, such as a cure to try, and is not part of the story.
    pub optional: bool,
    pub lines: Vec<StepLine>,
    /// Commands that are shown but not simulated, each with the index in `lines` that it precedes.
    pub manual_commands: Vec<(usize, String)>,
    /// The scenes that the figure shows after the step: one for both releases, or one for each.
    pub scenes: Vec<SceneSpec>,
    /// Whether the step is a solution or a mistake of the exercise. Both kinds are optional steps.
    pub role: StepRole,
    /// The IDs of the glossary's terms that it introduces.
    pub terms: Vec<String>,
    /// The question that is asked before it plays.
    pub prediction: Option<Prediction>,
    /// Set if the student has to issue the step's first command: the text that asks for it.
    pub instruction: Option<Text>,
    /// The explanation after it has played.
    pub result: Text,
    /// A remark on real clusters or other releases, which follows the explanation in a fold.
    pub reality: Text,
}

impl Step {
    /// The `manual` commands right before a line. Those after the last line are at `lines.len()`.
    pub fn manual_before(&self, line_index: usize) -> impl Iterator<Item = &str> {
        let preceding = self.manual_commands.iter().filter(move |(index, _)| *index == line_index);
        preceding.map(|(_, command)| command.as_str())
    }
}

/// The name of a step that has neither a title nor a command.
const NO_TITLE: &str = "…";

/// A command, query or wait of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepLine {
    /// The line number in the file, from 1.
    pub line_number: usize,
    /// The text in the file, including flags and names that `request` drops.
    pub written: String,
    pub request: Request,
    /// Checked when the request has finished.
    pub checks: Vec<LineCheck>,
}

impl Text {
    /// Parses `en …` or `zh …`.
    fn parse(line: &str, words: Words<'_>) -> Result<Text, ParseError> {
        let mut text = Text::default();
        reader::append_text(&mut text, line, words)?;
        Ok(text)
    }

    /// Copies `other`, a text in one language, if that language is still missing here. Returns
    /// whether it was copied.
    fn add_translation(&mut self, other: &Text) -> bool {
        let (target, translation) =
            if other.en.is_empty() { (&mut self.zh, &other.zh) } else { (&mut self.en, &other.en) };
        let is_missing = target.is_empty();
        if is_missing {
            target.clone_from(translation);
        }
        is_missing
    }

    /// This text, or `otherwise()` as an English text if this one is empty.
    fn or_english(self, otherwise: impl FnOnce() -> String) -> Text {
        if self.is_empty() { Text { en: otherwise(), ..self } } else { self }
    }
}

impl Scenario {
    /// Parses a scenario file of the current or an earlier format. `file` is its name, for errors.
    ///
    /// # Errors
    /// The first error in the file, with its line and column.
    pub fn parse(file: &str, text: &str) -> Result<Scenario, FileError> {
        migration::parse_with_migration(file, text, reader::parse_scenario)
            .map(|(scenario, _)| scenario)
    }
}
