//! Opens the comparison of all releases, and keeps its worker in step with the run.

use scenario::RunInput;
use sim::Release;

use crate::Model;
use crate::choices::release_comparison::{
    COMPARISON_ID, ComparedRun, ComparisonMsg, ComparisonState, RunningComparison,
    length_in_intervals,
};
use crate::choices::screen::LayoutMode;
use crate::choices::tour::TourMsg;
use crate::messages::{ClusterMsg, Effect, Update};
use crate::runs::workers::{ComparisonReport, WorkerTask};

impl Model {
    /// Opens the comparison, takes the worker's reports, or shows a release that was chosen in it.
    pub(crate) fn handle_comparison(&mut self, msg: ComparisonMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            ComparisonMsg::Open => {
                self.choices.comparison.is_open = true;
                // Outside the lab, *Why?* is a card that would cover the comparison.
                if self.choices.mode != LayoutMode::Lab {
                    effects.extend(self.choices.panel.close_why());
                }
                // Opening the comparison again retries one that has failed.
                if self.choices.comparison.state == ComparisonState::Failed {
                    self.choices.comparison.compared_run = None;
                }
                effects.extend(self.sync_comparison());
                effects.push(Effect::Focus(COMPARISON_ID.into()));
            }
            ComparisonMsg::Reports(batch) => {
                for report in ComparisonReport::parse_batch(&batch) {
                    self.choices.comparison.state.apply_report(report);
                }
            }
            ComparisonMsg::Choose(release) => effects = self.show_release_beside(release),
            ComparisonMsg::ChooseForFirstAct(release) if self.is_run_of_first_act() => {
                effects = self.show_release_beside(release);
            }
            ComparisonMsg::ChooseForFirstAct(release) => {
                // Another run is on the screen, so the first act is opened and played first.
                effects = self.handle_tour(TourMsg::Open(0)).effects;
                effects.extend(self.show_release_beside(release));
                self.finish_replay();
                effects.extend(self.play_all().effects);
            }
        }
        Update { redraw: true, effects }
    }

    /// Whether the run consists of all steps of the tour's first act, and nothing else. A run
    /// with the repair does not show the chart's answers any more.
    fn is_run_of_first_act(&self) -> bool {
        let record = self.runs.current.record();
        let steps = self.runs.current.scenario.steps.iter().filter(|step| !step.optional);
        self.runs.tour_part() == Some(0)
            && record.inputs.len() == steps.count()
            && record.inputs.iter().all(|input| matches!(input.action, RunInput::StartStep(_)))
    }

    /// Gives the second cluster this release, and shows both. Adds that cluster if there is none.
    fn show_release_beside(&mut self, release: Release) -> Vec<Effect> {
        if self.runs.current.behaviors().len() == 1 {
            self.handle_clusters(ClusterMsg::Copy(0));
        }
        self.choices.viewing.wants_both = true;
        let mut effects = self.set_release(1, release).effects;
        effects.push(Effect::ScrollToPicture);
        effects
    }

    /// Keeps the comparison in step with the run. Returns the effect that stops the worker as soon
    /// as the run changes, or that starts it on the new run once its last action is over.
    pub(crate) fn sync_comparison(&mut self) -> Option<Effect> {
        if !self.state().shows_comparison() || self.runs.current.is_replaying() {
            return None;
        }
        let is_acting = !self.runs.run().is_idle() || self.choices.action.is_pending();
        let record = self.runs.run().record();

        // The very first comparison starts at once, even during an action: a paused page has no
        // later frame in which to start it.
        if let Some(compared) = &self.choices.comparison.compared_run {
            let is_waiting = self.choices.comparison.state == ComparisonState::Waiting;
            let keeps_waiting = is_waiting && is_acting;
            let is_up_to_date = !is_waiting && compared.matches(record);
            if keeps_waiting || is_up_to_date {
                return None;
            }

            // The run has changed, and goes on changing until the action is over.
            if is_acting {
                self.choices.comparison.state = ComparisonState::Waiting;
                return Some(Effect::StopWorker(WorkerTask::CompareReleases));
            }
        }

        self.choices.comparison.compared_run = Some(ComparedRun {
            scenario_id: record.scenario_id.clone(),
            seed: record.seed,
            inputs: record.inputs.clone(),
            intervals: length_in_intervals(record),
        });
        self.choices.comparison.state = ComparisonState::Running(RunningComparison::default());
        Some(Effect::StartWorker(
            WorkerTask::CompareReleases,
            self.runs.saved_run().to_short_file(),
        ))
    }
}
