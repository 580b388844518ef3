//! A run as a file: its scenario as such files are written, and below it what was done.
//!
//! ```text
//! scenario tikv-18440
//! …
//!
//! run
//!     seed 7                         # where it is not the scenario's
//!     cluster 8.5.2
//!     cluster like 8.5.8 not_found 3 # this release, but for these knobs
//!     at 0s step 1
//!     at 61500ms stop store 6
//!     at 62s in b stop store 6       # in the second cluster only
//!     at 70s knobs of a 8.5.5
//!     at 80s cause drill-partition   # the learner's diagnosis in a drill
//!     until 90s
//!     look at 75s                    # where it is not the end
//! ```
//!
//! Without the line `run` and what follows, it is a scenario at its beginning. A scenario of the
//! library can be given by one line, as links do: `scenario tikv-18440 revision 2`.

use sim::limits::MAX_RUN_MS;
use sim::{Knobs, Millis, Release};

use super::world::{Difference, difference, knob_named, world};
use super::{HandIn, MOST_WORLDS, Opened, Saved, learner_name};
use crate::file::{FileError, Scenario, lesson, reader, variant};
use crate::run::Target;
use crate::run::record::{Input, Record, RunInput, check};
use crate::{library, migration, revision};
use commands::parse_line;
use commands::words::Span;
use commands::words::{Word, Words};
use commands::{ParseError, Problem};

/// The line that parts a scenario from what was done.
const RUN: &str = "run";

/// The word of the input that names a cause.
const CAUSE: &str = "cause";

/// The names of the clusters of a run, as the page shows them but in small letters.
const WORLDS: [&str; MOST_WORLDS] = ["a", "b", "c", "d"];

const RELEASE: &str = "expect-release";
const WORLD: &str = "expect-world";

impl Saved {
    /// The text of the file, with the whole scenario.
    pub fn file(&self) -> String {
        let incident = library::text(&self.scenario.id).filter(|_| library::has(&self.scenario));
        let in_variant = |text| variant::with_variant(text, self.scenario.variant);
        self.below(incident.map_or_else(|| self.scenario.to_string(), in_variant))
    }

    /// The same run, with only the ID and revision of a scenario that is in the library.
    pub fn short_file(&self) -> String {
        let Scenario { id, variant, .. } = &self.scenario;
        self.below(match revision::of(&self.scenario) {
            Some(revision) if *variant == 0 => format!("scenario {id} revision {revision}\n"),
            Some(revision) => format!("scenario {id} revision {revision} variant {variant}\n"),
            None => self.scenario.to_string(),
        })
    }

    /// What was done, below the text of the scenario.
    fn below(&self, mut out: String) -> String {
        let Saved { scenario, record, looked_at } = self;
        out.push_str("\nrun\n");
        if record.seed != scenario.seed {
            out.push_str(&format!("    seed {}\n", record.seed));
        }
        for printed in &record.worlds {
            out.push_str(&format!("    cluster {}\n", world_words(printed)));
        }
        for Input { at, action } in &record.inputs {
            out.push_str(&format!("    at {} ", Span(at.0)));
            match action {
                RunInput::StartStep(step) => out.push_str(&format!("step {}\n", step + 1)),
                RunInput::Issue { request, target: Target::All } => {
                    out.push_str(&format!("{request}\n"));
                }
                RunInput::Issue { request, target: Target::One(world) } => {
                    out.push_str(&format!("in {} {request}\n", WORLDS[*world]));
                }
                RunInput::NameCause(cause) => out.push_str(&format!("{CAUSE} {cause}\n")),
                RunInput::SetKnobs { world, release, knobs } => {
                    let printed = world_words(&(*release, *knobs));
                    out.push_str(&format!("knobs of {} {printed}\n", WORLDS[*world]));
                }
            }
        }
        out.push_str(&format!("    until {}\n", Span(record.until.0)));
        if let Some(at) = looked_at {
            out.push_str(&format!("    look at {}\n", Span(at.0)));
        }
        out
    }

    /// The run of [`Opened::from_file`], without notices.
    ///
    /// # Errors
    /// The first thing that is wrong, with its line and column. Nothing is opened then.
    pub fn from_file(file: &str, text: &str) -> Result<Saved, FileError> {
        Opened::from_file(file, text).map(|opened| opened.saved)
    }
}

impl Opened {
    /// Reads a run file or a scenario file of any version; `file` is its name, for errors.
    ///
    /// # Errors
    /// The first thing that is wrong, with its line and column. Nothing is opened then.
    pub fn from_file(file: &str, text: &str) -> Result<Opened, FileError> {
        let (opened, notices) = migration::read(file, text, read)?;
        Ok(Opened { notices: [notices, opened.notices].concat(), ..opened })
    }
}

