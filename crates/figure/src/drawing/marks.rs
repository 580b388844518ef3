//! The symbols of replicas. A circle votes and a diamond does not; a ring leads; a dashed outline
//! stands for a replica that is not there.

use sim::store::Engine;
use view::picture::{Mark, Member};

use super::item::{Color, Exit, Glyph, Paint, Point, Stroke};
use super::pen::Pen;

/// The opacity of replicas that the scene is not about.
pub(super) const DIMMED: f64 = 0.4;

pub(super) fn engine_color(engine: Engine) -> Color {
    match engine {
        Engine::TiKv => Color::Kv,
        Engine::TiFlash => Color::Flash,
    }
}

/// The colour of a member's symbol and label.
pub(super) fn color(pen: &Pen<'_>, member: &Member) -> Color {
    match member.mark {
        Mark::Dead | Mark::Down if member.is_harmful => pen.on_card(member.column, Color::Broken),
        Mark::StrandedLeader => Color::Broken,
        Mark::ForceLeader | Mark::Pending | Mark::Down => Color::Warn,
        Mark::Stopped | Mark::Dead | Mark::Stray => pen.on_card(member.column, Color::Soft),
        Mark::Follower | Mark::Leaderless if member.is_candidate => Color::Warn,
        Mark::Leader | Mark::Follower | Mark::Leaderless | Mark::Learner | Mark::Joint => {
            engine_color(member.engine)
        }
    }
}

/// Draws a member of the row that `region` stands for. A leader's ring has the radius `outer`.
pub(super) fn draw(
    pen: &mut Pen<'_>,
    region: u64,
    member: &Member,
    at: Point,
    outer: f64,
    opacity: f64,
) {
    let color = color(pen, member);
    // Small symbols would be mostly outline.
    let stroke = if outer > 0.9 * pen.em { Stroke::Thick } else { Stroke::Thin };
    let (glyph, radius) = if member.is_learner {
        (Glyph::Diamond, 0.96 * outer)
    } else {
        (Glyph::Circle, 0.74 * outer)
    };
    let card = if pen.panel.columns[member.column].is_running { Color::Paper } else { Color::Dark };
    let (paint, radius) = match member.mark {
        Mark::Leader | Mark::StrandedLeader | Mark::ForceLeader => {
            (Paint::fill(color), 0.95 * radius)
        }
        Mark::Learner => (Paint::fill(color), radius),
        Mark::Follower | Mark::Leaderless | Mark::Joint | Mark::Down => {
            (Paint::tinted(color, stroke), radius)
        }
        Mark::Pending => (Paint::line(color, stroke).over(card), radius),
        Mark::Stopped => (Paint::line(color, Stroke::Thin).over(card), radius),
        Mark::Dead => (Paint::line(color, Stroke::Dashed).over(card), radius),
        Mark::Stray => (Paint::fill(color), 0.35 * radius),
    };
    let store = member.store.0;
    let body = pen.glyph(("replica", region, store), glyph, at, radius, paint);
    body.opacity = if member.mark == Mark::Stopped { 0.6 } else { opacity };
    if !member.mark.is_silent() {
        body.exit = Exit::Break;
    }

    // The ring's key has no store, so that it travels to the next leader.
    let ring = ("ring", region, 0);
    let (name, glyph, radius, paint) = match member.mark {
        Mark::Leader => (ring, Glyph::Circle, outer, Paint::line(color, stroke)),
        Mark::StrandedLeader => (ring, Glyph::Circle, outer, Paint::line(color, Stroke::Dashed)),
        Mark::ForceLeader => (ring, Glyph::Square, 0.92 * outer, Paint::line(color, stroke)),
        Mark::Joint => (("joint", region, store), Glyph::HalfCircle, radius, Paint::fill(color)),
        Mark::Down => {
            (("down", region, store), Glyph::Slash, 0.75 * outer, Paint::line(color, stroke))
        }
        // In a group, a small dot says that the store leads some of the Regions.
        Mark::Follower if member.leads > 0 => {
            (("leads", region, store), Glyph::Circle, 0.45 * radius, Paint::fill(color))
        }
        _ => return,
    };
    pen.glyph(name, glyph, at, radius, paint).opacity = opacity;
}
