//! How much a long test tries: a part in `cargo xtask test`, and everything in CI.
//!
//! A test that goes through a library takes a [`sample`] of its cases. A random test takes a
//! [`range`] of seeds:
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
/// If the calling test is not in a module `random`. `cargo xtask test random` chooses its tests by
/// that name, so any other would drop out of its tier unnoticed.
pub fn range(few: u64, all: u64) -> Range<u64> {
    // Rust names a test's thread after the test's path.
    let thread = thread::current();
    let test = thread.name().unwrap_or_default();
    assert!(
        !test.contains("::") || test.contains("random::"),
        "{test} calls seeds::range: move it into a `mod random`, or `test random` leaves it out"
    );

    let default_count = if env_number("ALL_SEEDS") == Some(1) { all } else { few };
    let from = env_number("FUZZ_FROM").unwrap_or(0);
    from..from + env_number("FUZZ_SEEDS").unwrap_or(default_count)
}

/// Whether `seeds` include `0..all`. Only then may a test assert that they reach every case.
pub fn include_all(seeds: &Range<u64>, all: u64) -> bool {
    seeds.start == 0 && seeds.end >= all
}

/// The cases that a test tries: all if it [`takes_all_cases`], and otherwise the first of every
/// `one_in`. Related cases are usually listed together, so that takes some of each kind.
pub fn sample<T>(cases: impl IntoIterator<Item = T>, one_in: usize) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if takes_all_cases() { 1 } else { one_in })
}

/// Whether [`sample`] leaves nothing out: with `ALL_CASES=1`, and while outputs are recorded. Only
/// then may a test assert something about its cases as a whole.
pub fn takes_all_cases() -> bool {
    env_number("ALL_CASES") == Some(1) || env::var_os("UPDATE_EXPECT").is_some()
}

fn env_number(name: &str) -> Option<u64> {
    let value = env::var(name).ok()?;
    Some(value.parse().unwrap_or_else(|_| panic!("{name}={value} is not a number")))
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    /// The test starts itself again for each environment, because it cannot change its own.
    #[test]
    fn a_sample_is_spread_over_the_cases_unless_all_are_asked_for() -> std::io::Result<()> {
        if let Ok(expected) = env::var("EXPECTED_SAMPLE") {
            assert_eq!(sample('a'..='g', 3).collect::<String>(), expected);
            return Ok(());
        }
        for (variable, expected) in
            [("ALL_SEEDS", "adg"), ("ALL_CASES", "abcdefg"), ("UPDATE_EXPECT", "abcdefg")]
        {
            let mut test = Command::new(env::current_exe()?);
            test.env_remove("ALL_CASES").env_remove("UPDATE_EXPECT");
            let output = test.env(variable, "1").env("EXPECTED_SAMPLE", expected).output()?;
            assert!(output.status.success(), "{variable}: {output:?}");
        }
        Ok(())
    }
}
