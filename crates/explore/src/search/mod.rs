//! Tries random sequences of actions on a cluster, looking for one that ends with a harm.
//!
//! A *try* plays one sequence. A try that ends as the goal asks is a *hit*. A hit that other seeds
//! confirm is shrunk, and becomes a *finding* (`investigate.rs`). Kinds of harm are ordered worst
//! first. Start at [`Search::round`].
//!
//! A search goes in rounds: a round's tries are independent of each other, and its new hits are
//! investigated afterwards. So the findings depend on the seed and the number of tries, and not on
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

/// The number of tries after which a demonstration ([`Search::first`]) gives up.
const MOST_TRIES: u64 = 240;

/// For this many tries, a demonstration ignores differences that applications do not notice.
const PATIENT_TRIES: u64 = 160;

/// A demonstration reduces a cluster with more Regions than this, so that nobody waits long.
const FEW_REGIONS: usize = 12;

/// The time before the first try's action. Every Region has elected a leader by then.
const WARM_UP_MS: u64 = 30 * SECOND;

/// What a search looks for.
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
    /// The worst harm of the sequence that matches the search's goal.
    pub fact: Fact,
    /// The release that has the harm.
    pub release: Release,
    /// The release that does not have the harm, in a search for differences.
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
    /// The number of machines and links that fail in the sequence.
    pub fn failures(&self) -> usize {
        failures(&self.actions)
    }
}

/// A try that has ended as the goal asks, but perhaps only with this seed.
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
    /// The number of kinds of Region, if the cluster was reduced to one of each.
    kinds: Option<usize>,
    /// The actions before each sequence: PD's settings, and the warm-up.
    prelude: Vec<Action>,
    goal: Goal,
    seed: u64,
    /// The harms that the cluster has when nothing happens to it.
    before: Outcome,
    tries: u64,
    found: Vec<Finding>,
    /// The mildest kind of harm that is worth a finding.
    pub least: Aspect,
}

impl Search {
    /// Begins a search on the cluster of a scenario, which is reduced if it is large. The steps are
    /// ignored, except for the PD settings with which the first step begins.
    ///
    /// # Errors
    /// If the cluster cannot be built.
    pub fn new(cluster: Scenario, goal: Goal, seed: u64) -> Result<Search, SetupError> {
        Search::within(MOST_REGIONS, cluster, goal, seed)
    }

