//! Parses a scenario file line by line. Its sections come in a fixed order: the header with the
//! cluster; the steps; causes; the exercise with its solutions and mistakes; and expectations.
//!
//! The parse functions take a line's first word as `keyword`, the remaining `words`, and the whole
//! `line` for free text. Strings such as `"expect-seed"` are the text keys of error messages.

use sim::ids::HOUR;
use sim::sorted::StableSort;
use sim::{Millis, Release, Version};

use super::cluster::SetupParser;
use super::dial::CheckedValues;
use super::names::{CLUSTER_NAME, OTHER_HOST};
use super::releases::{EXPECT_RELEASE, Releases};
use super::story::{self, IncidentCause, SceneSpec, StoryLayout};
use super::{
    ConditionCheck, Expectation, InputMode, Scenario, Step, StepLine, StepRole, dial, exercise,
    lesson, variant,
};
use crate::bilingual::Text;
use crate::file_error::MAX_FILE_BYTES;
use commands::parse_condition;
use commands::words::{Word, Words, number};
use commands::{NodeNames, ParseError, Problem};

/// Rejects a scenario file or run file that is too large, or whose lines end in a bare CR and so
/// would be read as a single line.
pub(crate) fn check_file_text(text: &str) -> Result<(), ParseError> {
    if text.len() > MAX_FILE_BYTES {
        let problem = Problem::Limit { what: "limit-file", most: MAX_FILE_BYTES };
        return Err(ParseError { line: 1, column: 1, problem });
    }
    if !text.trim_end().contains('\n') && text.trim_end().contains('\r') {
        return Err(ParseError { line: 1, column: 1, problem: Problem::CrLineEnds });
    }
    Ok(())
}

/// Parses a whole file of the current format.
pub(crate) fn parse_scenario(text: &str) -> Result<Scenario, ParseError> {
    parse_file(text, CheckedValues::All)
}

/// Parses a current file of the library.
pub(crate) fn parse_library_file(text: &str) -> Result<Scenario, ParseError> {
    parse_file(text, CheckedValues::OnlyStory)
}

fn parse_file(text: &str, checked: CheckedValues) -> Result<Scenario, ParseError> {
    check_file_text(text)?;
    // A file with `vary` lines describes several variants. Substitute the values of the chosen one.
    let (expanded, variant) = variant::expand(text)?;
    Ok(Scenario { variant, ..dial::parse_with_dial(&expanded, checked)? })
}

/// Parses a file in which the values of its variant and of its dial have been substituted.
pub(super) fn parse_expanded(text: &str) -> Result<Scenario, ParseError> {
    let mut parser = ScenarioParser::default();
    let mut lines = content_lines(text).peekable();
    while let Some((line_number, line)) = lines.next() {
        check_characters(line_number, line)?;
        let mut words = Words::new(line_number, line);
        // A definition continues on the indented lines after it.
        while is_definition(line) {
            let Some((line_number, continuation)) =
                lines.next_if(|(_, line)| line.starts_with([' ', '\t']))
            else {
                break;
            };
            Words::check_line(line_number, continuation)?;
            words.extend(line_number, continuation);
        }
        parser.parse_line(line_number, line, words)?;
        parser.record_written_names(line_number, line);
    }

    let end_of_file = (text.lines().count().max(1), 1);
    parser.finish(end_of_file)
}

/// Rejects invisible characters. Prose may contain the zero-width joiner and non-joiner, which
/// emoji and some scripts need.
pub(super) fn check_characters(line_number: usize, line: &str) -> Result<(), ParseError> {
    // Prose lines name their language second, as in `title en …`.
    let is_prose = matches!(line.split_whitespace().nth(1), Some("en" | "zh"));
    if is_prose {
        let without_joiners = line.replace(['\u{200c}', '\u{200d}'], " ");
        Words::check_line(line_number, &without_joiners)
    } else {
        Words::check_line(line_number, line)
    }
}

