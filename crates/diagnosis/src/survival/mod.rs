//! "What does it survive?": a table with a row for each way in which nodes can fail together.
//!
//! Start at [`Survival`]. For a running cluster, it is about the Regions that are there. A topology
//! has no Regions, so [`TopologyCheck`] makes examples of the worst that PD could settle on. Both
//! count with the code of [`crate::recovery::tolerance`]. `nodes` says which nodes fail together,
//! and `words` has the table's texts.

mod examples;
mod nodes;
mod rows;
mod topology;
mod words;

use cluster_snapshot::Snapshot;
use sim::{PdMemberId, StoreId};

use crate::recovery::plan::FailurePlan;
pub use nodes::{Level, Node, Nodes};
use rows::RowBuilder;
pub use topology::{PlannedTable, TopologyCheck};

pub struct Survival {
    /// One row for each level, the narrowest first. Then the pairs of machines, and the pairs of
    /// the widest groups.
    pub rows: Vec<SurvivalRow>,
    pub nodes: Nodes,
    /// Whether the Regions are only examples, so that their number means nothing.
    pub is_of_examples: bool,
}

/// The losses if any one group of a level fails, or any two.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SurvivalRow {
    pub level: Level,
    pub is_pair: bool,
    /// Whether every Region keeps its majority.
    pub regions: Outcome,
    /// Whether PD keeps its majority.
    pub pd: Outcome,
    /// Whether every Region with TiFlash replicas keeps one. `None` if none has any.
    pub tiflash: Option<Outcome>,
    /// Whether a TiDB server is left. It has no cell, only a note. `None` if no server is known.
    pub tidb: Option<Outcome>,
    /// The failure to try: the worst case of the first red cell, or else the largest groups.
    pub example: Failure,
}

/// A cell of the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Survives,
    /// No loss was found, but it is not known where some of the nodes are.
    Unknown,
    Lost(Loss),
}

/// The worst case of a cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub failure: Failure,
    /// How many Regions it hits. PD counts as one, and so does TiDB.
    pub regions: usize,
    /// Whether that is all of them.
    pub is_total: bool,
    /// Whether no other group of the level causes such a loss alone. Never set for a pair.
    pub is_only_group: bool,
}

/// Groups that fail together, with their running nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub level: Level,
    pub groups: Vec<String>,
    pub stores: Vec<StoreId>,
    /// Numbered from 1, in the order of [`Nodes::pd_members`].
    pub pd_members: Vec<PdMemberId>,
}

impl Survival {
    /// The table for a running cluster, on top of the failures in `plan`.
    pub(crate) fn from_running_cluster(snapshot: &Snapshot, plan: &FailurePlan) -> Survival {
        let is_alive = |store| plan.recovery.is_alive(store);
        let nodes = Nodes::from_snapshot(snapshot, &is_alive);
        let rows = RowBuilder::new(snapshot, &nodes, &is_alive).rows();
        Survival { rows, nodes, is_of_examples: false }
    }

    pub fn has_tiflash(&self) -> bool {
        self.rows.iter().any(|row| row.tiflash.is_some())
    }
}

impl SurvivalRow {
    /// The cells that the table shows: Regions, PD and, if there is any, TiFlash.
    pub fn cells(&self) -> Vec<&Outcome> {
        [&self.regions, &self.pd].into_iter().chain(&self.tiflash).collect()
    }
}

impl Outcome {
    pub fn loss(&self) -> Option<&Loss> {
        match self {
            Outcome::Lost(loss) => Some(loss),
            Outcome::Survives | Outcome::Unknown => None,
        }
    }
}
