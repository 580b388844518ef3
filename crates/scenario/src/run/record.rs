//! What has to be kept of a run so that it can be replayed: its seed, its scenario, each world's
//! knobs, and what people did, with times. The rest follows.

use std::collections::VecDeque;

use sim::{Knobs, Millis, Release};

use super::{Run, Target};
use crate::file::Scenario;
use commands::{Problem, Request};

/// A run, as its causes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The scenario's id.
    pub scenario: String,
    pub seed: u64,
    /// The knobs each world began with, and the release they are of.
    pub worlds: Vec<(Option<Release>, Knobs)>,
    /// What people did, in order.
    pub inputs: Vec<Input>,
    /// How far the run went.
    pub until: Millis,
}

/// Something a person did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    pub at: Millis,
    pub action: RunInput,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunInput {
    StartStep(usize),
    /// Asked for something beside the scenario.
    Issue {
        request: Request,
        target: Target,
    },
    /// Named the cause of a drill's fault, by the ID of the drill that has it.
    NameCause(String),
    SetKnobs {
        world: usize,
        /// The release the knobs are of.
        release: Option<Release>,
        knobs: Knobs,
    },
}

impl Record {
    /// The same run only up to `until`, with everything done until then: where a branch begins.
    #[must_use]
    pub fn cut(&self, until: Millis) -> Record {
        let mut cut = self.clone();
        cut.inputs.retain(|input| input.at <= until);
        cut.until = cut.until.min(until);
        cut
    }

    /// Makes a run that has not begun take every step that is not optional, and end where its
    /// scenario says. Returns whether it had not begun.
    pub fn begin_all(&mut self, scenario: &Scenario) -> bool {
        if !self.inputs.is_empty() || Millis::ZERO < self.until {
            return false;
        }
        let steps = scenario.steps.iter().enumerate().filter(|(_, step)| !step.optional);
        let start = |(step, _)| Input { at: Millis::ZERO, action: RunInput::StartStep(step) };
        (self.inputs, self.until) = (steps.map(start).collect(), scenario.end);
        true
    }

    /// Drops all but the first `count` clusters, with the inputs that were only for them.
    pub fn keep_clusters(&mut self, count: usize) {
        self.worlds.truncate(count);
        self.inputs.retain(|input| match input.action {
            RunInput::Issue { target: Target::One(world), .. }
            | RunInput::SetKnobs { world, .. } => world < count,
            RunInput::Issue { target: Target::All, .. }
            | RunInput::StartStep(_)
            | RunInput::NameCause(_) => true,
        });
    }

    /// Whether it can be replayed with this scenario.
    pub fn fits(&self, scenario: &Scenario) -> bool {
        check(scenario, self).is_ok()
    }

    /// Whether `other` went through all of this, too: the same actions at the same times in the
    /// same worlds, and what it did besides came later.
    pub fn is_within(&self, other: &Record) -> bool {
        let rest = other.inputs.get(self.inputs.len()).map_or(other.until, |next| next.at);
        self.scenario == other.scenario
            && self.seed == other.seed
            && self.worlds == other.worlds
            && other.inputs.starts_with(&self.inputs)
            && self.until <= rest
    }

    /// The first action of this that `other` does not have, and when it was done.
    pub fn first_other(&self, other: &Record) -> Option<&Input> {
        self.inputs.get(self.shared(other))
    }

    /// How many actions the two begin with that are the same.
    pub fn shared(&self, other: &Record) -> usize {
        self.inputs.iter().zip(&other.inputs).take_while(|(a, b)| a == b).count()
    }
}

/// What is left to do of a record that is being replayed.
#[derive(Clone, Debug)]
pub struct Replay {
    inputs: VecDeque<Input>,
    until: Millis,
}

