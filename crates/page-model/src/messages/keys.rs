//! The keyboard shortcuts.

use super::{BranchMsg, Msg, SeekTarget};
use crate::choices::screen::{LayoutMode, ScreenMsg};
use crate::choices::sheet::SheetKind;
use crate::choices::tour::TourMsg;
use crate::runs::bookmarks::BookmarkMsg;
use crate::runs::playback::{StepUnit, TimeDirection};

/// A key that was pressed outside of any field or control that handles it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Keystroke {
    /// The browser's name for it.
    pub key: String,
    /// Control, or Command on a Mac.
    pub with_control: bool,
    pub with_shift: bool,
    pub is_full_screen: bool,
}

/// The message for a keystroke, or `None` to leave the key to the browser. `has_shortcuts` enables
/// the shortcuts of a single character.
pub fn key_msg(stroke: &Keystroke, mode: LayoutMode, has_shortcuts: bool) -> Option<Msg> {
    let key = stroke.key.as_str();
    if stroke.with_control {
        return match key {
            "z" | "Z" if stroke.with_shift => Some(Msg::Branch(BranchMsg::Redo)),
            "z" => Some(Msg::Branch(BranchMsg::Undo)),
            "y" => Some(Msg::Branch(BranchMsg::Redo)),
            _ => None,
        };
    }

    // In a small or zoomed window, these pages scroll, and need the keys for that.
    let may_scroll =
        matches!(mode, LayoutMode::Playground | LayoutMode::Course) && !stroke.is_full_screen;
    match key {
        // In an embed, the paging keys return to the page around it.
        "PageUp" | "PageDown" if mode == LayoutMode::Embed => Some(ScreenMsg::Leave.into()),
        // An embedded cluster has no steps, bookmarks or history.
        "n" | "b" | "h" if mode == LayoutMode::Embed => None,
        "PageUp" | "PageDown" | "Home" | "End" if may_scroll => None,
        "ArrowLeft" => step_msg(StepUnit::Event, TimeDirection::Back),
        "ArrowRight" => step_msg(StepUnit::Event, TimeDirection::Forward),
        "ArrowUp" | "ArrowDown" if !may_scroll => Some(Msg::FocusPicture),
        // Presentation remotes send these two.
        "PageDown" => Some(Msg::PlayStep(None)),
        "PageUp" => step_msg(StepUnit::Command, TimeDirection::Back),
        "Escape" => Some(ScreenMsg::Escape.into()),
        "Home" => Some(Msg::Seek(SeekTarget::Moment(sim::Millis::ZERO))),
        "End" => Some(Msg::Seek(SeekTarget::Newest)),
        _ if has_shortcuts => character_msg(key),
        _ => None,
    }
}

/// The message for a key that pages through a told story, as those of a presentation remote do.
/// The lab keeps its arrows, which step through the events.
pub fn story_key_msg(stroke: &Keystroke, mode: LayoutMode) -> Option<Msg> {
    match stroke.key.as_str() {
        _ if stroke.with_control => None,
        "PageDown" => Some(TourMsg::NextStep.into()),
        "PageUp" => Some(TourMsg::PreviousStep.into()),
        "ArrowRight" if mode != LayoutMode::Lab => Some(TourMsg::NextStep.into()),
        "ArrowLeft" if mode != LayoutMode::Lab => Some(TourMsg::PreviousStep.into()),
        _ => None,
    }
}

/// The message for a shortcut of a single character. A digit selects a speed.
fn character_msg(key: &str) -> Option<Msg> {
    match key {
        " " => Some(Msg::TogglePlay),
        "," => step_msg(StepUnit::Second, TimeDirection::Back),
        "." => step_msg(StepUnit::Second, TimeDirection::Forward),
        "[" => step_msg(StepUnit::Command, TimeDirection::Back),
        "]" => step_msg(StepUnit::Command, TimeDirection::Forward),
        "f" => step_msg(StepUnit::Failure, TimeDirection::Forward),
        "F" => step_msg(StepUnit::Failure, TimeDirection::Back),
        "d" => Some(Msg::Seek(SeekTarget::Divergence)),
        "n" => Some(Msg::PlayStep(None)),
        "b" => Some(Msg::Bookmark(BookmarkMsg::Toggle)),
        "h" => Some(Msg::Sheet(Some(SheetKind::History))),
        "?" => Some(Msg::Sheet(Some(SheetKind::Shortcuts))),
        "1" | "2" | "3" | "4" | "5" | "6" | "7" | "8" => {
            key.parse().ok().map(|digit: usize| Msg::SetSpeed(digit - 1))
        }
        _ => None,
    }
}

fn step_msg(unit: StepUnit, direction: TimeDirection) -> Option<Msg> {
    Some(Msg::Seek(SeekTarget::Step(unit, direction)))
}
