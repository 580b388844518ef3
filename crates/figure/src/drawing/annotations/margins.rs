//! Draws the texts around a cluster's panel: its release, and the number of Regions that are not
//! shown. The footer also has the verdict.
//!
//! In a *contrast* (clusters side by side), each panel has a header with one large *value*, the
//! figure to compare. Other texts go into the *gutter*, the left margin, or else into a footer.
//! Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use text::text;
use view::picture::{
    Band, ClickTarget, DecisionLine, HiddenRegions, Panel, PanelLayout, Part, Prominence, Span,
};
use view::scene::{Grade, Measurement, SubjectName};
use view::{EntityRef, Lang};

use super::{large_value, verdict};
use crate::drawing::canvas::item::{Area, Color, ControlRole, Depth, Paint, Weight, grade_sign};
use crate::drawing::canvas::pen::{Font, ItemName, Pen};
use crate::drawing::cards::caches;
use crate::drawing::close_view::application;
use crate::drawing::decisions;
use crate::drawing::replicas::replica_labels;

/// A footer with less room has only the release and the verdict.
const MIN_EMS_FOR_QUIET_NOTE: f64 = 16.0;

const REGION_NOTE: ItemName = ("region", 0, 0);

/// Draws the background and the header of a panel in a contrast.
pub(crate) fn draw_head(pen: &mut Pen<'_>) {
    if let Some(tint) = pen.panel.tint {
        draw_background(pen, tint);
        draw_header(pen, tint);
    }
}

/// Draws the texts in the footer, or else in the gutter.
pub(crate) fn draw_notes(pen: &mut Pen<'_>) {
    if pen.layout.footer.height > 0.0 && decisions::covers(pen, pen.layout.footer) {
        draw_hidden_fault_beside_pd(pen);
    } else if pen.layout.footer.height > 0.0 {
        draw_footer(pen);
    } else if pen.layout.gutter.width > 0.0 {
        draw_gutter(pen);
    }
}

pub(crate) fn draw_background(pen: &mut Pen<'_>, grade: Grade) {
    let tint = match grade {
        Grade::Neutral => Color::Sunk,
        Grade::AtRisk => Color::WarnGround,
        Grade::Good | Grade::Broken => Color::from(grade).tint(),
    };

    let (width, _) = pen.picture.grid.panel_size;
    let height = decisions::band(pen).top;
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
    let (lines, font) = pen.wrapped_whole(&heading.role, font, max_width, 2);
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
    let (amount, label) = large_value::value_and_label(value, pen.naming());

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
        None if caches::counts_undrawn_lookups(pen) => text!(lang, "measure-in-all", measure),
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
pub(crate) fn single_panel_release<'a>(pen: &Pen<'a>) -> Option<&'a str> {
    if pen.is_contrast() { None } else { Some(&pen.panel.heading.as_ref()?.release) }
}

/// The Regions without a row. A panel that draws none mentions them only if some are in trouble.
fn mentioned_hidden_regions(pen: &Pen<'_>) -> Option<HiddenRegions> {
    let has_rows = pen.panel.rows().next().is_some();
    pen.panel.hidden_regions.filter(|hidden| has_rows || hidden.broken + hidden.at_risk > 0)
}

