//! What is broken where a question is asked, so that a fix for it can be looked for.

use sim::event::EventKind as E;
use sim::health::{HealthIssue, Scope};
use sim::{Cluster, Event, EventId};

use super::Question as Q;
use super::{Question, index};

/// What has to become healthy so that there is no reason to ask any longer. `None` if nothing is
/// wrong with it now.
pub fn broken(question: Question, cluster: &Cluster) -> Option<Scope> {
    let scope = scope(question, cluster.events())?;
    // What PD is at work on is no fault.
    let is_fault = |issue: &HealthIssue| !matches!(issue, HealthIssue::OperatorUnderWay { .. });
    cluster.health_of(scope).iter().any(is_fault).then_some(scope)
}

fn scope(question: Question, events: &[Event]) -> Option<Scope> {
    Some(match question {
        Q::Event(event) => of_event(events, event)?,
        Q::Table(table) | Q::Rule(table) => Scope::Table(table),
        Q::Leader(region)
        | Q::Member(region, _)
        | Q::Repair(region)
        | Q::AbnormalPeer(region)
        | Q::NotInPd(region) => Scope::Region(region),
        Q::Resolve(_, store) | Q::Process(store) | Q::Record(store) | Q::KeptRecord(store) => {
            Scope::Store(store)
        }
        Q::FewStores
        | Q::PeerCreated(..)
        | Q::NoVoter(..)
        | Q::Operator(_)
        | Q::NoOperator(_)
        | Q::Recovery
        | Q::RecoveryAt(_)
        | Q::Pd
        | Q::Invariant(_) => return None,
    })
}

/// Only events that tell of something broken ask for a fix.
fn of_event(events: &[Event], event: EventId) -> Option<Scope> {
    match &events.get(index(event))?.kind {
        E::TableNotReady { table, .. } | E::ReplicaChangeHeld { table, .. } => {
            Some(Scope::Table(*table))
        }
        E::ResolveFailed { target: store, .. }
        | E::StoreStopped(store)
        | E::StorePaused(store)
        | E::DiskUsageChanged { store, .. }
        | E::StorePanicked { store, .. }
        | E::DiskLost(store) => Some(Scope::Store(*store)),
        E::LearnerSkipped { region, .. }
        | E::OrphanIgnored { region, .. }
        | E::PeerDown { region, .. }
        | E::RepairBlocked { region, .. }
        | E::HeartbeatRefused { region, .. } => Some(Scope::Region(*region)),
        E::Commanded(_)
        | E::TiupEnded { .. }
        | E::StoreStarted(_)
        | E::StoreWaitsForPd(_)
        | E::StoreStartFailed { .. }
        | E::StoreHeartbeatRefused { .. }
        | E::SplitBrain { .. }
        | E::StoreResumed(_)
        | E::BecameLeader { .. }
        | E::SteppedDown { .. }
        | E::MembershipChanged { .. }
        | E::RegionSplit { .. }
        | E::MergePrepared { .. }
        | E::RegionsMerged { .. }
        | E::MergeRolledBack { .. }
        | E::SplitRefused { .. }
        | E::PeerCreated { .. }
        | E::SnapshotCanceled { .. }
        | E::SnapshotApplied { .. }
        | E::PeerDestroyed { .. }
        | E::TombstoneRefused { .. }
        | E::EntriesLost { .. }
        | E::Resolved { .. }
        | E::PdRequestFailed { .. }
        | E::Connected { .. }
        | E::ConnectTimedOut { .. }
        | E::ConnectionAborted { .. }
        | E::UnreachableBroadcast { .. }
        | E::StoreStatusChanged { .. }
        | E::PdLeaderLost
        | E::PdLeaderElected
        | E::StoreForgotten(_)
        | E::StoreRegistered(_)
        | E::StoreServing(_)
        | E::OperatorNotSent { .. }
        | E::TombstoneKept(_)
        | E::StoreReplaced { .. }
        | E::StoreErased(_)
        | E::DrStateSwitched { .. }
        | E::ReplicationUpdated { .. }
        | E::MaxReplicasSet(_)
        | E::RegionCacheReset
        | E::LeaderKnown { .. }
        | E::OperatorCreated { .. }
        | E::OperatorEnded { .. }
        | E::RepairUnblocked(_)
        | E::RecoveryStage { .. }
        | E::PlanSent { .. }
        | E::StoreReported { .. }
        | E::ForceLeaderRefused { .. }
        | E::ForceLeaderEntered { .. }
        | E::ForceLeaderExited { .. }
        | E::DemotionProposed { .. }
        | E::EmptyRegionCreated(_)
        | E::TableCreated { .. }
        | E::TableDropped { .. }
        | E::TableSplit { .. }
        | E::TableDestroyed { .. }
        | E::ReplicaRuleSet { .. }
        | E::TableAvailable(_)
        | E::InvariantBroken(_) => None,
    }
}
