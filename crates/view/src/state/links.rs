//! Faults of the network, link by link.

use sim::fault::{Fault, Links, MessageFault, MessageFaults, Node};
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::{RegionId, StoreId};

use crate::state::cluster_view::{RegionRow, ReplicaMatrix};
use crate::state::participation::Replica;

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

    pub fn is_cut_from_pd(&self, store: StoreId) -> bool {
        self.link_fault(store, Node::Pd) == Some(LinkFault::Cut)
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
