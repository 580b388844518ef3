//! Draws the line below the lanes. It counts the stores and the parts that are not shown, says if
//! they hide a fault, and leads to them.

use text::text;
use view::picture::{ClickTarget, Column, HiddenRegions, KeyRanges, Part, Span};
use view::scene::Grade;
use view::state::cluster_view::short_table_name;

use super::words;
use crate::drawing::annotations::margins;
use crate::drawing::canvas::item::{Area, Color, ControlRole, Weight, grade_sign};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::decisions;

/// One text of the footer.
struct FooterNote {
    color: Color,
    wordings: Vec<String>,
    is_on_right: bool,
    target: Option<ClickTarget>,
}

/// `fault_without_room` is a lane that had no room to say what is wrong with its store.
pub(super) fn draw(pen: &mut Pen<'_>, ranges: &KeyRanges, fault_without_room: Option<&Column>) {
    let Pen { em, layout, .. } = *pen;
    let gap = 0.7 * em;
    let font_of = |note: &FooterNote| Font::small_label(note.color).align_left();

    // Each note gets its shortest wording, as far as there is room. The spare width then goes to
    // the most important ones.
    let mut spare = layout.content.width + gap;
    let mut fitting = Vec::new();
    for note in notes(pen, ranges, fault_without_room) {
        let min_width = pen.text_width(&note.wordings[note.wordings.len() - 1], font_of(&note));
        if min_width + gap <= spare {
            spare -= min_width + gap;
            fitting.push((note, min_width));
        }
    }

    // If a decision line has taken the footer's place, the notes take that of PD's remark.
    let y = match decisions::covers(pen, layout.footer) {
        true if pen.panel.pd_activity.is_some() => return,
        true => layout.pd_gap.middle(),
        false => layout.footer.bottom() - 0.5 * em,
    };
    let mut left = layout.content.left;
    let mut right = layout.content.right();
    for (index, (note, min_width)) in (0..).zip(fitting) {
        let font = font_of(&note);
        let text = pen.fitting_or_ellipsized(&note.wordings, font, min_width + spare.max(0.0));
        let width = pen.text_width(&text, font);
        spare -= width - min_width;

        let item = ("range-note", index, u64::from(note.is_on_right));
        let span = Span { left: if note.is_on_right { right - width } else { left }, width };
        // Only the counts of what is hidden lead somewhere. Any other note stays in full.
        let prominence = pen.panel.prominence(Part::Hidden);
        let weight =
            if note.target.is_some() { Weight::for_detail(prominence) } else { Weight::Full };
        if note.is_on_right {
            pen.draw_text(item, &text, (right, y), font.align_right()).weight = weight;
            right -= width + gap;
        } else {
            pen.draw_text(item, &text, (left, y), font).weight = weight;
            left += width + gap;
        }
        if let Some(target) = note.target.filter(|target| !pen.has_control(target)) {
            let area = Area::centered_at((span.middle(), y), width + 0.4 * em, 1.7 * em);
            pen.add_control(ControlRole::Button, target, note.wordings[0].clone(), area);
        }
    }
}

/// The notes, the most important first.
fn notes(
    pen: &Pen<'_>,
    ranges: &KeyRanges,
    fault_without_room: Option<&Column>,
) -> Vec<FooterNote> {
    let lang = pen.lang;
    let mut notes = Vec::new();
    let mut add = |color, wordings, is_on_right, target| {
        notes.push(FooterNote { color, wordings, is_on_right, target });
    };
    let (on_left, on_right) = (false, true);

    if let Some(release) = margins::single_panel_release(pen) {
        add(Color::Ink, vec![release.to_owned()], on_left, None);
    }
    if let Some(hidden) = ranges.hidden_parts {
        let count = hidden.count;
        let mut wordings = vec![text!(lang, "ranges-more-parts", count), format!("+{count}")];
        let faults =
            HiddenRegions { regions: count, broken: hidden.broken, at_risk: hidden.at_risk };
        let color = add_problem(&mut wordings, margins::hidden_regions_problem(faults, lang), pen);
        wordings.iter_mut().for_each(|wording| wording.push_str(" →"));
        let (table, _) = ranges.table;
        add(color, wordings, on_right, Some(ClickTarget::KeyRanges(table, hidden.next_row)));
    }
    if let Some(column) = fault_without_room
        && let Some((color, faults)) = words::fault(column, pen.naming())
    {
        let named = |stores: String, state: &str| text!(lang, "picture-state-of", stores, state);
        let mut wordings = vec![named(column.name(), &faults[0])];
        wordings.extend(faults.iter().map(|fault| named(column.id_label(), fault)));
        add(color, wordings, on_left, None);
    }

    let stores = ranges.hidden_stores;
    if stores.count > 0 {
        let count = stores.count;
        let mut wordings = vec![text!(lang, "ranges-more-stores", count)];
        if !stores.has_replica_in_window {
            wordings.insert(0, text!(lang, "ranges-stores-without-rows", count));
        }
        let faulty = text!(lang, "ranges-faulty-stores", count = stores.faulty);
        let problem = (stores.faulty > 0).then_some((Grade::AtRisk, faulty));
        let color = add_problem(&mut wordings, problem, pen);
        add(color, wordings, on_left, Some(ClickTarget::MoreRegions));
    }
    if let Some(HiddenRegions { broken: count @ 1.., .. }) = pen.panel.hidden_regions {
        let wordings = vec![
            text!(lang, "ranges-broken-elsewhere", count),
            text!(lang, "ranges-broken-elsewhere-short", count),
        ];
        add(Color::Broken, wordings, on_right, Some(ClickTarget::MoreRegions));
    }
    // An author has chosen the table.
    if let Some((id, name)) = &ranges.next_table
        && !pen.picture.scene.is_authored
    {
        let table = short_table_name(name);
        let wordings = vec![text!(lang, "ranges-next-table", table), format!("{table} →")];
        add(Color::Kv, wordings, on_right, Some(ClickTarget::KeyRanges(*id, None)));
    }
    notes
}

/// Appends a `problem` to each wording of a count, and adds a last wording with only its sign.
/// Returns the color of the count.
fn add_problem(
    wordings: &mut Vec<String>,
    problem: Option<(Grade, String)>,
    pen: &Pen<'_>,
) -> Color {
    let Some((grade, problem)) = problem else { return Color::Soft };
    let signed = format!("{} {}", wordings[wordings.len() - 1], grade_sign(grade));
    for wording in wordings.iter_mut() {
        *wording = text!(pen.lang, "ranges-count-and-problem", counted = wording.as_str(), problem);
    }
    wordings.push(signed);
    grade.into()
}
