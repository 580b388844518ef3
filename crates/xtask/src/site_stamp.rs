//! Tells whether a site has to be written again. Writing it plays every story, which takes most of
//! a minute, and `test` often asks for the site that `serve` or an earlier `test` has just written.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

use anyhow::Result;

use crate::folder;

/// All that a site's files are made from.
pub(crate) struct SiteInputs<'a> {
    /// The folder with the modules, scripts, styles and the manual.
    pub(crate) bundle: &'a Path,
    /// The program that writes the pages. The stories and texts are compiled into it.
    pub(crate) generator: &'a Path,
    /// The site's public address, if it is known.
    pub(crate) address: Option<&'a str>,
}

/// A hash that changes with any of the `inputs`, and with any file in the folder `site`.
///
/// Each build copies the bundle anew, so the content of its files counts. For the other files the
/// time of the last change is enough.
pub(crate) fn stamp(inputs: &SiteInputs, site: &Path) -> Result<String> {
    let mut hasher = DefaultHasher::new();
    inputs.address.hash(&mut hasher);
    fs::metadata(inputs.generator)?.modified()?.hash(&mut hasher);
    for file in folder::files(inputs.bundle)? {
        (&file, fs::read(&file)?).hash(&mut hasher);
    }
    for file in folder::files(site)? {
        (&file, fs::metadata(&file)?.modified()?).hash(&mut hasher);
    }
    Ok(hasher.finish().to_string())
}

#[cfg(test)]
mod tests {
    use std::fs::File;
    use std::time::{Duration, UNIX_EPOCH};

    use super::*;

    #[test]
    fn the_stamp_changes_with_each_input_and_with_the_site() -> Result<()> {
        let root = tempfile::tempdir()?;
        let [bundle, generator, site] = ["bundle", "site", "dist"].map(|n| root.path().join(n));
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
        let stamp_for =
            |address| stamp(&SiteInputs { bundle: &bundle, generator: &generator, address }, &site);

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
