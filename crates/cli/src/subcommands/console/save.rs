//! The console's `save` command.

use std::fs;
use std::path::Path;

use anyhow::Result;
use scenario::{HandIn, OpenedRun, Run, SavedRun};

use crate::output;
use crate::overwrite::{self, FileOrigin, WriteOutcome};

/// Separates a saved run's scenario from its record.
const RUN_LINE: &str = "\nrun\n";

/// Begins the last line of a saved run. It is a comment, so that every version opens the file.
const CHECKSUM_MARK: &str = "# RegionScope checksum ";

/// Writes the run to a file that is new, empty, or holds a run that was saved earlier. An answer or
/// an edited run is replaced only with `force`.
pub(super) fn save(run: &Run, path: &Path, force: bool) -> Result<WriteOutcome> {
    let saved =
        SavedRun { record: run.record().clone(), ..SavedRun::at_start(run.scenario().clone()) };
    let content = with_checksum(&saved.to_file());

    // An empty file or a pipe has nothing to lose.
    if fs::metadata(path).is_ok_and(|file| !file.is_file() || file.len() == 0) {
        output::replace(path, |file| file.write_all(content.as_bytes()))?;
        return Ok(WriteOutcome::Created);
    }
    overwrite::write(path, content.as_bytes(), recognize_run, force)
}

fn with_checksum(run_file: &str) -> String {
    format!("{run_file}{CHECKSUM_MARK}{}\n", site::digest(run_file.as_bytes()))
}

/// A run is the console's own if its checksum matches. That it parses is not enough, because people
/// write files in the same format.
fn recognize_run(content: &[u8]) -> FileOrigin {
    let Ok(text) = str::from_utf8(content) else { return FileOrigin::Foreign };
    if text.rsplit_once(CHECKSUM_MARK).is_some_and(|(run, _)| with_checksum(run) == text) {
        return FileOrigin::Own;
    }
    if !text.contains(RUN_LINE) {
        return FileOrigin::Foreign;
    }
    match OpenedRun::from_file("", text) {
        Ok(opened) if opened.hand_in != HandIn::default() => FileOrigin::Answer,
        Ok(_) => FileOrigin::Edited,
        Err(_) => FileOrigin::Foreign,
    }
}
