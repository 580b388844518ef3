//! Names an action that the user has taken, for the timeline and for the narrator's headline.

use sim::command::MachineCommand;
use sim::{AddOperator, ClientRequest, Command, PdCommand, StoreId, TikvTest};
use text::text;

use super::quick_action::stores_name;
use crate::{ClusterView, Lang};

/// A short label for the action that consists of `commands`, such as `TiKV 1 stopped`. The last
/// command decides the label. `None` if there are no commands.
pub fn action_label(commands: &[&Command], view: &ClusterView, lang: Lang) -> Option<String> {
    // Rebuilding PD takes several commands, and the last one does not describe it.
    if commands.contains(&&Command::Pd(PdCommand::RecoverPd)) {
        return Some(match commands.last()? {
            Command::Machine(MachineCommand::Restart(_)) => text!(lang, "did-lose-records-restart"),
            _ => text!(lang, "did-lose-records"),
        });
    }

    let name = |ids: &[StoreId]| stores_name(view, ids, lang);
    Some(match commands.last()? {
        Command::StopStores(ids) => text!(lang, "did-stop", stores = name(ids)),
        Command::StartStores(ids) => text!(lang, "did-start", stores = name(ids)),
        Command::Machine(MachineCommand::Restart(ids)) => {
            // A rolling restart has one command for each store.
            let several = text!(lang, "guide-stores", count = commands.len());
            let stores = if commands.len() == 1 { name(ids) } else { several };
            text!(lang, "did-restart", stores)
        }
        Command::AddStores(stores) => text!(lang, "did-add", count = stores.len()),
        Command::LoseDisk(store) => text!(lang, "did-lose-disk", store),
        Command::Machine(MachineCommand::FillDisk { store, percent: 0 }) => {
            text!(lang, "did-free-disk", store)
        }
        Command::Machine(MachineCommand::FillDisk { store, .. }) => {
            text!(lang, "did-fill-disk", store)
        }
        Command::Tiup(tiup) => format!("TiUP {}", tiup.action.name()),
        Command::Cut(_) => text!(lang, "did-cut"),
        Command::Delay { .. } | Command::SetMessageFaults { .. } => text!(lang, "did-network"),
        Command::Heal(_) => text!(lang, "did-heal"),
        Command::SetLoad { .. } | Command::SetReads { .. } | Command::SetQueries { .. } => {
            text!(lang, "did-load")
        }
        Command::SetTiflashReplica { count, .. } => text!(lang, "did-tiflash", count),
        Command::TikvTest(TikvTest::Request { request: ClientRequest::Put, .. }) => {
            text!(lang, "did-write")
        }
        Command::Pd(PdCommand::StopPd) => text!(lang, "did-stop", stores = "PD"),
        Command::Pd(PdCommand::StartPd) => text!(lang, "did-start", stores = "PD"),
        Command::Pd(PdCommand::StopMembers(ids)) => {
            text!(lang, "did-stop", stores = pd_members_name(ids))
        }
        Command::Pd(PdCommand::StartMembers(ids)) => {
            text!(lang, "did-start", stores = pd_members_name(ids))
        }
        Command::Pd(PdCommand::LosePdLeader) => text!(lang, "did-lose-pd-leader"),
        Command::Pd(PdCommand::RemoveFailedStores { .. }) => text!(lang, "bar-recovery"),
        Command::Pd(PdCommand::DeleteStore(store)) => text!(lang, "did-scale-in", store),
        Command::Pd(PdCommand::SplitRegion { .. }) => text!(lang, "did-split"),
        Command::Pd(PdCommand::AddOperator(AddOperator::RemovePeer { .. })) => {
            // Each command removes one peer.
            text!(lang, "did-remove", count = commands.len())
        }
        Command::Pd(PdCommand::AddOperator(AddOperator::TransferLeader { .. })) => {
            text!(lang, "did-lead")
        }
        _ => text!(lang, "did-command"),
    })
}

/// Names PD members by their IDs.
fn pd_members_name(ids: &[sim::PdMemberId]) -> String {
    format!("PD {}", commands::words::List(ids))
}
