//! The *arrangement* of a picture: which stores share a card, which Regions share a row, where each
//! card and row stands, and how large the text is.
//!
//! A reader sees a failure by comparing the picture with the one before. So a change of state
//! changes colors, symbols and words, and never places. All panels share one [`Arrangement`], and
//! each picture continues that of the picture before it:
//!
//! - It is **made anew** when the size or the number of panels changes, a scene about lookups
//!   begins or ends, a store of a folded zone starts, or it cannot grow any further.
//! - It gets **new rows** when the distance or the step's `look` changes.
//! - It **grows** when a store, a Region or a placement is added, or the stores on a shared card
//!   begin to differ. So it does when a hidden Region is selected, or the headline names it.
//! - Otherwise it **stays**.
//!
//! Even a new arrangement keeps the rows, if they still fit at the smallest text. So opening the
//! console, or showing a second release, regroups no Regions.
//!
//! Where room is short, saying everything matters more than these rules. A narrow panel cannot
//! spare the gutter beside a close-up, so its cards are also arranged anew when the distance
//! changes. And rows move closer together when a layer opens, or when a full picture gets its first
//! badge of a fault.
//!
//! `cards.rs` and `rows.rs` apply these rules. `sharing.rs` says which stores may share a card.
//! `ranges.rs` has what stays at the distance Key ranges.
//!
//! `map.rs` arranges the map of a large cluster, which has tiles in place of cards and rows. It
//! asks `tiles.rs` for their size, which tries `packing.rs` on the nested groups of `frames.rs`.

mod cards;
mod frames;
mod map;
mod packing;
mod ranges;
mod rows;
mod sharing;
mod tiles;

use std::rc::Rc;

use crate::picture::Grid;
use crate::scene::Scene;
pub(super) use cards::CardArrangement;
pub use map::MapLayout;
pub(super) use map::{MapArrangement, MapRoom};
pub use packing::FramePlace;
pub(super) use ranges::RangeArrangement;
pub(super) use rows::{PlannedBlock, RowArrangement};
pub(super) use sharing::CardSharing;
pub use tiles::TileDetail;

/// The places of a picture's parts. Pass it to [`recompose`](super::recompose), so that the next
/// picture keeps them.
#[derive(Clone, Debug, PartialEq)]
pub enum Arrangement {
    Cards(Box<CardsAndRows>),
    Map(Rc<MapArrangement>),
}

impl Arrangement {
    pub(super) fn cards_and_rows(&self) -> Option<&CardsAndRows> {
        match self {
            Arrangement::Cards(cards_and_rows) => Some(cards_and_rows),
            Arrangement::Map(_) => None,
        }
    }

    pub(super) fn map(&self) -> Option<&Rc<MapArrangement>> {
        match self {
            Arrangement::Map(map) => Some(map),
            Arrangement::Cards(_) => None,
        }
    }

    pub(super) fn grid(&self) -> &Grid {
        match self {
            Arrangement::Cards(cards_and_rows) => &cards_and_rows.cards.grid,
            Arrangement::Map(map) => &map.grid,
        }
    }
}

/// The places of any picture but a map.
#[derive(Clone, Debug, PartialEq)]
pub struct CardsAndRows {
    pub(super) cards: CardArrangement,
    pub(super) rows: RowArrangement,
    /// The lanes and the cuts, at the distance Key ranges.
    pub(super) ranges: Option<RangeArrangement>,
    /// Whether the cards have room for a fault's badge, even while they have none.
    pub(super) has_badge_room: bool,
    /// The number of decision lines that have room below each panel, even while there are none.
    pub(super) decision_lines: usize,
}

impl CardsAndRows {
    /// Whether these rows may go on beside newly arranged `cards`. A row of one Region always may.
    /// A row of several stands for certain cards, and a higher picture may have room for more rows.
    pub(super) fn has_rows_for(&self, cards: &CardArrangement) -> bool {
        self.rows.has_row_per_region() || cards.is_as_wide_and_no_higher_than(&self.cards)
    }

    /// These rows, with the `cards` of a new picture at the smallest text.
    pub(super) fn with_smallest_text(
        &self,
        cards: &CardArrangement,
        scene: &Scene,
    ) -> CardsAndRows {
        CardsAndRows { cards: cards.with_smallest_text(scene), ..self.clone() }
    }
}
