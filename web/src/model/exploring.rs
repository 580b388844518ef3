//! The work that runs beside the page, and the reports in which a worker tells of it.
//!
//! A worker has the page's own module. It gets a run file, and posts each [`Report`] as a text.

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

/// A worker's message to the page. Its text is a word, a line break, and the content.
/// `explore-runner.js` reads the words that end a worker, and says `failed` for one that crashed.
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
                let word = if *stage == Stage::Releases { "played" } else { "checked" };
                write!(f, "{word}\n{done} {of}")
            }
            Report::Compared(comparison) => write!(f, "compared\n{comparison}"),
            Report::Failed => f.write_str("failed"),
        }
    }
}

impl Report {
    /// The reports of a batch from `explore-runner.js`. One that cannot be read is a failure.
    pub(crate) fn all_in(batch: &str) -> impl DoubleEndedIterator<Item = Report> {
        batch.split('\u{c}').map(|text| Report::parse(text).unwrap_or(Report::Failed))
    }

    fn parse(text: &str) -> Option<Report> {
        let (word, content) = text.split_once('\n').unwrap_or((text, ""));
        let played = |stage| {
            let (done, of) = content.split_once(' ')?;
            Some(Report::Played(Played { stage, done: done.parse().ok()?, of: of.parse().ok()? }))
        };
        Some(match word {
            "played" => played(Stage::Releases)?,
            "checked" => played(Stage::Seeds)?,
            "compared" => Report::Compared(Comparison::parse(content)?),
            "failed" => Report::Failed,
            _ => return None,
        })
    }
}

/// A worker, as an exploration sees it.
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

/// Does the task of this name on a run file.
pub(crate) fn work(task: &str, run: &str, post: impl Fn(String) + Sync) {
    let worker = Worker { post };
    let task = [Task::Releases, Task::Search].into_iter().find(|it| it.name() == task);
    let last = match (task, Saved::from_file("run", run)) {
        (Some(Task::Releases), Ok(saved)) => {
            Report::Compared(Comparison::of(&Rerun::of(saved), &worker))
        }
        (Some(Task::Search), Ok(saved)) => return super::hunt::worker::search(saved, worker.post),
        (None, _) | (_, Err(_)) => Report::Failed,
    };
    (worker.post)(last.to_string());
}
