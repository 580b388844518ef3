//! Revisions of the library's scenarios.
//!
//! A link names a library scenario by its ID and refers to steps by number, so it needs the cluster
//! and commands that it was made with. Earlier revisions are kept in `revisions/`.
//! `docs/compatibility.md` describes how to add one.

use text::text;

use crate::file::{Scenario, Text};
use crate::library;

/// The revision of a run that names none: that of commit c5760fc, whose links had no revision. A
/// new scenario starts at this number too.
pub const UNMARKED: u64 = 2;

macro_rules! revisions {
    ($($id:literal $number:literal,)*) => {
        &[$(($id, $number, include_str!(concat!("../revisions/", $id, ".", $number, ".scn"))),)*]
    };
}

/// ID, number and file of each revision that was replaced.
const EARLIER: &[(&str, u64, &str)] = revisions![
    "cache-masks-the-change" 1,
    "pd-10350" 1,
    "pd-5044" 1,
    "pd-9624" 1,
    "tikv-12644" 1,
    "tikv-17875" 1,
    "tikv-18197" 1,
    "tikv-18440" 1,
    "tikv-18458" 1,
    "tikv-19980" 1,
    "tikv-9590" 1,
];

fn earlier(id: &str) -> impl Iterator<Item = (u64, &'static str)> {
    EARLIER.iter().filter(move |(of, ..)| *of == id).map(|(_, number, file)| (*number, *file))
}

/// The file of a revision that is not the current one. A number without a file of its own, such as
/// 1 of `own-cluster`, equals the next.
fn earlier_file(id: &str, revision: u64) -> Option<&'static str> {
    earlier(id).filter(|(number, _)| revision <= *number).min().map(|(_, file)| file)
}

/// The number of the revision that the library lists.
pub fn current(id: &str) -> u64 {
    earlier(id).map(|(number, _)| number + 1).max().unwrap_or(UNMARKED)
}

/// A revision of a library scenario, if this version has it.
pub fn load(id: &str, revision: u64) -> Option<Scenario> {
    if !(1..=current(id)).contains(&revision) {
        return None;
    }
    let Some(file) = earlier_file(id, revision) else { return library::load(id) };
    let parse = |text: &str| Scenario::parse(id, text).expect("a test reads every revision");
    // Scenarios compare by line numbers too, so give it those that it has in a saved run.
    Some(parse(&parse(file).to_string()))
}

/// The revision that a scenario is. `None` for a scenario of the user's own.
pub fn of(scenario: &Scenario) -> Option<u64> {
    let id = &scenario.id;
    let mut numbers = [current(id)].into_iter().chain(earlier(id).map(|(number, _)| number));
    numbers.find(|number| load(id, *number).as_ref() == Some(scenario))
}

/// Whether a scenario is a revision of the library apart from its wording. A run file has the texts
/// of the version that saved it.
pub fn is_in_library(scenario: &Scenario) -> bool {
    let (id, own) = (&scenario.id, script(scenario.clone()));
    (1..=current(id)).filter_map(|number| load(id, number)).any(|known| script(known) == own)
}

/// The lines of a scenario that decide how a saved run replays and whether it is solved.
pub fn script(mut scenario: Scenario) -> String {
    const PROSE: [&str; 8] = ["title", "opening", "text", "look", "say", "broken", "whole", "hint"];
    scenario.causes.clear();
    scenario.expectations.clear();
    scenario.steps.iter_mut().flat_map(|step| &mut step.lines).for_each(|line| line.checks.clear());
    let is_prose = |line: &&str| line.split(' ').next().is_some_and(|word| PROSE.contains(&word));
    scenario.to_string().lines().filter(|line| !is_prose(line)).collect::<Vec<_>>().join("\n")
}

/// The notice for a run that uses an earlier revision.
pub(crate) fn notice(id: &str, revision: u64) -> Option<Text> {
    earlier_file(id, revision)?;
    Some(Text::of(|lang| text!(lang, "link-earlier-revision", id, revision, current = current(id))))
}
