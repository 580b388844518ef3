//! Carries out the share dialog's requests, and opens the run that the page's address names.
//! A *journal* is the text of all runs, and a *cure* is a repair that the diagnosis proposes.

use std::rc::Rc;

use figure::drawing::{SLIDE_SCENE_SIZE, slide_file, svg_file};
use scenario::{HandIn, OpenedRun, SavedRun};
use view::picture::Size;

use crate::Model;
use crate::choices::notice::Notice;
use crate::choices::screen::LayoutMode;
use crate::choices::share::{
    Address, AddressMsg, SHARE_DIALOG_ID, ShareContext, ShareMsg, SharePictures, ShareRequest,
};
use crate::messages::{BranchMsg, Effect, Msg, Update};
use crate::runs::RunKind;
use crate::runs::clock::PlayMode;
use crate::runs::session::{AfterReplay, Session};
use crate::runs::texts::text_for_key;

/// The speed of a cure that is opened from an address, as an index: 4 times real time.
const CURE_SPEED_INDEX: usize = 3;

/// The sizes of an embed's static pictures: for a wide screen, and for a phone.
pub(super) const POSTER_SIZES: [(u32, u32); 2] = [(616, 330), (296, 560)];

/// The size for which the dialog's picture is laid out. It has room for two releases.
const PREVIEW_SIZE: Size = Size::new(680, 330);

/// The same on a phone, where the wide picture would shrink until its text cannot be read.
const NARROW_PREVIEW_SIZE: Size = Size::new(360, 420);

impl Model {
    pub(super) fn handle_share(&mut self, msg: ShareMsg) -> Update {
        let update = if let ShareMsg::Export(format) = msg
            && self.runs.current.is_shared_renamed()
        {
            self.export_renamed(format)
        } else {
            self.update_share_dialog(msg)
        };
        // The run may go on once the dialog is closed, so its renamed copy would be outdated.
        if !self.choices.share.is_open {
            self.renamed_page = None;
        }
        update
    }

    /// Passes a message to the share dialog, and carries out its request.
    fn update_share_dialog(&mut self, msg: ShareMsg) -> Update {
        let mut context = ShareContext {
            screen: self.saved_screen(),
            sequence: self.shown.sequence().sequence.as_deref(),
            runs: &mut self.runs,
            root: self.choices.screen.site_root.as_deref(),
            lang: self.choices.lang,
        };
        let effects = match self.choices.share.update(msg, &mut context) {
            ShareRequest::Effects(effects) => effects,
            ShareRequest::ShowDialog => {
                if self.runs.playback.clock.is_playing() {
                    self.choices.share.interrupted_mode = Some(self.runs.playback.clock.mode);
                }
                self.runs.playback.clock.mode = PlayMode::Paused;
                self.start_share_pictures();
                vec![Effect::ShowDialog(SHARE_DIALOG_ID)]
            }
            ShareRequest::ChangeNames => {
                self.start_share_pictures();
                vec![self.persist_runs()]
            }
            ShareRequest::Resume(mode) => {
                self.runs.playback.clock.mode = mode;
                self.runs.pace.reset_idle_timer();
                Vec::new()
            }
            ShareRequest::SaveSlide(name) => {
                let scene = self.shown.still_drawing(self.state(), SLIDE_SCENE_SIZE);
                let svg = slide_file(
                    &self.shown.narration().headline,
                    &self.shown.narration().sentence,
                    &scene,
                );
                vec![Effect::DownloadPng { name, svg }]
            }
            ShareRequest::OpenRun(opened, kind) => {
                let update = self.open_shared_run(*opened, kind);
                return self.choices.share.close_after(update);
            }
            ShareRequest::OpenJournal(text) => {
                let Some(first_run) = self.add_journal(&text) else {
                    self.choices.share.show_open_error(text_for_key("runs-damaged"));
                    return Update::redraw();
                };
                let update = self.handle_branch(BranchMsg::Switch(first_run));
                return self.choices.share.close_after(update);
            }
        };
        Update { redraw: true, effects }
    }

    /// Draws the dialog's pictures, or begins to replay the renamed run for them.
    fn start_share_pictures(&mut self) {
        if self.runs.current.is_shared_renamed() {
            self.open_renamed_page();
        } else {
            self.renamed_page = None;
            self.choices.share.pictures = Some(self.share_pictures());
        }
    }

    /// Static pictures of this page's scene. Only the posters of a story have a heading, its title.
    pub(super) fn share_pictures(&self) -> SharePictures {
        let draw = |size| self.shown.still_drawing(self.state(), size);
        let is_narrow = self.choices.screen.scene_size().is_some_and(|size| size.width < 480);
        let is_story = self.state().is_reading_story();
        let title =
            if is_story { self.runs.current.scenario.title.get(self.choices.lang) } else { "" };
        SharePictures {
            preview: Rc::new(draw(if is_narrow { NARROW_PREVIEW_SIZE } else { PREVIEW_SIZE })),
            posters: POSTER_SIZES
                .map(|(width, height)| svg_file(title, "", &draw(Size::new(width, height)))),
        }
    }

