//! [`PlayInputs`] tell whether an edit has to be played, or has changed only words.

use scenario::{Releases, Request, Scenario, Step};
use sim::Setup;

/// All that decides how the first steps of a story play. It has none of their words.
#[derive(Clone, PartialEq)]
pub(super) struct PlayInputs {
    start: StartInputs,
    pub(super) steps: Vec<Vec<Request>>,
}

#[derive(Clone, PartialEq)]
struct StartInputs {
    setup: Setup,
    seed: u64,
    releases: Releases,
    cluster_name: Option<String>,
}

impl PlayInputs {
    /// The inputs of up to `step_count` steps.
    pub(super) fn new(scenario: &Scenario, step_count: usize) -> PlayInputs {
        let requests = |step: &Step| step.lines.iter().map(|line| line.request.clone()).collect();
        PlayInputs {
            start: StartInputs {
                setup: scenario.setup.clone(),
                seed: scenario.seed,
                releases: scenario.releases,
                cluster_name: scenario.cluster_name.clone(),
            },
            steps: scenario.steps.iter().take(step_count).map(requests).collect(),
        }
    }

    pub(super) fn releases(&self) -> Releases {
        self.start.releases
    }

    pub(super) fn step_count(&self) -> usize {
        self.steps.len()
    }

    /// Whether both stories play alike up to the end of their first `step_count` steps.
    pub(super) fn begins_like(&self, other: &PlayInputs, step_count: usize) -> bool {
        self.start == other.start && self.steps.get(..step_count) == other.steps.get(..step_count)
    }
}
