//! Files on the control machine, which `tiup cluster scale-out` and pd-ctl read.

use crate::proto::command::{Command, PdCommand};
use crate::proto::placement::{Rule, RuleBundle, RuleChange};
use crate::proto::tiup::{NewNode, NodeSelector, TiupAction};

/// The content of a file, already parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileContent {
    /// Nodes to add.
    Topology(Vec<NewNode>),
    /// The hosts of the members to add to PD.
    PdTopology(Vec<String>),
    Rules(Vec<Rule>),
    /// A group of placement rules.
    Bundle(RuleBundle),
    /// Several groups of placement rules.
    Bundles(Vec<RuleBundle>),
}

/// A command that takes its input from a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileReader {
    /// `tiup cluster scale-out`.
    ScaleOut,
    /// `pd-ctl config placement-rules save`.
    SaveRules,
    /// `… rule-bundle set`.
    SetBundle,
    /// `… rule-bundle save`.
    SaveBundles {
        /// `--partial`: the other groups stay.
        partial: bool,
    },
}

impl FileReader {
    /// The command to run for a file's content; `None` if this reader needs another kind of file.
    pub fn command(self, content: FileContent) -> Option<Command> {
        let change = match (self, content) {
            (Self::ScaleOut, FileContent::Topology(nodes)) => {
                return Some(TiupAction::ScaleOut(nodes).on(NodeSelector::All));
            }
            (Self::ScaleOut, FileContent::PdTopology(hosts)) => {
                return Some(TiupAction::ScaleOutPd(hosts).on(NodeSelector::All));
            }
            (Self::SaveRules, FileContent::Rules(rules)) => RuleChange::Batch(rules),
            (Self::SetBundle, FileContent::Bundle(bundle)) => {
                // A partial write leaves the other rule groups as they are.
                RuleChange::SetBundles { bundles: vec![bundle], partial: true }
            }
            (Self::SaveBundles { partial }, FileContent::Bundles(bundles)) => {
                RuleChange::SetBundles { bundles, partial }
            }
            _ => return None,
        };
        Some(PdCommand::Rules(change).into())
    }
}

/// A command on the file with the given name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileCommand {
    /// `echo '…' > FILE`.
    Write(String, Box<FileContent>),
    /// A command that reads the file.
    Read(String, FileReader),
}
