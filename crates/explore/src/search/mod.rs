//! Tries random sequences of actions on a cluster, looking for one that ends with a harm.
//!
//! A *try* plays one sequence. A try that ends as the goal asks is a *hit*. A hit that other seeds
//! confirm is shrunk, and becomes a *finding* (`investigate.rs`). Kinds of harm are ordered worst
//! first. Start at [`Search::run_round`].
//!
//! A search goes in rounds: a round's tries are independent of each other, and its new hits are
//! investigated afterwards. So the findings depend on the seed and the number of tries, and not on
//! the number of cores.

mod investigate;
mod story;
mod words;

use scenario::variant::split_mix64;
use scenario::{Request, Scenario};
use sim::ids::SECOND;
use sim::prng::Prng;
use sim::sorted::StableSort;
use sim::{Cluster, Command, PdCommand, Release, Scheduler, SetupError};

use crate::deciding::switch_behaviors;
use crate::outcome_cache::OutcomeCache;
use crate::reduce::{MAX_REGIONS, reduce};
use crate::rerun::{Playable, Sequence};
use crate::script::{ScriptAction, ScriptGenerator, count_failures};
use crate::{DecidingBehaviors, ExploreProgress, HarmKind, Host, OutcomeFact, RunOutcome};
pub use words::step_title;

const TRIES_PER_ROUND: u64 = 24;

/// The number of tries after which a demonstration ([`Search::find_first`]) gives up.
const MAX_DEMO_TRIES: u64 = 240;

/// For this many tries, a demonstration ignores differences that applications do not notice.
const STRICT_DEMO_TRIES: u64 = 160;

/// A demonstration reduces a cluster with more Regions than this, so that nobody waits long.
const MAX_DEMO_REGIONS: usize = 12;

/// The time before the first try's action. Every Region has elected a leader by then.
const WARM_UP_MS: u64 = 30 * SECOND;

/// The goal of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchGoal {
    /// A harm that one of two releases has, and the other does not.
    Difference(Release, Release),
    /// The fewest failures that make a table unavailable, or lose an acknowledged write.
    Damage(Release),
}

/// A sequence that cannot be shortened, and the harm that it ends with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchFinding {
    /// The worst harm of the sequence that matches the search's goal.
    pub fact: OutcomeFact,
    /// The release that has the harm.
    pub release: Release,
    /// The release that does not have the harm, in a search for differences.
    pub unaffected_release: Option<Release>,
    /// The behaviors that make the difference.
    pub behaviors: DecidingBehaviors,
    /// The sequence, without the warm-up.
    pub actions: Vec<ScriptAction>,
    /// The number of the try that hit it, from 1.
    pub try_number: u64,
    /// If a TiFlash replica is missing, its table's `PROGRESS` in each release, in percent.
    pub tiflash_progress: Vec<u64>,
    /// The sequence as a scenario that expects the harm.
    pub scenario: Scenario,
}

impl SearchFinding {
    /// The number of machines and links that fail in the sequence.
    pub fn failure_count(&self) -> usize {
        count_failures(&self.actions)
    }
}

/// A try that has ended as the goal asks, but perhaps only with this seed.
struct SearchHit {
    fact: OutcomeFact,
    release: Release,
    unaffected_release: Option<Release>,
    actions: Vec<ScriptAction>,
    try_number: u64,
}

/// A search, and its findings so far.
pub struct Search {
    /// The scenario whose cluster is searched.
    base_scenario: Scenario,
    /// The number of kinds of Region, if the cluster was reduced to one of each.
    kinds: Option<usize>,
    /// The actions before each sequence: PD's settings, and the warm-up.
    prelude: Vec<ScriptAction>,
    goal: SearchGoal,
    seed: u64,
    /// The harms that the cluster has when nothing happens to it.
    baseline: RunOutcome,
    tries: u64,
    found: Vec<SearchFinding>,
    /// The mildest kind of harm that is worth a finding.
    pub mildest_harm: HarmKind,
}

