//! The data behind `precheck`: whether the TiFlash replicas of a simulated table should be changed.

use sim::health::Diagnosis;
use sim::{Cluster, TableId};

use super::input::snapshot_from_cluster;
use super::replica_stages::awaited_replicas;
use crate::facts::table_objections::TableObjection;
use crate::findings::tiflash::stages::{ReplicaStage, StageStatus};

/// All that speaks against a change of one table's TiFlash replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableCheck {
    /// The stage at which the replicas that the table already asks for are stuck.
    pub stuck: Option<StageStatus>,
    /// The same objections that `--before` would raise for the cluster's files.
    pub objections: Vec<TableObjection>,
}

impl TableCheck {
    pub fn new(cluster: &Cluster, table: TableId) -> TableCheck {
        let facts = cluster.facts();
        let diagnosis = Diagnosis::from_facts(&facts);
        let snapshot = snapshot_from_cluster(cluster, &facts);

        let awaited = awaited_replicas(cluster, &facts, &diagnosis);
        let stages = awaited.iter().find(|stages| stages.tables == [table]);
        // A change that is held back only waits for the issues among the objections.
        let stuck = stages
            .and_then(|stages| stages.stuck())
            .filter(|status| status.stage != ReplicaStage::Request);
        TableCheck {
            stuck: stuck.cloned(),
            objections: TableObjection::all(&snapshot, &facts, &diagnosis, &[table]),
        }
    }

    pub fn passes(&self) -> bool {
        self.stuck.is_none() && self.objections.is_empty()
    }

    /// Whether the table fails the health check, which is the condition `healthy` of a scenario.
    pub fn has_health_issues(&self) -> bool {
        self.objections.iter().any(|objection| matches!(objection, TableObjection::Unhealthy(_)))
    }
}
