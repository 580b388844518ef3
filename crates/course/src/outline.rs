//! A course's outline: its parts and their lessons. `lessons.txt` defines the built-in course.

use scenario::{Text, library};
use text::text;

use crate::Lesson;

/// A titled group of lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CoursePart {
    pub title: Text,
    /// The lessons, in order.
    pub lessons: Vec<OutlineEntry>,
}

/// A lesson as the outline lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutlineEntry {
    /// The [`Lesson::key`]: for a built-in lesson, the ID of its scenario.
    pub id: String,
    pub title: Text,
    /// One sentence that introduces the lesson.
    pub opening: Text,
    /// The estimated time; 0 if the lesson gives none.
    pub minutes: u64,
    /// The [`Lesson::causes`].
    pub causes: Vec<&'static str>,
}

impl OutlineEntry {
    /// The outline entry of a lesson. `None` if its variant 0 does not parse.
    pub(crate) fn from_lesson(lesson: &Lesson) -> Option<OutlineEntry> {
        let scenario = lesson.scenario(0).ok()?;
        let causes = lesson.causes().to_vec();
        if !causes.is_empty() {
            let title = match &scenario.cluster_name {
                Some(cluster) => Text::from_fn(|lang| text!(lang, "ready-drills-on", cluster)),
                None => scenario.title,
            };
            let opening = Text::from_fn(|lang| text!(lang, "ready-opening"));
            return Some(OutlineEntry { id: lesson.key(), title, opening, minutes: 0, causes });
        }

        let title = if scenario.title == Text::default() {
            Text::from_fn(|_| scenario.id.clone())
        } else {
            scenario.title
        };
        let minutes = scenario.minutes.unwrap_or(0);
        Some(OutlineEntry { id: lesson.key(), title, opening: scenario.opening, minutes, causes })
    }
}

/// Parses the outline of the built-in course. A `part en TITLE` line begins a part, `part zh TITLE`
/// translates its title, and any other line is the ID of one of its lessons.
pub fn built_in_parts() -> Vec<CoursePart> {
    let mut parts: Vec<CoursePart> = Vec::new();
    for line in outline_lines() {
        if let Some(title) = line.strip_prefix("part en ") {
            parts.push(CoursePart {
                title: Text { en: title.into(), zh: String::new() },
                lessons: vec![],
            });
        } else if let Some(part) = parts.last_mut() {
            match line.strip_prefix("part zh ") {
                Some(title) => title.clone_into(&mut part.title.zh),
                None => part
                    .lessons
                    .extend(Lesson::built_in(line).as_ref().and_then(OutlineEntry::from_lesson)),
            }
        }
    }
    parts
}

/// The lines of `lessons.txt` that are neither empty nor comments.
fn outline_lines() -> impl Iterator<Item = &'static str> {
    let lines = library::LESSON_ORDER.lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with('#'))
}
