//! Checks with several seeds whether two releases really differ in a fact (one statement about how
//! a run ends), and finds the release behaviors that cause the difference.

use sim::release::ReleaseBehavior;
use sim::{Release, ReleaseBehaviors};
use text::{Lang, text};
use view::words::behavior;

use crate::outcome_cache::OutcomeCache;
use crate::rerun::Playable;
use crate::{Host, OutcomeFact};

/// The number of seeds with which a difference is checked, including the run's own.
pub(crate) const SEED_COUNT: usize = 5;

impl<P: Playable> OutcomeCache<'_, P> {
    /// Counts the seeds with which the run ends with `fact` in `release`.
    pub(crate) fn count_seeds_with(
        &self,
        fact: &OutcomeFact,
        release: Release,
        host: &impl Host,
    ) -> SeedCount {
        let seed_indexes: Vec<_> = (0..SEED_COUNT as u64).collect();
        let results = host.map(&seed_indexes, |seed_index| {
            self.outcome(release.behaviors(), *seed_index).has(fact)
        });
        SeedCount(results.into_iter().filter(|has_fact| *has_fact).count())
    }

    /// Finds the behaviors that explain why `fact` differs between the releases `from` and `to`, by
    /// playing `from` with some behaviors switched to those of `to`.
    pub(crate) fn deciding_behaviors(
        &self,
        fact: &OutcomeFact,
        [from, to]: [Release; 2],
        host: &impl Host,
    ) -> DecidingBehaviors {
        let from_behaviors = from.behaviors();
        let to_behaviors = to.behaviors();
        let with_switched = |switched: &[ReleaseBehavior]| switch_behaviors(from, to, switched);
        let mut candidates = ReleaseBehavior::ALL.to_vec();
        candidates.retain(|behavior| behavior.get(&from_behaviors) != behavior.get(&to_behaviors));

        // The switched behaviors have to make `from` end as `to` does with the run's own seed.
        let [own_seed, second_seed] = [0, 1];
        let has_fact = |behaviors, seed_index| self.outcome(behaviors, seed_index).has(fact);
        let has_fact_in_to = has_fact(to_behaviors, own_seed);
        let ends_like_to =
            |behaviors, seed_index| has_fact(behaviors, seed_index) == has_fact_in_to;

        // Try each behavior alone. One that only shifts the timing can change the ending by chance,
        // so a second seed has to agree, unless `from` ends like `to` with that seed anyway.
        let is_second_seed_useless = ends_like_to(from_behaviors, second_seed);
        let is_sufficient = |behavior: &ReleaseBehavior| {
            let behaviors = with_switched(&[*behavior]);
            ends_like_to(behaviors, own_seed)
                && (is_second_seed_useless || ends_like_to(behaviors, second_seed))
        };
        let mut sufficient = Vec::new();
        for (behavior, suffices) in candidates.iter().zip(host.map(&candidates, is_sufficient)) {
            if suffices {
                sufficient.push(*behavior);
            }
        }
        if !sufficient.is_empty() {
            return DecidingBehaviors { behaviors: sufficient, are_together: false };
        }

        // No single behavior is enough, so switch them all, and drop each one that is not needed.
        for behavior in candidates.clone() {
            let rest: Vec<_> =
                candidates.iter().copied().filter(|other| *other != behavior).collect();
            if ends_like_to(with_switched(&rest), own_seed) {
                candidates = rest;
            }
        }
        DecidingBehaviors { are_together: candidates.len() > 1, behaviors: candidates }
    }
}

/// The behaviors of the release `from`, except that those in `switched` are as in `to`.
pub(crate) fn switch_behaviors(
    from: Release,
    to: Release,
    switched: &[ReleaseBehavior],
) -> ReleaseBehaviors {
    let to_behaviors = to.behaviors();
    let mut behaviors = from.behaviors();
    for behavior in switched {
        behaviors = behavior.set(behaviors, behavior.get(&to_behaviors));
    }
    behaviors
}

