//! Renders a drawing as SVG elements with Yew: its items (shapes), and over them its controls
//! (invisible clickable areas).

use std::f64::consts::TAU;
use std::rc::Rc;

use sim::sorted::SortedSet;
use view::picture::ClickTarget;
use yew::virtual_dom::{AttributeOrProperty, Attributes, VNode, VTag};
use yew::{AttrValue, Component, Context, Html, Properties, classes, html};

use super::item::{
    Anchor, Area, Control, ControlRole, DOT_PITCH, DOTS_PER_LINE, DrawingItem, Glyph, Point, Shape,
    Stroke, TextShape, Weight,
};
use crate::drawing::Drawing;

#[derive(Clone, Properties)]
pub struct SceneViewProps {
    pub drawing: Rc<Drawing>,
    /// Whether the drawing's controls are rendered. Otherwise it is a single image.
    #[prop_or_default]
    pub interactive: bool,
}

impl PartialEq for SceneViewProps {
    fn eq(&self, other: &SceneViewProps) -> bool {
        Rc::ptr_eq(&self.drawing, &other.drawing) && self.interactive == other.interactive
    }
}

/// The one component that draws every scene, live or static.
pub struct SceneView;

impl Component for SceneView {
    type Message = ();
    type Properties = SceneViewProps;

    fn create(_: &Context<Self>) -> Self {
        SceneView
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let SceneViewProps { drawing, interactive } = ctx.props();
        html! {
            <svg class="picture" viewBox={drawing.view_box()}
                font-size={px(drawing.em)} aria-label={drawing.summary.clone()}
                role={if *interactive { "group" } else { "img" }}>
                <g class="p-shapes" aria-hidden="true">{ for keyed_elements(drawing) }</g>
                if *interactive {
                    <Controls controls={drawing.controls.clone()} />
                }
            </svg>
        }
    }
}

/// The elements of a drawing's fading groups and other items. Each has a Yew key, so that adding or
/// removing one does not rebuild the others.
fn keyed_elements(drawing: &Drawing) -> Vec<Html> {
    let mut used_keys = SortedSet::new();
    let mut groups = drawing.fading_groups.iter().peekable();
    let mut elements = Vec::new();
    let mut index = 0;
    while let Some(item) = drawing.items.get(index) {
        let key = unique_key(item, &mut used_keys);
        if let Some(group) = groups.next_if(|group| group.items.start == index) {
            elements.push(html! {
                <g {key} opacity={opacity_attribute(group.opacity)}>
                    <Shapes items={drawing.items[group.items.clone()].to_vec()} />
                </g>
            });
            index = group.items.end;
        } else {
            let mut element = element(item);
            if let VNode::VTag(tag) = &mut element {
                Rc::make_mut(tag).key = Some(key.into());
            }
            elements.push(element);
            index += 1;
        }
    }
    elements
}

/// Yew needs unique keys, but during an animation several items can have the same one. An item that
/// is leaving gets its top bit flipped, to differ from the one that replaces it. Other duplicates,
/// such as the shards of a replica, take the next free number.
fn unique_key(item: &DrawingItem, used_keys: &mut SortedSet<u32>) -> u32 {
    let mut key = item.key.hash_u32() ^ (u32::from(item.is_leaving) << 31);
    while !used_keys.insert(key) {
        key = key.wrapping_add(1);
    }
    key
}

#[derive(PartialEq, Properties)]
struct ShapesProps {
    items: Vec<DrawingItem>,
}

/// The shapes of a fading group. As a component, they are rendered once for the whole movement.
#[yew::component]
fn Shapes(props: &ShapesProps) -> Html {
    props.items.iter().map(element).collect()
}

#[derive(PartialEq, Properties)]
struct ControlsProps {
    controls: Rc<Vec<Control>>,
}

/// The controls, grouped by cluster. They lie over the shapes, and are not animated. Their keys
/// keep the focus on a control while others come and go. Tab stops only at the one that a lesson
/// points at, or else at the first. The site's `picture-keys.js` leads the arrow keys to the rest.
#[yew::component]
fn Controls(props: &ControlsProps) -> Html {
    let tab_stop = props.controls.iter().position(|control| control.is_pointed_at).unwrap_or(0);
    let is_tab_stop = |control: &Control| std::ptr::eq(control, &props.controls[tab_stop]);
    let cluster_group = |controls: &[Control]| {
        let cluster = controls[0].cluster;
        let controls =
            controls.iter().map(|control| control_element(control, is_tab_stop(control)));
        html! { <g key={cluster} data-world={cluster.to_string()}>{ for controls }</g> }
    };
    props.controls.chunk_by(|a, b| a.cluster == b.cluster).map(cluster_group).collect()
}

