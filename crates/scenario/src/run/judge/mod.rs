//! The judge of exercises, for the page and the command line alike.
//!
//! An exercise is solved if the run began as the scenario says, and its goals have held for a
//! while after the last command without harm. The judge looks at the cluster, not at how the
//! learner got there; only `forbid` is about commands. The cause graph ties each harm to a command.

mod blame;
mod harm;
mod outage;
mod watch;

use commands::Request;
use sim::file::FileCommand;
use sim::ids::{MINUTE, SECOND};
use sim::{Cluster, Command, Millis, TableCommand};

use super::record::RunInput;
use super::{Issued, Outcome, Run, holds, met};
use crate::file::{Ban, Criterion, Exercise, Role, Step, Text};
pub use blame::Blame;
pub use harm::{Foul, Harm};
pub(super) use watch::Watch;

/// How far an exercise is solved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// For each goal of the exercise, whether it is met now.
    pub met: Vec<bool>,
    /// The damage beyond what the exercise allows.
    pub harms: Vec<Harm>,
    /// Why the run does not count, whatever it has reached.
    pub foul: Option<Foul>,
    /// The number of commands that were carried out, beside those of the story.
    pub commands: usize,
    /// The listed mistake that the learner has made.
    pub useless_step: Option<usize>,
    /// Whether PD has had nothing to do for a while since the last command.
    pub is_idle: bool,
    /// Whether a solution of the scenario was played.
    pub is_played: bool,
    /// The hints that respond to what was tried.
    pub responses: Vec<Text>,
    /// The time for which the goals still have to hold.
    pub hold_left_ms: u64,
    /// The total time in which some table was not writable.
    pub downtime_ms: u64,
    pub lost_writes: u64,
    /// The time from the start until the goals were reached, or until now.
    pub elapsed_ms: u64,
}

impl Attempt {
    /// Whether all goals are met at this moment, without harm.
    pub fn is_met(&self) -> bool {
        self.met.iter().all(|met| *met) && self.harms.is_empty()
    }

    /// Whether the goals have also kept holding, in a run that counts.
    pub fn is_solved(&self) -> bool {
        self.is_met() && self.hold_left_ms == 0 && self.foul.is_none()
    }

    /// Whether only starting over can solve the exercise.
    pub fn is_lost(&self) -> bool {
        self.foul.is_some() || self.harms.iter().any(Harm::is_final)
    }
}

/// How long a repair has to begin. A command can wait for a heartbeat of a Region, which comes
/// every minute. TiKV: `pd-heartbeat-tick-interval`.
const TIME_TO_BEGIN: u64 = 2 * MINUTE;

/// The longest time that [`Run::settle_attempt`] waits for the goals, since some repairs never end.
const TIME_TO_SETTLE: u64 = 30 * MINUTE;

impl Exercise {
    /// How long the goals have to hold. By default that is as long as a store trusts a cached
    /// address, and as a Region can wait for its next heartbeat.
    pub fn hold_ms(&self) -> u64 {
        self.rules.hold_ms.unwrap_or(MINUTE)
    }
}

impl Run {
    /// How far the scenario's exercise is solved in this world. `None` if it has none, and before
    /// it begins.
    pub fn attempt(&self, world: usize) -> Option<Attempt> {
        let (exercise, watch) = (self.scenario.exercise.as_ref()?, self.watch.as_ref()?);
        self.exercise_start()?;
        let (cluster, seen) = (&self.worlds[world].cluster, &watch.worlds[world]);
        let tried: Vec<&Issued> = self.tried(world).collect();
        let done = tried.iter().filter(|issued| issued.outcomes[world] == Some(Outcome::Done));
        let done: Vec<&Issued> = done.copied().collect();
        let last = done.last().map(|issued| issued.at);
        let met = met(&exercise.goals, cluster);

        let mut harms = seen.final_harms(exercise, cluster);
        for (ban, reason) in &exercise.rules.bans {
            if let Ban::Command(words) = ban
                && done.iter().any(|issued| begins_with(&issued.request, words))
            {
                harms.push(Harm::Banned(ban.clone(), reason.clone()));
            }
        }
        harms.extend(seen.present_harms(exercise, cluster));

        let reached = seen.met_since.filter(|_| met.iter().all(|met| *met));
        let held = reached.map(|since| self.now().since(since.max(last.unwrap_or(since))));
        let responses = exercise.responses.iter().filter(|response| {
            let is_so = |criterion| applies(criterion, cluster, &tried, tried.last(), world);
            !tried.is_empty() && response.criteria.iter().all(is_so)
        });
        let mut steps = tried.iter().filter_map(|issued| issued.origin.step());
        Some(Attempt {
            met,
            harms,
            foul: self.foul(world, seen.was_met),
            commands: done.len(),
            useless_step: listed_mistake(&self.scenario.steps, &tried, &done),
            is_idle: last.is_some_and(|at| at.after(TIME_TO_BEGIN) <= self.now())
                && !is_at_work(cluster),
            is_played: steps.any(|step| self.scenario.steps[step].is_solution()),
            responses: responses.map(|response| response.text.clone()).collect(),
            hold_left_ms: exercise.hold_ms().saturating_sub(held.unwrap_or(0)),
            downtime_ms: seen.downtime_ms(self.now()),
            lost_writes: seen.lost_writes(cluster),
            elapsed_ms: reached.unwrap_or(self.now()).since(seen.since),
        })
    }

