//! The project's files and packages.

use std::{
    collections::BTreeSet,
    fs,
    path::{MAIN_SEPARATOR, Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

/// The folder of the workspace's Cargo.toml.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .expect("the package `tests` lies directly below the workspace's root")
}

pub struct File {
    /// Its path from the project's root, with forward slashes on every system.
    pub path: String,
    pub text: String,
}

/// The files below `folder`, a path from the root, that end in `ending`, in the order of their
/// paths. Build output and hidden files are left out. Errors where something cannot be read.
pub fn files(folder: &str, ending: &str) -> Result<Vec<File>> {
    let mut paths = Vec::new();
    collect(&root().join(folder), ending, &mut paths)?;
    paths.sort();
    paths.iter().map(|path| read(path)).collect()
}

fn read(path: &Path) -> Result<File> {
    let text = fs::read_to_string(path).with_context(|| format!("no {}", path.display()))?;
    let path = path.strip_prefix(root()).context("a file outside the project")?;
    Ok(File { path: path.to_string_lossy().replace(MAIN_SEPARATOR, "/"), text })
}

fn collect(folder: &Path, ending: &str, paths: &mut Vec<PathBuf>) -> Result<()> {
    for entry in fs::read_dir(folder).with_context(|| format!("no {}", folder.display()))? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if name.starts_with('.') {
            continue;
        }
        if path.is_dir() {
            if name != "target" && name != "node_modules" {
                collect(&path, ending, paths)?;
            }
        } else if name.ends_with(ending) {
            paths.push(path);
        }
    }
    Ok(())
}

/// The names of all our test functions.
pub fn test_names() -> Result<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for folder in ["crates", "tests"] {
        for file in files(folder, ".rs")? {
            for after in file.text.split("#[test]\n").skip(1) {
                if let Some(signature) = after.trim_start().strip_prefix("fn ")
                    && let Some(name) = signature.split('(').next()
                {
                    names.insert(name.to_owned());
                }
            }
        }
    }
    Ok(names)
}

/// The answer of `cargo metadata`: all packages, with their dependencies and targets.
pub fn metadata() -> Result<Value> {
    let answer = cargo(&["metadata", "--format-version", "1"])?;
    serde_json::from_slice(&answer).context("cargo metadata is not JSON")
}

/// The standard output of a Cargo command in the workspace.
pub fn cargo(arguments: &[&str]) -> Result<Vec<u8>> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(arguments).arg("--locked").current_dir(root());
    let output = cargo.output().context("cargo does not start")?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(output.stdout)
}
