//! The address that people can read and write:
//! `?incident=tikv-18440&a=8.5.2&b=8.5.8&at=221500`.
//!
//! `a` to `d` are the worlds' releases, any patch release from 5.0 on, or the incident's own pair
//! where none is given; `at` is a moment in milliseconds up to which every step that is not
//! optional is played; `cure=1` begins the first optional step where the exercise begins; `seed` is
//! another seed than the incident's; `rev` is the revision of the incident. Other parameters are
//! ignored, since mail and chat programs add their own. A wrong value is an error.

use std::fmt;

use sim::limits::MAX_RUN_MS;
use sim::{Millis, Release};
use text::text;

use super::error::quoted;
use super::{MOST_WORLDS, Opened, Saved, address};
use crate::file::{Scenario, Text};
use crate::release_note::{release_named, release_note};
use crate::run::record::{Input, RunInput};
use crate::{library, revision};

/// The names of the worlds' releases.
const WORLDS: [&str; MOST_WORLDS] = ["a", "b", "c", "d"];

/// Why such an address cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueryError {
    /// This version does not have that revision of the incident.
    NoRevision(u64),
    Twice(String),
    /// It does not say which incident.
    NoneNamed,
    NoIncident(String),
    /// There is no such release.
    NoRelease {
        /// Which world's.
        world: &'static str,
        found: String,
    },
    /// A world is named, but not the one before it.
    Gap(&'static str),
    /// Something is no number, or too large.
    NoNumber {
        /// What it is of.
        name: &'static str,
        found: String,
        /// What there may be.
        most: u64,
    },
}

impl QueryError {
    pub fn text(&self) -> Text {
        let incidents = || library::ids().collect::<Vec<_>>().join(", ");
        let releases = || Release::ALL.map(Release::name).join(", ");
        Text::of(|lang| match self {
            Self::NoRevision(revision) => text!(lang, "query-unknown-revision", revision),
            Self::Twice(name) => text!(lang, "query-twice", name = quoted(name)),
            Self::NoneNamed => text!(lang, "query-no-incident", incidents = incidents()),
            Self::NoIncident(id) => {
                text!(lang, "query-unknown-incident", id = quoted(id), incidents = incidents())
            }
            Self::NoRelease { world, found } => {
                let found = quoted(found);
                text!(lang, "query-unknown-release", world, found, releases = releases())
            }
            Self::Gap(world) => text!(lang, "query-gap", world),
            Self::NoNumber { name, found, most } => {
                text!(lang, "query-not-a-number", name, found = quoted(found), most)
            }
        })
    }
}

impl fmt::Display for QueryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().en)
    }
}

impl std::error::Error for QueryError {}

impl Opened {
    /// Reads the part of an address from its `?` on; `None` if it has none of our parameters.
    ///
    /// # Errors
    /// The first thing that is wrong. Nothing is opened then.
    pub fn from_query(query: &str) -> Result<Option<Opened>, QueryError> {
        let parameters = address::parameters(query);
        let given = Given::read(&parameters)?;
        if given == Given::default() {
            return Ok(None);
        }
        let id = given.incident.ok_or(QueryError::NoneNamed)?;
        let revision = match given.revision {
            Some(revision) => number("rev", revision, u64::MAX)?,
            None => default_revision(id, given.at.or(given.cure).is_some()),
        };
        let scenario = revision::load(id, revision).ok_or_else(|| match library::text(id) {
            Some(_) => QueryError::NoRevision(revision),
            None => QueryError::NoIncident(id.to_owned()),
        })?;
        let mut saved = Saved::opening(scenario);
        let worlds = given.releases()?;
        if !worlds.is_empty() {
            saved.record.worlds =
                worlds.into_iter().map(|release| (Some(release), release.knobs())).collect();
        }
        if let Some(seed) = given.seed {
            saved.record.seed = number("seed", seed, u64::MAX)?;
        }
        if let Some(at) = given.at {
            saved.record.until = Millis(number("at", at, MAX_RUN_MS)?);
            saved.record.inputs = every_step(&saved.scenario);
        }
        if let Some(cure) = given.cure {
            let cures: Vec<usize> = cures(&saved.scenario).collect();
            let most = cures.len() as u64;
            let number = number("cure", cure, most)?;
            let place = usize::try_from(number).ok().and_then(|number| number.checked_sub(1));
            let none = || QueryError::NoNumber { name: "cure", found: cure.to_owned(), most };
            let step = place.and_then(|place| cures.get(place)).ok_or_else(none)?;
            saved.record.inputs = with_cure(&saved.scenario, *step);
        }
        let notices = given.worlds.into_iter().flatten().filter_map(release_note);
        let notices = notices.chain(revision::notice(id, revision)).collect();
        Ok(Some(Opened { notices, ..saved.into() }))
    }
}

