//! Plays a scenario at each value of its dial, and records in which runs its failure happens.

use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};

use scenario::story::{Dial, DialMistake};
use scenario::{
    ClusterConfig, ConsoleOutcome, Request, RequestOrigin, Run, RunLimit, Scenario, Wait, holds,
};
use sim::Refusal;
use sim::ids::SECOND;
use text::Lang;

use crate::{ExploreProgress, Host};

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

impl DialMarks {
    /// The index of the run that a value's pictures show: the first that has failed in the first
    /// cluster, or else the first of all.
    pub fn pictured_run(&self, value_index: usize) -> usize {
        self.by_value[value_index][0].iter().position(|ends_well| !ends_well).unwrap_or(0)
    }

    /// Whether every value has the same marks, so that the dial shows no threshold.
    pub fn are_all_alike(&self) -> bool {
        self.by_value.windows(2).all(|pair| pair[0] == pair[1])
    }
}

/// The result of playing all values of a dial.
#[derive(Debug)]
pub struct PlayedDial {
    pub marks: DialMarks,
    /// The refusals that the story's own value does not get, by value and line. A mistyped value
    /// would otherwise pass for a harmless one.
    pub refusals: Vec<RefusedLine>,
}

/// A command that a cluster has refused in some run of a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedLine {
    pub value_index: usize,
    pub line_number: usize,
    pub cluster_index: usize,
    pub refusal: Refusal,
}

/// The reason why a dial gets no marks.
#[derive(Debug)]
pub enum DialFailure {
    /// A value's run has reached a limit of the simulation. Its last steps may not have happened,
    /// so no mark would be true of it. `title` has the dial's label and the value.
    CutShort { title: String, limit: RunLimit },
    /// A goal names a node that no run has added.
    Mistake(DialMistake),
}

impl fmt::Display for DialFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DialFailure::CutShort { title, limit } => {
                write!(f, "{title}. {}", limit.text(Lang::En))
            }
            DialFailure::Mistake(mistake) => f.write_str(&mistake.notice().en),
        }
    }
}

impl std::error::Error for DialFailure {}

/// How far the runs of a dial have come.
#[derive(Clone, Copy, Debug)]
pub struct DialProgress<'a> {
    pub dial: &'a Dial,
    pub value_index: usize,
    /// The share of this value's runs that has been simulated.
    pub percent: u64,
}

impl PlayedDial {
    /// Plays each value of the story's `dial` in these clusters, with each of the seeds.
    pub fn simulate(
        dial: &Dial,
        story: &Scenario,
        clusters: &[ClusterConfig],
        seeds: [u64; RUNS_PER_VALUE],
        host: &impl Host,
    ) -> Result<PlayedDial, DialFailure> {
        let mut runs_by_value = Vec::new();
        for value_index in 0..dial.values.len() {
            runs_by_value.push(play_value(dial, story, value_index, clusters, seeds, host)?);
        }

        for (index, name) in dial.goal_names().into_iter().enumerate() {
            if !runs_by_value.iter().flatten().any(|run| run.existing_names[index]) {
                return Err(DialFailure::Mistake(name.mistake()));
            }
        }

        let mut by_value = Vec::new();
        for runs in &runs_by_value {
            let marks_of = |cluster: usize| std::array::from_fn(|run| runs[run].ends_well[cluster]);
            by_value.push((0..clusters.len()).map(marks_of).collect());
        }
        let refusals = refusals_beyond_story(&runs_by_value, dial.story_index);
        Ok(PlayedDial { marks: DialMarks { by_value }, refusals })
    }
}

/// The outcome of one run. The run itself is dropped, because it can be large.
struct RunResult {
    /// By cluster.
    ends_well: Vec<bool>,
    /// For each of the dial's goal names, whether it has existed in some cluster.
    existing_names: Vec<bool>,
    refusals: Vec<RefusedLine>,
}

impl RunResult {
    fn from_run(run: &Run, dial: &Dial, value_index: usize) -> RunResult {
        let mut existing_names = Vec::new();
        for name in dial.goal_names() {
            let mut clusters = run.clusters().iter().map(|simulated| &simulated.cluster);
            existing_names
                .push(clusters.any(|cluster| name.exists_in_run(run.scenario(), cluster)));
        }

        let mut refusals = Vec::new();
        for issued in run.issued() {
            let RequestOrigin::Step { line: line_number, .. } = issued.origin else { continue };
            for (cluster_index, outcome) in issued.outcomes.iter().enumerate() {
                if let Some(ConsoleOutcome::Refused(refusal)) = outcome {
                    let refusal = refusal.clone();
                    refusals.push(RefusedLine { value_index, line_number, cluster_index, refusal });
                }
            }
        }
        RunResult { ends_well: are_goals_met(dial, run), existing_names, refusals }
    }
}

/// Plays one value with each of the seeds.
fn play_value(
    dial: &Dial,
    story: &Scenario,
    value_index: usize,
    clusters: &[ClusterConfig],
    seeds: [u64; RUNS_PER_VALUE],
    host: &impl Host,
) -> Result<Vec<RunResult>, DialFailure> {
    let scenario = dial.scenario_at(value_index, story);
    let expected_ms = (RUNS_PER_VALUE as u64 * fixed_waits_ms(&scenario)).max(1);
    let simulated_ms = AtomicU64::new(0);
    let report = |ms| {
        let total_ms = simulated_ms.fetch_add(ms, Ordering::Relaxed) + ms;
        // A `wait until` takes time that is not known in advance.
        let percent = (100 * total_ms / expected_ms).min(99);
        host.report_progress(ExploreProgress::Dial(DialProgress { dial, value_index, percent }));
    };

    let results = host.map(&seeds, |seed| {
        let run = play_run(&scenario, clusters, *seed, report)?;
        Ok(RunResult::from_run(&run, dial, value_index))
    });
    let results: Result<Vec<RunResult>, RunLimit> = results.into_iter().collect();
    let title = scenario.title.get(Lang::En).to_owned();
    results.map_err(|limit| DialFailure::CutShort { title, limit })
}