/// The pull requests that change a behavior between two releases, if they are known and `to` is
/// the one that has them.
pub(crate) fn pull_requests_gained(
    behavior: ReleaseBehavior,
    from: Release,
    to: Release,
) -> Vec<&'static str> {
    let [from_value, to_value] = [from, to].map(|release| behavior.get(&release.behaviors()));
    match behavior::pull_request(behavior, from_value, to_value) {
        Some((source, value_with_pr)) if value_with_pr == to_value => source.split(", ").collect(),
        Some(_) | None => Vec::new(),
    }
}

/// The same for several behaviors. A pull request that changes more than one is listed once.
pub(crate) fn distinct_pull_requests(
    behaviors: &[ReleaseBehavior],
    from: Release,
    to: Release,
) -> Vec<&'static str> {
    let mut distinct = Vec::new();
    for gained in behaviors.iter().flat_map(|behavior| pull_requests_gained(*behavior, from, to)) {
        if !distinct.contains(&gained) {
            distinct.push(gained);
        }
    }
    distinct
}

/// The number of seeds, out of [`SEED_COUNT`], with which a release ends with a fact.
#[derive(Clone, Copy)]
pub(crate) struct SeedCount(usize);

impl SeedCount {
    /// Whether some seeds produce the fact and others do not.
    pub(crate) fn is_mixed(self) -> bool {
        self.0 > 0 && self.0 < SEED_COUNT
    }

    pub(crate) fn is_majority(self) -> bool {
        2 * self.0 > SEED_COUNT
    }

    /// Whether this release has the fact and the other does not, beyond chance: one of them ends
    /// the same way with every seed, and the counts differ by more than half of the seeds.
    pub(crate) fn clearly_exceeds(self, other: SeedCount) -> bool {
        let is_steady = !self.is_mixed() || !other.is_mixed();
        is_steady && SeedCount(self.0.saturating_sub(other.0)).is_majority()
    }
}

/// The behaviors that decide a difference.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DecidingBehaviors {
    /// The behaviors, in the order of the lab's list.
    pub behaviors: Vec<ReleaseBehavior>,
    /// Whether the behaviors only decide it together. Otherwise each one is enough.
    pub are_together: bool,
}

impl DecidingBehaviors {
    /// For each behavior, a line that says how it changes between two releases, and names the pull
    /// request if it is known.
    pub fn describe_changes(&self, from: Release, to: Release, lang: Lang) -> Vec<String> {
        let describe = |behavior: &ReleaseBehavior| {
            let values = behavior::values(*behavior, lang);
            let [from_value, to_value] =
                [from, to].map(|release| behavior.get(&release.behaviors()));
            let [before, after] = [from_value, to_value].map(|value| values[value].label);
            let question = behavior::question(*behavior, lang);
            let change = text!(lang, "behavior-change", behavior = question, before, after);

            // Say whether `to` has the pull request, or lacks one that `from` has.
            match behavior::pull_request(*behavior, from_value, to_value) {
                Some((source, value_with_pr)) if value_with_pr == to_value => {
                    text!(lang, "behavior-with", change, source)
                }
                Some((source, _)) => text!(lang, "behavior-without", change, source),
                None => change,
            }
        };
        self.behaviors.iter().map(describe).collect()
    }

    /// The first pull request that only one of two releases has for a behavior, if that is known.
    pub fn pull_request(
        behavior: ReleaseBehavior,
        from: Release,
        to: Release,
    ) -> Option<&'static str> {
        let (source, _) = behavior::pull_request(
            behavior,
            behavior.get(&from.behaviors()),
            behavior.get(&to.behaviors()),
        )?;
        source.split(", ").next()
    }

    /// The pull requests that brought these behaviors into `to`. Empty unless `to` is the newer.
    pub fn fixes(&self, from: Release, to: Release) -> Vec<&'static str> {
        if from >= to {
            return Vec::new();
        }
        distinct_pull_requests(&self.behaviors, from, to)
    }

    /// The words before the list of [`DecidingBehaviors::describe_changes`].
    pub fn heading(&self, lang: Lang) -> &'static str {
        lang.text(match (self.behaviors.len(), self.are_together) {
            (_, true) => "behaviors-together",
            (1, false) => "behaviors-one",
            (_, false) => "behaviors-each",
        })
    }
}
