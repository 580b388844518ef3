//! The configuration of a component or of one of its nodes.

use sim::location::{Labels, is_label_key, is_label_value};
use sim::sorted::SortedMap;

use crate::error::{ErrorCause, TopologyError};
use crate::yaml::{Node, Value};
use crate::{MAX_LABELS, MAX_NAME_CHARS, MAX_SETTING_NAME_CHARS, MAX_SETTINGS};

/// Settings by their full, dotted names. A file may write `server.labels.zone` with dots, as nested
/// maps, or in any mixture. TiUP: `FlattenMap`.
#[derive(Default)]
pub(crate) struct Config<'a> {
    entries: SortedMap<String, &'a Node>,
}

/// What TiUP writes into the configuration file of one node. TiUP: `MergeConfig`.
#[derive(Clone, Copy)]
pub(crate) struct MergedConfig<'a> {
    /// From `server_configs`.
    pub(crate) shared: &'a Config<'a>,
    pub(crate) own: &'a Config<'a>,
}

impl<'a> Config<'a> {
    /// The settings in the map `parent[key]`, which may be missing.
    pub(crate) fn read(parent: Option<&'a Node>, key: &str) -> Result<Config<'a>, TopologyError> {
        let mut config = Config::default();
        if let Some(node) = parent.and_then(|parent| parent.get(key)) {
            if !matches!(node.value, Value::Map(_)) {
                return Err(ErrorCause::NotMap(key.to_owned()).at(node));
            }
            config.add("", node)?;
        }
        Ok(config)
    }

    fn add(&mut self, name: &str, node: &'a Node) -> Result<(), TopologyError> {
        if name.chars().count() > MAX_SETTING_NAME_CHARS {
            return Err(ErrorCause::LongSettingName.at(node));
        }
        if let Value::Map(entries) = &node.value {
            let dot = if name.is_empty() { "" } else { "." };
            for (key, value) in entries {
                self.add(&format!("{name}{dot}{key}"), value)?;
            }
            return Ok(());
        }

        // Of a dotted and a nested form of one name, TiUP takes either, by the order of a Go map.
        if let Some(earlier) = self.entries.insert(name.to_owned(), node)
            && !earlier.has_same_value(node)
        {
            let lines = [earlier.line, node.line];
            return Err(ErrorCause::TwoValues { name: name.to_owned(), lines }.into());
        }
        if self.entries.len() > MAX_SETTINGS {
            return Err(ErrorCause::TooManySettings.at(node));
        }
        Ok(())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// All settings, also those without a value.
    pub(crate) fn entries(&self) -> impl Iterator<Item = (&str, &'a Node)> {
        self.entries.iter().map(|(name, node)| (name.as_str(), *node))
    }

    pub(crate) fn get(&self, name: &str) -> Option<&'a Node> {
        self.entries.get(name).copied().filter(|node| !node.is_null())
    }

    /// The settings below `name`, with the rest of their names.
    pub(crate) fn below(&self, name: &str) -> Vec<(&str, &'a Node)> {
        self.entries().filter_map(|(key, node)| Some((name_below(key, name)?, node))).collect()
    }

    /// Whether this sets `name` or a map above it, if only to no value.
    fn replaces(&self, name: &str) -> bool {
        let parents = name.match_indices('.').map(|(end, _)| &name[..end]);
        parents.chain([name]).any(|key| self.entries.contains_key(key))
    }
}

impl<'a> MergedConfig<'a> {
    pub(crate) fn get(self, name: &str) -> Option<&'a Node> {
        if self.own.replaces(name) { self.own.get(name) } else { self.shared.get(name) }
    }

    /// The labels in the map `name`. A label with an empty value counts as missing, as in PD.
    pub(crate) fn labels(self, name: &str) -> Result<Labels, TopologyError> {
        if let Some(node) = self.get(name) {
            return Err(ErrorCause::NotMap(name.to_owned()).at(node));
        }
        let mut labels = Labels::new();
        for (full_name, _) in self.shared.entries().chain(self.own.entries()) {
            let Some(key) = name_below(full_name, name) else { continue };
            let Some(node) = self.get(full_name) else { continue };

            let value = node.text().filter(|value| is_label_key(key) && is_label_value(value));
            let value = value.ok_or_else(|| ErrorCause::BadLabel(key.to_owned()).at(node))?;
            if key.len().max(value.len()) > MAX_NAME_CHARS {
                return Err(ErrorCause::LongName.at(node));
            }
            if !value.is_empty() {
                labels.insert(key.to_owned(), value.to_owned());
            }
            if labels.len() > MAX_LABELS {
                return Err(ErrorCause::TooManyLabels.at(node));
            }
        }
        Ok(labels)
    }
}

/// The rest of a setting's name, if the setting is in the map `parent`.
pub(crate) fn name_below<'a>(name: &'a str, parent: &str) -> Option<&'a str> {
    name.strip_prefix(parent)?.strip_prefix('.')
}
