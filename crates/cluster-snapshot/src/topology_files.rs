//! The topology files among the input. They hold the plan of a cluster, and nothing of its state.

use text::{Lang, text};
use tiup_topology::{ErrorCause, Topology, TopologyFile};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TopologyFiles {
    /// In the order in which they were read.
    pub files: Vec<TopologyFile>,
    /// Whether no other file says anything about the cluster.
    pub are_only_input: bool,
}

impl TopologyFiles {
    /// The file that counts: the last one. A file for `scale-out` or for TiDB Operator counts only
    /// if there is no other.
    pub fn chosen(&self) -> Option<&TopologyFile> {
        let has_no_cluster = |file: &TopologyFile| match &file.content {
            Err(error) => {
                matches!(error.cause, ErrorCause::NoCluster(_) | ErrorCause::OperatorManifest)
            }
            Ok(_) => false,
        };
        self.files.iter().rfind(|file| !has_no_cluster(file)).or(self.files.last())
    }

    /// The files whose content differs from that of the chosen one.
    pub fn unused(&self) -> Vec<&TopologyFile> {
        let Some(chosen) = self.chosen() else { return Vec::new() };
        self.files.iter().filter(|file| !file.has_same_content(chosen)).collect()
    }

    /// A sentence for each of the [unused](Self::unused) files.
    pub fn unused_texts(&self, lang: Lang) -> Vec<String> {
        let Some(chosen) = self.chosen() else { return Vec::new() };
        let unused = self.unused().into_iter();
        unused
            .map(|file| text!(lang, "topology-not-used", file = file.name, used = chosen.name))
            .collect()
    }

    /// The chosen file, if the input has nothing of a running cluster.
    pub fn alone(&self) -> Option<&TopologyFile> {
        if self.are_only_input { self.chosen() } else { None }
    }

    /// The topology in the chosen file, if it could be read.
    pub fn topology(&self) -> Option<&Topology> {
        self.chosen()?.content.as_ref().ok()
    }
}
