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
    let scene = Scene::following(&[view], Scene::default().distance);
    let side = Side { cluster: 0, view, detail: &Detail::default(), heading: None };
    let focus = Focus { shows_all_regions: true, ..Focus::default() };
    let drawing = Drawing::of(&compose(&[side], &scene, &focus, size), lang);
    let finding = view::guide::Verdict::of(view).finding(lang);
    svg_file(title, &format!("{} · {finding}", Elapsed(view.at)), &drawing)
}

/// A drawing under a headline and a sentence, either of which may be empty. The file refers to
/// nothing outside itself, and follows the reader's light or dark theme.
pub fn svg_file(headline: &str, sentence: &str, drawing: &Drawing) -> String {
    let (headline, em) = (plain(headline), drawing.em);
    let has_words = !headline.is_empty() || !sentence.is_empty();
    let margin = if has_words { 1.4 * em } else { 0.3 * em };

    // The words above the drawing.
    let (mut lines, mut top) = (Vec::new(), 0.6 * margin);
    let paragraphs =
        [(&headline, 1.6, "f-ink", Some("700")), (&sentence.to_owned(), 1.05, "f-soft", None)];
    for (words, ems, color, weight) in paragraphs {
        let size = ems * em;
        for line in wrap(words, 0.97 * drawing.width / size, weight.is_some()) {
            top += 1.35 * size;
            lines.push(html! {
                <text class={color} x={px(margin)} y={px(top - 0.3 * size)} font-size={px(size)}
                    font-weight={weight}>{ plain(&line) }</text>
            });
        }
    }
    top += 0.4 * margin;

    let (width, height) = (px(drawing.width + 2.0 * margin), px(top + drawing.height + margin));
    let file = html! {
        <svg xmlns="http://www.w3.org/2000/svg" class="picture" role="img" width={width.clone()}
            height={height.clone()} viewBox={format!("0 0 {width} {height}")}>
            <title>{ if headline.is_empty() { &drawing.summary } else { &headline } }</title>
            <desc>{ &drawing.summary }</desc>
            <style>{ style() }</style>
            <rect class="f-paper" width="100%" height="100%" />
            { for lines }
            <g transform={format!("translate({} {})", px(margin), px(top))} font-size={px(em)}>
                { for drawing.items.iter().map(element) }
            </g>
        </svg>
    };
    let mut out = String::new();
    write_xml(&file, &mut out);
    out
}

/// The picture's rules for each theme, with the tokens filled in: programs for slides know no CSS
/// variables.
fn style() -> String {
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
    format!("{light}\n@media (prefers-color-scheme: dark) {{{dark}}}")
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
