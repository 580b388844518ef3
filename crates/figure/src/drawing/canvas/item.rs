//! The shapes, colors and clickable areas that every drawing is made of.

use std::ops::Range;

use view::judgement::ReplicaState;
use view::picture::{Band, ClickTarget, LayoutRect, Prominence, Span};
use view::scene::Grade;

/// A point as (x, y), with y growing downwards.
pub(crate) type Point = (f64, f64);

/// A rectangle: a horizontal `span` and a vertical `band`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    pub span: Span,
    pub band: Band,
}

impl Area {
    pub(crate) fn new(span: Span, band: Band) -> Area {
        Area { span, band }
    }

    pub(crate) fn centered_at((x, y): Point, width: f64, height: f64) -> Area {
        let span = Span { left: x - width / 2.0, width };
        Area { span, band: Band { top: y - height / 2.0, height } }
    }

    pub(crate) fn center(self) -> Point {
        (self.span.middle(), self.band.middle())
    }

    /// Whether two rectangles share more than an edge.
    pub fn overlaps(self, other: Area) -> bool {
        self.span.left < other.span.right()
            && other.span.left < self.span.right()
            && self.band.top < other.band.bottom()
            && other.band.top < self.band.bottom()
    }
}

impl From<LayoutRect> for Area {
    fn from(LayoutRect { span, band }: LayoutRect) -> Area {
        Area { span, band }
    }
}

/// One shape of a drawing, with its paint and its identity.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawingItem {
    /// An item keeps its key from scene to scene, so that it can be animated between them.
    pub(crate) key: ItemKey,
    pub shape: Shape,
    pub(crate) paint: Paint,
    pub(crate) depth: Depth,
    pub weight: Weight,
    /// From 0 for invisible to 1.
    pub opacity: f64,
    /// How the item disappears when the next drawing lacks it.
    pub(crate) exit: ExitAnimation,
    /// Whether the item is left over from the previous drawing, during a movement.
    pub(crate) is_leaving: bool,
}

/// How far an item recedes in a comparison. The style sheet applies it, and so can leave every item
/// in full for a reader who has asked for more contrast.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    Full,
    /// A translucent shape, or a gray text.
    Pale,
    /// In full, but on the card of a stopped store that has turned from dark to gray.
    OnGray,
    Hidden,
}

impl Weight {
    /// The weight of a part's own shapes and of its name.
    pub(crate) fn for_part(prominence: Prominence) -> Weight {
        if prominence < Prominence::Context { Weight::Pale } else { Weight::Full }
    }

    /// The weight of the labels and lines that a part loses if it is equal and healthy.
    pub(crate) fn for_detail(prominence: Prominence) -> Weight {
        if prominence == Prominence::Equal { Weight::Hidden } else { Weight::for_part(prominence) }
    }
}

/// The identity of an item: its panel, its kind, and up to two IDs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ItemKey {
    pub(crate) panel_index: usize,
    pub(crate) part: &'static str,
    pub(crate) ids: (u64, u64),
}

impl ItemKey {
    /// A hash of the key, which other keys are unlikely to share.
    pub(crate) fn hash_u32(self) -> u32 {
        let (first_id, second_id) = self.ids;
        let parts =
            self.part.bytes().map(u64::from).chain([self.panel_index as u64, first_id, second_id]);
        // Multiplicative hashing with the golden ratio, whose high bits are the best mixed.
        let mixed = parts.fold(0, |hash: u64, part| {
            (hash.rotate_left(5) ^ part).wrapping_mul(0x9E37_79B9_7F4A_7C15)
        });
        (mixed >> 32) as u32
    }
}

/// The order of painting, from back to front.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Depth {
    Panel,
    Zone,
    Card,
    Line,
    Mark,
    Label,
}

/// The ways in which an item leaves the picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ExitAnimation {
    #[default]
    Fade,
    /// Slides down: the oldest block of a log makes room for a new one.
    Sink,
    /// Falls away: a write is lost.
    Fall,
    /// Is struck out: an entry leaves PD's list.
    StrikeOut,
    /// Shatters if a dead replica takes its place, and fades otherwise.
    Break,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A rectangle, and the radius of its corners.
    Box(Area, f64),
    /// A symbol with its center and radius.
    Glyph(Glyph, Point, f64),
    /// A quadratic curve: start, control point and end.
    Curve([Point; 3]),
    /// A vertical zigzag that fills an area.
    Tear(Area),
    Text(TextShape),
}

/// The symbols of replicas.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Glyph {
    Circle,
    HalfCircle,
    Diamond,
    Square,
    Slash,
    /// A share of a circle's outline, clockwise from the top.
    Timer(f64),
    /// A share of a filled circle, clockwise from the top.
    Sector(f64),
    /// The n-th quarter of a diamond that breaks.
    Shard(usize),
    /// The places `first..end` of two lines of dots. As one shape, they keep a map's SVG small.
    Dots {
        first: usize,
        end: usize,
        is_diamond: bool,
    },
}

/// The number of [`Glyph::Dots`] in a line, and their distance as a multiple of their radius.
pub(crate) const DOTS_PER_LINE: usize = 6;
pub(crate) const DOT_PITCH: f64 = 2.7;

#[derive(Clone, Debug, PartialEq)]
pub struct TextShape {
    pub content: String,
    /// The anchor, at half the height of the letters.
    pub position: Point,
    pub size: f64,
    pub(crate) anchor: Anchor,
    pub(crate) is_bold: bool,
    /// The words that are bold and colored, as ranges of `content` from left to right.
    pub emphasis: Vec<(Range<usize>, Color)>,
}

