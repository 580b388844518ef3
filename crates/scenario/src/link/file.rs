//! Prints and parses run files: a scenario file, followed by a `run` section with the clusters and
//! the user's inputs. "Knobs" is the file format's word for release behaviors.
//!
//! ```text
//! scenario tikv-18440
//! …
//!
//! run
//!     seed 7                         # only if it is not the scenario's
//!     cluster 8.5.2
//!     cluster like 8.5.8 not_found 3 # this release, except for these behaviors
//!     exercise closed                # or `open`, once the user has taken it up
//!     at 0s step 1
//!     at 61500ms stop store 6
//!     at 62s in b stop store 6       # in the second cluster only
//!     at 70s knobs of a 8.5.5
//!     at 80s cause drill-partition   # the student's diagnosis in a drill
//!     until 90s
//!     look at 75s                    # the moment on the screen, unless it is the end
//! ```
//!
//! A file without a `run` section is a new run of its scenario. A library scenario can be given by
//! a single line, as in links: `scenario tikv-18440 revision 2`.
//!
//! Strings such as `"expect-revision"` are the text keys of error messages.

use sim::limits::MAX_RUN_MS;
use sim::{Millis, Release};

use super::cluster_spec::{ClusterSpec, behavior_named, describe_cluster, resolve_cluster};
use super::screen::{SavedScreen, THEN, VIEW};
use super::{HandIn, MAX_CLUSTERS, OpenedRun, SavedRun, normalize_student_name};
use crate::file::{Scenario, lesson, reader, variant};
use crate::file_error::FileError;
use crate::run::ClusterTarget;
use crate::run::record::{
    ClusterConfig, ExerciseStatus, RecordedInput, RunInput, RunRecord, validate_record,
};
use crate::{deal, library, migration, revision};
use commands::words::Span;
use commands::words::{Word, Words};
use commands::{ParseError, Problem};
use commands::{SubcommandMatching, parse_line};

/// The line that separates the scenario from the run section.
const RUN: &str = "run";

/// The keyword of the input that names a drill's cause.
const CAUSE: &str = "cause";

/// The keyword of the line that says whether the exercise is open.
const EXERCISE: &str = "exercise";

/// The names of a run's clusters: the letters on the screen, in lowercase.
const CLUSTER_LETTERS: [&str; MAX_CLUSTERS] = ["a", "b", "c", "d"];

// Text keys of parse errors.
const EXPECT_RELEASE: &str = "expect-release";
const EXPECT_CLUSTER: &str = "expect-cluster";

impl SavedRun {
    /// The run file with the whole scenario. A library scenario is copied from its source file;
    /// any other is printed. A dealt drill has only the one form of [`deal::print_file`].
    pub fn to_file(&self) -> String {
        let scenario_text = match library::source_text(&self.scenario.id) {
            Some(source) if library::contains(&self.scenario) => {
                variant::with_variant(source, self.scenario.variant)
            }
            Some(_) | None => self.print_scenario(),
        };
        self.append_run_section(scenario_text)
    }

    /// The run file in which a library scenario is given only by its ID, revision and variant.
    pub fn to_short_file(&self) -> String {
        let Scenario { id, variant, .. } = &self.scenario;
        self.append_run_section(match revision::number_of(&self.scenario) {
            // Variant 0 is the default.
            Some(revision) if *variant == 0 => format!("scenario {id} revision {revision}\n"),
            Some(revision) => format!("scenario {id} revision {revision} variant {variant}\n"),
            None => self.print_scenario(),
        })
    }

    fn print_scenario(&self) -> String {
        deal::print_file(&self.scenario).unwrap_or_else(|| self.scenario.to_string())
    }

    /// Appends the `run` section to `out`, the text of the scenario.
    fn append_run_section(&self, mut out: String) -> String {
        let SavedRun { scenario, record, viewed_at } = self;
        out.push_str("\nrun\n");
        if record.seed != scenario.seed {
            out.push_str(&format!("    seed {}\n", record.seed));
        }
        for config in &record.clusters {
            out.push_str(&format!("    cluster {}\n", format_cluster(config)));
        }
        match record.exercise {
            Some(ExerciseStatus::Open) => out.push_str("    exercise open\n"),
            Some(ExerciseStatus::Closed) => out.push_str("    exercise closed\n"),
            None => {}
        }

        for RecordedInput { at, action } in &record.inputs {
            out.push_str(&format!("    at {} {}\n", Span(at.0), format_input(action)));
        }

        out.push_str(&format!("    until {}\n", Span(record.until.0)));
        if let Some(at) = viewed_at {
            out.push_str(&format!("    look at {}\n", Span(at.0)));
        }
        out
    }

