//! The *Why?* questions that a user can ask about the cluster's state, and the search for the event
//! that answers each. The chain of causes starts from that event.

use sim::event::RecoveryStage;
use sim::invariants::Invariant;
use sim::region::{Peer, PeerRole};
use sim::sorted::SortedSet;
use sim::store::StoreStatus;
use sim::{Event, EventId, EventKind as E, Millis, RegionId, StoreId, TableId};

use self::Question as Q;

/// A question behind a *Why?* button.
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
    /// Why did unsafe recovery enter a stage at this time?
    RecoveryAt(Millis),
    /// Why does PD serve, or not serve?
    Pd,
    /// Why is an invariant broken?
    Invariant(Invariant),
}

impl Question {
    /// The event that answers the question best, and among equally good ones the latest. `None` if
    /// no event answers it.
    pub fn answer(self, events: &[Event]) -> Option<EventId> {
        if let Q::Event(event) = self {
            return (super::event_index(event) < events.len()).then_some(event);
        }

        // A blocked repair that PD has got past explains nothing but the question about itself.
        let mut unblocked = SortedSet::new();
        let ranked = events.iter().enumerate().rev().map(|(index, event)| {
            let is_over = match event.kind {
                E::RepairUnblocked(region) => {
                    unblocked.insert(region);
                    false
                }
                E::RepairBlocked { region, .. } => {
                    unblocked.contains(&region) && self != Q::Repair(region)
                }
                _ => false,
            };
            (if is_over { 0 } else { self.rank(event) }, index)
        });
        let (best_rank, best_index) = ranked.max()?;
        // Rank 0 is an event that does not answer the question.
        if best_rank == 0 {
            return None;
        }

        // If the last leader's store has failed since its election, that failure is the answer.
        if matches!(self, Q::Leader(_))
            && let Some(failure_index) = leader_failure_index(events, best_index)
        {
            return Some(EventId(failure_index as u64));
        }
        Some(EventId(best_index as u64))
    }

    /// How well an event answers the question: higher is better, and 0 is not at all.
    fn rank(self, event: &Event) -> u8 {
        // Each arm lists the questions that its event answers, with the rank of the answer.
        let answers = |questions: &[(Question, u8)]| {
            questions.iter().find(|(question, _)| *question == self).map_or(0, |(_, rank)| *rank)
        };
        // The loss of a store explains why its members do not answer, in any Region.
        let asks_about_member_on = |lost_store: StoreId| {
            u8::from(matches!(self, Q::Member(_, store) if store == lost_store))
        };
        match &event.kind {
            E::StoreStarted(store)
            | E::StorePaused(store)
            | E::StoreWaitsForPd(store)
            | E::StoreResumed(store)
            | E::DiskLost(store)
            | E::StoreReplaced { store, .. } => answers(&[(Q::Process(*store), 1)]),
            E::StoreStopped(store, _) | E::StorePanicked { store, .. } => {
                // The stop itself answers better than PD's later removal of the store.
                answers(&[(Q::Process(*store), 1)]) + 2 * asks_about_member_on(*store)
            }
            E::StoreStatusChanged { store, to, .. } => {
                let record = Q::Record(*store);
                let kept_record = Q::KeptRecord(*store);
                match to {
                    StoreStatus::Up => answers(&[(record, 1), (kept_record, 1)]),
                    StoreStatus::Disconnected | StoreStatus::Down | StoreStatus::Offline => {
                        answers(&[(record, 1), (kept_record, 1), (Q::FewStores, 1)])
                    }
                    StoreStatus::Tombstone => {
                        answers(&[(record, 1), (kept_record, 1), (Q::FewStores, 1)])
                            + asks_about_member_on(*store)
                    }
                }
            }
            E::StoreRegistered(store) => {
                answers(&[(Q::Record(*store), 1), (Q::KeptRecord(*store), 1)])
            }
            E::StoreForgotten(store) => answers(&[(Q::Record(*store), 1), (Q::FewStores, 1)]),
            E::StoreErased(store) => {
                answers(&[(Q::Record(*store), 1), (Q::FewStores, 1)]) + asks_about_member_on(*store)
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
                let has_no_voter_on = |store: StoreId| {
                    let mut peers = region.peers.iter();
                    peers.all(|peer| peer.store != store || peer.role == PeerRole::Learner)
                };
                u8::from(matches!(self, Q::NoVoter(asked_region, store)
                    if asked_region == region.id && !changes.is_empty() && has_no_voter_on(store)))
            }
            E::RegionsMerged { source, .. } => answers(&[(Q::NotInPd(*source), 1)]),
            E::RegionCacheReset => u8::from(matches!(self, Q::NotInPd(_))),
            E::HeartbeatRefused { region, .. } => answers(&[(Q::NotInPd(*region), 2)]),
            // The bug that left the member behind answers better than PD's reaction to it.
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

            // No other event answers a question by itself.
            _ => 0,
        }
    }
}

/// If the event at `election_index` made a store the leader, the index of the first later event
/// that stops or pauses that store. Such a store records no loss of leadership for its Regions.
fn leader_failure_index(events: &[Event], election_index: usize) -> Option<usize> {
    let (E::BecameLeader { peer: Peer { store: leader, .. }, .. }
    | E::ForceLeaderEntered { store: leader, .. }) = &events[election_index].kind
    else {
        return None;
    };
    let stops_leader = |event: &Event| {
        matches!(&event.kind, E::StoreStopped(store, _)
            | E::StorePaused(store)
            | E::StorePanicked { store, .. } if store == leader)
    };
    let offset = events[election_index..].iter().position(stops_leader)?;
    Some(election_index + offset)
}
