//! The console's `save` command.

use std::fs;
use std::path::Path;

use anyhow::Result;
use scenario::{HandIn, OpenedRun, Run, SavedRun, Scenario, library, revision};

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

/// A run is the console's own if its checksum matches. Earlier versions wrote none, so a run
/// without one counts if it is laid out as [`SavedRun::to_file`] writes it. That it parses is not
/// enough, because people write files in the same format.
fn recognize_run(content: &[u8]) -> FileOrigin {
    let Ok(text) = str::from_utf8(content) else { return FileOrigin::Foreign };
    if text.rsplit_once(CHECKSUM_MARK).is_some_and(|(run, _)| with_checksum(run) == text) {
        return FileOrigin::Own;
    }

    let Some((scenario_part, record_part)) = text.split_once(RUN_LINE) else {
        return FileOrigin::Foreign;
    };
    let Ok(OpenedRun { saved, hand_in, .. }) = OpenedRun::from_file("", text) else {
        return FileOrigin::Foreign;
    };

    if hand_in != HandIn::default() {
        return FileOrigin::Answer;
    }
    if text.contains(CHECKSUM_MARK) {
        return FileOrigin::Edited;
    }

    let has_comment = record_part.lines().any(|line| line.trim_start().starts_with('#'));
    if !has_comment && is_unedited(&saved.scenario, scenario_part) {
        FileOrigin::Own
    } else {
        FileOrigin::Edited
    }
}

/// Whether some version of RegionScope may have written `scenario` as this `text`.
fn is_unedited(scenario: &Scenario, text: &str) -> bool {
    let printed = scenario.to_string();
    if text == printed {
        return true;
    }

    // A scenario of the library is saved as its source file, with the comments and the layout.
    if let Some(current) = library::load_variant(&scenario.id, scenario.variant)
        && current.to_string() == printed
    {
        return SavedRun::at_start(current).to_file().starts_with(&format!("{text}{RUN_LINE}"));
    }
    // Another version may have saved a library scenario in other words, so the texts cannot be
    // compared. It is enough that the scenario was saved in full, with its title.
    revision::original(scenario).is_some() && text.contains("\ntitle")
}
