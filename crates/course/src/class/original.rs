//! Finds the lesson that an answer belongs to.

use scenario::{Scenario, Text, revision};

use crate::{Lesson, drill};

/// The lessons that answers are checked against.
#[derive(Clone, Debug)]
pub enum Lessons {
    /// These, and no others.
    Only(Vec<Lesson>),
    /// These, and then all that are built in.
    WithLibrary(Vec<Lesson>),
}

/// The scenario in which an answer has to be replayed.
pub(super) struct Original {
    pub(super) scenario: Scenario,
    /// Whether the learner's name selects its variant.
    pub(super) is_personal: bool,
}

impl Lessons {
    /// The first lesson with the ID, cluster, commands and goals of an answer's scenario. The ID
    /// does not suffice: people copy files, and keep several versions of one.
    ///
    /// # Errors
    /// Why no lesson fits.
    pub(super) fn original(&self, answered: &Scenario) -> Result<Original, Text> {
        let (given, has_library) = match self {
            Lessons::Only(given) => (given, false),
            Lessons::WithLibrary(given) => (given, true),
        };
        let mut named = Vec::from_iter(given.iter().filter(|it| it.id() == answered.id).cloned());
        named.extend(Vec::from_iter(named.iter().filter_map(Lesson::former)));
        if has_library {
            named.extend(Lesson::built_in(&answered.id));
        }
        if let Some(original) = named.iter().find_map(|lesson| fitting(lesson, answered)) {
            return Ok(original);
        }
        let key = if !named.is_empty() {
            "class-changed"
        } else if has_library {
            "class-unknown-exercise"
        } else {
            "class-other-exercise"
        };
        Err(Text::of(|lang| lang.text(key).to_owned()))
    }
}

fn fitting(lesson: &Lesson, answered: &Scenario) -> Option<Original> {
    let scenario = if lesson.is_built_in() {
        revision::original(answered)?
    } else {
        let script = revision::script(answered.clone());
        lesson
            .scenario(answered.variant)
            .ok()
            .filter(|it| revision::script(it.clone()) == script)?
    };
    let is_personal = lesson.varies() && !drill::is_drill(lesson.id());
    Some(Original { scenario, is_personal })
}
