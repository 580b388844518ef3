//! The frame of a scenario file: header, cluster, steps, and what is expected in the end.

use sim::ids::HOUR;
use sim::sorted::Order;
use sim::{Millis, Release};

use super::cluster::Cluster;
use super::releases::{RELEASE, Releases};
use super::story::{self, Cause, Look};
use super::{Check, Expectation, Line, Scenario, Step, Text};
use super::{InputMode, Role, exercise, lesson, variant};
use commands::condition;
use commands::parse_line;
use commands::words::{Word, Words, number};
use commands::{ParseError, Problem};

/// The largest file that is read, in bytes: some twenty thousand regions.
pub const MAX_FILE_BYTES: usize = 8 << 20;

/// Refuses a scenario file or run file that is too large, or would be read as a single line.
pub(crate) fn check_whole(text: &str) -> Result<(), ParseError> {
    if MAX_FILE_BYTES < text.len() {
        let problem = Problem::Limit { what: "limit-file", most: MAX_FILE_BYTES };
        return Err(ParseError { line: 1, column: 1, problem });
    }
    if !text.trim_end().contains('\n') && text.trim_end().contains('\r') {
        return Err(ParseError { line: 1, column: 1, problem: Problem::Missing("missing-lf") });
    }
    Ok(())
}

/// Reads a whole file of the current format.
pub(crate) fn read(text: &str) -> Result<Scenario, ParseError> {
    check_whole(text)?;
    let (expanded, variant) = variant::expand(text)?;
    let mut reader = Reader { variant, ..Reader::default() };
    let mut lines = content(&expanded).peekable();
    while let Some((number, line)) = lines.next() {
        check_line(number, line)?;
        let mut words = Words::of(number, line);
        // A definition goes on over the indented lines after it.
        while is_definition(line) {
            let Some((number, more)) = lines.next_if(|(_, line)| line.starts_with([' ', '\t']))
            else {
                break;
            };
            Words::check(number, more)?;
            words.extend(number, more);
        }
        reader.line(number, line, words)?;
        reader.note_names(number, line);
    }
    let end = (text.lines().count().max(1), 1);
    reader.finish(end)
}

/// Refuses invisible characters. Prose may have the joiners, which emoji and some scripts need.
pub(super) fn check_line(number: usize, line: &str) -> Result<(), ParseError> {
    match line.split_whitespace().nth(1) {
        Some("en" | "zh") => Words::check(number, &line.replace(['\u{200c}', '\u{200d}'], " ")),
        Some(_) | None => Words::check(number, line),
    }
}

/// The lines that are neither empty nor comments, with their numbers.
fn content(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let numbered = text.lines().enumerate().map(|(index, line)| (index + 1, line));
    numbered.filter(|(_, line)| {
        let line = line.trim_start();
        !line.is_empty() && !line.starts_with('#')
    })
}

fn is_definition(line: &str) -> bool {
    ["store ", "table ", "region "].iter().any(|verb| line.starts_with(verb))
}

/// What has been read so far.
#[derive(Default)]
struct Reader {
    id: Option<String>,
    title: Text,
    opening: Text,
    seed: Option<u64>,
    end: Option<Millis>,
    variant: u32,
    minutes: Option<u64>,
    cluster_name: Option<String>,
    unknown_releases: Vec<(usize, String)>,
    input: Option<InputMode>,
    cluster: Cluster,
    releases: Option<Releases>,
    /// Each with the line it begins on.
    steps: Vec<(usize, Step)>,
    causes: Vec<Cause>,
    exercise: Option<exercise::Reader>,
    expectations: Vec<(usize, Expectation)>,
}

/// Where a run ends whose file does not say.
pub(super) const END: Millis = Millis(HOUR);

/// The seed of a run whose file has none.
pub(super) const SEED: u64 = 1;

const HEADER: &str = "expect-header";

