//! Zig as Cargo's linker and C compiler, for a system other than the one that builds.

use std::{env, fs, path::PathBuf, process::Command};

use anyhow::{Context, Result};

use crate::{quiet, workspace::Workspace};

const ZIGBUILD_VERSION: &str = "0.25.1";
const ZIG_VERSION: &str = "0.17.1";

/// Zig and cargo-zigbuild, installed below the target folder.
pub(crate) struct ZigToolchain {
    folder: PathBuf,
}

impl ZigToolchain {
    /// Installs both tools on first use. Their makers publish them on PyPI.
    pub(crate) fn ensure_installed(workspace: &Workspace) -> Result<ZigToolchain> {
        let folder = workspace.target().join(format!("zigbuild-{ZIGBUILD_VERSION}-{ZIG_VERSION}"));
        if !["bin/cargo-zigbuild", "ziglang/zig"].iter().all(|tool| folder.join(tool).is_file()) {
            println!("   installing cargo-zigbuild {ZIGBUILD_VERSION} and Zig {ZIG_VERSION}");
            let mut pip = workspace.command("python3");
            pip.args(["-m", "pip", "install", "--upgrade", "--target"]).arg(&folder);
            pip.arg(format!("cargo-zigbuild=={ZIGBUILD_VERSION}"));
            pip.arg(format!("ziglang=={ZIG_VERSION}"));
            quiet::run(&mut pip, "downloading the linker")
                .context("cannot install Zig with pip, which Debian has as python3-pip")?;
        }
        Ok(ZigToolchain { folder })
    }

    /// A subcommand of cargo-zigbuild for `target`: `check`, or `zigbuild` in place of `build`.
    pub(crate) fn cargo(
        &self,
        workspace: &Workspace,
        subcommand: &str,
        target: &str,
    ) -> Result<Command> {
        let mut search_path = vec![self.folder.join("bin"), self.folder.join("ziglang")];
        search_path.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));

        let mut cargo = workspace.command_with_build_env(self.folder.join("bin/cargo-zigbuild"));
        cargo.args([subcommand, "--target", target]);
        cargo.env("PATH", env::join_paths(search_path)?);
        Ok(cargo)
    }

    /// The licences of the runtime code that Zig links into the program in place of libgcc.
    pub(crate) fn notices(&self) -> Result<String> {
        let mut notices = String::new();
        for (name, file) in [
            ("Zig's compiler runtime", "ziglang/LICENSE"),
            ("LLVM's libunwind", "ziglang/lib/libunwind/LICENSE.TXT"),
        ] {
            let text = fs::read_to_string(self.folder.join(file))
                .with_context(|| format!("cannot read {file}"))?;
            notices += &format!("\n==== {name}\n\n{text}");
        }
        Ok(notices)
    }
}
