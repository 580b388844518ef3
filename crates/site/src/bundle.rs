//! The bundle: the site's files that this crate cannot generate, such as the wasm modules and the
//! template of the lab's page. A built site has them under names with content hashes.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::assets::LAB_PAGE;
use crate::{Files, manifest};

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

    /// Recovers the bundle from a built site, by taking the content hashes out of the names.
    ///
    /// # Errors
    /// If the folder does not hold a complete site.
    pub fn from_site(site: &Path) -> Result<Bundle> {
        let paths = manifest::asset_paths(&read(&site.join(manifest::FILE))?)?;
        let mut files = Files::new();
        for (name, path) in &paths {
            let mut content = read(&site.join(path))?;
            if let Ok(text) = str::from_utf8(&content) {
                // The lab's page must become a template again.
                let text = if name == LAB_PAGE {
                    page_template::with_empty_slots(text)
                } else {
                    text.to_owned()
                };
                content = with_plain_names(text, &paths).into_bytes();
            }
            files.insert(name.clone(), content);
        }
        Ok(Bundle(files))
    }
}

/// Replaces each reference to a hashed file by the file's plain name. `paths` maps plain names to
/// paths in the site.
fn with_plain_names(mut text: String, paths: &BTreeMap<String, String>) -> String {
    for (name, path) in paths {
        let Some(hashed) = path.strip_prefix("assets/") else { continue };
        text = text.replace(&format!("../{path}"), name).replace(hashed, name);
    }
    text
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("cannot read {}", path.display()))
}
