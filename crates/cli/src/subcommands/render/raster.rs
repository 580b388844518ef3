//! Rasterizes SVG slides with the fonts installed on this machine, and encodes them as PNG.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use anyhow::{Context, Result, ensure};
use figure::drawing::SLIDE_SIZE;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::fontdb::{Database, Style};
use resvg::usvg::{self, Font, FontData, FontKey, FontResolver, FontdbResolver};
use view::Lang;

/// The text in each image's metadata by which RegionScope recognizes its own files.
pub(super) const WATERMARK: &str = "Made by RegionScope";

/// Families about as wide as the layout assumes, the best first.
const LATIN: [&str; 6] =
    ["Noto Sans", "Segoe UI", "Helvetica Neue", "Arial", "Liberation Sans", "Roboto"];

/// Families that have Simplified Chinese, and Latin letters too.
const CHINESE: [&str; 5] =
    ["Noto Sans CJK SC", "Noto Sans SC", "PingFang SC", "Microsoft YaHei", "WenQuanYi Micro Hei"];

/// Families for commands. Their letters are at most 0.6 em wide.
const MONOSPACE: [&str; 5] =
    ["DejaVu Sans Mono", "Menlo", "Consolas", "Liberation Mono", "Noto Sans Mono"];

const INSTALL_HINT: &str = "Install one, such as the Debian package fonts-noto-cjk";

/// The weight of a regular font face, as in CSS.
const REGULAR_WEIGHT: u16 = 400;

/// Rasterizes slides with the fonts for one language.
pub(super) struct Painter {
    fonts: FontdbResolver,
    /// The CSS that assigns the chosen font families to the texts.
    style_sheet: String,
    /// The characters that no font has.
    missing_characters: Mutex<BTreeSet<char>>,
}

impl Painter {
    /// Loads the system's fonts, and chooses the best ones for a language.
    pub(super) fn new(lang: Lang) -> Result<Painter> {
        let mut fonts = Database::new();
        fonts.load_system_fonts();
        Painter::with_fonts(fonts, lang)
    }

    /// Chooses the best text family and monospace family among `fonts`. Fails if there is no font.
    fn with_fonts(fonts: Database, lang: Lang) -> Result<Painter> {
        let families = fonts.faces().flat_map(|face| &face.families);
        let installed: BTreeSet<_> = families.map(|(name, _)| name.as_str()).collect();
        let preferred = match lang {
            Lang::En => [&LATIN[..], &CHINESE, &["DejaVu Sans"]].concat(),
            Lang::Zh => [&CHINESE[..], &LATIN, &["DejaVu Sans"]].concat(),
        };
        let family = preferred.iter().copied().find(|name| installed.contains(name));
        let family = family.or(installed.first().copied());
        let family = family.with_context(|| format!("no font was found. {INSTALL_HINT}"))?;
        let monospace = MONOSPACE.into_iter().find(|name| installed.contains(name));
        // Only a slide's commands have a `font-family` attribute, and they get the monospace font.
        let style_sheet = format!(
            "text {{ font-family: '{family}' }} text[font-family] {{ font-family: '{}' }}",
            monospace.unwrap_or(family)
        );

        let sorted = sort_faces(&fonts, &preferred);
        let fonts = FontdbResolver::new(|| Arc::new(sorted));
        Ok(Painter { fonts, style_sheet, missing_characters: Mutex::default() })
    }

    /// Rasterizes a slide at `width` pixels. Fails if no font has one of its characters.
    pub(super) fn paint(&self, svg: &str, width: u32) -> Result<Pixmap> {
        let style_sheet = Some(self.style_sheet.clone());
        let options = usvg::Options { style_sheet, ..usvg::Options::default() };
        let resolvers = usvg::Resolvers { font: self, ..usvg::Resolvers::default() };
        let tree = usvg::Tree::from_data(svg.as_bytes(), &options, &resolvers)?;

        // While the text was laid out, `select_fallback` has recorded the missing characters. The
        // error message quotes the first ten.
        let missing = self.missing_characters.lock().expect("nothing panics with the lock");
        let missing: String = missing.iter().take(10).collect();
        ensure!(missing.is_empty(), "no font of this machine has “{missing}”. {INSTALL_HINT}");

        let (slide_width, slide_height) = SLIDE_SIZE;
        let height = width * slide_height / slide_width;
        let mut pixels = Pixmap::new(width, height).context("it has no area")?;
        let scale = width as f32 / slide_width as f32;
        resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixels.as_mut());
        Ok(pixels)
    }
}

/// A copy of `fonts` in which the upright, regular faces of the `preferred` families come first.
/// The order matters, because a label with a symbol that its family lacks, such as ✓, is set in
/// the first face that has the symbol.
fn sort_faces(fonts: &Database, preferred: &[&str]) -> Database {
    let mut faces: Vec<_> = fonts.faces().cloned().collect();
    faces.sort_by_key(|face| {
        let is_family = |name: &&str| face.families.iter().any(|(family, _)| family == name);
        let rank = preferred.iter().position(is_family).unwrap_or(preferred.len());
        (rank, face.style != Style::Normal, face.weight.0.abs_diff(REGULAR_WEIGHT))
    });
    let mut sorted = Database::new();
    for face in faces {
        sorted.push_face_info(face);
    }
    sorted
}

impl FontResolver for Painter {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        self.fonts.select_font(font)
    }

    /// Finds another font for a character, and records the character if none has it.
    fn select_fallback(&self, c: char, font: &Font, used: &[FontKey]) -> Option<FontKey> {
        let fallback = self.fonts.select_fallback(c, font, used);
        if fallback.is_none() {
            self.missing_characters.lock().expect("nothing panics with the lock").insert(c);
        }
        fallback
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        self.fonts.load(key)
    }
}

/// Encodes the pixels as a PNG file with RegionScope's watermark. A slide is opaque, so their
/// premultiplied alpha needs no conversion.
pub(super) fn encode_png(pixels: &Pixmap) -> Result<Vec<u8>> {
    let mut file = Vec::new();
    let mut encoder = png::Encoder::new(&mut file, pixels.width(), pixels.height());
    encoder.set_color(png::ColorType::Rgba);
    encoder.add_text_chunk("Software".to_owned(), WATERMARK.to_owned())?;
    encoder.add_text_chunk("Comment".to_owned(), super::checksum::checksum_text(pixels.data()))?;
    let mut writer = encoder.write_header()?;
    writer.write_image_data(pixels.data())?;
    writer.finish()?;
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_font_is_an_error() {
        let error = Painter::with_fonts(Database::new(), Lang::En).err().expect("there is no font");
        assert!(error.to_string().starts_with("no font was found"), "{error}");
    }

    mod slow {
        use super::*;

        #[test]
        fn a_missing_character_is_an_error() {
            // Unicode will never assign this code point.
            let svg = "<svg xmlns='http://www.w3.org/2000/svg'><text y='20'>a\u{fdd0}</text></svg>";
            let painter = Painter::new(Lang::En).expect("the machine has a font");
            let error = painter.paint(svg, 16).expect_err("no font has it");
            assert!(error.to_string().contains("“\u{fdd0}”"), "{error}");
        }
    }
}
