//! The faults that a store's card names, and the partitions of the network.

use std::cmp::Reverse;

use petgraph::unionfind::UnionFind;
use sim::StoreId;
use sim::fault::Node;
use sim::sorted::Order;
use sim::store::StoreStatus;

use crate::ClusterView;
use crate::scene::{Grade, Layer, Scene};
use crate::state::cluster_view::{Lane, Matrix, Space, Standing};
use crate::state::links::LinkFault;
use crate::state::marks::StoreMark;

/// A fault of a store, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
    DiskLost,
    /// It is on the smaller side of a partition.
    CutOff,
    /// Its disk refuses writes.
    DiskFull,
    /// Its process stalls, or has another fault of the machine.
    Machine(StoreMark),
    /// The link to this store is cut, although both still reach a third.
    NoLink(StoreId),
    /// The link to PD is cut.
    NoPd,
    /// PD has this state for it, which its bar does not show.
    Record(Standing),
    /// It gets no address for this store.
    NoAddress(StoreId),
    /// PD places no more replicas on its disk.
    LowSpace,
    /// Messages on some of its links are dropped, duplicated or reordered.
    Unreliable,
    /// Messages on some of its links take this many milliseconds longer.
    SlowLink(u64),
    /// It has failed in a real cluster, and its return would give Regions their majority back.
    WouldHelp,
}

impl Sign {
    /// Red for a fault that stops the store's work, and amber for the other faults.
    pub fn grade(self) -> Grade {
        match self {
            Sign::DiskLost
            | Sign::CutOff
            | Sign::DiskFull
            | Sign::Machine(StoreMark::Paused | StoreMark::WaitsForPd | StoreMark::Unmounted)
            | Sign::NoLink(_)
            | Sign::NoPd
            | Sign::Record(Standing::Unknown)
            | Sign::NoAddress(_) => Grade::Broken,
            Sign::Machine(_)
            | Sign::Record(_)
            | Sign::LowSpace
            | Sign::Unreliable
            | Sign::SlowLink(_) => Grade::AtRisk,
            Sign::WouldHelp => Grade::Good,
        }
    }
}

/// The signs and the partition of each lane. A fault that the scene draws anyway gets no sign.
pub(super) fn of_lanes(view: &ClusterView, scene: &Scene) -> Vec<(Vec<Sign>, usize)> {
    let matrix = &view.matrix;
    let partitions = partitions(matrix);
    let own = |(lane, partition): (&Lane, &usize)| {
        let mut signs = of_machine(lane, view, scene);
        if *partition != 0 {
            signs.push(Sign::CutOff);
        }
        (signs, *partition)
    };
    let mut all: Vec<(Vec<Sign>, usize)> = matrix.lanes.iter().zip(&partitions).map(own).collect();

    // A faulty link is named at one end: the one with more such links, which is the likely cause.
    let place = |node| match node {
        Node::Store(store) => matrix.lanes.iter().position(|lane| lane.store == store),
        Node::Pd => None,
    };
    let links: Vec<_> =
        matrix.live_links().map(|it| (place(it.ends.0), place(it.ends.1), it.fault)).collect();
    let mut degrees = vec![0; all.len()];
    for end in links.iter().flat_map(|(a, b, _)| [a, b]).flatten() {
        degrees[*end] += 1;
    }
    let leader = scene.region().and_then(|region| matrix.row(region)?.leader);
    for (a, b, fault) in links {
        let (named, other) = match (a, b) {
            (Some(a), Some(b)) if degrees[a] > degrees[b] => (a, Some(b)),
            (other, Some(named)) | (Some(named), other @ None) => (named, other),
            (None, None) => continue,
        };
        // A close view draws the leader's slow links as arcs with a label of their own.
        let is_labeled = |end: usize| {
            let store = matrix.lanes[end].store;
            scene.region().is_some_and(|region| matrix.has_member(region, store))
                && leader.is_some_and(|leader| matrix.link(leader, store) == Some(fault))
        };
        let has_arc = other.is_some_and(|other| is_labeled(named) || is_labeled(other));
        let sign = match (fault, other) {
            (LinkFault::Cut, None) => Sign::NoPd,
            (LinkFault::Cut, Some(other)) if partitions[other] != partitions[named] => continue,
            (LinkFault::Cut, Some(other)) => Sign::NoLink(matrix.lanes[other].store),
            (LinkFault::Unreliable | LinkFault::Slow(_), _) if has_arc => continue,
            (LinkFault::Unreliable, _) => Sign::Unreliable,
            (LinkFault::Slow(ms), _) => Sign::SlowLink(ms),
        };
        all[named].0.push(sign);
    }
    for (signs, _) in &mut all {
        if signs.contains(&Sign::CutOff) {
            signs.retain(|sign| *sign != Sign::NoPd);
        }
        signs.order();
        signs.dedup();
    }
    all
}

