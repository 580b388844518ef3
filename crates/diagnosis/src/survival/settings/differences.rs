//! Compares the settings in a topology with those that PD has.
//!
//! PD reads them from its file only at its first start, and keeps its own from then on
//! (`PersistOptions.Reload`). So `edit-config` changes only the file, and pd-ctl only PD.

use cluster_snapshot::Snapshot;
use text::{Lang, text};
use tiup_topology::{Setting, Topology};

use super::commands::parse_setting;
use super::replication::ReplicationSettings;
use super::{DR_MODE, set_command, value_of};

/// A setting that has one value in PD, and another in the topology.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettingDifference {
    pub name: &'static str,
    pub in_pd: String,
    pub in_file: String,
    /// The commands that give PD the file's value.
    pub commands: Vec<String>,
}

impl SettingDifference {
    /// The differences between PD's answers and the topology among the files, in the order in which
    /// PD accepts their commands.
    pub fn find_all(snapshot: &Snapshot) -> Vec<SettingDifference> {
        let Some(topology) = snapshot.topology_files.topology() else { return Vec::new() };
        let mut differences = Vec::new();
        if let Some(in_pd) = ReplicationSettings::from_pd_answers(snapshot) {
            differences = of_replication(&in_pd, &ReplicationSettings::from_topology(topology));
        }

        for (name, in_pd) in other_pd_settings(snapshot) {
            if let Some(in_file) = value_of(topology, name)
                && !is_same_value(name, &in_pd, in_file)
            {
                let commands = vec![set_command(name, in_file)];
                let in_file = in_file.to_owned();
                differences.push(SettingDifference { name, in_pd, in_file, commands });
            }
        }
        differences
    }

    pub fn text(&self, lang: Lang) -> String {
        let quote = |value: &str| match value {
            "" => text!(lang, "settings-no-value"),
            value => format!("`{value}`"),
        };
        let (in_pd, in_file) = (quote(&self.in_pd), quote(&self.in_file));
        let commands = self.commands.join(" && ");
        text!(lang, "settings-differ", name = self.name, in_pd, in_file, commands)
    }
}

fn of_replication(
    in_pd: &ReplicationSettings,
    in_file: &ReplicationSettings,
) -> Vec<SettingDifference> {
    let mut differences = Vec::new();
    let pairs = in_pd.values().into_iter().zip(in_file.values());
    let mut current = in_pd.clone();
    for (name, (pd_value, file_value)) in ReplicationSettings::NAMES.into_iter().zip(pairs) {
        if pd_value == file_value {
            continue;
        }
        let next = current.with_value_of(name, in_file);
        let commands = next.commands_from(&current);
        // New labels may have cleared the isolation level already, which is still a difference.
        let commands =
            if commands.is_empty() { vec![set_command(name, &file_value)] } else { commands };
        differences.push(SettingDifference {
            name,
            in_pd: pd_value,
            in_file: file_value,
            commands,
        });
        current = next;
    }
    differences
}

/// Whether two values mean the same, as `30m` and `1800s` do.
fn is_same_value(name: &str, first: &str, second: &str) -> bool {
    let parsed = parse_setting(name, first);
    first.eq_ignore_ascii_case(second)
        || (parsed.is_some() && parsed == parse_setting(name, second))
}

/// The further settings that PD's answers have, by their names in a topology.
fn other_pd_settings(snapshot: &Snapshot) -> Vec<(&'static str, String)> {
    let config = &snapshot.config;
    let number = |value: Option<u64>| value.map(|value| value.to_string());
    let switch = |value: Option<bool>| value.map(|value| value.to_string());
    let mode = |is_on| if is_on { "dr-auto-sync" } else { "majority" }.to_owned();
    let ratio = |thousandths: u64| (thousandths as f64 / 1_000.0).to_string();
    let answers = [
        ("replication.enable-placement-rules", switch(config.has_placement_rules)),
        (DR_MODE, config.is_dr_auto_sync.map(mode)),
        ("schedule.halt-scheduling", switch(config.is_halted)),
        ("schedule.leader-schedule-limit", number(config.leader_schedule_limit)),
        ("schedule.low-space-ratio", config.low_space_ratio.map(ratio)),
        (
            "schedule.max-store-down-time",
            config.max_store_down_ms.map(|ms| format!("{}s", ms / 1_000)),
        ),
        ("schedule.region-schedule-limit", number(config.region_schedule_limit)),
        ("schedule.replica-schedule-limit", number(config.replica_schedule_limit)),
    ];
    answers.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
}

/// Gives a topology the further settings that PD's answers have.
pub(in crate::survival) fn adopt_other_pd_settings(topology: &mut Topology, snapshot: &Snapshot) {
    for (name, value) in other_pd_settings(snapshot) {
        if value_of(topology, name).is_some_and(|in_file| is_same_value(name, &value, in_file)) {
            continue;
        }
        topology.settings.retain(|setting| setting.name != name);
        topology.settings.push(Setting {
            name: name.to_owned(),
            value: Some(value),
            line: 0,
            differs_among_nodes: false,
        });
    }
}
