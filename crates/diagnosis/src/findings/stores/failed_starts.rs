//! A *crash loop* is a series of starts that end in the same fatal error. One more start would end
//! alike, so a cure has to remove the cause first. A log does not name its node: a loop counts for
//! every node of its role that has not been heard from since.

use cluster_snapshot::{LogMatch, LogMessage, Snapshot};
use sim::StoreId;
use sim::health::log::QUIET_MS;
use sim::health::{Code, HealthFinding, Severity};
use sim::ids::HOUR;
use sim::tiup::TiupRole;

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::note::note;
use crate::findings::{Cause, Explanation};

/// No heartbeat shows whether PD or TiDB has run since a crash loop, so an old one does not count.
const MAX_AGE_MS: u64 = 7 * 24 * HOUR;

/// Whether these lines are a crash loop whose cause may still exist.
fn is_crash_loop(snapshot: &Snapshot, lines: &LogMatch) -> bool {
    use LogMessage::{
        ClusterIdMismatch, DamagedFile, DuplicateAddress, Fatal, Panic, RefusedForLabels,
        RefusedForRelease, RefusedWithoutRules,
    };
    // The refusals of a Tombstone and of a known store's address are missing here, because the
    // cures for those stores deal with the cause even after a single failure.
    let causes = [
        ClusterIdMismatch,
        DamagedFile,
        DuplicateAddress,
        Fatal,
        Panic,
        RefusedForLabels,
        RefusedForRelease,
    ];
    let lacks_rules =
        lines.message == RefusedWithoutRules && snapshot.config.has_placement_rules != Some(true);
    lines.has_survived_restart && (causes.contains(&lines.message) || lacks_rules)
}

/// Whether an observation is about the error of a crash loop. PD's refusals have their own advice.
pub(crate) fn shows_crash_loop(snapshot: &Snapshot, observation: &HealthFinding) -> bool {
    let mut matches = observation.log_matches.iter().map(|index| &snapshot.log_matches[*index]);
    matches!(observation.code, Code::StorePanic | Code::FatalError)
        && matches.any(|lines| is_crash_loop(snapshot, lines))
}

/// The latest crash loop that a stopped node of this role may be in.
pub(crate) fn loop_of_role(snapshot: &Snapshot, role: TiupRole) -> Option<&LogMatch> {
    let has_heartbeats = matches!(role, TiupRole::Tikv | TiupRole::Tiflash);
    let is_outdated = |lines: &LogMatch| {
        let age_ms = snapshot.now_ms.zip(lines.last_ms).map(|(now, last)| now.saturating_sub(last));
        !has_heartbeats && age_ms > Some(MAX_AGE_MS)
    };
    let loops = snapshot.log_matches.iter().filter(|lines| is_crash_loop(snapshot, lines));
    loops
        .filter(|lines| lines.role == Some(role) && !is_outdated(lines))
        .max_by_key(|lines| lines.last_ms.unwrap_or(u64::MAX))
}

/// The crash loop that a store may be in: it has been silent since about the last crash.
pub(crate) fn loop_of_store(snapshot: &Snapshot, id: StoreId) -> Option<&LogMatch> {
    let store = snapshot.stores.get(&id)?;
    let crashes = loop_of_role(snapshot, TiupRole::from_engine(store.meta.engine))?;
    // The times of logs can be compared only with heartbeats whose time zone is known.
    let times = snapshot.now_ms.and(store.last_heartbeat).zip(crashes.last_ms);
    let has_run_since =
        times.is_some_and(|(heartbeat, crash)| heartbeat.saturating_sub(crash) > QUIET_MS);
    (!has_run_since && snapshot.silent_stores().contains(&id)).then_some(crashes)
}

/// The manual step that removes the cause of the `crashes`. If the cure starts several nodes, the
/// step says not to delay the others.
pub(crate) fn remove_cause_step(crashes: &LogMatch, node_count: usize) -> PlannedCommand {
    let caution = (node_count > 1).then_some("caution-start-others");
    PlannedCommand::by_hand(
        note!("step-remove-crash-cause", log = &crashes.file).with_caution(caution),
    )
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
        && let Some(LogMatch { file, quote: Some(quote), .. }) = first_loop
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
