//! The *gist* of a message: what it says, with the value that matters. It depends on the kind of
//! message and on what the same sender has said before, and never on a story.

use std::mem::discriminant;

use sim::message::{GetStoreError, PeerChange, RecoveryPlan, RegionHeartbeat, ScheduleStep};
use sim::recorded::{EntryKind, PeerBody, RaftFields, RaftMessageType};
use sim::region::{Peer, PeerRole};
use sim::sorted::StableSort;
use sim::{RegionId, StoreId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Gist {
    PreVoteRequest {
        term: u64,
    },
    PreVote {
        is_granted: bool,
    },
    VoteRequest {
        term: u64,
    },
    Vote {
        is_granted: bool,
    },
    /// The empty entry with which a leader begins its term.
    FirstEntry {
        term: u64,
    },
    Write {
        index: u64,
    },
    Entries {
        first: u64,
        last: u64,
    },
    /// An append without entries.
    Commit {
        index: u64,
    },
    ChangeEntry(MemberChanges),
    SplitEntry(Vec<RegionId>),
    PrepareMerge(RegionId),
    CommitMerge(RegionId),
    RollbackMerge,
    CompactLog,
    Appended {
        index: u64,
    },
    AppendRefused,
    /// The answer to the leader of an earlier term.
    NewerTerm {
        term: u64,
    },
    Heartbeat,
    HeartbeatAnswer,
    Snapshot {
        index: u64,
    },
    TimeoutNow,
    HibernateRequest,
    HibernateAnswer,
    WantRollback,
    CheckStale,
    MergedInto(RegionId),
    Tombstone,
    OtherRaft,
    /// Different messages between peers that were all dropped for one reason.
    Several(Vec<Topic>),

    /// A Region heartbeat that tells PD of a new leader. The next four tell other news, or none.
    Leads {
        term: u64,
    },
    Members {
        voters: Vec<StoreId>,
        learners: Vec<StoreId>,
        is_joint: bool,
    },
    NewRange {
        version: u64,
    },
    DownPeers(Vec<StoreId>),
    RegionHeartbeat {
        version: u64,
    },
    AddLearner(StoreId),
    ChangeOrder(MemberChanges),
    TransferOrder(StoreId),
    SplitOrder,
    MergeOrder(RegionId),
    AskSplit,
    /// Empty if PD refuses.
    SplitIds(Vec<RegionId>),

    Report {
        last_index: u64,
        is_forced: bool,
    },
    NoReplica,
    Plan(PlanTask),

    Lookup(Vec<StoreId>),
    /// PD's answer about these stores: an address, or an error.
    Address(Vec<StoreId>, Option<GetStoreError>),
    AskStores,
    AllStores,
    AskMember(StoreId),
}

/// The stores that a change of members is about. All three are empty when a joint state is left.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemberChanges {
    pub voters: Vec<StoreId>,
    pub learners: Vec<StoreId>,
    pub removed: Vec<StoreId>,
}

/// What a plan of unsafe recovery asks of a store, for one Region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlanTask {
    Report,
    ForceLeader,
    ExitForceLeader,
    Destroy,
    /// With the stores of the members that it names as failed.
    Demote(Vec<StoreId>),
    Create,
}

/// The kinds by which messages are summed up where they share a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    Heartbeats,
    Entries,
    Votes,
    Snapshots,
    Lookups,
    Recovery,
    Others,
}

impl Gist {
    pub(super) fn from_peer_body(body: &PeerBody) -> Gist {
        match body {
            PeerBody::Raft(message) => Gist::from_raft(message),
            PeerBody::HibernateRequest => Gist::HibernateRequest,
            PeerBody::HibernateResponse => Gist::HibernateAnswer,
            PeerBody::WantRollbackMerge(_) => Gist::WantRollback,
            PeerBody::CheckStalePeer => Gist::CheckStale,
            PeerBody::MergedInto(target) => Gist::MergedInto(*target),
            PeerBody::Tombstone => Gist::Tombstone,
        }
    }

    fn from_raft(message: &RaftFields) -> Gist {
        use RaftMessageType as M;
        let RaftFields { term, index, reject, .. } = *message;
        match message.msg_type {
            M::MsgRequestPreVote => Gist::PreVoteRequest { term },
            M::MsgRequestPreVoteResponse => Gist::PreVote { is_granted: !reject },
            M::MsgRequestVote => Gist::VoteRequest { term },
            M::MsgRequestVoteResponse => Gist::Vote { is_granted: !reject },
            M::MsgAppend => Gist::from_append(message),
            M::MsgAppendResponse if reject => Gist::AppendRefused,
            // raft-rs answers a heartbeat or an append of an earlier term with an empty response,
            // whose term makes the sender step down. raft-rs: `Raft::step`.
            M::MsgAppendResponse if index == 0 => Gist::NewerTerm { term },
            M::MsgAppendResponse => Gist::Appended { index },
            M::MsgHeartbeat => Gist::Heartbeat,
            M::MsgHeartbeatResponse => Gist::HeartbeatAnswer,
            M::MsgSnapshot => Gist::Snapshot { index: message.snapshot.unwrap_or_default().0 },
            M::MsgTimeoutNow => Gist::TimeoutNow,
            _ => Gist::OtherRaft,
        }
    }

