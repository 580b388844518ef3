//! The network between stores: latency by zone, and injected faults.
//!
//! A link leads from one store to another. Messages on a link arrive in the order in which they
//! were sent, as on a gRPC stream; snapshots use a connection of their own. An *incarnation* is one
//! life of a store's process, from a start to a stop.

use crate::base::sorted::{SortedMap, SortedSet};
use std::sync::Arc;

use raft::eraftpb;

use crate::base::ids::{EventId, Millis, RegionId, StoreId};
use crate::base::prng::Prng;
use crate::base::region::{Peer, Region, RegionEpoch};
use crate::proto::fault::{Fault, Links, MessageFault, MessageFaults, MessageKind, Node};
use crate::proto::recorded::MessageId;

/// One way within a zone, in milliseconds.
pub(crate) const LATENCY_IN_ZONE: u64 = 1;
/// One way between zones, in milliseconds.
pub(crate) const LATENCY_BETWEEN_ZONES: u64 = 3;
/// One way between a store and PD, in milliseconds.
pub(crate) const LATENCY_TO_PD: u64 = 1;
/// Milliseconds to generate each MiB of a snapshot. TiKV: `snap-io-max-bytes-per-sec` is 100 MB.
pub(crate) const SNAPSHOT_MS_PER_MIB: u64 = 10;
/// How long a connection over a dead link lives: TiKV's `grpc-keepalive-time` of 10 s and
/// `grpc-keepalive-timeout` of 3 s.
pub(crate) const KEEPALIVE_MS: u64 = 13_000;
/// The longest extra delay of a reordered message.
const MAX_REORDER_MS: u64 = 1_000;

/// A batch of messages.
pub(crate) type Envelopes = Vec<Box<Envelope>>;

/// A message from a peer to a peer. kvproto: `raft_serverpb.RaftMessage`.
#[derive(Clone, Debug)]
pub(crate) struct Envelope {
    pub(crate) region: RegionId,
    pub(crate) from: Peer,
    pub(crate) to: Peer,
    /// The sender's epoch.
    pub(crate) epoch: RegionEpoch,
    /// The sender's region, in a message that may create the receiving peer. A store does not
    /// create it if another region overlaps the range. kvproto: `RaftMessage.start_key`, `end_key`.
    pub(crate) range: Option<Arc<Region>>,
    pub(crate) body: MessageBody,
    /// The event behind the sender's state: the cause of the events that the message triggers.
    pub(crate) cause: Option<EventId>,
    /// The incarnation of the sending process, if the message was held back at the sender.
    pub(crate) sender_incarnation: Option<u64>,
    /// Its ID in the recording of its Region's messages, if there is one.
    pub(crate) recorded_as: Option<MessageId>,
}

#[derive(Clone, Debug)]
pub(crate) enum MessageBody {
    Raft(eraftpb::Message),
    /// A snapshot, with its region and its size in MiB.
    Snapshot(eraftpb::Message, Arc<Region>, u64),
    /// The leader asks whether the region may hibernate. kvproto: `MsgHibernateRequest`.
    HibernateRequest,
    /// The follower agrees. kvproto: `MsgHibernateResponse`.
    HibernateResponse,
    /// A peer of a merge's source asks to roll back the merge that was prepared at this index.
    /// kvproto: `MsgWantRollbackMerge`.
    WantRollback(u64),
    /// The receiver's region was merged into this region, given as it was at the merge.
    /// kvproto: `RaftMessage.merge_target`.
    MergedInto(Arc<Region>),
    /// A peer without a leader asks whether it is still a member. kvproto: `MsgCheckStalePeer`.
    CheckStalePeer,
    /// The receiver is no longer a member: its epoch is older than this one.
    /// kvproto: `RaftMessage.is_tombstone`.
    Gc,
}

