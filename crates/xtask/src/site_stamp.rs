//! Tells whether a site has to be written again. Writing it plays every story, which takes most of
//! a minute, and `test` often asks for the site that `serve` or an earlier `test` has just written.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

use anyhow::Result;

use crate::folder;

/// Everything that the site is generated from.
pub(crate) struct SiteInputs<'a> {
    /// The folder with the modules, scripts, styles and the manual.
    pub(crate) bundle: &'a Path,
    /// The program that writes the pages. The stories and texts are compiled into it.
    pub(crate) generator: &'a Path,
    /// The site's public address, if it is known.
    pub(crate) address: Option<&'a str>,
}

impl SiteInputs<'_> {
    /// A hash of the inputs as they are now. The bundle is hashed by content, because each build
    /// rewrites its files. The generator is hashed by its modification time.
    pub(crate) fn current_hash(&self) -> Result<u64> {
        let mut hasher = DefaultHasher::new();
        self.address.hash(&mut hasher);
        fs::metadata(self.generator)?.modified()?.hash(&mut hasher);
        for file in folder::files(self.bundle)? {
            (&file, fs::read(&file)?).hash(&mut hasher);
        }
        Ok(hasher.finish())
    }
}

/// A text that changes with the hash of the inputs, and when a file in the folder `site` is added,
/// removed or modified.
pub(crate) fn stamp(inputs_hash: u64, site: &Path) -> Result<String> {
    let mut hasher = DefaultHasher::new();
    for file in folder::files(site)? {
        (&file, fs::metadata(&file)?.modified()?).hash(&mut hasher);
    }
    Ok(format!("{inputs_hash} {}", hasher.finish()))
}

#[cfg(test)]
mod tests {
    use std::fs::File;
    use std::time::{Duration, UNIX_EPOCH};

    use super::*;

    #[test]
    fn the_stamp_changes_with_each_input_and_with_the_site() -> Result<()> {
        let root = tempfile::tempdir()?;
        let [bundle, generator, site] =
            ["bundle", "generator", "site"].map(|name| root.path().join(name));
        let (style, page) = (bundle.join("style.css"), site.join("index.html"));
        fs::create_dir(&bundle)?;
        fs::create_dir(&site)?;
        for file in [&style, &generator, &page] {
            fs::write(file, "first")?;
        }
        let touch = |file: &Path| {
            File::options()
                .write(true)
                .open(file)?
                .set_modified(UNIX_EPOCH + Duration::from_secs(9))
        };
        let stamp_for = |address| {
            let inputs = SiteInputs { bundle: &bundle, generator: &generator, address };
            stamp(inputs.current_hash()?, &site)
        };

        let mut stamps = vec![stamp_for(None)?];
        touch(&style)?;
        assert_eq!(stamp_for(None)?, stamps[0], "a new copy of the bundle changes nothing");

        stamps.push(stamp_for(Some("https://example.org"))?);
        fs::write(&style, "other")?;
        stamps.push(stamp_for(None)?);
        touch(&generator)?;
        stamps.push(stamp_for(None)?);
        touch(&page)?;
        stamps.push(stamp_for(None)?);
        fs::remove_file(&page)?;
        stamps.push(stamp_for(None)?);

        stamps.sort();
        stamps.dedup();
        assert_eq!(stamps.len(), 6);
        Ok(())
    }
}