fn of_machine(lane: &Lane, view: &ClusterView, scene: &Scene) -> Vec<Sign> {
    let mut signs = Vec::new();
    // The data of a store that PD has removed is no loss any more.
    if lane.has_lost_disk && !lane.is_gone() {
        signs.push(Sign::DiskLost);
    }
    // Faults of links are found from the links themselves.
    let marks = lane.marks.iter().filter(|it| !matches!(it, StoreMark::Cut | StoreMark::Disturbed));
    signs.extend(marks.copied().map(Sign::Machine));
    // In a close view, PD's bar lists members instead of states. That of a stopped store goes
    // without saying, unless the scene is about this store.
    let is_plain = lane.is_stopped() && !scene.stores.contains(&lane.store);
    let is_up = lane.standing == Standing::Known(StoreStatus::Up);
    if scene.region().is_some()
        && view.pd.is_serving
        && !is_up
        && !is_plain
        && !scene.has_two_lists()
    {
        signs.push(Sign::Record(lane.standing));
    }
    if lane.is_stopped() {
        return signs;
    }
    if !scene.layers.has(Layer::Disks) {
        match lane.space {
            Space::Enough => {}
            Space::Low => signs.push(Sign::LowSpace),
            Space::Full => signs.push(Sign::DiskFull),
        }
    }
    // Failing lookups are a subject of their own, which an author shows in another step.
    if !scene.layers.has(Layer::Caches) && !scene.is_staged {
        let failing = view.matrix.failing_lookups().filter(|arc| arc.from == lane.store);
        signs.extend(failing.last().map(|arc| Sign::NoAddress(arc.to)));
    }
    signs
}

/// The group of each lane among the running stores that can reach each other, directly or not.
/// Group 0 is the one with the most stores; among equals, the one that reaches PD.
fn partitions(matrix: &Matrix) -> Vec<usize> {
    let lanes = &matrix.lanes;
    let mut groups = vec![0; lanes.len()];
    if !matrix.live_links().any(|link| link.fault == LinkFault::Cut) {
        return groups;
    }
    let running: Vec<usize> = (0..lanes.len()).filter(|at| !lanes[*at].is_stopped()).collect();
    let is_cut = |a: usize, b: Node| matrix.link(lanes[a].store, b) == Some(LinkFault::Cut);
    let mut joined = UnionFind::new(lanes.len());
    for (done, a) in running.iter().enumerate() {
        for b in &running[..done] {
            if !joined.equiv(*a, *b) && !is_cut(*a, lanes[*b].store.into()) {
                joined.union(*a, *b);
            }
        }
    }
    let members = |root: usize| running.iter().filter(|at| joined.find(**at) == root).count();
    let mut roots: Vec<usize> = running.iter().copied().filter(|at| members(*at) > 0).collect();
    roots.order_by_cached_key(|root| (Reverse(members(*root)), is_cut(*root, Node::Pd)));
    for (group, root) in roots.into_iter().enumerate() {
        for at in running.iter().filter(|at| joined.find(**at) == root) {
            groups[*at] = group;
        }
    }
    groups
}
