//! What a user can ask about what the page shows, and the event that answers it.

use sim::event::RecoveryStage;
use sim::invariants::Invariant;
use sim::region::{Peer, PeerRole};
use sim::store::StoreStatus;
use sim::{Event, EventId, EventKind as E, Millis, RegionId, StoreId, TableId};

use self::Question as Q;

/// Why is it so?
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    /// Why did this happen?
    Event(EventId),
    /// Why does a store's process run, or not run?
    Process(StoreId),
    /// Why does a store have this state in PD?
    Record(StoreId),
    /// Why did PD keep the record of a Tombstone store?
    KeptRecord(StoreId),
    /// Why does PD count fewer stores than are needed?
    FewStores,
    /// Why does this store lead a region, or why does no store?
    Leader(RegionId),
    /// Why does a region have a member on a store where no peer will ever answer?
    Member(RegionId, StoreId),
    /// Why does a region have a peer on a store?
    PeerCreated(RegionId, StoreId),
    /// Why does a region have no voter on a store?
    NoVoter(RegionId, StoreId),
    /// Why can a store not resolve another's address?
    Resolve(StoreId, StoreId),
    /// Why are a table's TiFlash replicas available, or not?
    Table(TableId),
    /// Why does PD have a placement rule for a table?
    Rule(TableId),
    /// Why does PD not repair a region?
    Repair(RegionId),
    /// Why does a region have abnormal peers?
    AbnormalPeer(RegionId),
    /// Why does PD not know a region any longer?
    NotInPd(RegionId),
    /// Why does PD change a region?
    Operator(RegionId),
    /// Why does PD not change a region any longer?
    NoOperator(RegionId),
    /// Why is unsafe recovery in its stage?
    Recovery,
    /// Why did it enter a stage at this moment?
    RecoveryAt(Millis),
    /// Why does PD serve, or not serve?
    Pd,
    /// Why is an invariant broken?
    Invariant(Invariant),
}

impl Question {
    /// The event that answers best; of several, the latest.
    pub fn answer(self, events: &[Event]) -> Option<EventId> {
        if let Q::Event(event) = self {
            return Some(event).filter(|id| super::index(*id) < events.len());
        }
        let ranked = events.iter().enumerate().map(|(at, event)| (self.rank(event), at));
        let (_, at) = ranked.max().filter(|(rank, _)| 0 < *rank)?;
        let is_of_leader = matches!(self, Q::Leader(_));
        let ended = is_of_leader.then(|| end_of_leader(events, at)).flatten();
        Some(EventId(ended.unwrap_or(at) as u64))
    }

