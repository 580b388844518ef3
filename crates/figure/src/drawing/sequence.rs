//! Draws the view *Messages*: a lane for PD and for each store, and an arrow in each row. A narrow
//! panel has a list instead. Where two releases differ, their equal arrows are pale.
//! `sequence_notes` draws the rows that are no arrows.
//!
//! Lengths are multiples of `em`, the text size. A row's shapes are named after its place, so that
//! a new message changes the words where they stand, and nothing flies about.

use sim::store::Engine;
use text::text;
use view::Lang;
use view::picture::{Band, ClickTarget, Lane, SequenceButton, SequencePage, SequencePanel, Span};
use view::scene::Grade;
use view::sequence::{Arrow, RowItem, words};
use view::words::clock::format_minutes;

use super::annotations::margins;
use super::canvas::item::{Area, Color, ControlRole, Depth, Glyph, Paint, Stroke};
use super::canvas::pen::{Font, Pen};
use super::sequence_notes::{self, RowPlace};

/// How far before its receiver's lane an arrow ends: in a cross, and in the air.
const CROSS_GAP: f64 = 0.75;
const AIR_GAP: f64 = 1.7;
/// How far from the middle of a text the line of a lane ends.
const TEXT_GAP: f64 = 0.62;
/// The length of the strokes of an arrow's head, and of its cross.
const TIP_SIZE: f64 = 0.26;

/// The look of one arrow.
#[derive(Clone, Copy)]
struct ArrowStyle {
    font: Font,
    color: Color,
    stroke: Stroke,
}

pub(super) fn draw(pen: &mut Pen<'_>, panel: &SequencePanel) {
    if let Some(tint) = pen.panel.tint {
        margins::draw_background(pen, tint);
    }
    draw_head(pen, panel);
    let Some(page) = &panel.page else {
        return draw_note(pen, pen.lang.text("sequence-recording"));
    };

    draw_earlier(pen, page);
    for (place, band, item) in page.items() {
        match item {
            RowItem::Arrow(arrow) => draw_row(pen, page, arrow, place, band),
            _ => draw_other_row(pen, page, item, place as u64, band),
        }
    }
    // The lanes follow the rows, whose texts their lines avoid.
    for (index, lane) in (0..).zip(&page.lanes) {
        draw_lane(pen, page, lane, index);
    }
    if page.sequence.rows.is_empty() && page.sequence.sides[page.side].routine == 0 {
        draw_note(
            pen,
            &text!(pen.lang, "sequence-none", time = format_minutes(page.sequence.since.0)),
        );
    }
    draw_footer(pen, page);
}

/// A panel's rows as sentences, for screen readers.
pub(super) fn describe(panel: &SequencePanel, lang: Lang) -> Vec<String> {
    let [subject, _] = subject(panel, lang);
    let mut sentences = vec![subject];
    let Some(page) = &panel.page else { return sentences };
    for (_, _, item) in page.items() {
        sentences.push(sequence_notes::describe(item, page, page.sequence.hosts.naming(lang)));
    }
    let side = &page.sequence.sides[page.side];
    if side.routine > 0 {
        let [with_topics, _] = words::routine(side, lang);
        sentences.push(with_topics);
    }
    sentences
}

/// The long and the short title of a panel. A refused command may have caused no message at all.
fn subject(panel: &SequencePanel, lang: Lang) -> [String; 2] {
    let items = panel.page.as_ref().map(|page| page.items()).unwrap_or_default();
    let has_answer = items.iter().any(|(_, _, item)| matches!(item, RowItem::Answer { .. }));
    let has_arrow = items.iter().any(|(_, _, item)| matches!(item, RowItem::Arrow(_)));
    if has_answer && !has_arrow {
        let short = text!(lang, "sequence-subject-answer-short");
        return [text!(lang, "sequence-subject-answer"), short];
    }

    let region = panel.region;
    [text!(lang, "sequence-subject", region), text!(lang, "sequence-subject-short", region)]
}

