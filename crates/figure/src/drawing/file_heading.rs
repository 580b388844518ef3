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

/// The sizes of the headline and of the sentence, in ems.
const HEADLINE_EMS: f64 = 1.6;
const SENTENCE_EMS: f64 = 1.05;

/// The place of a slide's heading.
#[derive(Clone, Copy)]
pub(super) struct HeadingRoom {
    pub(super) corner: (f64, f64),
    pub(super) width: f64,
    /// A heading that ends above this y leaves the scene its whole size.
    pub(super) usual_bottom: f64,
    /// No heading reaches below this y.
    pub(super) lowest_bottom: f64,
}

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
        let paragraphs =
            [(headline, HEADLINE_EMS * em, true), (sentence, SENTENCE_EMS * em, false)];
        let mut lines = Vec::new();
        for (text, size, is_bold) in paragraphs {
            let (class, weight) = if is_bold { ("f-ink", Some("700")) } else { ("f-soft", None) };
            for line in wrap_anywhere(&plain_text(text), USABLE_WIDTH * max_width / size, is_bold) {
                top += LINE_HEIGHT * size;
                lines.push(html! {
                    <text class={class} x={px(left)} y={px(top - DESCENT * size)}
                        font-size={px(size)} font-weight={weight}>{ line }</text>
                });
            }
        }
        FileHeading { lines, bottom: top }
    }

    /// A slide's heading, in the largest font that leaves the scene its size. If no readable font
    /// does that, the heading takes room from the scene. It shrinks further only if even that is
    /// not enough, which [`split_sentence`] prevents wherever a further slide is possible.
    pub(super) fn for_slide(headline: &str, sentence: &str, room: HeadingRoom) -> FileHeading {
        for em in SLIDE_FONT_SIZES {
            let heading = FileHeading::new(headline, sentence, em, room.width, room.corner);
            if heading.bottom <= room.usual_bottom {
                return heading;
            }
        }

        let [.., mut em] = SLIDE_FONT_SIZES;
        loop {
            let heading = FileHeading::new(headline, sentence, em, room.width, room.corner);
            if heading.bottom <= room.lowest_bottom {
                return heading;
            }
            em *= 0.9;
        }
    }
}

/// Divides a sentence into parts that each fit below `headline` in a readable font. There is at
/// least one part.
pub(super) fn split_sentence(headline: &str, sentence: &str, room: HeadingRoom) -> Vec<String> {
    /// A headline that fills the room alone has to shrink for this many lines.
    const MIN_LINES: usize = 3;

    let [.., em] = SLIDE_FONT_SIZES;
    let size = SENTENCE_EMS * em;
    let top = FileHeading::new(headline, "", em, room.width, room.corner).bottom;
    let max_lines = (((room.lowest_bottom - top) / (LINE_HEIGHT * size)) as usize).max(MIN_LINES);

    let text = plain_text(sentence);
    let is_bold = false;
    let lines = wrap_anywhere(&text, USABLE_WIDTH * room.width / size, is_bold);
    if lines.len() <= max_lines {
        return vec![text];
    }

    // The parts are cut from the text, because only that says where its lines had spaces between.
    let mut parts = Vec::new();
    let mut end = 0;
    for lines_of_part in lines.chunks(max_lines) {
        let start = end;
        for line in lines_of_part {
            end += text[end..].find(line.as_str()).expect("the text has its lines") + line.len();
        }
        parts.push(text[start..end].trim().to_owned());
    }
    parts
}

/// Backticks mark code in a page, but would be shown literally in SVG.
fn plain_text(text: &str) -> String {
    sanitize_text(&text.replace('`', ""))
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
