//! Builds the rows of one panel, which shows one cluster. A *block* has the status of some tables
//! and their rows. A row shows one Region, or a *group* of Regions that look alike. A column is the
//! *card* of one store, or of several merged stores.

use std::rc::Rc;

use sim::sorted::{SortedSet, StableSort};
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use super::arrangement::PlannedBlock;
use super::columns::PanelColumns;
use super::groups::RegionGroup;
use super::{PictureFocus, RaftDetail, ReplicaLog};
use crate::judgement::{OutageKind, RegionHealth, ReplicaState, region_health};
use crate::scene::Grade;
use crate::state::cluster_view::{
    CellRole, PeerCondition, RegionRow, SpaceState, StoreView, TableView,
};
use crate::state::links::LinkFault;
use crate::state::participation::Participation;
use crate::{ClusterView, EntityRef};

/// The rows of a table, of several tables, or of the Regions outside all tables.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TableBlock {
    /// The tables, each with its `db.name`.
    pub tables: Vec<(TableId, Rc<str>)>,
    /// Whether the Regions outside all tables have their rows here.
    pub has_other_data: bool,
    /// Whether its tables were dropped, or do not exist yet. The block only keeps their place.
    pub is_vacant: bool,
    /// Whether clients can write to all their Regions, including those without a row here.
    pub accepts_writes: bool,
    /// Whether they can write to at least one.
    pub accepts_some_writes: bool,
    /// The lowest TiFlash progress in percent, and whether all replicas are available.
    pub tiflash: Option<(u64, bool)>,
    /// The numbers of whole and of wanted TiFlash copies. `None` unless the block has a single
    /// table, which has at least one whole copy and wants more.
    pub partial_tiflash_copies: Option<(u64, u64)>,
    /// Whether the block's only table has all its TiFlash copies, which TiDB may not know yet.
    pub has_all_tiflash_copies: bool,
    /// Whether TiDB sends queries for all its tables to TiFlash, even if a copy is missing.
    pub is_tiflash_in_use: bool,
    /// Whether the block's only table has all its TiFlash copies, but one of them on a store that
    /// is being scaled in.
    pub has_leaving_tiflash_copy: bool,
    /// Whether a Region has TiFlash learners, none of which answers. The progress can stay at 100%.
    pub is_tiflash_unresponsive: bool,
    pub lost_writes: u64,
    /// Whether a Region of its tables was created empty.
    pub has_lost_rows: bool,
    /// For a real cluster, the text that replaces all of the above.
    pub caption: Option<Caption>,
    pub rows: Vec<Row>,
}

/// The words beside a row of a real cluster, in place of a simulated table's status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The name of the tables.
    pub name: String,
    /// Their fault, if they have one, in wordings from the longest to the shortest.
    pub fault: Option<(Grade, Vec<String>)>,
}

/// A Region, or several with the same members in the same state.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The Regions. The first one stands for all when the row is clicked. Empty if the row
    /// only keeps their place.
    pub regions: Vec<RegionId>,
    /// Whether the scene leaves out their IDs.
    pub is_id_omitted: bool,
    /// The number of further Regions with the same members, which are hidden because their state
    /// differs.
    pub hidden_in_row: usize,
    /// The members, from left to right.
    pub members: Vec<RowMember>,
    /// Whether the Regions hold only indexes, which have no TiFlash replica.
    pub is_index: bool,
    /// Their health in this panel.
    pub health: RegionHealth,
    pub accepts_writes: bool,
    /// Whether the outage of one of them is over, and no write to it has succeeded since.
    pub awaits_first_write: bool,
    /// Whether they are neither broken in any panel nor differ between the panels.
    pub is_quiet: bool,
    /// The columns in which an exercise wants a change.
    pub columns_to_fix: Vec<usize>,
}

