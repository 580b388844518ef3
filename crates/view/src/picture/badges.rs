//! The fault badges on the stores' cards, and the partitions of the network. A *close-up* is a
//! scene that shows a single Region. Stores are identified by their index in the matrix.

use std::cmp::Reverse;

use petgraph::unionfind::UnionFind;
use sim::fault::Node;
use sim::sorted::{SortedMap, StableSort};
use sim::store::StoreStatus;
use sim::{RegionId, StoreId};
use text::text;

use crate::ClusterView;
use crate::scene::{Grade, Layer, Scene, ZoomLevel};
use crate::state::cluster_view::{ReplicaMatrix, SpaceState, StatusInPd, StoreView};
use crate::state::flags::StoreFault;
use crate::state::links::{FaultyLink, LinkFault};
use crate::words::faults::{MIN_SLOW_DELAY_MS, link_fault, status_name, texts};
use crate::words::flags::store_fault_name;
use crate::words::names::Naming;

/// A fault of a store, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultBadge {
    MachineLost,
    DiskLost,
    /// It is on the smaller side of a partition.
    CutOff,
    /// Its disk refuses writes.
    DiskFull,
    /// Its process stalls, or has another fault of the machine.
    Machine(StoreFault),
    /// The link to this store is cut, although both still reach a third.
    NoLink(StoreId),
    /// The link to PD is cut.
    NoPd,
    /// PD has this status for it, which PD's bar does not show.
    PdStatus(StatusInPd),
    /// It gets no address for this store.
    NoAddress(StoreId),
    /// PD places no more replicas on its disk.
    LowSpace,
    /// Some of its links drop all messages of this Region, or else of every Region.
    DropsAll(Option<RegionId>),
    /// Messages on some of its links are dropped, duplicated or reordered.
    Unreliable,
    /// Messages on some of its links take this many milliseconds longer. Holds the store at the
    /// other end if that is its only faulty link.
    SlowLink(u64, Option<StoreId>),
    /// It has failed in a real cluster, and its return would give Regions their majority back.
    WouldHelp,
}

impl FaultBadge {
    /// Red for a fault that stops the store's work, and amber for the other faults.
    pub fn grade(self) -> Grade {
        match self {
            FaultBadge::MachineLost
            | FaultBadge::DiskLost
            | FaultBadge::CutOff
            | FaultBadge::DiskFull
            | FaultBadge::Machine(
                StoreFault::Paused | StoreFault::WaitsForPd | StoreFault::Unmounted,
            )
            | FaultBadge::NoLink(_)
            | FaultBadge::NoPd
            | FaultBadge::PdStatus(StatusInPd::Unknown)
            | FaultBadge::NoAddress(_)
            | FaultBadge::DropsAll(_) => Grade::Broken,
            FaultBadge::Machine(_)
            | FaultBadge::PdStatus(_)
            | FaultBadge::LowSpace
            | FaultBadge::Unreliable
            | FaultBadge::SlowLink(..) => Grade::AtRisk,
            FaultBadge::WouldHelp => Grade::Good,
        }
    }

    /// Whether it is a fault of the store's links, or follows from one.
    fn is_about_links(self) -> bool {
        match self {
            FaultBadge::NoPd
            | FaultBadge::NoAddress(_)
            | FaultBadge::DropsAll(_)
            | FaultBadge::Unreliable
            | FaultBadge::SlowLink(..) => true,
            FaultBadge::PdStatus(status) => status.is_silent(),
            _ => false,
        }
    }
}

/// The faults that one store's card shows.
pub(super) struct StoreFaults {
    /// The worst first.
    pub(super) badges: Vec<FaultBadge>,
    /// The number of its network partition; 0 for the largest.
    pub(super) partition: usize,
}

