//! The elements that all parts of the drawing are made of.

use view::Lang;
use view::export::plain;
use view::picture::{Band, Layout, Picture, Target};
use yew::{Classes, Html, classes, html};

/// The size of small text, in ems. `picture.css` has the same.
pub(super) const SMALL: f64 = 0.87;

/// A picture and how it is drawn.
pub(super) struct Pen<'a> {
    pub(super) picture: &'a Picture,
    pub(super) layout: &'a Layout,
    pub(super) em: f64,
    pub(super) lang: Lang,
    is_interactive: bool,
}

/// A rectangle.
#[derive(Clone, Copy)]
pub(super) struct Area {
    pub(super) left: f64,
    pub(super) width: f64,
    pub(super) band: Band,
}

impl Area {
    pub(super) fn around(x: f64, y: f64, width: f64, height: f64) -> Area {
        Area { left: x - width / 2.0, width, band: Band { top: y - height / 2.0, height } }
    }

    pub(super) fn right(self) -> f64 {
        self.left + self.width
    }

    pub(super) fn middle(self) -> f64 {
        self.left + self.width / 2.0
    }

    pub(super) fn overlaps(self, other: Area) -> bool {
        self.left < other.right()
            && other.left < self.right()
            && self.band.top < other.band.bottom()
            && other.band.top < self.band.bottom()
    }
}

/// What a control is to the keyboard and to screen readers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Control {
    Button,
    /// A button that Tab skips, because there are too many of its kind.
    Cell,
    /// A button that opens a Region, and whether that is open.
    Disclosure(bool),
    Switch(bool),
}

