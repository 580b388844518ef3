//! Deals a drill on a user's cluster. [`scenario::deal`] places a drill there, and a *trial* then
//! plays it: the student gets it only if its fault shows its symptom and its first solution passes.
//! Simulated time is costly, so the [`Dealer`] tries one drill at a time, in short slices of work.

use std::collections::VecDeque;

use scenario::deal::{self, DrillCluster};
use scenario::variant::split_mix64;
use scenario::{
    AttemptSettler, Claim, ConsoleOutcome, IssuedRequest, Request, Run, RunInput, Scenario, Text,
    holds, library,
};
use sim::ids::{MINUTE, SECOND};
use sim::sorted::StableSort;
use text::text;

use crate::lesson::{Lesson, stable_hash};
use crate::replay::WORK_PER_SLICE;
use crate::verdict::passes;

/// The longest that a solution may take in a trial. A wait that is never met would go on for twice
/// as long.
const MAX_SOLUTION_MS: u64 = 15 * MINUTE;

/// A drill that is not dealt on a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedDrill {
    pub id: &'static str,
    pub reason: Text,
}

/// The state of a [`Dealer`] after a slice of work.
pub enum DealStatus<'a> {
    Working,
    /// The run is at the moment at which a student would take over. If its drill is dealt, that is
    /// the next status other than `Working`.
    AtStart(&'a Run),
    Dealt(Box<Scenario>),
    /// Every drill was skipped.
    NoDrill,
}

/// Finds the first of some drills that works on a cluster.
pub struct Dealer {
    cluster: DrillCluster,
    number: u32,
    /// The drills that have not been placed on the cluster yet.
    unplaced: VecDeque<&'static str>,
    /// The drills that fit the cluster, and wait for their trial.
    placed: VecDeque<Scenario>,
    trial: Option<Trial>,
    /// Whether the one placed drill has passed its trial earlier.
    is_reopening: bool,
    skipped: Vec<SkippedDrill>,
}