impl Replay {
    /// A run at its beginning, and what is to be done in it. With other knobs in the record the
    /// same inputs are performed in other worlds.
    ///
    /// # Errors
    /// If the record does not fit the scenario, or its cluster cannot be built.
    pub fn begin(scenario: Scenario, record: Record) -> Result<(Run, Replay), Problem> {
        check(&scenario, &record)?;
        let run = Run::new(scenario, &record.worlds, Some(record.seed))?;
        let replay = Replay { inputs: record.inputs.into(), until: record.until };
        Ok((run, replay))
    }

    /// Performs the inputs that are due now. Returns the moment to which time has to pass before
    /// the next call; `None` once the run is where it was left. On the way there time may pass in
    /// steps of any length.
    pub fn next(&mut self, run: &mut Run) -> Option<Millis> {
        while let Some(input) = self.inputs.pop_front_if(|input| input.at <= run.now()) {
            run.perform(input.action);
        }
        let until = self.inputs.front().map_or(self.until, |input| input.at);
        (run.now() < until && run.limit().is_none()).then_some(until)
    }

    /// The inputs that are still to be performed.
    pub fn inputs(&self) -> impl Iterator<Item = &Input> {
        self.inputs.iter()
    }

    /// Where the replay ends.
    pub fn until(&self) -> Millis {
        self.until
    }
}

impl Run {
    /// Replays a recorded run, to where it was left.
    ///
    /// # Errors
    /// If the record does not fit the scenario. Nothing is run then.
    pub fn replay(scenario: Scenario, record: &Record) -> Result<Run, Problem> {
        let (mut run, mut replay) = Replay::begin(scenario, record.clone())?;
        while let Some(until) = replay.next(&mut run) {
            run.advance(until);
        }
        Ok(run)
    }
}

pub(crate) fn check(scenario: &Scenario, record: &Record) -> Result<(), Problem> {
    if scenario.id != record.scenario {
        let (recorded, given) = (record.scenario.clone(), scenario.id.clone());
        return Err(Problem::OtherScenario { recorded, given });
    }
    let mut before = Millis::ZERO;
    for Input { at, action } in &record.inputs {
        if *at < before || record.until < *at {
            return Err(Problem::OutOfOrder(*at));
        }
        before = *at;
        match *action {
            RunInput::StartStep(step) if scenario.steps.len() <= step => {
                return Err(Problem::NoSuchStep(step));
            }
            RunInput::Issue { target: Target::One(world), .. }
            | RunInput::SetKnobs { world, .. }
                if record.worlds.len() <= world =>
            {
                return Err(Problem::NoSuchCluster(world));
            }
            RunInput::StartStep(_)
            | RunInput::Issue { .. }
            | RunInput::SetKnobs { .. }
            | RunInput::NameCause(_) => {}
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(steps: &[(u64, usize)], until: u64) -> Record {
        let input = |&(at, step): &(u64, usize)| Input {
            at: Millis(at),
            action: RunInput::StartStep(step),
        };
        Record {
            scenario: "tikv-18440".to_owned(),
            seed: 1,
            worlds: Vec::new(),
            inputs: steps.iter().map(input).collect(),
            until: Millis(until),
        }
    }

    #[test]
    fn a_run_is_within_another_that_only_did_more_later() {
        let whole = record(&[(1, 0), (5, 1)], 9);
        assert!(record(&[(1, 0)], 5).is_within(&whole));
        assert!(whole.is_within(&whole));
        assert!(
            !record(&[(1, 0)], 6).is_within(&whole),
            "it went on where the other did something"
        );
        assert!(!record(&[(2, 0)], 3).is_within(&whole));
        assert!(!record(&[(1, 0), (5, 1)], 10).is_within(&whole));
    }

    #[test]
    fn branches_differ_by_their_first_other_input() {
        let (old, new) = (record(&[(1, 0), (5, 1)], 9), record(&[(1, 0), (5, 2), (6, 1)], 9));
        assert_eq!(new.shared(&old), 1);
        assert_eq!(new.first_other(&old).map(|input| &input.action), Some(&RunInput::StartStep(2)));
        assert_eq!(record(&[(1, 0)], 3).first_other(&old), None);
    }
}
