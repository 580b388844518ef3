//! Tells RegionScope's files apart by their content. A reader that gets the wrong kind of file can
//! then say what the file is and what opens it, instead of reporting a syntax error.

use scenario::{OpenedRun, SavedRun, Text};

use super::{find_submissions, progress};
use crate::{Course, with_line_feeds};

/// The first line of the file from "Download all runs", with the version of its format.
pub const ALL_RUNS_HEADER: &str = "== regionscope runs 2";

/// Begins the metadata lines of a masked file.
const MASKED_MARK: &str = "{\"regionscope\":";

/// The kind of file that a text seems to be. The file may still be damaged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// A scenario, a lesson or a saved run.
    Scenario,
    /// A single link, with its run or the reason why it cannot be opened.
    Link(Box<Result<OpenedRun, Text>>),
    /// A chat, the file of "Submit all answers", or a class's table.
    SeveralLinks,
    /// A course's file or link.
    Course,
    AllRuns,
    Progress,
    Masked,
    /// A file of a snapshot, or the output of `--json`.
    Json,
    /// HTML or SVG.
    Page,
    Unknown,
}

impl FileKind {
    pub fn from_text(text: &str) -> FileKind {
        let text = with_line_feeds(text.trim_start());
        if let Some(kind) = FileKind::from_mark(&text) {
            return kind;
        }

        // A page may quote a scenario, and both may have links, so the order matters.
        let starts_with_any = |starts: &[&str]| starts.iter().any(|start| text.starts_with(start));
        if starts_with_any(&["<!", "<?xml", "<svg"]) {
            FileKind::Page
        } else if text.lines().any(|line| line.split_whitespace().next() == Some("scenario")) {
            FileKind::Scenario
        } else if starts_with_any(&["{", "[\n", "[{", "[\"", "[]"]) {
            FileKind::Json
        } else {
            FileKind::from_links(&text)
        }
    }

    /// The kind of a file whose first line, after any comments, names its format.
    pub(crate) fn from_mark(text: &str) -> Option<FileKind> {
        let mut lines = text.lines().map(str::trim);
        let first = lines.find(|line| !line.is_empty() && !line.starts_with('#'))?;
        if Course::is_file(text) {
            Some(FileKind::Course)
        } else if first == ALL_RUNS_HEADER {
            Some(FileKind::AllRuns)
        } else if first.starts_with(progress::FILE_HEADER) {
            Some(FileKind::Progress)
        } else if first.starts_with(MASKED_MARK) {
            Some(FileKind::Masked)
        } else {
            None
        }
    }

    fn from_links(text: &str) -> FileKind {
        let mut links: Vec<_> =
            find_submissions(text).into_iter().map(|link| link.opened).collect();
        // An embed code has its link twice: for HTML and for Markdown.
        links.dedup();
        if links.iter().any(Result::is_ok) {
            return match links.len() {
                1 => FileKind::Link(Box::new(links.remove(0))),
                _ => FileKind::SeveralLinks,
            };
        }

        if Course::from_file_or_link(text).is_some() {
            return FileKind::Course;
        }
        // A log may quote an address with a parameter such as `?rev=5`, which is none of ours.
        let is_meant_as_link = SavedRun::is_link(text) || text.contains("incident=");
        match OpenedRun::from_address(text) {
            Some(opened) if opened.is_ok() || is_meant_as_link => FileKind::Link(Box::new(opened)),
            Some(_) | None => FileKind::Unknown,
        }
    }

    /// Whether the file may hold data of a real cluster, which comes in many formats.
    pub fn may_be_cluster_data(&self) -> bool {
        matches!(self, FileKind::Masked | FileKind::Json | FileKind::Page | FileKind::Unknown)
    }

    /// Says what the file is, and which command or page opens it.
    pub fn explanation(&self) -> Text {
        let key = match self {
            FileKind::Scenario | FileKind::Link(_) => "file-is-run",
            FileKind::SeveralLinks => "file-is-links",
            FileKind::Course => "file-is-course",
            FileKind::AllRuns => "file-is-all-runs",
            FileKind::Progress => "file-is-progress",
            FileKind::Masked => "file-is-masked",
            FileKind::Json => "file-is-json",
            FileKind::Page => "file-is-page",
            FileKind::Unknown => "file-is-unknown",
        };
        Text::from_fn(|lang| lang.text(key).to_owned())
    }
}

/// Opens a text that could not be parsed as a scenario, in case it has a link. Otherwise the error
/// says what the text is. It is `syntax_error` only if the text is meant as a scenario.
///
/// # Errors
/// Unless the text has exactly one link, which opens.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other kind of file is refused")]
pub fn open_link_or_explain(text: &str, syntax_error: Text) -> Result<OpenedRun, Text> {
    match FileKind::from_text(text) {
        FileKind::Scenario => Err(syntax_error),
        FileKind::Link(opened) => *opened,
        other => Err(other.explanation()),
    }
}
