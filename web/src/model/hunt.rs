//! The dialog "Find a difference". A worker tries random command sequences on one cluster in two
//! releases. A *hit* is a try in which the releases end differently; the worker then *shrinks* its
//! sequence to the commands that matter. The page shows the worker's reports at a readable pace.

pub(crate) mod worker;

use std::collections::VecDeque;

use scenario::{ClusterConfig, Saved, Scenario, library};
use sim::{Command, Release};

use super::exploring::Task;
use super::{Effect, Mode, Model, Update};
use worker::{Found, Report};

/// The ID of the dialog.
pub(crate) const HUNT: &str = "hunt";

/// The ID of the dialog's headline.
pub(crate) const TITLE: &str = "hunt-title";

/// The ID of the button that plays a result, or else searches again.
pub(crate) const NEXT: &str = "hunt-next";

/// The seed of a cluster's first search. It is one with which the clusters of the tour and of
/// tikv-18440 show their bug within a few seconds.
const FIRST_SEED: u64 = 2;

/// How long a hit stays on the screen, and each shorter sequence. The worker reports them too
/// quickly to be read.
const HIT_MS: u32 = 1_500;
const SHRINK_MS: u32 = 600;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HuntMsg {
    Begin,
    /// Search with the next seed.
    Again,
    /// A batch of reports from the worker.
    Reports(String),
    /// The pause of the search with this number has ended.
    Paused(u32),
    /// Play the difference that was found, as a run.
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
    /// The scenario whose cluster is searched.
    pub(crate) cluster: Scenario,
    pub(crate) releases: [Release; 2],
    seed: u64,
    pub(crate) phase: Phase,
    pub(crate) tries: Vec<Try>,
    /// The commands that are left of the hit.
    pub(crate) steps: Vec<Command>,
    /// The commands that shrinking has removed from the hit.
    pub(crate) left_out: Vec<Command>,
    /// The reports that wait for the end of the pause.
    queue: VecDeque<Report>,
    /// Whether the last report has to stay on the screen for a while.
    is_pausing: bool,
    /// Identifies this search, so that the timers of a cancelled one are ignored.
    number: u32,
}

impl Hunt {
    /// Shows the queued reports. At one that needs time to be read, stops and returns the timer
    /// that ends the pause. Once the search has ended, moves the focus to the next button.
    fn go_on(&mut self) -> Vec<Effect> {
        while !self.is_pausing
            && let Some(report) = self.queue.pop_front()
        {
            if let Some(pause_ms) = self.show(report) {
                self.is_pausing = true;
                return vec![Effect::After(pause_ms, HuntMsg::Paused(self.number).into())];
            }
        }

        match self.phase {
            Phase::Trying | Phase::Shrinking => Vec::new(),
            Phase::Found(_) | Phase::Nothing | Phase::Failed => vec![Effect::Focus(NEXT.into())],
        }
    }

    /// Updates the dialog with a worker's report. Returns for how many milliseconds it has to stay
    /// on the screen, if it needs a pause.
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
            // Only a wait was shortened, and the dialog does not list waits.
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

    /// Ends the last try. If that was a hit, it is marked as dropped, since it has led to no
    /// result.
    fn end_try(&mut self, next_phase: Phase) {
        if let Some(last @ Try::Hit) = self.tries.last_mut() {
            *last = Try::Dropped;
        }
        self.phase = next_phase;
        self.steps = Vec::new();
        self.left_out = Vec::new();
    }

    /// Replaces the hit's commands with a shrunk sequence, and notes those that were removed. A
    /// sequence of the same length has only lost a store from one command.
    fn shorten(&mut self, shrunk: Vec<Command>) {
        if shrunk.len() < self.steps.len() {
            let mut remaining = shrunk.iter().peekable();
            for command in &self.steps {
                if remaining.next_if_eq(&command).is_none() {
                    self.left_out.push(command.clone());
                }
            }
        }
        self.steps = shrunk;
    }
}

impl Model {
    /// Handles the dialog's buttons, the worker's reports, and the timers that pace them.
    pub(super) fn use_hunt(&mut self, msg: HuntMsg) -> Update {
        let mut effects = Vec::new();
        match (msg, &mut self.hunt) {
            (HuntMsg::Begin, _) => effects = self.begin_hunt(FIRST_SEED),
            (HuntMsg::Again, Some(search)) => {
                let seed = search.seed + 1;
                effects = self.begin_hunt(seed);
            }
            (HuntMsg::Reports(batch), Some(search)) => {
                search.queue.extend(Report::all_in(&batch));
                effects = search.go_on();
            }
            (HuntMsg::Paused(number), Some(search)) if search.number == number => {
                search.is_pausing = false;
                effects = search.go_on();
            }
            (HuntMsg::Play, Some(Hunt { phase: Phase::Found(difference), .. })) => {
                let story = Saved::opening(difference.story.clone());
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
            // Late messages of a search that has been closed or replaced.
            (HuntMsg::Reports(_) | HuntMsg::Paused(_), _)
            | (HuntMsg::Again | HuntMsg::Play | HuntMsg::Closed, _) => {
                return Update::nothing();
            }
        }
        Update { redraw: true, effects }
    }

    /// Pauses the run, opens the dialog, and starts a worker that searches with this seed.
    fn begin_hunt(&mut self, seed: u64) -> Vec<Effect> {
        let (scenario, releases) = self.to_search();
        let mut run = Saved::opening(scenario.clone());
        run.record.worlds = releases.map(ClusterConfig::from_release).into();
        run.record.seed = seed;

        self.hunts += 1;
        self.hunt = Some(Hunt {
            cluster: scenario,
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

        // The simulation is paused, so that it does not compete with the worker for the CPU.
        let mut effects = self.pause().effects;
        effects.extend([Effect::ShowDialog(HUNT), Effect::Focus(TITLE.into())]);
        effects.push(Effect::Explore(Task::Search, run.short_file()));
        if self.mode == Mode::Embed {
            effects.push(Effect::TellParent("searching".into()));
        }
        effects
    }

    /// The scenario and the two releases to search: the current scenario, in the releases on the
    /// screen if they differ, or else in its own. The tour's ending always searches the first act.
    fn to_search(&self) -> (Scenario, [Release; 2]) {
        if self.shows_ending()
            && let Some(first_act) = library::tour().next().and_then(library::load)
        {
            let releases = first_act.releases.compared();
            return (first_act, releases);
        }

        let scenario = self.run().scenario().clone();
        let releases = match self.runs.on_screen().releases()[..] {
            [Some(first), Some(second), ..] if first != second => [first, second],
            _ => scenario.releases.compared(),
        };
        (scenario, releases)
    }
}
