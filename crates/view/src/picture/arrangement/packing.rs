//! Places the frames, tiles and members of PD of a map, for one size of tile. The outermost frames
//! form a grid. Within a frame, everything flows from left to right, and wraps like words.
//!
//! Lengths are in *ems*, multiples of the font size, from the map's upper left corner.

use super::frames::Frame;
use crate::picture::layout::{Band, LayoutRect, Span};

/// The space between the outermost frames, and between the others.
const OUTER_FRAME_GAP: f64 = 0.55;
const INNER_FRAME_GAP: f64 = 0.3;

/// The margin within the outermost frames, and within the others.
const OUTER_PADDING: f64 = 0.45;
const INNER_PADDING: f64 = 0.25;

/// The height of the line with a frame's name, below its tiles.
const OUTER_TITLE_HEIGHT: f64 = 1.7;
const INNER_TITLE_HEIGHT: f64 = 1.3;

/// In a narrower frame, too little of its name would be left.
const MIN_FRAME_WIDTH: f64 = 4.2;

const MEMBER_HEIGHT: f64 = 1.65;
const MEMBER_GAP: f64 = 0.35;

/// The width that the word "PD" and the role add to a member's name.
const MEMBER_ROLE_WIDTH: f64 = 5.8;

/// Allows for rounding, so that a frame holds the tiles for which it was sized.
const TOLERANCE: f64 = 0.001;

/// The places of a map's parts.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Packing {
    /// The tile of each store.
    pub tiles: Vec<LayoutRect>,
    /// Each frame comes directly before those within it.
    pub frames: Vec<FramePlace>,
    /// The box of each member of PD.
    pub members: Vec<LayoutRect>,
    pub(super) height: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FramePlace {
    /// Its label and that label's value; `None` for a frame of nodes without labels.
    pub group: Option<(String, String)>,
    /// The number of frames around it.
    pub depth: usize,
    pub place: LayoutRect,
    /// The height of the line at its bottom, which has its name.
    pub title_height: f64,
    /// The indexes of all tiles within it.
    pub tiles: Vec<usize>,
}

/// The sizes for which a map is packed.
#[derive(Clone, Copy)]
pub(super) struct PackingSizes {
    pub(super) map_width: f64,
    /// How many of the outermost frames stand side by side.
    pub(super) frames_across: usize,
    pub(super) tile_width: f64,
    pub(super) tile_height: f64,
    /// The width that the longest name of a member of PD needs.
    pub(super) member_name_width: f64,
}

impl PackingSizes {
    /// The space between the tiles of two machines.
    fn tile_gap(self) -> f64 {
        (0.2 * self.tile_height).min(0.4)
    }

    fn width_of_tiles(self, count: usize) -> f64 {
        count as f64 * (self.tile_width + self.tile_gap()) - self.tile_gap()
    }

    /// The width in which all contents of an inner frame would stand in one line.
    fn unwrapped_width(self, frame: &Frame<'_>) -> f64 {
        let frames = frame.frames.iter().map(|inner| self.unwrapped_width(inner) + INNER_FRAME_GAP);
        let tile_count = frame.machines.iter().map(|(_, stores)| stores.len()).sum();
        let mut width =
            (frames.sum::<f64>() - INNER_FRAME_GAP).max(self.width_of_tiles(tile_count));
        if !frame.members.is_empty() {
            width = width.max(self.member_name_width);
        }
        (width + 2.0 * INNER_PADDING).max(MIN_FRAME_WIDTH)
    }
}

impl Packing {
    /// Packs a `map`. `None` if a frame is too narrow for its name or for a tile.
    pub(super) fn new(map: &Frame<'_>, sizes: PackingSizes) -> Option<Packing> {
        let mut packer = Packer { sizes, packing: Packing::default() };
        let mut top = packer.place_members_without_labels(&map.members);

        // A zone with few stores, such as one that only breaks ties, gets half the width.
        let largest = map.frames.iter().map(|frame| frame.stores().len()).max().unwrap_or(0);
        let share = |frame: &Frame<'_>| if 3 * frame.stores().len() > largest { 1.0 } else { 0.5 };
        let rows = map.frames.chunks(sizes.frames_across);
        let most_shares =
            rows.clone().map(|row| row.iter().map(share).sum::<f64>()).fold(0.0, f64::max);
        let gaps = (sizes.frames_across - 1) as f64 * OUTER_FRAME_GAP;
        let width_per_share = (sizes.map_width - gaps) / most_shares;

        for row in rows {
            let widths = row.iter().map(|frame| share(frame) * width_per_share);
            top = packer.place_outer_frames(row, widths, top)? + OUTER_FRAME_GAP;
        }
        Some(Packing { height: top - OUTER_FRAME_GAP, ..packer.packing })
    }