impl Reader {
    fn line(&mut self, number: usize, line: &str, mut words: Words<'_>) -> Result<(), ParseError> {
        let first = words.next().expect("a line with content has a first word");
        let has_ended = !self.causes.is_empty() || self.exercise.is_some();
        if has_ended || !self.expectations.is_empty() {
            return self.ending(number, first, line, words);
        }
        match first.text {
            "step" => {
                words.finish()?;
                self.begin_step(number, false);
                Ok(())
            }
            "optional" => {
                words.keyword("step", "optional step")?;
                words.finish()?;
                self.begin_step(number, true);
                Ok(())
            }
            "expect" => self.expect(number, words),
            "title" | "text" | "opening" => self.text(first, line, words),
            _ => match (first.text, self.steps.last_mut()) {
                ("exercise", _) => self.begin_exercise(first, words),
                (_, None) => self.header(first, words),
                ("cause", _) => self.cause(words),
                ("solution" | "mistake", _) => Err(first.expected("expect-exercise-first")),
                (_, Some((_, step))) => line_of_step(step, first, line, words),
            },
        }
    }

    /// `cause STEP`
    fn cause(&mut self, words: Words<'_>) -> Result<(), ParseError> {
        let step = self.step_number(words)?;
        self.causes.push(Cause { text: Text::default(), step });
        Ok(())
    }

    /// The number of a step, and nothing after it.
    fn step_number(&self, mut words: Words<'_>) -> Result<usize, ParseError> {
        let what = "expect-step-number";
        let word = words.word(what)?;
        let number = number(word, word.text, what)?;
        words.finish()?;
        let step = usize::try_from(number).ok().and_then(|number| number.checked_sub(1));
        step.filter(|step| *step < self.steps.len()).ok_or_else(|| word.expected(what))
    }

    /// `expect RELEASE`
    fn expect(&mut self, number: usize, mut words: Words<'_>) -> Result<(), ParseError> {
        let word = words.word(RELEASE)?;
        let release = Release::from_name(word.text).ok_or_else(|| word.expected(RELEASE))?;
        words.finish()?;
        if self.expectations.iter().any(|(_, before)| before.release == release) {
            return Err(twice(word));
        }
        let expectation = Expectation { release, text: Text::default(), checks: Vec::new() };
        self.expectations.push((number, expectation));
        Ok(())
    }

    /// A line after the steps: a cause, an expectation, the text of one, or a condition.
    fn ending(
        &mut self,
        number: usize,
        first: Word<'_>,
        line: &str,
        words: Words<'_>,
    ) -> Result<(), ParseError> {
        if first.text == "expect" {
            return self.expect(number, words);
        }
        let expectation = self.expectations.last_mut().map(|(_, expectation)| expectation);
        let step = self.steps.last_mut().map(|(_, step)| step);
        let answer = step.filter(|step| step.role != Role::Plain);
        match (first.text, expectation, &mut self.exercise, answer) {
            ("text", Some(expectation), ..) => append(&mut expectation.text, line, words),
            ("cause", None, None, _) => self.cause(words),
            ("exercise", None, None, _) => self.begin_exercise(first, words),
            ("text", None, None, _) => {
                let cause = self.causes.last_mut().expect("one has begun: what else had ended?");
                append(&mut cause.text, line, words)
            }
            ("solution" | "mistake", None, Some(_), _) => {
                words.finish()?;
                let role = if first.text == "solution" { Role::Solution } else { Role::Mistake };
                self.steps.push((number, Step { optional: true, role, ..Step::default() }));
                Ok(())
            }
            ("step" | "optional" | "opening" | "cause" | "exercise", ..)
            | ("title" | "hint", Some(_), ..)
            | (_, None, None, _) => Err(first.expected("expect-after-steps")),
            (_, Some(expectation), ..) => {
                expectation.checks.push(check(number, Words::of(number, line))?);
                Ok(())
            }
            ("title", None, _, Some(step)) => append(&mut step.title, line, words),
            ("text", None, _, Some(step)) => append(&mut step.text, line, words),
            (_, None, _, Some(step)) => line_of_step(step, first, line, words),
            (_, None, Some(exercise), None) => exercise.line(first, line, words),
        }
    }