impl Search {
    /// Begins a search on the cluster of a scenario, which is reduced if it is large. The steps are
    /// ignored, except for the PD settings with which the first step begins.
    ///
    /// # Errors
    /// If the cluster cannot be built.
    pub fn new(cluster: Scenario, goal: SearchGoal, seed: u64) -> Result<Search, SetupError> {
        Search::with_region_limit(MAX_REGIONS, cluster, goal, seed)
    }

    /// Returns the first difference that a search finds between two releases, for a live
    /// demonstration. It plays one try at a time, and the result depends on the arguments alone, so
    /// it can be rehearsed.
    ///
    /// # Errors
    /// If the cluster cannot be built.
    pub fn find_first(
        cluster: Scenario,
        [a, b]: [Release; 2],
        seed: u64,
        host: &impl Host,
    ) -> Result<Option<SearchFinding>, SetupError> {
        let mut search = Search::with_region_limit(
            MAX_DEMO_REGIONS,
            cluster,
            SearchGoal::Difference(a, b),
            seed,
        )?;
        for try_number in 1..=MAX_DEMO_TRIES {
            // At first, accept only harms that applications notice: a missing TiFlash replica, or
            // worse. If that finds nothing, accept every harm, down to failing address lookups.
            search.mildest_harm = if try_number <= STRICT_DEMO_TRIES {
                HarmKind::TiflashMissing
            } else {
                HarmKind::Lookups
            };
            search.run_round(try_number, host);
            if !search.found.is_empty() {
                break;
            }
        }
        Ok(search.found.pop())
    }