    /// Searches for a demonstration: one try at a time, up to the first difference between two
    /// releases. The result depends on the arguments alone, so it can be rehearsed.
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
            // Prefer a harm that applications notice, and settle for a milder one later.
            search.least =
                if number <= PATIENT_TRIES { Aspect::TiflashMissing } else { Aspect::Lookups };
            search.round(number, host);
            if !search.found.is_empty() {
                break;
            }
        }
        Ok(search.found.pop())
    }

    /// Begins a search with the PD settings that open the scenario's first step. A cluster with
    /// more than `max_regions` Regions is reduced.
    fn within(
        max_regions: usize,
        cluster: Scenario,
        goal: Goal,
        seed: u64,
    ) -> Result<Search, SetupError> {
        let mut settings = Vec::new();
        for line in cluster.steps.iter().take(1).flat_map(|step| &step.lines) {
            let Request::Command(command) = &line.request else { break };
            if !is_setting(command) {
                break;
            }
            settings.push(command.clone());
        }

        if cluster.setup.regions.len() > max_regions {
            return Search::reduced(cluster, settings, goal, seed);
        }
        Search::after(cluster, settings, goal, seed)
    }

    /// Begins a search on a cluster reduced to one Region of each kind. `commands` are applied
    /// before each try, in place of the scenario's steps.
    ///
    /// # Errors
    /// If the cluster cannot be built.
    pub fn reduced(
        mut cluster: Scenario,
        mut commands: Vec<Command>,
        goal: Goal,
        seed: u64,
    ) -> Result<Search, SetupError> {
        let (reduced_setup, kinds) = reduce(&cluster.setup);
        cluster.setup = reduced_setup;
        // The few Regions are spread unevenly. If PD moved them, a finding would name stores that
        // share no Region in the whole cluster.
        commands.push(PdCommand::RemoveScheduler(Scheduler::BalanceRegion).into());
        Ok(Search { kinds: Some(kinds), ..Search::after(cluster, commands, goal, seed)? })
    }

    /// Begins a search in which each try starts with `commands` and a warm-up.
    fn after(
        cluster: Scenario,
        commands: Vec<Command>,
        goal: Goal,
        seed: u64,
    ) -> Result<Search, SetupError> {
        // Build the cluster once, so that the tries can rely on a valid setup.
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

        // Harms that the untouched cluster already has do not count as damage.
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

    /// Plays one round of tries, up to a total of `max_tries`, and investigates the new hits.
    pub fn round(&mut self, max_tries: u64, host: &impl Host) {
        let numbers: Vec<_> = (self.tries + 1..=max_tries.min(self.tries + ROUND)).collect();
        // A try that the host has cancelled gives `None`, and one without a hit `Some(None)`.
        let results =
            host.map(&numbers, |number| (!host.is_over()).then(|| self.try_one(*number, host)));
        self.tries += results.iter().flatten().count() as u64;

        // Hits of one kind are mostly the same difference, so only the smallest is investigated.
        let mut hits: Vec<_> = results.into_iter().flatten().flatten().collect();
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

    /// Generates and plays the sequence of try `number`. Returns a hit unless the sequence is
    /// harmless, or an earlier finding covers it.
    fn try_one(&self, number: u64, host: &impl Host) -> Option<Hit> {
        let mut prng = Prng::new(mix(mix(self.seed) ^ number));
        let setup = &self.cluster.setup;
        let actions = match self.goal {
            // Ordinary sequences mostly repair their failures, so every fourth try does not.
            Goal::Damage(_) if number % 4 == 1 => Script::unattended(&mut prng, setup),
            Goal::Damage(_) | Goal::Difference(..) => Script::ordinary(&mut prng, setup),
        };

        let harm = self.worst_harm(&actions);
        host.show(Progress::Tried { actions: &actions, is_hit: harm.is_some() });
        let (fact, release, spared) = harm?;
        let hit = Hit { fact, release, spared, actions, number };
        (!self.is_known(&hit)).then_some(hit)
    }

    /// Plays a sequence, and returns its worst harm that matches the goal, the release that has the
    /// harm, and (in a search for differences) the release that does not.
    fn worst_harm(&self, actions: &[Action]) -> Option<(Fact, Release, Option<Release>)> {
        let sequence = self.sequence(actions);
        let cache = Plays::of(&sequence);
        let outcome_in = |release: Release| cache.outcome(release.knobs(), 0);
        match self.goal {
            Goal::Damage(release) => {
                let fact = self.worst_extra_harm(&outcome_in(release), &self.before)?;
                Some((fact, release, None))
            }
            Goal::Difference(a, b) => {
                let [in_a, in_b] = [a, b].map(outcome_in);
                let only_a = self.worst_extra_harm(&in_a, &in_b).map(|fact| (fact, a, Some(b)));
                let only_b = self.worst_extra_harm(&in_b, &in_a).map(|fact| (fact, b, Some(a)));
                only_a.into_iter().chain(only_b).min()
            }
        }
    }

    /// The worst harm that `outcome` has and `other` does not, if it is bad enough for a finding.
    fn worst_extra_harm(&self, outcome: &Outcome, other: &Outcome) -> Option<Fact> {
        let other_facts = other.facts()?;
        let mut extra = outcome.facts()?.difference(other_facts);

        // A finding can claim that there are dead members, but not on which store. So they are no
        // difference if both outcomes have some.
        let is_dead_members = |fact: &Fact| fact.aspect == Aspect::DeadMembers;
        let other_has_dead_members = other_facts.iter().any(is_dead_members);
        let worst = extra.find(|fact| !(other_has_dead_members && is_dead_members(fact)))?;
        (worst.aspect <= self.least).then(|| worst.clone())
    }

    /// Whether an earlier finding covers `hit`, so that investigating it would show nothing new.
    fn is_known(&self, hit: &Hit) -> bool {
        let mut findings = self.found.iter().filter(|finding| finding.release == hit.release);
        findings.any(|finding| match hit.spared {
            // A search for damage wants fewer failures, and shrinking seldom removes over half.
            None => {
                finding.fact.aspect == hit.fact.aspect
                    && 2 * finding.failures() <= failures(&hit.actions) + 1
            }
            // A difference is covered if switching the finding's behaviors prevents this harm too.
            Some(unaffected) => {
                let unaffected_knobs = unaffected.knobs();
                let mut fixed_knobs = hit.release.knobs();
                for behavior in &finding.behaviors.knobs {
                    fixed_knobs = behavior.set(fixed_knobs, behavior.get(&unaffected_knobs));
                }
                let is_at_least_as_bad = finding.fact.aspect <= hit.fact.aspect;
                is_at_least_as_bad
                    && !self.sequence(&hit.actions).play(fixed_knobs, 0).outcome.has(&hit.fact)
            }
        })
    }

    /// Adds a finding. Only the worst is kept for each set of behaviors, and only the smallest for
    /// each kind of damage.
    fn keep(&mut self, new: Finding) {
        let is_same = |old: &Finding| match self.goal {
            Goal::Damage(_) => old.fact.aspect == new.fact.aspect,
            Goal::Difference(..) => old.release == new.release && old.behaviors == new.behaviors,
        };
        let rank =
            |finding: &Finding| (finding.fact.aspect, finding.failures(), finding.actions.len());
        match self.found.iter().position(is_same) {
            Some(index) if rank(&new) < rank(&self.found[index]) => self.found[index] = new,
            Some(_) => {}
            None => self.found.push(new),
        }
        self.found.order_by_key(|finding| (finding.fact.aspect, finding.found_in));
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
