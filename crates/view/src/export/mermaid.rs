//! The rows of the view Messages as a Mermaid sequence diagram. For the syntax see Mermaid's
//! documentation.

use std::ops::Range;

use sim::fault::Node;
use text::text;

use super::sanitize_sentence;
use crate::Lang;
use crate::sequence::{Sequence, words};
use crate::words::clock::format_minutes;

/// The most rows in a diagram. Mermaid cannot draw many more.
pub const MAX_ROWS: usize = 150;

/// The Mermaid source of the arrows that the `side` with this index has in these `rows`. An arrow
/// with several senders or receivers has a line for each.
pub fn mermaid(sequence: &Sequence, side: usize, rows: Range<usize>, lang: Lang) -> String {
    let arrows_in = |rows: Range<usize>| {
        sequence.rows[rows].iter().filter_map(move |row| row[side].as_ref()?.arrow())
    };
    let count_in =
        |rows: Range<usize>| -> usize { arrows_in(rows).map(|arrow| arrow.messages.len()).sum() };
    let side = &sequence.sides[side];
    let earlier = side.earlier + count_in(0..rows.start);
    let later = count_in(rows.end..sequence.rows.len());

    let mut lines = vec!["participant pd as PD".to_owned()];
    for store in &sequence.stores {
        lines.push(format!("participant {} as {}", node_id(store.id.into()), escaped(&store.name)));
    }
    let note = |text: &str| format!("Note over pd: {}", escaped(text));
    if side.has_forgotten {
        lines.push(note(lang.text("sequence-forgotten")));
    }
    if earlier > 0 {
        lines.push(note(&text!(lang, "sequence-earlier", count = earlier)));
    }

    for arrow in arrows_in(rows) {
        let label = format!(
            "{} {}",
            format_minutes(arrow.at.0),
            words::label_with_fate(arrow, sequence.hosts.naming(lang))
        );
        for leg in &arrow.legs {
            let line = if arrow.drop_reason.is_some() {
                "--x"
            } else if leg.is_underway {
                "--)"
            } else {
                "->>"
            };
            lines.push(format!(
                "{}{line}{}: {}",
                node_id(leg.from),
                node_id(leg.to),
                escaped(&label)
            ));
        }
    }

    if later > 0 {
        lines.push(note(&text!(lang, "sequence-later", count = later)));
    }
    if side.routine > 0 {
        let [with_topics, _] = words::routine(side, lang);
        lines.push(note(&with_topics));
    }
    format!("sequenceDiagram\n    {}\n", lines.join("\n    "))
}

fn node_id(node: Node) -> String {
    match node {
        Node::Pd => "pd".to_owned(),
        Node::Store(store) => format!("s{store}"),
    }
}

/// Puts `text` on one line, and writes the characters that are special to Mermaid or to HTML as
/// Mermaid's entity codes, such as `#35;`.
fn escaped(text: &str) -> String {
    let mut out = String::new();
    for c in sanitize_sentence(text).chars() {
        match c {
            '#' | ';' | '<' | '>' | '"' | '&' | '%' | '`' | '{' | '}' => {
                out.push_str(&format!("#{};", u32::from(c)));
            }
            _ => out.push(c),
        }
    }
    out
}
