//! Tries random sequences on a cluster until one ends as wanted, and makes a finding of it.
//!
//! A search goes in rounds. A round's tries are independent of each other, and then its first new
//! hits are investigated. So the findings depend on the seed and the number of tries, and not on
//! the number of cores.

mod investigate;
mod story;
mod words;

use scenario::variant::mix;
use scenario::{Request, Scenario};
use sim::ids::SECOND;
use sim::prng::Prng;
use sim::sorted::Order;
use sim::{Cluster, Command, PdCommand, Release, Scheduler, SetupError};

use crate::plays::Plays;
use crate::reduce::{MOST_REGIONS, reduce};
use crate::rerun::{Playable, Sequence};
use crate::script::{Action, Script, failures};
use crate::{Aspect, Behaviors, Fact, Host, Outcome, Progress};
pub use words::step_title;

const ROUND: u64 = 24;

/// The tries after which a search for an audience gives up.
const MOST_TRIES: u64 = 240;

/// The tries in which it passes over differences that applications do not notice.
const PATIENT_TRIES: u64 = 160;

/// It reduces a cluster with more Regions, so that nobody waits long.
const FEW_REGIONS: usize = 12;

/// The time before the first try's action. Every Region has elected a leader by then.
const WARM_UP_MS: u64 = 30 * SECOND;

/// The thing that a search looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A harm that one of two releases has, and the other does not.
    Difference(Release, Release),
    /// The fewest failures that make a table unavailable, or lose an acknowledged write.
    Damage(Release),
}

/// A sequence that cannot be shortened, and the harm that it ends with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The worst harm that the search was after.
    pub fact: Fact,
    /// The release that has it.
    pub release: Release,
    /// The release that does not, in a search for differences.
    pub spared: Option<Release>,
    /// The behaviors that make the difference.
    pub behaviors: Behaviors,
    /// The sequence, without the warm-up.
    pub actions: Vec<Action>,
    /// The number of the try that hit it, from 1.
    pub found_in: u64,
    /// If a TiFlash replica is missing, its table's `PROGRESS` in each release, in percent.
    pub progress: Vec<u64>,
    /// The sequence as a story that expects the harm.
    pub scenario: Scenario,
}

impl Finding {
    /// The number of machines and links that fail in it.
    pub fn failures(&self) -> usize {
        failures(&self.actions)
    }
}

/// A try that has ended as wanted, perhaps by luck.
struct Hit {
    fact: Fact,
    release: Release,
    spared: Option<Release>,
    actions: Vec<Action>,
    number: u64,
}

/// A search, and its findings so far.
pub struct Search {
    /// The scenario whose cluster is searched.
    cluster: Scenario,
    kinds: Option<usize>,
    prelude: Vec<Action>,
    goal: Goal,
    seed: u64,
    /// The harms that the cluster has when nothing happens to it.
    before: Outcome,
    tries: u64,
    found: Vec<Finding>,
    /// The least harm that is worth a finding.
    pub least: Aspect,
}

impl Search {
    /// Begins a search on the cluster of a scenario, which is reduced if it is large. Of its steps,
    /// only the settings of PD before the first other line count, as part of the cluster.
    ///
    /// # Errors
    /// If the cluster cannot be built.
    pub fn new(cluster: Scenario, goal: Goal, seed: u64) -> Result<Search, SetupError> {
        Search::within(MOST_REGIONS, cluster, goal, seed)
    }

    /// Searches for an audience: one try after the other, up to the first finding. The result
    /// depends on the arguments alone, so it can be rehearsed.
    ///
    /// # Errors
    /// If the cluster cannot be built.
    pub fn first(
        cluster: Scenario,
        [a, b]: [Release; 2],
        seed: u64,
        host: &impl Host,
    ) -> Result<Option<Finding>, SetupError> {
        let mut search = Search::within(FEW_REGIONS, cluster, Goal::Difference(a, b), seed)?;
        for number in 1..=MOST_TRIES {
            search.least =
                if number <= PATIENT_TRIES { Aspect::TiflashMissing } else { Aspect::Lookups };
            search.round(number, host);
            if !search.found.is_empty() {
                break;
            }
        }
        Ok(search.found.pop())
    }

