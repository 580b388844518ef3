//! Sharing: the run as a link and as a file, what is exported, and what is opened instead.

use std::rc::Rc;

use figure::drawing;
use scenario::{Opened, Saved, Text};
use sim::Millis;
use view::export::itf::itf;
use view::export::mermaid::{last_drawn, mermaid};
use view::export::shiviz::shiviz;
use view::picture::Size;
use view::state::timeline::Frame;
use view::words::narration::Names;

use super::clock::Playing;
use super::file::FileText;
use super::runs::RunKind;
use super::session::OnReady;
use super::{BranchMsg, Effect, Mode, Model, Notice, Session, Update, journal};

/// The playback speed of a cure that is opened from an address: 4 times real time.
const WATCHED: usize = 3;

/// Something about sharing.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ShareMsg {
    /// Show the dialog.
    Show,
    /// The dialog was closed.
    Closed,
    /// Copy the link, and put it into the address bar.
    CopyLink,
    /// Copy the address that people can read.
    CopyAddress,
    /// What was to be copied was, or was not.
    Copied(bool),
    /// Save the run as a file.
    SaveRun,
    /// Export the world that is chosen.
    Export(Export),
    /// Choose a world to export.
    World(usize),
    /// The text to be opened is this now.
    Input(String),
    /// Open it.
    OpenPasted,
    /// A file was chosen: its name and its text.
    Chosen(String, FileText),
}

/// Something about the page's address.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum AddressMsg {
    /// It is this one, as it was opened.
    Open(Address),
    /// The same after a page that broke off: what it asks for may have been the cause.
    AfterCrash(Address),
    /// Its fragment was changed, by hand or by a link within the page.
    Fragment(Address),
    /// What was said of it was read.
    CloseNotice,
}

/// What a world can be exported as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Export {
    /// The picture as a vector image.
    Svg,
    /// The scene on the screen with its words, as a slide.
    Png,
    /// A sequence for documents.
    Mermaid,
    /// The recorded views as a trace.
    Itf,
    /// The events as a log with vector clocks.
    Shiviz,
}

impl Export {
    /// All of them, in the order of the buttons.
    pub(crate) const ALL: [Export; 5] =
        [Export::Svg, Export::Png, Export::Mermaid, Export::Itf, Export::Shiviz];

    /// How its files end.
    pub(crate) fn ending(self) -> &'static str {
        match self {
            Export::Svg => ".svg",
            Export::Png => ".png",
            Export::Mermaid => ".mmd",
            Export::Itf => ".itf.json",
            Export::Shiviz => ".shiviz.log",
        }
    }
}

/// How long the stretch of a sequence is, in simulated milliseconds, up to the moment shown.
const STRETCH_MS: u64 = 120_000;

/// Where the page is, and what is to be opened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Address {
    /// The address without query and fragment.
    pub(crate) page: String,
    /// What is in it from `?` on.
    pub(crate) query: String,
    /// What is in it after `#`.
    pub(crate) fragment: String,
}

impl Address {
    /// Query and fragment, which say what to open.
    pub(crate) fn request(&self) -> String {
        format!("{}#{}", self.query, self.fragment)
    }
}

/// The state of the dialog, and what is to be said of the address.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Share {
    pub(crate) is_open: bool,
    /// The address of the page without its query and fragment.
    pub(crate) page: String,
    /// The run that an embed was opened with. Its reader can neither undo nor lose it.
    pub(super) set_up: Option<Saved>,
    /// The link as it was when the dialog was opened.
    pub(crate) link: String,
    /// Why the run has no link.
    pub(crate) no_link: Option<Text>,
    /// The address for people, if there is one.
    pub(crate) address: Option<String>,
    /// The static pictures of an embed as SVG, for a wide column and for a narrow one.
    pub(crate) posters: [String; 2],
    /// Which world is exported.
    pub(crate) world: usize,
    /// What was pasted.
    pub(crate) text: String,
    /// Whether it was copied.
    pub(crate) copied: Option<bool>,
    /// Why nothing was opened.
    pub(crate) refused: Option<Text>,
    /// Why the page's address was not opened.
    pub(crate) notice: Option<Text>,
    /// Notices about the run that was opened: of migration, or of another outcome.
    pub(crate) notes: Vec<Text>,
}

