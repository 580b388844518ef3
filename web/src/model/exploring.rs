//! The tasks that run in web workers: the release comparison, and the search for a difference.
//!
//! A worker loads the page's own wasm module. It gets a run file, and posts its reports as texts.
//! This file has the worker's entry point, and the reports of the comparison.

use std::fmt;

use explore::{Comparison, Host, Played, Progress, Rerun, Stage};
use scenario::Saved;

/// The kinds of work. Each has its own workers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Task {
    Releases,
    Search,
}

impl Task {
    /// Its name in `explore-runner.js`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Task::Releases => "releases",
            Task::Search => "search",
        }
    }
}

/// The comparison worker's message to the page. Its text is a keyword, a line break, and the
/// content. `explore-runner.js` ends the worker at a final keyword, and sends `failed` at a crash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Report {
    Played(Played),
    Compared(Comparison),
    Failed,
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Report::Played(Played { stage, done, of }) => {
                let keyword = if *stage == Stage::Releases { "played" } else { "checked" };
                write!(f, "{keyword}\n{done} {of}")
            }
            Report::Compared(comparison) => write!(f, "compared\n{comparison}"),
            Report::Failed => f.write_str("failed"),
        }
    }
}

impl Report {
    /// Parses a batch from `explore-runner.js`, in which form feeds separate the reports. One that
    /// cannot be parsed counts as a failure.
    pub(crate) fn all_in(batch: &str) -> impl DoubleEndedIterator<Item = Report> {
        batch.split('\u{c}').map(|text| Report::parse(text).unwrap_or(Report::Failed))
    }

    /// Parses the text that `Display` writes: a keyword, a line break and the content.
    fn parse(text: &str) -> Option<Report> {
        let (keyword, content) = text.split_once('\n').unwrap_or((text, ""));
        let progress = |stage| {
            let (done, total) = content.split_once(' ')?;
            Some(Report::Played(Played {
                stage,
                done: done.parse().ok()?,
                of: total.parse().ok()?,
            }))
        };
        match keyword {
            "played" => progress(Stage::Releases),
            "checked" => progress(Stage::Seeds),
            "compared" => Comparison::parse(content).map(Report::Compared),
            "failed" => Some(Report::Failed),
            _ => None,
        }
    }
}

/// Posts the progress of a comparison to the page.
struct Worker<P> {
    post: P,
}

impl<P: Fn(String) + Sync> Host for Worker<P> {
    fn show(&self, progress: Progress<'_>) {
        let report = match progress {
            Progress::Played(played) => Report::Played(played),
            Progress::Tried { .. } | Progress::Shrinking(_) => return,
        };
        (self.post)(report.to_string());
    }
}

/// A worker's entry point: does the task of this name on a run file. `post` sends a report to the
/// page, the last of which has the result.
pub(crate) fn work(task_name: &str, run_file: &str, post: impl Fn(String) + Sync) {
    let worker = Worker { post };
    let task = [Task::Releases, Task::Search].into_iter().find(|task| task.name() == task_name);
    let final_report = match (task, Saved::from_file("run", run_file)) {
        (Some(Task::Releases), Ok(saved)) => {
            Report::Compared(Comparison::of(&Rerun::of(saved), &worker))
        }
        (Some(Task::Search), Ok(saved)) => return super::hunt::worker::search(saved, worker.post),
        (None, _) | (_, Err(_)) => Report::Failed,
    };
    (worker.post)(final_report.to_string());
}
