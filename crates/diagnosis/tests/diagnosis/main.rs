//! Plans, rehearsals and warnings, beside PD's own recoveries, the simulation and random clusters.

mod bring_back;
mod damage;
mod progress;
mod random_clusters;
mod reading;
mod recoveries;
mod rehearsal;
#[expect(dead_code, reason = "the tests of `cluster-files` use the rest")]
#[path = "../../../cluster-files/tests/reader/samples/mod.rs"]
mod samples;
mod tolerance;
mod warnings;

use std::fs;

use cluster_files::Snapshot;

/// Recoveries that PD itself carried out, each in a folder named `NUMBER-RELEASE`.
const RECORDED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/recorded/recoveries");

/// The folders of [`RECORDED`], sorted.
fn recoveries() -> Vec<String> {
    let mut names = Vec::new();
    for entry in fs::read_dir(RECORDED).expect("they are part of the project") {
        names.push(entry.expect("a folder can be listed").file_name().display().to_string());
    }
    names.retain(|name| !name.starts_with('.'));
    assert!(!names.is_empty());
    names.sort();
    names
}

fn recorded(recovery: &str, file: &str) -> String {
    fs::read_to_string(format!("{RECORDED}/{recovery}/{file}")).expect("each recovery has it")
}

fn stores_and_regions(stores: &str, regions: &str) -> Snapshot {
    samples::read(&[("store.json", stores.as_bytes()), ("region.json", regions.as_bytes())])
}

/// The cluster as an operator could save it before a recorded recovery.
fn before(recovery: &str) -> Snapshot {
    stores_and_regions(&recorded(recovery, "store.json"), &recorded(recovery, "region.json"))
}

fn pasted(texts: &[impl AsRef<str>]) -> Snapshot {
    samples::read(
        &texts.iter().map(|text| ("pasted", text.as_ref().as_bytes())).collect::<Vec<_>>(),
    )
}
