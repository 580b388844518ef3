//! Ways to make a sequence of actions smaller, while it still shows the same failure.

use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::{Command, PdCommand, StoreId};

use crate::script::ScriptAction;

/// Removes items as long as `still_fails` holds for the rest, by delta debugging (Zeller,
/// Hildebrandt 2002): first large chunks of the sequence, then ever smaller ones.
pub fn minimize<T: Clone>(items: &mut Vec<T>, mut still_fails: impl FnMut(&[T]) -> bool) {
    let mut chunk_len = items.len().div_ceil(2);
    while chunk_len > 0 {
        let mut start = 0;
        while start < items.len() {
            let mut rest = items.clone();
            rest.drain(start..(start + chunk_len).min(items.len()));
            if still_fails(&rest) {
                *items = rest;
            } else {
                start += chunk_len;
            }
        }
        chunk_len /= 2;
    }
}

/// The stores that an action stops, starts or removes as failed, or whose links it cuts or delays.
pub(crate) fn stores_of(action: &ScriptAction) -> Vec<StoreId> {
    match action {
        ScriptAction::Command(
            Command::StopStores(stores)
            | Command::StartStores(stores)
            | Command::Pd(PdCommand::RemoveFailedStores { stores, .. }),
        ) => stores.clone(),
        ScriptAction::Command(Command::Cut(links) | Command::Delay { links, .. }) => {
            let store = |node: &Node| if let Node::Store(id) = node { Some(*id) } else { None };
            links.from.iter().chain(&links.to).filter_map(store).collect()
        }
        ScriptAction::Command(_) | ScriptAction::Wait(_) | ScriptAction::Upgrade(_) => Vec::new(),
    }
}

/// The action without the store `removed`. Returns `None` if the action is left with no store.
pub fn without_store(action: ScriptAction, removed: StoreId) -> Option<ScriptAction> {
    let ScriptAction::Command(command) = &action else { return Some(action) };
    // `None` if no store remains, which `?` turns into the result of the whole function.
    let remaining = |stores: &[StoreId]| -> Option<Vec<StoreId>> {
        let others: Vec<StoreId> =
            stores.iter().copied().filter(|store| *store != removed).collect();
        (!others.is_empty()).then_some(others)
    };
    #[expect(clippy::wildcard_enum_match_arm, reason = "other commands name no group of stores")]
    let command = match command {
        Command::StopStores(stores) => Command::StopStores(remaining(stores)?),
        Command::StartStores(stores) => Command::StartStores(remaining(stores)?),
        Command::Machine(MachineCommand::Pause(stores)) => {
            Command::Machine(MachineCommand::Pause(remaining(stores)?))
        }
        Command::Machine(MachineCommand::Resume(stores)) => {
            Command::Machine(MachineCommand::Resume(remaining(stores)?))
        }
        Command::Cut(links) => Command::Cut(links_without_store(links, removed)?),
        Command::Delay { links, by_ms } => {
            Command::Delay { links: links_without_store(links, removed)?, by_ms: *by_ms }
        }
        Command::SetMessageFaults { links, message_faults, percent } => {
            let links = links_without_store(links, removed)?;
            Command::SetMessageFaults { links, message_faults: *message_faults, percent: *percent }
        }
        // With `--auto-detect`, PD finds the failed stores itself, so there is no list to shorten.
        Command::Pd(PdCommand::RemoveFailedStores {
            stores,
            auto_detect: false,
            timeout_s,
            options,
        }) => {
            let stores = remaining(stores)?;
            Command::Pd(PdCommand::RemoveFailedStores {
                stores,
                auto_detect: false,
                timeout_s: *timeout_s,
                options: *options,
            })
        }
        other => other.clone(),
    };
    Some(ScriptAction::Command(command))
}

/// The links without those of the store `removed`. Returns `None` if no link is left.
fn links_without_store(links: &Links, removed: StoreId) -> Option<Links> {
    let rest = |nodes: &[Node]| -> Vec<Node> {
        nodes.iter().copied().filter(|node| *node != Node::Store(removed)).collect()
    };
    let from = rest(&links.from);
    let to = rest(&links.to);
    if from.is_empty() || to.is_empty() {
        return None;
    }
    Some(Links { from, to, both_ways: links.both_ways })
}
