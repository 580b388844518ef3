//! Ways to make a sequence smaller.

use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::{Command, PdCommand, StoreId};

use crate::script::Action;

/// Leaves out items as long as `stays` holds of the rest, by delta debugging (Zeller, Hildebrandt
/// 2002): first large parts of the sequence, then ever smaller ones.
pub fn leave_out<T: Clone>(items: &mut Vec<T>, mut stays: impl FnMut(&[T]) -> bool) {
    let mut length = items.len().div_ceil(2);
    while 0 < length {
        let mut at = 0;
        while at < items.len() {
            let mut rest = items.clone();
            rest.drain(at..(at + length).min(items.len()));
            if stays(&rest) {
                *items = rest;
            } else {
                at += length;
            }
        }
        length /= 2;
    }
}

/// The stores that an action stops, starts, gives up, or whose links it disturbs.
pub(crate) fn stores_of(action: &Action) -> Vec<StoreId> {
    match action {
        Action::Command(
            Command::StopStores(stores)
            | Command::StartStores(stores)
            | Command::Pd(PdCommand::RemoveFailedStores { stores, .. }),
        ) => stores.clone(),
        Action::Command(Command::Cut(links) | Command::Delay { links, .. }) => {
            let store = |node: &Node| if let Node::Store(id) = node { Some(*id) } else { None };
            links.from.iter().chain(&links.to).filter_map(store).collect()
        }
        Action::Command(_) | Action::Wait(_) | Action::Upgrade(_) => Vec::new(),
    }
}

/// The action without a store, unless nothing is left of it.
pub fn without(action: Action, gone: StoreId) -> Option<Action> {
    let Action::Command(command) = &action else { return Some(action) };
    let rest = |stores: &[StoreId]| -> Option<Vec<StoreId>> {
        let rest: Vec<StoreId> = stores.iter().copied().filter(|store| *store != gone).collect();
        (!rest.is_empty()).then_some(rest)
    };
    #[expect(clippy::wildcard_enum_match_arm, reason = "other commands name no group of stores")]
    let command = match command {
        Command::StopStores(stores) => Command::StopStores(rest(stores)?),
        Command::StartStores(stores) => Command::StartStores(rest(stores)?),
        Command::Machine(MachineCommand::Pause(stores)) => {
            Command::Machine(MachineCommand::Pause(rest(stores)?))
        }
        Command::Machine(MachineCommand::Resume(stores)) => {
            Command::Machine(MachineCommand::Resume(rest(stores)?))
        }
        Command::Cut(links) => Command::Cut(around(links, gone)?),
        Command::Delay { links, by_ms } => {
            Command::Delay { links: around(links, gone)?, by_ms: *by_ms }
        }
        Command::SetMessageFaults { links, message_faults, percent } => {
            let links = around(links, gone)?;
            Command::SetMessageFaults { links, message_faults: *message_faults, percent: *percent }
        }
        Command::Pd(PdCommand::RemoveFailedStores {
            stores,
            auto_detect: false,
            timeout_s,
            options,
        }) => {
            let (stores, timeout_s, options) = (rest(stores)?, *timeout_s, *options);
            Command::Pd(PdCommand::RemoveFailedStores {
                stores,
                auto_detect: false,
                timeout_s,
                options,
            })
        }
        other => other.clone(),
    };
    Some(Action::Command(command))
}

/// The links without those of a store, unless none are left.
fn around(links: &Links, gone: StoreId) -> Option<Links> {
    let rest = |nodes: &[Node]| -> Vec<Node> {
        nodes.iter().copied().filter(|node| *node != Node::Store(gone)).collect()
    };
    let (from, to) = (rest(&links.from), rest(&links.to));
    let has_both = !from.is_empty() && !to.is_empty();
    has_both.then_some(Links { from, to, both_ways: links.both_ways })
}
