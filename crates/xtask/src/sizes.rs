//! Download sizes of the built site.

use std::{fs, path::Path, process::Stdio};

use anyhow::{Context, Result};
use serde_json::Value;

use crate::workspace::{self, Workspace};

/// A page, whose download is its HTML and the assets that `build.json` lists for it.
pub(crate) const FRONT: &str = "index.html";
const LAB: &str = "lab/index.html";
const PLAN: &str = "plan.html";

/// The module of `--jq`, which no page waits for.
const ON_DEMAND: &str = "assets/jq_bg.";

/// The Chinese texts and the scenarios, without which the front page goes live.
const LIBRARY: &str = "assets/library.";

/// Prints the download size of each kind of page in `dist/`.
pub(crate) fn report(workspace: &Workspace) -> Result<()> {
    println!("{:<20}{:>10} with brotli", "the first picture", first_picture(workspace)?);
    println!("{:<20}{:>10} with brotli", "until it is live", until_live(workspace)?);
    for page in [FRONT, LAB, PLAN] {
        println!("{page:<20}{:>10} with brotli", full_download(workspace, page)?);
    }
    Ok(())
}

/// The download size of the front page without WebAssembly, which it loads after its first picture.
pub(crate) fn first_picture(workspace: &Workspace) -> Result<String> {
    compressed_size(workspace, FRONT, |path| {
        let is_wasm = Path::new(path).extension().is_some_and(|extension| extension == "wasm");
        !is_wasm && !path.starts_with(LIBRARY)
    })
}

/// The download size of the front page until its cluster runs, at a first visit in English.
pub(crate) fn until_live(workspace: &Workspace) -> Result<String> {
    compressed_size(workspace, FRONT, |path| {
        !path.starts_with(ON_DEMAND) && !path.starts_with(LIBRARY)
    })
}

/// The download size of a page until all of it works.
fn full_download(workspace: &Workspace, page: &str) -> Result<String> {
    compressed_size(workspace, page, |path| !path.starts_with(ON_DEMAND))
}

/// The size after brotli of a page and of those of its assets that `is_counted` accepts, in
/// kilobytes of 1000 bytes.
fn compressed_size(
    workspace: &Workspace,
    page: &str,
    is_counted: fn(&str) -> bool,
) -> Result<String> {
    let site = workspace.dist();
    let build: Value = serde_json::from_slice(&fs::read(site.join("build.json"))?)?;
    let assets = build["pages"][page].as_array().with_context(|| format!("no page {page}"))?;
    let assets = assets.iter().filter_map(Value::as_str).filter(|path| is_counted(path));

    let mut cargo = workspace.cargo(&["run", "--quiet", "--package", "xtask"]);
    // brotli's code is generic, so it is compiled as part of this package.
    cargo.arg("--config=profile.dev.package.xtask.opt-level=2");
    cargo.args(["--features", "brotli", "--bin", "brotli-size"]).stderr(Stdio::inherit());
    cargo.args(assets.chain([page]).map(|path| site.join(path)));
    let bytes: f64 = workspace::stdout_of(&mut cargo).context("cannot compress")?.trim().parse()?;
    Ok(format!("{:.0} KB", bytes / 1000.0))
}
