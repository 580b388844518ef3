//! Opens a story that has arrived as a link, and pages through it. Such a *told* story reuses the
//! tour: Next plays a step, and with any other action the reader takes over.

use scenario::{ExerciseStatus, OpenedRun, Run, RunInput, RunRecord, SavedRun, Scenario, library};

use crate::Model;
use crate::choices::screen::LayoutMode;
use crate::choices::tour::TourMsg;
use crate::messages::{Effect, Update};
use crate::runs::RunKind;
use crate::runs::clock::PlayMode;
use crate::runs::session::AfterReplay;
use crate::shown::filled_button::TourNext;

fn is_at_start(saved: &SavedRun) -> bool {
    saved.record == SavedRun::at_start(saved.scenario.clone()).record
}

/// The run up to a story's opening, which is the end of its setup steps.
fn record_of_opening(story: &Scenario) -> RunRecord {
    let mut run = Run::from_releases(story.clone(), &story.releases, None)
        .expect("a link is checked when it is read");
    for _ in story.setup_steps() {
        run.start_next_step();
        run.finish_script();
    }
    // The reader of a lesson's story gets all its steps, and not its task.
    run.set_exercise_status(story.exercise.as_ref().map(|_| ExerciseStatus::Closed));
    run.record().clone()
}

impl Model {
    /// Whether a link has an author's story, and this page tells stories. The lab lists the steps
    /// instead, and the library's stories have pages of their own.
    pub(super) fn can_tell(&self, OpenedRun { saved, screen, .. }: &OpenedRun) -> bool {
        let SavedRun { scenario, record, .. } = saved;
        let is_for_readers =
            matches!(self.choices.mode, LayoutMode::Playground | LayoutMode::Embed)
                && self.choices.screen.story_frame.is_none();
        let has_views = scenario.steps.iter().any(|step| !step.scenes.is_empty());
        // A reader may pass the story on at any step. That link has the reader's screen.
        let is_passed_on = !screen.view.is_empty()
            && !record.inputs.is_empty()
            && record.inputs.iter().all(|input| matches!(input.action, RunInput::StartStep(_)));
        // An author's story may well be called `basics`, as the introduction is.
        let is_of_library = match scenario.id.as_str() {
            library::INTRODUCTION => scenario.is_introduction(),
            id => library::source_text(id).is_some(),
        };
        is_for_readers
            && scenario.has_story()
            && has_views
            && (is_at_start(saved) || is_passed_on)
            && !is_of_library
    }

    /// Shows the story at the link's step, or else its opening.
    pub(super) fn begin_told_story(&mut self, mut opened: OpenedRun) -> Update {
        if is_at_start(&opened.saved) {
            opened.saved.record = record_of_opening(&opened.saved.scenario);
            opened.outcome = None;
        }
        self.choices.tour.steps_in_address = opened.saved.record.inputs.len();
        let update = self.open_shared_run(opened, RunKind::Viewed);
        self.runs.told_story = Some(self.runs.current.scenario.clone());
        self.choices.tour.is_unfolded = false;
        update
    }

    /// Puts the link to the shown step into the address when the reader has reached another one, so
    /// that a reload returns to it. Browser storage would not do: a frame and a file may have none.
    pub(super) fn sync_told_address(&mut self) -> Option<Effect> {
        if self.runs.current.is_replaying() || !self.state().is_between_told_steps() {
            return None;
        }
        let step_count = self.runs.started_steps().count();
        if step_count == self.choices.tour.steps_in_address {
            return None;
        }
        self.choices.tour.steps_in_address = step_count;

        if self.runs.told_step_count() == 0 {
            let story = Scenario::clone(&self.runs.current.scenario);
            return Some(Effect::SetFragmentLink(SavedRun::at_start(story).to_link()));
        }
        // A link cannot end in the middle of a simulated millisecond. Capturing finishes it.
        if self.runs.run().is_mid_moment() {
            self.runs.current.capture();
        }
        // If the steps make the link too long, the address keeps the one that can be opened.
        let link = self.saved_screen().to_link(&self.runs.saved_run(), self.runs.run());
        link.ok().map(Effect::SetFragmentLink)
    }

    /// Handles Page Down. It returns a reader who has taken over to the story, and does nothing
    /// after the last step, where a speaker may press it once too often.
    pub(super) fn handle_page_down(&mut self) -> Update {
        match self.shown.next_on_tour(self.state()) {
            None => self.handle_tour(TourMsg::Return),
            Some(TourNext::StartOver) => Update::nothing(),
            Some(next) => self.continue_tour(next),
        }
    }

    /// Handles Play between two steps. After the last, it lets the cluster run on.
    pub(super) fn handle_play_between_steps(&mut self) -> Update {
        match self.runs.run().next_step() {
            Some(step) => self.continue_tour(TourNext::Step(step)),
            None => self.handle_tour(TourMsg::Leave),
        }
    }

    /// Takes back up to `count` steps, as far as the opening. A reader who has taken over returns
    /// to the story instead.
    pub(super) fn go_back_in_told_story(&mut self, count: usize) -> Update {
        if !self.state().is_on_tour() {
            return self.handle_tour(TourMsg::Return);
        }
        // Each input of a told story starts a step, at the end of the step before it.
        let record = self.runs.current.record().into_owned();
        let setup_count = self.runs.current.scenario.setup_steps().len();
        let kept_count = record.inputs.len().saturating_sub(count).max(setup_count);
        let Some(first_dropped) = record.inputs.get(kept_count) else { return Update::nothing() };

        self.show_branch(&record, kept_count, first_dropped.at, AfterReplay::default());
        self.runs.playback.clock.mode = PlayMode::Paused;
        self.choices.viewing.reset_view();
        Update { redraw: true, effects: vec![self.persist_runs()] }
    }
}
