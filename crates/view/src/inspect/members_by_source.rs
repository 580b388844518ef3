//! The table of a Region's members by source. For each store it shows what the leader, PD and the
//! store's own disk say about the member there. A disagreement points to the problem.

use std::rc::Rc;

use sim::StoreId;
use sim::region::PeerRole;

use crate::Lang;
use crate::state::cluster_view::{
    Cell, PeerOnDisk, RegionRow, ReplicaMatrix, StatusInPd, StoreView,
};
use crate::state::participation::Participation;

/// One row of the table: what each source says about a Region's member on one store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberBySource {
    pub store: StoreId,
    /// The member's role in the leader's configuration, and why it takes no part, if it takes none.
    pub leader: String,
    /// The member's role in PD's Region cache, and whether it is reported as down or pending.
    pub pd: String,
    /// The peer's state on the store's disk.
    pub disk: &'static str,
    /// The store's status in PD.
    pub store_status: &'static str,
    /// Whether two sources disagree, or the member is on a store that PD has no record of.
    pub sources_disagree: bool,
}

/// The table for one Region, with a row for each store that any source associates with the Region.
pub fn members_by_source(
    matrix: &ReplicaMatrix,
    row: &Rc<RegionRow>,
    lang: Lang,
) -> Vec<MemberBySource> {
    matrix
        .stores
        .iter()
        .zip(row.cells.iter())
        .filter(|(_, cell)| is_known_to_any_source(cell))
        .map(|(store, cell)| member_by_source(store, row, cell, lang))
        .collect()
}

/// Whether the leader, PD or the disk knows of a peer in this cell, even a destroyed one.
fn is_known_to_any_source(cell: &Cell) -> bool {
    let is_on_disk = match cell.disk {
        PeerOnDisk::Peer(_) | PeerOnDisk::Uninitialised(_) | PeerOnDisk::Tombstone(_) => true,
        PeerOnDisk::Nothing | PeerOnDisk::Unread => false,
    };
    cell.member.is_some() || cell.in_pd.is_some() || is_on_disk
}

/// Describes the member in `cell`, which is the Region `row`'s cell on `store`, by each source.
fn member_by_source(store: &StoreView, row: &RegionRow, cell: &Cell, lang: Lang) -> MemberBySource {
    // `leader` is the leader's store according to the same source as `role`.
    let role_name = |role: PeerRole, leader: Option<StoreId>| {
        lang.text(match role {
            _ if leader == Some(store.id) => "peer-leader",
            PeerRole::Voter => "peer-voter",
            PeerRole::Learner => "peer-learner",
            PeerRole::IncomingVoter => "peer-incoming",
            PeerRole::DemotingVoter => "peer-demoting",
        })
    };
    let pd = cell.in_pd.map_or("–".to_owned(), |peer| {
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
        PeerOnDisk::Nothing => "–",
        PeerOnDisk::Peer(_) => lang.text("disk-peer"),
        PeerOnDisk::Uninitialised(_) => lang.text("peer-empty"),
        PeerOnDisk::Tombstone(_) => "tombstone",
        PeerOnDisk::Unread => lang.text("store-is-stopped"),
    };

    let leader = cell.member.map_or("–".to_owned(), |peer| {
        let role = role_name(peer.role, row.leader);
        let absence_key = match cell.participation {
            Participation::Working => return role.to_owned(),
            Participation::Paused => "store-mark-paused",
            Participation::CutOff => "picture-cut-off",
            Participation::Stopped => "store-is-stopped",
            Participation::Gone => "peer-gone",
        };
        format!("{role}, {}", lang.text(absence_key))
    });

    MemberBySource {
        store: store.id,
        leader,
        pd,
        disk,
        store_status: store.pd_status.name(),
        sources_disagree: sources_disagree(store, cell),
    }
}

/// Whether PD's cache, PD's list of stores or the disk contradicts the Region's own configuration.
fn sources_disagree(store: &StoreView, cell: &Cell) -> bool {
    let in_configuration = cell.member.map(|peer| (peer.id, peer.role));
    let in_pd = cell.in_pd.map(|peer| (peer.id, peer.role));
    let is_member = cell.member.is_some();
    let is_store_unknown = store.pd_status == StatusInPd::Unknown;
    let has_peer_on_disk = match cell.disk {
        PeerOnDisk::Peer(_) | PeerOnDisk::Uninitialised(_) => true,
        PeerOnDisk::Nothing | PeerOnDisk::Tombstone(_) | PeerOnDisk::Unread => false,
    };
    in_configuration != in_pd || (is_member && is_store_unknown) || is_member != has_peer_on_disk
}

/// A letter for a role: V, L, I (incoming voter), D (demoting voter).
pub fn role_letter(role: PeerRole) -> &'static str {
    match role {
        PeerRole::Voter => "V",
        PeerRole::Learner => "L",
        PeerRole::IncomingVoter => "I",
        PeerRole::DemotingVoter => "D",
    }
}
