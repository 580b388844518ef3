//! The bundle: the site's files that this crate cannot generate, such as the wasm modules and the
//! template of the lab's page. A built site has them under names with content hashes.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::Files;

/// The compiled files, those of `public/` and the manual, by their plain names. `cargo xtask`
/// builds them.
#[derive(Clone, Debug)]
pub struct Bundle(pub Files);

impl Bundle {
    /// Reads the files of a folder, without its subfolders.
    ///
    /// # Errors
    /// If a file cannot be read.
    pub fn read(folder: &Path) -> Result<Bundle> {
        let mut files = Files::new();
        let entries = fs::read_dir(folder);
        for entry in entries.with_context(|| format!("cannot read {}", folder.display()))? {
            let entry = entry?;
            if entry.path().is_file() {
                files.insert(entry.file_name().display().to_string(), read(&entry.path())?);
            }
        }
        Ok(Bundle(files))
    }
}

pub(crate) fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("cannot read {}", path.display()))
}
