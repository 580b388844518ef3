//! Collects the texts of the dependencies' licences, for the archive.

use std::collections::{BTreeMap, BTreeSet};
use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::workspace::{self, WASM, Workspace};

/// The usual beginnings of the name of a licence file.
const FILE_NAMES: [&str; 5] = ["LICENSE", "LICENCE", "COPYING", "COPYRIGHT", "NOTICE"];

/// Lists the crates in the program and its wasm modules, followed by each licence text once.
pub(crate) fn notices(workspace: &Workspace) -> Result<String> {
    let mut linked = linked_crates(workspace, &["--package=regionscope"])?;
    linked.extend(linked_crates(
        workspace,
        &["--package=wasm", "--features=site", "--target", WASM],
    )?);
    let mut cargo = workspace.cargo(&["metadata", "--locked", "--format-version=1"]);
    let metadata: Value =
        workspace::stdout_of(&mut cargo).context("cargo metadata fails")?.parse()?;

    let mut notices =
        "RegionScope contains these crates. Their licence files follow.\n\n".to_owned();
    // Each distinct licence text, with the crates that have it.
    let mut texts: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for package in metadata["packages"].as_array().into_iter().flatten() {
        let field = |name: &str| package[name].as_str().unwrap_or_default();
        let name = format!("{} v{}", field("name"), field("version"));
        // The workspace's own crates have no source.
        if package["source"].is_null() || !linked.contains(&name) {
            continue;
        }
        notices += &format!("{name}: {}, {}\n", field("license"), field("repository"));
        for file in fs::read_dir(Path::new(field("manifest_path")).with_file_name(""))? {
            let file = file?;
            let file_name = file.file_name().to_string_lossy().to_uppercase();
            if file.path().is_file()
                && FILE_NAMES.iter().any(|prefix| file_name.starts_with(prefix))
            {
                let text = String::from_utf8_lossy(&fs::read(file.path())?).into_owned();
                texts.entry(text).or_default().push(name.clone());
            }
        }
    }

    ensure!(!texts.is_empty(), "no dependency has a licence file");
    for (text, names) in &texts {
        notices += &format!("\n==== {}\n\n{text}", names.join(", "));
    }
    Ok(notices)
}

/// The crates whose code ends up in a package, each as `NAME vVERSION`.
fn linked_crates(workspace: &Workspace, selection: &[&str]) -> Result<BTreeSet<String>> {
    let mut cargo = workspace.cargo(&["tree", "--edges=normal,no-proc-macro", "--prefix=none"]);
    let tree = workspace::stdout_of(cargo.args(selection)).context("cargo tree fails")?;
    Ok(tree.lines().map(str::to_owned).collect())
}
