//! The work that runs beside the page, and the reports in which a worker tells of it.
//!
//! A worker has the page's own module. It gets a run file, and posts one text for each report: a
//! word, a line break, and the content.

use std::sync::Mutex;

use explore::script::Action;
use explore::{Aspect, Comparison, Goal, Host, Progress, Rerun, Search};
use scenario::Saved;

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

/// The reports that a batch from `explore-runner.js` has, each as its word and its content.
pub(crate) fn reports(batch: &str) -> impl Iterator<Item = (&str, &str)> {
    batch.split('\u{c}').map(|report| report.split_once('\n').unwrap_or((report, "")))
}

/// A worker, as an exploration sees it.
struct Worker<P> {
    post: P,
    /// The releases that were played so far.
    played: Mutex<Comparison>,
}

impl<P: Fn(String) + Sync> Host for Worker<P> {
    fn show(&self, progress: Progress<'_>) {
        let lines = |actions: &[Action]| Vec::from_iter(actions.iter().map(Action::to_string));
        (self.post)(match progress {
            Progress::Played(release, outcome) => {
                let mut played = self.played.lock().expect("a worker has one thread");
                played.add(release, outcome.clone());
                format!("played\n{played}")
            }
            Progress::Tried { actions, is_hit } => {
                format!("{}\n{}", if is_hit { "hit" } else { "tried" }, lines(actions).join("\n"))
            }
            Progress::Shrinking(actions) => format!("shrinking\n{}", lines(actions).join("\n")),
        });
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
    let worker = Worker { post, played: Mutex::default() };
    let last = Saved::from_file("run", run).ok().and_then(|saved| {
        if task == Task::Releases.name() {
            return Some(format!("compared\n{}", Comparison::of(&Rerun::of(saved), &worker)));
        }
        let [(a, _), (b, _)] = saved.record.worlds[..] else { return None };
        let mut search = Search::new(saved.scenario, Goal::Difference(a?, b?), seed).ok()?;
        while search.found().is_empty() && spent_ms() < LONGEST_SEARCH_MS {
            let is_patient = spent_ms() < PATIENCE_MS;
            search.least = if is_patient { Aspect::TiflashMissing } else { Aspect::Lookups };
            search.round(u64::MAX, &worker);
        }
        Some(
            search.found().first().map_or("nothing".into(), |it| format!("found\n{}", it.scenario)),
        )
    });
    (worker.post)(last.unwrap_or_else(|| "failed".into()));
}
