//! Facts about replicas that several kinds of episodes need: where they are, and how they have
//! moved.

use sim::region::Region;
use sim::store::Engine;
use sim::{EventKind, RegionId, StoreId, TableId};

use super::Episode;
use super::action::Action;
use crate::ClusterView;
use crate::state::cluster_view::{Cell, PeerOnDisk, RegionRow};

/// Whether a member has received the Region's data. A new member first waits for a snapshot.
pub(super) fn has_data(cell: &Cell) -> bool {
    matches!(cell.disk, PeerOnDisk::Peer(_))
}

pub(super) fn has_member_on(row: &RegionRow, stores: &[StoreId], view: &ClusterView) -> bool {
    view.matrix.members(row).any(|(_, store)| stores.contains(&store.id))
}

pub(super) fn has_voter_on(row: &RegionRow, stores: &[StoreId]) -> bool {
    row.voters().any(|voter| stores.contains(&voter.store))
}

/// The Regions of an episode's subject that have a member on one of the `stores`.
pub(super) fn affected_rows<'a>(episode: &Episode<'a>, stores: &[StoreId]) -> Vec<&'a RegionRow> {
    let rows = episode.subject_rows().iter().map(|row| &**row);
    rows.filter(|row| has_member_on(row, stores, episode.view)).collect()
}

/// The stores of one engine on which a Region has members.
pub(super) fn member_stores(row: &RegionRow, engine: Engine, view: &ClusterView) -> Vec<StoreId> {
    let members = view.matrix.members(row).filter(|(_, store)| store.engine == engine);
    members.map(|(_, store)| store.id).collect()
}

/// How many replicas on stores of this engine a Region of the table `table_id` should have.
pub(super) fn wanted_replicas(
    table_id: Option<TableId>,
    engine: Engine,
    view: &ClusterView,
) -> u64 {
    match engine {
        Engine::TiKv => view.matrix.max_replicas,
        Engine::TiFlash => {
            let table = view.tables.iter().find(|table| Some(table.id) == table_id);
            table.map_or(0, |table| table.replica_count)
        }
    }
}

/// The stores of the peers that `region` has and `other` lacks.
fn peers_only_in(region: &Region, other: &Region) -> Vec<StoreId> {
    let peers = region.peers.iter().filter(|peer| other.peer(peer.id).is_none());
    peers.map(|peer| peer.store).collect()
}

impl Episode<'_> {
    /// The members that the subject's Regions have gained since the action, in order.
    pub(super) fn added_replicas(&self) -> Vec<(RegionId, StoreId)> {
        self.changed_replicas(|before, after| peers_only_in(after, before))
    }

    /// The members that the subject's Regions have lost since the action, in order.
    pub(super) fn removed_replicas(&self) -> Vec<(RegionId, StoreId)> {
        self.changed_replicas(peers_only_in)
    }

    /// The store from which PD has removed a replica of `region`, as the action asked it to.
    pub(super) fn finished_removal(&self, region: RegionId) -> Option<StoreId> {
        let Action::RemoveReplicas(replicas) = &self.action else { return None };
        let removed = self.removed_replicas();
        let mut finished = replicas.iter().filter(|replica| removed.contains(replica));
        finished.find(|(other, _)| *other == region).map(|(_, store)| *store)
    }

    /// Collects the stores that `select` finds in each change of members. It gets the Region before
    /// and after the change.
    fn changed_replicas(
        &self,
        select: fn(&Region, &Region) -> Vec<StoreId>,
    ) -> Vec<(RegionId, StoreId)> {
        let mut changed = Vec::new();
        for kind in self.event_kinds() {
            if let EventKind::MembershipChanged { region, before, .. } = kind
                && self.is_about(region.id)
            {
                changed.extend(select(before, region).into_iter().map(|store| (region.id, store)));
            }
        }
        changed
    }

    /// The same episode, about one Region instead of its own subject. `None` if there is no such
    /// Region.
    pub(super) fn about_region(&self, region: RegionId) -> Option<Self> {
        let open_row = Some(self.view.matrix.row(region)?);
        Some(Episode { open_row, ..self.clone() })
    }

    /// The same episode, about all Regions.
    pub(super) fn about_all_regions(&self) -> Self {
        Episode { open_row: None, ..self.clone() }
    }
}
