//! The parts of the course and their lessons, as `lessons.txt` orders them.

use scenario::{Text, library};

use crate::Lesson;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Part {
    pub title: Text,
    /// Its lessons, in order.
    pub lessons: Vec<Entry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its [`Lesson::key`]: for a built-in lesson, the ID of its scenario.
    pub id: String,
    pub title: Text,
    /// One sentence on its subject.
    pub opening: Text,
    /// The minutes that it takes; 0 if it does not say.
    pub minutes: u64,
}

impl Entry {
    /// `None` if the lesson's first variant cannot be read.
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

/// The built-in course.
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

fn lines() -> impl Iterator<Item = &'static str> {
    let lines = library::LESSON_ORDER.lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with('#'))
}