/// A focusable rectangle with a tooltip. The page finds out what was clicked from `data-target`.
fn control_element(control: &Control, is_tab_stop: bool) -> Html {
    let (role, checked, replica_state) = match control.role {
        ControlRole::Button => ("button", None, None),
        ControlRole::Replica(replica_state) => ("button", None, Some(replica_state.name())),
        ControlRole::Switch(is_on) => ("switch", Some(is_on.to_string()), None),
    };
    let target = control.target.to_string();
    // A row's message and a cell's worst Region change, and their controls must keep the focus.
    let key = match control.target {
        ClickTarget::Message { row, .. } => format!("message:{row}"),
        ClickTarget::Cell { place, .. } => format!("cell:{place}"),
        _ => target.clone(),
    };
    let Area { span, band } = control.area;
    html! {
        <g {key} data-target={target} {role} aria-checked={checked}
            data-mark={replica_state} tabindex={if is_tab_stop { "0" } else { "-1" }}>
            <title>{ control.label.clone() }</title>
            <rect class={classes!("p-hit", control.is_selected.then_some("p-selected"))} rx="6"
                x={px(span.left)} y={px(band.top)}
                width={px(span.width)} height={px(band.height)} />
        </g>
    }
}

/// The SVG element of an item. Every shape but text is a `<path>`, so that an animation frame
/// rarely has to replace an element.
pub fn element(item: &DrawingItem) -> Html {
    // The paint becomes CSS classes: `f-` for the fill's color, and `s-` for the stroke's.
    let mut classes = ["f-", item.paint.fill.map_or("none", |color| color.name())].concat();
    if let Some((color, stroke)) = item.paint.stroke {
        let stroke = match stroke {
            Stroke::Thin => "p-thin",
            Stroke::Thick => "p-thick",
            Stroke::Dashed => "p-dashed",
            Stroke::Dotted => "p-dotted",
        };
        classes.extend([" s-", color.name(), " ", stroke]);
    }
    classes += match (item.weight, &item.shape) {
        (Weight::Full, _) => "",
        (Weight::Pale, Shape::Text(_)) => " p-quiet",
        (Weight::Pale, _) => " p-pale",
        (Weight::OnGray, _) => " p-on-gray",
        (Weight::Hidden, _) => " p-omitted",
    };
    let class = Some(classes.into());
    let opacity = opacity_attribute(item.opacity);
    let Shape::Text(text) = &item.shape else {
        let outline = Some(path_data(&item.shape).into());
        return tag("path", &["d", "opacity", "class"], [outline, opacity, class]).into();
    };

    // `start` is SVG's default anchor, and needs no attribute.
    let anchor = match text.anchor {
        Anchor::Start => None,
        Anchor::Middle => Some("middle".into()),
        Anchor::End => Some("end".into()),
    };
    // An item has the y of its letters' middle, but SVG places a text by its baseline.
    let (x, middle_y) = text.position;
    let baseline = middle_y + 0.35 * text.size;
    let [x, y, size] = [x, baseline, text.size].map(|length| Some(px(length).into()));
    let weight = text.is_bold.then(|| "600".into());
    let mut element = tag(
        "text",
        &["x", "y", "opacity", "font-size", "font-weight", "text-anchor", "class"],
        [x, y, opacity, size, weight, anchor, class],
    );
    *element.children_mut().expect("a text can have content") = text_content(text);
    element.into()
}

/// A text's words, with a `<tspan>` around those that are emphasized. The browser joins the pieces,
/// whose widths we could only estimate.
fn text_content(text: &TextShape) -> Html {
    if text.emphasis.is_empty() {
        return text.content.as_str().into();
    }
    let mut pieces: Vec<Html> = Vec::new();
    let mut end = 0;
    for (range, color) in &text.emphasis {
        let class = ["f-", color.name()].concat();
        let mut span =
            tag("tspan", &["font-weight", "class"], [Some("700".into()), Some(class.into())]);
        span.add_child(text.content[range.clone()].into());
        pieces.extend([text.content[end..range.start].into(), span.into()]);
        end = range.end;
    }
    pieces.push(text.content[end..].into());
    pieces.into_iter().collect()
}

/// An element with those of the attributes that have a value. `html!` would split each `class`
/// into a hash set, which is too slow for the hundreds of shapes in an animation frame.
fn tag<const N: usize>(
    name: &'static str,
    keys: &'static [&'static str; N],
    values: [Option<AttrValue>; N],
) -> VTag {
    let values = values.map(|value| value.map(AttributeOrProperty::Attribute));
    let mut tag = VTag::new(name);
    tag.set_attributes(Attributes::Dynamic { keys, values: Box::new(values) });
    tag
}

