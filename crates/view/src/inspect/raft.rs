//! The Raft blocks of the Region tab: each peer's state, the leader's replication progress, and the
//! configuration.

use sim::sorted::SortedSet;

use sim::raftstore::{ForceLeaderPhase, PeerFsm, ProgressState, RaftRole};
use sim::region::{Peer, PeerRole, Region};
use sim::{Cluster, RegionId};

use super::{
    InspectorBlock, InspectorCell, Tone, cell_or_dash, comma_list, plain_cell, store_label,
    toned_cell,
};
use crate::Lang;
use crate::picture::ReplicaLog;
use crate::state::entity::EntityRef;
use crate::why::Question;

/// The block of Raft states, with a row for each store that runs a peer of the Region or should.
pub(super) fn peers_block(cluster: &Cluster, region: &Region, lang: Lang) -> InspectorBlock {
    let column_keys = [
        "inspect-raft-role",
        "inspect-term",
        "inspect-vote",
        "inspect-log-range",
        "inspect-applied-of-commit",
    ];
    let columns = column_keys.map(|key| lang.text(key));
    let mut block = InspectorBlock::with_columns(lang.text("inspect-raft-state"), &columns);

    let stores_with_peer = cluster.stores().filter(|store| store.peer(region.id).is_some());
    let mut store_ids: SortedSet<_> = stores_with_peer.map(|store| store.id()).collect();
    store_ids.extend(region.peers.iter().map(|peer| peer.store));

    let logs = ReplicaLog::for_region(cluster, region.id);
    for id in store_ids {
        let store = cluster.store(id);
        let peer = store.and_then(|store| store.peer(region.id));
        let cells = match peer {
            Some(peer) => running_peer_cells(cluster, peer, &logs, lang),
            None => {
                let is_running = store.is_some_and(|store| store.is_running());
                let reason_key = if is_running { "inspect-no-peer" } else { "inspect-not-running" };
                // The reason takes the first column, and dashes fill the others.
                let mut cells = vec![toned_cell(lang.text(reason_key), Tone::Bad)];
                cells.resize(columns.len(), plain_cell("–"));
                cells
            }
        };
        let row = block.add_row(store_label(cluster, id), cells);
        row.link_to(EntityRef::Peer(region.id, id));
        if peer.is_none() {
            row.add_question(Question::Member(region.id, id));
        }
    }
    block
}

/// The cells for a running peer: its role and flags, term, vote, log range, and applied and commit
/// indexes.
fn running_peer_cells(
    cluster: &Cluster,
    peer: &PeerFsm,
    logs: &[ReplicaLog],
    lang: Lang,
) -> Vec<InspectorCell> {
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
    let is_hibernated = logs.iter().any(|log| log.store == peer.store() && log.is_hibernated);
    if is_hibernated {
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
    let tooltip = is_hibernated.then(|| lang.text("term-hibernate"));
    let vote = peer.vote().map(|id| match peer.region().peer(id) {
        Some(member) => store_label(cluster, member.store),
        None => format!("peer {id}"),
    });
    vec![
        InspectorCell { tooltip, ..toned_cell(role_and_flags.join(", "), tone) },
        plain_cell(peer.term()),
        cell_or_dash(vote),
        plain_cell(format!("{}–{}", peer.first_index(), peer.last_index())),
        plain_cell(format!("{}/{}", peer.applied_index(), peer.commit_index())),
    ]
}

fn is_learner(peer: &PeerFsm) -> bool {
    peer.region().peer(peer.id()).is_some_and(|member| member.role == PeerRole::Learner)
}

/// The block of the leader's replication progress for each member. `None` without a leader.
pub(super) fn progress_block(
    cluster: &Cluster,
    region: RegionId,
    lang: Lang,
) -> Option<InspectorBlock> {
    let leader = cluster.leader_of(region)?;
    // The columns have raft-rs's names. The last, untitled one holds flags.
    let mut block = InspectorBlock::with_columns(
        lang.text("inspect-progress"),
        &["match", "next", "state", ""],
    );
    for progress in leader.progress() {
        let state = match progress.state {
            ProgressState::Probe => toned_cell("Probe", Tone::Busy),
            ProgressState::Replicate => plain_cell("Replicate"),
            ProgressState::Snapshot => toned_cell("Snapshot", Tone::Busy),
        };
        let mut flags = Vec::new();
        if progress.paused {
            flags.push(lang.text("inspect-paused"));
        }
        // The leader has a progress entry for itself too, which is never reported as silent.
        let is_self = progress.peer == leader.id();
        if !progress.recent_active && !is_self {
            flags.push(lang.text("inspect-silent"));
        }
        let cells = vec![
            plain_cell(progress.matched),
            plain_cell(progress.next),
            state,
            plain_cell(flags.join(" ")),
        ];
        let label = match leader.region().peer(progress.peer) {
            Some(member) => store_label(cluster, member.store),
            None => format!("peer {}", progress.peer),
        };
        block.add_row(label, cells);
    }
    Some(block)
}

/// The block that lists voters and learners. In a joint state it lists both sets of voters.
pub(super) fn configuration_block(
    cluster: &Cluster,
    region: &Region,
    lang: Lang,
) -> InspectorBlock {
    let mut block = InspectorBlock::new(lang.text("inspect-configuration"));
    let members_with = |roles: &[PeerRole]| {
        let members = region.peers.iter().filter(|peer| roles.contains(&peer.role));
        comma_list(members.map(|peer| peer_label(cluster, peer)))
    };
    if region.in_joint_state() {
        let incoming = members_with(&[PeerRole::Voter, PeerRole::IncomingVoter]);
        block.add_fact(lang.text("inspect-incoming"), toned_cell(incoming, Tone::Busy));
        let outgoing = members_with(&[PeerRole::Voter, PeerRole::DemotingVoter]);
        block.add_fact(lang.text("inspect-outgoing"), toned_cell(outgoing, Tone::Busy));
    } else {
        block.add_fact(lang.text("inspect-voters"), plain_cell(members_with(&[PeerRole::Voter])));
    }
    block.add_fact(lang.text("inspect-learners"), plain_cell(members_with(&[PeerRole::Learner])));
    block
}

/// A peer's store and its ID, such as `TiKV 5 (peer 52894)`.
pub(super) fn peer_label(cluster: &Cluster, peer: &Peer) -> String {
    format!("{} (peer {})", store_label(cluster, peer.store), peer.id)
}
