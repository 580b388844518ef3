//! Builds the views of the running stores' address caches (TiKV's resolver) and connections.

use sim::sorted::SortedSet;
use std::rc::Rc;

use sim::raft_client::{Connection, Phase};
use sim::raftstore::Store;
use sim::{Cluster, StoreId};

use super::{reuse_if_equal, reuse_slice_if_equal};
use crate::state::cluster_view::{ConnectionState, ResolverTarget, ResolverView};

type ResolverViews = Rc<[Rc<ResolverView>]>;

/// One view for each running store. Unchanged views are shared with `previous`.
pub(super) fn resolver_views(cluster: &Cluster, previous: Option<&ResolverViews>) -> ResolverViews {
    let mut views = Vec::new();
    for store in cluster.stores().filter(|store| store.is_running()) {
        let old = previous.and_then(|views| views.iter().find(|view| view.store == store.id()));
        let targets = reuse_slice_if_equal(old.map(|view| &view.targets), &resolver_targets(store));
        views.push(reuse_if_equal(old, ResolverView { store: store.id(), targets }));
    }
    reuse_slice_if_equal(previous, &views)
}

/// An entry for each store that `store` has blacklisted, cached or connected to.
fn resolver_targets(store: &Store) -> Vec<ResolverTarget> {
    let client = store.client();
    let blacklist: SortedSet<_> = client.blacklist().collect();
    let mut targets = blacklist.clone();
    targets.extend(store.resolver().entries().map(|(id, _)| id));
    targets.extend(client.connections().map(|(id, _)| id.target));

    let entry_for = |target: StoreId| {
        let cached = store.resolver().entries().find(|(id, _)| *id == target);
        // Of several connections, show the least advanced: it is the one with a problem.
        let least_advanced =
            client.connections_to(target).min_by_key(|connection| phase_rank(&connection.phase));
        let connection = if blacklist.contains(&target) {
            ConnectionState::Blacklisted
        } else {
            least_advanced.map_or(ConnectionState::Idle, connection_state)
        };
        let cached_address = cached.map(|(_, entry)| (entry.address.clone(), entry.resolved_at));
        ResolverTarget { target, cached_address, connection }
    };
    targets.into_iter().map(entry_for).collect()
}

/// Orders the phases of a connection from the least to the most advanced.
fn phase_rank(phase: &Phase) -> u8 {
    match phase {
        Phase::BackingOff { .. } => 0,
        Phase::Resolving => 1,
        Phase::Connecting { .. } => 2,
        Phase::Established { .. } => 3,
    }
}

fn connection_state(connection: &Connection) -> ConnectionState {
    match &connection.phase {
        Phase::Resolving => ConnectionState::Resolving,
        Phase::BackingOff { until } => ConnectionState::BackingOff {
            until: *until,
            failures: connection.failures,
            error: connection.last_error,
        },
        Phase::Connecting { .. } => ConnectionState::Connecting,
        Phase::Established { .. } => ConnectionState::Established,
    }
}
