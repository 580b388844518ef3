//! The advice for nodes in a crash loop. One more start would end in the same fatal error, so a
//! cure has to remove the cause first.

use cluster_snapshot::{LogMatch, LogMessage, Snapshot};
use sim::health::{Code, HealthFinding, Severity};
use sim::tiup::TiupRole;

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::start_remedies::remove_cause_note;
use crate::facts::crash_loops::{is_crash_loop, loop_of_role, loop_of_store};
use crate::findings::{Cause, Explanation};

/// Whether an observation is about the error of a crash loop. PD's refusals have their own advice.
pub(crate) fn shows_crash_loop(snapshot: &Snapshot, observation: &HealthFinding) -> bool {
    let mut matches = observation.log_matches.iter().map(|index| &snapshot.log_matches[*index]);
    matches!(observation.code, Code::StorePanic | Code::FatalError)
        && matches.any(|lines| is_crash_loop(snapshot, lines))
}

/// The manual step that removes the cause of the `crashes`. If the cure starts several nodes, the
/// step says not to delay the others.
pub(crate) fn remove_cause_step(crashes: &LogMatch, node_count: usize) -> PlannedCommand {
    let caution = (node_count > 1).then_some("caution-start-others");
    PlannedCommand::by_hand(remove_cause_note(crashes).with_caution(caution))
}

/// Lets each draft remove the cause of a crash loop before it starts a store or a member of PD.
pub(crate) fn put_errors_first(
    snapshot: &Snapshot,
    observation: &HealthFinding,
    explanation: &mut Explanation,
) {
    let mut first_loop = None;
    for draft in &mut explanation.drafts {
        let failing_start = draft.steps.iter().enumerate().find_map(|(index, step)| {
            let (crashes, node_count) = loop_of_started_nodes(snapshot, step.task()?)?;
            let is_resolved =
                draft.steps.iter().any(|other| removes_cause(snapshot, other, crashes));
            (!is_resolved).then_some((index, crashes, node_count))
        });
        if let Some((index, crashes, node_count)) = failing_start {
            draft.steps.insert(index, remove_cause_step(crashes, node_count));
            first_loop = first_loop.or(Some(crashes));
        }
    }

    // An outage is reported before the finding about the error, so it has to quote the error too.
    if observation.code.severity() == Severity::Unavailable
        && let Some(LogMatch { file, quote: Some(quote), has_survived_restart: true, .. }) =
            first_loop
    {
        explanation.causes.insert(0, Cause::CrashLoop { log: file.clone(), quote: quote.clone() });
    }
}

/// The crash loop of a node that the task starts, and the number of all nodes that it starts.
fn loop_of_started_nodes<'a>(
    snapshot: &'a Snapshot,
    task: &DeployTask,
) -> Option<(&'a LogMatch, usize)> {
    if let DeployTask::StartPd(members) = task {
        return Some((loop_of_role(snapshot, TiupRole::Pd)?, members.len()));
    }
    let (DeployTask::Start(stores) | DeployTask::Restart(stores)) = task else { return None };
    Some((stores.iter().find_map(|id| loop_of_store(snapshot, *id))?, stores.len()))
}

/// Whether a step removes the cause that the log gives for its `crashes`.
fn removes_cause(snapshot: &Snapshot, step: &PlannedCommand, crashes: &LogMatch) -> bool {
    if matches!(step, PlannedCommand::FreeDisk(_) | PlannedCommand::EnlargeDisk(_)) {
        let mut same_log = snapshot.log_matches.iter().filter(|lines| lines.file == crashes.file);
        return same_log
            .any(|lines| lines.message == LogMessage::NoSpaceLeft && lines.lasts_until_log_end());
    }
    *step == PlannedCommand::CheckMount && crashes.message == LogMessage::DuplicateAddress
}
