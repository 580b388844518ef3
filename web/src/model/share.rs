//! Sharing: the run as a link and as a file, what is exported, and what is opened instead.

mod export;

use scenario::{Opened, Saved, Scenario, Text};
use sim::Millis;
use view::Lang;
use view::state::timeline::Frame;

use super::file::FileText;
use super::runs::{RunKind, Runs};
use super::{Effect, Update, journal};
pub(crate) use export::Export;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ShareMsg {
    Show,
    Closed,
    /// Copy the link, and put it into the address bar.
    CopyLink,
    CopyAddress,
    Copied(bool),
    SaveRun,
    Export(Export),
    World(usize),
    /// The text to be opened is this now.
    Input(String),
    OpenPasted,
    /// A file was chosen: its name and its text.
    Chosen(String, FileText),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum AddressMsg {
    /// It is this one, as it was opened.
    Open(Address),
    /// The same after a page that broke off: what it asks for may have been the cause.
    AfterCrash(Address),
    /// Its fragment was changed, by hand or by a link within the page.
    Fragment(Address),
    CloseNotice,
}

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
    pub(crate) no_link: Option<Text>,
    /// The address for people, if there is one.
    pub(crate) address: Option<String>,
    /// The static pictures of an embed as SVG, for a wide column and for a narrow one.
    pub(crate) posters: [String; 2],
    pub(crate) world: usize,
    pub(crate) text: String,
    pub(crate) copied: Option<bool>,
    pub(crate) refused: Option<Text>,
    /// Why the page's address was not opened.
    pub(crate) notice: Option<Text>,
    /// Notices about the run that was opened: of migration, or of another outcome.
    pub(crate) notes: Vec<Text>,
}

pub(super) struct Shared<'a> {
    /// A link needs the run settled, and a copied link needs it stored.
    pub(super) runs: &'a mut Runs,
    pub(super) frame: &'a Frame,
    /// The moment that is looked at; `None` for the newest.
    pub(super) cursor: Option<Millis>,
    /// The path to the root of the site. A single file has none.
    pub(super) root: Option<&'a str>,
    pub(super) lang: Lang,
}

/// The part of a message that the rest of the page has to handle.
pub(super) enum ShareRequest {
    Effects(Vec<Effect>),
    /// Pause, draw the posters, and show the dialog.
    ShowDialog,
    SaveSlide(String),
    OpenRun(Box<Opened>, RunKind),
    /// Add the runs of a download of all runs, and show the first.
    OpenJournal(String),
}

impl Share {
    pub(super) fn update(&mut self, msg: ShareMsg, shared: &mut Shared<'_>) -> ShareRequest {
        let mut effects = Vec::new();
        match msg {
            ShareMsg::Show => {
                self.make_link(shared);
                let query = shared.runs.shown.saved(shared.cursor).query();
                self.address =
                    query.map(|query| format!("{}{query}", self.lab_address(shared.root)));
                (self.copied, self.refused, self.is_open) = (None, None, true);
                return ShareRequest::ShowDialog;
            }
            ShareMsg::Closed => self.is_open = false,
            ShareMsg::CopyLink => {
                if !self.is_open {
                    self.make_link(shared);
                }
                if self.no_link.is_some() {
                    return self.update(ShareMsg::Show, shared);
                }
                // A reload continues the stored run, which must not be behind the link.
                effects.push(Effect::Keep(shared.runs.journal(&[])));
                effects.push(Effect::SetAddress(self.link.clone()));
                effects.push(Effect::Copy(self.link.clone()));
            }
            ShareMsg::CopyAddress => effects.extend(self.address.clone().map(Effect::Copy)),
            ShareMsg::Copied(copied) => self.copied = Some(copied),
            ShareMsg::SaveRun => {
                let saved = shared.runs.shown.saved(shared.cursor);
                let name = file_name(&saved.scenario, ".scn");
                effects.push(Effect::Save { name, kind: "text/plain", text: saved.file() });
            }
            ShareMsg::Export(what) => return export::export(what, self.world, shared),
            ShareMsg::World(world) => self.world = world,
            ShareMsg::Input(text) => self.text = text,
            ShareMsg::OpenPasted => match read_pasted(self.text.trim()) {
                Ok(request) => return request,
                Err(why) => self.refuse(why),
            },
            ShareMsg::Chosen(name, text) => {
                match text.map_err(Text::from).and_then(|text| read_file(&name, &text)) {
                    Ok(request) => return request,
                    Err(why) => self.refuse(why),
                }
            }
        }
        ShareRequest::Effects(effects)
    }

    /// The page for short addresses. The front page would read them as those of the first release.
    pub(super) fn lab_address(&self, root: Option<&str>) -> String {
        match root.zip(self.page.match_indices('/').nth(2)) {
            Some((root, (path, _))) => format!("{}{root}lab/", &self.page[..path]),
            None => self.page.clone(),
        }
    }

    fn make_link(&mut self, shared: &mut Shared<'_>) {
        let session = &mut shared.runs.shown;
        if session.run().is_under_way() {
            session.capture();
        }
        (self.link, self.no_link) = match session.saved(shared.cursor).share_link(session.run()) {
            Ok(link) => (format!("{}#{link}", self.page), None),
            Err(error) => (String::new(), Some(error.text())),
        };
    }

    pub(super) fn refuse(&mut self, why: Text) {
        // A file from the planner arrives while the dialog is closed.
        if !self.is_open {
            self.notice = Some(why.clone());
        }
        self.refused = Some(why);
    }

    /// Closes and empties the dialog, after the update that has opened a run from it.
    pub(super) fn close_after(&mut self, mut update: Update) -> Update {
        let Share { page, notes, .. } = std::mem::take(self);
        *self = Share { page, notes, ..Share::default() };
        update.effects.push(Effect::CloseDialog(SHARE));
        update
    }
}

/// Reads a link, an address, or the content of a file.
fn read_pasted(text: &str) -> Result<ShareRequest, Text> {
    if text.is_empty() {
        return Err(word("share-nothing-pasted"));
    }
    match Opened::from_address(text) {
        Some(opened) if !journal::is_journal(text) => {
            Ok(ShareRequest::OpenRun(Box::new(opened?), RunKind::Viewed))
        }
        Some(_) | None => read_file("text", text),
    }
}

/// Reads a scenario, a saved run, or a download of all runs.
fn read_file(name: &str, text: &str) -> Result<ShareRequest, Text> {
    if journal::is_journal(text) {
        return Ok(ShareRequest::OpenJournal(text.to_owned()));
    }
    let opened = Opened::from_file(name, text).map_err(|error| both(&error))?;
    Ok(ShareRequest::OpenRun(Box::new(opened), RunKind::Own))
}

pub(crate) const SHARE: &str = "share";

/// A name for a file of a run that no file system objects to.
pub(crate) fn file_name(scenario: &Scenario, ending: &str) -> String {
    // Ids are small letters, digits and `-`: the grammar sees to it.
    let id: String = scenario.id.chars().take(40).collect();
    format!("regionscope-{id}{ending}")
}

/// What the parser says is the same in both languages.
pub(super) fn both(error: &scenario::FileError) -> Text {
    Text::of(|_| error.to_string())
}

pub(super) fn word(word: &'static str) -> Text {
    Text::of(|lang| lang.text(word).to_owned())
}
