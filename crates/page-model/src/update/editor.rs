//! Plays the story in the editor, and turns what the author does in the picture into edits.
//!
//! After an edit, the story plays behind the screen, in the slices of the animation frames. First
//! it plays only up to the selected step, for the picture: see [`PictureRuns`]. Then the
//! [`Rehearsal`] plays all steps for their words and outcomes, and at last the editor's review
//! judges them. An edit of words alone starts none of these. Start at [`Model::sync_editor`].

mod picture_runs;
mod play_inputs;
mod posters;
mod rehearsal;

use std::rc::Rc;

use course::author::{OfferedGoals, look_for_scene};
use scenario::{Request, RunInput, SavedRun, Scenario};
use sim::Millis;
use view::scene::SceneOverrides;

use crate::Model;
use crate::choices::classroom::editor::{Edit, EditorMsg, OutputMsg, StoryEditor};
use crate::messages::{Effect, Update};
use crate::runs::clock::PlayMode;
use crate::runs::session::{AfterReplay, Session};
use picture_runs::{PictureProgress, PictureRuns};
use rehearsal::{Rehearsal, RehearsalPlan};

/// The runs that the editor has played, or is playing.
#[derive(Default)]
pub(crate) struct EditorRuns {
    pictures: PictureRuns,
    /// The plan of the rehearsal that the editor's results come from.
    plan: Option<RehearsalPlan>,
    /// `None` once it has ended.
    rehearsal: Option<Box<Rehearsal>>,
    /// The run up to the shared story's opening, while Share waits for its posters.
    opening: Option<PictureRuns>,
}

impl EditorRuns {
    pub(crate) fn advance_timer(&mut self, elapsed_ms: f64) {
        self.pictures.advance_timer(elapsed_ms);
    }
}

/// A run of `scenario` in its releases, at time zero.
fn start_session(scenario: Scenario) -> Session {
    let SavedRun { scenario, mut record, .. } = SavedRun::at_start(scenario);
    record.inputs.clear();
    record.until = Millis::ZERO;
    let mut session = Session::open(Rc::new(scenario), record, AfterReplay::default());
    session.capture();
    session
}

/// Whether a step or a wait is in progress, and can go on.
fn is_script_playing(session: &Session) -> bool {
    !session.run().is_idle() && session.run().limit().is_none()
}

/// The story alone. With its exercise, the page would turn to the task after the last step.
fn without_task(scenario: &Scenario) -> Scenario {
    let steps = scenario.steps.iter().filter(|step| !step.optional).cloned().collect();
    Scenario { steps, exercise: None, ..scenario.clone() }
}

impl Model {
    /// Whether the editor's picture still shows an earlier text or another step.
    pub fn is_editor_picture_outdated(&self) -> bool {
        self.editor_runs.pictures.is_picture_outdated()
    }

    /// Whether the editor has anything left to play.
    pub(super) fn is_editor_playing(&self) -> bool {
        let Some(editor) = self.choices.classroom.editor() else { return false };
        let EditorRuns { pictures, rehearsal, opening, .. } = &self.editor_runs;
        pictures.has_work() || rehearsal.is_some() || opening.is_some() || editor.needs_review()
    }

    pub(super) fn handle_editor(&mut self, msg: EditorMsg) -> Update {
        if matches!(msg, EditorMsg::SetField(..) | EditorMsg::Input(_)) {
            self.editor_runs.pictures.note_keystroke();
        }

        let needs_posters =
            matches!(msg, EditorMsg::Output(OutputMsg::OpenMenu | OutputMsg::KeepNames(_)));
        let update = self.choices.classroom.handle_editor(msg, self.choices.lang);
        if needs_posters {
            self.start_posters();
        }
        update
    }

    /// Makes a new step of the `inputs` of an action. A step goes to all releases.
    pub(super) fn insert_step(&mut self, inputs: Vec<RunInput>) -> Update {
        let mut requests: Vec<Request> = Vec::new();
        for input in inputs {
            if let RunInput::Issue { request, .. } = input
                && requests.last() != Some(&request)
            {
                requests.push(request);
            }
        }
        if requests.is_empty() {
            return Update::nothing();
        }
        let names = self.runs.current.scenario.node_names();
        let script = requests.iter().map(|request| names.print(request)).collect();
        self.handle_editor(EditorMsg::Edit(Edit::InsertStep(script)))
    }

    /// Brings the editor's draft, its runs and browser storage up to date with each other. This
    /// follows every message and every animation frame.
    pub(super) fn sync_editor(&mut self) -> Vec<Effect> {
        if self.choices.classroom.editor().is_none() {
            return Vec::new();
        }
        self.adopt_view();
        self.start_editor_runs();
        if let Some(editor) = self.choices.classroom.editor_mut() {
            editor.follow_results();
        }
        self.reword_picture();

        let Some(store) = self.choices.classroom.store_draft() else { return Vec::new() };
        // The link that was copied is that of an earlier text.
        self.choices.share.copied = None;
        vec![store]
    }

