//! Takes the nodes and the settings that matter out of a topology file, and ignores the rest.

use sim::StoreId;
use sim::limits::MAX_PD_MEMBERS;
use sim::location::{Labels, is_label_key};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreMeta};

use crate::config::{Config, MAX_NAME_CHARS};
use crate::error::{ErrorCause, TopologyError};
use crate::label_check::{LabelRefusal, check_tikv_labels};
use crate::yaml::{self, Node, Value};
use crate::{MAX_REPLICAS, MAX_STORES, Server, Setting, Topology};

/// Where a file has the nodes of a component, and what their keys are called.
struct Section {
    name: &'static str,
    port_key: &'static str,
    default_port: u16,
    /// The key of the configuration with the labels, in a node and in `server_configs`.
    own_config: &'static str,
    shared_config: &'static str,
    /// The name of the labels in that configuration.
    labels: &'static str,
}

const TIKV: Section = Section {
    name: "tikv_servers",
    port_key: "port",
    default_port: 20_160,
    own_config: "config",
    shared_config: "tikv",
    labels: "server.labels",
};
const TIFLASH: Section = Section {
    name: "tiflash_servers",
    port_key: "flash_service_port",
    default_port: 3_930,
    own_config: "learner_config",
    shared_config: "tiflash-learner",
    labels: "server.labels",
};
const PD: Section = Section {
    name: "pd_servers",
    port_key: "client_port",
    default_port: 2_379,
    own_config: "config",
    shared_config: "pd",
    labels: "labels",
};
const TIDB: Section = Section {
    name: "tidb_servers",
    port_key: "port",
    default_port: 4_000,
    own_config: "config",
    shared_config: "tidb",
    labels: "labels",
};

const MAX_REPLICAS_KEY: &str = "replication.max-replicas";
const LOCATION_LABELS_KEY: &str = "replication.location-labels";
const ISOLATION_LEVEL_KEY: &str = "replication.isolation-level";

/// PD's default.
const DEFAULT_MAX_REPLICAS: u64 = 3;

/// The sections of PD's configuration that decide where replicas and leaders go.
const PD_SCHEDULING: [&str; 4] =
    ["schedule.", "replication.", "replication-mode.", "label-property."];

/// The settings of TiKV that decide which store leads, or how much data PD gives it.
const TIKV_SCHEDULING: [&str; 7] = [
    "raftstore.capacity",
    "raftstore.raft-base-tick-interval",
    "raftstore.raft-election-timeout-ticks",
    "raftstore.raft-heartbeat-ticks",
    "raftstore.raft-max-election-timeout-ticks",
    "raftstore.raft-min-election-timeout-ticks",
    "raftstore.raft-store-max-leader-lease",
];

/// One entry of a section. TiUP calls it an instance.
struct Instance<'a> {
    node: &'a Node,
    address: String,
    /// Those of `server_configs`, and over them its own.
    labels: Labels,
    config: Config<'a>,
}

/// Whether a text is meant as a topology: a line begins with the section of TiKV, TiFlash or PD.
pub fn is_topology(text: &str) -> bool {
    let is_section = |key: &str| [TIKV.name, TIFLASH.name, PD.name].contains(&key);
    let mut keys = text.split(['\n', '\r']).filter_map(|line| line.split_once(':'));
    keys.any(|(key, _)| is_section(key.trim().trim_matches(['"', '\''])))
}

impl Topology {
    /// Reads a topology file, a `meta.yaml`, or the output of `tiup cluster show-config`.
    ///
    /// # Errors
    /// The first mistake, or the limit that the cluster exceeds.
    pub fn parse(text: &str) -> Result<Topology, TopologyError> {
        let document = yaml::parse(&without_preamble(text))?;
        let root = document.get("topology").unwrap_or(&document);
        let version = document.get("tidb_version").and_then(Node::text);

        let tikv = read_section(root, &TIKV)?;
        let mut tiflash = read_section(root, &TIFLASH)?;
        // A compute node of disaggregated TiFlash holds no replicas.
        tiflash.retain(|instance| !is_compute_node(instance.node));
        let pd = read_section(root, &PD)?;
        let tidb = read_section(root, &TIDB)?;
        for (instances, section) in [(&tikv, &TIKV), (&pd, &PD)] {
            if instances.is_empty() {
                return Err(ErrorCause::NoCluster(section.name).into());
            }
        }
        check_addresses([&tikv, &tiflash, &pd].into_iter().flatten())?;

        let mut topology = Topology {
            stores: store_list(&tikv, &tiflash),
            pd_members: pd.iter().map(Instance::server).collect(),
            tidb_servers: tidb.iter().map(Instance::server).collect(),
            version: version.map(|version| version.trim_start_matches('v').to_owned()),
            ..Topology::default()
        };
        // PD takes these settings from whichever member starts the cluster, so any member's count.
        let shared_pd_config = Config::read(root.get("server_configs"), PD.shared_config)?;
        let pd_config = joined_configs(shared_pd_config, &pd);
        topology.read_replication(&pd_config)?;
        topology.check_limits()?;

        let shared_tikv_config = Config::read(root.get("server_configs"), TIKV.shared_config)?;
        topology.settings =
            further_settings(&pd_config, &joined_configs(shared_tikv_config, &tikv));

        if pd.iter().any(|member| member.config.get(LOCATION_LABELS_KEY).is_some()) {
            topology.label_refusals.push(LabelRefusal::SetOnMember);
        }
        let configs: Vec<_> = tikv.iter().map(|store| (&*store.address, &store.config)).collect();
        topology.label_refusals.extend(check_tikv_labels(&configs, &topology.location_labels));
        Ok(topology)
    }

