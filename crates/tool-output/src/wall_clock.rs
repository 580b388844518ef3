//! A simulated time as a date and time of day (always +08:00), in the format of each tool.

use sim::Millis;
use sim::calendar::{UTC_OFFSET_MS, civil_date};
use sim::ids::{DAY, HOUR, MINUTE, SECOND, WALL_CLOCK_START_MS};

/// The length of `10:00:00`.
const WHOLE_SECONDS_LEN: usize = 8;

/// A moment of the wall clock in the cluster's time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WallClock {
    year: u64,
    month: u64,
    day: u64,
    ms_of_day: u64,
}

impl WallClock {
    /// The wall-clock time at a simulated moment.
    pub fn at(moment: Millis) -> WallClock {
        WallClock::with_skew(moment, 0)
    }

    /// The time on a wall clock that is ahead by `offset_ms`. It never shows a time before 1970.
    pub fn with_skew(moment: Millis, offset_ms: i64) -> WallClock {
        let correct = WALL_CLOCK_START_MS + UTC_OFFSET_MS + moment.0;
        let local = correct.saturating_add_signed(offset_ms);
        let (year, month, day) = civil_date(local / DAY);
        WallClock { year, month, day, ms_of_day: local % DAY }
    }

    /// `2025/05/06 10:00:00.000 +08:00`, as TiKV, PD and TiDB begin a log line.
    pub fn log_format(self) -> String {
        format!("{:04}/{:02}/{:02} {} +08:00", self.year, self.month, self.day, self.time_of_day())
    }

    /// `2025-05-06 10:00:00.000`, as the output of unsafe recovery has it.
    pub fn recovery_format(self) -> String {
        format!("{:04}-{:02}-{:02} {}", self.year, self.month, self.day, self.time_of_day())
    }

    /// `2025-05-06T10:00:00+08:00`, as pd-ctl prints a heartbeat.
    pub fn json_format(self) -> String {
        format!("{:04}-{:02}-{:02}T{}+08:00", self.year, self.month, self.day, self.go_time())
    }

    /// `2025-05-06 10:00:00.5 +0800 CST m=+0.5`, as Go prints a time. `uptime` is the reading of
    /// the monotonic clock, which follows `m=`.
    pub fn go_format(self, uptime: Millis) -> String {
        let date = format!("{:04}-{:02}-{:02}", self.year, self.month, self.day);
        let seconds = format!("{}.{:03}", uptime.0 / SECOND, uptime.0 % SECOND);
        format!("{date} {} +0800 CST m=+{}", self.go_time(), trim_fraction(&seconds))
    }

    /// `10:00:00.5`: the time of day as Go prints it, without trailing zeros in the fraction.
    fn go_time(self) -> String {
        trim_fraction(&self.time_of_day()).to_owned()
    }

    /// `2025-05-06 10:00:00`, as SQL shows a date.
    pub fn sql_format(self) -> String {
        let time = self.time_of_day();
        format!("{:04}-{:02}-{:02} {}", self.year, self.month, self.day, &time[..WHOLE_SECONDS_LEN])
    }

    /// `10:00:00.000`.
    pub fn time_of_day(self) -> String {
        let hours = self.ms_of_day / HOUR;
        let minutes = self.ms_of_day % HOUR / MINUTE;
        let seconds = self.ms_of_day % MINUTE / SECOND;
        let millis = self.ms_of_day % SECOND;
        format!("{hours:02}:{minutes:02}:{seconds:02}.{millis:03}")
    }
}

/// Drops the trailing zeros of a decimal fraction, and the point if no digit is left, as Go does.
fn trim_fraction(decimal: &str) -> &str {
    decimal.trim_end_matches('0').trim_end_matches('.')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_run_begins_on_the_morning_of_the_report() {
        assert_eq!(WallClock::at(Millis::ZERO).log_format(), "2025/05/06 10:00:00.000 +08:00");
    }

    #[test]
    fn midnight_turns_the_day_and_new_year_the_year() {
        let next = WallClock::at(Millis(14 * HOUR));
        assert_eq!(next.recovery_format(), "2025-05-07 00:00:00.000");
        assert_eq!(civil_date(20_089), (2025, 1, 1));
        assert_eq!(civil_date(19_782), (2024, 2, 29));
    }

    #[test]
    fn a_heartbeat_has_no_zeros_at_its_end() {
        let printed = [0, 10, 500, 60_123].map(|ms| WallClock::at(Millis(ms)).json_format());
        let times = ["10:00:00", "10:00:00.01", "10:00:00.5", "10:01:00.123"];
        assert_eq!(printed, times.map(|time| format!("2025-05-06T{time}+08:00")));
    }
}
