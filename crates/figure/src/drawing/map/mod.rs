//! Draws the *map*, which is the whole of a large cluster: a *strip* of cells for each table, and
//! below those a *tile* for each store, within the *frames* of its labels. One Region is drawn on
//! the tiles. Lengths are multiples of `em`, the text size.
//!
//! A map can have hundreds of tiles, so each of them is only a few shapes.

mod words;
mod strips;
mod frames;
mod tiles;
mod region;
mod notes;

use view::picture::ClusterMap;

use super::canvas::pen::Pen;
pub(super) use region::{path_between, symbol_places};
pub(super) use words::describe;

pub(super) fn draw(pen: &mut Pen<'_>, map: &ClusterMap) {
    strips::draw(pen, map);
    notes::draw_above_frames(pen, map);
    frames::draw(pen, map);
    tiles::draw(pen, map);
    notes::draw_below_frames(pen, map);
    // The Region's label gives way to all other texts, so it comes last.
    region::draw(pen, map);
}
