//! Finds the *bundle*, the compiled files of the lab and the planner: either embedded in this
//! program, or in a site that is already built.

use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use clap::Args;
use site::Bundle;

/// The files that `build.rs` has put into the program; none in a development build.
static BUILT_IN: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/bundle.rs"));

/// The source of the lab and the planner.
#[derive(Args)]
pub(crate) struct BundleSource {
    /// Use the RegionScope website in this folder [default: the website built into the program, or
    /// the folder `dist` if the program has no website]
    #[arg(long, value_name = "FOLDER")]
    site: Option<PathBuf>,
}

impl BundleSource {
    /// Reads the bundle from the site of `--site`, else from this program, else from `dist`.
    pub(crate) fn read(&self) -> Result<Bundle> {
        if self.site.is_none() && !BUILT_IN.is_empty() {
            let files = BUILT_IN.iter().map(|(name, bytes)| ((*name).to_owned(), bytes.to_vec()));
            return Ok(Bundle(files.collect()));
        }

        let folder = self.site.as_deref().unwrap_or(Path::new("dist"));
        ensure!(
            folder.join(site::MANIFEST).is_file(),
            "there is no built site in {}: run `cargo xtask build`, or name one with --site",
            folder.display()
        );
        Bundle::from_site(folder)
    }
}