/// Draws the release and the Region. A panel without a release begins with the Region.
fn draw_head(pen: &mut Pen<'_>, panel: &SequencePanel) {
    let Pen { em, layout, lang, .. } = *pen;
    let content = layout.content;
    let y = layout.head.top + 0.7 * em;
    let subject = subject(panel, lang);
    let title_font = Font::normal(Color::Ink).bold().align_left().sized(1.1);

    let Some(heading) = &pen.panel.heading else {
        pen.draw_first_fitting(
            ("sequence-subject", 0, 0),
            &subject,
            (content.left, y),
            title_font,
            content.width,
        );
        return;
    };
    let release = pen.ellipsized(&heading.release, title_font, 0.65 * content.width);
    pen.draw_text(("release", 0, 0), &release, (content.left, y), title_font);
    let mut left = content.left + pen.text_width(&release, title_font) + 0.6 * em;

    // The role, such as "with the bug", takes only the room that the Region's name leaves.
    let subject_font = Font::small(Color::Soft).align_right();
    let role_font = Font::small(side_color(pen)).bold().align_left();
    let role_room = content.right() - left - pen.text_width(&subject[1], subject_font) - em;
    if !heading.role.is_empty()
        && pen.draw_first_fitting(("role", 0, 0), &[&heading.role], (left, y), role_font, role_room)
    {
        left += pen.text_width(&heading.role, role_font) + em;
    }
    pen.draw_first_fitting(
        ("sequence-subject", 0, 0),
        &subject,
        (content.right(), y),
        subject_font,
        content.right() - left,
    );
}

fn draw_note(pen: &mut Pen<'_>, note: &str) {
    let position = (pen.layout.content.middle(), pen.layout.body.middle());
    pen.draw_pill(("sequence-note", 0, 0), note, position, Font::small(Color::Soft));
}

fn draw_lane(pen: &mut Pen<'_>, page: &SequencePage, lane: &Lane, index: u64) {
    let em = pen.em;
    let color = match lane.engine {
        _ if lane.is_stopped => Color::OnDark,
        Some(Engine::TiKv) => Color::Kv,
        Some(Engine::TiFlash) => Color::Flash,
        None => Color::Ink,
    };
    let font = Font::small(color).bold();
    let max_width = lane.span.width - 0.6 * em;
    // A store that goes by its host keeps that name, because no card shows its ID.
    let name = if lane.stores.len() == 1 && !pen.panel.hosts.stores.is_empty() {
        pen.shortened_name(&lane.names[0], font, max_width)
    } else {
        pen.fitting_or_ellipsized(&lane.names, font, max_width)
    };
    let width = (pen.text_width(&name, font) + 1.4 * em).min(lane.span.width - 0.2 * em);
    let x = lane.span.middle();
    let area = Area::centered_at((x, page.names.middle()), width, 1.5 * em);
    let paint = if lane.is_stopped {
        Paint::stopped()
    } else {
        Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Card)
    };
    pen.draw_rect(("lane", index, 0), Depth::Card, area, 0.45, paint);
    pen.draw_text(("lane", index, 1), &name, area.center(), font);

    // The line leaves a gap for each text. In a live picture, the gaps would move with every row.
    let texts = if page.sequence.is_excerpt { pen.texts_across(x) } else { Vec::new() };
    let gaps = texts.into_iter().map(|middle| (middle - TEXT_GAP * em, middle + TEXT_GAP * em));
    let line = Paint::outline(Color::Dim, Stroke::Thin);
    let mut top = area.band.bottom();
    for (part, (gap_top, gap_bottom)) in (2..).zip(gaps.chain([(page.footer.top, 0.0)])) {
        if gap_top > top {
            pen.draw_line(("lane", index, part), (x, top), (x, gap_top), line).opacity = 0.35;
        }
        top = top.max(gap_bottom);
    }
}