/// The lines that are neither empty nor comments, with their numbers.
fn content_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let numbered = text.lines().enumerate().map(|(index, line)| (index + 1, line));
    numbered.filter(|(_, line)| {
        let line = line.trim_start();
        !line.is_empty() && !line.starts_with('#')
    })
}

fn is_definition(line: &str) -> bool {
    ["store ", "table ", "region "].iter().any(|verb| line.starts_with(verb))
}

/// The parts of a scenario that have been parsed so far.
#[derive(Default)]
struct ScenarioParser {
    id: Option<String>,
    title: Text,
    opening: Text,
    seed: Option<u64>,
    end: Option<Millis>,
    minutes: Option<u64>,
    cluster_name: Option<String>,
    other_hosts: Vec<String>,
    versions: Vec<Version>,
    unknown_releases: Vec<(usize, String)>,
    input: Option<InputMode>,
    layout: Option<StoryLayout>,
    cluster: SetupParser,
    /// The names of the cluster's nodes, once a step has needed them.
    node_names: Option<NodeNames>,
    releases: Option<Releases>,
    /// Each step with the number of the line on which it begins.
    steps: Vec<(usize, Step)>,
    causes: Vec<IncidentCause>,
    exercise: Option<exercise::ExerciseParser>,
    /// Each expectation with the number of its `expect` line.
    expectations: Vec<(usize, Expectation)>,
}

/// The end of a run if the file has no `end` line.
pub(super) const DEFAULT_END: Millis = Millis(HOUR);

/// The seed of a run if the file has no `seed` line.
pub(super) const DEFAULT_SEED: u64 = 1;

const EXPECT_HEADER: &str = "expect-header";

impl ScenarioParser {
    /// Parses one non-empty line, whose meaning depends on the section that has been reached.
    fn parse_line(
        &mut self,
        line_number: usize,
        line: &str,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let keyword = words.next().expect("a line with content has a first word");
        let is_after_steps =
            !self.causes.is_empty() || self.exercise.is_some() || !self.expectations.is_empty();
        if is_after_steps {
            return self.parse_line_after_steps(line_number, keyword, line, words);
        }

        match keyword.text {
            "step" => {
                words.expect_end()?;
                self.steps.push((line_number, Step::default()));
                Ok(())
            }
            "optional" => {
                words.expect_keywords("step", "optional step")?;
                words.expect_end()?;
                self.steps.push((line_number, Step { optional: true, ..Step::default() }));
                Ok(())
            }
            "expect" => self.begin_expectation(line_number, words),
            "title" | "text" | "opening" => self.parse_text_line(keyword, line, words),
            _ => match (keyword.text, self.steps.last_mut()) {
                ("exercise", _) => self.begin_exercise(keyword, words),
                // The header lasts until the first step.
                (_, None) => self.parse_header_line(keyword, words),
                ("cause", _) => self.parse_cause(words),
                ("solution" | "mistake", _) => Err(keyword.expected("expect-exercise-first")),
                (_, Some((_, step))) => {
                    let names = self.node_names.get_or_insert_with(|| self.cluster.node_names());
                    parse_step_line(
                        step,
                        keyword,
                        line,
                        words,
                        self.releases.unwrap_or_default(),
                        names,
                    )
                }
            },
        }
    }

    /// Parses the rest of `cause STEP`: a cause of the incident, with the step that shows it.
    fn parse_cause(&mut self, words: Words<'_>) -> Result<(), ParseError> {
        let step = self.parse_step_index(words)?;
        self.causes.push(IncidentCause { text: Text::default(), step });
        Ok(())
    }

    /// Parses the number of an existing step, which must end the line, into the step's index.
    fn parse_step_index(&self, mut words: Words<'_>) -> Result<usize, ParseError> {
        let expected = "expect-step-number";
        let word = words.next_word(expected)?;
        let number = number(word, word.text, expected)?;
        words.expect_end()?;
        match usize::try_from(number) {
            Ok(number) if (1..=self.steps.len()).contains(&number) => Ok(number - 1),
            Ok(_) | Err(_) => Err(word.expected(expected)),
        }
    }

