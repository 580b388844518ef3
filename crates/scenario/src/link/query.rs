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
//! The exercise is open if the address has a single release or a cure.
//!
//! Other parameters are ignored, since mail and chat programs add their own. An invalid value is
//! an error.

use std::fmt;

use sim::limits::MAX_RUN_MS;
use sim::{Millis, Release};
use text::text;

use super::error::quoted;
use super::{MAX_CLUSTERS, OpenedRun, SavedRun, address};
use crate::bilingual::Text;
use crate::file::Scenario;
use crate::release_note::release_note;
use crate::run::record::{ClusterConfig, ExerciseStatus, RecordedInput, RunInput};
use crate::{library, revision};

/// The parameters that give the clusters' releases.
const CLUSTER_PARAMETERS: [&str; MAX_CLUSTERS] = ["a", "b", "c", "d"];

/// Why a short address cannot be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueryError {
    /// This version does not have that revision of the incident.
    UnknownRevision(u64),
    DuplicateParameter(String),
    /// The `incident` parameter is missing.
    MissingIncident,
    UnknownIncident(String),
    /// There is no such release.
    UnknownRelease {
        /// The parameter, `a` to `d`.
        parameter: &'static str,
        found: String,
    },
    /// This cluster has a release, but the one before it has none.
    Gap(&'static str),
    /// A value is not a number, or is out of range.
    InvalidNumber {
        /// The parameter.
        name: &'static str,
        found: String,
        /// The largest valid value.
        max: u64,
    },
}