/// Draws the notes at the bottom of the gutter.
fn draw_gutter(pen: &mut Pen<'_>) {
    let Pen { em, layout, .. } = *pen;
    let left = layout.gutter.left;
    let max_width = layout.gutter.width - 0.4 * em;

    // From the bottom up: the worst problem of the hidden Regions, their number, the same for the
    // stores without a card, and the release.
    let mut y = layout.names.through(layout.zones).bottom() - 0.7 * em;
    if let Some(hidden) = mentioned_hidden_regions(pen) {
        y = draw_hidden_regions_in_gutter(pen, hidden, y, max_width);
    }
    y = draw_undrawn_stores(pen, y, max_width);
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

/// Counts the stores that have no card, and below that those of them with a fault. The last line is
/// at `y`. Returns the y of the next line above.
fn draw_undrawn_stores(pen: &mut Pen<'_>, mut y: f64, max_width: f64) -> f64 {
    let Pen { em, layout, lang, panel, .. } = *pen;
    let stores = panel.undrawn_stores.iter().filter(|store| !store.is_destroyed);
    let count = stores.clone().count();
    let faulty = stores.filter(|store| store.is_faulty).count();
    let lines = [
        (faulty, Color::Warn, text!(lang, "ranges-faulty-stores", count = faulty)),
        (count, Color::Soft, text!(lang, "ranges-more-stores", count)),
    ];
    for (index, (number, color, line)) in (0..).zip(lines) {
        if number > 0 {
            let position = (layout.gutter.left, y);
            let font = Font::small(color).align_left();
            pen.draw_first_fitting(("more-stores", index, 0), &[line], position, font, max_width);
            y -= PanelLayout::LINE_HEIGHT * em;
        }
    }
    y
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
    if let Some((grade, problem)) = hidden_regions_problem(hidden, lang) {
        let font = Font::small(grade.into()).align_left();
        pen.draw_text(("rest-trouble", 0, 0), &problem, (left, y), font);
        y -= PanelLayout::LINE_HEIGHT * em;
    }

    let font = Font::small(Color::Soft).align_left();
    let wordings = hidden_regions(hidden, pen.panel, lang);
    pen.draw_first_fitting(("rest", 0, 0), &wordings, (left, y), font, max_width);

    let band = Band { top: y - 0.7 * em, height: bottom - y + 0.7 * em };
    add_show_all_button(pen, Area::new(Span { left, width: max_width }, band));
    y - PanelLayout::LINE_HEIGHT * em
}

/// Draws one line below the stores: the cluster's state on the left, hidden Regions on the right.
fn draw_footer(pen: &mut Pen<'_>) {
    let Pen { em, layout, .. } = *pen;
    let y = layout.footer.bottom() - 0.5 * em;
    let mut left = layout.content.left;
    let mut notes = footer_notes(pen);
    // Only the Region's name gives way, because PD's caption has it too.
    if notes.iter().all(|(name, ..)| *name == REGION_NOTE)
        && let Some(area) = draw_event_in_footer(pen)
    {
        notes.clear();
        left = area.span.right() + 0.4 * em;
    }
    // In a comparison, the footer says only what differs, or that it hides a fault.
    let is_equal = pen.panel.prominence(Part::Verdict) < Prominence::Context;
    for (name, color, note) in notes {
        let is_omitted = is_equal || (name == REGION_NOTE && pen.panel.shows_differences());
        let font = Font::small_label(color);
        let item = pen.draw_text(name, &note, (left, y), font.align_left());
        item.weight = if is_omitted { Weight::Hidden } else { Weight::Full };
        left += pen.text_width(&note, font) + 0.7 * em;
    }
    pen.draw_detail(Part::Hidden, |pen| draw_hidden_regions_in_footer(pen, left, y));
}

/// Draws the count of the hidden Regions between `left` and the footer's right end.
fn draw_hidden_regions_in_footer(pen: &mut Pen<'_>, left: f64, y: f64) {
    let Pen { em, layout, lang, .. } = *pen;
    // The hidden Regions' worst problem is rightmost. Their number takes the width that remains.
    let Some(hidden) = mentioned_hidden_regions(pen) else { return };
    let mut right = layout.content.right();
    if let Some((grade, problem)) = hidden_regions_problem(hidden, lang) {
        let font = Font::small(grade.into()).align_right();
        // The verdict's reason on the left may leave room only for the problem's sign. Without the
        // number of hidden Regions, "7 broken" would seem to be about the whole cluster.
        let [.., shortest_count] = hidden_regions(hidden, pen.panel, lang);
        let count_width = pen.text_width(&shortest_count, font) + 0.5 * em;
        let is_crowded = left + count_width + pen.text_width(&problem, font) > right;
        let problem = if is_crowded { grade_sign(grade).to_string() } else { problem };
        pen.draw_text(("rest-trouble", 0, 0), &problem, (right, y), font);
        right -= pen.text_width(&problem, font) + 0.5 * em;
    }
    let font = Font::small(Color::Soft).align_right();
    pen.draw_first_fitting(
        ("rest", 0, 0),
        &hidden_regions(hidden, pen.panel, lang),
        (right, y),
        font,
        right - left,
    );
    let span = Span { left, width: layout.content.right() - left };
    add_show_all_button(pen, Area::new(span, layout.footer));
}

/// Marks a fault of the hidden Regions at the right end of PD's caption, or else below its bar,
/// because a decision line has the footer's place.
fn draw_hidden_fault_beside_pd(pen: &mut Pen<'_>) {
    let Pen { em, layout, lang, .. } = *pen;
    let Some(hidden) = mentioned_hidden_regions(pen) else { return };
    let Some((grade, _)) = hidden_regions_problem(hidden, lang) else { return };
    // The number is drawn in the fault's color, so it counts only the Regions that have the fault.
    let count = if grade == Grade::Broken { hidden.broken } else { hidden.at_risk };
    let note = format!("+{count} {}", grade_sign(grade));

    let font = Font::small(grade.into()).align_right();
    let band = if layout.pd_caption.height > 0.0 { layout.pd_caption } else { layout.pd_gap };
    let position = (layout.content.right(), band.middle());
    pen.draw_part(Part::Hidden, |pen| {
        pen.draw_text(("rest-trouble", 0, 0), &note, position, font);
    });
    let width = pen.text_width(&note, font) + 0.3 * em;
    let span = Span { left: layout.content.right() - width, width };
    add_show_all_button(pen, Area::new(span, band));
}

/// Draws the change of the TiFlash replica count into the footer of a contrast. Returns its area.
fn draw_event_in_footer(pen: &mut Pen<'_>) -> Option<Area> {
    let Pen { em, layout, lang, panel, .. } = *pen;
    // The rest of the footer counts the hidden Regions.
    let span = Span { left: layout.content.left, width: 0.68 * layout.content.width };
    let band = Band { top: layout.footer.top + 0.3 * em, height: 1.35 * em };
    let has_recorded_decision = matches!(panel.decisions[..], [DecisionLine::Recorded(_), ..]);
    let counts = &panel.region_detail.as_ref()?.replica_counts;
    let is_subject = pen.picture.scene.shows_replica_counts && !has_recorded_decision;
    if !pen.is_contrast() || !is_subject || counts.len() < 2 {
        return None;
    }
    let counts = counts.iter().map(u64::to_string).collect::<Vec<_>>().join(" → ");
    let wordings = [
        text!(lang, "picture-replica-counts", counts),
        text!(lang, "picture-replica-counts-short", counts),
    ];
    let font = Font::small(Color::Flash).bold();
    let text = pen.first_fitting(&wordings, font, span.width - em)?;
    Some(pen.draw_pill(("replica-counts", 0, 0), text, (span.left, band.middle()), font))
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
        let max_width = layout.content.width - reserved_footer_width(pen);
        let release_width = single_panel_release(pen).map_or(0.0, |release| {
            pen.text_width(release, Font::small_label(Color::Ink)) + 0.7 * em
        });
        let text = verdict::one_line(pen, verdict, max_width - release_width);
        notes.push((verdict::counted_name(pen), color, text));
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
            if let Some(name) = replica_labels::region_name(&detail.row, lang) {
                notes.push((REGION_NOTE, Color::Soft, name));
            }
            // PD's remark has taken the place of the application's box.
            if !pen.is_contrast() && pen.panel.pd_activity.is_some() {
                let (color, label) = application::one_line_label(pen, detail);
                notes.push((("app-state", 0, 0), color, label));
            }
        }
    }
    notes
}