impl MessageBody {
    /// The message type's name in the protocol. `Gc` and `MergedInto` have none: in TiKV they are
    /// fields that any message may carry.
    pub(crate) fn kind(&self) -> Option<MessageKind> {
        use eraftpb::MessageType as M;
        #[expect(
            clippy::wildcard_enum_match_arm,
            reason = "raft-rs's enum, of which the rest never leaves its node"
        )]
        match self {
            MessageBody::Raft(message) => Some(match message.get_msg_type() {
                M::MsgAppend => MessageKind::MsgAppend,
                M::MsgAppendResponse => MessageKind::MsgAppendResponse,
                M::MsgRequestVote => MessageKind::MsgRequestVote,
                M::MsgRequestVoteResponse => MessageKind::MsgRequestVoteResponse,
                M::MsgRequestPreVote => MessageKind::MsgRequestPreVote,
                M::MsgRequestPreVoteResponse => MessageKind::MsgRequestPreVoteResponse,
                M::MsgHeartbeat => MessageKind::MsgHeartbeat,
                M::MsgHeartbeatResponse => MessageKind::MsgHeartbeatResponse,
                M::MsgTimeoutNow => MessageKind::MsgTimeoutNow,
                _ => return None,
            }),
            MessageBody::Snapshot(..) => Some(MessageKind::MsgSnapshot),
            MessageBody::HibernateRequest => Some(MessageKind::MsgHibernateRequest),
            MessageBody::HibernateResponse => Some(MessageKind::MsgHibernateResponse),
            MessageBody::CheckStalePeer => Some(MessageKind::MsgCheckStalePeer),
            MessageBody::WantRollback(_) => Some(MessageKind::MsgWantRollbackMerge),
            MessageBody::Gc | MessageBody::MergedInto(_) => None,
        }
    }
}

/// The effect of the message faults on one message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Delivery {
    pub(crate) is_dropped: bool,
    pub(crate) is_duplicated: bool,
    /// The extra milliseconds that let later messages overtake this one.
    pub(crate) reorder_delay_ms: u64,
}

type DirectedLink = (Node, Node);

/// Which messages get through, and how long they take.
#[derive(Debug, Default)]
pub(crate) struct Network {
    /// Each zone has a number, because comparing the names for every message would be slow.
    zone_numbers: SortedMap<String, usize>,
    /// The number of each store's zone.
    zones: SortedMap<StoreId, usize>,
    cut: SortedSet<DirectedLink>,
    delay: SortedMap<DirectedLink, u64>,
    /// The percentage of the matching messages that each fault affects.
    message_faults: SortedMap<DirectedLink, SortedMap<MessageFaults, u64>>,
    last_arrival: SortedMap<(StoreId, StoreId), Millis>,
    /// The store that listens at each address, and the incarnation of its process.
    listening: SortedMap<String, (StoreId, u64)>,
    incarnations: SortedMap<StoreId, u64>,
}

impl Network {
    /// Records the store's zone, which decides the latency of its links.
    pub(crate) fn set_zone(&mut self, store: StoreId, zone: &str) {
        let next_number = self.zone_numbers.len();
        let number = *self.zone_numbers.entry(zone.to_string()).or_insert(next_number);
        self.zones.insert(store, number);
    }

    /// Registers a starting process at its address. Returns the number of its incarnation.
    pub(crate) fn listen(&mut self, store: StoreId, address: &str) -> u64 {
        let incarnation = self.incarnations.entry(store).or_default();
        *incarnation += 1;
        self.listening.insert(address.to_string(), (store, *incarnation));
        *incarnation
    }

    /// Frees the address of a store whose process has ended.
    pub(crate) fn stop_listening(&mut self, store: StoreId) {
        self.listening.retain(|_, (listener, _)| *listener != store);
    }

    /// The number of the store's latest incarnation, running or not.
    pub(crate) fn incarnation(&self, store: StoreId) -> u64 {
        self.incarnations.get(&store).copied().unwrap_or(0)
    }

    pub(crate) fn is_running(&self, store: StoreId) -> bool {
        self.listening.values().any(|(listener, _)| *listener == store)
    }

    /// The store whose process listens at this address.
    pub(crate) fn listener(&self, address: &str) -> Option<StoreId> {
        self.listening.get(address).map(|(store, _)| *store)
    }

    /// Whether messages from `from` reach `to`.
    pub(crate) fn is_open(&self, from: impl Into<Node>, to: impl Into<Node>) -> bool {
        self.cut.is_empty() || !self.cut.contains(&(from.into(), to.into()))
    }