impl<'a> Pen<'a> {
    pub(super) fn new(picture: &'a Picture, lang: Lang, is_interactive: bool) -> Pen<'a> {
        Pen { picture, layout: &picture.layout, em: picture.layout.em, lang, is_interactive }
    }

    /// The part of a stripe that the cards from `first` to `last` cover.
    pub(super) fn cards(&self, first: usize, last: usize, band: Band) -> Area {
        let (layout, card) = (self.layout, self.layout.card());
        let width = layout.x(last) - layout.x(first) + card;
        Area { left: layout.x(first) - card / 2.0, width, band }
    }

    /// A line of text whose middle is at the height `y`.
    pub(super) fn text(&self, class: impl Into<Classes>, x: f64, y: f64, text: &str) -> Html {
        let class = class.into();
        html! { <text {class} x={px(x)} y={px(y + 0.33 * self.em)}>{ text.to_owned() }</text> }
    }

    /// The first of the wordings that fits as small text, or else the beginning of the last.
    pub(super) fn fit(&self, wordings: &[&str], room: f64) -> String {
        let fits = |text: &str| width_in_ems(text) * SMALL * self.em <= room;
        let chosen = wordings.iter().find(|text| fits(text)).or(wordings.last());
        let mut text = plain(chosen.unwrap_or(&""));
        if fits(&text) {
            return text;
        }
        while 1 < text.chars().count() && !fits(&format!("{text}..")) {
            text.pop();
        }
        format!("{}…", text.trim_end())
    }

    /// The area of a label with a border, kept within the picture.
    pub(super) fn pill_area(&self, x: f64, y: f64, text: &str) -> Area {
        let width = (width_in_ems(text) * SMALL + 1.2) * self.em;
        let x = x.min(self.layout.width - width / 2.0 - 1.0).max(width / 2.0 + 1.0);
        Area::around(x, y, width, 1.45 * self.em)
    }

    pub(super) fn pill(&self, tone: &'static str, area: Area, text: &str) -> Html {
        let label = self.text("p-small p-middle", area.middle(), area.band.middle(), text);
        group(classes!("p-pill", tone), [rect("", area, area.band.height / 2.0), label])
    }

    /// Makes `content` a control that covers `area`. Its title is both name and tooltip.
    pub(super) fn control(
        &self,
        control: Control,
        target: &Target,
        label: &str,
        area: Area,
        content: Html,
    ) -> Html {
        if !self.is_interactive {
            return content;
        }
        let (role, checked, expanded) = match control {
            Control::Switch(is_on) => ("switch", Some(is_on.to_string()), None),
            Control::Disclosure(is_open) => ("button", None, Some(is_open.to_string())),
            Control::Button | Control::Cell => ("button", None, None),
        };
        let is_selected = self.picture.selected.map(Target::Entity).as_ref() == Some(target);
        html! {
            <g data-target={target.to_string()} {role}
                aria-checked={checked} aria-expanded={expanded}
                tabindex={if control == Control::Cell { "-1" } else { "0" }}>
                <title>{ label.to_owned() }</title>
                { rect(classes!("p-hit", is_selected.then_some("p-selected")), area, 5.0) }
                { content }
            </g>
        }
    }
}

/// A coordinate, to a tenth of a pixel.
pub(super) fn px(value: f64) -> String {
    let tenths = (value * 10.0).round() as i64;
    match (tenths.abs() % 10, if tenths < 0 { "-" } else { "" }) {
        (0, _) => (tenths / 10).to_string(),
        (digit, sign) => format!("{sign}{}.{digit}", tenths.abs() / 10),
    }
}

pub(super) fn group(class: impl Into<Classes>, parts: impl IntoIterator<Item = Html>) -> Html {
    let class = class.into();
    html! { <g {class}>{ for parts }</g> }
}

pub(super) fn rect(class: impl Into<Classes>, area: Area, radius: f64) -> Html {
    let class = class.into();
    html! {
        <rect {class} x={px(area.left)} y={px(area.band.top)} rx={px(radius)}
            width={px(area.width.max(0.0))} height={px(area.band.height.max(0.0))} />
    }
}

pub(super) fn path(class: impl Into<Classes>, d: String) -> Html {
    let class = class.into();
    html! { <path {class} {d} /> }
}

pub(super) fn circle(class: impl Into<Classes>, x: f64, y: f64, radius: f64) -> Html {
    let class = class.into();
    html! { <circle {class} cx={px(x)} cy={px(y)} r={px(radius)} /> }
}

pub(super) fn horizontal(class: impl Into<Classes>, from: f64, to: f64, y: f64) -> Html {
    path(class, format!("M{} {}H{}", px(from), px(y), px(to)))
}

/// A curve between two points at the height `y`, which rises by `rise` in its middle.
pub(super) fn arc(class: impl Into<Classes>, from: f64, to: f64, y: f64, rise: f64) -> Html {
    let (middle, top) = (px(f64::midpoint(from, to)), px(y - 2.0 * rise));
    path(class, format!("M{} {y}Q{middle} {top} {} {y}", px(from), px(to), y = px(y)))
}

/// A share of a ring, clockwise from the top.
pub(super) fn ring(class: &'static str, x: f64, y: f64, radius: f64, share: f64) -> Html {
    let length = std::f64::consts::TAU * radius;
    html! {
        <circle {class} r={px(radius)}
            transform={format!("translate({} {})rotate(-90)", px(x), px(y))}
            stroke-dasharray={format!("{} {}", px(length * share), px(length))} />
    }
}

/// An estimate for common interface fonts: static pictures are made where nothing can be measured.
pub(super) fn width_in_ems(text: &str) -> f64 {
    let width = |c: char| match c {
        ' ' | 'i' | 'j' | 'l' | '.' | ',' | ':' | '·' => 0.28,
        'f' | 'r' | 't' | '-' | '(' | ')' | 'I' => 0.39,
        'm' | 'w' | 'M' | 'W' | '%' => 0.9,
        'A'..='Z' => 0.66,
        '\0'..='\u{7f}' => 0.58,
        _ => 1.0,
    };
    text.chars().map(width).sum()
}

/// The first and last place of each run of neighbors with the same key.
pub(super) fn runs<T, K: PartialEq>(items: &[T], key: impl Fn(&T) -> K) -> Vec<(usize, usize)> {
    let mut next = 0;
    let run = |chunk: &[T]| {
        next += chunk.len();
        (next - chunk.len(), next - 1)
    };
    items.chunk_by(|a, b| key(a) == key(b)).map(run).collect()
}