    /// Parses the rest of `expect RELEASE`, and begins that release's expectation.
    fn begin_expectation(
        &mut self,
        line_number: usize,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let word = words.next_word(EXPECT_RELEASE)?;
        let release = Release::from_name(word.text).ok_or_else(|| word.expected(EXPECT_RELEASE))?;
        words.expect_end()?;
        if self.expectations.iter().any(|(_, earlier)| earlier.release == release) {
            return Err(duplicate_error(word));
        }
        let expectation = Expectation { release, text: Text::default(), checks: Vec::new() };
        self.expectations.push((line_number, expectation));
        Ok(())
    }

    /// Parses a line after the story's steps. The sections there are causes, the exercise with its
    /// solutions and mistakes, and expectations. A line belongs to the section that began last.
    fn parse_line_after_steps(
        &mut self,
        line_number: usize,
        keyword: Word<'_>,
        line: &str,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        if keyword.text == "expect" {
            return self.begin_expectation(line_number, words);
        }

        if let Some((_, expectation)) = self.expectations.last_mut() {
            return parse_expectation_line(expectation, keyword, line, words);
        }

        let Some(exercise) = &mut self.exercise else {
            return self.parse_line_after_cause(keyword, line, words);
        };

        // The exercise's own lines last until its first solution or mistake, which are steps.
        let last_step = self.steps.last_mut().map(|(_, step)| step);
        let solution_or_mistake = last_step.filter(|step| step.role != StepRole::Plain);
        match (keyword.text, solution_or_mistake) {
            ("solution" | "mistake", _) => {
                words.expect_end()?;
                let role =
                    if keyword.text == "solution" { StepRole::Solution } else { StepRole::Mistake };
                self.steps.push((line_number, Step { optional: true, role, ..Step::default() }));
                Ok(())
            }
            // These sections have to come earlier.
            ("step" | "optional" | "opening" | "cause" | "exercise", _) => {
                Err(keyword.expected("expect-after-steps"))
            }
            ("title", Some(step)) => append_text(&mut step.title, line, words),
            ("text", Some(step)) => append_text(&mut step.text, line, words),
            (_, Some(step)) => {
                let names = self.node_names.get_or_insert_with(|| self.cluster.node_names());
                parse_step_line(
                    step,
                    keyword,
                    line,
                    words,
                    self.releases.unwrap_or_default(),
                    names,
                )
            }
            (_, None) => exercise.parse_line(keyword, line, words),
        }
    }

    /// Parses a line after a `cause`: its text, the next cause, or the start of the exercise.
    fn parse_line_after_cause(
        &mut self,
        keyword: Word<'_>,
        line: &str,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        match keyword.text {
            "cause" => self.parse_cause(words),
            "exercise" => self.begin_exercise(keyword, words),
            "text" => {
                let cause = self.causes.last_mut().expect("only a cause can have ended the steps");
                append_text(&mut cause.text, line, words)
            }
            _ => Err(keyword.expected("expect-after-steps")),
        }
    }

    /// Records the names that parsing drops from a line: the cluster name of a TiUP command, and
    /// releases for which others are simulated.
    fn record_written_names(&mut self, line_number: usize, line: &str) {
        let line = without_prompt(line);
        if self.cluster_name.is_none() {
            self.cluster_name = commands::cluster_name(line).map(str::to_owned);
        }
        let words: Vec<_> = line.split_whitespace().collect();
        if let ["releases", names @ ..] = &words[..] {
            self.versions = names.iter().filter_map(|name| Release::later_patch(name)).collect();
        }
        // Releases are named by `releases NAME…` and by `tiup cluster upgrade CLUSTER NAME`.
        if let ["releases", names @ ..] | ["tiup", "cluster", "upgrade", _, names @ ..] = &words[..]
        {
            let unknown = names.iter().filter(|name| crate::is_unknown_release(name));
            self.unknown_releases.extend(unknown.map(|name| (line_number, (*name).to_owned())));
        }
    }

