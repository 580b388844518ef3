//! Turns a *hit* (a random sequence that ended with a harm) into a *finding*.
//!
//! The harm has to occur with most seeds, before and after shrinking. Shrinking removes every step
//! and every store that the harm does not need. The sequence is then written as a story and played
//! once more, in which the harm has to outlast the longest settling time.

use sim::Command;
use sim::ids::{MINUTE, SECOND};

use super::{Finding, Hit, Search};
use crate::plays::Plays;
use crate::rerun::Sequence;
use crate::script::Action;
use crate::shrink::{leave_out, stores_of, without};
use crate::{Behaviors, Host, Progress};

/// The round durations to which shrinking tries to shorten a wait.
const ROUND_WAITS_MS: [u64; 2] = [5 * SECOND, MINUTE];

impl Search {
    /// Confirms and shrinks a hit, and finds the behaviors that cause it. Returns `None` if the
    /// harm depends on the seed or heals by itself, or if the host stops the search first.
    pub(super) fn investigate(&self, mut hit: Hit, host: &impl Host) -> Option<Finding> {
        if !hit.is_confirmed(&Plays::of(&self.sequence(&hit.actions)), host) {
            return None;
        }

        host.show(Progress::Shrinking(&hit.actions));
        hit.actions = self.shrink(&hit, host);
        let sequence = self.sequence(&hit.actions);
        let cache = Plays::of(&sequence);
        if host.is_over() || !hit.is_confirmed(&cache, host) {
            return None;
        }

        let behaviors = match hit.spared {
            Some(spared) => cache.deciding(&hit.fact, [hit.release, spared], host),
            None => Behaviors::default(),
        };
        let (scenario, progress) = self.story(&hit, &behaviors)?;
        let Hit { fact, release, spared, actions, number } = hit;
        Some(Finding {
            fact,
            release,
            spared,
            behaviors,
            actions,
            found_in: number,
            progress,
            scenario,
        })
    }

    /// Shrinks the hit's sequence until no step, store or wait can be removed or reduced.
    fn shrink(&self, hit: &Hit, host: &impl Host) -> Vec<Action> {
        let still_hits = |actions: &[Action]| {
            let reproduces = !host.is_over() && self.reproduces(hit, actions);
            if reproduces {
                host.show(Progress::Shrinking(actions));
            }
            reproduces
        };

        let mut actions = hit.actions.clone();
        loop {
            let before = actions.clone();
            // Reduce the load first, because that makes every later attempt cheaper.
            if let Some(lighter) = with_lighter_load(&actions)
                && still_hits(&lighter)
            {
                actions = lighter;
            }
            leave_out(&mut actions, still_hits);
            actions = join_waits(actions);
            shrink_each_action(&mut actions, still_hits);
            if actions == before {
                return actions;
            }
        }
    }

    /// Whether `actions` cause the hit's harm in its release, and not in the unaffected one.
    fn reproduces(&self, hit: &Hit, actions: &[Action]) -> bool {
        let sequence = self.sequence(actions);
        let cache = Plays::of(&sequence);
        let is_unharmed = |release: sim::Release, seed_index| {
            let outcome = cache.outcome(release.knobs(), seed_index);
            outcome.facts().is_some_and(|facts| !facts.contains(&hit.fact))
        };
        let reproduces_with = |seed_index| {
            cache.outcome(hit.release.knobs(), seed_index).has(&hit.fact)
                && hit.spared.is_none_or(|release| is_unharmed(release, seed_index))
        };
        // A second seed keeps the sequence from shrinking to one that only hits by chance.
        reproduces_with(0) && reproduces_with(1)
    }
}

impl Hit {
    /// Whether most seeds produce the harm, and clearly more than in the unaffected release.
    fn is_confirmed(&self, cache: &Plays<'_, Sequence<'_>>, host: &impl Host) -> bool {
        let count_in = |release| cache.count(&self.fact, release, host);
        let count = count_in(self.release);
        count.is_majority() && self.spared.is_none_or(|release| count.exceeds(count_in(release)))
    }
}

/// The sequence with one write a second, if it begins by setting a heavier load.
fn with_lighter_load(actions: &[Action]) -> Option<Vec<Action>> {
    let (first, rest) = actions.split_first()?;
    let Action::Command(Command::SetLoad { tables, writes_per_minute: 61.. }) = first else {
        return None;
    };
    let lighter = Command::SetLoad { tables: tables.clone(), writes_per_minute: 60 };
    Some([&[Action::Command(lighter)], rest].concat())
}

/// Replaces each action by smaller variants, for as long as `still_hits` accepts the sequence.
fn shrink_each_action(actions: &mut Vec<Action>, still_hits: impl Fn(&[Action]) -> bool) {
    let mut index = 0;
    while index < actions.len() {
        let mut candidates = smaller(&actions[index]).into_iter().map(|variant| {
            let mut candidate = actions.clone();
            candidate[index] = variant;
            candidate
        });
        match candidates.find(|candidate| still_hits(candidate)) {
            Some(candidate) => *actions = candidate,
            None => index += 1,
        }
    }
}

/// The variants of an action with a shorter wait, or without one of its stores.
fn smaller(action: &Action) -> Vec<Action> {
    match action {
        Action::Wait(ms) => {
            ROUND_WAITS_MS.into_iter().filter(|shorter| shorter < ms).map(Action::Wait).collect()
        }
        Action::Command(_) | Action::Upgrade(_) => {
            let stores = stores_of(action).into_iter();
            let variants = stores.filter_map(|store| without(action.clone(), store));
            variants.filter(|variant| variant != action).collect()
        }
    }
}

/// Merges consecutive waits into one.
fn join_waits(actions: Vec<Action>) -> Vec<Action> {
    let mut joined = Vec::new();
    for action in actions {
        match (joined.last_mut(), action) {
            (Some(Action::Wait(before)), Action::Wait(ms)) => *before += ms,
            (_, action) => joined.push(action),
        }
    }
    joined
}
