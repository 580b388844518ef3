//! Checks with several seeds whether two releases really differ in a fact (one statement about how
//! a run ends), and finds the release behaviors that cause the difference.

use sim::Release;
use sim::release::Knob;
use text::{Lang, text};
use view::words::knob;

use crate::plays::Plays;
use crate::rerun::Playable;
use crate::{Fact, Host};

/// The number of seeds with which a difference is checked, including the run's own.
pub(crate) const SEEDS: usize = 5;

impl<P: Playable> Plays<'_, P> {
    /// Counts the seeds with which the run ends with `fact` in `release`.
    pub(crate) fn count(&self, fact: &Fact, release: Release, host: &impl Host) -> Count {
        let seed_indexes: Vec<_> = (0..SEEDS as u64).collect();
        let results = host
            .map(&seed_indexes, |seed_index| self.outcome(release.knobs(), *seed_index).has(fact));
        Count(results.into_iter().filter(|has_fact| *has_fact).count())
    }

    /// Finds the behaviors that explain why `fact` differs between the releases `from` and `to`, by
    /// playing `from` with some behaviors switched to those of `to`.
    pub(crate) fn deciding(
        &self,
        fact: &Fact,
        [from, to]: [Release; 2],
        host: &impl Host,
    ) -> Behaviors {
        let from_knobs = from.knobs();
        let to_knobs = to.knobs();
        let with_switched = |behaviors: &[Knob]| {
            let switch = |knobs, behavior: &Knob| behavior.set(knobs, behavior.get(&to_knobs));
            behaviors.iter().fold(from_knobs, switch)
        };
        let mut candidates = Knob::ALL.to_vec();
        candidates.retain(|behavior| behavior.get(&from_knobs) != behavior.get(&to_knobs));

        let has_fact = |knobs, seed_index| self.outcome(knobs, seed_index).has(fact);
        let target = has_fact(to_knobs, 0);
        let is_second_seed_useless = has_fact(from_knobs, 1) == target;

        // Try each behavior alone. A second seed rules out behaviors that only shift the timing.
        let is_sufficient = |behavior: &Knob| {
            let knobs = with_switched(&[*behavior]);
            has_fact(knobs, 0) == target && (is_second_seed_useless || has_fact(knobs, 1) == target)
        };
        let mut sufficient = Vec::new();
        for (behavior, suffices) in candidates.iter().zip(host.map(&candidates, is_sufficient)) {
            if suffices {
                sufficient.push(*behavior);
            }
        }
        if !sufficient.is_empty() {
            return Behaviors { knobs: sufficient, are_together: false };
        }

        // No single behavior is enough, so switch them all, and drop each one that is not needed.
        for behavior in candidates.clone() {
            let rest: Vec<_> =
                candidates.iter().copied().filter(|other| *other != behavior).collect();
            if has_fact(with_switched(&rest), 0) == target {
                candidates = rest;
            }
        }
        Behaviors { are_together: candidates.len() > 1, knobs: candidates }
    }
}

/// The number of seeds, out of [`SEEDS`], with which a release ends with a fact.
#[derive(Clone, Copy)]
pub(crate) struct Count(usize);

impl Count {
    /// Whether some seeds produce the fact and others do not.
    pub(crate) fn is_mixed(self) -> bool {
        self.0 > 0 && self.0 < SEEDS
    }

    pub(crate) fn is_majority(self) -> bool {
        2 * self.0 > SEEDS
    }

    /// Whether this release has the fact and the other does not, beyond chance: one of them ends
    /// the same way with every seed, and the counts differ by more than half of the seeds.
    pub(crate) fn exceeds(self, other: Count) -> bool {
        let is_steady = !self.is_mixed() || !other.is_mixed();
        is_steady && Count(self.0.saturating_sub(other.0)).is_majority()
    }
}

/// The behaviors that decide a difference.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Behaviors {
    /// The behaviors, in the order of the lab's list.
    pub knobs: Vec<Knob>,
    /// Whether the behaviors only decide it together. Otherwise each one is enough.
    pub are_together: bool,
}

impl Behaviors {
    /// For each behavior, a line that says how it changes between two releases, and names the pull
    /// request if it is known.
    pub fn changes(&self, from: Release, to: Release, lang: Lang) -> Vec<String> {
        let describe = |behavior: &Knob| {
            let values = knob::values(*behavior, lang);
            let [from_value, to_value] = [from, to].map(|release| behavior.get(&release.knobs()));
            let [before, after] = [from_value, to_value].map(|value| values[value].label);
            let question = knob::question(*behavior, lang);
            let change = text!(lang, "behavior-change", behavior = question, before, after);
            match knob::pull_request(*behavior, from_value, to_value) {
                Some((source, value_with_pr)) if value_with_pr == to_value => {
                    text!(lang, "behavior-with", change, source)
                }
                Some((source, _)) => text!(lang, "behavior-without", change, source),
                None => change,
            }
        };
        self.knobs.iter().map(describe).collect()
    }

    /// The pull request that only one of two releases has for a behavior, if that is known.
    pub fn pull_request(knob: Knob, from: Release, to: Release) -> Option<&'static str> {
        let (source, _) = knob::pull_request(knob, knob.get(&from.knobs()), knob.get(&to.knobs()))?;
        Some(source)
    }

    /// The pull requests that brought these behaviors into `to`. Empty unless `to` is the newer.
    pub fn fixes(&self, from: Release, to: Release) -> Vec<&'static str> {
        let mut fixes = Vec::new();
        for behavior in &self.knobs {
            let [from_value, to_value] = [from, to].map(|release| behavior.get(&release.knobs()));
            if let Some((source, value_with_pr)) =
                knob::pull_request(*behavior, from_value, to_value)
                && value_with_pr == to_value
                && from < to
            {
                fixes.push(source);
            }
        }
        fixes
    }

    /// The words before the list of [`Behaviors::changes`].
    pub fn heading(&self, lang: Lang) -> &'static str {
        lang.text(match (self.knobs.len(), self.are_together) {
            (_, true) => "behaviors-together",
            (1, false) => "behaviors-one",
            (_, false) => "behaviors-each",
        })
    }
}
