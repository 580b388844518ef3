//! The labels in PD's record of a store, which `pd-ctl store label` and a restart both write.
//! PD: `server/cluster/cluster.go:{UpdateStoreLabels, DeleteStoreLabel, putStoreImpl}`.

use crate::base::ids::{EventId, Millis, StoreId};
use crate::base::location::{is_label_key, is_label_value};
use crate::base::release::{EngineLabel, PdCommands, RestartLabels};
use crate::base::sorted::SortedMap;
use crate::base::store::StoreMeta;
use crate::pd::Pd;
use crate::proto::config_error::{ConfigError, Unsupported};
use crate::proto::setting::LabelChange;

type Labels = SortedMap<String, String>;

impl Pd {
    /// The labels that a store would have after `pd-ctl store label`, or why PD refuses the change.
    pub(in crate::pd) fn labels_after(
        &self,
        store: StoreId,
        change: &LabelChange,
    ) -> Result<Labels, ConfigError> {
        let meta = &self.stores.get(&store).ok_or(ConfigError::InvalidStore(store))?.meta;
        let mut labels = meta.labels.clone();
        // In PD the engine is a label like the others, so the change may affect it.
        merge_label(&mut labels, "engine", meta.label("engine"));
        match change {
            LabelChange::Merge(new) | LabelChange::Rewrite(new) => {
                if matches!(change, LabelChange::Rewrite(_)) {
                    labels.clear();
                }
                for (key, value) in new {
                    check_label(key, value)?;
                    merge_label(&mut labels, key, value);
                }
            }
            LabelChange::Delete(key) => {
                self.check_in_release(PdCommands::DeleteLabel, "store label --delete", "6.3.0")?;
                labels.remove(key).ok_or_else(|| ConfigError::NoSuchLabel(key.clone()))?;
            }
        }

        // `StoreMeta` keeps the engine apart from the other labels, and it cannot change here.
        if labels.remove("engine").unwrap_or_default() != meta.label("engine") {
            return Err(ConfigError::NotSimulated(Unsupported::EngineLabel));
        }
        self.check_location_labels(&StoreMeta { labels: labels.clone(), ..meta.clone() })?;
        Ok(labels)
    }

    /// Checks `strictly-match-label`, if it is set. PD checks only when it writes labels, so
    /// running stores are not affected.
    pub(in crate::pd) fn check_location_labels(
        &self,
        store: &StoreMeta,
    ) -> Result<(), ConfigError> {
        if !self.config.strictly_match_label {
            return Ok(());
        }
        let is_engine_checked = || self.behaviors.is(EngineLabel::Checked);
        self.default_rule().check_strict_labels(store, is_engine_checked)
    }

    /// The labels of a known store that registers again. Those of its configuration replace the
    /// recorded ones or are merged into them, depending on the release.
    pub(in crate::pd) fn labels_after_restart(&self, meta: &StoreMeta) -> Labels {
        let mut labels = self.stores[&meta.id].meta.labels.clone();
        // With equal labels, replacing and merging come to the same, so the release is not read.
        if labels == meta.labels || self.behaviors.is(RestartLabels::Replaced) {
            return meta.labels.clone();
        }
        for (key, value) in &meta.labels {
            merge_label(&mut labels, key, value);
        }
        labels
    }

    /// Writes a store's labels. A change may affect any placement, so all Regions are rechecked.
    pub(in crate::pd) fn set_labels(
        &mut self,
        now: Millis,
        store: StoreId,
        labels: Labels,
        cause: Option<EventId>,
    ) {
        let record = self.stores.get_mut(&store).expect("its labels were just read");
        if record.meta.labels != labels {
            record.meta.labels = labels;
            self.recheck_all_regions(now, cause);
        }
    }
}

/// Sets one label. Keys are compared without case, and an empty value deletes the label.
/// PD: `MergeLabels`.
fn merge_label(labels: &mut Labels, key: &str, value: &str) {
    let existing = labels.keys().find(|existing| existing.eq_ignore_ascii_case(key));
    let key = existing.map_or(key, String::as_str).to_owned();
    if value.is_empty() {
        labels.remove(&key);
    } else {
        labels.insert(key, value.to_owned());
    }
}

/// Checks the characters of a label's key and value. PD: `ValidateLabels`.
fn check_label(key: &str, value: &str) -> Result<(), ConfigError> {
    if !is_label_key(key) {
        return Err(ConfigError::LabelKey(key.to_owned()));
    }
    if is_label_value(value) { Ok(()) } else { Err(ConfigError::LabelValue(value.to_owned())) }
}
