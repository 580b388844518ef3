//! Draws the application's box in the close view of one Region: whether writes and analytics work,
//! and the path of writes to the leader.
//!
//! The box stands in the *gutter*, the margin left of the store cards. A narrow panel has no
//! gutter, and gets a one-line box above the cards. Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use text::text;
use view::EntityRef;
use view::judgement::ReplicaState;
use view::picture::{Band, ClickTarget, PanelLayout, RegionDetail, Span};
use view::scene::Grade;

use super::region_detail::{self, ReplicaLayout};
use crate::drawing::canvas::curve::straight_curve;
use crate::drawing::canvas::item::{Area, Color, ControlRole, Depth, Paint, Point, Shape, Stroke};
use crate::drawing::canvas::pen::{BOX_ROUNDING, Font, Pen};
use crate::drawing::replicas::replica_labels;
use crate::drawing::table_labels;

/// Draws the application's box, if the panel shows one Region and has room for the box.
pub(crate) fn draw(pen: &mut Pen<'_>) {
    let body = ReplicaLayout::new(pen);
    let Some(detail) = &pen.panel.region_detail else { return };
    let Some(area) = box_area(pen, body) else { return };
    let name = pen.lang.text("picture-app");
    let states = service_states(pen, detail);

    // The box turns red when writes fail. A click on it selects the table.
    let can_write = detail.can_write;
    let paint = if can_write {
        Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Card)
    } else {
        Paint::tinted(Color::Broken, Stroke::Thin)
    };
    pen.draw_rect(("app", 0, 0), Depth::Mark, area, BOX_ROUNDING, paint);
    if let Some((table, _)) = detail.table.tables.first() {
        let texts: Vec<_> = states.iter().map(|(_, state)| state.clone()).collect();
        let label = format!("{name}: {}", pen.lang.list(&texts));
        let target = ClickTarget::Entity(EntityRef::Table(*table));
        pen.add_control(ControlRole::Button, target, label, area);
    }

    // Writes go to the leader, so their path is drawn only while they succeed.
    let leader = detail.row.members.iter().find(|member| member.state == ReplicaState::Leader);
    if can_write && let Some(leader) = leader {
        let path = Shape::Curve(write_path(area, pen.layout, body, leader.column));
        pen.add_shape(
            ("app-link", 0, 0),
            Depth::Line,
            path,
            Paint::outline(Color::Kv, Stroke::Thin),
        );
    }

    // Without a gutter, the box has room for only one line.
    if pen.layout.gutter.width == 0.0 {
        let (color, text) = one_line_label(pen, detail);
        pen.draw_text(("app", 0, 2), &text, area.center(), Font::small(color).bold());
    } else {
        draw_name_and_states(pen, name, &states, area);
        draw_notes(pen, detail, area, body);
    }
}

/// Draws the application's name and a line for each of its states, centered in `area`.
fn draw_name_and_states(pen: &mut Pen<'_>, name: &str, states: &[(Color, String)], area: Area) {
    let (x, middle_y) = area.center();
    let name_y = middle_y - states.len() as f64 * PanelLayout::LINE_HEIGHT * pen.em / 2.0;
    pen.draw_text(("app", 0, 1), name, (x, name_y), Font::normal(Color::Ink).bold());
    for (index, (color, state)) in states.iter().enumerate() {
        let y = name_y + (index + 1) as f64 * PanelLayout::LINE_HEIGHT * pen.em;
        pen.draw_text(("app", index as u64, 2), state, (x, y), Font::small(*color).bold());
    }
}

/// Lines that say whether writes work and, if the table wants TiFlash, whether analytics do.
fn service_states(pen: &Pen<'_>, detail: &RegionDetail) -> Vec<(Color, String)> {
    let state = |works: bool, name_key, failure_key| {
        if works {
            (Color::Whole, format!("✓ {}", pen.lang.text(name_key)))
        } else {
            (Color::Broken, pen.lang.text(failure_key).to_owned())
        }
    };
    let mut states = vec![state(detail.can_write, "picture-writes", "picture-writes-fail")];
    if let Some(works) = detail.serves_analytics {
        states.push(state(works, "picture-analytics", "picture-analytics-fail"));
    }
    states
}

/// The application's name with its first failure, for a panel without a gutter.
pub(crate) fn one_line_label(pen: &Pen<'_>, detail: &RegionDetail) -> (Color, String) {
    match service_states(pen, detail).into_iter().find(|(color, _)| *color == Color::Broken) {
        Some((color, state)) => (color, text!(pen.lang, "picture-app-state", state)),
        None => (Color::Whole, format!("{} ✓", pen.lang.text("picture-app"))),
    }
}

