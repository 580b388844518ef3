//! The headline and the sentence above the drawing of an SVG file. SVG does not wrap text, so they
//! are broken into lines here. No word is left out, however long they are.

use view::export::sanitize_text;
use yew::{Html, html};

use super::canvas::pen::{width_in_ems, wrap};
use super::canvas::svg::px;

/// The share of the width that a line may fill, since text widths are only estimated.
const USABLE_WIDTH: f64 = 0.97;

/// The height of a line, and the part of it below the baseline, relative to the font size.
const LINE_HEIGHT: f64 = 1.35;
const DESCENT: f64 = 0.3;

/// The sizes of a slide's text that an audience can read.
const SLIDE_FONT_SIZES: [f64; 4] = [24.0, 22.0, 20.0, 17.0];

pub(super) struct FileHeading {
    /// A `<text>` element for each line.
    pub(super) lines: Vec<Html>,
    /// The y of the last line's lower edge.
    pub(super) bottom: f64,
}

impl FileHeading {
    /// Wraps a headline and a sentence into `max_width`, starting at the given top left corner.
    pub(super) fn new(
        headline: &str,
        sentence: &str,
        em: f64,
        max_width: f64,
        (left, mut top): (f64, f64),
    ) -> FileHeading {
        // The headline is large and bold, and the sentence smaller and gray.
        let paragraphs = [(headline, 1.6 * em, true), (sentence, 1.05 * em, false)];
        let mut lines = Vec::new();
        for (text, size, is_bold) in paragraphs {
            let (class, weight) = if is_bold { ("f-ink", Some("700")) } else { ("f-soft", None) };
            // Backticks mark code in a page, but would be shown literally in SVG.
            let plain_text = sanitize_text(&text.replace('`', ""));
            for line in wrap_anywhere(&plain_text, USABLE_WIDTH * max_width / size, is_bold) {
                top += LINE_HEIGHT * size;
                lines.push(html! {
                    <text class={class} x={px(left)} y={px(top - DESCENT * size)}
                        font-size={px(size)} font-weight={weight}>{ line }</text>
                });
            }
        }
        FileHeading { lines, bottom: top }
    }

    /// A slide's heading, in the largest font in which it ends above `usual_bottom`. If no readable
    /// font does that, the heading may reach down to `lowest_bottom`, and only then shrinks further.
    pub(super) fn for_slide(
        headline: &str,
        sentence: &str,
        max_width: f64,
        corner: (f64, f64),
        usual_bottom: f64,
        lowest_bottom: f64,
    ) -> FileHeading {
        for em in SLIDE_FONT_SIZES {
            let heading = FileHeading::new(headline, sentence, em, max_width, corner);
            if heading.bottom <= usual_bottom {
                return heading;
            }
        }

        let [.., mut em] = SLIDE_FONT_SIZES;
        loop {
            let heading = FileHeading::new(headline, sentence, em, max_width, corner);
            if heading.bottom <= lowest_bottom {
                return heading;
            }
            em *= 0.9;
        }
    }
}

/// Like [`wrap`], but also breaks a word that is wider than a line, such as a long address.
fn wrap_anywhere(text: &str, max_ems: f64, is_bold: bool) -> Vec<String> {
    let mut lines = Vec::new();
    for wrapped in wrap(text, max_ems, is_bold) {
        let mut line = String::new();
        for character in wrapped.chars() {
            // The last character may reach into the margin, as Chinese punctuation does.
            if width_in_ems(&line, is_bold) > max_ems {
                lines.push(std::mem::take(&mut line));
            }
            line.push(character);
        }
        lines.push(line);
    }
    lines
}
