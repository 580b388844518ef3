//! Writes a drawing as a self-contained SVG file, for Markdown, slides and animations.

use view::export::sanitize_text;
use view::judgement::Verdict;
use view::picture::{PanelInput, PictureFocus, RaftDetail, Size, compose};
use view::scene::Scene;
use view::words::clock::Elapsed;
use view::{ClusterView, Lang};
use yew::virtual_dom::VTag;
use yew::{Html, html};

use super::canvas::svg::{element, px};
use super::file_heading::{FileHeading, HeadingRoom, split_sentence};
use crate::drawing::{Drawing, PICTURE_CSS, TOKENS_CSS};

/// One row of text below a drawing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TextRow {
    pub(crate) kind: RowKind,
    pub(crate) text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RowKind {
    Command,
    Wait,
    Answer,
    Note,
}

/// An SVG file of a whole cluster, headed by its time and its most important finding.
pub fn export(view: &ClusterView, title: &str, lang: Lang) -> String {
    // The file grows with the number of Regions, up to 20 rows.
    let rows = view.matrix.rows.len().min(20) as u32;
    let size = Size::new(1040, 300 + 26 * rows);
    svg_file(title, &state_line(view, lang), &draw_whole_cluster(view, size, lang))
}

/// Like [`export`], but laid out as a slide.
pub fn export_slide(view: &ClusterView, title: &str, lang: Lang) -> String {
    slide_file(title, &state_line(view, lang), &draw_whole_cluster(view, SLIDE_SCENE_SIZE, lang))
}

/// Draws one cluster with all of its Regions, in the scene that free play starts with.
fn draw_whole_cluster(view: &ClusterView, size: Size, lang: Lang) -> Drawing {
    let scene = Scene::for_free_play(&[view], Scene::default().zoom);
    let panel = PanelInput { cluster: 0, view, detail: &RaftDetail::default(), heading: None };
    let focus = PictureFocus { shows_all_regions: true, ..PictureFocus::default() };
    Drawing::from_picture(&compose(&[panel], &scene, &focus, size), lang)
}

/// The simulated time and the cluster's most important finding.
fn state_line(view: &ClusterView, lang: Lang) -> String {
    format!("{} · {}", Elapsed(view.at), Verdict::from_view(view).finding_text(lang))
}

/// An SVG file of a drawing under a headline and a sentence, either of which may be empty. The file
/// refers to nothing outside itself, and follows the reader's light or dark theme.
pub fn svg_file(headline: &str, sentence: &str, drawing: &Drawing) -> String {
    svg_file_with_rows(headline, sentence, drawing, &[])
}

/// Like [`svg_file`], with the rows of a procedure below the drawing.
pub(crate) fn svg_file_with_rows(
    headline: &str,
    sentence: &str,
    drawing: &Drawing,
    rows: &[TextRow],
) -> String {
    let has_heading = !headline.is_empty() || !sentence.is_empty();
    let margin = if has_heading { 1.4 * drawing.em } else { 0.3 * drawing.em };
    let corner = (margin, 0.6 * margin);
    let FileHeading { mut lines, bottom: heading_bottom } =
        FileHeading::new(headline, sentence, drawing.em, drawing.width, corner);

    let drawing_top = heading_bottom + 0.4 * margin;
    let transform = format!("translate({} {})", px(margin), px(drawing_top));
    let drawing_bottom = drawing_top + drawing.height;
    lines.extend(row_lines(rows, margin, drawing_bottom));
    let bottom = drawing_bottom + f64::from(rows_height(rows.len()));
    let size = (drawing.width + 2.0 * margin, bottom + margin);

    let [light, dark] = theme_styles();
    let style = format!("{light}\n@media (prefers-color-scheme: dark) {{{dark}}}");
    svg_document(headline, size, style, lines, drawing, transform)
}

/// The width and height of a slide.
pub const SLIDE_SIZE: (u32, u32) = (1280, 720);

/// The size available to a slide's scene. Its smallest text is 2.5% of the slide's height.
pub const SLIDE_SCENE_SIZE: Size = Size { width: 1200, height: 530, font: 18 };

const SLIDE_LEFT_MARGIN: f64 = 40.0;
const SLIDE_TOP_MARGIN: f64 = 20.0;
const SLIDE_BOTTOM_MARGIN: f64 = 24.0;
const GAP_ABOVE_SCENE: f64 = 6.0;

