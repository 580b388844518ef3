//! Runs the searches and comparisons of the `explore` crate on all CPU cores, with a time limit,
//! Ctrl-C and a progress line.

use std::num::NonZero;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

use explore::Host;
use explore::dial::DialProgress;
use view::Lang;

use crate::progress::ProgressLine;

/// The command line's implementation of [`Host`].
pub(crate) struct ParallelHost {
    line: Mutex<ProgressLine>,
    /// The number of command sequences that the search has tried.
    try_count: AtomicUsize,
    /// The milliseconds after which a search stops.
    pub(crate) limit_ms: Option<u64>,
    /// Set by Ctrl-C.
    pub(crate) is_interrupted: Arc<AtomicBool>,
}

impl ParallelHost {
    pub(crate) fn new() -> ParallelHost {
        ParallelHost {
            line: Mutex::new(ProgressLine::new()),
            try_count: AtomicUsize::new(0),
            limit_ms: None,
            is_interrupted: Arc::default(),
        }
    }

    pub(crate) fn progress_line(&self) -> std::sync::MutexGuard<'_, ProgressLine> {
        self.line.lock().expect("nothing panics with the lock")
    }
}

impl Host for ParallelHost {
    /// Runs `work` for all jobs in parallel, and returns the results in the order of the jobs. Each
    /// thread takes the next job when it is free, because jobs differ widely in their duration.
    fn map<J: Sync, R: Send>(&self, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
        let next_index = AtomicUsize::new(0);
        let results = Mutex::new(Vec::new());
        let take_jobs = || {
            loop {
                let index = next_index.fetch_add(1, Ordering::Relaxed);
                let Some(job) = jobs.get(index) else { return };
                let result = work(job);
                results.lock().expect("nothing panics with the lock").push((index, result));
            }
        };

        // The current thread is one of the workers.
        let thread_count = thread::available_parallelism().map_or(1, NonZero::get).min(jobs.len());
        thread::scope(|scope| {
            for _ in 1..thread_count {
                scope.spawn(take_jobs);
            }
            take_jobs();
        });

        let mut results = results.into_inner().expect("nothing panics with the lock");
        results.sort_by_key(|(index, _)| *index);
        results.into_iter().map(|(_, result)| result).collect()
    }

    fn should_stop(&self) -> bool {
        let has_timed_out = self
            .limit_ms
            .is_some_and(|limit_ms| self.progress_line().waited_ms() >= u128::from(limit_ms));
        has_timed_out || self.is_interrupted.load(Ordering::Relaxed)
    }

    /// Shows the progress of a comparison, a search or a dial on the terminal's progress line.
    fn report_progress(&self, progress: explore::ExploreProgress<'_>) {
        let text = match progress {
            explore::ExploreProgress::Played(comparison) => comparison.text(Lang::En),
            explore::ExploreProgress::LinePlayed(_) => return,
            explore::ExploreProgress::Tried { .. } => {
                let try_count = self.try_count.fetch_add(1, Ordering::Relaxed) + 1;
                format!("try {try_count}")
            }
            explore::ExploreProgress::Shrinking(actions) => {
                format!("shrinking a hit: {} lines", actions.len())
            }
            explore::ExploreProgress::Dial(DialProgress { dial, value_index, percent }) => {
                let value = &dial.values[value_index];
                let count = dial.values.len();
                format!("dial: value {} of {count} ({value})  {percent}%", value_index + 1)
            }
        };
        self.progress_line().show_throttled(|waited_ms| format!("{text}  {} s", waited_ms / 1_000));
    }
}