/// The area of the application's box, or `None` if the panel has no such box.
pub(crate) fn box_area(pen: &Pen<'_>, body: ReplicaLayout) -> Option<Area> {
    let Pen { em, layout, .. } = *pen;
    let detail = pen.panel.region_detail.as_ref()?;

    // In the gutter, the box is level with the replicas' symbols.
    if layout.gutter.width > 0.0 {
        let span = Span { left: layout.gutter.left, width: layout.gutter.width - 1.6 * em };
        let padding = (0.36 * layout.body.height - 2.4 * em).clamp(0.45 * em, 1.3 * em);
        let line_count = 1 + service_states(pen, detail).len();
        let height = line_count as f64 * PanelLayout::LINE_HEIGHT * em + padding;
        // A tall box in a short panel must not reach into PD's bar.
        let y = body.symbol_y.max(layout.pd_gap.top + 0.4 * em + height / 2.0);
        return Some(Area::centered_at((span.middle(), y), span.width, height));
    }

    // Without a gutter, the box goes into the gap between PD and the cards. It is left out when
    // clusters are side by side, when that gap is too low, or when a remark or lookup is in it.
    let is_gap_taken = pen.panel.pd_activity.is_some() || pen.panel.lookup.is_some();
    if pen.is_contrast() || layout.pd_gap.height <= 3.0 * em || is_gap_taken {
        return None;
    }
    let (_, label) = one_line_label(pen, detail);
    let width = pen.text_width(&label, Font::small(Color::Ink).bold()) + 0.9 * em;
    // The box is tall enough that a write sets out from its edge without touching the label.
    let band = Band { top: layout.pd_gap.top + 0.3 * em, height: 1.6 * em };
    Some(Area::new(Span { left: layout.content.left + 0.3 * em, width }, band))
}

/// The quadratic curve from the application's box to the leader's symbol.
pub(crate) fn write_path(
    app: Area,
    layout: &PanelLayout,
    body: ReplicaLayout,
    leader_column: usize,
) -> [Point; 3] {
    let leader_x = layout.cards[leader_column].middle();
    let symbol_top = body.symbol_y - body.radius;

    // Without a gutter, the box is above the cards, and the curve bends down to the leader.
    if layout.gutter.width == 0.0 {
        let box_bottom = app.band.bottom();
        return [(app.span.middle(), box_bottom), (leader_x, box_bottom), (leader_x, symbol_top)];
    }

    // A leader in the first card is next to the box, so a straight line reaches it.
    if leader_column == 0 {
        let symbol_left = leader_x - 1.15 * body.radius;
        return straight_curve((app.span.right(), body.symbol_y), (symbol_left, body.symbol_y));
    }

    // Arch over the stores in between. A quadratic curve rises only half of the way to its control
    // point, so that point is put twice as far above the symbol as the intended apex.
    let apex =
        (layout.pd_gap.top + 0.4 * layout.pd_gap.height).max(body.symbol_y - 3.0 * body.radius);
    let control = (f64::midpoint(app.span.middle(), leader_x), 2.0 * apex - symbol_top);
    [(app.span.middle(), app.band.top), control, (leader_x, symbol_top)]
}

/// Draws the Region's name and the table's other problems below the box, as far as they fit.
fn draw_notes(pen: &mut Pen<'_>, detail: &RegionDetail, area: Area, body: ReplicaLayout) {
    let Pen { em, lang, layout, .. } = *pen;
    let line_y =
        |index: usize| area.band.bottom() + (0.85 + index as f64 * PanelLayout::LINE_HEIGHT) * em;
    // Stop above the address caches, whose label is in the gutter too.
    let next_band = if layout.caches.height > 0.0 { layout.caches } else { layout.names };
    let bottom = next_band.top - 0.8 * em;

    // Each line is a font, and alternative texts from long to short.
    let mut lines = Vec::new();
    if !pen.picture.scene.shows_both_pd_lists() {
        let scene = &pen.picture.scene;
        let font = Font::small_label(if scene.is_other_region { Color::Ink } else { Color::Soft });
        // An omitted name has no wording, and keeps its line.
        lines.push((font, replica_labels::region_name(&detail.row, lang).into_iter().collect()));
        // Lost writes are listed here only if no replica's card shows them.
        let shows_losses = region_detail::lost_writes_member(pen, detail, body).is_none();
        // Skip the first status, about writes, which is in the box.
        let statuses =
            table_labels::table_status(&detail.table, shows_losses, lang).into_iter().skip(1);
        let problems: Vec<_> = statuses.filter(|status| status.grade != Grade::Good).collect();

        // Name the table, because the narrator refers to it. An authored scene's text does that, so
        // there the name only marks another Region, and never takes the room of a problem.
        let marks_change = scene.is_other_region && line_y(1 + problems.len()) < bottom;
        if detail.table.tables.len() == 1 && (!scene.is_authored || marks_change) {
            let table = table_labels::table_name(&detail.table, lang);
            let wordings = vec![
                text!(lang, "picture-of-table", table),
                text!(lang, "picture-of-table-short", table),
            ];
            lines.push((font, wordings));
        }
        for problem in problems {
            lines.push((Font::small(problem.grade.into()).bold(), problem.wordings));
        }
    }

    // A note may be a little wider than the box, but must not leave the picture on the left.
    let max_width = (area.span.width + em).min(2.0 * area.span.middle());
    for (index, (font, wordings)) in lines.iter().enumerate() {
        let y = line_y(index);
        if y < bottom {
            let name = ("app-note", index as u64, 0);
            pen.draw_first_fitting(name, wordings, (area.span.middle(), y), *font, max_width);
        }
    }
}
