//! `regionscope snapshot`: saves the responses of a real PD in a folder.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use clap::Args;

use crate::download::Download;
use crate::pd::{PdConnection, PdHttpClient};
use crate::{ExitReason, output, terminal};

/// Whose, and where to.
#[derive(Args)]
#[command(mut_arg("pd", |pd| pd.required(true)))]
pub(crate) struct Options {
    #[command(flatten)]
    connection: PdConnection,
    /// The folder in which to save PD's responses. Existing files are never replaced
    folder: PathBuf,
}

/// Saves PD's responses, and prints a line for each. If the download fails or its Regions are
/// incomplete, the exit code is that for "not enough data", and not that for wrong usage.
pub(crate) fn snapshot(Options { connection, folder }: &Options) -> Result<ExitReason> {
    let pd = connection.open()?;
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let download = match save(&pd, folder) {
        Ok(download) => download,
        Err(error) => {
            terminal::print_error(&format!("{error:#}"));
            return Ok(ExitReason::NotEnoughData);
        }
    };

    let report = download.report.join("\n");
    writeln!(terminal::stdout(), "{report}\n\nregionscope plan {}", folder.display())?;
    if let Some(message) = download.incomplete_regions {
        terminal::print_error(message);
        return Ok(ExitReason::NotEnoughData);
    }
    Ok(ExitReason::AsExpected)
}

/// Downloads PD's responses, and saves all of them or none: a plan from half a snapshot would miss
/// Regions, and its files would block the next attempt.
fn save(pd: &PdHttpClient, folder: &Path) -> Result<Download> {
    // Never overwrite an earlier snapshot or mix with it: it may be all that is left of a cluster.
    for name in Download::file_names() {
        output::ensure_absent(&folder.join(name))?;
    }

    let mut download = Download::default();
    download.fetch(pd, folder)?;
    ensure!(
        !download.has_no_regions,
        "PD has no record of any Region. If PD has just started, changed its leader or \
         finished an unsafe recovery, try again. Otherwise run `regionscope diagnose --pd`"
    );

    let mut written = Vec::new();
    for (name, mut body) in std::mem::take(&mut download.files) {
        let path = folder.join(name);
        if let Err(error) = output::create(&path, |file| io::copy(&mut body, file).map(drop)) {
            written.iter().try_for_each(fs::remove_file)?;
            return Err(error);
        }
        written.push(path);
    }
    Ok(download)
}
