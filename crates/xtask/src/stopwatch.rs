//! Measures how long a task takes.
#![expect(clippy::disallowed_types, reason = "these times are told, and no result depends on them")]

use std::fmt::{self, Display};
use std::time::{Duration, Instant};

/// Displays the time since its start, as `12:05`.
pub(crate) struct Stopwatch(Instant);

impl Stopwatch {
    pub(crate) fn start() -> Stopwatch {
        Stopwatch(Instant::now())
    }

    pub(crate) fn elapsed(&self) -> Duration {
        self.0.elapsed()
    }
}

impl Display for Stopwatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&minutes_and_seconds(self.elapsed()))
    }
}

/// A time as `12:05`.
pub(crate) fn minutes_and_seconds(time: Duration) -> String {
    let seconds = time.as_secs();
    format!("{}:{:02}", seconds / 60, seconds % 60)
}
