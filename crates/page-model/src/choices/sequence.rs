//! The visitor's choices in the view Messages. Whoever selects a message or turns a page is
//! reading, so the clock stops, and the rows are *held* as they are until the moment changes.

use sim::{Millis, RegionId};
use view::sequence::{MessageRef, Page, Reading};

use super::state::State;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct SequenceChoices {
    /// Whether the routine messages have rows of their own.
    pub(crate) is_unfolded: bool,
    pub(crate) held: Option<HeldRows>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct HeldRows {
    /// The rows are held for as long as the screen stays at this place.
    pub(crate) place: ScreenPlace,
    /// The moment of the rows. Stopping the clock may have shown a slightly later one.
    pub(crate) until: Millis,
    pub(crate) page: Page,
    pub(crate) selected: Option<Selection>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Selection {
    pub(crate) message: MessageRef,
    /// The index of its row from the top of the picture.
    pub(crate) row: usize,
    /// Whether that row is in the lower half of the picture.
    pub(crate) is_low: bool,
}

/// A Region at one moment of one run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ScreenPlace {
    /// The `serial` of the session.
    session: u32,
    region: RegionId,
    moment: Millis,
    /// While the clock is paused, several actions have the same moment.
    action_count: usize,
}

impl ScreenPlace {
    pub(crate) fn new(state: State<'_>, region: RegionId) -> ScreenPlace {
        let session = state.runs.on_screen();
        let action_count = session.actions().list.len();
        ScreenPlace { session: session.serial, region, moment: state.runs.shown_at(), action_count }
    }
}

impl SequenceChoices {
    pub(crate) fn reading(self) -> Reading {
        Reading {
            page: self.held.map_or(Page::Newest, |held| held.page),
            is_unfolded: self.is_unfolded,
            selected: self.selection().map(|selection| selection.message),
        }
    }

    pub(crate) fn selection(self) -> Option<Selection> {
        self.held?.selected
    }
}
