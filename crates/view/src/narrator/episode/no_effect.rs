//! The outcome of an action that changes nothing for now: a fault on a store that is stopped, or
//! the repair of a fault that was not there.

use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::{Command, EventKind, StoreId};
use text::text;

use super::action::Action;
use super::{Episode, Statement};
use crate::state::cluster_view::SpaceState;
use crate::state::links::LinkFault;

/// `None` if the action has an effect.
pub(super) fn stage(episode: &Episode<'_>) -> Option<Statement> {
    let lang = episode.lang;
    if let Some(clause) = needless_repair_clause(episode) {
        let sentence = text!(lang, "episode-nothing-to-repair");
        return Some(Statement::unexplained(clause, sentence));
    }

    let store = episode.view.matrix.store(faulted_store(&episode.action)?)?;
    if !store.is_stopped() || store.waits_for_pd() {
        return None;
    }
    let sentence = text!(lang, "episode-matters-after-start", store = episode.store_name(store.id));
    Some(Statement::unexplained(episode.action_clause.clone(), sentence))
}

/// Says that the fault that the action ends was not there. `None` if it was, or may have been.
fn needless_repair_clause(episode: &Episode<'_>) -> Option<String> {
    let lang = episode.lang;
    let before = episode.cluster.view_before_action?;
    // A fault of the same millisecond as the action is missing from the earlier view.
    let earlier_events = episode.earlier_events.get(before.event_count..)?;
    if earlier_events.iter().any(|event| matches!(event.kind, EventKind::Commanded(_))) {
        return None;
    }

    match &episode.action {
        Action::FreeDisk(stores) => {
            let mut earlier = stores.iter().filter_map(|id| before.matrix.store(*id));
            let was_free = earlier
                .all(|store| !store.has_other_files && store.disk_space == SpaceState::Enough);
            was_free
                .then(|| text!(lang, "done-disk-was-free", stores = episode.store_names(stores)))
        }
        Action::RestoreLinks(Some(store))
            if before.matrix.link_faults_of(*store).next().is_none() =>
        {
            Some(text!(lang, "done-links-were-fine", store = episode.store_name(*store)))
        }
        Action::Other(Command::SetMessageFaults { links, percent: 0, .. }) => {
            let store = only_store(links)?;
            let was_fine = before
                .matrix
                .link_faults_of(store)
                .all(|fault| matches!(fault, LinkFault::Slow(_)));
            was_fine
                .then(|| text!(lang, "done-none-were-dropped", store = episode.store_name(store)))
        }
        _ => None,
    }
}

/// The one store whose disk, clock or links the action has made faulty.
fn faulted_store(action: &Action) -> Option<StoreId> {
    match action {
        Action::Isolate(store, _)
        | Action::FillDisk { store, .. }
        | Action::Other(Command::Machine(
            MachineCommand::SlowDisk { store, .. }
            | MachineCommand::SkewClock { store, .. }
            | MachineCommand::ResizeDisk { store, .. },
        )) => Some(*store),
        Action::CutLinks(links)
        | Action::Other(Command::Delay { links, .. } | Command::SetMessageFaults { links, .. }) => {
            only_store(links)
        }
        _ => None,
    }
}

/// The store at which all `links` begin.
fn only_store(links: &Links) -> Option<StoreId> {
    let [Node::Store(store)] = links.from[..] else { return None };
    Some(store)
}
