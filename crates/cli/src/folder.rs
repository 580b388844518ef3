//! Writes a site into a folder that may also hold other people's files.
//!
//! A *record* file in the folder has the hash of each file that RegionScope wrote. Only a file that
//! still has such a hash is replaced, and none is deleted: open tabs may need earlier assets.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{self, Read};
use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use site::{Files, digest};

use crate::{output, overwrite};

const RECORD_FILE: &str = ".regionscope.json";

/// The version of the record's format.
const FORMAT: u32 = 1;

/// The content of a folder.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum FolderKind {
    Site,
    /// The pages of single scenarios.
    Figure,
}

/// The files that RegionScope has written into a folder.
#[derive(Deserialize, Serialize)]
struct FolderRecord {
    format: u32,
    kind: FolderKind,
    /// The hashes of each path. While a file is being replaced, it has the old and the new one.
    files: BTreeMap<String, BTreeSet<String>>,
}

impl FolderRecord {
    /// Reads the folder's record; `None` if it has none.
    fn read(folder: &Path) -> Result<Option<FolderRecord>> {
        let path = folder.join(RECORD_FILE);
        let Some(content) = read_if_present(&path)? else { return Ok(None) };
        let record: FolderRecord = serde_json::from_slice(&content)
            .with_context(|| format!("cannot read {}", path.display()))?;
        ensure!(record.format == FORMAT, "a newer RegionScope wrote {}", folder.display());
        Ok(Some(record))
    }

    fn write(&self, folder: &Path) -> Result<()> {
        write_file(folder, RECORD_FILE, &serde_json::to_vec_pretty(self)?)
    }
}

/// The files that RegionScope has written into `folder`, as they are there now.
pub(crate) fn read_own_files(folder: &Path) -> Result<Files> {
    let mut files = Files::new();
    let Some(record) = FolderRecord::read(folder)? else { return Ok(files) };
    for name in record.files.into_keys() {
        if let Some(content) = read_if_present(&folder.join(&name))? {
            files.insert(name, content);
        }
    }
    Ok(files)
}

/// Writes all `files` into `folder`, or none if one would replace a file that RegionScope did not
/// write, or that was changed since.
pub(crate) fn write(folder: &Path, files: &Files, kind: FolderKind) -> Result<()> {
    let empty_record = FolderRecord { format: FORMAT, kind, files: BTreeMap::new() };
    let mut record = FolderRecord::read(folder)?.unwrap_or(empty_record);
    let would_overwrite_site = record.kind == FolderKind::Site && kind == FolderKind::Figure;
    ensure!(
        !would_overwrite_site,
        "{} already contains the whole site: choose another folder with --out",
        folder.display()
    );
    record.kind = kind;

    // Check every file before writing any, and note both its new and its existing hash.
    let mut changed = Vec::new();
    for (name, content) in files {
        let path = folder.join(name);
        let hashes = record.files.entry(name.clone()).or_default();
        hashes.insert(digest(content));
        let existing = read_if_present(&path)?;
        if let Some(existing) = &existing {
            // `insert` returns false if the set has the hash already: RegionScope wrote this
            // content earlier, or is about to write the same.
            let is_recorded = !hashes.insert(digest(existing))
                || overwrite::restore_line_feeds(existing)
                    .is_some_and(|restored| hashes.contains(&digest(&restored)));
            ensure!(
                is_recorded,
                "{} was not written by RegionScope, or was changed since: move it away, or name \
                 another folder with --out. Nothing was written",
                path.display()
            );
        }
        if existing.as_ref() != Some(content) {
            changed.push(name);
        }
    }

    // Save both hashes first, so that after an interruption the next call recognizes both the old
    // and the new files.
    record.write(folder)?;
    // Write assets first (`false` sorts first), so that a server never has a page without them.
    changed.sort_by_key(|name| !name.starts_with("assets/"));
    for name in changed {
        write_file(folder, name, &files[name])?;
    }

    // Now only the new hashes are valid.
    for (name, content) in files {
        record.files.insert(name.clone(), BTreeSet::from([digest(content)]));
    }
    record.write(folder)
}

/// The content of a file, if it exists. A file that is larger than any of RegionScope's is cut off,
/// which is enough to tell that it is none of them.
fn read_if_present(path: &Path) -> Result<Option<Vec<u8>>> {
    let mut content = Vec::new();
    let read = fs::File::open(path)
        .and_then(|file| file.take(overwrite::MAX_OUTPUT_BYTES).read_to_end(&mut content));
    match read.map(|_| content) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some).with_context(|| format!("cannot write {}", path.display())),
    }
}

/// Writes or replaces the file `name` in `folder`, and creates its parent folders.
fn write_file(folder: &Path, name: &str, content: &[u8]) -> Result<()> {
    let path = folder.join(name);
    let parent = path.parent().unwrap_or(folder);
    fs::create_dir_all(parent).with_context(|| format!("cannot create {}", parent.display()))?;
    output::replace(&path, |file| file.write_all(content))
}