    /// The requests for this world since the exercise began, beside those of the story.
    pub fn tried(&self, world: usize) -> impl Iterator<Item = &Issued> {
        let first = self.watch.as_ref().map_or(self.issued.len(), |watch| watch.first);
        self.issued[first..]
            .iter()
            .filter(move |issued| !self.is_of_story(issued) && issued.outcomes[world].is_some())
    }

    /// The ID of the cause that the learner named last before the repair began.
    pub fn named_cause(&self) -> Option<&str> {
        self.named_cause.as_deref()
    }

    /// Whether the learner has changed the first world. A refused command has not, so it can test
    /// a suspicion.
    pub fn is_repair_begun(&self) -> bool {
        self.tried(0).any(|it| it.outcomes[0] == Some(Outcome::Done) && is_change(&it.request))
    }

    /// Lets the commands of an attempt take effect: time passes until the exercise is solved or
    /// lost, or until PD and TiUP have had nothing to do for a while.
    pub fn settle_attempt(&mut self, world: usize) {
        let mut settling = Settling::begin(self, world);
        while settling.step(self) {}
    }

    /// The choices of a step's prediction that are right in the first world at this moment.
    pub(super) fn right_choices_now(&self, step: usize) -> Vec<usize> {
        let Some(prediction) = &self.scenario.steps[step].prediction else { return Vec::new() };
        let own = self.issued.iter().filter(|issued| issued.origin.step() == Some(step));
        let (own, cluster): (Vec<&Issued>, _) = (own.collect(), &self.worlds[0].cluster);
        let is_right = |choice: &usize| {
            let criteria = &prediction.choices[*choice].criteria;
            let is_so = |criterion| applies(criterion, cluster, &own, own.first(), 0);
            !criteria.is_empty() && criteria.iter().all(is_so)
        };
        (0..prediction.choices.len()).filter(is_right).collect()
    }

    fn is_of_story(&self, issued: &Issued) -> bool {
        issued.origin.step().is_some_and(|step| !self.scenario.steps[step].optional)
    }

    /// Compares the record with the start that the scenario gives.
    fn foul(&self, world: usize, was_met: bool) -> Option<Foul> {
        let (scenario, record) = (&self.scenario, &self.record);
        let release = scenario.releases[0];
        let mut story = Vec::new();
        let mut is_changed = record.worlds[world] != (Some(release), release.knobs());
        for input in &record.inputs {
            match input.action {
                RunInput::SetKnobs { world: of, knobs, .. } => {
                    is_changed |= of == world && knobs != release.knobs();
                }
                RunInput::StartStep(step) if !scenario.steps[step].optional => {
                    story.push((step, input.at));
                }
                RunInput::StartStep(_) | RunInput::Issue { .. } | RunInput::NameCause(_) => {}
            }
        }
        if is_changed {
            return Some(Foul::OtherRelease(release));
        }
        if record.seed != scenario.seed {
            return Some(Foul::OtherSeed);
        }
        let mut early = self.issued[..self.watch.as_ref()?.first].iter();
        let is_own = |issued: &&Issued| {
            !self.is_of_story(issued) && issued.outcomes[world] == Some(Outcome::Done)
        };
        if let Some(issued) = early.find(is_own) {
            return Some(Foul::EarlyCommand(issued.request.to_string()));
        }
        // Readers pause between steps, which is only a foul if the pause has done the work.
        let has_paused = story.iter().any(|(_, at)| Millis::ZERO < *at);
        let is_in_order = story.is_sorted_by(|(a, _), (b, _)| a < b);
        (!is_in_order || was_met && has_paused).then_some(Foul::OtherSteps)
    }
}

