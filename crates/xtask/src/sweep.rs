//! `cargo xtask sweep`: random runs of the simulation, in release. The example `sweep` of
//! `sim-checks` plays them, and decides the output and the exit status.

use anyhow::Result;

use crate::workspace::{self, Workspace};

/// Runs the sweep with `arguments`: `--seeds N`, `--from S`, `--tikv RELEASE`, `--scripts` and
/// `--table FILE`. Returns an error for any failure that is not a known limit.
pub(crate) fn run(workspace: &Workspace, arguments: &[&str]) -> Result<()> {
    let mut cargo = workspace.cargo(&["run", "--release", "--package", "regionscope-sim-checks"]);
    workspace::run(cargo.args(["--features", "sweep", "--example", "sweep", "--"]).args(arguments))
}
