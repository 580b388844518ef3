//! Reads the topology file from which TiUP deploys a cluster: also as the `meta.yaml` that TiUP
//! keeps, and as the output of `tiup cluster show-config`.
//!
//! Start at [`Topology::parse`]. [`yaml`] turns the text into a tree, also for the console's files.
//! TiUP: `pkg/cluster/spec`.

mod config;
mod error;
mod label_check;
mod read;
pub mod yaml;

use sim::location::{Labels, host_and_port};
use sim::placement::Rule;
use sim::store::{Engine, StoreMeta};
use text::{Lang, text};

pub use error::{ErrorCause, TopologyError};
pub use label_check::LabelRefusal;
pub use read::is_topology;

/// The most TiKV and TiFlash stores that a topology may have.
pub const MAX_STORES: usize = 300;

/// The highest `max-replicas` that a topology may have.
pub const MAX_REPLICAS: u64 = 9;

/// The largest file that is read as a topology.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// The plan of a cluster. It says nothing about the state of a running one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topology {
    /// TiKV and TiFlash, numbered from 1.
    pub stores: Vec<StoreMeta>,
    pub pd_members: Vec<Server>,
    pub tidb_servers: Vec<Server>,
    pub max_replicas: u64,
    pub location_labels: Vec<String>,
    /// Empty if there is none.
    pub isolation_level: String,
    /// The `tidb_version` of a `meta.yaml`, without its `v`.
    pub version: Option<String>,
    /// The further settings that can move replicas or leaders, each name once.
    pub settings: Vec<Setting>,
    /// Why TiUP would not deploy it without `--no-labels`.
    pub label_refusals: Vec<LabelRefusal>,
}

/// A member of PD, or a TiDB server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server {
    pub address: String,
    /// The `labels` in its configuration.
    pub labels: Labels,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The full name, such as `schedule.max-store-down-time`.
    pub name: String,
    /// `None` for a list.
    pub value: Option<String>,
    pub line: usize,
}

/// A file that looks like a topology, and what came of reading it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopologyFile {
    pub name: String,
    pub content: Result<Topology, TopologyError>,
}

impl TopologyFile {
    /// The message for someone who wants a diagnosis of this file.
    pub fn lack_of_state(&self, lang: Lang) -> String {
        text!(lang, "topology-no-state", file = self.name)
    }
}

impl Topology {
    /// The placement rule that PD makes of the settings.
    pub fn default_rule(&self) -> Rule {
        Rule {
            location_labels: self.location_labels.clone(),
            isolation_level: self.isolation_level.clone(),
            ..Rule::pd_default(self.max_replicas)
        }
    }

    pub fn stores_of(&self, engine: Engine) -> Vec<&StoreMeta> {
        self.stores.iter().filter(|store| store.engine == engine).collect()
    }
}

impl Server {
    pub fn host(&self) -> &str {
        let (host, _port) = host_and_port(&self.address);
        host
    }
}