    fn within(
        most_regions: usize,
        cluster: Scenario,
        goal: Goal,
        seed: u64,
    ) -> Result<Search, SetupError> {
        let lines = cluster.steps.iter().take(1).flat_map(|step| &step.lines);
        let settings = lines.map_while(|line| {
            let Request::Command(command) = &line.request else { return None };
            is_setting(command).then(|| command.clone())
        });
        let settings = settings.collect();
        if most_regions < cluster.setup.regions.len() {
            return Search::reduced(cluster, settings, goal, seed);
        }
        Search::after(cluster, settings, goal, seed)
    }

    /// Begins a search on one Region of each kind. The commands complete the cluster's state, in
    /// place of the scenario's steps.
    ///
    /// # Errors
    /// If the cluster cannot be built.
    pub fn reduced(
        mut cluster: Scenario,
        mut commands: Vec<Command>,
        goal: Goal,
        seed: u64,
    ) -> Result<Search, SetupError> {
        let kinds;
        (cluster.setup, kinds) = reduce(&cluster.setup);
        // The few Regions are spread unevenly. If PD moved them, a finding would name stores that
        // share no Region in the whole cluster.
        commands.push(PdCommand::RemoveScheduler(Scheduler::BalanceRegion).into());
        Ok(Search { kinds: Some(kinds), ..Search::after(cluster, commands, goal, seed)? })
    }

    fn after(
        cluster: Scenario,
        commands: Vec<Command>,
        goal: Goal,
        seed: u64,
    ) -> Result<Search, SetupError> {
        let (Goal::Difference(release, _) | Goal::Damage(release)) = goal;
        Cluster::new(&cluster.setup, release.knobs(), seed)?;
        let mut prelude = Vec::from_iter(commands.into_iter().map(Action::Command));
        prelude.push(Action::Wait(WARM_UP_MS));
        let mut search = Search {
            cluster,
            kinds: None,
            prelude,
            goal,
            seed,
            before: Outcome::Ends(Default::default()),
            tries: 0,
            found: Vec::new(),
            least: Aspect::Lookups,
        };
        if let Goal::Damage(_) = goal {
            search.before = search.sequence(&[]).play(release.knobs(), 0).outcome;
            search.least = Aspect::Unavailable;
        }
        Ok(search)
    }

    /// The number of distinct kinds of Region, if the cluster was reduced to them.
    pub fn kinds(&self) -> Option<usize> {
        self.kinds
    }

    pub fn tries(&self) -> u64 {
        self.tries
    }

    /// The findings, the most harmful first.
    pub fn found(&self) -> &[Finding] {
        &self.found
    }

    /// The harms that a search for damage leaves out, because the cluster has them from the start.
    pub fn harms_before(&self) -> impl Iterator<Item = &Fact> {
        self.before.facts().into_iter().flatten().filter(|fact| fact.aspect <= self.least)
    }

    /// Plays one round, or less of it if that would make more than `most` tries in all.
    pub fn round(&mut self, most: u64, host: &impl Host) {
        let numbers = Vec::from_iter(self.tries + 1..=most.min(self.tries + ROUND));
        let tried =
            host.map(&numbers, |number| (!host.is_over()).then(|| self.try_one(*number, host)));
        self.tries += tried.iter().flatten().count() as u64;

        // Hits of one kind are mostly the same difference, so the smallest stands for the others.
        let mut hits = Vec::from_iter(tried.into_iter().flatten().flatten());
        hits.order_by_key(|hit| (hit.fact.aspect, hit.release, failures(&hit.actions), hit.number));
        hits.dedup_by_key(|hit| (hit.fact.aspect, hit.release));
        for hit in hits {
            if !host.is_over()
                && !self.is_known(&hit)
                && let Some(finding) = self.investigate(hit, host)
            {
                self.keep(finding);
            }
        }
    }

    fn sequence<'a>(&'a self, actions: &'a [Action]) -> Sequence<'a> {
        Sequence { setup: &self.cluster.setup, seed: self.seed, prelude: &self.prelude, actions }
    }

