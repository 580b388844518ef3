//! Cures for stores that PD refuses, or has no record of.

use sim::StoreId;
use sim::health::log::Message;
use sim::health::{Code, Observation};
use text::text;

use super::{Context, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::Task;
use crate::cure::waits::Wait;

/// A store with an empty data directory asks for a new ID, and PD refuses it because the old ID has
/// its address. A lost disk looks like one that is not mounted, so that is checked first.
/// TiKV: `raft_server.rs:try_bootstrap_store`.
pub(super) fn refused(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, facts, lang, .. } = context;
    let mut explanation = Explanation::new(Prognosis::Stays);
    let mut messages = found.sightings.iter().map(|at| input.sightings[*at].message);
    if !messages.any(|it| matches!(it, Message::DuplicateAddress | Message::AddressHeld(_))) {
        return explanation.cured_by([Task::Display.on(input)]);
    }

    // A holder that reports to PD has its data, so two processes advertise one address.
    let (living, silent): (Vec<_>, Vec<_>) =
        found.stores.iter().copied().partition(|store| facts.runs(*store) == Some(true));
    for store in &living {
        let store = input.described(*store, lang);
        explanation.causes.push(text!(lang, "cause-address-in-use", store));
    }
    if !living.is_empty() && silent.is_empty() {
        return explanation.cured_by([Task::Display.on(input)]);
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
        steps.push(Task::Start(silent.clone()).on(input));
    }
    explanation.if_lost(silent, steps)
}

/// A store registers with PD when it starts. A log shows only that some store is refused, so the
/// list of nodes has to name it. TiKV: `server/raft_server.rs:start`.
pub(super) fn unregistered(context: Context<'_>, found: &Observation) -> Explanation {
    let is_running = |store: &StoreId| context.facts.runs(*store) == Some(true);
    let running = Vec::from_iter(found.stores.iter().copied().filter(is_running));
    let task = if running.is_empty() { Task::Display } else { Task::Restart(running) };
    Explanation::new(Prognosis::Stays).cured_by([task.on(context.input)])
}
