//! A drawing or a frame as an SVG file that stands alone, for Markdown, slides and animations.

use view::export::plain;
use view::picture::{Detail, Focus, Side, Size, compose};
use view::scene::Scene;
use view::words::clock::Elapsed;
use view::{ClusterView, Lang};
use yew::{Html, html};

use super::pen::wrap;
use super::svg::{element, px};
use super::{Drawing, PICTURE_CSS, TOKENS_CSS};

/// The whole of one cluster as a file, with its time and leading finding.
pub fn export(view: &ClusterView, title: &str, lang: Lang) -> String {
    let rows = view.matrix.rows.len().min(20) as u32;
    let size = Size::new(1040, 300 + 26 * rows);
    svg_file(title, &state(view, lang), &whole(view, size, lang))
}

/// The same on a slide.
pub fn export_slide(view: &ClusterView, title: &str, lang: Lang) -> String {
    slide_file(title, &state(view, lang), &[], &whole(view, SLIDE_SCENE, lang))
}

fn whole(view: &ClusterView, size: Size, lang: Lang) -> Drawing {
    let scene = Scene::following(&[view], Scene::default().distance);
    let side = Side { cluster: 0, view, detail: &Detail::default(), heading: None };
    let focus = Focus { shows_all_regions: true, ..Focus::default() };
    Drawing::of(&compose(&[side], &scene, &focus, size), lang)
}

fn state(view: &ClusterView, lang: Lang) -> String {
    format!("{} · {}", Elapsed(view.at), view::guide::Verdict::of(view).finding(lang))
}

/// A drawing under a headline and a sentence, either of which may be empty. The file refers to
/// nothing outside itself, and follows the reader's light or dark theme.
pub fn svg_file(headline: &str, sentence: &str, drawing: &Drawing) -> String {
    let has_words = !headline.is_empty() || !sentence.is_empty();
    let margin = if has_words { 1.4 * drawing.em } else { 0.3 * drawing.em };
    let corner = (margin, 0.6 * margin);
    let (lines, end) = heading(headline, sentence, drawing.em, drawing.width, corner);
    let top = end + 0.4 * margin;
    let size = (drawing.width + 2.0 * margin, top + drawing.height + margin);
    let [light, dark] = styles();
    let style = format!("{light}\n@media (prefers-color-scheme: dark) {{{dark}}}");
    document(
        headline,
        size,
        style,
        lines,
        drawing,
        format!("translate({} {})", px(margin), px(top)),
    )
}

/// The width and height of a slide.
pub const SLIDE: (u32, u32) = (1280, 720);

/// The room of a slide's scene. Its smallest text is 2.5% of the slide's height.
pub const SLIDE_SCENE: Size = Size { width: 1200, height: 530, font: 18 };

/// The height of a line of commands on a slide.
const COMMAND_LINE: u32 = 28;

/// The space between the scene and the commands.
const COMMAND_GAP: u32 = 14;

/// The room of a slide's scene above so many lines of commands.
pub fn slide_scene(commands: usize) -> Size {
    let below = if commands == 0 { 0 } else { COMMAND_GAP + COMMAND_LINE * commands as u32 };
    Size { height: SLIDE_SCENE.height - below, ..SLIDE_SCENE }
}

