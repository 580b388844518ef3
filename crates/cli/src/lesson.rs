//! `regionscope check`: whether lessons and drills work.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::path::Path;

use anyhow::{Context, Result, anyhow, bail};
use clap::Args;
use course::drill::Number;
use course::{Course, Lesson};
use scenario::{Run, Saved, library};

use crate::terminal::{self, BAD, GOOD};
use crate::transcript::Transcript;
use crate::{Ending, run, source};

/// The lessons to check.
#[derive(Args)]
pub(crate) struct Options {
    /// Files or links of lessons and courses, or IDs of lessons [default: all lessons and drills
    /// of the course]
    lessons: Vec<String>,
    /// How many variants to check, from variant 0 on
    #[arg(long, value_name = "N", default_value_t = 3)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=10_000))]
    variants: u32,
    /// Check only this variant
    #[arg(long, value_name = "NUMBER", conflicts_with = "variants")]
    variant: Option<u32>,
    /// Check the drills of the links `?drill=1` to `?drill=N` instead
    #[arg(long, value_name = "N", conflicts_with_all = ["lessons", "variants", "variant"])]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=100_000))]
    drills: Option<u32>,
    /// Check the drills of the links `?ticket=1` to `?ticket=N` instead
    #[arg(long, value_name = "N", conflicts_with_all = ["lessons", "variants", "variant"])]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=100_000))]
    tickets: Option<u32>,
}

/// Plays each lesson and prints its flaws.
pub(crate) fn check(options: &Options) -> Result<Ending> {
    let (mut out, mut all_work) = (terminal::stdout(), true);
    for (name, lesson, mut variants) in options.selected()? {
        variants.truncate(if lesson.varies() { usize::MAX } else { 1 });
        let findings = course::check(&lesson, &variants).into_iter();
        let mut flaws = Vec::from_iter(findings.map(|finding| {
            (finding.variant, format!("line {}: {}", finding.line, finding.message.en))
        }));
        let failed = variants.iter().map(|variant| failed_lines(&lesson, *variant));
        flaws.extend(failed.into_iter().find(|failed| !failed.is_empty()).unwrap_or_default());
        let count = match variants.len() {
            1 => String::new(),
            count => format!(", {count} variants"),
        };
        match flaws.is_empty() {
            true => writeln!(out, "{GOOD}ok{GOOD:#}      {name}{count}")?,
            false => writeln!(out, "{BAD}FAILED{BAD:#}  {name}{count}")?,
        }
        for (variant, flaw) in &flaws {
            let variant = if lesson.varies() { format!("variant {variant}, ") } else { "".into() };
            writeln!(out, "        {variant}{flaw}")?;
        }
        out.flush()?;
        all_work &= flaws.is_empty();
    }
    Ok(Ending::of(all_work))
}

impl Options {
    /// The name, text and variants of each lesson.
    fn selected(&self) -> Result<Vec<(String, Lesson, Vec<u32>)>> {
        let variants = self.variant.map_or_else(|| (0..self.variants).collect(), |one| vec![one]);
        let mut selected =
            Vec::from_iter(self.lessons.iter().map(|lesson| (lesson.clone(), variants.clone())));
        if self.drills.is_some() || self.tickets.is_some() {
            let drills = (1..=self.drills.unwrap_or(0)).map(Number::Drill);
            let tickets = (1..=self.tickets.unwrap_or(0)).map(Number::Ticket);
            let mut seeds: BTreeMap<String, Vec<u32>> = BTreeMap::new();
            for number in drills.chain(tickets) {
                seeds.entry(number.kind().to_owned()).or_default().push(number.seed());
            }
            selected.extend(seeds);
        } else if selected.is_empty() {
            let lessons = course::parts().into_iter().flat_map(|part| part.lessons);
            let drills = library::DRILLS.iter().map(|id| (*id).to_owned());
            selected.extend(
                lessons.map(|lesson| lesson.id).chain(drills).map(|id| (id, variants.clone())),
            );
        }
        let mut opened = Vec::new();
        for (name, variants) in selected {
            match course(&name)? {
                Some(course) if course.lessons.is_empty() => bail!("the course has no lessons"),
                Some(course) => opened.extend(
                    course
                        .lessons
                        .into_iter()
                        .map(|lesson| (lesson.id().to_owned(), lesson, variants.clone())),
                ),
                None => opened.push((name.clone(), open(&name)?, variants)),
            }
        }
        Ok(opened)
    }
}

/// The course that a file or a link holds; `None` if it holds anything else.
fn course(name: &str) -> Result<Option<Course>> {
    let text = if Path::new(name).is_file() { source::file_text(name)? } else { name.to_owned() };
    Course::read(&text)
        .transpose()
        .map_err(|error| anyhow!("the course cannot be opened: {}", error.en))
}

/// The failures that `run --strict` would report for the steps and the first solution. They need
/// the tools' answers, which the page's check does not have.
fn failed_lines(lesson: &Lesson, variant: u32) -> Vec<(u32, String)> {
    let Ok(scenario) = lesson.scenario(variant) else { return Vec::new() };
    let (release, solution) = (scenario.releases[0], scenario.solution());
    let Ok(mut run) = Run::of_releases(scenario, &[release], None) else { return Vec::new() };
    let transcript = Transcript::of(&mut run);
    run.play_to_exercise();
    solution.into_iter().for_each(|step| run.start_step(step));
    run.finish_script();
    run::failed_lines(&transcript.take(), true).into_iter().map(|line| (variant, line)).collect()
}

/// Opens a lesson with its variants: a file, a link, or the ID of one that is built in.
pub(crate) fn open(name: &str) -> Result<Lesson> {
    let text = match name {
        "-" => source::standard_input()?,
        _ if Path::new(name).is_file() => source::file_text(name)?,
        _ if Saved::is_link(name) && !name.ends_with(".scn") => name.to_owned(),
        _ => {
            let id = source::find(name)?.saved.scenario.id;
            return Lesson::built_in(&id).with_context(|| format!("there is no lesson {name}"));
        }
    };
    read(name, &text)
}

/// Reads the text of a lesson's file or link; `name` is for errors.
pub(crate) fn read(name: &str, text: &str) -> Result<Lesson> {
    if scenario::Opened::from_address(text).is_some() {
        let link = Lesson::from_link(text);
        return link.map_err(|error| anyhow!("the link cannot be opened: {}", error.en));
    }
    source::read(name, text)?;
    Ok(Lesson::parse(text)?)
}
