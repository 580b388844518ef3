//! Draws the texts around a cluster's panel: its release, its verdict, and the number of Regions
//! that are not shown.
//!
//! In a *contrast* (clusters side by side), each panel has a header with one large *value*, the
//! figure to compare. Other texts go into the *gutter*, the left margin, or else into a footer.
//! Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::health::Health;
use text::text;
use view::EntityRef;
use view::guide::Verdict;
use view::picture::{Band, ClickTarget, HiddenRegions, PanelLayout, Span};
use view::scene::{Grade, Measurement, SubjectName};

use super::item::{Area, Color, ControlRole, Depth, Paint};
use super::pen::{Font, ItemName, Pen};
use super::{application, labels};

/// A footer with less room has only the release and the verdict.
const MIN_EMS_FOR_QUIET_NOTE: f64 = 16.0;

/// Draws the header of a panel in a contrast, and the other texts in the footer or the gutter.
pub(super) fn draw(pen: &mut Pen<'_>) {
    if let Some(tint) = pen.panel.tint {
        draw_background(pen, tint);
        draw_header(pen, tint);
    }
    if pen.layout.footer.height > 0.0 {
        draw_footer(pen);
    } else if pen.layout.gutter.width > 0.0 {
        draw_gutter(pen);
    }
}

fn draw_background(pen: &mut Pen<'_>, grade: Grade) {
    let tint = if grade == Grade::Neutral { Color::Sunk } else { Color::from(grade).tint() };

    let (width, height) = pen.picture.grid.panel_size;
    let area = Area::new(Span { left: 0.0, width }, Band { top: 0.0, height });
    pen.draw_rect(("panel", 0, 0), Depth::Panel, area, 1.0, Paint::fill(tint));
}

/// Draws the release and its role (such as "with the bug") on the left, and the value on the right.
fn draw_header(pen: &mut Pen<'_>, tint: Grade) {
    let Pen { em, layout, .. } = *pen;
    let PanelLayout { content, head: band, .. } = *layout;
    let heading = pen.panel.heading.clone().unwrap_or_default();
    let is_tall = band.height > 4.0 * em;

    let title_size = if is_tall { 1.3 } else { 1.1 };
    let title_font = Font::normal(Color::Ink).bold().align_left().sized(title_size);
    let release = pen.ellipsized(&heading.release, title_font, 0.6 * content.width);
    let title_y = band.top + 0.6 * title_size * em;
    pen.draw_text(("release", 0, 0), &release, (content.left, title_y), title_font);

    let beside_release = content.width - pen.text_width(&release, title_font) - em;
    let value = pen.panel.measurement;
    let value_width = value.map_or(0.0, |value| draw_value(pen, value, beside_release));

    // The role takes up to two lines below the release. It is green only in a green panel.
    let grade = match value {
        Some(value) if pen.picture.scene.compares_releases => value.grade.max(tint),
        Some(_) | None => tint,
    };
    let font = Font::small(grade.into()).bold().align_left();
    let max_width = content.width - value_width - 0.5 * em;
    let lines = pen.wrapped(&heading.role, font, max_width, 2);
    let lines = lines.unwrap_or_else(|| vec![pen.ellipsized(&heading.role, font, max_width)]);
    // In a short header, two lines start a little higher than one. Both lengths are in ems.
    let first_offset = if is_tall { 2.25 } else { 1.95 - 0.25 * (lines.len() as f64 - 1.0) };
    let line_height = if is_tall { 1.15 } else { 0.98 };
    for (index, line) in lines.iter().enumerate() {
        let y = band.top + (first_offset + index as f64 * line_height) * em;
        pen.draw_text(("role", index as u64, 0), line, (content.left, y), font);
    }
}

/// Draws the value, as large as `max_width` and the header's height allow, above its label. Returns
/// the width that the two take.
fn draw_value(pen: &mut Pen<'_>, value: Measurement, max_width: f64) -> f64 {
    let em = pen.em;
    let band = pen.layout.head;
    let right = pen.layout.content.right();
    let (amount, label) = labels::value_and_label(value, pen.lang);

    // A word is set smaller than a number.
    let height_in_ems = band.height / em - 1.3;
    let is_word = amount.contains(char::is_alphabetic);
    let max_size = if is_word { 0.66 * height_in_ems } else { height_in_ems };
    let font = Font::normal(value.grade.into()).bold().align_right();
    let font = font.sized((max_width / pen.text_width(&amount, font)).clamp(1.0, max_size));
    pen.draw_text(("value", 0, 0), &amount, (right, band.top + 0.42 * height_in_ems * em), font);

    pen.text_width(&amount, font).max(draw_value_label(pen, label))
}