    /// Converts all places into pixels, for a map whose upper left corner is at `origin`.
    pub(super) fn into_pixels(mut self, em: f64, (left, top): (f64, f64)) -> Packing {
        let frames = self.frames.iter_mut().map(|frame| &mut frame.place);
        for LayoutRect { span, band } in frames.chain(&mut self.tiles).chain(&mut self.members) {
            *span = Span { left: left + span.left * em, width: span.width * em };
            *band = Band { top: top + band.top * em, height: band.height * em };
        }
        for frame in &mut self.frames {
            frame.title_height *= em;
        }
        self.height *= em;
        self
    }
}

/// Each method places its parts from `top` down, and returns the y at which the next can begin.
struct Packer {
    sizes: PackingSizes,
    packing: Packing,
}

impl Packer {
    /// Gives the members of PD that are in no group a frame of their own across the top of the map.
    /// Without it, each would seem to belong to the zone below it.
    fn place_members_without_labels(&mut self, members: &[usize]) -> f64 {
        if members.is_empty() {
            return 0.0;
        }
        let span = Span { left: 0.0, width: self.sizes.map_width };
        let below_members = self.place_members(members, span.inset(OUTER_PADDING), MEMBER_GAP);
        self.packing.frames.push(FramePlace {
            group: None,
            depth: 0,
            place: LayoutRect { span, band: Band { top: 0.0, height: below_members } },
            title_height: 0.0,
            tiles: Vec::new(),
        });
        below_members + OUTER_FRAME_GAP
    }

