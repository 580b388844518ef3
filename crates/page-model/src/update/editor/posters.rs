//! Draws the static pictures of a story's embed. They show what a reader gets with the first click:
//! the title, the opening sentence, and the cluster after the setup steps. Those may take long, so
//! they play in the slices of the animation frames.

use figure::drawing::svg_file;
use view::Lang;
use view::picture::Size;

use super::picture_runs::{PictureProgress, PictureRuns};
use super::without_task;
use crate::Model;
use crate::choices::screen::LayoutMode;
use crate::runs::session::Session;
use crate::update::sharing::POSTER_SIZES;

impl Model {
    /// Drops the editor's posters, and begins to play the shared story's setup for new ones.
    pub(super) fn start_posters(&mut self) {
        let Some(editor) = self.choices.classroom.editor_mut() else { return };
        editor.posters = None;
        self.editor_runs.opening = editor.shared().map(|shared| {
            let story = without_task(&shared.scenario);
            let mut opening = PictureRuns::default();
            opening.request(&story, story.setup_steps().len());
            opening
        });
    }

    /// Plays a slice of the setup, and draws the posters at its end. Returns `false` if there was
    /// nothing to do.
    pub(super) fn work_on_posters(&mut self) -> bool {
        let Some(opening) = &mut self.editor_runs.opening else { return false };
        if let Some(PictureProgress::Finished(session)) = opening.work_on_picture() {
            self.editor_runs.opening = None;
            let posters = draw_posters(*session, self.choices.lang);
            if let Some(editor) = self.choices.classroom.editor_mut() {
                editor.posters = Some(posters);
            }
            self.needs_redraw = true;
        }
        true
    }
}

/// The posters of a run that has reached its story's opening, for a wide column and a narrow one.
fn draw_posters(session: Session, lang: Lang) -> [String; 2] {
    let story = session.scenario.clone();
    let mut reader = Model::from_session(session);
    reader.runs.told_story = Some(story.clone());
    reader.choices.mode = LayoutMode::Embed;
    reader.choices.lang = lang;
    reader.refresh();

    POSTER_SIZES.map(|(width, height)| {
        let drawing = reader.shown.still_drawing(reader.state(), Size::new(width, height));
        svg_file(story.title.get(lang), story.opening.get(lang), &drawing)
    })
}
