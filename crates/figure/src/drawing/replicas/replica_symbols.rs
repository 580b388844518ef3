//! Draws the symbol of a replica. A voter is a circle, a learner on TiKV a smaller circle, and one
//! on TiFlash a diamond. A leader has a ring, which is dashed if it only thinks that it leads. A
//! dashed outline is a replica that is not there, and a zigzag marks one that is cut off.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::store::Engine;
use view::judgement::ReplicaState;
use view::picture::{RoleLabel, RowMember};

use crate::drawing::canvas::item::{
    Area, Color, Depth, ExitAnimation, Glyph, Paint, Point, Shape, Stroke,
};
use crate::drawing::canvas::pen::Pen;

/// The opacity of replicas that the scene is not about.
pub(crate) const DIMMED_OPACITY: f64 = 0.4;

pub(crate) fn engine_color(engine: Engine) -> Color {
    match engine {
        Engine::TiKv => Color::Kv,
        Engine::TiFlash => Color::Flash,
    }
}

/// The colour of a member's symbol and label.
pub(crate) fn color(pen: &Pen<'_>, member: &RowMember) -> Color {
    match member.state {
        // A missing or unresponsive replica is red only if it harms its Region.
        ReplicaState::Dead | ReplicaState::Down if member.is_harmful => {
            pen.color_on_card(member.column, Color::Broken)
        }
        ReplicaState::StrandedLeader | ReplicaState::StrayLeader => Color::Broken,
        ReplicaState::ReplacedLeader
        | ReplicaState::ForceLeader
        | ReplicaState::Pending
        | ReplicaState::CutOff
        | ReplicaState::Down => Color::Warn,
        ReplicaState::Stopped | ReplicaState::Dead | ReplicaState::Stray => {
            pen.color_on_card(member.column, Color::Soft)
        }
        ReplicaState::Follower | ReplicaState::Leaderless if member.is_candidate => Color::Warn,
        ReplicaState::Leader
        | ReplicaState::Follower
        | ReplicaState::Leaderless
        | ReplicaState::Learner
        | ReplicaState::Joint => engine_color(member.engine),
    }
}

/// Draws a replica's symbol, and over it the ring or badge of its state. `outer_radius` is that of
/// a leader's ring. `region` is only part of the items' keys.
pub(crate) fn draw(
    pen: &mut Pen<'_>,
    region: u64,
    member: &RowMember,
    center: Point,
    outer_radius: f64,
    opacity: f64,
) {
    let member = &without_omitted_role(*member);
    let color = color(pen, member);
    // With a thick stroke, small symbols would be mostly outline.
    let stroke = if outer_radius > 0.9 * pen.em { Stroke::Thick } else { Stroke::Thin };
    let (glyph, radius) = if member.engine == Engine::TiFlash {
        (Glyph::Diamond, 0.96 * outer_radius)
    } else if member.is_learner {
        (Glyph::Circle, 0.48 * outer_radius)
    } else {
        (Glyph::Circle, 0.74 * outer_radius)
    };
    let (paint, scale) = symbol_style(pen, member, color, stroke);
    let radius = scale * radius;

    let store = member.store.0;
    let body = pen.draw_glyph(("replica", region, store), glyph, center, radius, paint);
    body.opacity = if member.state == ReplicaState::Stopped { 0.6 } else { opacity };
    // A working replica shatters if it is destroyed.
    if !member.state.is_unresponsive() {
        body.exit = ExitAnimation::Break;
    }

    // The zigzag is the one that divides the cards of a partitioned network.
    if member.state == ReplicaState::CutOff {
        let zigzag =
            Shape::Tear(Area::centered_at(center, 0.36 * outer_radius, 2.0 * outer_radius));
        let paint = Paint::outline(color, stroke);
        pen.add_shape(("cut-off", region, store), Depth::Mark, zigzag, paint).opacity = opacity;
    }

    // Some states add a second glyph over the symbol. The key of a leader's ring has no store in
    // it, so that the ring is animated from one leader to the next.
    let ring = ("ring", region, 0);
    let (name, glyph, radius, paint) = match member.state {
        ReplicaState::Leader => (ring, Glyph::Circle, outer_radius, Paint::outline(color, stroke)),
        // This ring stays where it is while the successor gets its own.
        ReplicaState::StrandedLeader | ReplicaState::ReplacedLeader | ReplicaState::StrayLeader => {
            let paint = Paint::outline(color, Stroke::Dashed);
            (("stranded-ring", region, store), Glyph::Circle, outer_radius, paint)
        }
        ReplicaState::ForceLeader => {
            (ring, Glyph::Square, 0.92 * outer_radius, Paint::outline(color, stroke))
        }
        ReplicaState::Joint => {
            (("joint", region, store), Glyph::HalfCircle, radius, Paint::fill(color))
        }
        ReplicaState::Down => (
            ("down", region, store),
            Glyph::Slash,
            0.75 * outer_radius,
            Paint::outline(color, stroke),
        ),
        _ => return,
    };
    pen.draw_glyph(name, glyph, center, radius, paint).opacity = opacity;
}

/// In a scene that leaves out the roles, each replica on TiKV that works looks like a follower.
fn without_omitted_role(member: RowMember) -> RowMember {
    let is_working_on_tikv = member.engine == Engine::TiKv && !member.state.is_unresponsive();
    if member.role_label != RoleLabel::Omitted || !is_working_on_tikv {
        return member;
    }
    RowMember { state: ReplicaState::Follower, is_learner: false, is_candidate: false, ..member }
}

/// The paint of a replica's symbol, and the factor by which its state shrinks the symbol.
fn symbol_style(pen: &Pen<'_>, member: &RowMember, color: Color, stroke: Stroke) -> (Paint, f64) {
    let is_dark = pen.panel.columns[member.column].is_dark();
    let card_color = if is_dark { Color::Dark } else { Color::Card };
    match member.state {
        ReplicaState::Leader
        | ReplicaState::StrandedLeader
        | ReplicaState::ReplacedLeader
        | ReplicaState::StrayLeader
        | ReplicaState::ForceLeader => (Paint::fill(color), 0.95),
        // A filled circle would look like a leader.
        ReplicaState::Learner if member.engine == Engine::TiFlash => (Paint::fill(color), 1.0),
        ReplicaState::Learner
        | ReplicaState::Follower
        | ReplicaState::Leaderless
        | ReplicaState::Joint
        | ReplicaState::Down => (Paint::tinted(color, stroke), 1.0),
        ReplicaState::Pending | ReplicaState::CutOff => {
            (Paint::outline(color, stroke).with_fill(card_color), 1.0)
        }
        ReplicaState::Stopped => (Paint::outline(color, Stroke::Thin).with_fill(card_color), 1.0),
        ReplicaState::Dead => (Paint::outline(color, Stroke::Dashed).with_fill(card_color), 1.0),
        ReplicaState::Stray => (Paint::fill(color), 0.35),
    }
}
