//! The tests that need no browser, and which of them run in which tier.
//!
//! A test's module gives its tier. `slow` holds the tests that take several seconds or need a
//! font, and `random` those that call `seeds::range`. These two are left to CI, and all others are
//! in the first tier. That includes the scripts, which are slow too, but find the most bugs.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::{path, thread};

use anyhow::Result;

use crate::test_program::{TESTED_PACKAGES, TestCounts, TestProgram};
use crate::workspace::{self, Workspace};

// The arguments with which a test program runs one tier, or only its random tests.
pub(crate) const FIRST_TIER: [&str; 4] = ["--skip", "slow::", "--skip", "random::"];
pub(crate) const SECOND_TIER: [&str; 2] = ["slow::", "random::"];
pub(crate) const RANDOM: [&str; 1] = ["random::"];

/// With `--lib` or `--doc`, selects only `sim`, because the two other packages have no library.
/// They are listed so that shared dependencies keep their features and are not compiled again.
const SIM_ALONE: [&str; 4] =
    ["--package=regionscope-sim", "--package=regionscope", "--package=wasm", "--locked"];

/// Builds the unit tests of `sim` unoptimized: optimizing takes far longer than running them.
const UNOPTIMIZED_UNIT_TESTS: [&str; 3] = [
    "--lib",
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
    let sim = [&SIM_ALONE[..], &UNOPTIMIZED_UNIT_TESTS].concat();
    programs.extend(TestProgram::compile(workspace, &sim)?);
    programs.extend(TestProgram::compile(workspace, &["--package", "xtask", "--locked"])?);
    Ok(programs)
}

/// Runs the examples in the documentation. Only `sim` has any, and selecting all packages would
/// compile libraries that no test needs.
pub(crate) fn doctests(workspace: &Workspace) -> Result<TestCounts> {
    let mut examples = workspace.cargo(&["test", "--doc"]);
    TestCounts::from_command(examples.args(SIM_ALONE), "testing the documentation's example")
}

/// Runs the tests that `filters` choose. Without any, all tests run.
pub(crate) fn run(
    workspace: &Workspace,
    programs: &[TestProgram],
    filters: &[&str],
) -> Result<TestCounts> {
    let next = AtomicUsize::new(0);
    let run_remaining = || {
        let mut counts = TestCounts::default();
        while let Some(program) = programs.get(next.fetch_add(1, Ordering::Relaxed)) {
            let mut tests = program.command(workspace);
            tests.args(filters);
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

    for name in &counts.failed {
        println!("\nFAILED {name}\n  again: cargo xtask quick -- {name}");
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