    /// Begins a search with the PD settings that open the scenario's first step. A cluster with
    /// more than `max_regions` Regions is reduced.
    fn with_region_limit(
        max_regions: usize,
        cluster: Scenario,
        goal: SearchGoal,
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
            return Search::on_reduced_cluster(cluster, settings, goal, seed);
        }
        Search::with_prelude(cluster, settings, goal, seed)
    }

    /// Begins a search on a cluster reduced to one Region of each kind. `commands` are applied
    /// before each try, in place of the scenario's steps.
    ///
    /// # Errors
    /// If the cluster cannot be built.
    pub fn on_reduced_cluster(
        mut cluster: Scenario,
        mut commands: Vec<Command>,
        goal: SearchGoal,
        seed: u64,
    ) -> Result<Search, SetupError> {
        let (reduced_setup, kinds) = reduce(&cluster.setup);
        cluster.setup = reduced_setup;
        // The few remaining Regions are spread unevenly, so PD would move them to other stores. A
        // finding would then name stores that share no Region in the unreduced cluster.
        commands.push(PdCommand::RemoveScheduler(Scheduler::BalanceRegion).into());
        Ok(Search { kinds: Some(kinds), ..Search::with_prelude(cluster, commands, goal, seed)? })
    }

    /// Begins a search in which each try starts with `commands` and a warm-up.
    fn with_prelude(
        cluster: Scenario,
        commands: Vec<Command>,
        goal: SearchGoal,
        seed: u64,
    ) -> Result<Search, SetupError> {
        // Build the cluster once, so that the tries can rely on a valid setup.
        let (SearchGoal::Difference(release, _) | SearchGoal::Damage(release)) = goal;
        Cluster::new(&cluster.setup, release.behaviors(), seed)?;

        let mut prelude: Vec<_> = commands.into_iter().map(ScriptAction::Command).collect();
        prelude.push(ScriptAction::Wait(WARM_UP_MS));
        let mut search = Search {
            base_scenario: cluster,
            kinds: None,
            prelude,
            goal,
            seed,
            baseline: RunOutcome::Ends(Default::default()),
            tries: 0,
            found: Vec::new(),
            mildest_harm: HarmKind::Lookups,
        };

        // A search for damage only counts unavailable tables and lost writes. It ignores the harms
        // that the cluster has without any action, so play an empty sequence to learn those.
        if let SearchGoal::Damage(_) = goal {
            search.baseline = search.sequence(&[]).play(release.behaviors(), 0).outcome;
            search.mildest_harm = HarmKind::Unavailable;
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
    pub fn found(&self) -> &[SearchFinding] {
        &self.found
    }

    /// The harms that a search for damage leaves out, because the cluster has them from the start.
    pub fn baseline_harms(&self) -> impl Iterator<Item = &OutcomeFact> {
        self.baseline.facts().into_iter().flatten().filter(|fact| fact.kind <= self.mildest_harm)
    }

    /// Plays one round of tries, up to a total of `max_tries`, and investigates the new hits.
    pub fn run_round(&mut self, max_tries: u64, host: &impl Host) {
        let last_try = max_tries.min(self.tries + TRIES_PER_ROUND);
        let try_numbers: Vec<_> = (self.tries + 1..=last_try).collect();
        let results = host
            .map(&try_numbers, |number| (!host.should_stop()).then(|| self.run_try(*number, host)));

        // Tries that the host has cancelled have no result, and are not counted.
        let mut hits: Vec<SearchHit> = Vec::new();
        for hit_if_any in results.into_iter().flatten() {
            self.tries += 1;
            hits.extend(hit_if_any);
        }

        // Hits with the same kind of harm in the same release mostly have the same cause, so keep
        // only the one with the fewest failures.
        hits.stable_sort_by_key(|hit| {
            (hit.fact.kind, hit.release, count_failures(&hit.actions), hit.try_number)
        });
        hits.dedup_by_key(|hit| (hit.fact.kind, hit.release));

        for hit in hits {
            // A finding from earlier in this loop may cover the hit by now.
            if host.should_stop() || self.is_covered(&hit) {
                continue;
            }
            if let Some(finding) = self.investigate(hit, host) {
                self.record_finding(finding);
            }
        }
    }

    fn sequence<'a>(&'a self, actions: &'a [ScriptAction]) -> Sequence<'a> {
        Sequence {
            setup: &self.base_scenario.setup,
            seed: self.seed,
            prelude: &self.prelude,
            actions,
        }
    }

    /// Generates and plays the sequence of try `number`. Returns a hit unless the sequence is
    /// harmless, or an earlier finding covers it.
    fn run_try(&self, number: u64, host: &impl Host) -> Option<SearchHit> {
        // Each try has its own generator, so that its sequence does not depend on other tries.
        let mut prng = Prng::new(split_mix64(split_mix64(self.seed) ^ number));
        let setup = &self.base_scenario.setup;
        let actions = match self.goal {
            // Ordinary sequences mostly repair their failures, so every fourth try does not.
            SearchGoal::Damage(_) if number % 4 == 1 => {
                ScriptGenerator::generate_unrepaired_failure(&mut prng, setup)
            }
            SearchGoal::Damage(_) | SearchGoal::Difference(..) => {
                ScriptGenerator::generate_ordinary(&mut prng, setup)
            }
        };

        let harm = self.worst_harm(&actions);
        host.report_progress(ExploreProgress::Tried { actions: &actions, is_hit: harm.is_some() });
        let (fact, release, unaffected_release) = harm?;
        let hit = SearchHit { fact, release, unaffected_release, actions, try_number: number };
        (!self.is_covered(&hit)).then_some(hit)
    }

    /// Plays a sequence, and returns its worst harm that matches the goal, the release that has the
    /// harm, and (in a search for differences) the release that does not.
    fn worst_harm(
        &self,
        actions: &[ScriptAction],
    ) -> Option<(OutcomeFact, Release, Option<Release>)> {
        let sequence = self.sequence(actions);
        let cache = OutcomeCache::new(&sequence);
        let outcome_in = |release: Release| cache.outcome(release.behaviors(), 0);
        match self.goal {
            SearchGoal::Damage(release) => {
                let fact = self.worst_extra_harm(&outcome_in(release), &self.baseline)?;
                Some((fact, release, None))
            }
            SearchGoal::Difference(a, b) => {
                let [in_a, in_b] = [a, b].map(outcome_in);
                let only_a = self.worst_extra_harm(&in_a, &in_b).map(|fact| (fact, a, Some(b)));
                let only_b = self.worst_extra_harm(&in_b, &in_a).map(|fact| (fact, b, Some(a)));
                // Facts are ordered worst first.
                only_a.into_iter().chain(only_b).min()
            }
        }
    }

    /// The worst harm that `outcome` has and `other` does not, if it is bad enough for a finding.
    fn worst_extra_harm(&self, outcome: &RunOutcome, other: &RunOutcome) -> Option<OutcomeFact> {
        let other_facts = other.facts()?;
        let mut extra = outcome.facts()?.difference(other_facts);

        // A finding's `expect` lines can state that there are dead members, but not on which store.
        // So if both outcomes have dead members, a difference in their stores is ignored.
        let is_dead_members = |fact: &OutcomeFact| fact.kind == HarmKind::DeadMembers;
        let other_has_dead_members = other_facts.iter().any(is_dead_members);
        let worst = extra.find(|fact| !(other_has_dead_members && is_dead_members(fact)))?;
        (worst.kind <= self.mildest_harm).then(|| worst.clone())
    }

    /// Whether an earlier finding covers `hit`, so that investigating it would show nothing new.
    fn is_covered(&self, hit: &SearchHit) -> bool {
        let mut findings = self.found.iter().filter(|finding| finding.release == hit.release);
        findings.any(|finding| match hit.unaffected_release {
            // A search for differences wants each cause once.
            Some(unaffected) => self.has_same_cause(finding, hit, unaffected),
            // A search for damage plays one release only, and wants the fewest failures.
            None => is_unlikely_to_beat(hit, finding),
        })
    }

    /// Whether a difference is explained by an earlier finding: that finding's harm is at least as
    /// bad, and taking its deciding behaviors from the `unaffected` release prevents this harm too.
    fn has_same_cause(
        &self,
        finding: &SearchFinding,
        hit: &SearchHit,
        unaffected: Release,
    ) -> bool {
        let is_hit_worse = hit.fact.kind < finding.fact.kind;
        if is_hit_worse {
            return false;
        }
        let DecidingBehaviors { behaviors: deciding, .. } = &finding.behaviors;
        let fixed_behaviors = switch_behaviors(hit.release, unaffected, deciding);
        let outcome_with_fix = self.sequence(&hit.actions).play(fixed_behaviors, 0).outcome;
        !outcome_with_fix.has(&hit.fact)
    }

    /// Adds a finding. Of two that show the same thing (the same kind of damage, or a difference
    /// caused by the same behaviors), only the one with the worse harm, or else the smaller, is
    /// kept.
    fn record_finding(&mut self, new: SearchFinding) {
        let is_same = |old: &SearchFinding| match self.goal {
            SearchGoal::Damage(_) => old.fact.kind == new.fact.kind,
            SearchGoal::Difference(..) => {
                old.release == new.release && old.behaviors == new.behaviors
            }
        };
        // The lower rank is the better finding.
        let rank = |finding: &SearchFinding| {
            (finding.fact.kind, finding.failure_count(), finding.actions.len())
        };
        match self.found.iter().position(is_same) {
            Some(index) if rank(&new) < rank(&self.found[index]) => self.found[index] = new,
            Some(_) => {}
            None => self.found.push(new),
        }
        self.found.stable_sort_by_key(|finding| (finding.fact.kind, finding.try_number));
    }
}

/// Whether a hit is unlikely to cause an earlier finding's kind of damage with fewer failures.
///
/// Shrinking seldom removes more than half of a hit's failures. For example, a hit with 5 failures
/// is expected to keep at least 3, so it cannot beat a finding that has 3 or fewer.
fn is_unlikely_to_beat(hit: &SearchHit, finding: &SearchFinding) -> bool {
    let fewest_after_shrinking = count_failures(&hit.actions).div_ceil(2);
    finding.fact.kind == hit.fact.kind && finding.failure_count() <= fewest_after_shrinking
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
