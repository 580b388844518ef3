//! The three settings from which PD makes its default placement rule.

use cluster_snapshot::Snapshot;
use sim::location::is_label_key;
use text::{Lang, text};
use tiup_topology::{MAX_LABELS, MAX_REPLICAS, Topology};

use super::set_command;

const MAX_REPLICAS_NAME: &str = "max-replicas";
const LOCATION_LABELS_NAME: &str = "location-labels";
const ISOLATION_LEVEL_NAME: &str = "isolation-level";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicationSettings {
    pub max_replicas: u64,
    pub location_labels: Vec<String>,
    /// Empty if there is none.
    pub isolation_level: String,
}

impl ReplicationSettings {
    /// The names that `pd-ctl config set` has for them.
    pub const NAMES: [&str; 3] = [MAX_REPLICAS_NAME, LOCATION_LABELS_NAME, ISOLATION_LEVEL_NAME];

    pub fn from_topology(topology: &Topology) -> ReplicationSettings {
        ReplicationSettings {
            max_replicas: topology.max_replicas,
            location_labels: topology.location_labels.clone(),
            isolation_level: topology.isolation_level.clone(),
        }
    }

    /// PD's own settings, if its answers have all three. With placement rules, PD follows its
    /// default rule, even if someone has made that differ from the configuration.
    pub(in crate::survival) fn from_pd_answers(snapshot: &Snapshot) -> Option<ReplicationSettings> {
        if let Some(rule) = snapshot.rules.iter().find(|rule| rule.name() == ("pd", "default")) {
            return Some(ReplicationSettings {
                max_replicas: rule.count,
                location_labels: rule.location_labels.clone(),
                isolation_level: rule.isolation_level.clone(),
            });
        }
        let config = &snapshot.config;
        Some(ReplicationSettings {
            max_replicas: config.max_replicas?,
            location_labels: config.location_labels.clone()?,
            isolation_level: config.isolation_level.clone()?,
        })
    }

    /// The values as pd-ctl takes them, in the order of [`Self::NAMES`].
    pub fn values(&self) -> [String; 3] {
        let labels = self.location_labels.join(",");
        [self.max_replicas.to_string(), labels, self.isolation_level.clone()]
    }

    /// Changes one setting to a value that a user has typed. Its name may begin with
    /// `replication.`, as in a topology.
    ///
    /// # Errors
    /// The message for an unknown name, or for a count that is no number.
    pub fn set(&mut self, name: &str, value: &str, lang: Lang) -> Result<(), String> {
        let value = value.trim();
        match name.strip_prefix("replication.").unwrap_or(name) {
            MAX_REPLICAS_NAME => {
                self.max_replicas = value.parse().map_err(|_| bad_replica_count(lang))?;
            }
            LOCATION_LABELS_NAME => {
                // People paste a list as YAML or JSON has it, or type it with Chinese commas.
                let is_separator = |c: char| c.is_whitespace() || ",，、[]\"'".contains(c);
                self.location_labels.clear();
                for label in value.split(is_separator).filter(|label| !label.is_empty()) {
                    if !self.location_labels.iter().any(|other| other == label) {
                        self.location_labels.push(label.to_owned());
                    }
                }
            }
            ISOLATION_LEVEL_NAME => value.clone_into(&mut self.isolation_level),
            _ => return Err(text!(lang, "settings-unknown-name", name)),
        }
        Ok(())
    }

    /// Gives a topology these settings.
    ///
    /// # Errors
    /// The message that says why PD would refuse them, or why they cannot be judged.
    pub fn apply_to(&self, topology: &mut Topology, lang: Lang) -> Result<(), String> {
        if !(1..=MAX_REPLICAS).contains(&self.max_replicas) {
            return Err(bad_replica_count(lang));
        }
        if self.location_labels.len() > MAX_LABELS {
            return Err(text!(lang, "settings-many-labels", most = MAX_LABELS));
        }
        if let Some(label) = self.location_labels.iter().find(|label| !is_label_key(label)) {
            return Err(text!(lang, "settings-bad-label", label));
        }
        if !self.admits_isolation_level(&self.isolation_level) {
            return Err(text!(lang, "settings-bad-isolation", level = self.isolation_level));
        }
        self.overwrite(topology);
        Ok(())
    }

    /// Like [`Self::apply_to`], for settings that are known to be valid.
    pub(in crate::survival) fn overwrite(&self, topology: &mut Topology) {
        if self.location_labels != topology.location_labels {
            // TiUP's check of the labels was about the `location-labels` in the file.
            topology.label_refusals.clear();
        }
        topology.max_replicas = self.max_replicas;
        topology.location_labels.clone_from(&self.location_labels);
        topology.isolation_level.clone_from(&self.isolation_level);
    }

    /// These settings, with the one of this `name` taken from `other`. An isolation level that is
    /// no longer among the labels is cleared.
    pub(super) fn with_value_of(&self, name: &str, other: &ReplicationSettings) -> Self {
        let mut changed = self.clone();
        match name {
            MAX_REPLICAS_NAME => changed.max_replicas = other.max_replicas,
            LOCATION_LABELS_NAME => changed.location_labels.clone_from(&other.location_labels),
            _ => changed.isolation_level.clone_from(&other.isolation_level),
        }
        if !changed.admits_isolation_level(&changed.isolation_level) {
            changed.isolation_level.clear();
        }
        changed
    }

    /// The commands that take a running PD from the `old` settings to these.
    pub fn commands_from(&self, old: &ReplicationSettings) -> Vec<String> {
        let mut commands = Vec::new();
        let mut old = old.clone();
        // PD refuses labels that lack its present isolation level, so that has to go first.
        if !self.admits_isolation_level(&old.isolation_level) {
            old.isolation_level.clear();
            commands.push(set_command(ISOLATION_LEVEL_NAME, ""));
        }
        let changes = self.values().into_iter().zip(old.values());
        for (name, (value, old_value)) in Self::NAMES.into_iter().zip(changes) {
            if value != old_value {
                commands.push(set_command(name, &value));
            }
        }
        commands
    }

    /// PD: `ReplicationConfig.Validate`.
    fn admits_isolation_level(&self, level: &str) -> bool {
        level.is_empty() || self.location_labels.iter().any(|label| label == level)
    }
}

fn bad_replica_count(lang: Lang) -> String {
    text!(lang, "settings-bad-replicas", most = MAX_REPLICAS)
}
