//! Chooses how much a map's tiles say, how large they are, and which labels get frames. Lengths are
//! in *ems*, multiples of the font size.

use super::frames::{Frame, Location, labels_to_frame};
use super::packing::{Packing, PackingSizes};

/// The width of a character of a name.
const CHARACTER_WIDTH: f64 = 0.52;

/// A tile is sized for at most this many characters.
const LONG_NAME: usize = 20;

/// The same in a crowded map.
const SHORT_NAME: usize = 9;

/// How much wider a tile with a name may become, to fill its frame.
const MAX_WIDENING: f64 = 4.0;

/// The number of sizes that are tried between a tile's smallest and largest.
const GROWTH_STEPS: u32 = 24;

/// What a tile has besides its state. Each level includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TileDetail {
    Bare,
    Name,
    Switch,
    /// A dot for each replica, or their count.
    Replicas,
}

/// One way to draw the tiles, at its smallest size.
#[derive(Clone, Copy)]
struct TileStyle {
    detail: TileDetail,
    /// The number of labels that get frames.
    levels: usize,
    width: f64,
    height: f64,
}

impl TileStyle {
    fn with_name(detail: TileDetail, levels: usize, name_length: usize) -> TileStyle {
        let name_width = CHARACTER_WIDTH * name_length as f64 + 0.5;
        // A replica's symbol stands beside the switch, or else beside the name.
        let (width, height) = match detail {
            TileDetail::Replicas => (name_width.max(4.8), 4.8),
            TileDetail::Switch => (name_width.max(4.8), 3.1),
            TileDetail::Name | TileDetail::Bare => (name_width + 1.2, 1.45),
        };
        TileStyle { detail, levels, width, height }
    }

    fn bare(levels: usize, side: f64) -> TileStyle {
        TileStyle { detail: TileDetail::Bare, levels, width: side, height: side }
    }

    /// The width and height to which the tiles grow if there is room.
    fn largest_size(self) -> (f64, f64) {
        match self.detail {
            TileDetail::Replicas => (self.width.max(6.5), 7.0),
            TileDetail::Switch => (self.width, 3.5),
            TileDetail::Name => (self.width, 2.0),
            TileDetail::Bare => (2.4, 2.4),
        }
    }
}

/// The search for the tiles of one map.
pub(super) struct TileSearch<'a> {
    /// From the most informative to the least.
    styles: Vec<TileStyle>,
    /// The map with frames for no label, for one, for two and so on.
    maps: Vec<Frame<'a>>,
    member_name_width: f64,
}

/// The tiles for one room.
pub(super) struct ChosenTiles {
    /// The index of their style; 0 is the most detailed.
    pub(super) rank: usize,
    pub(super) detail: TileDetail,
    pub(super) packing: Packing,
}

impl<'a> TileSearch<'a> {
    /// The lengths are those of the longest name of a store, and of a member of PD.
    pub(super) fn new(
        stores: &[&'a Location],
        members: &[&'a Location],
        store_name_length: usize,
        member_name_length: usize,
    ) -> TileSearch<'a> {
        let labels = labels_to_frame(stores);
        let map_with = |levels| Frame::for_map(stores, members, &labels[..levels]);
        TileSearch {
            styles: styles(labels.len(), store_name_length),
            maps: (0..=labels.len()).map(map_with).collect(),
            member_name_width: CHARACTER_WIDTH * member_name_length.min(LONG_NAME) as f64 + 1.2,
        }
    }

    /// The most informative tiles that fit into a room, as large as it allows.
    pub(super) fn choose(&self, width: f64, height: f64) -> ChosenTiles {
        for (rank, style) in self.styles.iter().enumerate() {
            // The last style has to do, even in a room that is too low for PD's members.
            let is_last = rank + 1 == self.styles.len();
            let map = &self.maps[style.levels];
            for frames_across in frames_across(map.frames.len()) {
                let sizes = PackingSizes {
                    map_width: width,
                    frames_across,
                    tile_width: style.width,
                    tile_height: style.height,
                    member_name_width: self.member_name_width,
                };
                if let Some(smallest) = Packing::new(map, sizes)
                    && (smallest.height <= height || is_last)
                {
                    let packing = grow(map, *style, sizes, height).unwrap_or(smallest);
                    return ChosenTiles { rank, detail: style.detail, packing };
                }
            }
        }
        unreachable!("the smallest panel is wider than the smallest tile")
    }
}

/// All styles, from the most informative to the least. Inner frames matter more than the dots of
/// the replicas, but less than switches and names.
fn styles(label_count: usize, name_length: usize) -> Vec<TileStyle> {
    let fewest_levels = label_count.min(1);
    let all_levels = || (fewest_levels..=label_count).rev();

    let mut styles = Vec::new();
    for details in [&[TileDetail::Replicas, TileDetail::Switch][..], &[TileDetail::Name]] {
        for max_length in [LONG_NAME, SHORT_NAME] {
            for levels in all_levels() {
                let style =
                    |&detail| TileStyle::with_name(detail, levels, name_length.min(max_length));
                styles.extend(details.iter().map(style));
            }
        }
    }
    styles.extend(all_levels().map(|levels| TileStyle::bare(levels, 1.0)));
    styles.push(TileStyle::bare(fewest_levels, 0.4));
    styles.push(TileStyle::bare(0, 0.1));
    styles
}

/// The numbers of frames to try side by side: for one row of them, for two, and so on.
fn frames_across(frame_count: usize) -> Vec<usize> {
    let frame_count = frame_count.max(1);
    let mut numbers: Vec<usize> =
        (1..=frame_count).map(|rows| frame_count.div_ceil(rows)).collect();
    numbers.dedup();
    numbers
}

/// Packs a map with the largest tiles of a style that fit into `height`.
fn grow(map: &Frame<'_>, style: TileStyle, sizes: PackingSizes, height: f64) -> Option<Packing> {
    let (max_width, max_height) = style.largest_size();
    let largest_within = |from: PackingSizes, to: (f64, f64), height: f64| {
        (0..=GROWTH_STEPS).rev().find_map(|step| {
            let share = f64::from(step) / f64::from(GROWTH_STEPS);
            let sizes = PackingSizes {
                tile_width: from.tile_width + share * (to.0 - from.tile_width),
                tile_height: from.tile_height + share * (to.1 - from.tile_height),
                ..from
            };
            Some((sizes, Packing::new(map, sizes).filter(|packing| packing.height <= height)?))
        })
    };
    let (sizes, packing) = largest_within(sizes, (max_width, max_height), height)?;
    if style.detail == TileDetail::Bare {
        return Some(packing);
    }

    // Tiles with names then widen to fill their frames, as long as that takes no further line.
    let widest = (sizes.tile_width + MAX_WIDENING, sizes.tile_height);
    let (sizes, _) = largest_within(sizes, widest, packing.height)?;
    let (_, packing) = largest_within(sizes, (sizes.tile_width, max_height), height)?;
    Some(packing)
}
