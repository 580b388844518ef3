//! Remedies for a node that fails to start. The cause in the node's log selects the remedy.

use cluster_snapshot::{LogMatch, LogMessage};

use crate::cure::note::{StepNote, note};
use crate::facts::crash_loops::shows_damaged_pd;

/// Says to remove the cause of the `crashes`, and how, if the cause is known.
pub(crate) fn remove_cause_note(crashes: &LogMatch) -> StepNote {
    if shows_damaged_pd(crashes) {
        return note!("step-replace-damaged-pd", log = &crashes.file);
    }
    refusal_remedy(crashes).unwrap_or_else(|| note!("step-remove-crash-cause", log = &crashes.file))
}

/// The remedy for a store that cannot join, if the `lines` give a reason with a single remedy.
pub(crate) fn refusal_remedy(lines: &LogMatch) -> Option<StepNote> {
    let log = &lines.file;
    let remedies = [
        (LogMessage::RefusedForRelease, note!("step-install-cluster-release", log)),
        (LogMessage::RefusedForLabels, note!("step-correct-labels", log)),
        (LogMessage::RefusedWithoutRules, note!("step-enable-placement-rules", log)),
        (LogMessage::ClusterIdMismatch, note!("step-check-cluster-id", log)),
    ];
    remedies.into_iter().find(|(message, _)| *message == lines.message).map(|(_, note)| note)
}
