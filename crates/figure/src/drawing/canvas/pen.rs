//! The `Pen`, with which all parts of one cluster's panel are drawn, and the fitting of text.
//!
//! Static pages cannot measure text, so widths are estimated. A label comes as *wordings*,
//! alternative texts from long to short, of which the first that fits is drawn. `em` is the size of
//! ordinary text in pixels.
//!
//! An `ItemName` identifies a shape from one drawing to the next, so that it can be animated.

use std::rc::Rc;

use sim::sorted::StableSort;
use view::Lang;
use view::export::sanitize_name;
use view::picture::{ClickTarget, Column, Grid, Panel, PanelLayout, Part, Picture, Span};
use view::scene::Omission;
use view::words::names::Naming;

use super::curve::straight_curve;
use super::item::{
    Anchor, Area, Color, Control, ControlRole, Depth, DrawingItem, ExitAnimation, Glyph, ItemKey,
    Paint, Point, Shape, Stroke, TextShape, Weight,
};
use crate::drawing::Drawing;

/// The corner radius of cards and other large boxes, in ems.
pub(crate) const BOX_ROUNDING: f64 = 0.65;

/// The kind of an item and two IDs. Together with the panel they make the item's key, by which
/// animations recognize it in the next drawing.
pub(crate) type ItemName = (&'static str, u64, u64);

/// The size in pixels that a clickable area should have, so that a finger can hit it.
pub(crate) const MIN_CONTROL_PX: f64 = 24.0;

/// The size, weight, anchor and colour of a text.
#[derive(Clone, Copy)]
pub(crate) struct Font {
    pub(crate) ems: f64,
    is_bold: bool,
    anchor: Anchor,
    pub(crate) color: Color,
}

impl Font {
    pub(crate) fn normal(color: Color) -> Font {
        Font { ems: 1.0, is_bold: false, anchor: Anchor::Middle, color }
    }

    pub(crate) fn small(color: Color) -> Font {
        Font { ems: Grid::SMALL_TEXT, ..Font::normal(color) }
    }

    /// A small font that is bold unless it is gray, so that colored labels stand out.
    pub(crate) fn small_label(color: Color) -> Font {
        if color == Color::Soft { Font::small(color) } else { Font::small(color).bold() }
    }

    pub(crate) fn bold(self) -> Font {
        Font { is_bold: true, ..self }
    }

    pub(crate) fn sized(self, ems: f64) -> Font {
        Font { ems, ..self }
    }

    pub(crate) fn align_left(self) -> Font {
        Font { anchor: Anchor::Start, ..self }
    }

    pub(crate) fn align_right(self) -> Font {
        Font { anchor: Anchor::End, ..self }
    }

    /// A text in this font, where ordinary text has the size `em`.
    pub(crate) fn text(self, text: &str, position: Point, em: f64) -> Shape {
        let Font { ems, is_bold, anchor, .. } = self;
        Shape::Text(TextShape {
            content: sanitize_name(text),
            position,
            size: ems * em,
            anchor,
            is_bold,
            emphasis: Vec::new(),
        })
    }
}

/// Draws one panel. Its methods take points relative to the panel's corner.
pub(crate) struct Pen<'a> {
    drawing: &'a mut Drawing,
    pub(crate) picture: &'a Picture,
    pub(crate) panel: &'a Panel,
    pub(crate) layout: &'a PanelLayout,
    pub(crate) panel_index: usize,
    pub(crate) corner: Point,
    pub(crate) em: f64,
    pub(crate) lang: Lang,
    /// The weight of the items that are drawn now.
    weight: Weight,
}