fn draw_earlier(pen: &mut Pen<'_>, page: &SequencePage) {
    let Pen { layout, lang, .. } = *pen;
    let count = page.earlier_count();
    // Once the rows reach back to the start of the recording, a click would change nothing.
    let can_go_back = page.rows.start > 0 || page.sequence.sides[page.side].earlier > 0;
    if can_go_back {
        // The earlier rows may all be those of another release.
        let label = if count == 0 {
            text!(lang, "sequence-earlier-rows")
        } else {
            text!(lang, "sequence-earlier", count)
        };
        draw_button(
            pen,
            page,
            SequenceButton::Earlier,
            &[label],
            Area::new(layout.content, page.earlier),
        );
    } else if page.sequence.sides[page.side].has_forgotten {
        let font = Font::small(Color::Soft).align_left();
        let note = pen.ellipsized(lang.text("sequence-forgotten"), font, layout.content.width);
        pen.draw_text(
            ("sequence-forgotten", 0, 0),
            &note,
            (layout.content.left, page.earlier.middle()),
            font,
        );
    }
}

/// Draws the row of the routine messages, and on its right the way to the later ones.
fn draw_footer(pen: &mut Pen<'_>, page: &SequencePage) {
    let Pen { em, layout, lang, .. } = *pen;
    let mut room = layout.content;
    let count = page.later_count();
    let has_switches = pen.picture.scene.has_switches;
    if count > 0 || (has_switches && page.rows.end < page.sequence.rows.len()) {
        let mut wordings = vec![text!(lang, "sequence-later-rows")];
        if count > 0 {
            wordings.insert(0, text!(lang, "sequence-later", count));
        }
        let width = (pen.text_width(&wordings[0], button_font()) + 2.0 * em).min(0.48 * room.width);
        room.width -= width;
        let span = Span { left: room.right(), width };
        draw_button(pen, page, SequenceButton::Later, &wordings, Area::new(span, page.footer));
    }

    let side = &page.sequence.sides[page.side];
    let wordings = if page.sequence.reading.is_unfolded {
        vec![text!(lang, "sequence-fold")]
    } else if side.routine > 0 {
        words::routine(side, lang).into()
    } else {
        return;
    };
    draw_button(pen, page, SequenceButton::Routine, &wordings, Area::new(room, page.footer));
}

fn button_font() -> Font {
    Font::small(Color::Soft).align_left()
}

/// Draws the first of `wordings` that fits, on a pill at the left of `room`. In a picture that
/// cannot be operated, it is only a note.
fn draw_button(
    pen: &mut Pen<'_>,
    page: &SequencePage,
    button: SequenceButton,
    wordings: &[String],
    room: Area,
) {
    let em = pen.em;
    let is_button = pen.picture.scene.has_switches;
    let sign = match button {
        _ if !is_button => "",
        SequenceButton::Earlier => "▴ ",
        SequenceButton::Later => "▾ ",
        SequenceButton::Routine if page.sequence.reading.is_unfolded => "▿ ",
        SequenceButton::Routine => "▸ ",
    };
    let signed: Vec<String> = wordings.iter().map(|wording| format!("{sign}{wording}")).collect();
    let label = pen.fitting_or_ellipsized(&signed, button_font(), room.span.width - 0.9 * em);
    let span = Span { width: pen.text_width(&label, button_font()) + 0.9 * em, ..room.span };
    let pill = Area::centered_at((span.middle(), room.band.middle()), span.width, 1.35 * em);
    if is_button {
        let paint = Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Card);
        pen.draw_rect(("sequence-button", button as u64, 0), Depth::Mark, pill, 1.0, paint);
    }
    pen.draw_text(
        ("sequence-button", button as u64, 1),
        &label,
        (span.left + 0.5 * em, room.band.middle()),
        button_font(),
    );

    let name = wordings[0].clone();
    pen.add_control(
        ControlRole::Button,
        ClickTarget::Sequence(button),
        name,
        Area::new(span, room.band),
    );
}

