//! Records and replays a run. The simulation is deterministic, so a record needs only the scenario,
//! the seed, each cluster's release and behaviors, and the user's inputs with their times.
//! [`Run::exercise_status`] decides from these whether an incident's exercise is open.

use std::collections::VecDeque;

use sim::{Millis, Release, ReleaseBehaviors, Version};

use super::implied_status::implied_exercise_status;
use super::{ClusterTarget, Run};
use crate::file::{Scenario, StepRole};
use crate::release_note::release_named;
use crate::revision::essential_script;
use commands::{Problem, Request};

/// Everything that is needed to replay a run of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunRecord {
    pub scenario_id: String,
    pub seed: u64,
    /// The release and the behaviors with which each cluster began.
    pub clusters: Vec<ClusterConfig>,
    /// The user's inputs, in order.
    pub inputs: Vec<RecordedInput>,
    /// How far the run went.
    pub until: Millis,
    /// Whether the user has taken up the scenario's exercise. The course, the command line and
    /// versions before 0.5.0 do not say: see [`Run::exercise_status`].
    pub exercise: Option<ExerciseStatus>,
}

/// Whether a run goes on as the scenario's exercise or as free play. It decides what the page
/// shows, and where it sends commands. Neither the simulation nor the judge reads it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExerciseStatus {
    Open,
    Closed,
}

/// The release and the behaviors that a simulated cluster runs.
#[derive(Clone, Copy, Debug, Eq)]
pub struct ClusterConfig {
    /// `None` if the behaviors are a mixture that is not named after a release.
    pub release: Option<Release>,
    pub behaviors: ReleaseBehaviors,
    /// The patch release that the user has typed, such as 7.5.6 for the release 7.5.5.
    pub version: Option<Version>,
}

/// The typed version does not change the simulation, so equality ignores it.
impl PartialEq for ClusterConfig {
    fn eq(&self, other: &ClusterConfig) -> bool {
        self.release == other.release && self.behaviors == other.behaviors
    }
}

impl ClusterConfig {
    /// The release that is simulated for a name in an address or a flag.
    pub fn from_name(name: &str) -> Option<ClusterConfig> {
        let release = release_named(name)?;
        // A typed 7.5.5 also wins over a scenario that says 7.5.6.
        let first_patch =
            Version::parse_plain(name).filter(|typed| typed.to_string() == release.name());
        let version = Release::later_patch(name).or(first_patch);
        Some(ClusterConfig { version, ..ClusterConfig::from_release(release) })
    }

    /// A release with its own behaviors.
    pub fn from_release(release: Release) -> ClusterConfig {
        ClusterConfig { release: Some(release), behaviors: release.behaviors(), version: None }
    }

    /// Behaviors that are not named after a release.
    pub fn from_behaviors(behaviors: ReleaseBehaviors) -> ClusterConfig {
        ClusterConfig { release: None, behaviors, version: None }
    }

    /// The name of its release, as the user or else the scenario's author has written it.
    pub fn release_name(&self, scenario: &Scenario) -> Option<String> {
        let typed = self.version.map(|version| version.to_string());
        typed.or_else(|| Some(scenario.release_name(self.release?)))
    }
}

/// A user input, with its simulated time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedInput {
    pub at: Millis,
    pub action: RunInput,
}

/// A way in which the user changes a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunInput {
    /// Starts the scenario's step with this index.
    StartStep(usize),
    /// Issues a command, query or wait that is not part of the scenario.
    Issue { request: Request, target: ClusterTarget },
    /// Names the cause of a drill's fault, by the ID of the drill that has it.
    NameCause(String),
    /// Switches a running cluster to other behaviors.
    SetBehaviors {
        cluster_index: usize,
        /// The release that has these behaviors; `None` for a mixture.
        release: Option<Release>,
        behaviors: ReleaseBehaviors,
    },
}

impl RunRecord {
    /// A copy that ends at `until`, including the inputs at that moment. A branch starts from it.
    #[must_use]
    pub fn truncated(&self, until: Millis) -> RunRecord {
        let mut truncated = self.clone();
        truncated.inputs.retain(|input| input.at <= until);
        truncated.until = truncated.until.min(until);
        truncated
    }

