//! The share dialog. It offers the run as a link or a file, exports a cluster for other programs
//! (`export`), and opens a pasted link or a file. Start at [`ShareDialog::update`]. The types for
//! the page's own address are here, too; `update/sharing.rs` opens it.

mod export;

use std::rc::Rc;

use figure::drawing::Drawing;
use scenario::{LinkError, OpenedRun, RenamedRun, SavedRun, SavedScreen, Scenario, Text};
use view::Lang;
use view::export::share::LINK_LIMIT;
use view::sequence::Sequence;

use super::file::FileText;
use super::screen::LayoutMode;
use super::state::State;
use crate::messages::{Effect, Update};
use crate::runs::clock::PlayMode;
use crate::runs::texts::{file_error_text, text_for_key};
use crate::runs::{RunKind, Runs, journal};
pub use export::ExportFormat;

#[derive(Clone, Debug, PartialEq)]
pub enum ShareMsg {
    Show,
    Closed,
    SetDestination(LinkDestination),
    /// The switch "Keep my names".
    KeepNames(bool),
    /// Copy the link. One to the shown moment is also put into the address bar, with all names.
    CopyLink,
    CopyAddress,
    /// Reports whether copying to the clipboard has worked.
    Copied(bool),
    SaveRun,
    Export(ExportFormat),
    /// Choose the cluster to export, by its index.
    SetExportCluster(usize),
    /// The new content of the field for a pasted link or file.
    Input(String),
    OpenPasted,
    /// A file was chosen: its name and its text.
    FileChosen(String, FileText),
}

/// The place at which a shared link opens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LinkDestination {
    /// The run, at the shown moment.
    #[default]
    Moment,
    /// The start of the tour, which is the front page itself.
    Start,
}

#[derive(Clone, Debug, PartialEq)]
pub enum AddressMsg {
    /// Open the address with which the page was loaded.
    Open(Address),
    /// The page was loaded with this address after a crash, which the address may have caused.
    AfterCrash(Address),
    /// The address's fragment was changed, by hand or by a link within the page.
    Fragment(Address),
    CloseNotice,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// The address without query and fragment.
    pub page: String,
    /// The query, with its `?`.
    pub query: String,
    /// The fragment, without its `#`.
    pub fragment: String,
}

impl Address {
    pub fn query_and_fragment(&self) -> String {
        format!("{}#{}", self.query, self.fragment)
    }
}

/// The scene at the moment that is shared.
#[derive(Clone, Debug, PartialEq)]
pub struct SharePictures {
    pub preview: Rc<Drawing>,
    /// The static pictures of an embed as SVG, for a wide column and for a narrow one.
    pub posters: [String; 2],
}

/// The state of the dialog, and the notices about the address and the run that it has opened.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShareDialog {
    pub is_open: bool,
    /// The address of the page without its query and fragment.
    pub page: String,
    /// The run that an embed was opened with. Its reader can neither undo nor lose it.
    pub(crate) embedded_run: Option<SavedRun>,
    /// The view and the waiting commands of that run.
    pub(crate) embedded_screen: SavedScreen,
    /// The link to the run, as it was when the dialog was opened. Like the title, the ID and the
    /// pictures, it has the user's names only if the user has chosen that.
    pub link: String,
    pub title: Text,
    pub scenario_id: String,
    pub destination: LinkDestination,
    /// `None` while the renamed run is replayed for them.
    pub pictures: Option<SharePictures>,
    /// How the clock ran before the dialog paused it; `None` if it stood still.
    pub(crate) interrupted_mode: Option<PlayMode>,
    /// Why the run has no link.
    pub link_error: Option<Text>,
    /// The short, readable address, if a query can express the run.
    pub short_address: Option<String>,
    /// The index of the cluster to export.
    pub export_cluster: usize,
    /// The content of the field for a pasted link or file.
    pub pasted_text: String,
    /// Whether the last copy to the clipboard has worked; `None` if there is none to report.
    pub copied: Option<bool>,
    /// Why the pasted text or the chosen file was not opened.
    pub open_error: Option<Text>,
    /// Why the page's address was not opened.
    pub address_error: Option<Text>,
    /// Whether that error has struck as the page was loaded, so that it takes the cluster's place.
    pub(crate) has_opening_failed: bool,
    /// Notices about the run that was opened: of migration, or of another outcome.
    pub run_notices: Vec<Text>,
}

/// The context that the dialog needs from the rest of the page.
pub struct ShareContext<'a> {
    /// Mutable, because making a link captures the run, and copying it saves all runs.
    pub runs: &'a mut Runs,
    /// The view and the waiting commands, which a link or a file holds beside the run.
    pub screen: SavedScreen,
    /// The rows of the view Messages, while that is open.
    pub sequence: Option<&'a Sequence>,
    /// The path to the root of the site. A single file has none.
    pub root: Option<&'a str>,
    pub lang: Lang,
}

