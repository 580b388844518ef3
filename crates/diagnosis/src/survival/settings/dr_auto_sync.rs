//! What DR Auto-Sync means for the table.
//!
//! In this mode, a write needs a replica in each of two data centers, as well as a majority. If
//! one of them fails, writes stall until PD lets the primary go on alone. PD decides that by
//! counting silent stores against `primary-replicas` and `dr-replicas`. So the stall is sure to
//! end only if every Region has these counts. PD: `pkg/replication/replication_mode.go`.

use sim::StoreId;
use sim::store::Engine;
use tiup_topology::Topology;

use super::{DR_MODE, value_of};
use crate::survival::examples::always_have_voters;
use crate::survival::{Level, SurvivalRow, UnknownCause};

/// The beginning of the names of the mode's options.
const OPTIONS: &str = "replication-mode.dr-auto-sync.";

/// The options that [`DrAutoSync`] follows.
const APPLIED_OPTIONS: [&str; 6] =
    ["label-key", "primary", "dr", "primary-replicas", "dr-replicas", "wait-store-timeout"];

/// PD's default of `wait-store-timeout`.
const DEFAULT_TIMEOUT: &str = "1m";

pub(in crate::survival) struct DrAutoSync<'a> {
    /// The label that tells the data centers apart.
    pub(in crate::survival) label: &'a str,
    primary: DataCenter<'a>,
    pub(in crate::survival) dr: DataCenter<'a>,
    /// `wait-store-timeout`, as the file writes it.
    pub(in crate::survival) timeout: &'a str,
}

pub(in crate::survival) struct DataCenter<'a> {
    /// Its value of the label.
    pub(in crate::survival) name: &'a str,
    /// How many voters of each Region PD assumes to be there.
    replicas: usize,
}

/// PD: `NormalizeReplicationMode`.
pub(super) fn normalize_mode(mode: &str) -> String {
    mode.to_ascii_lowercase().replace('_', "-")
}

/// Whether the table follows the setting with this name.
pub(super) fn is_applied(name: &str) -> bool {
    let option = name.strip_prefix(OPTIONS);
    name == DR_MODE || option.is_some_and(|option| APPLIED_OPTIONS.contains(&option))
}

impl<'a> DrAutoSync<'a> {
    /// `None` if the topology has another mode.
    pub(in crate::survival) fn from_topology(topology: &'a Topology) -> Option<DrAutoSync<'a>> {
        if normalize_mode(value_of(topology, DR_MODE)?) != "dr-auto-sync" {
            return None;
        }
        let option = |name: &str| value_of(topology, &format!("{OPTIONS}{name}"));
        let data_center = |role: &str| DataCenter {
            name: option(role).unwrap_or_default(),
            replicas: option(&format!("{role}-replicas"))
                .and_then(|count| count.parse().ok())
                .unwrap_or(0),
        };
        Some(DrAutoSync {
            label: option("label-key").unwrap_or_default(),
            primary: data_center("primary"),
            dr: data_center("dr"),
            timeout: option("wait-store-timeout").unwrap_or(DEFAULT_TIMEOUT),
        })
    }

    /// Whether every Region has the replicas that PD assumes, with the majority in the primary.
    /// Most clusters need placement rules for that, which a topology does not have.
    pub(in crate::survival) fn fits(&self, topology: &Topology) -> bool {
        let has_its_replicas = |center: &DataCenter<'_>| {
            let stores = topology.stores_of(Engine::TiKv).into_iter();
            let inside = stores.filter(|store| store.label(self.label) == center.name);
            let inside: Vec<StoreId> = inside.map(|store| store.id).collect();
            center.replicas > 0 && always_have_voters(topology, &inside, center.replicas)
        };
        self.primary.replicas > self.dr.replicas
            && self.primary.replicas.saturating_add(self.dr.replicas) as u64
                == topology.max_replicas
            && has_its_replicas(&self.primary)
            && has_its_replicas(&self.dr)
    }

    /// Leaves TiKV's cell green only for the failures within one data center. With silent stores
    /// in both, PD can count too few replicas to switch, and writes stall for good.
    pub(in crate::survival) fn mark_cells_unknown(
        &self,
        rows: &mut [SurvivalRow],
        topology: &Topology,
    ) {
        let fits = self.fits(topology);
        for row in rows {
            let is_in_one_center = match &row.level {
                Level::Machine => !row.is_pair,
                Level::Label(level) => {
                    !row.is_pair && level.path().iter().any(|key| key == self.label)
                }
            };
            if !fits || !is_in_one_center {
                row.regions.mark_unknown_if_green(&UnknownCause::Setting(DR_MODE.to_owned()));
            }
        }
    }
}
