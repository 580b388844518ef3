//! Revisions of the library's scenarios.
//!
//! A link names a library scenario by its ID and refers to steps by number, so it needs the cluster
//! and commands that it was made with. Earlier revisions are kept in `revisions/`.
//! `CONTRIBUTING.md` describes how to add one.

use text::text;

use crate::file::variant::with_variant;
use crate::file::{Role, Rules, Scenario, Text};
use crate::library;

/// The revision of a run that names none: that of commit c5760fc, whose links had no revision. A
/// new scenario starts at this number too.
pub const UNMARKED: u64 = 2;

/// The names of the files of `revisions/`: `ID.NUMBER`.
const EARLIER: &[&str] = include!(concat!(env!("OUT_DIR"), "/revisions.rs"));

/// The numbers of a scenario's earlier revisions, each with the name of its file.
fn earlier(id: &str) -> impl Iterator<Item = (u64, &'static str)> {
    EARLIER.iter().filter_map(move |name| {
        Some((name.strip_prefix(id)?.strip_prefix('.')?.parse().ok()?, *name))
    })
}

/// The name of the file of a revision that is not the current one. A number without a file of its
/// own, such as 1 of `own-cluster`, equals the next.
fn earlier_file(id: &str, revision: u64) -> Option<&'static str> {
    earlier(id).filter(|(number, _)| revision <= *number).min().map(|(_, file)| file)
}

/// The number of the revision that the library lists.
pub fn current(id: &str) -> u64 {
    earlier(id).map(|(number, _)| number + 1).max().unwrap_or(UNMARKED)
}

/// A revision of a library scenario, if this version has it.
pub fn load(id: &str, revision: u64) -> Option<Scenario> {
    load_variant(id, revision, 0)
}

pub fn load_variant(id: &str, revision: u64, variant: u32) -> Option<Scenario> {
    if !(1..=current(id)).contains(&revision) {
        return None;
    }
    let Some(file) = earlier_file(id, revision) else { return library::load_variant(id, variant) };
    let scenario = Scenario::parse(id, &with_variant(library::file(file)?, variant)).ok()?;
    // Scenarios compare by line numbers too, so give it those that it has in a saved run.
    Scenario::parse(id, &scenario.to_string()).ok()
}

/// The revision that a scenario is. `None` for a scenario of the user's own.
pub fn of(scenario: &Scenario) -> Option<u64> {
    let Scenario { id, variant, .. } = scenario;
    let mut numbers = [current(id)].into_iter().chain(earlier(id).map(|(number, _)| number));
    numbers.find(|number| load_variant(id, *number, *variant).as_ref() == Some(scenario))
}

/// The latest revision of the library that has the [`script`] of this scenario. A run file has the
/// texts of the version that saved it.
pub fn original(scenario: &Scenario) -> Option<Scenario> {
    let (id, own) = (&scenario.id, script(scenario.clone()));
    let known = (1..=current(id)).rev();
    let mut known = known.filter_map(|number| load_variant(id, number, scenario.variant));
    known.find(|known| script(known.clone()) == own)
}

/// The lines of a scenario that an answer depends on: the cluster, the commands and the goals.
/// Rules and mistakes are left out. An answer is judged by those of the original, so that closing a
/// loophole needs no revision.
pub fn script(scenario: Scenario) -> String {
    let mut scenario = scenario.without_prose();
    scenario.steps.retain(|step| step.role != Role::Mistake);
    scenario.exercise.iter_mut().for_each(|exercise| exercise.rules = Rules::default());
    scenario.to_string().lines().collect::<Vec<_>>().join("\n")
}

/// The notice for a run that uses an earlier revision.
pub(crate) fn notice(id: &str, revision: u64) -> Option<Text> {
    earlier_file(id, revision)?;
    Some(Text::of(|lang| text!(lang, "link-earlier-revision", id, revision, current = current(id))))
}
