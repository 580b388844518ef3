//! How a story ends in every release, and which side each release is on. The sides are the two
//! releases that the story compares, usually one with a bug and one with its fix.
//!
//! Version numbers cannot decide this: fixes are backported and reverted, and a release can be
//! older than the bug. So the story is played in every release. That is too slow to repeat for the
//! whole library in each build, so the results are cached in `crates/explore/sides.txt`.

#![warn(clippy::wildcard_enum_match_arm, reason = "the results are saved")]

use std::collections::BTreeMap;
use std::thread;

use explore::{Comparison, Fix, OneCore, ReleaseAnswer, Rerun};
use scenario::{SavedRun, Scenario, library};
use serde_json::json;
use sim::release::ReleaseMatch;
use sim::{Release, Version};
use text::{Lang, text};

/// The message of a test that finds an incident missing from `sides.txt`, or recorded wrongly.
pub const OUTDATED: &str = "sides.txt is outdated: run `cargo xtask sides`";

/// The fix of an incident of the library. `None` for any other scenario, also for a changed copy.
pub fn recorded_fix(scenario: &Scenario) -> Option<Fix> {
    if !library::contains(scenario) {
        return None;
    }
    Comparison::for_incident(&scenario.id)?.fix(scenario)
}

/// The version with which the fix of an incident of the library came, on the way from the story's
/// first release to its second. `None` if no release has the fix yet, and for any other scenario.
pub(crate) fn first_version_with_fix(scenario: &Scenario) -> Option<&'static str> {
    let Fix { faulty, fixed, .. } = recorded_fix(scenario)?;
    let comparison = Comparison::for_incident(&scenario.id)?;
    let question = comparison.question(scenario);
    let going_back = Release::ALL.into_iter().rev().skip_while(|release| *release > fixed);
    let first = going_back.take_while(|release| !question.answer(*release).is_affected()).last()?;

    // The fix of 5.0.0-rc came with 5.0.0, which is simulated as 5.2.4.
    if let Some(version) = faulty.name().strip_suffix("-rc")
        && Release::closest(version).is_some_and(|(simulated, _)| simulated == first)
    {
        return Some(version);
    }
    Version::parse_plain(first.name()).map(|_| first.name())
}

/// The name of a release without its program, such as "8.5.2" or "before 6.1.0".
pub(crate) fn short_release_label(release: Release, lang: Lang) -> String {
    figure::release_label(release, lang).replace("TiKV ", "")
}

/// Simulates the whole library, and returns the content of `sides.txt`.
pub fn generate_table() -> String {
    let entry = |scenario: Scenario| {
        let id = scenario.id.clone();
        format!(
            "\n# {id}\n{}",
            Comparison::from_rerun(&Rerun::from_saved(SavedRun::at_start(scenario)), &OneCore)
        )
    };
    // One thread per incident.
    let entries: String = thread::scope(|scope| {
        let incidents = library::incident_ids().filter_map(library::load);
        let threads: Vec<_> =
            incidents.map(|scenario| scope.spawn(move || entry(scenario))).collect();
        threads.into_iter().map(|thread| thread.join().expect("it does not panic")).collect()
    });
    format!("# Generated: cargo xtask sides\n{entries}")
}

/// Simulates the first act of the tour, for [`Comparison::for_first_act`].
pub fn first_act() -> Comparison {
    let act = library::tour_ids().next().and_then(library::load).expect("the tour has an act");
    Comparison::from_rerun(&Rerun::from_story(&act), &OneCore)
}

/// A story's outcome in every release, from `sides.txt` if the story is the library's. Empty for a
/// story that has only one release.
pub(crate) fn comparison_for(scenario: &Scenario) -> Comparison {
    if let Some(recorded) = Comparison::for_incident(&scenario.id)
        && library::contains(scenario)
    {
        return recorded;
    }
    if scenario.releases.pair().is_none() {
        return Comparison::default();
    }
    Comparison::from_rerun(&Rerun::from_story(scenario), &OneCore)
}

/// Whether `other` behaves like the story's second release, in every fact of the outcome in which
/// the story's two releases differ. False if they do not differ, or if an outcome is unknown.
pub fn is_like_second(
    comparison: &Comparison,
    [first, second]: [Release; 2],
    other: Release,
) -> bool {
    if other == second {
        return true;
    }
    let facts = |release| comparison.group(release).and_then(|group| group.outcome.facts());
    let (Some(first_facts), Some(second_facts), Some(other_facts)) =
        (facts(first), facts(second), facts(other))
    else {
        return false;
    };
    if first_facts == second_facts {
        return false;
    }
    let mut differing =
        first_facts.difference(second_facts).chain(second_facts.difference(first_facts));
    differing.all(|fact| other_facts.contains(fact) == second_facts.contains(fact))
}

/// The JSON for `data-sides`: for each release name, the index (0 or 1) of the side that the page
/// shows first, or `null` for neither. A series such as `8.5` stands for its newest patch release.
pub(crate) fn sides_json(scenario: &Scenario, comparison: &Comparison) -> String {
    let mut indexes = BTreeMap::new();
    for (release, index) in release_sides(scenario, comparison) {
        indexes.extend(release_names(release).into_iter().map(|name| (name, index)));
    }
    json!(indexes).to_string()
}

