//! Draws the frames of a map's location labels, and PD's members in them.

use text::text;
use view::EntityRef;
use view::picture::{Band, ClickTarget, ClusterMap, Column, FramePlace, Part, Presence};
use view::state::cluster_view::{MemberRole, PdMember};

use super::tiles::shortened_node_name;
use crate::drawing::canvas::item::{Area, Color, ControlRole, Depth, Paint, Stroke, Weight};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::cards::stores;
use crate::drawing::pd_bar::components;

pub(super) fn draw(pen: &mut Pen<'_>, map: &ClusterMap) {
    let packing = &map.layout.packing;
    for (index, frame) in packing.frames.iter().enumerate() {
        // A frame with the same stores as its parent, which comes just before it, gets no button.
        let has_button = index == 0 || packing.frames[index - 1].tiles != frame.tiles;
        // A dark frame would show through a tile that has turned gray.
        let tiles = frame.tiles.iter().map(|tile| pen.panel.prominence(Part::Card(*tile)));
        let weight = tiles.min().map_or(Weight::Full, Weight::for_part);
        pen.with_weight(weight, |pen| draw_frame(pen, index as u64, frame, has_button));
    }

    let places = map.members.iter().zip(&packing.members);
    let members = places.filter_map(|(member, place)| Some((member.as_ref()?, *place)));
    for (index, (member, place)) in members.enumerate() {
        // Every member opens PD's menu. The first also stands for PD, where a lesson points at it.
        let target = match index {
            0 => ClickTarget::Entity(EntityRef::Pd),
            _ => ClickTarget::PdMember(member.id),
        };
        draw_member(pen, member, Area::from(place), target);
    }
}

/// Draws a frame, which is dark if all its stores are stopped. Its name opens their menu.
fn draw_frame(pen: &mut Pen<'_>, id: u64, frame: &FramePlace, has_button: bool) {
    let Pen { em, panel, lang, .. } = *pen;
    let mut columns: Vec<&Column> = frame.tiles.iter().map(|tile| &panel.columns[*tile]).collect();
    if !columns.is_empty() && columns.iter().all(|column| pen.omits_card(column)) {
        return;
    }
    columns.retain(|column| column.presence != Presence::Absent);
    let is_dark = columns.iter().any(|column| column.is_dark())
        && columns.iter().all(|column| !column.is_running);

    let is_outermost = frame.depth == 0;
    let paint = match (is_dark, is_outermost) {
        (true, _) => Paint::stopped(),
        // The ground of a neutral panel has the color of a frame.
        (false, true) if pen.is_contrast() => {
            Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Sunk)
        }
        (false, true) => Paint::fill(Color::Sunk),
        (false, false) => Paint::outline(Color::Dim, Stroke::Thin),
    };
    let area = Area::from(frame.place);
    let item = pen.draw_rect(("frame", id, 0), Depth::Zone, area, 0.6, paint);
    if !is_dark && !is_outermost {
        item.opacity = 0.5;
    }

    let Some((label, value)) = &frame.group else { return };
    let title = stores::frame_title(label, value, lang);
    let font = Font::small(if is_dark { Color::OnDark } else { Color::Soft }).align_left();
    let font = if is_outermost { font.bold() } else { font };
    let line = Band { top: area.band.bottom() - frame.title_height, height: frame.title_height };
    let span = area.span.inset(if is_outermost { 0.55 * em } else { 0.35 * em });
    let shown = match pen.first_fitting(&[&title], font, span.width) {
        Some(_) => title.clone(),
        None => pen.shortened_name(value, font, span.width),
    };
    pen.draw_text(("frame-name", id, 0), &shown, (span.left, line.middle()), font);

    let Some(first) = columns.first() else { return };
    let name_end = span.left + pen.text_width(&shown, font);
    let has_room_for_arrow = name_end + stores::MENU_ARROW_WIDTH * em <= span.right();
    if is_outermost && has_room_for_arrow && stores::shows_menu_arrows(pen) {
        stores::draw_menu_arrow(pen, first, (name_end, line.middle()), font.color);
    }
    if has_button {
        let target = ClickTarget::Stores(columns.iter().map(|column| column.stores[0]).collect());
        pen.add_control(ControlRole::Button, target, title, Area::new(area.span, line));
    }
}

/// Draws a member of PD as a pill.
fn draw_member(pen: &mut Pen<'_>, member: &PdMember, area: Area, target: ClickTarget) {
    let Pen { em, lang, .. } = *pen;
    let (paint, color) = match member.role {
        MemberRole::Leader => {
            (Paint::outline(Color::Ink, Stroke::Thick).with_fill(Color::Card), Color::Ink)
        }
        MemberRole::Follower => {
            (Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Card), Color::Soft)
        }
        MemberRole::Leaderless => (Paint::tinted(Color::Warn, Stroke::Thin), Color::Warn),
        MemberRole::Stopped => (Paint::stopped(), Color::OnDark),
    };
    let id = member.id.0;
    pen.draw_rect(("pd-member", id, 0), Depth::Card, area, 1.0, paint);

    let name = &member.name;
    let role = components::role(member.role, lang);
    let font = Font::small_label(color);
    let max_width = area.span.width - 0.8 * em;
    let mut wordings = vec![format!("PD {name}"), shortened_node_name(pen, name, font, max_width)];
    if member.role != MemberRole::Follower {
        wordings.insert(0, text!(lang, "map-member", name, role));
    }
    let text = pen.fitting_or_ellipsized(&wordings, font, max_width);
    pen.draw_text(("pd-member", id, 1), &text, area.center(), font);

    let label = text!(lang, "map-member", name, role);
    pen.add_control(ControlRole::Button, target, label, area);
}
