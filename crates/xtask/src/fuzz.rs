//! `cargo xtask fuzz` and `exam`: seeded tests of CI, in release and with many more seeds.

use anyhow::{Context, Result, bail};

use crate::workspace::{self, Workspace};

/// A group of tests that take their seeds from `FUZZ_SEEDS` and `FUZZ_FROM`.
pub(crate) struct SeededTests {
    /// For each: the package, the test program and the module.
    tests: &'static [[&'static str; 3]],
    /// How many seeds are tried by default.
    seeds: u64,
}

/// Feeds damaged input to everything that accepts input.
pub(crate) const FUZZ: SeededTests = SeededTests {
    tests: &[["tests", "native", "fuzz::"], ["regionscope-diagnosis", "diagnosis", "damage::"]],
    seeds: 100_000,
};

/// Checks the diagnosis of random clusters against the simulation.
pub(crate) const EXAM: SeededTests =
    SeededTests { tests: &[["tests", "native", "diagnosis::random::"]], seeds: 10_000 };

/// Runs the tests with the seeds that `arguments` ask for: `--seeds N` and `--from S`.
pub(crate) fn run(workspace: &Workspace, seeded: &SeededTests, arguments: &[&str]) -> Result<()> {
    let mut variables = vec![("FUZZ_SEEDS", seeded.seeds)];
    for pair in arguments.chunks(2) {
        let [name, value] = pair else { bail!("{} wants a value", pair[0]) };
        let number: u64 = value.parse().with_context(|| format!("{value:?} is no number"))?;
        variables.push(match *name {
            "--seeds" => ("FUZZ_SEEDS", number),
            "--from" => ("FUZZ_FROM", number),
            _ => bail!("{name} is none of --seeds, --from"),
        });
    }

    for [package, test, module] in seeded.tests {
        let arguments = ["test", "--release", "--package", package, "--test", test, module];
        let mut cargo = workspace.cargo(&arguments);
        cargo.args(["--", "--nocapture"]);
        cargo.envs(variables.iter().map(|(name, number)| (name, number.to_string())));
        workspace::run(&mut cargo)?;
    }
    Ok(())
}
