//! The causes and cures for stores that PD refuses, or has no record of.

use sim::StoreId;
use sim::health::log::Message;
use sim::health::{Code, Observation};
use text::text;

use super::{Context, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::Task;
use crate::cure::waits::Wait;

/// Explains a store that PD refuses at its start, usually for its address. A store with an empty
/// data directory asks for a new ID, while its old ID still holds the address. A lost disk looks
/// like one that is not mounted, so that is checked first. TiKV:
/// `raft_server.rs:try_bootstrap_store`.
pub(super) fn refused(context: Context<'_>, observation: &Observation) -> Explanation {
    let Context { snapshot, facts, lang, .. } = context;
    let mut explanation = Explanation::new(Prognosis::Stays);
    let mut messages = observation.sightings.iter().map(|index| snapshot.sightings[*index].message);
    if !messages
        .any(|message| matches!(message, Message::DuplicateAddress | Message::AddressHeld(_)))
    {
        return explanation.cured_by([Task::Display.on(snapshot)]);
    }

    // If the store that holds the address reports to PD, it has its data: two processes advertise
    // the same address.
    let (living, silent): (Vec<_>, Vec<_>) =
        observation.stores.iter().copied().partition(|store| facts.runs(*store) == Some(true));
    for store in &living {
        let store = snapshot.described(*store, lang);
        explanation.causes.push(text!(lang, "cause-address-in-use", store));
    }
    if !living.is_empty() && silent.is_empty() {
        return explanation.cured_by([Task::Display.on(snapshot)]);
    }
    explanation = explanation
        .because([text!(lang, "cause-empty-directory")])
        .cured_by([PlannedCommand::CheckMount]);

    // PD cannot empty a store while Regions lack their majority. That has a cure of its own.
    if !facts.knows_stores || !facts.knows_regions || context.has(Code::NoMajority) {
        return explanation;
    }
    let mut steps = super::stores::replacement(context, &silent);
    steps.extend(silent.iter().copied().map(PlannedCommand::Delete));
    steps.extend(silent.iter().map(|store| Wait::Tombstone(*store).into()));
    if !silent.is_empty() {
        steps.push(Task::Start(silent.clone()).on(snapshot));
    }
    explanation.if_lost(silent, steps)
}

/// Advises restarting the running stores that PD has no record of, since a store registers when it
/// starts. A log does not name the store; then the cure shows the list of nodes. TiKV:
/// `server/raft_server.rs:start`.
pub(super) fn unregistered(context: Context<'_>, observation: &Observation) -> Explanation {
    let is_running = |store: &StoreId| context.facts.runs(*store) == Some(true);
    let running = Vec::from_iter(observation.stores.iter().copied().filter(is_running));
    let task = if running.is_empty() { Task::Display } else { Task::Restart(running) };
    Explanation::new(Prognosis::Stays).cured_by([task.on(context.snapshot)])
}
