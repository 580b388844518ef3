//! The seeds of the random tests: a few in a quick run, all in CI, and any number on request.
//!
//! | Environment | Seeds |
//! |---|---|
//! | | A few, from 0 |
//! | `ALL_SEEDS=1` | All, from 0 |
//! | `FUZZ_SEEDS=N` | N, whatever `ALL_SEEDS` says |
//! | `FUZZ_FROM=S` | The same number, from S |

use std::env;
use std::ops::Range;
use std::thread;

/// The seeds that a test tries: `few` in a quick run, and `all` in CI. Choose `few` so that the
/// test takes a few seconds at most.
///
/// # Panics
///
/// If the calling test is not in a module `random`. CI chooses by that name the tests that get
/// all their seeds, so any other would drop out of its tier unnoticed.
pub fn range(few: u64, all: u64) -> Range<u64> {
    // Rust names a test's thread after the test's path.
    let thread = thread::current();
    let test = thread.name().unwrap_or_default();
    assert!(
        !test.contains("::") || test.contains("random::"),
        "{test} calls seeds::range: move it into a `mod random`, or CI never gives it all seeds"
    );

    let default_count = if env_number("ALL_SEEDS") == Some(1) { all } else { few };
    let from = env_number("FUZZ_FROM").unwrap_or(0);
    from..from + env_number("FUZZ_SEEDS").unwrap_or(default_count)
}

/// Whether `seeds` include `0..all`. Only then may a test assert that they reach every case.
pub fn include_all(seeds: &Range<u64>, all: u64) -> bool {
    seeds.start == 0 && seeds.end >= all
}

fn env_number(name: &str) -> Option<u64> {
    let value = env::var(name).ok()?;
    Some(value.parse().unwrap_or_else(|_| panic!("{name}={value} is not a number")))
}