/// The part of a message that the rest of the page has to handle.
pub enum ShareRequest {
    Effects(Vec<Effect>),
    /// Pause, draw the posters, and show the dialog.
    ShowDialog,
    /// Store the run's choice of names, and draw the pictures again.
    ChangeNames,
    /// Let the clock run as it did before the dialog was shown.
    Resume(PlayMode),
    /// Download the shown scene as a PNG slide with this file name.
    SaveSlide(String),
    OpenRun(Box<OpenedRun>, RunKind),
    /// Add the runs of a download of all runs, and show the first.
    OpenJournal(String),
}

impl ShareDialog {
    /// Handles a message of the dialog, and returns what the rest of the page has to do.
    pub fn update(&mut self, msg: ShareMsg, context: &mut ShareContext<'_>) -> ShareRequest {
        let mut effects = Vec::new();
        match msg {
            ShareMsg::Show => return self.open(context),
            ShareMsg::Closed => {
                self.is_open = false;
                self.destination = LinkDestination::Moment;
                if let Some(mode) = self.interrupted_mode.take() {
                    return ShareRequest::Resume(mode);
                }
            }
            ShareMsg::SetDestination(destination) => {
                self.destination = destination;
                self.copied = None;
            }
            ShareMsg::KeepNames(keeps_names) => {
                context.runs.current.keeps_names = keeps_names;
                self.make_link(context);
                self.copied = None;
                return ShareRequest::ChangeNames;
            }
            ShareMsg::CopyLink if self.destination == LinkDestination::Start => {
                effects.push(Effect::CopyToClipboard(self.page.clone()));
            }
            ShareMsg::CopyLink => {
                // An open dialog has made its link already.
                if !self.is_open {
                    self.make_link(context);
                }
                // Without a link, the dialog opens and says why.
                if self.link_error.is_some() {
                    return self.open(context);
                }
                // A reload continues the stored run and not the link in the address bar. So the run
                // is stored first, to be at least as far as the link.
                effects.push(Effect::PersistRuns(context.runs.journal(&[])));
                effects.extend(self.link_for_address_bar(context).map(Effect::SetAddress));
                effects.push(Effect::CopyToClipboard(self.link.clone()));
            }
            ShareMsg::CopyAddress => {
                effects.extend(self.short_address.clone().map(Effect::CopyToClipboard))
            }
            ShareMsg::Copied(copied) => self.copied = Some(copied),
            ShareMsg::SaveRun => {
                let saved = context.runs.saved_run();
                let name = file_name(&saved.scenario, ".scn");
                let text = context.screen.to_file(&saved);
                effects.push(Effect::Download { name, kind: "text/plain", text });
            }
            ShareMsg::Export(format) => {
                return export::export(format, self.export_cluster, context);
            }
            ShareMsg::SetExportCluster(cluster) => self.export_cluster = cluster,
            ShareMsg::Input(text) => self.pasted_text = text,
            ShareMsg::OpenPasted => match read_pasted(self.pasted_text.trim()) {
                Ok(request) => return request,
                Err(error) => self.show_open_error(error),
            },
            ShareMsg::FileChosen(name, text) => {
                match text.map_err(Text::from).and_then(|text| read_file(&name, &text)) {
                    Ok(request) => return request,
                    Err(error) => self.show_open_error(error),
                }
            }
        }
        ShareRequest::Effects(effects)
    }

    /// The link to the destination that the visitor has chosen.
    pub fn chosen_link(&self) -> &str {
        match self.destination {
            LinkDestination::Moment => &self.link,
            LinkDestination::Start => &self.page,
        }
    }

    /// Whether mail and chat programs may cut off the chosen link.
    pub fn is_link_too_long(&self) -> bool {
        self.chosen_link().chars().count() > LINK_LIMIT
    }

    /// Prepares the run's link and its short address, and asks the page to show the dialog.
    fn open(&mut self, context: &mut ShareContext<'_>) -> ShareRequest {
        self.make_link(context);
        let query = context.runs.saved_run().to_query();
        self.short_address =
            query.map(|query| format!("{}{query}", self.lab_address(context.root)));
        self.copied = None;
        self.open_error = None;
        self.is_open = true;
        ShareRequest::ShowDialog
    }

    /// The lab's address. Short addresses use it, because the front page would read their query in
    /// the format of build 55eb78a. `root` is the path to the site's root. Without a site, as in a
    /// single HTML file, this is the page's own address.
    pub fn lab_address(&self, root: Option<&str>) -> String {
        // The third slash of `https://host/path` ends the origin.
        let origin = self.page.match_indices('/').nth(2).map(|(end, _)| &self.page[..end]);
        match (origin, root) {
            (Some(origin), Some(root)) => format!("{origin}{root}lab/"),
            (None, _) | (_, None) => self.page.clone(),
        }
    }

