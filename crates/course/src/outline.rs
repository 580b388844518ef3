//! A course's outline: its parts and their lessons. `lessons.txt` defines the built-in course.

use scenario::{Text, library};

use crate::Lesson;

/// A titled group of lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Part {
    pub title: Text,
    /// The lessons, in order.
    pub lessons: Vec<Entry>,
}

/// A lesson as the outline lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The [`Lesson::key`]: for a built-in lesson, the ID of its scenario.
    pub id: String,
    pub title: Text,
    /// One sentence that introduces the lesson.
    pub opening: Text,
    /// The estimated time; 0 if the lesson gives none.
    pub minutes: u64,
}

impl Entry {
    /// The outline entry of a lesson. `None` if its variant 0 does not parse.
    pub(crate) fn of(lesson: &Lesson) -> Option<Entry> {
        let scenario = lesson.scenario(0).ok()?;
        let title = if scenario.title == Text::default() {
            Text::of(|_| scenario.id.clone())
        } else {
            scenario.title
        };
        let minutes = scenario.minutes.unwrap_or(0);
        Some(Entry { id: lesson.key(), title, opening: scenario.opening, minutes })
    }
}

/// Parses the outline of the built-in course. A `part en TITLE` line begins a part, `part zh TITLE`
/// translates its title, and any other line is the ID of one of its lessons.
pub fn parts() -> Vec<Part> {
    let mut parts: Vec<Part> = Vec::new();
    for line in lines() {
        if let Some(title) = line.strip_prefix("part en ") {
            parts.push(Part {
                title: Text { en: title.into(), zh: String::new() },
                lessons: vec![],
            });
        } else if let Some(part) = parts.last_mut() {
            match line.strip_prefix("part zh ") {
                Some(title) => title.clone_into(&mut part.title.zh),
                None => part.lessons.extend(Lesson::built_in(line).as_ref().and_then(Entry::of)),
            }
        }
    }
    parts
}

/// The lines of `lessons.txt` that are neither empty nor comments.
fn lines() -> impl Iterator<Item = &'static str> {
    let lines = library::LESSON_ORDER.lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with('#'))
}
