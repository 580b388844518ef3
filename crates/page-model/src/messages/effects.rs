//! The work that handling a message leaves to the browser.

use sim::TableId;
use view::Lang;

use super::Msg;
use crate::choices::settings::{StoredValue, Theme};
use crate::choices::story_frame::AppMessage;
use crate::runs::journal::JournalSection;
use crate::runs::workers::WorkerTask;

/// Something that the browser has to do. `App::perform_effects` carries it out.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Save this journal of all runs in browser storage, so that they survive a crash.
    PersistRuns(String),
    /// Remove a run from browser storage.
    DiscardRun(JournalSection),
    /// Note that a reload must not open the current address again.
    MarkAddressApplied,
    /// Send this message to the model, after the effects before it.
    Send(Msg),
    /// Send this message in a new turn of the event loop, after all earlier messages' effects.
    SendNextTurn(Msg),
    /// Send this message after so many milliseconds.
    SendAfter(u32, Msg),
    /// Store the changes to the students' progress, and read those of other tabs.
    SyncProgress,
    /// Store the changes to own lessons and courses, and read those of other tabs.
    SyncOwnLessons,
    /// Store the trainer's settings and the collected answers, for a reload.
    PersistClass,
    /// Continue as the student who was last selected in any tab.
    ReadStudent,
    /// Read the runs that all tabs have stored by now, and send them to "Submit all answers".
    ReadRunsToHandIn,
    /// Select this line of the editor's text, once it is drawn.
    SelectLine(usize),
    /// Make the single HTML file of a story or a lesson.
    PackHtmlFile {
        /// Its link, from `v2.` on.
        run: String,
        title: String,
        content: HtmlContent,
    },
    /// Start workers for a task on this run file, in place of those that have the task now.
    StartWorker(WorkerTask, String),
    StopWorker(WorkerTask),
    FetchLibrary,
    FocusPicture,
    /// Focus the button that leads to further key ranges of this table, in this cluster's picture.
    FocusMoreRanges {
        table: TableId,
        cluster: usize,
    },
    /// Focus the arrow in this row of a cluster's messages.
    FocusMessage {
        cluster: usize,
        row: usize,
    },
    /// Scroll to the picture, which is at the top of a lesson's page.
    ScrollToPicture,
    /// Scroll to the element of this ID, and give it the focus.
    ScrollTo(&'static str),
    /// Scroll just far enough to show the element of this ID, if there is one.
    Reveal(&'static str),
    /// Post a message to the page that embeds this frame.
    PostToParent(AppMessage),
    /// Keep this many pixels below the scene for the controls, as the story page around the frame
    /// does.
    SetBarHeight(u32),
    OpenTab(String),
    /// Save a value in browser storage for the next visit.
    PersistValue(StoredValue, String),
    /// Give the focus to the element of this id, once it is drawn.
    Focus(String),
    SetLang(Lang),
    SetTheme(Theme),
    /// Set whether the document has more contrast than the system asks for.
    SetContrast(bool),
    /// Set whether things move less than the system asks for.
    SetMotion(bool),
    /// Copy this text to the clipboard, and report whether that worked.
    CopyToClipboard(String),
    SetAddress(String),
    /// Replace the link in the address's fragment. Unlike `SetAddress`, a reload opens it.
    SetFragmentLink(String),
    /// Offer a text as a download.
    Download {
        name: String,
        /// The media type.
        kind: &'static str,
        text: String,
    },
    /// Offer an SVG picture as a PNG download.
    DownloadPng {
        name: String,
        svg: String,
    },
    /// Offer SVG pictures as PNG files in one zip archive.
    DownloadPngArchive {
        name: String,
        /// The name of each PNG file, and its picture.
        pictures: Vec<(String, String)>,
    },
    ShowDialog(&'static str),
    /// Close the dialog, and restore the focus.
    CloseDialog(&'static str),
    /// Close the sheet, and restore the focus.
    CloseSheet,
    CloseDropdowns,
}

/// The form in which a single HTML file shows its scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HtmlContent {
    /// The steps one by one, without any task.
    Story,
    Lesson,
}

/// The result of handling a message.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Update {
    pub redraw: bool,
    /// The effects that the browser has to carry out, in order.
    pub effects: Vec<Effect>,
}

impl Update {
    pub fn redraw() -> Update {
        Update { redraw: true, effects: Vec::new() }
    }

    pub fn nothing() -> Update {
        Update::default()
    }
}
