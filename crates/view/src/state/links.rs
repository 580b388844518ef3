//! Faults of the network, and whether a Region can commit a write despite them.

use sim::fault::{Fault, Node};
use sim::health::Code;
use sim::sorted::StableSort;

use crate::state::cluster_view::{RegionRow, ReplicaMatrix, StoreView};
use crate::state::flags::StoreFault;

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
    /// Messages are dropped, duplicated or reordered.
    Unreliable,
    /// Messages take this many milliseconds longer.
    Slow(u64),
}

impl FaultyLink {
    /// The links that these faults affect, sorted by their ends.
    pub(crate) fn from_faults(faults: &[Fault]) -> Vec<FaultyLink> {
        let mut faulty = Vec::new();
        for fault in faults {
            let (links, fault) = match fault {
                Fault::Cut(links) => (links, LinkFault::Cut),
                Fault::Delay(links, ms) => (links, LinkFault::Slow(*ms)),
                Fault::MessageFaults(links, ..) => (links, LinkFault::Unreliable),
                Fault::Stall(_)
                | Fault::HeldApplier(_)
                | Fault::SlowDisk(..)
                | Fault::FilledDisk(..)
                | Fault::Unmounted(_)
                | Fault::Clock(..) => {
                    continue;
                }
            };
            for from in &links.from {
                faulty.extend(
                    links.to.iter().map(|to| FaultyLink { ends: sorted_ends(*from, *to), fault }),
                );
            }
        }

        // The worst fault of a link sorts first, and is the one that stays.
        faulty.stable_sort();
        faulty.dedup_by_key(|link| link.ends);
        faulty
    }

    /// The fault between two nodes, among `links` that are sorted by their ends.
    pub(crate) fn find(links: &[FaultyLink], a: Node, b: Node) -> Option<LinkFault> {
        let index = links.binary_search_by_key(&sorted_ends(a, b), |link| link.ends).ok()?;
        Some(links[index].fault)
    }
}

fn sorted_ends(a: Node, b: Node) -> (Node, Node) {
    (a.min(b), a.max(b))
}

impl ReplicaMatrix {
    /// The worst fault between two nodes.
    pub fn link_fault(&self, a: impl Into<Node>, b: impl Into<Node>) -> Option<LinkFault> {
        FaultyLink::find(&self.faulty_links, a.into(), b.into())
    }

    /// Whether a fault keeps the Region's leader from reaching a store: their link is cut, or the
    /// store's process is paused.
    pub fn is_out_of_reach(&self, row: &RegionRow, store: &StoreView) -> bool {
        let Some(leader) = row.leader.filter(|leader| *leader != store.id) else { return false };
        store.is_paused() || self.link_fault(leader, store.id) == Some(LinkFault::Cut)
    }

    /// Whether the Region has a leader, and the diagnosis finds nothing that keeps it from
    /// committing.
    pub fn accepts_writes(&self, row: &RegionRow) -> bool {
        row.leader.is_some() && !self.outages.contains_key(&row.region)
    }

    /// The store of a Region's leader, if that store applies no entries.
    pub fn stalled_leader(&self, row: &RegionRow) -> Option<&StoreView> {
        self.store(row.leader?).filter(|store| store.faults.contains(&StoreFault::HeldApplier))
    }

    /// Whether some running voter of the Region reaches a majority, and so could lead it.
    pub fn can_elect(&self, row: &RegionRow) -> bool {
        self.outages.get(&row.region) != Some(&Code::NoMajority)
    }

    /// Whether a link between two running nodes is cut.
    pub fn has_cut_link(&self) -> bool {
        self.live_links().any(|link| link.fault == LinkFault::Cut)
    }

    /// The faulty links that matter: those of which neither end is a stopped store.
    pub fn live_links(&self) -> impl Iterator<Item = &FaultyLink> {
        let is_running = |node| match node {
            Node::Store(store) => self.store(store).is_some_and(|store| !store.is_stopped()),
            Node::Pd => true,
        };
        self.faulty_links
            .iter()
            .filter(move |&&FaultyLink { ends: (a, b), .. }| is_running(a) && is_running(b))
    }
}
