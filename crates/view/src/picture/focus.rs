//! What a user or a story wants to see of a cluster.

use std::rc::Rc;

use sim::sorted::SortedSet;
use sim::{RegionId, StoreId};

use crate::EntityRef;

/// What to open, select and emphasize. The default shows the whole cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// The Region to show with its Raft state.
    pub open: Option<RegionId>,
    /// What is outlined, and never folded away. PD also shows where its Region cache is wrong.
    pub selected: Option<EntityRef>,
    /// The Regions that a filter has found.
    pub only: Option<Rc<SortedSet<RegionId>>>,
    /// What a sentence speaks of.
    pub emphasis: Option<Emphasis>,
    /// The replicas that an exercise wants changed, in the first cluster.
    pub wanted: Vec<(RegionId, StoreId)>,
}

/// A part of the picture in some of its columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Emphasis {
    /// The part.
    pub part: Part,
    /// The stores.
    pub stores: Vec<StoreId>,
}

/// A horizontal part of the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// The Regions of these tables, each as `db.name`; of all tables if there is none.
    Tables(Vec<String>),
    /// PD's state of the stores.
    Pd,
    /// The address caches.
    Caches,
}

impl Focus {
    pub(super) fn part(&self) -> Option<&Part> {
        self.emphasis.as_ref().map(|emphasis| &emphasis.part)
    }

    pub(super) fn names_store(&self, store: StoreId) -> bool {
        self.emphasis.as_ref().is_some_and(|emphasis| emphasis.stores.contains(&store))
    }

    pub(super) fn names_table(&self, table: Option<&str>) -> bool {
        let Some(Part::Tables(names)) = self.part() else { return false };
        names.iter().any(|name| Some(name.as_str()) == table)
    }
}
