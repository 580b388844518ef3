//! A part of a run as a Mermaid sequence diagram of its notable events. For the syntax see
//! Mermaid's documentation.

use sim::sorted::StableSort;
use sim::{Event, Millis};
use text::text;

use super::participants::{Interaction, LeaderTracker, Participant};
use super::sanitize_sentence;
use crate::Lang;
use crate::words::clock::Elapsed;
use crate::words::narration::{Importance, TableNames, describe, significance};

/// The most events in a diagram. Mermaid cannot draw many more.
pub(super) const MAX_EVENTS: usize = 150;

/// The Mermaid source of a diagram of the notable events between the times `from` and `to`.
pub fn mermaid(
    events: &[Event],
    from: Millis,
    to: Millis,
    names: &TableNames,
    lang: Lang,
) -> String {
    let mut leaders = LeaderTracker::default();
    let mut participants: Vec<Participant> = Vec::new();
    let mut lines = String::new();
    let mut event_count: usize = 0;
    let mut previous_text = String::new();

    for event in events.iter().take_while(|event| event.at <= to) {
        // This tracks the leaders, so it must also see the events that are not drawn.
        let interaction = leaders.interaction(event);
        if event.at < from || !is_drawn(event) {
            continue;
        }
        let text = format!("{} {}", Elapsed(event.at), describe(event, names, lang).text);
        // An event that reads exactly like the previous one, time included, adds nothing.
        if text == previous_text {
            continue;
        }
        // Events beyond the limit are only counted, for the closing note.
        event_count += 1;
        if event_count > MAX_EVENTS {
            continue;
        }

        // Each participant has to be declared once, at the top of the diagram.
        for participant in [Some(interaction.from), interaction.to].into_iter().flatten() {
            if !participants.contains(&participant) {
                participants.push(participant);
            }
        }
        lines.push_str(&event_line(interaction, &text));
        previous_text = text;
    }

    participants.stable_sort();
    assemble_diagram(&participants, &lines, event_count.saturating_sub(MAX_EVENTS), lang)
}

/// The diagram's line for one event: an arrow for a message, an arrow that ends in a cross for a
/// failed one, and otherwise a note over the only participant.
fn event_line(interaction: Interaction, text: &str) -> String {
    let from = participant_id(interaction.from);
    let text = escaped(text);
    match interaction.to {
        None => format!("    Note over {from}: {text}\n"),
        Some(to) if interaction.failed => format!("    {from}-x{}: {text}\n", participant_id(to)),
        Some(to) => format!("    {from}->>{}: {text}\n", participant_id(to)),
    }
}

/// Puts the declarations of the participants before the events' `lines`, and after them a note on
/// how many events were `omitted`.
fn assemble_diagram(
    participants: &[Participant],
    lines: &str,
    omitted: usize,
    lang: Lang,
) -> String {
    let mut out = String::from("sequenceDiagram\n");
    for participant in participants {
        out.push_str(&format!(
            "    participant {} as {participant}\n",
            participant_id(*participant)
        ));
    }
    out.push_str(lines);
    if omitted > 0
        && let Some(first) = participants.first()
    {
        let note = text!(lang, "diagram-more", count = omitted);
        out.push_str(&format!("    Note over {}: {note}\n", participant_id(*first)));
    }
    out
}

/// The time of the last event that a diagram would show.
pub fn last_drawn_time(events: &[Event]) -> Option<Millis> {
    events.iter().rfind(|event| is_drawn(event)).map(|event| event.at)
}

fn is_drawn(event: &Event) -> bool {
    significance(&event.kind).importance >= Importance::Notable
}

/// The identifier by which the diagram's source refers to a participant.
fn participant_id(participant: Participant) -> String {
    match participant {
        Participant::Operator => "operator".to_owned(),
        Participant::Pd => "pd".to_owned(),
        Participant::TiDb => "tidb".to_owned(),
        Participant::Store(store) => format!("s{store}"),
    }
}

/// Puts `text` on one line, and writes the characters that are special to Mermaid or to HTML as
/// Mermaid's entity codes, such as `#35;`.
pub(super) fn escaped(text: &str) -> String {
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
