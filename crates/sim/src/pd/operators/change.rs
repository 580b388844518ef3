//! The change of a Region's members or leader that an operator is built for.

use crate::base::ids::StoreId;
use crate::base::region::{Peer, PeerRole};

/// The goal of an operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::pd) enum Change {
    /// A new peer.
    Add { store: StoreId, role: PeerRole },
    /// A member goes.
    Remove(Peer),
    /// A new peer takes a member's place.
    Replace {
        old: Peer,
        /// The store of the new one.
        store: StoreId,
        role: PeerRole,
    },
    /// A member's role becomes this one.
    SetRole(Peer, PeerRole),
    /// An orphan takes the place and role of a member, which is removed.
    TakeOver { orphan: Peer, old: Peer },
    /// The peer on this store leads.
    TransferLeader(StoreId),
    /// The joint configuration is left.
    LeaveJoint,
}

impl Change {
    /// The store that gets a new peer.
    pub(in crate::pd) fn adds_on(self) -> Option<StoreId> {
        match self {
            Change::Add { store, .. } | Change::Replace { store, .. } => Some(store),
            Change::Remove(_)
            | Change::SetRole(..)
            | Change::TakeOver { .. }
            | Change::TransferLeader(_)
            | Change::LeaveJoint => None,
        }
    }

    pub(in crate::pd) fn removes(self) -> Option<Peer> {
        match self {
            Change::Remove(peer)
            | Change::Replace { old: peer, .. }
            | Change::TakeOver { old: peer, .. } => Some(peer),
            Change::Add { .. }
            | Change::SetRole(..)
            | Change::TransferLeader(_)
            | Change::LeaveJoint => None,
        }
    }
}
