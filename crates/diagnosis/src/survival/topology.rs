//! What a topology would survive, with the tables and the release that the user has chosen.

use cluster_snapshot::Snapshot;
use commands::Request;
use sim::location::has_gaps_in_labels;
use sim::region::PeerRole;
use sim::store::Engine;
use sim::{Command, PdCommand, Release};
use tiup_topology::{Setting, Topology};

use super::examples::example_snapshot;
use super::nodes::Nodes;
use super::rows::RowBuilder;
use super::{Outcome, Survival, SurvivalRow};
use crate::recovery::tolerance::{self, FailureLevel, Mislabeled};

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
}

impl TopologyCheck {
    /// Checks a topology as its file has it, with one example table.
    pub fn from_file(topology: Topology) -> TopologyCheck {
        let tables = vec![PlannedTable::example(&topology)];
        let release = TopologyCheck::release_of(&topology);
        TopologyCheck::new(topology, tables, release)
    }

    /// The simulated release that is closest to the topology's, or else the latest.
    pub fn release_of(topology: &Topology) -> Release {
        let closest = topology.version.as_deref().and_then(Release::closest);
        closest.map_or_else(Release::latest, |(release, _)| release)
    }

    pub fn new(topology: Topology, tables: Vec<PlannedTable>, release: Release) -> TopologyCheck {
        let counts = tables.iter().map(|table| table.tiflash_replicas as usize);
        let fewest_tiflash_replicas = counts.filter(|count| *count > 0).min().unwrap_or(0);
        let nodes = Nodes::from_topology(&topology);
        let examples = example_snapshot(&topology, &nodes, fewest_tiflash_replicas);
        let rows = RowBuilder::new(&examples, &nodes, &|_| true).rows();

        let survival = Survival { rows, nodes, is_of_examples: true };
        let mut check = TopologyCheck { topology, tables, release, survival, examples };
        let Topology { location_labels, .. } = &check.topology;
        if has_gaps_in_labels(location_labels, &check.topology.stores_of(Engine::TiKv)) {
            check.withdraw_unproven_answers();
        }
        check
    }

    /// The cost of failures, counted in example Regions.
    pub fn tolerance(&self) -> Vec<FailureLevel> {
        tolerance::failure_levels(&self.examples, &|_| true)
    }

    pub fn mislabeled_stores(&self) -> Vec<Mislabeled> {
        tolerance::find_mislabeled_stores(&self.examples)
    }

    /// How many voters PD can give a Region. That may be fewer than `max-replicas`.
    pub fn voter_count(&self) -> usize {
        let peers = self.examples.regions[0].peers.iter();
        peers.filter(|peer| peer.role == PeerRole::Voter).count()
    }

    /// The commands that give a simulated PD the topology's further settings.
    pub fn setting_commands(&self) -> Vec<String> {
        let mut commands: Vec<String> =
            self.topology.settings.iter().filter_map(setting_command).collect();
        if !self.topology.isolation_level.is_empty() {
            commands.push(format!(
                "pd-ctl config set isolation-level {}",
                self.topology.isolation_level
            ));
        }
        commands
    }

    /// The settings that would move replicas or leaders, and that neither the table nor the
    /// simulation follows.
    pub fn unsimulated_settings(&self) -> Vec<&Setting> {
        let settings = self.topology.settings.iter();
        settings.filter(|setting| setting_command(setting).is_none()).collect()
    }

    /// With gaps in the labels, the examples are placements on which PD can settle, but there may
    /// be worse ones. "Survives" then holds only where too few stores fail to cost a majority.
    fn withdraw_unproven_answers(&mut self) {
        let voter_count = self.voter_count();
        let Survival { rows, nodes, .. } = &mut self.survival;
        for row in rows {
            let can_cost_majority = 2 * most_failed_stores(nodes, row) >= voter_count;
            match &mut row.regions {
                Outcome::Survives if can_cost_majority => row.regions = Outcome::Unknown,
                Outcome::Lost(loss) => {
                    loss.is_total = false;
                    loss.is_only_group = false;
                }
                Outcome::Survives | Outcome::Unknown => {}
            }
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

/// The command that gives the simulated PD a setting. `None` if the simulation lacks the setting.
fn setting_command(setting: &Setting) -> Option<String> {
    let (section, option) = setting.name.split_once('.')?;
    let value = setting.value.as_ref()?;
    let is_plain = |text: &str| text.chars().all(|c| c.is_ascii_alphanumeric() || "-.".contains(c));
    if !["schedule", "replication"].contains(&section) || !is_plain(option) || !is_plain(value) {
        return None;
    }
    let line = format!("pd-ctl config set {option} {value}");
    let Ok(Request::Command(Command::Pd(PdCommand::Set(parsed)))) = commands::parse(&line) else {
        return None;
    };
    let is_only_stored = matches!(
        parsed,
        sim::Setting::HotRegionScheduleLimit(_)
            | sim::Setting::MaxPendingPeerCount(_)
            | sim::Setting::MaxSnapshotCount(_)
    );
    (!is_only_stored).then_some(line)
}
