//! The console's recent entries as lines of text, which a tab keeps across a reload. Replaying the
//! run would not bring them back: it lacks the lines that the page itself has refused.
//!
//! An entry begins with its kind, and its fields follow. A `+` continues a field on a new line.
//!
//! ```text
//! done
//! line pd-ctl store --jq='.stores[].store.id'
//! text 1
//! +text 2
//! ```

use std::rc::Rc;

use view::Lang;

use super::{ConsoleEntry, EntryKind};

/// The limits of what is kept. The tab's storage also has to hold its run.
const MAX_KEPT_ENTRIES: usize = 50;
const MAX_KEPT_BYTES: usize = 100_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConsoleTranscript {
    pub entries: Rc<Vec<ConsoleEntry>>,
    /// The language in which the entries' hints are written out.
    pub lang: Lang,
}

impl ConsoleTranscript {
    pub(crate) fn to_lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for entry in self.kept_entries() {
            lines.push(match entry.kind {
                EntryKind::Done => "done".to_owned(),
                EntryKind::Refused => "refused".to_owned(),
            });
            push_field(&mut lines, "line", &entry.line);
            push_field(&mut lines, "text", &entry.text);
            if let Some(name) = &entry.cluster_name {
                push_field(&mut lines, "cluster", name);
            }

            let has_console = true;
            let hint = entry.hint.map(|hint| hint.text(has_console, self.lang));
            if let Some(note) = hint.as_ref().or(entry.note.as_ref()) {
                push_field(&mut lines, "note", note);
            }
            if entry.is_last_of_run {
                lines.push("divider".to_owned());
            }
        }
        lines
    }

    /// Reads one of the lines of [`Self::to_lines`]. Any other line is skipped.
    pub(crate) fn read_line(&mut self, line: &str) {
        let entries = Rc::make_mut(&mut self.entries);
        let empty_entry = |kind| ConsoleEntry::from_page("", kind, String::new());
        match (line, entries.last_mut()) {
            ("done", _) => entries.push(empty_entry(EntryKind::Done)),
            ("refused", _) => entries.push(empty_entry(EntryKind::Refused)),
            ("divider", Some(entry)) => entry.is_last_of_run = true,
            (_, Some(entry)) => read_field(entry, line),
            (_, None) => {}
        }
    }

    /// The newest entries that have their answers and fit into the limits, oldest first.
    fn kept_entries(&self) -> Vec<&ConsoleEntry> {
        let mut kept = Vec::new();
        let mut free_bytes = MAX_KEPT_BYTES;
        for entry in self.entries.iter().rev().take(MAX_KEPT_ENTRIES) {
            let is_pending = entry.jq_filter.is_some() || entry.awaits_advice;
            let size = entry.line.len() + entry.text.len();
            if !is_pending && size <= free_bytes {
                free_bytes -= size;
                kept.push(entry);
            }
        }
        kept.reverse();
        kept
    }
}

fn push_field(lines: &mut Vec<String>, name: &str, value: &str) {
    for (index, line) in value.split('\n').enumerate() {
        let mark = if index > 0 { "+" } else { "" };
        lines.push(format!("{mark}{name} {line}"));
    }
}

fn read_field(entry: &mut ConsoleEntry, line: &str) {
    let Some((name, value)) = line.split_once(' ') else { return };
    let field = match name.trim_start_matches('+') {
        "line" => &mut entry.line,
        "text" => &mut entry.text,
        "cluster" => entry.cluster_name.get_or_insert_default(),
        "note" => entry.note.get_or_insert_default(),
        _ => return,
    };
    if name.starts_with('+') {
        field.push('\n');
    }
    field.push_str(value);
}
