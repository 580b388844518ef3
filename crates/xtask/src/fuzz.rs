//! `cargo xtask fuzz`: damages everything that can be handed in, in release, as two tests do in CI
//! for fewer seeds: `fuzz` of the crate `tests`, and `damage` of the crate `plan`.

use anyhow::{Context, Result, bail};

use crate::workspace::{self, Workspace};

/// The tests that do it: the package, the test program and the module.
const TESTS: [[&str; 3]; 2] =
    [["tests", "native", "fuzz::"], ["regionscope-plan", "reader", "damage::"]];

/// Tries as many seeds as `arguments` ask for: `--seeds N` and `--from S`.
pub(crate) fn run(workspace: &Workspace, arguments: &[&str]) -> Result<()> {
    let mut settings = vec![("FUZZ_SEEDS", 100_000)];
    for pair in arguments.chunks(2) {
        let [name, value] = pair else { bail!("{} wants a value", pair[0]) };
        let number: u64 = value.parse().with_context(|| format!("{value:?} is no number"))?;
        settings.push(match *name {
            "--seeds" => ("FUZZ_SEEDS", number),
            "--from" => ("FUZZ_FROM", number),
            _ => bail!("{name} is none of --seeds, --from"),
        });
    }
    for [package, test, module] in TESTS {
        let arguments = ["test", "--release", "--package", package, "--test", test, module];
        let mut cargo = workspace.cargo(&arguments);
        cargo.envs(settings.iter().map(|(name, number)| (name, number.to_string())));
        workspace::run(&mut cargo)?;
    }
    Ok(())
}