/// [`Run::settle_attempt`] in steps, for a caller that must not block.
#[derive(Clone, Copy, Debug)]
pub struct Settling {
    world: usize,
    end: Millis,
    /// When the goals last held, or the cluster or the script last had something to do.
    worked_at: Millis,
}

impl Settling {
    /// Begins at the run's present moment.
    pub fn begin(run: &Run, world: usize) -> Settling {
        let hold_ms = run.scenario.exercise.as_ref().map_or(0, Exercise::hold_ms);
        let end = run.now().after(TIME_TO_SETTLE).after(hold_ms);
        Settling { world, end, worked_at: run.now() }
    }

    /// Lets five seconds pass. Returns `false` instead once the attempt has settled.
    pub fn step(&mut self, run: &mut Run) -> bool {
        if !run.can_go_towards(self.end.min(self.worked_at.after(TIME_TO_BEGIN))) {
            return false;
        }
        let Some(attempt) = run.attempt(self.world) else { return false };
        let is_untried = attempt.commands == 0 && !attempt.is_met() && run.is_idle();
        if is_untried || attempt.is_solved() || attempt.is_lost() {
            return false;
        }
        if attempt.is_met() || is_at_work(&run.worlds[self.world].cluster) || !run.is_idle() {
            self.worked_at = run.now();
        }
        run.advance(run.now().after(5 * SECOND));
        true
    }
}

/// Whether a request can change the cluster. Writing a file and selecting a database only prepare.
pub fn is_change(request: &Request) -> bool {
    let Request::Command(command) = request else { return false };
    !matches!(command, Command::File(FileCommand::Write(..)) | Command::Table(TableCommand::Use(_)))
}

fn is_at_work(cluster: &Cluster) -> bool {
    cluster.pd().operators().next().is_some()
        || cluster.pd().recovery().stage().is_running()
        || cluster.tiup().is_busy()
}

/// Whether a criterion holds after the requests `tried`. `refused` is about `subject`.
fn applies(
    criterion: &Criterion,
    cluster: &Cluster,
    tried: &[&Issued],
    subject: Option<&&Issued>,
    world: usize,
) -> bool {
    match criterion {
        Criterion::State(check) => holds(&check.condition, cluster) == check.holds,
        Criterion::Tried { holds, words } => {
            tried.iter().any(|issued| begins_with(&issued.request, words)) == *holds
        }
        Criterion::Refused { holds, text } => {
            let outcome = subject.and_then(|issued| issued.outcomes[world].as_ref());
            matches!(outcome, Some(Outcome::Refused(why)) if why.to_string().contains(text))
                == *holds
        }
    }
}

/// Whether a request, as it is printed, begins with these whole words, in any case. A flag among
/// them may stand anywhere.
fn begins_with(request: &Request, words: &str) -> bool {
    let (line, words) = (request.to_string().to_lowercase(), words.to_lowercase());
    let (flags, start): (Vec<&str>, Vec<&str>) =
        words.split(' ').partition(|word| word.starts_with("--"));
    let rest = line.strip_prefix(&start.join(" "));
    rest.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
        && flags.iter().all(|flag| line.split([' ', '=']).any(|word| word == *flag))
}

/// The mistake that matches the commands that were tried, or those that were carried out.
fn listed_mistake(steps: &[Step], tried: &[&Issued], done: &[&Issued]) -> Option<usize> {
    let given = [tried, done].map(|issued| commands(issued.iter().map(|one| &one.request)));
    let mistakes = steps.iter().enumerate().filter(|(_, step)| step.is_mistake());
    let made = mistakes.filter_map(|(at, step)| {
        let own = commands(step.lines.iter().map(|line| &line.request));
        // A lesson's mistake is often the right command without its preparation.
        let is_like = |given: &Vec<&Command>| match step.role {
            Role::Mistake => *given == own,
            Role::Plain | Role::Solution => given.ends_with(&own),
        };
        let is_made = !own.is_empty() && given.iter().any(is_like);
        is_made.then_some((own.len(), at))
    });
    // One mistake may end like another.
    made.max().map(|(_, at)| at)
}

fn commands<'a>(requests: impl Iterator<Item = &'a Request>) -> Vec<&'a Command> {
    let command = |request: &'a Request| match request {
        Request::Command(command) => Some(command),
        Request::Query(_) | Request::Wait(_) => None,
    };
    requests.filter_map(command).collect()
}
