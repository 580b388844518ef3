//! A progress line at the bottom of the terminal, for work that takes longer than a second.

use std::io::{IsTerminal, Write};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;
#[expect(clippy::disallowed_types, reason = "how long a person waits is no simulated time")]
use std::time::Instant;

use sim::Millis;
use view::Lang;
use view::words::clock::Elapsed;

/// The delay before the line first appears, and the interval between redraws.
const FIRST_DRAW_AFTER_MS: u128 = 1_000;
const REDRAW_INTERVAL_MS: u128 = 200;

/// The progress line. It is drawn on standard error, and only if that is a terminal.
#[expect(clippy::disallowed_types, reason = "how long a person waits is no simulated time")]
pub(crate) struct ProgressLine {
    started_at: Instant,
    drawn_at_ms: Option<u128>,
    is_terminal: bool,
}

impl ProgressLine {
    #[expect(clippy::disallowed_types, reason = "how long a person waits is no simulated time")]
    pub(crate) fn new() -> ProgressLine {
        let is_terminal = std::io::stderr().is_terminal();
        ProgressLine { started_at: Instant::now(), drawn_at_ms: None, is_terminal }
    }

    /// Shows that a run has reached the simulated time `now`, of `until`.
    pub(crate) fn show_run(&mut self, now: Millis, until: Millis) {
        self.show_throttled(|_| {
            let percent = now.0 * 100 / until.0.max(now.0).max(1);
            format!("{percent:3}%  simulated {} of {}", Elapsed(now), Elapsed(until))
        });
    }

    /// Shows that `read_bytes` of `total_bytes` bytes of the input files have been read.
    pub(crate) fn show_reading(&mut self, read_bytes: u64, total_bytes: u64) {
        self.show_throttled(|_| {
            let percent = read_bytes * 100 / total_bytes.max(read_bytes).max(1);
            format!("{percent:3}%  of {} MB read", total_bytes / 1_000_000)
        });
    }

    /// Shows how long the search for advice has taken. Its total time is not known.
    pub(crate) fn show_advice_search(&mut self) {
        let label = Lang::En.text("advice-pending");
        self.show_throttled(|waited_ms| format!("{label}  {} s", waited_ms / 1_000));
    }

    /// The milliseconds since the work began.
    pub(crate) fn waited_ms(&self) -> u128 {
        self.started_at.elapsed().as_millis()
    }

    /// Redraws the line, but not too soon after the start or the last redraw. `text` receives the
    /// milliseconds since the start, and is called only for a redraw.
    pub(crate) fn show_throttled(&mut self, text: impl FnOnce(u128) -> String) {
        if !self.is_terminal {
            return;
        }
        let waited_ms = self.waited_ms();
        let due_ms =
            self.drawn_at_ms.map_or(FIRST_DRAW_AFTER_MS, |drawn_at| drawn_at + REDRAW_INTERVAL_MS);
        if waited_ms >= due_ms {
            self.drawn_at_ms = Some(waited_ms);
            self.draw(&text(waited_ms));
        }
    }

    /// Prints lines that stay on the terminal, above the progress line.
    pub(crate) fn print_above(&self, lines: &str) {
        if self.is_terminal {
            self.draw(&format!("{lines}\n"));
        }
    }

    /// Erases the terminal's current line, and writes `text` in its place.
    fn draw(&self, text: &str) {
        let mut stderr = anstream::stderr().lock();
        // Ignore errors: a terminal that is gone needs no progress line.
        let _ = write!(stderr, "\r\x1b[K{text}").and_then(|()| stderr.flush());
    }
}

/// Does work that cannot report its progress, and shows meanwhile how long it has taken.
pub(crate) fn with_elapsed_time<T>(label: &str, work: impl FnOnce() -> T) -> T {
    thread::scope(|scope| {
        // Dropping the sender ends the thread, also if the work panics.
        let (_sender, receiver) = mpsc::channel::<()>();
        scope.spawn(move || {
            let mut line = ProgressLine::new();
            while receiver.recv_timeout(Duration::from_secs(1)) == Err(RecvTimeoutError::Timeout) {
                line.show_throttled(|waited_ms| format!("{label}  {} s", waited_ms / 1_000));
            }
        });
        work()
    })
}

/// Clears the line before the result is printed.
impl Drop for ProgressLine {
    fn drop(&mut self) {
        if self.drawn_at_ms.is_some() {
            self.draw("");
        }
    }
}
