//! Writes a site into a folder that may also hold other people's files.
//!
//! A record in the folder has the hash of each file that RegionScope wrote. Only a file that still
//! has such a hash is replaced, and none is deleted: open tabs may need earlier assets.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::{fs, io};

use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use site::{Files, digest};

use crate::output;

const RECORD: &str = ".regionscope.json";

const FORMAT: u32 = 1;

/// The content of a folder.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Kind {
    Site,
    /// The pages of single scenarios.
    Figure,
}

#[derive(Deserialize, Serialize)]
struct Record {
    format: u32,
    kind: Kind,
    /// The hashes of each path. While a file is being replaced, it has the old and the new one.
    files: BTreeMap<String, BTreeSet<String>>,
}

impl Record {
    fn read(folder: &Path) -> Result<Option<Record>> {
        let path = folder.join(RECORD);
        let Some(content) = read_if_present(&path)? else { return Ok(None) };
        let record: Record = serde_json::from_slice(&content)
            .with_context(|| format!("cannot read {}", path.display()))?;
        ensure!(record.format == FORMAT, "a newer RegionScope wrote {}", folder.display());
        Ok(Some(record))
    }

    fn write(&self, folder: &Path) -> Result<()> {
        put(folder, RECORD, &serde_json::to_vec_pretty(self)?)
    }
}

/// Whether the release before content hashes wrote this folder. It kept no record.
pub(crate) fn is_legacy(folder: &Path) -> bool {
    folder.join("lab/split_lazy.wasm").is_file() && !folder.join(RECORD).exists()
}

/// Writes all files, or none if one of them would replace somebody's own.
pub(crate) fn write(folder: &Path, files: &Files, kind: Kind) -> Result<()> {
    let is_legacy = is_legacy(folder);
    // Of the legacy folders, only a whole site has the planner.
    let found = if is_legacy && folder.join("plan").is_dir() { Kind::Site } else { kind };
    let new = Record { format: FORMAT, kind: found, files: BTreeMap::new() };
    let mut record = Record::read(folder)?.unwrap_or(new);
    ensure!(
        (record.kind, kind) != (Kind::Site, Kind::Figure),
        "{} holds the whole site: name another folder with --out",
        folder.display()
    );
    record.kind = kind;
    let mut changed = Vec::new();
    for (name, content) in files {
        let path = folder.join(name);
        let hashes = record.files.entry(name.clone()).or_default();
        hashes.insert(digest(content));
        let existing = read_if_present(&path)?;
        if let Some(existing) = &existing {
            let is_recorded = !hashes.insert(digest(existing));
            ensure!(
                is_recorded || is_legacy && is_legacy_file(name, existing),
                "{} was not written by RegionScope, or was changed since: move it away, or name \
                 another folder with --out. Nothing was written",
                path.display()
            );
        }
        if existing.as_ref() != Some(content) {
            changed.push(name);
        }
    }
    // After an interruption, the next call recognizes both the old and the new files.
    record.write(folder)?;
    // A host that serves the folder meanwhile never has a page without its assets.
    changed.sort_by_key(|name| !name.starts_with("assets/"));
    for name in changed {
        put(folder, name, &files[name])?;
    }
    record
        .files
        .extend(files.iter().map(|(name, content)| (name.clone(), [digest(content)].into())));
    record.write(folder)
}

/// Whether a file in a legacy folder is RegionScope's, as far as its content can tell.
fn is_legacy_file(name: &str, content: &[u8]) -> bool {
    let mark = match name {
        "embed.js" => "// For a page of documentation:",
        "worker.js" => "// Keeps the static pages that were read",
        "plan-example.txt" => "TIDB_TABLE_ID",
        _ if name.ends_with(".html") => "RegionScope</title>",
        _ => return name.starts_with("lab/") || name.contains("pictures/"),
    };
    String::from_utf8_lossy(content).contains(mark)
}

fn read_if_present(path: &Path) -> Result<Option<Vec<u8>>> {
    match fs::read(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        read => read.map(Some).with_context(|| format!("cannot write {}", path.display())),
    }
}

fn put(folder: &Path, name: &str, content: &[u8]) -> Result<()> {
    let path = folder.join(name);
    let parent = path.parent().unwrap_or(folder);
    fs::create_dir_all(parent).with_context(|| format!("cannot create {}", parent.display()))?;
    output::replace(&path, |file| file.write_all(content))
}
