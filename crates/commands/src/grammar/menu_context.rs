//! [`MenuContext`]: the facts about the cluster from which a menu item fills in its request.

use sim::fault::Node;
use sim::region::Peer;
use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId, TableId};

use crate::naming::StoreHosts;

/// The state of the cluster that menus depend on.
#[derive(Clone, Debug, Default)]
pub struct ClusterFacts<'a> {
    /// Its stores, those that PD has forgotten included.
    pub stores: Vec<StoreFacts<'a>>,
    /// The names of its tables, `db.name`.
    pub tables: Vec<&'a str>,
    pub is_recovering: bool,
    pub hosts: StoreHosts,
}

#[derive(Clone, Copy, Debug)]
pub struct StoreFacts<'a> {
    pub id: StoreId,
    pub engine: Engine,
    /// Its label `zone`; empty without one.
    pub zone: &'a str,
    pub address: &'a str,
    pub is_running: bool,
    pub has_lost_machine: bool,
    /// Its status in PD; `None` where PD has no record of it.
    pub status: Option<StoreStatus>,
}

#[derive(Clone, Debug)]
pub struct RegionFacts {
    pub id: RegionId,
    pub leader: Option<StoreId>,
    pub peers: Vec<Peer>,
    pub has_operator: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct TableFacts<'a> {
    pub id: TableId,
    /// `db.name`.
    pub name: &'a str,
    /// How many TiFlash replicas it is to have.
    pub replicas: u64,
}

/// The part of the cluster that a menu is for.
#[derive(Clone, Copy, Debug)]
pub struct MenuContext<'a> {
    pub cluster: &'a ClusterFacts<'a>,
    pub store: Option<&'a StoreFacts<'a>>,
    pub region: Option<&'a RegionFacts>,
    pub neighbour: Option<RegionId>,
    pub table: Option<TableFacts<'a>>,
}

impl ClusterFacts<'_> {
    /// An id that no store has.
    pub fn unused_store_id(&self) -> StoreId {
        let highest = self.stores.iter().map(|store| store.id.0).max().unwrap_or_default();
        StoreId(highest + 1)
    }

    /// An address in `10.0.9.x` that no store has, with the engine's default port. Empty if all are
    /// taken.
    pub fn unused_address(&self, engine: Engine) -> String {
        let port = match engine {
            Engine::TiKv => 20160,
            Engine::TiFlash => 3930,
        };
        let is_taken = |address: &str| self.stores.iter().any(|store| store.address == address);
        let mut addresses = (1..=250).map(|host| format!("10.0.9.{host}:{port}"));
        addresses.find(|address| !is_taken(address)).unwrap_or_default()
    }

    /// A name that no table has, in the database `test`, which always exists.
    pub fn unused_table_name(&self) -> String {
        let mut names = (1..).map(|number| format!("test.t{number}"));
        let is_free = |name: &String| !self.tables.contains(&name.as_str());
        names.find(is_free).expect("there are fewer tables than numbers")
    }

    /// The stores that an unsafe recovery must name: all stopped ones that PD has a record of.
    /// `None` if there are none. Also `None` if a running store does not reach PD, because the
    /// recovery would wait for its report.
    pub(crate) fn failed_stores(&self) -> Option<Vec<StoreId>> {
        let silent = [Some(StoreStatus::Disconnected), Some(StoreStatus::Down)];
        if self.stores.iter().any(|store| store.is_running && silent.contains(&store.status)) {
            return None;
        }
        let failed = self.stores.iter().filter(|store| !store.is_running && store.status.is_some());
        non_empty(failed.map(|store| store.id))
    }

    /// The stores whose process does not run and whose machine is left, if there are any.
    pub(crate) fn stopped_stores(&self) -> Option<Vec<StoreId>> {
        let stopped =
            self.stores.iter().filter(|store| !store.is_running && !store.has_lost_machine);
        non_empty(stopped.map(|store| store.id))
    }
}

impl MenuContext<'_> {
    pub(crate) fn store(&self) -> Option<StoreId> {
        self.store.map(|store| store.id)
    }

    pub(crate) fn region(&self) -> Option<RegionId> {
        self.region.map(|region| region.id)
    }

    pub(crate) fn table(&self) -> Option<String> {
        self.table.map(|table| table.name.to_owned())
    }

    /// The region's member on the store.
    pub(crate) fn peer(&self) -> Option<Peer> {
        let store = self.store()?;
        self.region?.peers.iter().find(|peer| peer.store == store).copied()
    }

    /// The other stores, if there are any.
    pub(crate) fn other_stores(&self) -> Option<Vec<Node>> {
        let others = self.cluster.stores.iter().filter(|store| Some(store.id) != self.store());
        non_empty(others.map(|store| Node::Store(store.id)))
    }

    pub(crate) fn other_store(&self) -> Option<StoreId> {
        self.cluster.stores.iter().map(|store| store.id).find(|id| Some(*id) != self.store())
    }

    /// The stores of the region's other members, if there are any.
    pub(crate) fn other_members(&self) -> Option<Vec<Node>> {
        let others = self.region?.peers.iter().filter(|peer| Some(peer.store) != self.store());
        non_empty(others.map(|peer| Node::Store(peer.store)))
    }

    /// A running store with the engine of the menu's store, on which the Region has no peer.
    pub(crate) fn free_store(&self) -> Option<StoreId> {
        let engine = self.store?.engine;
        let peers = &self.region?.peers;
        let is_free = |store: &&StoreFacts<'_>| {
            let has_peer = peers.iter().any(|peer| peer.store == store.id);
            store.engine == engine && store.is_running && !has_peer
        };
        self.cluster.stores.iter().find(is_free).map(|store| store.id)
    }
}

fn non_empty<T>(items: impl Iterator<Item = T>) -> Option<Vec<T>> {
    let items: Vec<T> = items.collect();
    (!items.is_empty()).then_some(items)
}
