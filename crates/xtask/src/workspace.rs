//! The project's folders, and helpers that run other programs.

use std::{
    env,
    ffi::OsStr,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use anyhow::{Context, Result, bail};

use crate::protoc;

/// The target that the page is compiled for.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// The project's folders.
pub(crate) struct Workspace {
    root: PathBuf,
    target: PathBuf,
}

impl Workspace {
    /// The workspace that this program was compiled in.
    pub(crate) fn find() -> Workspace {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"))
            .ancestors()
            .nth(2)
            .expect("xtask lies two folders below the workspace's root")
            .to_path_buf();
        let target =
            env::var_os("CARGO_TARGET_DIR").map_or(root.join("target"), |folder| root.join(folder));
        Workspace { root, target }
    }

    /// The folder of the workspace's Cargo.toml.
    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    /// Cargo's target folder, where the tasks also keep their files between runs.
    pub(crate) fn target(&self) -> &Path {
        &self.target
    }

    /// The compiled files from which the site is generated.
    pub(crate) fn bundle(&self) -> PathBuf {
        self.target.join("bundle")
    }

    /// The finished static site.
    pub(crate) fn dist(&self) -> PathBuf {
        self.root.join("dist")
    }

    /// A command for the Cargo that runs this task, in the workspace's root.
    pub(crate) fn cargo(&self, arguments: &[&str]) -> Command {
        let mut cargo =
            self.command_with_build_env(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        cargo.args(arguments);
        cargo
    }

    /// A command for Cargo or a wrapper of it, with the environment that the builds need.
    pub(crate) fn command_with_build_env(&self, program: impl AsRef<OsStr>) -> Command {
        let mut cargo = self.command(program);
        // These variables describe the package xtask. If they were passed on, build scripts that
        // watch them would run again whenever Cargo is called in another way.
        for (name, _) in env::vars_os() {
            let name = name.to_string_lossy();
            if name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_") {
                cargo.env_remove(&*name);
            }
        }
        protoc::provide_for_native_build(&mut cargo, &self.root);
        cargo.env("CARGO_TERM_COLOR", "never");
        cargo
    }

    /// A command for `program` that runs in the workspace's root, with an empty stdin.
    pub(crate) fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.root).stdin(Stdio::null());
        command
    }
}

/// Runs `command` to its end, with its output visible. Errors if it cannot start or fails.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status =
        command.status().with_context(|| format!("cannot start {}", command_line(command)))?;
    if !status.success() {
        bail!("{} failed ({status})", command_line(command));
    }
    Ok(())
}

/// Runs `command` and returns its stdout; `None` if it cannot start or fails.
pub(crate) fn stdout_of(command: &mut Command) -> Option<String> {
    let output = command.output().ok().filter(|output| output.status.success())?;
    String::from_utf8(output.stdout).ok()
}

/// The endings of a program's file. On Windows, npm and the programs that it installs are scripts.
const PROGRAM_ENDINGS: &[&str] = if cfg!(windows) { &[".exe", ".cmd"] } else { &[""] };

/// The path of the first of `programs` that is on the PATH.
pub(crate) fn find_on_path(programs: &[&str]) -> Option<PathBuf> {
    let folders = env::var_os("PATH")?;
    for program in programs {
        for folder in env::split_paths(&folders) {
            for ending in PROGRAM_ENDINGS {
                let path = folder.join(format!("{program}{ending}"));
                if path.is_file() {
                    return Some(path);
                }
            }
        }
    }
    None
}

/// The command as one would type it.
pub(crate) fn command_line(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_name().unwrap_or_default();
    let words = std::iter::once(program).chain(command.get_args());
    words.map(OsStr::to_string_lossy).collect::<Vec<_>>().join(" ")
}