impl Dealer {
    /// Tries the drills with the IDs `causes`, in this order. `number` chooses their victims.
    pub fn new(cluster: DrillCluster, number: u32, causes: &[&'static str]) -> Dealer {
        Dealer {
            cluster,
            number,
            unplaced: causes.iter().copied().collect(),
            placed: VecDeque::new(),
            trial: None,
            is_reopening: false,
            skipped: Vec::new(),
        }
    }

    /// Plays the story of a drill that was dealt earlier, and deals it again without a trial.
    /// `None` for any other scenario.
    pub fn reopen(scenario: Scenario) -> Option<Dealer> {
        let cluster = scenario.deal.as_ref()?.cluster.clone();
        let mut others = library::DRILLS.to_vec();
        others.retain(|id| *id != scenario.id);
        let dealer = Dealer::new(cluster, scenario.variant, &others);
        Some(Dealer { placed: [scenario].into(), is_reopening: true, ..dealer })
    }

    /// The `causes` in the order that `number` gives them.
    pub fn shuffled(causes: &[&'static str], number: u32) -> Vec<&'static str> {
        let mut causes = causes.to_vec();
        causes.stable_sort_by_key(|id| split_mix64(stable_hash(id) ^ u64::from(number)));
        causes
    }

    /// The drills that do not fit the cluster, and those that have failed their trial so far.
    pub fn skipped(&self) -> &[SkippedDrill] {
        &self.skipped
    }

    /// Does about one frame of work.
    pub fn work_slice(&mut self) -> DealStatus<'_> {
        // All drills are placed first, so that the skipped ones do not tell which is dealt.
        if let Some(id) = self.unplaced.pop_front() {
            match deal::deal(&self.cluster, id, self.number) {
                Ok(scenario) => self.placed.push_back(scenario),
                Err(misfit) => self.skip(id, Text::from_fn(|lang| misfit.text(lang))),
            }
            return DealStatus::Working;
        }

        let Some(mut trial) = self.trial.take() else {
            let Some(scenario) = self.placed.pop_front() else { return DealStatus::NoDrill };
            self.trial = Some(Trial::new(scenario, self.is_reopening));
            return DealStatus::Working;
        };
        match trial.work_slice() {
            TrialStatus::Running => {
                self.trial = Some(trial);
                DealStatus::Working
            }
            TrialStatus::AtStart => DealStatus::AtStart(&self.trial.insert(trial).run),
            TrialStatus::Passed => DealStatus::Dealt(Box::new(trial.run.scenario().clone())),
            TrialStatus::Failed(reason) => {
                self.skip(&trial.run.scenario().id, reason);
                DealStatus::Working
            }
        }
    }

    /// Works until a drill is dealt; `None` if every drill is skipped.
    pub fn finish(&mut self) -> Option<Scenario> {
        loop {
            match self.work_slice() {
                DealStatus::Working | DealStatus::AtStart(_) => {}
                DealStatus::Dealt(scenario) => return Some(*scenario),
                DealStatus::NoDrill => return None,
            }
        }
    }

    fn skip(&mut self, id: &str, reason: Text) {
        let id = library::DRILLS.iter().find(|known| **known == id);
        self.skipped.push(SkippedDrill { id: id.expect("only drills are placed"), reason });
        self.skipped.stable_sort_by_key(|skipped| skipped.id);
    }
}

/// Identifies a dealt drill among exercises: the key of its cluster in a course, and its cause. All
/// deals of one cause are attempts at the same exercise. `None` for any other scenario.
pub fn dealt_exercise_key(scenario: &Scenario) -> Option<String> {
    let cluster = Lesson::from_drill_cluster(&scenario.deal.as_ref()?.cluster);
    Some(super::cause_key(&cluster.key(), &scenario.id))
}

/// One run of a drill: its story, and then its first solution.
struct Trial {
    run: Run,
    phase: TrialPhase,
    is_only_story: bool,
}

enum TrialPhase {
    Story,
    AtStart,
    Solution,
    /// The solution's lines are done, and its goals have to hold.
    Settling(AttemptSettler),
}

enum TrialStatus {
    Running,
    AtStart,
    Passed,
    Failed(Text),
}

impl Trial {
    fn new(scenario: Scenario, is_only_story: bool) -> Trial {
        let run = Run::with_story_queued(scenario);
        Trial { run, phase: TrialPhase::Story, is_only_story }
    }

    fn work_slice(&mut self) -> TrialStatus {
        let pause_at = self.run.work() + WORK_PER_SLICE;
        loop {
            let status = self.step();
            if !matches!(status, TrialStatus::Running) || self.run.work() >= pause_at {
                return status;
            }
        }
    }

    /// Advances the run by at most a few simulated seconds.
    fn step(&mut self) -> TrialStatus {
        let run = &mut self.run;
        let is_playing = !run.is_idle() && run.limit().is_none();
        if !self.is_only_story
            && let Some(command) = refused_command(run)
        {
            return TrialStatus::Failed(Text::from_fn(|lang| text!(lang, "deal-refused", command)));
        }

        if run.exercise_start().is_some_and(|start| run.now().since(start) > MAX_SOLUTION_MS) {
            return failed("deal-not-solved");
        }

        match &mut self.phase {
            TrialPhase::Story | TrialPhase::Solution if is_playing => {
                run.advance_script(run.now().after(SECOND));
            }
            TrialPhase::Story if self.is_only_story || shows_symptom(run) => {
                self.phase = TrialPhase::AtStart;
                return TrialStatus::AtStart;
            }
            TrialPhase::Story => return failed("deal-no-symptom"),
            TrialPhase::AtStart if self.is_only_story => return TrialStatus::Passed,
            TrialPhase::AtStart => {
                run.perform(RunInput::NameCause(run.scenario().id.clone()));
                run.start_step(run.scenario().solution_step().expect("each drill has a solution"));
                self.phase = TrialPhase::Solution;
            }
            TrialPhase::Solution => self.phase = TrialPhase::Settling(AttemptSettler::new(run, 0)),
            TrialPhase::Settling(settler) => {
                if !settler.step(run) {
                    return if passes(run) {
                        TrialStatus::Passed
                    } else {
                        failed("deal-not-solved")
                    };
                }
            }
        }
        TrialStatus::Running
    }
}

fn failed(key: &'static str) -> TrialStatus {
    TrialStatus::Failed(Text::from_fn(|lang| lang.text(key).to_owned()))
}

/// The first command that the cluster has refused.
fn refused_command(run: &Run) -> Option<String> {
    let is_refused =
        |issued: &&IssuedRequest| matches!(issued.outcomes[0], Some(ConsoleOutcome::Refused(_)));
    let refused = run.issued().iter().find(is_refused)?;
    Some(run.command_text(&refused.request))
}

/// Whether the story has gone as it is written and left a goal open, and the conditions that it
/// checks after its last wait hold. Those are the symptom that the ticket reports.
fn shows_symptom(run: &Run) -> bool {
    let lines = &run.scenario().steps[0].lines;
    let last_wait = lines.iter().rposition(|line| matches!(line.request, Request::Wait(_)));
    let mut checks = lines[last_wait.unwrap_or(0)..].iter().flat_map(|line| &line.checks);
    let is_as_told = checks.all(|check| match &check.claim {
        Claim::Condition(condition) => holds(condition, &run.clusters()[0].cluster) == check.holds,
        // These only quote how the tools report that state.
        Claim::Refused(_) | Claim::Answer(_) | Claim::Log(..) => true,
    });
    let has_timed_out =
        |issued: &IssuedRequest| matches!(issued.outcomes[0], Some(ConsoleOutcome::NotReached(_)));
    is_as_told
        && !run.issued().iter().any(has_timed_out)
        && run.attempt(0).is_some_and(|attempt| attempt.goals_met.contains(&false))
}
