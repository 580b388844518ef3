//! The rows of one side: tables with their status, and Regions with their members.

use std::rc::Rc;

use sim::region::PeerRole;
use sim::sorted::{Order, SortedSet};
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use super::columns::Columns;
use super::files::Caption;
use super::groups::Group;
use super::mark::is_tiflash_silent;
use super::{Condition, Detail, Focus, Mark, ReplicaLog, condition};
use crate::state::cluster_view::RegionRow;
use crate::state::links::LinkFault;
use crate::{ClusterView, EntityRef};

/// The rows of a table, of several tables, or of the Regions outside all tables.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Block {
    /// The tables, each with its `db.name`.
    pub tables: Vec<(TableId, Rc<str>)>,
    /// Whether clients can write to all their Regions, including those without a row here.
    pub accepts_writes: bool,
    /// Whether they can to at least one.
    pub accepts_some_writes: bool,
    /// The lowest TiFlash progress in percent, and whether all replicas are available.
    pub tiflash: Option<(u64, bool)>,
    /// Whether a Region has TiFlash learners, none of which answers. The progress can stay at 100%.
    pub is_tiflash_silent: bool,
    pub lost_writes: u64,
    /// For a real cluster, the words in place of all the above.
    pub caption: Option<Caption>,
    pub rows: Vec<Row>,
}

/// A Region, or several with the same members in the same state.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The Regions. The first one stands for all when the row is clicked. Empty on a side that
    /// lacks them.
    pub regions: Vec<RegionId>,
    /// The members, from left to right.
    pub members: Vec<Member>,
    /// Whether the Regions hold only indexes, which have no TiFlash replica.
    pub is_index: bool,
    /// Their health on this side.
    pub condition: Condition,
    pub accepts_writes: bool,
    /// Whether they are neither broken on any side nor differ between the sides.
    pub is_quiet: bool,
    /// The columns in which an exercise wants a change.
    pub wanted: Vec<usize>,
}

/// A mark in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    pub column: usize,
    /// Its store, in the row's first Region.
    pub store: StoreId,
    pub engine: Engine,
    /// The mark. In a group it is a leader only if it leads all Regions.
    pub mark: Mark,
    pub is_learner: bool,
    pub is_destroyed: bool,
    /// How many of the row's Regions are led from here.
    pub leads: usize,
    /// Whether it asks for votes, and can get enough of them.
    pub is_candidate: bool,
    /// The fault of the link from the leader.
    pub link: Option<LinkFault>,
    /// Whether its silence costs the Region its majority or a replica.
    pub is_harmful: bool,
    /// Its Raft log, if the row is one Region and the log is known.
    pub log: Option<ReplicaLog>,
}

/// The Regions that have no row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rest {
    /// How many there are.
    pub regions: usize,
    /// How many of them are broken.
    pub broken: usize,
    /// How many of the others are at risk.
    pub at_risk: usize,
}

/// The inputs for the rows of one side.
pub(super) struct Source<'a> {
    pub(super) view: &'a ClusterView,
    pub(super) detail: &'a Detail,
    /// The side's place in the picture.
    pub(super) side: usize,
    pub(super) columns: &'a Columns,
    pub(super) focus: &'a Focus,
}

