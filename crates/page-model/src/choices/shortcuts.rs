//! The list of keyboard shortcuts that the key `?` opens. `messages::keys` says what each key does,
//! and the list has only those that do it on the present page.

use super::screen::LayoutMode;
use super::state::State;
use crate::messages::keys::{Keystroke, key_msg, story_key_msg};
use crate::messages::{Msg, SeekTarget};

/// The keys of each shortcut, and the text key of its description, in the order shown. The
/// descriptions say what the keys do in the lab.
const SHORTCUTS: [(&[&str], &str); 16] = [
    (&["Space"], "key-play"),
    (&["←", "→"], "key-event"),
    (&[",", "."], "key-tick"),
    (&["[", "]"], "key-command"),
    (&["F"], "key-failure"),
    (&["D"], "key-divergence"),
    (&["Home", "End"], "key-now"),
    (&["1", "…", "8"], "key-speed"),
    (&["N", "PageDown"], "key-step"),
    (&["B"], "key-bookmark"),
    (&["H"], "key-history"),
    (&["Ctrl Z"], "key-undo"),
    (&["↑", "↓"], "key-walk"),
    (&["Esc"], "key-let-go"),
    (&["?"], "key-keys"),
    (&["PageUp"], "key-command-before"),
];

/// A row of the list.
#[derive(Debug, PartialEq, Eq)]
pub struct ListedShortcut {
    /// The keys, as they are printed.
    pub keys: Vec<&'static str>,
    pub description_key: &'static str,
}

impl State<'_> {
    /// The shortcuts that work on this page. Outside full screen, some pages leave keys such as
    /// Home to the browser, which scrolls with them.
    pub fn listed_shortcuts(self, is_full_screen: bool) -> Vec<ListedShortcut> {
        let mut rows = Vec::new();
        for (keys, description_key) in SHORTCUTS {
            let mut keys = keys.to_vec();
            keys.retain(|key| self.works_as_in_lab(&keystroke(key, is_full_screen)));
            if !keys.is_empty() {
                rows.push(ListedShortcut { keys, description_key });
            }
        }

        let select_outage = Msg::Seek(SeekTarget::PreviousOutage);
        if self.activity().filter(select_outage, || self.is_in_exercise()).is_some() {
            rows.push(ListedShortcut { keys: vec!["Enter"], description_key: "key-outage" });
        }
        if self.runs.is_told_story() {
            let mut keys = vec!["←", "→", "PageUp", "PageDown"];
            keys.retain(|key| self.turns_story_page(&keystroke(key, is_full_screen)));
            rows.push(ListedShortcut { keys, description_key: "key-story-step" });
        }
        rows.push(ListedShortcut { keys: vec!["Tab"], description_key: "key-tab" });
        rows
    }

    fn turns_story_page(self, stroke: &Keystroke) -> bool {
        self.runs.is_told_story() && story_key_msg(stroke, self.choices.mode).is_some()
    }

    /// Whether the key sends the same message as in the lab, and the activity accepts that.
    fn works_as_in_lab(self, stroke: &Keystroke) -> bool {
        if self.turns_story_page(stroke) {
            return false;
        }
        let has_character_keys = true;
        let Some(msg) = key_msg(stroke, self.choices.mode, has_character_keys) else {
            return false;
        };
        key_msg(stroke, LayoutMode::Lab, has_character_keys).as_ref() == Some(&msg)
            && self.activity().filter(msg, || self.is_in_exercise()).is_some()
    }
}

/// The keystroke for a key as the list prints it.
fn keystroke(printed: &str, is_full_screen: bool) -> Keystroke {
    let name = printed.trim_start_matches("Ctrl ");
    let key = match name {
        "Space" => " ".to_owned(),
        "←" => "ArrowLeft".to_owned(),
        "→" => "ArrowRight".to_owned(),
        "↑" => "ArrowUp".to_owned(),
        "↓" => "ArrowDown".to_owned(),
        "Esc" => "Escape".to_owned(),
        // The ellipsis stands for the digits between 1 and 8.
        "…" => "2".to_owned(),
        _ if name.len() == 1 => name.to_ascii_lowercase(),
        _ => name.to_owned(),
    };
    Keystroke { key, with_control: name != printed, with_shift: false, is_full_screen }
}
