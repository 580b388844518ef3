//! Decides whether some files are about a topology, and whose settings count for it.

use cluster_snapshot::{Problem, Snapshot};
use sim::placement::RuleRole;
use text::{Lang, text};
use tiup_topology::{Topology, TopologyFile};

use super::settings::differences::{SettingDifference, adopt_other_pd_settings};
use super::settings::replication::ReplicationSettings;

/// A topology that is judged by itself, because the other files have at most PD's settings.
#[derive(Clone, Copy)]
pub struct TopologyInput<'a> {
    pub file: &'a TopologyFile,
    snapshot: &'a Snapshot,
}

impl<'a> TopologyInput<'a> {
    /// `None` if there is no topology, or the other files are about a running cluster's state.
    pub fn from_snapshot(snapshot: &'a Snapshot) -> Option<TopologyInput<'a>> {
        let input = TopologyInput { file: snapshot.topology_files.chosen()?, snapshot };
        let is_expected =
            |problem: &Problem| matches!(problem, Problem::NoStores | Problem::NoRegions);
        let shows_state = !snapshot.stores.is_empty()
            || !snapshot.regions.is_empty()
            || !snapshot.pd_members.is_empty()
            || !snapshot.recovery.is_empty()
            || !snapshot.log_matches.is_empty();
        // Such a rule would decide where replicas go, and only the Regions could show its effect.
        let has_own_rule = snapshot.rules.iter().any(|rule| {
            rule.role != RuleRole::Learner
                && (rule.name() != ("pd", "default") || !rule.constraints.is_empty())
        });
        let has_only_settings = input.has_pd_settings()
            && !shows_state
            && !has_own_rule
            && snapshot.problems.iter().all(is_expected);
        (snapshot.topology_files.are_only_input || has_only_settings).then_some(input)
    }

    /// Whether the settings that count are PD's own, and not the file's.
    pub fn has_pd_settings(self) -> bool {
        ReplicationSettings::from_pd_answers(self.snapshot).is_some()
    }

    /// The topology, with PD's own settings in place of the file's where the files have them.
    ///
    /// # Errors
    /// The message that says what is wrong with the file, or why PD's settings cannot be judged.
    pub fn topology(self, lang: Lang) -> Result<Topology, String> {
        let content = self.file.content.clone();
        let mut topology = content.map_err(|error| error.text(&self.file.name, lang))?;
        if let Some(settings) = ReplicationSettings::from_pd_answers(self.snapshot) {
            settings.apply_to(&mut topology, lang)?;
        }
        adopt_other_pd_settings(&mut topology, self.snapshot);
        Ok(topology)
    }

    /// A heading that says where the settings come from, and whether the user has changed them.
    pub fn settings_heading(self, are_changed: bool, lang: Lang) -> String {
        let file = &self.file.name;
        match (self.has_pd_settings(), are_changed) {
            (true, false) => text!(lang, "settings-from-pd"),
            (true, true) => text!(lang, "settings-changed-from-pd"),
            (false, false) => text!(lang, "settings-from-file", file),
            (false, true) => text!(lang, "settings-changed-from-file", file),
        }
    }

    /// The notes below that heading: each difference between PD and the file or, without PD's
    /// answer, the warning that there may be some.
    pub fn settings_notes(self, lang: Lang) -> Vec<String> {
        if !self.has_pd_settings() {
            return vec![text!(lang, "settings-first-start")];
        }
        let differences = SettingDifference::find_all(self.snapshot);
        differences.iter().map(|difference| difference.text(lang)).collect()
    }
}