    /// Checks that the cluster can be judged and simulated.
    ///
    /// # Errors
    /// The limit that it exceeds.
    pub fn check_limits(&self) -> Result<(), ErrorCause> {
        if self.stores.len() > MAX_STORES {
            return Err(ErrorCause::TooManyStores(self.stores.len()));
        }
        if self.pd_members.len() as u64 > MAX_PD_MEMBERS {
            return Err(ErrorCause::TooManyPdMembers(self.pd_members.len()));
        }
        let rule = self.default_rule();
        if !self.stores_of(Engine::TiKv).iter().any(|store| rule.admits_new_peer(store)) {
            return Err(ErrorCause::NoUsableStore);
        }
        Ok(())
    }

    fn read_replication(&mut self, config: &Config<'_>) -> Result<(), TopologyError> {
        self.max_replicas = DEFAULT_MAX_REPLICAS;
        if let Some(node) = config.get(MAX_REPLICAS_KEY) {
            let count = node.text().and_then(|text| text.parse().ok());
            let count = count.filter(|count| (1..=MAX_REPLICAS).contains(count));
            self.max_replicas = count.ok_or_else(|| ErrorCause::BadReplicaCount.at(node))?;
        }

        if let Some(node) = config.get(LOCATION_LABELS_KEY) {
            let Value::List(items) = &node.value else {
                return Err(ErrorCause::NotList(LOCATION_LABELS_KEY).at(node));
            };
            for item in items {
                let key = item.text().unwrap_or_default().to_owned();
                if !is_label_key(&key) {
                    return Err(ErrorCause::BadLabel(key).at(item));
                }
                if !self.location_labels.contains(&key) {
                    self.location_labels.push(key);
                }
            }
        }

        // With another level, PD does not start. PD: `ReplicationConfig.Validate`.
        if let Some(node) = config.get(ISOLATION_LEVEL_KEY) {
            let level = node.text().unwrap_or_default().to_owned();
            if !level.is_empty() && !self.location_labels.contains(&level) {
                return Err(ErrorCause::BadIsolationLevel.at(node));
            }
            self.isolation_level = level;
        }
        Ok(())
    }
}

impl Instance<'_> {
    fn server(&self) -> Server {
        Server { address: self.address.clone(), labels: self.labels.clone() }
    }
}

/// Empties the lines before the first key, where a copy of `show-config` has the shell's prompt and
/// TiUP's "Starting component". The other lines keep their numbers.
fn without_preamble(text: &str) -> String {
    let is_key = |key: &str| key.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    let begins_with_key = |line: &str| line.split_once(':').is_some_and(|(key, _)| is_key(key));
    let Some(first_key) = text.lines().position(begins_with_key) else { return text.to_owned() };

    let mut lines: Vec<&str> = text.lines().collect();
    for line in &mut lines[..first_key] {
        // An indented line belongs to the document. If it is misplaced, the error says so.
        if !line.starts_with([' ', '\t']) && !is_topology(line) {
            *line = "";
        }
    }
    lines.join("\n")
}

fn read_section<'a>(root: &'a Node, section: &Section) -> Result<Vec<Instance<'a>>, TopologyError> {
    let Some(list) = root.get(section.name) else { return Ok(Vec::new()) };
    let Value::List(nodes) = &list.value else {
        return Err(ErrorCause::NotList(section.name).at(list));
    };
    let shared_config = Config::read(root.get("server_configs"), section.shared_config)?;
    let shared_labels = shared_config.labels(section.labels)?;

    let mut instances = Vec::new();
    for node in nodes {
        // In `meta.yaml`, TiUP marks a store that is being scaled in. PD is moving its data away.
        if node.get("offline").and_then(Node::text) == Some("true") {
            continue;
        }
        let config = Config::read(Some(node), section.own_config)?;
        let mut labels = shared_labels.clone();
        labels.extend(config.labels(section.labels)?);
        instances.push(Instance { node, address: read_address(node, section)?, labels, config });
    }
    Ok(instances)
}

