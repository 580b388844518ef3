//! Chooses the settings that decide where replicas go, or whether writes commit after a failure.
//!
//! TiUP passes any name on to the component, and PD only warns of one that it does not know. So a
//! name that looks like such a setting, misspelled or in the wrong place, is chosen too.

use sim::sorted::{SortedSet, StableSort};

use crate::config::{Config, MergedConfig, name_below};
use crate::error::{ErrorCause, TopologyError};
use crate::replication::{ISOLATION_LEVEL_KEY, LOCATION_LABELS_KEY, MAX_REPLICAS_KEY};
use crate::schema::COMPONENTS;
use crate::yaml::Node;
use crate::{MAX_SETTINGS, Setting};

/// A program with a configuration file of its own.
pub(crate) struct Component {
    /// Its key in `server_configs`.
    pub(crate) name: &'static str,
    /// The key of its configuration in a node.
    pub(crate) own_key: &'static str,
    /// The map with its labels.
    pub(crate) labels: Option<&'static str>,
    /// The settings that decide, and the sections of which all settings do.
    deciding: &'static [&'static str],
    /// Further settings that decide, but only who leads, and how soon a failure is noticed.
    timing: &'static [&'static str],
    /// The top-level keys that are known, where the component's other keys are worth naming.
    known_sections: Option<&'static [&'static str]>,
}

/// PD: `Config` in `server/config`.
pub(crate) const PD: Component = Component {
    labels: Some("labels"),
    deciding: &[
        "schedule",
        "replication",
        "replication-mode",
        "label-property",
        "micro-service",
        "enable-local-tso",
        "force-new-cluster",
    ],
    timing: &["election-interval", "enable-prevote", "lease", "tick-interval"],
    known_sections: Some(&[
        "advertise-client-urls",
        "advertise-peer-urls",
        "auto-compaction-mode",
        "auto-compaction-retention",
        "client-urls",
        "cluster-version",
        "controller",
        "dashboard",
        "data-dir",
        "initial-cluster",
        "initial-cluster-state",
        "initial-cluster-token",
        "join",
        "keyspace",
        "log",
        "log-file",
        "log-level",
        "max-concurrent-tso-proxy-streamings",
        "max-request-bytes",
        "metering",
        "metric",
        "name",
        "pd-server",
        "peer-urls",
        "quota-backend-bytes",
        "security",
        "tso-proxy-recv-from-client-timeout",
        "tso-save-interval",
        "tso-update-physical-interval",
    ]),
    ..Component::other("pd")
};

/// TiKV: `TikvConfig`, and `Config` in `raftstore`. The settings decide which store leads, when a
/// replica counts as down, and how much data a store takes.
pub(crate) const TIKV: Component = Component {
    labels: Some("server.labels"),
    deciding: &[
        "raftstore.allow-unsafe-vote-after-start",
        "raftstore.capacity",
        "raftstore.disk-hang-timeout",
        "raftstore.unsafe-disable-check-quorum",
        "storage.reserve-raft-space",
        "storage.reserve-space",
    ],
    timing: &[
        "raftstore.allow-remove-leader",
        "raftstore.hibernate-regions",
        "raftstore.leader-transfer-max-log-lag",
        "raftstore.max-peer-down-duration",
        "raftstore.pd-heartbeat-tick-interval",
        "raftstore.pd-store-heartbeat-tick-interval",
        "raftstore.prevote",
        "raftstore.raft-base-tick-interval",
        "raftstore.raft-election-timeout-ticks",
        "raftstore.raft-heartbeat-ticks",
        "raftstore.raft-max-election-timeout-ticks",
        "raftstore.raft-min-election-timeout-ticks",
        "raftstore.raft-store-max-leader-lease",
    ],
    known_sections: Some(&[
        "abort-on-panic",
        "backup",
        "causal-ts",
        "cdc",
        "coprocessor",
        "coprocessor-v2",
        "enable-io-snoop",
        "gc",
        "import",
        "in-memory-engine",
        "log",
        "log-backup",
        "log-file",
        "log-format",
        "log-level",
        "log-rotation-size",
        "log-rotation-timespan",
        "memory",
        "memory-usage-high-water",
        "memory-usage-limit",
        "metric",
        "panic-when-unexpected-key-or-data",
        "pd",
        "pessimistic-txn",
        "quota",
        "raft-engine",
        "raftdb",
        "raftstore",
        "readpool",
        "resolved-ts",
        "resource-control",
        "resource-metering",
        "rocksdb",
        "security",
        "server",
        "slow-log-file",
        "slow-log-threshold",
        "split",
        "storage",
    ]),
    ..Component::other("tikv")
};

