//! The kinds of names, and the names of each kind that are not the user's own.

use sim::location::{USUAL_LABELS, is_host_label};
use sim::store::SPECIAL_USE;

/// The set of names within which a name has to stay unique.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NameKind {
    /// A host's name or IP address, without a port.
    Host,
    LabelKey,
    /// A value of the label with this key, which is in lowercase.
    LabelValue(String),
    Database,
    /// A table, with or without its database.
    Table,
    Cluster,
    Policy,
    RuleGroup,
    Rule,
}

/// The labels whose values PD and TiDB define.
const BUILT_IN_LABELS: [&str; 3] = ["engine", "engine_role", SPECIAL_USE];

impl NameKind {
    pub(super) fn label_value(key: &str) -> NameKind {
        NameKind::LabelValue(key.to_ascii_lowercase())
    }

    /// The form that all spellings of a name share. Only the IDs of rules always differ by case.
    pub(super) fn normalize(&self, name: &str) -> String {
        if matches!(self, NameKind::RuleGroup | NameKind::Rule) {
            name.to_owned()
        } else {
            name.to_ascii_lowercase()
        }
    }

    /// Whether the simulation or a real tool gives this name a meaning. Such a name says nothing of
    /// the user, and another in its place would change the run.
    pub(super) fn is_built_in(&self, name: &str) -> bool {
        let is_among = |names: &[&str]| names.iter().any(|other| other.eq_ignore_ascii_case(name));
        if name.is_empty() {
            return true;
        }
        match self {
            NameKind::Host => is_default_host(name) || is_among(&["localhost", "127.0.0.1"]),
            NameKind::LabelKey => {
                is_among(&USUAL_LABELS)
                    || is_among(&BUILT_IN_LABELS)
                    || is_among(&["az", "exclusive"])
                    || is_host_label(name)
                    || name.starts_with("topology.kubernetes.io/")
            }
            NameKind::LabelValue(key) => {
                BUILT_IN_LABELS.iter().any(|label| label.eq_ignore_ascii_case(key))
            }
            NameKind::Database => is_among(&["test", "mysql", "information_schema"]),
            NameKind::RuleGroup => {
                ["pd", "tiflash"].contains(&name) || is_numbered(name, "TiDB_DDL_")
            }
            NameKind::Rule => {
                name == "default"
                    || is_numbered(name.trim_end_matches("-r"), "table-")
                    || is_numbered(name, "table_rule_")
            }
            NameKind::Table | NameKind::Cluster | NameKind::Policy => false,
        }
    }
}

/// Whether a host is called as the simulation calls its own: `pd`, or `tikv-3`.
fn is_default_host(host: &str) -> bool {
    host == "pd" || ["tikv-", "tiflash-", "pd-", "tidb-"].iter().any(|role| is_numbered(host, role))
}

/// Whether `name` is `prefix` and then only numbers.
fn is_numbered(name: &str, prefix: &str) -> bool {
    name.strip_prefix(prefix).is_some_and(|numbers| {
        !numbers.is_empty() && numbers.chars().all(|c| c.is_ascii_digit() || c == '_')
    })
}