    /// Keeps the names in a line that its parsed form has lost: of the cluster, and of releases for
    /// which others stand.
    fn note_names(&mut self, number: usize, line: &str) {
        if self.cluster_name.is_none() {
            self.cluster_name = commands::cluster_name(line).map(str::to_owned);
        }
        let words = Vec::from_iter(line.split_whitespace());
        if let ["releases", names @ ..] | ["tiup", "cluster", "upgrade", _, names @ ..] = &words[..]
        {
            let unknown = names.iter().filter(|name| crate::is_unknown_release(name));
            self.unknown_releases.extend(unknown.map(|name| (number, (*name).to_owned())));
        }
    }

    /// `exercise`, or `exercise STEP`
    fn begin_exercise(&mut self, first: Word<'_>, words: Words<'_>) -> Result<(), ParseError> {
        let before = words.peek().is_some().then(|| self.step_number(words)).transpose()?;
        match self.exercise.replace(exercise::Reader::new(before)) {
            Some(_) => Err(twice(first)),
            None => Ok(()),
        }
    }

    fn begin_step(&mut self, number: usize, optional: bool) {
        self.steps.push((number, Step { optional, ..Step::default() }));
    }

    fn header(&mut self, first: Word<'_>, mut words: Words<'_>) -> Result<(), ParseError> {
        let is_new = match first.text {
            "scenario" => self.id.replace(id(&mut words)?).is_none(),
            "seed" => self.seed.replace(words.count("expect-seed")?).is_none(),
            "end" => self.end.replace(Millis(words.span()?)).is_none(),
            "minutes" => self.minutes.replace(words.quantity("expect-number")?).is_none(),
            "input" => self.input.replace(input_mode(&mut words)?).is_none(),
            "releases" => self.releases.replace(Releases::read(&mut words)?).is_none(),
            "max-replicas" => return self.cluster.max_replicas(first, words),
            "cores" => return self.cluster.cores(first, words),
            "raft-log-gc-count-limit" => {
                return self.cluster.raft_log_gc_count_limit(first, words);
            }
            "pd" => return self.cluster.pd(first, words),
            "store" => return self.cluster.store(words),
            "table" => return self.cluster.table(words),
            "region" => return self.cluster.region(words),
            _ => return Err(first.expected(HEADER)),
        };
        words.finish()?;
        if is_new { Ok(()) } else { Err(twice(first)) }
    }

    /// `title en …` and its kind. Lines of one kind and language go on with each other.
    fn text(&mut self, first: Word<'_>, line: &str, words: Words<'_>) -> Result<(), ParseError> {
        let step = self.steps.last_mut().map(|(_, step)| step);
        let text = match (first.text, step) {
            ("title", Some(step)) => &mut step.title,
            ("text", Some(step)) => &mut step.text,
            ("title", None) => &mut self.title,
            ("opening", None) => &mut self.opening,
            ("text", None) => return Err(first.expected("expect-step-first")),
            _ => return Err(first.expected("expect-opening")),
        };
        append(text, line, words)
    }

    fn finish(mut self, end: (usize, usize)) -> Result<Scenario, ParseError> {
        let missing = |what| {
            let problem = Problem::Missing(what);
            ParseError { line: end.0, column: end.1, problem }
        };
        let id = self.id.ok_or_else(|| missing("`scenario ID`"))?;
        for (line, expectation) in &self.expectations {
            if expectation.checks.is_empty() {
                let problem = Problem::Missing("missing-check");
                return Err(ParseError { line: *line, column: 1, problem });
            }
        }
        // Mistakes come last, so that adding one changes the number of no other step.
        self.steps.order_by_key(|(_, step)| step.role);
        Ok(Scenario {
            variant: self.variant,
            minutes: self.minutes,
            cluster_name: self.cluster_name,
            unknown_releases: self.unknown_releases,
            input: self.input.unwrap_or_default(),
            title: self.title.or(|| id.clone()),
            id,
            opening: self.opening,
            seed: self.seed.unwrap_or(SEED),
            end: self.end.unwrap_or(END),
            setup: self.cluster.finish(end)?,
            steps: self.steps.into_iter().map(|(_, step)| named(step)).collect(),
            causes: self.causes,
            exercise: self.exercise.map(exercise::Reader::finish).transpose()?,
            releases: self.releases.unwrap_or_default(),
            expectations: self.expectations.into_iter().map(|(_, expected)| expected).collect(),
        })
    }
}