    /// An append is named after the last of its entries that changes the Region or its leader.
    fn from_append(message: &RaftFields) -> Gist {
        let notable = message.entries.iter().rev().find_map(|run| match &run.kind {
            EntryKind::Empty if run.term == message.term => {
                Some(Gist::FirstEntry { term: run.term })
            }
            EntryKind::ChangePeer(changes) => Some(Gist::ChangeEntry(MemberChanges::new(changes))),
            EntryKind::BatchSplit(regions) => Some(Gist::SplitEntry(regions.clone())),
            EntryKind::PrepareMerge(target) => Some(Gist::PrepareMerge(*target)),
            EntryKind::CommitMerge(source) => Some(Gist::CommitMerge(*source)),
            EntryKind::RollbackMerge => Some(Gist::RollbackMerge),
            EntryKind::Empty | EntryKind::Write | EntryKind::CompactLog => None,
        });
        if let Some(gist) = notable {
            return gist;
        }

        let (Some(first), Some(last)) = (message.entries.first(), message.entries.last()) else {
            return Gist::Commit { index: message.commit };
        };
        let is_single = first.first_index == last.last_index;
        match first.kind {
            EntryKind::Write if is_single => Gist::Write { index: first.first_index },
            EntryKind::CompactLog if is_single => Gist::CompactLog,
            _ => Gist::Entries { first: first.first_index, last: last.last_index },
        }
    }

    /// The news in a Region heartbeat, compared with the `known` one that PD last accepted.
    pub(super) fn from_heartbeat(new: &RegionHeartbeat, known: Option<&RegionHeartbeat>) -> Gist {
        let version = new.region.epoch.version;
        let down_stores = |heartbeat: &RegionHeartbeat| {
            sorted_stores(heartbeat.down_peers.iter().map(|(peer, _)| peer))
        };
        let Some(known) = known.filter(|known| known.term == new.term) else {
            return Gist::Leads { term: new.term };
        };

        if new.region.peers != known.region.peers {
            let has_vote =
                |peer: &&Peer| matches!(peer.role, PeerRole::Voter | PeerRole::IncomingVoter);
            Gist::Members {
                voters: sorted_stores(new.region.peers.iter().filter(has_vote)),
                learners: sorted_stores(new.region.peers.iter().filter(|peer| !has_vote(peer))),
                is_joint: new.region.in_joint_state(),
            }
        } else if version != known.region.epoch.version {
            Gist::NewRange { version }
        } else if !new.down_peers.is_empty() && down_stores(new) != down_stores(known) {
            Gist::DownPeers(down_stores(new))
        } else {
            Gist::RegionHeartbeat { version }
        }
    }

    /// `known` is the last heartbeat that PD has accepted. It tells a new learner from a demotion,
    /// which are the same order.
    pub(super) fn from_order(step: &ScheduleStep, known: Option<&RegionHeartbeat>) -> Gist {
        match step {
            ScheduleStep::ChangePeer(PeerChange::AddLearner(peer))
                if known.is_some_and(|known| known.region.peer(peer.id).is_none()) =>
            {
                Gist::AddLearner(peer.store)
            }
            ScheduleStep::ChangePeer(change) => Gist::ChangeOrder(MemberChanges::new(&[*change])),
            ScheduleStep::ChangePeerV2(changes) => Gist::ChangeOrder(MemberChanges::new(changes)),
            ScheduleStep::TransferLeader(peer) => Gist::TransferOrder(peer.store),
            ScheduleStep::Split(_) => Gist::SplitOrder,
            ScheduleStep::Merge(target) => Gist::MergeOrder(target.id),
        }
    }

    /// `is_forced` says whether the receiver has last reported that it is the forced leader.
    pub(super) fn from_plan(plan: &RecoveryPlan, is_forced: bool) -> Gist {
        Gist::Plan(if let Some(order) = &plan.force_leader {
            if order.enter_force_leaders.is_empty() {
                PlanTask::Report
            } else {
                PlanTask::ForceLeader
            }
        } else if let Some(demotion) = plan.demotes.first() {
            PlanTask::Demote(sorted_stores(demotion.failed_voters.iter()))
        } else if !plan.tombstones.is_empty() {
            PlanTask::Destroy
        } else if !plan.creates.is_empty() {
            PlanTask::Create
        } else if is_forced {
            // Each plan without a part `force_leader` ends the store's forced leaders.
            PlanTask::ExitForceLeader
        } else {
            PlanTask::Report
        })
    }

