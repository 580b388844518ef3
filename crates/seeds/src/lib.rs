//! The seeds that a random test tries. The environment can ask for others:
//!
//! | Environment | Seeds |
//! |---|---|
//! | | As many as the test asks for, from 0 |
//! | `ALL_SEEDS=1` | The whole sweep, of which a test otherwise tries a [`sample`] |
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

/// Like [`range`], for a sweep of `all` seeds that takes too long for `.ci/run`: it tries only the
/// first `count`, unless `ALL_SEEDS` is set.
pub fn sample(count: u64, all: u64) -> Range<u64> {
    range(if wants_whole_sweeps() { all } else { count })
}

/// Every fourth of `items`, for a sweep over a list that takes too long for `.ci/run`. With
/// `ALL_SEEDS`, all of them.
pub fn sample_of<T>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    items.into_iter().step_by(if wants_whole_sweeps() { 1 } else { 4 })
}

/// Whether `ALL_SEEDS` asks for whole sweeps in place of their samples.
pub fn wants_whole_sweeps() -> bool {
    env_number("ALL_SEEDS").is_some_and(|value| value > 0)
}

/// Whether `seeds` include `0..all`. Only then may a test assert that they reach every case.
pub fn include_all(seeds: &Range<u64>, all: u64) -> bool {
    seeds.start == 0 && seeds.end >= all
}

/// Chooses an item for a seed, from a list that grows at its end, such as that of the incidents.
/// A new item takes over a share of the seeds, and every other seed keeps its item. With
/// `seed % length`, nearly all would change, and could uncover faults unrelated to the new item.
pub fn choose<T>(seed: u64, items: impl IntoIterator<Item = T>) -> T {
    // The first 16 items share the seeds by `seed % 16`, so the list needs at least that many. The
    // 17th item takes over every 17th seed, and so on.
    const TURNS: u64 = 16;
    let candidates = (0..).zip(items).filter(|(index, _)| seed % TURNS.max(index + 1) == *index);
    candidates.last().expect("the list has an item for each turn").1
}

fn env_number(name: &str) -> Option<u64> {
    let value = env::var(name).ok()?;
    Some(value.parse().unwrap_or_else(|_| panic!("{name}={value} is not a number")))
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    #[test]
    fn a_new_item_takes_some_seeds_and_leaves_the_others_their_items() {
        for new in 16..24 {
            let changed: Vec<u64> =
                (0..48).filter(|seed| choose(*seed, 0..new) != choose(*seed, 0..=new)).collect();
            assert_eq!(changed.len(), 2);
            assert!(changed.iter().all(|seed| choose(*seed, 0..=new) == new));
        }
    }

    /// The test starts itself again for each environment, because it cannot change its own.
    #[test]
    fn the_environment_chooses_other_seeds() -> std::io::Result<()> {
        if let Ok(expected) = env::var("EXPECTED_SEEDS") {
            // A thread without a name may ask for seeds outside a module `random`.
            let seeds = thread::spawn(|| sample(10, 50)).join().expect("it gets its seeds");
            assert_eq!(format!("{seeds:?}, {} items", sample_of(0..9).count()), expected);
            return Ok(());
        }
        for (variable, expected) in [
            ("UNRELATED", "0..10, 3 items"),
            ("ALL_SEEDS", "0..50, 9 items"),
            ("FUZZ_SEEDS", "0..3, 3 items"),
            ("FUZZ_FROM", "3..13, 3 items"),
        ] {
            let mut test = Command::new(env::current_exe()?);
            test.env_remove("ALL_SEEDS").env_remove("FUZZ_SEEDS").env_remove("FUZZ_FROM");
            let output = test.env(variable, "3").env("EXPECTED_SEEDS", expected).output()?;
            assert!(output.status.success(), "{variable}: {output:?}");
        }
        Ok(())
    }
}