impl<'a> Pen<'a> {
    /// The language, with the names of the panel's stores.
    pub(crate) fn naming(&self) -> Naming<'a> {
        self.panel.hosts.naming(self.lang)
    }

    pub(crate) fn new(
        drawing: &'a mut Drawing,
        picture: &'a Picture,
        panel_index: usize,
        lang: Lang,
    ) -> Pen<'a> {
        let panel = &picture.panels[panel_index];
        Pen {
            drawing,
            picture,
            panel,
            layout: &panel.layout,
            panel_index,
            corner: picture.grid.corners[panel_index],
            em: picture.grid.em,
            lang,
            weight: Weight::Full,
        }
    }

    /// Runs `draw`, whose items get this weight.
    pub(crate) fn with_weight<T>(
        &mut self,
        weight: Weight,
        draw: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let outer = std::mem::replace(&mut self.weight, weight);
        let result = draw(self);
        self.weight = outer;
        result
    }

    /// Runs `draw` for a part, which is pale if both sides of a comparison have it alike.
    pub(crate) fn draw_part<T>(&mut self, part: Part, draw: impl FnOnce(&mut Self) -> T) -> T {
        let is_on_gray = part.card().is_some_and(|column| {
            let card = Weight::for_part(self.panel.prominence(Part::Card(column)));
            card == Weight::Pale && self.panel.columns[column].is_dark()
        });
        let weight = match Weight::for_part(self.panel.prominence(part)) {
            Weight::Full if is_on_gray => Weight::OnGray,
            weight => weight,
        };
        self.with_weight(weight, draw)
    }

    /// Runs `draw` for the labels or lines that a part loses if it is alike and healthy.
    pub(crate) fn draw_detail<T>(&mut self, part: Part, draw: impl FnOnce(&mut Self) -> T) -> T {
        self.with_weight(Weight::for_detail(self.panel.prominence(part)), draw)
    }

    /// The weight of a shape that several parts share. It is pale if they all are.
    pub(crate) fn shared_weight(&self, parts: impl Iterator<Item = Part>) -> Weight {
        parts.map(|part| self.panel.prominence(part)).max().map_or(Weight::Full, Weight::for_part)
    }

    /// Whether the picture shows several clusters side by side.
    pub(crate) fn is_contrast(&self) -> bool {
        self.picture.grid.is_side_by_side()
    }

    /// Whether the scene leaves this part out.
    pub(crate) fn omits(&self, part: Omission) -> bool {
        self.picture.scene.omitted.includes(part)
    }

    /// Whether the scene leaves out the stores of this card.
    pub(crate) fn omits_card(&self, column: &Column) -> bool {
        self.picture.scene.omitted.includes_stores(&column.stores)
    }

    /// Whether the scene leaves out all of these cards, such as those of a zone.
    pub(crate) fn omits_cards(&self, columns: &[Column]) -> bool {
        columns.iter().all(|column| self.omits_card(column))
    }

    /// Each column (one store, or several merged) with its index and the span of its card.
    pub(crate) fn cards(&self) -> impl Iterator<Item = (usize, &'a Column, Span)> + use<'a> {
        let cards = self.panel.columns.iter().zip(&self.layout.cards).enumerate();
        cards.map(|(index, (column, card))| (index, column, *card))
    }

    /// The middle of a column's card.
    pub(crate) fn column_x(&self, column: usize) -> f64 {
        self.layout.cards[column].middle()
    }

    /// The y of the middle of PD's remark.
    pub(crate) fn pd_remark_y(&self) -> f64 {
        let lane = self.layout.pd_gap;
        lane.top + (0.5 * lane.height).min(1.25 * self.em)
    }

    /// `color`, or a light color if the column's card is dark because its store is stopped.
    pub(crate) fn color_on_card(&self, column: usize, color: Color) -> Color {
        if self.panel.columns[column].is_dark() { Color::OnDark } else { color }
    }

    /// Adds an opaque item, and returns it so that the caller can adjust its opacity or exit.
    pub(crate) fn add_shape(
        &mut self,
        name: ItemName,
        depth: Depth,
        shape: Shape,
        paint: Paint,
    ) -> &mut DrawingItem {
        let (part, first_id, second_id) = name;
        let key = ItemKey { panel_index: self.panel_index, part, ids: (first_id, second_id) };
        let shape = shape.moved(self.corner);
        let item = DrawingItem {
            key,
            shape,
            paint,
            depth,
            weight: self.weight,
            opacity: 1.0,
            exit: ExitAnimation::Fade,
            is_leaving: false,
        };
        self.drawing.items.push_mut(item)
    }

    /// Draws a rectangle whose corners have a radius of `rounding` ems.
    pub(crate) fn draw_rect(
        &mut self,
        name: ItemName,
        depth: Depth,
        area: Area,
        rounding: f64,
        paint: Paint,
    ) -> &mut DrawingItem {
        let radius = (rounding * self.em).min(area.band.height / 2.0).min(area.span.width / 2.0);
        self.add_shape(name, depth, Shape::Box(area, radius), paint)
    }

    /// Draws a symbol, such as that of a replica.
    pub(crate) fn draw_glyph(
        &mut self,
        name: ItemName,
        glyph: Glyph,
        center: Point,
        radius: f64,
        paint: Paint,
    ) -> &mut DrawingItem {
        self.add_shape(name, Depth::Mark, Shape::Glyph(glyph, center, radius), paint)
    }

    pub(crate) fn draw_line(
        &mut self,
        name: ItemName,
        from: Point,
        to: Point,
        paint: Paint,
    ) -> &mut DrawingItem {
        self.add_shape(name, Depth::Line, Shape::Curve(straight_curve(from, to)), paint)
    }

    pub(crate) fn draw_text(
        &mut self,
        name: ItemName,
        text: &str,
        position: Point,
        font: Font,
    ) -> &mut DrawingItem {
        self.add_shape(
            name,
            Depth::Label,
            font.text(text, position, self.em),
            Paint::fill(font.color),
        )
    }

    /// Draws the first of `wordings` that fits into `max_width`. Returns whether any does.
    pub(crate) fn draw_first_fitting(
        &mut self,
        name: ItemName,
        wordings: &[impl AsRef<str>],
        position: Point,
        font: Font,
        max_width: f64,
    ) -> bool {
        let Some(text) = self.first_fitting(wordings, font, max_width) else { return false };
        self.draw_text(name, text, position, font);
        true
    }

    /// Draws a text on a rounded background, which keeps lines behind it from crossing the letters.
    /// The pill is moved sideways to stay within the panel. Returns its area.
    pub(crate) fn draw_pill(
        &mut self,
        name: ItemName,
        text: &str,
        (x, y): Point,
        font: Font,
    ) -> Area {
        let width = self.text_width(text, font) + 0.9 * self.em;
        let content = self.layout.content;
        let x = x.min(content.right() - width / 2.0).max(content.left + width / 2.0);
        let area = Area::centered_at((x, y), width, 1.3 * self.em);
        let background = Paint::outline(font.color, Stroke::Thin).with_fill(Color::Paper);
        self.draw_rect(name, Depth::Label, area, 1.0, background);

        // The text is a second item, which needs a key of its own.
        let (part, first_id, second_id) = name;
        self.draw_text((part, first_id, u64::MAX - second_id), text, area.center(), font);
        area
    }

    /// Whether a text that has been drawn so far reaches into `area`.
    pub(crate) fn has_text_in(&self, area: Area) -> bool {
        let area = area.moved(self.corner);
        let mut items = self.drawing.items.iter();
        items.any(|item| matches!(&item.shape, Shape::Text(text) if text.area().overlaps(area)))
    }

    /// The areas of the texts that have been drawn so far, relative to this panel.
    pub(crate) fn text_areas(&self) -> Vec<Area> {
        let (left, top) = self.corner;
        let texts = self.drawing.items.iter().filter_map(|item| match &item.shape {
            Shape::Text(text) => Some(text.area().moved((-left, -top))),
            _ => None,
        });
        texts.collect()
    }

    /// The middles of the texts drawn so far that a vertical line at `x` would cross, from the top.
    pub(crate) fn texts_across(&self, x: f64) -> Vec<f64> {
        let (left, top) = self.corner;
        let mut middles = Vec::new();
        for item in &self.drawing.items {
            if let Shape::Text(text) = &item.shape
                && item.key.panel_index == self.panel_index
            {
                let Area { span, band } = text.area();
                if (span.left..span.right()).contains(&(left + x)) {
                    middles.push(band.middle() - top);
                }
            }
        }
        middles.stable_sort_by(f64::total_cmp);
        middles
    }

    /// Whether this panel has an item of this kind already.
    pub(crate) fn has_item(&self, part: &str) -> bool {
        let mut keys = self.drawing.items.iter().map(|item| item.key);
        keys.any(|key| key.panel_index == self.panel_index && key.part == part)
    }

    pub(crate) fn text_width(&self, text: &str, font: Font) -> f64 {
        width_in_ems(text, font.is_bold) * font.ems * self.em
    }

    /// The first of `wordings` that fits into `max_width`.
    pub(crate) fn first_fitting<'w>(
        &self,
        wordings: &'w [impl AsRef<str>],
        font: Font,
        max_width: f64,
    ) -> Option<&'w str> {
        wordings.iter().map(AsRef::as_ref).find(|text| self.text_width(text, font) <= max_width)
    }

    /// The first of `wordings` that fits into `max_width`, or else the last one, cut short.
    pub(crate) fn fitting_or_ellipsized(
        &self,
        wordings: &[String],
        font: Font,
        max_width: f64,
    ) -> String {
        match self.first_fitting(wordings, font, max_width) {
            Some(text) => text.to_owned(),
            None => self.ellipsized(&wordings[wordings.len() - 1], font, max_width),
        }
    }

    /// `text` in `font` if it fits into `max_width`, and otherwise small, cut short if need be.
    pub(crate) fn fitted(&self, text: &str, font: Font, max_width: f64) -> (String, Font) {
        let is_too_wide = self.text_width(text, font) > max_width;
        let font = if is_too_wide { font.sized(Grid::SMALL_TEXT) } else { font };
        (self.ellipsized(text, font, max_width), font)
    }

    /// `text`, or its beginning and an ellipsis if it is wider than `max_width`.
    pub(crate) fn ellipsized(&self, text: &str, font: Font, max_width: f64) -> String {
        if self.text_width(text, font) <= max_width {
            return text.to_owned();
        }
        // Each step measures the whole prefix, so a very long text is cut down first.
        let mut prefix: String = text.chars().take(120).collect();
        // Two dots stand in for the ellipsis, which `width_in_ems` would take for a wide character.
        while prefix.chars().count() > 1
            && self.text_width(&format!("{prefix}.."), font) > max_width
        {
            prefix.pop();
        }
        format!("{}…", prefix.trim_end())
    }

    /// The name of a node or a group, shortened to `max_width`. Such names differ at their ends, so
    /// a host loses its domain first, and then its beginning: `…kv-07:20161`.
    pub(crate) fn shortened_name(&self, name: &str, font: Font, max_width: f64) -> String {
        if self.text_width(name, font) <= max_width {
            return name.to_owned();
        }
        let (host, port) = name.split_at(name.rfind(':').unwrap_or(name.len()));
        let is_ip_address = host.starts_with(|c: char| c.is_ascii_digit());
        let machine = match host.split_once('.') {
            Some((machine, _domain)) if !is_ip_address => machine,
            Some(_) | None => host,
        };
        let name = [machine, port].concat();
        if self.text_width(&name, font) <= max_width {
            return name;
        }

        let mut room = max_width - self.text_width("…", font);
        let mut start = name.len();
        for (index, character) in name.char_indices().rev() {
            room -= self.text_width(&name[index..index + character.len_utf8()], font);
            if room < 0.0 && start < name.len() {
                break;
            }
            start = index;
        }

        // The rest of a word is dropped too, unless it is much of what is left.
        let end = &name[start..];
        let rest_of_word = end.find(['-', '.', '_']).filter(|length| *length < end.len() / 2);
        format!("…{}", &end[rest_of_word.map_or(0, |length| length + 1)..])
    }

    /// Wraps `text` into lines of `max_width`. Returns `None` if it does not fit into `max_lines`.
    pub(crate) fn wrapped(
        &self,
        text: &str,
        font: Font,
        max_width: f64,
        max_lines: usize,
    ) -> Option<Vec<String>> {
        let lines = wrap(text, max_width / (font.ems * self.em), font.is_bold);
        let fits = lines.len() <= max_lines
            && lines.iter().all(|line| self.text_width(line, font) <= max_width);
        fits.then_some(lines)
    }

    /// Wraps all of `text` into `max_lines`, and returns the lines with their font. That is smaller
    /// than `font` if they would otherwise be wider than `max_width`.
    pub(crate) fn wrapped_whole(
        &self,
        text: &str,
        mut font: Font,
        max_width: f64,
        max_lines: usize,
    ) -> (Vec<String>, Font) {
        // A font of any size needs some room.
        let max_width = max_width.max(self.em);
        loop {
            if let Some(lines) = self.wrapped(text, font, max_width, max_lines) {
                return (lines, font);
            }
            font = font.sized(0.95 * font.ems);
        }
    }

    /// Whether this panel has a control for `target` already.
    pub(crate) fn has_control(&self, target: &ClickTarget) -> bool {
        let mut controls = self.drawing.controls.iter();
        controls.any(|control| control.cluster == self.panel.cluster && control.target == *target)
    }

    /// Makes `area` clickable. `label` is its tooltip and its name for screen readers.
    pub(crate) fn add_control(
        &mut self,
        role: ControlRole,
        target: ClickTarget,
        label: String,
        area: Area,
    ) -> &mut Control {
        let is_selected = self.picture.selected.map(ClickTarget::Entity).as_ref() == Some(&target);
        let cluster = self.panel.cluster;
        let area = area.moved(self.corner);
        let control =
            Control { cluster, target, role, label, area, is_selected, is_pointed_at: false };
        Rc::make_mut(&mut self.drawing.controls).push_mut(control)
    }
}