/// The faults of each store. A fault that the scene draws anyway gets no badge.
pub(super) fn store_faults(view: &ClusterView, scene: &Scene) -> Vec<StoreFaults> {
    let matrix = &view.matrix;
    let mut faults = Vec::new();
    for (store, partition) in matrix.stores.iter().zip(partitions(matrix)) {
        let mut badges = machine_badges(store, view, scene);
        // Partition 0 is the largest, and the stores of any other count as cut off.
        if partition != 0 {
            badges.push(FaultBadge::CutOff);
        }
        faults.push(StoreFaults { badges, partition });
    }
    add_link_badges(&mut faults, matrix, scene);

    for StoreFaults { badges, .. } in &mut faults {
        // A store that is cut off needs no second badge for the state of its links.
        if badges.contains(&FaultBadge::CutOff) {
            badges.retain(|badge| !badge.is_about_links());
        }
        badges.stable_sort();
        badges.dedup();
    }
    faults
}

/// The faults of one store, as its card shows them in the whole cluster.
pub(crate) fn badges_of(view: &ClusterView, id: StoreId) -> Vec<FaultBadge> {
    let faults = store_faults(view, &Scene::with_zoom(ZoomLevel::Cluster));
    let found = view.matrix.stores.iter().zip(faults).find(|(store, _)| store.id == id);
    found.map(|(_, faults)| faults.badges).unwrap_or_default()
}

/// Adds a badge for each faulty link, at the end with more faulty links: that is the likely cause.
fn add_link_badges(faults: &mut [StoreFaults], matrix: &ReplicaMatrix, scene: &Scene) {
    // Each link as the store indexes of its ends, where `None` is PD, and its fault.
    let mut indexes = SortedMap::new();
    indexes.extend(matrix.stores.iter().enumerate().map(|(index, store)| (store.id, index)));
    let store_index = |node| match node {
        Node::Store(id) => indexes.get(&id).copied(),
        Node::Pd => None,
    };
    let links: Vec<_> = matrix
        .live_links()
        .map(|&FaultyLink { ends: (a, b), fault }| (store_index(a), store_index(b), fault))
        .collect();
    let mut link_counts = vec![0; faults.len()];
    for end in links.iter().flat_map(|(a, b, _)| [a, b]).flatten() {
        link_counts[*end] += 1;
    }

    for (a, b, fault) in links {
        // A link to PD is always blamed on its store. A tie between stores goes to the second.
        let (blamed, other) = match (a, b) {
            (Some(a), Some(b)) if link_counts[a] > link_counts[b] => (a, Some(b)),
            (other, Some(blamed)) | (Some(blamed), other @ None) => (blamed, other),
            (None, None) => continue,
        };

        let has_arc = other.is_some_and(|other| {
            has_labeled_arc(blamed, fault, matrix, scene)
                || has_labeled_arc(other, fault, matrix, scene)
        });
        let badge = match (fault, other) {
            (LinkFault::Cut, None) => FaultBadge::NoPd,
            // The gap between two partitions already shows this cut.
            (LinkFault::Cut, Some(other))
                if faults[other].partition != faults[blamed].partition =>
            {
                continue;
            }
            // A store that waits for PD does not talk to other stores yet.
            (_, Some(other))
                if [blamed, other].iter().any(|end| matrix.stores[*end].is_stopped()) =>
            {
                continue;
            }
            (LinkFault::Cut, Some(other)) => FaultBadge::NoLink(matrix.stores[other].id),
            (LinkFault::DropsAll(region), _) => FaultBadge::DropsAll(region),
            // The label of the arc already shows this fault.
            (LinkFault::Unreliable | LinkFault::Slow(_), _) if has_arc => continue,
            (LinkFault::Unreliable, _) => FaultBadge::Unreliable,
            (LinkFault::Slow(ms), _) => {
                let only_end = if link_counts[blamed] == 1 { other } else { None };
                FaultBadge::SlowLink(ms, only_end.map(|other| matrix.stores[other].id))
            }
        };
        faults[blamed].badges.push(badge);
    }
}

/// Whether a close-up draws an arc with the label of `fault` from the Region's leader to a store.
/// It does so if the store has a member of the Region, and the link from the leader has that fault.
fn has_labeled_arc(
    store_index: usize,
    fault: LinkFault,
    matrix: &ReplicaMatrix,
    scene: &Scene,
) -> bool {
    let Some(region) = scene.region() else { return false };
    let Some(leader) = matrix.row(region).and_then(|row| row.leader) else { return false };
    let store = matrix.stores[store_index].id;
    matrix.has_member(region, store) && matrix.link_fault(leader, store) == Some(fault)
}

