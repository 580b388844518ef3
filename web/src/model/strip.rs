//! The release comparison: how the visitor's run ends in every release. A worker simulates it again
//! whenever the visitor has acted. The tour's ending shows a recorded comparison of its first act.

use std::cell::OnceCell;

use explore::{Comparison, Played};
use scenario::{Input, RunInput};
use sim::ids::MINUTE;
use sim::{Millis, Release};

use super::exploring::{Report, Task};
use super::tour::TourMsg;
use super::{Effect, Mode, Model, Update, WorldMsg};

/// The ID of the comparison's element.
pub(crate) const STRIP: &str = "every-release";

/// Time alone can change an outcome, as when a store becomes Down. So the comparison is repeated
/// whenever the run has grown by this much.
const REPLAY_EVERY_MS: u64 = 10 * MINUTE;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StripMsg {
    Open,
    /// A batch of reports from the worker, this many milliseconds after it got the run.
    Reports(String, u64),
    /// Show this release beside the first cluster.
    Choose(Release),
    /// The same for the first act of the tour, whatever is on the screen.
    ChooseForFirstAct(Release),
}

/// The state of the worker's comparison.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Work {
    /// The run has changed, and the worker gets it when its last action is over.
    #[default]
    Waiting,
    /// The worker's last report of its progress, and after how many milliseconds it came.
    Playing(Option<(Played, u64)>),
    Done(Comparison),
    Failed,
}

#[derive(Debug, Default)]
pub(crate) struct Strip {
    pub(crate) work: Work,
    is_open: bool,
    /// The run that the worker was last given.
    given: Option<ComparedRun>,
    first_act: OnceCell<Comparison>,
}

/// The parts of a run whose change makes a new comparison necessary.
#[derive(Debug)]
struct ComparedRun {
    scenario_id: String,
    seed: u64,
    inputs: Vec<Input>,
    /// The run's length, in whole intervals of [`RECOMPARE_EVERY_MS`].
    intervals: u64,
}

impl Strip {
    /// The recorded comparison of the tour's first act.
    pub(crate) fn first_act(&self) -> &Comparison {
        self.first_act.get_or_init(Comparison::of_first_act)
    }
}

impl Model {
    /// Whether the visitor has asked for the run in every release, and is not back on the tour.
    pub(crate) fn shows_strip(&self) -> bool {
        self.strip.is_open
            && matches!(self.mode, Mode::Playground | Mode::Lab)
            && !self.is_on_tour()
    }

    /// Opens the comparison, takes the worker's reports, or shows a release that was chosen in it.
    pub(super) fn use_strip(&mut self, msg: StripMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            StripMsg::Open => {
                self.strip.is_open = true;
                // Opening the comparison again retries one that has failed.
                if self.strip.work == Work::Failed {
                    self.strip.given = None;
                }
                effects.extend(self.follow_strip());
                effects.push(Effect::Focus(STRIP.into()));
            }
            StripMsg::Reports(batch, waited_ms) => {
                for report in Report::all_in(&batch) {
                    // Reports that arrive after the worker was stopped are outdated.
                    let Work::Playing(_) = self.strip.work else { break };
                    self.strip.work = match report {
                        Report::Played(played) => Work::Playing(Some((played, waited_ms))),
                        Report::Compared(comparison) => Work::Done(comparison),
                        Report::Failed => Work::Failed,
                    };
                }
            }
            StripMsg::Choose(release) => effects = self.show_beside(release),
            StripMsg::ChooseForFirstAct(release) if self.has_first_act() => {
                effects = self.show_beside(release);
            }
            StripMsg::ChooseForFirstAct(release) => {
                // Another run is on the screen, so the first act is opened and played first.
                effects = self.use_tour(TourMsg::Open(0)).effects;
                effects.extend(self.show_beside(release));
                self.finish_replay();
                effects.extend(self.play_all().effects);
            }
        }
        Update { redraw: true, effects }
    }

    /// Whether the run consists of all steps of the tour's first act, and nothing else.
    fn has_first_act(&self) -> bool {
        let record = self.runs.shown.record();
        self.tour_part() == Some(0)
            && record.inputs.len() == self.runs.shown.scenario.steps.len()
            && record.inputs.iter().all(|input| matches!(input.action, RunInput::StartStep(_)))
    }

    /// Gives the second cluster this release, and shows both. Adds that cluster if there is none.
    fn show_beside(&mut self, release: Release) -> Vec<Effect> {
        if self.runs.shown.knobs().len() == 1 {
            self.change_worlds(WorldMsg::Copy(0));
        }
        self.viewing.wants_both = true;
        let mut effects = self.set_release(1, release).effects;
        effects.push(Effect::ScrollToPicture);
        effects
    }

    /// Keeps the comparison in step with the run. Returns the effect that stops the worker as soon
    /// as the run changes, or that starts it on the new run once its last action is over.
    pub(super) fn follow_strip(&mut self) -> Option<Effect> {
        if !self.shows_strip() || self.runs.shown.is_replaying() {
            return None;
        }
        let is_acting = !self.run().is_idle() || self.guide.acting.is_pending();
        let record = self.run().record();
        let Millis(length_ms) = record.until;
        let intervals = length_ms / REPLAY_EVERY_MS;

        // The first run goes to the worker at once, since a paused page has no later frame.
        if let Some(compared) = &self.strip.given {
            let is_unchanged = compared.scenario_id == record.scenario
                && compared.seed == record.seed
                && compared.inputs == record.inputs
                && compared.intervals == intervals;
            let is_waiting = self.strip.work == Work::Waiting;
            if is_waiting && is_acting || !is_waiting && is_unchanged {
                return None;
            }
            if is_acting {
                self.strip.work = Work::Waiting;
                return Some(Effect::StopExploring(Task::Releases));
            }
        }

        self.strip.given = Some(ComparedRun {
            scenario_id: record.scenario.clone(),
            seed: record.seed,
            inputs: record.inputs.clone(),
            intervals,
        });
        self.strip.work = Work::Playing(None);
        Some(Effect::Explore(Task::Releases, self.saved().short_file()))
    }
}
