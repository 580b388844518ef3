//! Carries out the share dialog's requests, and opens the run that the page's address names.

use std::rc::Rc;

use figure::drawing::{SLIDE_SCENE, slide_file, svg_file};
use scenario::{HandIn, Opened, Saved};
use view::picture::Size;

use crate::model::clock::Playing;
use crate::model::runs::RunKind;
use crate::model::session::{OnReady, Session};
use crate::model::share::{Address, SHARE, ShareRequest, Shared, word};
use crate::model::{AddressMsg, BranchMsg, Effect, Mode, Model, Msg, Notice, ShareMsg, Update};

/// The speed of a cure that is opened from an address, as an index: 4 times real time.
const CURE_SPEED: usize = 3;

/// The sizes of an embed's static pictures: for a wide screen, and for a phone.
const POSTER_SIZES: [(u32, u32); 2] = [(616, 330), (296, 560)];

impl Model {
    /// Passes a message to the share dialog, and carries out its request.
    pub(super) fn use_share(&mut self, msg: ShareMsg) -> Update {
        let mut context = Shared {
            runs: &mut self.runs,
            frame: &self.frame,
            cursor: self.playback.cursor,
            root: self.screen.root.as_deref(),
            lang: self.lang,
        };
        let effects = match self.share.update(msg, &mut context) {
            ShareRequest::Effects(effects) => effects,
            ShareRequest::ShowDialog => {
                self.playback.clock.playing = Playing::Paused;
                let sizes = POSTER_SIZES.map(|(width, height)| Size::new(width, height));
                self.share.posters = sizes.map(|size| svg_file("", "", &self.still_drawing(size)));
                vec![Effect::ShowDialog(SHARE)]
            }
            ShareRequest::SaveSlide(name) => {
                let scene = self.still_drawing(SLIDE_SCENE);
                let svg = slide_file(&self.guide.headline, &self.guide.sentence, &[], &scene);
                vec![Effect::SavePng { name, svg }]
            }
            ShareRequest::OpenRun(opened, kind) => {
                let update = self.open_saved(*opened, kind);
                return self.share.close_after(update);
            }
            ShareRequest::OpenJournal(text) => {
                let Some(first_run) = self.add_journal(&text) else {
                    self.share.refuse(word("runs-damaged"));
                    return Update::redraw();
                };
                let update = self.use_branches(BranchMsg::Switch(first_run));
                return self.share.close_after(update);
            }
        };
        Update { redraw: true, effects }
    }

    pub(crate) fn lab_address(&self) -> String {
        self.share.lab_address(self.screen.root.as_deref())
    }

    pub(crate) fn saved(&self) -> Saved {
        self.runs.shown.saved(self.playback.cursor)
    }

    /// Handles the page's address, at the start or when its fragment changes.
    pub(crate) fn use_address(&mut self, msg: AddressMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            AddressMsg::Open(address) => return self.open_address(address),
            AddressMsg::Fragment(address) if Saved::is_link(&address.fragment) => {
                return self.open_address(address);
            }
            AddressMsg::Fragment(_) => effects.push(Effect::AddressApplied),
            // The address may have caused the crash, so it is cleared instead of opened.
            AddressMsg::AfterCrash(Address { page, query, fragment }) => {
                if !query.is_empty() || Saved::is_link(&fragment) {
                    self.notice = Some(Notice::Skipped);
                    effects.push(Effect::SetAddress(page.clone()));
                }
                self.share.page = page;
            }
            AddressMsg::CloseNotice => {
                self.share.notice = None;
                self.share.notes.clear();
            }
        }
        Update { redraw: true, effects }
    }

    /// Opens the run that an address names. If the address is invalid, the page stays as it is and
    /// shows the error.
    fn open_address(&mut self, Address { page, query, fragment }: Address) -> Update {
        if self.activity().is_course() {
            return self.open_classroom(Address { page, query, fragment });
        }
        self.share.page = page;
        let is_link = Saved::is_link(&fragment);
        let opened = if is_link {
            Opened::from_link(&fragment).map(Some).map_err(|error| error.text())
        } else {
            Opened::from_query(&query).map_err(|error| error.text())
        };

        let mut update = match opened {
            Ok(None) => Update::nothing(),
            Ok(Some(opened)) => {
                // An address that asks for a cure plays it at once.
                let has_cure = !is_link && opened.saved.has_cure();
                let update = self.open_saved(opened, RunKind::Viewed);
                if has_cure {
                    self.playback.clock.playing = Playing::Step;
                    self.playback.clock.speed = CURE_SPEED;
                }
                update
            }
            // The address stays unapplied: after a reload, a newer version may be able to open it.
            Err(error) => {
                self.share.notice = Some(error);
                return Update::redraw();
            }
        };
        update.effects.push(Effect::AddressApplied);
        update
    }

    /// Resets an embed to the run that its author has prepared. `None` if there is no such run.
    pub(crate) fn reopen_set_up(&mut self) -> Option<Update> {
        let saved = self.share.set_up.clone()?;
        if saved.record.inputs.is_empty() {
            return None;
        }
        Some(self.open_saved(saved.into(), RunKind::Viewed))
    }

    /// Opens a scenario as the visitor's own run, and plays all its steps.
    pub(crate) fn open_and_play(&mut self, saved: Saved) -> Update {
        let mut update = self.open_saved(saved.into(), RunKind::Own);
        self.finish_replay();
        self.notice = None;
        update.effects.push(Effect::Then(Msg::PlayAll));
        update
    }

    /// Opens the run of a link or a file: replays it, and then shows the moment that it names.
    fn open_saved(
        &mut self,
        Opened { saved, notices, outcome, hand_in }: Opened,
        kind: RunKind,
    ) -> Update {
        self.share.notice = None;
        if self.mode == Mode::Embed {
            self.share.set_up = Some(saved.clone());
        }

        let scenario = self.runs.shared(Rc::new(saved.scenario));
        // An answer is judged at its end, wherever its learner looked while handing it in.
        let look_at = if hand_in == HandIn::default() { saved.looked_at } else { None };
        let on_ready = OnReady { inputs: Vec::new(), look_at };
        let mut session = Session::open(scenario, saved.record, on_ready);
        session.is_viewed = kind == RunKind::Viewed;
        session.notices = notices;
        session.outcome = outcome;
        let update = self.open_run(session);

        // Somebody who opens an exercise again may be looking for their earlier work.
        let earlier = self.runs.branches().rfind(|run| run.kind == RunKind::Own);
        self.notice = earlier.map(|run| Notice::Suspended(run.number)).or(self.notice);
        update
    }
}
