//! How a story ends in every release, and which of its two releases another one behaves like.
//!
//! Version numbers cannot tell: fixes are backported and reverted, and a release can be older than
//! the bug. So the story is played in every release. For the library that takes too long for each
//! build, and the results are kept in `sides.txt`.

#![warn(clippy::wildcard_enum_match_arm, reason = "the results are saved")]

use std::collections::BTreeMap;
use std::thread;

use explore::{Answer, Comparison, OneCore, Rerun};
use scenario::{Saved, Scenario, library};
use serde_json::json;
use sim::Release;
use sim::release::Likeness;

/// The comparison of each incident, after a line with its ID.
const TABLE: &str = include_str!("../sides.txt");

/// The comparison that `sides.txt` has for an incident of the library.
pub fn recorded(id: &str) -> Option<Comparison> {
    let (_, rest) = TABLE.split_once(&format!("\n# {id}\n"))?;
    Comparison::parse(rest.split("\n\n").next()?)
}

/// Simulates the whole library, and returns the content of `sides.txt`.
pub fn table() -> String {
    let entry = |scenario: Scenario| {
        let id = scenario.id.clone();
        format!("\n# {id}\n{}", Comparison::of(&Rerun::of(Saved::opening(scenario)), &OneCore))
    };
    let entries: String = thread::scope(|scope| {
        let incidents = library::ids().filter_map(library::load);
        let threads = Vec::from_iter(incidents.map(|it| scope.spawn(move || entry(it))));
        threads.into_iter().map(|thread| thread.join().expect("it does not panic")).collect()
    });
    format!("# Generated: cargo run -p regionscope-site -- --sides\n{entries}")
}

/// Simulates the first act of the tour, for [`Comparison::of_first_act`].
pub fn first_act() -> Comparison {
    let act = library::tour().next().and_then(library::load).expect("the tour has an act");
    Comparison::of(&Rerun::of_story(&act), &OneCore)
}

/// The comparison of a story. One of a single release has none, which has no groups.
pub(crate) fn of(scenario: &Scenario) -> Comparison {
    if let Some(recorded) = recorded(&scenario.id)
        && library::has(scenario)
    {
        return recorded;
    }
    if scenario.releases.pair().is_none() {
        return Comparison::default();
    }
    Comparison::of(&Rerun::of_story(scenario), &OneCore)
}

/// Whether a release agrees with the second of a story's two wherever those differ.
pub fn is_like_second(
    comparison: &Comparison,
    [first, second]: [Release; 2],
    other: Release,
) -> bool {
    let facts = |release| comparison.group(release).and_then(|group| group.outcome.facts());
    let (Some(of_first), Some(of_second), Some(own)) = (facts(first), facts(second), facts(other))
    else {
        return other == second;
    };
    let mut differing = of_first.difference(of_second).chain(of_second.difference(of_first));
    other == second
        || of_first != of_second && differing.all(|it| own.contains(it) == of_second.contains(it))
}

/// JSON for the page's script: for each name of a release, the index of the side to show first or
/// `null`. A line such as `8.5` stands for its newest patch release.
pub(crate) fn attribute(scenario: &Scenario, comparison: &Comparison) -> String {
    let mut indexes = BTreeMap::new();
    let question = comparison.question(scenario);
    for release in Release::ALL {
        let pair = scenario.releases.pair();
        let index = u8::from(pair.is_some_and(|pair| is_like_second(comparison, pair, release)));
        // A fix that was taken back ends this run well, but is like neither side.
        let index = if question.answer(release) == Answer::TakenBack { None } else { Some(index) };
        indexes.extend(names(release).into_iter().map(|name| (name, index)));
    }
    json!(indexes).to_string()
}

/// The name of a release, of the patch releases that behave like it, and of its line.
fn names(release: Release) -> Vec<String> {
    let parts = release.name().rsplit_once('.').filter(|_| !release.name().contains('-'));
    let Some((line, Ok(patch))) = parts.map(|(line, patch)| (line, patch.parse::<u32>())) else {
        return vec![release.name().to_owned()];
    };
    let is_alike = |name: &String| Release::closest(name) == Some((release, Likeness::Same));
    let patches = (patch..).map(|patch| format!("{line}.{patch}")).take_while(is_alike);
    patches.chain([line.to_owned()]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_whose_fix_was_taken_back_is_like_neither_side() {
        let story = library::load("tikv-17875").expect("it is in the library");
        let sides = attribute(&story, &of(&story));
        assert!(sides.contains(r#""8.5.7":null"#) && sides.contains(r#""8.5.8":0"#), "{sides}");
    }
}
