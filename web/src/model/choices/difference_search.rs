//! The dialog "Search for a bug". A worker tries random command sequences on one cluster in two
//! releases. A *hit* is a try in which the releases end differently; the worker then *shrinks* its
//! sequence to the commands that matter. The page shows the worker's reports at a readable pace.

use std::collections::VecDeque;

use scenario::{ClusterConfig, SavedRun, Scenario, library};
use sim::{Command, Release};

use super::screen::LayoutMode;
use crate::model::runs::search_worker::{FoundDifference, SearchReport};
use crate::model::runs::workers::WorkerTask;
use crate::model::{Effect, Model, Update};

/// The ID of the dialog.
pub(crate) const SEARCH_DIALOG_ID: &str = "hunt";

/// The ID of the dialog's headline.
pub(crate) const SEARCH_TITLE_ID: &str = "hunt-title";

/// The ID of the button that plays a result, or else searches again.
pub(crate) const SEARCH_NEXT_ID: &str = "hunt-next";

/// The seed of a cluster's first search. It is one with which the clusters of the tour and of
/// tikv-18440 show their bug within a few seconds.
const FIRST_SEED: u64 = 2;

/// How long a hit stays on the screen, and each shorter sequence. The worker reports them too
/// quickly to be read.
const HIT_SHOWN_MS: u32 = 1_500;
const SHRINK_SHOWN_MS: u32 = 600;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SearchMsg {
    Begin,
    /// Search with the next seed.
    Again,
    /// A batch of reports from the worker.
    Reports(String),
    /// The pause of the search with this number has ended.
    PauseEnded(u32),
    /// Play the difference that was found, as a run.
    Play,
    /// The dialog has closed, for whatever reason.
    Closed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SearchPhase {
    Trying,
    Shrinking,
    Found(Box<FoundDifference>),
    NothingFound,
    Failed,
}

/// How the releases ended in a try.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TryResult {
    Alike,
    Hit,
    /// They differed by luck, or only for a while.
    Dropped,
}

#[derive(Debug)]
pub(crate) struct DifferenceSearch {
    /// The scenario whose cluster is searched.
    pub(crate) scenario: Scenario,
    pub(crate) releases: [Release; 2],
    seed: u64,
    pub(crate) phase: SearchPhase,
    pub(crate) tries: Vec<TryResult>,
    /// The commands that are left of the hit.
    pub(crate) steps: Vec<Command>,
    /// The commands that shrinking has removed from the hit.
    pub(crate) left_out: Vec<Command>,
    /// The reports that wait for the end of the pause.
    queue: VecDeque<SearchReport>,
    /// Whether the last report has to stay on the screen for a while.
    is_pausing: bool,
    /// Identifies this search, so that the timers of a cancelled one are ignored.
    number: u32,
}

impl DifferenceSearch {
    /// Shows the queued reports. At one that needs time to be read, stops and returns the timer
    /// that ends the pause. Once the search has ended, moves the focus to the next button.
    fn show_queued_reports(&mut self) -> Vec<Effect> {
        while !self.is_pausing
            && let Some(report) = self.queue.pop_front()
        {
            if let Some(pause_ms) = self.show_report(report) {
                self.is_pausing = true;
                return vec![Effect::SendAfter(
                    pause_ms,
                    SearchMsg::PauseEnded(self.number).into(),
                )];
            }
        }

        match self.phase {
            SearchPhase::Trying | SearchPhase::Shrinking => Vec::new(),
            SearchPhase::Found(_) | SearchPhase::NothingFound | SearchPhase::Failed => {
                vec![Effect::Focus(SEARCH_NEXT_ID.into())]
            }
        }
    }

    /// Updates the dialog with a worker's report. Returns for how many milliseconds it has to stay
    /// on the screen, if it needs a pause.
    fn show_report(&mut self, report: SearchReport) -> Option<u32> {
        match report {
            SearchReport::Tried => {
                self.end_try(SearchPhase::Trying);
                self.tries.push(TryResult::Alike);
            }
            SearchReport::Hit(steps) => {
                self.end_try(SearchPhase::Shrinking);
                self.tries.push(TryResult::Hit);
                self.steps = steps;
                return Some(HIT_SHOWN_MS);
            }
            // Only a wait was shortened, and the dialog does not list waits.
            SearchReport::Shrinking(steps) if steps == self.steps => {}
            SearchReport::Shrinking(steps) => {
                self.shorten(steps);
                return Some(SHRINK_SHOWN_MS);
            }
            SearchReport::Found(found) => self.phase = SearchPhase::Found(found),
            SearchReport::NothingFound => self.end_try(SearchPhase::NothingFound),
            SearchReport::Failed => self.phase = SearchPhase::Failed,
        }
        None
    }

