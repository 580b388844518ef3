//! The seeds of the random tests: a few in CI, and as many as a long run asks for.

use std::ops::Range;

/// So many seeds from 0, unless `FUZZ_SEEDS` and `FUZZ_FROM` in the environment say otherwise.
pub fn seeds(usual: u64) -> Range<u64> {
    let setting = |name| std::env::var(name).ok().map(|it| it.parse().expect("it is a number"));
    let from = setting("FUZZ_FROM").unwrap_or(0);
    from..from + setting("FUZZ_SEEDS").unwrap_or(usual)
}
