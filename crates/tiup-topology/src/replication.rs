//! Reads the three settings of which PD makes its default placement rule.

use sim::location::is_label_key;
use sim::placement::DEFAULT_MAX_REPLICAS;

use crate::config::MergedConfig;
use crate::error::{ErrorCause, TopologyError};
use crate::yaml::Value;
use crate::{MAX_LABELS, MAX_NAME_CHARS, MAX_REPLICAS};

pub(crate) const MAX_REPLICAS_KEY: &str = "replication.max-replicas";
pub(crate) const LOCATION_LABELS_KEY: &str = "replication.location-labels";
pub(crate) const ISOLATION_LEVEL_KEY: &str = "replication.isolation-level";

pub(crate) struct Replication {
    pub(crate) max_replicas: u64,
    pub(crate) location_labels: Vec<String>,
    pub(crate) isolation_level: String,
}

impl Replication {
    pub(crate) fn read(config: MergedConfig<'_>) -> Result<Replication, TopologyError> {
        let mut max_replicas = DEFAULT_MAX_REPLICAS;
        if let Some(node) = config.get(MAX_REPLICAS_KEY) {
            let count = node.text().and_then(|text| text.parse().ok());
            let count = count.filter(|count| (1..=MAX_REPLICAS).contains(count));
            max_replicas = count.ok_or_else(|| ErrorCause::BadReplicaCount.at(node))?;
        }

        let location_labels = read_location_labels(config)?;

        // With another level, PD does not start. PD: `ReplicationConfig.Validate`.
        let mut isolation_level = String::new();
        if let Some(node) = config.get(ISOLATION_LEVEL_KEY) {
            let is_valid = |level: &String| level.is_empty() || location_labels.contains(level);
            let level = node.text().map(str::to_owned).filter(is_valid);
            isolation_level = level.ok_or_else(|| ErrorCause::BadIsolationLevel.at(node))?;
        }
        Ok(Replication { max_replicas, location_labels, isolation_level })
    }

    /// The name of the first setting that has another value in `other`.
    pub(crate) fn first_difference(&self, other: &Replication) -> Option<&'static str> {
        if self.max_replicas != other.max_replicas {
            Some(MAX_REPLICAS_KEY)
        } else if self.location_labels != other.location_labels {
            Some(LOCATION_LABELS_KEY)
        } else if self.isolation_level != other.isolation_level {
            Some(ISOLATION_LEVEL_KEY)
        } else {
            None
        }
    }
}

fn read_location_labels(config: MergedConfig<'_>) -> Result<Vec<String>, TopologyError> {
    let Some(node) = config.get(LOCATION_LABELS_KEY) else { return Ok(Vec::new()) };
    let Value::List(items) = &node.value else {
        return Err(ErrorCause::NotList(LOCATION_LABELS_KEY).at(node));
    };
    if items.len() > MAX_LABELS {
        return Err(ErrorCause::TooManyLabels.at(node));
    }

    let mut labels = Vec::new();
    for item in items {
        let key = item.text().unwrap_or_default().to_owned();
        if !is_label_key(&key) {
            return Err(ErrorCause::BadLabel(key).at(item));
        }
        if key.len() > MAX_NAME_CHARS {
            return Err(ErrorCause::LongName.at(item));
        }
        if !labels.contains(&key) {
            labels.push(key);
        }
    }
    Ok(labels)
}
