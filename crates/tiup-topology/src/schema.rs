//! The keys that TiUP knows, and the check that a file has no others. A misspelled or wrongly
//! indented key would otherwise take its settings or stores away unnoticed.
//!
//! The lists have the keys of every release from 1.0.0 to 1.17.2, because an old `meta.yaml` keeps
//! keys such as `imported`. TiUP: `ParseTopologyYaml`, `Specification`, `ClusterMeta`.

use crate::error::{ErrorCause, TopologyError};
use crate::yaml::{Node, Value};

const META_KEYS: &[&str] =
    &["user", "tidb_version", "last_ops_ver", "enable_tls", "firewall", "topology"];

/// The top-level keys of a topology.
const SECTIONS: &[&str] = &[
    "global",
    "monitored",
    "component_versions",
    "component_sources",
    "server_configs",
    "tidb_servers",
    "tikv_servers",
    "tikv_worker_servers",
    "tiflash_servers",
    "tiproxy_servers",
    "pd_servers",
    "tso_servers",
    "scheduling_servers",
    "resource_manager_servers",
    "router_servers",
    "tidb_dashboard_servers",
    "pump_servers",
    "drainer_servers",
    "cdc_servers",
    "kvcdc_servers",
    "tispark_masters",
    "tispark_workers",
    "monitoring_servers",
    "grafana_servers",
    "alertmanager_servers",
    "pending_grafana_entry_cleanups",
];

const GLOBAL_KEYS: &[&str] = &[
    "user",
    "group",
    "ssh_port",
    "ssh_type",
    "enable_tls",
    "listen_host",
    "deploy_dir",
    "data_dir",
    "log_dir",
    "resource_control",
    "os",
    "arch",
    "custom",
    "systemd_mode",
    "pd_mode",
];

/// The keys of `server_configs`.
pub(crate) const COMPONENTS: &[&str] = &[
    "pd",
    "tikv",
    "tiflash",
    "tiflash-learner",
    "tidb",
    "tso",
    "scheduling",
    "resource_manager",
    "router",
    "tikv_worker",
    "tidb_dashboard",
    "tiproxy",
    "pump",
    "drainer",
    "cdc",
    "kvcdc",
    "grafana",
    "ng_monitoring",
];

/// The keys that a node has in each [`Section`].
const NODE_KEYS: &[&str] = &[
    "host",
    "manage_host",
    "ssh_port",
    "ignore_exporter",
    "deploy_dir",
    "log_dir",
    "source",
    "numa_node",
    "config",
    "arch",
    "os",
];

/// A top-level key with the nodes of a component.
pub(crate) struct Section {
    pub(crate) name: &'static str,
    pub(crate) port_key: &'static str,
    pub(crate) default_port: u16,
    /// The keys of a node besides its port and [`NODE_KEYS`].
    further_keys: &'static [&'static str],
}

pub(crate) const TIKV: Section = Section {
    name: "tikv_servers",
    port_key: "port",
    default_port: 20_160,
    further_keys: &[
        "listen_host",
        "advertise_addr",
        "status_port",
        "advertise_status_addr",
        "data_dir",
        "offline",
        "numa_cores",
        "imported",
        "patched",
        "resource_control",
    ],
};
pub(crate) const TIFLASH: Section = Section {
    name: "tiflash_servers",
    port_key: "flash_service_port",
    default_port: 3_930,
    further_keys: &[
        "tcp_port",
        "http_port",
        "flash_proxy_port",
        "flash_proxy_status_port",
        "metrics_port",
        "data_dir",
        "tmp_path",
        "offline",
        "numa_cores",
        "learner_config",
        "imported",
        "patched",
        "resource_control",
    ],
};
pub(crate) const PD: Section = Section {
    name: "pd_servers",
    port_key: "client_port",
    default_port: 2_379,
    further_keys: &[
        "listen_host",
        "advertise_client_addr",
        "advertise_peer_addr",
        "name",
        "peer_port",
        "data_dir",
        "imported",
        "patched",
        "resource_control",
    ],
};
pub(crate) const TIDB: Section = Section {
    name: "tidb_servers",
    port_key: "port",
    default_port: 4_000,
    further_keys: &[
        "listen_host",
        "advertise_address",
        "status_port",
        "numa_cores",
        "imported",
        "patched",
        "resource_control",
    ],
};
pub(crate) const TSO: Section = Section {
    name: "tso_servers",
    port_key: "port",
    default_port: 3_379,
    further_keys: &["listen_host", "advertise_listen_addr", "name", "data_dir"],
};
pub(crate) const SCHEDULING: Section = Section { name: "scheduling_servers", ..TSO };

