//! The program as the host of an exploration: all cores, a time limit, Ctrl-C and a progress line.

use std::num::NonZero;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

use explore::Host;
use view::Lang;

use crate::progress::Progress;

pub(crate) struct Cores {
    line: Mutex<Progress>,
    /// The sequences that were tried.
    done: AtomicUsize,
    /// The milliseconds after which a search stops.
    pub(crate) limit_ms: Option<u64>,
    /// Set by Ctrl-C.
    pub(crate) is_interrupted: Arc<AtomicBool>,
}

impl Cores {
    pub(crate) fn begin() -> Cores {
        let (done, is_interrupted) = Default::default();
        Cores { line: Mutex::new(Progress::begin()), done, limit_ms: None, is_interrupted }
    }

    fn line(&self) -> std::sync::MutexGuard<'_, Progress> {
        self.line.lock().expect("nothing panics with the lock")
    }
}

impl Host for Cores {
    /// Each thread takes the next job when it is free, since jobs differ much in their length.
    fn map<J: Sync, R: Send>(&self, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
        let (next, results) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
        let take_jobs = || {
            loop {
                let at = next.fetch_add(1, Ordering::Relaxed);
                let Some(result) = jobs.get(at).map(&work) else { return };
                results.lock().expect("nothing panics with the lock").push((at, result));
            }
        };
        let threads = thread::available_parallelism().map_or(1, NonZero::get).min(jobs.len());
        thread::scope(|scope| {
            (1..threads).for_each(|_| _ = scope.spawn(take_jobs));
            take_jobs();
        });
        let mut results = results.into_inner().expect("nothing panics with the lock");
        results.sort_by_key(|(at, _)| *at);
        results.into_iter().map(|(_, result)| result).collect()
    }

    fn is_over(&self) -> bool {
        let is_late = self.limit_ms.is_some_and(|ms| u128::from(ms) <= self.line().waited_ms());
        is_late || self.is_interrupted.load(Ordering::Relaxed)
    }

    fn show(&self, progress: explore::Progress<'_>) {
        let count = || self.done.fetch_add(1, Ordering::Relaxed) + 1;
        let text = match progress {
            explore::Progress::Played(played) => {
                return self.line().tell(|waited_ms| played.text(waited_ms as u64, Lang::En));
            }
            explore::Progress::Tried { .. } => format!("try {}", count()),
            explore::Progress::Shrinking(actions) => {
                format!("shrinking a hit: {} lines", actions.len())
            }
        };
        self.line().tell(|waited_ms| format!("{text}  {} s", waited_ms / 1_000));
    }
}