    /// Like [`OpenedRun::from_file`], but returns only the run.
    ///
    /// # Errors
    /// The first error in the file, with its line and column.
    pub fn from_file(file: &str, text: &str) -> Result<SavedRun, FileError> {
        OpenedRun::from_file(file, text).map(|opened| opened.saved)
    }
}

impl OpenedRun {
    /// Parses a run file or a scenario file of any version. `file` is its name, for errors.
    ///
    /// # Errors
    /// The first error in the file, with its line and column.
    pub fn from_file(file: &str, text: &str) -> Result<OpenedRun, FileError> {
        let (opened, conversion_notices) =
            migration::parse_with_migration(file, text, parse_run_file)?;
        Ok(OpenedRun { conversion_notices, ..opened })
    }
}

/// Formats a user input as the words that follow `at TIME`.
pub(super) fn format_input(input: &RunInput) -> String {
    match input {
        // Steps are numbered from 1 in the file.
        RunInput::StartStep(step) => format!("step {}", step + 1),
        RunInput::Issue { request, target: ClusterTarget::All } => request.to_string(),
        RunInput::Issue { request, target: ClusterTarget::One(cluster_index) } => {
            format!("in {} {request}", CLUSTER_LETTERS[*cluster_index])
        }
        RunInput::NameCause(cause) => format!("{CAUSE} {cause}"),
        RunInput::SetBehaviors { cluster_index, release, behaviors } => {
            let config = ClusterConfig { release: *release, behaviors: *behaviors, version: None };
            format!("knobs of {} {}", CLUSTER_LETTERS[*cluster_index], format_cluster(&config))
        }
    }
}

/// Whether the text of a run file has an input that names a cause.
pub(super) fn names_cause(text: &str) -> bool {
    run_section_lines(text)
        .any(|line| matches!(line.split_whitespace().collect::<Vec<_>>()[..], ["at", _, CAUSE, _]))
}

/// Whether the text of a run file says whether its exercise is open.
pub(super) fn states_exercise(text: &str) -> bool {
    run_section_lines(text).any(|line| line.split_whitespace().next() == Some(EXERCISE))
}

/// Whether the text of a run file has a line of a [`SavedScreen`].
pub(super) fn has_screen(text: &str) -> bool {
    run_section_lines(text).any(|line| matches!(line.split_whitespace().next(), Some(VIEW | THEN)))
}

/// Whether the text of a run file says which rows the view Messages shows.
pub(super) fn has_message_rows(text: &str) -> bool {
    run_section_lines(text).any(|line| line.split_whitespace().take(2).eq([VIEW, "rows"]))
}

/// Whether a scenario or a run has a command that came with version 7 of links.
pub(super) fn has_version_7_command(text: &str) -> bool {
    text.lines().any(|line| {
        let words: Vec<&str> = line.split_whitespace().collect();
        let has_phrase = |phrase: &[&str]| words.windows(phrase.len()).any(|part| part == phrase);
        let is_prose =
            matches!(words[..], [_, "en" | "zh", ..]) || line.trim_start().starts_with('#');
        !is_prose && (has_phrase(&["lose", "machine", "of"]) || has_phrase(&["deploy", "pd"]))
    })
}

fn run_section_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().skip_while(|line| line.trim_end() != RUN)
}

/// Parses a run file or a scenario file of the current format.
fn parse_run_file(text: &str) -> Result<OpenedRun, ParseError> {
    reader::check_file_text(text)?;
    let lines = || text.split_inclusive('\n').enumerate();
    let Some((run_index, _)) = lines().find(|(_, line)| line.trim_end() == RUN) else {
        // There is no `run` section. If the file only names a library scenario, and no revision
        // of it, it gets the current revision.
        return parse_scenario_part(text, None);
    };

    // Recorded inputs refer to steps by number, so they must not follow the library as it changes.
    // A run that names no revision therefore gets a fixed one.
    let scenario_len: usize = lines().take(run_index).map(|(_, line)| line.len()).sum();
    let mut opened = parse_scenario_part(&text[..scenario_len], Some(revision::DEFAULT_REVISION))?;

    let run_line_number = run_index + 1;
    let run_section = lines().skip(run_line_number);
    RunSectionParser::default().parse(&mut opened, run_line_number, run_section)?;
    Ok(opened)
}

