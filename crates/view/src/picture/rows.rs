//! The rows of one cluster: tables with their status, and Regions with their members.

use std::rc::Rc;

use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use super::columns::Columns;
use super::groups::{Plan, PlannedBlock};
use super::mark::{is_failing, is_tiflash_silent};
use super::{Band, Focus, Mark, Part};
use crate::state::cluster_view::RegionRow;
use crate::state::links::LinkFault;
use crate::{ClusterView, EntityRef};

/// The rows of a table, of several tables, or of the Regions outside all tables.
#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    /// The tables, each with its `db.name`.
    pub tables: Vec<(TableId, Rc<str>)>,
    /// Whether all their Regions accept writes, including those without a row here.
    pub accepts_writes: bool,
    /// Whether at least one of them does.
    pub accepts_some_writes: bool,
    /// The lowest TiFlash progress in percent, and whether all replicas are available.
    pub tiflash: Option<(u64, bool)>,
    /// Whether a Region has TiFlash learners, none of which answers. The progress can stay at 100%.
    pub is_tiflash_silent: bool,
    /// Acknowledged writes that are lost.
    pub lost_writes: u64,
    /// Whether a sentence speaks of it.
    pub is_emphasized: bool,
    /// Its rows.
    pub rows: Vec<Row>,
    /// Where it is.
    pub band: Band,
}

/// A Region, or several with the same members in the same state.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The Regions. The first one stands for all when the row is clicked.
    pub regions: Vec<RegionId>,
    /// The members, from left to right.
    pub members: Vec<Member>,
    /// Whether the Regions hold only indexes, which have no TiFlash replica.
    pub is_index: bool,
    /// Whether they take no writes, or have a dead member on a running store.
    pub is_failing: bool,
    /// Whether another cluster has other marks in this row.
    pub differs: bool,
    /// The columns in which an exercise wants a change.
    pub wanted: Vec<usize>,
    /// The columns in which PD's Region cache is wrong, while PD is selected.
    pub stale_in_pd: Vec<usize>,
    /// Where it is.
    pub band: Band,
}

/// A mark in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its column.
    pub column: usize,
    /// Its store, in the row's first Region.
    pub store: StoreId,
    /// The mark. In a group it is a leader only if it leads all Regions.
    pub mark: Mark,
    /// How many of the row's Regions are led from here.
    pub leads: usize,
    /// Whether the link from the leader is cut.
    pub is_cut_off: bool,
    /// Whether its silence costs the Region its majority or a replica.
    pub is_harmful: bool,
}

/// The Regions that have no row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rest {
    /// How many there are.
    pub regions: usize,
    /// How many of them are not healthy.
    pub troubled: usize,
    /// Where they are counted.
    pub band: Band,
}

/// What the rows of a cluster are made from.
pub(super) struct Source<'a> {
    pub(super) view: &'a ClusterView,
    /// The cluster's place among those that are compared.
    pub(super) cluster: usize,
    pub(super) columns: &'a Columns,
    pub(super) focus: &'a Focus,
}

