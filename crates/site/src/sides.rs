//! Which of a story's two releases another release behaves like, for the parameter `release`.
//!
//! Version numbers cannot tell: fixes are backported and reverted, and a release can be older than
//! the bug. So the story is played in every release. For the library that takes too long for each
//! build, and the results are kept in `sides.txt`.

use std::collections::BTreeMap;

use scenario::{Outcome, Run, Scenario, library};
use serde_json::json;
use sim::Release;
use sim::release::Likeness;
use view::Projector;
use view::guide::{Health, Verdict};

/// The releases on each side of each incident.
const TABLE: &str = include_str!("../sides.txt");

/// The side of a story on which a release stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// The story ends as in its first release, which has the bug.
    First,
    /// It ends as in the second release.
    Second,
    /// It ends in a third way, or the release refuses one of its commands.
    Neither,
}

impl Side {
    const ALL: [Side; 3] = [Self::First, Self::Second, Self::Neither];

    fn name(self) -> &'static str {
        match self {
            Self::First => "first",
            Self::Second => "second",
            Self::Neither => "neither",
        }
    }
}

/// How a story ends in one release.
#[derive(PartialEq)]
struct Ending {
    /// Whether each condition holds that the scenario expects of either of its releases.
    conditions: Vec<bool>,
    health: Health,
    /// For each command, whether it was refused.
    refusals: Vec<bool>,
}

impl Ending {
    fn of(scenario: &Scenario, release: Release) -> Ending {
        let mut scenario = scenario.clone();
        let releases = scenario.releases;
        scenario.expectations.retain(|expected| releases.contains(&expected.release));
        let checks = scenario.expectations.iter().flat_map(|one| one.checks.clone()).collect();
        if let Some(expected) = scenario.expectations.first_mut() {
            (expected.release, expected.checks) = (release, checks);
        }
        let mut run = Run::of_releases(scenario, &[release], None).expect("its story was played");
        run.start_all();
        run.finish_script();
        let outcomes = run.issued().iter().flat_map(|issued| &issued.outcomes).flatten();
        Ending {
            conditions: run.expectation(0).map(|(_, met)| met).unwrap_or_default(),
            health: Verdict::of(&Projector::default().project(&run.worlds()[0].cluster)).health,
            refusals: outcomes.map(|one| matches!(one, Outcome::Refused(_))).collect(),
        }
    }

    /// Whether it agrees with `side` wherever that differs from `other`. The verdict decides only
    /// if the scenario's own conditions do not.
    fn is_like(&self, side: &Ending, other: &Ending) -> bool {
        let mut conditions = self.conditions.iter().zip(&side.conditions).zip(&other.conditions);
        self.refusals == side.refusals
            && match side.conditions == other.conditions {
                true => self.health == side.health,
                false => conditions.all(|((own, side), other)| own == side || side == other),
            }
    }
}

/// Plays the story in each of `releases`, and compares the endings with those of its own two.
pub fn simulate(scenario: &Scenario, releases: &[Release]) -> Vec<Side> {
    let Some(pair) = scenario.releases.pair() else { return vec![Side::First; releases.len()] };
    let [first, second] = pair.map(|release| Ending::of(scenario, release));
    let side = |release: &Release| {
        if *release == pair[1] {
            return Side::Second;
        }
        if *release == pair[0] || first == second {
            return Side::First;
        }
        match Ending::of(scenario, *release) {
            ending if ending.is_like(&first, &second) => Side::First,
            ending if ending.is_like(&second, &first) => Side::Second,
            _ => Side::Neither,
        }
    };
    releases.iter().map(side).collect()
}

/// The side that `sides.txt` gives for an incident of the library.
pub fn recorded(id: &str, release: Release) -> Option<Side> {
    Side::ALL.into_iter().find(|side| {
        let start = format!("{id} {}:", side.name());
        let names = TABLE.lines().find_map(|line| line.strip_prefix(&start));
        names.is_some_and(|names| names.split_whitespace().any(|name| name == release.name()))
    })
}

/// Simulates the whole library, and returns the content of `sides.txt`.
pub fn table() -> String {
    let mut table = "# Generated: cargo run -p regionscope-site -- --sides\n".to_owned();
    for scenario in library::ids().filter_map(library::load) {
        let sides = simulate(&scenario, &Release::ALL);
        for side in Side::ALL.into_iter().filter(|side| sides.contains(side)) {
            let releases = Release::ALL.iter().zip(&sides).filter(|(_, one)| **one == side);
            let names: Vec<_> = releases.map(|(release, _)| release.name()).collect();
            table.push_str(&format!("{} {}: {}\n", scenario.id, side.name(), names.join(" ")));
        }
    }
    table
}

/// JSON for the page's script: for each name of a release, the index of the side to show first. A
/// line such as `8.5` stands for its newest patch release.
pub(crate) fn attribute(scenario: &Scenario) -> String {
    let recorded = Release::ALL.iter().map(|release| recorded(&scenario.id, *release));
    let recorded = recorded.collect::<Option<Vec<_>>>().filter(|_| library::has(scenario));
    let sides = recorded.unwrap_or_else(|| simulate(scenario, &Release::ALL));
    let mut indexes = BTreeMap::new();
    for (release, side) in Release::ALL.into_iter().zip(sides) {
        let index = u8::from(side == Side::Second);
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
