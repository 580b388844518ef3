//! The two tables of a Region's members: how each takes part, and what the leader, PD and the
//! store's own disk say about it. A disagreement between those sources points to the problem.

use sim::Cluster;
use sim::region::PeerRole;
use text::text;

use super::{
    InspectorBlock, InspectorCell, Tone, cell_or_dash, plain_cell, store_label, toned_cell,
};
use crate::picture::ReplicaLog;
use crate::state::cluster_view::{
    Cell, PeerOnDisk, RegionRow, ReplicaMatrix, StatusInPd, StoreView,
};
use crate::state::entity::EntityRef;
use crate::state::participation::Participation;
use crate::why::Question;
use crate::{ClusterView, Lang};

/// The main table of the Region tab: each member's role, its log, and PD's view of it.
pub(super) fn members_block(
    cluster: &Cluster,
    view: &ClusterView,
    row: &RegionRow,
    lang: Lang,
) -> InspectorBlock {
    let columns =
        ["inspect-raft-role", "inspect-log-range", "inspect-pd-thinks"].map(|key| lang.text(key));
    let mut block = InspectorBlock::with_columns(lang.text("inspect-members"), &columns);

    let logs = ReplicaLog::for_region(cluster, row.region);
    let log_on = |store| logs.iter().find(|log| log.store == store);
    let acknowledged = cluster.client_stats().last_acknowledged_index(row.region);
    let committed = ReplicaLog::committed_index(&logs, acknowledged, row, view);
    let blocked_leader = ReplicaLog::blocked_leader(&logs, row, view);

    for (store, cell) in view.matrix.stores.iter().zip(row.cells.iter()) {
        let Some(member) = cell.member else { continue };
        let role = if cell.only_thinks_it_leads() {
            lang.text("picture-thinks-it-leads")
        } else {
            role_name(member.role, row.leader == Some(store.id), lang)
        };
        let log = if cell.participation.is_running() { log_on(store.id) } else { None };
        let uncommitted = log.map_or(0, |log| log.own_uncommitted);
        let log_cell = match log.map(|log| log.entries_behind(committed, blocked_leader)) {
            None => plain_cell("–"),
            // The log of a leader that was cut off is long, but its end is not the Region's.
            Some(_) if uncommitted > 0 && cell.participation.is_out_of_reach() => {
                plain_cell(text!(lang, "picture-uncommitted-count", count = uncommitted))
            }
            Some(0) => plain_cell(lang.text("inspect-up-to-date")),
            Some(count) => plain_cell(text!(lang, "picture-behind-by", count)),
        };
        let cells = vec![
            role_cell(role, cell.participation, lang),
            log_cell,
            pd_cell(store, row, cell, lang),
        ];
        let table_row = block.add_row(store_label(cluster, store.id), cells);
        table_row.link_to(EntityRef::Peer(row.region, store.id));
        if cell.participation == Participation::Gone {
            table_row.add_question(Question::Member(row.region, store.id));
        }
    }
    block
}

/// The table with a row for each store that any source associates with the Region. A source is
/// marked if it contradicts the Region's own configuration.
pub(super) fn sources_block(
    cluster: &Cluster,
    matrix: &ReplicaMatrix,
    row: &RegionRow,
    lang: Lang,
) -> InspectorBlock {
    let columns = ["belief-leader", "belief-pd", "belief-disk", "belief-store-list"]
        .map(|key| lang.text(key));
    let mut block = InspectorBlock::with_columns(lang.text("beliefs"), &columns);
    let stores = matrix.stores.iter().zip(row.cells.iter());
    for (store, cell) in stores.filter(|(_, cell)| is_known_to_any_source(cell)) {
        let is_leader = row.leader == Some(store.id);
        let role = cell_or_dash(cell.member.map(|peer| role_name(peer.role, is_leader, lang)));
        let disk = match cell.disk {
            PeerOnDisk::Nothing => "–",
            PeerOnDisk::Peer(_) => lang.text("disk-peer"),
            PeerOnDisk::Uninitialised(_) => lang.text("peer-empty"),
            PeerOnDisk::Tombstone(_) => "tombstone",
            PeerOnDisk::Unread => lang.text("store-is-stopped"),
        };
        let has_peer_on_disk = matches!(
            cell.disk,
            PeerOnDisk::Peer(_) | PeerOnDisk::Uninitialised(_) | PeerOnDisk::Unread
        );
        let is_member = cell.member.is_some();
        let cells = vec![
            role,
            bad_if(cell.is_stale_in_pd(), pd_cell(store, row, cell, lang)),
            bad_if(is_member != has_peer_on_disk, plain_cell(disk)),
            bad_if(
                is_member && store.pd_status == StatusInPd::Unknown,
                plain_cell(store.pd_status.name()),
            ),
        ];
        block.add_row(store_label(cluster, store.id), cells);
    }
    block
}

fn role_name(role: PeerRole, is_leader: bool, lang: Lang) -> &'static str {
    lang.text(match role {
        _ if is_leader => "peer-leader",
        PeerRole::Voter => "peer-voter",
        PeerRole::Learner => "peer-learner",
        PeerRole::IncomingVoter => "peer-incoming",
        PeerRole::DemotingVoter => "peer-demoting",
    })
}

/// A member's role, followed by the reason if it takes no part.
fn role_cell(role: &str, participation: Participation, lang: Lang) -> InspectorCell {
    let reason_key = match participation {
        Participation::Working => return plain_cell(role),
        Participation::Paused => "store-mark-paused",
        Participation::CutOff => "picture-cut-off",
        Participation::Stopped => "store-is-stopped",
        Participation::Gone => "peer-gone",
    };
    toned_cell(format!("{role}, {}", lang.text(reason_key)), Tone::Bad)
}

/// The member's role in PD's Region cache, and whether it is reported as down or pending.
fn pd_cell(store: &StoreView, row: &RegionRow, cell: &Cell, lang: Lang) -> InspectorCell {
    let Some(peer) = cell.in_pd else { return plain_cell("–") };
    let mut words = vec![role_name(peer.role, row.pd_leader == Some(store.id), lang)];
    if peer.down {
        words.push(lang.text("peer-down"));
    }
    if peer.pending {
        words.push(lang.text("peer-pending"));
    }
    plain_cell(words.join(", "))
}

/// Whether the leader, PD or the disk knows of a peer in this cell, even a destroyed one.
fn is_known_to_any_source(cell: &Cell) -> bool {
    let is_on_disk = match cell.disk {
        PeerOnDisk::Peer(_) | PeerOnDisk::Uninitialised(_) | PeerOnDisk::Tombstone(_) => true,
        PeerOnDisk::Nothing | PeerOnDisk::Unread => false,
    };
    cell.member.is_some() || cell.in_pd.is_some() || is_on_disk
}

fn bad_if(is_bad: bool, cell: InspectorCell) -> InspectorCell {
    if is_bad { InspectorCell { tone: Tone::Bad, ..cell } } else { cell }
}