/// Checks the keys of a file, and returns its topology: the document itself, or the key `topology`
/// of a `meta.yaml`.
pub(crate) fn checked_topology(document: &Node) -> Result<&Node, TopologyError> {
    let has_section = SECTIONS.iter().any(|section| document.get(section).is_some());
    let is_meta = document.get("topology").is_some()
        || (document.get("tidb_version").is_some() && !has_section);
    if is_meta {
        check_keys(document, "meta.yaml", META_KEYS)?;
    }

    let root = document.get("topology").unwrap_or(document);
    check_keys(root, "topology", SECTIONS)?;
    for (_, section) in root.entries() {
        check_no_nested_section(section)?;
    }
    if let Some(global) = root.get("global") {
        check_options(global, "global", GLOBAL_KEYS)?;
    }
    if let Some(configs) = root.get("server_configs") {
        check_keys(configs, "server_configs", COMPONENTS)?;
    }
    Ok(root)
}

impl Section {
    pub(crate) fn check_node(&self, node: &Node) -> Result<(), TopologyError> {
        check_options(node, self.name, &[NODE_KEYS, &[self.port_key], self.further_keys].concat())
    }
}

/// Checks that the value of `name` is a map with known keys only.
fn check_keys(map: &Node, name: &str, known: &[&str]) -> Result<(), TopologyError> {
    if !matches!(map.value, Value::Map(_)) {
        return Err(ErrorCause::NotMap(name.to_owned()).at(map));
    }
    match map.entries().iter().find(|(key, _)| !known.contains(&key.as_str())) {
        Some((key, value)) => Err(ErrorCause::UnknownKey(key.clone()).at(value)),
        None => Ok(()),
    }
}

/// Checks the keys of `global` or of a node, and that none has slipped below another, such as
/// `config` below `resource_control`.
fn check_options(map: &Node, name: &str, known: &[&str]) -> Result<(), TopologyError> {
    check_keys(map, name, known)?;
    let takes_any_key = |key: &str| ["config", "learner_config", "custom"].contains(&key);
    let options = map.entries().iter().filter(|(key, _)| !takes_any_key(key));
    let mut nested = options.flat_map(|(_, value)| value.entries());
    match nested.find(|(key, _)| known.contains(&key.as_str())) {
        Some((key, value)) => Err(ErrorCause::IndentedKey(key.clone()).at(value)),
        None => Ok(()),
    }
}

/// Checks that no section is indented into another. If the line `tiflash_servers:` slips into the
/// last TiKV's `config`, the file is still valid YAML, and the TiFlash nodes become TiKV stores.
fn check_no_nested_section(node: &Node) -> Result<(), TopologyError> {
    if let Value::List(items) = &node.value {
        return items.iter().try_for_each(check_no_nested_section);
    }
    // `global.custom` is TiUP's place for the user's anchors, which may have any name.
    for (key, value) in node.entries().iter().filter(|(key, _)| key != "custom") {
        // `global` is also a word in the configurations of other programs.
        if key != "global" && SECTIONS.contains(&key.as_str()) {
            return Err(ErrorCause::IndentedKey(key.clone()).at(value));
        }
        check_no_nested_section(value)?;
    }
    Ok(())
}
