//! Finds the *original* of a learner's answer: the trainer's or the library's lesson that it
//! belongs to. The answer's own copy of the scenario is not trusted: the learner can edit it.

use scenario::{Scenario, Text, revision};

use crate::{Lesson, drill};

/// The lessons that answers are checked against.
#[derive(Clone, Debug)]
pub enum AcceptedLessons {
    /// Only these lessons.
    Only(Vec<Lesson>),
    /// These lessons, and then all that are built in.
    WithLibrary(Vec<Lesson>),
}

/// The scenario in which an answer has to be replayed.
pub(super) struct OriginalScenario {
    pub(super) scenario: Scenario,
    /// Whether the learner's name selects the variant.
    pub(super) is_personal: bool,
}

impl AcceptedLessons {
    /// The first lesson with the ID, cluster, commands and goals of an answer's scenario. The ID
    /// does not suffice: people copy files, and keep several versions of one.
    ///
    /// # Errors
    /// The message that says why no lesson matches.
    pub(super) fn find_original(&self, answered: &Scenario) -> Result<OriginalScenario, Text> {
        let (lessons, has_library) = match self {
            AcceptedLessons::Only(lessons) => (lessons, false),
            AcceptedLessons::WithLibrary(lessons) => (lessons, true),
        };

        // The lessons with this ID, then their forms in build 89ff3086, then the built-in one.
        let mut candidates: Vec<Lesson> =
            lessons.iter().filter(|lesson| lesson.id() == answered.id).cloned().collect();
        let former: Vec<Lesson> =
            candidates.iter().filter_map(Lesson::with_former_releases).collect();
        candidates.extend(former);
        if has_library {
            candidates.extend(Lesson::built_in(&answered.id));
        }
        if let Some(original) =
            candidates.iter().find_map(|lesson| matching_original(lesson, answered))
        {
            return Ok(original);
        }

        let key = if !candidates.is_empty() {
            "class-changed"
        } else if has_library {
            "class-unknown-exercise"
        } else {
            "class-other-exercise"
        };
        Err(Text::from_fn(|lang| lang.text(key).to_owned()))
    }
}

/// The scenario of `lesson` in the answer's variant, if its cluster, commands and goals equal those
/// of `answered`. A built-in lesson may match in any of its revisions.
fn matching_original(lesson: &Lesson, answered: &Scenario) -> Option<OriginalScenario> {
    let scenario = if lesson.is_built_in() {
        revision::original(answered)?
    } else {
        let scenario = lesson.scenario(answered.variant).ok()?;
        if revision::essential_script(scenario.clone())
            != revision::essential_script(answered.clone())
        {
            return None;
        }
        scenario
    };
    // The variant of a drill comes from its link, and not from a name.
    let is_personal = lesson.has_variants() && !drill::is_drill(lesson.id());
    Some(OriginalScenario { scenario, is_personal })
}