impl TextShape {
    /// The area that the text covers, estimated for common fonts.
    pub fn area(&self) -> Area {
        let width = super::pen::width_in_ems(&self.content, self.is_bold) * self.size;
        let (x, y) = self.position;
        let left = match self.anchor {
            Anchor::Start => x,
            Anchor::Middle => x - width / 2.0,
            Anchor::End => x - width,
        };
        // Letters are about 0.8 of the font size tall.
        Area::centered_at((left + width / 2.0, y), width, 0.8 * self.size)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Anchor {
    Start,
    Middle,
    End,
}

/// The colours of `tokens.css`. Indigo is TiKV and violet is TiFlash. Green, amber and red mean
/// only good, at risk and broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Color {
    Paper,
    Card,
    Sunk,
    Line,
    Dim,
    Soft,
    Ink,
    Dark,
    OnDark,
    Kv,
    KvTint,
    Flash,
    FlashTint,
    Whole,
    WholeTint,
    Warn,
    WarnTint,
    /// Paler than the tint, for a whole panel.
    WarnGround,
    Broken,
    BrokenTint,
}

impl Color {
    /// The color's name in CSS classes.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Color::Paper => "paper",
            Color::Card => "card",
            Color::Sunk => "sunk",
            Color::Line => "line",
            Color::Dim => "dim",
            Color::Soft => "soft",
            Color::Ink => "ink",
            Color::Dark => "dark",
            Color::OnDark => "on-dark",
            Color::Kv => "kv",
            Color::KvTint => "kv-tint",
            Color::Flash => "flash",
            Color::FlashTint => "flash-tint",
            Color::Whole => "whole",
            Color::WholeTint => "whole-tint",
            Color::Warn => "warn",
            Color::WarnTint => "warn-tint",
            Color::WarnGround => "warn-ground",
            Color::Broken => "broken",
            Color::BrokenTint => "broken-tint",
        }
    }

    /// The pale background on which this colour can be read.
    pub(crate) fn tint(self) -> Color {
        match self {
            Color::Kv | Color::KvTint => Color::KvTint,
            Color::Flash | Color::FlashTint => Color::FlashTint,
            Color::Whole | Color::WholeTint => Color::WholeTint,
            Color::Warn | Color::WarnTint | Color::WarnGround => Color::WarnTint,
            Color::Broken | Color::BrokenTint => Color::BrokenTint,
            Color::Dark | Color::OnDark => Color::Dark,
            Color::Paper
            | Color::Card
            | Color::Sunk
            | Color::Line
            | Color::Dim
            | Color::Soft
            | Color::Ink => Color::Paper,
        }
    }
}

impl From<Grade> for Color {
    fn from(grade: Grade) -> Color {
        match grade {
            Grade::Good => Color::Whole,
            Grade::Neutral => Color::Soft,
            Grade::AtRisk => Color::Warn,
            Grade::Broken => Color::Broken,
        }
    }
}

/// The fill and outline of a shape.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Paint {
    pub(crate) fill: Option<Color>,
    pub(crate) stroke: Option<(Color, Stroke)>,
}

/// Kinds of lines. A dashed outline always stands for something that is not there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stroke {
    Thin,
    Thick,
    Dashed,
    Dotted,
}

impl Paint {
    /// The box of something that is stopped. Its outline sets it off from a dark page.
    pub(crate) fn stopped() -> Paint {
        // In the dark theme, only the outline sets the black apart from the page.
        Paint::outline(Color::Dim, Stroke::Thin).with_fill(Color::Dark)
    }

    pub(crate) fn fill(color: Color) -> Paint {
        Paint { fill: Some(color), stroke: None }
    }

    pub(crate) fn outline(color: Color, stroke: Stroke) -> Paint {
        Paint { fill: None, stroke: Some((color, stroke)) }
    }

    /// An outline, filled with the pale tint of the same color.
    pub(crate) fn tinted(color: Color, stroke: Stroke) -> Paint {
        Paint::outline(color, stroke).with_fill(color.tint())
    }

    pub(crate) fn with_fill(self, fill: Color) -> Paint {
        Paint { fill: Some(fill), ..self }
    }
}

impl DrawingItem {
    pub fn colors(&self) -> impl Iterator<Item = Color> {
        self.paint.fill.into_iter().chain(self.paint.stroke.map(|(color, _)| color))
    }

    /// The kind of the item, such as `card` or `zone`.
    pub fn part(&self) -> &'static str {
        self.key.part
    }

    /// The index of the item's panel in the picture.
    pub fn panel_index(&self) -> usize {
        self.key.panel_index
    }
}

/// An area of the drawing that can be clicked or focused.
#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    /// The cluster that a click acts on.
    pub cluster: usize,
    pub target: ClickTarget,
    /// Its kind for the keyboard and for screen readers.
    pub role: ControlRole,
    /// Its name and tooltip.
    pub label: String,
    pub area: Area,
    pub is_selected: bool,
    /// Whether a lesson asks the student to use it.
    pub is_pointed_at: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ControlRole {
    Button,
    /// The button of a replica, with its state.
    Replica(ReplicaState),
    /// A switch, and whether it is on.
    Switch(bool),
}

/// The symbol that shows a grade without relying on its color.
pub(crate) fn grade_sign(grade: Grade) -> char {
    match grade {
        Grade::Good => '✓',
        Grade::Neutral => '–',
        Grade::AtRisk => '△',
        Grade::Broken => '✕',
    }
}
