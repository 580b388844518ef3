//! The next steps when the input contains the error message of a tool such as pd-ctl.

use cluster_snapshot::errors::{KnownError, NextInput};
use sim::health::HealthFinding;
use sim::health::log::LogMessage;

use super::port_timeouts;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::facts::missing_input::MissingInput;
use crate::findings::pd::pd_members;
use crate::findings::stores::refused_starts;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// For each error, advises saving the one file that tells more about it, unless that was given.
pub(crate) fn explain_tool_errors(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let missing = MissingInput::new(snapshot, facts);
    let knows_members = facts.pd_members.is_some() && !missing.needs_members;
    let save = |command: &str| PlannedCommand::SaveOutput(command.to_owned());
    // A log that has no error to quote may be that of another node of the role.
    let has_log = |role: &str| {
        let mut faults = snapshot.log_matches.iter().filter(|lines| lines.quote.is_some());
        faults.any(|lines| lines.file.rsplit(['/', '\\']).next().unwrap_or("").starts_with(role))
    };
    let mut steps = Vec::new();
    for index in &observation.log_matches {
        let Some(next) = next_input(snapshot.log_matches[*index].message) else { continue };
        let step = match next {
            NextInput::Regions if !missing.needs_regions => continue,
            NextInput::Stores if !missing.needs_stores => continue,
            NextInput::Members | NextInput::Nodes if knows_members => continue,
            NextInput::Nodes if is_kubernetes(snapshot) => DeployTask::Display.into_step(snapshot),
            NextInput::Nodes => save("tiup cluster display CLUSTER_NAME > display.txt"),
            NextInput::Members => save("pd-ctl health > health.json"),
            NextInput::Regions => save("pd-ctl region > region.json"),
            NextInput::Stores => save("pd-ctl store > store.json"),
            NextInput::Recovery if !snapshot.recovery.is_empty() => continue,
            NextInput::Recovery => save("pd-ctl unsafe remove-failed-stores show > recovery.json"),
            NextInput::TiflashReplicas if snapshot.has_tiflash_replicas => continue,
            NextInput::TiflashReplicas => save(
                "mysql -e 'SELECT * FROM information_schema.tiflash_replica' > tiflash_replica.txt",
            ),
            NextInput::PdLog if has_log("pd") => continue,
            NextInput::TidbLog if has_log("tidb") => continue,
            NextInput::TikvLog if has_log("tikv") => continue,
            NextInput::TiflashLog if has_log("tiflash") => continue,
            NextInput::PdLog => save("tail -n 10000 pd.log > pd-tail.log"),
            NextInput::TidbLog => save("tail -n 10000 tidb.log > tidb-tail.log"),
            NextInput::TikvLog => save("tail -n 10000 tikv.log > tikv-tail.log"),
            NextInput::TiflashLog => save("tail -n 10000 tiflash.log > tiflash-tail.log"),
        };
        if !steps.contains(&step) {
            steps.push(step);
        }
    }
    let causes = port_timeouts::causes(context, observation);
    Explanation::new(Prognosis::Unknown).because(causes).cured_by(steps)
}

/// The input that tells more about a tool's error.
fn next_input(message: LogMessage) -> Option<NextInput> {
    // The Regions show whether any still has a member on the store that TiDB asks for.
    if let LogMessage::TidbStoreNotFound(_) = message {
        return Some(NextInput::Regions);
    }
    KnownError::from_message(message)?.next_input
}

/// Explains a PD that says that it is not bootstrapped. Either the cluster never started, or PD has
/// lost its data; only the log of a store that PD refuses tells which.
pub(crate) fn explain_not_bootstrapped(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let Some(id) = old_cluster_id(context) else {
        if refused_starts::cannot_reach_working_pd(context) {
            return Explanation::new(Prognosis::WithOthers).because([Cause::NoStoreJoined]);
        }
        // Without logs, ask for them.
        if context.snapshot.logs_read == 0 {
            return Explanation {
                prognosis: Prognosis::Stays,
                ..explain_tool_errors(context, observation)
            };
        }
        return Explanation::new(Prognosis::Stays)
            .because([Cause::NoClusterId])
            .cured_by([PlannedCommand::CheckPdData]);
    };
    pd_members::explain_lost_pd_data(context, id).because([Cause::PdLostData { cluster_id: id }])
}

/// The ID of the cluster that refused stores belong to, if their logs agree on it.
fn old_cluster_id(context: ExplainContext<'_>) -> Option<u64> {
    let refusals = context.snapshot.log_matches.iter();
    let refusals = refusals.filter(|log_match| log_match.message == LogMessage::ClusterIdMismatch);
    let mut ids = refusals.flat_map(|log_match| &log_match.details);
    let first = ids.next()?;
    if ids.all(|id| id == first) { first.parse().ok() } else { None }
}
