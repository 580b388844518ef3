//! Pictures as an SVG file that stands alone, for Markdown and slides.

use std::rc::Rc;

use view::export::plain;
use view::picture::{Band, Detail, Focus, Picture, Size, compose};
use view::words::clock::Elapsed;
use view::{ClusterView, Lang};
use yew::{Html, html};

use super::pen::{Area, Pen, px, rect, width_in_ems};
use super::{PICTURE_CSS, TOKENS_CSS, legend, marks, messages, still, words};

const MARGIN: f64 = 28.0;

/// A picture with the texts above and below it.
pub struct Panel {
    /// What stands above it.
    pub heading: String,
    /// The picture.
    pub picture: Rc<Picture>,
    /// What stands below it.
    pub sentence: String,
}

/// One cluster as a file, with its time and verdict.
pub fn export(view: &ClusterView, title: &str, lang: Lang) -> String {
    let rows = view.matrix.rows.len().min(20) as u32;
    let size = Size { width: 1040, height: 380 + 22 * rows };
    let picture = compose(&[(view, &Detail::default())], &Focus::default(), size).remove(0);
    let finding = view::guide::Verdict::of(view).finding(lang);
    let heading = format!("{} · {finding}", Elapsed(view.at));
    svg_file(title, &[Panel { heading, picture: picture.into(), sentence: String::new() }], lang)
}

/// Panels side by side under a title, with a legend.
pub fn svg_file(title: &str, panels: &[Panel], lang: Lang) -> String {
    let width = panels.iter().map(|one| one.picture.layout.width + MARGIN).sum::<f64>() + MARGIN;
    let (title, mut parts) = (plain(title), Vec::new());
    let top = paragraph(&mut parts, &title, "p-strong", 28.0, (MARGIN, 16.0), width - 2.0 * MARGIN);
    let lefts = panels.iter().scan(MARGIN, |left, panel| {
        Some((std::mem::replace(left, *left + panel.picture.layout.width + MARGIN), panel))
    });
    let placed: Vec<(f64, &Panel)> = lefts.collect();
    let headings = placed.iter().map(|(left, Panel { heading, picture, .. })| {
        paragraph(&mut parts, heading, "p-strong", 18.0, (*left, top), picture.layout.width)
    });
    let top = headings.fold(top, f64::max);
    let mut bottom = top;
    for (left, Panel { picture, sentence, .. }) in placed {
        let pen = Pen::new(picture, lang, false);
        parts.push(html! {
            <g transform={format!("translate({} {})", px(left), px(top))} font-size={px(pen.em)}>
                { still(&pen) }{ messages::draw(&pen, None) }
            </g>
        });
        let (corner, room) = ((left, top + picture.layout.height), picture.layout.width);
        bottom = bottom.max(paragraph(&mut parts, sentence, "p-ink", 18.0, corner, room));
    }
    let mut left = MARGIN;
    for mark in legend::marks_in(&Vec::from_iter(panels.iter().map(|panel| &*panel.picture))) {
        let name = lang.text(words::mark(mark)[0]);
        parts.push(marks::draw(
            mark,
            marks::tone_class(mark, false),
            left + 8.0,
            bottom + 14.0,
            8.0,
        ));
        paragraph(&mut parts, name, "p-soft", 14.0, (left + 22.0, bottom), width);
        left += 42.0 + 14.0 * width_in_ems(name);
    }
    let height = bottom + 40.0;
    let paper = Area { left: 0.0, width, band: Band { top: 0.0, height } };
    let file = html! {
        <svg xmlns="http://www.w3.org/2000/svg" class="picture" role="img" width={px(width)}
            height={px(height)} viewBox={format!("0 0 {} {}", px(width), px(height))}>
            <title>{ title }</title>
            <style>{ style() }</style>
            { rect("p-paper", paper, 0.0) }
            { for parts }
        </svg>
    };
    let mut out = String::new();
    write_xml(&file, &mut out);
    out
}

/// Adds a text in lines of about this width, since SVG does not wrap. Returns where it ends.
fn paragraph(
    parts: &mut Vec<Html>,
    text: &str,
    class: &'static str,
    size: f64,
    (left, mut y): (f64, f64),
    room: f64,
) -> f64 {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_inclusive(|c| c == ' ' || '\u{2fff}' < c).map(plain) {
        let is_punctuation = word.starts_with(['，', '。', '、', '；', '：']);
        let fits = |line: &str| 1.05 * size * (width_in_ems(line) + width_in_ems(&word)) <= room;
        match lines.last_mut() {
            Some(line) if is_punctuation || fits(line) => line.push_str(&word),
            Some(_) | None => lines.push(word),
        }
    }
    for line in lines {
        y += 1.35 * size;
        parts.push(
            html! { <text {class} x={px(left)} y={px(y)} font-size={px(size)}>{ line }</text> },
        );
    }
    y + 12.0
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