impl Source<'_> {
    pub(super) fn block(&self, planned: &PlannedBlock<'_>) -> Block {
        let (view, groups) = (self.view, &planned.groups);
        let regions = groups.iter().flat_map(|group| group.regions.iter().flatten());
        let mut ids = SortedSet::new();
        ids.extend(regions.map(|row| row.table_id));
        let tables = || view.tables.iter().filter(|table| ids.contains(&Some(table.id)));
        let mut own = view.matrix.rows.iter().filter(|row| ids.contains(&row.table_id));
        let affected = view.affected.iter().filter(|one| 0 < one.lost_writes);
        let affected = affected.filter(|one| tables().any(|table| *table.name == one.name));
        let wanted = tables().filter(|table| table.is_wanted());
        let rows = groups.iter().filter_map(|group| {
            let row = self.row(&group.regions[self.cluster], group.band)?;
            Some(Row { differs: group.differs, ..row })
        });
        let rows: Vec<Row> = rows.collect();
        Block {
            tables: tables().map(|table| (table.id, table.name.clone())).collect(),
            is_tiflash_silent: own.clone().any(|row| is_tiflash_silent(row, &view.matrix)),
            accepts_some_writes: own.clone().any(|row| view.matrix.accepts_writes(row)),
            accepts_writes: !rows.is_empty() && own.all(|row| view.matrix.accepts_writes(row)),
            tiflash: wanted.map(|table| (table.progress_bp / 100, table.is_ready())).min(),
            lost_writes: affected.map(|one| one.lost_writes).sum(),
            is_emphasized: self.focus.part() == Some(&Part::Tables(Vec::new()))
                || tables().any(|table| self.focus.names_table(Some(&table.name))),
            rows,
            band: planned.band,
        }
    }

    /// The row of Regions that look alike; `None` if this cluster lacks them.
    pub(super) fn row(&self, regions: &[&RegionRow], band: Band) -> Option<Row> {
        let selected = self.focus.selected.and_then(EntityRef::region);
        let mut regions = regions.to_vec();
        if let Some(at) = regions.iter().position(|row| Some(row.region) == selected) {
            regions.swap(0, at);
        }
        let first = regions.first()?;
        let ids: Vec<RegionId> = regions.iter().map(|row| row.region).collect();
        let wanted = self
            .focus
            .wanted
            .iter()
            .filter(|(region, _)| self.cluster == 0 && ids.contains(region));
        let column = |store| self.columns.list.iter().position(|one| one.stores.contains(store));
        let wanted = SortedSet::from_iter(wanted.filter_map(|(_, store)| column(store)));
        let mut stale_in_pd = SortedSet::new();
        for row in regions.iter().filter(|_| self.focus.selected == Some(EntityRef::Pd)) {
            let stale = row.occupied.iter().filter(|at| row.cells[**at].is_misbelieved());
            stale_in_pd.extend(stale.map(|at| self.columns.of_lane[*at]));
        }
        Some(Row {
            members: self.members(&regions),
            is_index: regions.iter().all(|row| row.is_index),
            is_failing: is_failing(first, &self.view.matrix),
            differs: false,
            wanted: wanted.into_iter().collect(),
            stale_in_pd: stale_in_pd.into_iter().collect(),
            regions: ids,
            band,
        })
    }

    fn members(&self, regions: &[&RegionRow]) -> Vec<Member> {
        let (matrix, first) = (&self.view.matrix, regions[0]);
        let mut led = vec![0; self.columns.list.len()];
        for (lane, mark) in regions.iter().flat_map(|row| Mark::all(row)) {
            led[self.columns.of_lane[lane]] += usize::from(mark == Mark::Leader);
        }
        let mut marks: Vec<(usize, Mark)> = Mark::all(first).collect();
        marks.sort_by_key(|(lane, mark)| (self.columns.of_lane[*lane], *mark));
        let (is_failing, accepts_writes) =
            (is_failing(first, matrix), matrix.accepts_writes(first));
        let member = |(lane, mark): (usize, Mark)| {
            let (column, store) = (self.columns.of_lane[lane], matrix.lanes[lane].store);
            let mark = mark.without_leader();
            // In a folded card, the first voter stands for all its leaders.
            let leads = if mark == Mark::Follower { std::mem::take(&mut led[column]) } else { 0 };
            let is_cut = |leader| matrix.link(leader, store) == Some(LinkFault::Cut);
            let is_spare = accepts_writes
                && matrix.lanes[lane].is_stopped()
                && matrix.lanes[lane].engine == Engine::TiKv;
            Member {
                is_harmful: mark.is_silent() && is_failing && !is_spare,
                column,
                store,
                mark: if leads == regions.len() { Mark::Leader } else { mark },
                leads,
                is_cut_off: regions.iter().all(|row| row.leader.is_some_and(is_cut)),
            }
        };
        marks.into_iter().map(member).collect()
    }

    pub(super) fn rest(&self, plan: &Plan<'_>) -> Option<Rest> {
        let regions = || plan.rest.groups.iter().flat_map(|group| &group.regions[self.cluster]);
        let troubled = regions().filter(|row| {
            row.short
                || is_failing(row, &self.view.matrix)
                || Mark::all(row).any(|(_, mark)| mark.is_silent())
        });
        let (regions, troubled) = (regions().count(), troubled.count());
        (0 < regions).then_some(Rest { regions, troubled, band: plan.rest.band })
    }
}
