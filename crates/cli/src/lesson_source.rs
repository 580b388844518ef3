//! Opens the lesson or course that a command names, for `check`, `scorm` and `verify`.

use std::path::Path;

use anyhow::{Context, Result, anyhow, bail};
use course::{Course, FileKind, Lesson};
use scenario::SavedRun;
use view::Lang;

use crate::source;

/// Opens a lesson with its variants: a file, a link, or the ID of one that is built in.
pub(crate) fn open(name: &str) -> Result<Lesson> {
    // A file name such as `v2.scn` can look like a link, so `.scn` always means a file.
    let text = match name {
        "-" => source::read_standard_input()?,
        _ if Path::new(name).is_file() => source::read_file_text(name)?,
        _ if SavedRun::is_link(name) && !name.ends_with(".scn") => name.to_owned(),
        _ => {
            // Resolve the name as for any scenario, so that an incident's number works too.
            let id = source::open_without_notices(name)?.saved.scenario.id;
            return Lesson::built_in(&id).with_context(|| format!("there is no lesson {name}"));
        }
    };
    parse(name, &text)
}

/// Opens a course from a file, a link or `-`. A single lesson, which may also be given by its ID,
/// becomes a course with its title.
pub(crate) fn open_course(name: &str) -> Result<Course> {
    let is_file = Path::new(name).is_file();
    let is_stdin = name == "-";
    let text = if is_stdin {
        source::read_standard_input()?
    } else if is_file {
        source::read_file_text(name)?
    } else {
        name.to_owned()
    };
    let lesson = match Course::from_file_or_link(&text) {
        Some(Ok(course)) => return Ok(course),
        Some(Err(error)) => bail!("the course cannot be opened: {}", error.en),
        None if is_stdin || is_file => parse(name, &text)?,
        None => open(name)?,
    };
    let title = lesson.scenario(0)?.title.get(Lang::En).to_owned();
    Ok(Course { title, lessons: vec![lesson] })
}

/// Parses a lesson from the text of its file or link. `name` appears in error messages.
pub(crate) fn parse(name: &str, text: &str) -> Result<Lesson> {
    // Open the text as a run first, only because that has the better error messages.
    source::parse_file(name, text)?;
    if let FileKind::Link(_) = FileKind::from_text(text) {
        let link = Lesson::from_link_in(text);
        return link.map_err(|error| anyhow!("the link cannot be opened: {}", error.en));
    }
    Ok(Lesson::parse(text)?)
}
