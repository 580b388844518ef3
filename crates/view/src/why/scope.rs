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
        _ => return None,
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
        _ => None,
    }
}
