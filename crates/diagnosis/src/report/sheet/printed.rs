//! The lines of a sheet in their order, for a terminal or a ticket.

use std::fmt;

use text::Lang;
use unicode_width::UnicodeWidthStr;

use super::{Line, Section, Sheet};
use crate::cure::commands;

/// A line of a printed sheet. Its [`fmt::Display`] has neither styles nor line breaks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Printed {
    /// A line beside a heading.
    Fact {
        /// The heading; empty below the first line.
        heading: String,
        /// The column in which the text begins.
        column: usize,
        /// The text.
        text: String,
    },
    /// An empty line.
    Blank,
    /// The heading of a section.
    Heading(String),
    /// A line of a section.
    Text(String),
    /// A note above the commands.
    Comment(String),
    /// A command, which must not be wrapped.
    Command {
        /// What to type.
        command: String,
        /// What it is for.
        note: String,
    },
}

impl Sheet {
    /// Its lines. The commands come last, so that their risks are read first.
    pub fn printed(&self, lang: Lang) -> Vec<Printed> {
        let column = self.facts.iter().map(|fact| fact.heading.width()).max().unwrap_or(0) + 2;
        let mut printed = Vec::new();
        for Section { heading, lines } in &self.facts {
            printed.extend(lines.iter().enumerate().map(|(at, line)| {
                let heading = if at == 0 { heading.clone() } else { String::new() };
                Printed::Fact { heading, column, text: line.folded(lang) }
            }));
        }
        let text = |line: &Line| match line.text.is_empty() {
            true => Printed::Blank,
            false => Printed::Text(line.folded(lang)),
        };
        for Section { heading, lines } in self.sections.iter().chain(&self.afterwards) {
            printed.extend([Printed::Blank, Printed::Heading(heading.clone())]);
            printed.extend(lines.iter().map(text));
        }
        if !self.commands.is_empty() {
            printed.extend([Printed::Blank, Printed::Heading(self.commands_heading.to_owned())]);
        }
        let note = commands::on_comments(&self.commands, lang);
        printed.extend(note.map(|note| Printed::Comment(note.to_owned())));
        let commands = self.commands.iter().cloned();
        printed.extend(commands.map(|(command, note)| Printed::Command { command, note }));
        printed
    }
}

impl fmt::Display for Printed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Printed::Fact { heading, column, text } => {
                write!(f, "{heading}{}{text}", " ".repeat(column - heading.width()))
            }
            Printed::Blank => Ok(()),
            Printed::Heading(heading) => f.write_str(heading),
            Printed::Text(text) => write!(f, "  {text}"),
            Printed::Comment(note) => write!(f, "  # {note}"),
            Printed::Command { command, note } => write!(f, "  {command}  # {note}"),
        }
    }
}
