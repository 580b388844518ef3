//! The *journal*: the text in which browser storage keeps all runs, so that the page can replay
//! them after a reload or a crash. It has a *section* for each run, the current run first. A
//! section has the run's kind, its bookmarks, and its run file.
//!
//! ```text
//! == regionscope runs 2
//! == run 2
//! == bookmark 62000 before the recovery
//! scenario tikv-18440
//! …
//! run
//!     cluster 8.5.2
//!     at 61500ms stop store 6
//!     until 62s
//! == run 1
//! == viewed
//! …
//! ```

use std::fmt;
use std::rc::Rc;

use course::ALL_RUNS_HEADER;
use scenario::{OpenedRun, SavedRun, Text, migration};
use sim::Millis;

use super::bookmarks::{Bookmark, Bookmarks};
use super::texts::{file_error_text, text_for_key};
use super::{RunKind, StoredRun};

pub const FILE_NAME: &str = "regionscope-runs.txt";

const RUN_PREFIX: &str = "== run ";
const BOOKMARK_PREFIX: &str = "== bookmark ";
const VIEWED_LINE: &str = "== viewed\n";
const UNTOUCHED_LINE: &str = "== untouched\n";
/// It is a comment at the top of the run file, so that earlier versions read the journal too.
const KEEPS_NAMES_LINE: &str = "# shared with its names\n";

/// The unparsed text of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JournalSection {
    number: u32,
    /// The lines below `== run N`.
    pub body: String,
}

impl JournalSection {
    /// Writes a run's section: the line for its kind, a line for each bookmark, and its run file.
    pub(crate) fn from_run(run: &StoredRun) -> JournalSection {
        let mut body = kind_line(run.kind).to_owned();
        for Bookmark { at: Millis(ms), name } in run.bookmarks.iter() {
            body.push_str(&format!("{BOOKMARK_PREFIX}{ms} {name}\n"));
        }
        if run.keeps_names {
            body.push_str(KEEPS_NAMES_LINE);
        }
        body.extend(run.file.lines().flat_map(|line| [line, "\n"]));
        JournalSection { number: run.number, body }
    }

    /// The run's kind, as the section's first line states it.
    pub fn kind(&self) -> RunKind {
        let mut marked = [RunKind::Untouched, RunKind::Viewed].into_iter();
        marked.find(|kind| self.body.starts_with(kind_line(*kind))).unwrap_or(RunKind::Own)
    }
}

impl fmt::Display for JournalSection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{RUN_PREFIX}{}\n{}", self.number, self.body)
    }
}

#[derive(Debug, PartialEq)]
pub struct UnreadableSection {
    pub section: JournalSection,
    pub reason: Text,
}

/// The line with which the section of such a run begins. An own run has none.
fn kind_line(kind: RunKind) -> &'static str {
    match kind {
        RunKind::Untouched => UNTOUCHED_LINE,
        RunKind::Viewed => VIEWED_LINE,
        RunKind::Own => "",
    }
}

pub(crate) fn is_journal(text: &str) -> bool {
    text.lines().next() == Some(ALL_RUNS_HEADER)
}

/// The journal of these sections; empty if there are none.
pub fn join(sections: impl Iterator<Item = JournalSection>) -> String {
    let text: String = sections.map(|section| section.to_string()).collect();
    if text.is_empty() { text } else { format!("{ALL_RUNS_HEADER}\n{text}") }
}

/// Splits a journal of any version into its sections. Text before the first run is a section, too,
/// so that a damaged journal loses nothing.
pub fn split(text: &str) -> Vec<JournalSection> {
    let migrated = migration::convert_to_journal(text);
    let text = migrated.as_deref().unwrap_or(text);

    let header_lines = usize::from(is_journal(text));
    let mut sections = Vec::new();
    // Runs are numbered from 1, so 0 marks the text before the first run.
    let mut current = JournalSection { number: 0, body: String::new() };
    for line in text.lines().skip(header_lines) {
        match line.strip_prefix(RUN_PREFIX).and_then(|number| number.parse().ok()) {
            Some(number) => {
                sections.push(current);
                current = JournalSection { number, body: String::new() };
            }
            None => current.body.extend([line, "\n"]),
        }
    }
    sections.push(current);
    sections.retain(|section| !section.body.trim().is_empty());
    sections
}

