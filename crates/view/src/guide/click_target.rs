//! Finds the part of the picture with which the user can give a command, so that a lesson can
//! point at it.

use commands::Request;
use sim::fault::Node;
use sim::{AddOperator, Command, PdCommand};

use super::allowed::AllowedActions;
use super::context_menu::top_actions;
use super::quick_action::written_region;
use crate::picture::ClickTarget;
use crate::{ClusterView, EntityRef, Lang};

/// The switch that carries out `request`, or the part whose menu offers it.
pub fn click_target_for(request: &Request, view: &ClusterView) -> Option<ClickTarget> {
    let Request::Command(command) = request else { return None };
    if let Some(region) = written_region(request) {
        let leader = view.matrix.row(region)?.leader?;
        return Some(ClickTarget::Entity(EntityRef::Peer(region, leader)));
    }

    let entity = match command {
        Command::StopStores(stores) | Command::StartStores(stores) => {
            return Some(ClickTarget::Switch(stores.clone()));
        }
        Command::Pd(PdCommand::AddOperator(
            AddOperator::TransferLeader { region, store }
            | AddOperator::RemovePeer { region, store },
        )) => EntityRef::Peer(*region, *store),
        // The stores at both ends of a cut link offer to restore it, so the command decides.
        Command::Heal(Some(links)) => match links.from[..] {
            [Node::Store(store)] => EntityRef::Store(store),
            _ => return None,
        },
        _ => entity_offering(request, view)?,
    };
    Some(ClickTarget::Entity(entity))
}

/// PD, or else the first store or table, if its menu offers `request`.
fn entity_offering(request: &Request, view: &ClusterView) -> Option<EntityRef> {
    let stores = view.matrix.stores.iter().map(|store| EntityRef::Store(store.id));
    let tables = view.tables.iter().map(|table| EntityRef::Table(table.id));
    [EntityRef::Pd].into_iter().chain(stores).chain(tables).find(|entity| {
        // The labels are not used, so any language will do.
        let actions = top_actions(view, Some(*entity), AllowedActions::ALL, Lang::En);
        actions.iter().any(|action| action.requests.contains(request))
    })
}
