//! The replicas of each table by store: what the figure shows. A row per table, which opens into
//! its Regions; a column per store.

use std::rc::Rc;

use commands::Condition as Goal;
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

use crate::state::cluster_view::{
    AskState, Cell, ClusterView, Condition, Lane, Matrix, Process, RegionRow, Shape, Standing,
    TableRow,
};
use crate::state::marks::State;

/// The replicas of all tables.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replicas {
    /// The stores from left to right.
    pub stores: Vec<StoreColumn>,
    /// The tables, in the order in which they were created.
    pub tables: Vec<TableReplicas>,
}

/// A store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreColumn {
    /// Its ID.
    pub store: StoreId,
    /// Its label `zone`; empty without one.
    pub zone: String,
    /// Whether it is one of TiFlash.
    pub is_tiflash: bool,
    /// Whether its process is stopped.
    pub is_stopped: bool,
    /// What PD's record says of it.
    pub standing: Standing,
    /// The stores whose address it requests from PD without success.
    pub lookups: Vec<StoreId>,
    /// The stores that it no longer connects to.
    pub blacklist: Vec<StoreId>,
}

/// A table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableReplicas {
    /// Its ID.
    pub id: TableId,
    /// `db.name`.
    pub name: Rc<str>,
    /// What it has on each store.
    pub marks: Vec<Mark>,
    /// Its Regions by key, each with what it has on each store.
    pub regions: Vec<(RegionId, Vec<Mark>)>,
    /// Those of them that have only indexes, and so no TiFlash replica.
    pub indexes: Vec<RegionId>,
}

/// What a table or a Region has on a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// Nothing, and nothing is missing.
    Nothing,
    /// A replica.
    Replica,
    /// A replica that waits for a snapshot.
    Behind,
    /// A replica of a Region without a leader.
    Leaderless,
    /// A TiFlash replica, or so many quarters of one while it is being added.
    TiFlash(u8),
    /// No TiFlash replica where TiDB waits for one.
    Awaited,
    /// A member that will not answer: its store is lost, or has no such peer.
    Dead,
}

/// A whole TiFlash replica.
const WHOLE: u8 = 4;

impl Mark {
    /// Whether something is wrong here.
    pub fn is_broken(self) -> bool {
        matches!(self, Mark::Leaderless | Mark::Dead)
    }

    /// Whether it has to change for a condition to hold.
    fn is_in_way_of(self, goal: &Goal, table: &str) -> bool {
        match goal {
            Goal::Available(name) => {
                let is_missing = matches!(self, Mark::TiFlash(0..WHOLE) | Mark::Awaited);
                name == table && (is_missing || self == Mark::Dead)
            }
            Goal::Healthy(name) => {
                let is_whole = matches!(self, Mark::Nothing | Mark::Replica | Mark::TiFlash(WHOLE));
                name == table && !is_whole
            }
            Goal::AllLed => self == Mark::Leaderless,
            Goal::DeadPeers { .. } => self == Mark::Dead,
            Goal::NoLearners(_)
            | Goal::RecoveryFinished
            | Goal::RecoveryFailed
            | Goal::Running(_)
            | Goal::Down(_)
            | Goal::Writable(_)
            | Goal::SplitBrain
            | Goal::TiupFinished
            | Goal::Within(..)
            | Goal::Disconnected(_)
            | Goal::StoreIs { .. }
            | Goal::Blacklisted { .. }
            | Goal::FailedResolves { .. }
            | Goal::OrphanedResolveLoops { .. } => false,
        }
    }
}

impl Replicas {
    /// Those of a cluster at one moment.
    pub fn of(view: &ClusterView) -> Replicas {
        let matrix = &*view.matrix;
        let empty = |table: &TableRow| TableReplicas {
            id: table.id,
            name: table.name.clone(),
            marks: Vec::new(),
            regions: Vec::new(),
            indexes: Vec::new(),
        };
        let mut tables: Vec<TableReplicas> = view.tables.iter().map(empty).collect();
        for row in matrix.rows.iter() {
            if let Some(table) =
                tables.iter_mut().find(|table| row.table == Some(table.name.clone()))
            {
                table.regions.push((row.region, marks(row, &matrix.lanes)));
                table.indexes.extend(row.is_index.then_some(row.region));
            }
        }
        for table in &mut tables {
            table.marks = (0..matrix.lanes.len()).map(|lane| table.sum(lane)).collect();
        }
        let stores = matrix.lanes.iter().map(|lane| StoreColumn::of(lane, matrix)).collect();
        Replicas { stores, tables }
    }
}

impl Replicas {
    /// A table by its name.
    pub fn table(&self, name: &str) -> Option<&TableReplicas> {
        self.tables.iter().find(|table| *table.name == *name)
    }

