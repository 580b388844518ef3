//! Adds the items of one panel to a drawing, and fits words into the room that they have.

use std::rc::Rc;

use view::Lang;
use view::export::plain;
use view::picture::{Column, Grid, Layout, Panel, Picture, Span, Target};

use super::Drawing;
use super::item::{
    Anchor, Area, Color, Control, Depth, Exit, Glyph, Item, Key, Paint, Point, Role, Shape, Stroke,
    Text,
};

/// The kind of an item and its IDs. With the panel, they make its key.
pub(super) type Name = (&'static str, u64, u64);

/// The size, weight, anchor and colour of a text.
#[derive(Clone, Copy)]
pub(super) struct Font {
    pub(super) ems: f64,
    is_bold: bool,
    anchor: Anchor,
    pub(super) color: Color,
}

impl Font {
    pub(super) fn normal(color: Color) -> Font {
        Font { ems: 1.0, is_bold: false, anchor: Anchor::Middle, color }
    }

    pub(super) fn small(color: Color) -> Font {
        Font { ems: Grid::SMALL, ..Font::normal(color) }
    }

    pub(super) fn bold(self) -> Font {
        Font { is_bold: true, ..self }
    }

    pub(super) fn sized(self, ems: f64) -> Font {
        Font { ems, ..self }
    }

    pub(super) fn at_start(self) -> Font {
        Font { anchor: Anchor::Start, ..self }
    }

    pub(super) fn at_end(self) -> Font {
        Font { anchor: Anchor::End, ..self }
    }

    /// A text in this font, where ordinary text has the size `em`.
    pub(super) fn text(self, words: &str, at: Point, em: f64) -> Shape {
        let Font { ems, is_bold, anchor, .. } = self;
        Shape::Text(Text { words: plain(words), at, size: ems * em, anchor, is_bold })
    }
}

/// Draws one panel. Its methods take points relative to the panel's corner.
pub(super) struct Pen<'a> {
    drawing: &'a mut Drawing,
    pub(super) picture: &'a Picture,
    pub(super) panel: &'a Panel,
    pub(super) layout: &'a Layout,
    pub(super) side: usize,
    pub(super) corner: Point,
    pub(super) em: f64,
    pub(super) lang: Lang,
}