/// The TiKV inside TiFlash, which receives the replicas.
pub(crate) const TIFLASH_LEARNER: Component =
    Component { name: "tiflash-learner", own_key: "learner_config", ..TIKV };
pub(crate) const TIFLASH: Component = Component {
    deciding: &["capacity", "main.capacity", "flash.disaggregated_mode"],
    ..Component::other("tiflash")
};
pub(crate) const TIDB: Component = Component { labels: Some("labels"), ..Component::other("tidb") };
pub(crate) const TSO: Component = Component {
    labels: Some("labels"),
    deciding: &["enable-local-tso"],
    timing: &["lease"],
    ..Component::other("tso")
};
pub(crate) const SCHEDULING: Component = Component {
    deciding: &["schedule", "replication"],
    timing: &["lease"],
    ..Component::other("scheduling")
};

/// A name with one of these parts was meant for another component, or for TiUP.
const MISPLACED_PARTS: &[&str] = &[
    "schedule",
    "replication",
    "replication-mode",
    "label-property",
    "max-replicas",
    "location-labels",
    "isolation-level",
    "raftstore",
    "pd_mode",
    "manage_host",
    "ssh_port",
];

/// The settings of PD and TiKV that decide only who leads, and how soon a failure is noticed.
pub fn timing_settings() -> impl Iterator<Item = &'static str> {
    PD.timing.iter().chain(TIKV.timing).copied()
}

/// The configurations of a component and of its nodes.
pub(crate) struct ComponentConfigs<'a> {
    component: &'a Component,
    shared: Config<'a>,
    /// One for each node. Without nodes, it has one that is empty, so that `shared` still counts.
    own: Vec<Config<'a>>,
}

impl Component {
    /// A component of which no setting decides.
    pub(crate) const fn other(name: &'static str) -> Component {
        Component {
            name,
            own_key: "config",
            labels: None,
            deciding: &[],
            timing: &[],
            known_sections: None,
        }
    }

    fn all_deciding(&self) -> impl Iterator<Item = &'static str> {
        self.deciding.iter().chain(self.timing).copied()
    }

    fn chooses(&self, name: &str, location_labels: &[String]) -> bool {
        let label = self.labels.and_then(|labels| name_below(name, labels));
        let parts: Vec<&str> = label.unwrap_or(name).split('.').collect();
        let is_in_known_section =
            self.known_sections.is_some_and(|sections| sections.contains(&parts[0]));

        let decides = self.all_deciding().any(|deciding| resembles(&parts, deciding));
        let unexplained = if is_in_known_section { &parts[1..] } else { &parts[..] };
        let is_misplaced = unexplained.iter().any(|part| MISPLACED_PARTS.contains(part));
        if label.is_some() {
            return decides || is_misplaced;
        }

        let has_store_labels = self.labels.is_some() || self.name == TIFLASH.name;
        let is_location_label = |part: &&str| location_labels.iter().any(|label| label == part);
        let is_unread_label = has_store_labels
            && (resembles(&parts, "labels") || parts.last().is_some_and(is_location_label));
        let is_unknown = !is_in_known_section
            && (self.known_sections.is_some() || COMPONENTS.contains(&parts[0]));
        decides || is_misplaced || is_unread_label || is_unknown
    }

    /// Whether a name is exactly that of a deciding setting, or is in a deciding section.
    fn is_deciding(&self, name: &str) -> bool {
        self.all_deciding().any(|own| name == own || name_below(name, own).is_some())
    }

    /// The name that a [`Setting`] has.
    fn full_name(&self, name: &str) -> String {
        if [PD.name, TIKV.name].contains(&self.name) && self.is_deciding(name) {
            return name.to_owned();
        }
        format!("{}.{name}", self.name)
    }
}