    /// Parses the rest of `exercise [STEP]`. Without STEP, the exercise begins after all steps.
    fn begin_exercise(&mut self, keyword: Word<'_>, words: Words<'_>) -> Result<(), ParseError> {
        let before_step =
            if words.peek().is_some() { Some(self.parse_step_index(words)?) } else { None };
        match self.exercise.replace(exercise::ExerciseParser::new(before_step)) {
            Some(_) => Err(duplicate_error(keyword)),
            None => Ok(()),
        }
    }

    /// Parses a line before the first step: a setting, which may appear once, or a part of the
    /// cluster.
    fn parse_header_line(
        &mut self,
        keyword: Word<'_>,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        // `replace` stores the value, and returns `None` unless the setting was given before.
        let is_first_occurrence = match keyword.text {
            "scenario" => self.id.replace(parse_scenario_id(&mut words)?).is_none(),
            "seed" => self.seed.replace(words.count("expect-seed")?).is_none(),
            "end" => self.end.replace(Millis(words.span()?)).is_none(),
            "minutes" => self.minutes.replace(words.quantity("expect-number")?).is_none(),
            "input" => self.input.replace(parse_input_mode(&mut words)?).is_none(),
            "layout" => self.layout.replace(StoryLayout::parse(&mut words)?).is_none(),
            "releases" => self.releases.replace(Releases::parse(&mut words)?).is_none(),
            CLUSTER_NAME => self.cluster_name.replace(parse_cluster_name(&mut words)?).is_none(),
            OTHER_HOST => {
                self.other_hosts.push(words.next_word("expect-other-host")?.text.to_owned());
                return words.expect_end();
            }
            // The cluster's parser checks for duplicates and for the end of the line itself.
            "max-replicas" => return self.cluster.parse_max_replicas(keyword, words),
            "cores" => return self.cluster.parse_cores(keyword, words),
            "raft-log-gc-count-limit" => {
                return self.cluster.parse_raft_log_gc_count_limit(keyword, words);
            }
            "location-labels" => return self.cluster.parse_location_labels(keyword, words),
            "names" => return self.cluster.parse_names(keyword, words),
            "pd-members" => return self.cluster.parse_pd_members(keyword, words),
            "pd" => return self.cluster.parse_pd(keyword, words),
            "store" => return self.cluster.parse_store(words),
            "table" => return self.cluster.parse_table(words),
            "sample" => return self.cluster.parse_sample(keyword, words),
            "region" => return self.cluster.parse_region(words),
            _ => return Err(keyword.expected(EXPECT_HEADER)),
        };
        words.expect_end()?;
        if is_first_occurrence { Ok(()) } else { Err(duplicate_error(keyword)) }
    }

    /// Parses a `title`, `text` or `opening` line into the current step, or into the scenario if
    /// there is no step yet. A repeated line continues the text.
    fn parse_text_line(
        &mut self,
        keyword: Word<'_>,
        line: &str,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        let step = self.steps.last_mut().map(|(_, step)| step);
        let text = match (keyword.text, step) {
            ("title", Some(step)) => &mut step.title,
            ("text", Some(step)) => &mut step.text,
            ("title", None) => &mut self.title,
            ("opening", None) => &mut self.opening,
            ("text", None) => return Err(keyword.expected("expect-step-first")),
            // An `opening` line belongs to the header, not to a step.
            _ => return Err(keyword.expected("expect-opening")),
        };
        append_text(text, line, words)
    }

