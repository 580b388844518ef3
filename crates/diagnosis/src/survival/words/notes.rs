//! The texts below the table: what is wrong with the cluster, and what the table does not judge.

use sim::location::{host_and_port, is_pod};
use sim::store::Engine;
use text::{Lang, short_list, text};
use tiup_topology::Setting;

use crate::recovery::mislabeled::Mislabeled;
use crate::survival::settings::dr_auto_sync::DrAutoSync;
use crate::survival::settings::effects::{SettingEffect, refused_stores};
use crate::survival::{
    Component, Level, Outcome, PlannedTable, Survival, SurvivalRow, TopologyCheck, UnknownCause,
};

impl Survival {
    /// The notes on the labels that PD ignores, and on how to learn what is not known.
    pub fn notes(&self, lang: Lang) -> Vec<String> {
        let mut notes = Vec::new();
        for row in self.rows.iter().filter(|row| !row.is_pair && row.regions.loss().is_some()) {
            if let Some(label) = row.level.label()
                && self.is_ignored(label)
            {
                notes.push(text!(
                    lang,
                    "survival-label-ignored",
                    label,
                    kind = row.level.name(lang)
                ));
            }
        }

        let is_unplaced = |component| self.has_cause(&UnknownCause::Unplaced(component));
        let mut stores = self.nodes.tikv.values().chain(self.nodes.tiflash.values());
        if stores.any(|store| is_pod(host_and_port(&store.address).0)) {
            notes.push(text!(lang, "survival-pods"));
        } else if [Component::Pd, Component::Tso, Component::Tidb].into_iter().any(is_unplaced)
            && self.nodes.levels() != [Level::Machine]
        {
            notes.push(text!(lang, "survival-how-to-place"));
        }

        if !self.is_of_examples && self.nodes.pd_members.is_empty() {
            notes.push(text!(lang, "survival-no-members"));
        }
        if self.nodes.assumes_pd_is_up {
            notes.push(text!(lang, "survival-pd-assumed"));
        }
        if self.rows.iter().flat_map(SurvivalRow::losses).any(|loss| !loss.component.is_played()) {
            notes.push(text!(lang, "survival-not-played"));
        }
        notes
    }

    fn has_cause(&self, cause: &UnknownCause) -> bool {
        let mut cells = self.rows.iter().flat_map(SurvivalRow::cells);
        cells.any(|(_, outcome)| matches!(outcome, Outcome::Unknown(own) if own == cause))
    }
}

impl TopologyCheck {
    /// How many nodes of each component the topology has, such as "9 TiKV, 3 PD".
    pub fn node_counts(&self, lang: Lang) -> String {
        let topology = &self.topology;
        let counts = [
            (topology.stores_of(Engine::TiKv).len(), Component::Tikv),
            (topology.pd_members.len(), Component::Pd),
            (topology.tso_servers.as_ref().map_or(0, Vec::len), Component::Tso),
            (topology.tidb_servers.len(), Component::Tidb),
            (topology.stores_of(Engine::TiFlash).len(), Component::Tiflash),
        ];
        let present = counts.iter().filter(|(count, _)| *count > 0);
        let nodes: Vec<String> =
            present.map(|(count, component)| format!("{count} {}", component.name())).collect();
        lang.list(&nodes)
    }

    /// The notes below the table: first what is wrong with the topology, then the table's own.
    pub fn notes(&self, lang: Lang) -> Vec<String> {
        let topology = &self.topology;
        let mut notes = Vec::new();
        let refused = [Engine::TiKv, Engine::TiFlash]
            .map(|engine| refused_stores(topology, engine, self.release))
            .concat();
        if !refused.is_empty() {
            notes.push(text!(lang, "survival-refused-stores", stores = short_list(lang, &refused)));
        }
        notes.extend(self.dr_auto_sync_note(lang));
        if (self.voter_count() as u64) < topology.max_replicas {
            let count = self.voter_count();
            notes.push(text!(lang, "survival-few-voters", count, wanted = topology.max_replicas));
        }
        notes.extend(self.mislabeled_stores().iter().map(|mistake| self.describe(mistake, lang)));

        notes.extend(self.survival.notes(lang));
        if let Some(count) = PlannedTable::fewest_tiflash_replicas(&self.tables) {
            notes.push(text!(lang, "survival-tiflash-tables", count));
        }
        if let Some(version) = &topology.version
            && self.release == TopologyCheck::release_of(topology)
            && version != self.release.name()
        {
            let release = self.release.name();
            notes.push(text!(lang, "survival-other-release", version, release));
        }
        notes
    }