impl QueryError {
    /// The message for the user.
    pub fn text(&self) -> Text {
        let incidents = || library::incident_ids().collect::<Vec<_>>().join(", ");
        let releases = || Release::ALL.map(Release::name).join(", ");
        Text::from_fn(|lang| match self {
            Self::UnknownRevision(revision) => text!(lang, "query-unknown-revision", revision),
            Self::DuplicateParameter(name) => text!(lang, "query-twice", name = quoted(name)),
            Self::MissingIncident => text!(lang, "query-no-incident", incidents = incidents()),
            Self::UnknownIncident(id) => {
                text!(lang, "query-unknown-incident", id = quoted(id), incidents = incidents())
            }
            Self::UnknownRelease { parameter, found } => {
                let found = quoted(found);
                text!(lang, "query-unknown-release", parameter, found, releases = releases())
            }
            Self::Gap(parameter) => text!(lang, "query-gap", parameter),
            Self::InvalidNumber { name, found, max } => {
                text!(lang, "query-not-a-number", name, found = quoted(found), most = max)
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

impl OpenedRun {
    /// Parses the part of a URL from its `?` on; `None` if it has none of our parameters.
    ///
    /// # Errors
    /// The first invalid parameter.
    pub fn from_query(query: &str) -> Result<Option<OpenedRun>, QueryError> {
        let all_parameters = address::parameters(query);
        let parameters = QueryParameters::parse(&all_parameters)?;
        if parameters == QueryParameters::default() {
            return Ok(None);
        }

        let id = parameters.incident.ok_or(QueryError::MissingIncident)?;
        let plays_steps = parameters.at.is_some() || parameters.cure.is_some();
        let revision = match parameters.revision {
            Some(revision) => parse_number("rev", revision, u64::MAX)?,
            None => default_revision(id, plays_steps),
        };
        let scenario =
            revision::load(id, revision).ok_or_else(|| match library::source_text(id) {
                Some(_) => QueryError::UnknownRevision(revision),
                None => QueryError::UnknownIncident(id.to_owned()),
            })?;

        let saved = parameters.apply_to(scenario)?;

        // Tell the user if another release stands in for a named one, or the revision is old.
        let release_names = parameters.release_names.into_iter().flatten();
        Ok(Some(OpenedRun {
            conversion_notices: release_names.filter_map(release_note).collect(),
            revision_notice: revision::notice(id, revision),
            ..saved.into()
        }))
    }
}

impl SavedRun {
    /// Like [`OpenedRun::from_query`], but returns only the run.
    ///
    /// # Errors
    /// The first invalid parameter.
    pub fn from_query(query: &str) -> Result<Option<SavedRun>, QueryError> {
        Ok(OpenedRun::from_query(query)?.map(|opened| opened.saved))
    }

    /// Whether the last input starts a cure.
    pub fn has_cure(&self) -> bool {
        let last = self.record.inputs.last().map(|input| &input.action);
        matches!(last, Some(RunInput::StartStep(step)) if self.scenario.steps[*step].optional)
    }

    /// The run as a short address; `None` if an address cannot express it. An address can express a
    /// library scenario in unmodified releases, which is either untouched or has played its
    /// non-optional steps, or a cure, from the start.
    pub fn to_query(&self) -> Option<String> {
        let SavedRun { scenario, record, viewed_at } = self;
        // See whether the inputs are exactly those that `cure` or `at` would produce, or none.
        let cure =
            cure_steps(scenario).position(|step| record.inputs == inputs_for_cure(scenario, step));
        let is_played = record.inputs == inputs_for_all_steps(scenario) || cure.is_some();
        let is_untouched = record.inputs.is_empty() && record.until == Millis::ZERO;
        let revision = revision::number_of(scenario)?;
        // There are no parameters for a variant, for further clusters, or for other inputs.
        let has_default_variant = scenario.variant == 0;
        let opens_exercise = record.clusters.len() == 1 || cure.is_some();
        let has_implied_status =
            record.exercise.is_none_or(|status| (status == ExerciseStatus::Open) == opens_exercise);
        let is_expressible = has_default_variant
            && has_implied_status
            && record.clusters.len() <= MAX_CLUSTERS
            && (is_played || is_untouched);
        if !is_expressible {
            return None;
        }

        let mut query = format!("?incident={}", scenario.id);
        for (name, config) in CLUSTER_PARAMETERS.iter().zip(&record.clusters) {
            // An address cannot express a release with changed behaviors.
            let is_unmodified = |release: &Release| release.behaviors() == config.behaviors;
            let release = config.release.filter(is_unmodified)?;
            let release = release.name_among(config.version.as_slice());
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
            // The parameter counts from 1.
            query.push_str(&format!("&cure={}", cure + 1));
        }
        if revision != default_revision(&scenario.id, is_played) {
            query.push_str(&format!("&rev={revision}"));
        }
        Some(query)
    }
}

/// The revision of an address without `rev`. If the address plays steps (`is_played`), its time and
/// cure only fit the steps that it was written for, so it gets a fixed revision. An address that
/// only opens an incident gets the current one.
fn default_revision(id: &str, is_played: bool) -> u64 {
    if is_played { revision::DEFAULT_REVISION } else { revision::current(id) }
}

/// The inputs for `at`: all non-optional steps are queued at time zero, and play one after another.
fn inputs_for_all_steps(scenario: &Scenario) -> Vec<RecordedInput> {
    let steps = scenario.steps.iter().enumerate().filter(|(_, step)| !step.optional);
    let start = |(index, _)| RecordedInput { at: Millis::ZERO, action: RunInput::StartStep(index) };
    steps.map(start).collect()
}

/// The indices of the steps that are offered as cures.
fn cure_steps(scenario: &Scenario) -> impl Iterator<Item = usize> {
    (0..scenario.steps.len()).filter(|step| scenario.steps[*step].optional)
}

/// Parses the value of `cure`, which counts the cures from 1, into the index of that cure's step.
fn parse_cure_step(scenario: &Scenario, value: &str) -> Result<usize, QueryError> {
    let steps: Vec<usize> = cure_steps(scenario).collect();
    let max = steps.len() as u64;
    match parse_number("cure", value, max)? {
        0 => Err(QueryError::InvalidNumber { name: "cure", found: value.to_owned(), max }),
        cure_number => Ok(steps[cure_number as usize - 1]),
    }
}

/// The inputs for `cure`: the story up to the exercise, then the step with the index `cure`.
fn inputs_for_cure(scenario: &Scenario, cure: usize) -> Vec<RecordedInput> {
    let exercise_step = scenario.exercise_step();
    let mut inputs = inputs_for_all_steps(scenario);
    inputs
        .retain(|input| matches!(input.action, RunInput::StartStep(step) if step < exercise_step));
    inputs.push(RecordedInput { at: Millis::ZERO, action: RunInput::StartStep(cure) });
    inputs
}

/// The unparsed values of our parameters in an address.
#[derive(Default, PartialEq)]
struct QueryParameters<'a> {
    incident: Option<&'a str>,
    release_names: [Option<&'a str>; MAX_CLUSTERS],
    at: Option<&'a str>,
    cure: Option<&'a str>,
    seed: Option<&'a str>,
    revision: Option<&'a str>,
}

impl<'a> QueryParameters<'a> {
    /// Picks our parameters from all pairs of name and value, and rejects repeated ones.
    fn parse(pairs: &'a [(String, String)]) -> Result<QueryParameters<'a>, QueryError> {
        let mut parameters = QueryParameters::default();
        for (name, value) in pairs {
            let slot = match name.as_str() {
                "incident" => &mut parameters.incident,
                "at" => &mut parameters.at,
                "cure" => &mut parameters.cure,
                "seed" => &mut parameters.seed,
                "rev" => &mut parameters.revision,
                other => match CLUSTER_PARAMETERS.iter().position(|letter| *letter == other) {
                    Some(cluster_index) => &mut parameters.release_names[cluster_index],
                    None => continue,
                },
            };
            if slot.replace(value).is_some() {
                return Err(QueryError::DuplicateParameter(name.clone()));
            }
        }
        Ok(parameters)
    }

    /// Builds a run of `scenario`: its defaults, with each given parameter overriding its part.
    fn apply_to(&self, scenario: Scenario) -> Result<SavedRun, QueryError> {
        let mut saved = SavedRun::at_start(scenario);
        let releases = self.releases()?;
        if !releases.is_empty() {
            saved.record.clusters = releases;
        }
        if let Some(seed) = self.seed {
            saved.record.seed = parse_number("seed", seed, u64::MAX)?;
        }
        if let Some(at) = self.at {
            saved.record.until = Millis(parse_number("at", at, MAX_RUN_MS)?);
            saved.record.inputs = inputs_for_all_steps(&saved.scenario);
        }
        if let Some(cure) = self.cure {
            let step = parse_cure_step(&saved.scenario, cure)?;
            saved.record.inputs = inputs_for_cure(&saved.scenario, step);
        }
        Ok(saved)
    }

    /// Parses the releases in `a` to `d`, which must be given without a gap.
    fn releases(&self) -> Result<Vec<ClusterConfig>, QueryError> {
        let mut releases = Vec::new();
        for (index, (parameter, name)) in
            CLUSTER_PARAMETERS.iter().zip(self.release_names).enumerate()
        {
            let Some(name) = name else { continue };
            let is_earlier_one_missing = index > releases.len();
            if is_earlier_one_missing {
                return Err(QueryError::Gap(parameter));
            }
            let unknown = || QueryError::UnknownRelease { parameter, found: name.to_owned() };
            releases.push(ClusterConfig::from_name(name).ok_or_else(unknown)?);
        }
        Ok(releases)
    }
}

/// Parses the `value` of the parameter `name` as a number of digits only, up to `max`.
fn parse_number(name: &'static str, value: &str, max: u64) -> Result<u64, QueryError> {
    let is_digits = value.bytes().all(|byte| byte.is_ascii_digit());
    match value.parse() {
        Ok(number) if is_digits && number <= max => Ok(number),
        Ok(_) | Err(_) => Err(QueryError::InvalidNumber { name, found: value.to_owned(), max }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_says_incident_releases_and_moment() {
        let query = "?incident=tikv-18440&a=8.5.2&b=8.5.8&at=221500";
        let saved = SavedRun::from_query(query).expect("it is right").expect("it says something");
        assert_eq!(saved.scenario.id, "tikv-18440");
        assert_eq!(saved.record.until, Millis(221_500));
        assert_eq!(saved.record.clusters[1].release, Some(Release::V8_5_8));
        assert_eq!(saved.to_query().as_deref(), Some(query));
        let steps = saved.scenario.steps.iter().filter(|step| !step.optional).count();
        assert_eq!(saved.record.inputs.len(), steps);
    }

    #[test]
    fn any_patch_release_may_be_named() {
        let query = "?incident=tikv-18440&a=8.5.3&b=8.5.8";
        let saved = SavedRun::from_query(query).expect("it is right").expect("it says something");
        assert_eq!(saved.record.clusters[0].release, Some(Release::V8_5_2));
        let notes = OpenedRun::from_query(query).ok().flatten().expect("it opens").notices();
        assert_eq!(notes.len(), 1);
        assert_eq!(notes[0].en, "8.5.3 behaves like 8.5.2.");

        // The typed name stays, in the address and in a file.
        assert_eq!(saved.to_query().as_deref(), Some(query));
        let reopened = SavedRun::from_file("run", &saved.to_short_file()).expect("it is valid");
        assert_eq!(reopened.to_query().as_deref(), Some(query));
    }

    #[test]
    fn the_releases_and_the_moment_may_be_left_out() {
        assert_eq!(SavedRun::from_query("?"), Ok(None));
        let saved = SavedRun::from_query("?incident=pd-9624").expect("it is right");
        let query = saved.and_then(|saved| saved.to_query()).expect("nothing was done");
        let [a, b] =
            library::load("pd-9624").expect("it is in the library").releases.comparison_pair();
        assert_eq!(query, format!("?incident=pd-9624&a={a}&b={b}"));
        let four = "?incident=pd-9624&a=8.5.2&b=8.5.4&c=8.5.5&d=master&seed=9&at=1";
        let saved = SavedRun::from_query(four).expect("it is right").expect("it says something");
        assert_eq!(saved.record.clusters.len(), 4);
        assert_eq!(saved.to_query().as_deref(), Some(four));
    }

    #[test]
    fn a_run_with_inputs_of_its_own_has_no_such_address() {
        let query = "?incident=tikv-18440&at=5000";
        let mut saved =
            SavedRun::from_query(query).expect("it is right").expect("it says something");
        saved.record.inputs.pop();
        assert_eq!(saved.to_query(), None);
    }

    #[test]
    fn a_run_has_an_address_only_if_that_implies_the_status_of_its_exercise() {
        use ExerciseStatus::{Closed, Open};
        for (query, implied, other) in [
            ("?incident=tikv-18440&a=8.5.2&at=5000", Open, Closed),
            ("?incident=tikv-18440&a=8.5.2&b=8.5.8&at=5000", Closed, Open),
            ("?incident=tikv-18440&a=8.5.2&b=8.5.8&at=5000&cure=1", Open, Closed),
        ] {
            let mut saved = SavedRun::from_query(query).expect(query).expect(query);
            saved.record.exercise = Some(implied);
            assert_eq!(saved.to_query().as_deref(), Some(query));
            saved.record.exercise = Some(other);
            assert_eq!(saved.to_query(), None, "{query}");
        }
    }

    #[test]
    fn an_address_may_begin_a_cure() {
        let query = "?incident=tikv-18440&a=8.5.2&at=2175100&cure=2";
        let saved = SavedRun::from_query(query).expect("it is right").expect("it says something");
        let Some(RecordedInput { action: RunInput::StartStep(step), .. }) =
            saved.record.inputs.last()
        else {
            panic!("the last input starts a step");
        };
        assert_eq!(
            saved.scenario.steps[*step].title.en,
            "Set 0 TiFlash replicas, wait, then set 1"
        );
        assert_eq!(saved.to_query().as_deref(), Some(query));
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
            let error = SavedRun::from_query(query).expect_err(query);
            assert!(error.to_string().starts_with(printed), "{query}: {error}");
            assert!(!error.text().zh.is_empty());
        }
    }
}