    /// Handles the page's address, at the start or when its fragment changes.
    pub(crate) fn handle_address(&mut self, msg: AddressMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            AddressMsg::Open(address) => return self.open_address(address),
            AddressMsg::Fragment(address) if SavedRun::is_link(&address.fragment) => {
                return self.open_address(address);
            }
            // Any other fragment is an ordinary anchor in the page.
            AddressMsg::Fragment(_) => effects.push(Effect::MarkAddressApplied),
            // The address may have caused the crash, so it is cleared instead of opened.
            AddressMsg::AfterCrash(Address { page, query, fragment }) => {
                if !query.is_empty() || SavedRun::is_link(&fragment) {
                    self.choices.notice = Some(Notice::SkippedAfterCrash);
                    effects.push(Effect::SetAddress(page.clone()));
                }
                self.choices.share.page = page;
            }
            AddressMsg::CloseNotice => {
                self.choices.share.address_error = None;
                self.choices.share.has_opening_failed = false;
                self.choices.share.run_notices.clear();
            }
        }
        Update { redraw: true, effects }
    }

    /// Ends the loading of the page. If the run that it was loaded for could not be opened, the
    /// model has another one, which would be mistaken for it. So the page shows only the error.
    pub fn finish_opening(&mut self) {
        self.choices.share.has_opening_failed = self.choices.share.address_error.is_some();
    }

    /// Opens the run that an address names. If the address is invalid, the page stays as it is and
    /// shows the error.
    fn open_address(&mut self, Address { page, query, fragment }: Address) -> Update {
        if self.choices.classroom.page.is_some() {
            return self.open_course_page(Address { page, query, fragment });
        }
        self.choices.share.page = page;
        // The fragment may hold a whole run as a link. Otherwise the query may name a scenario.
        let is_link = SavedRun::is_link(&fragment);
        let opened = if is_link {
            OpenedRun::from_link(&fragment).map(Some).map_err(|error| error.text())
        } else {
            OpenedRun::from_query(&query).map_err(|error| error.text())
        };

        let mut update = match opened {
            // The address names no run.
            Ok(None) => Update::nothing(),
            // Without `MarkAddressApplied`, a reload opens the story again.
            Ok(Some(opened)) if is_link && self.can_tell(&opened) => {
                return self.begin_told_story(opened);
            }
            Ok(Some(opened)) => {
                // An address that asks for a cure plays it at once.
                let has_cure = !is_link && opened.saved.has_cure();
                let update = self.open_shared_run(opened, RunKind::Viewed);
                if has_cure {
                    self.runs.playback.clock.mode = PlayMode::UntilStepEnd;
                    self.runs.playback.clock.speed_index = CURE_SPEED_INDEX;
                }
                update
            }
            // Without `MarkAddressApplied`, a reload tries the address again. By then a newer
            // version of the app may be able to open it.
            Err(error) => {
                self.choices.share.address_error = Some(error);
                return Update::redraw();
            }
        };
        update.effects.push(Effect::MarkAddressApplied);
        update
    }

    /// Resets an embed to the run that its author has prepared. `None` if there is no such run.
    pub(crate) fn reopen_embedded_run(&mut self) -> Option<Update> {
        let saved = self.choices.share.embedded_run.clone()?;
        if saved.record.inputs.is_empty() {
            return None;
        }
        let screen = self.choices.share.embedded_screen.clone();
        Some(self.open_shared_run(OpenedRun { screen, ..saved.into() }, RunKind::Viewed))
    }

    /// Opens a scenario as the visitor's own run, and plays all its steps.
    pub(crate) fn open_and_play(&mut self, saved: SavedRun) -> Update {
        let mut update = self.open_shared_run(saved.into(), RunKind::Own);
        self.finish_replay();
        update.effects.push(Effect::Send(Msg::PlayAll));
        update
    }

    /// Opens the run of a link or a file: replays it, and then shows the moment that it names.
    pub(super) fn open_shared_run(&mut self, mut opened: OpenedRun, kind: RunKind) -> Update {
        self.choices.share.address_error = None;
        self.choices.share.has_opening_failed = false;
        if self.choices.mode == LayoutMode::Embed {
            self.choices.share.embedded_run = Some(opened.saved.clone());
            self.choices.share.embedded_screen = opened.screen.clone();
            // The readers of somebody's documentation cannot update its link. They are still told
            // after the replay if the run ends differently.
            opened.revision_notice = None;
        }
        let notices = opened.notices();
        let OpenedRun { saved, outcome, hand_in, screen, .. } = opened;

        let scenario = self.runs.intern_scenario(Rc::new(saved.scenario));
        // A student's answer (a link with hand-in data) is judged at its end. So it opens there,
        // and not at the moment that the student was viewing.
        let is_answer = hand_in != HandIn::default();
        let show_at = if is_answer { None } else { saved.viewed_at };
        let on_ready = AfterReplay { inputs: Vec::new(), show_at };
        let mut session = Session::open(scenario, saved.record, on_ready);
        session.is_viewed = kind == RunKind::Viewed;
        session.notices = notices;
        session.recorded_outcome = outcome;
        let update = self.open_run(session);
        self.restore_screen(screen);
        update
    }
}
