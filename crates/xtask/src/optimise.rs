//! Shrinks the page's modules with Binaryen's wasm-opt, if it is available.

use std::{ffi::OsString, path::Path, process::Command};

use anyhow::{Context, Result};

use crate::{
    npm,
    workspace::{self, Workspace},
};

/// The version of the npm package `binaryen`, which brings a current wasm-opt for every system.
const BINARYEN: &str = "132.0.0";

/// The oldest wasm-opt on the PATH that is used: older ones are not tested with what rustc writes.
const OLDEST_VERSION: u32 = 132;

/// The size after brotli is what counts for the first load. The skipped passes change repeated code
/// that brotli would compress well. Ordering by name puts the copies of a generic function side by
/// side for the same reason. The `--enable` flags list the features that rustc may use, because
/// binding has removed the section that declares them.
const FLAGS: [&str; 14] = [
    "-Oz",
    "--skip-pass=inlining-optimizing",
    "--skip-pass=merge-similar-functions",
    "--skip-pass=code-folding",
    "--skip-pass=local-cse",
    "--reorder-functions-by-name",
    "--strip-debug",
    "--enable-bulk-memory",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
    "--strip-producers",
];

/// The command line that starts wasm-opt: the program, or Node.js and a script.
pub(crate) struct WasmOpt(Vec<OsString>);

impl WasmOpt {
    /// Finds or installs wasm-opt. It is optional, so if that fails, this only prints a notice.
    pub(crate) fn find(workspace: &Workspace) -> Option<WasmOpt> {
        let wasm_opt = from_path(workspace).or_else(|| from_npm(workspace));
        if wasm_opt.is_none() {
            println!(
                "no wasm-opt: the page stays larger than need be; install node with npm, \
                 or Binaryen {OLDEST_VERSION} or later"
            );
        }
        wasm_opt
    }

    /// Optimises `module` in place.
    pub(crate) fn optimise(&self, module: &Path) -> Result<()> {
        let WasmOpt(words) = self;
        let mut command = Command::new(&words[0]);
        command.args(&words[1..]).args(FLAGS).arg(module).arg("--output").arg(module);
        workspace::run(&mut command).context("cannot optimise the page")
    }
}

/// The wasm-opt of the pinned npm package, installed below the target folder on first use.
fn from_npm(workspace: &Workspace) -> Option<WasmOpt> {
    let node = workspace::find_on_path(&["node"])?;
    workspace::find_on_path(&["npm"])?;
    let package = npm::ensure_package(workspace, "binaryen", BINARYEN);
    let package = package.inspect_err(|error| println!("{error:#}")).ok()?;
    let script = package.join("bin").join("wasm-opt");
    // An old Node.js cannot run it.
    workspace::stdout_of(workspace.command(&node).arg(&script).arg("--version"))?;
    Some(WasmOpt(vec![node.into(), script.into()]))
}

/// The wasm-opt on the PATH, if it is recent enough.
fn from_path(workspace: &Workspace) -> Option<WasmOpt> {
    let program = workspace::find_on_path(&["wasm-opt"])?;
    let output = workspace::stdout_of(workspace.command(&program).arg("--version"))?;
    let version = version_of(&output)?;
    if version < OLDEST_VERSION {
        println!("the wasm-opt on the PATH is version {version}, too old to be used");
        return None;
    }
    Some(WasmOpt(vec![program.into()]))
}

/// The version number in an output such as `wasm-opt version 120 (version_120)`.
fn version_of(output: &str) -> Option<u32> {
    output.split_whitespace().find_map(|word| word.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::version_of;

    #[test]
    fn version_is_read_in_either_form() {
        assert_eq!(version_of("wasm-opt version 108"), Some(108));
        assert_eq!(version_of("wasm-opt version 120 (version_120)\n"), Some(120));
        assert_eq!(version_of("wasm-opt"), None);
    }
}
