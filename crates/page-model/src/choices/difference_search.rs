//! The dialog "Search for a bug". A worker tries random command sequences on one cluster in two
//! releases. A *hit* is a try in which the releases end differently; the worker then *shrinks* its
//! sequence to the commands that matter. The page shows the worker's reports at a readable pace.

use std::collections::VecDeque;

use scenario::Scenario;
use scenario::incidents::Incident;
use sim::{Command, Release};

use crate::messages::Effect;
use crate::runs::search_worker::{FoundDifference, SearchReport};

/// The ID of the dialog.
pub const SEARCH_DIALOG_ID: &str = "hunt";

/// The ID of the dialog's headline.
pub const SEARCH_TITLE_ID: &str = "hunt-title";

/// The ID of the button that plays a result, or else searches again.
pub const SEARCH_NEXT_ID: &str = "hunt-next";

/// How long a hit stays on the screen, and each shorter sequence. The worker reports them too
/// quickly to be read.
const HIT_SHOWN_MS: u32 = 1_500;
const SHRINK_SHOWN_MS: u32 = 600;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchMsg {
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
pub enum SearchPhase {
    Trying,
    Shrinking,
    Found(Box<FoundDifference>),
    NothingFound,
    Failed,
}

/// How the releases ended in a try.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TryResult {
    Alike,
    Hit,
    /// They differed by luck, or only for a while.
    Dropped,
}

#[derive(Debug)]
pub struct DifferenceSearch {
    /// The scenario whose cluster is searched.
    pub scenario: Scenario,
    /// The releases from left to right, whichever of them a finding harms.
    pub releases: [Release; 2],
    pub seed: u64,
    pub phase: SearchPhase,
    pub tries: Vec<TryResult>,
    /// The commands that are left of the hit.
    pub steps: Vec<Command>,
    /// The commands that shrinking has removed from the hit.
    pub left_out: Vec<Command>,
    /// The reports that wait for the end of the pause.
    pub(crate) queue: VecDeque<SearchReport>,
    /// Whether the last report has to stay on the screen for a while.
    pub(crate) is_pausing: bool,
    /// Identifies this search, so that the timers of a cancelled one are ignored.
    pub number: u32,
}

impl DifferenceSearch {
    /// Whether a finding has to be told apart from the incident whose cluster was searched.
    pub fn is_other_case(&self, found: &FoundDifference) -> bool {
        let id = &self.scenario.id;
        Incident::find(id).is_some() && found.incident.as_ref() != Some(id)
    }

    /// Shows the queued reports. At one that needs time to be read, stops and returns the timer
    /// that ends the pause. Once the search has ended, moves the focus to the next button.
    pub(crate) fn show_queued_reports(&mut self) -> Vec<Effect> {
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
