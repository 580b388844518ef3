//! TiUP's topology, as `tiup cluster display` shows it: which nodes are *deployed*, so that a
//! command of TiUP or a reboot can start them.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use sim::health::has_pd_majority;
use sim::store::{Engine, StoreStatus};
use sim::tiup::TiupRole;
use sim::{StoreId, Version};

use crate::{Snapshot, Store};

/// The role of the microservice that gives out timestamps. PD does not take over when all its nodes
/// are down. PD: `cluster.go:checkTSOService`.
pub const TSO_ROLE: &str = "tso";

/// The output of `tiup cluster display`. Masked files store the names of the fields and variants
/// in this module.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Topology {
    /// The nodes by their IDs.
    pub nodes: BTreeMap<String, TiupNode>,
    /// The scope of the widest output. `None` without any, and in masked files before format 6.
    pub scope: Option<DisplayScope>,
    /// The names of the roles of PD, TiKV, TiFlash and TiDB that have rows in an output which is
    /// whole, or filtered only by `-R`. Missing in masked files before format 12.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub whole_roles: BTreeSet<String>,
    /// The release that TiUP deploys on new nodes.
    pub version: Option<String>,
}

impl Topology {
    /// The nodes of one role, with their IDs.
    pub fn nodes_of(&self, role: TiupRole) -> impl Iterator<Item = (&String, &TiupNode)> {
        self.nodes.iter().filter(move |(_, node)| node.role() == Some(role))
    }

    /// Whether the files have rows, but only from outputs that are filtered or cut.
    pub fn is_partial(&self) -> bool {
        self.scope.is_some_and(|scope| scope < DisplayScope::All)
    }

    /// Whether a filter or a cut may have left out nodes of this role.
    pub fn is_partial_in(&self, role: TiupRole) -> bool {
        self.is_partial() && !self.whole_roles.contains(role.name())
    }
}

/// Which nodes an output lists, the narrowest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DisplayScope {
    /// Rows may be missing, or it is filtered in a pipe or by any flag but `-R`.
    SomeNodes,
    /// It is filtered by `-R`.
    SomeRoles,
    /// No filter is known.
    All,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TiupNode {
    /// TiUP's name of its role, such as `tikv` or `grafana`.
    pub role_name: String,
    /// `None` for `N/A`, and for any state that is not understood.
    #[serde(with = "crate::stored::node_status")]
    pub status: Option<StoreStatus>,
    /// The column `Data Dir`. Masking removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub data_dir: Option<String>,
    /// Whether TiUP names it below the table, as a Tombstone that `prune` removes.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_prunable: bool,
}

impl TiupNode {
    /// `None` for a role other than PD, TiKV, TiFlash and TiDB.
    pub fn role(&self) -> Option<TiupRole> {
        TiupRole::ALL.into_iter().find(|role| role.name() == self.role_name)
    }

    /// The component whose work the node does or shares. `None` for a role that the database does
    /// not depend on, such as monitoring and TiCDC.
    pub fn component(&self) -> Option<TiupRole> {
        match self.role_name.as_str() {
            TSO_ROLE | "scheduling" | "resource-manager" | "router" => Some(TiupRole::Pd),
            "tiproxy" | "pump" => Some(TiupRole::Tidb),
            "tikv-worker" => Some(TiupRole::Tikv),
            _ => self.role(),
        }
    }

    /// `None` unless the node runs a store.
    pub fn engine(&self) -> Option<Engine> {
        match self.role()? {
            TiupRole::Tikv => Some(Engine::TiKv),
            TiupRole::Tiflash => Some(Engine::TiFlash),
            TiupRole::Pd | TiupRole::Tidb => None,
        }
    }

    pub fn is_up(&self) -> bool {
        self.status == Some(StoreStatus::Up)
    }

    /// Whether it is neither Up nor on its way out of the cluster.
    pub fn is_down(&self) -> bool {
        matches!(self.status, None | Some(StoreStatus::Down | StoreStatus::Disconnected))
    }
}

/// Whether `tiup cluster display` has a row for a store, in the order of growing certainty that
/// TiUP has no node for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeListing {
    Listed,
    /// The files have no row at all.
    NotGiven,
    /// A filter or a cut may have left its row out.
    MaybeUnlisted,
    /// The rows of its engine seem whole. But they lack a store that is Up, as after a filter that
    /// the file does not show.
    ProbablyUnlisted,
    Unlisted,
}

/// Orders the stores that have had one address: Tombstones first, and then by age.
pub fn succession_order(store: &Store) -> (bool, StoreId) {
    (store.status != Some(StoreStatus::Tombstone), store.meta.id)
}

/// The host and port of a URL.
pub fn url_address(url: &str) -> &str {
    url.split_once("://").map_or(url, |(_, address)| address).trim_end_matches('/')
}

impl Snapshot {
    /// Whether TiUP has a node for the store; `None` if the files do not tell.
    pub fn is_deployed(&self, store: &Store) -> Option<bool> {
        match self.node_listing(store) {
            NodeListing::Listed => Some(true),
            NodeListing::NotGiven | NodeListing::MaybeUnlisted | NodeListing::ProbablyUnlisted => {
                None
            }
            NodeListing::Unlisted => Some(false),
        }
    }