    /// If the record is still empty, makes it play all non-optional steps up to the scenario's
    /// `end`. Returns whether it was empty.
    pub fn start_all_steps(&mut self, scenario: &Scenario) -> bool {
        if !self.inputs.is_empty() || self.until > Millis::ZERO {
            return false;
        }
        let steps = scenario.steps.iter().enumerate().filter(|(_, step)| !step.optional);
        let start =
            |(index, _)| RecordedInput { at: Millis::ZERO, action: RunInput::StartStep(index) };
        self.inputs = steps.map(start).collect();
        self.until = scenario.end;
        true
    }

    /// Drops all but the first `count` clusters, with the inputs that were only for them.
    pub fn keep_clusters(&mut self, count: usize) {
        self.clusters.truncate(count);
        self.inputs.retain(|input| match input.action {
            RunInput::Issue { target: ClusterTarget::One(cluster_index), .. }
            | RunInput::SetBehaviors { cluster_index, .. } => cluster_index < count,
            RunInput::Issue { target: ClusterTarget::All, .. }
            | RunInput::StartStep(_)
            | RunInput::NameCause(_) => true,
        });
    }

    /// Whether it can be replayed with this scenario.
    pub fn fits(&self, scenario: &Scenario) -> bool {
        validate_record(scenario, self).is_ok()
    }

    /// Whether `other` continues this run: it starts alike, has the same inputs at the same times,
    /// and gets as far as this one before its next input.
    pub fn is_prefix_of(&self, other: &RunRecord) -> bool {
        let next_input = other.inputs.get(self.inputs.len());
        let identical_until = next_input.map_or(other.until, |input| input.at);
        self.scenario_id == other.scenario_id
            && self.seed == other.seed
            && self.clusters == other.clusters
            && other.inputs.starts_with(&self.inputs)
            && self.until <= identical_until
    }

    /// This record's first input after those that it has in common with `other`.
    pub fn first_differing_input(&self, other: &RunRecord) -> Option<&RecordedInput> {
        self.inputs.get(self.common_input_count(other))
    }

    /// The length of the common prefix of the two records' inputs.
    pub fn common_input_count(&self, other: &RunRecord) -> usize {
        self.inputs.iter().zip(&other.inputs).take_while(|(a, b)| a == b).count()
    }
}

/// The remaining inputs of a record that is being replayed.
#[derive(Clone, Debug)]
pub struct Replay {
    inputs: VecDeque<RecordedInput>,
    until: Millis,
}

impl Replay {
    /// Creates a run at time zero, and the replay that feeds it the record's inputs. To try the
    /// same inputs in other releases, change the record's clusters first.
    ///
    /// # Errors
    /// If the record does not fit the scenario, or its cluster cannot be built.
    pub fn begin(scenario: Scenario, record: RunRecord) -> Result<(Run, Replay), Problem> {
        validate_record(&scenario, &record)?;
        let mut run = Run::new(scenario, &record.clusters, Some(record.seed))?;
        run.record.exercise = record.exercise;
        let replay = Replay { inputs: record.inputs.into(), until: record.until };
        Ok((run, replay))
    }

    /// Performs the inputs that are due now. Returns the moment to which the caller has to advance
    /// the run, in slices of any length, before calling again; `None` once the replay is over.
    pub fn perform_due_inputs(&mut self, run: &mut Run) -> Option<Millis> {
        while let Some(input) = self.inputs.pop_front_if(|input| input.at <= run.now()) {
            run.perform(input.action);
        }
        let until = self.inputs.front().map_or(self.until, |input| input.at);
        (run.now() < until && run.limit().is_none()).then_some(until)
    }

    /// The inputs that are still to be performed.
    pub fn inputs(&self) -> impl Iterator<Item = &RecordedInput> {
        self.inputs.iter()
    }

    /// Where the replay ends.
    pub fn until(&self) -> Millis {
        self.until
    }
}

impl Run {
    /// Replays a record to its end.
    ///
    /// # Errors
    /// If the record does not fit the scenario. Nothing is run then.
    pub fn replay(scenario: Scenario, record: &RunRecord) -> Result<Run, Problem> {
        let (mut run, mut replay) = Replay::begin(scenario, record.clone())?;
        while let Some(until) = replay.perform_due_inputs(&mut run) {
            run.advance(until);
        }
        Ok(run)
    }