impl Saved {
    /// The run of [`Opened::from_query`], without notices.
    ///
    /// # Errors
    /// The first thing that is wrong. Nothing is opened then.
    pub fn from_query(query: &str) -> Result<Option<Saved>, QueryError> {
        Ok(Opened::from_query(query)?.map(|opened| opened.saved))
    }

    /// Whether the last thing that is done is one of the cures.
    pub fn has_cure(&self) -> bool {
        let last = self.record.inputs.last().map(|input| &input.action);
        matches!(last, Some(RunInput::StartStep(step)) if self.scenario.steps[*step].optional)
    }

    /// The same run as an address that people can read, if it can be said so: an incident, releases
    /// as they are, and either nothing done or every step from the start.
    pub fn query(&self) -> Option<String> {
        let Saved { scenario, record, looked_at } = self;
        let mut cures = cures(scenario);
        let cure = cures.position(|step| record.inputs == with_cure(scenario, step));
        let is_played = record.inputs == every_step(scenario) || cure.is_some();
        let is_untouched = record.inputs.is_empty() && record.until == Millis::ZERO;
        let revision = revision::of(scenario).filter(|_| scenario.variant == 0)?;
        if MOST_WORLDS < record.worlds.len() || !(is_played || is_untouched) {
            return None;
        }
        let mut query = format!("?incident={}", scenario.id);
        for (name, (release, knobs)) in WORLDS.iter().zip(&record.worlds) {
            let release = release.filter(|release| release.knobs() == *knobs)?;
            query.push_str(&format!("&{name}={release}"));
        }
        if record.seed != scenario.seed {
            query.push_str(&format!("&seed={}", record.seed));
        }
        if is_played {
            query.push_str(&format!("&at={}", looked_at.unwrap_or(record.until).0));
        }
        if let Some(cure) = cure {
            query.push_str(&format!("&cure={}", cure + 1));
        }
        if revision != default_revision(&scenario.id, is_played) {
            query.push_str(&format!("&rev={revision}"));
        }
        Some(query)
    }
}

/// The revision of an address without `rev`. Times and cures belong to the steps that they were
/// written for; an address that only opens an incident follows the library.
fn default_revision(id: &str, is_played: bool) -> u64 {
    if is_played { revision::UNMARKED } else { revision::current(id) }
}

/// What is done where `at` is given: every step, each when the one before it is done.
fn every_step(scenario: &Scenario) -> Vec<Input> {
    let steps = scenario.steps.iter().enumerate().filter(|(_, step)| !step.optional);
    steps.map(|(at, _)| Input { at: Millis::ZERO, action: RunInput::StartStep(at) }).collect()
}

/// The steps that are offered as cures.
fn cures(scenario: &Scenario) -> impl Iterator<Item = usize> {
    (0..scenario.steps.len()).filter(|step| scenario.steps[*step].optional)
}

/// What is done for a cure: every step before the exercise, then that.
fn with_cure(scenario: &Scenario, cure: usize) -> Vec<Input> {
    let before = scenario.exercise_step();
    let mut inputs = every_step(scenario);
    inputs.retain(|input| matches!(input.action, RunInput::StartStep(step) if step < before));
    inputs.push(Input { at: Millis::ZERO, action: RunInput::StartStep(cure) });
    inputs
}

/// What an address says, as it stands there.
#[derive(Default, PartialEq)]
struct Given<'a> {
    incident: Option<&'a str>,
    worlds: [Option<&'a str>; MOST_WORLDS],
    at: Option<&'a str>,
    cure: Option<&'a str>,
    seed: Option<&'a str>,
    revision: Option<&'a str>,
}

