//! Plays the editor's story up to the end of the selected step, for the picture.
//!
//! A simulated cluster cannot be copied, so a run cannot go back to the start of a step. For a
//! story that is slow to play, *spare* runs therefore wait before the selected step. An edit of
//! that step takes one of them, and has only that step to play.

use scenario::{RunInput, Scenario};
use sim::Millis;
use sim::ids::SECOND;

use super::play_inputs::PlayInputs;
use super::{is_script_playing, start_session};
use crate::runs::clock::PlayMode;
use crate::runs::session::Session;

/// A run that simulates this many seconds times Regions takes about half a second, and gets spares.
const SLOW_RUN_COST: u64 = 20_000;

/// The first spare waits before the selected step. The second waits one step earlier, so that it
/// also serves if the selected step is moved up, joined or deleted.
const SPARE_COUNT: usize = 2;

/// A spare is used only after this pause in typing, in milliseconds. Otherwise each half-typed
/// command would use one up.
const TYPING_PAUSE_MS: f64 = 400.0;

#[derive(Default)]
pub(super) struct PictureRuns {
    /// The story, and the inputs of its steps up to the selected one. The steps that any of the
    /// runs has started are among those.
    target: Option<(Scenario, PlayInputs)>,
    /// The run for the picture, until it has reached the end of the selected step.
    next_picture: Option<Session>,
    /// The one that has come furthest is first.
    spares: Vec<Session>,
    is_story_slow: bool,
    pause_left_ms: f64,
}

/// The result of a slice of work on the picture.
pub(super) enum PictureProgress {
    Playing,
    WaitingForPause,
    Finished(Box<Session>),
}

impl PictureRuns {
    pub(super) fn is_picture_outdated(&self) -> bool {
        self.next_picture.is_some()
    }

    fn step_count(&self) -> usize {
        self.target.as_ref().map_or(0, |(_, inputs)| inputs.step_count())
    }

    /// Asks for the picture after `step_count` steps of `story`. Keeps each run whose started steps
    /// have not changed.
    pub(super) fn request(&mut self, story: &Scenario, step_count: usize) {
        let inputs = PlayInputs::new(story, step_count);
        let mut runs = Vec::new();
        if let Some((_, old_inputs)) = &self.target {
            if *old_inputs == inputs {
                return;
            }
            runs.extend(self.next_picture.take());
            runs.append(&mut self.spares);
            runs.retain(|run| {
                let started = started_count(run);
                started < inputs.step_count() && inputs.begins_like(old_inputs, started)
            });
        }

        for run in &mut runs {
            run.reword(story.clone());
        }
        let mut runs = runs.into_iter();
        self.next_picture = Some(runs.next().unwrap_or_else(|| start_session(story.clone())));
        self.spares = runs.collect();
        self.target = Some((story.clone(), inputs));
    }

    pub(super) fn note_keystroke(&mut self) {
        if self.is_story_slow {
            self.pause_left_ms = TYPING_PAUSE_MS;
        }
    }

    pub(super) fn advance_timer(&mut self, elapsed_ms: f64) {
        self.pause_left_ms = (self.pause_left_ms - elapsed_ms).max(0.0);
    }

    /// Plays a slice of the run for the picture. `None` if the picture is up to date.
    pub(super) fn work_on_picture(&mut self) -> Option<PictureProgress> {
        let step_count = self.step_count();
        let session = self.next_picture.as_mut()?;
        let earlier_count = step_count.saturating_sub(1);
        if !has_played(session, earlier_count) {
            skip_slice(session);
            return Some(PictureProgress::Playing);
        }

        if started_count(session) < step_count {
            if self.pause_left_ms > 0.0 {
                return Some(PictureProgress::WaitingForPause);
            }
            start_next_step(session);
            return Some(PictureProgress::Playing);
        }
        // Only the selected step needs views, because the editor has no timeline.
        if is_script_playing(session) {
            session.work_slice(Millis(u64::MAX), PlayMode::UntilStepEnd);
            return Some(PictureProgress::Playing);
        }

        session.capture();
        let run = session.run();
        let region_count = run.scenario().setup.regions.len() * run.clusters().len();
        self.is_story_slow = (run.now().0 / SECOND) * region_count as u64 >= SLOW_RUN_COST;
        Some(PictureProgress::Finished(Box::new(self.next_picture.take()?)))
    }

    /// The index of the first spare that is missing, or has not reached its place.
    fn unready_spare(&self) -> Option<usize> {
        if !self.is_story_slow {
            return None;
        }
        (0..SPARE_COUNT).find(|index| {
            let played_count = self.step_count().saturating_sub(index + 1);
            self.spares.get(*index).is_none_or(|spare| !has_played(spare, played_count))
        })
    }

    pub(super) fn has_work(&self) -> bool {
        self.is_picture_outdated() || self.unready_spare().is_some()
    }

    /// Plays a slice of a spare. Returns `false` if all are ready.
    pub(super) fn work_on_spares(&mut self) -> bool {
        let (Some(index), Some((story, _))) = (self.unready_spare(), &self.target) else {
            return false;
        };
        match self.spares.get_mut(index) {
            Some(spare) => skip_slice(spare),
            None => self.spares.push(start_session(story.clone())),
        }
        true
    }
}

fn started_count(session: &Session) -> usize {
    session.run().next_step().unwrap_or(session.scenario.steps.len())
}

/// Whether the first `step_count` steps have ended.
fn has_played(session: &Session, step_count: usize) -> bool {
    let started = started_count(session);
    started > step_count || (started == step_count && !is_script_playing(session))
}

/// Plays a slice of a step before the selected one, or starts the next step.
fn skip_slice(session: &mut Session) {
    if is_script_playing(session) {
        session.skip_slice();
    } else {
        start_next_step(session);
    }
}

fn start_next_step(session: &mut Session) {
    // The view of the moment at which a step ends decides which clusters it shows.
    session.capture();
    session.perform(RunInput::StartStep(started_count(session)));
}