/// A procedure takes its room from the scene's bottom, so the top is the same on every slide.
const SLIDE_SCENE_TOP: f64 = (SLIDE_SIZE.1 - SLIDE_SCENE_SIZE.height) as f64 - SLIDE_BOTTOM_MARGIN;

/// The height of a row of a procedure.
const ROW_HEIGHT: u32 = 26;

/// The space between the scene and the rows.
const ROWS_GAP: u32 = 8;

/// The characters in a row of a procedure. They are 10.8 px wide, and a wide scene has 1140 px.
pub(crate) const ROW_WIDTH: usize = 105;

/// The height that this many rows of a procedure take below a scene.
fn rows_height(row_count: usize) -> u32 {
    if row_count == 0 { 0 } else { ROWS_GAP + ROW_HEIGHT * row_count as u32 }
}

/// The size left for a slide's scene above this many rows of a procedure.
pub(crate) fn slide_scene_size(row_count: usize) -> Size {
    Size { height: SLIDE_SCENE_SIZE.height - rows_height(row_count), ..SLIDE_SCENE_SIZE }
}

fn slide_scene_bottom(row_count: usize) -> f64 {
    SLIDE_SCENE_TOP + f64::from(slide_scene_size(row_count).height)
}

/// A slide's heading may take up to half of the scene's height.
fn heading_room(row_count: usize) -> HeadingRoom {
    HeadingRoom {
        corner: (SLIDE_LEFT_MARGIN, SLIDE_TOP_MARGIN),
        width: f64::from(SLIDE_SCENE_SIZE.width),
        usual_bottom: SLIDE_SCENE_TOP - GAP_ABOVE_SCENE,
        lowest_bottom: SLIDE_SCENE_TOP.midpoint(slide_scene_bottom(row_count)),
    }
}

/// The parts of a sentence that is too long for one slide with `reserved_rows`, or else the whole.
pub(crate) fn sentence_parts(headline: &str, sentence: &str, reserved_rows: usize) -> Vec<String> {
    split_sentence(headline, sentence, heading_room(reserved_rows))
}

/// An SVG file of a light 16:9 slide: a heading and the drawing. The drawing's top is the same on
/// every slide, so that slides can serve as frames of an animation. Only a very long heading takes
/// room from the drawing.
pub fn slide_file(headline: &str, sentence: &str, drawing: &Drawing) -> String {
    slide_file_with_rows(headline, sentence, &[], 0, drawing)
}

/// Like [`slide_file`], with a procedure's `rows` of text below the scene. The scene is made
/// smaller, to leave room for `reserved_rows` rows. That may be more than this slide has, so that
/// the scene keeps its size from one slide to the next.
pub(crate) fn slide_file_with_rows(
    headline: &str,
    sentence: &str,
    rows: &[TextRow],
    reserved_rows: usize,
    drawing: &Drawing,
) -> String {
    let (slide_width, slide_height) = SLIDE_SIZE;
    let width = f64::from(slide_width);
    let height = f64::from(slide_height);
    let scene_width = f64::from(SLIDE_SCENE_SIZE.width);
    let scene_bottom = slide_scene_bottom(reserved_rows);

    let FileHeading { mut lines, bottom: heading_bottom } =
        FileHeading::for_slide(headline, sentence, heading_room(reserved_rows));
    lines.extend(row_lines(rows, SLIDE_LEFT_MARGIN, scene_bottom));
    let scene_top = SLIDE_SCENE_TOP.max(heading_bottom + GAP_ABOVE_SCENE);
    let scene_height = scene_bottom - scene_top;

    // A scene with many stores is too large, and has to be scaled down.
    let scale = (scene_width / drawing.width).min(scene_height / drawing.height).min(1.0);
    let left = px((width - scale * drawing.width) / 2.0);
    let transform = format!("translate({left} {}) scale({})", px(scene_top), format_scale(scale));
    let [light, _] = theme_styles();
    svg_document(headline, (width, height), light, lines, drawing, transform)
}

/// Formats a scale from 0 to 1 as 0.000 to 0.999, so that every scale is "0." and three digits. The
/// result is less than 0.002 too small, and never too large for the scene's room.
fn format_scale(scale: f64) -> String {
    const MAX_THOUSANDTHS: f64 = 999.0;
    format!("0.{:03}", (scale * MAX_THOUSANDTHS) as u32)
}

