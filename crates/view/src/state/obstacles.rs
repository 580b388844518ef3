//! All that can keep a Region's messages from passing between two running stores.

use std::rc::Rc;

use sim::fault::{Fault, Links, MessageFault, MessageFaults, MessageKind};
use sim::{RegionId, StoreId};

use crate::state::cluster_view::{FailedLookups, LookupState, StatusInPd, StoreView};
use crate::state::links::FaultyLink;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct MessageObstacles {
    pub(super) links: Rc<[FaultyLink]>,
    /// The faults that drop every message of one kind.
    dropped_kinds: Vec<(Links, MessageFaults)>,
    /// Each store that cannot get the address of another, and that other store.
    missing_addresses: Vec<(StoreId, StoreId)>,
}

impl MessageObstacles {
    pub(super) fn new(
        faults: &[Fault],
        links: Rc<[FaultyLink]>,
        lookups: &[FailedLookups],
        stores: &[StoreView],
    ) -> MessageObstacles {
        let mut dropped_kinds = Vec::new();
        for fault in faults {
            if let Fault::MessageFaults(links, filter, 100) = fault
                && filter.message_fault == MessageFault::Drop
                && filter.kind.is_some()
            {
                dropped_kinds.push((links.clone(), *filter));
            }
        }

        // A retry can succeed at any moment, unless PD has no record of its target.
        let is_lasting = |lookup: &&FailedLookups| match lookup.state {
            LookupState::Blacklisted => true,
            LookupState::Retrying => stores
                .iter()
                .any(|store| store.id == lookup.to && store.pd_status == StatusInPd::Unknown),
            LookupState::Ended => false,
        };
        let is_running =
            |id: StoreId| stores.iter().any(|store| store.id == id && !store.is_stopped());
        let lasting = lookups.iter().filter(is_lasting).map(|lookup| (lookup.from, lookup.to));
        let missing_addresses = lasting.filter(|(_, target)| is_running(*target)).collect();
        MessageObstacles { links, dropped_kinds, missing_addresses }
    }

    /// Whether any of them stops messages altogether. Most faults of links only delay them.
    pub(super) fn can_block(&self) -> bool {
        self.links.iter().any(|link| link.fault.is_blocking())
            || !self.dropped_kinds.is_empty()
            || !self.missing_addresses.is_empty()
    }

    /// Whether no message of a Region passes between two stores, in at least one direction. Raft
    /// needs both.
    pub(super) fn is_cut(&self, region: RegionId, a: StoreId, b: StoreId) -> bool {
        let lacks_address =
            self.missing_addresses.iter().any(|pair| *pair == (a, b) || *pair == (b, a));
        let mut faults = FaultyLink::between(&self.links, a.into(), b.into());
        a != b && (lacks_address || faults.any(|fault| fault.blocks(region)))
    }

    /// Whether all log entries from a Region's `leader` to a `member` are dropped, or all answers
    /// to them. Heartbeats still pass, so nobody starts an election.
    pub(super) fn drops_entries(&self, region: RegionId, leader: StoreId, member: StoreId) -> bool {
        let drops = |kind: MessageKind, from: StoreId, to: StoreId| {
            self.dropped_kinds.iter().any(|(links, filter)| {
                let joins = |from: StoreId, to: StoreId| {
                    links.from.contains(&from.into()) && links.to.contains(&to.into())
                };
                filter.kind == Some(kind)
                    && filter.region.is_none_or(|only| only == region)
                    && (joins(from, to) || (links.both_ways && joins(to, from)))
            })
        };
        leader != member
            && (drops(MessageKind::MsgAppend, leader, member)
                || drops(MessageKind::MsgAppendResponse, member, leader))
    }
}