    /// Makes the distance and the layers that the author has just chosen the selected step's view.
    fn adopt_view(&mut self) {
        let Some(editor) = self.choices.classroom.editor() else { return };
        let has_chosen = self.choices.viewing.overrides != SceneOverrides::default();
        let shows_selected = editor.parsed.is_ok() && !self.is_editor_picture_outdated();
        // The setup has no view of its own, so there the choice only lasts for the moment.
        let is_before_story =
            editor.draft.steps().is_empty() || editor.draft.is_setup(editor.selected);
        if !has_chosen || !shows_selected || is_before_story {
            return;
        }
        self.refresh();
        let view = look_for_scene(&self.shown.focus().scene, self.runs.cluster_view(0));
        self.choices.viewing.overrides = SceneOverrides::default();
        self.handle_editor(EditorMsg::Edit(Edit::SetView(Box::new(view))));
    }

    /// Starts the runs that the last edit has made necessary.
    fn start_editor_runs(&mut self) {
        let Some(editor) = self.choices.classroom.editor_mut() else { return };
        let runs = &mut self.editor_runs;
        // An editor that has just opened has to play even a story that the last one has played.
        if std::mem::take(&mut editor.is_new) {
            *runs = EditorRuns::default();
        }
        let Ok(parsed) = &editor.parsed else {
            // The picture keeps the last valid story, but its results may be about other steps.
            editor.results.clear();
            runs.plan = None;
            runs.rehearsal = None;
            return;
        };

        let story = without_task(&parsed.scenario);
        runs.pictures.request(&story, editor.selected + 1);

        let plan = RehearsalPlan::new(&parsed.scenario, &editor.draft);
        if runs.plan.as_ref() != Some(&plan) {
            runs.rehearsal = Some(Box::new(Rehearsal::new(story, plan.clone())));
            runs.plan = Some(plan);
            editor.results.clear();
            editor.offered_goals = None;
        }
    }

    /// Gives the run in the picture the present words and views, without playing it again.
    fn reword_picture(&mut self) {
        let Some(StoryEditor { parsed: Ok(parsed), .. }) = self.choices.classroom.editor() else {
            return;
        };
        let story = without_task(&parsed.scenario);
        if !self.is_editor_picture_outdated() && story != *self.runs.current.scenario {
            self.runs.current.reword(story);
        }
    }

    /// Plays a slice of the editor's runs, the picture's first. Returns whether the animation frame
    /// should go on with them.
    pub(super) fn work_on_editor(&mut self) -> bool {
        match self.editor_runs.pictures.work_on_picture() {
            Some(PictureProgress::Playing) => true,
            Some(PictureProgress::WaitingForPause) => false,
            Some(PictureProgress::Finished(session)) => {
                self.show_editor_picture(*session);
                // The frame ends here, so that the picture does not wait for the other runs.
                false
            }
            None => {
                self.work_on_posters()
                    || self.editor_runs.pictures.work_on_spares()
                    || self.work_on_whole_story()
            }
        }
    }

    /// Plays a slice of the rehearsal, or after its end of the review.
    fn work_on_whole_story(&mut self) -> bool {
        let Some(editor) = self.choices.classroom.editor_mut() else { return false };
        let Some(rehearsal) = &mut self.editor_runs.rehearsal else {
            editor.work_on_review();
            self.needs_redraw |= !editor.needs_review();
            return editor.needs_review();
        };

        if !rehearsal.is_over() {
            let result = rehearsal.work_slice();
            self.needs_redraw |= result.is_some();
            editor.results.extend(result);
            return true;
        }
        self.editor_runs.rehearsal = None;
        if let Ok(parsed) = &editor.parsed
            && parsed.scenario.exercise.is_some()
        {
            editor.offer_goals(OfferedGoals::from_lesson(&parsed.scenario));
        }
        self.needs_redraw = true;
        false
    }

    fn show_editor_picture(&mut self, mut session: Session) {
        // The draft has the author's work. Its runs must not pile up among the saved ones.
        session.is_viewed = true;
        self.change_run(|runs| {
            if runs.current.is_viewed { runs.replace(session) } else { runs.show(session) }
        });
        self.runs.playback.clock.mode = PlayMode::Paused;
        self.choices.notice = None;
        if let Some(editor) = self.choices.classroom.editor_mut() {
            editor.has_picture = true;
        }
        self.needs_redraw = true;
    }
}
