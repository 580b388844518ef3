//! Tells a difference from luck, and finds the behaviors that decide it.

use sim::Release;
use sim::release::Knob;
use text::{Lang, text};
use view::words::knob;

use crate::plays::Plays;
use crate::rerun::Playable;
use crate::{Fact, Host};

/// The seeds with which a difference is checked, the run's own among them.
pub(crate) const SEEDS: usize = 5;

impl<P: Playable> Plays<'_, P> {
    /// The number of seeds with which a release ends with a fact.
    pub(crate) fn count(&self, fact: &Fact, release: Release, host: &impl Host) -> Count {
        let turns = Vec::from_iter(0..SEEDS as u64);
        let have = host.map(&turns, |turn| self.outcome(release.knobs(), *turn).has(fact));
        Count(have.into_iter().filter(|has| *has).count())
    }

    /// The behaviors of `to` that change a fact of `from`. The releases must differ in that fact.
    pub(crate) fn deciding(
        &self,
        fact: &Fact,
        [from, to]: [Release; 2],
        host: &impl Host,
    ) -> Behaviors {
        let (own, other) = (from.knobs(), to.knobs());
        let switched = |knobs: &[Knob]| {
            knobs.iter().fold(own, |switched, knob| knob.set(switched, knob.get(&other)))
        };
        let mut knobs = Knob::ALL.to_vec();
        knobs.retain(|knob| knob.get(&own) != knob.get(&other));
        let has = |knobs, turn| self.outcome(knobs, turn).has(fact);
        let (wanted, before) = (has(other, 0), has(own, 1));

        // One at a time. A behavior that only shifts the timing changes one seed, and not another.
        let is_enough = |knob: &Knob| {
            let alone = switched(&[*knob]);
            has(alone, 0) == wanted && (before == wanted || has(alone, 1) == wanted)
        };
        let mut each = Vec::new();
        for (knob, is_enough) in knobs.iter().zip(host.map(&knobs, is_enough)) {
            if is_enough {
                each.push(*knob);
            }
        }
        if !each.is_empty() {
            return Behaviors { knobs: each, are_together: false };
        }

        // None is enough, so switch them all, and take back each that is not needed.
        for knob in knobs.clone() {
            let rest = Vec::from_iter(knobs.iter().copied().filter(|other| *other != knob));
            if has(switched(&rest), 0) == wanted {
                knobs = rest;
            }
        }
        Behaviors { are_together: 1 < knobs.len(), knobs }
    }
}

/// In how many of [`SEEDS`] plays a release has a fact.
#[derive(Clone, Copy)]
pub(crate) struct Count(usize);

impl Count {
    pub(crate) fn is_mixed(self) -> bool {
        0 < self.0 && self.0 < SEEDS
    }

    pub(crate) fn is_majority(self) -> bool {
        SEEDS < 2 * self.0
    }

    /// Whether this release has the fact and the other does not, beyond luck: one of them ends
    /// alike with every seed, and most seeds tell them apart.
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
    /// Whether only all of them together decide it. Otherwise each is enough.
    pub are_together: bool,
}

impl Behaviors {
    /// For each, what it is about and how it changes, with its pull request.
    pub fn changes(&self, from: Release, to: Release, lang: Lang) -> Vec<String> {
        let change = |knob: &Knob| {
            let values = knob::values(*knob, lang);
            let [before, after] = [from, to].map(|it| values[knob.get(&it.knobs())].label);
            let behavior = knob::question(*knob, lang);
            let change = text!(lang, "behavior-change", behavior, before, after);
            let [own, other] = [from, to].map(|it| knob.get(&it.knobs()));
            match knob::pull_request(*knob, own, other) {
                Some((source, value)) if value == other => {
                    text!(lang, "behavior-with", change, source)
                }
                Some((source, _)) => text!(lang, "behavior-without", change, source),
                None => change,
            }
        };
        self.knobs.iter().map(change).collect()
    }

    /// The pull request that only one of two releases has for a behavior, if that is known.
    pub fn pull_request(knob: Knob, from: Release, to: Release) -> Option<&'static str> {
        let (source, _) = knob::pull_request(knob, knob.get(&from.knobs()), knob.get(&to.knobs()))?;
        Some(source)
    }

    /// The pull requests by which a later release has got these behaviors.
    pub fn fixes(&self, from: Release, to: Release) -> Vec<&'static str> {
        let mut fixes = Vec::new();
        for knob in &self.knobs {
            let [own, other] = [from, to].map(|it| knob.get(&it.knobs()));
            if let Some((source, value)) = knob::pull_request(*knob, own, other)
                && value == other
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