/// The sum of a scenario's waits for a duration.
fn fixed_waits_ms(scenario: &Scenario) -> u64 {
    let mut total_ms = 0;
    for line in scenario.steps.iter().flat_map(|step| &step.lines) {
        if let Request::Wait(Wait::For(ms)) = line.request {
            total_ms += ms;
        }
    }
    total_ms
}

/// Plays the scenario of one value to its end, and calls `report` with the length of each simulated
/// stretch. As in the story, the clusters share one run, so a `wait until` waits for all of them.
fn play_run(
    scenario: &Scenario,
    clusters: &[ClusterConfig],
    seed: u64,
    report: impl Fn(u64),
) -> Result<Run, RunLimit> {
    // Each stretch ends with a check of the invariants, which is costly in a large cluster.
    const STRETCHES: u64 = 50;
    let stretch_ms = (fixed_waits_ms(scenario) / STRETCHES).max(30 * SECOND);

    let mut run = Run::new(scenario.clone(), clusters, Some(seed))
        .expect("a scenario that was read can be run");
    run.start_all_steps();
    while !run.is_idle() && run.limit().is_none() {
        let start = run.now();
        run.advance_script(start.after(stretch_ms));
        report(run.now().since(start));
    }
    match run.limit() {
        Some(limit) => Err(limit),
        None => Ok(run),
    }
}

/// For each cluster of a run, whether all goals of the dial hold.
fn are_goals_met(dial: &Dial, run: &Run) -> Vec<bool> {
    let mut results = Vec::new();
    for simulated in run.clusters() {
        let mut goals = dial.goals.iter();
        results.push(goals.all(|goal| holds(&goal.condition, &simulated.cluster) == goal.holds));
    }
    results
}

/// The refusals of all values, without repetitions, and without those that belong to the story: in
/// pd-6107, the faulty release refuses the second recovery, and that is the bug.
fn refusals_beyond_story(runs_by_value: &[Vec<RunResult>], story_index: usize) -> Vec<RefusedLine> {
    let is_alike = |a: &RefusedLine, b: &RefusedLine| {
        a.line_number == b.line_number
            && a.cluster_index == b.cluster_index
            && a.refusal == b.refusal
    };
    let refusals_at = |index: usize| runs_by_value[index].iter().flat_map(|run| &run.refusals);

    let mut all = Vec::new();
    for value_index in 0..runs_by_value.len() {
        let mut found: Vec<RefusedLine> = Vec::new();
        for refused in refusals_at(value_index) {
            let is_in_story = refusals_at(story_index).any(|known| is_alike(known, refused));
            if !is_in_story && !found.iter().any(|known| is_alike(known, refused)) {
                found.push(refused.clone());
            }
        }
        found.sort_unstable_by_key(|refused| (refused.line_number, refused.cluster_index));
        all.extend(found);
    }
    all
}

/// The seeds of a value's runs: `first`, and then the smallest others.
pub fn seeds(first: u64) -> [u64; RUNS_PER_VALUE] {
    let mut seeds = [first; RUNS_PER_VALUE];
    let others = (1..).filter(|seed| *seed != first);
    for (seed, other) in seeds[1..].iter_mut().zip(others) {
        *seed = other;
    }
    seeds
}

/// Plays the `scenario` of one value once, and returns for each cluster whether it has ended well.
pub fn ends_well(
    dial: &Dial,
    scenario: &Scenario,
    clusters: &[ClusterConfig],
    seed: u64,
) -> Result<Vec<bool>, RunLimit> {
    play_run(scenario, clusters, seed, |_| {}).map(|run| are_goals_met(dial, &run))
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use super::*;

    #[test]
    fn no_seed_is_played_twice() {
        assert_eq!(seeds(9624), [9624, 1, 2, 3, 4]);
        assert_eq!(seeds(2), [2, 1, 3, 4, 5]);
    }

    /// Records the value and the percentage of each report.
    #[derive(Default)]
    struct ProgressLog(Mutex<Vec<(usize, u64)>>);

    impl Host for ProgressLog {
        fn report_progress(&self, progress: ExploreProgress<'_>) {
            if let ExploreProgress::Dial(DialProgress { value_index, percent, .. }) = progress {
                self.0.lock().expect("nothing panics").push((value_index, percent));
            }
        }
    }

    #[test]
    fn progress_is_reported_within_a_run() {
        let file = "scenario own\nreleases 8.5.8\nstore 1,2,3 tikv\ntable t.a\n\
                    dial PAUSE from 30s 2m story 30s\ndial label en Pause\ndial say en Never.\n\
                    dial ends well if writable t.a\nstep\n    wait {PAUSE}\n";
        let story = Scenario::parse("own.scn", file).expect("it is right");
        let dial = story.dial.as_deref().expect("it has a dial");
        let clusters = [ClusterConfig::from_release(story.releases[0])];
        let log = ProgressLog::default();
        PlayedDial::simulate(dial, &story, &clusters, seeds(1), &log).expect("it has marks");

        let reports = log.0.into_inner().expect("nothing panics");
        assert_eq!(reports[..7], [(0, 20), (0, 40), (0, 60), (0, 80), (0, 99), (1, 5), (1, 10)]);
    }
}