/// Whether the text of a run file has an input that names a cause.
pub(super) fn names_cause(text: &str) -> bool {
    let mut run = text.lines().skip_while(|line| line.trim_end() != RUN);
    run.any(|line| matches!(Vec::from_iter(line.split_whitespace())[..], ["at", _, CAUSE, _]))
}

fn read(text: &str) -> Result<Opened, ParseError> {
    reader::check_whole(text)?;
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let lines = || text.split_inclusive('\n').enumerate();
    let Some((above, _)) = lines().find(|(_, line)| line.trim_end() == RUN) else {
        return read_scenario(text, None);
    };
    let head = &text[..lines().take(above).map(|(_, line)| line.len()).sum()];
    let mut opened = read_scenario(head, Some(revision::UNMARKED))?;
    Section::default().read(&mut opened, above + 1, lines().skip(above + 1))?;
    Ok(opened)
}

/// A scenario that is written out, or the line `scenario ID [revision N] [variant N]` for one of
/// the library. Without a number it has `default_revision`, or else the current one.
fn read_scenario(text: &str, default_revision: Option<u64>) -> Result<Opened, ParseError> {
    let line = text.trim();
    if !line.starts_with("scenario ") || line.contains('\n') {
        return Ok(Saved::opening(reader::read(text)?).into());
    }
    let mut words = Words::of(1, line);
    words.skip("scenario");
    let id = words.word("expect-incident")?;
    let mut number = default_revision.unwrap_or_else(|| revision::current(id.text));
    if words.skip("revision") {
        let word = words.clone().word("expect-revision")?;
        number = words.count("expect-revision")?;
        if !(1..=revision::current(id.text)).contains(&number) {
            return Err(word.expected("expect-revision"));
        }
    }
    let variant = if words.skip("variant") { variant::read_number(&mut words)? } else { 0 };
    words.finish()?;
    let scenario = revision::load_variant(id.text, number, variant);
    let scenario = scenario.ok_or_else(|| id.expected("expect-incident"))?;
    let notices = revision::notice(id.text, number).into_iter().collect();
    Ok(Opened { notices, ..Saved::opening(scenario).into() })
}

/// `8.5.2`, or `like 8.5.2 not_found 3`.
fn world_words(printed: &(Option<Release>, Knobs)) -> String {
    let Difference { is_release, of, knobs } = difference(printed);
    let knobs = knobs.iter().map(|(knob, value)| format!(" {} {value}", knob.field()));
    format!("{}{of}{}", if is_release { "" } else { "like " }, knobs.collect::<String>())
}

/// What has been read of the lines below `run`.
#[derive(Default)]
struct Section {
    seed: Option<u64>,
    worlds: Vec<(Option<Release>, Knobs)>,
    inputs: Vec<Input>,
    until: Option<Millis>,
    looked_at: Option<Millis>,
    hand_in: HandIn,
}

impl Section {
    fn read<'a>(
        mut self,
        Opened { saved, hand_in, .. }: &mut Opened,
        run_at: usize,
        lines: impl Iterator<Item = (usize, &'a str)>,
    ) -> Result<(), ParseError> {
        let mut last = run_at;
        for (index, line) in lines {
            last = index + 1;
            let words = Words::of(last, line);
            if words.peek().is_some_and(|word| !word.text.starts_with('#')) {
                self.line(last, line, words)?;
            }
        }
        let missing = |what| ParseError { line: last, column: 1, problem: Problem::Missing(what) };
        if self.worlds.is_empty() {
            return Err(missing("`cluster RELEASE`"));
        }
        let until = self.until.ok_or_else(|| missing("`until SPAN`"))?;
        *hand_in = self.hand_in;
        saved.record = Record {
            scenario: saved.scenario.id.clone(),
            seed: self.seed.unwrap_or(saved.scenario.seed),
            worlds: self.worlds,
            inputs: self.inputs,
            until,
        };
        saved.looked_at = self.looked_at.filter(|at| *at < until);
        check(&saved.scenario, &saved.record).map_err(|problem| ParseError {
            line: last,
            column: 1,
            problem,
        })
    }

