//! The causes and cures for stores that PD refuses, or has no record of.

use sim::StoreId;
use sim::health::log::LogMessage;
use sim::health::{Code, HealthFinding};

use super::down_nodes;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::note::note;
use crate::cure::start_remedies::refusal_remedy;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};
use crate::recovery::give_up;

/// Explains a store that PD refuses at its start, usually for its address. A store with an empty
/// data directory asks for a new ID, while its old ID still holds the address. A lost disk looks
/// like one that is not mounted, so that is checked first. TiKV:
/// `raft_server.rs:try_bootstrap_store`.
pub(crate) fn explain_refused_start(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let mut explanation = Explanation::new(Prognosis::Stays);
    let mut messages =
        observation.log_matches.iter().map(|index| snapshot.log_matches[*index].message);
    let is_address_taken = messages.any(|message| {
        matches!(message, LogMessage::DuplicateAddress | LogMessage::AddressHeld(_))
    });
    if !is_address_taken && cannot_reach_working_pd(context) {
        return explanation
            .because([Cause::CannotReachPd])
            .cured_by([PlannedCommand::by_hand(note!("step-check-path-to-pd"))]);
    }
    // PD is right to refuse a store that was given up, and the cure for its node ends the attempts.
    let is_tombstone =
        |index: &usize| snapshot.log_matches[*index].message == LogMessage::RefusedAsTombstone;
    if context.has_finding(Code::GivenUpNodeDeployed)
        && observation.log_matches.iter().all(is_tombstone)
    {
        return Explanation::new(Prognosis::WithOthers);
    }
    if !is_address_taken {
        let mut refusals =
            observation.log_matches.iter().map(|index| &snapshot.log_matches[*index]);
        let remedy = refusals.find_map(refusal_remedy).map(PlannedCommand::by_hand);
        return explanation.cured_by([remedy.unwrap_or_else(|| down_nodes::look_step(context))]);
    }

    // If the store that holds the address reports to PD, it has its data: two processes advertise
    // the same address.
    let (living, silent): (Vec<_>, Vec<_>) = observation
        .stores
        .iter()
        .copied()
        .partition(|store| facts.is_running(*store) == Some(true));
    for store in &living {
        explanation.causes.push(Cause::AddressInUse(*store));
    }
    if !living.is_empty() && silent.is_empty() {
        return explanation.cured_by([down_nodes::look_step(context)]);
    }
    explanation =
        explanation.because([Cause::EmptyDirectory]).cured_by([PlannedCommand::CheckMount]);

    // The second cure gives up the old store, which is advised only on complete files. PD cannot
    // move its replicas while Regions lack their majority, and that has a cure of its own.
    if !facts.knows_stores || !facts.knows_regions || context.has_finding(Code::NoMajority) {
        return explanation;
    }
    let steps = give_up::drain_steps(snapshot, facts, &silent);
    explanation.cured_if_lost(silent, steps)
}

/// Whether a starting store does not reach a PD that works.
pub(crate) fn cannot_reach_working_pd(context: ExplainContext<'_>) -> bool {
    context.has_logged(LogMessage::PdUnreachable) && !context.has_finding(Code::PdUnavailable)
}

/// Advises restarting the running stores that PD has no record of, since a store registers when it
/// starts. A log does not name the store; then the cure shows the list of nodes. TiKV:
/// `server/raft_server.rs:start`.
pub(crate) fn explain_unregistered_store(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let is_running = |store: &StoreId| context.facts.is_running(*store) == Some(true);
    let running: Vec<_> = observation.stores.iter().copied().filter(is_running).collect();
    let step = if running.is_empty() {
        down_nodes::look_step(context)
    } else {
        DeployTask::Restart(running).into_step(context.snapshot)
    };
    Explanation::new(Prognosis::Stays).cured_by([step])
}
