//! Draws a [`Picture`], in three steps that every page and file shares.
//!
//! 1. [`Drawing::of`] turns the picture into a flat list of shapes, each with a key.
//! 2. A [`Movement`] pairs the shapes of two drawings by those keys, and makes the frames between.
//! 3. [`SceneView`] writes a drawing as SVG into a page, and [`svg_file`] as a file.
//!
//! A drawing has no event handlers. Its controls name their [`Target`](view::picture::Target) in
//! `data-target`, and the page around them listens.

mod application;
mod caches;
mod components;
mod file;
mod item;
mod lists;
mod margins;
mod marks;
mod messages;
mod movement;
mod opened;
mod pd;
mod pen;
mod records;
mod rows;
mod stores;
mod svg;
mod words;

use std::rc::Rc;

use sim::sorted::Order;
use view::Lang;
use view::picture::{Dot, Picture};

pub use file::{SLIDE, SLIDE_SCENE, export, export_slide, slide_file, slide_scene, svg_file};
pub use item::{Area, Color, Control, Item, Role, Shape, Text};
pub use messages::Message;
pub use movement::{MOVEMENT_MS, Movement, Pose, Track};
use pen::Pen;
pub use svg::{SceneView, element, px};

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
    pub items: Vec<Item>,
    /// The frames of a movement share them.
    pub controls: Rc<Vec<Control>>,
    /// The ways that messages take in each panel.
    ways: Vec<messages::Ways>,
}

impl Drawing {
    /// A picture without its messages, which move on a clock of their own.
    pub fn of(picture: &Picture, lang: Lang) -> Drawing {
        let mut drawing = Drawing {
            width: picture.grid.width,
            height: picture.grid.height,
            em: picture.grid.em,
            summary: words::summary(picture, lang),
            ..Drawing::default()
        };
        for side in 0..picture.panels.len() {
            let mut pen = Pen::new(&mut drawing, picture, side, lang);
            margins::draw(&mut pen);
            components::draw(&mut pen);
            pd::draw(&mut pen);
            stores::draw(&mut pen);
            opened::draw(&mut pen);
            application::draw(&mut pen);
            rows::draw(&mut pen);
            caches::draw(&mut pen);
            let ways = messages::Ways::of(&pen);
            drawing.ways.push(ways);
        }
        drawing.items.order_by_key(|item| item.depth);
        drawing
    }

    /// A picture that stands still, with the messages that are under way at its moment.
    pub fn still(picture: &Picture, lang: Lang) -> Drawing {
        let mut drawing = Drawing::of(picture, lang);
        let dots: Vec<&[Dot]> = picture.panels.iter().map(|panel| &panel.messages[..]).collect();
        let messages = drawing.messages(&dots, lang);
        drawing.items.extend(messages.iter().flat_map(Message::placed));
        drawing
    }

    /// Draws some messages, given by panel.
    pub fn messages(&self, dots: &[&[Dot]], lang: Lang) -> Vec<Message> {
        let mut messages = Vec::new();
        for (ways, dots) in self.ways.iter().zip(dots) {
            messages::draw(&mut messages, ways, dots, lang);
        }
        messages
    }

    /// The value of an SVG element's `viewBox`.
    pub fn view_box(&self) -> String {
        format!("0 0 {} {}", px(self.width), px(self.height))
    }

    /// All texts, in the order in which they are painted.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.items.iter().filter_map(|item| match &item.shape {
            Shape::Text(text) => Some(text.words.as_str()),
            Shape::Box(..) | Shape::Glyph(..) | Shape::Curve(_) | Shape::Tear(..) => None,
        })
    }
}