    /// Draws and plays the sequence of this number. Returns it if it is a hit that is new.
    fn try_one(&self, number: u64, host: &impl Host) -> Option<Hit> {
        let mut prng = Prng::new(mix(mix(self.seed) ^ number));
        let setup = &self.cluster.setup;
        let actions = match self.goal {
            Goal::Damage(_) if number % 4 == 1 => Script::unattended(&mut prng, setup),
            Goal::Damage(_) | Goal::Difference(..) => Script::ordinary(&mut prng, setup),
        };
        let harm = self.worst_harm(&actions);
        host.show(Progress::Tried { actions: &actions, is_hit: harm.is_some() });
        let (fact, release, spared) = harm?;
        let hit = Hit { fact, release, spared, actions, number };
        (!self.is_known(&hit)).then_some(hit)
    }

    /// The worst harm of a sequence that is wanted, the release that has it, and the one that not.
    fn worst_harm(&self, actions: &[Action]) -> Option<(Fact, Release, Option<Release>)> {
        let sequence = self.sequence(actions);
        let plays = Plays::of(&sequence);
        let play = |release: Release| plays.outcome(release.knobs(), 0);
        let only_in = |own: &Outcome, other: &Outcome| {
            // A finding can claim that there are dead members, but not on which store.
            let other = other.facts()?;
            let has_dead_members = other.iter().any(|it| it.aspect == Aspect::DeadMembers);
            let mut differing = own.facts()?.difference(other);
            let worst =
                differing.find(|it| it.aspect != Aspect::DeadMembers || !has_dead_members)?;
            (worst.aspect <= self.least).then(|| worst.clone())
        };
        match self.goal {
            Goal::Damage(release) => Some((only_in(&play(release), &self.before)?, release, None)),
            Goal::Difference(a, b) => {
                let (in_a, in_b) = (play(a), play(b));
                let of_a = only_in(&in_a, &in_b).map(|fact| (fact, a, Some(b)));
                of_a.into_iter().chain(only_in(&in_b, &in_a).map(|fact| (fact, b, Some(a)))).min()
            }
        }
    }

    /// Whether a finding makes a hit not worth investigating.
    fn is_known(&self, hit: &Hit) -> bool {
        let mut own = self.found.iter().filter(|found| found.release == hit.release);
        own.any(|found| match hit.spared {
            // Shrinking seldom takes away more than half of the failures.
            None => {
                found.fact.aspect == hit.fact.aspect
                    && 2 * found.failures() <= failures(&hit.actions) + 1
            }
            Some(spared) => {
                let (knobs, other) = (found.behaviors.knobs.iter(), spared.knobs());
                let mended =
                    knobs.fold(hit.release.knobs(), |it, knob| knob.set(it, knob.get(&other)));
                found.fact.aspect <= hit.fact.aspect
                    && !self.sequence(&hit.actions).play(mended, 0).outcome.has(&hit.fact)
            }
        })
    }

    /// Keeps the worst finding for each set of behaviors, or the smallest for each kind of damage.
    fn keep(&mut self, new: Finding) {
        let is_same = |old: &Finding| match self.goal {
            Goal::Damage(_) => old.fact.aspect == new.fact.aspect,
            Goal::Difference(..) => old.release == new.release && old.behaviors == new.behaviors,
        };
        let rank = |it: &Finding| (it.fact.aspect, it.failures(), it.actions.len());
        match self.found.iter().position(is_same) {
            Some(at) if rank(&new) < rank(&self.found[at]) => self.found[at] = new,
            Some(_) => {}
            None => self.found.push(new),
        }
        self.found.order_by_key(|found| (found.fact.aspect, found.found_in));
    }
}

/// Whether a command configures the cluster, as opposed to something that happens to it.
fn is_setting(command: &Command) -> bool {
    matches!(
        command,
        Command::Pd(
            PdCommand::Rules(_)
                | PdCommand::SetMaxReplicas(_)
                | PdCommand::SetLocationLabels(_)
                | PdCommand::SetIsolationLevel(_)
                | PdCommand::SetReplication(_)
                | PdCommand::Set(_)
        )
    )
}
