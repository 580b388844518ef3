//! Who believes what: for one region, what the leader, PD and each disk say of every store, side
//! by side. Where they disagree is where the trouble is.

use std::rc::Rc;

use sim::StoreId;
use sim::region::PeerRole;

use crate::Lang;
use crate::state::cluster_view::{Cell, Disk, Lane, Matrix, RegionRow, Standing};

/// What everybody believes of one region on one store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Belief {
    pub store: StoreId,
    /// The leader's configuration: its role.
    pub leader: &'static str,
    /// PD's region cache: its role, and whether the leader has reported it as down or pending.
    pub pd: String,
    pub disk: &'static str,
    /// PD's store list.
    pub standing: &'static str,
    /// Whether two of them disagree, or the member will never answer.
    pub discord: bool,
}

/// The beliefs on a region, one a store that anybody connects with it.
pub fn beliefs(matrix: &Matrix, row: &Rc<RegionRow>, lang: Lang) -> Vec<Belief> {
    matrix
        .lanes
        .iter()
        .zip(row.cells.iter())
        .filter(|(_, cell)| is_connected(cell))
        .map(|(lane, cell)| belief(lane, row, cell, lang))
        .collect()
}

fn is_connected(cell: &Cell) -> bool {
    let is_held = match cell.disk {
        Disk::Peer(_) | Disk::Uninitialised(_) | Disk::Tombstone(_) => true,
        Disk::Nothing | Disk::Unread => false,
    };
    cell.member.is_some() || cell.pd.is_some() || is_held
}

fn belief(lane: &Lane, row: &RegionRow, cell: &Cell, lang: Lang) -> Belief {
    let role = |role: PeerRole, leader: Option<StoreId>| {
        lang.text(match role {
            _ if leader == Some(lane.store) => "peer-leader",
            PeerRole::Voter => "peer-voter",
            PeerRole::Learner => "peer-learner",
            PeerRole::IncomingVoter => "peer-incoming",
            PeerRole::DemotingVoter => "peer-demoting",
        })
    };
    let pd = cell.pd.map_or("–".to_owned(), |belief| {
        let reported = [(belief.down, "peer-down"), (belief.pending, "peer-pending")];
        let reported = reported.into_iter().filter(|(is_so, _)| *is_so);
        let words = reported.map(|(_, word)| lang.text(word));
        let words: Vec<&str> =
            [role(belief.role, row.pd_leader)].into_iter().chain(words).collect();
        words.join(", ")
    });
    let disk = match cell.disk {
        Disk::Nothing => "–",
        Disk::Peer(_) => lang.text("disk-peer"),
        Disk::Uninitialised(_) => lang.text("peer-empty"),
        Disk::Tombstone(_) => "tombstone",
        Disk::Unread => lang.text("store-is-stopped"),
    };
    let is_held = match cell.disk {
        Disk::Peer(_) | Disk::Uninitialised(_) => true,
        Disk::Nothing | Disk::Tombstone(_) | Disk::Unread => false,
    };
    let roles_differ = cell.member.map(|peer| (peer.id, peer.role))
        != cell.pd.map(|belief| (belief.id, belief.role));
    let unknown_member = cell.member.is_some() && lane.standing == Standing::Unknown;
    Belief {
        store: lane.store,
        leader: cell.member.map_or("–", |peer| role(peer.role, row.leader)),
        pd,
        disk,
        standing: lane.standing.name(),
        discord: roles_differ || unknown_member || cell.member.is_some() != is_held,
    }
}

/// A letter for a role: V, L, I (incoming voter), D (demoting voter).
pub fn letter(role: PeerRole) -> &'static str {
    match role {
        PeerRole::Voter => "V",
        PeerRole::Learner => "L",
        PeerRole::IncomingVoter => "I",
        PeerRole::DemotingVoter => "D",
    }
}