fn draw_row(pen: &mut Pen<'_>, page: &SequencePage, arrow: &Arrow, place: usize, band: Band) {
    let style = arrow_style(pen, page, arrow);
    if page.lanes.is_empty() {
        draw_list_item(pen, page, arrow, style, place as u64, band);
    } else {
        draw_between_lanes(pen, page, arrow, style, place as u64, band);
    }

    let selected =
        page.sequence.reading.selected.filter(|selected| selected.cluster == pen.panel.cluster);
    let target = ClickTarget::Message { row: place, id: arrow.messages[0] };
    let label = words::spoken(arrow, &page.sequence, pen.lang);
    let content = pen.layout.content;
    let span = Span { left: content.left - 0.25 * pen.em, width: content.width + 0.5 * pen.em };
    pen.add_control(ControlRole::Button, target, label, Area::new(span, band)).is_selected =
        selected.is_some_and(|selected| arrow.messages.contains(&selected.id));
}

/// Draws an item that is no arrow, right of its time. A list leaves the time out, for room.
fn draw_other_row(pen: &mut Pen<'_>, page: &SequencePage, item: &RowItem, index: u64, band: Band) {
    let content = pen.layout.content;
    let mut room = content;
    if !page.lanes.is_empty() {
        let font = Font::small(Color::Soft).align_left();
        if let Some(at) = item.at() {
            let position = (content.left, band.middle());
            pen.draw_text(("arrow-time", index, 0), &format_minutes(at.0), position, font);
        }
        let left = page.lanes[0].span.left;
        room = Span { left, width: content.right() - left };
    }
    let color = side_color(pen);
    sequence_notes::draw(pen, page, item, RowPlace { index, band, room }, color);
}

fn arrow_style(pen: &Pen<'_>, page: &SequencePage, arrow: &Arrow) -> ArrowStyle {
    let (text_color, color, stroke) = if arrow.differs {
        (side_color(pen), side_color(pen), Stroke::Thick)
    } else if page.shows_differences() {
        (Color::Soft, Color::Dim, Stroke::Thin)
    } else if arrow.drop_reason.is_some() {
        (Color::Broken, Color::Broken, Stroke::Thin)
    } else {
        (Color::Ink, Color::Soft, Stroke::Thin)
    };
    let font = Font::normal(text_color);
    ArrowStyle { font: if arrow.differs { font.bold() } else { font }, color, stroke }
}

fn side_color(pen: &Pen<'_>) -> Color {
    match pen.panel.tint {
        Some(Grade::Neutral) | None => Color::Ink,
        Some(grade) => grade.into(),
    }
}

fn draw_list_item(
    pen: &mut Pen<'_>,
    page: &SequencePage,
    arrow: &Arrow,
    style: ArrowStyle,
    place: u64,
    band: Band,
) {
    let Pen { em, layout, lang, .. } = *pen;
    let Span { left, width } = layout.content;
    let [from, to] = words::ends(arrow, &page.sequence, lang);
    let time = format_minutes(arrow.at.0);

    // The fate stands on the first line if it can, and leaves the second to the label. An excerpt
    // has room for a third line.
    let remark = if page.sequence.is_excerpt { words::remark(arrow, lang) } else { None };
    let middle = band.middle() - if remark.is_some() { 0.52 * em } else { 0.0 };
    let font = Font::small(Color::Soft).align_left();
    let route = format!("{time} · {from} → {to}");
    let short_route = route.replace("TiKV ", "").replace("TiFlash ", "");
    let mut routes = vec![route, short_route];
    if let Some(remark) = &remark {
        let font = Font::small(style.font.color).align_left();
        let remark = pen.ellipsized(remark, font, width);
        pen.draw_text(("arrow-remark", place, 0), &remark, (left, middle + 1.56 * em), font);
    } else if let Some(fate) = words::fate(arrow, lang) {
        let sign = if arrow.drop_reason.is_some() { '✕' } else { '…' };
        routes.iter_mut().for_each(|route| *route += &format!(" {sign} {fate}"));
    }
    let route = pen.fitting_or_ellipsized(&routes, font, width);
    pen.draw_text(("arrow-time", place, 0), &route, (left, middle - 0.52 * em), font);

    let (label, font) = pen.fitted(&words::label(arrow, pen.naming()), style.font, width);
    pen.draw_text(("arrow-label", place, 0), &label, (left, middle + 0.52 * em), font.align_left());
}

