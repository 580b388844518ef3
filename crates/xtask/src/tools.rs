//! Programs from crates.io that the checks run.

use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::quiet;
use crate::workspace::{self, Workspace};

/// Finds a program on the PATH, or installs this version below the target folder.
///
/// Compiling takes minutes, so conda-forge's build is preferred if micromamba is installed.
pub(crate) fn find_or_install(workspace: &Workspace, name: &str, version: &str) -> Result<PathBuf> {
    if let Some(program) = workspace::find_on_path(&[name]) {
        return Ok(program);
    }
    let root = workspace.target().join(format!("{name}-{version}"));
    let program = root.join("bin").join(name);

    if !program.is_file()
        && let Some(micromamba) = workspace::find_on_path(&["micromamba"])
    {
        println!("   installing {name} {version} from conda-forge");
        let mut create = workspace.command(micromamba);
        create.args(["create", "--quiet", "--yes", "--override-channels", "--channel=conda-forge"]);
        create.arg("--prefix").arg(&root).arg(format!("{name}={version}"));
        if let Err(error) = quiet::run(&mut create, "downloading a tool") {
            println!("{error:#}");
        }
    }

    if !program.is_file() {
        println!("   building {name} {version} from crates.io");
        let mut cargo = workspace.cargo(&["install", name, "--locked", "--version", version]);
        // A debug build does the job as well, and is there sooner.
        cargo.args(["--debug", "--root"]).arg(&root).env("CARGO_PROFILE_DEV_DEBUG", "false");
        quiet::run(&mut cargo, "compiling a tool")
            .with_context(|| format!("{name} cannot be built"))?;
    }
    Ok(program)
}
