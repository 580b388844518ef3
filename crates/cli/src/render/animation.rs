//! Frames as a GIF. With one palette and no dithering, a frame stores only what has changed.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeMap;

use anyhow::Result;
use figure::slides::Frame;
use resvg::tiny_skia::Pixmap;

use super::raster::{MARK, Painter};

/// The size of the animation: as wide as the column of a README.
const SIZE: (u16, u16) = (960, 540);

/// The palette's last place stands for a pixel that stays as it was.
const UNCHANGED: u8 = 255;

type Color = [u8; 3];

/// The file, which repeats without end.
pub(super) fn gif(frames: &[Frame], painter: &Painter) -> Result<Vec<u8>> {
    let paint = |frame: &Frame| painter.paint(&frame.svg, SIZE.0.into());
    let stills = frames.iter().filter(|frame| frame.is_still).map(paint);
    let mut palette = Palette::of(&stills.collect::<Result<Vec<_>>>()?);

    let mut colors = palette.colors.concat();
    colors.resize(3 * 256, 0);
    let mut encoder = gif::Encoder::new(Vec::new(), SIZE.0, SIZE.1, &colors)?;
    encoder.set_repeat(gif::Repeat::Infinite)?;
    encoder.write_raw_extension(gif::Extension::Comment.into(), &[MARK.as_bytes()])?;
    let mut shown = vec![UNCHANGED; usize::from(SIZE.0) * usize::from(SIZE.1)];
    for frame in frames {
        let mut changes = palette.places(&paint(frame)?);
        for (new, old) in changes.iter_mut().zip(&mut shown) {
            if new == old {
                *new = UNCHANGED;
            } else {
                *old = *new;
            }
        }
        encoder.write_frame(&gif::Frame {
            delay: u16::try_from(frame.ms / 10)?,
            dispose: gif::DisposalMethod::Keep,
            transparent: Some(UNCHANGED),
            width: SIZE.0,
            height: SIZE.1,
            buffer: Cow::Owned(changes),
            ..gif::Frame::default()
        })?;
    }
    Ok(encoder.into_inner()?)
}

/// The commonest colors of a story. Its few flat colors stay exact, which a general quantizer would
/// not promise, and the others are blends at their edges.
struct Palette {
    colors: Vec<Color>,
    /// The nearest place for each color that was asked for.
    nearest: BTreeMap<Color, u8>,
}

impl Palette {
    fn of(pictures: &[Pixmap]) -> Palette {
        let mut counts: BTreeMap<Color, usize> = BTreeMap::new();
        for (color, count) in pictures.iter().flat_map(runs) {
            *counts.entry(color).or_default() += count;
        }
        let mut colors = Vec::from_iter(counts.keys().copied());
        colors.sort_by_key(|color| Reverse(counts[color]));
        colors.truncate(UNCHANGED.into());
        Palette { colors, nearest: BTreeMap::new() }
    }

    /// The place in the palette for each pixel.
    fn places(&mut self, picture: &Pixmap) -> Vec<u8> {
        let mut places = Vec::new();
        for (color, count) in runs(picture) {
            let distance = |other: &Color| -> u32 {
                color.iter().zip(other).map(|(a, b)| u32::from(a.abs_diff(*b)).pow(2)).sum()
            };
            let place = self.nearest.entry(color).or_insert_with(|| {
                let nearest = self.colors.iter().zip(0..).min_by_key(|(other, _)| distance(other));
                nearest.map_or(0, |(_, place)| place)
            });
            places.resize(places.len() + count, *place);
        }
        places
    }
}

/// Each stretch of one color, with its length.
fn runs(picture: &Pixmap) -> impl Iterator<Item = (Color, usize)> {
    let runs = picture.pixels().chunk_by(|a, b| a == b);
    runs.map(|run| ([run[0].red(), run[0].green(), run[0].blue()], run.len()))
}
