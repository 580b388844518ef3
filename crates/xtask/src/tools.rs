//! Installs the Rust targets and the programs from crates.io that the checks need.

use std::env;
use std::path::{Path, PathBuf};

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
    let program = root.join("bin").join(name).with_extension(env::consts::EXE_EXTENSION);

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

/// Adds a target to the toolchain where it is missing.
pub(crate) fn add_target(workspace: &Workspace, target: &str) -> Result<()> {
    let mut rustc = workspace.command(env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
    rustc.args(["--print", "target-libdir", "--target", target]);
    if workspace::stdout_of(&mut rustc).is_some_and(|folder| Path::new(folder.trim()).is_dir()) {
        return Ok(());
    }
    println!("adding the target {target}");
    quiet::run(
        workspace.command("rustup").args(["target", "add", target]),
        "downloading the target",
    )
    .map(drop)
    .with_context(|| format!("the target {target} is missing, and rustup could not add it"))
}