    /// How well an event answers the question; 0 if it does not.
    fn rank(self, event: &Event) -> u8 {
        let answers = |questions: &[(Question, u8)]| {
            questions.iter().find(|(question, _)| *question == self).map_or(0, |(_, rank)| *rank)
        };
        // What becomes of a store explains why its members do not answer, in any region.
        let lost = |on: StoreId| u8::from(matches!(self, Q::Member(_, store) if store == on));
        match &event.kind {
            E::StoreStarted(store)
            | E::StorePaused(store)
            | E::StoreWaitsForPd(store)
            | E::StoreResumed(store)
            | E::DiskLost(store)
            | E::StoreReplaced { store, .. } => answers(&[(Q::Process(*store), 1)]),
            E::StoreStopped(store) | E::StorePanicked { store, .. } => {
                // Rather this than what PD made of it later.
                answers(&[(Q::Process(*store), 1)]) + 2 * lost(*store)
            }
            E::StoreStatusChanged { store, to, .. } => {
                let (record, kept) = (Q::Record(*store), Q::KeptRecord(*store));
                match to {
                    StoreStatus::Up => answers(&[(record, 1), (kept, 1)]),
                    StoreStatus::Disconnected | StoreStatus::Down | StoreStatus::Offline => {
                        answers(&[(record, 1), (kept, 1), (Q::FewStores, 1)])
                    }
                    StoreStatus::Tombstone => {
                        answers(&[(record, 1), (kept, 1), (Q::FewStores, 1)]) + lost(*store)
                    }
                }
            }
            E::StoreRegistered(store) => {
                answers(&[(Q::Record(*store), 1), (Q::KeptRecord(*store), 1)])
            }
            E::StoreForgotten(store) => answers(&[(Q::Record(*store), 1), (Q::FewStores, 1)]),
            E::StoreErased(store) => {
                answers(&[(Q::Record(*store), 1), (Q::FewStores, 1)]) + lost(*store)
            }
            E::MaxReplicasSet(_) => answers(&[(Q::FewStores, 1)]),
            E::PdLeaderLost | E::PdLeaderElected => answers(&[(Q::Pd, 1)]),

            E::BecameLeader { region, .. }
            | E::SteppedDown { region, .. }
            | E::ForceLeaderEntered { region, .. } => answers(&[(Q::Leader(*region), 1)]),
            E::PeerCreated { region, store, .. } => {
                answers(&[(Q::PeerCreated(*region, *store), 1)])
            }
            E::PeerDestroyed { region, store, .. } => {
                answers(&[(Q::Member(*region, *store), 1), (Q::NoVoter(*region, *store), 1)])
            }
            E::MembershipChanged { region, changes, .. } => {
                let has_no_voter = |on: StoreId| {
                    region.peers.iter().all(|p| p.store != on || p.role == PeerRole::Learner)
                };
                u8::from(matches!(self, Q::NoVoter(of, on)
                    if of == region.id && !changes.is_empty() && has_no_voter(on)))
            }
            E::RegionsMerged { source, .. } => answers(&[(Q::NotInPd(*source), 1)]),
            E::RegionCacheReset => u8::from(matches!(self, Q::NotInPd(_))),
            E::HeartbeatRefused { region, .. } => answers(&[(Q::NotInPd(*region), 2)]),
            // What left the member there answers better than what PD makes of it.
            E::LearnerSkipped { region, peer } | E::OrphanIgnored { region, peer } => {
                answers(&[(Q::Member(*region, peer.store), 3), (Q::KeptRecord(peer.store), 2)])
            }
            E::PeerDown { region, peer } => {
                answers(&[(Q::Member(*region, peer.store), 2), (Q::AbnormalPeer(*region), 1)])
            }
            E::RepairBlocked { region, peer, .. } => answers(&[
                (Q::Repair(*region), 2),
                (Q::Member(*region, peer.store), 2),
                (Q::KeptRecord(peer.store), 2),
                (Q::AbnormalPeer(*region), 1),
            ]),
            E::OperatorCreated { region, .. } => answers(&[(Q::Operator(*region), 1)]),
            E::OperatorEnded { region, .. } => answers(&[(Q::NoOperator(*region), 1)]),
            E::ResolveFailed { store, target, .. } => answers(&[(Q::Resolve(*store, *target), 1)]),

            E::RecoveryStage { stage: RecoveryStage::Idle, .. } => answers(&[(Q::Recovery, 1)]),
            E::RecoveryStage { .. } => answers(&[(Q::Recovery, 1), (Q::RecoveryAt(event.at), 1)]),

            E::ReplicaChangeHeld { table, .. } | E::TableAvailable(table) => {
                answers(&[(Q::Table(*table), 2)])
            }
            E::TableNotReady { table, missing, .. } => {
                let misses = matches!(self, Q::Repair(region) if missing.contains(&region));
                answers(&[(Q::Table(*table), 2)]) + u8::from(misses)
            }
            E::ReplicaRuleSet { table, .. } => {
                answers(&[(Q::Table(*table), 1), (Q::Rule(*table), 1)])
            }
            E::InvariantBroken(broken) => answers(&[(Q::Invariant(broken.invariant), 1)]),

            // Nothing that the page shows is as it is because of another event alone.
            _ => 0,
        }
    }
}

/// Where the store ended that became leader at `since`: it says nothing of its regions then.
fn end_of_leader(events: &[Event], since: usize) -> Option<usize> {
    let (E::BecameLeader { peer: Peer { store, .. }, .. } | E::ForceLeaderEntered { store, .. }) =
        &events[since].kind
    else {
        return None;
    };
    let is_end = |event: &Event| {
        matches!(&event.kind, E::StoreStopped(ended)
            | E::StorePaused(ended)
            | E::StorePanicked { store: ended, .. } if ended == store)
    };
    events[since..].iter().position(is_end).map(|after| since + after)
}
