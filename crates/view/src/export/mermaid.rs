//! A part of a run as a Mermaid sequence diagram of its notable events. For the syntax see
//! Mermaid's documentation.

use sim::sorted::Order;
use sim::{Event, Millis};
use text::text;

use super::participants::{Leaders, Participant};
use super::plain;
use crate::Lang;
use crate::words::clock::Elapsed;
use crate::words::narration::{Importance, Names, describe, significance};

/// The most lines of a diagram: Mermaid does not draw many more.
const MOST: usize = 150;

/// The text of what happened from `from` to `to`.
pub fn mermaid(events: &[Event], from: Millis, to: Millis, names: &Names, lang: Lang) -> String {
    let mut leaders = Leaders::default();
    let mut participants: Vec<Participant> = Vec::new();
    let mut lines = String::new();
    let (mut count, mut last) = (0, String::new());
    for event in events.iter().take_while(|event| event.at <= to) {
        let interaction = leaders.interaction(event);
        if event.at < from || !is_drawn(event) {
            continue;
        }
        let text = format!("{} {}", Elapsed(event.at), describe(event, names, lang).text);
        if text == last {
            continue;
        }
        count += 1;
        if MOST < count {
            continue;
        }
        for participant in [Some(interaction.from), interaction.to].into_iter().flatten() {
            if !participants.contains(&participant) {
                participants.push(participant);
            }
        }
        let (from, text_in) = (id(interaction.from), escaped(&text));
        lines.push_str(&match (interaction.to, interaction.failed) {
            (None, _) => format!("    Note over {from}: {text_in}\n"),
            (Some(to), false) => format!("    {from}->>{}: {text_in}\n", id(to)),
            (Some(to), true) => format!("    {from}-x{}: {text_in}\n", id(to)),
        });
        last = text;
    }
    let mut out = String::from("sequenceDiagram\n");
    participants.order();
    for participant in &participants {
        out.push_str(&format!("    participant {} as {participant}\n", id(*participant)));
    }
    out.push_str(&lines);
    if let (Some(left), Some(first)) = (count.checked_sub(MOST + 1), participants.first()) {
        let note = text!(lang, "diagram-more", count = left + 1);
        out.push_str(&format!("    Note over {}: {note}\n", id(*first)));
    }
    out
}

/// The time of the last event that a diagram would show.
pub fn last_drawn(events: &[Event]) -> Option<Millis> {
    events.iter().rfind(|event| is_drawn(event)).map(|event| event.at)
}

fn is_drawn(event: &Event) -> bool {
    Importance::Notable <= significance(&event.kind).importance
}

/// A participant's name within the text.
fn id(participant: Participant) -> String {
    match participant {
        Participant::Operator => "operator".to_owned(),
        Participant::Pd => "pd".to_owned(),
        Participant::TiDb => "tidb".to_owned(),
        Participant::Store(store) => format!("s{store}"),
    }
}

/// A text with what means something to Mermaid, or to the page that draws it, as entities.
fn escaped(text: &str) -> String {
    let mut out = String::new();
    for c in plain_line(text).chars() {
        match c {
            '#' | ';' | '<' | '>' | '"' | '&' | '%' | '`' | '{' | '}' => {
                out.push_str(&format!("#{};", u32::from(c)));
            }
            _ => out.push(c),
        }
    }
    out
}

/// A sentence on one line; longer than a name may be.
fn plain_line(text: &str) -> String {
    text.split_whitespace().map(plain).collect::<Vec<_>>().join(" ")
}
