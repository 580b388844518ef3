//! A student's progress in lessons and drills. Browser storage and files hold the same text:
//!
//! ```text
//! regionscope progress 2
//! student Li Ming
//! lesson majority solved 3
//! drill 17 solved
//! ticket 4 assisted
//! ```
//!
//! Version 1 had neither tickets nor the results `shown` and `assisted`, and parses the same way.

use std::fmt;

use scenario::{Text, normalize_student_name};
use sim::sorted::SortedMap;
use text::text;

use crate::drill::{DrillKey, cause_key};
use crate::{CoursePart, FileKind, OutlineEntry, with_line_feeds};

/// The start of the first line, before the version.
pub(crate) const FILE_HEADER: &str = "regionscope progress";
const VERSION: u64 = 2;

/// The lessons and drills that a student has done. Lessons that this version lacks are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The student's name; may be empty.
    pub student: String,
    /// By lesson key. A cause on a user's cluster is listed like a lesson: see `next_deal`.
    lessons: SortedMap<String, LessonProgress>,
    drills: SortedMap<DrillKey, ProgressStatus>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonProgress {
    /// The index of the step to continue with.
    pub step: usize,
    /// The best result so far.
    pub status: ProgressStatus,
}

/// The result of a lesson or drill, from the worst to the best.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProgressStatus {
    #[default]
    New,
    /// Opened, but the exercise is not solved.
    Begun,
    /// Not solved, and its solution was shown. For a drill: an attempt was failed, given up, or
    /// restarted after a change.
    Shown,
    /// Finished by playing the solution.
    Played,
    /// Solved by the student, after its solution was shown or played. For a drill: on a second
    /// attempt.
    Assisted,
    /// Solved by the student alone.
    Solved,
}

impl ProgressStatus {
    const ALL: [ProgressStatus; 6] = [
        ProgressStatus::New,
        ProgressStatus::Begun,
        ProgressStatus::Shown,
        ProgressStatus::Played,
        ProgressStatus::Assisted,
        ProgressStatus::Solved,
    ];

    /// Whether the student has solved the exercise, with or without help.
    pub fn is_solved(self) -> bool {
        self >= ProgressStatus::Assisted
    }

    /// Whether the student saw the solution before solving the exercise, or without solving it.
    pub fn saw_solution(self) -> bool {
        matches!(self, ProgressStatus::Shown | ProgressStatus::Played | ProgressStatus::Assisted)
    }

    fn parse(word: &str) -> Option<ProgressStatus> {
        ProgressStatus::ALL.into_iter().find(|status| status.keyword() == word)
    }

    /// The word for this status in the stored text.
    fn keyword(self) -> &'static str {
        match self {
            ProgressStatus::New => "new",
            ProgressStatus::Begun => "begun",
            ProgressStatus::Shown => "shown",
            ProgressStatus::Played => "played",
            ProgressStatus::Assisted => "assisted",
            ProgressStatus::Solved => "solved",
        }
    }
}

impl Progress {
    /// Parses the text that [`Progress`] prints.
    ///
    /// # Errors
    /// If it is another kind of text, of a later version, or damaged.
    pub fn parse(text: &str) -> Result<Progress, Text> {
        match Progress::parse_lenient(text)? {
            (progress, None) => Ok(progress),
            (_, Some(damage)) => Err(damage),
        }
    }

    /// Like [`Progress::parse`], for a file that the user has chosen.
    ///
    /// # Errors
    /// For another of RegionScope's files, the message says what opens it.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other kind of file is refused")]
    pub fn from_file(text: &str) -> Result<Progress, Text> {
        match FileKind::from_text(text) {
            FileKind::Progress | FileKind::Unknown => Progress::parse(text),
            other => Err(other.explanation()),
        }
    }

    /// Parses possibly damaged progress. Returns the progress in the undamaged lines, and the
    /// message for the first damaged line, if there is one.
    ///
    /// # Errors
    /// If the text is of a later version.
    pub fn parse_lenient(text: &str) -> Result<(Progress, Option<Text>), Text> {
        let text = with_line_feeds(text);
        let lines = text.lines().map(str::trim).zip(1..);
        let mut lines = lines.filter(|(line, _)| !line.is_empty());

        let version = lines.next().and_then(|(line, _)| line.strip_prefix(FILE_HEADER));
        let mut damage = match version.and_then(|version| version.trim().parse::<u64>().ok()) {
            Some(1..=VERSION) => None,
            Some(0) | None => Some(Text::from_fn(|lang| text!(lang, "progress-foreign"))),
            Some(_) => return Err(Text::from_fn(|lang| text!(lang, "progress-newer"))),
        };

        let mut progress = Progress::default();
        for (content, line) in lines {
            if progress.parse_line(content).is_none() && damage.is_none() {
                damage = Some(Text::from_fn(|lang| text!(lang, "progress-damaged", line)));
            }
        }
        Ok((progress, damage))
    }