fn draw_between_lanes(
    pen: &mut Pen<'_>,
    page: &SequencePage,
    arrow: &Arrow,
    style: ArrowStyle,
    place: u64,
    band: Band,
) {
    let Pen { em, layout, lang, .. } = *pen;
    // An excerpt has room for the fate below the line.
    let (label, remark, y) = if page.sequence.is_excerpt {
        (words::label(arrow, pen.naming()), words::remark(arrow, lang), band.middle() + 0.2 * em)
    } else {
        (words::label_with_fate(arrow, pen.naming()), None, band.middle() + 0.52 * em)
    };
    let time = format_minutes(arrow.at.0);
    let time_font = Font::small(Color::Soft).align_left();
    pen.draw_text(("arrow-time", place, 0), &time, (layout.content.left, y - 0.3 * em), time_font);

    // All legs lie on one line, with a dot at each sender and a tip before each receiver.
    let paint = Paint::outline(style.color, style.stroke);
    let (mut left, mut right) = (f64::MAX, f64::MIN);
    for (index, leg) in (0..).zip(&arrow.legs) {
        let (start, lane) = (page.lane_x(leg.from), page.lane_x(leg.to));
        let direction = (lane - start).signum();
        let gap = if leg.is_underway {
            AIR_GAP
        } else if arrow.drop_reason.is_some() {
            CROSS_GAP
        } else {
            0.0
        };
        let end = lane - direction * gap * em;
        pen.draw_glyph(
            ("arrow-start", place, index),
            Glyph::Circle,
            (start, y),
            0.16 * em,
            Paint::fill(style.color),
        );
        for (part, down) in
            [("arrow-tip-above", -TIP_SIZE * em), ("arrow-tip-below", TIP_SIZE * em)]
        {
            let (from, to) = if arrow.drop_reason.is_some() {
                ((end - TIP_SIZE * em, y + down), (end + TIP_SIZE * em, y - down))
            } else {
                ((end - direction * 1.7 * TIP_SIZE * em, y + down), (end, y))
            };
            pen.draw_line((part, place, index), from, to, paint);
        }
        left = left.min(start).min(end);
        right = right.max(start).max(end);
    }
    let line = if arrow.drop_reason.is_some() {
        Paint::outline(style.color, Stroke::Dashed)
    } else {
        paint
    };
    pen.draw_line(("arrow", place, 0), (left, y), (right, y), line);

    // The label stands above the line's middle, and may reach beyond its ends.
    let room_left = layout.content.left + pen.text_width(&time, time_font) + 0.9 * em;
    let room = layout.content.right() - room_left;
    let mut draw_centered = |part: &'static str, text: &str, font: Font, y: f64| {
        let (text, font) = pen.fitted(text, font, room);
        let half = pen.text_width(&text, font) / 2.0;
        let x = ((left + right) / 2.0).min(layout.content.right() - half).max(room_left + half);
        pen.draw_text((part, place, 0), &text, (x, y), font);
    };
    draw_centered("arrow-label", &label, style.font, y - 0.8 * em);
    if let Some(remark) = remark {
        draw_centered("arrow-remark", &remark, Font::small(style.font.color), y + 0.8 * em);
    }
}
