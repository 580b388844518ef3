//! Relates *Why?* questions to the parts of a cluster: which part a question is about, and which
//! question suits a part or a scene.

use sim::{Event, EventId};

use super::{Question, event_index};
use crate::judgement::{
    Cause, Explanation, Harm, Outage, OutageKind, StoreTrouble, TiflashHarm, dead_learners,
};
use crate::scene::{Scene, SceneSubject};
use crate::state::cluster_view::{LookupState, RegionRow};
use crate::state::entity::event_subject;
use crate::{ClusterView, EntityRef};

use Question as Q;

impl Question {
    /// The question that best explains the present state of `entity`.
    pub fn about(entity: EntityRef, view: &ClusterView) -> Question {
        match entity {
            EntityRef::Region(region) | EntityRef::Peer(region, _) => {
                let fault = view.matrix.row(region).and_then(|row| fault_question(row, view));
                fault.unwrap_or(Q::Leader(region))
            }
            EntityRef::Store(id) => match view.matrix.store(id) {
                Some(store) if store.is_stopped() || store.is_paused() => Q::Process(id),
                Some(_) | None => Q::Record(id),
            },
            EntityRef::Table(table) => Q::Table(table),
            EntityRef::Pd => Q::Pd,
        }
    }

    /// The question whose chain of events leads to an explanation's gravest cause, or else to its
    /// harm.
    pub(crate) fn about_explanation(found: &Explanation, view: &ClusterView) -> Option<Question> {
        use StoreTrouble::{
            DeadLearners, DiskLost, MachineLost, Paused, Stopped, Unmounted, WaitsForPd,
        };
        let about_cause = match found.causes.first() {
            Some(Cause::Store(DeadLearners, _)) => {
                let Harm::Tiflash(_, tables) = &found.harm else { return None };
                let mut dead = dead_learners(view);
                dead.find(|(row, _)| row.table.as_ref() == tables.first())
                    .map(|(row, store)| Q::Member(row.region, store))
            }
            Some(Cause::Store(
                MachineLost | DiskLost | Unmounted | Stopped | WaitsForPd | Paused,
                stores,
            )) => stores.last().map(|store| Q::Process(*store)),
            Some(Cause::Blacklisted { from, to } | Cause::LookupFails { from, to }) => {
                Some(Q::Resolve(*from, *to))
            }
            Some(Cause::PdMembersLost(_) | Cause::PdMembersStopped(_)) => Some(Q::Pd),
            _ => None,
        };
        match &found.harm {
            Harm::Recovering => Some(Q::Recovery),
            Harm::Outage(Outage::NoTimestamps) => Some(Q::Pd),
            Harm::Outage(Outage::Regions(failing)) if failing.kind == OutageKind::Election => {
                Some(Q::Leader(failing.first))
            }
            _ if about_cause.is_some() => about_cause,
            Harm::Outage(Outage::Regions(failing)) if failing.kind == OutageKind::NoMajority => {
                Some(Q::Leader(failing.first))
            }
            Harm::Tiflash(harm, names) if *harm != TiflashHarm::QueriesFail => {
                let table = view.tables.iter().find(|table| names.contains(&table.name))?;
                Some(Q::Table(table.id))
            }
            Harm::FewVoters { .. } | Harm::AbsentReplicas { .. } => Some(Q::FewStores),
            Harm::ScaleIn { store, .. } => Some(Q::Record(*store)),
            _ => None,
        }
    }

    /// The question about the fault that a step's scene shows; `None` if it shows none.
    pub fn about_scene(scene: &Scene, view: &ClusterView) -> Option<Question> {
        match scene.subject {
            SceneSubject::Lookups => {
                let mut lookups = view.matrix.failed_lookups.iter();
                let lookup = lookups.find(|lookup| scene.stores.contains(&lookup.from))?;
                Some(Q::Resolve(lookup.from, lookup.to))
            }
            SceneSubject::States => Some(Q::Record(*scene.stores.first()?)),
            SceneSubject::Tables(_) | SceneSubject::Routes => {
                let mut rows =
                    view.matrix.rows.iter().filter(|row| scene.is_about(row) && !row.is_index);
                rows.find_map(|row| fault_question(row, view))
            }
        }
    }

    /// The part of the cluster that the question is about; `None` for the whole cluster.
    pub fn subject(self, events: &[Event]) -> Option<EntityRef> {
        Some(match self {
            Q::Event(event) => return subject_of_event_or_effect(event, events),
            Q::Process(store) | Q::Record(store) | Q::KeptRecord(store) | Q::Resolve(store, _) => {
                EntityRef::Store(store)
            }
            Q::Member(region, store)
            | Q::PeerCreated(region, store)
            | Q::NoVoter(region, store) => EntityRef::Peer(region, store),
            Q::Leader(region)
            | Q::Repair(region)
            | Q::AbnormalPeer(region)
            | Q::NotInPd(region)
            | Q::Operator(region)
            | Q::NoOperator(region) => EntityRef::Region(region),
            Q::Table(table) | Q::Rule(table) => EntityRef::Table(table),
            Q::Pd => EntityRef::Pd,
            Q::FewStores | Q::Recovery | Q::RecoveryAt(_) | Q::Invariant(_) => return None,
        })
    }

    /// Whether the question asks about something that is over in `view`: an event, or a fault that
    /// has ended. The other questions are answered by the latest event of their kind.
    pub fn is_about_past(self, view: &ClusterView) -> bool {
        let matrix = &view.matrix;
        match self {
            Q::Event(_) | Q::RecoveryAt(_) => true,
            Q::Member(region, id) => matrix.row(region).is_none_or(|row| {
                !matrix.members(row).any(|(cell, store)| store.id == id && cell.condition.is_dead())
            }),
            Q::AbnormalPeer(region) => matrix.row(region).is_none_or(|row| row.dead_peers == 0),
            Q::Leader(region) => matrix.row(region).is_none(),
            Q::Repair(region) => {
                view.pd.blocked_repairs.iter().all(|repair| repair.region != region)
            }
            Q::Resolve(from, to) => !matrix.failed_lookups.iter().any(|lookup| {
                lookup.from == from && lookup.to == to && lookup.state != LookupState::Ended
            }),
            _ => false,
        }
    }
}

/// The question about a Region's worst fault: no leader, a destroyed member, or another dead one.
fn fault_question(row: &RegionRow, view: &ClusterView) -> Option<Question> {
    if row.leader.is_none() {
        return Some(Q::Leader(row.region));
    }
    let dead = || view.matrix.members(row).filter(|(cell, _)| cell.condition.is_dead());
    let (_, store) = dead().find(|(cell, _)| cell.is_destroyed()).or(dead().next())?;
    Some(Q::Member(row.region, store.id))
}

/// An event's subject. One without a subject, such as a command, takes that of an immediate effect.
fn subject_of_event_or_effect(id: EventId, events: &[Event]) -> Option<EntityRef> {
    let (event, later) = events.get(event_index(id)..)?.split_first()?;
    let at_once = later.iter().take_while(|other| other.at == event.at);
    let mut effects = at_once.filter(|other| other.causes.contains(&id));
    event_subject(&event.kind).or_else(|| effects.find_map(|effect| event_subject(&effect.kind)))
}
