//! The release comparison: how the visitor's run ends in every release. A worker simulates it again
//! whenever the visitor has acted. An *act* is one incident of the front page's tour.

use explore::{Comparison, ComparisonProgress, ProvisionalComparison};
use scenario::{RecordedInput, RunRecord};
use sim::ids::MINUTE;
use sim::{Millis, Release};

use super::screen::LayoutMode;
use super::state::State;
use crate::runs::workers::ComparisonReport;

/// The ID of the comparison's element.
pub const COMPARISON_ID: &str = "every-release";

/// Time alone can change an outcome, as when a store becomes Down. So the comparison is repeated
/// whenever the run has grown by this much.
const RECOMPARE_EVERY_MS: u64 = 10 * MINUTE;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ComparisonMsg {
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
pub enum ComparisonState {
    /// The run has changed, and the worker gets it when its last action is over.
    #[default]
    Waiting,
    Running(RunningComparison),
    Done(Comparison),
    Failed,
}

/// The progress and the provisional result that the worker has reported so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunningComparison {
    pub progress: Option<ComparisonProgress>,
    pub provisional: Option<ProvisionalComparison>,
}

impl ComparisonState {
    pub(crate) fn apply_report(&mut self, report: ComparisonReport) {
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
pub struct ReleaseComparison {
    pub state: ComparisonState,
    pub is_open: bool,
    /// The run that the worker was last given.
    pub(crate) compared_run: Option<ComparedRun>,
}

/// The parts of a run whose change makes a new comparison necessary.
#[derive(Debug)]
pub struct ComparedRun {
    pub(crate) scenario_id: String,
    pub seed: u64,
    pub(crate) inputs: Vec<RecordedInput>,
    /// The run's length, in whole intervals of [`RECOMPARE_EVERY_MS`].
    pub(crate) intervals: u64,
}

impl ComparedRun {
    /// Whether the run of `record` would give the same comparison.
    pub fn matches(&self, record: &RunRecord) -> bool {
        self.scenario_id == record.scenario_id
            && self.seed == record.seed
            && self.inputs == record.inputs
            && self.intervals == length_in_intervals(record)
    }
}

pub(crate) fn length_in_intervals(record: &RunRecord) -> u64 {
    let Millis(length_ms) = record.until;
    length_ms / RECOMPARE_EVERY_MS
}

impl State<'_> {
    /// Whether the visitor has asked for the run in every release, and is not back on the tour.
    pub fn shows_comparison(self) -> bool {
        self.choices.comparison.is_open && self.offers_comparison()
    }

    /// Whether the menu of releases offers to compare them. The front page folds that away with the
    /// other actions, unless the run has an action of the visitor's own, whichever moment is shown.
    pub fn offers_comparison(self) -> bool {
        let mut actions = self.runs.on_screen().actions().list.iter();
        match self.choices.mode {
            LayoutMode::Lab => true,
            LayoutMode::Playground => {
                !self.has_folded_actions() || actions.any(|action| action.step.is_none())
            }
            LayoutMode::Course | LayoutMode::Embed => false,
        }
    }
}
