//! "Which failures can the cluster survive?": a table with a row for each way in which nodes can
//! fail together.
//!
//! Start at [`Survival`]. For a running cluster, it is about the Regions that are there. A topology
//! has no Regions, so [`TopologyCheck`] makes examples of the worst that PD could settle on. Both
//! count with the code of [`crate::recovery::tolerance`]. `nodes` says which nodes fail together,
//! `settings` what PD's settings mean for the table, and `advice` which of them would help.
//! `words` has the texts.

mod advice;
mod examples;
mod input;
mod nodes;
mod rows;
mod settings;
mod topology;
mod words;

use cluster_snapshot::Snapshot;
use sim::{PdMemberId, StoreId};

use crate::recovery::locations::pd_location_labels;
use crate::recovery::plan::FailurePlan;
pub use advice::{Advice, HelpfulChange, SettingChange};
pub use input::TopologyInput;
pub use nodes::{Level, Node, Nodes};
use rows::RowBuilder;
pub use settings::differences::SettingDifference;
pub use settings::replication::ReplicationSettings;
pub(crate) use settings::shell_word;
pub use topology::{PlannedTable, TopologyCheck};
pub use words::{CellText, disk_cost_text};

pub struct Survival {
    /// One row for each level, the narrowest first. Then the pairs of machines, and the pairs of
    /// the widest groups.
    pub rows: Vec<SurvivalRow>,
    pub nodes: Nodes,
    /// Whether the Regions are only examples, so that their number means nothing.
    pub is_of_examples: bool,
    /// The labels by which PD keeps replicas apart; `None` if they are not known.
    location_labels: Option<Vec<String>>,
}

/// The losses if any one group of a level fails, or any two.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SurvivalRow {
    pub level: Level,
    pub is_pair: bool,
    /// Whether every Region keeps its majority.
    pub regions: Outcome,
    /// Whether PD keeps its majority, and a TSO server is left where those give out timestamps.
    pub pd: Outcome,
    /// Whether a TiDB server is left. `None` if no server is known.
    pub tidb: Option<Outcome>,
    /// Whether every Region with TiFlash replicas keeps one. `None` if none has any.
    pub tiflash: Option<Outcome>,
    /// The failure to play: the worst case of the first red cell that the simulation can show, or
    /// else the largest groups.
    pub example: Failure,
}

/// A part of the cluster that a failure can stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Component {
    Tikv,
    Pd,
    /// The servers that give out timestamps in place of PD. They share its column.
    Tso,
    Tidb,
    Tiflash,
}

/// A cell of the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Survives,
    /// No loss was found, but one is possible.
    Unknown(UnknownCause),
    Lost(Loss),
}

/// Why a cell without a loss is not green.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UnknownCause {
    /// The group of some nodes of this component is not known.
    Unplaced(Component),
    /// The files do not list all nodes of this component.
    Unlisted(Component),
    /// This component does not work fully even now.
    FailsAlready(Component),
    /// Some stores lack a location label, so PD may settle on placements that were not tried.
    GapsInLabels,
    /// The table does not follow the setting with this name.
    Setting(String),
}

/// The worst case of a cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub component: Component,
    pub failure: Failure,
    /// How many Regions it hits. A component of servers counts as one.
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
        let mut rows = RowBuilder::new(snapshot, &nodes, &is_alive).rows();
        rows::complete_from_wider_rows(&mut rows);

        // In this mode, a write also needs a replica in each data center.
        if snapshot.config.is_dr_auto_sync == Some(true) {
            for row in &mut rows {
                row.regions
                    .mark_unknown_if_green(&UnknownCause::Setting(settings::DR_MODE.to_owned()));
            }
        }
        let location_labels = pd_location_labels(snapshot);
        Survival { rows, nodes, is_of_examples: false, location_labels }
    }

    /// The components that have a column.
    pub fn columns(&self) -> Vec<Component> {
        self.rows[0].cells().into_iter().map(|(column, _)| column).collect()
    }

    /// The row for the same failures as a `row` of another table.
    pub fn row_like(&self, row: &SurvivalRow) -> Option<&SurvivalRow> {
        let is_alike = |own: &&SurvivalRow| {
            own.is_pair == row.is_pair && own.level.label() == row.level.label()
        };
        self.rows.iter().find(is_alike)
    }

    /// Whether PD is known to place replicas without regard to this label.
    fn is_ignored(&self, label: &str) -> bool {
        let is_missing =
            |labels: &Vec<String>| !labels.iter().any(|own| own.eq_ignore_ascii_case(label));
        self.location_labels.as_ref().is_some_and(is_missing)
    }
}

impl SurvivalRow {
    /// The cells in the order of the table, each with its column.
    pub fn cells(&self) -> Vec<(Component, &Outcome)> {
        let mut cells = vec![(Component::Tikv, &self.regions), (Component::Pd, &self.pd)];
        if let Some(tidb) = &self.tidb {
            cells.push((Component::Tidb, tidb));
        }
        if let Some(tiflash) = &self.tiflash {
            cells.push((Component::Tiflash, tiflash));
        }
        cells
    }

    fn cell_mut(&mut self, column: Component) -> Option<&mut Outcome> {
        match column {
            Component::Tikv => Some(&mut self.regions),
            Component::Pd | Component::Tso => Some(&mut self.pd),
            Component::Tidb => self.tidb.as_mut(),
            Component::Tiflash => self.tiflash.as_mut(),
        }
    }

    /// The worst cases of its red cells.
    pub fn losses(&self) -> impl Iterator<Item = &Loss> {
        self.cells().into_iter().filter_map(|(_, outcome)| outcome.loss())
    }
}

impl Component {
    /// Whether the playground simulates the failure of its nodes.
    pub fn is_played(self) -> bool {
        match self {
            Component::Tikv | Component::Pd | Component::Tiflash => true,
            Component::Tso | Component::Tidb => false,
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            Component::Tikv => "TiKV",
            Component::Pd => "PD",
            Component::Tso => "TSO",
            Component::Tidb => "TiDB",
            Component::Tiflash => "TiFlash",
        }
    }
}

impl Outcome {
    pub fn loss(&self) -> Option<&Loss> {
        match self {
            Outcome::Lost(loss) => Some(loss),
            Outcome::Survives | Outcome::Unknown(_) => None,
        }
    }

    /// Takes back a "survives" that is not proven. A loss stays, because it can still happen.
    fn mark_unknown_if_green(&mut self, cause: &UnknownCause) {
        if *self == Outcome::Survives {
            *self = Outcome::Unknown(cause.clone());
        }
    }
}
