//! A drawing as SVG elements.

use std::f64::consts::TAU;
use std::rc::Rc;

use sim::sorted::SortedSet;
use yew::virtual_dom::VNode;
use yew::{Component, Context, Html, Properties, classes, html};

use super::Drawing;
use super::item::{Anchor, Area, Control, Glyph, Item, Point, Role, Shape, Stroke};

#[derive(Clone, Properties)]
pub struct Props {
    pub drawing: Rc<Drawing>,
    /// Whether its parts are controls. Otherwise it is one image.
    #[prop_or_default]
    pub interactive: bool,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.drawing, &other.drawing) && self.interactive == other.interactive
    }
}

/// The one component that draws every scene, live or static.
pub struct SceneView;

impl Component for SceneView {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        SceneView
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { drawing, interactive } = ctx.props();
        html! {
            <svg class="picture" viewBox={drawing.view_box()}
                font-size={px(drawing.em)} aria-label={drawing.summary.clone()}
                role={if *interactive { "group" } else { "img" }}>
                <g class="p-shapes" aria-hidden="true">{ for keyed(&drawing.items) }</g>
                if *interactive {
                    <Controls controls={drawing.controls.clone()} />
                }
            </svg>
        }
    }
}

/// The elements of some items. With their keys, one that comes or goes leaves the others alone.
fn keyed(items: &[Item]) -> impl Iterator<Item = Html> {
    let mut taken = SortedSet::new();
    items.iter().map(move |item| {
        // During a movement several items have one key, such as the pieces of a replica.
        let mut key = item.key.number() ^ u32::from(item.is_leaving) << 31;
        while !taken.insert(key) {
            key = key.wrapping_add(1);
        }
        let mut element = element(item);
        if let VNode::VTag(tag) = &mut element {
            Rc::make_mut(tag).key = Some(key.into());
        }
        element
    })
}

#[derive(PartialEq, Properties)]
struct ControlsProps {
    controls: Rc<Vec<Control>>,
}

/// The controls lie over the shapes and do not take part in movements. Their keys keep the focus on
/// a part while others come and go.
#[yew::component]
fn Controls(props: &ControlsProps) -> Html {
    let of_cluster = |controls: &[Control]| {
        let cluster = controls[0].cluster;
        let controls = controls.iter().map(control);
        html! { <g key={cluster} data-world={cluster.to_string()}>{ for controls }</g> }
    };
    props.controls.chunk_by(|a, b| a.cluster == b.cluster).map(of_cluster).collect()
}

fn control(control: &Control) -> Html {
    let (role, checked, mark) = match control.role {
        Role::Button => ("button", None, None),
        Role::Replica(mark) => ("button", None, Some(mark.name())),
        Role::Switch(is_on) => ("switch", Some(is_on.to_string()), None),
    };
    let (target, Area { span, band }) = (control.target.to_string(), control.area);
    html! {
        <g key={target.clone()} data-target={target.clone()} {role} aria-checked={checked}
            data-mark={mark} tabindex={if mark.is_some() { "-1" } else { "0" }}>
            <title>{ control.label.clone() }</title>
            <rect class={classes!("p-hit", control.is_selected.then_some("p-selected"))} rx="6"
                x={px(span.left)} y={px(band.top)}
                width={px(span.width)} height={px(band.height)} />
        </g>
    }
}

/// One item. Every shape but text is a path, so that a frame rarely replaces an element.
pub fn element(item: &Item) -> Html {
    let mut paint = ["f-", item.paint.fill.map_or("none", |color| color.name())].concat();
    if let Some((color, stroke)) = item.paint.stroke {
        let stroke = match stroke {
            Stroke::Thin => "p-thin",
            Stroke::Thick => "p-thick",
            Stroke::Dashed => "p-dashed",
            Stroke::Dotted => "p-dotted",
        };
        paint.extend([" s-", color.name(), " ", stroke]);
    }
    let opacity = (item.opacity < 0.995).then(|| format!("0.{:02}", (item.opacity * 100.0) as u32));
    let Shape::Text(text) = &item.shape else {
        return html! { <path class={paint} d={outline(&item.shape)} {opacity} /> };
    };
    let anchor = match text.anchor {
        Anchor::Start => None,
        Anchor::Middle => Some("middle"),
        Anchor::End => Some("end"),
    };
    html! {
        <text class={paint} x={px(text.at.0)} y={px(text.at.1 + 0.35 * text.size)} {opacity}
            font-size={px(text.size)} font-weight={text.is_bold.then_some("600")}
            text-anchor={anchor}>{ text.words.clone() }</text>
    }
}

