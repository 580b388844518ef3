//! The files of the site that this crate cannot make: the wasm modules and the lab's page.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::assets::LAB_PAGE;
use crate::{Files, live_pages, manifest};

/// The compiled files, those of `public/` and the manual, by their plain names. `cargo xtask`
/// builds them.
#[derive(Clone, Debug)]
pub struct Bundle(pub Files);

impl Bundle {
    /// Reads the files of a folder, without its subfolders.
    ///
    /// # Errors
    /// If one cannot be read.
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
    pub fn of_site(site: &Path) -> Result<Bundle> {
        let paths = manifest::bundled(&read(&site.join(manifest::FILE))?)?;
        let mut files = Files::new();
        for (name, path) in &paths {
            let mut content = read(&site.join(path))?;
            if let Ok(text) = str::from_utf8(&content) {
                let mut text =
                    if name == LAB_PAGE { live_pages::emptied(text) } else { text.to_owned() };
                for (name, path) in &paths {
                    let Some(hashed) = path.strip_prefix("assets/") else { continue };
                    text = text.replace(&format!("../{path}"), name).replace(hashed, name);
                }
                content = text.into_bytes();
            }
            files.insert(name.clone(), content);
        }
        Ok(Bundle(files))
    }
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("cannot read {}", path.display()))
}