/// Parses a whole scenario, or the single line `scenario ID [revision N] [variant N]` that refers
/// to the library. An omitted revision is `default_revision`, or else the current one.
fn parse_scenario_part(text: &str, default_revision: Option<u64>) -> Result<OpenedRun, ParseError> {
    if deal::is_file(text) {
        let scenario = deal::parse_file(text)?;
        let revision_notice =
            scenario.deal.as_ref().and_then(|deal| revision::notice(&scenario.id, deal.revision));
        return Ok(OpenedRun { revision_notice, ..SavedRun::at_start(scenario).into() });
    }

    let line = text.trim();
    let is_library_reference = line.starts_with("scenario ") && !line.contains('\n');
    if !is_library_reference {
        return Ok(SavedRun::at_start(reader::parse_scenario(text)?).into());
    }

    let mut words = Words::new(1, line);
    words.skip("scenario");
    let id = words.next_word("expect-incident")?;
    let mut revision_number = default_revision.unwrap_or_else(|| revision::current(id.text));
    if words.skip("revision") {
        let word = words.clone().next_word("expect-revision")?;
        revision_number = words.count("expect-revision")?;
        if !(1..=revision::current(id.text)).contains(&revision_number) {
            return Err(word.expected("expect-revision"));
        }
    }
    // Variant 0 is the default.
    let variant =
        if words.skip("variant") { variant::parse_variant_number(&mut words)? } else { 0 };
    words.expect_end()?;

    let scenario = revision::load_variant(id.text, revision_number, variant);
    let scenario = scenario.ok_or_else(|| id.expected("expect-incident"))?;
    let revision_notice = revision::notice(id.text, revision_number);
    Ok(OpenedRun { revision_notice, ..SavedRun::at_start(scenario).into() })
}

/// Formats a cluster's release and differing behaviors: `8.5.2`, or `like 8.5.2 not_found 3` for a
/// mixture of behaviors that is only closest to that release.
fn format_cluster(config: &ClusterConfig) -> String {
    let ClusterSpec { is_release, base, overrides } = describe_cluster(config);
    let prefix = if is_release { "" } else { "like " };
    let overrides: String = overrides
        .iter()
        .map(|(behavior, value)| format!(" {} {value}", behavior.field()))
        .collect();
    format!("{prefix}{}{overrides}", base.name_among(config.version.as_slice()))
}

/// The parts of the `run` section that have been parsed so far.
#[derive(Default)]
struct RunSectionParser {
    seed: Option<u64>,
    clusters: Vec<ClusterConfig>,
    inputs: Vec<RecordedInput>,
    until: Option<Millis>,
    exercise: Option<ExerciseStatus>,
    viewed_at: Option<Millis>,
    hand_in: HandIn,
    screen: SavedScreen,
}

impl RunSectionParser {
    /// Parses the `lines` below `run`, each with its index in the file, and stores the validated
    /// result in `opened`. An error in the section as a whole is reported at its last line.
    fn parse<'a>(
        mut self,
        opened: &mut OpenedRun,
        run_line_number: usize,
        lines: impl Iterator<Item = (usize, &'a str)>,
    ) -> Result<(), ParseError> {
        let mut line_number = run_line_number;
        for (index, line) in lines {
            line_number = index + 1;
            let words = Words::new(line_number, line);
            if words.peek().is_some_and(|word| !word.text.starts_with('#')) {
                self.parse_line(line_number, line, words)?;
            }
        }

        let missing =
            |what| ParseError { line: line_number, column: 1, problem: Problem::Missing(what) };
        if self.clusters.is_empty() {
            return Err(missing("`cluster RELEASE`"));
        }
        let until = self.until.ok_or_else(|| missing("`until SPAN`"))?;

        let saved = &mut opened.saved;
        opened.hand_in = self.hand_in;
        saved.record = RunRecord {
            scenario_id: saved.scenario.id.clone(),
            seed: self.seed.unwrap_or(saved.scenario.seed),
            clusters: self.clusters,
            inputs: self.inputs,
            until,
            exercise: self.exercise,
        };
        // Viewing the end of the run is the default, and is stored as `None`.
        saved.viewed_at = self.viewed_at.filter(|at| *at < until);

        // The waiting commands have to be valid too, as if they were issued at the run's end.
        let mut continued = saved.record.clone();
        let waiting = self.screen.waiting.iter().cloned();
        continued.inputs.extend(waiting.map(|action| RecordedInput { at: until, action }));
        validate_record(&saved.scenario, &continued).map_err(|problem| ParseError {
            line: line_number,
            column: 1,
            problem,
        })?;

        // An answer is judged by what the student has done, so nothing may follow by itself.
        if opened.hand_in == HandIn::default() {
            opened.screen = self.screen;
        }
        Ok(())
    }

