//! Files on the control machine, which `tiup cluster scale-out` and pd-ctl read.

use crate::proto::command::{Command, PdCommand};
use crate::proto::placement::{Rule, RuleBundle, RuleChange};
use crate::proto::tiup::{NewNode, Nodes, TiupAction};

/// The content of a file, already parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Document {
    /// Nodes to add.
    Topology(Vec<NewNode>),
    /// The hosts of members to add to PD.
    PdTopology(Vec<String>),
    Rules(Vec<Rule>),
    Bundle(RuleBundle),
    /// A list of such groups.
    Bundles(Vec<RuleBundle>),
}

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
    /// What it does with this content; `None` if it needs another kind.
    pub fn command(self, document: Document) -> Option<Command> {
        let change = match (self, document) {
            (Self::ScaleOut, Document::Topology(nodes)) => {
                return Some(TiupAction::ScaleOut(nodes).on(Nodes::All));
            }
            (Self::ScaleOut, Document::PdTopology(hosts)) => {
                return Some(TiupAction::ScaleOutPd(hosts).on(Nodes::All));
            }
            (Self::SaveRules, Document::Rules(rules)) => RuleChange::Batch(rules),
            (Self::SetBundle, Document::Bundle(bundle)) => {
                RuleChange::SetBundles { bundles: vec![bundle], partial: true }
            }
            (Self::SaveBundles { partial }, Document::Bundles(bundles)) => {
                RuleChange::SetBundles { bundles, partial }
            }
            _ => return None,
        };
        Some(PdCommand::Rules(change).into())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileCommand {
    /// `echo '…' > FILE`.
    Write(String, Box<Document>),
    /// A command that reads the file.
    Read(String, FileReader),
}