impl<'a> ComponentConfigs<'a> {
    pub(crate) fn read(
        root: &'a Node,
        component: &'a Component,
        nodes: impl IntoIterator<Item = &'a Node>,
    ) -> Result<ComponentConfigs<'a>, TopologyError> {
        let shared = Config::read(root.get("server_configs"), component.name)?;
        let own = nodes.into_iter().map(|node| Config::read(Some(node), component.own_key));
        let mut own: Vec<Config<'a>> = own.collect::<Result<_, _>>()?;
        if own.is_empty() {
            own.push(Config::default());
        }
        Ok(ComponentConfigs { component, shared, own })
    }

    pub(crate) fn component(&self) -> &Component {
        self.component
    }

    pub(crate) fn has_shared_settings(&self) -> bool {
        !self.shared.is_empty()
    }

    /// The configuration of each node. There is always at least one.
    pub(crate) fn merged(&self) -> impl Iterator<Item = MergedConfig<'_>> {
        self.own.iter().map(|own| MergedConfig { shared: &self.shared, own })
    }

    /// The chosen settings, in the order of their lines.
    pub(crate) fn settings(
        &self,
        location_labels: &[String],
    ) -> Result<Vec<Setting>, TopologyError> {
        let mut names = SortedSet::new();
        for (name, node) in self.entries() {
            if names.insert(name) && names.len() > MAX_SETTINGS {
                return Err(ErrorCause::TooManySettings.at(node));
            }
        }

        let chosen = names.into_iter().filter(|name| self.component.chooses(name, location_labels));
        let mut settings: Vec<Setting> = chosen.filter_map(|name| self.setting(name)).collect();
        settings.retain(|setting| !is_in_default_rule(setting));
        settings.stable_sort_by_key(|setting| setting.line);
        Ok(settings)
    }

    /// Refuses capital letters in the names that decide. PD's TOML library ignores their case, but
    /// PD then resets each setting that it does not find by its exact name: it follows
    /// `Replication.max-replicas`, and drops `Replication.location-labels`.
    /// PD: `ReplicationConfig.Adjust`.
    pub(crate) fn check_lowercase(&self) -> Result<(), TopologyError> {
        for (name, node) in self.entries() {
            let section = name.split('.').next().unwrap_or(name);
            let is_section = |known: &str| known.eq_ignore_ascii_case(section);
            let decides = self.component.all_deciding().any(is_section);
            // The keys of the labels are the user's own.
            let fixed_part = if decides { name } else { section };
            if (decides || self.component.labels.is_some_and(is_section))
                && fixed_part.contains(|c: char| c.is_ascii_uppercase())
            {
                return Err(ErrorCause::NotLowercase(fixed_part.to_owned()).at(node));
            }
        }
        Ok(())
    }

    fn entries(&self) -> impl Iterator<Item = (&str, &'a Node)> {
        self.shared.entries().chain(self.own.iter().flat_map(Config::entries))
    }

    /// `None` for a deciding setting of which no node gets a value.
    fn setting(&self, name: &str) -> Option<Setting> {
        let values: Vec<Option<&Node>> = self.merged().map(|config| config.get(name)).collect();
        let Some(first) = values.iter().copied().flatten().next() else {
            // A misplaced key has no value if the lines that belong below it have stayed behind.
            let (_, node) = self.entries().find(|(other, _)| *other == name)?;
            return (!self.component.is_deciding(name)).then(|| Setting {
                name: self.component.full_name(name),
                value: None,
                line: node.line,
                differs_among_nodes: false,
            });
        };
        let is_same = |value: &Option<&Node>| value.is_some_and(|node| node.has_same_value(first));
        Some(Setting {
            name: self.component.full_name(name),
            value: first.text().map(str::to_owned),
            line: first.line,
            differs_among_nodes: !values.iter().all(is_same),
        })
    }
}

/// Whether [`Topology::default_rule`](crate::Topology::default_rule) already stands for a setting.
fn is_in_default_rule(setting: &Setting) -> bool {
    let enables_rules = setting.name == "replication.enable-placement-rules"
        && setting.value.as_deref() == Some("true")
        && !setting.differs_among_nodes;
    enables_rules
        || [MAX_REPLICAS_KEY, LOCATION_LABELS_KEY, ISOLATION_LEVEL_KEY].contains(&&*setting.name)
}

/// Whether some consecutive parts of a name spell `known`, apart from their case, `_` for `-`, and
/// one typing mistake.
fn resembles(parts: &[&str], known: &str) -> bool {
    let plain = |name: &str| name.to_ascii_lowercase().replace('_', "-");
    let known = plain(known);
    // The mistake may be a dot too few or too many.
    let count = known.split('.').count();
    let lengths = (count - 1).max(1)..=count + 1;
    lengths.flat_map(|length| parts.windows(length)).any(|window| {
        let written = plain(&window.join("."));
        written.len().abs_diff(known.len()) <= 1 && strsim::osa_distance(&written, &known) <= 1
    })
}
