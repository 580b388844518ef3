//! The part of a linked view that says which rows the view Messages showed.
//!
//! | Words after `view rows` | Meaning |
//! |---|---|
//! | `unfolded` | The routine messages have rows of their own |
//! | `until MILLISECONDS` | The moment at which the rows were held |
//! | `around MILLISECONDS`, `last`, `before ROW`, `after ROW` | The page |
//! | `select CLUSTER ID at INDEX high`, `… low` | The selected message, and the place of its row |
//!
//! A `ROW` is `message CLUSTER ID` or `decision CLUSTER INDEX`.

use sim::Millis;
use sim::recorded::MessageId;
use view::sequence::{MessageRef, Page, RowRef};

use super::sequence::{Selection, SequenceChoices};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct LinkedRows {
    pub(crate) is_unfolded: bool,
    /// `None` for the link's moment.
    pub(crate) until: Option<Millis>,
    pub(crate) page: Page,
    pub(crate) selected: Option<Selection>,
}

impl LinkedRows {
    pub(crate) fn from_choices(choices: SequenceChoices) -> LinkedRows {
        LinkedRows {
            is_unfolded: choices.is_unfolded,
            until: choices.held.map(|held| held.until),
            page: choices.reading().page,
            selected: choices.selection(),
        }
    }

    /// Whether the sender had stopped the rows to read them.
    pub(crate) fn are_held(self) -> bool {
        self.until.is_some() || self.page != Page::Newest || self.selected.is_some()
    }

    /// Reads the `words` after `rows`. `None` if they mean nothing.
    pub(super) fn read(&mut self, words: &[&str]) -> Option<()> {
        match *words {
            ["unfolded"] => self.is_unfolded = true,
            ["until", ms] => self.until = Some(Millis(ms.parse().ok()?)),
            ["around", ms] => self.page = Page::Around(Millis(ms.parse().ok()?)),
            ["last"] => self.page = Page::Before(None),
            ["before", ..] => self.page = Page::Before(Some(parse_row(&words[1..])?)),
            ["after", ..] => self.page = Page::After(parse_row(&words[1..])?),
            ["select", cluster, id, "at", row, half @ ("high" | "low")] => {
                let message = parse_message(cluster, id)?;
                self.selected =
                    Some(Selection { message, row: row.parse().ok()?, is_low: half == "low" });
            }
            _ => return None,
        }
        Some(())
    }

    /// The words after `rows`, for each line.
    pub(super) fn to_lines(self) -> Vec<String> {
        let mut lines = Vec::new();
        if self.is_unfolded {
            lines.push("unfolded".to_owned());
        }
        if let Some(Millis(ms)) = self.until {
            lines.push(format!("until {ms}"));
        }
        match self.page {
            Page::Newest => {}
            Page::Around(Millis(ms)) => lines.push(format!("around {ms}")),
            Page::Before(None) => lines.push("last".to_owned()),
            Page::Before(Some(row)) => lines.push(format!("before {}", format_row(row))),
            Page::After(row) => lines.push(format!("after {}", format_row(row))),
        }
        if let Some(Selection { message, row, is_low }) = self.selected {
            let half = if is_low { "low" } else { "high" };
            lines.push(format!("select {} {} at {row} {half}", message.cluster, message.id.0));
        }
        lines
    }
}

fn format_row(row: RowRef) -> String {
    match row {
        RowRef::Message(message) => format!("message {} {}", message.cluster, message.id.0),
        RowRef::Decision { cluster, index } => format!("decision {cluster} {index}"),
    }
}

fn parse_row(words: &[&str]) -> Option<RowRef> {
    match *words {
        ["message", cluster, id] => Some(RowRef::Message(parse_message(cluster, id)?)),
        ["decision", cluster, index] => {
            Some(RowRef::Decision { cluster: cluster.parse().ok()?, index: index.parse().ok()? })
        }
        _ => None,
    }
}

fn parse_message(cluster: &str, id: &str) -> Option<MessageRef> {
    Some(MessageRef { cluster: cluster.parse().ok()?, id: MessageId(id.parse().ok()?) })
}