impl<'a> Given<'a> {
    fn read(parameters: &'a [(String, String)]) -> Result<Given<'a>, QueryError> {
        let mut given = Given::default();
        for (name, value) in parameters {
            let name = name.as_str();
            let world = WORLDS.iter().position(|world| *world == name);
            let place = match (name, world) {
                (_, Some(world)) => &mut given.worlds[world],
                ("incident", None) => &mut given.incident,
                ("at", None) => &mut given.at,
                ("cure", None) => &mut given.cure,
                ("seed", None) => &mut given.seed,
                ("rev", None) => &mut given.revision,
                (_, None) => continue,
            };
            if place.replace(value).is_some() {
                return Err(QueryError::Twice(name.to_owned()));
            }
        }
        Ok(given)
    }

    fn releases(&self) -> Result<Vec<Release>, QueryError> {
        let mut releases = Vec::new();
        for (place, (world, found)) in WORLDS.iter().zip(self.worlds).enumerate() {
            let Some(found) = found else { continue };
            if releases.len() < place {
                return Err(QueryError::Gap(world));
            }
            let none = || QueryError::NoRelease { world, found: found.to_owned() };
            releases.push(release_named(found).ok_or_else(none)?);
        }
        Ok(releases)
    }
}

fn number(name: &'static str, found: &str, most: u64) -> Result<u64, QueryError> {
    let is_number = !found.is_empty() && found.bytes().all(|byte| byte.is_ascii_digit());
    let number = found.parse().ok().filter(|number| is_number && *number <= most);
    number.ok_or_else(|| QueryError::NoNumber { name, found: found.to_owned(), most })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_says_incident_releases_and_moment() {
        let query = "?incident=tikv-18440&a=8.5.2&b=8.5.8&at=221500";
        let saved = Saved::from_query(query).expect("it is right").expect("it says something");
        assert_eq!(saved.scenario.id, "tikv-18440");
        assert_eq!(saved.record.until, Millis(221_500));
        assert_eq!(saved.record.worlds[1].0, Some(Release::V8_5_8));
        assert_eq!(saved.query().as_deref(), Some(query));
        let steps = saved.scenario.steps.iter().filter(|step| !step.optional).count();
        assert_eq!(saved.record.inputs.len(), steps);
    }

    #[test]
    fn any_patch_release_may_be_named() {
        let query = "?incident=tikv-18440&a=8.5.3&b=8.5.8";
        let saved = Saved::from_query(query).expect("it is right").expect("it says something");
        assert_eq!(saved.record.worlds[0].0, Some(Release::V8_5_2));
        let notes = Opened::from_query(query).ok().flatten().expect("it opens").notices;
        assert_eq!(notes.len(), 1);
        assert_eq!(notes[0].en, "8.5.3 behaves like 8.5.2.");
    }

    #[test]
    fn the_releases_and_the_moment_may_be_left_out() {
        assert_eq!(Saved::from_query("?"), Ok(None));
        let saved = Saved::from_query("?incident=pd-9624").expect("it is right");
        let query = saved.and_then(|saved| saved.query()).expect("nothing was done");
        let [a, b] = library::load("pd-9624").expect("it is in the library").releases.compared();
        assert_eq!(query, format!("?incident=pd-9624&a={a}&b={b}"));
        let four = "?incident=pd-9624&a=8.5.2&b=8.5.4&c=8.5.5&d=master&seed=9&at=1";
        let saved = Saved::from_query(four).expect("it is right").expect("it says something");
        assert_eq!(saved.record.worlds.len(), 4);
        assert_eq!(saved.query().as_deref(), Some(four));
    }

    #[test]
    fn a_run_with_inputs_of_its_own_has_no_such_address() {
        let query = "?incident=tikv-18440&at=5000";
        let mut saved = Saved::from_query(query).expect("it is right").expect("it says something");
        saved.record.inputs.pop();
        assert_eq!(saved.query(), None);
    }

    #[test]
    fn an_address_may_begin_a_cure() {
        let query = "?incident=tikv-18440&a=8.5.2&at=2175100&cure=2";
        let saved = Saved::from_query(query).expect("it is right").expect("it says something");
        let Some(Input { action: RunInput::StartStep(step), .. }) = saved.record.inputs.last()
        else {
            panic!("the last input starts a step");
        };
        assert_eq!(
            saved.scenario.steps[*step].title.en,
            "Set 0 TiFlash replicas, wait, then set 1"
        );
        assert_eq!(saved.query().as_deref(), Some(query));
    }

    #[test]
    fn what_is_wrong_is_said() {
        let wrong = [
            ("incident=x", "Unknown incident `x`. Available: tikv-18440"),
            ("a=8.5.2", "The parameter incident is missing"),
            ("incident", "Unknown incident ``"),
            ("incident=pd-9624&b=8.5.2", "The parameter b requires the one before it"),
            ("incident=pd-9624&a=4.0.15", "Unknown release `4.0.15` for a"),
            ("incident=pd-9624&at=-1", "at must be an integer up to 2678400000, not `-1`"),
            ("incident=pd-9624&at=2678400001", "at must be an integer"),
            ("incident=pd-9624&at=", "at must be an integer"),
            ("incident=pd-9624&seed=1e3", "seed must be an integer"),
            ("incident=pd-9624&at=1&cure=0", "cure must be an integer up to 3, not `0`"),
            ("incident=pd-9624&at=1&cure=4", "cure must be an integer up to 3, not `4`"),
            ("incident=pd-9624&at=1&at=2", "The parameter `at` occurs twice"),
            ("incident=pd-9624&rev=99", "Revision 99 of this incident is unknown"),
            ("incident=\u{202e}x", "Unknown incident `\\u{202e}x`"),
        ];
        for (query, printed) in wrong {
            let error = Saved::from_query(query).expect_err(query);
            assert!(error.to_string().starts_with(printed), "{query}: {error}");
            assert!(!error.text().zh.is_empty());
        }
    }
}