    /// What a Region of a table has on each store; `None` if there is no such Region.
    pub fn marks(&self, table: &str, region: RegionId) -> Option<&[Mark]> {
        let mut regions = self.table(table)?.regions.iter();
        regions.find(|(id, _)| *id == region).map(|(_, marks)| marks.as_slice())
    }

    /// The replicas that have to change for these conditions to hold, each by its Region and the
    /// place of its store. What is on stopped stores follows, if there is anything else.
    pub fn in_way_of(&self, goals: &[&Goal]) -> Vec<(RegionId, usize)> {
        let mut found = Vec::new();
        for table in &self.tables {
            let is_in_way =
                |mark: Mark| goals.iter().any(|goal| mark.is_in_way_of(goal, &table.name));
            for (region, marks) in &table.regions {
                let marks = marks.iter().enumerate().filter(|(_, mark)| is_in_way(**mark));
                found.extend(marks.map(|(at, _)| (*region, at)));
            }
        }
        // Where a table wants no TiFlash replica any more, nothing is, and one is missing.
        for table in &self.tables {
            let is_wanted =
                |goal: &&Goal| matches!(goal, Goal::Available(name) if **name == *table.name);
            if !goals.iter().any(is_wanted) || found.iter().any(|(id, _)| table.has(*id)) {
                continue;
            }
            let regions = table.regions.iter().filter(|(id, _)| !table.indexes.contains(id));
            let without = regions.filter(|(_, marks)| !marks.contains(&Mark::TiFlash(WHOLE)));
            for (region, _) in without {
                let places = self.stores.iter().enumerate();
                let places = places.filter(|(_, store)| store.is_tiflash && !store.is_stopped);
                found.extend(places.map(|(at, _)| (*region, at)));
            }
        }
        // A stopped store may start again, unless PD has no record of it.
        let distance = |at: usize| match &self.stores[at] {
            StoreColumn { is_stopped: false, .. } => 0,
            StoreColumn { standing: Standing::Known(_), .. } => 1,
            StoreColumn { standing: Standing::Unknown, .. } => 2,
        };
        let nearest = found.iter().map(|(_, at)| distance(*at)).min();
        found.retain(|(_, at)| Some(distance(*at)) == nearest);
        found
    }

    /// In how many Regions a condition holds, and how many it is about; `None` where it is about
    /// something else. What PD has yet to remove from a stopped store does not keep a TiFlash
    /// replica from being available.
    pub fn progress(&self, goal: &Goal) -> Option<(usize, usize)> {
        // Regions outside tables are not shown, but they have leaders, too.
        if matches!(goal, Goal::AllLed) {
            return None;
        }
        let is_available = matches!(goal, Goal::Available(_));
        let is_spared = |at: usize| is_available && self.stores[at].is_stopped;
        let (mut done, mut all) = (0, 0);
        // A condition is about a table if something that is wrong there would be in its way.
        let concerns = |table: &&TableReplicas| {
            [Mark::Dead, Mark::Leaderless].iter().any(|mark| mark.is_in_way_of(goal, &table.name))
        };
        let tables = self.tables.iter().filter(concerns);
        for table in tables {
            // Indexes have no TiFlash replica.
            let is_about = |(region, _): &&(RegionId, Vec<Mark>)| {
                !is_available || !table.indexes.contains(region)
            };
            let is_open = |(_, marks): &&(RegionId, Vec<Mark>)| {
                let is_missing = is_available && !marks.contains(&Mark::TiFlash(WHOLE));
                let mut marks = marks.iter().enumerate();
                is_missing
                    || marks
                        .any(|(at, mark)| mark.is_in_way_of(goal, &table.name) && !is_spared(at))
            };
            let regions = || table.regions.iter().filter(is_about);
            all += regions().count();
            done += regions().filter(|region| !is_open(region)).count();
        }
        (0 < all).then_some((done, all))
    }

    /// Whether a table waits for TiFlash replicas where dead ones are still members on a running
    /// store. PD adds none there.
    pub fn is_blocked(&self, goal: &Goal) -> bool {
        let Goal::Available(name) = goal else { return false };
        let marks = self.table(name).into_iter().flat_map(|table| &table.marks);
        marks.zip(&self.stores).any(|(mark, store)| *mark == Mark::Dead && !store.is_stopped)
    }

    /// Whether a store's process is stopped.
    pub fn is_stopped(&self, store: StoreId) -> bool {
        self.stores.iter().any(|column| column.store == store && column.is_stopped)
    }

    /// What a table has on a store.
    pub fn mark(&self, table: &str, store: StoreId) -> Option<Mark> {
        let column = self.stores.iter().position(|column| column.store == store)?;
        Some(self.table(table)?.marks[column])
    }

