//! What lights up when somebody holds or points at a thing: the thing itself, and its kin. A
//! store's kin are its peers and those who ask for its address; a region's are its members' stores
//! and, faintly, its table's other regions; a table's are its regions.

use sim::sorted::SortedSet;

use sim::{StoreId, TableId};

use crate::EntityRef;
use crate::state::cluster_view::{Cell, FailedResolves, Matrix, RegionRow};

/// How a part of the picture stands to the thing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Relation {
    /// Not at all.
    #[default]
    None,
    /// It belongs to the same table.
    Sibling,
    /// It belongs to it.
    Related,
    /// It is the thing.
    Itself,
}

/// A thing, and what must be known of the matrix to say what belongs to it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// The thing; `None` lights nothing up.
    pub thing: Option<EntityRef>,
    table: Option<TableId>,
    members: SortedSet<StoreId>,
}

impl Focus {
    /// The focus on a thing in a world.
    pub fn of(thing: Option<EntityRef>, matrix: &Matrix) -> Focus {
        let row = thing.and_then(EntityRef::region).and_then(|region| matrix.row(region));
        let members = row.map(|row| {
            let lanes = matrix.lanes.iter().zip(row.cells.iter());
            let members = lanes.filter(|(_, cell)| cell.member.is_some());
            SortedSet::from_iter(members.map(|(lane, _)| lane.store))
        });
        let table = match thing {
            Some(EntityRef::Table(table)) => Some(table),
            Some(
                EntityRef::Region(_) | EntityRef::Store(_) | EntityRef::Peer(..) | EntityRef::Pd,
            )
            | None => row.and_then(|row| row.table_id),
        };
        Focus { thing, table, members: members.unwrap_or_default() }
    }

    /// How a region's row stands to it. `lane` is the place of the thing's store, if it has one.
    pub fn row(&self, row: &RegionRow, lane: Option<usize>) -> Relation {
        let is_sibling = row.table_id.is_some() && row.table_id == self.table;
        match self.thing {
            None => Relation::None,
            Some(EntityRef::Region(region) | EntityRef::Peer(region, _))
                if region == row.region =>
            {
                Relation::Itself
            }
            Some(EntityRef::Region(_) | EntityRef::Peer(..)) if is_sibling => Relation::Sibling,
            Some(EntityRef::Region(_) | EntityRef::Peer(..)) => Relation::None,
            Some(EntityRef::Store(_)) => {
                let cell = lane.and_then(|lane| row.cells.get(lane));
                if cell.is_some_and(|cell| cell.member.is_some()) {
                    Relation::Related
                } else {
                    Relation::None
                }
            }
            Some(EntityRef::Table(_)) if is_sibling => Relation::Related,
            Some(EntityRef::Table(_)) => Relation::None,
            Some(EntityRef::Pd) if row.is_misbelieved() => Relation::Related,
            Some(EntityRef::Pd) => Relation::None,
        }
    }

    /// How a store stands to it.
    pub fn store(&self, store: StoreId) -> Relation {
        match self.thing {
            Some(EntityRef::Store(it) | EntityRef::Peer(_, it)) if it == store => Relation::Itself,
            Some(EntityRef::Region(_) | EntityRef::Peer(..)) if self.members.contains(&store) => {
                Relation::Related
            }
            Some(_) | None => Relation::None,
        }
    }

    /// How the vain questions of a store for another stand to it.
    pub fn arc(&self, arc: &FailedResolves) -> Relation {
        match self.thing {
            Some(EntityRef::Store(it)) if arc.from == it || arc.to == it => Relation::Related,
            Some(_) | None => Relation::None,
        }
    }

    /// The place of the thing's store among the lanes.
    pub fn lane(&self, matrix: &Matrix) -> Option<usize> {
        let store = self.thing.and_then(EntityRef::store)?;
        matrix.lanes.iter().position(|lane| lane.store == store)
    }
}

/// How one row of the matrix is lit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Highlight {
    /// By what is held.
    pub held: Relation,
    /// By what is pointed at.
    pub lit: Relation,
    /// The place of the held store, where the row has a member there.
    pub held_lane: Option<usize>,
    /// The place of the store that is pointed at, likewise.
    pub lit_lane: Option<usize>,
    /// Whether it is shown where PD's cache is wrong.
    pub doubts: bool,
}

/// What is held and what is pointed at, in one world.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lights {
    /// What is held.
    pub held: Focus,
    /// What is pointed at.
    pub lit: Focus,
    lanes: [Option<usize>; 2],
}

