//! The answers that a trainer has collected, and their table. The tab keeps them over a reload.

use course::class::{self, BUDGET, Lessons, Submission, Table};

use crate::model::file::FileText;
use crate::model::storage::Area;

/// A key of `sessionStorage`. Its value is a series of texts, each after a line with its length in
/// bytes: whether the table was complete, the chat, and the name and the text of each file.
const KEY: &str = "regionscope.answers.1";

/// The chat and the files, and the table that was last made of them.
#[derive(Default)]
pub(crate) struct Answers {
    pub(crate) pasted: String,
    pub(crate) files: Vec<(String, FileText)>,
    /// `None` before the first check.
    pub(crate) table: Option<Table>,
    /// Whether the table was complete before the page was loaded. One that was not is not begun
    /// again by itself, since one of its answers may have crashed the page.
    pub(super) was_checked: bool,
    /// Whether the browser has refused to keep them.
    pub(crate) is_unsaved: bool,
}

impl Answers {
    pub(crate) fn load(tab: &impl Area) -> Answers {
        let stored = tab.get(KEY).unwrap_or_default();
        let mut rest = stored.as_str();
        let mut next = || {
            let (length, after) = rest.split_once('\n')?;
            let (text, after) = after.split_at_checked(length.parse().ok()?)?;
            rest = after;
            Some(text.to_owned())
        };
        let (was_checked, pasted) = (next().is_some_and(|it| it == "true"), next());
        let files = std::iter::from_fn(|| Some((next()?, Ok(next()?)))).collect();
        Answers { pasted: pasted.unwrap_or_default(), files, was_checked, ..Answers::default() }
    }

    pub(crate) fn store(&mut self, tab: &impl Area) {
        let is_checked = (self.table.is_some() && !self.is_checking()).to_string();
        let mut texts = vec![is_checked.as_str(), self.pasted.as_str()];
        for (name, text) in &self.files {
            texts.extend([name.as_str(), text.as_deref().unwrap_or_default()]);
        }
        let value = String::from_iter(texts.iter().map(|it| format!("{}\n{it}", it.len())));
        self.is_unsaved = !self.is_empty() && !tab.set(KEY, &value);
        if self.is_empty() || self.is_unsaved {
            tab.remove(KEY);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.pasted.trim().is_empty() && self.files.is_empty()
    }

    pub(crate) fn is_checking(&self) -> bool {
        self.table.as_ref().is_some_and(|table| 0 < table.waiting())
    }

    pub(super) fn check(&mut self, lessons: Lessons, budget: Budget) {
        let budget = match budget {
            Budget::Usual => Some(BUDGET),
            Budget::Unlimited => None,
        };
        let table = self.table.insert(Table::with_budget(lessons, budget));
        class::split(&self.pasted).into_iter().for_each(|answer| table.enqueue(answer));
        for (name, text) in &self.files {
            table.enqueue(match text {
                Ok(text) => Submission::file(name, text),
                Err(why) => {
                    Submission { line: 0, sender: name.clone(), opened: Err((*why).into()) }
                }
            });
        }
    }
}

/// How long the replay of one answer may take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Budget {
    Usual,
    Unlimited,
}
