//! Plays a scenario at each value of its dial, and records in which runs its failure happens.

use std::fmt;

use scenario::story::Dial;
use scenario::{ClusterConfig, Run, RunLimit, Scenario, holds};
use text::Lang;

use crate::Host;

/// How often each value is played. Elections and timers depend on the seed, so near a threshold the
/// failure happens only in some runs.
pub const RUNS_PER_VALUE: usize = 5;

/// For each seed, whether the run has ended well.
pub type RunMarks = [bool; RUNS_PER_VALUE];

/// How a scenario ends at each value of its dial.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DialMarks {
    /// For each value, the marks of each cluster.
    pub by_value: Vec<Vec<RunMarks>>,
}

/// A value whose run has reached a limit of the simulation. Its last steps may not have happened,
/// so no mark would be true of it.
#[derive(Debug)]
pub struct ValueCutShort {
    /// The title of the value's run, which has the dial's label and the value.
    title: String,
    limit: RunLimit,
}

impl fmt::Display for ValueCutShort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}. {}", self.title, self.limit.text(Lang::En))
    }
}

impl std::error::Error for ValueCutShort {}

impl DialMarks {
    /// Plays each value of the story's `dial` in these clusters, with each of the seeds.
    pub fn simulate(
        dial: &Dial,
        story: &Scenario,
        clusters: &[ClusterConfig],
        seeds: [u64; RUNS_PER_VALUE],
        host: &impl Host,
    ) -> Result<DialMarks, ValueCutShort> {
        let mut by_value = Vec::new();
        for index in 0..dial.values.len() {
            let scenario = dial.scenario_at(index, story);
            let by_seed = host.map(&seeds, |seed| ends_well(dial, &scenario, clusters, *seed));
            let by_seed: Result<Vec<_>, _> = by_seed.into_iter().collect();
            let title = scenario.title.get(Lang::En).to_owned();
            let by_seed = by_seed.map_err(|limit| ValueCutShort { title, limit })?;
            let marks_of = |cluster: usize| std::array::from_fn(|run| by_seed[run][cluster]);
            by_value.push((0..clusters.len()).map(marks_of).collect());
        }
        Ok(DialMarks { by_value })
    }
}

/// The seeds of a value's runs: `first`, whose run is pictured, and then the smallest others.
pub fn seeds(first: u64) -> [u64; RUNS_PER_VALUE] {
    let mut seeds = [first; RUNS_PER_VALUE];
    let others = (1..).filter(|seed| *seed != first);
    for (seed, other) in seeds[1..].iter_mut().zip(others) {
        *seed = other;
    }
    seeds
}

/// Plays the `scenario` of one value, and returns for each cluster whether it has ended well. As in
/// the story, the clusters share one run, so a `wait until` waits for all of them.
pub fn ends_well(
    dial: &Dial,
    scenario: &Scenario,
    clusters: &[ClusterConfig],
    seed: u64,
) -> Result<Vec<bool>, RunLimit> {
    let mut run = Run::new(scenario.clone(), clusters, Some(seed))
        .expect("a scenario that was read can be run");
    run.start_all_steps();
    run.finish_script();
    if let Some(limit) = run.limit() {
        return Err(limit);
    }

    let mut results = Vec::new();
    for simulated in run.clusters() {
        let mut goals = dial.goals.iter();
        results.push(goals.all(|goal| holds(&goal.condition, &simulated.cluster) == goal.holds));
    }
    Ok(results)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_seed_is_played_twice() {
        assert_eq!(seeds(9624), [9624, 1, 2, 3, 4]);
        assert_eq!(seeds(2), [2, 1, 3, 4, 5]);
    }
}
