//! `regionscope check`: plays lessons and drills, and reports the *flaws* that make them fail.
//!
//! A lesson is a scenario with an exercise. It may have numbered *variants*, which differ in
//! details. A *drill* is a built-in lesson whose variant is selected by the number in a link.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, anyhow, bail};
use clap::Args;
use course::drill::{Dealer, DrillKey, SURVEY_NUMBER};
use course::{Course, Lesson};
use scenario::deal;
use scenario::{Run, library};
use view::Lang;

use crate::terminal::{self, BAD, GOOD};
use crate::transcript::Transcript;
use crate::{ExitReason, lesson_source, soundness, source};

/// The lessons to check.
#[derive(Args)]
pub(crate) struct Options {
    /// The lessons to check, as files, links or IDs. For a course's file or link, all of its
    /// lessons are checked [default: all built-in lessons and drills]
    lessons: Vec<String>,
    /// Check the first N variants of each lesson, numbered from 0
    #[arg(long, value_name = "N", default_value_t = 3)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=10_000))]
    variants: u32,
    /// Check only this variant of each lesson
    #[arg(long, value_name = "NUMBER", conflicts_with = "variants")]
    variant: Option<u32>,
    /// Instead of lessons, check the drills that the links `?ticket=1` to `?ticket=N` open
    #[arg(long, value_name = "N", conflicts_with_all = ["lessons", "variants", "variant"])]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=100_000))]
    tickets: Option<u32>,
    /// Instead of lessons, set up each drill on this cluster and check it, or say why it is
    /// skipped. The cluster is a topology, or a scenario with host names. --variant chooses which
    /// nodes fail
    #[arg(long, value_name = "FILE", conflicts_with_all = ["lessons", "variants", "tickets"])]
    drills_on: Option<String>,
}

/// Plays each lesson and prints its flaws.
pub(crate) fn check(options: &Options) -> Result<ExitReason> {
    let mut out = terminal::stdout();
    let mut all_work = true;
    let selected = match &options.drills_on {
        Some(name) => deal_drills(name, options.variant.unwrap_or(0), &mut out)?,
        None => options.open_selected()?,
    };
    for (name, lesson, mut variants) in selected {
        // A lesson without variants is the same for every number, so it is played once.
        if !lesson.has_variants() {
            variants.truncate(1);
        }
        let flaws = find_flaws(&lesson, &variants);

        let variant_count = match variants.len() {
            1 => String::new(),
            variant_count => format!(", {variant_count} variants"),
        };
        if flaws.is_empty() {
            writeln!(out, "{GOOD}ok{GOOD:#}      {name}{variant_count}")?;
        } else {
            writeln!(out, "{BAD}FAILED{BAD:#}  {name}{variant_count}")?;
        }
        for (variant, flaw) in &flaws {
            let variant =
                if lesson.has_variants() { format!("variant {variant}, ") } else { "".into() };
            writeln!(out, "        {variant}{flaw}")?;
        }
        out.flush()?;
        all_work &= flaws.is_empty();
    }
    Ok(ExitReason::from_expectation(all_work))
}

/// The drill of each cause that a course lists for its cluster, as [`Options::open_selected`]
/// returns lessons.
fn place_causes(lesson: &Lesson) -> Result<Vec<(String, Lesson, Vec<u32>)>> {
    let cluster = lesson.drill_cluster().expect("only a cluster has causes");
    let mut placed = Vec::new();
    for id in lesson.causes() {
        let scenario = deal::deal(&cluster, id, SURVEY_NUMBER).map_err(|misfit| {
            anyhow!("{id} does not fit the course's cluster: {}", misfit.text(Lang::En))
        })?;
        let drill = Lesson::from_dealt(&scenario).expect("it was just dealt");
        placed.push(((*id).to_owned(), drill, vec![SURVEY_NUMBER]));
    }
    Ok(placed)
}

/// Deals every drill on the cluster in a file or link. Prints the skipped ones with their reasons,
/// and returns the others as [`Options::open_selected`] does.
fn deal_drills(
    name: &str,
    number: u32,
    out: &mut impl Write,
) -> Result<Vec<(String, Lesson, Vec<u32>)>> {
    let cluster = source::open(name)?.saved.drill_cluster().with_context(|| {
        format!("{name} is neither a topology nor a scenario with the line `names hosts`")
    })?;
    let mut dealt = Vec::new();
    for id in library::DRILLS {
        let mut dealer = Dealer::new(cluster.clone(), number, &[id]);
        if let Some(lesson) = dealer.finish().as_ref().and_then(Lesson::from_dealt) {
            dealt.push(((*id).to_owned(), lesson, vec![number]));
        }
        for skipped in dealer.skipped() {
            writeln!(out, "skipped {id}: {}", skipped.reason.en)?;
            out.flush()?;
        }
    }
    if dealt.is_empty() {
        bail!("no drill fits the cluster of {name}");
    }
    Ok(dealt)
}

