//! The labels in PD's record of a store, which `pd-ctl store label` and a restart both write.
//! PD: `server/cluster/cluster.go:{UpdateStoreLabels, DeleteStoreLabel, putStoreImpl}`.

use super::Pd;
use crate::base::ids::{EventId, Millis, StoreId};
use crate::base::release::{EngineLabel, PdCommands, RestartLabels};
use crate::base::sorted::SortedMap;
use crate::base::store::{Engine, StoreMeta};
use crate::proto::config_fault::{ConfigFault, Unsupported};
use crate::proto::setting::LabelChange;

type Labels = SortedMap<String, String>;

impl Pd {
    pub(super) fn labels_after(
        &self,
        store: StoreId,
        change: &LabelChange,
    ) -> Result<Labels, ConfigFault> {
        let meta = &self.stores.get(&store).ok_or(ConfigFault::InvalidStore(store))?.meta;
        let mut labels = meta.labels.clone();
        merge(&mut labels, "engine", meta.label("engine"));
        match change {
            LabelChange::Merge(new) | LabelChange::Rewrite(new) => {
                if matches!(change, LabelChange::Rewrite(_)) {
                    labels.clear();
                }
                for (key, value) in new {
                    check_label(key, value)?;
                    merge(&mut labels, key, value);
                }
            }
            LabelChange::Delete(key) => {
                self.check_offered(PdCommands::DeleteLabel, "store label --delete", "6.3.0")?;
                labels.remove(key).ok_or_else(|| ConfigFault::NoSuchLabel(key.clone()))?;
            }
        }
        // `StoreMeta` keeps the engine apart from the other labels.
        if labels.remove("engine").unwrap_or_default() != meta.label("engine") {
            return Err(ConfigFault::NotSimulated(Unsupported::EngineLabel));
        }
        self.check_location_labels(&StoreMeta { labels: labels.clone(), ..meta.clone() })?;
        Ok(labels)
    }

    /// With `strictly-match-label`, a store has each location label and no other. PD checks that
    /// only when it writes the labels, so stores that run are not affected by the setting.
    /// PD: `cluster.go:checkStoreLabels`.
    pub(super) fn check_location_labels(&self, store: &StoreMeta) -> Result<(), ConfigFault> {
        if !self.config.strictly_match_label {
            return Ok(());
        }
        let wanted = &self.default_rule().location_labels;
        if let Some(key) = wanted.iter().find(|key| store.label(key).is_empty()) {
            return Err(ConfigFault::MissingLocationLabel(key.clone()));
        }
        let mut keys: Vec<&str> = store.labels.keys().map(String::as_str).collect();
        if store.engine == Engine::TiFlash && self.knobs.is(EngineLabel::Checked) {
            keys.push("engine");
        }
        match keys.into_iter().find(|key| !wanted.iter().any(|wanted| wanted == key)) {
            Some(key) => Err(ConfigFault::ForeignLabel(key.to_owned())),
            None => Ok(()),
        }
    }

    /// The labels of a known store that registers again, with those of its configuration.
    pub(super) fn labels_after_restart(&self, meta: &StoreMeta) -> Labels {
        let mut labels = self.stores[&meta.id].meta.labels.clone();
        if labels == meta.labels || self.knobs.is(RestartLabels::Replaced) {
            return meta.labels.clone();
        }
        meta.labels.iter().for_each(|(key, value)| merge(&mut labels, key, value));
        labels
    }

    pub(super) fn set_labels(
        &mut self,
        now: Millis,
        store: StoreId,
        labels: Labels,
        cause: Option<EventId>,
    ) {
        let record = self.stores.get_mut(&store).expect("its labels were just read");
        if record.meta.labels != labels {
            record.meta.labels = labels;
            self.mark_all(now, cause);
        }
    }
}

/// Keys are compared without case, and an empty value deletes the label. PD: `MergeLabels`.
fn merge(labels: &mut Labels, key: &str, value: &str) {
    let known = labels.keys().find(|known| known.eq_ignore_ascii_case(key));
    let key = known.map_or(key, String::as_str).to_owned();
    match value.is_empty() {
        true => labels.remove(&key),
        false => labels.insert(key, value.to_owned()),
    };
}

/// PD: `ValidateLabels`.
fn check_label(key: &str, value: &str) -> Result<(), ConfigFault> {
    let is_edge = |c: char| c.is_ascii_alphanumeric();
    let is_plain = |text: &str| text.chars().all(|c| is_edge(c) || "-_./".contains(c));
    let name = key.strip_prefix('$').unwrap_or(key);
    if !(is_plain(name) && name.starts_with(is_edge) && name.ends_with(is_edge)) {
        return Err(ConfigFault::LabelKey(key.to_owned()));
    }
    if is_plain(value) { Ok(()) } else { Err(ConfigFault::LabelValue(value.to_owned())) }
}