/// The path data of a shape.
fn outline(shape: &Shape) -> String {
    let mut path = Path(String::with_capacity(128));
    match *shape {
        Shape::Box(Area { span, band }, radius) => {
            let (width, height) = (span.width - 2.0 * radius, band.height - 2.0 * radius);
            path.add('M', &[span.left + radius, band.top]);
            path.add('h', &[width]).arc(radius, (radius, radius));
            path.add('v', &[height]).arc(radius, (-radius, radius));
            path.add('h', &[-width]).arc(radius, (-radius, -radius));
            path.add('v', &[-height]).arc(radius, (radius, -radius));
            path.add('z', &[]);
        }
        Shape::Glyph(glyph, center, radius) => path.glyph(glyph, center, radius),
        Shape::Curve([from, via, to]) => {
            path.add('M', &[from.0, from.1]).add('Q', &[via.0, via.1, to.0, to.1]);
        }
        Shape::Tear(Area { span, band }) => {
            let teeth = (band.height / (1.6 * span.width)).ceil().max(2.0);
            path.add('M', &[span.left, band.top]);
            for tooth in 0..teeth as usize {
                let across = if tooth % 2 == 0 { span.width } else { -span.width };
                path.add('l', &[across, band.height / teeth]);
            }
        }
        Shape::Text(_) => {}
    }
    path.0
}

struct Path(String);

impl Path {
    fn add(&mut self, command: char, numbers: &[f64]) -> &mut Path {
        self.0.push(command);
        for (at, number) in numbers.iter().enumerate() {
            if at > 0 {
                self.0.push(' ');
            }
            write_px(&mut self.0, *number);
        }
        self
    }

    /// A clockwise arc of at most half a circle.
    fn arc(&mut self, radius: f64, by: Point) -> &mut Path {
        self.add('a', &[radius, radius, 0.0, 0.0, 1.0, by.0, by.1])
    }

    fn glyph(&mut self, glyph: Glyph, (x, y): Point, radius: f64) {
        // Halves of a circle only meet if the diameter is exactly twice the rounded radius.
        let r = (radius * 10.0).round() / 10.0;
        match glyph {
            Glyph::Circle => {
                self.add('M', &[x, y - r]).arc(r, (0.0, 2.0 * r)).arc(r, (0.0, -2.0 * r));
                self.add('z', &[])
            }
            Glyph::HalfCircle => self.add('M', &[x, y + r]).arc(r, (0.0, -2.0 * r)).add('z', &[]),
            Glyph::Diamond => {
                self.add('M', &[x, y - r, x + r, y, x, y + r, x - r, y]).add('z', &[])
            }
            Glyph::Square => self
                .add('M', &[x - r, y - r, x + r, y - r, x + r, y + r, x - r, y + r])
                .add('z', &[]),
            Glyph::Slash => self.add('M', &[x - r, y + r, x + r, y - r]),
            Glyph::Timer(share) => {
                let (sin, cos) = (TAU * share.clamp(0.01, 0.99)).sin_cos();
                let is_long = f64::from(u8::from(share > 0.5));
                self.add('M', &[x, y - r])
                    .add('A', &[r, r, 0.0, is_long, 1.0, x + r * sin, y - r * cos])
            }
            Glyph::Shard(quarter) => {
                let right = if quarter < 2 { r } else { -r };
                let down = if quarter == 1 || quarter == 2 { r } else { -r };
                self.add('M', &[x, y, x + right, y, x, y + down]).add('z', &[])
            }
        };
    }
}

/// A length, to a tenth of a pixel.
pub fn px(value: f64) -> String {
    let mut text = String::new();
    write_px(&mut text, value);
    text
}

/// A frame of a movement writes thousands of lengths, for which `write!` is too slow.
fn write_px(text: &mut String, value: f64) {
    let tenths = (value * 10.0).round() as i32;
    if tenths < 0 {
        text.push('-');
    }
    let (whole, digit) = (tenths.unsigned_abs() / 10, tenths.unsigned_abs() % 10);
    write_digits(text, whole);
    if digit != 0 {
        text.push('.');
        write_digits(text, digit);
    }
}

fn write_digits(text: &mut String, number: u32) {
    if 10 <= number {
        write_digits(text, number / 10);
    }
    text.push(char::from(b'0' + (number % 10) as u8));
}
