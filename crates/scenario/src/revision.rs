//! Revisions of the library's scenarios.
//!
//! A link names a library scenario by its ID and refers to steps by number, so it needs the cluster
//! and commands that it was made with. Earlier revisions are kept in `revisions/`.
//! `CONTRIBUTING.md` describes how to add one.

use text::text;

use crate::bilingual::Text;
use crate::file::variant::with_variant;
use crate::file::{ExerciseRules, Scenario, StepRole};
use crate::library;
use crate::release_note::with_simulated_release;

/// The revision of a run that names none: that of commit c5760fc, whose links had no revision. A
/// new scenario starts at this number too.
pub const DEFAULT_REVISION: u64 = 2;

/// The names of the files of `revisions/`: `ID.NUMBER`.
const EARLIER_FILES: &[&str] = include!(concat!(env!("OUT_DIR"), "/revisions.rs"));

/// The numbers of a scenario's earlier revisions, each with the name of its file.
fn earlier_revisions(id: &str) -> impl Iterator<Item = (u64, &'static str)> {
    EARLIER_FILES.iter().filter_map(move |name| {
        Some((name.strip_prefix(id)?.strip_prefix('.')?.parse().ok()?, *name))
    })
}

/// The name of the file that holds an earlier revision; `None` for the current one. A revision
/// without a file of its own, such as 1 of `own-cluster`, equals the next one.
fn earlier_file(id: &str, revision: u64) -> Option<&'static str> {
    earlier_revisions(id).filter(|(number, _)| *number >= revision).min().map(|(_, file)| file)
}

/// The number of the scenario's current revision: one more than its latest earlier one.
pub fn current(id: &str) -> u64 {
    earlier_revisions(id).map(|(number, _)| number + 1).max().unwrap_or(DEFAULT_REVISION)
}

/// A revision of a library scenario, if this version has it.
pub fn load(id: &str, revision: u64) -> Option<Scenario> {
    load_variant(id, revision, 0)
}

/// Like [`load`], for one of the scenario's variants.
pub fn load_variant(id: &str, revision: u64, variant: u32) -> Option<Scenario> {
    if !(1..=current(id)).contains(&revision) {
        return None;
    }
    // The current revision is the library's own file.
    let Some(file) = earlier_file(id, revision) else { return library::load_variant(id, variant) };
    let scenario = Scenario::parse(id, &with_variant(library::file_text(file)?, variant)).ok()?;
    // Scenario equality includes line numbers. Print and parse it again, so that it equals the
    // copy in a saved run.
    Scenario::parse(id, &scenario.to_string()).ok()
}

/// The text of a revision's file, if this version has it.
pub(crate) fn source_text(id: &str, revision: u64) -> Option<&'static str> {
    if !(1..=current(id)).contains(&revision) {
        return None;
    }
    earlier_file(id, revision).map_or_else(|| library::source_text(id), library::file_text)
}

/// The number of the library revision that equals `scenario`. `None` for a user's own scenario.
pub fn number_of(scenario: &Scenario) -> Option<u64> {
    let Scenario { id, variant, .. } = scenario;
    let mut numbers =
        [current(id)].into_iter().chain(earlier_revisions(id).map(|(number, _)| number));
    numbers.find(|number| load_variant(id, *number, *variant).as_ref() == Some(scenario))
}

/// The latest library revision that has the same [`essential_script`] as `scenario`. Full equality
/// would be too strict, because a run file has the prose of the version that saved it.
pub fn original(scenario: &Scenario) -> Option<Scenario> {
    let id = &scenario.id;
    let wanted_script = essential_script(scenario.clone());
    let mut newest_first =
        (1..=current(id)).rev().filter_map(|number| load_variant(id, number, scenario.variant));
    newest_first.find(|candidate| essential_script(candidate.clone()) == wanted_script)
}

/// Whether `scenario` is the library's current revision, apart from its wording.
pub(crate) fn is_current(scenario: &Scenario) -> bool {
    library::contains(scenario)
        || library::load_variant(&scenario.id, scenario.variant)
            .is_some_and(|current| essential_script(current) == essential_script(scenario.clone()))
}

/// The lines of a scenario that a student's answer depends on: the cluster, the commands and the
/// goals. Mistakes and most rules are left out: an answer is judged by the library's, so that
/// closing a loophole needs no new revision.
pub fn essential_script(scenario: Scenario) -> String {
    let mut scenario = scenario.without_prose();
    scenario.steps.retain(|step| step.role != StepRole::Mistake);
    // What is not simulated cannot affect an answer. Saved progress holds a hash of this script.
    for step in &mut scenario.steps {
        step.manual_commands.clear();
        for line in &mut step.lines {
            line.request = with_simulated_release(&line.request);
        }
    }
    if let Some(exercise) = &mut scenario.exercise {
        // The `keep` rules stay: they fail answers that used to pass, so adding one needs a new
        // revision.
        exercise.rules = ExerciseRules {
            keeps_given_up_stopped: exercise.rules.keeps_given_up_stopped,
            kept_replicas: exercise.rules.kept_replicas.clone(),
            ..ExerciseRules::default()
        };
    }
    scenario.to_string().lines().collect::<Vec<_>>().join("\n")
}

/// The notice for a run that uses an earlier revision; `None` for the current one.
pub(crate) fn notice(id: &str, revision: u64) -> Option<Text> {
    // Only an earlier revision has such a file.
    earlier_file(id, revision)?;
    Some(Text::from_fn(|lang| {
        text!(lang, "link-earlier-revision", id, revision, current = current(id))
    }))
}