    /// Checks that the file is complete, and builds the scenario with defaults for omitted lines.
    fn finish(mut self, end_of_file: (usize, usize)) -> Result<Scenario, ParseError> {
        let missing = |what| {
            let (line, column) = end_of_file;
            ParseError { line, column, problem: Problem::Missing(what) }
        };
        let id = self.id.ok_or_else(|| missing("`scenario ID`"))?;
        for (line, expectation) in &self.expectations {
            if expectation.checks.is_empty() {
                let problem = Problem::Missing("missing-check");
                return Err(ParseError { line: *line, column: 1, problem });
            }
        }

        // Order the steps by role: plain steps, solutions, mistakes. Saved runs refer to steps by
        // number, so an author who adds a mistake must not shift the numbers of the others.
        self.steps.stable_sort_by_key(|(_, step)| step.role);
        let cluster_name = self.cluster_name.as_deref();
        let steps = self.steps.into_iter().map(|(_, step)| with_default_title(step, cluster_name));
        let steps = steps.collect();
        Ok(Scenario {
            variant: 0,
            minutes: self.minutes,
            cluster_name: self.cluster_name,
            other_hosts: self.other_hosts,
            versions: self.versions,
            unknown_releases: self.unknown_releases,
            input_mode: self.input.unwrap_or_default(),
            layout: self.layout.unwrap_or_default(),
            title: self.title.or_english(|| id.clone()),
            id,
            opening: self.opening,
            seed: self.seed.unwrap_or(DEFAULT_SEED),
            end: self.end.unwrap_or(DEFAULT_END),
            setup: self.cluster.finish(end_of_file)?,
            steps,
            causes: self.causes,
            dial: None,
            dial_mistake: None,
            deal: None,
            exercise: self.exercise.map(exercise::ExerciseParser::finish).transpose()?,
            releases: self.releases.unwrap_or_default(),
            expectations: self.expectations.into_iter().map(|(_, expected)| expected).collect(),
        })
    }
}

/// Parses a line below `expect RELEASE`: its text, or a condition.
fn parse_expectation_line(
    expectation: &mut Expectation,
    keyword: Word<'_>,
    line: &str,
    words: Words<'_>,
) -> Result<(), ParseError> {
    match keyword.text {
        "text" => append_text(&mut expectation.text, line, words),
        // These keywords belong to earlier sections.
        "step" | "optional" | "opening" | "cause" | "exercise" | "title" | "hint" => {
            Err(keyword.expected("expect-after-steps"))
        }
        // Any other line is a condition, which includes the line's first word.
        _ => {
            expectation
                .checks
                .push(parse_condition_check(keyword.line, Words::new(keyword.line, line))?);
            Ok(())
        }
    }
}

/// Parses a line of a step other than its title and text. A line without a known keyword is a
/// command, query or wait.
fn parse_step_line(
    step: &mut Step,
    keyword: Word<'_>,
    line: &str,
    mut words: Words<'_>,
    releases: Releases,
    names: &NodeNames,
) -> Result<(), ParseError> {
    match keyword.text {
        // A command that is only shown, not simulated. Its text is kept as written.
        "manual" => {
            let start = words.next_word("expect-command")?.column - 1;
            let command = line.trim_end().chars().skip(start).collect();
            step.manual_commands.push((step.lines.len(), command));
        }
        // A scene that the figure shows after the step, and then the texts of that scene.
        "look" => step.scenes.push(SceneSpec { line: keyword.line, ..SceneSpec::parse(words)? }),
        "say" | "broken" | "whole" => story::parse_scene_text(step, keyword, line, words)?,
        "check" => super::line_check::parse_line_check(step, keyword, line, words)?,
        word if lesson::KEYWORDS.contains(&word) => {
            lesson::parse_lesson_line(step, keyword, line, words)?
        }
        _ => {
            let line = without_prompt(line);
            // A line such as `stop zone b` has one request for the stores, and one for PD.
            for request in names.parse(keyword.line, line, &releases)? {
                step.lines.push(StepLine {
                    line_number: keyword.line,
                    written: line.trim().to_owned(),
                    request,
                    checks: Vec::new(),
                });
            }
        }
    }
    Ok(())
}

