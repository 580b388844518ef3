//! Draws the verdict on a cluster's health with its reason. Both use only room that the panel has
//! whatever the verdict is, so a change of health moves no card or row.

use text::text;
use view::judgement::{Verdict, health_text};
use view::picture::Band;
use view::scene::Grade;

use crate::drawing::canvas::item::{Area, Color, grade_sign};
use crate::drawing::canvas::pen::{Font, ItemName, Pen};

/// The distance between the lines in the gutter, in ems.
const LINE_HEIGHT: f64 = 1.05;

/// The verdict for a footer: its most informative wording that fits, or else its shortest.
pub(crate) fn one_line(pen: &Pen<'_>, verdict: &Verdict, max_width: f64) -> String {
    let wordings = verdict.wordings(pen.lang);
    let signed: Vec<String> = wordings.iter().map(|words| signed_verdict(verdict, words)).collect();
    let font = Font::small(Color::Ink).bold();
    pen.first_fitting(&signed, font, max_width).unwrap_or(&signed[signed.len() - 1]).to_owned()
}

/// Draws the verdict beside PD's bar, if the panel has no footer for it. This has to come after the
/// other texts, because some of them may reach into the gutter.
pub(crate) fn draw_in_gutter(pen: &mut Pen<'_>) {
    let Pen { em, layout, lang, panel, .. } = *pen;
    let Some(verdict) = &panel.verdict else { return };
    if layout.footer.height > 0.0 || layout.gutter.width == 0.0 {
        return;
    }
    let left = layout.gutter.left;
    // The subject's line is level with PD's caption.
    let y = layout.pd_caption.middle() + LINE_HEIGHT * em;
    let font = Font::small(Grade::from(verdict.health).into()).align_left();

    // The reason stands below the verdict. If that place is taken, it replaces the subject above.
    let mut reasons = verdict.reasons(lang);
    if unavailable_region_count(pen).is_some() && reasons.len() > 1 {
        // The subject counts the Regions already, and the full reason would count them again.
        reasons.remove(0);
    }
    let lines = reasons.iter().find_map(|reason| lines_below(pen, reason, font, y));
    let subject = match reasons.pop() {
        Some(shortest) if lines.is_none() => shortest,
        Some(_) | None => subject(pen, verdict),
    };
    for (number, line) in (1_u64..).zip(lines.unwrap_or_default()) {
        let position = (left, y + number as f64 * LINE_HEIGHT * em);
        pen.draw_text(("verdict", 2, number), &line, position, font);
    }

    let subject_font = Font::small(Color::Soft).align_left();
    pen.draw_text(counted_name(pen), &subject, (left, y - LINE_HEIGHT * em), subject_font);
    let health = signed_verdict(verdict, health_text(verdict.health, lang));
    pen.draw_text(("verdict", 0, 0), &health, (left, y), font.bold());
}

/// Wraps a reason into the gutter, between the verdict at `y` and the first row. `None` if it does
/// not fit, or would run into another text.
fn lines_below(pen: &Pen<'_>, reason: &str, font: Font, y: f64) -> Option<Vec<String>> {
    let Pen { em, layout, .. } = *pen;
    let line_height = LINE_HEIGHT * em;
    let top = y + line_height / 2.0;
    let max_lines = ((layout.pd_gap.bottom() - top) / line_height) as usize;
    let lines = pen.wrapped(reason, font, max_width(pen), max_lines)?;

    let band = Band { top, height: lines.len() as f64 * line_height };
    if pen.has_text_in(Area::new(layout.gutter, band)) { None } else { Some(lines) }
}

fn max_width(pen: &Pen<'_>) -> f64 {
    pen.layout.gutter.width - 0.4 * pen.em
}

/// The verdict's subject. Without it, a verdict beside the name "PD" would seem to be about PD.
fn subject(pen: &Pen<'_>, verdict: &Verdict) -> String {
    if let Some(count) = unavailable_region_count(pen) {
        return text!(pen.lang, "picture-verdict-regions", count);
    }
    let Some(note) = verdict.quiet_note(pen.lang) else {
        return text!(pen.lang, "picture-verdict-cluster");
    };
    // If the word "Cluster" does not fit beside the quiet note, the note stands alone.
    let both = [text!(pen.lang, "picture-verdict-cluster-note", note)];
    pen.first_fitting(&both, Font::small(Color::Soft), max_width(pen)).unwrap_or(note).to_owned()
}

/// The number of Regions that take no writes, if the verdict is about those. Without timestamps
/// from PD it is about the whole cluster, whatever else is wrong.
fn unavailable_region_count(pen: &Pen<'_>) -> Option<usize> {
    if !pen.panel.has_timestamps {
        return None;
    }
    pen.panel.verdict.as_ref()?.unavailable_region_count()
}

/// The item name of the text that counts the unavailable Regions. Each count has its own name, so
/// that the text fades like the Regions' rows. With one name, the number would change first.
pub(crate) fn counted_name(pen: &Pen<'_>) -> ItemName {
    ("verdict", 1, unavailable_region_count(pen).unwrap_or(0) as u64)
}

/// One of a verdict's `words`, after the sign of its health.
fn signed_verdict(verdict: &Verdict, words: &str) -> String {
    format!("{} {words}", grade_sign(verdict.health.into()))
}
