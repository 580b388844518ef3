//! Download sizes of the built site, and the limit on the size of its largest module.

use std::path::{Path, PathBuf};
use std::{fs, process::Stdio};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::bundle::{self, LAB_MODULE, Profile};
use crate::optimise::WasmOpt;
use crate::tools;
use crate::workspace::{self, WASM, Workspace};

/// A page, whose download is its HTML and the assets that `build.json` lists for it.
pub(crate) const FRONT: &str = "index.html";
pub(crate) const INTRODUCTION: &str = "basics.html";
const LAB: &str = "lab/index.html";
const PLAN: &str = "plan.html";

/// The module of `--jq`, which no page waits for.
const ON_DEMAND: &str = "assets/jq_bg.";

/// The Chinese texts and the scenarios, without which the front page goes live.
const LIBRARY: &str = "assets/library.";

/// The file with the recorded size of the lab's module, in bytes after brotli.
const RECORD: &str = ".ci/module-size";

/// Builds the lab's module as it is published, and fails if it has outgrown its [`RECORD`].
pub(crate) fn check_module(workspace: &Workspace) -> Result<()> {
    let record = fs::read_to_string(workspace.root().join(RECORD))
        .with_context(|| format!("cannot read {RECORD}"))?;
    let recorded = record.trim().parse().with_context(|| format!("{RECORD} is not a number"))?;
    WasmOpt::find(workspace).context("this check needs wasm-opt")?;

    tools::add_target(workspace, WASM)?;
    let out = workspace.target().join("measured");
    bundle::build_modules(workspace, Profile::Release, &[LAB_MODULE], &out, &|_| {})?;
    let bytes = brotli_bytes(workspace, [out.join(format!("{LAB_MODULE}_bg.wasm"))])?;

    println!("   the module has {bytes} bytes with brotli, and the record is {recorded}");
    ensure_within_record(bytes, recorded)
}

fn ensure_within_record(bytes: u64, recorded: u64) -> Result<()> {
    ensure!(
        bytes <= recorded + recorded / 100,
        "the module has grown by more than 1%; make it smaller, or write {bytes} into {RECORD} \
         and give the reason in the commit"
    );
    Ok(())
}

/// Prints the download size of each kind of page in `dist/`.
pub(crate) fn report(workspace: &Workspace) -> Result<()> {
    println!("{:<20}{:>10} with brotli", "the first picture", first_picture(workspace, FRONT)?);
    println!("{:<20}{:>10} with brotli", "until it is live", until_live(workspace)?);
    for page in [FRONT, INTRODUCTION, LAB, PLAN] {
        println!("{page:<20}{:>10} with brotli", full_download(workspace, page)?);
    }
    Ok(())
}

/// The download size of a page without WebAssembly, which it loads after its first picture.
pub(crate) fn first_picture(workspace: &Workspace, page: &str) -> Result<String> {
    compressed_size(workspace, page, |path| {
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
    let bytes = brotli_bytes(workspace, assets.chain([page]).map(|path| site.join(path)))?;
    Ok(format!("{:.0} KB", bytes as f64 / 1000.0))
}

fn brotli_bytes(workspace: &Workspace, files: impl IntoIterator<Item = PathBuf>) -> Result<u64> {
    let mut cargo = workspace.cargo(&["run", "--quiet", "--package", "xtask"]);
    // brotli's code is generic, so it is compiled as part of this package.
    cargo.arg("--config=profile.dev.package.xtask.opt-level=2");
    cargo.args(["--features", "brotli", "--bin", "brotli-size"]).stderr(Stdio::inherit());
    Ok(workspace::stdout_of(cargo.args(files)).context("cannot compress")?.trim().parse()?)
}

#[cfg(test)]
mod tests {
    use super::ensure_within_record;

    #[test]
    fn the_module_may_grow_by_one_percent() {
        assert!(ensure_within_record(1_500_000, 1_600_000).is_ok());
        assert!(ensure_within_record(1_616_000, 1_600_000).is_ok());

        let error = ensure_within_record(1_616_001, 1_600_000).expect_err("that is a byte more");
        assert!(error.to_string().contains("write 1616001 into .ci/module-size"), "{error}");
    }
}
