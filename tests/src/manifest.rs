//! Reads the `manifest.toml` of each folder in `tests/compat`, and compares its expectations with
//! what a test finds. `tests/compat/README.md` describes the format.
//!
//! The tests of `page-model` and of the program include this file by its path.

use std::fmt::Debug;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

pub const MANIFEST: &str = "manifest.toml";

/// Each kind of entry, with its keys besides `from` and `expect`. Any other word is refused, so
/// that a misspelled entry cannot go untested.
const KINDS: [(&str, &[&str]); 22] = [
    // tests/tests/saved/compat.rs
    ("scenario", &[]),
    ("run", &["copy"]),
    ("replay", &[]),
    ("patch", &["release"]),
    ("embed_code", &["run"]),
    ("handout", &["lesson"]),
    ("drill", &[]),
    ("answers", &["files", "course", "only_lesson"]),
    // crates/cli/tests/program/compat.rs
    ("call", &["line"]),
    ("slow_call", &["line", "typed", "writes"]),
    ("recorded_calls", &[]),
    // crates/page-model/src/tests/compat.rs
    ("stored_runs", &[]),
    ("download", &[]),
    ("pasted_run", &[]),
    ("class_link", &[]),
    ("lesson_visit", &["address"]),
    ("learner", &["course", "name"]),
    ("trainer", &["course", "session", "saved_table"]),
    ("own_texts", &["files", "editor"]),
    ("platform_visit", &["course", "storage"]),
    // tests/tests/browser/compat.rs
    ("page", &["session"]),
    // Files that a test of one migration or of one subcommand reads by name.
    ("used_elsewhere", &[]),
];

/// The folder of a commit's fixtures.
pub fn folder(commit: &str) -> PathBuf {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let root = package.ancestors().find(|folder| folder.join("tests/compat").is_dir());
    root.expect("the package is in the repository").join("tests/compat").join(commit)
}

/// The text of a commit's fixture. A name such as `links.txt:2` selects one line, counted from 1.
pub fn fixture(commit: &str, name: &str) -> String {
    if let Some((file, number)) = name.split_once(':') {
        let index = number.parse::<usize>().expect(name) - 1;
        return fixture(commit, file).lines().nth(index).expect(name).to_owned();
    }
    fs::read_to_string(folder(commit).join(name))
        .unwrap_or_else(|error| panic!("{commit}/{name}: {error}"))
}

/// The commits that have a folder of fixtures, sorted by name.
pub fn commits() -> Vec<String> {
    let mut commits = Vec::new();
    for item in fs::read_dir(folder("")).expect("the folder exists").flatten() {
        if item.path().is_dir() {
            commits.push(item.file_name().display().to_string());
        }
    }
    commits.sort();
    commits
}

/// The paths of all files in a commit's folder, relative to it.
pub fn files(commit: &str) -> Vec<String> {
    let mut files = Vec::new();
    let mut unread = vec![String::new()];
    while let Some(parent) = unread.pop() {
        for item in fs::read_dir(folder(commit).join(&parent)).expect(commit).flatten() {
            let path = format!("{parent}{}", item.file_name().display());
            if item.path().is_dir() {
                unread.push(path + "/");
            } else {
                files.push(path);
            }
        }
    }
    files
}

pub struct Manifest {
    /// The number of files in the folder, without the manifest.
    pub file_count: u64,
    pub entries: Vec<ManifestEntry>,
}