    fn line(&mut self, number: usize, line: &str, mut words: Words<'_>) -> Result<(), ParseError> {
        let what = "expect-run-part";
        let first = words.word(what)?;
        let is_new = match first.text {
            "seed" => self.seed.replace(words.count("expect-run-seed")?).is_none(),
            "cluster" => {
                if self.worlds.len() == MOST_WORLDS {
                    return Err(first.expected("expect-worlds"));
                }
                self.worlds.push(read_world(&mut words)?);
                true
            }
            "at" => return self.action(number, line, words),
            "learner" => {
                self.hand_in.learner =
                    learner_name(&lesson::rest(line, words.word("expect-text")?));
                return Ok(());
            }
            "hints" => {
                self.hand_in.hints = words.quantity("expect-number")? as usize;
                true
            }
            "solution" => {
                words.keyword("shown", "solution shown")?;
                !std::mem::replace(&mut self.hand_in.saw_solution, true)
            }
            "until" => self.until.replace(next_moment(&mut words)?).is_none(),
            "look" => {
                words.keyword("at", "look at 75s")?;
                self.looked_at.replace(next_moment(&mut words)?).is_none()
            }
            _ => return Err(first.expected(what)),
        };
        words.finish()?;
        let twice = || Problem::Twice(format!("`{}`", first.text));
        if is_new { Ok(()) } else { Err(first.error(twice())) }
    }

    /// `at SPAN step N`, `at SPAN cause ID`, `at SPAN knobs of CLUSTER …`,
    /// `at SPAN [in CLUSTER] COMMAND`.
    fn action(
        &mut self,
        number: usize,
        line: &str,
        mut words: Words<'_>,
    ) -> Result<(), ParseError> {
        let at = next_moment(&mut words)?;
        let word = words.word("expect-input")?;
        let action = match word.text {
            "step" => {
                let what = "expect-step-number";
                let step = words.clone().word(what)?;
                let step = words.count(what)?.checked_sub(1).ok_or_else(|| step.expected(what))?;
                words.finish()?;
                RunInput::StartStep(usize::try_from(step).unwrap_or(usize::MAX - 1))
            }
            CAUSE => {
                let cause = words.word("expect-incident")?.text.to_owned();
                words.finish()?;
                RunInput::NameCause(cause)
            }
            "knobs" => {
                words.keyword("of", "knobs of a 8.5.5")?;
                let world = read_letter(&mut words)?;
                let (release, knobs) = read_world(&mut words)?;
                words.finish()?;
                RunInput::SetKnobs { world, release, knobs }
            }
            "in" => {
                let target = Target::One(read_letter(&mut words)?);
                let first = words.word("expect-command")?;
                RunInput::Issue { request: command(number, line, first)?, target }
            }
            _ => RunInput::Issue { request: command(number, line, word)?, target: Target::All },
        };
        self.inputs.push(Input { at, action });
        Ok(())
    }
}

/// The command that begins at a word. What precedes it is blanked, so that errors keep their place.
fn command(number: usize, line: &str, first: Word<'_>) -> Result<commands::Request, ParseError> {
    let before = first.column - 1;
    let rest: String = line.trim_end().chars().skip(before).collect();
    parse_line(number, &(" ".repeat(before) + &rest))
}

fn read_letter(words: &mut Words<'_>) -> Result<usize, ParseError> {
    let word = words.word(WORLD)?;
    WORLDS.iter().position(|name| *name == word.text).ok_or_else(|| word.expected(WORLD))
}

fn read_world(words: &mut Words<'_>) -> Result<(Option<Release>, Knobs), ParseError> {
    let is_release = !words.skip("like");
    let word = words.word(RELEASE)?;
    let of = Release::from_name(word.text).ok_or_else(|| word.expected(RELEASE))?;
    let mut knobs = Vec::new();
    while let Some(word) = words.next() {
        let knob = knob_named(word.text).ok_or_else(|| word.expected("expect-knob"))?;
        let what = "expect-knob-value";
        let at = words.clone().word(what)?;
        let value = usize::try_from(words.count(what)?).ok().filter(|v| *v < knob.values());
        knobs.push((knob, value.ok_or_else(|| at.expected(what))?));
    }
    Ok(world(&Difference { is_release, of, knobs }))
}

/// Reads a moment of a run, such as `90s` or `1h30m`.
///
/// # Errors
/// What would be right; a run lasts 31 days at most.
pub fn moment(text: &str) -> Result<Millis, ParseError> {
    let mut words = Words::of(1, text);
    let moment = next_moment(&mut words)?;
    words.finish()?;
    Ok(moment)
}

fn next_moment(words: &mut Words<'_>) -> Result<Millis, ParseError> {
    let what = "expect-moment";
    let word = words.clone().word(what)?;
    let ms = words.span()?;
    if ms <= MAX_RUN_MS { Ok(Millis(ms)) } else { Err(word.expected("expect-days")) }
}