    fn dr_auto_sync_note(&self, lang: Lang) -> Option<String> {
        let mode = DrAutoSync::from_topology(&self.topology)?;
        let timeout = mode.timeout;
        Some(if mode.fits(&self.topology) {
            text!(lang, "survival-dr-pause", label = mode.label, dr = mode.dr.name, timeout)
        } else {
            text!(lang, "survival-dr-needs-rules", timeout)
        })
    }

    /// A mistake in the labels. A topology has no store IDs, so the stores go by their addresses.
    fn describe(&self, mistake: &Mislabeled, lang: Lang) -> String {
        let (Mislabeled::Missing { stores, .. } | Mislabeled::OneMachine { stores, .. }) = mistake;
        let metas = self.topology.stores.iter().filter(|store| stores.contains(&store.id));
        let addresses: Vec<&String> = metas.map(|store| &store.address).collect();
        mistake.text_with_names(&short_list(lang, &addresses), lang)
    }

    /// Everything that the table does not judge: first what no topology shows, and then the
    /// settings and sections of this one.
    pub fn unjudged_texts(&self, lang: Lang) -> Vec<String> {
        let mut texts =
            vec![text!(lang, "survival-unjudged-rules"), text!(lang, "survival-unjudged-disks")];
        let mut harmless = Vec::new();
        for setting in &self.topology.settings {
            match SettingEffect::from_setting(setting) {
                SettingEffect::Applied => {}
                SettingEffect::Harmless => harmless.push(setting_text(setting, lang)),
                SettingEffect::Doubtful => {
                    let setting = setting_text(setting, lang);
                    texts.push(text!(lang, "survival-unjudged-doubt", setting));
                }
            }
        }
        if !harmless.is_empty() {
            texts.push(text!(lang, "survival-unjudged-harmless", settings = lang.list(&harmless)));
        }

        let sections = self.topology.unjudged_sections.iter();
        let sections: Vec<String> = sections.map(|name| format!("`{name}`")).collect();
        if !sections.is_empty() {
            texts.push(text!(lang, "survival-unjudged-sections", sections = lang.list(&sections)));
        }
        texts
    }

    /// The names of the settings and sections in [`Self::unjudged_texts`].
    pub fn unjudged_names(&self) -> Vec<String> {
        let is_unjudged =
            |setting: &&Setting| SettingEffect::from_setting(setting) != SettingEffect::Applied;
        let settings =
            self.topology.settings.iter().filter(is_unjudged).map(|setting| &setting.name);
        settings.chain(&self.topology.unjudged_sections).cloned().collect()
    }

    /// Each setting that is not simulated, with its line.
    pub fn unsimulated_texts(&self, lang: Lang) -> Vec<String> {
        self.unsimulated_settings().into_iter().map(|setting| setting_text(setting, lang)).collect()
    }

    /// What TiUP's check of the labels would refuse.
    pub fn refusal_texts(&self, lang: Lang) -> Vec<String> {
        self.topology.label_refusals.iter().map(|refusal| refusal.text(lang)).collect()
    }
}

/// A setting's name, with its line if it is from the file.
fn setting_text(setting: &Setting, lang: Lang) -> String {
    match setting.line {
        0 => format!("`{}`", setting.name),
        line => text!(lang, "survival-setting", name = setting.name, line),
    }
}
