//! Where a topology file puts the nodes of a running cluster, which PD's answers do not say.
//!
//! A masked file has no topology, and stores [`PlannedNodes`] instead. Renaming a field changes the
//! format of that file.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use tiup_topology::{Server, Topology};

/// The labels of each server of a role, by its address.
pub type PlannedServers = BTreeMap<String, BTreeMap<String, String>>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedNodes {
    /// See [`Topology::machines`].
    pub machines: BTreeMap<String, String>,
    pub pd_members: PlannedServers,
    pub tidb_servers: PlannedServers,
    /// See [`Topology::tso_servers`].
    pub tso_servers: Option<PlannedServers>,
}

impl PlannedNodes {
    pub fn from_topology(topology: &Topology) -> PlannedNodes {
        let by_address = |servers: &[Server]| -> PlannedServers {
            let labels = |server: &Server| server.labels.clone().into_iter().collect();
            servers.iter().map(|server| (server.address.clone(), labels(server))).collect()
        };
        PlannedNodes {
            machines: topology.machines.clone().into_iter().collect(),
            pd_members: by_address(&topology.pd_members),
            tidb_servers: by_address(&topology.tidb_servers),
            tso_servers: topology.tso_servers.as_deref().map(by_address),
        }
    }

    pub fn is_empty(&self) -> bool {
        *self == PlannedNodes::default()
    }

    /// The address and the labels of every server.
    pub(crate) fn servers(&self) -> impl Iterator<Item = (&String, &BTreeMap<String, String>)> {
        self.pd_members.iter().chain(&self.tidb_servers).chain(self.tso_servers.iter().flatten())
    }

    /// The same nodes under other names. `label` gives a label's new key and value.
    #[must_use]
    pub fn renamed(
        &self,
        address: impl Fn(&str) -> String,
        machine: impl Fn(&str) -> String,
        label: impl Fn(&str, &str) -> (String, String),
    ) -> PlannedNodes {
        let rename = |servers: &PlannedServers| {
            let mut renamed = PlannedServers::new();
            for (server, labels) in servers {
                let labels = labels.iter().map(|(key, value)| label(key, value));
                renamed.insert(address(server), labels.collect());
            }
            renamed
        };
        let machines = self.machines.iter().map(|(node, name)| (address(node), machine(name)));
        PlannedNodes {
            machines: machines.collect(),
            pd_members: rename(&self.pd_members),
            tidb_servers: rename(&self.tidb_servers),
            tso_servers: self.tso_servers.as_ref().map(rename),
        }
    }
}
