//! Installs npm packages in pinned versions below the target folder.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};

use crate::workspace::{self, Workspace};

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