    /// Ends the last try, and enters `next_phase`. A hit that ends here has led to no result, so it
    /// is marked as dropped.
    fn end_try(&mut self, next_phase: SearchPhase) {
        if let Some(last @ TryResult::Hit) = self.tries.last_mut() {
            *last = TryResult::Dropped;
        }
        self.phase = next_phase;
        self.steps = Vec::new();
        self.left_out = Vec::new();
    }

    /// Replaces the hit's commands with a shrunk sequence, and notes those that were removed. If
    /// the length is the same, no command was removed: one of them merely names fewer stores.
    fn shorten(&mut self, shrunk: Vec<Command>) {
        if shrunk.len() < self.steps.len() {
            // Shrinking keeps the order, so one pass over both sequences finds the removed ones.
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
    pub(crate) fn handle_search(&mut self, msg: SearchMsg) -> Update {
        let mut effects = Vec::new();
        match (msg, &mut self.search) {
            (SearchMsg::Begin, _) => effects = self.start_search(FIRST_SEED),
            (SearchMsg::Again, Some(search)) => {
                let seed = search.seed + 1;
                effects = self.start_search(seed);
            }
            (SearchMsg::Reports(batch), Some(search)) => {
                search.queue.extend(SearchReport::parse_batch(&batch));
                effects = search.show_queued_reports();
            }
            (SearchMsg::PauseEnded(number), Some(search)) if search.number == number => {
                search.is_pausing = false;
                effects = search.show_queued_reports();
            }
            (
                SearchMsg::Play,
                Some(DifferenceSearch { phase: SearchPhase::Found(difference), .. }),
            ) => {
                let story = SavedRun::at_start(difference.story.clone());
                self.search = None;
                effects.extend([Effect::CloseDialog(SEARCH_DIALOG_ID), Effect::ScrollToPicture]);
                effects.extend(self.open_and_play(story).effects);
            }
            (SearchMsg::Closed, Some(_)) => effects = self.cancel_search(),
            // Late messages of a search that has been closed or replaced.
            (SearchMsg::Reports(_) | SearchMsg::PauseEnded(_), _)
            | (SearchMsg::Again | SearchMsg::Play | SearchMsg::Closed, _) => {
                return Update::nothing();
            }
        }
        Update { redraw: true, effects }
    }

    /// Closes the dialog, stops its worker, and lets a page that plays by itself go on.
    fn cancel_search(&mut self) -> Vec<Effect> {
        self.search = None;
        if self.plays_automatically() {
            self.play_freely();
        }
        let mut effects =
            vec![Effect::StopWorker(WorkerTask::Search), Effect::CloseDialog(SEARCH_DIALOG_ID)];
        // The embedding page is told when a search begins and ends.
        if self.mode == LayoutMode::Embed {
            effects.push(Effect::PostToParent("back".into()));
        }
        effects
    }

    /// Pauses the run, opens the dialog, and starts a worker that searches with this seed.
    fn start_search(&mut self, seed: u64) -> Vec<Effect> {
        let (scenario, releases) = self.search_subject();
        let mut run = SavedRun::at_start(scenario.clone());
        run.record.clusters = releases.map(ClusterConfig::from_release).into();
        run.record.seed = seed;

        self.search_count += 1;
        self.search = Some(DifferenceSearch {
            scenario,
            releases,
            seed,
            phase: SearchPhase::Trying,
            tries: Vec::new(),
            steps: Vec::new(),
            left_out: Vec::new(),
            queue: VecDeque::new(),
            is_pausing: false,
            number: self.search_count,
        });

        // The simulation is paused, so that it does not compete with the worker for the CPU.
        let mut effects = self.pause().effects;
        effects
            .extend([Effect::ShowDialog(SEARCH_DIALOG_ID), Effect::Focus(SEARCH_TITLE_ID.into())]);
        effects.push(Effect::StartWorker(WorkerTask::Search, run.to_short_file()));
        if self.mode == LayoutMode::Embed {
            effects.push(Effect::PostToParent("searching".into()));
        }
        effects
    }

    /// The scenario and the two releases to search. Normally that is the current scenario, in the
    /// two releases on the screen if they differ, or else in those that the scenario compares. Once
    /// the front page's tour shows its ending, the tour's first scenario is searched instead.
    fn search_subject(&self) -> (Scenario, [Release; 2]) {
        if self.shows_ending()
            && let Some(first_scenario) = library::tour_ids().next().and_then(library::load)
        {
            let releases = first_scenario.releases.comparison_pair();
            return (first_scenario, releases);
        }

        let scenario = self.run().scenario().clone();
        let releases = match self.runs.on_screen().releases()[..] {
            [Some(first), Some(second), ..] if first != second => [first, second],
            _ => scenario.releases.comparison_pair(),
        };
        (scenario, releases)
    }
}
