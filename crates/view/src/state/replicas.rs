//! The replicas of each table by store, to check the goals of exercises and the claims of stories.
//!
//! A *goal* is a condition that an exercise asks the user to reach, such as a table's TiFlash
//! replica being available. A *dead* replica is a member that cannot answer.

use std::rc::Rc;

use commands::Condition as Goal;
use sim::store::Engine;
use sim::{RegionId, StoreId};

use crate::state::cluster_view::{
    Cell, CellRole, ClusterView, LookupState, PeerCondition, ProcessState, RegionRow,
    ReplicaMatrix, StatusInPd, StoreView, TableView,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicasByTable {
    /// The stores from left to right.
    pub stores: Vec<StoreSummary>,
    /// The tables, in the order in which they were created.
    pub tables: Vec<TableReplicas>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreSummary {
    pub store: StoreId,
    pub is_tiflash: bool,
    pub is_stopped: bool,
    pub pd_status: StatusInPd,
    /// The stores whose address it requests from PD without success.
    pub failing_lookups: Vec<StoreId>,
    /// The stores that it no longer connects to.
    pub blacklist: Vec<StoreId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableReplicas {
    /// `db.name`.
    pub name: Rc<str>,
    /// Its Regions by key, each with its replica's status on each store.
    pub regions: Vec<(RegionId, Vec<ReplicaStatus>)>,
    /// The Regions that have only indexes, and so no TiFlash replica.
    pub index_regions: Vec<RegionId>,
}

/// The status of a Region's replica on one store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReplicaStatus {
    /// There is no replica, and none is missing.
    Nothing,
    Replica,
    /// A replica that waits for a snapshot.
    Behind,
    /// A replica of a Region without a leader.
    Leaderless,
    /// A TiFlash replica with its data.
    TiFlash,
    /// A TiFlash replica that is missing, or still without its data.
    AwaitedTiFlash,
    /// A member that will not answer: its store is lost, or has no such peer.
    Dead,
}

impl ReplicaStatus {
    pub fn is_broken(self) -> bool {
        matches!(self, ReplicaStatus::Leaderless | ReplicaStatus::Dead)
    }

    /// Whether a replica of `table` with this status has to change before `goal` is reached.
    fn blocks_goal(self, goal: &Goal, table: &str) -> bool {
        match goal {
            Goal::Available(name) => {
                name == table && matches!(self, ReplicaStatus::AwaitedTiFlash | ReplicaStatus::Dead)
            }
            Goal::Healthy(name) => {
                let is_healthy = matches!(
                    self,
                    ReplicaStatus::Nothing | ReplicaStatus::Replica | ReplicaStatus::TiFlash
                );
                name == table && !is_healthy
            }
            Goal::AllLed => self == ReplicaStatus::Leaderless,
            Goal::DeadPeers { .. } => self == ReplicaStatus::Dead,
            Goal::NoLearners(_)
            | Goal::RecoveryFinished
            | Goal::RecoveryFailed
            | Goal::Running(_)
            | Goal::Down(_)
            | Goal::Writable(_)
            | Goal::SplitBrain
            | Goal::TiupFinished
            | Goal::PdHasLeader
            | Goal::PdMembersRun(_)
            | Goal::Alert(_)
            | Goal::Within(..)
            | Goal::Disconnected(_)
            | Goal::StoreIs { .. }
            | Goal::Blacklisted { .. }
            | Goal::FailedResolves { .. }
            | Goal::OrphanedResolveLoops { .. } => false,
        }
    }
}

impl ReplicasByTable {
    /// Sorts the view's Regions by table, each with its replica's status on every store. Regions
    /// outside all tables are left out.
    pub fn from_view(view: &ClusterView) -> ReplicasByTable {
        let matrix = &*view.matrix;
        let empty_table = |table: &TableView| TableReplicas {
            name: table.name.clone(),
            regions: Vec::new(),
            index_regions: Vec::new(),
        };
        let mut tables: Vec<TableReplicas> = view.tables.iter().map(empty_table).collect();

        for row in matrix.rows.iter() {
            if let Some(table) =
                tables.iter_mut().find(|table| row.table == Some(table.name.clone()))
            {
                table.regions.push((row.region, replica_statuses(row, &matrix.stores)));
                if row.is_index {
                    table.index_regions.push(row.region);
                }
            }
        }

        let stores = matrix.stores.iter().map(|store| StoreSummary::new(store, matrix)).collect();
        ReplicasByTable { stores, tables }
    }

    fn table(&self, name: &str) -> Option<&TableReplicas> {
        self.tables.iter().find(|table| *table.name == *name)
    }

    /// The replicas that have to change to reach these goals, each as a Region and a store index.
    /// Replicas on stopped stores are returned only if there are none on running stores.
    fn replicas_blocking(&self, goals: &[&Goal]) -> Vec<(RegionId, usize)> {
        let mut blocking = Vec::new();
        for table in &self.tables {
            for (region, statuses) in &table.regions {
                for (index, status) in statuses.iter().enumerate() {
                    if goals.iter().any(|goal| status.blocks_goal(goal, &table.name)) {
                        blocking.push((*region, index));
                    }
                }
            }
        }

        // A table whose TiFlash replica was removed has no blocking replica, but still misses the
        // goal. Point at the TiFlash stores where its replicas belong.
        for table in &self.tables {
            let needs_tiflash =
                |goal: &&Goal| matches!(goal, Goal::Available(name) if **name == *table.name);
            if goals.iter().any(needs_tiflash)
                && !blocking.iter().any(|(region, _)| table.has_region(*region))
            {
                self.add_missing_tiflash_replicas(table, &mut blocking);
            }
        }

        // Keep only the replicas that are easiest to act on: those on running stores, or else on
        // stopped stores that PD knows, or else on stores unknown to PD.
        let rank = |index: usize| match &self.stores[index] {
            StoreSummary { is_stopped: false, .. } => 0,
            StoreSummary { pd_status: StatusInPd::Known(_), .. } => 1,
            StoreSummary { pd_status: StatusInPd::Unknown, .. } => 2,
        };
        let best_rank = blocking.iter().map(|(_, index)| rank(*index)).min();
        blocking.retain(|(_, index)| Some(rank(*index)) == best_rank);
        blocking
    }

    /// For each Region of `table` that lacks its TiFlash replica, adds that Region with the index
    /// of every running TiFlash store to `replicas`.
    fn add_missing_tiflash_replicas(
        &self,
        table: &TableReplicas,
        replicas: &mut Vec<(RegionId, usize)>,
    ) {
        for (region, statuses) in &table.regions {
            // A Region that holds only indexes needs no TiFlash replica.
            if table.index_regions.contains(region) || statuses.contains(&ReplicaStatus::TiFlash) {
                continue;
            }
            for (index, store) in self.stores.iter().enumerate() {
                if store.is_tiflash && !store.is_stopped {
                    replicas.push((*region, index));
                }
            }
        }
    }

    /// The replicas that have to change to reach these goals.
    pub fn replicas_to_fix(&self, goals: &[&Goal]) -> Vec<(RegionId, StoreId)> {
        let replicas = self.replicas_blocking(goals).into_iter();
        replicas.map(|(region, index)| (region, self.stores[index].store)).collect()
    }

    /// The number of Regions that have reached a goal, and the number that the goal applies to.
    /// `None` if the goal is not about the Regions of tables.
    pub fn progress(&self, goal: &Goal) -> Option<(usize, usize)> {
        // These goals are about every Region, including those outside tables. They are not listed
        // here, so the count would be wrong.
        if matches!(goal, Goal::AllLed | Goal::DeadPeers { .. }) {
            return None;
        }
        let needs_tiflash = matches!(goal, Goal::Available(_));
        // A peer that PD has yet to remove from a stopped store does not affect availability.
        let is_ignored = |index: usize| needs_tiflash && self.stores[index].is_stopped;

        let mut done = 0;
        let mut total = 0;
        for table in &self.tables {
            let blocks_goal = |status: &ReplicaStatus| status.blocks_goal(goal, &table.name);
            // Skip the tables that the goal is not about. It is about a table if a dead or
            // leaderless replica of that table would block it.
            if ![ReplicaStatus::Dead, ReplicaStatus::Leaderless].iter().any(blocks_goal) {
                continue;
            }
            for (region, statuses) in &table.regions {
                // Indexes have no TiFlash replica.
                if needs_tiflash && table.index_regions.contains(region) {
                    continue;
                }
                let lacks_tiflash = needs_tiflash && !statuses.contains(&ReplicaStatus::TiFlash);
                let mut replicas = statuses.iter().enumerate();
                let is_blocked =
                    replicas.any(|(index, status)| blocks_goal(status) && !is_ignored(index));
                total += 1;
                if !lacks_tiflash && !is_blocked {
                    done += 1;
                }
            }
        }
        (total > 0).then_some((done, total))
    }

    /// Whether the goal is a TiFlash replica of a table that still has a dead member on a running
    /// store. PD adds no second peer on that store.
    pub fn is_blocked(&self, goal: &Goal) -> bool {
        let Goal::Available(name) = goal else { return false };
        let regions = self.table(name).into_iter().flat_map(|table| &table.regions);
        let mut replicas = regions.flat_map(|(_, statuses)| statuses.iter().zip(&self.stores));
        replicas.any(|(status, store)| *status == ReplicaStatus::Dead && !store.is_stopped)
    }
}

impl StoreSummary {
    /// Summarizes a store, with the other stores whose address it has failed to get from PD.
    fn new(store: &StoreView, matrix: &ReplicaMatrix) -> StoreSummary {
        let lookup_targets = |state: LookupState| {
            let lookups = matrix.failed_lookups.iter();
            let matching =
                lookups.filter(move |lookup| lookup.from == store.id && lookup.state == state);
            matching.map(|lookup| lookup.to).collect()
        };
        StoreSummary {
            store: store.id,
            is_tiflash: store.engine == Engine::TiFlash,
            is_stopped: store.process == ProcessState::Stopped,
            pd_status: store.pd_status,
            failing_lookups: lookup_targets(LookupState::Retrying),
            blacklist: lookup_targets(LookupState::Blacklisted),
        }
    }
}

impl TableReplicas {
    fn has_region(&self, region: RegionId) -> bool {
        self.regions.iter().any(|(id, _)| *id == region)
    }
}

fn replica_statuses(row: &RegionRow, stores: &[StoreView]) -> Vec<ReplicaStatus> {
    row.cells.iter().zip(stores).map(|(cell, store)| replica_status(row, cell, store)).collect()
}

/// Classifies a Region's `cell` on `store`: the state of the replica there, or whether one is
/// awaited.
fn replica_status(row: &RegionRow, cell: &Cell, store: &StoreView) -> ReplicaStatus {
    let is_tiflash = store.engine == Engine::TiFlash;
    if cell.member.is_none() {
        let is_awaited =
            row.lacks_tiflash_replica && is_tiflash && store.process == ProcessState::Running;
        return if is_awaited { ReplicaStatus::AwaitedTiFlash } else { ReplicaStatus::Nothing };
    }

    // A force leader accepts no writes, so its Region counts as leaderless.
    let has_force_leader = row.cells.iter().any(|cell| cell.role == CellRole::ForceLeader);
    let is_behind = matches!(cell.condition, PeerCondition::Uninitialised | PeerCondition::Pending);
    if cell.condition.is_dead() {
        ReplicaStatus::Dead
    } else if is_tiflash && is_behind {
        ReplicaStatus::AwaitedTiFlash
    } else if is_tiflash {
        ReplicaStatus::TiFlash
    } else if row.is_leaderless || has_force_leader {
        ReplicaStatus::Leaderless
    } else if is_behind {
        ReplicaStatus::Behind
    } else {
        ReplicaStatus::Replica
    }
}
