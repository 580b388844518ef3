//! The console's `save` command.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};
use scenario::{Run, SavedRun, revision};

use crate::output;

/// Writes the run to a file that is new, empty, or holds a run that was saved earlier.
pub(super) fn save(run: &Run, path: &Path) -> Result<()> {
    let has_content = fs::metadata(path).is_ok_and(|file| file.is_file() && file.len() > 0);
    ensure!(
        !has_content || fs::read_to_string(path).is_ok_and(|text| is_saved_run(&text)),
        "cannot write {}: it already exists, and is not a run that RegionScope saved",
        path.display()
    );
    let saved =
        SavedRun { record: run.record().clone(), ..SavedRun::at_start(run.scenario().clone()) };
    output::replace(path, |file| file.write_all(saved.to_file().as_bytes()))
}

/// Whether a text is laid out exactly as [`SavedRun::to_file`] writes it. That it parses is not
/// enough, because people write files in the same format, and those must not be overwritten.
fn is_saved_run(text: &str) -> bool {
    // A saved run is its scenario, followed by a `run` line and the record.
    let Some((scenario_part, _)) = text.split_once("\nrun\n") else { return false };
    SavedRun::from_file("", text).is_ok_and(|SavedRun { scenario, .. }| {
        // A scenario of the library was saved in full (with its title) by some version of
        // RegionScope, whose wording may differ from today's. So accept it without comparing texts.
        let is_from_library =
            revision::original(&scenario).is_some() && scenario_part.contains("\ntitle");
        is_from_library || scenario_part == scenario.to_string()
    })
}
