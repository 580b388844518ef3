//! The *library*: the part of the app that is downloaded separately. It has the Chinese texts, and
//! the scenarios beyond the tour.
//!
//! Only a first visit of the English front page starts without it; `public/start.js` decides that.
//! A message that may need it then waits until it has arrived.

use scenario::library;
use view::Lang;

use crate::Model;
use crate::choices::notice::Notice;
use crate::choices::overlays::OverlayMsg;
use crate::choices::screen::ScreenMsg;
use crate::choices::settings::Preference;
use crate::messages::{BranchMsg, Effect, LibraryMsg, Msg, Update};

/// Hands the content of `library.txt` to the crates that it belongs to. Each of its files is a form
/// feed, the file's name on a line, and its content.
pub fn unpack(packed: &'static str) {
    const FORM_FEED: char = '\u{c}';
    let mut chinese = String::new();
    let mut scenarios = Vec::new();
    for (name, content) in packed.split(FORM_FEED).filter_map(|file| file.split_once('\n')) {
        if let Some(name) = name.strip_suffix(".scn") {
            scenarios.push((name, content));
        } else if name.ends_with(".ftl") {
            chinese.push_str(content);
        }
    }
    // The texts are needed for as long as the page lives.
    text::provide_chinese(chinese.leak());
    library::provide(scenarios);
}

impl Msg {
    /// Whether handling the message may need the library. The tour and free play in English do not.
    pub(crate) fn needs_library(&self) -> bool {
        match self {
            Msg::SetPreference(Preference::Lang(lang)) => *lang != Lang::En,
            Msg::SetPreference(preference) => matches!(preference, Preference::RegionDisplay(_)),
            Msg::Branch(msg) => !matches!(msg, BranchMsg::Undo | BranchMsg::Redo),
            Msg::Overlays(msg) => matches!(msg, OverlayMsg::Palette(_)),
            Msg::Screen(msg) => {
                matches!(msg, ScreenMsg::ToggleLab | ScreenMsg::OpenInLab | ScreenMsg::MakeStory)
            }
            Msg::Sheet(sheet) => sheet.is_some(),
            Msg::OpenScenario(_)
            | Msg::Address(_)
            | Msg::Share(_)
            | Msg::Search(_)
            | Msg::Classroom(_) => true,
            Msg::Frame(_)
            | Msg::TogglePlay
            | Msg::SetPlaying(_)
            | Msg::SetSpeed(_)
            | Msg::ToggleQuietSpeedUp
            | Msg::Seek(_)
            | Msg::PlayStep(_)
            | Msg::PlayAll
            | Msg::Restart
            | Msg::FocusPicture
            | Msg::CheckOwnCluster
            | Msg::Exercise(_)
            | Msg::SetRelease(..)
            | Msg::SetBehavior(..)
            | Msg::Clusters(_)
            | Msg::Bookmark(_)
            | Msg::SetStepUnit(_)
            | Msg::Console(_)
            | Msg::Drawer(_)
            | Msg::PerformSaved(_)
            | Msg::Select(_)
            | Msg::Hover(_)
            | Msg::SidePanel(_)
            | Msg::View(_)
            | Msg::Tour(_)
            | Msg::Comparison(_)
            | Msg::Saving(_)
            | Msg::Guide(_)
            | Msg::Library(_)
            | Msg::CloseNotice => false,
        }
    }
}

impl Model {
    /// Lists the scenarios that the library has by now.
    pub(crate) fn list_incidents(&mut self) {
        let titles = library::incident_titles().chain(library::cluster_titles());
        self.choices.incidents = titles.collect();
    }

    /// Handles the library's download. Once it has arrived, sends the messages that waited for it.
    pub(crate) fn handle_library(&mut self, msg: LibraryMsg) -> Update {
        let mut effects = Vec::new();
        self.choices
            .notice
            .take_if(|notice| matches!(notice, Notice::LibraryLoading | Notice::LibraryMissing));
        match msg {
            LibraryMsg::Fetch => {
                self.choices.notice = Some(Notice::LibraryLoading);
                effects.push(Effect::FetchLibrary);
            }
            LibraryMsg::Arrived => {
                self.list_incidents();
                let waiting = self.awaiting_library.take().unwrap_or_default();
                effects.extend(waiting.into_iter().map(Effect::Send));
            }
            LibraryMsg::Failed => self.choices.notice = Some(Notice::LibraryMissing),
        }
        Update { redraw: true, effects }
    }
}
