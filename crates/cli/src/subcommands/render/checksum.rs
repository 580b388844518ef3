//! Recognizes RegionScope's PNG and GIF images, and tells by a checksum whether they were edited.
//! Image editors often keep a file's metadata, and with it the watermark.

use std::io::Cursor;

use super::raster::WATERMARK;
use crate::overwrite::{FileOrigin, find_last};

/// RegionScope's watermark begins within this many bytes of the start of an image.
const WATERMARK_SEARCH_BYTES: usize = 1_000;

const CHECKSUM_MARK: &str = "RegionScope checksum ";

/// The bytes that begin a comment in a GIF, and the byte that ends the file.
const GIF_COMMENT: [u8; 2] = [0x21, 0xFE];
const GIF_TRAILER: u8 = 0x3B;

/// The text for an image's metadata that holds the hash of `content`.
pub(super) fn checksum_text(content: &[u8]) -> String {
    format!("{CHECKSUM_MARK}{}", site::digest(content))
}

/// Inserts a comment with the checksum of a complete GIF before its trailer.
pub(super) fn add_to_gif(mut gif: Vec<u8>) -> Vec<u8> {
    assert_eq!(gif.pop(), Some(GIF_TRAILER), "the GIF is complete");
    let ending = gif_ending(&gif);
    gif.extend(ending);
    gif
}

/// The comment with the checksum of `frames`, and the trailer. Its length is always the same.
fn gif_ending(frames: &[u8]) -> Vec<u8> {
    let text = checksum_text(frames);
    [&GIF_COMMENT[..], &[text.len() as u8], text.as_bytes(), &[0, GIF_TRAILER]].concat()
}

pub(super) fn recognize_image(content: &[u8]) -> FileOrigin {
    let head = &content[..content.len().min(WATERMARK_SEARCH_BYTES + WATERMARK.len())];
    if find_last(head, WATERMARK).is_none() {
        return FileOrigin::Foreign;
    }

    let is_intact = if content.starts_with(b"GIF") {
        let ending_len = gif_ending(&[]).len();
        let (frames, ending) = content.split_at(content.len().saturating_sub(ending_len));
        ending == gif_ending(frames)
    } else {
        png_pixels(content).is_some_and(|pixels| find_last(head, &checksum_text(&pixels)).is_some())
    };
    if is_intact { FileOrigin::Own } else { FileOrigin::Edited }
}

/// The pixels of a PNG; `None` if it is damaged, or larger than a slide can be.
fn png_pixels(content: &[u8]) -> Option<Vec<u8>> {
    let mut reader = png::Decoder::new(Cursor::new(content)).read_info().ok()?;
    let (width, height) = reader.info().size();
    if width.max(height) > super::PNG_WIDTH {
        return None;
    }
    let mut pixels = vec![0; 4 * width as usize * height as usize];
    reader.next_frame(&mut pixels).ok()?;
    Some(pixels)
}

#[cfg(test)]
mod tests {
    use resvg::tiny_skia::Pixmap;

    use super::*;
    use crate::subcommands::render::raster::encode_png;

    /// A PNG of one pixel, with this comment beside the watermark.
    fn png_with(comment: String, pixel: [u8; 4]) -> anyhow::Result<Vec<u8>> {
        let mut file = Vec::new();
        let mut encoder = png::Encoder::new(&mut file, 1, 1);
        encoder.set_color(png::ColorType::Rgba);
        encoder.add_text_chunk("Software".to_owned(), WATERMARK.to_owned())?;
        encoder.add_text_chunk("Comment".to_owned(), comment)?;
        encoder.write_header()?.write_image_data(&pixel)?;
        Ok(file)
    }

    #[test]
    fn a_png_with_other_pixels_was_edited() -> anyhow::Result<()> {
        let slide = encode_png(&Pixmap::new(1, 1).expect("it has an area"))?;
        assert_eq!(recognize_image(&slide), FileOrigin::Own);
        assert_eq!(recognize_image(&png_with(checksum_text(&[0; 4]), [9; 4])?), FileOrigin::Edited);
        assert_eq!(recognize_image(&png_with(String::new(), [0; 4])?), FileOrigin::Edited);
        Ok(())
    }

    #[test]
    fn a_gif_with_other_frames_was_edited() {
        let mut gif = add_to_gif(format!("GIF89a{WATERMARK};").into_bytes());
        assert_eq!(recognize_image(&gif), FileOrigin::Own);
        gif.insert(6, 0);
        assert_eq!(recognize_image(&gif), FileOrigin::Edited);
        assert_eq!(recognize_image(b"GIF89a;"), FileOrigin::Foreign);
    }
}