/// A `<text>` line for each row of a procedure, below `scene_bottom`.
fn row_lines(rows: &[TextRow], left: f64, scene_bottom: f64) -> Vec<Html> {
    let mut lines = Vec::new();
    for (number, row) in (1..).zip(rows) {
        let mut line = VTag::new("text");
        let class = match row.kind {
            RowKind::Command => "f-ink",
            RowKind::Wait => "f-warn",
            RowKind::Answer | RowKind::Note => "f-soft",
        };
        line.add_attribute("class", class);
        line.add_attribute("x", px(left));
        line.add_attribute("y", px(scene_bottom + f64::from(rows_height(number))));
        line.add_attribute("font-size", "18");
        match row.kind {
            RowKind::Command | RowKind::Answer => line.add_attribute("font-family", "monospace"),
            RowKind::Wait => line.add_attribute("font-weight", "700"),
            RowKind::Note => {}
        }
        // Spaces align the columns of an answer.
        line.add_attribute("xml:space", "preserve");
        line.add_child(Html::from(sanitize_text(&row.text)));
        lines.push(line.into());
    }
    lines
}

/// Assembles the SVG file from its text `lines` and the drawing, which `transform` positions.
fn svg_document(
    headline: &str,
    (width, height): (f64, f64),
    style: String,
    lines: Vec<Html>,
    drawing: &Drawing,
    transform: String,
) -> String {
    let headline = sanitize_text(headline);
    let [width, height] = [width, height].map(px);
    let file = html! {
        <svg xmlns="http://www.w3.org/2000/svg" class="picture" role="img" width={width.clone()}
            height={height.clone()} viewBox={format!("0 0 {width} {height}")}
            lang={drawing.lang.tag()}>
            <title>{ if headline.is_empty() { &drawing.summary } else { &headline } }</title>
            <desc>{ &drawing.summary }</desc>
            <style>{ style }</style>
            <rect class="f-paper" width="100%" height="100%" />
            { for lines }
            <g transform={transform} font-size={px(drawing.em)}>
                { for drawing.items.iter().map(element) }
            </g>
        </svg>
    };
    let mut out = String::new();
    write_xml(&file, &mut out);
    out
}

/// The picture's CSS for the light and the dark theme. The variables of `tokens.css` are replaced
/// by their values, because presentation programs do not support CSS variables.
fn theme_styles() -> [String; 2] {
    // Take the class rules of `picture.css`, up to its comment that begins the rules for web pages.
    let rules = PICTURE_CSS.split("/* In pages").next().unwrap_or_default();
    // A file has no setting for more contrast, so equal parts always recede in it.
    let lines =
        rules.lines().map(|line| line.trim_start_matches("  :root:not([data-contrast=more]) "));
    let rules: String = lines.filter(|line| line.starts_with('.')).collect();
    let [mut light, mut dark] = [rules.clone(), rules];

    // A variable is a line `--name: value;`. Its value may be `light-dark(light, dark)`.
    let tokens =
        TOKENS_CSS.lines().filter_map(|line| line.trim().strip_suffix(';')?.split_once(": "));
    for (name, value) in tokens {
        let pair = value.strip_prefix("light-dark(").and_then(|pair| pair.strip_suffix(')'));
        let (light_value, dark_value) =
            pair.and_then(|pair| pair.split_once(", ")).unwrap_or((value, value));
        light = light.replace(&format!("var({name})"), light_value);
        dark = dark.replace(&format!("var({name})"), dark_value);
    }
    [light, dark]
}

/// Writes elements as XML. Yew's own renderer is asynchronous, but an export has to be immediate.
fn write_xml(node: &Html, out: &mut String) {
    let escaped = |text: &str| {
        text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
    };
    if let Html::VTag(tag) = node {
        out.extend(["<", tag.tag()]);
        for (name, value) in tag.attributes.iter() {
            out.extend([" ", name, "=\"", &escaped(value), "\""]);
        }
        out.push('>');
        tag.children().into_iter().for_each(|child| write_xml(child, out));
        // Within a text, a line break would be drawn as a space.
        out.extend(["</", tag.tag(), if tag.tag() == "tspan" { ">" } else { ">\n" }]);
    } else if let Html::VList(list) = node {
        list.iter().for_each(|child| write_xml(child, out));
    } else if let Html::VText(text) = node {
        out.push_str(&escaped(&text.text));
    }
}