    /// Whether the link is open in both directions, which a connection needs for its
    /// acknowledgements.
    pub(crate) fn is_open_both_ways(&self, a: impl Into<Node>, b: impl Into<Node>) -> bool {
        let (a, b) = (a.into(), b.into());
        self.is_open(a, b) && self.is_open(b, a)
    }

    /// Whether a fault drops every message of a Region from one store to another.
    pub(crate) fn drops_all(&self, from: StoreId, to: StoreId, region: RegionId) -> bool {
        self.total_drops_on((from.into(), to.into())).any(|fault| fault.matches(None, region))
    }

    /// The faults that drop every message that they select, by sender and receiver.
    pub(crate) fn total_drops(&self) -> SortedMap<(StoreId, StoreId), Vec<MessageFaults>> {
        let mut drops: SortedMap<_, Vec<_>> = SortedMap::new();
        for &link in self.message_faults.keys() {
            let (Node::Store(from), Node::Store(to)) = link else { continue };
            for fault in self.total_drops_on(link) {
                drops.entry((from, to)).or_default().push(fault);
            }
        }
        drops
    }

    fn total_drops_on(&self, link: DirectedLink) -> impl Iterator<Item = MessageFaults> {
        let faults = self.message_faults.get(&link).into_iter().flatten();
        faults
            .filter(|(fault, percent)| {
                fault.message_fault == MessageFault::Drop && **percent == 100
            })
            .map(|(fault, _)| *fault)
    }

    /// Whether the link between two stores has no fault of any kind, in either direction.
    pub(crate) fn is_faultless(&self, a: StoreId, b: StoreId) -> bool {
        [(a, b), (b, a)].into_iter().all(|(from, to)| {
            self.is_open(from, to)
                && !self.is_delayed(from, to)
                && !self.message_faults.contains_key(&(from.into(), to.into()))
        })
    }

    pub(crate) fn is_delayed(&self, from: StoreId, to: StoreId) -> bool {
        !self.delay.is_empty() && self.delay.contains_key(&(from.into(), to.into()))
    }

    /// Milliseconds from `from` to `to`, faults included.
    pub(crate) fn latency(&self, from: StoreId, to: StoreId) -> u64 {
        let same_zone = self.zones.get(&from) == self.zones.get(&to);
        let base = if same_zone { LATENCY_IN_ZONE } else { LATENCY_BETWEEN_ZONES };
        base + self.extra_delay_ms(from.into(), to.into())
    }

    /// Milliseconds from a store to PD, faults included; `None` if the link is cut.
    pub(crate) fn latency_to_pd(&self, store: StoreId) -> Option<u64> {
        self.is_open(store, Node::Pd)
            .then(|| LATENCY_TO_PD + self.extra_delay_ms(store.into(), Node::Pd))
    }

    /// Milliseconds from PD to a store, faults included; `None` if the link is cut.
    pub(crate) fn latency_from_pd(&self, store: StoreId) -> Option<u64> {
        self.is_open(Node::Pd, store)
            .then(|| LATENCY_TO_PD + self.extra_delay_ms(Node::Pd, store.into()))
    }

    fn extra_delay_ms(&self, from: Node, to: Node) -> u64 {
        self.delay.get(&(from, to)).copied().unwrap_or(0)
    }

    /// Assigns the arrival time of a message sent now. It is never before that of an earlier
    /// message on the same link.
    pub(crate) fn next_arrival(&mut self, from: StoreId, to: StoreId, now: Millis) -> Millis {
        let earliest = now.after(self.latency(from, to));
        let last = self.last_arrival.entry((from, to)).or_default();
        *last = (*last).max(earliest);
        *last
    }

    /// Decides whether a message is dropped, duplicated or reordered. A random number is drawn only
    /// for a fault that matches the message.
    pub(crate) fn draw_delivery(&self, envelope: &Envelope, prng: &mut Prng) -> Delivery {
        let mut delivery = Delivery::default();
        if self.message_faults.is_empty() {
            return delivery;
        }
        let link = (envelope.from.store.into(), envelope.to.store.into());
        let kind = envelope.body.kind();
        for (message_faults, percent) in self.message_faults.get(&link).into_iter().flatten() {
            let is_affected =
                message_faults.matches(kind, envelope.region) && prng.between(0, 99) < *percent;
            if !is_affected {
                continue;
            }
            match message_faults.message_fault {
                MessageFault::Drop => delivery.is_dropped = true,
                MessageFault::Duplicate => delivery.is_duplicated = true,
                MessageFault::Reorder => {
                    delivery.reorder_delay_ms = prng.between(1, MAX_REORDER_MS)
                }
            }
        }
        delivery
    }

