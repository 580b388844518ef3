//! The visitor's run in every release. A worker plays it again whenever the visitor has acted.
//! The tour's ending asks about the first act instead, whose comparison is recorded.

use std::cell::OnceCell;

use explore::{Comparison, Played};
use scenario::{Input, RunInput};
use sim::Release;
use sim::ids::MINUTE;

use super::exploring::{Report, Task};
use super::tour::TourMsg;
use super::{Effect, Mode, Model, Update, WorldMsg};

pub(crate) const STRIP: &str = "every-release";

/// Time alone changes an outcome too, as when a store becomes Down. So does a run this much longer.
const REPLAY_EVERY_MS: u64 = 10 * MINUTE;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StripMsg {
    Open,
    /// A batch from the worker, so many milliseconds after it got the run.
    Reports(String, u64),
    /// Show this release beside the first cluster.
    Choose(Release),
    /// The same for the first act of the tour, whatever is on the screen.
    ChooseForFirstAct(Release),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Work {
    /// The run has changed, and the worker gets it when its last action is over.
    #[default]
    Waiting,
    /// How far the worker has said that it is, after so many milliseconds.
    Playing(Option<(Played, u64)>),
    Done(Comparison),
    Failed,
}

#[derive(Debug, Default)]
pub(crate) struct Strip {
    pub(crate) work: Work,
    is_open: bool,
    /// The scenario's ID, the seed, the inputs and the age of the run that the worker was given.
    given: Option<(String, u64, Vec<Input>, u64)>,
    first_act: OnceCell<Comparison>,
}

impl Strip {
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

    pub(super) fn use_strip(&mut self, msg: StripMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            StripMsg::Open => {
                self.strip.is_open = true;
                if self.strip.work == Work::Failed {
                    self.strip.given = None;
                }
                effects.extend(self.follow_strip());
                effects.push(Effect::Focus(STRIP.into()));
            }
            StripMsg::Reports(batch, waited_ms) => {
                for report in Report::all_in(&batch) {
                    let Work::Playing(_) = self.strip.work else { break };
                    self.strip.work = match report {
                        Report::Played(played) => Work::Playing(Some((played, waited_ms))),
                        Report::Compared(comparison) => Work::Done(comparison),
                        _ => Work::Failed,
                    };
                }
            }
            StripMsg::Choose(release) => effects = self.show_beside(release),
            StripMsg::ChooseForFirstAct(release) if self.has_first_act() => {
                effects = self.show_beside(release);
            }
            StripMsg::ChooseForFirstAct(release) => {
                effects = self.use_tour(TourMsg::Open(0)).effects;
                effects.extend(self.show_beside(release));
                while self.runs.shown.is_replaying() {
                    self.replay();
                }
                effects.extend(self.play_all().effects);
            }
        }
        Update { redraw: true, effects }
    }

    /// Whether the run is all steps of the tour's first act, and nothing else.
    fn has_first_act(&self) -> bool {
        let record = self.runs.shown.record();
        self.tour_part() == Some(0)
            && record.inputs.len() == self.runs.shown.scenario.steps.len()
            && record.inputs.iter().all(|input| matches!(input.action, RunInput::StartStep(_)))
    }

    fn show_beside(&mut self, release: Release) -> Vec<Effect> {
        if self.runs.shown.knobs().len() == 1 {
            self.change_worlds(WorldMsg::Copy(0));
        }
        self.viewing.wants_both = true;
        let mut effects = self.set_release(1, release).effects;
        effects.push(Effect::ScrollToPicture);
        effects
    }

    /// Withdraws the answer as soon as the run changes, and gives the worker the new run when its
    /// last action is over.
    pub(super) fn follow_strip(&mut self) -> Option<Effect> {
        if !self.shows_strip() || self.runs.shown.is_replaying() {
            return None;
        }
        let is_acting = !self.run().is_idle() || self.guide.acting.is_pending();
        let record = self.run().record();
        let age = record.until.0 / REPLAY_EVERY_MS;
        // The first run is given at once, since a paused page has no later frame.
        if let Some((id, seed, inputs, old)) = &self.strip.given {
            let is_same =
                (id, *seed, inputs, *old) == (&record.scenario, record.seed, &record.inputs, age);
            let is_waiting = self.strip.work == Work::Waiting;
            if is_waiting && is_acting || !is_waiting && is_same {
                return None;
            }
            if is_acting {
                self.strip.work = Work::Waiting;
                return Some(Effect::StopExploring(Task::Releases));
            }
        }
        self.strip.given = Some((record.scenario.clone(), record.seed, record.inputs.clone(), age));
        self.strip.work = Work::Playing(None);
        Some(Effect::Explore(Task::Releases, self.saved().short_file()))
    }
}
