//! What a topology would survive, with the tables and the release that the user has chosen.

use cluster_snapshot::Snapshot;
use sim::location::has_gaps_in_labels;
use sim::region::PeerRole;
use sim::store::Engine;
use sim::{Release, Version};
use tiup_topology::{Setting, Topology};

use super::examples::example_snapshot;
use super::nodes::Nodes;
use super::rows::{RowBuilder, complete_from_wider_rows};
use super::settings::commands::{setting_commands, simulated_command};
use super::settings::dr_auto_sync::DrAutoSync;
use super::settings::effects::find_doubts;
use super::{Outcome, Survival, SurvivalRow, UnknownCause};
use crate::recovery::mislabeled::{Mislabeled, find_mislabeled_stores};
use crate::recovery::tolerance::{self, FailureLevel};

/// The TiFlash replicas of the table that stands for all, if there are enough stores.
const USUAL_TIFLASH_REPLICAS: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlannedTable {
    /// `db.name`.
    pub name: String,
    /// At most as many as there are TiFlash stores.
    pub tiflash_replicas: u64,
}

/// The answer for a topology.
pub struct TopologyCheck {
    pub topology: Topology,
    /// Never empty.
    pub tables: Vec<PlannedTable>,
    pub release: Release,
    /// The patch release that the user runs, if `release` only stands for it.
    pub version: Option<Version>,
    pub survival: Survival,
    /// The topology's stores, with the example Regions.
    examples: Snapshot,
}

impl PlannedTable {
    /// The table that a topology gets until the user names others.
    pub fn example(topology: &Topology) -> PlannedTable {
        let replicas = topology.stores_of(Engine::TiFlash).len().min(USUAL_TIFLASH_REPLICAS);
        PlannedTable { name: "shop.orders".to_owned(), tiflash_replicas: replicas as u64 }
    }

    /// The count of the table that is the first to lose TiFlash. `None` if no table has any.
    pub(super) fn fewest_tiflash_replicas(tables: &[PlannedTable]) -> Option<u64> {
        tables.iter().map(|table| table.tiflash_replicas).filter(|count| *count > 0).min()
    }
}

impl TopologyCheck {
    /// Checks a topology as its file has it, with one example table.
    pub fn from_file(topology: Topology) -> TopologyCheck {
        let tables = vec![PlannedTable::example(&topology)];
        let release = TopologyCheck::release_of(&topology);
        let version = topology.version.as_deref().and_then(Release::later_patch);
        TopologyCheck { version, ..TopologyCheck::new(topology, tables, release) }
    }

    /// The simulated release that is closest to the topology's, or else the latest.
    pub fn release_of(topology: &Topology) -> Release {
        let closest = topology.version.as_deref().and_then(Release::closest);
        closest.map_or_else(Release::latest, |(release, _)| release)
    }

    pub fn new(topology: Topology, tables: Vec<PlannedTable>, release: Release) -> TopologyCheck {
        let nodes = Nodes::from_topology(&topology);
        let Judgement { rows, examples } = Judgement::new(&topology, &nodes, &tables, release);
        let location_labels = Some(topology.location_labels.clone());
        let survival = Survival { rows, nodes, is_of_examples: true, location_labels };
        TopologyCheck { topology, tables, release, version: None, survival, examples }
    }

    /// The cost of failures, counted in example Regions.
    pub fn tolerance(&self) -> Vec<FailureLevel> {
        tolerance::failure_levels(&self.examples, &|_| true)
    }

    pub fn mislabeled_stores(&self) -> Vec<Mislabeled> {
        find_mislabeled_stores(&self.examples)
    }

    /// How many voters PD can give a Region. That may be fewer than `max-replicas`.
    pub fn voter_count(&self) -> usize {
        count_voters(&self.examples)
    }

    pub fn has_dr_auto_sync(&self) -> bool {
        DrAutoSync::from_topology(&self.topology).is_some()
    }

    /// The commands that give a simulated PD the topology's further settings.
    pub fn setting_commands(&self) -> Vec<String> {
        setting_commands(&self.topology)
    }

    /// The settings that the simulation does not follow.
    pub fn unsimulated_settings(&self) -> Vec<&Setting> {
        let settings = self.topology.settings.iter();
        settings.filter(|setting| simulated_command(setting).is_none()).collect()
    }
}

/// The table's rows for one set of PD's settings, with the Regions from which they were counted.
pub(super) struct Judgement {
    pub(super) rows: Vec<SurvivalRow>,
    examples: Snapshot,
}

impl Judgement {
    pub(super) fn new(
        topology: &Topology,
        nodes: &Nodes,
        tables: &[PlannedTable],
        release: Release,
    ) -> Judgement {
        let tiflash_replicas = PlannedTable::fewest_tiflash_replicas(tables).unwrap_or(0);
        let examples = example_snapshot(topology, nodes, tiflash_replicas as usize);
        let mut rows = RowBuilder::new(&examples, nodes, &|_| true).rows();

        if has_gaps_in_labels(&topology.location_labels, &topology.stores_of(Engine::TiKv)) {
            mark_unproven_cells_unknown(&mut rows, nodes, count_voters(&examples));
        }
        complete_from_wider_rows(&mut rows);
        for doubt in find_doubts(topology, release) {
            doubt.mark_cells_unknown(&mut rows);
        }
        if let Some(mode) = DrAutoSync::from_topology(topology) {
            mode.mark_cells_unknown(&mut rows, topology);
        }
        Judgement { rows, examples }
    }

    pub(super) fn voter_count(&self) -> usize {
        count_voters(&self.examples)
    }
}

/// How many voters each of the example Regions has.
fn count_voters(examples: &Snapshot) -> usize {
    examples.regions[0].peers.iter().filter(|peer| peer.role == PeerRole::Voter).count()
}

/// With gaps in the labels, the examples are placements on which PD can settle, but there may be
/// worse ones. "Survives" then holds only where too few stores fail to cost a majority.
fn mark_unproven_cells_unknown(rows: &mut [SurvivalRow], nodes: &Nodes, voter_count: usize) {
    for row in rows {
        if 2 * most_failed_stores(nodes, row) >= voter_count {
            row.regions.mark_unknown_if_green(&UnknownCause::GapsInLabels);
        }
        if let Outcome::Lost(loss) = &mut row.regions {
            loss.is_total = false;
            loss.is_only_group = false;
        }
    }
}

/// An upper bound on the TiKV stores that a failure of the row takes.
fn most_failed_stores(nodes: &Nodes, row: &SurvivalRow) -> usize {
    let groups = nodes.groups_by_store(&nodes.tikv, &row.level);
    let size = |group: &String| groups.values().filter(|other| *other == group).count();
    let largest = groups.values().map(size).max().unwrap_or(0);
    if row.is_pair { 2 * largest } else { largest }
}
