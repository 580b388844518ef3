//! The list of TiKV's tests that cannot be expressed here is up to date.

use anyhow::Result;
use sim_checks::conform::ported::NOT_EXPRESSED;
use tests::project;

#[test]
fn nothing_is_listed_that_is_a_test() -> Result<()> {
    let printed = project::test_names()?;
    let both: Vec<_> = NOT_EXPRESSED.iter().filter(|(name, _)| printed.contains(*name)).collect();
    assert!(both.is_empty(), "listed, but it is a test: {both:?}");
    Ok(())
}