/// Estimates the width of a text in common interface fonts, since static pictures are made without
/// a browser that could measure it.
pub(crate) fn width_in_ems(text: &str, is_bold: bool) -> f64 {
    let width = |c: char| match c {
        ' ' | 'i' | 'j' | 'l' | '.' | ',' | ':' | '·' | '’' => 0.26,
        'f' | 'r' | 't' | '-' | '(' | ')' | 'I' => 0.36,
        // Quotes are narrow, unless the text is Chinese.
        '“' | '”' if !text.contains(|c| c > '\u{2fff}') => 0.45,
        'm' | 'w' | 'M' | 'W' | '%' => 0.85,
        'A'..='Z' | '×' | '−' => 0.63,
        '\0'..='\u{7f}' => 0.55,
        // Other characters, such as Chinese ones, are as wide as they are tall.
        _ => 1.0,
    };
    let weight = |c: char| if is_bold && c.is_ascii() { 1.05 } else { 1.0 };
    text.chars().map(|c| width(c) * weight(c)).sum()
}

/// Breaks a text into lines at most `max_ems` wide, since SVG does not wrap. Chinese may break
/// after any character, but not before punctuation.
pub(crate) fn wrap(text: &str, max_ems: f64, is_bold: bool) -> Vec<String> {
    // The CJK blocks of Unicode, with their punctuation, begin at U+3000.
    let can_break_after = |c: char| c == ' ' || c > '\u{2fff}';
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_inclusive(can_break_after) {
        let is_punctuation = word.starts_with(['，', '。', '、', '；', '：']);
        let fits =
            |line: &str| width_in_ems(&format!("{line}{}", word.trim_end()), is_bold) <= max_ems;
        match lines.last_mut() {
            Some(line) if is_punctuation || fits(line) => line.push_str(word),
            Some(_) | None => lines.push(word.to_owned()),
        }
    }
    // Most Chinese words have two characters, so a single one on the last line is half a word.
    if let [.., previous, last] = &mut lines[..]
        && last.chars().count() == 1
        && [&*previous, &*last].iter().all(|line| line.ends_with(|c: char| c > '\u{2fff}'))
        && previous.chars().count() > 2
        && let Some(character) = previous.pop()
    {
        last.insert(0, character);
    }
    lines.iter().map(|line| line.trim().to_owned()).collect()
}

/// The first and last index of each run of consecutive items with the same key.
pub(crate) fn equal_ranges<T, K: PartialEq>(
    items: &[T],
    key: impl Fn(&T) -> K,
) -> Vec<(usize, usize)> {
    let mut end = 0;
    let index_range = |chunk: &[T]| {
        let first = end;
        end += chunk.len();
        (first, end - 1)
    };
    items.chunk_by(|a, b| key(a) == key(b)).map(index_range).collect()
}
