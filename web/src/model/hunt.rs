//! "Find a difference": a worker searches a cluster, and the page shows its tries, then the
//! sequence as it shrinks, and then the result.

pub(crate) mod worker;

use std::collections::VecDeque;

use scenario::{Saved, Scenario, library};
use sim::{Command, Release};

use super::exploring::Task;
use super::{Effect, Mode, Model, Update};
use worker::{Found, Report};

pub(crate) const HUNT: &str = "hunt";

/// The ID of the dialog's headline.
pub(crate) const TITLE: &str = "hunt-title";

/// The ID of the button that plays a result, or else searches again.
pub(crate) const NEXT: &str = "hunt-next";

/// The seed of a cluster's first search. It is one with which the clusters of the tour and of
/// tikv-18440 show their bug within a few seconds.
const FIRST_SEED: u64 = 2;

/// The milliseconds for which a hit is shown, and each shorter sequence. A worker is faster than
/// the eye.
const HIT_MS: u32 = 1_500;
const SHRINK_MS: u32 = 600;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HuntMsg {
    Begin,
    /// Search with the next seed.
    Again,
    Reports(String),
    /// The pause of the search with this number has ended.
    Paused(u32),
    Play,
    /// The dialog has closed, for whatever reason.
    Closed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Trying,
    Shrinking,
    Found(Box<Found>),
    Nothing,
    Failed,
}

/// How the releases ended in a try.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Try {
    Alike,
    Hit,
    /// They differed by luck, or only for a while.
    Dropped,
}

#[derive(Debug)]
pub(crate) struct Hunt {
    pub(crate) cluster: Scenario,
    pub(crate) releases: [Release; 2],
    seed: u64,
    pub(crate) phase: Phase,
    pub(crate) tries: Vec<Try>,
    /// The commands that are left of the hit.
    pub(crate) steps: Vec<Command>,
    /// Those that it does not need.
    pub(crate) left_out: Vec<Command>,
    /// The reports that wait until the one before has been seen.
    queue: VecDeque<Report>,
    is_pausing: bool,
    /// Tells its timers from those of a search that was cancelled.
    number: u32,
}

impl Hunt {
    /// Shows the waiting reports, up to one that needs time to be seen.
    fn go_on(&mut self) -> Vec<Effect> {
        while !self.is_pausing
            && let Some(report) = self.queue.pop_front()
        {
            if let Some(ms) = self.show(report) {
                self.is_pausing = true;
                return vec![Effect::After(ms, HuntMsg::Paused(self.number).into())];
            }
        }
        match self.phase {
            Phase::Trying | Phase::Shrinking => Vec::new(),
            Phase::Found(_) | Phase::Nothing | Phase::Failed => vec![Effect::Focus(NEXT.into())],
        }
    }

    /// Returns the milliseconds for which the report has to be seen.
    fn show(&mut self, report: Report) -> Option<u32> {
        match report {
            Report::Tried => {
                self.end_try(Phase::Trying);
                self.tries.push(Try::Alike);
            }
            Report::Hit(steps) => {
                self.end_try(Phase::Shrinking);
                self.tries.push(Try::Hit);
                self.steps = steps;
                return Some(HIT_MS);
            }
            // A shorter wait changes nothing on the screen.
            Report::Shrinking(steps) if steps == self.steps => {}
            Report::Shrinking(steps) => {
                self.shorten(steps);
                return Some(SHRINK_MS);
            }
            Report::Found(found) => self.phase = Phase::Found(found),
            Report::Nothing => self.end_try(Phase::Nothing),
            Report::Failed => self.phase = Phase::Failed,
        }
        None
    }

    /// Leaves the last try behind. If that was a hit, it did not hold.
    fn end_try(&mut self, next: Phase) {
        if let Some(last @ Try::Hit) = self.tries.last_mut() {
            *last = Try::Dropped;
        }
        (self.phase, self.steps, self.left_out) = (next, Vec::new(), Vec::new());
    }

    /// Takes a smaller sequence. Either it lacks some steps, or one step has lost a store.
    fn shorten(&mut self, steps: Vec<Command>) {
        if steps.len() < self.steps.len() {
            let mut kept = steps.iter().peekable();
            for step in &self.steps {
                if kept.next_if_eq(&step).is_none() {
                    self.left_out.push(step.clone());
                }
            }
        }
        self.steps = steps;
    }
}

impl Model {
    pub(super) fn use_hunt(&mut self, msg: HuntMsg) -> Update {
        let mut effects = Vec::new();
        match (msg, &mut self.hunt) {
            (HuntMsg::Begin, _) => effects = self.begin_hunt(FIRST_SEED),
            (HuntMsg::Again, Some(hunt)) => {
                let seed = hunt.seed + 1;
                effects = self.begin_hunt(seed);
            }
            (HuntMsg::Reports(batch), Some(hunt)) => {
                hunt.queue.extend(Report::all_in(&batch));
                effects = hunt.go_on();
            }
            (HuntMsg::Paused(number), Some(hunt)) if hunt.number == number => {
                hunt.is_pausing = false;
                effects = hunt.go_on();
            }
            (HuntMsg::Play, Some(Hunt { phase: Phase::Found(found), .. })) => {
                let story = Saved::opening(found.story.clone());
                self.hunt = None;
                effects.extend([Effect::CloseDialog(HUNT), Effect::ScrollToPicture]);
                effects.extend(self.open_and_play(story).effects);
            }
            (HuntMsg::Closed, Some(_)) => {
                self.hunt = None;
                if self.runs_by_itself() {
                    self.play_freely();
                }
                effects.extend([Effect::StopExploring(Task::Search), Effect::CloseDialog(HUNT)]);
                if self.mode == Mode::Embed {
                    effects.push(Effect::TellParent("back".into()));
                }
            }
            (HuntMsg::Reports(_) | HuntMsg::Paused(_), _)
            | (HuntMsg::Again | HuntMsg::Play | HuntMsg::Closed, _) => {
                return Update::nothing();
            }
        }
        Update { redraw: true, effects }
    }

    fn begin_hunt(&mut self, seed: u64) -> Vec<Effect> {
        let (cluster, releases) = self.to_search();
        let mut run = Saved::opening(cluster.clone());
        run.record.worlds = releases.map(|release| (Some(release), release.knobs())).into();
        run.record.seed = seed;
        self.hunts += 1;
        self.hunt = Some(Hunt {
            cluster,
            releases,
            seed,
            phase: Phase::Trying,
            tries: Vec::new(),
            steps: Vec::new(),
            left_out: Vec::new(),
            queue: VecDeque::new(),
            is_pausing: false,
            number: self.hunts,
        });
        // The worker needs the core.
        let mut effects = self.pause().effects;
        effects.extend([Effect::ShowDialog(HUNT), Effect::Focus(TITLE.into())]);
        effects.push(Effect::Explore(Task::Search, run.short_file()));
        if self.mode == Mode::Embed {
            effects.push(Effect::TellParent("searching".into()));
        }
        effects
    }

    /// The cluster on the screen with its two releases, or else with those of its scenario. The
    /// tour's ending is about the first act, whichever act was seen last.
    fn to_search(&self) -> (Scenario, [Release; 2]) {
        if self.shows_ending()
            && let Some(first_act) = library::tour().next().and_then(library::load)
        {
            let releases = first_act.releases.compared();
            return (first_act, releases);
        }
        let cluster = self.run().scenario().clone();
        let releases = match self.runs.on_screen().releases()[..] {
            [Some(a), Some(b), ..] if a != b => [a, b],
            _ => cluster.releases.compared(),
        };
        (cluster, releases)
    }
}