/// The flaws of a lesson, each with the number of its variant. Lines that fail when the lesson is
/// played are reported only for the first variant that has any.
fn find_flaws(lesson: &Lesson, variants: &[u32]) -> Vec<(u32, String)> {
    let mut flaws = Vec::new();
    // `check_lesson` does not produce the text that pd-ctl or SQL would print, so it cannot judge
    // checks on that text. `failed_lines` plays the lesson again with the text, and covers those.
    for finding in course::check_lesson(lesson, variants) {
        flaws.push((finding.variant, format!("line {}: {}", finding.line, finding.message.en)));
    }
    for variant in variants {
        let failures = failed_lines(lesson, *variant);
        if !failures.is_empty() {
            flaws.extend(failures);
            break;
        }
    }
    flaws
}

impl Options {
    /// Opens the lessons to check, and returns each with its name and its variants. A course is
    /// expanded into its lessons.
    fn open_selected(&self) -> Result<Vec<(String, Lesson, Vec<u32>)>> {
        let mut lessons = Vec::new();
        for (name, variants) in self.names_and_variants() {
            let Some(course) = read_course(&name)? else {
                let lesson = lesson_source::open(&name)?;
                lessons.push((name, lesson, variants));
                continue;
            };
            if course.lessons.is_empty() {
                bail!("the course has no lessons");
            }
            for lesson in course.lessons {
                if lesson.causes().is_empty() {
                    lessons.push((lesson.id().to_owned(), lesson, variants.clone()));
                } else {
                    lessons.extend(place_causes(&lesson)?);
                }
            }
        }
        Ok(lessons)
    }

    /// The file, link or ID of each lesson or course that the options select, with the variants to
    /// check. The default is all built-in lessons and drills.
    fn names_and_variants(&self) -> Vec<(String, Vec<u32>)> {
        let variants = match self.variant {
            Some(variant) => vec![variant],
            None => (0..self.variants).collect(),
        };
        let mut selected: Vec<_> =
            self.lessons.iter().map(|name| (name.clone(), variants.clone())).collect();

        if let Some(last_ticket) = self.tickets {
            // Each link's number selects a drill's scenario, and a seed that is its variant.
            let mut seeds_by_kind: BTreeMap<String, Vec<u32>> = BTreeMap::new();
            for key in (1..=last_ticket).map(DrillKey::Ticket) {
                seeds_by_kind.entry(key.scenario_id().to_owned()).or_default().push(key.seed());
            }
            selected.extend(seeds_by_kind);
        } else if selected.is_empty() {
            let lessons = course::built_in_parts().into_iter().flat_map(|part| part.lessons);
            let drill_ids = library::DRILLS.iter().map(|id| (*id).to_owned());
            let ids = lessons.map(|lesson| lesson.id).chain(drill_ids);
            selected.extend(ids.map(|id| (id, variants.clone())));
        }
        selected
    }
}

/// The course that a file or a link holds; `None` if it holds anything else.
fn read_course(name: &str) -> Result<Option<Course>> {
    let text =
        if Path::new(name).is_file() { source::read_file_text(name)? } else { name.to_owned() };
    Course::from_file_or_link(&text)
        .transpose()
        .map_err(|error| anyhow!("the course cannot be opened: {}", error.en))
}

/// Plays a variant up to its exercise, and then its first solution. Returns the failures that
/// `run --strict` would report, each with the number of the variant.
fn failed_lines(lesson: &Lesson, variant: u32) -> Vec<(u32, String)> {
    // `course::check_lesson` reports a variant that cannot be parsed.
    let Ok(scenario) = lesson.scenario(variant) else { return Vec::new() };
    let release = scenario.releases[0];
    let solution = scenario.solution_step();
    let Ok(mut run) = Run::from_releases(scenario, &[release], None) else { return Vec::new() };

    let transcript = Transcript::attach(&mut run);
    run.play_to_exercise();
    if let Some(step) = solution {
        run.start_step(step);
    }
    run.finish_script();
    let strict = true;
    let failures = soundness::failed_lines(&transcript.take(), strict);
    failures.into_iter().map(|line| (variant, line)).collect()
}
