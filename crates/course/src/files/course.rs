//! A trainer's course: custom and built-in lessons in order, as one file or link. A lesson's *key*
//! identifies it in a course and in a student's progress.
//!
//! ```text
//! regionscope course 1
//! title Storage on call
//!
//! == lesson
//! scenario majority
//!
//! == lesson
//! scenario replace-a-store
//! title en Replace a store
//! …
//! ```
//!
//! Version 2 adds "Drills on this cluster": the line `== drills` with the IDs of its causes, and
//! then the cluster's scenario. A course without that is still written as version 1, so that
//! students with an earlier RegionScope can open it.

use std::fmt;

use scenario::{MAX_FILE_BYTES, OpenedRun, ParseError, Text, library, normalize_student_name};
use text::text;

use crate::{
    CoursePart, FileKind, Lesson, LessonProgress, OutlineEntry, Progress, with_line_feeds,
};

/// The start of a course file's first line, before the version.
const FILE_HEADER: &str = "regionscope course";
const VERSION: u64 = 2;
const VERSION_WITHOUT_DRILLS: u64 = 1;
/// The line before each lesson. No scenario file can have it.
const LESSON_SEPARATOR: &str = "== lesson";
/// The start of the line before a cluster for drills.
const DRILLS_SEPARATOR: &str = "== drills";

/// Lessons in the order in which a class takes them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Course {
    /// May be empty.
    pub title: String,
    /// [`Course::add`] keeps their keys distinct.
    pub lessons: Vec<Lesson>,
}

impl Course {
    /// Whether `text` begins like a course file of any version.
    pub fn is_file(text: &str) -> bool {
        text.trim_start().starts_with(FILE_HEADER)
    }

    /// Parses a course from its file or its link. `None` if the text is neither.
    pub fn from_file_or_link(text: &str) -> Option<Result<Course, Text>> {
        if Course::is_file(text) {
            return Some(Course::parse(text));
        }
        // A text can contain a course's link without being one: a scenario file may mention it in a
        // comment. `from_address` gives `None` for such a file, a run for a run's link, and an
        // error for a course's link.
        let is_link_but_no_run = matches!(OpenedRun::from_address(text), Some(Err(_)));
        if !is_link_but_no_run {
            return None;
        }
        let file = scenario::course_from_link(text)?;
        Some(file.map_err(|error| error.text()).and_then(|file| Course::parse(&file)))
    }

    /// Parses a course file: the header, then one scenario file after each `== lesson` line.
    fn parse(text: &str) -> Result<Course, Text> {
        if text.len() > MAX_FILE_BYTES {
            let limit = MAX_FILE_BYTES >> 20;
            return Err(Text::from_fn(|lang| text!(lang, "course-file-large", limit)));
        }

        let text = with_line_feeds(text);
        // Keep the line numbers, for errors.
        let lines: Vec<(&str, usize)> = text.lines().zip(1..).collect();
        let mut sections = lines.split(|(line, _)| is_separator(line));
        let mut course = Course::parse_header(sections.next().unwrap_or_default())?;

        let separators = lines.iter().filter(|(line, _)| is_separator(line));
        for ((separator, separator_line), section) in separators.zip(sections) {
            let source = section.iter().map(|(line, _)| *line).collect::<Vec<_>>().join("\n");
            match Lesson::parse(&format!("{}\n", source.trim_end())) {
                Ok(lesson) => match separator.strip_prefix(DRILLS_SEPARATOR) {
                    Some(ids) => course.add(with_causes(lesson, ids, *separator_line)?),
                    None => course.add(lesson),
                },
                Err(error) => {
                    return Err(parse_error_text(&ParseError {
                        line: separator_line + error.line,
                        ..error
                    }));
                }
            }
        }
        Ok(course)
    }

    /// Parses the numbered lines before the first lesson: the version line, and an optional title.
    fn parse_header(lines: &[(&str, usize)]) -> Result<Course, Text> {
        let lines = lines.iter().map(|(line, number)| (line.trim(), *number));
        let lines = lines.filter(|(line, _)| !line.is_empty() && !line.starts_with('#'));
        let mut course = Course::default();
        for (index, (content, line)) in lines.enumerate() {
            let version =
                content.strip_prefix(FILE_HEADER).and_then(|rest| rest.trim().parse::<u64>().ok());
            match (index, version, content.split_once(char::is_whitespace)) {
                (0, Some(1..=VERSION), _) => {}
                (0, Some(version), _) if version > VERSION => {
                    return Err(Text::from_fn(|lang| text!(lang, "course-file-newer")));
                }
                // A title is normalized like a name, to one line of visible characters.
                (1, _, Some(("title", title))) => course.title = normalize_student_name(title),
                _ => return Err(Text::from_fn(|lang| text!(lang, "course-file-head", line))),
            }
        }
        Ok(course)
    }

    /// Appends a lesson, or replaces the one with the same key, which differs at most in wording.
    pub fn add(&mut self, lesson: Lesson) {
        let key = lesson.key();
        match self
            .lessons
            .iter_mut()
            .find(|existing| existing.id() == lesson.id() && existing.key() == key)
        {
            Some(existing) => *existing = lesson,
            None => self.lessons.push(lesson),
        }
    }

