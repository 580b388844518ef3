//! The parts of a picture that can be clicked, as text for attributes and addresses.

use std::fmt;

use commands::words::List;
use sim::recorded::MessageId;
use sim::{PdMemberId, RegionId, StoreId, TableId};

use crate::EntityRef;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClickTarget {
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
    /// The cell at this place among all strips of a map, with the worst of its Regions.
    Cell {
        place: usize,
        region: RegionId,
    },
    /// A member of PD on a map.
    PdMember(PdMemberId),
    /// The count of the hidden Regions.
    MoreRegions,
    /// The key ranges of a table, from this row on or else from its first.
    KeyRanges(TableId, Option<i64>),
    /// The arrow in this row from the top, with its first message.
    Message {
        row: usize,
        id: MessageId,
    },
    Sequence(SequenceButton),
    /// The decision line at this index below a panel.
    Decision(usize),
}

/// The buttons above and below the arrows of the view Messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SequenceButton {
    Earlier,
    Later,
    /// Unfolds the routine messages, or folds them again.
    Routine,
}

impl ClickTarget {
    /// Parses the text that `Display` writes, such as `switch:1,2` or `peer:10:3`.
    pub fn parse(text: &str) -> Option<ClickTarget> {
        let store = |id: &str| id.parse().ok().map(StoreId);
        let stores = |ids: &str| ids.split(',').map(store).collect::<Option<_>>();
        let region = |id: &str| id.parse().ok().map(RegionId);
        let table = |id: &str| id.parse().ok().map(TableId);
        Some(match text.split(':').collect::<Vec<_>>()[..] {
            ["switch", ids] => ClickTarget::Switch(stores(ids)?),
            ["stores", ids] => ClickTarget::Stores(stores(ids)?),
            ["link", id] => ClickTarget::Link(store(id)?),
            ["cell", place, id] => {
                ClickTarget::Cell { place: place.parse().ok()?, region: region(id)? }
            }
            ["member", id] => ClickTarget::PdMember(PdMemberId(id.parse().ok()?)),
            ["more"] => ClickTarget::MoreRegions,
            ["ranges", id] => ClickTarget::KeyRanges(table(id)?, None),
            ["ranges", id, row] => ClickTarget::KeyRanges(table(id)?, Some(row.parse().ok()?)),
            ["cache", id, other] => ClickTarget::Cache(store(id)?, store(other)?),
            ["message", row, id] => {
                ClickTarget::Message { row: row.parse().ok()?, id: MessageId(id.parse().ok()?) }
            }
            ["messages", "earlier"] => ClickTarget::Sequence(SequenceButton::Earlier),
            ["messages", "later"] => ClickTarget::Sequence(SequenceButton::Later),
            ["messages", "routine"] => ClickTarget::Sequence(SequenceButton::Routine),
            ["decision", line] => ClickTarget::Decision(line.parse().ok()?),
            ["pd"] => ClickTarget::Entity(EntityRef::Pd),
            ["store", id] => ClickTarget::Entity(EntityRef::Store(store(id)?)),
            ["table", id] => ClickTarget::Entity(EntityRef::Table(table(id)?)),
            ["region", id] => ClickTarget::Entity(EntityRef::Region(region(id)?)),
            ["peer", id, on] => ClickTarget::Entity(EntityRef::Peer(region(id)?, store(on)?)),
            _ => return None,
        })
    }
}

impl fmt::Display for ClickTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ClickTarget::Switch(stores) => write!(f, "switch:{}", List(stores)),
            ClickTarget::Stores(stores) => write!(f, "stores:{}", List(stores)),
            ClickTarget::Link(store) => write!(f, "link:{store}"),
            ClickTarget::Cell { place, region } => write!(f, "cell:{place}:{region}"),
            ClickTarget::PdMember(member) => write!(f, "member:{}", member.0),
            ClickTarget::MoreRegions => f.write_str("more"),
            ClickTarget::KeyRanges(table, None) => write!(f, "ranges:{table}"),
            ClickTarget::KeyRanges(table, Some(row)) => write!(f, "ranges:{table}:{row}"),
            ClickTarget::Cache(store, other) => write!(f, "cache:{store}:{other}"),
            ClickTarget::Message { row, id } => write!(f, "message:{row}:{}", id.0),
            ClickTarget::Sequence(SequenceButton::Earlier) => f.write_str("messages:earlier"),
            ClickTarget::Sequence(SequenceButton::Later) => f.write_str("messages:later"),
            ClickTarget::Sequence(SequenceButton::Routine) => f.write_str("messages:routine"),
            ClickTarget::Decision(line) => write!(f, "decision:{line}"),
            ClickTarget::Entity(EntityRef::Pd) => f.write_str("pd"),
            ClickTarget::Entity(EntityRef::Store(store)) => write!(f, "store:{store}"),
            ClickTarget::Entity(EntityRef::Table(table)) => write!(f, "table:{table}"),
            ClickTarget::Entity(EntityRef::Region(region)) => write!(f, "region:{region}"),
            ClickTarget::Entity(EntityRef::Peer(region, store)) => {
                write!(f, "peer:{region}:{store}")
            }
        }
    }
}