/// A replica in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowMember {
    pub column: usize,
    /// Its store, in the row's first Region.
    pub store: StoreId,
    pub engine: Engine,
    /// In a group, it is `Leader` only if it leads all Regions.
    pub state: ReplicaState,
    pub role_label: RoleLabel,
    pub is_learner: bool,
    pub is_destroyed: bool,
    /// How many of the row's Regions are led from here.
    pub leader_count: usize,
    /// Whether it asks for votes, and can get enough of them.
    pub is_candidate: bool,
    /// Whether it leads, but applies no entries.
    pub is_stalled: bool,
    /// Whether its disk is too full for new writes.
    pub is_disk_full: bool,
    /// The fault of the link from the leader.
    pub link_fault: Option<LinkFault>,
    /// Whether it takes part in its Region. In a group, this is the best state in any Region.
    pub participation: Participation,
    /// Whether a fault drops all log entries between it and its leader.
    pub are_entries_dropped: bool,
    /// Whether it does not answer, and that costs the Region its majority or a replica.
    pub is_harmful: bool,
    /// Its Raft log, if the row is one Region and the log is known.
    pub log: Option<ReplicaLog>,
}

/// How much a picture says about a replica's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleLabel {
    Exact,
    /// A replica is a leader, a follower, a learner on TiFlash, or else just a copy.
    Plain,
    /// All working replicas of an engine look alike.
    Omitted,
}

/// The Regions that have no row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HiddenRegions {
    /// How many there are.
    pub regions: usize,
    /// How many of them are broken.
    pub broken: usize,
    /// How many of the others are at risk.
    pub at_risk: usize,
}

/// The inputs for the rows of one panel.
pub(super) struct RowSource<'a> {
    pub(super) view: &'a ClusterView,
    pub(super) detail: &'a RaftDetail,
    pub(super) panel_index: usize,
    pub(super) columns: &'a PanelColumns,
    pub(super) focus: &'a PictureFocus,
}

