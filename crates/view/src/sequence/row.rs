//! What a row of a sequence can hold. Most rows hold arrows.

use sim::decision::Decision;
use sim::fault::Node;
use sim::recorded::MessageId;
use sim::{Command, Millis, Refusal};

use super::fold::Arrow;

/// A row has one place for each cluster. At least one of them is taken.
pub type SequenceRow = Vec<Option<RowItem>>;

/// One cluster's part of a row. The view Messages has only arrows and decisions. The other items
/// are those of an excerpt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowItem {
    Arrow(Arrow),
    /// A decision that another cluster would not have made, with its index in its cluster's record.
    Decision {
        decision: Decision,
        index: usize,
    },
    /// An operator's command that has led to a decision.
    Command {
        at: Millis,
        command: Command,
    },
    /// The answer to a command, which is another one in the other cluster.
    Answer {
        at: Millis,
        command: Command,
        refusal: Option<Refusal>,
    },
    /// The other cluster's arrow, which this one does not send after the decision.
    Unsent {
        arrow: Arrow,
        /// Whether the excerpt shows such a message before the decision.
        was_sent_before: bool,
    },
    /// This node has a decision to make only in the other cluster.
    Undecided(Node),
}

/// A message of one cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRef {
    /// The cluster's index in the run.
    pub cluster: usize,
    pub id: MessageId,
}

/// Names a row by something in it. The row's index would change when earlier rows are added.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowRef {
    Message(MessageRef),
    /// The decision with this index in the record of a cluster.
    Decision {
        cluster: usize,
        index: usize,
    },
}

impl RowItem {
    /// The arrow of messages that this cluster has sent.
    pub fn arrow(&self) -> Option<&Arrow> {
        match self {
            RowItem::Arrow(arrow) => Some(arrow),
            _ => None,
        }
    }

    /// `None` for something that has not happened.
    pub fn at(&self) -> Option<Millis> {
        match self {
            RowItem::Arrow(arrow) => Some(arrow.at),
            RowItem::Decision { decision, .. } => Some(decision.at),
            RowItem::Command { at, .. } | RowItem::Answer { at, .. } => Some(*at),
            RowItem::Unsent { .. } | RowItem::Undecided(_) => None,
        }
    }

    /// Whether another cluster has nothing like it.
    pub fn differs(&self) -> bool {
        match self {
            RowItem::Arrow(arrow) => arrow.differs,
            RowItem::Command { .. } => false,
            RowItem::Decision { .. }
            | RowItem::Answer { .. }
            | RowItem::Unsent { .. }
            | RowItem::Undecided(_) => true,
        }
    }

    /// The nodes whose lanes it needs.
    pub fn nodes(&self) -> Vec<Node> {
        match self {
            RowItem::Arrow(arrow) | RowItem::Unsent { arrow, .. } => {
                arrow.legs.iter().flat_map(|leg| [leg.from, leg.to]).collect()
            }
            RowItem::Decision { decision, .. } => vec![decision.actor],
            RowItem::Undecided(actor) => vec![*actor],
            RowItem::Command { .. } | RowItem::Answer { .. } => Vec::new(),
        }
    }

    /// Whether `node` sends or decides something in it.
    pub fn is_act_of(&self, node: Node) -> bool {
        match self {
            RowItem::Arrow(arrow) => arrow.legs.iter().any(|leg| leg.from == node),
            RowItem::Decision { decision, .. } => decision.actor == node,
            _ => false,
        }
    }
}
