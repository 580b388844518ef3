//! How far an exercise is solved: by the state of the cluster, whatever was typed.

use sim::ids::{MINUTE, SECOND};
use sim::{Cluster, Command, EventKind, Millis, StoreId};

use super::{Issued, Run, met};
use crate::file::{Check, Exercise, Health, Step, Text};
use commands::{Condition, Request};

/// What is repaired, and what was harmed on the way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// For each goal of the exercise, whether it is met.
    pub met: Vec<bool>,
    /// Stores that ran when the exercise began, and do not run now, although no goal demands it.
    pub stopped: Vec<StoreId>,
    /// Whether writes that a client had been acknowledged were lost since.
    pub has_lost_writes: bool,
    /// Whether clients were told to stop writing, and not to go on.
    pub has_stopped_writes: bool,
    /// How many commands were carried out since, beside those of the story.
    pub commands: usize,
    /// The optional step whose commands were run last, if it does not repair the cluster.
    pub useless_step: Option<usize>,
    /// Whether PD has had nothing to do for a while since the last command.
    pub is_idle: bool,
}

/// How long a repair has to begin. A command can wait for a heartbeat of a Region, which comes
/// every minute. TiKV: `pd-heartbeat-tick-interval`.
const TIME_TO_BEGIN: u64 = 2 * MINUTE;

/// The longest time that [`Run::settle_attempt`] adds, since some repairs never end.
const TIME_TO_SETTLE: u64 = 30 * MINUTE;

impl Run {
    /// Lets the commands of an attempt take effect: time passes until the exercise is solved, or
    /// until PD and TiUP have had nothing to do for a while.
    pub fn settle_attempt(&mut self, world: usize) {
        let (end, mut worked_at) = (self.now().after(TIME_TO_SETTLE), self.now());
        while self.can_go_towards(end.min(worked_at.after(TIME_TO_BEGIN))) {
            let Some(attempt) = self.attempt(world) else { return };
            let cluster = &self.worlds[world].cluster;
            if attempt.commands == 0 || attempt.is_solved() && !cluster.tiup().is_busy() {
                return;
            }
            if is_at_work(cluster) || !self.is_idle() {
                worked_at = self.now();
            }
            self.advance(self.now().after(SECOND));
        }
    }
}

fn is_at_work(cluster: &Cluster) -> bool {
    cluster.pd().operators().next().is_some()
        || cluster.pd().recovery().stage().is_running()
        || cluster.tiup().is_busy()
}

impl Attempt {
    /// How it stands in a cluster whose exercise began at `since`, after these commands.
    pub(super) fn of(
        exercise: &Exercise,
        steps: &[Step],
        cluster: &Cluster,
        since: Millis,
        issued: &[&Issued],
    ) -> Attempt {
        let given: Vec<&Command> = issued.iter().filter_map(|one| command(&one.request)).collect();
        let last = issued.last().map(|issued| issued.at);
        let is_useless = |(_, step): &(usize, &Step)| {
            let commands = commands_of(step);
            step.fails() && !commands.is_empty() && given.ends_with(&commands)
        };
        let useless = steps.iter().enumerate().filter(is_useless);
        // One step may end like another.
        let useless = useless.max_by_key(|(_, step)| commands_of(step).len());
        let last_load = given.iter().rfind(|command| matches!(command, Command::SetLoad { .. }));
        let events = cluster.events().iter().rev().take_while(|event| since <= event.at);
        let (mut stopped, mut has_lost_writes) = (Vec::new(), false);
        for event in events {
            has_lost_writes |= matches!(event.kind, EventKind::EntriesLost { .. });
            let (EventKind::StoreStopped(store) | EventKind::StorePanicked { store, .. }) =
                event.kind
            else {
                continue;
            };
            let runs = cluster.store(store).is_some_and(|store| store.is_running());
            if !runs && !exercise.wants_stopped(store) && !stopped.contains(&store) {
                stopped.push(store);
            }
        }
        Attempt {
            met: met(&exercise.goals, cluster),
            stopped,
            has_lost_writes,
            has_stopped_writes: matches!(
                last_load,
                Some(Command::SetLoad { writes_per_minute: 0, .. })
            ),
            commands: given.len(),
            useless_step: useless.map(|(at, _)| at),
            is_idle: last.is_some_and(|at| at.after(TIME_TO_BEGIN) <= cluster.now())
                && !is_at_work(cluster),
        }
    }

    /// Whether all goals are met, and nothing was harmed.
    pub fn is_solved(&self) -> bool {
        let is_harmed = !self.stopped.is_empty() || self.has_lost_writes || self.has_stopped_writes;
        self.met.iter().all(|met| *met) && !is_harmed
    }
}

impl Exercise {
    /// Whether it is about the failure of this store.
    fn wants_stopped(&self, store: StoreId) -> bool {
        let is_wanted = |goal: &Check| {
            matches!(&goal.condition, Condition::Disconnected(stores)
                if goal.holds && stores.contains(&store))
        };
        self.goals.iter().any(is_wanted)
    }
}

fn commands_of(step: &Step) -> Vec<&Command> {
    step.lines.iter().filter_map(|line| command(&line.request)).collect()
}

fn command(request: &Request) -> Option<&Command> {
    match request {
        Request::Command(command) => Some(command),
        Request::Query(_) | Request::Wait(_) => None,
    }
}

impl Step {
    /// What comes of it, if the scenario says so.
    pub fn outcome(&self) -> Option<&(Health, Text)> {
        self.looks.iter().find_map(|look| look.outcome.as_ref())
    }

    /// Whether it is offered, and said to leave something broken.
    fn fails(&self) -> bool {
        let mut outcomes = self.looks.iter().filter_map(|look| look.outcome.as_ref());
        self.optional && outcomes.any(|(health, _)| *health == Health::Broken)
    }
}
