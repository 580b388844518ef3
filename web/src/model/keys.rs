//! What keys do outside of fields, and where the arrow keys lead within the picture.

use super::{BookmarkMsg, BranchMsg, GraphMsg, Mode, Msg, ScreenMsg, Seek, Sheet, Unit, Way};

/// A key that was pressed where it has no meaning of its own.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Keystroke {
    /// The browser's name for it.
    pub(crate) key: String,
    /// Control, or Command on a Mac.
    pub(crate) with_control: bool,
    pub(crate) with_shift: bool,
    pub(crate) is_full_screen: bool,
}

/// The message of a key. `shortcuts` enables the keys of one character.
pub(crate) fn key_msg(stroke: &Keystroke, mode: Mode, shortcuts: bool) -> Option<Msg> {
    let key = stroke.key.as_str();
    if stroke.with_control {
        return match key {
            "z" | "Z" if stroke.with_shift => Some(Msg::Branch(BranchMsg::Redo)),
            "z" => Some(Msg::Branch(BranchMsg::Undo)),
            "y" => Some(Msg::Branch(BranchMsg::Redo)),
            _ => None,
        };
    }
    // In a small or zoomed window, the playground scrolls.
    let scrolls = matches!(mode, Mode::Playground | Mode::Course) && !stroke.is_full_screen;
    match key {
        "PageUp" | "PageDown" if mode == Mode::Embed => Some(ScreenMsg::Leave.into()),
        "n" | "b" | "h" | "/" if mode == Mode::Embed => None,
        "PageUp" | "PageDown" | "Home" | "End" if scrolls => None,
        "ArrowLeft" => go(Unit::Event, Way::Back),
        "ArrowRight" => go(Unit::Event, Way::Forth),
        "ArrowUp" | "ArrowDown" if !scrolls => Some(Msg::Graph(GraphMsg::FocusPicture)),
        // Presentation remotes send these two.
        "PageDown" => Some(Msg::Step(None)),
        "PageUp" => go(Unit::Command, Way::Back),
        "Escape" => Some(ScreenMsg::Escape.into()),
        "Home" => Some(Msg::Seek(Seek::Moment(sim::Millis::ZERO))),
        "End" => Some(Msg::Seek(Seek::Now)),
        _ if shortcuts => character_msg(key),
        _ => None,
    }
}

fn character_msg(key: &str) -> Option<Msg> {
    match key {
        " " => Some(Msg::TogglePlay),
        "," => go(Unit::Tick, Way::Back),
        "." => go(Unit::Tick, Way::Forth),
        "[" => go(Unit::Command, Way::Back),
        "]" => go(Unit::Command, Way::Forth),
        "f" => go(Unit::Failure, Way::Forth),
        "F" => go(Unit::Failure, Way::Back),
        "d" => Some(Msg::Seek(Seek::Divergence)),
        "n" => Some(Msg::Step(None)),
        "b" => Some(Msg::Bookmark(BookmarkMsg::Toggle)),
        "h" => Some(Msg::Sheet(Some(Sheet::History))),
        "/" => Some(Msg::Graph(GraphMsg::FocusFilter)),
        "?" => Some(Msg::Sheet(Some(Sheet::Keys))),
        "1" | "2" | "3" | "4" | "5" | "6" | "7" | "8" => {
            key.parse().ok().map(|nth: usize| Msg::SetSpeed(nth - 1))
        }
        _ => None,
    }
}

fn go(unit: Unit, way: Way) -> Option<Msg> {
    Some(Msg::Seek(Seek::Go(unit, way)))
}

/// A point in the window, or a direction.
pub(crate) type Point = (i32, i32);

pub(crate) fn direction(key: &str) -> Option<Point> {
    match key {
        "ArrowLeft" => Some((-1, 0)),
        "ArrowRight" => Some((1, 0)),
        "ArrowUp" => Some((0, -1)),
        "ArrowDown" => Some((0, 1)),
        _ => None,
    }
}

/// The index of the next point in a direction. Points in the same row or column come first, so that
/// one walks along a Region past the stores that have no member of it.
pub(crate) fn next_point(points: &[Point], from: Point, (dx, dy): Point) -> Option<usize> {
    /// Points this many pixels apart still count as aligned.
    const TOLERANCE: i32 = 5;
    let ranked = points.iter().enumerate().filter_map(|(index, (x, y))| {
        let (x, y) = (x - from.0, y - from.1);
        let (ahead, aside) = (x * dx + y * dy, (x * dy + y * dx).abs());
        (TOLERANCE < ahead).then_some((TOLERANCE < aside, ahead + 3 * aside, index))
    });
    ranked.min().map(|(.., index)| index)
}
