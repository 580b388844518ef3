//! Encodes the frames of a story as a GIF. All frames share one palette without dithering, so each
//! frame needs to store only the pixels that have changed.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeMap;

use anyhow::Result;
use figure::story::slides::SlideFrame;
use resvg::tiny_skia::Pixmap;

use super::raster::{Painter, WATERMARK};

/// The size of the animation in pixels: as wide as the column of a README.
const WIDTH: u16 = 960;
const HEIGHT: u16 = 540;

/// The number of colors in a GIF's palette.
const PALETTE_SIZE: usize = 256;

/// The palette's last index, which is transparent: the pixel keeps its color of the previous frame.
const UNCHANGED: u8 = 255;

type Color = [u8; 3];

/// Encodes the frames as a GIF file that loops forever.
pub(super) fn encode_gif(frames: &[SlideFrame], painter: &Painter) -> Result<Vec<u8>> {
    // Build the palette from the frames in which nothing moves. The frames in between, which show
    // transitions, are drawn with the nearest colors of that palette.
    let paint = |frame: &SlideFrame| painter.paint(&frame.svg, WIDTH.into());
    let stills = frames.iter().filter(|frame| frame.is_still).map(paint);
    let mut palette = Palette::from_pictures(&stills.collect::<Result<Vec<_>>>()?);

    let mut palette_bytes = palette.colors.concat();
    palette_bytes.resize(size_of::<Color>() * PALETTE_SIZE, 0);
    let mut encoder = gif::Encoder::new(Vec::new(), WIDTH, HEIGHT, &palette_bytes)?;
    encoder.set_repeat(gif::Repeat::Infinite)?;
    encoder.write_raw_extension(gif::Extension::Comment.into(), &[WATERMARK.as_bytes()])?;

    // `on_screen` has the palette index of each pixel after the frames so far. No real color has
    // the index `UNCHANGED`, so every pixel of the first frame counts as changed.
    let mut on_screen = vec![UNCHANGED; usize::from(WIDTH) * usize::from(HEIGHT)];
    for frame in frames {
        // Make the pixels that are already on the screen transparent.
        let mut changes = palette.color_indexes(&paint(frame)?);
        for (new, old) in changes.iter_mut().zip(&mut on_screen) {
            if new == old {
                *new = UNCHANGED;
            } else {
                *old = *new;
            }
        }
        encoder.write_frame(&gif::Frame {
            // GIF counts in hundredths of a second.
            delay: u16::try_from(frame.duration_ms / 10)?,
            dispose: gif::DisposalMethod::Keep,
            transparent: Some(UNCHANGED),
            width: WIDTH,
            height: HEIGHT,
            buffer: Cow::Owned(changes),
            ..gif::Frame::default()
        })?;
    }
    Ok(super::checksum::add_to_gif(encoder.into_inner()?))
}

/// The most frequent colors of a story. Its few flat colors stay exact, which a general quantizer
/// would not guarantee. The other colors are the anti-aliased edges between those.
struct Palette {
    colors: Vec<Color>,
    /// A cache of the index of the nearest palette color, for each color seen so far.
    nearest: BTreeMap<Color, u8>,
}

impl Palette {
    /// Takes the most frequent colors of the pictures, and leaves the last index for `UNCHANGED`.
    fn from_pictures(pictures: &[Pixmap]) -> Palette {
        let mut counts: BTreeMap<Color, usize> = BTreeMap::new();
        for (color, count) in pictures.iter().flat_map(color_runs) {
            *counts.entry(color).or_default() += count;
        }

        let mut colors: Vec<_> = counts.keys().copied().collect();
        colors.sort_by_key(|color| Reverse(counts[color]));
        colors.truncate(UNCHANGED.into());
        Palette { colors, nearest: BTreeMap::new() }
    }

    /// The index of the nearest palette color for each pixel of the picture.
    fn color_indexes(&mut self, picture: &Pixmap) -> Vec<u8> {
        let mut indexes = Vec::new();
        for (color, count) in color_runs(picture) {
            let squared_distance = |other: &Color| -> u32 {
                color.iter().zip(other).map(|(a, b)| u32::from(a.abs_diff(*b)).pow(2)).sum()
            };
            let index = self.nearest.entry(color).or_insert_with(|| {
                let nearest =
                    self.colors.iter().zip(0..).min_by_key(|(other, _)| squared_distance(other));
                nearest.map_or(0, |(_, index)| index)
            });
            indexes.resize(indexes.len() + count, *index);
        }
        indexes
    }
}

/// Each run of consecutive pixels with the same color, as that color and the run's length.
fn color_runs(picture: &Pixmap) -> impl Iterator<Item = (Color, usize)> {
    let runs = picture.pixels().chunk_by(|a, b| a == b);
    runs.map(|run| ([run[0].red(), run[0].green(), run[0].blue()], run.len()))
}
