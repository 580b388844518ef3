//! A link or file that a trainer has collected, before it is judged.

use scenario::{HandIn, OpenedRun, RunRecord, SavedRun, Text};
use text::text;

use super::course::parse_error_text;
use super::find_links_in_file;
use crate::{Course, open_link_or_explain};

/// One answer, before it is judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// The line number in the pasted text, from 1; 0 if the answer was not pasted.
    pub line: usize,
    /// The sender in the chat, or the name of the file.
    pub sender: String,
    /// The run, or why it cannot be opened.
    pub opened: Result<OpenedRun, Text>,
    /// Whether this is the link or file that the trainer handed out, and so no answer.
    pub is_handout: bool,
}

impl Submission {
    /// A submission without a line or a sender.
    pub fn new(opened: Result<OpenedRun, Text>) -> Submission {
        let is_handout = opened.as_ref().is_ok_and(is_bare_exercise);
        Submission { line: 0, sender: String::new(), opened, is_handout }
    }

    /// A handout that does not open as a run: a course, or the address of a page for a class.
    pub(super) fn handout_without_run() -> Submission {
        Submission { is_handout: true, ..Submission::new(Err(handout_remark())) }
    }

    /// An answer that was handed in as a file, which holds a run or a link.
    pub fn from_file(name: &str, text: &str) -> Submission {
        if Course::is_file(text) {
            return Submission { sender: name.to_owned(), ..Submission::handout_without_run() };
        }

        let opened = OpenedRun::from_address(text).unwrap_or_else(|| {
            OpenedRun::from_file(name, text)
                .or_else(|file| open_link_or_explain(text, parse_error_text(&file.error)))
        });
        let mut submission = Submission::new(opened);
        // The file name stands in for the sender only if the answer names no student.
        if !submission.is_signed() {
            name.clone_into(&mut submission.sender);
        }
        submission
    }

    /// All answers in a file: its run, or one for each of its links.
    pub fn all_in_file(name: &str, text: &str) -> Vec<Submission> {
        let links = find_links_in_file(name, text);
        if links.is_empty() { vec![Submission::from_file(name, text)] } else { links }
    }

    /// Whether the answer names its student.
    pub fn is_signed(&self) -> bool {
        self.opened.as_ref().is_ok_and(|opened| !opened.hand_in.student.is_empty())
    }
}

/// Whether this is an exercise as its author wrote it, with no student's name and nothing played.
fn is_bare_exercise(OpenedRun { saved, hand_in, .. }: &OpenedRun) -> bool {
    // The lab also records whether the exercise is open, which is no input.
    let played = RunRecord { exercise: None, ..saved.record.clone() };
    saved.scenario.exercise.is_some()
        && *hand_in == HandIn::default()
        && played == SavedRun::at_start(saved.scenario.clone()).record
}

pub(crate) fn handout_remark() -> Text {
    Text::from_fn(|lang| text!(lang, "class-handout-remark"))
}
