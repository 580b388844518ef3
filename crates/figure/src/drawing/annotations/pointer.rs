//! Points at the control that a lesson asks the student to use: an outline around it, and a label
//! with a tip. It is added to a finished drawing, so that the label can keep clear of all texts.

use std::rc::Rc;

use view::picture::{Band, ClickTarget, Grid};
use view::{EntityRef, Lang};

use crate::drawing::Drawing;
use crate::drawing::canvas::item::{
    Area, Color, Depth, DrawingItem, ExitAnimation, Glyph, ItemKey, Paint, Shape, Stroke, Weight,
};
use crate::drawing::canvas::pen::{Font, width_in_ems};

/// The height of the label, and the length of its tip, in ems.
const LABEL_HEIGHT: f64 = 1.4;
const TIP_LENGTH: f64 = 0.4;

/// How far the label may rise above its control to clear a name or a badge, in ems.
const LIFTS: [f64; 7] = [0.0, 0.5, 1.0, 1.5, 2.0, 2.5, 3.0];

impl Drawing {
    /// Points at `target`, if the drawing has such a control.
    pub fn point_at(&mut self, target: &ClickTarget, lang: Lang) {
        let Some(outline) = self.outline_around(target) else {
            // A small tile of a map has no switch, but its menu stops and starts the store.
            if let ClickTarget::Switch(stores) = target
                && let [store] = stores[..]
                && self.items.iter().any(|item| item.key.part == "frame")
            {
                self.point_at(&ClickTarget::Entity(EntityRef::Store(store)), lang);
            }
            return;
        };
        for control in Rc::make_mut(&mut self.controls) {
            control.is_pointed_at = control.target == *target;
        }

        let em = self.em;
        let is_switch = matches!(target, ClickTarget::Switch(_));
        let text = lang.text(if is_switch { "picture-use-switch" } else { "picture-select-this" });
        let is_bold = true;
        let width = (width_in_ems(text, is_bold) * Grid::SMALL_TEXT + 1.2) * em;
        let label = self.place_label(outline, width);

        // The tip is the half of a diamond that the label does not cover.
        let is_above = label.band.top < outline.band.top;
        let tip_y = if is_above { label.band.bottom() } else { label.band.top };
        let tip = Shape::Glyph(Glyph::Diamond, (outline.span.middle(), tip_y), TIP_LENGTH * em);
        let shapes = [
            (Shape::Box(outline, 0.6 * em), Paint::outline(Color::Ink, Stroke::Thick)),
            (tip, Paint::fill(Color::Ink)),
            (Shape::Box(label, label.band.height / 2.0), Paint::fill(Color::Ink)),
            (
                Font::small(Color::Paper).bold().text(text, label.center(), em),
                Paint::fill(Color::Paper),
            ),
        ];
        for (index, (shape, paint)) in (0..).zip(shapes) {
            self.items.push(DrawingItem {
                key: ItemKey { panel_index: 0, part: "pointer", ids: (index, 0) },
                shape,
                paint,
                depth: Depth::Label,
                opacity: 1.0,
                exit: ExitAnimation::Fade,
                is_leaving: false,
                weight: Weight::Full,
            });
        }
    }

    /// The area to outline. A replica and a switch can be clicked far beyond their shapes, so they
    /// are outlined by the shape.
    fn outline_around(&self, target: &ClickTarget) -> Option<Area> {
        let control = self.controls.iter().find(|control| control.target == *target)?;
        let shape = |part, ids| {
            let item = self.items.iter().find(|item| (item.key.part, item.key.ids) == (part, ids));
            item.map(|item| &item.shape)
        };
        let own_shape = match target {
            ClickTarget::Entity(EntityRef::Peer(region, store)) => {
                shape("replica", (region.0, store.0))
            }
            ClickTarget::Switch(stores) => shape("switch", (stores.first()?.0, 0)),
            _ => None,
        };
        let margin = 0.3 * self.em;
        Some(match own_shape {
            // A leader's ring is about one and a half times as wide as its symbol.
            Some(Shape::Glyph(_, center, radius)) => {
                Area::centered_at(*center, 2.9 * radius + margin, 2.9 * radius + margin)
            }
            Some(Shape::Box(area, _)) => Area::centered_at(
                area.center(),
                area.span.width + margin,
                area.band.height + margin,
            ),
            _ => control.area,
        })
    }

    /// The lowest place above `outline` at which a label covers no text, or else the place below.
    fn place_label(&self, outline: Area, width: f64) -> Area {
        let em = self.em;
        let x = outline.span.middle().min(self.width - width / 2.0).max(width / 2.0);
        let label_at = |y: f64| Area::centered_at((x, y), width, LABEL_HEIGHT * em);
        let distance = (TIP_LENGTH + LABEL_HEIGHT / 2.0) * em;

        let is_free = |label: &Area| {
            let height = label.band.height + TIP_LENGTH * em;
            let with_tip = Area::new(label.span, Band { height, ..label.band });
            let is_covered = |item: &DrawingItem| {
                let Shape::Text(text) = &item.shape else { return false };
                text.area().overlaps(with_tip)
            };
            label.band.top >= 0.0 && !self.items.iter().any(is_covered)
        };
        let above = LIFTS.map(|lift| label_at(outline.band.top - distance - lift * em));
        above.into_iter().find(is_free).unwrap_or(label_at(outline.band.bottom() + distance))
    }
}