    /// The lesson that has this key, or had it [in build 89ff3086](Lesson::with_former_releases).
    pub fn lesson(&self, key: &str) -> Option<&Lesson> {
        let had_key = |lesson: &&Lesson| {
            lesson.with_former_releases().is_some_and(|former| former.key() == key)
        };
        let mut lessons = self.lessons.iter();
        lessons.clone().find(|lesson| lesson.key() == key).or_else(|| lessons.find(had_key))
    }

    /// Migrates results that build 89ff3086 recorded under other lesson keys. Returns those that
    /// beat the result under the current key, as progress to merge.
    pub fn migrate_progress(&self, progress: &Progress) -> Progress {
        let mut migrated = Progress::new(&progress.student);
        for lesson in &self.lessons {
            let Some(former) = lesson.with_former_releases() else { continue };
            let LessonProgress { step, status } = progress.lesson(&former.key());
            if status > progress.lesson(&lesson.key()).status {
                migrated.record_step(&lesson.key(), step);
                migrated.finish_lesson(&lesson.key(), status);
            }
        }
        migrated
    }

    /// The course as one part of an outline.
    pub fn to_part(&self) -> CoursePart {
        let title = Text::from_fn(|lang| match self.title.trim() {
            "" => text!(lang, "course-untitled"),
            title => title.to_owned(),
        });
        CoursePart {
            title,
            lessons: self.lessons.iter().filter_map(OutlineEntry::from_lesson).collect(),
        }
    }

    /// The link to hand out, starting at `v3.`.
    ///
    /// # Errors
    /// If the course is too large for a link.
    pub fn to_link(&self) -> Result<String, Text> {
        let link = scenario::course_to_link(&self.to_string());
        link.ok_or_else(|| Text::from_fn(|lang| text!(lang, "course-too-large")))
    }
}

fn is_separator(line: &str) -> bool {
    let line = line.trim_end();
    line == LESSON_SEPARATOR
        || line
            .strip_prefix(DRILLS_SEPARATOR)
            .is_some_and(|ids| ids.is_empty() || ids.starts_with(' '))
}

/// Gives a cluster the causes whose `ids` stand in the course's line with the number `line`.
fn with_causes(cluster: Lesson, ids: &str, line: usize) -> Result<Lesson, Text> {
    let mut causes = Vec::new();
    for id in ids.split_whitespace() {
        let Some(cause) = library::DRILLS.iter().find(|known| **known == id) else {
            return Err(Text::from_fn(|lang| text!(lang, "course-file-cause", line, id)));
        };
        if !causes.contains(cause) {
            causes.push(*cause);
        }
    }
    if causes.is_empty() || cluster.drill_cluster().is_none() {
        return Err(Text::from_fn(|lang| text!(lang, "course-file-drills", line)));
    }
    Ok(cluster.with_causes(causes))
}

/// Prints the course file.
impl fmt::Display for Course {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let has_drills = self.lessons.iter().any(|lesson| !lesson.causes().is_empty());
        let version = if has_drills { VERSION } else { VERSION_WITHOUT_DRILLS };
        writeln!(f, "{FILE_HEADER} {version}")?;
        let title = normalize_student_name(&self.title);
        if !title.is_empty() {
            writeln!(f, "title {title}")?;
        }
        for lesson in &self.lessons {
            match lesson.causes() {
                [] => writeln!(f, "\n{LESSON_SEPARATOR}")?,
                causes => writeln!(f, "\n{DRILLS_SEPARATOR} {}", causes.join(" "))?,
            }
            writeln!(f, "{}", lesson.to_short_file().trim_end())?;
        }
        Ok(())
    }
}

/// The material that a trainer hands out as one link or file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Handout {
    Lesson(Lesson),
    /// Several lessons in order.
    Course(Course),
}

impl Handout {
    /// Parses a lesson or a course from its file or its link.
    ///
    /// # Errors
    /// The message for the first error.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other kind of file is refused")]
    pub fn from_file_or_link(text: &str) -> Result<Handout, Text> {
        if let Some(course) = Course::from_file_or_link(text) {
            return course.map(Handout::Course);
        }
        let lesson = match FileKind::from_text(text) {
            FileKind::Scenario => Lesson::parse(text).map_err(|error| parse_error_text(&error)),
            FileKind::Link(_) => Lesson::from_link_in(text),
            other => Err(other.explanation()),
        };
        lesson.map(Handout::Lesson)
    }

    /// The lessons, in order.
    pub fn lessons(&self) -> &[Lesson] {
        match self {
            Handout::Lesson(lesson) => std::slice::from_ref(lesson),
            Handout::Course(course) => &course.lessons,
        }
    }

    pub fn to_file(&self) -> String {
        match self {
            Handout::Lesson(lesson) => lesson.source().to_owned(),
            Handout::Course(course) => course.to_string(),
        }
    }

    /// The link to hand out, starting at its version.
    ///
    /// # Errors
    /// If the handout is too large for a link.
    pub fn to_link(&self) -> Result<String, Text> {
        match self {
            Handout::Lesson(lesson) => lesson.to_link(),
            Handout::Course(course) => course.to_link(),
        }
    }
}

/// The message for a parse error, with its line number.
pub(crate) fn parse_error_text(ParseError { line, problem, .. }: &ParseError) -> Text {
    Text::from_fn(|lang| text!(lang, "class-bad-line", line, problem = problem.text(lang)))
}
