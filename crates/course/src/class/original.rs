//! Finds the *original* of a student's answer: the trainer's or the library's lesson that it
//! belongs to. The answer's own copy of the scenario is not trusted: the student can edit it.

use scenario::deal::{self, Deal};
use scenario::{Scenario, Text, revision};

use crate::{Lesson, drill, lesson};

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
    /// Whether the student's name selects the variant.
    pub(super) is_personal: bool,
    pub(super) exercise_key: String,
}

impl AcceptedLessons {
    /// The first lesson with the ID, cluster, commands and goals of an answer's scenario. The ID
    /// does not suffice: people copy files, and keep several versions of one.
    ///
    /// # Errors
    /// The message that says why no lesson matches.
    pub(super) fn find_original(&self, answered: &Scenario) -> Result<OriginalScenario, Text> {
        if let Some(deal) = &answered.deal {
            return self.find_dealt(answered, deal);
        }
        let candidates = self.lessons_with_id(&answered.id);
        if let Some(original) =
            candidates.iter().find_map(|(lesson, key)| matching_original(lesson, key, answered))
        {
            return Ok(original);
        }

        let message = if !candidates.is_empty() {
            "class-changed"
        } else if matches!(self, AcceptedLessons::WithLibrary(_)) {
            "class-unknown-exercise"
        } else {
            "class-other-exercise"
        };
        Err(Text::from_fn(|lang| lang.text(message).to_owned()))
    }

    /// A dealt drill is its own original: opening the answer has taken its fault and its goals from
    /// the library. Its cluster has to be that of the course, if the course has one.
    fn find_dealt(&self, answered: &Scenario, deal: &Deal) -> Result<OriginalScenario, Text> {
        let (AcceptedLessons::Only(lessons) | AcceptedLessons::WithLibrary(lessons)) = self;
        // A single dealt drill can be handed out too.
        let cluster_of = |lesson: &Lesson| {
            lesson.drill_cluster().or_else(|| Some(lesson.scenario(0).ok()?.deal?.cluster))
        };
        let clusters: Vec<_> = lessons.iter().filter_map(cluster_of).collect();

        let message = if clusters.is_empty() && matches!(self, AcceptedLessons::Only(_)) {
            "class-other-exercise"
        } else if !clusters.is_empty() && !clusters.contains(&deal.cluster) {
            "class-other-cluster"
        } else if let Some(exercise_key) = drill::dealt_exercise_key(answered)
            && deal::has_fitting_victims(answered)
        {
            let scenario = answered.clone();
            return Ok(OriginalScenario { scenario, is_personal: false, exercise_key });
        } else {
            "class-other-victims"
        };
        Err(Text::from_fn(|lang| lang.text(message).to_owned()))
    }

    /// The lessons that an answer with this ID may belong to, in the order in which they are tried.
    /// Each comes with the key under which its results are listed.
    fn lessons_with_id(&self, id: &str) -> Vec<(Lesson, String)> {
        let (AcceptedLessons::Only(lessons) | AcceptedLessons::WithLibrary(lessons)) = self;
        let own_lessons = lessons.iter().filter(|lesson| lesson.id() == id);
        let mut candidates: Vec<_> =
            own_lessons.clone().map(|lesson| (lesson.clone(), lesson.key())).collect();

        // An early version simulated some releases as others, such as 6.4.0 as 6.5.0, and its
        // answers name the substitute. They count for the lesson as the trainer wrote it.
        for lesson in own_lessons {
            if let Some(with_substitutes) = lesson.with_former_releases() {
                candidates.push((with_substitutes, lesson.key()));
            }
        }

        if let AcceptedLessons::WithLibrary(_) = self
            && let Some(built_in) = Lesson::built_in(id)
        {
            let key = built_in.key();
            candidates.push((built_in, key));
        }
        candidates
    }
}

/// The scenario of `lesson` in the answer's variant, if its cluster, commands and goals equal those
/// of `answered`. A built-in lesson may match in any of its revisions.
fn matching_original(
    lesson: &Lesson,
    lesson_key: &str,
    answered: &Scenario,
) -> Option<OriginalScenario> {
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
    let is_drill = lesson::is_drill(lesson.id());
    let is_personal = lesson.has_variants() && !is_drill;
    let exercise_key = if is_drill {
        drill::exercise_key(lesson_key, scenario.variant)
    } else {
        lesson_key.to_owned()
    };
    Some(OriginalScenario { scenario, is_personal, exercise_key })
}
