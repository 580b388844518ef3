//! Starts and ends the search for a difference, and passes on the reports of its worker.

use std::collections::VecDeque;

use scenario::{ClusterConfig, SavedRun, Scenario, library};
use sim::Release;

use crate::Model;
use crate::choices::difference_search::{
    DifferenceSearch, SEARCH_DIALOG_ID, SEARCH_TITLE_ID, SearchMsg, SearchPhase,
};
use crate::messages::{Effect, Update};
use crate::runs::search_worker::SearchReport;
use crate::runs::workers::WorkerTask;

/// The seed of a cluster's first search. It is one with which the clusters of the tour and of
/// tikv-18440 show their bug within a few seconds.
const FIRST_SEED: u64 = 2;

impl Model {
    /// Handles the dialog's buttons, the worker's reports, and the timers that pace them.
    pub(crate) fn handle_search(&mut self, msg: SearchMsg) -> Update {
        let mut effects = Vec::new();
        match (msg, &mut self.choices.search) {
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
                Some(DifferenceSearch { phase: SearchPhase::Found(difference), releases, .. }),
            ) => {
                let mut story = SavedRun::at_start(difference.story.clone());
                story.record.clusters = releases.map(ClusterConfig::from_release).into();
                self.choices.search = None;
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
        self.choices.search = None;
        if self.state().plays_automatically() {
            self.play_freely();
        }
        vec![Effect::StopWorker(WorkerTask::Search), Effect::CloseDialog(SEARCH_DIALOG_ID)]
    }

    /// Pauses the run, opens the dialog, and starts a worker that searches with this seed.
    fn start_search(&mut self, seed: u64) -> Vec<Effect> {
        let (scenario, releases) = self.search_subject();
        let mut run = SavedRun::at_start(scenario.clone());
        run.record.clusters = releases.map(ClusterConfig::from_release).into();
        run.record.seed = seed;

        self.choices.search_count += 1;
        self.choices.search = Some(DifferenceSearch {
            scenario,
            releases,
            seed,
            phase: SearchPhase::Trying,
            tries: Vec::new(),
            steps: Vec::new(),
            left_out: Vec::new(),
            queue: VecDeque::new(),
            is_pausing: false,
            number: self.choices.search_count,
        });

        // The simulation is paused, so that it does not compete with the worker for the CPU.
        let mut effects = self.pause().effects;
        effects
            .extend([Effect::ShowDialog(SEARCH_DIALOG_ID), Effect::Focus(SEARCH_TITLE_ID.into())]);
        effects.push(Effect::StartWorker(WorkerTask::Search, run.to_short_file()));
        effects
    }

    /// The scenario and the two releases to search. Normally that is the current scenario, in the
    /// two releases on the screen if they differ, or else in those that the scenario compares. Once
    /// the front page's tour shows its ending, the tour's first scenario is searched instead.
    fn search_subject(&self) -> (Scenario, [Release; 2]) {
        if self.state().shows_ending()
            && let Some(first_scenario) = library::tour_ids().next().and_then(library::load)
        {
            let releases = first_scenario.releases.comparison_pair();
            return (first_scenario, releases);
        }

        let scenario = self.runs.run().scenario().clone();
        let releases = match self.runs.on_screen().releases()[..] {
            [Some(first), Some(second), ..] if first != second => [first, second],
            _ => scenario.releases.comparison_pair(),
        };
        (scenario, releases)
    }
}