    /// Sets the link to the current run at the shown moment, or the reason why it has none. Unless
    /// the user keeps the names, that run is renamed.
    fn make_link(&mut self, context: &mut ShareContext<'_>) {
        let cursor = context.runs.playback.cursor;
        let session = &mut context.runs.current;
        // A link cannot end in the middle of a simulated millisecond. Capturing finishes it.
        if session.run().is_mid_moment() {
            session.capture();
        }
        let saved = session.to_saved_run(cursor);
        if session.is_shared_renamed() {
            let renamed = RenamedRun::new(saved, context.screen.clone());
            self.set_link(renamed.to_link(session.run()), &renamed.saved.scenario);
        } else {
            self.set_link(context.screen.to_link(&saved, session.run()), &saved.scenario);
        }
    }

    fn set_link(&mut self, link: Result<String, LinkError>, scenario: &Scenario) {
        (self.link, self.link_error) = match link {
            Ok(link) => (format!("{}#{link}", self.page), None),
            Err(error) => (String::new(), Some(error.text())),
        };
        self.title = scenario.title.clone();
        self.scenario_id.clone_from(&scenario.id);
    }

    /// The link with the user's names, so that a bookmark of the page opens the user's own run.
    /// `None` if those make it too long.
    fn link_for_address_bar(&self, context: &ShareContext<'_>) -> Option<String> {
        if !context.runs.current.is_shared_renamed() {
            return Some(self.link.clone());
        }
        let link = context.screen.to_link(&context.runs.saved_run(), context.runs.run()).ok()?;
        Some(format!("{}#{link}", self.page))
    }

    /// Shows why a text or a file was not opened.
    pub(crate) fn show_open_error(&mut self, error: Text) {
        // A file from the planner arrives while the dialog is closed, so the page shows the error.
        if !self.is_open {
            self.address_error = Some(error.clone());
        }
        self.open_error = Some(error);
    }

    /// Closes and empties the dialog, after the update that has opened a run from it.
    pub(crate) fn close_after(&mut self, mut update: Update) -> Update {
        let ShareDialog { page, run_notices, .. } = std::mem::take(self);
        *self = ShareDialog { page, run_notices, ..ShareDialog::default() };
        update.effects.push(Effect::CloseDialog(SHARE_DIALOG_ID));
        update
    }
}

/// Parses a pasted link, address or file content into the request that opens it.
fn read_pasted(text: &str) -> Result<ShareRequest, Text> {
    if text.is_empty() {
        return Err(text_for_key("share-nothing-pasted"));
    }
    // A download of all runs is read as a file, even if it could pass for an address.
    match OpenedRun::from_address(text) {
        Some(opened) if !journal::is_journal(text) => {
            Ok(ShareRequest::OpenRun(Box::new(opened?), RunKind::Viewed))
        }
        // The content of a file. Its error messages call it "text", for lack of a file name.
        Some(_) | None => read_file("text", text),
    }
}

/// Parses a scenario, a saved run, a link or a download of all runs into the request to open it.
fn read_file(name: &str, text: &str) -> Result<ShareRequest, Text> {
    if journal::is_journal(text) {
        return Ok(ShareRequest::OpenJournal(text.to_owned()));
    }
    let opened = OpenedRun::from_file(name, text)
        .or_else(|error| course::open_link_or_explain(text, file_error_text(&error)))?;
    Ok(ShareRequest::OpenRun(Box::new(opened), RunKind::Own))
}

/// The ID of the dialog.
pub const SHARE_DIALOG_ID: &str = "share";

/// The name of a download for a scenario, which ends with `ending`.
pub(crate) fn file_name(scenario: &Scenario, ending: &str) -> String {
    const MAX_ID_CHARS: usize = 40;
    // The grammar allows only small letters, digits and `-` in an ID, so it needs no escaping.
    let id: String = scenario.id.chars().take(MAX_ID_CHARS).collect();
    format!("regionscope-{id}{ending}")
}

impl State<'_> {
    /// Whether the share dialog offers a link to the start of the tour.
    pub fn can_share_start(self) -> bool {
        self.choices.mode == LayoutMode::Playground
            && self.is_on_tour()
            && !self.runs.is_told_story()
    }

    /// Whether the share dialog advises the run file in place of a link that hides the user's
    /// names. The file has them.
    pub fn advises_file_with_names(self) -> bool {
        let share = &self.choices.share;
        (share.link_error.is_some() || share.is_link_too_long())
            && self.runs.current.is_shared_renamed()
    }

    /// Whether the front page shows a run from a link, and its clock has not been started.
    pub fn is_shared_run_paused(self) -> bool {
        self.choices.mode == LayoutMode::Playground
            && self.runs.current.is_viewed
            && !self.runs.is_told_story()
            && !self.runs.playback.clock.is_playing()
    }

    pub fn lab_address(self) -> String {
        let address = self.choices.share.lab_address(self.choices.screen.site_root.as_deref());
        // A learning platform may serve no directory indexes.
        let needs_file_name = self.choices.classroom.package.is_some() && address.ends_with('/');
        if needs_file_name { address + "index.html" } else { address }
    }
}
