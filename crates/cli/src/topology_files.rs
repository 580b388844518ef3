//! The program's errors and notes about the topologies among a cluster's files.

use std::path::Path;

use anyhow::{Result, bail};
use cluster_files::{Snapshot, to_printable};
use diagnosis::survival::TopologyInput;
use text::{Lang, text};
use tiup_topology::{ErrorCause, TopologyFile};

use crate::terminal;

/// The topology that is judged by itself, if the input has no state of a running cluster.
///
/// # Errors
/// If the input has topologies that differ. One answer cannot be true of them all.
pub(crate) fn only_topology(snapshot: &Snapshot, lang: Lang) -> Result<Option<TopologyInput<'_>>> {
    let Some(input) = TopologyInput::from_snapshot(snapshot) else { return Ok(None) };
    let unused = snapshot.topology_files.unused();
    if !unused.is_empty() {
        let names: Vec<&str> =
            unused.into_iter().chain([input.file]).map(|file| &*file.name).collect();
        bail!(text!(lang, "topology-several", files = names.join(", ")));
    }
    Ok(Some(input))
}

/// Names the topologies beside a running cluster's files that are not used, on standard error.
pub(crate) fn note_unused(snapshot: &Snapshot, lang: Lang) {
    for note in snapshot.topology_files.unused_texts(lang) {
        terminal::print_note(&note);
    }
}

/// The message for someone who wants a diagnosis of this file.
pub(crate) fn lack_of_state(file: &TopologyFile, lang: Lang) -> String {
    if let Err(error) = &file.content
        && error.cause == ErrorCause::OperatorManifest
    {
        return to_printable(&error.text(&file.name, lang));
    }
    let argument = shell_argument(file).unwrap_or_else(|| "FILE".to_owned());
    text!(lang, "topology-no-state", file = file.name, argument)
}

/// The file's path as one word of a shell. `None` if a command could not open it again, because it
/// came from standard input or from an archive.
pub(crate) fn shell_argument(file: &TopologyFile) -> Option<String> {
    if !Path::new(&file.name).is_file() {
        return None;
    }
    // Without the folder, such a name would be taken for an option.
    let folder = if file.name.starts_with('-') { "./" } else { "" };
    Some(shlex::try_quote(&format!("{folder}{}", file.name)).ok()?.into_owned())
}
