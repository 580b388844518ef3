//! All that can keep a Region's messages from passing between two running stores.

use std::rc::Rc;

use sim::health::MessageLosses;
use sim::{RegionId, StoreId};

use crate::state::links::{FaultyLink, LinkFault};

#[derive(Clone, Debug, PartialEq)]
pub(super) struct MessageObstacles {
    pub(super) links: Rc<[FaultyLink]>,
    pub(super) losses: MessageLosses,
}

impl MessageObstacles {
    /// Whether any of them stops messages altogether. Most faults of links only delay them.
    pub(super) fn can_block(&self) -> bool {
        self.links.iter().any(|link| link.fault == LinkFault::Cut) || !self.losses.is_empty()
    }

    /// Whether no message of a Region passes between two stores, in at least one direction.
    pub(super) fn is_cut(&self, region: RegionId, a: StoreId, b: StoreId) -> bool {
        FaultyLink::find(&self.links, a.into(), b.into()) == Some(LinkFault::Cut)
            || self.losses.blocks(region, a, b)
    }
}
