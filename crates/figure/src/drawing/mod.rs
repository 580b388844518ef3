//! Draws a [`Picture`], in three steps that every page and file shares.
//!
//! 1. [`Drawing::from_picture`] turns the picture into a flat list of shapes, each with a key.
//! 2. A [`Movement`] pairs the shapes of two drawings by those keys, and makes the frames between.
//! 3. [`SceneView`] writes a drawing as SVG into a page, and [`svg_file`] as a file.
//!
//! A picture has one *panel* for each cluster shown; two or more side by side are a *contrast*. In
//! a panel, PD's *bar* is at the top, each store is a *card* below it, and the *gutter* on the left
//! holds labels. Each folder except `canvas` is named after the part that it draws with the `Pen`,
//! so start at `canvas/pen.rs`. A part has its own labels and descriptions, and uses only the
//! modules declared before it. Lengths are multiples of `em`, the size of ordinary text.
//!
//! A drawing has no event handlers. Its controls name their [`view::picture::ClickTarget`] in
//! `data-target`, and the page around them listens.

mod canvas;
mod replicas;
mod table_labels;
mod decisions;
mod cards;
mod close_view;
mod pd_bar;
mod overview;
mod annotations;
mod key_ranges;
mod map;
mod sequence_notes;
mod sequence;
mod motion;
mod summary;
mod file_heading;
mod file;

use std::rc::Rc;

use sim::RegionId;
use sim::sorted::StableSort;
use view::Lang;
use view::picture::{Dot, Picture};

pub use annotations::large_value::spoken_value;
pub(crate) use annotations::large_value::value_and_label;
use annotations::{margins, verdict};
pub use canvas::item::{Area, Color, Control, ControlRole, DrawingItem, Shape, TextShape, Weight};
use canvas::pen::Pen;
pub(crate) use canvas::pen::{width_in_ems, wrap};
pub use canvas::svg::{SceneView, element, opacity_text, px};
use cards::{caches, stores};
use close_view::{application, region_detail};
pub(crate) use file::{
    ROW_WIDTH, RowKind, TextRow, sentence_parts, slide_file_with_rows, slide_scene_size,
    svg_file_with_rows,
};
pub use file::{SLIDE_SCENE_SIZE, SLIDE_SIZE, export, export_slide, slide_file, svg_file};
pub use motion::messages::DrawnMessage;
pub use motion::movement::{MOVEMENT_MS, Movement, Pose, Track};
use motion::{messages, movement};
use overview::{data_path, rows};
use pd_bar::{components, pd};

/// The colours and fonts of all pages.
pub const TOKENS_CSS: &str = include_str!("../../assets/tokens.css");

pub const PICTURE_CSS: &str = include_str!("../../assets/picture.css");

/// The shapes of a scene at one instant, in the order in which they are painted.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    pub width: f64,
    pub height: f64,
    /// The size of ordinary text. Line widths are relative to it.
    pub em: f64,
    /// The picture in a sentence, for screen readers.
    pub summary: String,
    /// The language of the texts.
    lang: Lang,
    pub items: Vec<DrawingItem>,
    /// In the order of their items. Only a [`Movement::grouped_frame`] has any.
    fading_groups: Vec<movement::FadingGroup>,
    /// The clickable areas. The frames of a movement share them.
    pub controls: Rc<Vec<Control>>,
    /// The Region that is shown from close by, if any.
    region: Option<RegionId>,
    /// The index of the first panel that is drawn. A cropped picture may leave out earlier ones.
    first_panel: usize,
    /// For each drawn panel, the paths along which messages fly.
    message_paths: Vec<messages::MessagePaths>,
}

impl Drawing {
    /// Draws a picture, except for its messages, which are animated separately.
    pub fn from_picture(picture: &Picture, lang: Lang) -> Drawing {
        let drawn_panels = match picture.grid.only_panel {
            Some(index) => index..index + 1,
            None => 0..picture.panels.len(),
        };
        let mut drawing = Drawing {
            width: picture.grid.width,
            height: picture.grid.height,
            em: picture.grid.em,
            summary: summary::describe(picture, lang),
            lang,
            region: picture.scene.region(),
            first_panel: drawn_panels.start,
            ..Drawing::default()
        };
        for panel_index in drawn_panels {
            let mut pen = Pen::new(&mut drawing, picture, panel_index, lang);
            if let Some(panel) = &pen.panel.sequence {
                sequence::draw(&mut pen, panel);
                continue;
            }
            margins::draw_head(&mut pen);
            if let Some(ranges) = &pen.panel.key_ranges {
                key_ranges::draw(&mut pen, ranges);
            } else if let Some(map) = &pen.panel.map {
                map::draw(&mut pen, map);
                margins::draw_notes(&mut pen);
            } else {
                draw_cards(&mut pen);
            }
            decisions::draw(&mut pen);
            let paths = messages::MessagePaths::new(&pen);
            drawing.message_paths.push(paths);
        }
        drawing.items.stable_sort_by_key(|item| item.depth);
        drawing
    }

    /// Draws a static picture, including the messages that are in flight at its moment.
    pub fn with_still_messages(picture: &Picture, lang: Lang) -> Drawing {
        let mut drawing = Drawing::from_picture(picture, lang);
        let dots: Vec<&[Dot]> = picture.panels.iter().map(|panel| &panel.messages[..]).collect();
        let messages = drawing.draw_messages(&dots, lang);
        drawing.items.extend(messages.iter().flat_map(DrawnMessage::placed_shapes));
        drawing
    }

    /// Draws messages in flight. `dots` has one slice of them for each panel.
    pub fn draw_messages(&self, dots: &[&[Dot]], lang: Lang) -> Vec<DrawnMessage> {
        let mut messages = Vec::new();
        for (paths, dots) in self.message_paths.iter().zip(dots.iter().skip(self.first_panel)) {
            messages::draw(&mut messages, self, paths, dots, lang);
        }
        // A message with a label has more shapes. It is painted later, so that no dot covers it.
        messages.stable_sort_by_key(|message| message.shapes.len());
        messages
    }

    /// The value of an SVG element's `viewBox`.
    pub fn view_box(&self) -> String {
        format!("0 0 {} {}", px(self.width), px(self.height))
    }

    /// All texts, in the order in which they are painted.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.items.iter().filter_map(|item| match &item.shape {
            Shape::Text(text) => Some(text.content.as_str()),
            Shape::Box(..) | Shape::Glyph(..) | Shape::Curve(_) | Shape::Tear(..) => None,
        })
    }
}

/// Draws a panel in which each store is a card: one Region, or the whole cluster.
fn draw_cards(pen: &mut Pen<'_>) {
    margins::draw_notes(pen);
    components::draw(pen);
    pd::draw(pen);
    stores::draw(pen);
    region_detail::draw(pen);
    application::draw(pen);
    data_path::draw(pen);
    rows::draw(pen);
    caches::draw(pen);
    verdict::draw_in_gutter(pen);
}
