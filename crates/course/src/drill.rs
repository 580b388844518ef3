//! On-call drills: a seed selects a kind of fault and its variant.

use scenario::variant::mix;
use scenario::{Attempt, Run, Scenario, Text, library};

use crate::check::play;

/// A cluster with a hidden fault. The scenario's ID, title and steps give the fault away.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drill {
    /// The number that selects it.
    pub seed: u32,
    /// The scenario; its exercise states the symptom.
    pub scenario: Scenario,
}

/// The learner's result beside that of the known solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Debrief {
    /// Whether the learner has named the true cause.
    pub is_named: bool,
    /// The name of the true cause.
    pub cause: Text,
    /// The true cause in this cluster.
    pub explanation: Text,
    /// The learner's result.
    pub own: Score,
    /// The result of the known solution.
    pub known: Score,
    /// The lines of the known solution.
    pub solution: Vec<String>,
    /// The explanation of the known solution.
    pub solution_text: Text,
}

/// The cost of a repair, from the start of the drill.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Score {
    /// Whether the drill is solved.
    pub is_solved: bool,
    /// The number of commands that changed the cluster.
    pub commands: usize,
    /// The time in which some table was not writable.
    pub downtime_ms: u64,
    /// The number of acknowledged writes that were lost.
    pub lost_writes: u64,
    /// The time until the goals were reached.
    pub elapsed_ms: u64,
}

impl From<Attempt> for Score {
    fn from(attempt: Attempt) -> Score {
        let Attempt { commands, downtime_ms, lost_writes, elapsed_ms, .. } = attempt;
        Score { is_solved: attempt.is_solved(), commands, downtime_ms, lost_writes, elapsed_ms }
    }
}

/// The ID and name of each kind of fault.
pub fn causes() -> Vec<(&'static str, Text)> {
    let cause = |(id, _): &(&'static str, _)| Some((*id, library::load(id)?.title));
    library::DRILLS.iter().filter_map(cause).collect()
}

/// Whether an ID is that of a drill of the library.
pub fn is_drill(id: &str) -> bool {
    library::DRILLS.iter().any(|(known, _)| *known == id)
}

/// The first seed from `seed` on whose drill has another ID, so that no fault comes twice in a row.
pub fn other_than(id: &str, seed: u32) -> u32 {
    let mut seeds = (0..100).map(|offset| seed.wrapping_add(offset));
    seeds.find(|seed| kind(*seed) != Some(id)).unwrap_or(seed)
}

fn kind(seed: u32) -> Option<&'static str> {
    let at = mix(seed.into()).checked_rem(library::DRILLS.len() as u64)?;
    Some(library::DRILLS[at as usize].0)
}

impl Drill {
    /// The drill of a seed. A version with other kinds of drills may select another one; saved runs
    /// name their kind.
    pub fn new(seed: u32) -> Option<Drill> {
        Some(Drill { seed, scenario: library::load_variant(kind(seed)?, seed)? })
    }

    /// The drill of a saved run, if it is one.
    pub fn of(scenario: &Scenario) -> Option<Drill> {
        is_drill(&scenario.id).then(|| Drill { seed: scenario.variant, scenario: scenario.clone() })
    }

    /// Plays the known solution and compares it with a run. `named` is the ID of the cause that the
    /// learner chose. `None` before the drill has begun.
    pub fn debrief(&self, run: &Run, named: Option<&str>) -> Option<Debrief> {
        let scenario = &self.scenario;
        let solution = &scenario.steps[scenario.solution()?];
        let causes = |lang| Vec::from_iter(scenario.causes.iter().map(|it| it.text.get(lang)));
        Some(Debrief {
            is_named: named == Some(&scenario.id),
            cause: scenario.title.clone(),
            explanation: Text::of(|lang| causes(lang).join(" ")),
            own: run.attempt(0)?.into(),
            known: play(scenario, solution).attempt(0)?.into(),
            solution: solution.lines.iter().map(|line| line.request.to_string()).collect(),
            solution_text: solution.text.clone(),
        })
    }
}
