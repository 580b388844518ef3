//! Faults of the network, link by link.

use sim::fault::{Fault, Links, MessageFault, MessageFaults, Node};
use sim::sorted::{SortedSet, StableSort};
use sim::{RegionId, StoreId};

use crate::state::cluster_view::{RegionRow, ReplicaMatrix, StoreView};
use crate::state::participation::Replica;

/// A delay of this many milliseconds is a fault. A follower waits no longer for its leader.
pub(crate) const LONG_DELAY_MS: u64 = 10_000;

/// A link with a fault in at least one direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FaultyLink {
    /// Its two ends, the smaller first.
    pub ends: (Node, Node),
    /// Its worst fault.
    pub fault: LinkFault,
}

/// The fault of a link, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkFault {
    /// No message passes.
    Cut,
    /// All Raft messages are dropped: those of one Region, or else of every Region.
    DropsAll(Option<RegionId>),
    /// Some messages are dropped, duplicated or reordered.
    Unreliable,
    /// Messages take this many milliseconds longer.
    Slow(u64),
}

impl LinkFault {
    /// Whether no message passes, or none of some Region.
    pub fn is_blocking(self) -> bool {
        matches!(self, LinkFault::Cut | LinkFault::DropsAll(_))
    }

    /// Whether no message of this Region passes.
    pub fn blocks(self, region: RegionId) -> bool {
        match self {
            LinkFault::Cut | LinkFault::DropsAll(None) => true,
            LinkFault::DropsAll(Some(only)) => only == region,
            LinkFault::Unreliable | LinkFault::Slow(_) => false,
        }
    }
}

impl FaultyLink {
    /// The links that one fault affects. Empty for a fault of a machine.
    fn from_fault(fault: &Fault) -> Vec<FaultyLink> {
        let (links, fault) = match fault {
            Fault::Cut(links) => (links, LinkFault::Cut),
            Fault::Delay(links, ms) => (links, LinkFault::Slow(*ms)),
            Fault::MessageFaults(
                links,
                MessageFaults { message_fault: MessageFault::Drop, kind: None, region },
                100,
            ) => (links, LinkFault::DropsAll(*region)),
            Fault::MessageFaults(links, ..) => (links, LinkFault::Unreliable),
            Fault::Stall(_)
            | Fault::HeldApplier(_)
            | Fault::SlowDisk(..)
            | Fault::FilledDisk(..)
            | Fault::Unmounted(_)
            | Fault::Clock(..) => return Vec::new(),
        };
        let mut faulty = Vec::new();
        for from in &links.from {
            let ends = links.to.iter().map(|to| sorted_ends(*from, *to));
            faulty.extend(ends.map(|ends| FaultyLink { ends, fault }));
        }
        faulty
    }

    /// The links that these faults affect, sorted by their ends.
    pub(crate) fn from_faults(faults: &[Fault]) -> Vec<FaultyLink> {
        let mut faulty: Vec<FaultyLink> = faults.iter().flat_map(FaultyLink::from_fault).collect();

        // The worst fault of a link sorts first, and is the one that stays. But a link can drop the
        // messages of several Regions, and then has an entry for each.
        faulty.stable_sort();
        faulty.dedup_by(|next, kept| {
            let is_another_region = matches!(
                (kept.fault, next.fault),
                (LinkFault::DropsAll(Some(a)), LinkFault::DropsAll(Some(b))) if a != b
            );
            next.ends == kept.ends && !is_another_region
        });
        faulty
    }

    /// The worst fault between two nodes, among `links` that are sorted by their ends.
    pub(crate) fn find(links: &[FaultyLink], a: Node, b: Node) -> Option<LinkFault> {
        FaultyLink::between(links, a, b).next()
    }

    pub(super) fn between(
        links: &[FaultyLink],
        a: Node,
        b: Node,
    ) -> impl Iterator<Item = LinkFault> {
        let ends = sorted_ends(a, b);
        let first = links.partition_point(|link| link.ends < ends);
        links[first..].iter().take_while(move |link| link.ends == ends).map(|link| link.fault)
    }
}