    /// The status that the record states, or else the one that its inputs so far imply.
    pub fn exercise_status(&self) -> ExerciseStatus {
        self.record.exercise.unwrap_or_else(|| implied_exercise_status(self))
    }

    /// States in the record whether the exercise is open. `None` leaves that unsaid.
    pub fn set_exercise_status(&mut self, status: Option<ExerciseStatus>) {
        self.record.exercise = status;
    }
}

/// Checks that the record belongs to the scenario, that its inputs are in order of time, and that
/// they refer to existing steps and clusters.
pub(crate) fn validate_record(scenario: &Scenario, record: &RunRecord) -> Result<(), Problem> {
    if scenario.id != record.scenario_id {
        return Err(Problem::OtherScenario {
            recorded: record.scenario_id.clone(),
            given: scenario.id.clone(),
        });
    }

    let mut previous_at = Millis::ZERO;
    for RecordedInput { at, action } in &record.inputs {
        if *at < previous_at || *at > record.until {
            return Err(Problem::OutOfOrder(*at));
        }
        previous_at = *at;
        match *action {
            RunInput::StartStep(step) if step >= scenario.steps.len() => {
                return Err(Problem::NoSuchStep(step));
            }
            RunInput::Issue { target: ClusterTarget::One(cluster_index), .. }
            | RunInput::SetBehaviors { cluster_index, .. }
                if cluster_index >= record.clusters.len() =>
            {
                return Err(Problem::NoSuchCluster(cluster_index));
            }
            RunInput::StartStep(_)
            | RunInput::Issue { .. }
            | RunInput::SetBehaviors { .. }
            | RunInput::NameCause(_) => {}
        }
    }
    Ok(())
}

/// Whether a run of the `earlier` scenario, with this `record`, is the same run in `scenario`. The
/// two may differ in their prose, their mistakes, and the solutions that the run has not played.
pub fn can_continue_in(scenario: &Scenario, earlier: &Scenario, record: &RunRecord) -> bool {
    // A run refers to steps by their index, which also counts the mistakes.
    let roles = |scenario: &Scenario| -> Vec<StepRole> {
        scenario.steps.iter().map(|step| step.role).collect()
    };
    if roles(earlier) != roles(scenario) {
        return false;
    }

    let mut updated = earlier.clone();
    for (index, step) in updated.steps.iter_mut().enumerate() {
        let is_played =
            record.inputs.iter().any(|input| input.action == RunInput::StartStep(index));
        if step.role == StepRole::Solution && !is_played {
            step.clone_from(&scenario.steps[index]);
        }
    }
    essential_script(updated) == essential_script(scenario.clone())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(steps: &[(u64, usize)], until: u64) -> RunRecord {
        let input = |&(at, step): &(u64, usize)| RecordedInput {
            at: Millis(at),
            action: RunInput::StartStep(step),
        };
        RunRecord {
            scenario_id: "tikv-18440".to_owned(),
            seed: 1,
            clusters: Vec::new(),
            inputs: steps.iter().map(input).collect(),
            until: Millis(until),
            exercise: None,
        }
    }

    #[test]
    fn a_run_is_within_another_that_only_did_more_later() {
        let whole = record(&[(1, 0), (5, 1)], 9);
        assert!(record(&[(1, 0)], 5).is_prefix_of(&whole));
        assert!(whole.is_prefix_of(&whole));
        assert!(
            !record(&[(1, 0)], 6).is_prefix_of(&whole),
            "it went on where the other did something"
        );
        assert!(!record(&[(2, 0)], 3).is_prefix_of(&whole));
        assert!(!record(&[(1, 0), (5, 1)], 10).is_prefix_of(&whole));
    }

    #[test]
    fn branches_differ_by_their_first_other_input() {
        let (old, new) = (record(&[(1, 0), (5, 1)], 9), record(&[(1, 0), (5, 2), (6, 1)], 9));
        assert_eq!(new.common_input_count(&old), 1);
        assert_eq!(
            new.first_differing_input(&old).map(|input| &input.action),
            Some(&RunInput::StartStep(2))
        );
        assert_eq!(record(&[(1, 0)], 3).first_differing_input(&old), None);
    }
}
