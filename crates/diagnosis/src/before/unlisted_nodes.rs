//! The safety checks for stores and members that PD lists, and TiUP does not. Except in a scale-in,
//! TiUP skips an ID that it does not know, and reports success.
//! TiUP: `operation.go:FilterInstance`.

use cluster_snapshot::Placeholder;
use cluster_snapshot::topology::NodeListing;
use sim::StoreId;
use sim::store::StoreStatus;
use sim::tiup::{TiupRole, host_and_port};
use text::{short_list, text};

use super::intent::CommandEffect;
use super::selection::{NodeSelection, tiup_node_id};
use super::{NO_REGIONS, NO_STORES, Safety, SafetyCheck};
use crate::cure::shell::stop_service_command;
use crate::facts::member_lists::MemberDifferences;

/// Checks that TiUP has a node for each store and member that its command is meant for.
pub(super) fn check_unlisted_nodes(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let NodeSelection::Nodes(selector) = nodes else { return };
    let (named, _roles) = selector.filters();

    let only_in_pd = MemberDifferences::from_snapshot(snapshot).only_in_pd;
    for id in only_in_pd.down.iter().chain(&only_in_pd.others).filter(|id| named.contains(id)) {
        report_unlisted(check, id, TiupRole::Pd, NO_STORES);
    }

    let mut in_doubt = Vec::new();
    let (stores, _unmatched) = nodes.resolve_stores(snapshot);
    for store in stores.iter().map(|id| &snapshot.stores[id]) {
        let id = tiup_node_id(store);
        let listing = snapshot.node_listing(store);
        if listing == NodeListing::Listed || snapshot.topology.nodes.contains_key(&id) {
            continue;
        }
        // A given-up store has usually lost its node to `scale-in --force`. For any other store
        // that is Up, a missing row may only mean that the output was filtered.
        let has_returned = facts.running_given_up_stores.contains(&store.meta.id);
        let lacks_row = listing >= NodeListing::ProbablyUnlisted;
        let is_unlisted = listing == NodeListing::Unlisted || (has_returned && lacks_row);
        if is_unlisted && named.contains(&id) {
            report_unlisted(check, &id, TiupRole::from_engine(store.meta.engine), &[store.meta.id]);
        } else if has_returned
            || (lacks_row && (named.contains(&id) || store.status == Some(StoreStatus::Up)))
        {
            in_doubt.push(id);
        }
    }
    if !in_doubt.is_empty() {
        let nodes = short_list(lang, &in_doubt);
        check.add_reason(Safety::Unknown, text!(lang, "before-maybe-unlisted", nodes));
    }
}

/// Says that the command cannot act on the `node`, which runs these `stores`.
fn report_unlisted(check: &mut SafetyCheck<'_>, node: &str, role: TiupRole, stores: &[StoreId]) {
    let lang = check.lang;
    let text = match check.intent.effect {
        CommandEffect::Stop(_) => {
            let (host, port) = host_and_port(node);
            let fallback =
                stores.first().map_or(Placeholder::PdHost(1), |id| Placeholder::StoreHost(*id));
            let command = stop_service_command(role, host, port, fallback);
            text!(lang, "before-stops-forgotten", node, command = command.as_str())
        }
        CommandEffect::Start(_) | CommandEffect::Restart(_) | CommandEffect::RollingRestart(_) => {
            text!(lang, "before-starts-forgotten", nodes = node)
        }
        CommandEffect::CopyFiles(_) => text!(lang, "before-skips-forgotten", node),
        CommandEffect::ScaleIn(_) => text!(lang, "before-not-in-topology", stores = node),
        // These select no nodes.
        CommandEffect::UnsafeRecovery(_)
        | CommandEffect::RemoveTombstones
        | CommandEffect::Prune
        | CommandEffect::ResignPdLeader
        | CommandEffect::SetTiflashReplica { .. } => return,
    };
    check.add_reason_about(Safety::Unsafe, text, stores, NO_REGIONS);
}
