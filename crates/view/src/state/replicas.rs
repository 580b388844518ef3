//! The replicas of each table by store, to check the goals of exercises and the claims of stories.

use std::rc::Rc;

use commands::Condition as Goal;
use sim::store::Engine;
use sim::{RegionId, StoreId};

use crate::state::cluster_view::{
    AskState, Cell, ClusterView, Condition, Lane, Matrix, Process, RegionRow, Shape, Standing,
    TableRow,
};
use crate::state::marks::State;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replicas {
    /// The stores from left to right.
    pub stores: Vec<StoreColumn>,
    /// The tables, in the order in which they were created.
    pub tables: Vec<TableReplicas>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreColumn {
    pub store: StoreId,
    pub is_tiflash: bool,
    pub is_stopped: bool,
    /// What PD's record says of it.
    pub standing: Standing,
    /// The stores whose address it requests from PD without success.
    pub lookups: Vec<StoreId>,
    /// The stores that it no longer connects to.
    pub blacklist: Vec<StoreId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableReplicas {
    /// `db.name`.
    pub name: Rc<str>,
    /// Its Regions by key, each with what it has on each store.
    pub regions: Vec<(RegionId, Vec<Mark>)>,
    /// Those of them that have only indexes, and so no TiFlash replica.
    pub indexes: Vec<RegionId>,
}

/// What a Region has on a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// Nothing, and nothing is missing.
    Nothing,
    Replica,
    /// A replica that waits for a snapshot.
    Behind,
    /// A replica of a Region without a leader.
    Leaderless,
    /// A TiFlash replica with its data.
    TiFlash,
    /// A TiFlash replica that is missing, or still without its data.
    Awaited,
    /// A member that will not answer: its store is lost, or has no such peer.
    Dead,
}

impl Mark {
    /// Whether something is wrong here.
    pub fn is_broken(self) -> bool {
        matches!(self, Mark::Leaderless | Mark::Dead)
    }

    /// Whether it has to change for a condition to hold.
    fn is_in_way_of(self, goal: &Goal, table: &str) -> bool {
        match goal {
            Goal::Available(name) => name == table && matches!(self, Mark::Awaited | Mark::Dead),
            Goal::Healthy(name) => {
                let is_whole = matches!(self, Mark::Nothing | Mark::Replica | Mark::TiFlash);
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
            | Goal::PdHasLeader
            | Goal::PdMembersRun(_)
            | Goal::Alert(_)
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
    pub fn of(view: &ClusterView) -> Replicas {
        let matrix = &*view.matrix;
        let empty = |table: &TableRow| TableReplicas {
            name: table.name.clone(),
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
        let stores = matrix.lanes.iter().map(|lane| StoreColumn::of(lane, matrix)).collect();
        Replicas { stores, tables }
    }

    fn table(&self, name: &str) -> Option<&TableReplicas> {
        self.tables.iter().find(|table| *table.name == *name)
    }

    /// The replicas that have to change for these conditions to hold, each by its Region and the
    /// place of its store. What is on stopped stores follows, if there is anything else.
    fn in_way_of(&self, goals: &[&Goal]) -> Vec<(RegionId, usize)> {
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
            let without = regions.filter(|(_, marks)| !marks.contains(&Mark::TiFlash));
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

    /// The replicas that have to change for these conditions to hold.
    pub fn wanted(&self, goals: &[&Goal]) -> Vec<(RegionId, StoreId)> {
        let places = self.in_way_of(goals).into_iter();
        places.map(|(region, at)| (region, self.stores[at].store)).collect()
    }

    /// In how many Regions a condition holds, and how many it is about; `None` where it is about
    /// something else. What PD has yet to remove from a stopped store does not keep a TiFlash
    /// replica from being available.
    pub fn progress(&self, goal: &Goal) -> Option<(usize, usize)> {
        // Regions outside tables are not listed, but they have leaders, too.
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
                let is_missing = is_available && !marks.contains(&Mark::TiFlash);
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
        let regions = self.table(name).into_iter().flat_map(|table| &table.regions);
        let mut marks = regions.flat_map(|(_, marks)| marks.iter().zip(&self.stores));
        marks.any(|(mark, store)| *mark == Mark::Dead && !store.is_stopped)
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
            is_tiflash: lane.engine == Engine::TiFlash,
            is_stopped: lane.process == Process::Stopped,
            standing: lane.standing,
            lookups: to(AskState::Asking),
            blacklist: to(AskState::Blacklisted),
        }
    }
}

impl TableReplicas {
    fn has(&self, region: RegionId) -> bool {
        self.regions.iter().any(|(id, _)| *id == region)
    }
}

fn marks(row: &RegionRow, lanes: &[Lane]) -> Vec<Mark> {
    row.cells.iter().zip(lanes).map(|(cell, lane)| mark(row, cell, lane)).collect()
}

fn mark(row: &RegionRow, cell: &Cell, lane: &Lane) -> Mark {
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
        false if is_tiflash && is_behind => Mark::Awaited,
        false if is_tiflash => Mark::TiFlash,
        false if row.states.has(State::Leaderless) || is_forced => Mark::Leaderless,
        false if is_behind => Mark::Behind,
        false => Mark::Replica,
    }
}
