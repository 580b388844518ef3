//! Finds the broken part of the cluster (a table, a Region or a store) behind a *Why?* question, so
//! that the page can search for a fix.

use diagnosis::simulated::TableCheck;
use sim::event::EventKind as E;
use sim::fault::Node;
use sim::health::{HealthIssue, HealthScope};
use sim::{Cluster, Event, EventId};

use super::Question as Q;
use super::{Question, event_index};
use crate::ClusterView;
use crate::judgement::{Cause, Explanation, Harm, Outage, Subject};

/// The part of the cluster that `question` is about, if that part is unhealthy now.
pub fn broken_scope(question: Question, cluster: &Cluster) -> Option<HealthScope> {
    let scope = question_scope(question, cluster.events())?;
    needs_repair(cluster, scope).then_some(scope)
}

/// The part of the cluster that the gravest harm of a `subject` lies in. `None` if that harm has
/// no cause, or none in a particular part.
pub fn harmed_scope(subject: Subject, view: &ClusterView) -> Option<HealthScope> {
    let Explanation { harm, causes, .. } = Explanation::gravest(view, subject)?;
    match (harm, causes.first()?) {
        (Harm::Outage(Outage::Regions(failing)), _) => Some(HealthScope::Region(failing.first)),
        (Harm::Tiflash(_, names), _) => {
            let table = view.tables.iter().find(|table| names.contains(&table.name))?;
            Some(HealthScope::Table(table.id))
        }
        (_, Cause::Store(_, stores)) => Some(HealthScope::Store(stores[0])),
        (_, Cause::Link(_, links)) => {
            links.from.iter().chain(&links.to).find_map(|node| match node {
                Node::Store(store) => Some(HealthScope::Store(*store)),
                Node::Pd => None,
            })
        }
        (Harm::Outage(Outage::NoTimestamps), _) => {
            Some(HealthScope::Region(view.matrix.rows.first()?.region))
        }
        _ => None,
    }
}

/// The part of the cluster that a question is about. `None` if the question implies nothing to fix.
fn question_scope(question: Question, events: &[Event]) -> Option<HealthScope> {
    Some(match question {
        Q::Event(event) => event_scope(events, event)?,
        Q::Table(table) | Q::Rule(table) => HealthScope::Table(table),
        Q::Leader(region)
        | Q::Member(region, _)
        | Q::Repair(region)
        | Q::AbnormalPeer(region)
        | Q::NotInPd(region) => HealthScope::Region(region),
        Q::Resolve(_, store) | Q::Process(store) | Q::Record(store) | Q::KeptRecord(store) => {
            HealthScope::Store(store)
        }
        _ => return None,
    })
}

/// The part of the cluster that an event reports as broken. `None` if it reports no damage.
fn event_scope(events: &[Event], event: EventId) -> Option<HealthScope> {
    match &events.get(event_index(event))?.kind {
        E::TableNotReady { table, .. } | E::ReplicaChangeHeld { table, .. } => {
            Some(HealthScope::Table(*table))
        }
        E::ResolveFailed { target: store, .. }
        | E::StoreStopped(store, _)
        | E::StorePaused(store)
        | E::DiskUsageChanged { store, .. }
        | E::StorePanicked { store, .. }
        | E::DiskLost(store) => Some(HealthScope::Store(*store)),
        E::LearnerSkipped { region, .. }
        | E::OrphanIgnored { region, .. }
        | E::PeerDown { region, .. }
        | E::RepairBlocked { region, .. }
        | E::HeartbeatRefused { region, .. } => Some(HealthScope::Region(*region)),
        _ => None,
    }
}

/// Whether something within `scope` is broken. A running operator is PD's normal work.
fn needs_repair(cluster: &Cluster, scope: HealthScope) -> bool {
    let is_fault = |issue: &HealthIssue| !matches!(issue, HealthIssue::OperatorUnderWay { .. });
    if cluster.health_of(scope).iter().any(is_fault) {
        return true;
    }
    let HealthScope::Table(table) = scope else { return false };
    TableCheck::new(cluster, table).stuck.is_some()
}
