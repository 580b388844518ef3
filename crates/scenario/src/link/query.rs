//! The *short address* of a run: a URL query that people can read and write, such as
//! `?incident=tikv-18440&a=8.5.2&b=8.5.8&at=221500`.
//!
//! - `incident` is the ID of a library scenario, and `rev` its revision.
//! - `a` to `d` are the clusters' releases: any patch release from 5.0 on. The default is the
//!   incident's own pair.
//! - `at` plays all non-optional steps, up to this moment in milliseconds.
//! - `cure=1` plays the first optional step (a *cure*) at the point where the exercise begins.
//! - `seed` replaces the incident's seed.
//!
//! Other parameters are ignored, since mail and chat programs add their own. An invalid value is
//! an error.

use std::fmt;

use sim::limits::MAX_RUN_MS;
use sim::{Millis, Release};
use text::text;

use super::error::quoted;
use super::{MOST_WORLDS, Opened, Saved, address};
use crate::file::{Scenario, Text};
use crate::release_note::{release_named, release_note};
use crate::run::record::{ClusterConfig, Input, RunInput};
use crate::{library, revision};

/// The parameters that give the clusters' releases.
const WORLDS: [&str; MOST_WORLDS] = ["a", "b", "c", "d"];

/// Why a short address cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueryError {
    /// This version does not have that revision of the incident.
    NoRevision(u64),
    Twice(String),
    /// The `incident` parameter is missing.
    NoneNamed,
    NoIncident(String),
    /// There is no such release.
    NoRelease {
        /// The parameter, `a` to `d`.
        world: &'static str,
        found: String,
    },
    /// This cluster has a release, but the one before it has none.
    Gap(&'static str),
    /// A value is not a number, or is out of range.
    NoNumber {
        /// The parameter.
        name: &'static str,
        found: String,
        /// The largest valid value.
        most: u64,
    },
}

impl QueryError {
    /// The message for the user.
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
    /// Parses the part of a URL from its `?` on; `None` if it has none of our parameters.
    ///
    /// # Errors
    /// The first invalid parameter.
    pub fn from_query(query: &str) -> Result<Option<Opened>, QueryError> {
        let all_parameters = address::parameters(query);
        let parameters = Given::read(&all_parameters)?;
        if parameters == Given::default() {
            return Ok(None);
        }

        let id = parameters.incident.ok_or(QueryError::NoneNamed)?;
        let revision = match parameters.revision {
            Some(revision) => number("rev", revision, u64::MAX)?,
            None => default_revision(id, parameters.at.is_some() || parameters.cure.is_some()),
        };
        let scenario = revision::load(id, revision).ok_or_else(|| match library::text(id) {
            Some(_) => QueryError::NoRevision(revision),
            None => QueryError::NoIncident(id.to_owned()),
        })?;

        let mut saved = Saved::opening(scenario);
        let releases = parameters.releases()?;
        if !releases.is_empty() {
            saved.record.worlds = releases.into_iter().map(ClusterConfig::from_release).collect();
        }
        if let Some(seed) = parameters.seed {
            saved.record.seed = number("seed", seed, u64::MAX)?;
        }
        if let Some(at) = parameters.at {
            saved.record.until = Millis(number("at", at, MAX_RUN_MS)?);
            saved.record.inputs = every_step(&saved.scenario);
        }
        if let Some(cure) = parameters.cure {
            let step = parse_cure_step(&saved.scenario, cure)?;
            saved.record.inputs = with_cure(&saved.scenario, step);
        }

        let notices = parameters.worlds.into_iter().flatten().filter_map(release_note);
        let notices = notices.chain(revision::notice(id, revision)).collect();
        Ok(Some(Opened { notices, ..saved.into() }))
    }
}

impl Saved {
    /// Like [`OpenedRun::from_query`], but returns only the run.
    ///
    /// # Errors
    /// The first invalid parameter.
    pub fn from_query(query: &str) -> Result<Option<Saved>, QueryError> {
        Ok(Opened::from_query(query)?.map(|opened| opened.saved))
    }

    /// Whether the last input starts a cure.
    pub fn has_cure(&self) -> bool {
        let last = self.record.inputs.last().map(|input| &input.action);
        matches!(last, Some(RunInput::StartStep(step)) if self.scenario.steps[*step].optional)
    }

