//! Loads the folders of files that were saved from real clusters. `tests/recorded/README.md`
//! describes them.

use std::collections::BTreeSet;
use std::io::Read;
use std::sync::LazyLock;

use cluster_files::Snapshot;
use tests::operator;

const ARCHIVES: [&[u8]; 4] = [
    include_bytes!("../../recorded/script-trials.tar.xz"),
    include_bytes!("../../recorded/given-up-steps.tar.xz"),
    include_bytes!("../../recorded/tikv-steps.tar.xz"),
    include_bytes!("../../recorded/story-steps.tar.xz"),
];

/// The path and the text of each file in the archives.
static FILES: LazyLock<Vec<(String, String)>> = LazyLock::new(|| {
    let mut files = Vec::new();
    for mut packed in ARCHIVES {
        let mut archive = Vec::new();
        lzma_rs::xz_decompress(&mut packed, &mut archive).expect("it is xz");
        for entry in tar::Archive::new(&archive[..]).entries().expect("it is tar") {
            let mut entry = entry.expect("the archive is whole");
            if entry.header().entry_type().is_file() {
                let mut text = String::new();
                entry.read_to_string(&mut text).expect("it is text");
                files.push((String::from_utf8_lossy(&entry.path_bytes()).into_owned(), text));
            }
        }
    }
    files
});

/// All folders with the state of a cluster.
pub(super) fn folders() -> BTreeSet<&'static str> {
    let folders = FILES.iter().filter_map(|(path, _)| Some(path.rsplit_once('/')?.0));
    folders.filter(|folder| folder.contains('/')).collect()
}

/// The name and the text of each file in a folder, such as `uncounted-852/2` or `tiup/healthy`.
pub(super) fn texts(folder: &str) -> Vec<(String, String)> {
    let prefix = format!("{folder}/");
    let texts: Vec<_> = FILES
        .iter()
        .filter_map(|(path, text)| Some((path.strip_prefix(&prefix)?.to_owned(), text.clone())))
        .collect();
    assert!(!texts.is_empty(), "the archives lack {folder}");
    texts
}

/// The files after a step of a recording.
pub(super) fn files(recording: &str, step: u32) -> Snapshot {
    operator::read(&texts(&format!("{recording}/{step}")))
}