    /// A student who has done nothing yet.
    pub fn new(student: &str) -> Progress {
        Progress { student: normalize_student_name(student), ..Progress::default() }
    }

    /// Whether no lesson is begun and no drill is finished.
    pub fn is_empty(&self) -> bool {
        self.lessons.is_empty() && self.drills.is_empty()
    }

    /// Applies one stored line. `None` if the line is damaged.
    fn parse_line(&mut self, line: &str) -> Option<()> {
        match line.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["learner", name @ ..] => self.student = normalize_student_name(&name.join(" ")),
            ["lesson", id, status, step] => {
                let status = ProgressStatus::parse(status)?;
                let step = step.parse::<u32>().ok()? as usize;
                self.lessons.insert((*id).to_owned(), LessonProgress { step, status });
            }
            // A drill's line begins with `drill N` or `ticket N`.
            [form, seed, "failed"] => {
                self.finish_drill(DrillKey::parse(form, seed)?, ProgressStatus::Shown)
            }
            [form, seed, result @ ("assisted" | "solved")] => {
                self.finish_drill(DrillKey::parse(form, seed)?, ProgressStatus::parse(result)?);
            }
            _ => return None,
        }
        Some(())
    }

    pub fn lesson(&self, id: &str) -> LessonProgress {
        self.lessons.get(id).copied().unwrap_or_default()
    }

    /// Records the step that the student has reached. Starting over keeps the best result.
    pub fn record_step(&mut self, id: &str, step: usize) {
        self.raise_status(id, ProgressStatus::Begun).step = step;
    }

    /// Records the result of a lesson's exercise, unless an earlier result is better.
    pub fn finish_lesson(&mut self, id: &str, status: ProgressStatus) {
        self.raise_status(id, status);
    }

    /// Raises the lesson's status to at least `status`, and returns its entry.
    fn raise_status(&mut self, id: &str, status: ProgressStatus) -> &mut LessonProgress {
        let lesson = self.lessons.entry(id.to_owned()).or_default();
        lesson.status = lesson.status.max(status);
        lesson
    }

    /// Records the result of a drill, unless an earlier result is better.
    pub fn finish_drill(&mut self, key: DrillKey, status: ProgressStatus) {
        self.drills.insert(key, status.max(self.drill(key)));
    }

    /// The best result of a drill.
    pub fn drill(&self, key: DrillKey) -> ProgressStatus {
        self.drills.get(&key).copied().unwrap_or_default()
    }

    /// Each finished drill with its best result.
    pub fn drills(&self) -> impl Iterator<Item = (DrillKey, ProgressStatus)> {
        self.drills.iter().map(|(key, status)| (*key, *status))
    }

    /// Merges the progress from a file or another browser tab, and keeps the better of two results.
    pub fn merge(&mut self, other: Progress) {
        for (key, status) in other.drills() {
            self.finish_drill(key, status);
        }
        for (id, LessonProgress { step, status }) in other.lessons {
            let lesson = self.raise_status(&id, status);
            lesson.step = lesson.step.max(step);
        }
        if self.student.is_empty() {
            self.student = other.student;
        }
    }

    /// The first unfinished lesson in a course's outline.
    pub fn next_lesson<'a>(&self, parts: &'a [CoursePart]) -> Option<&'a OutlineEntry> {
        let mut lessons = parts.iter().flat_map(|part| &part.lessons);
        lessons.find(|entry| self.entry_status(entry) < ProgressStatus::Played)
    }

    /// The status of a lesson in a course's outline. Drills on a cluster are finished once each of
    /// their causes is passed.
    pub fn entry_status(&self, entry: &OutlineEntry) -> ProgressStatus {
        match self.cause_statuses(entry).min() {
            None => self.lesson(&entry.id).status,
            Some(worst) if worst.is_solved() => worst,
            Some(_) if self.cause_statuses(entry).any(|status| status != ProgressStatus::New) => {
                ProgressStatus::Begun
            }
            Some(_) => ProgressStatus::New,
        }
    }

    /// The status of each cause of an entry's drills.
    pub fn cause_statuses(&self, entry: &OutlineEntry) -> impl Iterator<Item = ProgressStatus> {
        entry.causes.iter().map(|cause| self.lesson(&cause_key(&entry.id, cause)).status)
    }
}

/// Prints the stored text.
impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{FILE_HEADER} {VERSION}")?;
        let student = normalize_student_name(&self.student);
        if !student.is_empty() {
            writeln!(f, "learner {student}")?;
        }
        for (id, LessonProgress { step, status }) in &self.lessons {
            writeln!(f, "lesson {id} {} {step}", status.keyword())?;
        }
        for (key, status) in self.drills() {
            let result = if status.is_solved() { status.keyword() } else { "failed" };
            writeln!(f, "{key} {result}")?;
        }
        Ok(())
    }
}
