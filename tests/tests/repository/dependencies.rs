//! What depends on what: the crates' own order, and what may come from outside.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use serde_json::Value;
use tests::project::{cargo, metadata};

/// Our crates and which of ours each may know. What is absent here is the architecture.
const MAY_KNOW: [(&str, &[&str]); 28] = [
    ("server", &[]),
    ("page-template", &[]),
    ("zip-writer", &[]),
    ("wasm", &["diagnosis-page", "jq", "scenario", "sim-checks", "web"]),
    ("jq", &[]),
    ("seeds", &[]),
    ("text", &[]),
    ("sim", &[]),
    ("tiup-topology", &["sim", "text"]),
    ("commands", &["sim", "text", "tiup-topology"]),
    ("scenario", &["commands", "sim", "text"]),
    ("tool-output", &["commands", "diagnosis", "sim", "text"]),
    ("view", &["commands", "diagnosis", "sim", "text", "tool-output"]),
    ("real-cluster", &["cluster-snapshot", "commands", "diagnosis", "scenario", "sim", "text"]),
    ("course", &["commands", "scenario", "sim", "text", "view"]),
    ("explore", &["commands", "scenario", "seeds", "sim", "text", "view"]),
    (
        "site",
        &[
            "explore",
            "figure",
            "page-model",
            "page-template",
            "scenario",
            "sim",
            "text",
            "tool-output",
            "view",
            "zip-writer",
        ],
    ),
    ("figure", &["scenario", "sim", "text", "tool-output", "view"]),
    ("cluster-snapshot", &["sim", "text", "tiup-topology"]),
    ("cluster-files", &["cluster-snapshot", "sim", "text", "tiup-topology"]),
    (
        "diagnosis",
        &["cluster-files", "cluster-snapshot", "commands", "seeds", "sim", "text", "tiup-topology"],
    ),
    ("sim-checks", &["explore", "scenario", "seeds", "sim"]),
    (
        "regionscope",
        &[
            "commands",
            "course",
            "explore",
            "figure",
            "jq",
            "cluster-files",
            "diagnosis",
            "page-model",
            "scenario",
            "seeds",
            "server",
            "sim",
            "sim-checks",
            "real-cluster",
            "site",
            "text",
            "tiup-topology",
            "tool-output",
            "view",
        ],
    ),
    (
        "diagnosis-page",
        &[
            "real-cluster",
            "figure",
            "cluster-files",
            "commands",
            "diagnosis",
            "sim",
            "text",
            "tiup-topology",
            "view",
        ],
    ),
    (
        "page-model",
        &["course", "explore", "figure", "scenario", "seeds", "sim", "text", "tool-output", "view"],
    ),
    (
        "web",
        &[
            "course",
            "explore",
            "figure",
            "page-model",
            "scenario",
            "sim",
            "text",
            "tool-output",
            "view",
            "zip-writer",
        ],
    ),
    ("xtask", &["page-template", "server", "zip-writer"]),
    (
        "tests",
        &[
            "commands",
            "page-model",
            "course",
            "diagnosis-page",
            "explore",
            "figure",
            "jq",
            "cluster-files",
            "diagnosis",
            "scenario",
            "seeds",
            "server",
            "sim",
            "sim-checks",
            "real-cluster",
            "site",
            "tiup-topology",
            "tool-output",
            "view",
        ],
    ),
];

/// All that `sim` may use: raft-rs and what that forces upon it.
const SIM_MAY_USE: [&str; 4] = ["getrandom", "protobuf", "raft", "slog"];

/// Crates of which the page may hold one version only: a second would double what it costs.
const ONCE: [&str; 8] =
    ["getrandom", "gloo", "gloo-utils", "js-sys", "raft", "wasm-bindgen", "web-sys", "yew"];

#[test]
fn each_crate_knows_only_those_below_it() -> Result<()> {
    let metadata = metadata()?;
    let ours: BTreeSet<&str> = MAY_KNOW.iter().map(|(name, _)| *name).collect();
    let members: Vec<&Value> = packages(&metadata).filter(|p| p["source"].is_null()).collect();
    let names: BTreeSet<&str> = members.iter().map(|member| name(member)).collect();
    assert_eq!(names, ours, "a new crate has a place among the others");
    for (member, may_know) in MAY_KNOW {
        let package = members.iter().find(|package| name(package) == member);
        let used = dependencies(package.context("a member without metadata")?).map(name);
        let strangers: Vec<_> = used
            .filter(|used| ours.contains(used) && *used != member && !may_know.contains(used))
            .collect();
        ensure!(strangers.is_empty(), "{member} must not know {strangers:?}");
    }
    Ok(())
}

