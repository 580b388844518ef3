//! The outcome of an action that changes nothing for now: a fault on a store that is stopped, or
//! the repair of a fault that was not there.

use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::{Command, EventKind, StoreId};
use text::text;

use super::action::Action;
use super::{Episode, Statement};

/// `None` if the action has an effect.
pub(super) fn stage(episode: &Episode<'_>) -> Option<Statement> {
    let lang = episode.lang;
    if is_needless_repair(episode) {
        let sentence = text!(lang, "episode-nothing-to-repair");
        return Some(Statement::unexplained(text!(lang, "done-no-such-fault"), sentence));
    }

    let store = episode.view.matrix.store(faulted_store(&episode.action)?)?;
    if !store.is_stopped() || store.waits_for_pd() {
        return None;
    }
    let sentence = text!(lang, "episode-matters-after-start", store = episode.store_name(store.id));
    Some(Statement::unexplained(episode.action_clause.clone(), sentence))
}

/// Whether the action would end a fault, and has left all faults as they were.
fn is_needless_repair(episode: &Episode<'_>) -> bool {
    let Some(before) = episode.cluster.view_before_action else { return false };
    let is_repair = matches!(
        episode.action,
        Action::FreeDisk(_)
            | Action::RestoreLinks(_)
            | Action::Other(Command::SetMessageFaults { percent: 0, .. })
    );
    // A fault of the same millisecond as the action is missing from the earlier view.
    let mut unseen = episode.earlier_events.iter().skip(before.event_count);
    is_repair
        && before.matrix.faults == episode.view.matrix.faults
        && !unseen.any(|event| matches!(event.kind, EventKind::Commanded(_)))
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
