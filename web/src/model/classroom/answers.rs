//! The learners' answers that a trainer has collected, as a pasted chat or as files, and the table
//! in which they are judged. The tab's `sessionStorage` keeps the answers over a reload.

use course::class::{self, ANSWER_BUDGET, AcceptedLessons, ResultsTable, Submission};

use crate::model::file::FileText;
use crate::model::storage::StorageArea;

/// A key of `sessionStorage`. Its value is a series of texts, each after a line with its length in
/// bytes: whether the table was complete, the chat, and the name and the text of each file.
const STORAGE_KEY: &str = "regionscope.answers.1";

/// The chat and the files, and the table that was last made of them.
#[derive(Default)]
pub(crate) struct CollectedAnswers {
    /// The pasted chat, which contains links to answers.
    pub(crate) pasted: String,
    /// The name and the text of each file.
    pub(crate) files: Vec<(String, FileText)>,
    /// `None` before the first check.
    pub(crate) table: Option<ResultsTable>,
    /// Whether the table was complete before the page was loaded. An incomplete check is not
    /// repeated automatically, since one of its answers may have crashed the page.
    pub(super) was_checked: bool,
    /// Whether the browser has refused to store the answers.
    pub(crate) is_unsaved: bool,
}

impl CollectedAnswers {
    /// Reads the answers that [`Self::store`] has written: whether they were checked, the chat, and
    /// each file's name and text. A damaged value is read as far as it goes.
    pub(crate) fn load(tab: &impl StorageArea) -> CollectedAnswers {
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
    pub(crate) fn store(&mut self, tab: &impl StorageArea) {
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

    pub(crate) fn is_empty(&self) -> bool {
        self.pasted.trim().is_empty() && self.files.is_empty()
    }

    pub(crate) fn is_checking(&self) -> bool {
        self.table.as_ref().is_some_and(|table| table.waiting_count() > 0)
    }

    /// Starts a new table, and queues all answers in it, to be judged against these `lessons`. A
    /// file that could not be read gets a row with its error.
    pub(super) fn start_check(&mut self, lessons: AcceptedLessons, budget: ReplayBudget) {
        let budget = match budget {
            ReplayBudget::Usual => Some(ANSWER_BUDGET),
            ReplayBudget::Unlimited => None,
        };
        let table = self.table.insert(ResultsTable::with_budget(lessons, budget));

        for answer in class::find_submissions(&self.pasted) {
            table.enqueue(answer);
        }
        for (name, text) in &self.files {
            let answers = match text {
                Ok(text) => Submission::all_in_file(name, text),
                // A file has no line in the chat, and its name stands for the sender.
                Err(error) => {
                    vec![Submission { line: 0, sender: name.clone(), opened: Err((*error).into()) }]
                }
            };
            for answer in answers {
                table.enqueue(answer);
            }
        }
    }
}

/// How long the replay of one answer may take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReplayBudget {
    Usual,
    Unlimited,
}