/// The runs of a journal, and the sections that cannot be read.
pub fn read(text: &str) -> (Vec<StoredRun>, Vec<UnreadableSection>) {
    let mut runs = Vec::new();
    let mut unreadable = Vec::new();
    for section in split(text) {
        match parse_section(&section) {
            Ok(run) => runs.push(run),
            Err(reason) => unreadable.push(UnreadableSection { section, reason }),
        }
    }
    (runs, unreadable)
}

/// Parses a section into its run, or returns why it cannot be read.
fn parse_section(section: &JournalSection) -> Result<StoredRun, Text> {
    let number = section.number;
    let kind = section.kind();

    // The bookmarks stand between the line for the kind and the run file.
    let mut file = &section.body[kind_line(kind).len()..];
    let mut bookmarks = Vec::new();
    while let Some(after_prefix) = file.strip_prefix(BOOKMARK_PREFIX)
        && let Some((line, rest)) = after_prefix.split_once('\n')
    {
        file = rest;
        let (ms, name) = line.split_once(' ').unwrap_or((line, ""));
        let at = Millis(ms.parse().map_err(|_| text_for_key("runs-damaged"))?);
        bookmarks.push(Bookmark { at, name: name.to_owned() });
    }

    let keeps_names = file.starts_with(KEEPS_NAMES_LINE);
    let file = file.strip_prefix(KEEPS_NAMES_LINE).unwrap_or(file);

    // A run file has a scenario, and then its inputs below a `run` line. If it was cut off before
    // that line, it would parse as a plain scenario, and its inputs would be lost unnoticed.
    if !file.contains("\nrun\n") {
        return Err(text_for_key("runs-damaged"));
    }
    let opened = OpenedRun::from_file(&format!("run {number}"), file)
        .map_err(|error| file_error_text(&error))?;
    let notices = opened.notices();
    let SavedRun { scenario, record, .. } = opened.saved;
    Ok(StoredRun {
        number,
        kind: RunKind::classify(&scenario, &record, &bookmarks, kind == RunKind::Viewed),
        scenario: Rc::new(scenario),
        record,
        bookmarks: Bookmarks(bookmarks),
        keeps_names,
        notices,
        last_frame: None,
        file: file.into(),
    })
}

#[cfg(test)]
mod tests {
    use scenario::library;

    use super::*;

    fn write<'a>(runs: impl Iterator<Item = &'a StoredRun>) -> String {
        join(runs.map(JournalSection::from_run))
    }

    fn run(number: u32, changed: (&str, &str)) -> StoredRun {
        let text = library::source_text("tikv-18440").expect("it is in the library");
        let text = text.replace(changed.0, changed.1);
        let inputs = "at 0s step 1\n at 61s stop store 6\n at 61s in b pd-ctl store\n";
        let file =
            format!("{text}\nrun\n seed 7\n cluster 8.5.2\n cluster 8.5.8\n {inputs} until 99s\n");
        let mut run = parse_section(&JournalSection { number, body: file }).expect("it is a run");
        run.bookmarks.0.push(Bookmark { at: Millis(7), name: "before all of it".to_owned() });
        run
    }

    #[test]
    fn runs_are_read_as_they_were_written() {
        let runs = [run(2, ("", "")), run(1, ("title en ", "title en My own: "))];
        let written = write(runs.iter());
        let (read, errors) = read(&written);
        assert_eq!(errors, []);
        assert_eq!(write(read.iter()), written);
        for (read, run) in read.iter().zip(&runs) {
            assert_eq!((read.number, &read.bookmarks), (run.number, &run.bookmarks));
            assert_eq!((&read.record, &read.scenario), (&run.record, &run.scenario));
        }
    }

    #[test]
    fn a_damaged_run_is_reported_and_the_others_are_read() {
        let written = write([run(1, ("", "")), run(3, ("", ""))].iter());
        let written = written.replacen("until 99s", "until never", 1);
        let (read, errors) = read(&written);
        assert_eq!(read.iter().map(|run| run.number).collect::<Vec<_>>(), [3]);
        assert_eq!(errors.len(), 1);
        assert!(errors[0].reason.en.starts_with("run 1:"), "{:?}", errors[0].reason);
        for text in ["", "regionscope 1 tikv-18440 7 5 1"] {
            assert!(super::read(text).0.is_empty(), "{text:?}");
        }
    }
}
