//! Faults of the network, and whether a Region can commit a write despite them.

use sim::fault::{Fault, Links, MessageFault, MessageFaults, Node};
use sim::health::Code;
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::{RegionId, StoreId};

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
    pub(crate) fn from_fault(fault: &Fault) -> Vec<FaultyLink> {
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

/// The delays among these faults, in milliseconds.
pub(crate) fn link_delays(faults: &[Fault]) -> Vec<(Links, u64)> {
    let mut delays = Vec::new();
    for fault in faults {
        if let Fault::Delay(links, ms) = fault {
            delays.push((links.clone(), *ms));
        }
    }
    delays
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

    /// Whether the link between two stores passes no message of a Region.
    pub fn is_cut(&self, region: RegionId, a: StoreId, b: StoreId) -> bool {
        self.link_fault(a, b).is_some_and(|fault| fault.blocks(region))
    }

    pub fn is_cut_from_pd(&self, store: StoreId) -> bool {
        self.link_fault(store, Node::Pd) == Some(LinkFault::Cut)
    }

    /// Whether a store is cut off from all other running stores, of which there are several.
    pub fn is_isolated(&self, id: StoreId) -> bool {
        let others = self.stores.iter().filter(|other| other.id != id && !other.is_stopped());
        others.clone().all(|other| self.link_fault(id, other.id) == Some(LinkFault::Cut))
            && others.count() >= 2
    }

    /// Whether a fault keeps the Region's leader from reaching a store: their link is cut, or the
    /// store's process is paused.
    pub fn is_out_of_reach(&self, row: &RegionRow, store: &StoreView) -> bool {
        let Some(leader) = row.leader.filter(|leader| *leader != store.id) else { return false };
        store.is_paused() || self.is_cut(row.region, leader, store.id)
    }

    /// Whether new writes of a Region take effect on a store: its leader reaches the store, which
    /// applies them.
    pub fn takes_new_writes(&self, row: &RegionRow, store: &StoreView) -> bool {
        !self.is_out_of_reach(row, store) && !store.faults.contains(&StoreFault::HeldApplier)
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

    /// A TiFlash store that PD has not given up, and that does not answer. While there is one,
    /// TiDB's polls of the replicas' progress fail.
    pub fn silent_tiflash_store(&self) -> Option<StoreId> {
        let silent = self.stores.iter().find(|store| {
            store.engine == Engine::TiFlash
                && (store.is_stopped() || store.is_paused())
                && !store.is_being_emptied()
        })?;
        Some(silent.id)
    }

    /// Whether some running voter of the Region reaches a majority, and so could lead it.
    pub fn can_elect(&self, row: &RegionRow) -> bool {
        self.outages.get(&row.region) != Some(&Code::NoMajority)
    }

    /// Whether a link between two running nodes is cut, at least for one Region.
    pub fn has_cut_link(&self) -> bool {
        self.live_links().any(|link| link.fault.is_blocking())
    }

    /// Whether a link between two running voters of a Region is cut.
    pub fn has_cut_between_voters(&self, row: &RegionRow) -> bool {
        let voters: Vec<Node> = self
            .members(row)
            .filter(|(_, store)| store.engine == Engine::TiKv && !store.is_stopped())
            .map(|(_, store)| Node::Store(store.id))
            .collect();
        self.faulty_links.iter().any(|&FaultyLink { ends: (a, b), fault }| {
            fault.blocks(row.region) && voters.contains(&a) && voters.contains(&b)
        })
    }

    /// The faulty links that matter: those of which neither end is a stopped store. A store that
    /// waits for PD has been started, and a cut link may be the reason why it waits.
    pub fn live_links(&self) -> impl Iterator<Item = &FaultyLink> {
        let is_running = |node| match node {
            Node::Store(store) => {
                self.store(store).is_some_and(|store| !store.is_stopped() || store.waits_for_pd())
            }
            Node::Pd => true,
        };
        self.faulty_links
            .iter()
            .filter(move |&&FaultyLink { ends: (a, b), .. }| is_running(a) && is_running(b))
    }
}
