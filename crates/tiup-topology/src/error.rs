//! Why a file cannot be read as the topology of a cluster.

use sim::limits::MAX_PD_MEMBERS;
use text::{Lang, text};

use crate::yaml::{Node, YamlCause, YamlError};
use crate::{
    MAX_FILE_BYTES, MAX_LABELS, MAX_NAME_CHARS, MAX_NODES, MAX_REPLICAS, MAX_SETTING_NAME_CHARS,
    MAX_SETTINGS, MAX_STORES,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopologyError {
    /// `None` if no single line is at fault.
    pub line: Option<usize>,
    pub cause: ErrorCause,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorCause {
    Yaml(YamlCause),
    /// The file is for TiDB Operator, which leaves the places of its Pods to Kubernetes.
    OperatorManifest,
    /// TiUP has no such key in this place.
    UnknownKey(String),
    /// This key is below one that should be beside it.
    IndentedKey(String),
    /// This name of PD's has a capital letter.
    NotLowercase(String),
    /// One configuration has two forms of this setting, with different values.
    TwoValues {
        name: String,
        lines: [usize; 2],
    },
    /// Two members of PD get different values of this setting.
    MembersDisagree {
        name: &'static str,
        lines: [usize; 2],
    },
    /// The value of this key has to be a map.
    NotMap(String),
    /// The value of this key has to be a list.
    NotList(&'static str),
    /// A node in this section has no usable `host`.
    BadHost(&'static str),
    BadManageHost,
    /// The value of this key is no port.
    BadPort(&'static str),
    /// PD would refuse the label with this key.
    BadLabel(String),
    BadReplicaCount,
    /// The `isolation-level` is none of the `location-labels`.
    BadIsolationLevel,
    /// Two nodes have this address.
    SameAddress(String),
    /// This section is missing, as in a file for `tiup cluster scale-out`.
    NoCluster(&'static str),
    /// The labels of every TiKV store keep PD's default rule away from it.
    NoUsableStore,
    TooManyStores(usize),
    TooManyPdMembers(usize),
    TooManyNodes(&'static str),
    TooManyLabels,
    TooManySettings,
    /// A host, or the key or value of a label, has too many characters.
    LongName,
    LongSettingName,
    FileTooLarge,
}

impl ErrorCause {
    pub(crate) fn at(self, node: &Node) -> TopologyError {
        TopologyError { line: Some(node.line), cause: self }
    }

    pub fn text(&self, lang: Lang) -> String {
        match self {
            ErrorCause::Yaml(cause) => cause.text(lang),
            ErrorCause::OperatorManifest => text!(lang, "topology-operator"),
            ErrorCause::UnknownKey(key) => text!(lang, "topology-unknown-key", key),
            ErrorCause::IndentedKey(key) => text!(lang, "topology-indented-key", key),
            ErrorCause::NotLowercase(name) => text!(lang, "topology-not-lowercase", name),
            ErrorCause::TwoValues { name, lines: [first, second] } => {
                text!(lang, "topology-two-values", name, first, second)
            }
            ErrorCause::MembersDisagree { name, lines: [first, second] } => {
                text!(lang, "topology-members-disagree", name, first, second)
            }
            ErrorCause::NotMap(key) => text!(lang, "topology-not-map", key),
            ErrorCause::NotList(key) => text!(lang, "topology-not-list", key),
            ErrorCause::BadHost(section) => text!(lang, "topology-bad-host", section),
            ErrorCause::BadManageHost => text!(lang, "topology-bad-manage-host"),
            ErrorCause::BadPort(key) => text!(lang, "topology-bad-port", key),
            ErrorCause::BadLabel(key) => text!(lang, "topology-bad-label", key),
            ErrorCause::BadReplicaCount => {
                text!(lang, "topology-bad-replicas", most = MAX_REPLICAS)
            }
            ErrorCause::BadIsolationLevel => text!(lang, "topology-bad-isolation"),
            ErrorCause::SameAddress(address) => text!(lang, "topology-same-address", address),
            ErrorCause::NoCluster(section) => text!(lang, "topology-no-cluster", section),
            ErrorCause::NoUsableStore => text!(lang, "topology-no-usable-store"),
            ErrorCause::TooManyStores(count) => {
                text!(lang, "topology-many-stores", count, most = MAX_STORES)
            }
            ErrorCause::TooManyPdMembers(count) => {
                text!(lang, "topology-many-members", count, most = MAX_PD_MEMBERS)
            }
            ErrorCause::TooManyNodes(section) => {
                text!(lang, "topology-many-nodes", section, most = MAX_NODES, stores = MAX_STORES)
            }
            ErrorCause::TooManyLabels => text!(lang, "topology-many-labels", most = MAX_LABELS),
            ErrorCause::TooManySettings => {
                text!(lang, "topology-many-settings", most = MAX_SETTINGS)
            }
            ErrorCause::LongName => text!(lang, "topology-long-name", most = MAX_NAME_CHARS),
            ErrorCause::LongSettingName => {
                text!(lang, "topology-long-setting", most = MAX_SETTING_NAME_CHARS)
            }
            ErrorCause::FileTooLarge => {
                text!(lang, "topology-large-file", most = MAX_FILE_BYTES >> 20)
            }
        }
    }
}

impl From<ErrorCause> for TopologyError {
    fn from(cause: ErrorCause) -> TopologyError {
        TopologyError { line: None, cause }
    }
}

impl From<YamlError> for TopologyError {
    fn from(error: YamlError) -> TopologyError {
        TopologyError { line: Some(error.line), cause: ErrorCause::Yaml(error.cause) }
    }
}

impl TopologyError {
    /// The message, with the name of the file and the line.
    pub fn text(&self, file: &str, lang: Lang) -> String {
        let cause = self.cause.text(lang);
        match self.line {
            Some(line) => text!(lang, "topology-error-in-line", file, line, cause),
            None => text!(lang, "topology-error", file, cause),
        }
    }
}
