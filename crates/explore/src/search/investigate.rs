//! From a hit to a finding: other seeds confirm it, it shrinks, and its story is played once more.
//!
//! A hit has to hold with most seeds, before and after it shrinks. Shrinking removes every step and
//! every store that the harm does not need. The harm then has to outlast the longest settling time.

use sim::Command;
use sim::ids::{MINUTE, SECOND};

use super::{Finding, Hit, Search};
use crate::plays::Plays;
use crate::rerun::Sequence;
use crate::script::Action;
use crate::shrink::{leave_out, stores_of, without};
use crate::{Behaviors, Host, Progress};

/// The lengths that a wait is shortened to, if the harm stays.
const ROUND_WAITS_MS: [u64; 2] = [5 * SECOND, MINUTE];

impl Search {
    /// `None` if the hit was luck or passes with time, or if the host ends the search first.
    pub(super) fn investigate(&self, mut hit: Hit, host: &impl Host) -> Option<Finding> {
        if !hit.is_confirmed(&Plays::of(&self.sequence(&hit.actions)), host) {
            return None;
        }
        host.show(Progress::Shrinking(&hit.actions));
        hit.actions = self.shrink(&hit, host);
        let sequence = self.sequence(&hit.actions);
        let plays = Plays::of(&sequence);
        if host.is_over() || !hit.is_confirmed(&plays, host) {
            return None;
        }
        let behaviors = match hit.spared {
            Some(spared) => plays.deciding(&hit.fact, [hit.release, spared], host),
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

    /// The sequence without every step and every store that the harm does not need.
    fn shrink(&self, hit: &Hit, host: &impl Host) -> Vec<Action> {
        // A second seed keeps the sequence from shrinking to one that only luck makes a hit.
        let mut still_hits = |actions: &[Action]| {
            let sequence = self.sequence(actions);
            let plays = Plays::of(&sequence);
            let play = |release: sim::Release, turn| plays.outcome(release.knobs(), turn);
            let is_spared = |release, turn| {
                play(release, turn).facts().is_some_and(|facts| !facts.contains(&hit.fact))
            };
            let hits = |turn| {
                play(hit.release, turn).has(&hit.fact)
                    && hit.spared.is_none_or(|it| is_spared(it, turn))
            };
            let stays = !host.is_over() && hits(0) && hits(1);
            if stays {
                host.show(Progress::Shrinking(actions));
            }
            stays
        };
        let mut actions = hit.actions.clone();
        loop {
            let before = actions.clone();
            // The first action is the load, and less of it makes every other attempt cheaper.
            if let Some(Action::Command(Command::SetLoad { tables, writes_per_minute: 61.. })) =
                actions.first()
            {
                let lighter = Command::SetLoad { tables: tables.clone(), writes_per_minute: 60 };
                let lighter = [&[Action::Command(lighter)], &actions[1..]].concat();
                if still_hits(&lighter) {
                    actions = lighter;
                }
            }
            leave_out(&mut actions, &mut still_hits);
            actions = join_waits(actions);
            let mut at = 0;
            while at < actions.len() {
                let candidates = smaller(&actions[at]).into_iter().map(|action| {
                    let mut changed = actions.clone();
                    changed[at] = action;
                    changed
                });
                match Vec::from_iter(candidates).into_iter().find(|changed| still_hits(changed)) {
                    Some(changed) => actions = changed,
                    None => at += 1,
                }
            }
            if actions == before {
                return actions;
            }
        }
    }
}

impl Hit {
    /// Whether other seeds end in the same way.
    fn is_confirmed(&self, plays: &Plays<'_, Sequence<'_>>, host: &impl Host) -> bool {
        let count = |release| plays.count(&self.fact, release, host);
        let own = count(self.release);
        own.is_majority() && self.spared.is_none_or(|spared| own.exceeds(count(spared)))
    }
}

/// The same action with a shorter time, or without one of its stores.
fn smaller(action: &Action) -> Vec<Action> {
    match action {
        Action::Wait(ms) => {
            ROUND_WAITS_MS.into_iter().filter(|it| it < ms).map(Action::Wait).collect()
        }
        Action::Command(_) | Action::Upgrade(_) => {
            let fewer = stores_of(action).into_iter().filter_map(|it| without(action.clone(), it));
            fewer.filter(|fewer| fewer != action).collect()
        }
    }
}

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
