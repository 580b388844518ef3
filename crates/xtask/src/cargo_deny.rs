//! Checks all dependencies with cargo-deny, against the rules in `.cargo/deny.toml`.

use anyhow::Result;

use crate::{quiet, tools, workspace::Workspace};

const VERSION: &str = "0.19.0";

/// Runs the check `licenses` or `advisories`. The latter downloads the database of RustSec.
pub(crate) fn check(workspace: &Workspace, name: &str) -> Result<()> {
    let mut deny = workspace.command(tools::find_or_install(workspace, "cargo-deny", VERSION)?);
    deny.args(["--workspace", "--locked", "check", name]);
    quiet::run(&mut deny, "checking the dependencies").map(drop)
}
