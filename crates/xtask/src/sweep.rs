//! `cargo xtask sweep`: random runs of the simulation, in release, as the crate `sim-checks`'s example
//! `sweep` plays them. What it prints and how it ends is the example's.

use anyhow::Result;

use crate::workspace::{self, Workspace};

/// Runs the runs that `arguments` ask for: `--seeds N`, `--from S`, `--tikv RELEASE`,
/// `--scripts` and `--table FILE`. Errors if something failed that is no known limit.
pub(crate) fn run(workspace: &Workspace, arguments: &[&str]) -> Result<()> {
    let mut cargo = workspace.cargo(&["run", "--release", "--package", "regionscope-sim-checks"]);
    workspace::run(cargo.args(["--example", "sweep", "--"]).args(arguments))
}