impl Manifest {
    pub fn read(commit: &str) -> Manifest {
        let mut kinds: Map<String, Value> = toml::from_str(&fixture(commit, MANIFEST))
            .unwrap_or_else(|error| panic!("{commit}/{MANIFEST}: {error}"));
        let file_count = kinds.remove("file_count").and_then(|count| count.as_u64());

        let mut entries = Vec::new();
        for (kind, tables) in kinds {
            let known = KINDS.iter().find(|(name, _)| *name == kind);
            let (kind, keys) = known.unwrap_or_else(|| panic!("{commit}: no test reads `{kind}`"));
            for table in tables.as_array().expect("entries have double brackets") {
                for key in table.as_object().expect("an entry is a table").keys() {
                    let is_known = key == "from" || key == "expect" || keys.contains(&key.as_str());
                    assert!(is_known, "{commit}: `{kind}` takes {keys:?}, not `{key}`");
                }
                let sources = strings(&table["from"]);
                assert!(!sources.is_empty(), "{commit}: a `{kind}` lacks `from`");
                entries.extend(sources.into_iter().map(|from| ManifestEntry {
                    commit: commit.to_owned(),
                    kind,
                    from: from.to_owned(),
                    table: table.clone(),
                }));
            }
        }
        Manifest { file_count: file_count.expect("a manifest begins with `file_count`"), entries }
    }
}

/// An entry of a manifest, for one of the values of its `from`.
pub struct ManifestEntry {
    pub commit: String,
    pub kind: &'static str,
    pub from: String,
    pub table: Value,
}

impl ManifestEntry {
    /// The text of the fixture that `from` names.
    pub fn text(&self) -> String {
        fixture(&self.commit, &self.from)
    }

    pub fn get(&self, key: &str) -> Option<&str> {
        self.table.get(key).map(|value| value.as_str().expect("the value is a string"))
    }

    /// The text of the fixture that `key` names, if the entry has that key.
    pub fn text_of(&self, key: &str) -> Option<String> {
        self.get(key).map(|name| fixture(&self.commit, name))
    }
}

/// A string, or the strings of a list.
pub fn strings(value: &Value) -> Vec<&str> {
    match value.as_array() {
        Some(items) => items.iter().map(|item| item.as_str().expect("it is a string")).collect(),
        None => value.as_str().into_iter().collect(),
    }
}

/// The entries of one kind, from all manifests.
pub fn entries(kind: &str) -> Vec<ManifestEntry> {
    let all = commits().into_iter().flat_map(|commit| Manifest::read(&commit).entries);
    let entries: Vec<_> = all.filter(|entry| entry.kind == kind).collect();
    assert!(!entries.is_empty(), "no manifest has a `{kind}`");
    entries
}

/// Calls `observe` for each entry of a kind, and fails unless it finds what the entry expects.
pub fn check_each<E: Debug>(
    kind: &str,
    mut observe: impl FnMut(&ManifestEntry) -> Result<Value, E>,
) {
    let mut faults = Vec::new();
    for entry in entries(kind) {
        let place = format!("{}/{MANIFEST}, {kind} from {}: expect", entry.commit, entry.from);
        match observe(&entry) {
            Ok(found) => faults.extend(differences(&place, &entry.table["expect"], &found)),
            Err(error) => faults.push(format!("{place}: {error:?}")),
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// A message for each part of `expected` that `found` does not match. `found` may have more keys.
/// An expected object with the key `has` or `lacks` searches the found value as text.
pub fn differences(path: &str, expected: &Value, found: &Value) -> Vec<String> {
    if found.is_null() {
        return vec![format!("{path} was not found")];
    }
    if let (Some(expected), Some(found)) = (expected.as_array(), found.as_array())
        && expected.len() == found.len()
    {
        let compare = |at| differences(&format!("{path}[{at}]"), &expected[at], &found[at]);
        return (0..expected.len()).flat_map(compare).collect();
    }
    if expected == found {
        return Vec::new();
    }
    let Some(fields) = expected.as_object() else {
        return vec![format!("{path} is {found}, not {expected}")];
    };

    let mut faults = Vec::new();
    for (key, value) in fields {
        if key == "has" || key == "lacks" {
            let text = found.as_str().map_or_else(|| found.to_string(), str::to_owned);
            let parts = strings(value);
            let is_wrong = |part: &&str| text.contains(part) != (key == "has");
            if parts.is_empty() || parts.iter().any(is_wrong) {
                faults.push(format!("{path}.{key} = {value} does not hold for {text}"));
            }
        } else {
            faults.extend(differences(&format!("{path}.{key}"), value, &found[key]));
        }
    }
    faults
}
