//! Finds the compiled files of the site: inside the program, or in a site that is built already.

use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use clap::Args;
use site::Bundle;

/// The files that `build.rs` has put into the program; none in a development build.
static BUILT_IN: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/bundle.rs"));

/// The source of the lab and the planner.
#[derive(Args)]
pub(crate) struct Source {
    /// Take the lab from this built site [default: the lab inside the program, or else dist]
    #[arg(long, value_name = "FOLDER")]
    site: Option<PathBuf>,
}

impl Source {
    pub(crate) fn read(&self) -> Result<Bundle> {
        let folder = self.site.as_deref().unwrap_or(Path::new("dist"));
        // The lab of a site without content hashes does not fit today's pages.
        if !BUILT_IN.is_empty() && (self.site.is_none() || crate::folder::is_legacy(folder)) {
            let files = BUILT_IN.iter().map(|(name, bytes)| ((*name).to_owned(), bytes.to_vec()));
            return Ok(Bundle(files.collect()));
        }
        ensure!(
            folder.join(site::MANIFEST).is_file(),
            "there is no built site in {}: run `cargo xtask build`, or name one with --site",
            folder.display()
        );
        Bundle::of_site(folder)
    }
}