/// Draws the name of the `measure` below the value, with its subject if that leaves room for the
/// release's role. If the subject is not drawn, the label is a link to it. Returns its width.
fn draw_value_label(pen: &mut Pen<'_>, measure: String) -> f64 {
    let Pen { em, layout, lang, panel, .. } = *pen;
    let subject = &panel.value_subject;
    let font = match subject.link {
        Some(_) => Font::small(Color::Kv).bold().align_right(),
        None => Font::small(Color::Soft).align_right(),
    };
    let arrow = if subject.link.is_some() { " →" } else { "" };

    let named = match &subject.name {
        Some(SubjectName::Table(table)) => text!(lang, "measure-of-table", measure, table),
        Some(SubjectName::Tables(count)) => text!(lang, "measure-of-tables", measure, count),
        Some(SubjectName::Region(region)) => text!(lang, "measure-in-region", measure, region),
        None => measure.clone(),
    } + arrow;
    let role_width = layout.content.width - pen.text_width(&named, font) - 0.5 * em;
    let mut headings = pen.picture.panels.iter().filter_map(|panel| panel.heading.as_ref());
    let has_room = role_width > 0.0
        && headings.all(|heading| pen.wrapped(&heading.role, font.bold(), role_width, 2).is_some());
    let label = if has_room { named } else { measure + arrow };

    let width = pen.text_width(&label, font);
    let right = layout.content.right();
    pen.draw_text(("measure", 0, 0), &label, (right, layout.head.bottom() - 0.9 * em), font);
    if let Some(region) = subject.link {
        let target = ClickTarget::Entity(EntityRef::Region(region));
        let area = Area::new(Span { left: right - width, width }, layout.head);
        pen.add_control(ControlRole::Button, target, text!(lang, "elsewhere-show", region), area);
    }
    width
}

/// The release of a panel that is shown alone, unless it stands for all clusters.
fn single_panel_release<'a>(pen: &Pen<'a>) -> Option<&'a str> {
    if pen.is_contrast() { None } else { Some(&pen.panel.heading.as_ref()?.release) }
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
fn counted_verdict_name(pen: &Pen<'_>) -> ItemName {
    ("verdict", 1, unavailable_region_count(pen).unwrap_or(0) as u64)
}

/// Draws the verdict beside PD's bar, and the other notes at the bottom of the gutter.
fn draw_gutter(pen: &mut Pen<'_>) {
    let Pen { em, layout, lang, .. } = *pen;
    let left = layout.gutter.left;
    let max_width = layout.gutter.width - 0.4 * em;
    if let Some(verdict) = &pen.panel.verdict {
        let font = Font::small(Grade::from(verdict.health).into()).bold().align_left();
        let text = labels::verdict(verdict.health, lang);
        // Beside the name "PD", a verdict without its subject would seem to be about PD.
        let subject = match unavailable_region_count(pen) {
            Some(count) => text!(lang, "picture-verdict-regions", count),
            None => cluster_subject(pen, verdict, max_width),
        };
        let y = layout.pd.middle();
        let subject_font = Font::small(Color::Soft).align_left();
        pen.draw_text(counted_verdict_name(pen), &subject, (left, y - 0.5 * em), subject_font);
        pen.draw_text(("verdict", 0, 0), &text, (left, y + 0.55 * em), font);
    }

    // From the bottom up: the worst problem of the hidden Regions, their number, and the release.
    let mut y = layout.names.through(layout.zones).bottom() - 0.7 * em;
    if let Some(hidden) = pen.panel.hidden_regions {
        y = draw_hidden_regions_in_gutter(pen, hidden, y, max_width);
    }
    if let Some(release) = single_panel_release(pen) {
        let font = Font::small(Color::Ink).bold().align_left();
        pen.draw_text(
            ("release", 0, 0),
            &pen.ellipsized(release, font, max_width),
            (left, y),
            font,
        );
    }
}

/// The word "Cluster", with the verdict's quiet note. If both do not fit, the note stands alone.
fn cluster_subject(pen: &Pen<'_>, verdict: &Verdict, max_width: f64) -> String {
    let Some(note) = verdict.quiet_note(pen.lang) else {
        return text!(pen.lang, "picture-verdict-cluster");
    };
    let both = [text!(pen.lang, "picture-verdict-cluster-note", note)];
    pen.first_fitting(&both, Font::small(Color::Soft), max_width).unwrap_or(note).to_owned()
}

/// Draws the worst problem of the hidden Regions at `y`, if they have one, and their number above
/// it. Both lines form one button, which shows all Regions. Returns the y of the next line above.
fn draw_hidden_regions_in_gutter(
    pen: &mut Pen<'_>,
    hidden: HiddenRegions,
    mut y: f64,
    max_width: f64,
) -> f64 {
    let Pen { em, layout, lang, .. } = *pen;
    let left = layout.gutter.left;
    let bottom = y + 0.6 * em;
    if let Some((grade, problem)) = labels::hidden_regions_problem(hidden, lang) {
        let font = Font::small(grade.into()).align_left();
        pen.draw_text(("rest-trouble", 0, 0), &problem, (left, y), font);
        y -= PanelLayout::LINE_HEIGHT * em;
    }

    let font = Font::small(Color::Soft).align_left();
    let wordings = labels::hidden_regions(hidden, lang);
    pen.draw_first_fitting(("rest", 0, 0), &wordings, (left, y), font, max_width);

    let band = Band { top: y - 0.7 * em, height: bottom - y + 0.7 * em };
    add_show_all_button(pen, Area::new(Span { left, width: max_width }, band));
    y - PanelLayout::LINE_HEIGHT * em
}