    /// Parses one line of the section that is neither empty nor a comment.
    fn parse_line(
        &mut self,
        line_number: usize,
        line: &str,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let expected = "expect-run-part";
        let keyword = words.next_word(expected)?;
        // Each arm says whether the line is allowed here. Most may appear only once, and `replace`
        // returns `None` only the first time.
        let is_allowed = match keyword.text {
            "seed" => self.seed.replace(words.count("expect-run-seed")?).is_none(),
            "cluster" => {
                if self.clusters.len() == MAX_CLUSTERS {
                    return Err(keyword.expected("expect-cluster-count"));
                }
                self.clusters.push(parse_cluster(&mut words)?);
                true
            }
            EXERCISE => self.exercise.replace(parse_exercise_status(&mut words)?).is_none(),
            "at" => return self.parse_input(line_number, line, words),
            VIEW => {
                self.screen.view.push(lesson::rest_of_line(line, words.next_word("expect-text")?));
                return Ok(());
            }
            THEN => {
                self.screen.waiting.push(parse_command_input(line_number, line, words)?);
                return Ok(());
            }
            // The next three lines belong to a hand-in: a student's answer to an exercise.
            "learner" => {
                self.hand_in.student = normalize_student_name(&lesson::rest_of_line(
                    line,
                    words.next_word("expect-text")?,
                ));
                return Ok(());
            }
            "hints" => {
                self.hand_in.hints = words.quantity("expect-number")? as usize;
                true
            }
            "solution" => {
                words.expect_keywords("shown", "solution shown")?;
                !std::mem::replace(&mut self.hand_in.saw_solution, true)
            }
            "until" => self.until.replace(parse_next_moment(&mut words)?).is_none(),
            "look" => {
                words.expect_keywords("at", "look at 75s")?;
                self.viewed_at.replace(parse_next_moment(&mut words)?).is_none()
            }
            _ => return Err(keyword.expected(expected)),
        };
        words.expect_end()?;
        if is_allowed { Ok(()) } else { Err(reader::duplicate_error(keyword)) }
    }

    /// Parses the rest of an input line: `at SPAN step N`, `at SPAN cause ID`,
    /// `at SPAN knobs of CLUSTER …`, or `at SPAN [in CLUSTER] COMMAND`.
    fn parse_input(
        &mut self,
        line_number: usize,
        line: &str,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let at = parse_next_moment(&mut words)?;
        let command_words = words.clone();
        let word = words.next_word("expect-input")?;
        let action = match word.text {
            "step" => RunInput::StartStep(parse_step_index(words)?),
            CAUSE => {
                let cause = words.next_word("expect-incident")?.text.to_owned();
                words.expect_end()?;
                RunInput::NameCause(cause)
            }
            "knobs" => {
                words.expect_keywords("of", "knobs of a 8.5.5")?;
                let cluster_index = parse_cluster_letter(&mut words)?;
                let ClusterConfig { release, behaviors, .. } = parse_cluster(&mut words)?;
                words.expect_end()?;
                RunInput::SetBehaviors { cluster_index, release, behaviors }
            }
            _ => parse_command_input(line_number, line, command_words)?,
        };
        self.inputs.push(RecordedInput { at, action });
        Ok(())
    }
}