impl Model {
    /// Takes in what is about sharing.
    pub(crate) fn use_share(&mut self, msg: ShareMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            ShareMsg::Show => {
                self.playback.clock.playing = Playing::Paused;
                self.make_link();
                let saved = self.saved();
                let page = self.lab_address();
                self.share.address = saved.query().map(|query| format!("{page}{query}"));
                (self.share.copied, self.share.refused) = (None, None);
                self.share.posters = [self.poster(616, 330), self.poster(296, 560)];
                self.share.is_open = true;
                effects.push(Effect::ShowDialog(SHARE));
            }
            ShareMsg::Closed => self.share.is_open = false,
            ShareMsg::CopyLink => {
                if !self.share.is_open {
                    self.make_link();
                }
                if self.share.no_link.is_some() {
                    return self.use_share(ShareMsg::Show);
                }
                // A reload continues the stored run, which must not be behind the link.
                effects.push(self.kept());
                effects.push(Effect::SetAddress(self.share.link.clone()));
                effects.push(Effect::Copy(self.share.link.clone()));
            }
            ShareMsg::CopyAddress => {
                effects.extend(self.share.address.clone().map(Effect::Copy));
            }
            ShareMsg::Copied(copied) => self.share.copied = Some(copied),
            ShareMsg::SaveRun => {
                let saved = self.saved();
                let name = file_name(&saved, ".scn");
                effects.push(Effect::Save { name, kind: "text/plain", text: saved.file() });
            }
            ShareMsg::Export(what) => effects.push(self.export(what)),
            ShareMsg::World(world) => self.share.world = world,
            ShareMsg::Input(text) => self.share.text = text,
            ShareMsg::OpenPasted => {
                let opened = self.open_text(self.share.text.clone().trim());
                return self.close_if_opened(opened);
            }
            ShareMsg::Chosen(name, text) => {
                let text = text.map_err(Text::from);
                let opened = text.and_then(|text| self.open_file(&name, &text));
                return self.close_if_opened(opened);
            }
        }
        Update { redraw: true, effects }
    }

    /// Takes in what is about the page's address.
    pub(super) fn use_address(&mut self, msg: AddressMsg) -> Update {
        let mut effects = Vec::new();
        match msg {
            AddressMsg::Open(address) => return self.open_address(address),
            AddressMsg::Fragment(address) if Saved::is_link(&address.fragment) => {
                return self.open_address(address);
            }
            AddressMsg::Fragment(_) => effects.push(Effect::AddressApplied),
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

    /// The page for short addresses. The front page would read them as those of the first release.
    pub(crate) fn lab_address(&self) -> String {
        let page = &self.share.page;
        match self.screen.root.as_ref().zip(page.match_indices('/').nth(2)) {
            Some((root, (path, _))) => format!("{}{root}lab/", &page[..path]),
            None => page.clone(),
        }
    }

    fn make_link(&mut self) {
        if self.run().is_under_way() {
            self.runs.shown.capture();
        }
        (self.share.link, self.share.no_link) = match self.saved().share_link(self.run()) {
            Ok(link) => (format!("{}#{link}", self.share.page), None),
            Err(error) => (String::new(), Some(error.text())),
        };
    }

    /// The run as it is kept and shared, with the moment that is looked at.
    pub(crate) fn saved(&self) -> Saved {
        let scenario = (*self.runs.shown.scenario).clone();
        let record = self.runs.shown.record().into_owned();
        let looked_at = self.playback.cursor.filter(|at| *at < record.until);
        Saved { scenario, record, looked_at }
    }

    /// The scene on the screen, as an SVG file.
    fn poster(&self, width: u32, height: u32) -> String {
        drawing::svg_file("", "", &self.still_drawing(Size::new(width, height)))
    }

    /// The chosen world at the moment that is shown, as a file for others.
    fn export(&self, what: Export) -> Effect {
        let world = self.share.world.min(self.frame.worlds.len() - 1);
        let letter = ["-a", "-b", "-c", "-d"][world % 4];
        let name = file_name(&self.saved(), &format!("{letter}{}", what.ending()));
        let (view, lang, to) = (self.world(world), self.lang, self.shown_at());
        let events = self.runs.shown.events(world);
        // A run that is being replayed has not had all of them yet.
        let events = &events[..view.events.min(events.len())];
        let names = Names::of(&view.tables);
        let title = &self.run().scenario().title;
        let release = self.runs.shown.knobs()[world].0.map_or("", sim::Release::name);
        let title = format!("{} · TiKV {release}", title.get(lang));
        let (kind, text) = match what {
            Export::Svg => ("image/svg+xml", drawing::export(view, &title, lang)),
            Export::Png => {
                let scene = self.still_drawing(drawing::SLIDE_SCENE);
                let svg =
                    drawing::slide_file(&self.guide.headline, &self.guide.sentence, &[], &scene);
                return Effect::SavePng { name, svg };
            }
            Export::Mermaid => {
                let from = Millis(last_drawn(events).unwrap_or(to).0.saturating_sub(STRETCH_MS));
                let diagram = mermaid(events, from, to, &names, lang);
                ("text/plain", self.run().scenario().named(diagram))
            }
            Export::Itf => {
                let timeline = self.runs.shown.timeline();
                let next =
                    |f: &&Rc<Frame>| timeline.next_after(f.at).and_then(|at| timeline.seek(at));
                let frames = std::iter::successors(timeline.seek(Millis::ZERO), next);
                let until = frames.take_while(|frame| frame.at <= to);
                ("application/json", itf(&title, until.map(|frame| &frame.worlds[world])))
            }
            Export::Shiviz => ("text/plain", shiviz(events, to, &names)),
        };
        Effect::Save { name, kind, text }
    }

    /// Opens pasted text: a link, an address, or the content of a file.
    fn open_text(&mut self, text: &str) -> Result<Update, Text> {
        if text.is_empty() {
            return Err(word("share-nothing-pasted"));
        }
        match Opened::from_address(text).filter(|_| !journal::is_journal(text)) {
            Some(opened) => Ok(self.open_saved(opened?, RunKind::Viewed)),
            None => self.open_file("text", text),
        }
    }

    /// Opens a scenario, a saved run, or a download of all runs.
    fn open_file(&mut self, name: &str, text: &str) -> Result<Update, Text> {
        if journal::is_journal(text) {
            let first = self.add_journal(text).ok_or_else(|| word("runs-damaged"))?;
            return Ok(self.use_branches(BranchMsg::Switch(first)));
        }
        let opened = Opened::from_file(name, text).map_err(|error| both(&error))?;
        Ok(self.open_saved(opened, RunKind::Own))
    }

    /// Closes the dialog, or says in it why nothing was opened.
    fn close_if_opened(&mut self, opened: Result<Update, Text>) -> Update {
        match opened {
            Ok(mut update) => {
                let Share { page, notes, .. } = std::mem::take(&mut self.share);
                self.share = Share { page, notes, ..Share::default() };
                update.effects.push(Effect::CloseDialog(SHARE));
                update
            }
            Err(refused) => {
                // A file from the planner arrives while the dialog is closed.
                if !self.share.is_open {
                    self.share.notice = Some(refused.clone());
                }
                self.share.refused = Some(refused);
                Update::redraw()
            }
        }
    }

    /// Opens what the page's address says; if that is wrong, the page stays as it is and says why.
    fn open_address(&mut self, Address { page, query, fragment }: Address) -> Update {
        if self.is_in_course() {
            return self.open_classroom(Address { page, query, fragment });
        }
        self.share.page = page;
        let is_link = Saved::is_link(&fragment);
        let opened = match is_link {
            true => Opened::from_link(&fragment).map(Some).map_err(|error| error.text()),
            false => Opened::from_query(&query).map_err(|error| error.text()),
        };
        let mut update = match opened {
            Ok(None) => Update::nothing(),
            Ok(Some(opened)) => {
                // Who asks for a cure wants to watch it.
                let has_cure = !is_link && opened.saved.has_cure();
                let update = self.open_saved(opened, RunKind::Viewed);
                if has_cure {
                    self.playback.clock.playing = Playing::Step;
                    self.playback.clock.speed = WATCHED;
                }
                update
            }
            // It stays unapplied: after a reload, a newer version may be able to open it.
            Err(why) => {
                self.share.notice = Some(why);
                return Update::redraw();
            }
        };
        update.effects.push(Effect::AddressApplied);
        update
    }

    /// Begins an embed again where its author has left it. `None` for other pages.
    pub(super) fn reopen_set_up(&mut self) -> Option<Update> {
        let saved = self.share.set_up.clone().filter(|saved| !saved.record.inputs.is_empty())?;
        Some(self.open_saved(saved.into(), RunKind::Viewed))
    }

    /// Opens a scenario as the visitor's own run, and plays all its steps.
    pub(super) fn open_and_play(&mut self, saved: Saved) -> Update {
        let mut update = self.open_saved(saved.into(), RunKind::Own);
        while self.runs.shown.is_replaying() {
            self.replay();
        }
        self.notice = None;
        update.effects.push(Effect::Then(super::Msg::PlayAll));
        update
    }

    /// Replays a run that was opened, then shows the moment that was looked at.
    fn open_saved(
        &mut self,
        Opened { saved, notices, outcome, .. }: Opened,
        kind: RunKind,
    ) -> Update {
        self.share.notice = None;
        if self.mode == Mode::Embed {
            self.share.set_up = Some(saved.clone());
        }
        let scenario = self.runs.shared(Rc::new(saved.scenario));
        let on_ready = OnReady { inputs: Vec::new(), look_at: saved.looked_at };
        let mut session = Session::open(scenario, saved.record, on_ready);
        session.is_viewed = kind == RunKind::Viewed;
        (session.notices, session.outcome) = (notices, outcome);
        let update = self.open_run(session);
        // Somebody who opens an exercise again may be looking for their earlier work.
        let earlier = self.runs.branches().rfind(|run| run.kind == RunKind::Own);
        self.notice = earlier.map(|run| Notice::Suspended(run.number)).or(self.notice);
        update
    }
}

/// The dialog's id.
pub(crate) const SHARE: &str = "share";

/// A name for a file of a run that no file system objects to.
pub(crate) fn file_name(saved: &Saved, ending: &str) -> String {
    // Ids are small letters, digits and `-`: the grammar sees to it.
    let id: String = saved.scenario.id.chars().take(40).collect();
    format!("regionscope-{id}{ending}")
}

/// What the parser says is the same in both languages.
pub(super) fn both(error: &scenario::FileError) -> Text {
    Text::of(|_| error.to_string())
}

pub(super) fn word(word: &'static str) -> Text {
    Text::of(|lang| lang.text(word).to_owned())
}
