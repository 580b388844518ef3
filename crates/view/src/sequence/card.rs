//! The card of a selected message: its name in the protocol, its fate, its fields and its cause.

use sim::fault::Node;
use sim::recorded::{Fate, MessageId, RecordedMessage};
use sim::{Event, EventId, Millis};
use text::text;

use super::cause::cause_of;
use super::fields::{Field, fields, mark_differences, protocol_name};
use super::{MessageRef, RowItem, RowRef, Sequence, SideInput, words};
use crate::Lang;
use crate::words::clock::format_minutes;
use crate::words::names::store_name;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageCard {
    pub message: MessageRef,
    /// Its name in kvproto or raft-rs.
    pub name: String,
    /// Such as `PD → TiKV 5`.
    pub route: String,
    /// When it was sent, and what became of it.
    pub fate: String,
    pub fields: Vec<Field>,
    /// The sentence about the message on which it was sent.
    pub trigger: Option<String>,
    /// The event from which *Why?* traces it.
    pub cause: Option<EventId>,
    /// Its index among the messages of its arrow, and their number.
    pub position: (usize, usize),
    /// Its neighbors among those.
    pub previous: Option<MessageId>,
    pub next: Option<MessageId>,
}

impl MessageCard {
    /// The card of the message that is selected in `sequence`, which was made from `inputs` for the
    /// moment `until`. `events_of` gives the events of the cluster with an index.
    pub fn new<'e>(
        sequence: &Sequence,
        inputs: &[SideInput<'_>],
        events_of: impl Fn(usize) -> &'e [Event],
        until: Millis,
        lang: Lang,
    ) -> Option<MessageCard> {
        let selected = sequence.reading.selected?;
        let side = sequence.side_of(selected.cluster)?;
        let row = &sequence.rows[sequence.index_of(RowRef::Message(selected))?];
        let arrow = row[side].as_ref()?.arrow()?;
        let SideInput { recording, view, .. } = inputs[side];
        let message = recording.get(selected.id)?;
        let index = arrow.messages.iter().position(|id| *id == selected.id)?;

        // Fields are compared only with those of the same kind of message in the same row.
        let events = events_of(selected.cluster);
        let mut own_fields = fields(message, sequence.region, events);
        let counterpart = |(other, input): (&Option<RowItem>, &SideInput<'_>)| {
            let other =
                other.as_ref()?.arrow().filter(|other| other.gist.is_same_kind(&arrow.gist))?;
            let mut messages = other.messages.iter().filter_map(|id| input.recording.get(*id));
            let other =
                messages.find(|other| (other.from, other.to) == (message.from, message.to))?;
            (input.cluster != selected.cluster)
                .then(|| fields(other, sequence.region, events_of(input.cluster)))
        };
        if arrow.differs
            && let Some(other_fields) = row.iter().zip(inputs).find_map(counterpart)
        {
            mark_differences(&mut own_fields, &other_fields);
        }

        let node_name = |node| match node {
            Node::Pd => "PD".to_owned(),
            Node::Store(store) => store_name(view, store, lang),
        };
        let trigger = message.trigger.and_then(|id| recording.get(id)).map(|trigger| {
            text!(
                lang,
                "sequence-trigger",
                name = name(trigger, lang),
                sender = node_name(trigger.from)
            )
        });
        let fate = message.fate.as_of(until);
        Some(MessageCard {
            message: selected,
            name: name(message, lang),
            route: format!("{} → {}", node_name(message.from), node_name(message.to)),
            fate: describe_fate(message.sent_at, fate, lang),
            fields: own_fields,
            trigger,
            cause: cause_of(message, fate, recording, events),
            position: (index, arrow.messages.len()),
            previous: index.checked_sub(1).map(|index| arrow.messages[index]),
            next: arrow.messages.get(index + 1).copied(),
        })
    }
}

fn name(message: &RecordedMessage, lang: Lang) -> String {
    protocol_name(&message.content).unwrap_or_else(|| lang.text("sequence-proposed").to_owned())
}

fn describe_fate(sent_at: Millis, fate: Fate, lang: Lang) -> String {
    let time = format!("{}.{:03}", format_minutes(sent_at.0), sent_at.0 % 1_000);
    match fate {
        Fate::Underway => text!(lang, "sequence-not-arrived", time),
        Fate::Delivered(at) => text!(lang, "sequence-arrived", time, ms = at.since(sent_at)),
        Fate::Lost(_, reason) => {
            text!(lang, "sequence-lost", time, reason = words::drop_reason(reason, lang))
        }
        Fate::Discarded(_, reason) => {
            text!(lang, "sequence-discarded", time, reason = words::drop_reason(reason, lang))
        }
    }
}