fn read_address(node: &Node, section: &Section) -> Result<String, TopologyError> {
    let is_host = |host: &&str| {
        let has_valid_chars = host.chars().all(|c| c.is_ascii_alphanumeric() || "-_.:".contains(c));
        has_valid_chars && (1..=MAX_NAME_CHARS).contains(&host.len()) && !host.starts_with('-')
    };
    // An IPv6 address has several colons. With one, a port was written into the host.
    let has_no_port = |host: &&str| host.matches(':').count() != 1;
    let host_node = node.get("host");
    let host = host_node.and_then(Node::text).filter(is_host).filter(has_no_port);
    let host =
        host.ok_or_else(|| ErrorCause::BadHost(section.name).at(host_node.unwrap_or(node)))?;

    let mut port = section.default_port;
    if let Some(node) = node.get(section.port_key) {
        let given = node.text().and_then(|text| text.parse::<u16>().ok());
        let given = given.ok_or_else(|| ErrorCause::BadPort(section.port_key).at(node))?;
        // TiUP takes 0 for the default.
        if given > 0 {
            port = given;
        }
    }
    Ok(if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") })
}

fn is_compute_node(node: &Node) -> bool {
    let config = Config::read(Some(node), "config").unwrap_or_default();
    config.get("flash.disaggregated_mode").and_then(Node::text) == Some("tiflash_compute")
}

fn check_addresses<'a>(
    instances: impl Iterator<Item = &'a Instance<'a>>,
) -> Result<(), TopologyError> {
    let mut addresses = SortedSet::new();
    for instance in instances {
        if !addresses.insert(&instance.address) {
            return Err(ErrorCause::SameAddress(instance.address.clone()).at(instance.node));
        }
    }
    Ok(())
}

fn store_list(tikv: &[Instance<'_>], tiflash: &[Instance<'_>]) -> Vec<StoreMeta> {
    let tikv = tikv.iter().map(|instance| (Engine::TiKv, instance));
    let tiflash = tiflash.iter().map(|instance| (Engine::TiFlash, instance));

    // PD compares labels without regard to case, so the zones `a` and `A` get one spelling.
    let mut spellings: SortedMap<(String, String), String> = SortedMap::new();
    let mut stores = Vec::new();
    for (id, (engine, instance)) in (1..).zip(tikv.chain(tiflash)) {
        let mut labels = Labels::new();
        for (key, value) in &instance.labels {
            let lowercase = (key.to_ascii_lowercase(), value.to_ascii_lowercase());
            let spelling = spellings.get(&lowercase).unwrap_or(value).clone();
            spellings.insert(lowercase, spelling.clone());
            labels.insert(key.clone(), spelling);
        }
        stores.push(StoreMeta {
            id: StoreId(id),
            engine,
            address: instance.address.clone(),
            labels,
        });
    }
    stores
}

/// The shared configuration of a component, followed by those of its instances.
fn joined_configs<'a>(mut shared: Config<'a>, instances: &[Instance<'a>]) -> Config<'a> {
    for instance in instances {
        shared.entries.extend(instance.config.entries.iter().cloned());
    }
    shared
}

/// The settings that can move replicas or leaders, except those that make the default rule.
fn further_settings(pd: &Config<'_>, tikv: &Config<'_>) -> Vec<Setting> {
    let of_pd = pd.entries.iter().filter(|(name, node)| {
        let is_default =
            name == "replication.enable-placement-rules" && node.text() == Some("true");
        PD_SCHEDULING.iter().any(|section| name.starts_with(section))
            && ![MAX_REPLICAS_KEY, LOCATION_LABELS_KEY, ISOLATION_LEVEL_KEY].contains(&&**name)
            && !is_default
    });
    let of_tikv = tikv.entries.iter().filter(|(name, _)| TIKV_SCHEDULING.contains(&&**name));

    let mut names = SortedSet::new();
    let mut settings = Vec::new();
    for (name, node) in of_pd.chain(of_tikv) {
        if names.insert(name) {
            let value = node.text().map(str::to_owned);
            settings.push(Setting { name: name.clone(), value, line: node.line });
        }
    }
    settings
}