    /// Whether such a message between peers is everyday work, as long as it arrives.
    pub(super) fn is_routine_between_peers(&self) -> bool {
        matches!(
            self,
            Gist::Write { .. }
                | Gist::Entries { .. }
                | Gist::Commit { .. }
                | Gist::CompactLog
                | Gist::Appended { .. }
                | Gist::Heartbeat
                | Gist::HeartbeatAnswer
                | Gist::HibernateRequest
                | Gist::HibernateAnswer
                | Gist::OtherRaft
        )
    }

    pub(super) fn topic(&self) -> Topic {
        match self {
            Gist::Heartbeat
            | Gist::HeartbeatAnswer
            | Gist::HibernateRequest
            | Gist::HibernateAnswer
            | Gist::RegionHeartbeat { .. } => Topic::Heartbeats,
            Gist::FirstEntry { .. }
            | Gist::Write { .. }
            | Gist::Entries { .. }
            | Gist::Commit { .. }
            | Gist::ChangeEntry(_)
            | Gist::SplitEntry(_)
            | Gist::PrepareMerge(_)
            | Gist::CommitMerge(_)
            | Gist::RollbackMerge
            | Gist::CompactLog
            | Gist::Appended { .. }
            | Gist::AppendRefused => Topic::Entries,
            Gist::PreVoteRequest { .. }
            | Gist::PreVote { .. }
            | Gist::VoteRequest { .. }
            | Gist::Vote { .. } => Topic::Votes,
            Gist::Snapshot { .. } => Topic::Snapshots,
            Gist::Lookup(_) | Gist::Address(..) => Topic::Lookups,
            Gist::Report { .. } | Gist::NoReplica | Gist::Plan(_) => Topic::Recovery,
            _ => Topic::Others,
        }
    }

    /// Whether both are the same kind of message. PD's answers to a lookup count as several kinds.
    pub(super) fn is_same_kind(&self, other: &Gist) -> bool {
        match (self, other) {
            (Gist::Address(_, error), Gist::Address(_, other_error)) => error == other_error,
            _ => discriminant(self) == discriminant(other),
        }
    }

    /// Whether both say the same, apart from terms, indexes and newly allocated IDs.
    pub(super) fn is_alike(&self, other: &Gist) -> bool {
        match (self, other) {
            (Gist::Report { is_forced, .. }, Gist::Report { is_forced: other, .. }) => {
                is_forced == other
            }
            // The label of a joint state names only the voters.
            (
                Gist::Members { voters, is_joint: true, .. },
                Gist::Members { voters: others, is_joint: true, .. },
            ) => voters == others,
            (Gist::SplitIds(ids), Gist::SplitIds(others)) => ids.len() == others.len(),
            (
                Gist::PreVoteRequest { .. }
                | Gist::VoteRequest { .. }
                | Gist::FirstEntry { .. }
                | Gist::Write { .. }
                | Gist::Entries { .. }
                | Gist::Commit { .. }
                | Gist::SplitEntry(_)
                | Gist::Appended { .. }
                | Gist::NewerTerm { .. }
                | Gist::Snapshot { .. }
                | Gist::Leads { .. }
                | Gist::NewRange { .. }
                | Gist::RegionHeartbeat { .. }
                | Gist::Several(_),
                _,
            ) => self.is_same_kind(other),
            _ => self == other,
        }
    }
}

impl MemberChanges {
    fn new(changes: &[PeerChange]) -> MemberChanges {
        let mut stores = MemberChanges::default();
        for change in changes {
            let list = match change {
                PeerChange::AddVoter(_) => &mut stores.voters,
                PeerChange::AddLearner(_) => &mut stores.learners,
                PeerChange::Remove(_) => &mut stores.removed,
            };
            insert_sorted(list, change.peer().store);
        }
        stores
    }
}

fn sorted_stores<'a>(peers: impl Iterator<Item = &'a Peer>) -> Vec<StoreId> {
    let mut stores: Vec<StoreId> = peers.map(|peer| peer.store).collect();
    stores.stable_sort();
    stores
}

/// Adds `item` to an ascending list, unless it is there already.
pub(super) fn insert_sorted<T: Ord>(list: &mut Vec<T>, item: T) {
    if let Err(position) = list.binary_search(&item) {
        list.insert(position, item);
    }
}
