//! Builds the views of the running stores' address caches (TiKV's resolver) and connections.

use sim::sorted::SortedSet;
use std::rc::Rc;

use sim::Cluster;
use sim::raft_client::{Connection, Phase};
use sim::raftstore::Store;

use super::{kept, kept_one};
use crate::state::cluster_view::{Link, ResolverLine, ResolverPanel};

type Panels = Rc<[Rc<ResolverPanel>]>;

/// One view for each running store. Unchanged views are shared with `previous`.
pub(super) fn panels(cluster: &Cluster, previous: Option<&Panels>) -> Panels {
    let mut views = Vec::new();
    for store in cluster.stores().filter(|store| store.is_running()) {
        let old = previous.and_then(|views| views.iter().find(|view| view.store == store.id()));
        let targets = kept(old.map(|view| &view.lines), &lines(store));
        views.push(kept_one(old, ResolverPanel { store: store.id(), lines: targets }));
    }
    kept(previous, &views)
}

/// An entry for each store that `store` has blacklisted, cached or connected to.
fn lines(store: &Store) -> Vec<ResolverLine> {
    let client = store.client();
    let blacklist = SortedSet::from_iter(client.blacklist());
    let mut targets = blacklist.clone();
    targets.extend(store.resolver().entries().map(|(id, _)| id));
    targets.extend(client.connections().map(|(id, _)| id.target));

    targets
        .into_iter()
        .map(|target| {
            let entry = store.resolver().entries().find(|(id, _)| *id == target);
            ResolverLine {
                target,
                entry: entry.map(|(_, entry)| (entry.address.clone(), entry.resolved_at)),
                // Of several connections, show the least advanced: it is the one with a problem.
                link: match client
                    .connections_to(target)
                    .min_by_key(|connection| progress(&connection.phase))
                {
                    _ if blacklist.contains(&target) => Link::Blacklisted,
                    Some(connection) => link(connection),
                    None => Link::Idle,
                },
            }
        })
        .collect()
}

/// Orders the phases of a connection from the least to the most advanced.
fn progress(phase: &Phase) -> u8 {
    match phase {
        Phase::BackingOff { .. } => 0,
        Phase::Resolving => 1,
        Phase::Connecting { .. } => 2,
        Phase::Established { .. } => 3,
    }
}

fn link(connection: &Connection) -> Link {
    match &connection.phase {
        Phase::Resolving => Link::Resolving,
        Phase::BackingOff { until } => Link::BackingOff {
            until: *until,
            failures: connection.failures,
            error: connection.last_error,
        },
        Phase::Connecting { .. } => Link::Connecting,
        Phase::Established { .. } => Link::Established,
    }
}