/// A line of a step other than its title and text.
fn line_of_step(
    step: &mut Step,
    first: Word<'_>,
    line: &str,
    mut words: Words<'_>,
) -> Result<(), ParseError> {
    match first.text {
        "manual" => {
            let from = words.word("expect-command")?.column - 1;
            step.manual.push((step.lines.len(), line.trim_end().chars().skip(from).collect()));
        }
        "look" => step.looks.push(Look { line: first.line, ..Look::read(words)? }),
        "say" | "broken" | "whole" => story::text_of_look(step, first, line, words)?,
        "check" => super::check::read(step, first, line, words)?,
        word if lesson::KEYWORDS.contains(&word) => lesson::read(step, first, line, words)?,
        _ => {
            let request = parse_line(first.line, line)?;
            let written = line.trim().to_owned();
            step.lines.push(Line { number: first.line, written, request, checks: Vec::new() });
        }
    }
    Ok(())
}

fn input_mode(words: &mut Words<'_>) -> Result<InputMode, ParseError> {
    let what = "expect-input-mode";
    let word = words.word(what)?;
    match word.text {
        "clicks" => Ok(InputMode::Clicks),
        "commands" => Ok(InputMode::Commands),
        _ => Err(word.expected(what)),
    }
}

/// A condition, or `not` and one.
pub(super) fn check(number: usize, mut words: Words<'_>) -> Result<Check, ParseError> {
    let holds = !words.skip("not");
    let condition = condition(&mut words)?;
    words.finish()?;
    Ok(Check { number, holds, condition })
}

/// Reads `en …` or `zh …` and goes on with what there is of that language.
pub(super) fn append(text: &mut Text, line: &str, mut words: Words<'_>) -> Result<(), ParseError> {
    let what = "expect-language";
    let language = words.word(what)?;
    let kept = match language.text {
        "en" => &mut text.en,
        "zh" => &mut text.zh,
        _ => return Err(language.expected(what)),
    };
    let begin = words.word("expect-text")?;
    // Chinese has no space between two lines, but beside a Latin word or a number.
    let is_latin = |c: char| c.is_ascii_alphanumeric() || c == '`';
    let is_mark = |c: char| "，。、；：！？（）“”".contains(c);
    let is_joined = (kept.ends_with(is_latin) || begin.text.starts_with(is_latin))
        && !kept.ends_with(is_mark)
        && !begin.text.starts_with(is_mark);
    if !kept.is_empty() && (language.text == "en" || is_joined) {
        kept.push(' ');
    }
    kept.extend(line.trim_end().chars().skip(begin.column - 1));
    Ok(())
}

/// A step without a title is called by its first command.
fn named(step: Step) -> Step {
    let first =
        step.lines.first().map_or(super::NO_TITLE.to_owned(), |line| line.request.to_string());
    Step { title: step.title.or(|| first), ..step }
}

fn id(words: &mut Words<'_>) -> Result<String, ParseError> {
    let what = "expect-scenario-id";
    let word = words.word(what)?;
    let is_id = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    if word.text.chars().all(is_id) { Ok(word.text.to_owned()) } else { Err(word.expected(what)) }
}

pub(super) fn twice(word: Word<'_>) -> ParseError {
    word.error(Problem::Twice(format!("`{}`", word.text)))
}
