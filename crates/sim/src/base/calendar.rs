//! Dates of the simulated wall clock.

use super::ids::HOUR;

/// The cluster's time zone, +08:00, in milliseconds.
pub const UTC_OFFSET_MS: u64 = 8 * HOUR;

/// The Gregorian (year, month, day) that is `days` days after 1970-01-01. The calculation counts
/// years from March, so that the leap day is a year's last, and in eras of 400 years.
pub fn civil_date(days: u64) -> (u64, u64, u64) {
    // 719,468 days lie between 0000-03-01 and 1970-01-01; 146,097 are four centuries.
    let days = days + 719_468;
    let era = days / 146_097;
    let day_of_era = days % 146_097;

    // Leave out the leap days: one every 4 years, except every 100, except every 400.
    let year_of_era =
        (day_of_era - day_of_era / 1_460 + day_of_era / 36_524 - day_of_era / 146_096) / 365;
    let day_of_year = day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);

    // From March on, every five months have 153 days.
    let month_from_march = (5 * day_of_year + 2) / 153;
    let day = day_of_year - (153 * month_from_march + 2) / 5 + 1;
    let month = if month_from_march < 10 { month_from_march + 3 } else { month_from_march - 9 };
    (era * 400 + year_of_era + u64::from(month <= 2), month, day)
}