/// A drawing on a light slide of 16:9, above lines of commands. It begins in the same place on
/// every slide, so that slides can follow each other as frames.
pub fn slide_file(
    headline: &str,
    sentence: &str,
    commands: &[String],
    drawing: &Drawing,
) -> String {
    let (width, height) = (f64::from(SLIDE.0), f64::from(SLIDE.1));
    let (room, margin) = (f64::from(SLIDE_SCENE.width), 40.0);
    let scene_top = height - f64::from(SLIDE_SCENE.height) - 24.0;

    // The words shrink until they fit above the scene.
    let words = |em: f64| heading(headline, sentence, em, room, (margin, 20.0));
    let em = [24.0, 22.0, 20.0, 17.0].into_iter().find(|em| words(*em).1 <= scene_top - 6.0);
    let (mut lines, _) = words(em.unwrap_or(14.0));

    let scene_height = f64::from(slide_scene(commands.len()).height);
    for (number, command) in (1..).zip(commands) {
        let bottom = scene_top + scene_height + f64::from(COMMAND_GAP + COMMAND_LINE * number);
        lines.push(html! {
            <text class={if command.starts_with('#') { "f-soft" } else { "f-ink" }} x={px(margin)}
                y={px(bottom)} font-size="18" font-family="monospace">{ plain(command) }</text>
        });
    }

    // A scene with many stores is larger than its room.
    let zoom = (room / drawing.width).min(scene_height / drawing.height).min(1.0);
    let left = px((width - zoom * drawing.width) / 2.0);
    let place =
        format!("translate({left} {}) scale(0.{:03})", px(scene_top), (zoom * 999.0) as u32);
    let [light, _] = styles();
    document(headline, (width, height), light, lines, drawing, place)
}

/// The lines of a headline and a sentence from a corner on, and where they end.
fn heading(
    headline: &str,
    sentence: &str,
    em: f64,
    room: f64,
    (left, mut top): (f64, f64),
) -> (Vec<Html>, f64) {
    let mut lines = Vec::new();
    for (words, ems, color, weight) in
        [(headline, 1.6, "f-ink", Some("700")), (sentence, 1.05, "f-soft", None)]
    {
        let size = ems * em;
        for line in wrap(&plain(&words.replace('`', "")), 0.97 * room / size, weight.is_some()) {
            top += 1.35 * size;
            lines.push(html! {
                <text class={color} x={px(left)} y={px(top - 0.3 * size)} font-size={px(size)}
                    font-weight={weight}>{ line }</text>
            });
        }
    }
    (lines, top)
}

/// The file with these lines, and the drawing moved to its `place`.
fn document(
    headline: &str,
    (width, height): (f64, f64),
    style: String,
    lines: Vec<Html>,
    drawing: &Drawing,
    place: String,
) -> String {
    let (headline, width, height) = (plain(headline), px(width), px(height));
    let file = html! {
        <svg xmlns="http://www.w3.org/2000/svg" class="picture" role="img" width={width.clone()}
            height={height.clone()} viewBox={format!("0 0 {width} {height}")}>
            <title>{ if headline.is_empty() { &drawing.summary } else { &headline } }</title>
            <desc>{ &drawing.summary }</desc>
            <style>{ style }</style>
            <rect class="f-paper" width="100%" height="100%" />
            { for lines }
            <g transform={place} font-size={px(drawing.em)}>
                { for drawing.items.iter().map(element) }
            </g>
        </svg>
    };
    let mut out = String::new();
    write_xml(&file, &mut out);
    out
}

/// The picture's rules for the light and the dark theme, with the tokens filled in: programs for
/// slides know no CSS variables.
fn styles() -> [String; 2] {
    let rules = PICTURE_CSS.split("/* In pages").next().unwrap_or_default();
    let rules: String = rules.lines().filter(|line| line.starts_with('.')).collect();
    let [mut light, mut dark] = [rules.clone(), rules];
    let tokens =
        TOKENS_CSS.lines().filter_map(|line| line.trim().strip_suffix(';')?.split_once(": "));
    for (name, value) in tokens {
        let pair = value.strip_prefix("light-dark(").and_then(|pair| pair.strip_suffix(')'));
        let values = pair.and_then(|pair| pair.split_once(", ")).unwrap_or((value, value));
        light = light.replace(&format!("var({name})"), values.0);
        dark = dark.replace(&format!("var({name})"), values.1);
    }
    [light, dark]
}

/// Writes elements as XML. Yew's own renderer is asynchronous, and a running page exports at once.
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
        out.extend(["</", tag.tag(), ">\n"]);
    } else if let Html::VList(list) = node {
        list.iter().for_each(|child| write_xml(child, out));
    } else if let Html::VText(text) = node {
        out.push_str(&escaped(&text.text));
    }
}