/// The attribute is left out if the element is all but opaque.
fn opacity_attribute(opacity: f64) -> Option<AttrValue> {
    (opacity < 0.995).then(|| opacity_text((opacity * 100.0) as u32).into())
}

/// An opacity below 100%, with two decimals.
pub fn opacity_text(percent: u32) -> String {
    let mut text = String::from(if percent < 10 { "0.0" } else { "0." });
    write_digits(&mut text, percent);
    text
}

/// The `d` attribute of a shape's `<path>`.
fn path_data(shape: &Shape) -> String {
    let mut path = PathData(String::with_capacity(128));
    match *shape {
        Shape::Box(Area { span, band }, radius) => {
            // Clockwise from the top left: each straight side, then its rounded corner.
            let width = span.width - 2.0 * radius;
            let height = band.height - 2.0 * radius;
            path.add('M', &[span.left + radius, band.top]);
            path.add('h', &[width]).arc(radius, (radius, radius));
            path.add('v', &[height]).arc(radius, (-radius, radius));
            path.add('h', &[-width]).arc(radius, (-radius, -radius));
            path.add('v', &[-height]).arc(radius, (radius, -radius));
            path.add('z', &[]);
        }
        Shape::Glyph(glyph, center, radius) => path.glyph(glyph, center, radius),
        Shape::Curve([(from_x, from_y), (via_x, via_y), (to_x, to_y)]) => {
            path.add('M', &[from_x, from_y]).add('Q', &[via_x, via_y, to_x, to_y]);
        }
        Shape::Tear(Area { span, band }) => {
            // A zigzag of at least two strokes, each about 1.6 times as tall as it is wide.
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

/// Builds the `d` attribute of a `<path>`.
struct PathData(String);

impl PathData {
    /// Appends an SVG path command, such as `M`, with its arguments.
    fn add(&mut self, command: char, numbers: &[f64]) -> &mut PathData {
        self.0.push(command);
        for (index, number) in numbers.iter().enumerate() {
            if index > 0 {
                self.0.push(' ');
            }
            write_px(&mut self.0, *number);
        }
        self
    }

    /// A clockwise arc of at most half a circle.
    fn arc(&mut self, radius: f64, (right, down): Point) -> &mut PathData {
        self.add('a', &[radius, radius, 0.0, 0.0, 1.0, right, down])
    }

    /// Appends the outline of a symbol with this center and radius.
    fn glyph(&mut self, glyph: Glyph, (x, y): Point, radius: f64) {
        // Numbers are written with one decimal. Round the radius first, so that the diameter is
        // exactly twice the written radius. Otherwise a circle's two halves would not meet.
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
                // The arc's two ends must differ, or SVG would draw nothing.
                let (sin, cos) = (TAU * share.clamp(0.01, 0.99)).sin_cos();
                let large_arc_flag = f64::from(u8::from(share > 0.5));
                self.add('M', &[x, y - r])
                    .add('A', &[r, r, 0.0, large_arc_flag, 1.0, x + r * sin, y - r * cos])
            }
            Glyph::Sector(share) => {
                self.glyph(Glyph::Timer(share), (x, y), radius);
                self.add('L', &[x, y]).add('z', &[])
            }
            Glyph::Shard(quarter) => {
                // A triangle at the center. The quarters count clockwise from the upper right one.
                let right = if quarter < 2 { r } else { -r };
                let down = if quarter == 1 || quarter == 2 { r } else { -r };
                self.add('M', &[x, y, x + right, y, x, y + down]).add('z', &[])
            }
            Glyph::Dots { first, end, is_diamond } => {
                let (dot, dot_radius) =
                    if is_diamond { (Glyph::Diamond, 1.15 * r) } else { (Glyph::Circle, r) };
                for index in first..end {
                    let right = (index % DOTS_PER_LINE) as f64 - (DOTS_PER_LINE - 1) as f64 / 2.0;
                    let down = (index / DOTS_PER_LINE) as f64 - 0.5;
                    let center = (x + right * DOT_PITCH * r, y + down * DOT_PITCH * r);
                    self.glyph(dot, center, dot_radius);
                }
                self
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

/// Appends a length, to a tenth of a pixel. An animation frame has thousands of them, for which
/// `write!` is too slow.
fn write_px(text: &mut String, value: f64) {
    let tenths = (value * 10.0).round() as i32;
    if tenths < 0 {
        text.push('-');
    }
    let whole = tenths.unsigned_abs() / 10;
    let digit = tenths.unsigned_abs() % 10;
    write_digits(text, whole);
    if digit != 0 {
        text.push('.');
        write_digits(text, digit);
    }
}

fn write_digits(text: &mut String, number: u32) {
    if number >= 10 {
        write_digits(text, number / 10);
    }
    text.push(char::from(b'0' + (number % 10) as u8));
}
