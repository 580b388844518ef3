//! A simulated time as a date and time of day (always +08:00), in the format of each tool.

use sim::Millis;
use sim::calendar::{UTC_OFFSET_MS, civil_date};
use sim::ids::{DAY, HOUR, MINUTE, SECOND, WALL_CLOCK_START_MS};

/// A moment of the wall clock in the cluster's time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WallClock {
    year: u64,
    month: u64,
    day: u64,
    ms_of_day: u64,
}

impl WallClock {
    /// What the wall clock shows at a simulated moment.
    pub fn at(moment: Millis) -> WallClock {
        WallClock::off_by(moment, 0)
    }

    /// What a wall clock shows that is off by so many milliseconds, within the years since 1970.
    pub fn off_by(moment: Millis, off_ms: i64) -> WallClock {
        let right = WALL_CLOCK_START_MS + UTC_OFFSET_MS + moment.0;
        let local = right.saturating_add_signed(off_ms);
        let (year, month, day) = civil_date(local / DAY);
        WallClock { year, month, day, ms_of_day: local % DAY }
    }

    /// `2025/05/06 10:00:00.000 +08:00`, as TiKV, PD and TiDB begin a log line.
    pub fn in_log(self) -> String {
        format!("{:04}/{:02}/{:02} {} +08:00", self.year, self.month, self.day, self.time())
    }

    /// `2025-05-06 10:00:00.000`, as the output of unsafe recovery has it.
    pub fn in_recovery_output(self) -> String {
        format!("{:04}-{:02}-{:02} {}", self.year, self.month, self.day, self.time())
    }

    /// `2025-05-06T10:00:00+08:00`, as pd-ctl prints a heartbeat.
    pub fn in_json(self) -> String {
        let time = self.time();
        // Go leaves out zeros at the end of a fraction, and the point with them.
        let time = time.trim_end_matches('0').trim_end_matches('.');
        let time = if time.len() < 8 { &self.time()[..8] } else { time };
        format!("{:04}-{:02}-{:02}T{time}+08:00", self.year, self.month, self.day)
    }

    /// `2025-05-06 10:00:00.5 +0800 CST m=+0.5`, as Go prints a moment; `since` the start.
    pub fn in_go(self, since: Millis) -> String {
        let exact = |text: &str| text.trim_end_matches('0').trim_end_matches('.').to_owned();
        let time = self.time();
        let (whole, fraction) = time.split_at(8);
        let passed = exact(&format!("{}.{:03}", since.0 / SECOND, since.0 % SECOND));
        let date = format!("{:04}-{:02}-{:02}", self.year, self.month, self.day);
        format!("{date} {whole}{} +0800 CST m=+{passed}", exact(fraction))
    }

    /// `2025-05-06 10:00:00`, as SQL shows a date.
    pub fn in_sql(self) -> String {
        let time = self.time();
        format!("{:04}-{:02}-{:02} {}", self.year, self.month, self.day, &time[..8])
    }

    /// `10:00:00.000`.
    pub fn time(self) -> String {
        let hours = self.ms_of_day / HOUR;
        let minutes = self.ms_of_day % HOUR / MINUTE;
        let seconds = self.ms_of_day % MINUTE / SECOND;
        let millis = self.ms_of_day % SECOND;
        format!("{hours:02}:{minutes:02}:{seconds:02}.{millis:03}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_run_begins_on_the_morning_of_the_report() {
        assert_eq!(WallClock::at(Millis::ZERO).in_log(), "2025/05/06 10:00:00.000 +08:00");
    }

    #[test]
    fn midnight_turns_the_day_and_new_year_the_year() {
        let next = WallClock::at(Millis(14 * HOUR));
        assert_eq!(next.in_recovery_output(), "2025-05-07 00:00:00.000");
        assert_eq!(civil_date(20_089), (2025, 1, 1));
        assert_eq!(civil_date(19_782), (2024, 2, 29));
    }

    #[test]
    fn a_heartbeat_has_no_zeros_at_its_end() {
        let printed = [0, 10, 500, 60_123].map(|ms| WallClock::at(Millis(ms)).in_json());
        let times = ["10:00:00", "10:00:00.01", "10:00:00.5", "10:01:00.123"];
        assert_eq!(printed, times.map(|time| format!("2025-05-06T{time}+08:00")));
    }
}
