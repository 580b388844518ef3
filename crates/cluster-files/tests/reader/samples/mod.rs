//! Files as people hand them in, and helpers that read them. The tests of `diagnosis` include this
//! module, too.

pub(crate) mod facts;
pub(crate) mod logs;
pub(crate) mod random;
pub(crate) mod saved;
pub(crate) mod shapes;

use std::fs;

use cluster_files::{Reader, Snapshot};

/// What is understood of some files, each with its name.
pub(crate) fn read(files: &[(&str, &[u8])]) -> Snapshot {
    let mut reader = Reader::default();
    for (name, text) in files {
        reader.read(name, *text).expect("a text in memory can be read");
    }
    reader.finish()
}

pub(crate) fn written(snapshot: &Snapshot) -> String {
    let mut text = Vec::new();
    cluster_files::write(snapshot, &mut text).expect("memory can be written");
    String::from_utf8(text).expect("it is text")
}

/// A file below the workspace's folder `tests`.
pub(crate) fn bytes(path: &str) -> Vec<u8> {
    let path = format!("{}/../../tests/{path}", env!("CARGO_MANIFEST_DIR"));
    fs::read(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

pub(crate) fn text(path: &str) -> String {
    String::from_utf8(bytes(path)).expect("it is UTF-8")
}