    pub fn node_listing(&self, store: &Store) -> NodeListing {
        let engine = store.meta.engine;
        let has_row = |other: &Store| other.meta.engine == engine && other.node.is_some();
        if store.node.is_some() {
            NodeListing::Listed
        } else if self.lists_all_nodes(engine) {
            NodeListing::Unlisted
        } else if self.topology.nodes.is_empty() {
            NodeListing::NotGiven
        } else if self.topology.scope > Some(DisplayScope::SomeNodes)
            && self.stores.values().any(has_row)
        {
            NodeListing::ProbablyUnlisted
        } else {
            NodeListing::MaybeUnlisted
        }
    }

    /// Whether a node with this store's data may still be deployed. Of several stores with one
    /// address, only the last has the node.
    pub fn may_have_node(&self, store: &Store) -> bool {
        self.is_deployed(store) != Some(false) && !self.has_successor(store)
    }

    /// Whether PD lists this store as a Tombstone, or does not list it.
    pub fn is_store_removed(&self, id: StoreId) -> bool {
        self.stores.get(&id).is_none_or(|store| store.status == Some(StoreStatus::Tombstone))
    }

    /// Whether a later store has taken this store's address.
    pub fn has_successor(&self, store: &Store) -> bool {
        let is_successor = |other: &Store| {
            !store.meta.address.is_empty()
                && other.meta.address == store.meta.address
                && succession_order(other) > succession_order(store)
        };
        self.stores.values().any(is_successor)
    }

    /// Whether the files list every node of an engine, so that an unlisted one is not deployed.
    pub fn lists_all_nodes(&self, engine: Engine) -> bool {
        let Topology { nodes, scope, .. } = &self.topology;
        let stores = || self.stores.values().filter(|store| store.meta.engine == engine);

        // A file may lack its command. A filter then shows only in the nodes that must exist.
        let lacks_up_store =
            stores().any(|store| store.status == Some(StoreStatus::Up) && store.node.is_none());
        if self.topology.is_partial_in(TiupRole::from_engine(engine)) || lacks_up_store {
            return false;
        }
        let has_role = |role| nodes.values().any(|node| node.role() == Some(role));
        let has_all_roles =
            *scope == Some(DisplayScope::All) && has_role(TiupRole::Pd) && has_role(TiupRole::Tikv);
        has_all_roles || stores().any(|store| store.node.is_some())
    }

    /// Whether the files have stores or Regions. PD lists those only while it has a leader.
    pub fn has_lists_of_pd(&self) -> bool {
        !self.stores.is_empty() || !self.regions.is_empty()
    }

    /// The PD nodes whose state in TiUP's list contradicts PD's own answers. The rows have no time,
    /// so nothing tells which side is right.
    pub fn disputed_pd_nodes(&self) -> Vec<&String> {
        let members = &self.pd_members;
        if self.is_pd_leaderless() {
            return Vec::new();
        }
        let has_answered = self.has_answer_of_pd_leader() || members.values().any(|is_up| *is_up);
        // The reader leaves the members empty if the rows deny the majority of a PD that answers.
        // A node that is no member proves nothing, unless TiUP knows them all by other addresses.
        let has_all_members = self.topology.nodes_of(TiupRole::Pd).count() >= members.len();
        let denies_all = has_all_members && self.are_all_pd_nodes_down();
        let denies_majority = has_answered && (members.is_empty() || denies_all);
        let is_disputed = |(id, node): &(&String, &TiupNode)| match members.get(*id) {
            Some(true) => node.is_down(),
            Some(false) => node.is_up(),
            None => node.is_down() && denies_majority,
        };
        self.topology.nodes_of(TiupRole::Pd).filter(is_disputed).map(|(id, _)| id).collect()
    }

    /// Whether PD's health and TiUP's rows together show members that run without a leader. TiUP's
    /// check of a member needs a leader, so it then shows them all as Down. From 8.5.5 on, a member
    /// answers PD's own check by itself. TiUP: `pdapi.go:CheckHealth`. PD: `middleware.go`.
    pub fn is_pd_leaderless(&self) -> bool {
        const LOCAL_HEALTH_CHECK: Version = Version { major: 8, minor: 5, patch: 5 };
        let members = &self.pd_members;
        let healthy = members.values().filter(|is_up| **is_up).count();
        let version = self.topology.version.as_deref().and_then(Version::parse);
        // A PD with too few healthy members has no leader, whatever its release.
        let may_answer_without_leader =
            version >= Some(LOCAL_HEALTH_CHECK) || !has_pd_majority(healthy, members.len());

        healthy > 0
            && may_answer_without_leader
            && !self.has_answer_of_pd_leader()
            && self.topology.nodes_of(TiupRole::Pd).count() >= members.len()
            && self.are_all_pd_nodes_down()
    }

    /// Whether the files have a list that PD gives only while it has a leader.
    fn has_answer_of_pd_leader(&self) -> bool {
        self.has_lists_of_pd() || !self.listed_pd_members.is_empty()
    }

    /// Whether TiUP has reached no node of a PD that answers. Its list may then be from a machine
    /// that is cut off from the cluster, so none of its rows shows a fault.
    pub fn is_tiup_cut_off(&self) -> bool {
        self.are_all_pd_nodes_down() && !self.disputed_pd_nodes().is_empty()
    }

    fn are_all_pd_nodes_down(&self) -> bool {
        self.topology.nodes_of(TiupRole::Pd).all(|(_, node)| node.is_down())
    }

    /// The store that TiUP's node `id` runs, if PD lists it.
    pub fn store_of_node(&self, id: &str) -> Option<&Store> {
        self.stores.values().find(|store| store.node.as_deref() == Some(id))
    }
}
