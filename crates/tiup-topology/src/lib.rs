//! Reads the topology file from which TiUP deploys a cluster: also as the `meta.yaml` that TiUP
//! keeps, and as the output of `tiup cluster show-config`.
//!
//! Start at [`Topology::parse`]. [`yaml`] turns the text into a tree, also for the console's files.
//! `schema` has the keys that TiUP knows, and `settings` chooses the settings that matter.
//! TiUP: `pkg/cluster/spec`.

mod config;
mod error;
mod instance;
mod label_check;
mod machines;
mod read;
mod replication;
mod schema;
mod settings;
mod surroundings;
pub mod yaml;

use sim::location::Labels;
use sim::placement::Rule;
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreMeta};

pub use error::{ErrorCause, TopologyError};
pub use label_check::LabelRefusal;
pub use settings::timing_settings;
pub use surroundings::is_topology;

/// The most TiKV and TiFlash stores that a topology may have.
pub const MAX_STORES: usize = 300;

/// The highest `max-replicas` that a topology may have.
pub const MAX_REPLICAS: u64 = 9;

/// The largest file that is read as a topology.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// The most nodes in one section.
const MAX_NODES: usize = 1_000;

/// The most labels of a node, and the most `location-labels`.
pub const MAX_LABELS: usize = 32;

/// The most characters in a host's name, and in a label's key or value.
const MAX_NAME_CHARS: usize = 100;

/// The most different settings of one component.
const MAX_SETTINGS: usize = 1_000;

/// The most characters in the full name of a setting. Each name has a copy of the keys above it.
const MAX_SETTING_NAME_CHARS: usize = 200;

/// The plan of a cluster. It says nothing about the state of a running one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topology {
    /// TiKV and TiFlash, numbered from 1.
    pub stores: Vec<StoreMeta>,
    /// Empty for an excerpt that has PD's settings, but not its members.
    pub pd_members: Vec<Server>,
    pub tidb_servers: Vec<Server>,
    /// `Some` if only these servers give out timestamps, and PD does not. There may be none.
    pub tso_servers: Option<Vec<Server>>,
    /// The name of a node's machine by the node's address, if that is not the address's host.
    /// Nodes on several hosts are on one machine if they share a `manage_host` and its SSH port.
    pub machines: SortedMap<String, String>,
    /// Each `host` and `manage_host` in the file, also in the sections that are not judged.
    pub hosts: SortedSet<String>,
    pub max_replicas: u64,
    pub location_labels: Vec<String>,
    /// Empty if there is none.
    pub isolation_level: String,
    /// The `tidb_version` of a `meta.yaml`, without its `v`.
    pub version: Option<String>,
    /// The further settings that decide where replicas go or whether writes commit, and the names
    /// that look like one. Each name occurs once.
    pub settings: Vec<Setting>,
    /// The top-level keys whose content is not read, such as `cdc_servers`.
    pub unjudged_sections: Vec<String>,
    /// Why TiUP would not deploy it without `--no-labels`.
    pub label_refusals: Vec<LabelRefusal>,
}

/// A member of PD, a TiDB server, or a TSO server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server {
    pub address: String,
    /// Its `name`, if the file gives one.
    pub name: Option<String>,
    /// The `labels` in its configuration.
    pub labels: Labels,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The full name, such as `schedule.max-store-down-time` or `raftstore.capacity`. Unless it is
    /// one of those of PD and TiKV that decide, it begins with its key in `server_configs`:
    /// `tiflash.storage.main.capacity`, or the misspelled `pd.replicaton.max-replicas`.
    pub name: String,
    /// The value that the first node with this setting gets. `None` for a list, and for a
    /// misplaced key without a value.
    pub value: Option<String>,
    /// The line of that value; 0 if it is not from the file.
    pub line: usize,
    /// Whether another node of the component gets another value, or none.
    pub differs_among_nodes: bool,
}

/// A file that looks like a topology, and what came of reading it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopologyFile {
    pub name: String,
    pub content: Result<Topology, TopologyError>,
}

impl TopologyFile {
    /// Whether both files describe the same cluster, in whichever lines.
    pub fn has_same_content(&self, other: &TopologyFile) -> bool {
        let without_lines = |file: &TopologyFile| {
            let mut content = file.content.clone();
            if let Ok(topology) = &mut content {
                // The hosts of unjudged sections, such as Grafana's, make no other cluster.
                topology.hosts = SortedSet::new();
                for setting in &mut topology.settings {
                    setting.line = 0;
                }
            }
            content
        };
        without_lines(self) == without_lines(other)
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