/// Parses `[in CLUSTER] COMMAND`, the rest of a line.
pub(super) fn parse_command_input(
    line_number: usize,
    line: &str,
    mut words: Words<'_>,
) -> Result<RunInput, ParseError> {
    let target = if words.skip("in") {
        ClusterTarget::One(parse_cluster_letter(&mut words)?)
    } else {
        ClusterTarget::All
    };
    let first = words.next_word("expect-command")?;
    Ok(RunInput::Issue { request: parse_request_from(line_number, line, first)?, target })
}

fn parse_exercise_status(words: &mut Words<'_>) -> Result<ExerciseStatus, ParseError> {
    let expected = "expect-exercise-status";
    let word = words.next_word(expected)?;
    match word.text {
        "open" => Ok(ExerciseStatus::Open),
        "closed" => Ok(ExerciseStatus::Closed),
        _ => Err(word.expected(expected)),
    }
}

/// Parses a step's number, which counts from 1 and must end the line, into the step's index.
fn parse_step_index(mut words: Words<'_>) -> Result<usize, ParseError> {
    let expected = "expect-step-number";
    let number_word = words.clone().next_word(expected)?;
    let step_number = words.count(expected)?;
    let index = step_number.checked_sub(1).ok_or_else(|| number_word.expected(expected))?;
    words.expect_end()?;
    // A step that does not exist is rejected later, when the whole record is validated. That error
    // prints the index plus 1, so an index too large for `usize` must stay below its maximum.
    Ok(usize::try_from(index).unwrap_or(usize::MAX - 1))
}

/// Parses the request that begins at the word `first`. The text before it is replaced by spaces, so
/// that errors keep their columns.
fn parse_request_from(
    line_number: usize,
    line: &str,
    first: Word<'_>,
) -> Result<commands::Request, ParseError> {
    let indent = first.column - 1;
    let rest: String = line.trim_end().chars().skip(indent).collect();
    parse_line(line_number, &(" ".repeat(indent) + &rest), SubcommandMatching::Exact)
}

/// Parses a cluster's letter into its index.
fn parse_cluster_letter(words: &mut Words<'_>) -> Result<usize, ParseError> {
    let word = words.next_word(EXPECT_CLUSTER)?;
    CLUSTER_LETTERS
        .iter()
        .position(|name| *name == word.text)
        .ok_or_else(|| word.expected(EXPECT_CLUSTER))
}

/// Parses `[like] RELEASE [BEHAVIOR VALUE]…` up to the end of the line. `like` marks a mixture that
/// is only based on the release, and VALUE is the index of one of the behavior's values.
fn parse_cluster(words: &mut Words<'_>) -> Result<ClusterConfig, ParseError> {
    let is_release = !words.skip("like");
    let release_word = words.next_word(EXPECT_RELEASE)?;
    let base = Release::from_name(release_word.text)
        .ok_or_else(|| release_word.expected(EXPECT_RELEASE))?;

    let mut overrides = Vec::new();
    while let Some(name) = words.next() {
        let behavior = behavior_named(name.text).ok_or_else(|| name.expected("expect-knob"))?;
        let expected = "expect-knob-value";
        let value_word = words.clone().next_word(expected)?;
        match usize::try_from(words.count(expected)?) {
            Ok(value) if value < behavior.values() => overrides.push((behavior, value)),
            Ok(_) | Err(_) => return Err(value_word.expected(expected)),
        }
    }
    let version = if is_release { Release::later_patch(release_word.text) } else { None };
    Ok(ClusterConfig { version, ..resolve_cluster(&ClusterSpec { is_release, base, overrides }) })
}

/// Parses a moment of a run, such as `90s` or `1h30m`.
///
/// # Errors
/// If the text is not a time span, or exceeds the 31 days that a run can last.
pub fn parse_moment(text: &str) -> Result<Millis, ParseError> {
    let mut words = Words::new(1, text);
    let moment = parse_next_moment(&mut words)?;
    words.expect_end()?;
    Ok(moment)
}

fn parse_next_moment(words: &mut Words<'_>) -> Result<Millis, ParseError> {
    let word = words.clone().next_word("expect-moment")?;
    let ms = words.span()?;
    if ms <= MAX_RUN_MS { Ok(Millis(ms)) } else { Err(word.expected("expect-days")) }
}