/// A line without the prompt that it was copied with. Any other line keeps its indentation, which
/// counts for the columns of errors.
fn without_prompt(line: &str) -> &str {
    let command = commands::without_prompt(line.trim_start());
    if command == line.trim_start() { line } else { command }
}

fn parse_cluster_name(words: &mut Words<'_>) -> Result<String, ParseError> {
    let expected = "expect-own-cluster-name";
    let word = words.next_word(expected)?;
    if commands::is_plain_name(word.text) {
        Ok(word.text.to_owned())
    } else {
        Err(word.expected(expected))
    }
}

fn parse_input_mode(words: &mut Words<'_>) -> Result<InputMode, ParseError> {
    let expected = "expect-input-mode";
    let word = words.next_word(expected)?;
    match word.text {
        "clicks" => Ok(InputMode::Clicks),
        "commands" => Ok(InputMode::Commands),
        _ => Err(word.expected(expected)),
    }
}

/// Parses `[not] CONDITION` up to the end of the line.
pub(super) fn parse_condition_check(
    line_number: usize,
    mut words: Words<'_>,
) -> Result<ConditionCheck, ParseError> {
    let holds = !words.skip("not");
    let condition = parse_condition(&mut words)?;
    words.expect_end()?;
    Ok(ConditionCheck { line_number, holds, condition })
}

/// Parses `en …` or `zh …`, and appends the rest of the line to that language of `text`.
pub(super) fn append_text(
    text: &mut Text,
    line: &str,
    mut words: Words<'_>,
) -> Result<(), ParseError> {
    let expected = "expect-language";
    let language = words.next_word(expected)?;
    let target = match language.text {
        "en" => &mut text.en,
        "zh" => &mut text.zh,
        _ => return Err(language.expected(expected)),
    };
    let first_word = words.next_word("expect-text")?;

    // English lines are always joined with a space.
    let needs_space = language.text == "en" || needs_space_in_chinese(target, first_word.text);
    if !target.is_empty() && needs_space {
        target.push(' ');
    }
    target.extend(line.trim_end().chars().skip(first_word.column - 1));
    Ok(())
}

/// Whether two parts of a Chinese text are joined with a space: only next to a Latin word or a
/// number, and never next to Chinese punctuation.
fn needs_space_in_chinese(before: &str, after: &str) -> bool {
    let is_latin = |c: char| c.is_ascii_alphanumeric() || c == '`';
    let is_punctuation = |c: char| "，。、；：！？（）“”".contains(c);
    let touches_latin = before.ends_with(is_latin) || after.starts_with(is_latin);
    let touches_punctuation = before.ends_with(is_punctuation) || after.starts_with(is_punctuation);
    touches_latin && !touches_punctuation
}

/// Gives a step without a title its first command as the title.
fn with_default_title(step: Step, cluster_name: Option<&str>) -> Step {
    let command = step.lines.first().map(|line| line.request.to_string());
    let default_title =
        commands::with_cluster_name(command.as_deref().unwrap_or(super::NO_TITLE), cluster_name);
    Step { title: step.title.or_english(|| default_title), ..step }
}

/// Parses a scenario ID: lowercase letters, digits and `-`.
fn parse_scenario_id(words: &mut Words<'_>) -> Result<String, ParseError> {
    let expected = "expect-scenario-id";
    let word = words.next_word(expected)?;
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    if word.text.chars().all(is_allowed) {
        Ok(word.text.to_owned())
    } else {
        Err(word.expected(expected))
    }
}

/// The error for a word that may appear only once.
pub(crate) fn duplicate_error(word: Word<'_>) -> ParseError {
    word.error(Problem::Twice(format!("`{}`", word.text)))
}
