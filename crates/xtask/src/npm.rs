//! Installs npm packages in pinned versions below the target folder.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, ensure};

use crate::workspace::{self, Workspace};

/// The oldest major version of Node.js that the checks run on.
const OLDEST_NODE: u32 = 26;

/// Errors unless a recent Node.js is on the PATH. Debian's is too old, so xtask installs none.
pub(crate) fn require_node(workspace: &Workspace) -> Result<()> {
    let version = workspace::stdout_of(workspace.command("node").arg("--version"));
    ensure!(
        version.as_deref().and_then(major_version).is_some_and(|major| major >= OLDEST_NODE),
        "this needs Node.js {OLDEST_NODE} or later on the PATH: see https://nodejs.org/en/download"
    );
    Ok(())
}

/// The first number in the output of `node --version`, such as `v26.1.0`.
fn major_version(output: &str) -> Option<u32> {
    output.strip_prefix('v')?.split('.').next()?.parse().ok()
}

/// The folder of the npm package `name` in `version`, installed on first use. Errors where npm is
/// missing or cannot install it.
pub(crate) fn ensure_package(workspace: &Workspace, name: &str, version: &str) -> Result<PathBuf> {
    let folder = workspace.target().join(format!("{name}-{version}"));
    let package = folder.join("node_modules").join(name);
    if !package.is_dir() {
        println!("   installing the npm package {name} {version}");
        fs::create_dir_all(&folder)
            .with_context(|| format!("cannot create {}", folder.display()))?;
        install(workspace, &folder, &["--no-save", &format!("{name}@{version}")])?;
    }
    Ok(package)
}

/// Installs packages into a folder: those that are named, or else what its `package.json` names.
pub(crate) fn install(workspace: &Workspace, folder: &Path, packages: &[&str]) -> Result<()> {
    let npm = workspace::find_on_path(&["npm"]).context("no npm on the PATH")?;
    let mut npm = workspace.command(npm);
    npm.args(["install", "--silent", "--no-audit", "--no-fund", "--prefix"]).arg(folder);
    workspace::run(npm.args(packages))
}
