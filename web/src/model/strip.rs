//! The visitor's run in every release. A worker plays it again whenever the visitor has acted.

use explore::Comparison;
use scenario::Input;
use sim::Release;
use sim::ids::MINUTE;

use super::exploring::{Report, Task};
use super::{Effect, Mode, Model, Update, WorldMsg};

pub(crate) const STRIP: &str = "every-release";

/// Time alone changes an outcome too, as when a store becomes Down. So does a run this much longer.
const REPLAY_EVERY_MS: u64 = 10 * MINUTE;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StripMsg {
    Open,
    Reports(String),
    /// Show this release beside the first cluster.
    Choose(Release),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Work {
    #[default]
    Playing,
    Done,
    Failed,
}

#[derive(Debug, Default)]
pub(crate) struct Strip {
    pub(crate) comparison: Comparison,
    pub(crate) work: Work,
    is_open: bool,
    /// The scenario's ID, the seed, the inputs and the age of the run that the worker was given.
    given: Option<(String, u64, Vec<Input>, u64)>,
}

impl Model {
    /// Whether the strip stands below the cluster: at the tour's ending, or on request.
    pub(crate) fn shows_strip(&self) -> bool {
        self.shows_ending()
            || self.strip.is_open && matches!(self.mode, Mode::Playground | Mode::Lab)
    }

    pub(super) fn use_strip(&mut self, msg: StripMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            StripMsg::Open => {
                self.strip.is_open = true;
                effects.extend(self.follow_strip());
                effects.push(Effect::Focus(STRIP.into()));
            }
            StripMsg::Reports(batch) => {
                (self.strip.work, self.strip.comparison) = match Report::all_in(&batch).next_back()
                {
                    Some(Report::Played(comparison)) => (Work::Playing, comparison),
                    Some(Report::Compared(comparison)) => (Work::Done, comparison),
                    _ => (Work::Failed, Comparison::default()),
                };
            }
            StripMsg::Choose(release) => {
                if self.runs.shown.knobs().len() == 1 {
                    self.change_worlds(WorldMsg::Copy(0));
                }
                self.viewing.wants_both = true;
                effects = self.set_release(1, release).effects;
                effects.push(Effect::ScrollToPicture);
            }
        }
        Update { redraw: true, effects }
    }

    /// Gives the worker the run, if that has changed and its last action is over.
    pub(super) fn follow_strip(&mut self) -> Option<Effect> {
        let is_acting = !self.run().is_idle() || self.guide.acting.is_pending();
        // The first run is given at once, since a paused page has no later frame.
        if !self.shows_strip()
            || self.runs.shown.is_replaying()
            || is_acting && self.strip.given.is_some()
        {
            return None;
        }
        let record = self.run().record();
        let age = record.until.0 / REPLAY_EVERY_MS;
        let is_given = |(id, seed, inputs, old): &(String, u64, Vec<Input>, u64)| {
            (id, *seed, inputs, *old) == (&record.scenario, record.seed, &record.inputs, age)
        };
        if self.strip.given.as_ref().is_some_and(is_given) {
            return None;
        }
        let given = Some((record.scenario.clone(), record.seed, record.inputs.clone(), age));
        self.strip = Strip { given, is_open: self.strip.is_open, ..Strip::default() };
        Some(Effect::Explore(Task::Releases, self.saved().short_file()))
    }
}
