//! Whether the application's writes and its queries on TiFlash work. The picture, the panels'
//! colors, the timeline and the narrator all ask here. For writes, this only reads the recorded
//! answer of [`sim::Cluster::outages`].

use sim::health::{Code, Health};
use sim::store::Engine;

use crate::state::cluster_view::{
    Cell, ClusterView, OperatorView, PeerCondition, PeerOnDisk, RegionRow, ReplicaMatrix, StoreView,
};
use crate::state::flags::StoreFault;

impl ClusterView {
    /// Whether clients can write to a Region. Every write also needs a timestamp from PD.
    pub fn can_write(&self, row: &RegionRow) -> bool {
        self.pd.gives_timestamps && self.matrix.accepts_writes(row)
    }

    /// Whether the screen may show a Region's writes as working: clients can write to it, and if
    /// they have been trying through an outage, one of their writes has succeeded since.
    pub fn do_writes_work(&self, row: &RegionRow) -> bool {
        self.can_write(row) && !self.awaiting_first_write.contains(&row.region)
    }

    /// Whether clients can write every row. The health rules also know of rows without a Region.
    pub fn can_write_everywhere(&self) -> bool {
        self.findings.health != Health::Unavailable
            && self.matrix.rows.iter().all(|row| self.can_write(row))
    }

    /// Whether queries can read a Region from TiFlash; `None` if it needs no TiFlash replica. TiDB
    /// reads from TiFlash only while the table is AVAILABLE. The Region also needs a leader, which
    /// the learner asks for its read index, and a query needs a timestamp from PD.
    pub fn can_query(&self, row: &RegionRow) -> Option<bool> {
        let table = self.tables.get(row.table_index)?;
        if !table.wants_tiflash() || row.is_index {
            return None;
        }
        let do_learners_serve = self.matrix.serving_tiflash_stores(row).next().is_some()
            && self.matrix.lagging_tiflash_store(row).is_none();
        let has_leader = self.matrix.has_working_leader(row);
        Some(table.available && do_learners_serve && has_leader && self.pd.gives_timestamps)
    }

    /// Whether queries can read all of these Regions that need a TiFlash replica; `None` if none
    /// needs one.
    pub fn can_query_all<'a>(&self, rows: impl Iterator<Item = &'a RegionRow>) -> Option<bool> {
        rows.filter_map(|row| self.can_query(row)).reduce(|all, next| all && next)
    }
}

impl ReplicaMatrix {
    /// Whether the Region has a leader, and the diagnosis finds nothing that keeps it from
    /// committing.
    pub fn accepts_writes(&self, row: &RegionRow) -> bool {
        row.leader.is_some() && !self.outages.contains_key(&row.region)
    }

    /// Whether the Region's leader reaches a majority and applies its log. Full disks may still
    /// stop its writes.
    pub fn has_working_leader(&self, row: &RegionRow) -> bool {
        let outage = self.outages.get(&row.region);
        row.leader.is_some() && !matches!(outage, Some(Code::NoMajority | Code::NoLeader))
    }

    /// Whether some running voter of the Region reaches a majority, and so could lead it.
    pub fn can_elect(&self, row: &RegionRow) -> bool {
        self.outages.get(&row.region) != Some(&Code::NoMajority)
    }

    /// Whether every Region has a majority of its voters.
    pub fn has_majorities(&self) -> bool {
        self.rows.iter().all(|row| self.can_elect(row))
    }

    /// Whether an operator can get any further. That takes its Region's leader and a majority, and
    /// a running store for the replica that it adds.
    pub fn can_proceed(&self, operator: &OperatorView) -> bool {
        let can_commit = self
            .row(operator.region)
            .is_some_and(|row| row.leader.is_some() && self.can_elect(row));
        let is_only_removal = operator.store == operator.source;
        let target = operator.store.and_then(|id| self.store(id));
        can_commit && (is_only_removal || !target.is_some_and(StoreView::is_stopped))
    }

    /// The store of a Region's leader, if that store applies no entries.
    pub fn stalled_leader(&self, row: &RegionRow) -> Option<&StoreView> {
        self.store(row.leader?).filter(|store| store.faults.contains(&StoreFault::HeldApplier))
    }

    /// The stores of a Region's learners on TiFlash that have its data and apply its new writes.
    pub fn serving_tiflash_stores<'a>(
        &'a self,
        row: &'a RegionRow,
    ) -> impl Iterator<Item = &'a StoreView> {
        let serving = self.tiflash_members(row).filter(|(cell, store)| {
            let is_up_to_date = matches!(cell.disk, PeerOnDisk::Peer(_))
                && cell.live_condition == PeerCondition::Well;
            is_up_to_date && applies_new_writes(cell, store)
        });
        serving.map(|(_, store)| store)
    }

    /// A TiFlash store that takes queries on a Region, but applies none of its writes. TiDB spreads
    /// a query over all replicas, so one such store fails it, whatever the others do.
    pub fn lagging_tiflash_store<'a>(&'a self, row: &'a RegionRow) -> Option<&'a StoreView> {
        let lagging = self.tiflash_members(row).find(|(cell, store)| {
            let is_running = !store.is_stopped() && !store.is_paused();
            let has_data = matches!(cell.disk, PeerOnDisk::Peer(_));
            is_running && has_data && store.faults.contains(&StoreFault::HeldApplier)
        });
        lagging.map(|(_, store)| store)
    }

    /// Whether a fault keeps a Region's members on TiFlash from answering: one of them lags, or
    /// none serves. Learners that are all still being built have no fault.
    pub fn is_tiflash_unresponsive(&self, row: &RegionRow) -> bool {
        let has_faulty_member =
            self.tiflash_members(row).any(|(cell, store)| !applies_new_writes(cell, store));
        self.lagging_tiflash_store(row).is_some()
            || (has_faulty_member && self.serving_tiflash_stores(row).next().is_none())
    }

    fn tiflash_members<'a>(
        &'a self,
        row: &'a RegionRow,
    ) -> impl Iterator<Item = (&'a Cell, &'a StoreView)> {
        self.members(row).filter(|(_, store)| store.engine == Engine::TiFlash)
    }
}

fn applies_new_writes(cell: &Cell, store: &StoreView) -> bool {
    // A member can be down without a fault of its link, if the leader has no address for it.
    let is_heard = cell.live_condition != PeerCondition::Down && !cell.live_condition.is_dead();
    cell.is_working()
        && !cell.are_entries_dropped
        && is_heard
        && !store.faults.contains(&StoreFault::HeldApplier)
}