/// The badges for a store's own faults, as opposed to those of its links.
fn machine_badges(store: &StoreView, view: &ClusterView, scene: &Scene) -> Vec<FaultBadge> {
    // No other fault of a lost machine matters any more.
    if store.has_lost_machine {
        return vec![FaultBadge::MachineLost];
    }
    let mut badges = Vec::new();
    // A lost disk no longer matters once PD has removed the store.
    if store.has_lost_disk && !store.is_gone() {
        badges.push(FaultBadge::DiskLost);
    }
    // `add_link_badges` covers the faults of links.
    let faults = store
        .faults
        .iter()
        .filter(|fault| !matches!(fault, StoreFault::Cut | StoreFault::UnreliableLink));
    badges.extend(faults.copied().map(FaultBadge::Machine));

    if needs_status_badge(store, view, scene) {
        badges.push(FaultBadge::PdStatus(store.pd_status));
    }

    // Only a running store is affected by a full disk or a failing address lookup.
    if store.is_stopped() {
        return badges;
    }
    // With the layer of disks, the gauge shows this instead.
    if !scene.layers.has(Layer::Disks) {
        match store.live_disk_space() {
            SpaceState::Enough => {}
            SpaceState::Low => badges.push(FaultBadge::LowSpace),
            SpaceState::Full => badges.push(FaultBadge::DiskFull),
        }
    }
    // With the layer of address caches, the cache entry shows a failing lookup instead. An authored
    // scene gets no such badge either: its author shows lookups in a step of their own.
    if !scene.layers.has(Layer::Caches) && !scene.is_authored {
        let failing = view.matrix.refused_lookups().filter(|lookup| lookup.from == store.id);
        if let Some(lookup) = failing.last() {
            badges.push(FaultBadge::NoAddress(lookup.to));
        }
    }
    badges
}

/// Whether a badge has to show a store's status in PD. Usually PD's bar shows the status, but in a
/// close-up the bar lists the Region's members instead, unless the scene asks for both lists. A
/// member's entry there says only that PD has not heard from its running store.
fn needs_status_badge(store: &StoreView, view: &ClusterView, scene: &Scene) -> bool {
    let bar_omits_status = scene.region().is_some() && !scene.shows_both_pd_lists();
    let is_up = store.pd_status == StatusInPd::Known(StoreStatus::Up);
    // The status of a stopped store is obvious, unless the scene is about that store, or a
    // recovery waits for it.
    let is_awaited = || view.overdue_reports().any(|awaited| awaited == store.id);
    let is_obvious = store.is_stopped() && !scene.stores.contains(&store.id) && !is_awaited();
    let is_in_entry =
        !store.is_stopped() && store.pd_status.is_silent() && is_listed(store, view, scene);
    bar_omits_status && view.pd.is_serving && !is_up && !is_obvious && !is_in_entry
}

/// Whether PD lists a member of the close-up's Region on a store.
fn is_listed(store: &StoreView, view: &ClusterView, scene: &Scene) -> bool {
    let Some(row) = scene.region().and_then(|region| view.matrix.row(region)) else { return false };
    let mut cells = row.cells.iter().zip(view.matrix.stores.iter());
    cells.any(|(cell, other)| other.id == store.id && cell.in_pd.is_some())
}

