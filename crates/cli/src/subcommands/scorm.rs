//! `regionscope scorm`: packs a course as a SCORM 1.2 package, for a learning platform.

use std::io::Write as _;
use std::path::PathBuf;

use anyhow::{Result, anyhow, ensure};
use clap::{Args, value_parser};
use course::files::platform_record::MAX_EXERCISES;
use course::{Course, DEFAULT_PASS_MARK, ScoredExercise, stable_hash};
use site::ScormCourse;
use view::Lang;

use crate::{ExitReason, bundle, lesson_source, output, terminal};

/// The options of `scorm`.
#[derive(Args)]
pub(crate) struct Options {
    /// Your own course or lesson, as a file, link or ID [default: the built-in course]
    course: Option<String>,
    /// The zip file to write. It must not exist yet
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
    /// The pass mark. A student passes by solving this percentage of the exercises without viewing
    /// the solutions. If the learning platform sets a mastery score, that score is used instead
    #[arg(long, value_name = "PERCENT", default_value_t = DEFAULT_PASS_MARK)]
    #[arg(value_parser = value_parser!(u8).range(1..=100))]
    pass: u8,
    #[command(flatten)]
    source: bundle::BundleSource,
}

pub(crate) fn scorm(options: &Options) -> Result<ExitReason> {
    output::ensure_absent(&options.out)?;
    let course = match &options.course {
        Some(name) => own_course(&lesson_source::open_course(name)?, options.pass)?,
        None => ScormCourse {
            id: 0,
            title: Lang::En.text("course-page-title").to_owned(),
            file: String::new(),
            pass_mark: options.pass,
        },
    };

    let package = site::scorm_package(&course, &options.source.read()?)?;
    output::create(&options.out, |file| file.write_all(&package))?;
    writeln!(terminal::stdout(), "{}", options.out.display())?;
    Ok(ExitReason::AsExpected)
}

/// Checks that a platform can score a trainer's course, and describes it for the package.
fn own_course(course: &Course, pass_mark: u8) -> Result<ScormCourse> {
    course::ensure_goals(&course.lessons).map_err(|error| anyhow!(error.en))?;
    let exercises = ScoredExercise::from_lessons(&course.lessons);
    ensure!(!exercises.is_empty(), "the course has no exercise, so nobody could pass it");
    ensure!(
        exercises.len() <= MAX_EXERCISES,
        "the course has {} exercises, and SCORM 1.2 has room for the results of {MAX_EXERCISES}",
        exercises.len()
    );

    // The ID depends only on the title, so that students keep their runs when a lesson is added.
    let title = course.to_part().title.en;
    Ok(ScormCourse { id: stable_hash(&title), title, file: course.to_string(), pass_mark })
}
