//! A learner's progress, in the one text that both browser storage and files hold.
//!
//! ```text
//! regionscope progress 2
//! learner Li Ming
//! lesson majority solved 3
//! drill 17 solved
//! ticket 4 assisted
//! ```
//!
//! Version 1 had neither tickets nor the results `shown` and `assisted`, and reads the same way.

use std::fmt;

use scenario::{Text, learner_name};
use sim::sorted::SortedMap;
use text::text;

use crate::drill::Number;
use crate::{Entry, Part};

const MARK: &str = "regionscope progress";
const VERSION: u64 = 2;

/// The lessons and drills that a learner has done. Lessons that this version lacks are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The learner's name; may be empty.
    pub learner: String,
    lessons: SortedMap<String, LessonProgress>,
    drills: SortedMap<Number, Status>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonProgress {
    /// The step to continue with, from 0.
    pub step: usize,
    /// The best result so far.
    pub status: Status,
}

/// The result of a lesson or drill, from the worst to the best.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    #[default]
    New,
    /// Opened, and its task is not solved.
    Begun,
    /// Not solved, and its solution was shown. For a drill: an attempt was failed, given up, or
    /// restarted after a change.
    Shown,
    /// Finished by playing the solution.
    Played,
    /// Solved by the learner, after its solution was shown or played. For a drill: on a second
    /// attempt.
    Assisted,
    /// Solved by the learner alone.
    Solved,
}

impl Status {
    const ALL: [Status; 6] = [
        Status::New,
        Status::Begun,
        Status::Shown,
        Status::Played,
        Status::Assisted,
        Status::Solved,
    ];

    /// Whether the learner saw the solution before solving the task, if that has happened at all.
    pub fn is_helped(self) -> bool {
        matches!(self, Status::Shown | Status::Played | Status::Assisted)
    }

    fn named(word: &str) -> Option<Status> {
        Status::ALL.into_iter().find(|known| known.word() == word)
    }

    fn word(self) -> &'static str {
        match self {
            Status::New => "new",
            Status::Begun => "begun",
            Status::Shown => "shown",
            Status::Played => "played",
            Status::Assisted => "assisted",
            Status::Solved => "solved",
        }
    }
}

impl Progress {
    /// Reads the text that [`Progress`] prints.
    ///
    /// # Errors
    /// If it is another kind of text, of a later version, or damaged.
    pub fn parse(text: &str) -> Result<Progress, Text> {
        match Progress::salvage(text)? {
            (progress, None) => Ok(progress),
            (_, Some(damage)) => Err(damage),
        }
    }

    /// Reads the lines that are whole, and says what is wrong with the first that is not.
    ///
    /// # Errors
    /// If the text is of a later version.
    pub fn salvage(text: &str) -> Result<(Progress, Option<Text>), Text> {
        let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim).zip(1..);
        let mut lines = lines.filter(|(line, _)| !line.is_empty());
        let version = lines.next().and_then(|(line, _)| line.strip_prefix(MARK));
        let mut damage = match version.and_then(|version| version.trim().parse::<u64>().ok()) {
            Some(1..=VERSION) => None,
            Some(0) | None => Some(Text::of(|lang| text!(lang, "progress-foreign"))),
            Some(_) => return Err(Text::of(|lang| text!(lang, "progress-newer"))),
        };
        let mut progress = Progress::default();
        for (text, line) in lines {
            if progress.read(text).is_none() && damage.is_none() {
                damage = Some(Text::of(|lang| text!(lang, "progress-damaged", line)));
            }
        }
        Ok((progress, damage))
    }

    /// A learner who has done nothing yet.
    pub fn of(learner: &str) -> Progress {
        Progress { learner: learner_name(learner), ..Progress::default() }
    }

    /// Whether no lesson is begun and no drill is finished.
    pub fn is_empty(&self) -> bool {
        self.lessons.is_empty() && self.drills.is_empty()
    }

    fn read(&mut self, line: &str) -> Option<()> {
        match Vec::from_iter(line.split_whitespace()).as_slice() {
            ["learner", name @ ..] => self.learner = learner_name(&name.join(" ")),
            ["lesson", id, status, step] => {
                let status = Status::named(status)?;
                let step = step.parse::<u32>().ok()? as usize;
                self.lessons.insert((*id).to_owned(), LessonProgress { step, status });
            }
            [form, seed, "failed"] => self.finish_drill(Number::parse(form, seed)?, Status::Shown),
            [form, seed, result @ ("assisted" | "solved")] => {
                self.finish_drill(Number::parse(form, seed)?, Status::named(result)?);
            }
            _ => return None,
        }
        Some(())
    }

    pub fn lesson(&self, id: &str) -> LessonProgress {
        self.lessons.get(id).copied().unwrap_or_default()
    }

    /// Notes the step at which the learner is. Starting over keeps the best result.
    pub fn reach(&mut self, id: &str, step: usize) {
        self.raise(id, Status::Begun).step = step;
    }

    /// Notes a result of a lesson's task. The best one stays.
    pub fn finish(&mut self, id: &str, status: Status) {
        self.raise(id, status);
    }

    fn raise(&mut self, id: &str, status: Status) -> &mut LessonProgress {
        let lesson = self.lessons.entry(id.to_owned()).or_default();
        lesson.status = lesson.status.max(status);
        lesson
    }

    /// Notes the result of a drill. The better one of several attempts stays.
    pub fn finish_drill(&mut self, number: Number, status: Status) {
        self.drills.insert(number, status.max(self.drill(number)));
    }

    /// The best result of a drill.
    pub fn drill(&self, number: Number) -> Status {
        self.drills.get(&number).copied().unwrap_or_default()
    }

    /// Each finished drill with its best result.
    pub fn drills(&self) -> impl Iterator<Item = (Number, Status)> {
        self.drills.iter().map(|(number, status)| (*number, *status))
    }

    /// Adds the progress from a file or another tab. No result is lost.
    pub fn merge(&mut self, other: Progress) {
        other.drills().for_each(|(number, status)| self.finish_drill(number, status));
        for (id, LessonProgress { step, status }) in other.lessons {
            let own = self.raise(&id, status);
            own.step = own.step.max(step);
        }
        if self.learner.is_empty() {
            self.learner = other.learner;
        }
    }

    /// The first lesson of a course that is not finished.
    pub fn next<'a>(&self, parts: &'a [Part]) -> Option<&'a Entry> {
        let mut lessons = parts.iter().flat_map(|part| &part.lessons);
        lessons.find(|entry| self.lesson(&entry.id).status < Status::Played)
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{MARK} {VERSION}")?;
        let learner = learner_name(&self.learner);
        if !learner.is_empty() {
            writeln!(f, "learner {learner}")?;
        }
        for (id, LessonProgress { step, status }) in &self.lessons {
            writeln!(f, "lesson {id} {} {step}", status.word())?;
        }
        for (number, status) in self.drills() {
            let result = if status < Status::Assisted { "failed" } else { status.word() };
            writeln!(f, "{number} {result}")?;
        }
        Ok(())
    }
}
