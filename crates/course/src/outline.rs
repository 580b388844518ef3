//! The parts of the course and their lessons, as `lessons.txt` orders them.

use scenario::{Text, library};

/// A group of lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Part {
    /// Its heading.
    pub title: Text,
    /// Its lessons, in order.
    pub lessons: Vec<Entry>,
}

/// A lesson in the overview.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The ID of its scenario.
    pub id: &'static str,
    /// Its name.
    pub title: Text,
    /// One sentence on its subject.
    pub opening: Text,
    /// The minutes that it takes; 0 if it does not say.
    pub minutes: u64,
}

/// The course.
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
                None => part.lessons.extend(entry(line)),
            }
        }
    }
    parts
}

/// The lesson after this one.
pub fn next_lesson(id: &str) -> Option<&'static str> {
    ids().skip_while(|other| *other != id).nth(1)
}

/// The IDs of all lessons, in order.
pub(crate) fn ids() -> impl Iterator<Item = &'static str> {
    lines().filter(|line| !line.starts_with("part "))
}

fn lines() -> impl Iterator<Item = &'static str> {
    let lines = library::LESSON_ORDER.lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with('#'))
}

fn entry(id: &'static str) -> Option<Entry> {
    let lesson = library::load(id)?;
    let minutes = lesson.minutes.unwrap_or(0);
    Some(Entry { id, title: lesson.title, opening: lesson.opening, minutes })
}
