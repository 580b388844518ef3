//! The tests that need no browser, and which of them run in which tier.
//!
//! A test's module gives its tier. `slow` holds the tests that take several seconds or need a
//! font, and `random` those that call `seeds::range`. The scripts are slow too, but find the most,
//! so they are in neither. A test that calls `seeds::sample` takes all of its cases if it is chosen
//! by name, or if the environment says so, as that of `.ci/run` does.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::{env, path, thread};

use anyhow::Result;

use crate::test_program::{TESTED_PACKAGES, TestCounts, TestProgram};
use crate::workspace::{self, Workspace};

// The environment variables that the crate `seeds` reads.
const ALL_SEEDS: &str = "ALL_SEEDS";
const ALL_CASES: &str = "ALL_CASES";

/// Selects the unit tests of `sim`, unoptimized: optimizing takes far longer than running them.
/// The two other packages have no library, so `--lib` builds nothing of them. Selecting them keeps
/// the features of shared dependencies the same, so that those are not compiled again.
const SIM_UNIT_TESTS: [&str; 7] = [
    "--package=regionscope-sim",
    "--package=regionscope",
    "--package=wasm",
    "--lib",
    "--locked",
    "--config=profile.dev.package.regionscope-sim.opt-level=0",
    "--config=profile.dev.package.regionscope-sim.codegen-units=256",
];

/// How many test programs run at a time. One alone leaves cores idle during its last tests.
const PARALLEL_PROGRAMS: usize = 2;

/// Compiles all native test programs. xtask is selected apart, as it is for running it: among the
/// others, its large dependencies would be built again.
pub(crate) fn compile(workspace: &Workspace) -> Result<Vec<TestProgram>> {
    let without_sim = [&TESTED_PACKAGES[..], &["--exclude=regionscope-sim"]].concat();
    let mut programs = TestProgram::compile(workspace, &without_sim)?;
    programs.extend(TestProgram::compile(workspace, &SIM_UNIT_TESTS)?);
    programs.extend(TestProgram::compile(workspace, &["--package", "xtask", "--locked"])?);
    Ok(programs)
}

/// Runs all tests with few seeds and cases, or those that `filters` choose.
pub(crate) fn all(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    if !filters.is_empty() {
        return run(workspace, programs, filters, &[ALL_CASES]);
    }
    let mut counts = run(workspace, programs, &[], &[])?;
    let mut examples = workspace.cargo(&["test", "--doc"]);
    counts.add(TestCounts::from_command(
        examples.args(TESTED_PACKAGES),
        "testing the documentation's example",
    )?);
    Ok(counts)
}

/// Runs the tests that are neither slow nor random, or any that `filters` choose.
pub(crate) fn quick(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    if !filters.is_empty() {
        return all(workspace, programs, filters);
    }
    run(workspace, programs, &["--skip", "slow::", "--skip", "random::"], &[])
}

/// Runs the random tests, or those that `filters` choose, with all their seeds.
pub(crate) fn random(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    let chosen = if filters.is_empty() { &["random::"] } else { filters };
    run(workspace, programs, chosen, &[ALL_SEEDS, ALL_CASES])
}

/// Runs the programs with each of `variables` set to 1.
fn run(
    workspace: &Workspace,
    programs: &[TestProgram],
    arguments: &[&str],
    variables: &[&str],
) -> Result<TestCounts> {
    let next = AtomicUsize::new(0);
    let run_remaining = || {
        let mut counts = TestCounts::default();
        while let Some(program) = programs.get(next.fetch_add(1, Ordering::Relaxed)) {
            let mut tests = program.command(workspace);
            tests.args(arguments).envs(variables.iter().map(|name| (name, "1")));
            let activity = format!("running the tests in {}", program.name);
            counts.add(TestCounts::from_command(&mut tests, &activity)?);
        }
        anyhow::Ok(counts)
    };
    let mut counts = TestCounts::default();
    thread::scope(|scope| {
        let threads: Vec<_> = (0..PARALLEL_PROGRAMS).map(|_| scope.spawn(run_remaining)).collect();
        for thread in threads {
            counts.add(thread.join().expect("running a program does not panic")?);
        }
        anyhow::Ok(())
    })?;

    let has_all_seeds = variables.contains(&ALL_SEEDS) || env::var_os(ALL_SEEDS).is_some();
    let check = if has_all_seeds { "test random" } else { "quick" };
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
