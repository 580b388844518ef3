//! A trainer's own course: own and built-in lessons in order, as one file or link.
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

use std::fmt;

use scenario::{MAX_FILE_BYTES, Opened, ParseError, Text, learner_name};
use text::text;

use crate::{Entry, Lesson, LessonProgress, Part, Progress};

const MARK: &str = "regionscope course";
const VERSION: u64 = 1;
/// The line before each lesson. No scenario file can have it.
const LESSON: &str = "== lesson";

/// Lessons in the order in which a class takes them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Course {
    /// Its name; may be empty.
    pub title: String,
    /// Its lessons. [`Course::add`] keeps their keys distinct.
    pub lessons: Vec<Lesson>,
}

impl Course {
    /// Whether a text begins as the file of a course does, of any version.
    pub fn is_file(text: &str) -> bool {
        text.trim_start_matches('\u{feff}').trim_start().starts_with(MARK)
    }

    /// Reads the file or the link of a course. `None` if the text is neither.
    pub fn read(text: &str) -> Option<Result<Course, Text>> {
        if Course::is_file(text) {
            return Some(Course::parse(text));
        }
        // The link of a course does not open as a run. A scenario file may only mention one.
        if !matches!(Opened::from_address(text), Some(Err(_))) {
            return None;
        }
        let file = scenario::course_in_link(text)?;
        Some(file.map_err(|error| error.text()).and_then(|file| Course::parse(&file)))
    }

    fn parse(text: &str) -> Result<Course, Text> {
        if MAX_FILE_BYTES < text.len() {
            let limit = MAX_FILE_BYTES >> 20;
            return Err(Text::of(|lang| text!(lang, "course-file-large", limit)));
        }
        let lines = Vec::from_iter(text.trim_start_matches('\u{feff}').lines().zip(1..));
        let mut sections = lines.split(|(line, _)| line.trim_end() == LESSON);
        let mut course = Course::from_head(sections.next().unwrap_or_default())?;
        let starts = lines.iter().filter(|(line, _)| line.trim_end() == LESSON);
        for ((_, start), section) in starts.zip(sections) {
            let source = Vec::from_iter(section.iter().map(|(line, _)| *line)).join("\n");
            let lesson = Lesson::parse(&format!("{}\n", source.trim_end()));
            let in_file = |error: ParseError| ParseError { line: start + error.line, ..error };
            course.add(lesson.map_err(|error| at_line(&in_file(error)))?);
        }
        Ok(course)
    }

    /// Reads the mark and the title.
    fn from_head(lines: &[(&str, usize)]) -> Result<Course, Text> {
        let lines = lines.iter().map(|(line, number)| (line.trim(), *number));
        let lines = lines.filter(|(line, _)| !line.is_empty() && !line.starts_with('#'));
        let mut course = Course::default();
        for (index, (written, line)) in lines.enumerate() {
            let version = written.strip_prefix(MARK).and_then(|it| it.trim().parse::<u64>().ok());
            match (index, version, written.strip_prefix("title ")) {
                (0, Some(VERSION), _) => {}
                (0, Some(later), _) if VERSION < later => {
                    return Err(Text::of(|lang| text!(lang, "course-file-newer")));
                }
                (1, _, Some(title)) => course.title = learner_name(title),
                _ => return Err(Text::of(|lang| text!(lang, "course-file-head", line))),
            }
        }
        Ok(course)
    }

    /// Appends a lesson. Another wording of one that the course has takes that one's place.
    pub fn add(&mut self, lesson: Lesson) {
        let key = lesson.key();
        match self.lessons.iter_mut().find(|it| it.id() == lesson.id() && it.key() == key) {
            Some(known) => *known = lesson,
            None => self.lessons.push(lesson),
        }
    }

    /// The lesson that has this key, or had it in [its former reading](Lesson::former).
    pub fn lesson(&self, key: &str) -> Option<&Lesson> {
        let had_key = |lesson: &&Lesson| lesson.former().is_some_and(|former| former.key() == key);
        let mut lessons = self.lessons.iter();
        lessons.clone().find(|lesson| lesson.key() == key).or_else(|| lessons.find(had_key))
    }

    /// The results that a progress has under the former keys of lessons, under their present keys.
    pub fn carry_over(&self, progress: &Progress) -> Progress {
        let mut carried = Progress::of(&progress.learner);
        for lesson in &self.lessons {
            let Some(former) = lesson.former() else { continue };
            let LessonProgress { step, status } = progress.lesson(&former.key());
            if progress.lesson(&lesson.key()).status < status {
                carried.reach(&lesson.key(), step);
                carried.finish(&lesson.key(), status);
            }
        }
        carried
    }

    pub fn part(&self) -> Part {
        let title = Text::of(|lang| match self.title.trim() {
            "" => text!(lang, "course-untitled"),
            title => title.to_owned(),
        });
        Part { title, lessons: self.lessons.iter().filter_map(Entry::of).collect() }
    }

    /// The link to hand out, from `v3.` on.
    ///
    /// # Errors
    /// If the course is too large for a link.
    pub fn link(&self) -> Result<String, Text> {
        let link = scenario::link_of_course(&self.to_string());
        link.ok_or_else(|| Text::of(|lang| text!(lang, "course-too-large")))
    }
}

impl fmt::Display for Course {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{MARK} {VERSION}")?;
        let title = learner_name(&self.title);
        if !title.is_empty() {
            writeln!(f, "title {title}")?;
        }
        for lesson in &self.lessons {
            let file = lesson.short_file();
            writeln!(f, "\n{LESSON}\n{}", file.trim_start_matches('\u{feff}').trim_end())?;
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
    /// Reads the file or the link of a lesson or a course.
    ///
    /// # Errors
    /// The first thing that is wrong.
    pub fn read(text: &str) -> Result<Handout, Text> {
        if let Some(course) = Course::read(text) {
            return course.map(Handout::Course);
        }
        if Opened::from_address(text).is_some() {
            return Lesson::from_link(text).map(Handout::Lesson);
        }
        Lesson::parse(text).map(Handout::Lesson).map_err(|error| at_line(&error))
    }

    /// Its lessons, in order.
    pub fn lessons(&self) -> &[Lesson] {
        match self {
            Handout::Lesson(lesson) => std::slice::from_ref(lesson),
            Handout::Course(course) => &course.lessons,
        }
    }

    pub fn file(&self) -> String {
        match self {
            Handout::Lesson(lesson) => lesson.source().to_owned(),
            Handout::Course(course) => course.to_string(),
        }
    }

    /// Its link, from the version mark on.
    ///
    /// # Errors
    /// If it is too large for a link.
    pub fn link(&self) -> Result<String, Text> {
        match self {
            Handout::Lesson(lesson) => lesson.link(),
            Handout::Course(course) => course.link(),
        }
    }
}

/// A mistake in a file, after the number of its line.
pub(crate) fn at_line(ParseError { line, problem, .. }: &ParseError) -> Text {
    Text::of(|lang| text!(lang, "class-bad-line", line, problem = problem.text(lang)))
}