    /// Only these stores and tables, without their Regions.
    #[must_use]
    pub fn only(
        &self,
        is_store: impl Fn(&StoreColumn) -> bool,
        is_table: impl Fn(&TableReplicas) -> bool,
    ) -> Replicas {
        let kept: Vec<usize> =
            (0..self.stores.len()).filter(|at| is_store(&self.stores[*at])).collect();
        let tables = self.tables.iter().filter(|table| is_table(table));
        let tables = tables.map(|table| TableReplicas {
            id: table.id,
            name: table.name.clone(),
            marks: kept.iter().map(|at| table.marks[*at]).collect(),
            regions: Vec::new(),
            indexes: Vec::new(),
        });
        Replicas {
            stores: kept.iter().map(|at| self.stores[*at].clone()).collect(),
            tables: tables.collect(),
        }
    }

    /// Takes every member for one that does not answer.
    pub fn stop_all(&mut self) {
        let tables = self.tables.iter_mut();
        let marks = tables.flat_map(|table| {
            table.regions.iter_mut().map(|(_, marks)| marks).chain([&mut table.marks])
        });
        for mark in marks.flatten().filter(|mark| **mark != Mark::Nothing) {
            *mark = Mark::Dead;
        }
    }

    /// Leaves out the marks for which `is_out` holds, by store, table and what the table has there.
    pub fn leave_out(&mut self, is_out: impl Fn(StoreId, &str, Mark) -> bool) {
        for (column, store) in self.stores.iter().enumerate() {
            for table in &mut self.tables {
                if is_out(store.store, &table.name, table.marks[column]) {
                    table.marks[column] = Mark::Nothing;
                    table.regions.iter_mut().for_each(|(_, marks)| marks[column] = Mark::Nothing);
                }
            }
        }
    }
}

impl StoreColumn {
    fn of(lane: &Lane, matrix: &Matrix) -> StoreColumn {
        let to = |state: AskState| {
            let arcs = matrix.arcs.iter();
            let own = arcs.filter(move |arc| arc.from == lane.store && arc.state == state);
            own.map(|arc| arc.to).collect()
        };
        StoreColumn {
            store: lane.store,
            zone: lane.zone.clone(),
            is_tiflash: lane.engine == Engine::TiFlash,
            is_stopped: lane.process == Process::Stopped,
            standing: lane.standing,
            lookups: to(AskState::Asking),
            blacklist: to(AskState::Blacklisted),
        }
    }
}

impl TableReplicas {
    /// Whether a Region is one of its own.
    fn has(&self, region: RegionId) -> bool {
        self.regions.iter().any(|(id, _)| *id == region)
    }

    /// What the table has on a store: the worst of its Regions, and how much of TiFlash is there.
    fn sum(&self, lane: usize) -> Mark {
        let each = || self.regions.iter().map(|(_, marks)| marks[lane]);
        let worst = each().max().unwrap_or(Mark::Nothing);
        if !matches!(worst, Mark::TiFlash(_) | Mark::Awaited) {
            return worst;
        }
        let quarters = each().filter_map(|mark| match mark {
            Mark::TiFlash(quarters) => Some(usize::from(quarters)),
            Mark::Awaited => Some(0),
            Mark::Nothing | Mark::Replica | Mark::Behind | Mark::Leaderless | Mark::Dead => None,
        });
        let (regions, sum) = quarters.fold((0, 0), |(count, sum), one| (count + 1, sum + one));
        match (sum, u8::try_from(sum / regions).unwrap_or(WHOLE)) {
            (0, _) => Mark::Awaited,
            (_, part) => Mark::TiFlash(part.max(1)),
        }
    }
}

fn marks(row: &RegionRow, lanes: &[Lane]) -> Vec<Mark> {
    row.cells.iter().zip(lanes).map(|(cell, lane)| mark(row, cell, lane)).collect()
}

/// What a Region has on a store.
pub(crate) fn mark(row: &RegionRow, cell: &Cell, lane: &Lane) -> Mark {
    let is_tiflash = lane.engine == Engine::TiFlash;
    if cell.member.is_none() {
        let is_awaited = row.short && is_tiflash && lane.process == Process::Running;
        return if is_awaited { Mark::Awaited } else { Mark::Nothing };
    }
    // One that is forced to lead accepts no writes.
    let is_forced = row.cells.iter().any(|cell| cell.shape == Shape::ForceLeader);
    let is_behind = matches!(cell.condition, Condition::Uninitialised | Condition::Pending);
    match cell.condition.is_dead() {
        true => Mark::Dead,
        false if is_tiflash && is_behind => Mark::TiFlash(0),
        false if is_tiflash => Mark::TiFlash(WHOLE),
        false if row.states.has(State::Leaderless) || is_forced => Mark::Leaderless,
        false if is_behind => Mark::Behind,
        false => Mark::Replica,
    }
}
