//! Long lists and durations in a form that fits into a sentence.

use crate::{Lang, text};

/// How many IDs or names a sentence lists at most.
const MAX_LISTED: usize = 10;

const SECOND: u64 = 1_000;
const MINUTE: u64 = 60 * SECOND;
const HOUR: u64 = 60 * MINUTE;

/// The first IDs or names of a list, and how many more there are. [`Lang::list`] gives all items.
pub fn short_list(lang: Lang, items: &[impl ToString]) -> String {
    let first: Vec<String> = items.iter().take(MAX_LISTED).map(ToString::to_string).collect();
    let first = first.join(", ");
    match items.len().checked_sub(MAX_LISTED) {
        None | Some(0) => first,
        Some(more) => text!(lang, "plan-and-more", first, more),
    }
}

/// A duration, rounded down: `3 s`, `4 min`, `2 h 5 min`.
pub fn rough_duration(ms: u64) -> String {
    match ms {
        0..MINUTE => format!("{} s", ms / SECOND),
        MINUTE..HOUR => format!("{} min", ms / MINUTE),
        _ => format!("{} h {} min", ms / HOUR, ms % HOUR / MINUTE),
    }
}
