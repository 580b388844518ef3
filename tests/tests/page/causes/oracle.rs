//! The evidence that the narrator needs for each mechanism. This reads the events and the
//! simulated cluster, and shares no code with the narrator.

use sim::clients::RequestKind;
use sim::command::MachineCommand;
use sim::event::{OperatorName, ResolveVerdict};
use sim::health::{Code, Diagnosis};
use sim::store::{Engine, StoreStatus};
use sim::{Cluster, Command, Event, EventKind as E, PdCommand};
use view::guide::Mechanism;

/// Whether the run shows `mechanism` at work. `recent` are the events since the last action.
pub(super) fn shows(mechanism: Mechanism, cluster: &Cluster, recent: &[Event]) -> bool {
    let ever =
        |is_evidence: fn(&E) -> bool| cluster.events().iter().any(|event| is_evidence(&event.kind));
    let lately = |is_evidence: fn(&E) -> bool| recent.iter().any(|event| is_evidence(&event.kind));
    let has_finding = |codes: &[Code]| {
        let findings = Diagnosis::from_facts(&cluster.facts()).findings;
        findings.iter().any(|finding| codes.contains(&finding.code))
    };
    let has_writers = cluster.clients().rates().any(|(kind, ..)| kind == RequestKind::Write);

    match mechanism {
        // Every Region works by these at all times.
        Mechanism::Majority | Mechanism::Spread => true,
        Mechanism::Election => {
            lately(|kind| matches!(kind, E::BecameLeader { .. })) || has_finding(&[Code::NoLeader])
        }
        Mechanism::CatchUp => {
            has_writers
                || lately(|kind| matches!(kind, E::SnapshotApplied { .. } | E::PeerCreated { .. }))
                || has_finding(&[Code::DownPeer, Code::PendingPeer, Code::SnapshotCanceled])
                || has_returned_behind(cluster, recent)
        }
        Mechanism::Retries => has_writers && ever(is_failure),
        Mechanism::Blacklist => ever(|kind| {
            matches!(kind, E::ResolveFailed { verdict: ResolveVerdict::Blacklisted, .. })
        }),
        Mechanism::AddressLookup => ever(|kind| matches!(kind, E::ResolveFailed { .. })),
        Mechanism::Replacement => ever(is_failure),
        Mechanism::DownWithoutMajority => {
            ever(|kind| matches!(kind, E::StoreStatusChanged { to: StoreStatus::Down, .. }))
                && has_finding(&[Code::NoMajority])
        }
        Mechanism::ReplicaCount | Mechanism::MemberChange => {
            ever(|kind| matches!(kind, E::OperatorCreated { .. } | E::RepairBlocked { .. }))
                || lately(|kind| matches!(kind, E::Commanded(Command::AddStores(_))))
                || has_finding(&[Code::FewReplicas, Code::DeadPeer])
        }
        Mechanism::Balance => lately(|kind| {
            matches!(
                kind,
                E::Commanded(Command::AddStores(_))
                    | E::OperatorCreated { name: OperatorName::BalanceRegion, .. }
            )
        }),
        Mechanism::ScaleIn => {
            ever(|kind| matches!(kind, E::StoreStatusChanged { to: StoreStatus::Offline, .. }))
                || lately(|kind| matches!(kind, E::Commanded(Command::Tiup(_))))
        }
        Mechanism::LeaderTransfer => lately(|kind| {
            matches!(kind, E::OperatorCreated { .. } | E::Commanded(Command::Tiup(_)))
        }),
        Mechanism::TiflashLearners | Mechanism::TiflashReplica | Mechanism::Progress => {
            cluster.stores().any(|store| store.meta().engine == Engine::TiFlash)
        }
        Mechanism::DeadLearner => {
            ever(|kind| matches!(kind, E::PeerDestroyed { .. } | E::DiskLost(_)))
        }
        Mechanism::UnsafeRecovery
        | Mechanism::GiveUp
        | Mechanism::RecoveryReports
        | Mechanism::LearnerAhead => ever(|kind| matches!(kind, E::RecoveryStage { .. })),
        Mechanism::DiskSpace => ever(|kind| {
            matches!(
                kind,
                E::DiskUsageChanged { .. }
                    | E::Commanded(Command::Machine(MachineCommand::FillDisk { .. }))
            )
        }),
        Mechanism::Timestamps => ever(|kind| {
            matches!(kind, E::PdLeaderLost | E::Commanded(Command::Pd(PdCommand::StopMembers(_))))
        }),
        Mechanism::ClusterId => {
            ever(|kind| matches!(kind, E::Commanded(Command::Pd(PdCommand::LosePdDisks))))
        }
        Mechanism::StoreRecords => {
            ever(|kind| matches!(kind, E::StoreForgotten(_) | E::StoreErased(_)))
        }
        Mechanism::Registration => ever(|kind| matches!(kind, E::StoreWaitsForPd(_))),
        Mechanism::Heartbeats => ever(|kind| {
            matches!(
                kind,
                E::StoreStatusChanged { .. }
                    | E::RegionCacheReset
                    | E::PdLeaderElected
                    | E::Commanded(Command::Cut(_))
            )
        }),
        Mechanism::SplitAndMerge => ever(|kind| {
            matches!(
                kind,
                E::RegionSplit { .. }
                    | E::RegionsMerged { .. }
                    | E::Commanded(Command::Pd(PdCommand::SplitRegion { .. }))
            )
        }),
        Mechanism::Apply => ever(|kind| {
            matches!(kind, E::Commanded(Command::Machine(MachineCommand::PauseApply(_))))
        }),
        Mechanism::Rules => has_finding(&[Code::RuleUnmet]),
        Mechanism::Scheduling => {
            lately(|kind| matches!(kind, E::OperatorEnded { .. }))
                || has_finding(&[Code::SchedulingHalted, Code::LimitZero, Code::EvictLeader])
        }
        Mechanism::Reads => lately(|kind| matches!(kind, E::Commanded(Command::SetReads { .. }))),
        Mechanism::GarbageCollection => lately(|kind| matches!(kind, E::TableDropped { .. })),
    }
}

/// Whether a store that has started in the `recent` events has a shorter log than a Region's
/// leader. Elections and changes of members add entries even if no client writes.
fn has_returned_behind(cluster: &Cluster, recent: &[Event]) -> bool {
    let started = recent.iter().filter_map(|event| {
        let E::StoreStarted(id) = event.kind else { return None };
        cluster.store(id)
    });
    started.flat_map(|store| store.peers()).any(|peer| {
        let leader = cluster.leader_of(peer.region_id());
        leader.is_some_and(|leader| peer.last_index() < leader.last_index())
    })
}

/// Whether an event takes a store, a link or PD out of service.
fn is_failure(kind: &E) -> bool {
    matches!(
        kind,
        E::StoreStopped(_)
            | E::StorePaused(_)
            | E::StorePanicked { .. }
            | E::DiskLost(_)
            | E::DiskUsageChanged { .. }
            | E::SteppedDown { .. }
            | E::PdLeaderLost
            | E::Commanded(Command::Cut(_))
    )
}
