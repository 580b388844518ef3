//! The rows of the view Messages as a Mermaid sequence diagram.

use sim::fault::Node;
use text::text;

use super::mermaid::{MAX_EVENTS, escaped};
use crate::Lang;
use crate::sequence::{Arrow, Sequence, words};
use crate::words::clock::format_minutes;

/// The Mermaid source of the first cluster's rows. A row with several senders or receivers has a
/// line for each.
pub fn sequence_mermaid(sequence: &Sequence, lang: Lang) -> String {
    let side = &sequence.sides[0];
    let arrows: Vec<&Arrow> =
        sequence.rows.iter().filter_map(|row| row[0].as_ref()?.arrow()).collect();
    let (drawn, later) = arrows.split_at(arrows.len().min(MAX_EVENTS));

    let mut lines = vec!["participant pd as PD".to_owned()];
    for store in &sequence.stores {
        lines.push(format!("participant {} as {}", node_id(store.id.into()), escaped(&store.name)));
    }
    let note = |text: &str| format!("Note over pd: {}", escaped(text));
    if side.has_forgotten {
        lines.push(note(lang.text("sequence-forgotten")));
    }
    if side.earlier > 0 {
        lines.push(note(&text!(lang, "sequence-earlier", count = side.earlier)));
    }

    for arrow in drawn {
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

    if !later.is_empty() {
        let count: usize = later.iter().map(|arrow| arrow.messages.len()).sum();
        lines.push(note(&text!(lang, "sequence-later", count)));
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
