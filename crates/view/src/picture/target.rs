//! The parts of a picture that can be clicked, as text for attributes and addresses.

use std::fmt;

use commands::words::List;
use sim::{RegionId, StoreId, TableId};

use crate::EntityRef;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// The power switch of a store, or of all stores on a merged card.
    Switch(Vec<StoreId>),
    /// A store, Region, peer or table, or PD.
    Entity(EntityRef),
    /// A zone, or a card that stands for several stores.
    Stores(Vec<StoreId>),
    /// The first store's cache entry for the second.
    Cache(StoreId, StoreId),
    /// The slow or unreliable links of a store.
    Link(StoreId),
    /// The count of the hidden Regions.
    MoreRegions,
}

impl Target {
    /// Parses the text that `Display` writes, such as `switch:1,2` or `peer:10:3`.
    pub fn parse(text: &str) -> Option<Target> {
        let store = |id: &str| id.parse().ok().map(StoreId);
        let stores = |ids: &str| ids.split(',').map(store).collect::<Option<_>>();
        let region = |id: &str| id.parse().ok().map(RegionId);
        Some(match text.split(':').collect::<Vec<_>>()[..] {
            ["switch", ids] => Target::Switch(stores(ids)?),
            ["stores", ids] => Target::Stores(stores(ids)?),
            ["link", id] => Target::Link(store(id)?),
            ["more"] => Target::MoreRegions,
            ["cache", id, other] => Target::Cache(store(id)?, store(other)?),
            ["pd"] => Target::Entity(EntityRef::Pd),
            ["store", id] => Target::Entity(EntityRef::Store(store(id)?)),
            ["table", id] => Target::Entity(EntityRef::Table(TableId(id.parse().ok()?))),
            ["region", id] => Target::Entity(EntityRef::Region(region(id)?)),
            ["peer", id, on] => Target::Entity(EntityRef::Peer(region(id)?, store(on)?)),
            _ => return None,
        })
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Target::Switch(stores) => write!(f, "switch:{}", List(stores)),
            Target::Stores(stores) => write!(f, "stores:{}", List(stores)),
            Target::Link(store) => write!(f, "link:{store}"),
            Target::MoreRegions => f.write_str("more"),
            Target::Cache(store, other) => write!(f, "cache:{store}:{other}"),
            Target::Entity(EntityRef::Pd) => f.write_str("pd"),
            Target::Entity(EntityRef::Store(store)) => write!(f, "store:{store}"),
            Target::Entity(EntityRef::Table(table)) => write!(f, "table:{table}"),
            Target::Entity(EntityRef::Region(region)) => write!(f, "region:{region}"),
            Target::Entity(EntityRef::Peer(region, store)) => write!(f, "peer:{region}:{store}"),
        }
    }
}