/// The width that the verdict leaves free on the right of the footer.
fn reserved_footer_width(pen: &Pen<'_>) -> f64 {
    let has_hidden_regions = pen.panel.hidden_regions.is_some();
    match (has_hidden_regions, pen.is_contrast()) {
        // The reason matters more than the hidden Regions, which keep only a sign and a number.
        (true, true) => 3.5 * pen.em,
        (true, false) => 6.0 * pen.em,
        (false, true) => 0.0,
        // A symbol may need its legend there.
        (false, false) => 0.33 * pen.layout.content.width,
    }
}

fn add_show_all_button(pen: &mut Pen<'_>, area: Area) {
    let label = pen.lang.text("picture-show-all").to_owned();
    pen.add_control(ControlRole::Button, ClickTarget::MoreRegions, label, area);
}

/// The wordings for the number of a panel's Regions that have no row. They are "more" only if some
/// Region has one.
fn hidden_regions(hidden: HiddenRegions, panel: &Panel, lang: Lang) -> [String; 3] {
    let count = hidden.regions;
    if panel.rows().next().is_none() {
        let all = text!(lang, "picture-verdict-regions", count);
        return [all.clone(), all.clone(), all];
    }
    [
        text!(lang, "picture-rest", count),
        text!(lang, "picture-rest-short", count),
        format!("+{count}"),
    ]
}

/// The worst problem among the Regions that have no row, if there is one.
pub(crate) fn hidden_regions_problem(hidden: HiddenRegions, lang: Lang) -> Option<(Grade, String)> {
    if hidden.broken > 0 {
        Some((Grade::Broken, text!(lang, "picture-rest-broken", count = hidden.broken)))
    } else if hidden.at_risk > 0 {
        Some((Grade::AtRisk, text!(lang, "picture-rest-at-risk", count = hidden.at_risk)))
    } else {
        None
    }
}