impl RowSource<'_> {
    /// A block with its rows, and the status of its tables.
    pub(super) fn block(&self, planned: &PlannedBlock<'_>) -> TableBlock {
        let row = |group: &Option<RegionGroup<'_>>| {
            let Some(group) = group else { return Row { is_quiet: true, ..self.row(&[]) } };
            let is_quiet = !group.differs && group.health < RegionHealth::Broken;
            let hidden_in_row = group.hidden_in_row.get(self.panel_index).copied().unwrap_or(0);
            Row { is_quiet, hidden_in_row, ..self.row(&group.regions[self.panel_index]) }
        };
        let rows = planned.rows.iter().map(row).collect();
        TableBlock { rows, ..self.table_status(&planned.tables) }
    }

    /// The status of some tables, as a block without rows. `None` stands for TiDB's own Regions.
    pub(super) fn table_status(&self, ids: &SortedSet<Option<TableId>>) -> TableBlock {
        let (view, matrix) = (self.view, &self.view.matrix);
        let tables = || view.tables.iter().filter(|table| ids.contains(&Some(table.id)));
        let regions = || matrix.rows.iter().filter(|row| ids.contains(&row.table_id));
        let affected = || {
            let all = view.affected_tables.iter();
            all.filter(|affected| tables().any(|table| *table.name == affected.name))
        };
        let tiflash_tables = tables().filter(|table| table.wants_tiflash());
        let only_table = match tables().collect::<Vec<_>>()[..] {
            [table] => Some(table),
            _ => None,
        };
        let accepts_some_writes = regions().any(|row| view.do_writes_work(row));

        TableBlock {
            tables: tables().map(|table| (table.id, table.name.clone())).collect(),
            has_other_data: ids.contains(&None),
            is_vacant: !ids.contains(&None) && tables().next().is_none(),
            partial_tiflash_copies: only_table.and_then(|table| self.partial_tiflash_copies(table)),
            has_all_tiflash_copies: only_table
                .is_some_and(|table| self.has_all_tiflash_copies(table)),
            is_tiflash_in_use: tables().all(|table| table.available),
            has_leaving_tiflash_copy: only_table
                .is_some_and(|table| self.has_leaving_tiflash_copy(table)),
            is_tiflash_unresponsive: regions().any(|row| matrix.is_tiflash_unresponsive(row)),
            accepts_some_writes,
            accepts_writes: accepts_some_writes && regions().all(|row| view.do_writes_work(row)),
            tiflash: tiflash_tables
                // The lowest progress, from basis points to percent.
                .map(|table| (table.progress_bp / 100, table.is_tiflash_ready()))
                .min(),
            lost_writes: affected().map(|affected| affected.lost_writes).sum(),
            has_lost_rows: affected().any(|affected| affected.empty_regions > 0),
            caption: None,
            rows: Vec::new(),
        }
    }

    /// The Regions with rows of a table. Only these have TiFlash replicas.
    fn regions_with_rows(&self, table: TableId) -> impl Iterator<Item = &Rc<RegionRow>> {
        let rows = self.view.matrix.rows.iter();
        rows.filter(move |row| row.table_id == Some(table) && !row.is_index)
    }

    /// The number of a table's whole TiFlash copies. A copy is whole if each Region with rows of
    /// the table has a working learner for it.
    fn whole_tiflash_copies(&self, table: &TableView) -> u64 {
        let learners = |row| self.view.matrix.serving_tiflash_stores(row).count() as u64;
        self.regions_with_rows(table.id).map(|row| learners(row)).min().unwrap_or(0)
    }

    /// See [`TableBlock::partial_tiflash_copies`].
    fn partial_tiflash_copies(&self, table: &TableView) -> Option<(u64, u64)> {
        if table.replica_count < 2 || table.is_tiflash_ready() {
            return None;
        }
        let copies = self.whole_tiflash_copies(table);
        (1..table.replica_count).contains(&copies).then_some((copies, table.replica_count))
    }

    fn has_all_tiflash_copies(&self, table: &TableView) -> bool {
        table.wants_tiflash() && self.whole_tiflash_copies(table) >= table.replica_count
    }

    /// See [`TableBlock::has_leaving_tiflash_copy`].
    fn has_leaving_tiflash_copy(&self, table: &TableView) -> bool {
        let matrix = &self.view.matrix;
        self.has_all_tiflash_copies(table)
            && self
                .regions_with_rows(table.id)
                .any(|row| matrix.serving_tiflash_stores(row).any(StoreView::is_being_emptied))
    }

    /// The row of Regions that look alike. It is empty if this panel's cluster lacks them.
    pub(super) fn row(&self, regions: &[&RegionRow]) -> Row {
        let matrix = &self.view.matrix;

        // The first Region stands for the whole row, so put the selected one first.
        let selected = self.focus.selected.and_then(EntityRef::region);
        let mut regions = regions.to_vec();
        if let Some(index) = regions.iter().position(|row| Some(row.region) == selected) {
            regions.swap(0, index);
        }
        let ids: Vec<RegionId> = regions.iter().map(|row| row.region).collect();

        // An exercise applies to the first panel only.
        let mut columns_to_fix = Vec::new();
        for (region, store) in &self.focus.replicas_to_fix {
            if self.panel_index == 0 && ids.contains(region) {
                columns_to_fix.extend(
                    self.columns.list.iter().position(|column| column.stores.contains(store)),
                );
            }
        }
        columns_to_fix.stable_sort();
        columns_to_fix.dedup();

        let first = regions.first();
        Row {
            members: first.map(|first| self.members(first, &regions)).unwrap_or_default(),
            is_index: regions.iter().all(|row| row.is_index),
            health: first.map(|row| region_health(row, matrix)).unwrap_or_default(),
            accepts_writes: first.is_some_and(|row| matrix.accepts_writes(row)),
            awaits_first_write: ids.iter().any(|id| self.view.awaiting_first_write.contains(id)),
            // `block` decides these two, because they depend on all panels.
            hidden_in_row: 0,
            is_quiet: false,
            columns_to_fix,
            regions: ids,
            is_id_omitted: false,
        }
    }

    /// The replicas of a row, from left to right. The Regions look alike, so `first` supplies the
    /// replicas, and the others only add their leaders and link faults.
    fn members(&self, first: &RegionRow, regions: &[&RegionRow]) -> Vec<RowMember> {
        let matrix = &self.view.matrix;
        let mut leaders_by_column = self.count_leaders_by_column(regions);

        let mut replicas: Vec<(usize, ReplicaState)> =
            ReplicaState::all_in_row(first, matrix).collect();
        replicas
            .stable_sort_by_key(|(index, state)| (self.columns.column_of_store[*index], *state));
        let is_broken = region_health(first, matrix) == RegionHealth::Broken;
        let accepts_writes = matrix.accepts_writes(first);
        // Only the row of a single Region shows Raft logs.
        let logs = match regions {
            [only] => self.detail.logs.get(&only.region).map_or(&[][..], Vec::as_slice),
            _ => &[],
        };

        let mut members = Vec::new();
        for (index, state) in replicas {
            let column = self.columns.column_of_store[index];
            let store = &matrix.stores[index];
            let cell = &first.cells[index];

            // Treat every voter as a follower at first: in a group, the Regions have different
            // leaders. A member becomes `Leader` again below if it leads all of them.
            let mut state = state.without_leader();
            // A full follower is pending or not, by chance. Its full disk is what matters.
            let is_disk_full = store.disk_space == SpaceState::Full;
            let is_only_behind = cell.live_condition == PeerCondition::Pending
                && cell.role == CellRole::Voter
                && cell.is_working();
            if state == ReplicaState::Pending && is_disk_full && is_only_behind {
                state = ReplicaState::Follower;
            }
            // A merged card may have several voters. The first takes the card's whole count.
            let leader_count = if state == ReplicaState::Follower {
                std::mem::take(&mut leaders_by_column[column])
            } else {
                0
            };

            // A stopped voter does no harm as long as the Region accepts writes.
            let is_tolerated = accepts_writes && store.is_stopped() && store.engine == Engine::TiKv;
            let log = logs.iter().find(|log| log.store == store.id).copied();
            // A link that drops this Region's messages counts as cut. Other Regions' do not matter.
            let fault_from_leader =
                |row: &RegionRow| match matrix.link_fault(row.leader?, store.id)? {
                    fault if fault.blocks(row.region) => Some(LinkFault::Cut),
                    LinkFault::DropsAll(_) => None,
                    fault => Some(fault),
                };
            let in_each_region = regions.iter().map(|row| row.cells[index].participation);
            let participation = in_each_region.min().unwrap_or(cell.participation);
            members.push(RowMember {
                column,
                store: store.id,
                engine: store.engine,
                state: if leader_count == regions.len() { ReplicaState::Leader } else { state },
                role_label: RoleLabel::Exact,
                is_learner: cell.replica().is_some_and(|replica| !replica.is_voter),
                is_destroyed: cell.is_destroyed(),
                leader_count,
                is_candidate: log.is_some_and(|log| log.is_candidate)
                    && !accepts_writes
                    && matrix.can_elect(first),
                is_stalled: matrix
                    .stalled_leader(first)
                    .is_some_and(|leader| leader.id == store.id),
                is_disk_full,
                // `None` sorts first, so a fault is shown only if all of the Regions have one.
                link_fault: if matches!(state, ReplicaState::CutOff | ReplicaState::ReplacedLeader)
                    && participation == Participation::CutOff
                {
                    Some(LinkFault::Cut)
                } else {
                    regions.iter().map(|row| fault_from_leader(row)).min().flatten()
                },
                participation,
                are_entries_dropped: cell.are_entries_dropped,
                is_harmful: state.is_unresponsive() && is_broken && !is_tolerated,
                log,
            });
        }
        members
    }

    /// For each column, the number of `regions` whose leader is on one of its stores.
    fn count_leaders_by_column(&self, regions: &[&RegionRow]) -> Vec<usize> {
        let matrix = &self.view.matrix;
        // The last count is that of the stores without a card.
        let mut leaders_by_column = vec![0; self.columns.list.len() + 1];
        for (index, state) in regions.iter().flat_map(|row| ReplicaState::all_in_row(row, matrix)) {
            leaders_by_column[self.columns.column_of_store[index]] +=
                usize::from(state == ReplicaState::Leader);
        }
        leaders_by_column
    }

    /// Counts the Regions of the groups that have no row; `None` if there are none.
    pub(super) fn count_hidden(&self, groups: &[RegionGroup<'_>]) -> Option<HiddenRegions> {
        let mut hidden = HiddenRegions::default();
        for regions in groups.iter().map(|group| &group.regions[self.panel_index]) {
            // The Regions of a group look alike, so the first one's health applies to all.
            let Some(first) = regions.first() else { continue };
            hidden.regions += regions.len();
            let health = region_health(first, &self.view.matrix);
            for row in regions {
                // The large value also counts a Region whose majority waits for a snapshot.
                if health == RegionHealth::Broken || OutageKind::from_row(row, self.view).is_some()
                {
                    hidden.broken += 1;
                } else if health == RegionHealth::AtRisk {
                    hidden.at_risk += 1;
                }
            }
        }
        (hidden.regions > 0).then_some(hidden)
    }
}
