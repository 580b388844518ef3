//! A step's scene for the smallest frames, from 320 × 420 px on, which have room for one panel.
//!
//! A step that compares two releases is laid out as on a phone, and cropped to either panel. So
//! each release keeps its heading and its large value, with the decisions of both below it.

use text::Lang;
use view::picture::{Picture, Size};

use crate::PlayedStep;

/// The size of one of the two panels in the format for phones.
pub const SIZE: Size = Size::new(296, 246);

/// Lays out the panel of `step` that has this index.
pub fn picture(step: &PlayedStep, panel_index: usize, lang: Lang) -> Picture {
    if step.panels.len() == 1 {
        return step.picture(SIZE, lang);
    }
    let mut picture = step.picture(SIZE.for_stacked_pair(), lang);
    picture.grid.crop_to_panel(panel_index);
    picture
}
