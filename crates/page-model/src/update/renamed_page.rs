//! Draws Share's pictures without the user's names.
//!
//! A drawing has shortened and wrapped its names, so they cannot be replaced in it. Instead, a
//! second page opens the renamed run as the receiver of its link would, and Share takes all
//! pictures from there. That page replays in the slices of the animation frames.

use std::rc::Rc;

use scenario::{RenamedRun, SavedRun};

use crate::Model;
use crate::choices::share::{ExportFormat, ShareMsg};
use crate::messages::Update;
use crate::runs::session::{AfterReplay, Session};

impl Model {
    /// Opens the renamed run on a second page, which has yet to replay it.
    pub(super) fn open_renamed_page(&mut self) {
        let renamed = RenamedRun::new(self.runs.saved_run(), self.saved_screen());
        let SavedRun { scenario, record, viewed_at } = renamed.saved;
        let on_ready = AfterReplay { inputs: Vec::new(), show_at: viewed_at };
        let mut session = Session::open(Rc::new(scenario), record, on_ready);
        // Its names have been replaced already.
        session.keeps_names = true;

        let mut page = Model::from_session(session);
        page.choices.lang = self.choices.lang;
        page.choices.mode = self.choices.mode;
        page.choices.screen.scene_box = self.choices.screen.scene_size();
        if self.state().is_reading_story() {
            page.runs.told_story = Some(page.runs.current.scenario.clone());
        }
        page.restore_screen(renamed.screen);
        self.renamed_page = Some(Box::new(page));
        self.choices.share.pictures = None;
    }

    pub(super) fn is_renamed_page_loading(&self) -> bool {
        self.renamed_page.is_some() && self.choices.share.pictures.is_none()
    }

    /// Replays a slice on the second page, and takes its pictures once it has ended. Returns
    /// whether there is more to do.
    pub(super) fn work_on_renamed_page(&mut self) -> bool {
        let Some(page) = &mut self.renamed_page else { return false };
        let is_behind = |page: &Model| page.is_replaying() || page.runs.is_recording_behind();
        if is_behind(page) {
            page.work_slice();
            return true;
        }
        // The restored view may need a further replay, for its messages or its Raft logs.
        drop(page.end_frame());
        if is_behind(page) {
            return true;
        }
        self.choices.share.pictures = Some(page.share_pictures());
        self.needs_redraw = true;
        false
    }

    /// Lets the second page export its picture, after finishing its replay at once.
    pub(super) fn export_renamed(&mut self, format: ExportFormat) -> Update {
        if self.renamed_page.is_none() {
            self.open_renamed_page();
        }
        while self.is_renamed_page_loading() {
            self.work_on_renamed_page();
        }
        let page = self.renamed_page.as_mut().expect("it has just been opened");
        page.choices.share.export_cluster = self.choices.share.export_cluster;
        page.handle_share(ShareMsg::Export(format))
    }
}