/// The JSON for `data-line-notes`: a note for each series, such as `8.5`, that has patch releases
/// on both sides. The side of its newest patch alone would reassure readers who are affected.
pub(crate) fn line_notes_json(scenario: &Scenario, comparison: &Comparison, lang: Lang) -> String {
    let mut patches_by_line: BTreeMap<String, Vec<(Release, usize)>> = BTreeMap::new();
    for (release, side) in release_sides(scenario, comparison) {
        if let (Some(version), Some(side)) = (Version::parse_plain(release.name()), side) {
            patches_by_line.entry(version.line_name()).or_default().push((release, side));
        }
    }

    let has_fix = comparison.fix(scenario).is_some();
    let mut notes = BTreeMap::new();
    for (line, patches) in &patches_by_line {
        let stretches = patches.chunk_by(|(_, side), (_, next_side)| side == next_side);
        let Some(&[(patch, side), ..]) = stretches.skip(1).last() else { continue };
        let note = if has_fix && side == 1 {
            text!(lang, "figure-line-fixed", line, patch)
        } else {
            let release = figure::release_label_in(scenario, scenario.releases[side], lang);
            text!(lang, "figure-line-changes", line, patch, release)
        };
        notes.insert(line, note);
    }
    json!(notes).to_string()
}

/// Each release, oldest first, with the index of the side that it behaves like.
fn release_sides(scenario: &Scenario, comparison: &Comparison) -> Vec<(Release, Option<usize>)> {
    let question = comparison.question(scenario);
    let pair = scenario.releases.pair();
    let side = |release| {
        // A release whose fix was reverted ends this run well, but is like neither side. Of one
        // that lacks a command of the run, nothing is known.
        if matches!(question.answer(release), ReleaseAnswer::Reverted | ReleaseAnswer::NotPlayable)
        {
            return None;
        }
        Some(usize::from(pair.is_some_and(|pair| is_like_second(comparison, pair, release))))
    };
    Release::ALL.into_iter().map(|release| (release, side(release))).collect()
}

/// The names that select a release: its own, those of the following patch releases that behave the
/// same, and that of its series, such as `8.5`.
fn release_names(release: Release) -> Vec<String> {
    let name = release.name();
    if let Some(first) = Version::parse_plain(name) {
        let is_alike =
            |name: &String| Release::closest(name) == Some((release, ReleaseMatch::Same));
        let patches = (first.patch..).map(|patch| Version { patch, ..first }.to_string());
        return patches.take_while(is_alike).chain([first.line_name()]).collect();
    }
    // A name such as that of a pre-release belongs to no series.
    vec![name.to_owned()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_series_with_both_outcomes_names_the_patch_with_the_fix() {
        for (id, line, patch) in [
            ("tikv-18440", "8.5", Some("8.5.5")),
            ("tikv-18197", "7.5", Some("7.5.7")),
            ("tikv-18197", "8.1", None),
            ("tikv-19980", "8.5", Some("8.5.8")),
            ("tikv-17875", "8.5", None),
        ] {
            let story = library::load(id).expect("it is in the library");
            let json = line_notes_json(&story, &comparison_for(&story), Lang::En);
            let notes: BTreeMap<String, String> = serde_json::from_str(&json).expect("it is JSON");
            let expected = patch.map(|patch| {
                format!("For your release series, {line}, this bug is fixed in {patch} and later.")
            });
            assert_eq!(notes.get(line), expected.as_ref(), "{id}");
        }
    }

    #[test]
    fn the_first_version_with_a_fix_is_that_of_the_chart_of_releases() {
        let load = |id| library::load(id).expect("it is in the library");
        for (id, expected) in [
            // These stories compare with 8.5.8, master and 5.4.3.
            ("tikv-18872", Some("8.5.5")),
            ("pd-10350", Some("26.3.0")),
            ("tikv-9590", Some("5.0.0")),
            ("pd-10924", Some("26.9.0")),
            // The fix of 8.5.7 was reverted.
            ("tikv-17875", None),
        ] {
            assert_eq!(first_version_with_fix(&load(id)), expected, "{id}");
        }
        for story in library::incident_ids().map(load) {
            if let Some(release) = comparison_for(&story).first_fixed(&story) {
                assert_eq!(first_version_with_fix(&story), Some(release.name()), "{}", story.id);
            }
        }
    }

    #[test]
    fn a_release_that_cannot_be_simulated_is_like_neither_side() {
        for (id, names) in
            [("tikv-18197", &["6.1.7", "6.1", "5.4.3"][..]), ("tikv-18440", &["5.4"])]
        {
            let story = library::load(id).expect("it is in the library");
            let sides = sides_json(&story, &comparison_for(&story));
            for name in names {
                assert!(sides.contains(&format!("\"{name}\":null")), "{id}, {name}: {sides}");
            }
        }
    }

    #[test]
    fn a_release_whose_fix_was_taken_back_is_like_neither_side() {
        let story = library::load("tikv-17875").expect("it is in the library");
        let sides = sides_json(&story, &comparison_for(&story));
        assert!(sides.contains(r#""8.5.7":null"#) && sides.contains(r#""8.5.8":0"#), "{sides}");
    }
}