impl Source<'_> {
    /// The rows of some groups, under the status of their tables.
    pub(super) fn block(&self, groups: &[Group<'_>]) -> Block {
        let regions = groups.iter().flat_map(|group| group.regions.iter().flatten());
        let mut tables = SortedSet::new();
        tables.extend(regions.map(|row| row.table_id));
        let row = |group: &Group<'_>| {
            let is_quiet = !group.differs && group.condition < Condition::Broken;
            Row { is_quiet, ..self.row(&group.regions[self.side]) }
        };
        Block { rows: groups.iter().map(row).collect(), ..self.status(&tables) }
    }

    /// The status of some tables, as a block without rows. `None` stands for TiDB's own Regions.
    pub(super) fn status(&self, ids: &SortedSet<Option<TableId>>) -> Block {
        let (view, matrix) = (self.view, &self.view.matrix);
        let tables = || view.tables.iter().filter(|table| ids.contains(&Some(table.id)));
        let own = || matrix.rows.iter().filter(|row| ids.contains(&row.table_id));
        let affected = view.affected.iter().filter(|one| one.lost_writes > 0);
        let affected = affected.filter(|one| tables().any(|table| *table.name == one.name));
        let wanted = tables().filter(|table| table.is_wanted());
        let accepts_some_writes =
            view.pd.gives_timestamps && own().any(|row| matrix.accepts_writes(row));
        Block {
            tables: tables().map(|table| (table.id, table.name.clone())).collect(),
            is_tiflash_silent: own().any(|row| is_tiflash_silent(row, matrix)),
            accepts_some_writes,
            accepts_writes: accepts_some_writes && own().all(|row| matrix.accepts_writes(row)),
            tiflash: wanted.map(|table| (table.progress_bp / 100, table.is_ready())).min(),
            lost_writes: affected.map(|one| one.lost_writes).sum(),
            caption: None,
            rows: Vec::new(),
        }
    }

    /// The row of Regions that look alike. It is empty if this side lacks them.
    pub(super) fn row(&self, regions: &[&RegionRow]) -> Row {
        let matrix = &self.view.matrix;
        let selected = self.focus.selected.and_then(EntityRef::region);
        let mut regions = regions.to_vec();
        if let Some(at) = regions.iter().position(|row| Some(row.region) == selected) {
            regions.swap(0, at);
        }
        let ids: Vec<RegionId> = regions.iter().map(|row| row.region).collect();
        let mut wanted = Vec::new();
        for (region, store) in &self.focus.wanted {
            if self.side == 0 && ids.contains(region) {
                wanted.extend(self.columns.list.iter().position(|it| it.stores.contains(store)));
            }
        }
        wanted.order();
        wanted.dedup();
        let first = regions.first();
        Row {
            members: first.map(|first| self.members(first, &regions)).unwrap_or_default(),
            is_index: regions.iter().all(|row| row.is_index),
            condition: first.map(|row| condition(row, matrix)).unwrap_or_default(),
            accepts_writes: first.is_some_and(|row| matrix.accepts_writes(row)),
            is_quiet: false,
            wanted,
            regions: ids,
        }
    }

    fn members(&self, first: &RegionRow, regions: &[&RegionRow]) -> Vec<Member> {
        let matrix = &self.view.matrix;
        let mut led = vec![0; self.columns.list.len()];
        for (lane, mark) in regions.iter().flat_map(|row| Mark::all(row, matrix)) {
            led[self.columns.of_lane[lane]] += usize::from(mark == Mark::Leader);
        }
        let mut marks: Vec<(usize, Mark)> = Mark::all(first, matrix).collect();
        marks.order_by_key(|(lane, mark)| (self.columns.of_lane[*lane], *mark));
        let is_broken = condition(first, matrix) == Condition::Broken;
        let accepts_writes = matrix.accepts_writes(first);
        let logs = match regions {
            [only] => self.detail.logs.get(&only.region).map_or(&[][..], Vec::as_slice),
            _ => &[],
        };
        let mut members = Vec::new();
        for (at, mark) in marks {
            let (column, lane) = (self.columns.of_lane[at], &matrix.lanes[at]);
            let mark = mark.without_leader();
            // In a fold, the first voter stands for all its leaders.
            let leads = if mark == Mark::Follower { std::mem::take(&mut led[column]) } else { 0 };
            let is_spare = accepts_writes && lane.is_stopped() && lane.engine == Engine::TiKv;
            let log = logs.iter().find(|log| log.store == lane.store).copied();
            let link_from = |row: &RegionRow| matrix.link(row.leader?, lane.store);
            members.push(Member {
                column,
                store: lane.store,
                engine: lane.engine,
                mark: if leads == regions.len() { Mark::Leader } else { mark },
                is_learner: first.cells[at].member.is_some_and(|it| it.role == PeerRole::Learner),
                is_destroyed: first.cells[at].is_destroyed(),
                leads,
                is_candidate: log.is_some_and(|log| log.is_candidate)
                    && !accepts_writes
                    && matrix.can_elect(first),
                link: regions.iter().map(|row| link_from(row)).min().flatten(),
                is_harmful: mark.is_silent() && is_broken && !is_spare,
                log,
            });
        }
        members
    }

    /// The count of the Regions that have no row.
    pub(super) fn rest(&self, groups: &[Group<'_>]) -> Option<Rest> {
        let mut rest = Rest::default();
        for regions in groups.iter().map(|group| &group.regions[self.side]) {
            let Some(first) = regions.first() else { continue };
            rest.regions += regions.len();
            match condition(first, &self.view.matrix) {
                Condition::Healthy => {}
                Condition::AtRisk => rest.at_risk += regions.len(),
                Condition::Broken => rest.broken += regions.len(),
            }
        }
        (rest.regions > 0).then_some(rest)
    }
}
