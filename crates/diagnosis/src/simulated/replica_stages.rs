//! The stages of the TiFlash replicas of a simulated cluster. Unlike files, its events show when a
//! table has last made progress.

use cluster_snapshot::TiflashProgress;
use sim::command::MachineCommand;
use sim::health::{Diagnosis, Facts, TableFacts};
use sim::message::PeerChange;
use sim::setting::Setting;
use sim::store::Engine;
use sim::tidb::Table;
use sim::{Cluster, Command, EventKind, PdCommand, StoreId};

use crate::findings::tiflash::stages::judge::{AwaitingTable, StageJudge};
use crate::findings::tiflash::stages::{ReplicaStages, STALL_MS};

/// The stages of each table that awaits a replica: TiDB does not call it ready, or one of its
/// Regions has too few working learners. `facts` and `diagnosis` are those of the `cluster`.
pub fn awaited_replicas(
    cluster: &Cluster,
    facts: &Facts<'_>,
    diagnosis: &Diagnosis,
) -> Vec<ReplicaStages> {
    let wants_replicas = |table: &Table| table.replica_count > 0 || table.awaits_tiflash();
    if !cluster.tidb().tables().any(wants_replicas) {
        return Vec::new();
    }

    let judge = StageJudge { facts, diagnosis, are_rules_off: false };
    let incomplete = judge.incomplete_tables();
    let tables = cluster.tidb().tables();
    let awaiting = tables.filter(|table| table.awaits_tiflash() || incomplete.contains(&table.id));
    let awaiting: Vec<_> = awaiting.map(|table| awaiting_table(cluster, table)).collect();
    if awaiting.is_empty() { Vec::new() } else { judge.judge(&awaiting) }
}

fn awaiting_table(cluster: &Cluster, table: &Table) -> AwaitingTable {
    AwaitingTable {
        ids: vec![table.id],
        row_ids: vec![table.id],
        count: Some(table.held_replica_count.unwrap_or(table.replica_count)),
        is_change_held: table.held_replica_count.is_some(),
        progress: Some(TiflashProgress {
            is_available: table.available,
            progress_bp: table.progress_bp,
        }),
        // No event marks the moment at which a learner of a ready table has begun to lag.
        is_stalled: table.awaits_tiflash() && has_stalled(cluster, &TableFacts::new(table.id)),
    }
}

/// Whether the last ten minutes have brought the table neither progress nor a new chance of it.
fn has_stalled(cluster: &Cluster, table: &TableFacts) -> bool {
    let now = cluster.now();
    let newest_first = cluster.events().iter().rev();
    let mut recent = newest_first.take_while(|event| now.since(event.at) < STALL_MS);
    now.0 >= STALL_MS
        && !recent.any(|event| {
            changes_replicas(&event.kind, cluster, table) || may_lift_obstacle(&event.kind)
        })
}

/// Whether an event has changed the table's TiFlash replicas, or TiDB's count of them.
fn changes_replicas(event: &EventKind, cluster: &Cluster, table: &TableFacts) -> bool {
    let is_tiflash =
        |id: StoreId| cluster.store(id).is_some_and(|store| store.meta().engine == Engine::TiFlash);
    if let EventKind::ReplicaRuleSet { table: id, .. }
    | EventKind::TableNotReady { table: id, .. } = event
    {
        *id == table.id
    } else if let EventKind::MembershipChanged { region, changes, .. } = event {
        let is_on_tiflash = |change: &PeerChange| match change {
            PeerChange::AddLearner(peer) | PeerChange::Remove(peer) => is_tiflash(peer.store),
            PeerChange::AddVoter(_) => false,
        };
        table.has_rows_in(region) && changes.iter().any(is_on_tiflash)
    } else if let EventKind::SnapshotApplied { region, store, .. } = event {
        is_tiflash(*store)
            && cluster.newest_region(*region).is_some_and(|region| table.has_rows_in(region))
    } else {
        false
    }
}

/// Whether an event may have ended the cause of a stuck stage. Without a new ten minutes, a stage
/// that was stuck for an hour would still be called stuck after its cure, until PD reacts.
fn may_lift_obstacle(event: &EventKind) -> bool {
    let EventKind::Commanded(command) = event else {
        return matches!(
            event,
            EventKind::StoreStarted(_)
                | EventKind::StoreResumed(_)
                | EventKind::PdLeaderElected
                | EventKind::RecoveryStage { .. }
        );
    };
    matches!(
        command,
        Command::Heal(_)
            | Command::SetMessageFaults { percent: 0, .. }
            | Command::Machine(
                MachineCommand::FillDisk { .. }
                    | MachineCommand::ResizeDisk { .. }
                    | MachineCommand::OnHost(..)
                    | MachineCommand::ResumeApply(_)
            )
            | Command::Pd(
                PdCommand::Rules(_)
                    | PdCommand::SetHaltScheduling(_)
                    | PdCommand::Set(Setting::ReplicaScheduleLimit(_) | Setting::LowSpaceRatio(_))
                    | PdCommand::SetStoreLimit { .. }
                    | PdCommand::SetStoreLabels { .. }
                    | PdCommand::CancelDeleteStore(_)
                    | PdCommand::UpStore(_)
            )
    )
}
