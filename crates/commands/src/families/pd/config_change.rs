//! Prints the arguments of `pd-ctl config set`, which the module `config` parses.

use std::fmt::{self, Display};

use sim::Setting;
use sim::command::ReplicationOption;

use crate::read::words::{Span, Thousandths};

/// An option of PD and its new value. It is displayed as it is typed: `max-store-down-time 10m`.
pub struct ConfigChange {
    option: &'static str,
    value: String,
}

impl ConfigChange {
    pub(super) fn new(option: &'static str, value: impl Display) -> Self {
        ConfigChange { option, value: value.to_string() }
    }

    pub fn from_location_labels(labels: &[String]) -> Self {
        Self::new("location-labels", labels.join(","))
    }

    pub fn from_isolation_level(level: &str) -> Self {
        Self::new("isolation-level", level)
    }

    pub fn from_setting(setting: Setting) -> Self {
        match setting {
            Setting::MaxStoreDownTime(ms) => Self::new("max-store-down-time", Span(ms)),
            Setting::MaxMergeRegionSize(mib) => Self::new("max-merge-region-size", mib),
            Setting::MaxMergeRegionKeys(keys) => Self::new("max-merge-region-keys", keys),
            Setting::SplitMergeInterval(ms) => Self::new("split-merge-interval", Span(ms)),
            Setting::LeaderScheduleLimit(value) => Self::new("leader-schedule-limit", value),
            Setting::RegionScheduleLimit(value) => Self::new("region-schedule-limit", value),
            Setting::ReplicaScheduleLimit(value) => Self::new("replica-schedule-limit", value),
            Setting::HotRegionScheduleLimit(value) => Self::new("hot-region-schedule-limit", value),
            Setting::MaxPendingPeerCount(value) => Self::new("max-pending-peer-count", value),
            Setting::MaxSnapshotCount(value) => Self::new("max-snapshot-count", value),
            Setting::StrictlyMatchLabel(is_strict) => Self::new("strictly-match-label", is_strict),
            Setting::LowSpaceRatio(value) => Self::new("low-space-ratio", Thousandths(value)),
            Setting::HighSpaceRatio(value) => Self::new("high-space-ratio", Thousandths(value)),
            Setting::MergeScheduleLimit(limit) => Self::new("merge-schedule-limit", limit),
        }
    }

    /// The replication mode, or an option of DR Auto-Sync.
    pub fn from_replication(option: &ReplicationOption) -> Self {
        let (name, value) = match option {
            ReplicationOption::Mode(mode) => return Self::new("replication-mode", mode.name()),
            ReplicationOption::LabelKey(key) => ("label-key", key.clone()),
            ReplicationOption::Primary(label) => ("primary", label.clone()),
            ReplicationOption::Dr(label) => ("dr", label.clone()),
            ReplicationOption::PrimaryReplicas(count) => ("primary-replicas", count.to_string()),
            ReplicationOption::DrReplicas(count) => ("dr-replicas", count.to_string()),
            ReplicationOption::WaitStoreTimeout(ms) => {
                ("wait-store-timeout", Span(*ms).to_string())
            }
        };
        Self::new("replication-mode", format!("dr-auto-sync {name} {value}"))
    }

    /// The whole command that makes this change.
    pub(super) fn line(&self) -> String {
        format!("pd-ctl config set {self}")
    }
}

impl Display for ConfigChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A shell passes an empty value only if it is quoted.
        let value = if self.value.is_empty() { "\"\"" } else { &self.value };
        write!(f, "{} {value}", self.option)
    }
}
