//! The tasks that run in web workers: the release comparison, and the search for a difference.
//!
//! A worker loads the page's own wasm module. It gets a run file, and posts its reports as texts.
//! This file has the worker's entry point, and the reports of the comparison.

use std::fmt;

use explore::{Comparison, ComparisonProgress, ComparisonStage, ExploreProgress, Host, Rerun};
use scenario::SavedRun;

use super::search_worker::run_search;

/// The kinds of work. Each has its own workers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkerTask {
    CompareReleases,
    Search,
}

impl WorkerTask {
    /// Its name in `explore-runner.js`.
    pub fn name(self) -> &'static str {
        match self {
            WorkerTask::CompareReleases => "releases",
            WorkerTask::Search => "search",
        }
    }
}

/// The comparison worker's message to the page. Its text is a keyword, a line break, and the
/// content. `explore-runner.js` ends the worker at a final keyword, and sends `failed` at a crash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ComparisonReport {
    Progress(ComparisonProgress),
    /// The lines of releases that have been played so far.
    Provisional(Comparison),
    Compared(Comparison),
    Failed,
}

impl fmt::Display for ComparisonReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ComparisonReport::Progress(ComparisonProgress { stage, done, total }) => {
                let keyword =
                    if *stage == ComparisonStage::Releases { "played" } else { "checked" };
                write!(f, "{keyword}\n{done} {total}")
            }
            ComparisonReport::Provisional(played) => write!(f, "provisional\n{played}"),
            ComparisonReport::Compared(comparison) => write!(f, "compared\n{comparison}"),
            ComparisonReport::Failed => f.write_str("failed"),
        }
    }
}

impl ComparisonReport {
    /// Parses a batch from `explore-runner.js`, in which form feeds separate the reports. One that
    /// cannot be parsed counts as a failure.
    pub(crate) fn parse_batch(batch: &str) -> impl DoubleEndedIterator<Item = ComparisonReport> {
        batch
            .split('\u{c}')
            .map(|text| ComparisonReport::parse(text).unwrap_or(ComparisonReport::Failed))
    }

    /// Parses the text that `Display` writes: a keyword, a line break and the content.
    fn parse(text: &str) -> Option<ComparisonReport> {
        let (keyword, content) = text.split_once('\n').unwrap_or((text, ""));
        let progress = |stage| {
            let (done, total) = content.split_once(' ')?;
            Some(ComparisonReport::Progress(ComparisonProgress {
                stage,
                done: done.parse().ok()?,
                total: total.parse().ok()?,
            }))
        };
        match keyword {
            "played" => progress(ComparisonStage::Releases),
            "checked" => progress(ComparisonStage::Seeds),
            "provisional" => Comparison::parse(content).map(ComparisonReport::Provisional),
            "compared" => Comparison::parse(content).map(ComparisonReport::Compared),
            "failed" => Some(ComparisonReport::Failed),
            _ => None,
        }
    }
}

/// Posts the progress of a comparison to the page.
struct ComparisonWorker<P> {
    post: P,
}

impl<P: Fn(String) + Sync> Host for ComparisonWorker<P> {
    fn report_progress(&self, progress: ExploreProgress<'_>) {
        let report = match progress {
            ExploreProgress::Played(played) => ComparisonReport::Progress(played),
            ExploreProgress::LinePlayed(played) => ComparisonReport::Provisional(played.clone()),
            ExploreProgress::Tried { .. }
            | ExploreProgress::Shrinking(_)
            | ExploreProgress::Dial(_) => return,
        };
        (self.post)(report.to_string());
    }
}

/// A worker's entry point: does the task of this name on a run file. `post` sends a report to the
/// page, the last of which has the result.
pub fn run_worker_task(task_name: &str, run_file: &str, post: impl Fn(String) + Sync) {
    let worker = ComparisonWorker { post };
    let task = [WorkerTask::CompareReleases, WorkerTask::Search]
        .into_iter()
        .find(|task| task.name() == task_name);
    let final_report = match (task, SavedRun::from_file("run", run_file)) {
        (Some(WorkerTask::CompareReleases), Ok(saved)) => {
            ComparisonReport::Compared(Comparison::from_rerun(&Rerun::from_saved(saved), &worker))
        }
        (Some(WorkerTask::Search), Ok(saved)) => {
            return run_search(saved, worker.post);
        }
        (None, _) | (_, Err(_)) => ComparisonReport::Failed,
    };
    (worker.post)(final_report.to_string());
}
