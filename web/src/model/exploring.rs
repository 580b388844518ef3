//! The work that runs beside the page, and the reports in which a worker tells of it.
//!
//! A worker has the page's own module. It gets a run file, and posts each [`Report`] as a text.

use std::fmt;

use explore::script::Action;
use explore::{Aspect, Comparison, Goal, Host, Progress, Rerun, Search};
use scenario::{Saved, Scenario};

/// The milliseconds for which a search passes over differences that applications do not notice.
const PATIENCE_MS: f64 = 12_000.0;

/// The milliseconds after which a search begins no further round.
const LONGEST_SEARCH_MS: f64 = 30_000.0;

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
    /// The run was played in one more release.
    Played,
    Compared(Comparison),
    /// A sequence of commands was tried. It is a hit if the releases ended differently.
    Tried {
        lines: Vec<String>,
        is_hit: bool,
    },
    /// A hit was confirmed, or has become shorter.
    Shrinking(Vec<String>),
    Found(Box<Scenario>),
    /// The search has ended without a hit.
    Nothing,
    Failed,
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Report::Played => f.write_str("played"),
            Report::Compared(comparison) => write!(f, "compared\n{comparison}"),
            Report::Tried { lines, is_hit: false } => write!(f, "tried\n{}", lines.join("\n")),
            Report::Tried { lines, is_hit: true } => write!(f, "hit\n{}", lines.join("\n")),
            Report::Shrinking(lines) => write!(f, "shrinking\n{}", lines.join("\n")),
            Report::Found(scenario) => write!(f, "found\n{scenario}"),
            Report::Nothing => f.write_str("nothing"),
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
        let lines = || content.lines().map(str::to_owned).collect();
        Some(match word {
            "played" => Report::Played,
            "compared" => Report::Compared(Comparison::parse(content)?),
            "tried" => Report::Tried { lines: lines(), is_hit: false },
            "hit" => Report::Tried { lines: lines(), is_hit: true },
            "shrinking" => Report::Shrinking(lines()),
            "found" => Report::Found(Box::new(Scenario::parse("found", content).ok()?)),
            "nothing" => Report::Nothing,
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
        let lines = |actions: &[Action]| Vec::from_iter(actions.iter().map(Action::to_string));
        let report = match progress {
            Progress::Played => Report::Played,
            Progress::Tried { actions, is_hit } => Report::Tried { lines: lines(actions), is_hit },
            Progress::Shrinking(actions) => Report::Shrinking(lines(actions)),
        };
        (self.post)(report.to_string());
    }
}

/// Does the task of this name on a run file. `spent_ms` tells the time since the call.
pub(crate) fn work(
    task: &str,
    run: &str,
    seed: u64,
    post: impl Fn(String) + Sync,
    spent_ms: impl Fn() -> f64,
) {
    let worker = Worker { post };
    let task = [Task::Releases, Task::Search].into_iter().find(|it| it.name() == task);
    let last = match (task, Saved::from_file("run", run)) {
        (Some(Task::Releases), Ok(saved)) => {
            Report::Compared(Comparison::of(&Rerun::of(saved), &worker))
        }
        (Some(Task::Search), Ok(saved)) => {
            search(saved, seed, &worker, spent_ms).unwrap_or(Report::Failed)
        }
        (None, _) | (_, Err(_)) => Report::Failed,
    };
    (worker.post)(last.to_string());
}

/// Searches for a difference between the two releases of a run. `None` if it cannot begin.
fn search(saved: Saved, seed: u64, host: &impl Host, spent_ms: impl Fn() -> f64) -> Option<Report> {
    let [(a, _), (b, _)] = saved.record.worlds[..] else { return None };
    let mut search = Search::new(saved.scenario, Goal::Difference(a?, b?), seed).ok()?;
    while search.found().is_empty() && spent_ms() < LONGEST_SEARCH_MS {
        let is_patient = spent_ms() < PATIENCE_MS;
        search.least = if is_patient { Aspect::TiflashMissing } else { Aspect::Lookups };
        search.round(u64::MAX, host);
    }
    let found = search.found().first();
    Some(found.map_or(Report::Nothing, |it| Report::Found(Box::new(it.scenario.clone()))))
}