/// The partition number of each store. A partition is the running stores that reach each other,
/// directly or not. Number 0 is the largest; among equals, the one that reaches PD.
fn partitions(matrix: &ReplicaMatrix) -> Vec<usize> {
    let stores = &matrix.stores;
    let mut partitions = vec![0; stores.len()];
    if !matrix.live_links().any(|link| link.fault == LinkFault::Cut) {
        return partitions;
    }

    // Join every two running stores whose link is not cut.
    let running: Vec<usize> =
        (0..stores.len()).filter(|index| !stores[*index].is_stopped()).collect();
    let is_cut = |a: usize, b: Node| matrix.link_fault(stores[a].id, b) == Some(LinkFault::Cut);
    let mut sets = UnionFind::new(stores.len());
    for (position, a) in running.iter().enumerate() {
        for b in &running[..position] {
            if !sets.equiv(*a, *b) && !is_cut(*a, stores[*b].id.into()) {
                sets.union(*a, *b);
            }
        }
    }

    // Number the sets from the largest to the smallest.
    let set_size = |root: usize| running.iter().filter(|index| sets.find(**index) == root).count();
    // `find` returns the root of a set, so `set_size` is 0 for every store that is not a root.
    let mut roots: Vec<usize> =
        running.iter().copied().filter(|index| set_size(*index) > 0).collect();
    roots.stable_sort_by_cached_key(|root| (Reverse(set_size(*root)), is_cut(*root, Node::Pd)));
    for (number, root) in roots.into_iter().enumerate() {
        for index in running.iter().filter(|index| sets.find(**index) == root) {
            partitions[*index] = number;
        }
    }
    partitions
}

/// The wordings of a fault badge on a store's card.
pub fn fault_badge(badge: FaultBadge, naming: Naming<'_>) -> Vec<String> {
    let lang = naming.lang;
    match badge {
        FaultBadge::MachineLost => {
            texts(&["picture-machine-lost", "picture-machine-lost-short"], lang)
        }
        FaultBadge::DiskLost => texts(&["picture-disk-lost", "picture-disk-lost-short"], lang),
        FaultBadge::CutOff => texts(&["picture-cut-off", "picture-cut-off-short"], lang),
        FaultBadge::DiskFull => texts(&["picture-disk-full", "picture-disk-full-short"], lang),
        FaultBadge::LowSpace => texts(&["picture-low-space"], lang),
        FaultBadge::NoPd => texts(&["picture-no-pd", "picture-no-pd-short"], lang),
        FaultBadge::NoLink(store) => {
            vec![text!(naming, "picture-no-link", store), format!("✕ {}", naming.store(store))]
        }
        FaultBadge::NoAddress(store) => {
            vec![text!(naming, "picture-no-address", store), format!("{} → ?", naming.store(store))]
        }
        // To a newcomer, "Offline" alone means that the store cannot be reached.
        FaultBadge::PdStatus(StatusInPd::Known(StoreStatus::Offline)) => {
            texts(&["picture-leaving", "picture-leaving-short"], lang)
        }
        FaultBadge::PdStatus(status) => {
            let state = status_name(status, lang);
            let mut wordings = vec![text!(lang, "picture-in-pd", state), state.to_owned()];
            if status.is_silent() {
                wordings.push(text!(lang, "picture-silent"));
            }
            wordings
        }
        FaultBadge::Machine(fault @ StoreFault::SlowDisk(_)) => {
            let short = texts(&["store-mark-slow-disk", "picture-slow-disk-short"], lang);
            [vec![store_fault_name(fault, lang)], short].concat()
        }
        FaultBadge::Machine(StoreFault::Unmounted) => {
            texts(&["store-mark-unmounted", "picture-unmounted-short"], lang)
        }
        FaultBadge::Machine(fault) => vec![store_fault_name(fault, lang)],
        FaultBadge::DropsAll(region) => link_fault(LinkFault::DropsAll(region), lang),
        FaultBadge::Unreliable => link_fault(LinkFault::Unreliable, lang),
        FaultBadge::SlowLink(ms, other_end) => {
            let mut wordings = link_fault(LinkFault::Slow(ms), lang);
            if let Some(store) = other_end
                && ms >= MIN_SLOW_DELAY_MS
            {
                wordings[0] = text!(naming, "picture-link-slow-to", store);
                wordings.insert(0, text!(naming, "picture-link-has-slow-to", store));
            }
            wordings
        }
        FaultBadge::WouldHelp => texts(&["picture-would-help", "picture-would-help-short"], lang),
    }
}
