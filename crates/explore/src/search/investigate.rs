//! Turns a *hit* (a random sequence that ended with a harm) into a *finding*.
//!
//! The harm has to occur with most seeds, before and after shrinking. Shrinking removes every step
//! and every store that the harm does not need. The sequence is then written as a scenario and
//! played once more, in which the harm has to outlast the longest settling time.

use sim::Command;
use sim::ids::{MINUTE, SECOND};

use super::{Search, SearchFinding, SearchHit};
use crate::outcome_cache::OutcomeCache;
use crate::rerun::Sequence;
use crate::script::ScriptAction;
use crate::shrink::{minimize, stores_of, without_store};
use crate::{DecidingBehaviors, ExploreProgress, Host};

/// The round durations to which shrinking tries to shorten a wait.
const ROUND_WAITS_MS: [u64; 2] = [5 * SECOND, MINUTE];

impl Search {
    /// Confirms and shrinks a hit, and finds the behaviors that cause it. Returns `None` if the
    /// harm depends on the seed or heals by itself, or if the host stops the search first.
    pub(super) fn investigate(
        &self,
        mut hit: SearchHit,
        host: &impl Host,
    ) -> Option<SearchFinding> {
        if !hit.is_confirmed(&OutcomeCache::new(&self.sequence(&hit.actions)), host) {
            return None;
        }

        host.report_progress(ExploreProgress::Shrinking(&hit.actions));
        hit.actions = self.shrink(&hit, host);
        let sequence = self.sequence(&hit.actions);
        let cache = OutcomeCache::new(&sequence);
        // Confirm the harm again, since shrinking only checks two seeds.
        if host.should_stop() || !hit.is_confirmed(&cache, host) {
            return None;
        }

        // Only a search for differences has a second release, and so behaviors to compare.
        let behaviors = match hit.unaffected_release {
            Some(unaffected) => {
                cache.deciding_behaviors(&hit.fact, [hit.release, unaffected], host)
            }
            None => DecidingBehaviors::default(),
        };
        let (scenario, tiflash_progress) = self.write_story(&hit, &behaviors)?;
        let SearchHit { fact, release, unaffected_release, actions, try_number } = hit;
        Some(SearchFinding {
            fact,
            release,
            unaffected_release,
            behaviors,
            actions,
            try_number,
            tiflash_progress,
            scenario,
        })
    }

    /// Shrinks the hit's sequence until no step, store or wait can be removed or reduced.
    fn shrink(&self, hit: &SearchHit, host: &impl Host) -> Vec<ScriptAction> {
        let still_hits = |actions: &[ScriptAction]| {
            let reproduces = !host.should_stop() && self.reproduces(hit, actions);
            if reproduces {
                host.report_progress(ExploreProgress::Shrinking(actions));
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
            minimize(&mut actions, still_hits);
            actions = join_waits(actions);
            shrink_each_action(&mut actions, still_hits);
            if actions == before {
                return actions;
            }
        }
    }

    /// Whether `actions` cause the hit's harm in its release, and not in the unaffected one.
    fn reproduces(&self, hit: &SearchHit, actions: &[ScriptAction]) -> bool {
        let sequence = self.sequence(actions);
        let cache = OutcomeCache::new(&sequence);
        let is_unharmed = |release: sim::Release, seed_index| {
            let outcome = cache.outcome(release.behaviors(), seed_index);
            outcome.facts().is_some_and(|facts| !facts.contains(&hit.fact))
        };
        let reproduces_with = |seed_index| {
            cache.outcome(hit.release.behaviors(), seed_index).has(&hit.fact)
                && hit.unaffected_release.is_none_or(|release| is_unharmed(release, seed_index))
        };
        // A second seed keeps the sequence from shrinking to one that only hits by chance.
        reproduces_with(0) && reproduces_with(1)
    }
}

impl SearchHit {
    /// Whether most seeds produce the harm, and clearly more than in the unaffected release.
    fn is_confirmed(&self, cache: &OutcomeCache<'_, Sequence<'_>>, host: &impl Host) -> bool {
        let count_in = |release| cache.count_seeds_with(&self.fact, release, host);
        let count = count_in(self.release);
        count.is_majority()
            && self
                .unaffected_release
                .is_none_or(|release| count.clearly_exceeds(count_in(release)))
    }
}

/// The sequence with one write a second, if it begins by setting a heavier load.
fn with_lighter_load(actions: &[ScriptAction]) -> Option<Vec<ScriptAction>> {
    let (first, rest) = actions.split_first()?;
    let ScriptAction::Command(Command::SetLoad { tables, writes_per_minute: 61.. }) = first else {
        return None;
    };
    let lighter = Command::SetLoad { tables: tables.clone(), writes_per_minute: 60 };
    Some([&[ScriptAction::Command(lighter)], rest].concat())
}

/// Replaces each action by smaller variants, for as long as `still_hits` accepts the sequence.
fn shrink_each_action(
    actions: &mut Vec<ScriptAction>,
    still_hits: impl Fn(&[ScriptAction]) -> bool,
) {
    let mut index = 0;
    while index < actions.len() {
        let mut candidates = smaller_variants(&actions[index]).into_iter().map(|variant| {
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
fn smaller_variants(action: &ScriptAction) -> Vec<ScriptAction> {
    match action {
        ScriptAction::Wait(ms) => ROUND_WAITS_MS
            .into_iter()
            .filter(|shorter| shorter < ms)
            .map(ScriptAction::Wait)
            .collect(),
        ScriptAction::Command(_) | ScriptAction::Upgrade(_) => {
            let stores = stores_of(action).into_iter();
            let variants = stores.filter_map(|store| without_store(action.clone(), store));
            variants.filter(|variant| variant != action).collect()
        }
    }
}

/// Merges consecutive waits into one.
fn join_waits(actions: Vec<ScriptAction>) -> Vec<ScriptAction> {
    let mut joined = Vec::new();
    for action in actions {
        match (joined.last_mut(), action) {
            (Some(ScriptAction::Wait(before)), ScriptAction::Wait(ms)) => *before += ms,
            (_, action) => joined.push(action),
        }
    }
    joined
}
