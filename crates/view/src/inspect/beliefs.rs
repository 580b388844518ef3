//! The table of a Region's members by source. For each store it shows what the leader, PD and the
//! store's own disk say about the member there. A disagreement points to the problem.

use std::rc::Rc;

use sim::StoreId;
use sim::region::PeerRole;

use crate::Lang;
use crate::state::cluster_view::{Cell, Disk, Lane, Matrix, RegionRow, Standing};

/// One row of the table: what each source says about a Region's member on one store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Belief {
    pub store: StoreId,
    /// The member's role in the leader's configuration.
    pub leader: &'static str,
    /// The member's role in PD's Region cache, and whether it is reported as down or pending.
    pub pd: String,
    /// The peer's state on the store's disk.
    pub disk: &'static str,
    /// The store's status in PD.
    pub standing: &'static str,
    /// Whether two sources disagree, or the member is on a store that PD has no record of.
    pub discord: bool,
}

/// The table for one Region, with a row for each store that any source associates with the Region.
pub fn beliefs(matrix: &Matrix, row: &Rc<RegionRow>, lang: Lang) -> Vec<Belief> {
    matrix
        .lanes
        .iter()
        .zip(row.cells.iter())
        .filter(|(_, cell)| is_connected(cell))
        .map(|(store, cell)| belief(store, row, cell, lang))
        .collect()
}

/// Whether the leader, PD or the disk knows of a peer in this cell, even a destroyed one.
fn is_connected(cell: &Cell) -> bool {
    let is_on_disk = match cell.disk {
        Disk::Peer(_) | Disk::Uninitialised(_) | Disk::Tombstone(_) => true,
        Disk::Nothing | Disk::Unread => false,
    };
    cell.member.is_some() || cell.pd.is_some() || is_on_disk
}

/// Describes the member in `cell`, which is the Region `row`'s cell on `store`, by each source.
fn belief(store: &Lane, row: &RegionRow, cell: &Cell, lang: Lang) -> Belief {
    // `leader` is the leader's store according to the same source as `role`.
    let role_name = |role: PeerRole, leader: Option<StoreId>| {
        lang.text(match role {
            _ if leader == Some(store.store) => "peer-leader",
            PeerRole::Voter => "peer-voter",
            PeerRole::Learner => "peer-learner",
            PeerRole::IncomingVoter => "peer-incoming",
            PeerRole::DemotingVoter => "peer-demoting",
        })
    };
    let pd = cell.pd.map_or("–".to_owned(), |peer| {
        let mut words = vec![role_name(peer.role, row.pd_leader)];
        if peer.down {
            words.push(lang.text("peer-down"));
        }
        if peer.pending {
            words.push(lang.text("peer-pending"));
        }
        words.join(", ")
    });
    let disk = match cell.disk {
        Disk::Nothing => "–",
        Disk::Peer(_) => lang.text("disk-peer"),
        Disk::Uninitialised(_) => lang.text("peer-empty"),
        Disk::Tombstone(_) => "tombstone",
        Disk::Unread => lang.text("store-is-stopped"),
    };

    Belief {
        store: store.store,
        leader: cell.member.map_or("–", |peer| role_name(peer.role, row.leader)),
        pd,
        disk,
        standing: store.standing.name(),
        discord: sources_disagree(store, cell),
    }
}

/// Whether PD's cache, PD's list of stores or the disk contradicts the Region's own configuration.
fn sources_disagree(store: &Lane, cell: &Cell) -> bool {
    let in_configuration = cell.member.map(|peer| (peer.id, peer.role));
    let in_pd = cell.pd.map(|peer| (peer.id, peer.role));
    let is_member = cell.member.is_some();
    let is_store_unknown = store.standing == Standing::Unknown;
    let has_peer_on_disk = match cell.disk {
        Disk::Peer(_) | Disk::Uninitialised(_) => true,
        Disk::Nothing | Disk::Tombstone(_) | Disk::Unread => false,
    };
    in_configuration != in_pd || (is_member && is_store_unknown) || is_member != has_peer_on_disk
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
