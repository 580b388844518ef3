//! The configuration of a component or of one of its nodes.

use sim::location::{Labels, is_label_key, is_label_value};

use crate::error::{ErrorCause, TopologyError};
use crate::yaml::{Node, Value};

/// The most characters in a host's name, and in a label's key or value.
pub(crate) const MAX_NAME_CHARS: usize = 100;

/// Settings by their full, dotted names. A file may write `server.labels.zone` with dots, as nested
/// maps, or in any mixture. TiUP: `FlattenMap`.
#[derive(Clone, Default)]
pub(crate) struct Config<'a> {
    pub(crate) entries: Vec<(String, &'a Node)>,
}

impl<'a> Config<'a> {
    /// The settings in the map `parent[key]`, which may be missing.
    pub(crate) fn read(parent: Option<&'a Node>, key: &str) -> Result<Config<'a>, TopologyError> {
        let mut config = Config::default();
        if let Some(node) = parent.and_then(|parent| parent.get(key)) {
            if !matches!(node.value, Value::Map(_)) {
                return Err(ErrorCause::NotMap(key.to_owned()).at(node));
            }
            config.add("", node);
        }
        Ok(config)
    }

    fn add(&mut self, name: &str, node: &'a Node) {
        if let Value::Map(entries) = &node.value {
            let dot = if name.is_empty() { "" } else { "." };
            for (key, value) in entries {
                self.add(&format!("{name}{dot}{key}"), value);
            }
        } else if !node.is_null() {
            self.entries.push((name.to_owned(), node));
        }
    }

    pub(crate) fn get(&self, name: &str) -> Option<&'a Node> {
        self.entries.iter().find(|(other, _)| other == name).map(|(_, node)| *node)
    }

    /// The settings below `name`, with the rest of their names.
    pub(crate) fn below(&self, name: &str) -> Vec<(&str, &'a Node)> {
        let entries = self.entries.iter();
        entries
            .filter_map(|(key, node)| Some((key.strip_prefix(name)?.strip_prefix('.')?, *node)))
            .collect()
    }

    /// The labels in the map `name`. A label with an empty value counts as missing, as in PD.
    pub(crate) fn labels(&self, name: &str) -> Result<Labels, TopologyError> {
        if let Some(node) = self.get(name) {
            return Err(ErrorCause::NotMap(name.to_owned()).at(node));
        }
        let mut labels = Labels::new();
        for (key, node) in self.below(name) {
            let is_valid = |value: &&str| {
                is_label_key(key)
                    && is_label_value(value)
                    && key.len().max(value.len()) <= MAX_NAME_CHARS
            };
            let value = node.text().filter(is_valid);
            let value = value.ok_or_else(|| ErrorCause::BadLabel(key.to_owned()).at(node))?;
            if !value.is_empty() {
                labels.insert(key.to_owned(), value.to_owned());
            }
        }
        Ok(labels)
    }
}
