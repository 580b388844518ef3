//! Sorts a topology's further settings by what they can do to a green cell of the table.
//!
//! A setting is harmless only if it is listed here. So one that is new or misspelled turns green
//! cells into "not known". PD: `pkg/schedule/config/config.go`.

use sim::Release;
use sim::release::EngineLabel;
use sim::store::Engine;
use tiup_topology::{Setting, Topology, timing_settings};

use super::{dr_auto_sync, value_of};
use crate::survival::{Component, SurvivalRow, UnknownCause};

const STRICT_LABELS: &str = "replication.strictly-match-label";

/// The beginnings of the names of the settings that are harmless whatever their value. So are all
/// [`timing_settings`].
const HARMLESS: &[&str] = &[
    // These decide which replica leads, and how soon another one takes over.
    "label-property.",
    "schedule.leader-schedule-",
    "schedule.slow-store-",
    // These even out the load, and PD never gives up isolation for that.
    "schedule.hot-region",
    "schedule.max-movable-hot-peer-size",
    "schedule.region-schedule-limit",
    "schedule.region-score-formula-version",
    "schedule.schedulers",
    "schedule.tolerant-size-ratio",
    // These split and merge Regions.
    "schedule.enable-cross-table-merge",
    "schedule.enable-one-way-merge",
    "schedule.enable-tikv-split-region",
    "schedule.max-merge-region-",
    "schedule.merge-schedule-limit",
    "schedule.split-merge-interval",
    // These decide when and how fast PD moves a replica, and not where to.
    "micro-service.enable-scheduling-fallback",
    "replication.enable-placement-rules-cache",
    "schedule.enable-joint-consensus",
    "schedule.enable-remove-down-replica",
    "schedule.enable-replace-offline-replica",
    "schedule.max-pending-peer-count",
    "schedule.max-store-down-time",
    "schedule.max-store-preparing-time",
    "schedule.patrol-region-",
    "schedule.store-limit-mode",
    "schedule.store-limit-version",
    // These say when a disk is full. The table always assumes that no disk is.
    "raftstore.capacity",
    "schedule.high-space-ratio",
    "schedule.low-space-ratio",
    "storage.latest.capacity",
    "storage.main.capacity",
    "storage.reserve-",
    // These only report.
    "schedule.enable-debug-metrics",
    "schedule.enable-diagnostic",
    "schedule.enable-heartbeat-",
];

/// The prefixes to strip before a setting is looked up. These components share settings with PD or
/// TiKV.
const SERVICES: [&str; 4] = ["scheduling.", "tiflash-learner.", "tiflash.", "tso."];

/// The beginnings of the names of the settings that concern only the stores.
const OF_STORES: [&str; 4] = ["raftstore.", "replication", "schedule.", "tikv."];

/// The limits that are harmless unless they are 0, at which PD adds no replica.
const HARMLESS_LIMITS: [&str; 3] = [
    "schedule.max-snapshot-count",
    "schedule.replica-schedule-limit",
    "schedule.scheduler-max-waiting-operator",
];

/// The switches that are harmless at their default, which is given here.
const HARMLESS_DEFAULTS: [(&str, &str); 6] = [
    ("replication.enable-placement-rules", "true"),
    ("schedule.enable-location-replacement", "true"),
    ("schedule.enable-make-up-replica", "true"),
    ("schedule.enable-remove-extra-replica", "true"),
    ("schedule.enable-witness", "false"),
    ("schedule.halt-scheduling", "false"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::survival) enum SettingEffect {
    /// The table follows it.
    Applied,
    /// The table does not follow it, and it cannot turn a cell red.
    Harmless,
    /// The table does not follow it, and it may turn a cell red.
    Doubtful,
}

/// A setting because of which a green cell in one column may be wrong.
pub(in crate::survival) struct SettingDoubt {
    name: String,
    column: Component,
}

impl SettingEffect {
    pub(in crate::survival) fn from_setting(setting: &Setting) -> SettingEffect {
        let of_service = SERVICES.iter().find_map(|service| setting.name.strip_prefix(service));
        let name = of_service.unwrap_or(&setting.name);
        if timing_settings().any(|timing| timing == name)
            || HARMLESS.iter().any(|beginning| name.starts_with(beginning))
        {
            return SettingEffect::Harmless;
        }
        let (Some(value), false) = (setting.value.as_deref(), setting.differs_among_nodes) else {
            return SettingEffect::Doubtful;
        };

        let is_above_zero = value.parse::<u64>().is_ok_and(|limit| limit > 0);
        let value = value.to_ascii_lowercase();
        if setting.name == STRICT_LABELS || dr_auto_sync::is_applied(&setting.name) {
            SettingEffect::Applied
        } else if (HARMLESS_LIMITS.contains(&name) && is_above_zero)
            || HARMLESS_DEFAULTS.contains(&(name, value.as_str()))
        {
            SettingEffect::Harmless
        } else {
            SettingEffect::Doubtful
        }
    }
}

/// The doubts that follow from a topology's settings.
pub(in crate::survival) fn find_doubts(topology: &Topology, release: Release) -> Vec<SettingDoubt> {
    let mut doubts = Vec::new();
    for (engine, column) in [(Engine::TiKv, Component::Tikv), (Engine::TiFlash, Component::Tiflash)]
    {
        if !refused_stores(topology, engine, release).is_empty() {
            doubts.push(SettingDoubt { name: STRICT_LABELS.to_owned(), column });
        }
    }
    for setting in &topology.settings {
        if SettingEffect::from_setting(setting) == SettingEffect::Doubtful {
            let doubt = |&column| SettingDoubt { name: setting.name.clone(), column };
            doubts.extend(concerned_columns(&setting.name).iter().map(doubt));
        }
    }
    doubts
}

/// The columns that a setting may concern, as far as its name tells.
fn concerned_columns(name: &str) -> &'static [Component] {
    if name.starts_with("tiflash") {
        &[Component::Tiflash]
    } else if OF_STORES.iter().any(|beginning| name.starts_with(beginning)) {
        &[Component::Tikv, Component::Tiflash]
    } else {
        &[Component::Tikv, Component::Pd, Component::Tiflash]
    }
}

/// The addresses of the stores of one engine that PD refuses because of `strictly-match-label`.
pub(in crate::survival) fn refused_stores(
    topology: &Topology,
    engine: Engine,
    release: Release,
) -> Vec<&String> {
    if !value_of(topology, STRICT_LABELS).is_some_and(|value| value.eq_ignore_ascii_case("true")) {
        return Vec::new();
    }
    let rule = topology.default_rule();
    let is_engine_checked = || release.behaviors().engine_label == EngineLabel::Checked;
    let stores = topology.stores_of(engine).into_iter();
    let refused =
        stores.filter(|store| rule.check_strict_labels(store, is_engine_checked).is_err());
    refused.map(|store| &store.address).collect()
}

impl SettingDoubt {
    pub(in crate::survival) fn mark_cells_unknown(&self, rows: &mut [SurvivalRow]) {
        let cause = UnknownCause::Setting(self.name.clone());
        for row in rows {
            if let Some(outcome) = row.cell_mut(self.column) {
                outcome.mark_unknown_if_green(&cause);
            }
        }
    }
}
