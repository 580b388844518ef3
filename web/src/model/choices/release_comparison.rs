//! The release comparison: how the visitor's run ends in every release. A worker simulates it again
//! whenever the visitor has acted. The tour's ending shows a recorded comparison of its first act.
//! An *act* is one incident of the front page's tour.

use std::cell::OnceCell;

use explore::{Comparison, ComparisonProgress, ProvisionalComparison};
use scenario::{RecordedInput, RunInput, RunRecord};
use sim::ids::MINUTE;
use sim::{Millis, Release};

use super::screen::LayoutMode;
use super::tour::TourMsg;
use crate::model::runs::workers::{ComparisonReport, WorkerTask};
use crate::model::update::clusters::ClusterMsg;
use crate::model::{Effect, Model, Update};

/// The ID of the comparison's element.
pub(crate) const COMPARISON_ID: &str = "every-release";

/// Time alone can change an outcome, as when a store becomes Down. So the comparison is repeated
/// whenever the run has grown by this much.
const RECOMPARE_EVERY_MS: u64 = 10 * MINUTE;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ComparisonMsg {
    Open,
    /// A batch of reports from the worker.
    Reports(String),
    /// Show this release beside the first cluster.
    Choose(Release),
    /// The same for the first act of the tour, whatever is on the screen.
    ChooseForFirstAct(Release),
}

/// The state of the worker's comparison.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum ComparisonState {
    /// The run has changed, and the worker gets it when its last action is over.
    #[default]
    Waiting,
    Running(RunningComparison),
    Done(Comparison),
    Failed,
}

/// The progress and the provisional result that the worker has reported so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RunningComparison {
    pub(crate) progress: Option<ComparisonProgress>,
    pub(crate) provisional: Option<ProvisionalComparison>,
}

impl ComparisonState {
    fn apply_report(&mut self, report: ComparisonReport) {
        // Reports that arrive after the worker was stopped are outdated.
        let ComparisonState::Running(running) = self else { return };
        match report {
            ComparisonReport::Progress(progress) => running.progress = Some(progress),
            ComparisonReport::Provisional(played) => match &mut running.provisional {
                Some(provisional) => provisional.update(played),
                None => running.provisional = Some(ProvisionalComparison::new(played)),
            },
            ComparisonReport::Compared(comparison) => *self = ComparisonState::Done(comparison),
            ComparisonReport::Failed => *self = ComparisonState::Failed,
        }
    }
}

#[derive(Debug, Default)]
pub(crate) struct ReleaseComparison {
    pub(crate) state: ComparisonState,
    is_open: bool,
    /// The run that the worker was last given.
    compared_run: Option<ComparedRun>,
    first_act: OnceCell<Comparison>,
}

/// The parts of a run whose change makes a new comparison necessary.
#[derive(Debug)]
struct ComparedRun {
    scenario_id: String,
    seed: u64,
    inputs: Vec<RecordedInput>,
    /// The run's length, in whole intervals of [`RECOMPARE_EVERY_MS`].
    intervals: u64,
}

impl ComparedRun {
    /// Whether the run of `record` would give the same comparison.
    fn matches(&self, record: &RunRecord) -> bool {
        self.scenario_id == record.scenario_id
            && self.seed == record.seed
            && self.inputs == record.inputs
            && self.intervals == length_in_intervals(record)
    }
}

fn length_in_intervals(record: &RunRecord) -> u64 {
    let Millis(length_ms) = record.until;
    length_ms / RECOMPARE_EVERY_MS
}

impl ReleaseComparison {
    /// The recorded comparison of the tour's first act.
    pub(crate) fn first_act(&self) -> &Comparison {
        self.first_act.get_or_init(Comparison::for_first_act)
    }
}

impl Model {
    /// Whether the visitor has asked for the run in every release, and is not back on the tour.
    pub(crate) fn shows_comparison(&self) -> bool {
        self.comparison.is_open
            && matches!(self.mode, LayoutMode::Playground | LayoutMode::Lab)
            && !self.is_on_tour()
    }

    /// Opens the comparison, takes the worker's reports, or shows a release that was chosen in it.
    pub(crate) fn handle_comparison(&mut self, msg: ComparisonMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            ComparisonMsg::Open => {
                self.comparison.is_open = true;
                // Opening the comparison again retries one that has failed.
                if self.comparison.state == ComparisonState::Failed {
                    self.comparison.compared_run = None;
                }
                effects.extend(self.sync_comparison());
                effects.push(Effect::Focus(COMPARISON_ID.into()));
            }
            ComparisonMsg::Reports(batch) => {
                for report in ComparisonReport::parse_batch(&batch) {
                    self.comparison.state.apply_report(report);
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
        self.tour_part() == Some(0)
            && record.inputs.len() == steps.count()
            && record.inputs.iter().all(|input| matches!(input.action, RunInput::StartStep(_)))
    }

    /// Gives the second cluster this release, and shows both. Adds that cluster if there is none.
    fn show_release_beside(&mut self, release: Release) -> Vec<Effect> {
        if self.runs.current.behaviors().len() == 1 {
            self.handle_clusters(ClusterMsg::Copy(0));
        }
        self.viewing.wants_both = true;
        let mut effects = self.set_release(1, release).effects;
        effects.push(Effect::ScrollToPicture);
        effects
    }

    /// Keeps the comparison in step with the run. Returns the effect that stops the worker as soon
    /// as the run changes, or that starts it on the new run once its last action is over.
    pub(crate) fn sync_comparison(&mut self) -> Option<Effect> {
        if !self.shows_comparison() || self.runs.current.is_replaying() {
            return None;
        }
        let is_acting = !self.run().is_idle() || self.guide.current_action.is_pending();
        let record = self.run().record();

        // The very first comparison starts at once, even during an action: a paused page has no
        // later frame in which to start it.
        if let Some(compared) = &self.comparison.compared_run {
            let is_waiting = self.comparison.state == ComparisonState::Waiting;
            let keeps_waiting = is_waiting && is_acting;
            let is_up_to_date = !is_waiting && compared.matches(record);
            if keeps_waiting || is_up_to_date {
                return None;
            }

            // The run has changed, and goes on changing until the action is over.
            if is_acting {
                self.comparison.state = ComparisonState::Waiting;
                return Some(Effect::StopWorker(WorkerTask::CompareReleases));
            }
        }

        self.comparison.compared_run = Some(ComparedRun {
            scenario_id: record.scenario_id.clone(),
            seed: record.seed,
            inputs: record.inputs.clone(),
            intervals: length_in_intervals(record),
        });
        self.comparison.state = ComparisonState::Running(RunningComparison::default());
        Some(Effect::StartWorker(WorkerTask::CompareReleases, self.saved_run().to_short_file()))
    }
}
