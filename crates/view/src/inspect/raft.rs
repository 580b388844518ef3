//! The Raft blocks of the Region tab: each peer's state, the leader's replication progress, and the
//! configuration.

use sim::sorted::SortedSet;

use sim::raftstore::{ForceLeaderPhase, PeerFsm, ProgressState, RaftRole};
use sim::region::{Peer, PeerRole, Region};
use sim::{Cluster, PeerId, RegionId, StoreId};

use super::{Block, Tone, list, plain, some, toned};
use crate::Lang;
use crate::state::entity::EntityRef;
use crate::why::Question;

/// The block of Raft states, with a row for each store that runs a peer of the Region or should.
pub(super) fn peers(cluster: &Cluster, region: &Region, lang: Lang) -> Block {
    let column_keys = [
        "inspect-raft-role",
        "inspect-term",
        "inspect-vote",
        "inspect-log-range",
        "inspect-applied-of-commit",
    ];
    let columns = column_keys.map(|key| lang.text(key));
    let mut block = Block::with_columns(lang.text("inspect-raft-state"), &columns);

    let stores_with_peer = cluster.stores().filter(|store| store.peer(region.id).is_some());
    let mut store_ids = SortedSet::from_iter(stores_with_peer.map(|store| store.id()));
    store_ids.extend(region.peers.iter().map(|peer| peer.store));

    for id in store_ids {
        let store = cluster.store(id);
        let peer = store.and_then(|store| store.peer(region.id));
        let cells = match peer {
            Some(peer) => running(peer, lang),
            None => {
                let is_running = store.is_some_and(|store| store.is_running());
                let reason_key = if is_running { "inspect-no-peer" } else { "inspect-not-running" };
                let mut cells = vec![toned(lang.text(reason_key), Tone::Bad)];
                cells.resize(columns.len(), plain("–"));
                cells
            }
        };
        let row = block.row(format!("store {id}"), cells);
        row.of(EntityRef::Peer(region.id, id));
        if peer.is_none() {
            row.ask(Question::Member(region.id, id));
        }
    }
    block
}

/// The cells for a running peer: its role and flags, term, vote, log range, and applied and commit
/// indexes.
fn running(peer: &PeerFsm, lang: Lang) -> Vec<super::Value> {
    let role = match peer.raft_role() {
        RaftRole::Follower if is_learner(peer) => "Learner",
        RaftRole::Follower => "Follower",
        RaftRole::PreCandidate => "PreCandidate",
        RaftRole::Candidate => "Candidate",
        RaftRole::Leader => "Leader",
    };
    let mut role_and_flags = vec![role];
    if let Some(phase) = peer.force_leader() {
        role_and_flags.push(match phase {
            ForceLeaderPhase::WaitTicks => "WaitTicks",
            ForceLeaderPhase::PreForceLeader => "PreForceLeader",
            ForceLeaderPhase::ForceLeader => "ForceLeader",
        });
    }
    if peer.is_hibernated() {
        role_and_flags.push(lang.text("inspect-asleep"));
    }
    if peer.has_pending_conf() {
        role_and_flags.push(lang.text("inspect-conf-pending"));
    }
    if !peer.is_initialized() {
        role_and_flags.push(lang.text("inspect-no-data"));
    }

    let is_in_transition = peer.force_leader().is_some() || !peer.is_initialized();
    let tone = if is_in_transition { Tone::Busy } else { Tone::Plain };
    vec![
        toned(role_and_flags.join(", "), tone),
        plain(peer.term()),
        some(peer.vote()),
        plain(format!("{}–{}", peer.first_index(), peer.last_index())),
        plain(format!("{}/{}", peer.applied_index(), peer.commit_index())),
    ]
}

fn is_learner(peer: &PeerFsm) -> bool {
    peer.region().peer(peer.id()).is_some_and(|member| member.role == PeerRole::Learner)
}

/// The block of the leader's replication progress for each member. `None` without a leader.
pub(super) fn progress(cluster: &Cluster, region: RegionId, lang: Lang) -> Option<Block> {
    let leader = cluster.leader_of(region)?;
    let mut block =
        Block::with_columns(lang.text("inspect-progress"), &["match", "next", "state", ""]);
    for progress in leader.progress() {
        let state = match progress.state {
            ProgressState::Probe => toned("Probe", Tone::Busy),
            ProgressState::Replicate => plain("Replicate"),
            ProgressState::Snapshot => toned("Snapshot", Tone::Busy),
        };
        let mut flags = Vec::new();
        if progress.paused {
            flags.push(lang.text("inspect-paused"));
        }
        let is_self = progress.peer == leader.id();
        if !progress.recent_active && !is_self {
            flags.push(lang.text("inspect-silent"));
        }
        let cells =
            vec![plain(progress.matched), plain(progress.next), state, plain(flags.join(" "))];
        let label = match leader.region().peer(progress.peer) {
            Some(member) => format!("{} @ {}", member.id, member.store),
            None => progress.peer.to_string(),
        };
        block.row(label, cells);
    }
    Some(block)
}

/// The block that lists voters and learners. In a joint state it lists both sets of voters.
pub(super) fn configuration(region: &Region, lang: Lang) -> Block {
    let mut block = Block::new(lang.text("inspect-configuration"));
    let members_with = |roles: &[PeerRole]| {
        let members = region.peers.iter().filter(|peer| roles.contains(&peer.role));
        list(members.map(name))
    };
    if region.in_joint_state() {
        let incoming = members_with(&[PeerRole::Voter, PeerRole::IncomingVoter]);
        block.fact(lang.text("inspect-incoming"), toned(incoming, Tone::Busy));
        let outgoing = members_with(&[PeerRole::Voter, PeerRole::DemotingVoter]);
        block.fact(lang.text("inspect-outgoing"), toned(outgoing, Tone::Busy));
    } else {
        block.fact(lang.text("inspect-voters"), plain(members_with(&[PeerRole::Voter])));
    }
    block.fact(lang.text("inspect-learners"), plain(members_with(&[PeerRole::Learner])));
    block
}

/// A peer's ID and its store, such as `52894 @ 5`.
fn name(peer: &Peer) -> String {
    let (PeerId(id), StoreId(store)) = (peer.id, peer.store);
    format!("{id} @ {store}")
}
