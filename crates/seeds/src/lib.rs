//! The seeds that a random test tries. The environment can ask for others:
//!
//! | Environment | Seeds |
//! |---|---|
//! | | As many as the test asks for, from 0 |
//! | `FUZZ_SEEDS=N` | N of them |
//! | `FUZZ_FROM=S` | The same number, from S |

use std::env;
use std::ops::Range;
use std::thread;

/// The seeds that a test tries: the first `count`, unless the environment asks for others.
///
/// # Panics
///
/// If the calling test is not in a module `random`. `cargo xtask test random` chooses its tests by
/// that name, so any other would drop out of its tier unnoticed.
pub fn range(count: u64) -> Range<u64> {
    // Rust names a test's thread after the test's path.
    let thread = thread::current();
    let test = thread.name().unwrap_or_default();
    assert!(
        !test.contains("::") || test.contains("random::"),
        "{test} calls seeds::range: move it into a `mod random`, or `test random` leaves it out"
    );

    let from = env_number("FUZZ_FROM").unwrap_or(0);
    from..from + env_number("FUZZ_SEEDS").unwrap_or(count)
}

/// Whether `seeds` include `0..all`. Only then may a test assert that they reach every case.
pub fn include_all(seeds: &Range<u64>, all: u64) -> bool {
    seeds.start == 0 && seeds.end >= all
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
    fn the_environment_chooses_other_seeds() -> std::io::Result<()> {
        if let Ok(expected) = env::var("EXPECTED_SEEDS") {
            // A thread without a name may ask for seeds outside a module `random`.
            let seeds = thread::spawn(|| range(10)).join().expect("it gets its seeds");
            assert_eq!(format!("{seeds:?}"), expected);
            return Ok(());
        }
        for (variable, expected) in
            [("UNRELATED", "0..10"), ("FUZZ_SEEDS", "0..3"), ("FUZZ_FROM", "3..13")]
        {
            let mut test = Command::new(env::current_exe()?);
            test.env_remove("FUZZ_SEEDS").env_remove("FUZZ_FROM");
            let output = test.env(variable, "3").env("EXPECTED_SEEDS", expected).output()?;
            assert!(output.status.success(), "{variable}: {output:?}");
        }
        Ok(())
    }
}