    /// Places a row of the outermost frames, which all get the same height.
    fn place_outer_frames(
        &mut self,
        row: &[Frame<'_>],
        widths: impl Iterator<Item = f64>,
        top: f64,
    ) -> Option<f64> {
        // The tiles of all frames begin at the same height, however many members of PD each has.
        let mut spans = Vec::new();
        let mut left = 0.0;
        let mut contents_top = top + OUTER_PADDING;
        for (frame, width) in row.iter().zip(widths) {
            let span = Span { left, width };
            let below_members =
                self.place_members(&frame.members, span.inset(OUTER_PADDING), top + OUTER_PADDING);
            contents_top = contents_top.max(below_members);
            spans.push(span);
            left = span.right() + OUTER_FRAME_GAP;
        }

        let mut indexes = Vec::new();
        let mut bottom = top;
        for (frame, span) in row.iter().zip(spans) {
            indexes.push(self.packing.frames.len());
            bottom = bottom.max(self.place_frame(frame, None, span, top, contents_top)?);
        }
        for index in indexes {
            self.packing.frames[index].place.band.height = bottom - top;
        }
        Some(bottom)
    }

    /// Places a frame whose members of PD have their places already, above `contents_top`. `outer`
    /// is the frame around it, with that frame's depth.
    fn place_frame(
        &mut self,
        frame: &Frame<'_>,
        outer: Option<(&Frame<'_>, usize)>,
        span: Span,
        top: f64,
        contents_top: f64,
    ) -> Option<f64> {
        if span.width + TOLERANCE < MIN_FRAME_WIDTH {
            return None;
        }
        let (depth, padding, title_height) = match outer {
            Some((_, outer_depth)) => (outer_depth + 1, INNER_PADDING, INNER_TITLE_HEIGHT),
            None if frame.group.is_some() => (0, OUTER_PADDING, OUTER_TITLE_HEIGHT),
            None => (0, OUTER_PADDING, OUTER_PADDING),
        };
        let index = self.packing.frames.len();
        self.packing.frames.push(FramePlace {
            group: label_and_value(frame, outer.map(|(outer, _)| outer)),
            depth,
            place: LayoutRect { span, band: Band { top, height: 0.0 } },
            title_height,
            tiles: frame.stores(),
        });

        let room = span.inset(padding);
        let mut bottom = self.place_inner_frames(frame, depth, room, contents_top)?;
        if !frame.frames.is_empty() && !frame.machines.is_empty() {
            bottom += INNER_FRAME_GAP;
        }
        bottom = self.place_tiles(frame, room, bottom)? + title_height;
        self.packing.frames[index].place.band.height = bottom - top;
        Some(bottom)
    }

    fn place_inner_frames(
        &mut self,
        outer: &Frame<'_>,
        depth: usize,
        room: Span,
        mut top: f64,
    ) -> Option<f64> {
        let mut left = room.left;
        let mut bottom = top;
        for frame in &outer.frames {
            let width = self.sizes.unwrapped_width(frame).min(room.width);
            if left + width > room.right() + TOLERANCE {
                left = room.left;
                top = bottom + INNER_FRAME_GAP;
            }
            let span = Span { left, width };
            let contents_top =
                self.place_members(&frame.members, span.inset(INNER_PADDING), top + INNER_PADDING);
            let frame_bottom =
                self.place_frame(frame, Some((outer, depth)), span, top, contents_top)?;
            bottom = bottom.max(frame_bottom);
            left = span.right() + INNER_FRAME_GAP;
        }
        Some(bottom)
    }

    /// Places a frame's own tiles in a grid. Those of one machine stay in one line if they can, and
    /// close the gap between them.
    fn place_tiles(&mut self, frame: &Frame<'_>, room: Span, top: f64) -> Option<f64> {
        let PackingSizes { tile_width, tile_height, .. } = self.sizes;
        let gap = self.sizes.tile_gap();
        let per_line = ((room.width + gap + TOLERANCE) / (tile_width + gap)) as usize;
        if frame.machines.is_empty() {
            return Some(top);
        }
        if per_line == 0 {
            return None;
        }

        let mut line = Band { top, height: tile_height };
        let mut used = 0;
        let machines = frame.machines.iter();
        for (part, touching) in machines.flat_map(|(_, stores)| stores.chunks(per_line).enumerate())
        {
            if used + touching.len() > per_line {
                line.top = line.bottom() + gap;
                used = 0;
            }
            // A machine that needs several lines closes the gaps between those, too.
            let above = if part > 0 { gap } else { 0.0 };
            let band = Band { top: line.top - above, height: line.height + above };
            let width = self.sizes.width_of_tiles(touching.len()) / touching.len() as f64;
            let mut left = room.left + used as f64 * (tile_width + gap);
            for store in touching {
                let place = LayoutRect { span: Span { left, width }, band };
                set_place(&mut self.packing.tiles, *store, place);
                left += width;
            }
            used += touching.len();
        }
        Some(line.bottom())
    }

    /// Places members of PD in as few lines as their names allow.
    fn place_members(&mut self, members: &[usize], room: Span, mut top: f64) -> f64 {
        let name_width = self.sizes.member_name_width;
        let fitting = ((room.width + MEMBER_GAP) / (name_width + MEMBER_GAP)) as usize;
        let per_line = fitting.min(members.len()).max(1);
        let equal_width = (room.width + MEMBER_GAP) / per_line as f64 - MEMBER_GAP;
        let width = equal_width.min(name_width + MEMBER_ROLE_WIDTH);

        for line in members.chunks(per_line) {
            let band = Band { top, height: MEMBER_HEIGHT };
            for (index, member) in line.iter().enumerate() {
                let span = Span { left: room.left + index as f64 * (width + MEMBER_GAP), width };
                set_place(&mut self.packing.members, *member, LayoutRect { span, band });
            }
            top = band.bottom() + MEMBER_GAP;
        }
        top
    }
}

fn set_place(places: &mut Vec<LayoutRect>, index: usize, place: LayoutRect) {
    if places.len() <= index {
        places.resize(index + 1, LayoutRect::default());
    }
    places[index] = place;
}

/// A frame's label and value. Within zone `z1`, the group `z1/r1` is called just `r1`.
fn label_and_value(frame: &Frame<'_>, outer: Option<&Frame<'_>>) -> Option<(String, String)> {
    let group = frame.group?;
    let outer_group = outer.and_then(|outer| outer.group);
    let own_part =
        outer_group.and_then(|outer| group.name.strip_prefix(&outer.name)?.strip_prefix('/'));
    Some((group.label.clone()?, own_part.unwrap_or(&group.name).to_owned()))
}