    /// Blocks all messages on these links.
    pub(crate) fn cut(&mut self, links: &Links) {
        self.cut.extend(links.directed_pairs());
    }

    /// Delays the messages on these links by `ms`; 0 removes the delay.
    pub(crate) fn delay(&mut self, links: &Links, ms: u64) {
        for link in links.directed_pairs() {
            match ms {
                0 => self.delay.remove(&link),
                _ => self.delay.insert(link, ms),
            };
        }
    }

    /// Applies a message fault to `percent` of the messages on these links; 0 removes it.
    pub(crate) fn set_message_faults(
        &mut self,
        links: &Links,
        message_faults: MessageFaults,
        percent: u64,
    ) {
        for link in links.directed_pairs() {
            let link_faults = self.message_faults.entry(link).or_default();
            match percent {
                0 => link_faults.remove(&message_faults),
                _ => link_faults.insert(message_faults, percent),
            };
        }
        self.message_faults.retain(|_, link_faults| !link_faults.is_empty());
    }

    /// Removes every fault from these links; with `None`, from all links.
    pub(crate) fn heal(&mut self, links: Option<&Links>) {
        let Some(links) = links else {
            self.cut.clear();
            self.delay.clear();
            self.message_faults.clear();
            return;
        };
        for link in links.directed_pairs() {
            self.cut.remove(&link);
            self.delay.remove(&link);
            self.message_faults.remove(&link);
        }
    }

    /// Every network fault, by kind and then by ascending nodes. A fault that is the same in both
    /// directions is listed once.
    pub(crate) fn faults(&self) -> Vec<Fault> {
        let mut faults = Vec::new();
        for link in &self.cut {
            if let Some(links) = merged_links(*link, |reverse| self.cut.contains(&reverse)) {
                faults.push(Fault::Cut(links));
            }
        }
        for (link, ms) in &self.delay {
            if let Some(links) = merged_links(*link, |reverse| self.delay.get(&reverse) == Some(ms))
            {
                faults.push(Fault::Delay(links, *ms));
            }
        }
        for (link, link_faults) in &self.message_faults {
            for (fault, percent) in link_faults {
                let percent_on = |link| self.message_faults.get(&link)?.get(fault);
                if let Some(links) =
                    merged_links(*link, |reverse| percent_on(reverse) == Some(percent))
                {
                    faults.push(Fault::MessageFaults(links, *fault, *percent));
                }
            }
        }
        faults
    }

    /// Passes every network fault to `fold`, for the run's fingerprint. High bits tag the values of
    /// message faults, so that they differ from delays.
    pub(crate) fn digest(&self, fold: &mut impl FnMut(u64)) {
        let mut fold_link = |(from, to): &DirectedLink, value| {
            [node_number(*from), node_number(*to), value].into_iter().for_each(&mut *fold);
        };
        self.cut.iter().for_each(|link| fold_link(link, u64::MAX));
        self.delay.iter().for_each(|(link, ms)| fold_link(link, *ms));
        for (link, link_faults) in &self.message_faults {
            for (fault, percent) in link_faults {
                // A fault may be limited to a kind of message and a Region. 0 stands for "any".
                let effect = fault.message_fault as u64;
                let kind = fault.kind.map_or(0, |kind| kind as u64 + 1);
                fold_link(link, 1 << 32 | effect << 16 | kind << 8 | percent);
                fold_link(link, 1 << 33 | fault.region.map_or(0, |region| region.0 + 1));
            }
        }
    }
}

fn node_number(node: Node) -> u64 {
    match node {
        Node::Store(store) => store.0,
        Node::Pd => u64::MAX,
    }
}