    /// The run as a short address. `None` unless it is a library incident in unmodified releases,
    /// which is either untouched or has played its story, or a cure, from the start.
    pub fn query(&self) -> Option<String> {
        let Saved { scenario, record, looked_at: viewed_at } = self;
        let cure = cures(scenario).position(|step| record.inputs == with_cure(scenario, step));
        let is_played = record.inputs == every_step(scenario) || cure.is_some();
        let is_untouched = record.inputs.is_empty() && record.until == Millis::ZERO;
        let revision = revision::of(scenario)?;
        if scenario.variant != 0
            || record.worlds.len() > MOST_WORLDS
            || !(is_played || is_untouched)
        {
            return None;
        }

        let mut query = format!("?incident={}", scenario.id);
        for (name, config) in WORLDS.iter().zip(&record.worlds) {
            let release = config.release.filter(|release| release.knobs() == config.behaviors)?;
            query.push_str(&format!("&{name}={release}"));
        }
        if record.seed != scenario.seed {
            query.push_str(&format!("&seed={}", record.seed));
        }
        if is_played {
            let Millis(at) = viewed_at.unwrap_or(record.until);
            query.push_str(&format!("&at={at}"));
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

/// The inputs for `at`: all non-optional steps are queued at time zero, and play one after another.
fn every_step(scenario: &Scenario) -> Vec<Input> {
    let steps = scenario.steps.iter().enumerate().filter(|(_, step)| !step.optional);
    let start = |(index, _)| Input { at: Millis::ZERO, action: RunInput::StartStep(index) };
    steps.map(start).collect()
}

/// The indices of the steps that are offered as cures.
fn cures(scenario: &Scenario) -> impl Iterator<Item = usize> {
    (0..scenario.steps.len()).filter(|step| scenario.steps[*step].optional)
}

/// Parses the value of `cure`, which counts the cures from 1, into the index of that cure's step.
fn parse_cure_step(scenario: &Scenario, value: &str) -> Result<usize, QueryError> {
    let steps: Vec<usize> = cures(scenario).collect();
    let max = steps.len() as u64;
    match number("cure", value, max)? {
        0 => Err(QueryError::NoNumber { name: "cure", found: value.to_owned(), most: max }),
        cure_number => Ok(steps[cure_number as usize - 1]),
    }
}

/// The inputs for `cure`: the story up to the exercise, then the step with the index `cure`.
fn with_cure(scenario: &Scenario, cure: usize) -> Vec<Input> {
    let exercise_step = scenario.exercise_step();
    let mut inputs = every_step(scenario);
    inputs
        .retain(|input| matches!(input.action, RunInput::StartStep(step) if step < exercise_step));
    inputs.push(Input { at: Millis::ZERO, action: RunInput::StartStep(cure) });
    inputs
}

/// The unparsed values of our parameters in an address.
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
    /// Picks our parameters from all pairs of name and value, and rejects repeated ones.
    fn read(pairs: &'a [(String, String)]) -> Result<Given<'a>, QueryError> {
        let mut parameters = Given::default();
        for (name, value) in pairs {
            let slot = match name.as_str() {
                "incident" => &mut parameters.incident,
                "at" => &mut parameters.at,
                "cure" => &mut parameters.cure,
                "seed" => &mut parameters.seed,
                "rev" => &mut parameters.revision,
                other => match WORLDS.iter().position(|letter| *letter == other) {
                    Some(cluster_index) => &mut parameters.worlds[cluster_index],
                    None => continue,
                },
            };
            if slot.replace(value).is_some() {
                return Err(QueryError::Twice(name.clone()));
            }
        }
        Ok(parameters)
    }

    /// Parses the releases in `a` to `d`, which must be given without a gap.
    fn releases(&self) -> Result<Vec<Release>, QueryError> {
        let mut releases = Vec::new();
        for (index, (parameter, name)) in WORLDS.iter().zip(self.worlds).enumerate() {
            let Some(name) = name else { continue };
            if index > releases.len() {
                return Err(QueryError::Gap(parameter));
            }
            let unknown = || QueryError::NoRelease { world: parameter, found: name.to_owned() };
            releases.push(release_named(name).ok_or_else(unknown)?);
        }
        Ok(releases)
    }
}

/// Parses the `value` of the parameter `name` as a number of digits only, up to `max`.
fn number(name: &'static str, value: &str, max: u64) -> Result<u64, QueryError> {
    let is_digits = value.bytes().all(|byte| byte.is_ascii_digit());
    match value.parse() {
        Ok(number) if is_digits && number <= max => Ok(number),
        Ok(_) | Err(_) => Err(QueryError::NoNumber { name, found: value.to_owned(), most: max }),
    }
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
        assert_eq!(saved.record.worlds[1].release, Some(Release::V8_5_8));
        assert_eq!(saved.query().as_deref(), Some(query));
        let steps = saved.scenario.steps.iter().filter(|step| !step.optional).count();
        assert_eq!(saved.record.inputs.len(), steps);
    }

    #[test]
    fn any_patch_release_may_be_named() {
        let query = "?incident=tikv-18440&a=8.5.3&b=8.5.8";
        let saved = Saved::from_query(query).expect("it is right").expect("it says something");
        assert_eq!(saved.record.worlds[0].release, Some(Release::V8_5_2));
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