/// Covers the links between these sorted pairs of nodes with few groups, since each group takes a
/// command or a clause. The links of an isolated store become one group, and so do those between
/// two zones. Unless the links go `both_ways`, the first node of a pair is the sender.
pub(crate) fn group_links(mut pairs: Vec<(Node, Node)>, both_ways: bool) -> Vec<Links> {
    pairs.dedup();
    let mut groups: Vec<Links> = Vec::new();
    while let Some(&(first, second)) = pairs.first() {
        let begins_at = |node: Node, (a, b): (Node, Node)| a == node || (both_ways && b == node);
        let other_ends = |node: Node| -> Vec<Node> {
            let links = pairs.iter().filter(|pair| begins_at(node, **pair));
            links.map(|&(a, b)| if a == node { b } else { a }).collect()
        };
        // Of the first link's ends, take the store with more links. PD sorts last in a pair.
        let is_second_busier =
            both_ways && second != Node::Pd && other_ends(second).len() > other_ends(first).len();
        let from = if is_second_busier { second } else { first };
        let to = other_ends(from);

        pairs.retain(|pair| !begins_at(from, *pair));
        match groups.iter_mut().find(|group| group.to == to) {
            Some(group) => group.from.push(from),
            None => groups.push(Links { from: vec![from], to, both_ways }),
        }
    }
    groups
}

fn sorted_ends(a: Node, b: Node) -> (Node, Node) {
    (a.min(b), a.max(b))
}

impl ReplicaMatrix {
    /// The worst fault between two nodes.
    pub fn link_fault(&self, a: impl Into<Node>, b: impl Into<Node>) -> Option<LinkFault> {
        FaultyLink::find(&self.faulty_links, a.into(), b.into())
    }

    /// The worst fault of each faulty link of a store.
    pub fn link_faults_of(&self, store: StoreId) -> impl Iterator<Item = LinkFault> {
        let node = Node::Store(store);
        let links = self.faulty_links.iter();
        links.filter(move |link| link.ends.0 == node || link.ends.1 == node).map(|link| link.fault)
    }

    pub fn is_cut_from_pd(&self, store: StoreId) -> bool {
        self.link_fault(store, Node::Pd) == Some(LinkFault::Cut)
    }

    /// A running store from which PD gets no report, because it is frozen or cut off from PD.
    pub fn store_unreachable_for_pd(&self) -> Option<StoreId> {
        let unreachable = self.stores.iter().find(|store| {
            let is_silent = self.is_cut_from_pd(store.id) || store.is_paused();
            !store.is_stopped() && !store.is_gone() && is_silent
        })?;
        Some(unreachable.id)
    }

    /// Whether a Region's leader has a majority, but only with voters that are behind a slow or
    /// lossy link, or have a full disk. Each write then stays uncommitted for a while.
    pub fn commits_slowly(&self, row: &RegionRow) -> bool {
        let Some(leader) = row.leader else { return false };
        let is_prompt = |voter: Replica| {
            let fault = self.link_fault(leader, voter.store);
            let is_delayed = matches!(fault, Some(LinkFault::Slow(_) | LinkFault::Unreliable));
            voter.is_working() && !is_delayed && !self.is_disk_full(voter.store)
        };
        self.accepts_writes(row) && !row.has_majority(is_prompt)
    }

    /// Whether a link between two running nodes is cut, at least for one Region.
    pub fn has_cut_link(&self) -> bool {
        self.live_links().any(|link| link.fault.is_blocking())
    }

    /// The faulty links that matter: those between two nodes that have been started.
    pub fn live_links(&self) -> impl Iterator<Item = &FaultyLink> {
        // Cutting off a zone of 100 stores makes thousands of links, so each store is judged once.
        let mut started = SortedSet::from([Node::Pd]);
        if !self.faulty_links.is_empty() {
            let stores = self.stores.iter().filter(|store| store.is_started());
            started.extend(stores.map(|store| Node::Store(store.id)));
        }
        let links = self.faulty_links.iter();
        links.filter(move |link| started.contains(&link.ends.0) && started.contains(&link.ends.1))
    }

    /// Whether a node is no stopped store. A store that waits for PD has been started, and a cut
    /// link may be the reason why it waits.
    pub(crate) fn is_started(&self, node: impl Into<Node>) -> bool {
        let Node::Store(id) = node.into() else { return true };
        self.store(id).is_some_and(StoreView::is_started)
    }

    /// Whether messages between two started nodes take so long that this is a fault.
    pub(crate) fn has_long_delay(&self) -> bool {
        let has_started = |nodes: &[Node]| nodes.iter().any(|node| self.is_started(*node));
        self.faults.iter().any(|fault| {
            matches!(fault, Fault::Delay(links, ms)
                if *ms >= LONG_DELAY_MS && has_started(&links.from) && has_started(&links.to))
        })
    }
}
