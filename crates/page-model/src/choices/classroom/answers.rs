//! The students' answers that a trainer has collected, as a pasted chat or as files, and the table
//! in which they are judged. The tab's `sessionStorage` keeps the answers over a reload.

use std::collections::VecDeque;

use course::class::{AcceptedLessons, ClassGrid, ResultsTable};
use course::files::Submission;
use course::{ANSWER_BUDGET, OutlineEntry, files};

use crate::choices::file::FileText;
use crate::runs::storage::StorageArea;

/// A key of `sessionStorage`. Its value is a series of texts, each after a line with its length in
/// bytes: whether the table was complete, the chat, and the name and the text of each file.
const STORAGE_KEY: &str = "regionscope.answers.1";

/// The chat and the files, and the table that was last made of them.
#[derive(Default)]
pub struct CollectedAnswers {
    /// The pasted chat, which contains links to answers.
    pub pasted: String,
    /// The name and the text of each file.
    pub files: Vec<(String, FileText)>,
    /// `None` before the first check.
    pub table: Option<ResultsTable>,
    /// The texts whose answers are not queued in the table yet.
    unread: VecDeque<AnswerSource>,
    /// The results by student and exercise, once the answers to several exercises are checked.
    pub grid: Option<ClassGrid>,
    /// When the last check ended, in Unix milliseconds. `None` during a check.
    pub(super) checked_at: Option<u64>,
    /// The cell of the grid whose answers are listed.
    pub selected_cell: Option<CellPosition>,
    /// Whether all answers are listed below the grid, and during a check.
    pub lists_all: bool,
    /// Whether the table was complete before the page was loaded. An incomplete check is not
    /// repeated automatically, since one of its answers may have crashed the page.
    pub(super) was_checked: bool,
    /// Whether the browser has refused to store the answers.
    pub is_unsaved: bool,
}

enum AnswerSource {
    Chat,
    /// An index into [`CollectedAnswers::files`].
    File(usize),
}

/// The indexes of a student and an exercise in a [`ClassGrid`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CellPosition {
    pub row: usize,
    pub column: usize,
}

impl CellPosition {
    pub fn element_id(self) -> String {
        format!("class-cell-{}-{}", self.row, self.column)
    }
}

impl CollectedAnswers {
    /// Reads the answers that [`Self::store`] has written: whether they were checked, the chat, and
    /// each file's name and text. A damaged value is read as far as it goes.
    pub fn load(tab: &impl StorageArea) -> CollectedAnswers {
        let stored = tab.get(STORAGE_KEY).unwrap_or_default();
        let mut rest = stored.as_str();
        // Each text follows a line with its length in bytes.
        let mut next_text = || {
            let (length, after_length) = rest.split_once('\n')?;
            let (text, after_text) = after_length.split_at_checked(length.parse().ok()?)?;
            rest = after_text;
            Some(text.to_owned())
        };

        let was_checked = next_text().as_deref() == Some("true");
        let pasted = next_text().unwrap_or_default();
        let mut files = Vec::new();
        while let Some(name) = next_text()
            && let Some(text) = next_text()
        {
            files.push((name, Ok(text)));
        }
        CollectedAnswers { pasted, files, was_checked, ..CollectedAnswers::default() }
    }

    /// Writes the answers to the tab's storage, each text after a line with its length. If there
    /// are none, or the browser refuses them, removes the outdated value.
    pub fn store(&mut self, tab: &impl StorageArea) {
        let is_checked = (self.table.is_some() && !self.is_checking()).to_string();
        let mut texts = vec![is_checked.as_str(), self.pasted.as_str()];
        for (name, text) in &self.files {
            // A file that could not be read is stored as an empty text.
            texts.extend([name.as_str(), text.as_deref().unwrap_or_default()]);
        }
        let value: String = texts.iter().map(|text| format!("{}\n{text}", text.len())).collect();

        let is_stored = !self.is_empty() && tab.set(STORAGE_KEY, &value);
        self.is_unsaved = !self.is_empty() && !is_stored;
        if !is_stored {
            tab.remove(STORAGE_KEY);
        }
    }

    pub fn is_empty(&self) -> bool {
        self.pasted.trim().is_empty() && self.files.is_empty()
    }

    /// Whether the check is still searching the texts, so that the number of answers is unknown.
    pub fn is_reading(&self) -> bool {
        !self.unread.is_empty()
    }

    pub fn is_checking(&self) -> bool {
        self.is_reading() || self.table.as_ref().is_some_and(|table| table.waiting_count() > 0)
    }

    /// Starts a new table, in which [`Self::work_slice`] judges all answers against `lessons`.
    pub(super) fn start_check(&mut self, lessons: AcceptedLessons, budget: ReplayBudget) {
        let budget = match budget {
            ReplayBudget::Usual => Some(ANSWER_BUDGET),
            ReplayBudget::Unlimited => None,
        };
        self.table = Some(ResultsTable::with_budget(lessons, budget));
        self.unread = (0..self.files.len()).map(AnswerSource::File).collect();
        self.unread.push_front(AnswerSource::Chat);
        self.grid = None;
        self.checked_at = None;
        self.selected_cell = None;
    }

    /// Queues the answers of the next text, or else judges for a moment. Returns whether the page
    /// has progress to show.
    pub(super) fn work_slice(&mut self) -> bool {
        let Some(table) = &mut self.table else { return false };
        let Some(source) = self.unread.pop_front() else {
            let old_row_count = table.rows().len();
            table.work_slice();
            return table.rows().len() > old_row_count;
        };

        let answers = match source {
            AnswerSource::Chat => files::find_submissions(&self.pasted),
            AnswerSource::File(index) => match &self.files[index] {
                (name, Ok(text)) => Submission::all_in_file(name, text),
                // A file that could not be read gets a row with its name and its error.
                (name, Err(error)) => {
                    vec![Submission {
                        sender: name.clone(),
                        ..Submission::new(Err((*error).into()))
                    }]
                }
            },
        };
        for answer in answers {
            table.enqueue(answer);
        }
        true
    }

    /// Notes the time, if a check has just ended.
    pub(super) fn note_end_of_check(&mut self, unix_ms: u64) {
        if self.table.is_some() && !self.is_checking() {
            self.checked_at.get_or_insert(unix_ms);
        }
    }

    /// Arranges the checked answers by student, and by the lessons of `course`.
    pub(super) fn arrange_grid(&mut self, course: &[OutlineEntry]) {
        self.grid = self.table.as_ref().and_then(|table| ClassGrid::new(table.rows(), course));
    }
}

/// How long the replay of one answer may take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayBudget {
    Usual,
    Unlimited,
}
