//! Formats the time that has passed since the start of a run.

use std::fmt;

use sim::Millis;
use sim::ids::{HOUR, MINUTE, SECOND};

/// `00:03:41.5`: how long the run has lasted.
pub struct Elapsed(pub Millis);

impl fmt::Display for Elapsed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (h, m, s, ms) = split_duration(self.0.0);
        write!(f, "{h:02}:{m:02}:{s:02}.{}", ms / 100)
    }
}

/// `05:00`, or `1:05:00` from an hour on.
pub fn format_minutes(ms: u64) -> String {
    match split_duration(ms) {
        (0, m, s, _) => format!("{m:02}:{s:02}"),
        (h, m, s, _) => format!("{h}:{m:02}:{s:02}"),
    }
}

/// Splits a duration into hours, minutes, seconds and milliseconds.
fn split_duration(ms: u64) -> (u64, u64, u64, u64) {
    (ms / HOUR, ms % HOUR / MINUTE, ms % MINUTE / SECOND, ms % SECOND)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn elapsed_time_shows_tenths() {
        assert_eq!(Elapsed(Millis(221_540)).to_string(), "00:03:41.5");
    }
}