/// Draws one line below the stores: the cluster's state on the left, hidden Regions on the right.
fn draw_footer(pen: &mut Pen<'_>) {
    let Pen { em, layout, lang, .. } = *pen;
    let y = layout.footer.bottom() - 0.5 * em;
    let mut left = layout.content.left;
    for (name, color, note) in footer_notes(pen) {
        let font = Font::small_label(color);
        pen.draw_text(name, &note, (left, y), font.align_left());
        left += pen.text_width(&note, font) + 0.7 * em;
    }

    // The hidden Regions' worst problem is rightmost. Their number takes the width that remains.
    let Some(hidden) = pen.panel.hidden_regions else { return };
    let mut right = layout.content.right();
    if let Some((grade, problem)) = labels::hidden_regions_problem(hidden, lang) {
        let font = Font::small(grade.into()).align_right();
        // In a contrast, the finding on the left may leave room only for the problem's sign.
        let is_crowded = pen.is_contrast() && left + pen.text_width(&problem, font) > right;
        let problem = if is_crowded { labels::grade_sign(grade).to_string() } else { problem };
        pen.draw_text(("rest-trouble", 0, 0), &problem, (right, y), font);
        right -= pen.text_width(&problem, font) + 0.5 * em;
    }
    let font = Font::small(Color::Soft).align_right();
    pen.draw_first_fitting(
        ("rest", 0, 0),
        &labels::hidden_regions(hidden, lang),
        (right, y),
        font,
        right - left,
    );
    let span = Span { left, width: layout.content.right() - left };
    add_show_all_button(pen, Area::new(span, layout.footer));
}

/// The notes on the left of the footer, each as its item's name, its color and its text.
fn footer_notes(pen: &Pen<'_>) -> Vec<(ItemName, Color, String)> {
    let Pen { em, layout, lang, .. } = *pen;
    let mut notes = Vec::new();
    if let Some(release) = single_panel_release(pen) {
        notes.push((("release", 0, 0), Color::Ink, release.to_owned()));
    }

    if let Some(verdict) = &pen.panel.verdict {
        let color = Color::from(Grade::from(verdict.health));
        let mut text = labels::verdict(verdict.health, lang);
        // Leave room for the number of hidden Regions on the right.
        let reserved = if pen.panel.hidden_regions.is_some() { 6.0 * em } else { 0.0 };
        let max_width = layout.content.width - reserved;

        // A bare "Unavailable" would seem to be about every Region, also those that take writes.
        if !pen.is_contrast()
            && let Some(count) = unavailable_region_count(pen)
        {
            let regions = text!(lang, "picture-verdict-unavailable", count);
            let counted = format!("{} {regions}", labels::grade_sign(Grade::Broken));
            let font = Font::small_label(color);
            let release_width =
                single_panel_release(pen).map_or(0.0, |release| pen.text_width(release, font) + em);
            if release_width + pen.text_width(&counted, font) <= max_width {
                text = counted;
            }
        }
        // In a contrast, the large value above may look fine while the cluster is "Degraded" for
        // another reason. That would seem a contradiction, so the finding is named instead.
        if pen.is_contrast() && verdict.health == Health::Degraded {
            let finding =
                format!("{} {}", labels::grade_sign(Grade::AtRisk), verdict.finding_text(lang));
            // The finding matters more than the hidden Regions, which keep only a sign and a
            // number.
            let width = max_width.max(layout.content.width - 3.5 * em);
            if pen.text_width(&finding, Font::small(color).bold()) <= width {
                text = finding;
            }
        }
        notes.push((counted_verdict_name(pen), color, text));
        if let Some(note) = verdict.quiet_note(lang)
            && max_width >= MIN_EMS_FOR_QUIET_NOTE * em
        {
            notes.push((("quiet-note", 0, 0), Color::Soft, note.to_owned()));
        }
    }

    // The close view of one Region in a contrast says whether writes fail. Otherwise the Region's
    // name is shown, but only if the footer would be empty without it.
    if let Some(detail) = &pen.panel.region_detail {
        if pen.is_contrast() && !detail.can_write {
            notes.push((
                ("writes", 0, 0),
                Color::Broken,
                lang.text("picture-writes-fail").to_owned(),
            ));
        } else if notes.is_empty() {
            notes.push((("region", 0, 0), Color::Soft, labels::region_name(&detail.row, lang)));
            // PD's remark has taken the place of the application's box.
            if !pen.is_contrast() && pen.panel.pd_activity.is_some() {
                let (color, label) = application::one_line_label(pen, detail);
                notes.push((("app-state", 0, 0), color, label));
            }
        }
    }
    notes
}

fn add_show_all_button(pen: &mut Pen<'_>, area: Area) {
    let label = pen.lang.text("picture-show-all").to_owned();
    pen.add_control(ControlRole::Button, ClickTarget::MoreRegions, label, area);
}