#[test]
fn sim_uses_raft_and_what_raft_forces_upon_it() -> Result<()> {
    let metadata = metadata()?;
    let sim = packages(&metadata).find(|package| name(package) == "sim").context("no sim")?;
    let used: BTreeSet<&str> = dependencies(sim).map(name).collect();
    assert_eq!(used, BTreeSet::from(SIM_MAY_USE));
    Ok(())
}

#[test]
fn versions_are_exact_and_from_the_registry() -> Result<()> {
    let metadata = metadata()?;
    for package in packages(&metadata) {
        let Some(source) = package["source"].as_str() else {
            let outside = dependencies(package).filter(|d| d["path"].is_null());
            let loose: Vec<_> = outside.filter(|d| !requirement(d).starts_with('=')).collect();
            ensure!(loose.is_empty(), "{} has loose versions: {loose:#?}", name(package));
            continue;
        };
        ensure!(source.starts_with("registry+"), "{} is not from a registry", name(package));
    }
    Ok(())
}

#[test]
fn the_page_holds_each_large_crate_once() -> Result<()> {
    // Without what only builds it: that is no part of the download.
    let what = ["tree", "--package", "web", "--target", "wasm32-unknown-unknown"];
    let tree =
        cargo(&[&what[..], &["--edges", "normal,no-proc-macro", "--prefix", "none"]].concat())?;
    let tree = String::from_utf8(tree).context("the tree is not text")?;
    let crates: BTreeSet<(&str, &str)> = tree
        .lines()
        .filter_map(|line| line.split_once(' '))
        .map(|(name, rest)| (name, rest.split(' ').next().unwrap_or(rest)))
        .collect();
    for wanted in ONCE {
        let versions = crates.iter().filter(|(name, _)| *name == wanted).count();
        assert_eq!(versions, 1, "{wanted} comes in several versions");
    }
    Ok(())
}

/// `diagnosis` may have `cluster-files` only as a dev-dependency.
#[test]
fn neither_the_lab_nor_the_generator_waits_for_the_reader() -> Result<()> {
    for package in ["web", "regionscope-site"] {
        let tree = String::from_utf8(cargo(&["tree", "--edges=normal", "--package", package])?)?;
        assert!(tree.contains("regionscope-cluster-snapshot"), "{tree}");
        assert!(!tree.contains("regionscope-cluster-files"), "{tree}");
    }
    Ok(())
}

/// Otherwise Cargo compiles syn, and every macro that uses it, again for each build.
#[test]
fn each_version_of_syn_has_the_same_features_in_all_builds() -> Result<()> {
    let syn_in = |build: &str| -> Result<BTreeSet<String>> {
        let arguments = format!("tree --prefix=none --format={{p}}:{{f}} {build}");
        let tree = String::from_utf8(cargo(&arguments.split(' ').collect::<Vec<_>>())?)?;
        let lines = tree.lines().filter(|line| line.starts_with("syn "));
        Ok(lines.map(|line| line.trim_end_matches(" (*)").to_owned()).collect())
    };
    let native = syn_in("--workspace --exclude=xtask")?;
    for build in
        ["--package=xtask", "--package=wasm --features=site --target=wasm32-unknown-unknown"]
    {
        let other = syn_in(build)?;
        assert!(!other.is_empty() && other.is_subset(&native), "{build}: {other:#?}\n{native:#?}");
    }
    Ok(())
}

/// The two halves of wasm-bindgen refuse to work together unless they are of one version.
#[test]
fn wasm_bindgen_is_bound_by_its_own_version() -> Result<()> {
    let metadata = metadata()?;
    let version = |wanted: &str| {
        let package = packages(&metadata).find(|package| name(package) == wanted);
        package.map(|package| package["version"].clone())
    };
    assert_eq!(version("wasm-bindgen"), version("wasm-bindgen-cli-support"));
    Ok(())
}

fn packages(metadata: &Value) -> impl Iterator<Item = &Value> {
    metadata["packages"].as_array().into_iter().flatten()
}

fn dependencies(package: &Value) -> impl Iterator<Item = &Value> {
    package["dependencies"].as_array().into_iter().flatten()
}

fn name(value: &Value) -> &str {
    value["name"].as_str().unwrap_or_default().trim_start_matches("regionscope-")
}

fn requirement(dependency: &Value) -> &str {
    dependency["req"].as_str().unwrap_or_default()
}
