//! Finds the faults of the network that can do harm, and decides whether one hinders a Region.

use sim::fault::{Fault, Links, MessageFault, MessageKind, Node};
use sim::sorted::SortedMap;

use super::cause::LinkTrouble;
use crate::state::cluster_view::{Cell, PeerOnDisk, RegionRow, ReplicaMatrix};
use crate::state::links::{LONG_DELAY_MS, group_links};
use crate::state::participation::Replica;

/// Raft makes up for a link that drops a smaller percentage of its messages, by sending them again.
const HARMFUL_DROP_PERCENT: u64 = 50;

/// The troubles of all links, the gravest first. Links with the same trouble are grouped.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other faults are those of stores")]
pub(super) fn link_troubles(matrix: &ReplicaMatrix) -> Vec<(LinkTrouble, Links)> {
    let mut pairs_by_trouble: SortedMap<(LinkTrouble, bool), Vec<(Node, Node)>> = SortedMap::new();
    for fault in matrix.faults.iter() {
        let (trouble, links) = match fault {
            Fault::Cut(links) => (LinkTrouble::Cut, links),
            Fault::Delay(links, ms) if *ms >= LONG_DELAY_MS => (LinkTrouble::Delayed(*ms), links),
            Fault::MessageFaults(links, faults, percent)
                if faults.message_fault == MessageFault::Drop
                    && *percent >= HARMFUL_DROP_PERCENT =>
            {
                (LinkTrouble::Dropped(*faults, *percent), links)
            }
            _ => continue,
        };
        let pairs = pairs_by_trouble.entry((trouble, links.both_ways)).or_default();
        for from in &links.from {
            pairs.extend(links.to.iter().map(|to| (*from, *to)));
        }
    }

    let mut troubles = Vec::new();
    for ((trouble, both_ways), pairs) in pairs_by_trouble {
        troubles.extend(group_links(pairs, both_ways).into_iter().map(|links| (trouble, links)));
    }
    troubles
}

impl LinkTrouble {
    /// Whether it hits every message, which is a fault even where no Region needs the link now.
    pub(super) fn hits_all_messages(self) -> bool {
        match self {
            LinkTrouble::Cut | LinkTrouble::Delayed(_) => true,
            LinkTrouble::Dropped(faults, percent) => {
                percent == 100 && faults.kind.is_none() && faults.region.is_none()
            }
        }
    }

    /// Whether it hits messages that two running members of a Region have to exchange now.
    /// `is_needed` selects the pairs of members that the harm depends on.
    pub(super) fn hinders(
        self,
        links: &Links,
        row: &RegionRow,
        matrix: &ReplicaMatrix,
        is_needed: fn(Replica, Replica) -> bool,
    ) -> bool {
        let kind = match self {
            LinkTrouble::Dropped(faults, _) if faults.region.is_some_and(|id| id != row.region) => {
                return false;
            }
            LinkTrouble::Dropped(faults, _) => faults.kind,
            LinkTrouble::Cut | LinkTrouble::Delayed(_) => None,
        };
        // Without a working leader, any voter may be the next one.
        let has_leader = matrix.has_working_leader(row);
        let may_lead = |replica: Replica| {
            if has_leader { row.leader == Some(replica.store) } else { replica.is_voter }
        };
        let is_hindered = |sender: &Cell, receiver: &Cell| {
            let (Some(from), Some(to)) = (sender.replica(), receiver.replica()) else {
                return false;
            };
            let is_sent = match kind {
                None => may_lead(from) || may_lead(to),
                Some(MessageKind::MsgAppend | MessageKind::MsgHeartbeat) => may_lead(from),
                Some(MessageKind::MsgAppendResponse | MessageKind::MsgHeartbeatResponse) => {
                    may_lead(to)
                }
                Some(MessageKind::MsgSnapshot) => {
                    let lacks_data = !matches!(receiver.disk, PeerOnDisk::Peer(_));
                    may_lead(from) && (lacks_data || receiver.needs_snapshot)
                }
                Some(
                    MessageKind::MsgRequestVote
                    | MessageKind::MsgRequestVoteResponse
                    | MessageKind::MsgRequestPreVote
                    | MessageKind::MsgRequestPreVoteResponse,
                ) => !has_leader && from.is_voter && to.is_voter,
                Some(_) => false,
            };
            is_sent && is_needed(from, to)
        };

        let running = |nodes: &[Node]| -> Vec<&Cell> {
            let members = matrix.members(row).filter(|(cell, store)| {
                cell.participation.is_running() && nodes.contains(&Node::Store(store.id))
            });
            members.map(|(cell, _)| cell).collect()
        };
        let receivers = running(&links.to);
        running(&links.from).into_iter().any(|sender| {
            receivers.iter().any(|receiver| {
                is_hindered(sender, receiver) || (links.both_ways && is_hindered(receiver, sender))
            })
        })
    }
}
