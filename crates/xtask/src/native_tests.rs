//! The tests that need no browser, and which of them run in which tier.
//!
//! A test's module gives its tier. `slow` holds the tests that take several seconds or need a
//! font, and `random` those that call `seeds::range`. The scripts are slow too, but find the most,
//! so they are in neither.

use std::path;

use anyhow::Result;

use crate::test_program::{TESTED_PACKAGES, TestCounts, TestProgram};
use crate::workspace::{self, Workspace};

/// Compiles all native test programs. xtask is selected apart, as it is for running it: among the
/// others, its large dependencies would be built again.
pub(crate) fn compile(workspace: &Workspace) -> Result<Vec<TestProgram>> {
    let mut programs = TestProgram::compile(workspace, &TESTED_PACKAGES)?;
    programs.extend(TestProgram::compile(workspace, &["--package", "xtask", "--locked"])?);
    Ok(programs)
}

/// Runs all tests with few seeds, or those that `filters` choose.
pub(crate) fn all(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    let mut counts = run(workspace, programs, filters, &[])?;
    if filters.is_empty() {
        let mut examples = workspace.cargo(&["test", "--doc"]);
        counts.add(TestCounts::from_command(
            examples.args(TESTED_PACKAGES),
            "testing the documentation's example",
        )?);
    }
    Ok(counts)
}

/// Runs the tests that are neither slow nor random, or any that `filters` choose.
pub(crate) fn quick(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    let skips = ["--skip", "slow::", "--skip", "random::"];
    run(workspace, programs, if filters.is_empty() { &skips } else { filters }, &[])
}

/// Runs the random tests, or those that `filters` choose, with all their seeds.
pub(crate) fn random(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    let chosen = if filters.is_empty() { &["random::"] } else { filters };
    run(workspace, programs, chosen, &[("ALL_SEEDS", "1")])
}

fn run(
    workspace: &Workspace,
    programs: &[TestProgram],
    arguments: &[&str],
    settings: &[(&str, &str)],
) -> Result<TestCounts> {
    let mut counts = TestCounts::default();
    for program in programs {
        let mut tests = program.command(workspace);
        tests.args(arguments).envs(settings.iter().copied());
        counts.add(TestCounts::from_command(&mut tests, "running native tests")?);
    }
    let check = if settings.is_empty() { "quick" } else { "test random" };
    for name in &counts.failed {
        println!("\nFAILED {name}\n  again: cargo xtask {check} -- {name}");
    }
    Ok(counts)
}

/// Runs the checks on data of others, which is in `folder` and no part of the project.
pub(crate) fn third_party(workspace: &Workspace, folder: &str) -> Result<()> {
    let mut tests = workspace.cargo(&["test", "--test", "third_party"]);
    workspace::run(
        tests.args(TESTED_PACKAGES).env("REGIONSCOPE_THIRD_PARTY", path::absolute(folder)?),
    )
}