/// Describes a faulty link for the list of faults. If the opposite link has the same fault, the two
/// make one two-way entry. The link from the lower node returns it, and the other returns `None`.
fn merged_links(
    (from, to): DirectedLink,
    has_same_fault: impl Fn(DirectedLink) -> bool,
) -> Option<Links> {
    let both_ways = has_same_fault((to, from));
    (!both_ways || from < to).then(|| Links { from: vec![from], to: vec![to], both_ways })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_on_a_link_never_overtake_each_other() {
        let (a, b) = (StoreId(1), StoreId(2));
        let mut network = Network::default();
        network.delay(&Links::one_way(&[a], &[b]), 500);
        let slow = network.next_arrival(a, b, Millis(0));
        network.heal(None);
        assert_eq!(slow, Millis(501));
        assert_eq!(network.next_arrival(a, b, Millis(10)), slow);
        assert_eq!(network.next_arrival(b, a, Millis(10)), Millis(11));
    }

    #[test]
    fn a_cut_closes_the_directions_it_names_until_healed() {
        let (a, b) = (StoreId(1), StoreId(2));
        let mut network = Network::default();
        network.cut(&Links::one_way(&[a], &[b]));
        assert!(
            !network.is_open(a, b) && network.is_open(b, a) && !network.is_open_both_ways(b, a)
        );
        network.cut(&Links::between(&[b], &[a]));
        assert!(!network.is_open(a, b) && !network.is_open(b, a));
        network.heal(Some(&Links::one_way(&[b], &[a])));
        assert!(!network.is_open(a, b) && network.is_open(b, a));
        network.heal(None);
        assert!(network.is_open(a, b));
    }

    #[test]
    fn faults_are_listed_as_commands_and_once_where_both_ways_have_them() {
        let (a, b, c) = (StoreId(1), StoreId(2), StoreId(3));
        let mut network = Network::default();
        network.cut(&Links::between(&[a], &[b, c]));
        network.delay(&Links::one_way(&[b], &[a]), 2_000);
        network.cut(&Links { from: vec![Node::Pd], to: vec![c.into()], both_ways: false });
        let (kind, region) = (Some(MessageKind::MsgAppend), Some(RegionId(7)));
        let some = MessageFaults { message_fault: MessageFault::Drop, kind, region };
        network.set_message_faults(&Links::one_way(&[c], &[a]), some, 10);
        let all =
            MessageFaults { message_fault: MessageFault::Duplicate, kind: None, region: None };
        network.set_message_faults(&Links::between(&[c], &[a]), all, 100);
        let listed: Vec<String> = network.faults().iter().map(Fault::to_string).collect();
        assert_eq!(
            listed,
            [
                "cut 1 <-> 2",
                "cut 1 <-> 3",
                "cut pd -> 3",
                "delay 2 -> 1 2000ms",
                "duplicate 100% 1 <-> 3",
                "drop 10% MsgAppend region 7 3 -> 1",
            ]
        );
        network.set_message_faults(&Links::between(&[c], &[a]), all, 0);
        network.heal(Some(&Links::between(&[a], &[b])));
        assert_eq!(network.faults().len(), 3);
    }

    #[test]
    fn a_message_fault_affects_its_own_messages_at_its_own_rate() {
        let peer = |store| Peer {
            id: crate::base::ids::PeerId(store),
            store: StoreId(store),
            role: crate::base::region::PeerRole::Voter,
        };
        let envelope = |region, body| Envelope {
            region: RegionId(region),
            from: peer(1),
            to: peer(2),
            epoch: RegionEpoch::default(),
            range: None,
            body,
            cause: None,
            sender_incarnation: None,
            recorded_as: None,
        };
        let mut network = Network::default();
        let kind = Some(MessageKind::MsgHibernateRequest);
        let message_faults =
            MessageFaults { message_fault: MessageFault::Drop, kind, region: Some(RegionId(7)) };
        network.set_message_faults(
            &Links::one_way(&[StoreId(1)], &[StoreId(2)]),
            message_faults,
            30,
        );
        let mut prng = Prng::new(1);
        let mut dropped = |region, body: MessageBody| {
            let envelope = envelope(region, body);
            (0..1_000).filter(|_| network.draw_delivery(&envelope, &mut prng).is_dropped).count()
        };
        assert!((250..350).contains(&dropped(7, MessageBody::HibernateRequest)));
        assert_eq!(dropped(8, MessageBody::HibernateRequest), 0);
        assert_eq!(dropped(7, MessageBody::HibernateResponse), 0);
    }
}