impl<'a> Pen<'a> {
    pub(super) fn new(
        drawing: &'a mut Drawing,
        picture: &'a Picture,
        side: usize,
        lang: Lang,
    ) -> Pen<'a> {
        let (panel, corner, em) =
            (&picture.panels[side], picture.grid.corners[side], picture.grid.em);
        Pen { drawing, picture, panel, layout: &panel.layout, side, corner, em, lang }
    }

    pub(super) fn is_contrast(&self) -> bool {
        self.picture.grid.is_contrast()
    }

    /// Each column with its place and its card.
    pub(super) fn cards(&self) -> impl Iterator<Item = (usize, &'a Column, Span)> + use<'a> {
        let cards = self.panel.columns.iter().zip(&self.layout.cards).enumerate();
        cards.map(|(at, (column, card))| (at, column, *card))
    }

    /// The middle of a column's card.
    pub(super) fn x(&self, column: usize) -> f64 {
        self.layout.cards[column].middle()
    }

    /// A colour as it can be read on a column's card, which is dark if the store is stopped.
    pub(super) fn on_card(&self, column: usize, color: Color) -> Color {
        if self.panel.columns[column].is_running { color } else { Color::OnDark }
    }

    pub(super) fn add(
        &mut self,
        name: Name,
        depth: Depth,
        shape: Shape,
        paint: Paint,
    ) -> &mut Item {
        let key = Key { side: self.side, part: name.0, ids: (name.1, name.2) };
        let shape = shape.moved(self.corner);
        let item =
            Item { key, shape, paint, depth, opacity: 1.0, exit: Exit::Fade, is_leaving: false };
        self.drawing.items.push_mut(item)
    }

    /// A rectangle whose corners have a radius of `rounding` ems.
    pub(super) fn rect(
        &mut self,
        name: Name,
        depth: Depth,
        area: Area,
        rounding: f64,
        paint: Paint,
    ) -> &mut Item {
        let radius = (rounding * self.em).min(area.band.height / 2.0).min(area.span.width / 2.0);
        self.add(name, depth, Shape::Box(area, radius), paint)
    }

    pub(super) fn glyph(
        &mut self,
        name: Name,
        glyph: Glyph,
        center: Point,
        radius: f64,
        paint: Paint,
    ) -> &mut Item {
        self.add(name, Depth::Mark, Shape::Glyph(glyph, center, radius), paint)
    }

    pub(super) fn line(&mut self, name: Name, from: Point, to: Point, paint: Paint) -> &mut Item {
        self.add(name, Depth::Line, Shape::Curve(straight(from, to)), paint)
    }

    pub(super) fn write(&mut self, name: Name, words: &str, at: Point, font: Font) -> &mut Item {
        self.add(name, Depth::Label, font.text(words, at, self.em), Paint::fill(font.color))
    }

    /// Writes the first of some wordings that fits. Returns whether one does.
    pub(super) fn write_fitting(
        &mut self,
        name: Name,
        wordings: &[impl AsRef<str>],
        at: Point,
        font: Font,
        room: f64,
    ) -> bool {
        let Some(words) = self.fitting(wordings, font, room) else { return false };
        self.write(name, words, at, font);
        true
    }

    /// A text on a rounded ground, which keeps lines behind it from crossing the letters. It is
    /// moved sideways to stay within the panel. Returns its area.
    pub(super) fn pill(&mut self, name: Name, words: &str, at: Point, font: Font) -> Area {
        let (width, content) = (self.width(words, font) + 0.9 * self.em, self.layout.content);
        let x = at.0.min(content.right() - width / 2.0).max(content.left + width / 2.0);
        let area = Area::around((x, at.1), width, 1.3 * self.em);
        let ground = Paint::line(font.color, Stroke::Thin).over(Color::Paper);
        self.rect(name, Depth::Label, area, 1.0, ground);
        // The words are a second item, which needs a key of its own.
        self.write((name.0, name.1, u64::MAX - name.2), words, area.center(), font);
        area
    }

    pub(super) fn width(&self, words: &str, font: Font) -> f64 {
        width_in_ems(words, font.is_bold) * font.ems * self.em
    }

    /// The first of some wordings that fits into a width.
    pub(super) fn fitting<'w>(
        &self,
        wordings: &'w [impl AsRef<str>],
        font: Font,
        room: f64,
    ) -> Option<&'w str> {
        wordings.iter().map(AsRef::as_ref).find(|words| self.width(words, font) <= room)
    }

    /// A text, or its beginning and an ellipsis if it is too wide.
    pub(super) fn clipped(&self, words: &str, font: Font, room: f64) -> String {
        if self.width(words, font) <= room {
            return words.to_owned();
        }
        let mut kept: String = words.chars().take(120).collect();
        while kept.chars().count() > 1 && self.width(&format!("{kept}.."), font) > room {
            kept.pop();
        }
        format!("{}…", kept.trim_end())
    }

    /// A text in at most `most` lines of a width; `None` if it needs more.
    pub(super) fn wrapped(
        &self,
        words: &str,
        font: Font,
        room: f64,
        most: usize,
    ) -> Option<Vec<String>> {
        let lines = wrap(words, room / (font.ems * self.em), font.is_bold);
        let fits = lines.len() <= most && lines.iter().all(|line| self.width(line, font) <= room);
        fits.then_some(lines)
    }

    pub(super) fn control(&mut self, role: Role, target: Target, label: String, area: Area) {
        let is_selected = self.picture.selected.map(Target::Entity).as_ref() == Some(&target);
        let (cluster, area) = (self.panel.cluster, area.moved(self.corner));
        let control = Control { cluster, target, role, label, area, is_selected };
        Rc::make_mut(&mut self.drawing.controls).push(control);
    }
}

/// A straight line as a curve, so that it can bend into an arc.
pub(super) fn straight(from: Point, to: Point) -> [Point; 3] {
    [from, (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1)), to]
}

/// An estimate for common interface fonts: static pictures are made where nothing can be measured.
pub(super) fn width_in_ems(text: &str, is_bold: bool) -> f64 {
    let width = |c: char| match c {
        ' ' | 'i' | 'j' | 'l' | '.' | ',' | ':' | '·' | '’' => 0.26,
        'f' | 'r' | 't' | '-' | '(' | ')' | 'I' => 0.36,
        '“' | '”' => 0.45,
        'm' | 'w' | 'M' | 'W' | '%' => 0.85,
        'A'..='Z' | '×' | '−' => 0.63,
        '\0'..='\u{7f}' => 0.55,
        _ => 1.0,
    };
    let weight = |c: char| if is_bold && c.is_ascii() { 1.05 } else { 1.0 };
    text.chars().map(|c| width(c) * weight(c)).sum()
}

/// Breaks a text into lines of at most `ems`, since SVG does not wrap. Chinese breaks after any
/// character, but not before punctuation.
pub(super) fn wrap(text: &str, ems: f64, is_bold: bool) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_inclusive(|c| c == ' ' || c > '\u{2fff}') {
        let is_punctuation = word.starts_with(['，', '。', '、', '；', '：']);
        let fits = |line: &str| width_in_ems(&format!("{line}{}", word.trim_end()), is_bold) <= ems;
        match lines.last_mut() {
            Some(line) if is_punctuation || fits(line) => line.push_str(word),
            Some(_) | None => lines.push(word.to_owned()),
        }
    }
    lines.iter().map(|line| line.trim().to_owned()).collect()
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
