//! References to the parts of a cluster that users can select, inspect and act upon.

use sim::{RegionId, StoreId, TableId};

/// A part of the cluster. One reference applies to all compared clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntityRef {
    Region(RegionId),
    Store(StoreId),
    /// A Region on a store, whether or not a peer is there.
    Peer(RegionId, StoreId),
    Table(TableId),
    Pd,
}

impl EntityRef {
    pub fn region(self) -> Option<RegionId> {
        match self {
            EntityRef::Region(region) | EntityRef::Peer(region, _) => Some(region),
            EntityRef::Store(_) | EntityRef::Table(_) | EntityRef::Pd => None,
        }
    }

    pub fn store(self) -> Option<StoreId> {
        match self {
            EntityRef::Store(store) | EntityRef::Peer(_, store) => Some(store),
            EntityRef::Region(_) | EntityRef::Table(_) | EntityRef::Pd => None,
        }
    }
}
