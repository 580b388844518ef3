//! One Region with the Raft state of its replicas.

use std::rc::Rc;

use sim::raftstore::{PeerFsm, RaftRole, Store};
use sim::region::PeerRole;
use sim::{Cluster, RegionId, StoreId};

use super::rows::Source;
use super::{Band, Layout, Row};

/// The opened Region.
#[derive(Clone, Debug, PartialEq)]
pub struct Opened {
    /// Its members.
    pub row: Row,
    /// Its table, as `db.name`.
    pub table: Option<Rc<str>>,
    /// The logs of the replicas that have one, also on stopped stores.
    pub logs: Vec<ReplicaLog>,
}

/// The Raft state of one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaLog {
    /// Its store.
    pub store: StoreId,
    /// Its term.
    pub term: u64,
    /// The index of its last entry.
    pub last: u64,
    /// The index up to which it knows entries to be committed.
    pub committed: u64,
    /// Whether it asks for votes or pre-votes.
    pub is_candidate: bool,
    /// Whether it hibernates, which stops its timers.
    pub is_asleep: bool,
    /// The ticks of its election timer, and its timeout. Leaders and learners start no election.
    pub timer: Option<(usize, usize)>,
}

impl Opened {
    pub(super) fn of(
        source: &Source<'_>,
        region: RegionId,
        logs: &[ReplicaLog],
        layout: &Layout,
    ) -> Option<Opened> {
        let row = source.view.matrix.row(region)?;
        let height = (0.25 * layout.opened.height).min(2.8 * layout.em);
        let band = Band { top: layout.opened_y() - height / 2.0, height };
        Some(Opened { row: source.row(&[row], band)?, table: row.table.clone(), logs: logs.into() })
    }
}

impl ReplicaLog {
    pub(super) fn all(cluster: &Cluster, region: RegionId) -> Vec<ReplicaLog> {
        cluster.stores().filter_map(|store| ReplicaLog::of(store, region)).collect()
    }

    fn of(store: &Store, region: RegionId) -> Option<ReplicaLog> {
        let (disk, peer) = (store.peer_on_disk(region)?, store.peer(region));
        let role = peer.map(PeerFsm::raft_role);
        let is_asleep = peer.is_some_and(PeerFsm::is_hibernated);
        let votes =
            disk.region.peer_on(store.id()).is_some_and(|own| own.role != PeerRole::Learner);
        let has_timer = votes && !is_asleep && role != Some(RaftRole::Leader);
        Some(ReplicaLog {
            store: store.id(),
            term: peer.map_or(disk.term, PeerFsm::term),
            last: peer.map_or(disk.last_index, PeerFsm::last_index),
            committed: peer.map_or(disk.commit, PeerFsm::commit_index),
            is_candidate: matches!(role, Some(RaftRole::Candidate | RaftRole::PreCandidate)),
            is_asleep,
            timer: peer.filter(|_| has_timer).map(PeerFsm::election_timer),
        })
    }
}