impl Lights {
    /// The lights of a world.
    pub fn of(held: Option<EntityRef>, lit: Option<EntityRef>, matrix: &Matrix) -> Lights {
        let (held, lit) = (Focus::of(held, matrix), Focus::of(lit, matrix));
        let lanes = [held.lane(matrix), lit.lane(matrix)];
        Lights { held, lit, lanes }
    }

    /// How a row is lit.
    pub fn row(&self, row: &RegionRow) -> Highlight {
        let [held_lane, lit_lane] = self.lanes;
        let (held, lit) = (self.held.row(row, held_lane), self.lit.row(row, lit_lane));
        let pd = Some(EntityRef::Pd);
        Highlight {
            held,
            lit,
            held_lane: held_lane.filter(|_| Relation::Related <= held),
            lit_lane: lit_lane.filter(|_| Relation::Related <= lit),
            doubts: self.held.thing == pd || self.lit.thing == pd,
        }
    }
}

impl RegionRow {
    /// Whether PD's cache has other members, other roles or another leader than the region.
    pub fn is_misbelieved(&self) -> bool {
        self.states.has(crate::state::marks::State::Misbelieved)
    }
}

impl Cell {
    /// Whether PD's cache has another member here than the region, or the same in another role.
    pub fn is_misbelieved(&self) -> bool {
        self.member.map(|peer| (peer.id, peer.role))
            != self.pd.map(|belief| (belief.id, belief.role))
    }
}

#[cfg(test)]
mod tests {
    use sim::{Cluster, RegionId, Release};

    use super::*;
    use crate::Projector;
    use crate::state::cluster_view::AskState;
    use crate::state::project::testing::two_tables;

    fn matrix() -> std::rc::Rc<Matrix> {
        let cluster = Cluster::new(&two_tables(), Release::V8_5_2.knobs(), 1);
        Projector::default().project(&cluster.expect("the setup is sound")).matrix
    }

    fn ties(matrix: &Matrix, thing: EntityRef) -> (Vec<Relation>, Vec<Relation>) {
        let focus = Focus::of(Some(thing), matrix);
        let lane = focus.lane(matrix);
        let rows = matrix.rows.iter().map(|row| focus.row(row, lane)).collect();
        (rows, matrix.lanes.iter().map(|lane| focus.store(lane.store)).collect())
    }

    #[test]
    fn a_region_lights_up_its_stores_and_faintly_its_tables_other_regions() {
        let matrix = matrix();
        let (rows, lanes) = ties(&matrix, EntityRef::Region(RegionId(10)));
        assert_eq!(rows, [Relation::Itself, Relation::Sibling, Relation::None]);
        assert_eq!(
            lanes,
            [Relation::Related, Relation::Related, Relation::Related, Relation::None]
        );
        let (rows, lanes) = ties(&matrix, EntityRef::Peer(RegionId(30), StoreId(4)));
        assert_eq!(rows, [Relation::None, Relation::None, Relation::Itself]);
        assert_eq!(lanes, [Relation::None, Relation::Related, Relation::Related, Relation::Itself]);
    }

    #[test]
    fn a_store_lights_up_its_peers_and_the_questions_for_it() {
        let matrix = matrix();
        let (rows, lanes) = ties(&matrix, EntityRef::Store(StoreId(1)));
        assert_eq!(rows, [Relation::Related, Relation::Related, Relation::None]);
        assert_eq!(lanes, [Relation::Itself, Relation::None, Relation::None, Relation::None]);
        let focus = Focus::of(Some(EntityRef::Store(StoreId(1))), &matrix);
        let arc = |from, to| FailedResolves {
            from: StoreId(from),
            to: StoreId(to),
            count: 1,
            state: AskState::Asking,
        };
        assert_eq!(
            [arc(2, 1), arc(1, 3), arc(2, 3)].map(|arc| focus.arc(&arc) == Relation::Related),
            [true, true, false]
        );
    }

    #[test]
    fn a_table_lights_up_its_regions_and_nothing_lights_up_for_nothing() {
        let matrix = matrix();
        let (rows, _) = ties(&matrix, EntityRef::Table(TableId(2)));
        assert_eq!(rows, [Relation::None, Relation::None, Relation::Related]);
        let (rows, _) = ties(&matrix, EntityRef::Pd);
        assert_eq!(rows, [Relation::None; 3], "PD is right about all");
        let none = Focus::of(None, &matrix);
        assert_eq!(none.row(&matrix.rows[0], None), Relation::None);
    }
}
